//! The way to an S3 bucket: `object_store` signs the requests, and `iris-http-client` sends them.

use std::fmt;
use std::time::Duration;

use async_trait::async_trait;
use hyper::Uri;
use iris_http_client::{Proxy, TlsConnector, exchange, host_and_port, send};
use iris_server_limits::{FILE_STORE_MS_MAX, S3_RESPONSE_BYTES_MAX};
use object_store::aws::{AmazonS3, AmazonS3Builder};
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpResponseBody,
    HttpService,
};
use object_store::{ClientOptions, RetryConfig};
use tokio::net::TcpStream;

use crate::FileStoreError;

/// An S3 bucket. The credentials are not optional, because without them `object_store` would ask the metadata address of
/// a cloud.
pub struct Bucket<'a> {
    /// URL of the service. The name of the bucket is appended to its path.
    pub endpoint: &'a str,
    pub name: &'a str,
    pub region: &'a str,
    pub access_key_id: &'a str,
    pub secret_key: &'a str,
    /// `None` for plain HTTP, which the caller allows only on this machine.
    pub tls: Option<TlsConnector>,
}

/// A client that opens a connection for each request.
#[derive(Clone)]
struct Client {
    tls: Option<TlsConnector>,
}

impl Bucket<'_> {
    pub(crate) fn open(self) -> Result<AmazonS3, FileStoreError> {
        // A device repeats a request that fails, so the library's own attempts would only keep its memory longer, and
        // each would be a line in the log.
        let retry = RetryConfig { max_retries: 0, ..RetryConfig::default() };
        // The signature covers the host without the usual port.
        let usual_port = if self.tls.is_some() { ":443" } else { ":80" };
        let endpoint = self.endpoint.trim_end_matches('/');
        let builder = AmazonS3Builder::new()
            .with_endpoint(endpoint.strip_suffix(usual_port).unwrap_or(endpoint))
            .with_bucket_name(self.name)
            .with_region(self.region)
            .with_access_key_id(self.access_key_id)
            .with_secret_access_key(self.secret_key)
            .with_allow_http(self.tls.is_none())
            .with_disable_bulk_delete(true)
            .with_retry(retry)
            .with_http_connector(Client { tls: self.tls });
        Ok(builder.build()?)
    }
}

impl Client {
    async fn ask(&self, request: HttpRequest) -> Result<HttpResponse, String> {
        let url = request.uri().clone();
        let answer = match &self.tls {
            None => send(connect(&url).await?, request, S3_RESPONSE_BYTES_MAX).await,
            Some(tls) => {
                let proxy = Proxy::for_target(&url).map_err(with_causes)?;
                match proxy {
                    Some(proxy) => {
                        let tunnel = proxy.tunnel(tls, &url).await.map_err(with_causes)?;
                        Box::pin(exchange(tls, tunnel, request, S3_RESPONSE_BYTES_MAX)).await
                    }
                    None => {
                        Box::pin(exchange(tls, connect(&url).await?, request, S3_RESPONSE_BYTES_MAX)).await
                    }
                }
            }
        };
        let (head, body) = answer.map_err(with_causes)?.into_parts();
        Ok(HttpResponse::from_parts(head, HttpResponseBody::from(body.map_err(with_causes)?)))
    }
}

async fn connect(url: &Uri) -> Result<TcpStream, String> {
    let (host, port) = host_and_port(url);
    let socket = TcpStream::connect((host, port)).await;
    let socket = socket.and_then(|socket| socket.set_nodelay(true).map(|()| socket));
    socket.map_err(|error| format!("cannot connect to {host}:{port}: {error}"))
}

fn with_causes(error: impl fmt::Display) -> String {
    format!("{error:#}")
}

impl HttpConnector for Client {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.clone()))
    }
}

#[async_trait]
impl HttpService for Client {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let answer =
            tokio::time::timeout(Duration::from_millis(FILE_STORE_MS_MAX), Box::pin(self.ask(request)));
        match answer.await {
            Ok(answer) => {
                answer.map_err(|text| HttpError::new_boxed(HttpErrorKind::Interrupted, text.into()))
            }
            Err(late) => Err(HttpError::new(HttpErrorKind::Unknown, late)),
        }
    }
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Client")
    }
}

//! Sends the requests of `object_store` with `iris-http-client`, and judges the answers.

use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use http_body_util::BodyExt as _;
use hyper::{Method, Request, Response, StatusCode};
use iris_http_client::{Client, Dependency, Policy, Retries, Route, TlsConnector, short_line};
use iris_server_limits::{FILE_STORE_MS_MAX, S3_RESPONSE_BYTES_MAX};
use object_store::aws::AwsCredential;
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpResponseBody,
    HttpService,
};
use object_store::{ClientOptions, CredentialProvider};

use crate::{Credentials, FileStoreError};

/// The usual transient statuses, and 409, with which S3 says that it has written nothing because of another request.
const TRANSIENT: &[u16] = &[408, 409, 429, 500, 502, 503, 504];

#[derive(Clone)]
pub(super) struct Transport {
    client: Arc<Client>,
    pub(super) credentials: Credentials,
    retries: Retries,
}

impl Transport {
    pub(super) fn new(
        dependency: Arc<Dependency>,
        tls: Option<TlsConnector>,
        credentials: Credentials,
        retries: Retries,
    ) -> Self {
        let policy = Policy { transient: TRANSIENT, ..Policy::new(FILE_STORE_MS_MAX, S3_RESPONSE_BYTES_MAX) };
        Self { client: Arc::new(Client::new(dependency, Route::new(tls), policy)), credentials, retries }
    }

    /// Returns a success, or an answer that an object is missing or exists. Any other is an error here, because the library
    /// would take a missing bucket for a missing object, and a conflict for an existing one.
    pub(super) async fn send(&self, request: HttpRequest) -> Result<Response<Bytes>, FileStoreError> {
        let (head, body) = request.into_parts();
        let request =
            Request::from_parts(head, body.collect().await.map_err(FileStoreError::new)?.to_bytes());
        let answer = self.client.send(&request, self.retries).await.map_err(FileStoreError::new)?;
        let (head, body) = answer.into_parts();
        let body = body.map_err(FileStoreError::new)?;
        if head.status.is_success() {
            return Ok(Response::from_parts(head, body));
        }
        let code = error_code(&body);
        let is_about_object = match head.status {
            _ if request.uri().query().is_some() => false,
            // A proxy that has lost its route answers 404, too.
            StatusCode::NOT_FOUND => {
                request.method() != Method::PUT && (code == Some("NoSuchKey") || body.is_empty())
            }
            StatusCode::PRECONDITION_FAILED | StatusCode::NOT_MODIFIED => true,
            _ => false,
        };
        if is_about_object {
            return Ok(Response::from_parts(head, Bytes::new()));
        }
        let code = code.map(|code| format!(" ({})", short_line(code))).unwrap_or_default();
        Err(FileStoreError { text: format!("status {}{code}", head.status), status: Some(head.status) })
    }
}

/// Returns the code in the XML of a refusal. Nothing else of it is shown, because it may quote the session token.
fn error_code(body: &[u8]) -> Option<&str> {
    Some(str::from_utf8(body).ok()?.split_once("<Code>")?.1.split_once('<')?.0)
}

impl HttpConnector for Transport {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.clone()))
    }
}

#[async_trait]
impl HttpService for Transport {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let answer =
            self.send(request).await.map_err(|error| HttpError::new(HttpErrorKind::Unknown, error))?;
        Ok(answer.map(HttpResponseBody::from))
    }
}

#[async_trait]
impl CredentialProvider for Transport {
    type Credential = AwsCredential;

    async fn get_credential(&self) -> object_store::Result<Arc<AwsCredential>> {
        Ok((self.credentials)())
    }
}

impl fmt::Debug for Transport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Transport")
    }
}

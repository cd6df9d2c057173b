//! One request to a provider over HTTPS, with limits on its time and on the size of the answer.

use std::time::{Duration, UNIX_EPOCH};

use anyhow::{Context as _, Result};
use hyper::body::Bytes;
use hyper::header::{ACCEPT, DATE, USER_AGENT};
use hyper::http::request::Builder;
use hyper::{Request, StatusCode};
use iris_http_client::{Proxy, TlsConnector, exchange, host_and_port};
use iris_server_limits::{PROVIDER_ANSWER_BYTES_MAX, PROVIDER_ANSWER_MS_MAX};
use iris_types::Timestamp;
use serde::de::DeserializeOwned;
use tokio::net::TcpStream;

use crate::error::Error;

/// A complete answer of a provider.
pub(crate) struct Answer {
    /// Name of the endpoint, for errors.
    endpoint: &'static str,
    pub(crate) status: StatusCode,
    /// The provider's clock, in whole seconds.
    pub(crate) date: Option<Timestamp>,
    pub(crate) body: Bytes,
}

impl Answer {
    /// Reads the JSON of a successful answer. The parser's message is left out, because it may quote a token.
    pub(crate) fn json<T: DeserializeOwned>(&self) -> Result<T, Error> {
        let Self { endpoint, status, .. } = self;
        if *status != StatusCode::OK {
            return Err(Error::Unreachable(format!("its {endpoint} answers with status {status}")));
        }
        serde_json::from_slice(&self.body).map_err(|_| {
            Error::Unusable(format!("its {endpoint} does not answer with the JSON of OpenID Connect"))
        })
    }
}

/// Sends a request, directly or through the proxy of `HTTPS_PROXY`.
pub(crate) async fn send(
    tls: &TlsConnector,
    endpoint: &'static str,
    request: Builder,
    body: String,
) -> Result<Answer, Error> {
    let limit = Duration::from_millis(PROVIDER_ANSWER_MS_MAX);
    // The box keeps the futures of all callers small.
    let sending = Box::pin(send_unlimited(tls, endpoint, request, body));
    match tokio::time::timeout(limit, sending).await {
        Ok(answer) => answer.map_err(|error| Error::Unreachable(format!("{error:#}"))),
        Err(_) => Err(Error::Unreachable(format!("its {endpoint} does not answer within {limit:?}"))),
    }
}

async fn send_unlimited(
    tls: &TlsConnector,
    endpoint: &'static str,
    request: Builder,
    body: String,
) -> Result<Answer> {
    let request: Request<String> =
        request.header(ACCEPT, "application/json").header(USER_AGENT, "Iris").body(body)?;
    let url = request.uri().clone();
    let response = match Proxy::for_target(&url)? {
        Some(proxy) => {
            exchange(tls, proxy.tunnel(tls, &url).await?, request, PROVIDER_ANSWER_BYTES_MAX).await?
        }
        None => {
            let (host, port) = host_and_port(&url);
            let connected = TcpStream::connect((host, port)).await;
            let socket = connected.with_context(|| format!("cannot connect to {host}:{port}"))?;
            socket.set_nodelay(true)?;
            exchange(tls, socket, request, PROVIDER_ANSWER_BYTES_MAX).await?
        }
    };
    let (head, body) = response.into_parts();
    let date = head.headers.get(DATE).and_then(|date| parse_date(date.to_str().ok()?));
    let body = body.with_context(|| format!("the answer of its {endpoint} is cut short or too long"))?;
    Ok(Answer { endpoint, status: head.status, date, body })
}

fn parse_date(text: &str) -> Option<Timestamp> {
    let since = httpdate::parse_http_date(text).ok()?.duration_since(UNIX_EPOCH).ok()?;
    u64::try_from(since.as_millis()).ok().map(Timestamp)
}

//! One request to a provider over HTTPS, with limits on its time and on the size of the answer.

use std::sync::Arc;
use std::time::UNIX_EPOCH;

use anyhow::{Context as _, Result};
use hyper::StatusCode;
use hyper::body::Bytes;
use hyper::header::{ACCEPT, DATE, USER_AGENT};
use hyper::http::request::Builder;
use iris_http_client::{Client, Dependency, Policy, Retries, Route, TlsConnector};
use iris_server_limits::{PROVIDER_ANSWER_BYTES_MAX, PROVIDER_ANSWER_MS_MAX};
use iris_types::Timestamp;
use serde::de::DeserializeOwned;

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

pub(crate) fn client(dependency: Arc<Dependency>, tls: TlsConnector) -> Client {
    Client::new(
        dependency,
        Route::new(Some(tls)),
        Policy::new(PROVIDER_ANSWER_MS_MAX, PROVIDER_ANSWER_BYTES_MAX),
    )
}

/// Sends a request, and counts it. A provider that refuses a code or a token has not failed.
pub(crate) async fn send(
    http: &Client,
    endpoint: &'static str,
    request: Builder,
    body: String,
) -> Result<Answer, Error> {
    // The box keeps the futures of all callers small.
    let answer = Box::pin(exchange(http, endpoint, request, body)).await;
    let is_ok = |answer: &Answer| answer.status.is_success() || answer.status == StatusCode::BAD_REQUEST;
    http.dependency().count(answer.as_ref().is_ok_and(is_ok));
    answer.map_err(|error| Error::Unreachable(format!("{error:#}")))
}

async fn exchange(http: &Client, endpoint: &'static str, request: Builder, body: String) -> Result<Answer> {
    let request = request.header(ACCEPT, "application/json").header(USER_AGENT, "Iris").body(body.into())?;
    let answer = http.send(&request, Retries::if_safe(&request)).await;
    let (head, body) = answer.with_context(|| format!("its {endpoint}"))?.into_parts();
    let date = head.headers.get(DATE).and_then(|date| parse_date(date.to_str().ok()?));
    let body = body.with_context(|| format!("the answer of its {endpoint} is cut short or too long"))?;
    Ok(Answer { endpoint, status: head.status, date, body })
}

fn parse_date(text: &str) -> Option<Timestamp> {
    let since = httpdate::parse_http_date(text).ok()?.duration_since(UNIX_EPOCH).ok()?;
    u64::try_from(since.as_millis()).ok().map(Timestamp)
}

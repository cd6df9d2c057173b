//! Single requests to the server API. They go to the address of the frames, so a client needs no second one.

use std::error::Error;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::{BodyExt as _, Full, Limited};
use hyper::client::conn::http1::handshake;
use hyper::header::{AUTHORIZATION, CONTENT_TYPE, HOST};
use hyper::{Method, Request, StatusCode};
use hyper_util::rt::TokioIo;
use iris_types::limits::{API_CALL_MS_MAX, API_RESPONSE_BYTES_MAX, HTTP_HEAD_MS_MAX};
use serde_json::Value;
use tokio::task::JoinSet;

use crate::Client;
use crate::connect::Servers;

/// Reason why a request to the server API has failed.
#[derive(Debug, thiserror::Error)]
#[error("{text}")]
pub struct ApiError {
    /// The stable name of the server's problem. It is empty if the server has not answered with one.
    code: String,
    text: String,
}

impl ApiError {
    pub(crate) fn other(text: impl ToString) -> Self {
        Self { code: String::new(), text: text.to_string() }
    }

    /// Returns the stable name of the server's problem, such as `no_colleague`. `None` if the server has not answered with one.
    #[must_use]
    pub fn code(&self) -> Option<&str> {
        Some(self.code.as_str()).filter(|code| !code.is_empty())
    }

    /// Returns `true` if another attempt with the same key cannot succeed.
    pub(crate) fn is_about_credentials(&self) -> bool {
        matches!(self.code.as_str(), "unauthenticated" | "missing_scope" | "suspended" | "token_revoked")
    }
}

/// Sends a request for a `path` behind `/api/v2/` on a new connection, and returns the JSON of a successful answer.
pub(crate) async fn ask(
    servers: &Servers,
    method: Method,
    path: &str,
    bearer: &str,
    body: &str,
) -> Result<Value, ApiError> {
    send(servers, method, &format!("/api/v2/{path}"), bearer, body).await
}

/// Does the same for a `path` behind `/api/v1/`, as the user of a client. `fields` is an object.
pub(crate) async fn post(client: &Client, path: &str, mut fields: Value) -> Result<Value, ApiError> {
    let token = client.connector.token().await.map_err(ApiError::other)?;
    fields["user"] = client.identity.0.as_str().into();
    let path = format!("/api/v1/{path}");
    send(
        &client.connector.servers,
        Method::POST,
        &path,
        &String::from_utf8_lossy(&token),
        &fields.to_string(),
    )
    .await
}

async fn send(
    servers: &Servers,
    method: Method,
    path: &str,
    bearer: &str,
    body: &str,
) -> Result<Value, ApiError> {
    let request = Request::builder()
        .method(method)
        .uri(path)
        .header(AUTHORIZATION, format!("Bearer {bearer}"))
        .header(CONTENT_TYPE, "application/json");
    let limit = Duration::from_millis(API_CALL_MS_MAX + HTTP_HEAD_MS_MAX);
    let answer = tokio::time::timeout(limit, Box::pin(exchange(servers, request, body))).await;
    let answer = answer.map_err(|_| ApiError::other("the server has not answered in time"))?;
    let (status, body) = answer.map_err(ApiError::other)?;
    match (body["code"].as_str(), body["detail"].as_str()) {
        _ if status.is_success() => Ok(body),
        // The text may be shown in a terminal.
        (Some(code), Some(detail)) => {
            Err(ApiError { code: code.to_owned(), text: detail.replace(char::is_control, " ") })
        }
        _ => Err(ApiError::other(format_args!("the server answers {status}: is it older than API keys?"))),
    }
}

async fn exchange(
    servers: &Servers,
    request: hyper::http::request::Builder,
    body: &str,
) -> Result<(StatusCode, Value), Box<dyn Error + Send + Sync>> {
    let (stream, host) = servers.open_http_in_turn().await?;
    let (mut sender, connection) = handshake(TokioIo::new(stream)).await?;
    // The set closes the connection when it is dropped.
    let mut task = JoinSet::new();
    task.spawn(connection);
    let request = request.header(HOST, host).body(Full::new(Bytes::copy_from_slice(body.as_bytes())))?;
    let (head, body) = sender.send_request(request).await?.into_parts();
    let body = Limited::new(body, usize::try_from(API_RESPONSE_BYTES_MAX)?).collect().await?.to_bytes();
    Ok((head.status, serde_json::from_slice(&body).unwrap_or_default()))
}

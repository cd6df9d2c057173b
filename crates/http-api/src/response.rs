//! Turns the response of the router into one that the edge writes to its connection.

use axum::Extension;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use iris_http::ApiResponse;
use serde::Serialize;

use crate::problem::Problem;

/// The headers that handlers may set, in the spelling and order in which clients get them.
const HEADERS: [&str; 2] = ["Content-Type", "Set-Cookie"];

/// The answer `{}`.
#[derive(Serialize)]
pub(crate) struct Empty {}

/// A problem passes the router as a value, so that it is written in the same way as one from before the router.
impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        Extension(self).into_response()
    }
}

/// Returns the answer or the problem of a handler.
pub(crate) async fn for_edge(response: Response) -> Result<ApiResponse, Problem> {
    let (mut parts, body) = response.into_parts();
    if let Some(problem) = parts.extensions.remove::<Problem>() {
        return Err(problem);
    }
    if parts.status != StatusCode::OK {
        return Err(Problem::internal(format_args!("the router has answered {}", parts.status)));
    }
    let mut headers = Vec::new();
    for name in HEADERS {
        for value in parts.headers.get_all(name) {
            headers.push((name, value.to_str().map_err(Problem::internal)?.to_owned()));
        }
    }
    // The handler has the whole body in memory already, so a limit would save nothing.
    let body = axum::body::to_bytes(body, usize::MAX).await.map_err(Problem::internal)?;
    Ok(ApiResponse { status: (200, "OK"), headers, body })
}

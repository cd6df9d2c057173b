//! Turns the response of a handler into one that the edge writes to its connection.

use axum::response::Response;
use iris_http::ApiResponse;
use iris_types::limits::BUSY_RETRY_AFTER_MS;

use crate::problem::Problem;

/// The headers that handlers may set, in the spelling in which clients get them.
const HEADERS: [&str; 3] = ["Content-Type", "Allow", "Location"];

pub(super) async fn for_edge(response: Response) -> Result<ApiResponse, Problem> {
    let (mut parts, body) = response.into_parts();
    let mut response = match parts.extensions.remove::<Problem>() {
        Some(problem) => of_problem(problem),
        None => ApiResponse {
            status: (parts.status.as_u16(), parts.status.canonical_reason().unwrap_or_default()),
            headers: Vec::new(),
            // The handler has the whole body in memory already, so a limit would save nothing.
            body: axum::body::to_bytes(body, usize::MAX).await.map_err(Problem::internal)?,
        },
    };
    for name in HEADERS {
        for value in parts.headers.get_all(name) {
            response.headers.push((name, value.to_str().map_err(Problem::internal)?.to_owned()));
        }
    }
    Ok(response)
}

/// Returns the response for a problem, with the headers that its status calls for.
pub(crate) fn of_problem(problem: Problem) -> ApiResponse {
    let mut response = ApiResponse::from(problem);
    let has_wait = response.headers.iter().any(|(name, _)| *name == "Retry-After");
    match response.status.0 {
        401 => response.headers.push(("WWW-Authenticate", "Bearer".to_owned())),
        429 | 503 if !has_wait => {
            response.headers.push(("Retry-After", BUSY_RETRY_AFTER_MS.div_ceil(1_000).to_string()));
        }
        _ => {}
    }
    response
}

#[cfg(test)]
mod tests {
    use iris_types::{ErrorCode, Refusal};

    use super::*;

    #[test]
    fn problems_have_the_headers_of_their_status() {
        for (problem, name, value) in [
            (Problem::Unauthenticated("Send a key."), "WWW-Authenticate", "Bearer"),
            (Problem::unavailable(), "Retry-After", "1"),
            (Refusal::after(ErrorCode::RateLimited, 2_001).into(), "Retry-After", "3"),
        ] {
            assert_eq!(of_problem(problem).headers[1..], [(name, value.to_owned())]);
        }
    }
}

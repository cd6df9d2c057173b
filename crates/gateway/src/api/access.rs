//! Decides who may call: a program, with a token that has the route's scope.

use std::net::IpAddr;
use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::header::{AUTHORIZATION, CACHE_CONTROL, HOST, ORIGIN};
use axum::http::uri::Authority;
use axum::http::{HeaderValue, StatusCode};
use axum::middleware::Next;
use axum::response::Response;

use super::service::Service;
use crate::problem::Problem;
use crate::tokens::Scope;

/// Beginning of the one path that takes its token in the query, because programs for Slack have only a URL.
pub(super) const SLACK_PATH: &str = "/api/v2/slack/";

/// Refuses the requests of web pages. A page can reach loopback, also under a name of its own that it has pointed there.
pub(super) async fn refuse_browsers(
    State(service): State<Arc<Service>>,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let forbidden = |detail| Problem::new(StatusCode::FORBIDDEN, "not_allowed", detail);
    if request.headers().contains_key(ORIGIN) {
        return Err(forbidden("The gateway takes no request from a web page. Leave out the header Origin."));
    }
    // With TLS, the certificate has proved the name.
    if !service.has_tls && !request.headers().get(HOST).is_some_and(names_loopback) {
        return Err(forbidden("Without TLS, the header Host has to be localhost or an address on loopback."));
    }
    let mut response = next.run(request).await;
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(response)
}

pub(super) async fn check_token(
    State((service, scope)): State<(Arc<Service>, Scope)>,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let token = token_of(&request);
    authorize(&service, token.as_deref(), scope)?;
    let response = next.run(request).await;
    // The token may have been revoked while a long poll has waited.
    if scope == Scope::Read {
        authorize(&service, token.as_deref(), scope)?;
    }
    Ok(response)
}

fn authorize(service: &Service, token: Option<&str>, scope: Scope) -> Result<(), Problem> {
    let details = token.map(|token| service.tokens.find(token)).transpose()?.flatten();
    let Some(details) = details else {
        let detail = "Give a token from `iris gateway token` in the header `Authorization: Bearer TOKEN`.";
        return Err(Problem::new(StatusCode::UNAUTHORIZED, "bad_token", detail));
    };
    if !details.scopes.contains(&scope) {
        let detail = format!("This request needs a token with the scope `{scope}`.");
        return Err(Problem::new(StatusCode::FORBIDDEN, "missing_scope", detail));
    }
    Ok(())
}

fn token_of(request: &Request) -> Option<String> {
    if let Some(header) = request.headers().get(AUTHORIZATION) {
        let (scheme, token) = header.to_str().ok()?.split_once(' ')?;
        return scheme.eq_ignore_ascii_case("bearer").then(|| token.trim().to_owned());
    }
    let query = request.uri().query().filter(|_| request.uri().path().starts_with(SLACK_PATH))?;
    form_urlencoded::parse(query.as_bytes())
        .find(|(name, _)| name == "token")
        .map(|(_, token)| token.into_owned())
}

fn names_loopback(host: &HeaderValue) -> bool {
    Authority::try_from(host.as_bytes()).is_ok_and(|authority| {
        let name = authority.host().trim_matches(['[', ']']);
        name.eq_ignore_ascii_case("localhost")
            || name.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
    })
}

//! The callback of single sign-on. It decides nothing: see [`crate::sign_on`].

use std::sync::Arc;

use axum::http::Uri;
use axum::response::Redirect;
use iris_server_limits::PROVIDER_CALLBACK_BYTES_MAX;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::problem::Problem;
use crate::service::Service;

/// The parameters that the page gets. Any other could be taken for a link that signs in.
const PASSED_ON: [&str; 5] = ["state", "code", "iss", "error", "provider"];

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default().routes(routes!(return_from_provider))
}

/// Return from a provider of single sign-on
///
/// This is the redirect URI, and only for browsers. The web client gets the provider's answer in the fragment of its address.
#[utoipa::path(
    get,
    path = "/api/v2/sign-on/callback",
    tag = "single sign-on",
    responses((status = 303, description = "The browser goes on to the web client.")),
)]
async fn return_from_provider(uri: Uri) -> Result<Redirect, Problem> {
    let given = form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes());
    let passed = given.filter(|(name, _)| PASSED_ON.contains(&name.as_ref()));
    let answer = form_urlencoded::Serializer::new(String::new()).extend_pairs(passed).finish();
    if answer.len() > PROVIDER_CALLBACK_BYTES_MAX {
        return Err(Problem::BadRequest("The provider's answer is longer than 8 KiB."));
    }
    Ok(Redirect::to(&format!("/#sign-on&{answer}")))
}

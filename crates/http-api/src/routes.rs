//! Passes each request to the handler of its path.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use axum::Router;
use axum::extract::State;
use axum::http::{Method, Uri};
use axum::middleware::map_response_with_state;
use axum::response::Response;
use axum::routing::post;
use iris_edge::{Clock as _, RequestCount};
use iris_http::{ApiRequest, ApiResponse};
use tower::ServiceExt as _;

use crate::admin::Admin;
use crate::problem::Problem;
use crate::request::Request;
use crate::service::Service;
use crate::{
    account, admin, notifications, open_groups, organisation, password_salt, pictures, recovery, response,
    sessions, sign_in, sign_on, user_handle, users,
};

/// Beginning of all paths.
const API_PREFIX: &str = "/api/v1";
/// Follows [`API_PREFIX`] in the paths that only administrators and owners may ask for.
const ADMIN_PREFIX: &str = "/admin";

pub(crate) fn router(service: &Arc<Service>) -> Router {
    let sign_ins = Router::new()
        .route("/sign-in/code", post(sign_in::with_code))
        .route("/sign-in/link", post(sign_in::with_link))
        .route("/sign-in/password", post(sign_in::with_password))
        .route("/sign-in/passkey", post(sign_in::with_passkey))
        .route("/provider/finish", post(sign_on::finish))
        .route_layer(map_response_with_state(Arc::clone(service), count_refusal));
    let api = Router::new()
        .route("/link", post(sign_in::read_link))
        .route("/password-salt", post(password_salt::read))
        .route("/passkey-challenge", post(sign_in::challenge))
        .route("/passkey-handle", post(user_handle::read))
        .route("/passkey-user", post(user_handle::user))
        .route("/organisation", post(organisation::name))
        .route("/sessions", post(sessions::list))
        .route("/token", post(sessions::renew))
        .route("/suspension", post(sessions::suspension))
        .route("/sign-out", post(sessions::sign_out))
        .route("/device-code", post(sessions::offer_code))
        .route("/account", post(account::read))
        .route("/account/name", post(account::rename))
        .route("/account/password", post(account::set_password))
        .route("/account/recovery", post(recovery::change))
        .route("/account/signed-in", post(account::signed_in))
        .route("/account/add-passkey", post(account::add_passkey))
        .route("/account/label-passkey", post(account::label_passkey))
        .route("/account/remove-passkey", post(account::remove_passkey))
        .route("/reauthenticate", post(account::reauthenticate))
        .route("/provider/sign-in", post(sign_on::sign_in))
        .route("/provider/connect", post(sign_on::connect))
        .route("/provider/reauthenticate", post(sign_on::reauthenticate))
        .route("/notifications/key", post(notifications::key))
        .route("/notifications/subscribe", post(notifications::subscribe))
        .route("/notifications/find", post(notifications::find))
        .route("/notifications/unsubscribe", post(notifications::unsubscribe))
        .route("/notifications/test", post(notifications::test))
        .route("/users/list", post(users::list))
        .route("/users/search", post(users::search))
        .route("/users/profiles", post(users::profiles))
        .route("/groups/open", post(open_groups::list))
        .route("/groups/arrive", post(open_groups::arrive))
        .route("/pictures/list", post(pictures::list))
        .route("/pictures/read", post(pictures::read))
        .route("/pictures/set", post(pictures::set))
        .merge(sign_ins)
        .nest(ADMIN_PREFIX, admin::router());
    Router::new().nest(API_PREFIX, api).fallback(async || Problem::NotFound).with_state(Arc::clone(service))
}

/// Makes the checks that do not depend on a route, and then calls the router. So an unknown path is refused last.
pub(crate) async fn respond(
    service: &Arc<Service>,
    router: Router,
    request: ApiRequest,
    count: Arc<RequestCount>,
) -> Result<ApiResponse, Problem> {
    service.limits.count_request(&count, service.clock.now().monotonic)?;
    let request = Request::checked(request, count)?;
    let mut routed = axum::http::Request::new(axum::body::Body::empty());
    if is_for_administrators(request.path()) {
        routed.extensions_mut().insert(Admin::check(service, &request).await?);
    }
    // `Uri` drops a fragment, but a path with one is not that of a route.
    let uri = request.path().parse::<Uri>().ok().filter(|uri| uri.path() == request.path());
    *routed.uri_mut() = uri.ok_or(Problem::NotFound)?;
    *routed.method_mut() = Method::POST;
    routed.extensions_mut().insert(request);
    let Ok(answer) = router.oneshot(routed).await;
    response::for_edge(answer).await
}

fn is_for_administrators(path: &str) -> bool {
    let rest = path.strip_prefix(API_PREFIX).and_then(|rest| rest.strip_prefix(ADMIN_PREFIX));
    rest.is_some_and(|rest| rest.starts_with('/'))
}

/// Counts a sign-in for the log if it is refused.
async fn count_refusal(State(service): State<Arc<Service>>, response: Response) -> Response {
    if response.extensions().get::<Problem>().is_some() {
        service.refused.fetch_add(1, Ordering::Relaxed);
    }
    response
}

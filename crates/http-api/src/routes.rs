//! Passes each request to the handler of its path.

use std::sync::atomic::Ordering;

use iris_edge::{AddressKey, Clock as _};
use iris_http::{ApiRequest, ApiResponse};

use crate::problem::Problem;
use crate::request::Request;
use crate::service::Service;
use crate::{
    account, admin, notifications, organisation, password_check, recovery, sessions, sign_in, user_handle,
    users,
};

pub(crate) async fn respond(
    service: &Service,
    request: ApiRequest,
    from: AddressKey,
) -> Result<ApiResponse, Problem> {
    service.limits.count_request(from, service.clock.now().monotonic)?;
    let request = Request::checked(request, from)?;
    let path = request.path().strip_prefix("/api/v1/").ok_or(Problem::NotFound)?;
    if let Some(path) = path.strip_prefix("admin/") {
        // The box keeps the other requests small.
        return Box::pin(admin::respond(service, &request, path)).await;
    }
    let signed_in = match path {
        "link" => return sign_in::read_link(service, &request).await,
        "password-salt" => return password_check::salt(service, &request).await,
        "passkey-challenge" => return sign_in::challenge(service),
        "passkey-handle" => return user_handle::read(service, &request).await,
        "passkey-user" => return user_handle::user(service, &request).await,
        "organisation" => return Ok(organisation::name(service)),
        "sessions" => return Ok(sessions::list(&request)),
        "token" => return sessions::renew(service, &request).await,
        "suspension" => return sessions::suspension(service, &request).await,
        "sign-out" => return sessions::sign_out(service, &request).await,
        "device-code" => return sessions::offer_code(service, &request).await,
        "account" => return account::read(service, &request).await,
        "account/name" => return account::rename(service, &request).await,
        "account/password" => return account::set_password(service, &request).await,
        "account/recovery" => return recovery::change(service, &request).await,
        "account/signed-in" => return account::signed_in(service, &request).await,
        "account/add-passkey" => return account::add_passkey(service, &request).await,
        "account/remove-passkey" => return account::remove_passkey(service, &request).await,
        "reauthenticate" => return account::reauthenticate(service, &request).await,
        "notifications/key" => return notifications::key(service),
        "notifications/subscribe" => return notifications::subscribe(service, &request).await,
        "notifications/find" => return notifications::find(service, &request).await,
        "notifications/unsubscribe" => return notifications::unsubscribe(service, &request).await,
        "notifications/test" => return notifications::test(service, &request).await,
        "users/list" => return users::list(service, &request).await,
        "users/search" => return users::search(service, &request).await,
        "users/profiles" => return users::profiles(service, &request).await,
        "sign-in/code" => sign_in::with_code(service, &request).await,
        "sign-in/link" => sign_in::with_link(service, &request).await,
        "sign-in/password" => sign_in::with_password(service, &request).await,
        "sign-in/passkey" => sign_in::with_passkey(service, &request).await,
        _ => return Err(Problem::NotFound),
    };
    service.refused.fetch_add(u64::from(signed_in.is_err()), Ordering::Relaxed);
    signed_in
}

//! Tells if somebody who arrives through a provider may have an invitation that is not used yet.
//!
//! A new account would leave the invited one, and the messages that wait for it, behind. Names prove nothing, so a match only makes
//! the page ask for the link.

use futures_util::future::join_all;
use iris_admin::directory::Search;
use iris_admin::operator::Operator as _;
use iris_server_limits::USERS_FOUND_MAX;
use iris_types::UserId;
use iris_vnode::account::{DisplayName, Words};

use crate::problem::Problem;
use crate::service::Service;
use crate::{directory, provider_changes, sign_in};

/// Returns `true` if an account with this user name or a matching display name has no way to sign in yet. Accounts that cannot be
/// read do not count, so that a silent region keeps nobody out.
pub(super) async fn may_be_invited(service: &Service, user: &UserId, name: &DisplayName) -> bool {
    let mut candidates: Vec<UserId> = Vec::new();
    for text in [user.as_str(), name.as_str()] {
        let search = Search { wanted: Words::of(text), after: None, enough: Some(USERS_FOUND_MAX) };
        candidates.extend(directory::search(service, &search).await.users.into_iter().take(USERS_FOUND_MAX));
    }
    let checks: Vec<_> = candidates.iter().map(|candidate| is_waiting(service, candidate)).collect();
    join_all(checks).await.contains(&Ok(true))
}

async fn is_waiting(service: &Service, user: &UserId) -> Result<bool, Problem> {
    let profile = service.profile(user).await?;
    let (credentials, _) = sign_in::read_credentials(service, user).await?;
    let is_connected = provider_changes::status(service, user).await?.id.is_some();
    Ok(!profile.is_bot && !profile.is_suspended && credentials.is_empty() && !is_connected)
}

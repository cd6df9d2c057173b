//! The rule `only` of a provider: nobody but an owner signs in with a password or a passkey. Inside a session, these still
//! re-authenticate and open the history, so everybody may choose them there.

use iris_types::UserId;
use iris_vnode::account::Role;

use crate::problem::Problem;
use crate::provider_changes;
use crate::service::Service;

/// Returns `true` if any provider has the rule.
pub(crate) fn is_on(service: &Service) -> bool {
    service.providers.iter().any(|provider| provider.rules.is_only_way)
}

/// Refuses a user who may not sign in with a password or passkey. The caller has checked a proof first, because the refusal tells
/// who is no owner.
pub(crate) async fn check(service: &Service, user: &UserId) -> Result<(), Problem> {
    if allows_credentials(service, user).await? { Ok(()) } else { Err(Problem::ProviderRequired) }
}

pub(crate) async fn allows_credentials(service: &Service, user: &UserId) -> Result<bool, Problem> {
    if !is_on(service) {
        return Ok(true);
    }
    match provider_changes::status(service, user).await {
        Ok(status) => Ok(status.role == Role::Owner),
        // No provider works before the upgrade is finished.
        Err(Problem::Upgrading) => Ok(true),
        Err(problem) => Err(problem),
    }
}

//! Entries of the audit log for the changes that the console and the server API make.

use iris_admin::audit::{self, Action};
use iris_admin::entrance::Failure;
use iris_admin::operator::Operator;
use iris_types::UserId;
use iris_vnode::account::Outcome;

use crate::problem::Problem;

/// Commits the entry, then runs `change`, and records its outcome. `change` may be refused only before it has changed
/// anything. `message` is that of the line in the server's log.
pub(crate) async fn run<T>(
    operator: &impl Operator,
    actor: &UserId,
    from: &str,
    message: &str,
    action: Action,
    change: impl Future<Output = Result<T, Problem>>,
) -> Result<T, Problem> {
    let entry = action.begin(operator, Some(actor), from).await.map_err(Failure::NoEntry)?;
    let result = change.await;
    let outcome = match &result {
        Ok(_) => Outcome::Done,
        Err(Problem::Refused(refusal)) => audit::outcome_of(refusal.code),
        Err(_) => Outcome::Refused,
    };
    let action = entry.action.as_str();
    let target = entry.target.as_str();
    tracing::info!(user = %actor, action, about = target, outcome = outcome.name(), "{message}");
    audit::finish(operator, entry, outcome).await;
    result
}

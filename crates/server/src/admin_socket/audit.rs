//! Entries of the audit log for the commands of `iris admin`.

use std::pin::pin;
use std::time::Duration;

use anyhow::{Context, Result};
use iris_admin::audit::{self, Action};
use iris_admin::messages::bots::BotRequest;
use iris_admin::messages::cluster::PlanChange;
use iris_admin::messages::nodes::NodeRequest;
use iris_admin::messages::{AccountChange, AdminRequest};
use iris_admin::operator::Operator;
use iris_types::keys::RevocationCause;
use iris_worker::account::{Outcome, Role};

use super::unchanged::Unchanged;

/// Time for which an urgent command waits for its entry.
const URGENT_ENTRY_TIME_LIMIT: Duration = Duration::from_secs(2);
/// Time after which any other command gives up its entry, and is refused. In format 1 the audit log may be in a region
/// that is cut off.
const ENTRY_TIME_LIMIT: Duration = Duration::from_secs(8);

/// Runs `command`, which carries out `request`, after its entry is committed. Only urgent commands run without an entry
/// if none can be written in time. The others wait longer for it by `allowance`.
pub(super) async fn run(
    core: &impl Operator,
    request: &AdminRequest,
    from: &str,
    allowance: Duration,
    command: impl Future<Output = Result<String>>,
) -> Result<String> {
    let Some(action) = action(request) else { return command.await };
    let mut begun = pin!(action.begin(core, None, from));
    let mut answer = if is_urgent(request) {
        tokio::time::timeout(URGENT_ENTRY_TIME_LIMIT, begun.as_mut()).await.ok()
    } else {
        let unchanged = "nothing is changed, because the audit log cannot be written";
        let answer = tokio::time::timeout(ENTRY_TIME_LIMIT + allowance, begun.as_mut()).await;
        Some(Ok(answer.context(unchanged)?.context(unchanged)?))
    };
    let result = command.await;
    if answer.is_none() {
        // A slow database may still commit the entry. The rest of the allowance was for the command.
        answer = tokio::time::timeout(allowance / 4, begun).await.ok();
    }
    let Some(Ok(entry)) = answer else {
        return result.map(|text| format!("{text}\nwarning: this may be missing from the audit log"));
    };
    let outcome = match &result {
        Ok(_) => Outcome::Done,
        Err(error) if error.is::<Unchanged>() => Outcome::Refused,
        Err(_) => Outcome::Unknown,
    };
    // The operator gets the result even if the vnode of the audit log has just lost its owner.
    let _ = tokio::time::timeout(URGENT_ENTRY_TIME_LIMIT, audit::finish(core, entry, outcome)).await;
    result
}

/// Returns `true` for a repair, which the vnode of the audit log may need, for a command that locks an intruder out, for the
/// end of a drill, and for the moves of homes, which have to be cancelled while regions are cut off.
fn is_urgent(request: &AdminRequest) -> bool {
    match request {
        AdminRequest::Plan(_)
        | AdminRequest::Homes(_)
        | AdminRequest::Overload { level: 0, .. }
        | AdminRequest::LiftUser { .. }
        | AdminRequest::LiftConversation { .. }
        | AdminRequest::LiftAll
        | AdminRequest::Node(NodeRequest::Remove { undo: false, .. })
        | AdminRequest::RevokeUser { .. }
        | AdminRequest::RevokeToken { .. }
        | AdminRequest::RevokeDevice { .. }
        | AdminRequest::RetireDevice { .. }
        | AdminRequest::Bot(BotRequest::RevokeKey { .. } | BotRequest::Release { .. })
        | AdminRequest::Account { change: AccountChange::Suspend, .. } => true,
        AdminRequest::Account { change: AccountChange::SetRole { role }, .. } => {
            role == Role::Standard.name()
        }
        _ => false,
    }
}

/// Returns the description of a request, or `None` if it only reads.
pub(super) fn action(request: &AdminRequest) -> Option<Action> {
    Some(match request {
        AdminRequest::ListDevices { .. }
        | AdminRequest::Status
        | AdminRequest::ListIsolations
        | AdminRequest::TakeOver { confirmed: false }
        | AdminRequest::Upgrade { finish: false }
        // The invitation before it has the entry.
        | AdminRequest::Account { change: AccountChange::SetInvitationKey { .. }, .. }
        | AdminRequest::Audit(_) => return None,
        AdminRequest::Upgrade { finish: true } => Action::new("upgrade"),
        AdminRequest::Organisation(request) => return super::organisation::action(request),
        AdminRequest::TakeOver { confirmed: true } => Action::new("take-over"),
        AdminRequest::Clock(request) => return super::clock::action(*request),
        AdminRequest::Node(request) => super::nodes::action(request),
        AdminRequest::Keys(request) => return super::keys::action(*request),
        AdminRequest::Bot(request) => return super::bots::action(request),
        AdminRequest::Files(request) => return super::files::action(request),
        AdminRequest::Homes(request) => return super::homes::action(request),
        AdminRequest::Cells(request) => return super::cells::action(request),
        AdminRequest::Salvage(request) => return super::salvage::action(request),
        AdminRequest::RevokeUser { user } => Action::sign_out().about(user),
        AdminRequest::RevokeToken { token } => {
            Action::new("revoke-token").about(subject(token).unwrap_or_default())
        }
        AdminRequest::RevokeDevice { user, device } => {
            Action::revoke_device(device, RevocationCause::Lost).about(user)
        }
        AdminRequest::RetireDevice { user, device } => Action::revoke_device(device, RevocationCause::Retired).about(user),
        AdminRequest::Plan(PlanChange::Pin { vnode, core }) => {
            let place = core.as_deref().unwrap_or("any core");
            Action::new("plan").detail(format_args!("move vnode {vnode} to {place}"))
        }
        AdminRequest::Plan(PlanChange::Drain { core, on }) => {
            Action::new("plan").detail(format_args!("{} {core}", if *on { "drain" } else { "stop draining" }))
        }
        AdminRequest::LiftUser { user: target } | AdminRequest::LiftConversation { conversation: target } => {
            Action::new("lift").about(target)
        }
        AdminRequest::Overload { level: 0, .. } => Action::new("overload").detail("end of the drill"),
        AdminRequest::Overload { level, seconds } => {
            Action::new("overload").detail(format_args!("level {level} for {seconds} s"))
        }
        AdminRequest::LiftAll => Action::new("lift").detail("all"),
        AdminRequest::Account { user, change } => account_action(change).about(user),
    })
}

fn account_action(change: &AccountChange) -> Action {
    match change {
        AccountChange::Create { .. } | AccountChange::SetInvitationKey { .. } => Action::invite(""),
        AccountChange::Invite { role, .. } => Action::invite(role.as_deref().unwrap_or_default()),
        AccountChange::InviteFirstOwner { .. } => Action::invite("owner"),
        AccountChange::Recover { .. } => Action::recover(),
        AccountChange::SetRole { role } => Action::set_role(role),
        AccountChange::Rename { name } => Action::rename(name),
        AccountChange::Erase { is_urgent } => Action::erase(*is_urgent),
        AccountChange::Suspend => Action::suspend(),
        AccountChange::Resume => Action::resume(),
    }
}

/// Returns the user whom a token claims to be for. The command checks the signature later.
fn subject(token: &str) -> Option<String> {
    use base64::Engine as _;
    let claims = base64::prelude::BASE64_URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    Some(serde_json::from_slice::<serde_json::Value>(&claims).ok()?["sub"].as_str()?.to_owned())
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use iris_types::placement::Cells;
    use iris_types::{ErrorCode, Refusal, UserId};
    use iris_worker::account::{AccountAnswer, AccountCall, AccountRefusal};
    use tokio::sync::Semaphore;

    use super::*;

    /// A core at which the vnode of the audit log is damaged.
    struct Damaged;

    impl Operator for Damaged {
        async fn ask(&self, _: &UserId, _: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
            Err(Refusal::new(ErrorCode::DataCorrupt).into())
        }

        fn cells(&self) -> Cells {
            Cells::SINGLE
        }
    }

    /// A core that answers only after its semaphore is closed, and counts its answers.
    struct Slow(Semaphore, AtomicUsize);

    impl Operator for Slow {
        async fn ask(&self, _: &UserId, _: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
            assert!(self.0.acquire().await.is_err());
            self.1.fetch_add(1, Ordering::Relaxed);
            Ok(AccountAnswer::Done { was_known: true })
        }

        fn cells(&self) -> Cells {
            Cells::SINGLE
        }
    }

    #[tokio::test]
    async fn urgent_command_runs_before_its_slow_entry_which_still_gets_the_outcome() {
        let core = Slow(Semaphore::new(0), AtomicUsize::new(0));
        let request = AdminRequest::RevokeUser { user: "anna".to_owned() };
        let command = async {
            core.0.close();
            Ok("done".to_owned())
        };
        let reply = run(&core, &request, "root", Duration::from_secs(40), command).await.ok();
        assert_eq!(reply.as_deref(), Some("done"));
        assert_eq!(core.1.load(Ordering::Relaxed), 2);
    }

    #[tokio::test]
    async fn without_the_audit_log_an_intruder_is_locked_out_but_nobody_is_let_in() {
        let of_anna = |change| AdminRequest::Account { user: "anna".to_owned(), change };
        let role = |role: Role| of_anna(AccountChange::SetRole { role: role.name().to_owned() });
        for (request, goes_on) in [
            (of_anna(AccountChange::Suspend), true),
            (AdminRequest::RevokeUser { user: "anna".to_owned() }, true),
            (role(Role::Standard), true),
            (role(Role::Administrator), false),
            (of_anna(AccountChange::Resume), false),
            (of_anna(AccountChange::Recover { link: [1; 32] }), false),
        ] {
            let reply =
                run(&Damaged, &request, "root", Duration::ZERO, async { Ok("done".to_owned()) }).await.ok();
            let expected = goes_on.then_some("done\nwarning: this may be missing from the audit log");
            assert_eq!(reply.as_deref(), expected);
        }
    }
}

//! Entries of the audit log for the commands that only `iris admin` offers. The operations of `iris-admin` write their own.

use anyhow::Result;
use iris_admin::audit::Action;
use iris_admin::messages::AdminRequest;
use iris_admin::messages::cluster::PlanChange;

use super::shell::Shell;
use super::unchanged;

/// Runs `command`, which carries out `request`, with its entry in the audit log.
pub(super) async fn run(
    shell: &Shell<'_>,
    request: &AdminRequest,
    command: impl Future<Output = Result<String>>,
) -> Result<String> {
    match action(request) {
        Some(action) => shell.run(action, command, unchanged::outcome_of).await,
        None => command.await,
    }
}

/// Returns the description of a request, or `None` if it only reads or its operation writes the entry.
fn action(request: &AdminRequest) -> Option<Action> {
    Some(match request {
        AdminRequest::ListDevices { .. }
        | AdminRequest::Status
        | AdminRequest::ListIsolations
        | AdminRequest::TakeOver { confirmed: false }
        | AdminRequest::Upgrade { finish: false }
        | AdminRequest::Audit(_) => return None,
        AdminRequest::Account { .. }
        | AdminRequest::RevokeUser { .. }
        | AdminRequest::RevokeDevice { .. }
        | AdminRequest::RetireDevice { .. }
        | AdminRequest::Bot(_)
        | AdminRequest::Secrets(_)
        | AdminRequest::Organisation(_) => return None,
        AdminRequest::Upgrade { finish: true } => Action::new("upgrade"),
        AdminRequest::TakeOver { confirmed: true } => Action::new("take-over"),
        AdminRequest::Clock(request) => return super::clock::action(*request),
        AdminRequest::Node(request) => super::nodes::action(request),
        AdminRequest::Keys(request) => return super::keys::action(*request),
        AdminRequest::Files(request) => return super::files::action(request),
        // Moves have to be cancelled while regions are cut off.
        AdminRequest::Homes(request) => super::homes::action(request)?.urgent(),
        AdminRequest::Cells(request) => return super::cells::action(request),
        AdminRequest::Salvage(request) => return super::salvage::action(request),
        AdminRequest::RevokeToken { token } => {
            Action::new("revoke-token").about(subject(token).unwrap_or_default()).urgent()
        }
        AdminRequest::Plan(PlanChange::Pin { vnode, core }) => {
            let place = core.as_deref().unwrap_or("any core");
            Action::new("plan").detail(format_args!("move vnode {vnode} to {place}")).urgent()
        }
        AdminRequest::Plan(PlanChange::Drain { core, on }) => Action::new("plan")
            .detail(format_args!("{} {core}", if *on { "drain" } else { "stop draining" }))
            .urgent(),
        AdminRequest::LiftUser { user: target } | AdminRequest::LiftConversation { conversation: target } => {
            Action::new("lift").about(target).urgent()
        }
        AdminRequest::Overload { level: 0, .. } => {
            Action::new("overload").detail("end of the drill").urgent()
        }
        AdminRequest::Overload { level, seconds } => {
            Action::new("overload").detail(format_args!("level {level} for {seconds} s"))
        }
        AdminRequest::LiftAll => Action::new("lift").detail("all").urgent(),
    })
}

/// Returns the user whom a token claims to be for. The command checks the signature later.
fn subject(token: &str) -> Option<String> {
    use base64::Engine as _;
    let claims = base64::prelude::BASE64_URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    Some(serde_json::from_slice::<serde_json::Value>(&claims).ok()?["sub"].as_str()?.to_owned())
}

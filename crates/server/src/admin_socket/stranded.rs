//! Finds the users whose keys are in a browser at a former address of the server.

use futures_util::future::join_all;
use iris_admin::addresses::Addresses;
use iris_admin::messages::organisation::Stranded;
use iris_admin::operator::Operator as _;
use iris_admin::organisation::Settings;
use iris_core_runtime::Core;
use iris_server_files::wall;
use iris_types::UserId;
use iris_worker::account::{AccountRefusal, DeviceDetails, RecoveryKeyState};

use crate::core_operator::CoreOperator;

/// Beginning of the names that the web client gives its devices.
const BROWSER_PREFIX: &str = "web-";

/// Checks a page of the users in the directory and of those of bots. `address` may be one that the server takes only at its next start.
pub(super) async fn search(
    core: &Core,
    address: &str,
    after: Option<UserId>,
) -> Result<Stranded, AccountRefusal> {
    let now = wall();
    let addresses = Settings::read_original(&CoreOperator(core)).await?.addresses().with(address, now);
    let former: Vec<String> = addresses.former(now).into_iter().map(str::to_owned).collect();
    if former.is_empty() {
        return Ok(Stranded { former, users: Vec::new(), next: None });
    }
    let users = iris_admin::directory::page_with_managed(&CoreOperator(core), after.as_ref()).await?;
    let risks = join_all(users.iter().map(|user| is_at_risk(core, &addresses, user))).await;
    let at_risk = users.iter().zip(risks).filter(|(_, is_at_risk)| *is_at_risk);
    Ok(Stranded {
        former,
        users: at_risk.map(|(user, _)| user.to_string()).collect(),
        next: users.last().map(UserId::to_string),
    })
}

/// Returns `true` if the user has a browser from a former address and no way back without it, or if the account cannot be read.
async fn is_at_risk(core: &Core, addresses: &Addresses, user: &UserId) -> bool {
    let is_stranded = |device: &DeviceDetails| {
        let signed_in_at = device.session.map_or(device.last_login, |session| session.created_at);
        device.device.as_str().starts_with(BROWSER_PREFIX) && addresses.was_other_at(signed_in_at)
    };
    match CoreOperator(core).summary(user).await {
        Ok(summary) => {
            !summary.is_suspended
                && summary.devices.iter().any(is_stranded)
                && !(summary.has_password && recovers_anywhere(core, user).await)
        }
        Err(AccountRefusal::NoAccount | AccountRefusal::Erased) => false,
        _ => true,
    }
}

/// Returns `true` if the user has a wrap under the password, or a written key. Passkeys work only at their address.
async fn recovers_anywhere(core: &Core, user: &UserId) -> bool {
    let Ok(recovery) = CoreOperator(core).recovery(user).await else {
        return false; // The user is named, because nothing is known.
    };
    recovery.wrap_of(&[]).is_some() || recovery.key == RecoveryKeyState::Written
}

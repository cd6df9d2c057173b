//! Finds the users whose keys are in a browser at a former address of the server.

use futures_util::future::join_all;
use iris_core::Core;
use iris_types::UserId;
use iris_worker::account::{AccountAnswer, AccountCall, AccountRefusal, DeviceDetails};

use crate::address::Addresses;
use crate::admin::Stranded;
use crate::clock::wall;
use crate::management::{Operator as _, read_directory};
use crate::organisation::Settings;

/// Beginning of the names that the web client gives its devices.
const BROWSER_PREFIX: &str = "web-";

/// Checks a page of the user directory. `address` may be one that the server takes only at its next start.
pub(super) async fn search(
    core: &Core,
    address: &str,
    after: Option<UserId>,
) -> Result<Stranded, AccountRefusal> {
    let now = wall();
    let addresses = Settings::read(core).await?.addresses().with(address, now);
    let former: Vec<String> = addresses.former(now).into_iter().map(str::to_owned).collect();
    let entries = if former.is_empty() { Vec::new() } else { read_directory(core, after).await? };
    let risks = join_all(entries.iter().map(|entry| is_at_risk(core, &addresses, &entry.user))).await;
    let at_risk = entries.iter().zip(risks).filter(|(_, is_at_risk)| *is_at_risk);
    Ok(Stranded {
        former,
        users: at_risk.map(|(entry, _)| entry.user.to_string()).collect(),
        next: entries.last().map(|entry| entry.user.to_string()),
    })
}

/// Returns `true` if the user has a browser from a former address, or if the account cannot be read.
async fn is_at_risk(core: &Core, addresses: &Addresses, user: &UserId) -> bool {
    let is_stranded = |device: &DeviceDetails| {
        let signed_in_at = device.session.map_or(device.last_login, |session| session.created_at);
        device.device.as_str().starts_with(BROWSER_PREFIX) && addresses.was_other_at(signed_in_at)
    };
    match core.ask(user, AccountCall::ReadSummary).await {
        Ok(AccountAnswer::Summary(summary)) => {
            !summary.is_suspended && summary.devices.iter().any(is_stranded)
        }
        Err(AccountRefusal::NoAccount | AccountRefusal::Erased) => false,
        _ => true,
    }
}

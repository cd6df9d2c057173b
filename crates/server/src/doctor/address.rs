//! Names the people who may lose their messages by a change of the server's address.

use iris_admin::client::stranded;
use iris_admin::messages::organisation::Stranded;
use iris_server_files::wall;

use super::advice::Advice;
use super::finding::Finding;
use crate::address;
use crate::config::Config;

const WHAT: &str = "address";

/// Asks the running server, which may still have the address from before an edit of its configuration. Returns `None` if
/// it has no name, or does not answer.
pub(super) fn check(config: &Config) -> Option<Finding> {
    // An edge has no socket for `iris admin`.
    let present = address::configured(config).filter(|_| !config.storage.is_absent())?;
    let socket = &config.admin.socket;
    let Stranded { former, mut users, mut next } = stranded(socket, &present, None).ok()?;
    if former.is_empty() {
        return Some(Finding::good(WHAT, present));
    }
    while let Some(after) = next.take() {
        match stranded(socket, &present, Some(after)) {
            Ok(page) => {
                users.extend(page.users);
                next = page.next;
            }
            Err(error) => users.push(format!("and perhaps others ({error})")),
        }
    }
    let served: Vec<String> = former.iter().map(|one| address::describe(config, one, wall())).collect();
    let seen = format!("{present} replaces {}; {}", former.join(" and "), served.join("; "));
    Some(if users.is_empty() {
        Finding::good(WHAT, format!("{seen}; no account depends on a browser there"))
    } else {
        let seen = format!("{seen}; these people may have their keys only there: {}", users.join(", "));
        Finding::warning(WHAT, seen, Advice::KeepFormerAddress)
    })
}

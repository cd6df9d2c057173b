//! Names the webhooks and API keys whose makers have left.

use iris_admin::client;
use iris_admin::secrets::Gap;
use iris_server_limits::DOCTOR_SECRET_PAGES_MAX;

use super::advice::Advice;
use super::finding::Finding;
use crate::config::Config;

const WHAT: &str = "secrets";

/// Asks the running server. Returns `None` if nothing is left behind, or if the server cannot tell before its upgrade is finished.
pub(super) fn check(config: &Config, arguments: &str) -> Option<Finding> {
    let mut page = client::secrets(&config.admin.socket, None).ok()?;
    let mut left: Vec<String> = Vec::new();
    let mut is_partial = false;
    for number in 1.. {
        left.extend(page.secrets.iter().filter(|secret| secret.left_behind).map(ToString::to_string));
        is_partial |= page.gap == Some(Gap::Unread);
        // That was the last page.
        let Some(after) = page.next else { break };
        let next =
            (number < DOCTOR_SECRET_PAGES_MAX).then(|| client::secrets(&config.admin.socket, Some(after)));
        let Some(Ok(next)) = next else {
            is_partial = true;
            break;
        };
        page = next;
    }
    if left.is_empty() {
        let seen =
            format!("not all were looked at: `iris admin secrets list --left-behind{arguments}` does that");
        return is_partial.then(|| Finding::good(WHAT, seen));
    }
    let seen = format!("people who have left know these: {}", left.join("; "));
    Some(Finding::warning(WHAT, seen, Advice::EndSecrets))
}

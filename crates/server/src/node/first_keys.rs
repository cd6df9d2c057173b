//! The keys that a server holds for users who are written to before their first login.

use iris_admin::problem::{Problem, Severity, Subject};
use iris_e2ee::InvitationSecret;
use iris_types::Format;
use iris_worker::{Cell, Holding};

use crate::config::Encryption;

/// Returns the public invitation for a secret that the server holds.
pub(crate) fn of_held_secret(secret: &[u8; 32]) -> Vec<u8> {
    InvitationSecret::from_bytes(secret).invitation(true).encode()
}

/// Returns the keys that the server holds. An installation from before [`Format::HELD_KEY_DEFAULTS`] keeps its defaults.
pub(crate) fn holding(config: Encryption, first_format: Option<Format>) -> Option<Holding> {
    let is_new = first_format >= Some(Format::HELD_KEY_DEFAULTS);
    let is_for_everybody = config.hold_first_keys.unwrap_or(!config.required);
    let serves_groups = config.hold_first_keys_in_groups.unwrap_or(is_new);
    let is_on = config.hold_first_keys.unwrap_or(is_for_everybody || is_new || serves_groups);
    is_on.then_some(Holding { is_for_everybody, serves_groups })
}

/// Says in the log if the server can read first messages.
pub(crate) fn log_held_keys(holding: Option<Holding>) {
    let Some(Holding { is_for_everybody, serves_groups }) = holding else { return }; // It reads none.
    let user = if is_for_everybody { "a user" } else { "a user of the server API" };
    let groups = if serves_groups { ", and a bot's new groups until its users have logged in" } else { "" };
    tracing::info!(
        "this server holds first keys, so it can read the direct messages that {user} gets before the first login{groups}; \
         `hold_first_keys = false` in [encryption] makes them wait on the sender's device instead"
    );
}

/// Returns a notice if an upgraded installation lacks the keys of a new one, and its operator has not decided about them.
pub(crate) fn undecided(config: Encryption, cell: &Cell) -> Option<Problem> {
    let is_decided = config.hold_first_keys == Some(false) || config.hold_first_keys_in_groups.is_some();
    let is_upgraded = cell.format >= Format::HELD_KEY_DEFAULTS && cell.first_format.is_none();
    let text = "users of the server API cannot read what their bot's groups get before their first login";
    let remedy = "set `hold_first_keys_in_groups` in [encryption]: true lets them and this server read it, false ends this notice";
    (is_upgraded && !is_decided).then(|| Problem::new(Severity::Notice, Subject::Unfinished, text, remedy))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn upgrade_never_lets_the_server_read_more() {
        let all = Holding { is_for_everybody: true, serves_groups: true };
        let managed = Holding { is_for_everybody: false, ..all };
        // `required`, the two settings, and what an upgraded and a new installation hold.
        for (required, hold_first_keys, hold_first_keys_in_groups, upgraded, new) in [
            (false, None, None, Some(Holding::DIRECT), Some(all)),
            (true, None, None, None, Some(managed)),
            (true, Some(true), None, Some(Holding::DIRECT), Some(all)),
            (true, None, Some(true), Some(managed), Some(managed)),
            (true, None, Some(false), None, Some(Holding { serves_groups: false, ..managed })),
            (false, Some(false), Some(true), None, None),
        ] {
            let config = Encryption { required, hold_first_keys, hold_first_keys_in_groups };
            assert_eq!(
                [holding(config, None), holding(config, Some(Format::NEWEST))],
                [upgraded, new],
                "{config:?}"
            );
        }
    }
}

//! Rejects bodies from the server that no honest server sends.

use iris_client_base::placeholder;
use iris_types::hook::{NOTICE_AUTHOR, is_hook_change, is_notice};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, BodyKind, UserId};

/// Returns `true` for a body or preview with which a server could pass off its own text as a user's: one of a kind that only
/// a client gives a body, a notice in a user's name, or anything about webhooks in a direct conversation.
pub(crate) fn is_forged(kind: BodyKind, bytes: &[u8], from: &UserId, is_direct: bool) -> bool {
    let is_local = kind.is_local() && kind != BodyKind::UNREADABLE && !is_planted(Bug::LocalKindTrusted);
    let has_wrong_author = is_notice(kind, bytes) && from.as_str() != NOTICE_AUTHOR;
    is_local || has_wrong_author || is_direct && is_hook_change(kind, bytes)
}

pub(crate) fn reject_if_forged(body: &mut Body, from: &UserId, is_direct: bool) {
    if is_forged(body.kind(), body.bytes(), from, is_direct) {
        *body = placeholder(BodyKind::REJECTED);
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::HookName;
    use iris_types::hook::HookChange;

    use super::*;

    #[test]
    fn webhooks_exist_only_in_groups_and_no_user_writes_a_notice() {
        let name = HookName::new("CI").unwrap();
        let added = HookChange::Added(name.clone());
        let notice = HookChange::Notice(name, "hello".to_owned());
        for (change, from, is_direct, expected) in [
            (&notice, NOTICE_AUTHOR, false, BodyKind::CHANGE),
            (&notice, NOTICE_AUTHOR, true, BodyKind::REJECTED),
            (&notice, "bob", false, BodyKind::REJECTED),
            (&added, "bob", false, BodyKind::CHANGE),
            (&added, "bob", true, BodyKind::REJECTED),
        ] {
            let mut body = change.to_body();
            reject_if_forged(&mut body, &UserId::new(from).unwrap(), is_direct);
            assert_eq!(body.kind(), expected, "{change:?} from {from}, direct: {is_direct}");
        }
    }
}

//! Rejects bodies from the server that have a kind which only a client may give them.

use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, BodyKind};

use crate::encryption::placeholder;

/// Returns `true` for a kind that only a client gives a body. A server could pass off its own text as a decrypted one.
pub(crate) fn is_forged(kind: BodyKind) -> bool {
    kind.is_local() && kind != BodyKind::UNREADABLE && !is_planted(Bug::LocalKindTrusted)
}

pub(crate) fn reject_if_forged(body: &mut Body) {
    if is_forged(body.kind()) {
        *body = placeholder(BodyKind::REJECTED);
    }
}

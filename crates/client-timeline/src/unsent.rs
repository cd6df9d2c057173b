//! The messages of the outbox, which the timeline shows before the server has them.

use iris_client_base::{Content, UnsentMessage};
use iris_types::{ConversationId, Timestamp};

/// A message that is in the outbox, or that is sent and not folded yet.
#[derive(Debug)]
pub(super) struct Unsent {
    pub(super) message: UnsentMessage,
    pub(super) conversation: ConversationId,
    /// Time at which the outbox has accepted it. After a restart only its id tells that.
    pub(super) at: Option<Timestamp>,
    /// Its content if that is an edit, a reaction or a deletion.
    pub(super) relation: Option<Content>,
}

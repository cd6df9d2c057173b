//! The facts about a message that a change of it needs.

use std::task::Poll;

use iris_types::{MessageId, Seq, Target, Timestamp};

use crate::{ClientCore, MessageName};

#[derive(Debug)]
pub(crate) struct TargetFacts {
    pub(crate) seq: Seq,
    pub(crate) is_deleted: bool,
    pub(crate) edits: Vec<(Seq, MessageId)>,
    pub(crate) edit_version: u64,
    pub(crate) own_reaction_version: u64,
    pub(crate) expires_at: Option<Timestamp>,
}

impl ClientCore {
    /// Finds no message, because a client without a timeline knows none.
    pub(crate) fn target_facts(&mut self, _: &Target, _: &MessageName) -> Poll<Option<TargetFacts>> {
        Poll::Ready(None)
    }
}

//! Reads of user conversations that are under way, and the work that waits for them.

use std::collections::BTreeMap;

use iris_types::ConversationId;

use crate::commands::Waiter;

/// Unfinished reads of one user's user conversations, at most one for each conversation. The map is boxed to save
/// memory, because it is empty for nearly every user.
#[derive(Debug, Default)]
pub(crate) struct UserConversationReads(Option<Box<ByConversation>>);

#[derive(Debug, Default)]
struct ByConversation(BTreeMap<ConversationId, UserConversationRead>);

/// A read of one user conversation, and the work that waits for it.
#[derive(Debug, Default)]
pub(crate) struct UserConversationRead {
    /// `true` if a newer state of the user conversation was put into memory during the read. The result of the read is
    /// then discarded.
    pub(crate) is_overtaken: bool,
    pub(crate) waiters: Vec<Waiter>,
}

impl UserConversationReads {
    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    pub(crate) fn contains(&self, conversation: ConversationId) -> bool {
        self.0.as_ref().is_some_and(|reads| reads.0.contains_key(&conversation))
    }

    /// Registers a read that has started.
    pub(crate) fn start(&mut self, conversation: ConversationId) {
        self.0.get_or_insert_default().0.insert(conversation, UserConversationRead::default());
    }

    /// Records that a newer state of a user conversation was put into memory, so that the result of a read under way
    /// does not overwrite it.
    pub(crate) fn overtake(&mut self, conversation: ConversationId) {
        if let Some(read) = self.0.as_mut().and_then(|reads| reads.0.get_mut(&conversation)) {
            read.is_overtaken = true;
        }
    }

    /// Adds work that waits for a read under way. Returns `waiter` as an error if there is no such read.
    pub(crate) fn wait(&mut self, conversation: ConversationId, waiter: Waiter) -> Result<(), Waiter> {
        let read = self.0.as_mut().and_then(|reads| reads.0.get_mut(&conversation));
        let Some(read) = read else { return Err(waiter) };
        if !read.waiters.iter().any(|other| other.is_same(&waiter)) {
            read.waiters.push(waiter);
        }
        Ok(())
    }

    /// Removes a finished read and returns it.
    pub(crate) fn finish(&mut self, conversation: ConversationId) -> Option<UserConversationRead> {
        let reads = &mut self.0.as_mut()?.0;
        let read = reads.remove(&conversation);
        if reads.is_empty() {
            self.0 = None;
        }
        read
    }
}

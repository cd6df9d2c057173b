//! Blocks a user, and then declines that user's open invitations. The query ends only after both.

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{Answer, BlockUser, ListConversations, Request};
use iris_types::{
    ChangeGroup, ConversationId, ConversationSummary, GroupChange, MembershipStatus, MessageId, UserId,
};

/// Progress of a block.
#[derive(Debug)]
pub(super) struct Blocking {
    user: UserId,
    /// `true` once the server has the block, so that no further invitation can come.
    is_stored: bool,
    /// The request for the next page of the user's conversations. `None` after the last page.
    next_page: Option<ListConversations>,
    /// Groups of the last page to which the blocked user has invited. The last one is declined next.
    invitations: Vec<ConversationId>,
    /// Id of all attempts to decline that invitation.
    pub(super) id: Option<MessageId>,
}

const fn page_after(after: Option<ConversationId>) -> ListConversations {
    ListConversations { after, limit: PAGE_ITEMS_MAX as u16 }
}

impl Blocking {
    pub(super) const fn new(user: UserId) -> Self {
        Self { user, is_stored: false, next_page: Some(page_after(None)), invitations: Vec::new(), id: None }
    }

    /// Returns the group whose invitation is being declined.
    pub(super) fn declined_group(&self) -> Option<ConversationId> {
        self.invitations.last().copied()
    }

    pub(super) fn request(&mut self, new_message_id: impl FnOnce() -> MessageId) -> Request {
        if let Some(group) = self.declined_group() {
            let id = *self.id.get_or_insert_with(new_message_id);
            return Request::ChangeGroup(ChangeGroup { id, group, change: GroupChange::Leave });
        }
        match self.next_page.filter(|_| self.is_stored) {
            Some(page) => Request::ListConversations(page),
            None => Request::BlockUser(BlockUser { user: self.user.clone(), on: true }),
        }
    }

    /// Takes the answer to the last request. Returns `true` if nothing is left to do.
    pub(super) fn answered(&mut self, answer: &Answer) -> bool {
        self.is_stored = true;
        self.id = None;
        self.invitations.pop();
        if let Answer::Conversations(page) = answer {
            // An invited user gets no message of the group, so the invitation is the last one.
            let is_invitation = |item: &&ConversationSummary| {
                item.standing == MembershipStatus::Invited && item.last.from == self.user
            };
            self.invitations =
                page.items.iter().filter(is_invitation).map(|item| item.conversation).collect();
            let last = page.items.last().filter(|_| page.more);
            self.next_page = last.map(|item| page_after(Some(item.conversation)));
        }
        self.invitations.is_empty() && self.next_page.is_none()
    }
}

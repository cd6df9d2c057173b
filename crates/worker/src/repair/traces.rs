//! Reconstructs the state of conversations that have lost rows, from their messages and their members' conversation
//! lists.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_store::StoreError;
use iris_tables::Table;
use iris_types::hook::NOTICE_AUTHOR;
use iris_types::{
    BodyKind, Change, ConversationId, ConversationTitle, GroupTitle, MembershipStatus, Policy, Role, Seq,
    UserId, VnodeId,
};
use iris_vnode::rows::{self, ConversationListRow, ListRowKind, MessageRow};
use iris_vnode::{Author, Malformed, UserConversation};

use super::draft::{Draft, malformed};
use crate::memory::direct_index::ordered;

/// State of a conversation as far as its messages and its members' conversation lists show it. Its lost rows are
/// rebuilt from this.
#[derive(Default)]
pub(super) struct Traces {
    pub(super) last: Seq,
    /// The two members of a direct conversation. `None` for a group, or if no conversation list names them.
    pub(super) names: Option<[UserId; 2]>,
    pub(super) title: Newest<GroupTitle>,
    pub(super) policy: Newest<Policy>,
    pub(super) owner: Newest<UserId>,
    /// For each user of a group, the seq of the latest message that shows the user's membership, and that membership.
    pub(super) members: BTreeMap<UserId, (Seq, MembershipStatus)>,
    /// The messages by which users have asked to join.
    pub(super) requests_to_join: BTreeSet<Seq>,
}

/// The latest value of a property of a group, such as its title, with the seq at which it had that value. `None` if no
/// value was found.
pub(super) struct Newest<T>(Option<(Seq, T)>);

/// Collects the `Traces` of all conversations in the vnodes that have lost rows of the table of conversations. A
/// conversation is found if any remaining row mentions it.
pub(super) fn find_traces(
    draft: &Draft<'_>,
) -> Result<BTreeMap<VnodeId, BTreeMap<ConversationId, Traces>>, StoreError> {
    let mut found: BTreeMap<VnodeId, BTreeMap<ConversationId, Traces>> = BTreeMap::new();
    for vnode in draft.with_loss(Table::Conversations) {
        let conversations = found.entry(vnode).or_default();
        for table in [Table::Conversations, Table::Messages] {
            draft.visit(vnode, table, |key, value| {
                if let Some((id, rest)) = key.split_first_chunk() {
                    let traces = conversations.entry(ConversationId(*id)).or_default();
                    if let (Table::Messages, Ok(seq)) = (table, rest.try_into()) {
                        traces.note_message(Seq(u64::from_be_bytes(seq)), Bytes::copy_from_slice(value));
                    }
                }
            })?;
        }
    }
    for vnode in draft.vnodes.keys().filter(|_| !found.is_empty()).copied().collect::<Vec<_>>() {
        for (key, value) in draft.rows(vnode, Table::ConversationLists)? {
            // The row has other state of the user.
            let Some((user, id, ListRowKind::LastMessage)) = rows::split_list_key(&key) else { continue };
            let user = UserId::from_bytes(user).map_err(|_| malformed(Malformed("conversation list key")))?;
            let row = ConversationListRow::decode(value).map_err(malformed)?;
            let home =
                row.with.user().map_or(draft.count.of_group(id), |other| draft.count.of_direct(&user, other));
            if let Some(conversations) = found.get_mut(&home) {
                // The seq of the last quiet message is only in the user conversation.
                let key = rows::list_key(&user, id, ListRowKind::UserConversation);
                let state = draft.get(vnode, Table::ConversationLists, &key)?.map(UserConversation::decode);
                let state = state.transpose().map_err(malformed)?.unwrap_or_default();
                let traces = conversations.entry(id).or_default();
                traces.last = state.newest(traces.last);
                traces.note_list(user, row);
            }
        }
    }
    Ok(found)
}

impl Traces {
    fn note_list(&mut self, user: UserId, row: ConversationListRow) {
        self.last = self.last.max(row.last);
        match row.with {
            ConversationTitle::User(other) => self.names = Some(ordered(&user, &other)),
            ConversationTitle::Group(title) => {
                self.title.note(row.last, title);
                self.note_member(user, row.last, row.standing);
            }
        }
    }

    fn note_message(&mut self, seq: Seq, row: Bytes) {
        self.last = self.last.max(seq);
        // A direct message does not name its author.
        let Ok(MessageRow { author: Author::Member(author), body, .. }) = MessageRow::decode(row) else {
            return;
        };
        // The author of a notice is no member, also after the notice has expired.
        if body.kind() == BodyKind::CHANGE && author.as_str() == NOTICE_AUTHOR {
            return;
        }
        let mut standing = MembershipStatus::Member;
        match Change::from_body(&body) {
            Ok(Change::Created(title)) => {
                self.title.note(seq, title);
                self.owner.note(seq, author.clone());
            }
            Ok(Change::Invited(user)) => {
                self.requests_to_join.extend((user == author).then_some(seq));
                self.note_member(user, seq, MembershipStatus::Invited);
            }
            Ok(Change::Added(user)) => self.note_member(user, seq, MembershipStatus::Member),
            Ok(Change::Removed(user)) => self.note_member(user, seq, MembershipStatus::Gone),
            Ok(Change::Left(successor)) => {
                standing = MembershipStatus::Gone;
                successor.into_iter().for_each(|successor| self.owner.note(seq, successor));
            }
            Ok(Change::Renamed(title)) => self.title.note(seq, title),
            Ok(Change::Role(Role::Owner, user)) => self.owner.note(seq, user),
            Ok(Change::Policy(policy)) => self.policy.note(seq, policy),
            Ok(Change::Joined | Change::Described(_) | Change::Role(..)) | Err(_) => {}
        }
        self.note_member(author, seq, standing);
    }

    fn note_member(&mut self, user: UserId, seq: Seq, standing: MembershipStatus) {
        let known = self.members.entry(user).or_insert((seq, standing));
        if known.0 < seq {
            *known = (seq, standing);
        }
    }
}

impl<T: Clone> Newest<T> {
    fn note(&mut self, seq: Seq, value: T) {
        if self.0.as_ref().is_none_or(|(known, _)| *known < seq) {
            self.0 = Some((seq, value));
        }
    }

    pub(super) fn value(&self) -> Option<T> {
        self.0.as_ref().map(|(_, value)| value.clone())
    }
}

impl<T> Default for Newest<T> {
    fn default() -> Self {
        Self(None)
    }
}

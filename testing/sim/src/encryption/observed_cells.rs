//! Collects from the logs of cells what the checks of a rejoin need.

use std::collections::{BTreeMap, BTreeSet};

use iris_tables::Table;
use iris_types::{
    CellId, ConversationId, ConversationSummary, InboxItem, KeyEventNumber, MembershipStatus, MessageId, Seq,
    UserId,
};
use iris_vnode::Event;
use iris_vnode::events::{CellEvent, KeyLogEvent};
use iris_vnode::home::Transfer;
use iris_vnode::move_step::MovedRow;
use iris_vnode::rows::{ConversationListRow, ListRowKind, split_list_key};
use iris_vnode::seen::Subject;

use super::messages::Standing;

/// Changes of memberships, each with a cell that knows it.
pub(super) type Changes = BTreeSet<(CellId, ConversationId, UserId, Seq, Standing)>;

/// The facts about cells that the chunks of their logs have shown.
#[derive(Default)]
pub(super) struct Observed {
    pub(super) homes: BTreeMap<ConversationId, CellId>,
    pub(super) key_log_ends: BTreeMap<ConversationId, KeyEventNumber>,
    /// The messages that have entered inboxes, each with the cell and the owner, and `true` if that was a member.
    pub(super) entries: BTreeSet<(CellId, ConversationId, Seq, MessageId, UserId, bool)>,
    /// The changes of memberships that each cell has recorded, or has got with the list of a user.
    pub(super) changes: Changes,
    /// The memberships in the conversation list of each user who is on the way to a cell, with each group's last seq.
    arriving: BTreeMap<(CellId, UserId), BTreeMap<ConversationId, (Seq, Standing)>>,
    /// The last conversation list that each device has got.
    pub(super) lists: BTreeMap<usize, Vec<ConversationSummary>>,
}

impl Observed {
    pub(super) fn note(&mut self, cell: CellId, event: &Event) {
        match event {
            Event::Message(message) => _ = self.homes.insert(message.conversation, cell),
            Event::KeyLog(event) if let KeyLogEvent::Appended { conversation, event, .. } = &**event => {
                self.homes.insert(*conversation, cell);
                self.key_log_ends.insert(*conversation, event.number);
            }
            Event::Entry(entry) if let InboxItem::Message(it) = &entry.item => {
                self.entries.insert((cell, it.conversation, it.seq, it.id, entry.user.clone(), true));
            }
            Event::GroupEntries(event) => {
                let it = &event.message;
                for one in event.entries.iter().map(|entry| &entry.recipient) {
                    let is_member = one.standing == MembershipStatus::Member;
                    self.entries.insert((cell, it.conversation, it.seq, it.id, one.user.clone(), is_member));
                }
            }
            Event::Cell(event)
                if let CellEvent::Seen(seen) = &**event
                    && let Subject::Member { user, standing, .. } = &seen.subject =>
            {
                self.changes.insert((
                    cell,
                    seen.conversation,
                    user.clone(),
                    seen.seq,
                    standing_of(*standing),
                ));
            }
            Event::Cell(event) if let CellEvent::UserRows { user, rows } = &**event => {
                let memberships = rows.iter().filter_map(|row| membership_in(user, row));
                self.arriving.entry((cell, user.clone())).or_default().extend(memberships);
            }
            Event::Cell(event)
                if let CellEvent::UserHome { user, row } = &**event
                    && !matches!(row.transfer, Some(Transfer::Arriving { .. })) =>
            {
                let listed = self.arriving.remove(&(cell, user.clone())).filter(|_| row.home.cell == cell);
                for (group, (seq, standing)) in listed.unwrap_or_default() {
                    self.changes.insert((cell, group, user.clone(), seq, standing));
                }
            }
            _ => {}
        }
    }
}

/// Returns the group that a moved row of a conversation list is about, its last seq, and the place of `user` in it.
fn membership_in(user: &UserId, row: &MovedRow) -> Option<(ConversationId, (Seq, Standing))> {
    let key = row.key_of(user);
    let (_, group, kind) = split_list_key(&key)?;
    let is_listed = row.table == Table::ConversationLists && kind == ListRowKind::LastMessage;
    let listed = ConversationListRow::decode(row.value.clone()).ok().filter(|_| is_listed)?;
    listed.with.user().is_none().then_some((group, (listed.last, standing_of(listed.standing))))
}

const fn standing_of(status: MembershipStatus) -> Standing {
    match status {
        MembershipStatus::Member => Standing::Member,
        MembershipStatus::Invited => Standing::Invited,
        MembershipStatus::Gone => Standing::Outside,
    }
}

//! Delivery of items to inboxes: directly if the recipient is loaded and no older forward is on its way, otherwise
//! through a stream.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::ConnectionId;
use iris_types::{
    Body, BodyKind, Change, ConversationId, ConversationState, ConversationTitle, GroupReceipt, InboxItem,
    MembershipStatus, Offset, Position, Receipt, ReceiptMarkers, Seq, Settings, UserId, VnodeId,
};
use iris_vnode::deliver::NewEntry;
use iris_vnode::events::{BorrowedEntry, GroupEntriesEvent, GroupEntry};
use iris_vnode::{ChunkNumber, EntryBody, Event, Forward, Recipient, StoredItem, StoredMessage, deliver};

use crate::answers::after_commit;
use crate::context::Context;
use crate::delivery::notifications::note_arrival;
use crate::delivery::streams::{is_direct, queue_forward};
use crate::loading::user_conversations::{ListUpdate, update_conversation_list};
use crate::log::commit::{commit, commit_borrowed};
use crate::log::state::CommittedPosition;
use crate::memory::conversations::Address;
use crate::memory::refs::UserRef;
use crate::memory::users::CachedUser;
use crate::memory::vnodes::Vnodes;
use crate::removal::record::record_delivered;
use crate::tasks::Effect;

/// An entry that was appended to a user's inbox and still has to be pushed to the user's sessions. `slot` refers to
/// that user.
#[derive(Debug)]
pub(crate) struct DeliveredEntry {
    pub(crate) slot: UserRef,
    pub(crate) entry: NewEntry,
}

impl DeliveredEntry {
    /// Returns the entry at `offset` of the user in `slot`. It has a copy of `item` only if the user has a session
    /// besides `except`.
    #[inline]
    pub(crate) fn new(
        vnodes: &Vnodes,
        (slot, offset): (UserRef, Offset),
        item: &StoredItem,
        except: Option<ConnectionId>,
    ) -> Self {
        let mut sessions = vnodes.users.get(slot).into_iter().flat_map(|user| &user.sessions);
        let is_pushed = sessions.any(|session| Some(session.id) != except);
        Self { slot, entry: if is_pushed { NewEntry::new(offset, item) } else { NewEntry::Offset(offset) } }
    }
}

/// Delivers an item from vnode `source` to a user at an address. Returns the new inbox entry, for the caller
/// to push, or `None` if the item is sent as a forward instead.
pub(crate) fn deliver(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    to: (&UserId, Address),
    item: StoredItem,
    chunk: ChunkNumber,
) -> Option<DeliveredEntry> {
    let slot = vnodes.user_index.get(to.0).copied();
    match direct_recipient(vnodes, cx, source, to.1, slot, &item) {
        Some(slot) => append_entry(vnodes, cx, to.1.vnode, slot, item, None, chunk),
        None => {
            forward_entry(vnodes, cx, source, to, item, chunk);
            None
        }
    }
}

/// Does the same as [`deliver`] with a message, for a caller that has found the user in memory at `slot`, or has not.
/// Returns the user and the offset of the new entry.
pub(crate) fn deliver_message(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    to: (&UserId, Address),
    slot: Option<UserRef>,
    message: &StoredItem,
    chunk: ChunkNumber,
) -> Option<(UserRef, Offset)> {
    match direct_recipient(vnodes, cx, source, to.1, slot, message) {
        Some(slot) => Some((slot, append_item(vnodes, cx, to.1.vnode, slot, message, None, chunk)?)),
        None => {
            forward_entry(vnodes, cx, source, to, message.clone(), chunk);
            None
        }
    }
}

/// Returns `slot` if `item` can enter the inbox of that user without a forward.
#[inline]
fn direct_recipient(
    vnodes: &Vnodes,
    cx: &mut Context,
    source: VnodeId,
    address: Address,
    slot: Option<UserRef>,
    item: &StoredItem,
) -> Option<UserRef> {
    slot.filter(|slot| {
        vnodes.is_ready_for(*slot, address.version, item) && is_direct(vnodes, cx, source, address.vnode)
    })
}

fn forward_entry(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    (user, address): (&UserId, Address),
    item: StoredItem,
    chunk: ChunkNumber,
) {
    let forward = Forward::Entry { to: user.clone(), version: address.version, item };
    queue_forward(vnodes, cx, source, address.vnode, forward, chunk);
}

/// Delivers a group's message from the group's vnode `source` to the `recipients` that belong to vnode `destination`.
/// Returns their new inbox entries, for the caller to push. The result is empty if the message is sent as a forward
/// instead.
pub(crate) fn deliver_to_vnode(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
    message: &StoredMessage,
    recipients: Vec<Recipient>,
    chunk: ChunkNumber,
) -> Vec<DeliveredEntry> {
    let is_ready = recipients.iter().all(|recipient| vnodes.is_recipient_ready(message, recipient));
    if is_ready && is_direct(vnodes, cx, source, destination) {
        return append_group_entries(vnodes, cx, destination, message.clone(), recipients, None, chunk);
    }
    let forward = Forward::Group { message: message.clone(), recipients };
    queue_forward(vnodes, cx, source, destination, forward, chunk);
    Vec::new()
}

pub(crate) fn append_entry(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    slot: UserRef,
    item: StoredItem,
    from: Option<(VnodeId, Position)>,
    chunk: ChunkNumber,
) -> Option<DeliveredEntry> {
    let settings = vnodes.loaded_user(slot).map(|(_, state)| state.settings).unwrap_or_default();
    let item = hide_read_receipts(item, settings);
    let offset = append_item(vnodes, cx, vnode, slot, &item, from, chunk)?;
    Some(DeliveredEntry::new(vnodes, (slot, offset), &item, None))
}

/// Appends an item to the inbox of a loaded user, and returns its offset.
fn append_item(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    slot: UserRef,
    item: &StoredItem,
    from: Option<(VnodeId, Position)>,
    chunk: ChunkNumber,
) -> Option<Offset> {
    let message = if let InboxItem::Message(message) = item { Some(message) } else { None };
    let is_missed = message.is_some_and(|message| misses_inbox(cx, message));
    let Some(user) = vnodes.users.get_mut(slot) else {
        cx.defect("an entry for a user who is not in memory");
        return None;
    };
    let decided = user.state.as_mut().filter(|_| !is_missed).and_then(|state| {
        // A reference cannot leave its cell, and the log keeps the flag only for an entry that follows its message.
        let is_local = from.is_none() && cx.config.cells.count() == 1;
        Some((is_local && deliver::may_omit_body(state, item), deliver::next_offset(state, chunk)?))
    });
    let Some((omits_body, offset)) = decided else {
        cx.defect("an entry for an inbox that is not loaded or has no offset left");
        return None;
    };
    user.note_entry(offset, item);
    cx.statistics.inbox_entries += 1;
    if let Some(message) = message {
        note_arrival(cx, user, (message, false), (offset, chunk));
        record_delivered(vnodes, cx, vnode, message);
    }
    let name = &vnodes.users.get(slot)?.user;
    let event = BorrowedEntry { user: name, offset, from, item, omits_body };
    commit_borrowed(vnodes, cx, vnode, &event, Some(CommittedPosition::Entry(slot, offset)));
    if let Some(message) = message {
        let is_own = message.from == *name;
        list_direct_message(vnodes, cx, slot, message, is_own, chunk);
    }
    Some(offset)
}

/// Updates the conversation list of the user in `slot`, whose inbox has got `message`.
#[inline]
fn list_direct_message(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    message: &StoredMessage,
    is_own: bool,
    chunk: ChunkNumber,
) {
    let update = ListUpdate {
        conversation: message.conversation,
        seq: message.seq,
        sent_at: message.sent_at,
        standing: MembershipStatus::Member,
        is_joining: false,
        is_own,
        is_quiet: message.body.attributes().quiet,
    };
    if update_conversation_list(vnodes, cx, slot, update, chunk)
        && let ConversationTitle::User(other) = &message.with
    {
        // Both users have written now, so they may be allowed to see each other's presence.
        after_commit(cx, chunk, Effect::ReevaluatePresence { slot, about: Some(other.clone()) });
    }
}

pub(crate) fn append_group_entries(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    message: StoredMessage,
    recipients: Vec<Recipient>,
    from: Option<(VnodeId, Position)>,
    chunk: ChunkNumber,
) -> Vec<DeliveredEntry> {
    let mut entries = Vec::with_capacity(recipients.len());
    let mut delivered = Vec::with_capacity(recipients.len());
    let count = if is_planted(Bug::VnodeMemberSkipped) { 1 } else { recipients.len() };
    for recipient in recipients.into_iter().take(count) {
        let slot = vnodes.user_index.get(&recipient.user).copied();
        let found = slot.and_then(|slot| {
            let user = vnodes.users.get_mut(slot)?;
            let offset = deliver::next_offset(user.state.as_mut()?, chunk)?;
            Some((slot, user, offset))
        });
        let Some((slot, user, offset)) = found else {
            cx.defect("a group's message for a member whose inbox is not loaded or has no offset left");
            return Vec::new();
        };
        let item = InboxItem::Message(deliver::for_recipient(&message, &recipient));
        user.note_entry(offset, &item);
        let is_joining = recipient.is_joining && recipient.standing != MembershipStatus::Gone;
        note_arrival(cx, user, (&message, is_joining), (offset, chunk));
        let entry =
            if user.sessions.is_empty() { NewEntry::Offset(offset) } else { NewEntry::new(offset, &item) };
        delivered.push(DeliveredEntry { slot, entry });
        entries.push(GroupEntry { offset, recipient });
    }
    cx.statistics.inbox_entries += entries.len() as u64;
    let StoredMessage { conversation, seq, sent_at, .. } = message;
    let is_quiet = is_quiet(&message);
    let updates: Vec<(UserRef, ListUpdate)> = delivered
        .iter()
        .zip(&entries)
        .map(|(one, entry)| {
            let GroupEntry { recipient, .. } = entry;
            let is_own = recipient.user == message.from;
            let (standing, is_joining) = (recipient.standing, recipient.is_joining);
            (one.slot, ListUpdate { conversation, seq, sent_at, standing, is_joining, is_own, is_quiet })
        })
        .collect();
    let positions = delivered.iter().map(|one| CommittedPosition::Entry(one.slot, one.entry.offset()));
    record_delivered(vnodes, cx, vnode, &message);
    commit(vnodes, cx, vnode, Event::GroupEntries(GroupEntriesEvent { from, message, entries }), positions);
    for (slot, update) in updates {
        update_conversation_list(vnodes, cx, slot, update, chunk);
    }
    delivered
}

/// Removes the information about read messages from a receipt if the recipient's `settings` turn read receipts off.
/// Users who send no read receipts may not see those of others. Other items are returned unchanged.
fn hide_read_receipts(item: StoredItem, settings: Settings) -> StoredItem {
    if settings.read_receipts {
        return item;
    }
    let hidden = |marks: ReceiptMarkers| ReceiptMarkers { read: Seq::ZERO, ..marks };
    match item {
        InboxItem::Receipt(receipt) => {
            InboxItem::Receipt(Receipt { marks: hidden(receipt.marks), ..receipt })
        }
        InboxItem::GroupReceipt(receipt) => {
            let everybody = hidden(receipt.all_members);
            InboxItem::GroupReceipt(GroupReceipt { read: 0, all_members: everybody, ..receipt })
        }
        item => item,
    }
}

/// Appends an entry with the user's current read marker, unread count and flags for `conversation` to the user's inbox,
/// so that all the user's devices learn them.
pub(crate) fn deliver_conversation_state(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
    chunk: ChunkNumber,
) {
    let at = cx.clocks.now;
    let loaded = vnodes.users.get(slot).and_then(|user| {
        let known = user.conversations.get(&conversation)?;
        Some((user.vnode, known))
    });
    let Some((vnode, known)) = loaded else {
        return cx.defect("a change of a user's conversation that is not loaded");
    };
    let last = known.listed.as_ref().map_or(Seq::ZERO, |listed| listed.last);
    let (read, unread, flags) = (known.state.read, known.state.unread(last), known.state.flags.at(at));
    let item = InboxItem::State(ConversationState { conversation, read, unread, flags, at });
    if let Some(delivered) = append_entry(vnodes, cx, vnode, slot, item, None, chunk) {
        push_entry(cx, delivered, None, chunk);
    }
}

/// Pushes an entry to the user's connections, except to the session `except`, once the chunk is committed.
#[inline]
pub(crate) fn push_entry(
    cx: &mut Context,
    delivered: DeliveredEntry,
    except: Option<ConnectionId>,
    chunk: ChunkNumber,
) {
    let DeliveredEntry { slot, entry } = delivered;
    let chunk = if is_planted(Bug::PushBeforeCommit) { ChunkNumber::default() } else { chunk };
    after_commit(cx, chunk, Effect::Push { slot, entry, except });
}

/// Returns `true` if the delivery of `message` to `user` changes the user conversation, which then has to be loaded.
/// That is so for the user's own messages and for quiet ones, because neither count as unread.
#[inline]
pub(crate) fn changes_user_conversation(message: &StoredMessage, user: &UserId) -> bool {
    message.from == *user || is_quiet(message)
}

/// Returns `true` for a quiet message, and for a request to join, which members need not look at either. Such a request
/// counts as unread if only a reference to its body has come.
#[inline]
fn is_quiet(message: &StoredMessage) -> bool {
    let is_request = |body: &Body| {
        body.kind() == BodyKind::CHANGE
            && matches!(Change::from_body(body), Ok(Change::Invited(user)) if user == message.from)
    };
    let body = match &message.body {
        EntryBody::Copy(body) => Some(body),
        EntryBody::Reference(reference) => reference.at_hand.as_ref(),
    };
    message.body.attributes().quiet || body.is_some_and(is_request)
}

impl Vnodes {
    /// Returns `true` if the item can be appended to the user's inbox at once ([`CachedUser::takes_entries`]). For a
    /// message that [`changes_user_conversation`], the user conversation has to be loaded as well.
    fn is_ready_for(&self, slot: UserRef, version: u16, item: &StoredItem) -> bool {
        let is_ready = |user: &&CachedUser| user.takes_entries(version);
        // The entry goes through the stream.
        let Some(user) = self.users.get(slot).filter(is_ready) else { return false };
        match item {
            InboxItem::Message(message) if changes_user_conversation(message, &user.user) => {
                user.conversations.contains_key(&message.conversation)
            }
            _ => true,
        }
    }

    fn is_recipient_ready(&self, message: &StoredMessage, recipient: &Recipient) -> bool {
        let slot = self.user_index.get(&recipient.user).and_then(|slot| self.users.get(*slot));
        let is_ready = |user: &&CachedUser| user.takes_entries(recipient.version);
        let Some(user) = slot.filter(is_ready) else { return false }; // The entry goes through the stream.
        let needs_conversation = changes_user_conversation(message, &recipient.user) && !recipient.is_joining;
        !needs_conversation || user.conversations.contains_key(&message.conversation)
    }
}

/// Simulates a defect in the delivery of one message in sixteen, if such a bug is planted; otherwise returns
/// `false`. Returns `true` if the caller must treat the recipient's inbox as not loaded. [`Bug::DecisionPanics`]
/// panics instead; this bug and [`Bug::ImpossibleState`] act only before the first restart.
fn misses_inbox(cx: &Context, message: &StoredMessage) -> bool {
    let is_chosen = || message.origin.is_none() && message.id.to_bytes()[15].is_multiple_of(16);
    let is_first = cx.statistics.restarts == 0;
    if is_planted(Bug::DecisionPanics) && is_first && is_chosen() {
        std::panic::panic_any("a planted panic");
    }
    (is_planted(Bug::DefectIgnored) || is_planted(Bug::ImpossibleState) && is_first) && is_chosen()
}

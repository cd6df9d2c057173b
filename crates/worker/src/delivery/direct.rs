//! Delivery of a direct message: one event for the conversation, and an inbox entry for each of its two members.

use iris_types::request::ConnectionId;
use iris_types::{ConversationTitle, InboxItem};
use iris_vnode::events::{Authorship, MessageEvent};
use iris_vnode::{Author, ChunkNumber, EntryBody, Side, StoredMessage};

use crate::commands::Caller;
use crate::context::Context;
use crate::delivery::inbox::{DeliveredEntry, deliver_message};
use crate::log::commit::commit_borrowed;
use crate::log::state::CommittedPosition;
use crate::memory::conversations::Participants;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

/// Commits a direct message and delivers it to both members. Returns the inbox entries that were appended without a
/// forward, the sender's first, for the caller to push. `answered` is the session that needs no push, if there is one.
pub(crate) fn deliver_direct_message(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    event: &MessageEvent,
    answered: Option<ConnectionId>,
    chunk: ChunkNumber,
) -> [Option<DeliveredEntry>; 2] {
    let state = vnodes.conversations.get(slot);
    let (Some(state), Some(Participants::Direct { homes, .. }), Authorship::Direct { lower, higher, side }) =
        (state, state.map(|state| &state.participants), &event.authorship)
    else {
        cx.defect("a direct message outside a direct conversation");
        return [None, None];
    };
    let vnode = state.vnode;
    let member = |side: Side| {
        let name = side.of([lower, higher]);
        (name, homes[usize::from(side.number())], vnodes.member_slot(state, &Author::Side(side), name))
    };
    let (sender, sender_home, sender_slot) = member(*side);
    let (recipient, recipient_home, recipient_slot) = member(side.other());
    commit_borrowed(vnodes, cx, vnode, event, Some(CommittedPosition::Message(slot, event.seq)));

    let mut item = InboxItem::Message(StoredMessage {
        conversation: event.conversation,
        seq: event.seq,
        id: event.id,
        from: sender.clone(),
        with: ConversationTitle::User(recipient.clone()),
        origin: Some(caller.device.clone()),
        sent_at: event.sent_at,
        body: EntryBody::for_entries(&event.body, 2, cx.config.limits.body_copies_bytes_max),
    });
    let own = deliver_message(vnodes, cx, vnode, (sender, sender_home), sender_slot, &item, chunk)
        .map(|appended| DeliveredEntry::new(vnodes, appended, &item, answered));
    if sender == recipient {
        return [own, None];
    }
    if let InboxItem::Message(message) = &mut item {
        message.with = ConversationTitle::User(sender.clone());
        message.origin = None;
    }
    let other = deliver_message(vnodes, cx, vnode, (recipient, recipient_home), recipient_slot, &item, chunk)
        .map(|appended| DeliveredEntry::new(vnodes, appended, &item, None));
    [own, other]
}

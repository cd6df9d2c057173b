//! Delivery of a group's message: one event for the conversation, and one for each vnode of its members.

use std::collections::BTreeMap;

use iris_types::{BodyKind, ConversationTitle, UserId, VnodeId};
use iris_vnode::events::{Authorship, MessageEvent};
use iris_vnode::group::LastSent;
use iris_vnode::{ChunkNumber, EntryBody, Event, Recipient, StoredMessage};

use crate::commands::Caller;
use crate::context::Context;
use crate::delivery::inbox::{DeliveredEntry, deliver_to_vnode};
use crate::delivery::members::members_by_vnode;
use crate::log::commit::commit;
use crate::log::state::CommittedPosition;
use crate::memory::conversations::Address;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::regions::addresses::address_of;

/// Commits a message of a group and delivers it to `recipients`, or to all members if that is `None`. Returns the inbox
/// entries that were appended at once, without a forward. `caller` is the device that sent the message, or `None` for a
/// change of the group.
pub(crate) fn deliver_group_message(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Option<&Caller>,
    event: MessageEvent,
    recipients: Option<Vec<Recipient>>,
    chunk: ChunkNumber,
) -> Vec<DeliveredEntry> {
    let homes = match recipients {
        Some(recipients) => {
            let homes = vnodes.conversations.get(slot).and_then(|state| state.homes.as_deref());
            by_home(recipients, |one| address_of(cx, homes, &one.user))
        }
        None => members_by_home(vnodes, cx, slot, caller),
    };
    let group = vnodes.conversations.get_mut(slot).and_then(|state| {
        let group = state.conversation.as_mut()?.group_mut()?;
        Some((state.vnode, group))
    });
    let (Some((vnode, group)), Authorship::Group { author }) = (group, &event.authorship) else {
        cx.defect("a group's message in a conversation that is not a loaded group");
        return Vec::new();
    };
    if event.body.kind() != BodyKind::CHANGE
        && !event.body.attributes().quiet
        && let Some(member) = group.roster.get_mut(author)
    {
        member.last_sent = LastSent { seq: event.seq, delivered: 0, read: 0 };
    }
    let entries = homes.iter().map(|(_, recipients)| recipients.len()).sum();
    let message = StoredMessage {
        conversation: event.conversation,
        seq: event.seq,
        id: event.id,
        from: author.clone(),
        with: ConversationTitle::Group(group.info.title.clone()),
        origin: None,
        sent_at: event.sent_at,
        body: EntryBody::for_entries(&event.body, entries, cx.config.limits.body_copies_bytes_max),
    };
    let committed_position = CommittedPosition::Message(slot, event.seq);
    commit(vnodes, cx, vnode, Event::Message(event), Some(committed_position));
    vnodes.update_roster_bytes(slot);
    let mut delivered = Vec::with_capacity(entries);
    for (home, recipients) in homes {
        delivered.extend(deliver_to_vnode(vnodes, cx, vnode, home, &message, recipients, chunk));
    }
    delivered
}

fn members_by_home(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Option<&Caller>,
) -> Vec<(VnodeId, Vec<Recipient>)> {
    let recipient = |(user, version): &(UserId, u16)| {
        let origin = caller.filter(|caller| caller.user == *user).map(|caller| caller.device.clone());
        Recipient { origin, version: *version, ..Recipient::member(user.clone()) }
    };
    let Some(homes) = members_by_vnode(vnodes, cx, slot) else {
        cx.defect("a message to the members of a group that is not loaded");
        return Vec::new();
    };
    homes.iter().map(|(home, users)| (*home, users.iter().map(recipient).collect())).collect()
}

/// Gives each recipient the version of the address that `address` returns, and lists the recipients by its vnode.
pub(crate) fn by_home(
    recipients: Vec<Recipient>,
    address: impl Fn(&Recipient) -> Address,
) -> Vec<(VnodeId, Vec<Recipient>)> {
    let mut homes: BTreeMap<VnodeId, Vec<Recipient>> = BTreeMap::new();
    for recipient in recipients {
        let Address { vnode, version } = address(&recipient);
        homes.entry(vnode).or_default().push(Recipient { version, ..recipient });
    }
    homes.into_iter().collect()
}

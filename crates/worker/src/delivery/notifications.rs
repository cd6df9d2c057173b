//! Reports new messages of users who have subscribed to notifications.
//!
//! The worker keeps no timer for this and sends nothing itself. The driver decides when to notify, and then asks for the
//! devices ([`crate::requests::notifications`]).

use iris_types::hook::NOTICE_AUTHOR;
use iris_types::{BodyKind, ConversationId, Offset, Seq, Timestamp};
use iris_vnode::account::is_silenced;
use iris_vnode::{ChunkNumber, EntryBody, StoredMessage};

use crate::answers::after_commit;
use crate::commands::UserCommand;
use crate::context::Context;
use crate::loading::user_conversations::{Block, find_block, wait_with};
use crate::memory::refs::UserRef;
use crate::memory::users::CachedUser;
use crate::memory::vnodes::Vnodes;
use crate::output::{Arrival, Output};
use crate::tasks::Effect;

/// Reports a message that `chunk` appends to the user's inbox at `offset`, if a device may have to be told of it.
/// `is_joining` is `true` if the message adds or invites the user to a group. Of the other changes, only notices are reported.
#[inline]
pub(crate) fn note_arrival(
    cx: &mut Context,
    user: &CachedUser,
    (message, is_joining): (&StoredMessage, bool),
    (offset, chunk): (Offset, ChunkNumber),
) {
    let account = user.state.as_ref().and_then(|state| state.account.as_ref());
    if account.is_some_and(|account| account.has_subscriptions())
        && is_news(user, message, is_joining, cx.clocks.now)
    {
        let deleted = deleted_by(message);
        let arrival = Arrival {
            user: user.user.clone(),
            conversation: message.conversation,
            seq: deleted.unwrap_or(message.seq),
            is_deletion: deleted.is_some(),
            offset,
            mention: if is_mentioned(user, message) { message.seq } else { Seq::ZERO },
            from: message.from.clone(),
            with: message.with.clone(),
            is_user_connected: !user.sessions.is_empty(),
        };
        after_commit(cx, chunk, Effect::Arrival(Box::new(arrival)));
    }
}

/// Reports a message of a group to the driver, unless the user in `slot` has blocked its author. This cannot wait until the
/// notification is due, because a later message then stands for the earlier ones, whoever has written them.
pub(crate) fn report_unless_blocked(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    arrival: Box<Arrival>,
) {
    let pair = ConversationId::direct(&arrival.user, &arrival.from);
    match find_block(vnodes, cx, slot, pair) {
        None => wait_with(vnodes, cx, slot, pair, UserCommand::Notify(arrival)),
        Some(Block { is_on: true, .. }) => {}
        Some(_) => cx.push_output(Output::Arrival(arrival)),
    }
}

fn is_news(user: &CachedUser, message: &StoredMessage, is_joining: bool, now: Timestamp) -> bool {
    let kind = match &message.body {
        EntryBody::Copy(body) => body.kind(),
        EntryBody::Reference(reference) => reference.kind,
    };
    // This only saves work: the flags are checked again, and loaded if necessary, when the notification is due.
    let known = user.conversations.get(&message.conversation);
    let is_silent = known.is_some_and(|known| is_silenced(&known.state, is_mentioned(user, message), now));
    let is_told = match deleted_by(message) {
        Some(deleted) => known.is_none_or(|known| known.state.read < deleted),
        // An entry may only refer to its body, so the author has to tell that it is a notice.
        None if kind == BodyKind::CHANGE => message.from.as_str() == NOTICE_AUTHOR,
        None => !message.body.attributes().quiet,
    };
    message.from != user.user && (is_joining || is_told && !is_silent)
}

/// Returns the seq of the message that a deletion removes. The others that it names are the edits of that one.
fn deleted_by(message: &StoredMessage) -> Option<Seq> {
    let attributes = message.body.attributes();
    attributes.removes.first().filter(|_| attributes.quiet).map(|removed| removed.seq)
}

/// Ignores capitals, because a sender that does not know the members names them as they were typed.
fn is_mentioned(user: &CachedUser, message: &StoredMessage) -> bool {
    let attributes = message.body.attributes();
    attributes.mentions_all
        || attributes.mentions.iter().any(|name| name.as_str().eq_ignore_ascii_case(user.user.as_str()))
}

//! Selects the devices that have to be told of a message.

use iris_types::{ConversationId, Offset, Seq};
use iris_vnode::account::{AccountAnswer, AccountCall, Audience, Mention, NotificationCall};

use crate::admin::{AdminAnswer, AdminCommand, AdminId};
use crate::answers::after_commit;
use crate::commands::UserCommand;
use crate::context::Context;
use crate::loading::user_conversations::{ensure_user_conversation, wait_with};
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

/// Answers [`NotificationCall::Select`] for the user in `slot`, once the user conversation is loaded.
pub(crate) fn select_audience(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (slot, id): (UserRef, AdminId),
    (conversation, seq, offset): (ConversationId, Seq, Offset),
    mention: Mention,
) {
    ensure_user_conversation(vnodes, cx, slot, conversation);
    let Some((user, state)) = vnodes.users.get(slot).and_then(|user| Some((user, user.state.as_ref()?)))
    else {
        return cx.defect("a notification of a user who is not loaded");
    };
    let Some(known) = user.conversations.get(&conversation) else {
        let call =
            AccountCall::Notifications(NotificationCall::Select { conversation, seq, offset, mention });
        let command = AdminCommand::Account { user: user.user.clone(), call: Box::new(call) };
        return wait_with(vnodes, cx, slot, conversation, UserCommand::Admin { id, command });
    };
    let audience =
        Audience::of_message((state, &user.user), &known.state, (seq, offset), mention, cx.clocks.now);
    let answer = AdminAnswer::Account(Box::new(AccountAnswer::Audience(audience)));
    after_commit(cx, known.last_change.max(state.devices_last_change), Effect::Admin { id, answer });
}

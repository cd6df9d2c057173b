//! Typing notices. They are never stored, and are dropped if the worker is overloaded or the state that they need is not
//! loaded.

use std::collections::BTreeMap;
use std::sync::Arc;

use iris_types::shedding::Class;
use iris_types::{CellId, ConversationId, Flags, Target, Typing, UserId};
use iris_vnode::Members;

use crate::admission::overload::sheds;
use crate::commands::Caller;
use crate::config::WorkerIndex;
use crate::context::Context;
use crate::ephemeral::Ephemeral;
use crate::loading::conversations::conversation_of;
use crate::loading::user_conversations::ensure_user_conversation;
use crate::memory::refs::UserRef;
use crate::memory::users::{CachedUser, Session};
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::regions::addresses::address_of;
use crate::regions::cells::locations::send_to_home;
use crate::routing::{send_ephemeral, send_ephemeral_in, send_ephemeral_to};

pub(crate) fn typing(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: &Caller,
    target: Target,
    on: bool,
) {
    let mono = cx.clocks.mono;
    let conversation = target.conversation(&caller.user);
    let Some(user) = vnodes.users.get_mut(slot) else {
        return cx.defect("a typing notice of a user who is not in memory");
    };
    let shares_typing = user.state.as_ref().is_some_and(|state| state.settings.typing);
    if !shares_typing || !user.typing_notices.admit(conversation, on, mono) {
        return;
    }
    let home = cx.config.vnodes.of_target(&caller.user, &target);
    send_ephemeral(cx, home, Ephemeral::Typing { user: caller.user.clone(), target, on });
}

/// Handles a typing notice of `user` at the conversation's vnode, by passing it on to the other members. If the
/// conversation is not in memory, drops the notice and starts to load the conversation for the next one.
pub(crate) fn typing_in(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, target: &Target, on: bool) {
    if sheds(cx, Class::Typing) {
        return;
    }
    let state = conversation_of(vnodes, cx, user, target).and_then(|slot| vnodes.conversations.get(slot));
    if let Some(state) = state.filter(|state| state.remote_home.is_some()) {
        let message = Ephemeral::Typing { user: user.clone(), target: target.clone(), on };
        return send_to_home(cx, state, user, target, message);
    }
    let loaded = state.and_then(|state| Some((state.id, state.vnode, state.conversation.as_ref()?)));
    let Some((id, vnode, conversation)) = loaded else { return }; // It is being loaded, or its rows are damaged.
    let others: Vec<UserId> = match &conversation.members {
        Members::Direct(direct) if direct.is_blocked() || direct.side_of(user).is_none() => return,
        Members::Direct(direct) => {
            direct.names().into_iter().filter(|other| *other != user).cloned().collect()
        }
        Members::Group(group) if group.may_write(user).is_err() => return,
        Members::Group(group) => {
            group.members().map(|(other, _)| other).filter(|other| *other != user).cloned().collect()
        }
        Members::NotCreated => return,
    };
    let typing = Arc::new(Typing { conversation: id, user: user.clone(), on });
    let mut cells: BTreeMap<Option<CellId>, Vec<UserId>> = BTreeMap::new();
    for other in others {
        let address = address_of(cx, state.and_then(|state| state.homes.as_deref()), &other);
        cells.entry(cx.config.cells.behind(address.vnode)).or_default().push(other);
    }
    spread_typing(cx, cells.remove(&None).unwrap_or_default(), &typing);
    for (cell, to) in cells {
        send_ephemeral_in(cx, cell, vnode, Ephemeral::SpreadTyping { to, typing: Arc::clone(&typing) });
    }
}

/// Passes a typing notice to the workers of `others`, who are users of this cell.
pub(crate) fn spread_typing(cx: &mut Context, others: Vec<UserId>, typing: &Arc<Typing>) {
    let mut workers: BTreeMap<WorkerIndex, Vec<UserId>> = BTreeMap::new();
    for other in others {
        if let Some(worker) = cx.owners.of(cx.config.vnodes.of_user(&other)) {
            workers.entry(worker).or_default().push(other);
        }
    }
    for (to, others) in workers {
        let typing = Arc::clone(typing);
        send_ephemeral_to(cx, to, Ephemeral::ShowTyping { to: others, typing });
    }
}

/// Sends a typing notice to the sessions of the users in `to`. Skips users who do not share their own typing notices,
/// or have blocked the typing user. If a user's block flag is not in memory, skips that user too, and loads the flag
/// for the next notice.
pub(crate) fn show_typing(vnodes: &mut Vnodes, cx: &mut Context, to: &[UserId], typing: &Arc<Typing>) {
    if sheds(cx, Class::Typing) {
        return;
    }
    for user in to {
        let Some(slot) = vnodes.user_index.get(user).copied() else { continue }; // The user is offline.
        let sees = |user: &CachedUser| {
            !user.sessions.is_empty() && user.state.as_ref().is_some_and(|state| state.settings.typing)
        };
        if vnodes.users.get(slot).is_some_and(sees)
            && let direct = ConversationId::direct(user, &typing.user)
            && ensure_user_conversation(vnodes, cx, slot, direct)
            && let Some(user) = vnodes.users.get(slot)
            && !user.conversations.get(&direct).is_some_and(|known| known.state.flags.has(Flags::BLOCKED))
        {
            let output =
                |session: &Session| Output::Typing { session: session.id, typing: Arc::clone(typing) };
            cx.outputs.extend(user.sessions.iter().map(output));
        }
    }
}

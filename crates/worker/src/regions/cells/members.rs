//! The homes to which a conversation sends the entries of its members.
//!
//! Entries for a member who has moved are passed on by the old home, which tells the conversation. That sends a probe the same
//! way. If it has sent the member nothing else when the answer comes, no entry is under way, and it takes the new home.

use iris_server_limits::HOME_PROBE_MS_MAX;
use iris_types::limits::GROUP_ROSTER_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Target, UserId};
use iris_vnode::events::CellEvent;
use iris_vnode::forward::Probe;
use iris_vnode::home::Home;
use iris_vnode::{Forward, Members};

use crate::admission::overload::{has_room_to_wait, overload_refusal};
use crate::context::Context;
use crate::delivery::streams::{is_stream_full, queue_forward};
use crate::ephemeral::Ephemeral;
use crate::loading::conversations::conversation_of;
use crate::log::commit::commit;
use crate::memory::conversations::{Address, Homes, SentProbe};
use crate::memory::refs::{ConversationKey, ConversationRef};
use crate::memory::vnodes::Vnodes;
use crate::regions::addresses::{address_of, update_addresses};
use crate::regions::cells::locations::send_to_home;

/// Handles the notice that `user` has left the home with `version`, at a vnode of the conversation `target`. If that is not
/// loaded, the notice about its next message will do.
pub(crate) fn member_left(vnodes: &mut Vnodes, cx: &mut Context, user: UserId, target: Target, version: u16) {
    let slot = has_room_to_wait(cx).then(|| conversation_of(vnodes, cx, &user, &target)).flatten();
    let state =
        slot.and_then(|slot| vnodes.conversations.get(slot)).filter(|state| vnodes.accepts(state.vnode));
    let (Some(slot), Some(state)) = (slot, state) else { return }; // The worker is busy, or the vnode has left.
    if state.remote_home.is_some() {
        let message = Ephemeral::MemberLeft { user: user.clone(), target: target.clone(), version };
        return send_to_home(cx, state, &user, &target, message);
    }
    // The conversation is being loaded.
    let (Some(homes), Some(conversation)) = (state.homes.as_deref(), &state.conversation) else { return };
    let is_member = conversation
        .group()
        .map_or(matches!(conversation.members, Members::Direct(_)), |group| group.roster.contains_key(&user));
    let is_probing = homes.probes.get(&user).is_some_and(|probe| cx.clocks.mono < probe.until);
    if is_member && !is_probing && address_of(cx, Some(homes), &user).version == version {
        send_probe(vnodes, cx, slot, user, target);
    }
}

/// Handles the answer to a probe: takes the member's `home`, or sends another probe if entries have followed this one.
pub(crate) fn member_found(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (user, target): (UserId, Target),
    number: u64,
    home: Home,
) {
    let slot = vnodes.conversation_index.get(&ConversationKey::of(&user, &target)).copied();
    let slot =
        slot.filter(|slot| vnodes.conversations.get(*slot).is_some_and(|state| vnodes.accepts(state.vnode)));
    let answered = slot.and_then(|slot| {
        let state = vnodes.conversations.get_mut(slot)?;
        let probes = &mut state.homes.as_mut()?.probes;
        let probe = probes.get(&user).copied().filter(|probe| probe.number == number)?;
        probes.remove(&user);
        Some((slot, state.vnode, probe.behind == Some(state.conversation.as_ref()?.last)))
    });
    // The conversation has left memory since, or has sent another probe.
    let Some((slot, vnode, is_last)) = answered else { return };
    if !is_last && !is_planted(Bug::EntryOvertakesProbe) {
        return send_probe(vnodes, cx, slot, user, target);
    }
    let (own, chunk) = (cx.config.cells.own(), cx.log.open_chunk(&cx.config.limits));
    set_member_home(vnodes, cx, slot, &user, home);
    if home.cell != own && matches!(target, Target::Group(_)) {
        queue_forward(
            vnodes,
            cx,
            vnode,
            home.cell.twin(),
            Forward::ConversationHome { user, target, cell: own },
            chunk,
        );
    }
}

fn send_probe(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, user: UserId, target: Target) {
    let Some(state) = vnodes.conversations.get(slot) else {
        return cx.defect("a probe without its conversation");
    };
    let (vnode, Address { vnode: destination, version }) =
        (state.vnode, address_of(cx, state.homes.as_deref(), &user));
    // Entries go on arriving the longer way.
    if overload_refusal(cx).is_some() || is_stream_full(vnodes, cx, vnode, destination) {
        return;
    }
    let number = cx.relays.new_number();
    let until = cx.clocks.mono.plus_millis(HOME_PROBE_MS_MAX);
    if let Some(state) = vnodes.conversations.get_mut(slot)
        && let Some(homes) = &mut state.homes
    {
        let behind = state.conversation.as_ref().map(|conversation| conversation.last);
        homes.probes.insert(user.clone(), SentProbe { number, until, behind });
    }
    let probe = Probe { user, version, target, asker: cx.config.cells.own(), number };
    let chunk = cx.log.open_chunk(&cx.config.limits);
    queue_forward(vnodes, cx, vnode, destination, Forward::Probe(Box::new(probe)), chunk);
}

/// Sends the entries of the conversation in `slot` for `user` to `home` from now on, if that is a later one. No entry for the
/// user may be under way.
pub(super) fn set_member_home(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    user: &UserId,
    home: Home,
) {
    let Some(state) = vnodes.conversations.get_mut(slot) else {
        return cx.defect("a member without a conversation");
    };
    let is_later = home.version > address_of(cx, state.homes.as_deref(), user).version;
    let has_room =
        |homes: &&mut Box<Homes>| homes.members.len() < GROUP_ROSTER_MAX || homes.members.contains_key(user);
    // Entries go on taking the way that is known.
    let Some(homes) = state.homes.as_mut().filter(has_room).filter(|_| is_later) else { return };
    homes.members.insert(user.clone(), home);
    homes.last_change = cx.log.open_chunk(&cx.config.limits);
    update_addresses(cx, &mut state.participants, Some(homes));
    let (vnode, event) =
        (state.vnode, CellEvent::MemberHome { conversation: state.id, user: user.clone(), home });
    commit(vnodes, cx, vnode, event.into(), None);
}

impl Vnodes {
    /// Returns the address of `user` for an entry or a block that is no message of the conversation in `slot`, and notes that
    /// it follows a probe.
    pub(crate) fn address_for_entry(
        &mut self,
        cx: &Context,
        slot: ConversationRef,
        user: &UserId,
    ) -> Address {
        let mut homes = self.conversations.get_mut(slot).and_then(|state| state.homes.as_deref_mut());
        if let Some(probe) = homes.as_mut().and_then(|homes| homes.probes.get_mut(user)) {
            probe.behind = None;
        }
        address_of(cx, homes.as_deref(), user)
    }
}

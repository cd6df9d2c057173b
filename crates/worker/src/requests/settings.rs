//! Privacy settings: what a user lets others see.

use iris_types::request::Answer;
use iris_types::{InboxItem, SettingsChange, UserId};
use iris_vnode::{ChunkNumber, Event, settings};

use crate::admission::overload::change_refusal;
use crate::answers::{after_commit, answer_caller, refuse};
use crate::commands::Caller;
use crate::context::Context;
use crate::delivery::inbox::{append_entry, push_entry};
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

/// Text of the defect that is reported if the user of a request for settings is not loaded.
pub(super) const NOT_LOADED: &str = "settings of a user who is not loaded";

pub(crate) fn read_settings(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, caller: &Caller) {
    let Some((_, state)) = vnodes.loaded_user(slot) else { return cx.defect(NOT_LOADED) };
    let (settings, seen) = (state.settings, state.last_change);
    answer_caller(cx, caller, Answer::Settings(settings), seen);
}

pub(crate) fn change_settings(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: &Caller,
    change: SettingsChange,
) {
    if let Some(refusal) = change_refusal(cx) {
        return refuse(cx, caller, refusal, ChunkNumber::default());
    }
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let Some((_, state)) = vnodes.loaded_user(slot) else { return cx.defect(NOT_LOADED) };
    let changed = change.applied_to(state.settings);
    let is_audience_new = changed.last_seen != state.settings.last_seen;
    if changed != state.settings {
        state.settings = changed;
        store_settings(vnodes, cx, slot, &caller.user, chunk);
    }
    let seen = vnodes.users.get(slot).and_then(|user| user.state.as_ref()).map(|state| state.last_change);
    answer_caller(cx, caller, Answer::Done, seen.unwrap_or(chunk));
    if is_audience_new {
        after_commit(cx, chunk, Effect::ReevaluatePresence { slot, about: None });
    }
}

/// Stores the user's changed privacy settings or quiet hours, and tells the user's devices. The entry has only the former, so a
/// device that needs the quiet hours reads them again.
pub(super) fn store_settings(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    user: &UserId,
    chunk: ChunkNumber,
) {
    let Some((vnode, state)) = vnodes.loaded_user(slot) else { return cx.defect(NOT_LOADED) };
    state.last_change = chunk;
    let item = InboxItem::Settings(state.settings, cx.clocks.now);
    let settings = settings::encode(state.settings, state.quiet_hours.as_deref());
    commit(vnodes, cx, vnode, Event::Settings { user: user.clone(), settings }, None);
    if let Some(delivered) = append_entry(vnodes, cx, vnode, slot, item, None, chunk) {
        push_entry(cx, delivered, None, chunk);
    }
}

//! Quiet hours: the times at which a user gets no notification.

use iris_types::request::Answer;
use iris_types::{ErrorCode, Format, QuietChange, QuietHours};
use iris_vnode::ChunkNumber;

use crate::admission::overload::change_refusal;
use crate::answers::{answer_caller, refuse};
use crate::commands::Caller;
use crate::context::Context;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::requests::settings::{NOT_LOADED, store_settings};

pub(crate) fn read_quiet_hours(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, caller: &Caller) {
    let Some((_, state)) = vnodes.loaded_user(slot) else { return cx.defect(NOT_LOADED) };
    let answer = Answer::QuietHours(state.quiet_hours.clone().unwrap_or_default(), cx.clocks.now);
    answer_caller(cx, caller, answer, state.last_change);
}

pub(crate) fn change_quiet_hours(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: &Caller,
    change: QuietChange,
) {
    if let Some(refusal) = change_refusal(cx) {
        return refuse(cx, caller, refusal, ChunkNumber::default());
    }
    if cx.format < Format::QUIET_HOURS {
        return refuse(cx, caller, ErrorCode::UnknownOpcode, ChunkNumber::default());
    }
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let Some((_, state)) = vnodes.loaded_user(slot) else { return cx.defect(NOT_LOADED) };
    let none = QuietHours::default();
    let before = state.quiet_hours.as_deref().unwrap_or(&none);
    let changed = before.changed(change);
    if changed != *before {
        state.quiet_hours = (changed != none).then(|| Box::new(changed));
        store_settings(vnodes, cx, slot, &caller.user, chunk);
    }
    read_quiet_hours(vnodes, cx, slot, caller);
}

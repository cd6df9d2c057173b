//! Gives a device a new label.

use iris_types::Refusal;
use iris_types::request::{Answer, RenameDevice};
use iris_vnode::{ChunkNumber, rename_device};

use crate::admission::overload::change_refusal;
use crate::answers::{answer_caller, refuse, refuse_after_ownership_check};
use crate::commands::Caller;
use crate::context::Context;
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;

pub(crate) fn rename_device(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: &Caller,
    rename: &RenameDevice,
) {
    if let Some(refusal) = change_refusal(cx) {
        return refuse(cx, caller, refusal, ChunkNumber::default());
    }
    let now = cx.clocks.now;
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let Some((vnode, state)) = vnodes.loaded_user(slot) else {
        return cx.defect("a new label for a device of a user who is not loaded");
    };
    match rename_device::decide(state, &caller.user, rename, now, chunk) {
        Ok(event) => {
            let after = state.devices_last_change;
            if let Some(event) = event {
                commit(vnodes, cx, vnode, event, None);
            }
            answer_caller(cx, caller, Answer::Done, after);
        }
        Err(code) => refuse_after_ownership_check(cx, caller, Refusal::new(code)),
    }
}

//! Collects the acknowledgements of a user for a short time, then moves the cursors of all the user's devices with
//! one event.

use iris_types::{ErrorCode, Offset, Refusal};
use iris_vnode::{ChunkNumber, acknowledge};

use crate::answers::{refuse, refuse_after_ownership_check};
use crate::commands::Caller;
use crate::context::Context;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::{schedule_ack, schedule_ack_soon};

pub(crate) fn acknowledge(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: &Caller,
    up_to: Offset,
) {
    let user = vnodes.users.get_mut(slot);
    let loaded = user.and_then(|user| Some((user.recent_entries.is_nearly_full(), user.state.as_mut()?)));
    let Some((is_crowded, state)) = loaded else {
        return cx.defect("an acknowledgement of a user who is not loaded");
    };
    match acknowledge::note(state, &caller.device, up_to) {
        // Soon, because entries that no longer fit in `recent_entries` have to be read from tables.
        Ok(true) if is_crowded => schedule_ack_soon(vnodes, cx, slot),
        Ok(true) => schedule_ack(vnodes, cx, slot),
        Ok(false) => {}
        Err(ErrorCode::CursorAhead) => {
            refuse_after_ownership_check(cx, caller, Refusal::new(ErrorCode::CursorAhead))
        }
        Err(code) => refuse(cx, caller, code, ChunkNumber::default()),
    }
}

/// Treats the inbox entry at `offset` as acknowledged by all connected devices of the user as soon as it is pushed.
/// This is wrong on purpose: only a planted bug calls it.
pub(crate) fn note_pushed(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, offset: Offset) {
    let user = vnodes.users.get_mut(slot);
    let devices = user.and_then(|user| Some((&user.sessions, user.state.as_mut()?.devices.as_mut()?)));
    let Some((sessions, devices)) = devices else { return }; // The user never logged in.
    for session in sessions {
        if let Some(device) = devices.device_mut(&session.device) {
            device.acknowledged = device.acknowledged.max(offset);
        }
    }
    schedule_ack(vnodes, cx, slot);
}

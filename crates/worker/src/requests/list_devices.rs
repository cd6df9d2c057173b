//! Handles the request for the list of a user's devices.

use iris_types::DeviceSummary;
use iris_types::request::Answer;
use iris_vnode::{ChunkNumber, UserState, list_devices};

use crate::answers::answer_caller;
use crate::commands::Caller;
use crate::context::Context;
use crate::memory::refs::UserRef;
use crate::memory::users::Session;
use crate::memory::vnodes::Vnodes;

/// Returns a user's devices, and the number of the chunk that last changed them. The list must not be sent before that
/// chunk is committed.
pub(crate) fn devices_of(state: &UserState, sessions: &[Session]) -> (Vec<DeviceSummary>, ChunkNumber) {
    let is_online = |name: &_| sessions.iter().any(|session| session.device == *name);
    (list_devices::list(state, is_online), state.devices_last_change)
}

pub(crate) fn list_devices(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, caller: &Caller) {
    let user = vnodes.users.get(slot);
    let devices = user.and_then(|user| Some(devices_of(user.state.as_ref()?, &user.sessions)));
    let Some((items, seen)) = devices else {
        return cx.defect("a list of the devices of a user who is not loaded");
    };
    answer_caller(cx, caller, Answer::Devices(items), seen);
}

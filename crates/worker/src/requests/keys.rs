//! Requests about the keys of end-to-end encryption.

use iris_types::ErrorCode;
use iris_types::keys::KeyRequest;
use iris_vnode::ChunkNumber;

use crate::answers::refuse;
use crate::commands::Caller;
use crate::context::Context;
use crate::key_log::put::{put_key_event, put_key_event_part};
use crate::key_log::read::{read_key_event, read_key_log};
use crate::memory::vnodes::Vnodes;

/// Hands a request about keys to the conversation that it is about.
pub(crate) fn key_request(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, request: KeyRequest) {
    match request {
        KeyRequest::PutKeyEvent(put) => put_key_event(vnodes, cx, caller, put),
        KeyRequest::PutKeyEventPart(put) => put_key_event_part(vnodes, cx, caller, put),
        KeyRequest::ReadKeyLog(read) => read_key_log(vnodes, cx, caller, read),
        KeyRequest::ReadKeyEvent(read) => read_key_event(vnodes, cx, caller, read),
        // The other requests are commands of a user, and do not arrive here.
        _ => refuse(cx, &caller, ErrorCode::WrongState, ChunkNumber::default()),
    }
}

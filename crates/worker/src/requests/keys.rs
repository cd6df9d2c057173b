//! Requests about the keys of end-to-end encryption.

use iris_types::ErrorCode;
use iris_types::keys::{KeyRequest, KeySubject};
use iris_vnode::ChunkNumber;

use crate::commands::Caller;
use crate::context::Context;

/// Hands a request about keys to the conversation that it is about.
pub(crate) fn key_request(cx: &mut Context, caller: &Caller, request: &KeyRequest) {
    match request.subject(&caller.user) {
        KeySubject::Conversation(_) => cx.refuse(caller, ErrorCode::UnknownOpcode, ChunkNumber::default()),
        // These requests are commands of a user, and do not arrive here.
        KeySubject::User(_) => cx.refuse(caller, ErrorCode::WrongState, ChunkNumber::default()),
    }
}

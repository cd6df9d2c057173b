//! Requests about the keys of end-to-end encryption.

use iris_types::ErrorCode;
use iris_types::keys::{KeyRequest, KeySubject};
use iris_vnode::ChunkNumber;

use crate::commands::Caller;
use crate::context::Context;

/// Hands a request about keys to the conversation or to the user that it is about.
pub(crate) fn key_request(cx: &mut Context, caller: &Caller, request: &KeyRequest) {
    match request.subject(&caller.user) {
        KeySubject::Conversation(_) => cx.refuse(caller, ErrorCode::UnknownOpcode, ChunkNumber::default()),
        // The keys of a user are in the user's vnode, whoever asks for them.
        KeySubject::User(_) => cx.refuse(caller, ErrorCode::UnknownOpcode, ChunkNumber::default()),
    }
}

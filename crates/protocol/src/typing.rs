//! The frames Typing and TypingNotice: a user has started or stopped typing. These frames are never stored or answered,
//! and are dropped under load.

use iris_types::request::Request;
use iris_types::{Target, Typing};

use crate::frame::{opcode, put_frame};
use crate::payload::Fields;
use crate::wire::{DecodeError, Reader, put_name, put_target};

/// Appends a Typing frame, with which a client says that its user has started (`on`) or stopped typing in the
/// conversation with `target`.
///
/// ```text
/// 0  t  target: length of the other member's name (1), other member; or a byte 0, group (16)
/// t  1  1: writes, 0: stopped
///       tagged fields
/// ```
pub(crate) fn encode(target: &Target, on: bool, out: &mut Vec<u8>) {
    put_frame(out, opcode::TYPING, |out| {
        put_target(out, target);
        out.push(u8::from(on));
    });
}

pub(crate) fn decode(payload: &[u8]) -> Fields<Request> {
    let mut reader = Reader::new(payload);
    let (target, on) = (reader.target()?, reader.flag()?);
    reader.finish()?;
    Ok(target.check().map(|target| Request::Typing { target, on }))
}

/// Appends a TypingNotice frame, with which the server says that another user has started or stopped typing. It is not
/// an inbox entry, so it has no offset and is not acknowledged.
///
/// ```text
/// 0     16 conversation
/// 16    1  length of the name, n
/// 17    n  user
/// 17+n  1  1: writes, 0: stopped
///          tagged fields
/// ```
pub(crate) fn encode_notice(typing: &Typing, out: &mut Vec<u8>) {
    put_frame(out, opcode::TYPING_NOTICE, |out| {
        out.extend_from_slice(&typing.conversation.0);
        put_name(out, typing.user.as_bytes());
        out.push(u8::from(typing.on));
    });
}

pub(crate) fn decode_notice(payload: &[u8]) -> Result<Typing, DecodeError> {
    let mut reader = Reader::new(payload);
    let typing = Typing { conversation: reader.conversation()?, user: reader.user()?, on: reader.flag()? };
    reader.finish()?;
    Ok(typing)
}

//! The Acknowledge frame, with which a device says up to which offset it has stored the entries of its inbox.

use iris_types::Offset;

use crate::frame::{opcode, put_frame};
use crate::wire::{DecodeError, Reader, put_u64};

/// Appends an Acknowledge frame, with which a device says that it has stored its inbox entries up to `up_to`. The
/// server answers only with a refusal, which has request id 0. In protocol version 1 the client sends one frame for
/// each entry, in version 2 one frame for all of them.
///
/// ```text
/// 0  8  offset
/// 8     tagged fields
/// ```
pub(crate) fn encode(up_to: Offset, out: &mut Vec<u8>) {
    put_frame(out, opcode::ACKNOWLEDGE, |out| put_u64(out, up_to.0));
}

pub(crate) fn decode(payload: &[u8]) -> Result<Offset, DecodeError> {
    let mut reader = Reader::new(payload);
    let up_to = reader.offset()?;
    reader.finish()?;
    Ok(up_to)
}

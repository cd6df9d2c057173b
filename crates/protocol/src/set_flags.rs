//! The request SetFlags: mutes, pins or archives a conversation. Answered with Done. The inbox entry ConversationState
//! reports the new flags to the user's devices.

use iris_types::request::SetFlags;
use iris_types::{ConversationState, ErrorCode, Flags, Offset};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, RawTarget, Reader, put_target, put_u64};

/// Fields of a SetFlags frame.
///
/// ```text
/// 0    4  request
/// 4    t  target: length of the other member's name (1), other member; or a byte 0, group (16)
/// 4+t  1  mask, the bits to change: 1 muted, 2 pinned, 4 archived
/// 5+t  1  their values
///         tagged fields
/// ```
impl Payload for SetFlags {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        out.extend_from_slice(&[self.mask.bits(), self.values.bits()]);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (target, mask, values) = (reader.target()?, reader.u8()?, reader.u8()?);
        Ok(check(target, mask, values))
    }
}

fn check(target: RawTarget<'_>, mask: u8, values: u8) -> Result<SetFlags, ErrorCode> {
    let settable = |bits| {
        let flags = Flags::from_bits(bits).filter(|flags| flags.is_settable());
        flags.ok_or(ErrorCode::BadFrame)
    };
    Ok(SetFlags { target: target.check()?, mask: settable(mask)?, values: settable(values)? })
}

/// Appends the fields of a ConversationState: the inbox entry that tells a user's devices the read marker, unread count
/// and flags of a conversation.
///
/// ```text
/// 0   8  offset
/// 8   16 conversation
/// 24  8  read up to this seq
/// 32  8  unread messages
/// 40  1  flags: 1 muted, 2 pinned, 4 archived, 8 blocked, 16 mentions muted
/// 41  8  time, Unix milliseconds
/// ```
pub(crate) fn put_state(out: &mut Vec<u8>, offset: Offset, state: &ConversationState) {
    put_u64(out, offset.0);
    out.extend_from_slice(&state.conversation.0);
    put_u64(out, state.read.0);
    put_u64(out, state.unread);
    out.push(state.flags.bits());
    put_u64(out, state.at.0);
}

/// Number of bytes that [`put_state`] appends.
pub(crate) const STATE_BYTES: usize = 49;

pub(crate) fn read_state(reader: &mut Reader<'_>) -> Result<ConversationState, DecodeError> {
    Ok(ConversationState {
        conversation: reader.conversation()?,
        read: reader.seq()?,
        unread: reader.u64()?,
        flags: read_flags(reader)?,
        at: reader.timestamp()?,
    })
}

/// Reads the flags of a conversation. Bits that only a newer server knows are ignored.
pub(crate) fn read_flags(reader: &mut Reader<'_>) -> Result<Flags, DecodeError> {
    let known = Flags::SETTABLE.bits() | Flags::BLOCKED.bits() | Flags::MENTIONS_MUTED.bits();
    Flags::from_bits(reader.u8()? & known).ok_or(DecodeError::Value)
}

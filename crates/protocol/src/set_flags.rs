//! The request SetFlags: mutes, pins, archives or marks a conversation. Answered with Done. The inbox entry ConversationState
//! reports the new flags to the user's devices.

use iris_types::request::SetFlags;
use iris_types::{ConversationState, ErrorCode, Flags, Offset, Timestamp};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, RawTarget, Reader, put_target, put_u64};

/// Tag of the end of a mute among the tagged fields of SetFlags and ConversationState.
const TAG_MUTE_END: u8 = 1;
/// Bit in the values of SetFlags that announces an end. A server that would skip the tagged field refuses the bit.
const HAS_MUTE_END: u8 = 64;
/// Number of bytes that [`put_mute_end`] appends for a mute with an end.
const MUTE_END_BYTES: usize = 11;

/// Fields of a SetFlags frame.
///
/// ```text
/// 0    4  request
/// 4    t  target: length of the other member's name (1), other member; or a byte 0, group (16)
/// 4+t  1  mask, the bits to change: 1 muted, 2 pinned, 4 archived, 16 mentions muted, 32 marked as unread
/// 5+t  1  their values, and 64 if the mute has an end
///         tagged fields: 1 = end of the mute, Unix milliseconds (8)
/// ```
impl Payload for SetFlags {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        let announced = if self.values.mute_end().is_some() { HAS_MUTE_END } else { 0 };
        out.extend_from_slice(&[self.mask.bits(), self.values.bits() | announced]);
        put_mute_end(out, self.values);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (target, mask, values) = (reader.target()?, reader.u8()?, reader.u8()?);
        let end = read_mute_end(Reader::new(reader.take_rest()))?;
        Ok(check(target, mask, values, end))
    }
}

fn check(target: RawTarget<'_>, mask: u8, values: u8, end: Option<Timestamp>) -> Result<SetFlags, ErrorCode> {
    let settable = |bits| {
        let flags = Flags::from_bits(bits).filter(|flags| flags.is_settable());
        flags.ok_or(ErrorCode::BadFrame)
    };
    let target = target.check()?;
    let flags = settable(values & !HAS_MUTE_END)?;
    let values = match end {
        _ if values & HAS_MUTE_END == 0 => flags,
        Some(end) if flags.has(Flags::MUTED) => flags.muted_until(end),
        _ => return Err(ErrorCode::BadFrame),
    };
    Ok(SetFlags { target, mask: settable(mask)?, values })
}

/// Appends the fields of a ConversationState: the inbox entry that tells a user's devices the read marker, unread count
/// and flags of a conversation.
///
/// ```text
/// 0   8  offset
/// 8   16 conversation
/// 24  8  read up to this seq
/// 32  8  unread messages
/// 40  1  flags: 1 muted, 2 pinned, 4 archived, 8 blocked, 16 mentions muted, 32 marked as unread
/// 41  8  time, Unix milliseconds
/// 49     tagged fields, which the caller appends: 1 = end of the mute, Unix milliseconds (8)
/// ```
pub(crate) fn put_state(out: &mut Vec<u8>, offset: Offset, state: &ConversationState) {
    put_u64(out, offset.0);
    out.extend_from_slice(&state.conversation.0);
    put_u64(out, state.read.0);
    put_u64(out, state.unread);
    out.push(state.flags.bits());
    put_u64(out, state.at.0);
}

/// Returns the number of bytes that [`put_state`] and [`put_mute_end`] append.
pub(crate) const fn state_len(state: &ConversationState) -> usize {
    49 + if state.flags.mute_end().is_some() { MUTE_END_BYTES } else { 0 }
}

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
    let known = Flags::SETTABLE.bits()
        | Flags::BLOCKED.bits()
        | Flags::MENTIONS_MUTED.bits()
        | Flags::MARKED_UNREAD.bits();
    Flags::from_bits(reader.u8()? & known).ok_or(DecodeError::Value)
}

/// Appends the end of the mute as a tagged field, if there is one.
pub(crate) fn put_mute_end(out: &mut Vec<u8>, flags: Flags) {
    if let Some(end) = flags.mute_end() {
        out.extend_from_slice(&[TAG_MUTE_END, 0, 8]);
        put_u64(out, end.0);
    }
}

/// Reads the tagged fields up to the end of the payload, and returns the end of a mute among them.
pub(crate) fn read_mute_end(reader: Reader<'_>) -> Result<Option<Timestamp>, DecodeError> {
    let mut end = None;
    reader.finish_with(|tag, field| {
        if tag == TAG_MUTE_END {
            end = Some(Timestamp(u64::from_be_bytes(field.try_into().map_err(|_| DecodeError::Value)?)));
        }
        Ok(())
    })?;
    Ok(end)
}

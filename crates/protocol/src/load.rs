//! The frame Load, with which a server tells its overload level.

use crate::frame::{opcode, put_frame};
use crate::wire::{DecodeError, Reader};

/// Frame that announces a new overload level. Only clients with [`crate::Capabilities::LOAD`] get it.
///
/// ```text
/// 0  1  level
/// 1     tagged fields
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Load {
    /// 0 without overload, and at most 5 so far. Every value is accepted, because a later server may have more levels.
    pub level: u8,
}

impl Load {
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        put_frame(out, opcode::LOAD, |out| out.push(self.level));
    }

    pub(crate) fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let level = reader.u8()?;
        reader.finish()?;
        Ok(Self { level })
    }
}

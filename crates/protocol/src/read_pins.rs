//! The request ReadPins, and its answer Pins.

use iris_types::{Pin, Pins, Target};

use crate::payload::{Fields, Payload};
use crate::wire::{Reader, put_target, put_u16, put_u64};

/// Size of one pin.
const PIN_BYTES: usize = 24;

/// Fields of a ReadPins frame.
///
/// ```text
/// 0  4  request
/// 4     target
///       tagged fields
/// ```
pub(crate) struct ReadPins(pub(crate) Target);

impl Payload for ReadPins {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.0);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        Ok(reader.target()?.check().map(Self))
    }
}

/// Fields of a Pins frame.
///
/// ```text
/// 0   4  request
/// 4   16 conversation
/// 20  2  number of pins, each: seq (8), message id (16)
///        tagged fields
/// ```
impl Payload for Pins {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.conversation.0);
        put_u16(out, self.items.len() as u16);
        for pin in &self.items {
            put_u64(out, pin.seq.0);
            out.extend_from_slice(&pin.id.to_bytes());
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let conversation = reader.conversation()?;
        let items = reader.list(PIN_BYTES, |reader| Ok(Pin::new(reader.seq()?, reader.message_id()?)))?;
        Ok(Ok(Self { conversation, items }))
    }
}

//! Rows of the local database, in a fixed big-endian layout.
//!
//! ```text
//! text     length u16 · bytes
//! optional 0, or 1 · value
//! flag     0 or 1
//! target   1 · user text, or 2 · group [16]
//! peer     1 · user text, or 2 · title text
//! marks    delivered u64 · read u64
//! unsent   to target · kind u8 · id optional [16] · state u8 · reference optional text · body (the rest)
//!          state: 1 id given, 2 queued, 4 best effort, 8 guaranteed
//! settled  to target · id optional [16] · reference optional text · 1 · conversation [16] · seq u64 · sent at u64
//!          to target · id optional [16] · reference optional text · 2 · code u16 · retry after u32
//!          the same with 3 in place of 1                                                  sent and guaranteed
//!          to target · id optional [16] · reference optional text · 4                     accepted
//! message  1 · id [16] · from text · with peer · origin optional text · sent at u64 · kind u8 · body (the rest)
//!          2 · id [16] · to target · sent at u64 · kind u8 · body (the rest)            sent by this device
//!          3 · length u16 · attributes · the fields of 1
//! waiting  1 · conversation [16] · seq u64        a message that the application has not received yet
//!          2 · first u64                          a gap
//!          3 · conversation [16] · user text · marks · at u64                                   a receipt
//!          4 · group [16] · seq u64 · delivered u32 · read u32 · members u32 · marks · at u64   one of a group
//!          5 · conversation [16] · read u64 · unread u64 · flags u8 · at u64                    a state
//!          6 · read receipts flag · last seen u8 · typing flag · at u64                         settings
//!          7                                      the server was restored from a backup
//!          8 · conversation [16] · seq u64 · message      a message from before the restore
//!          10 · the fields of 5 · end u64         a state whose mute has an end
//! upload   to target · caption text · reply · reference optional text · file (the rest)
//! reply    0, or 1 · from text · id [16], or 2 · outbox number u64
//! ```
//!
//! The table `targets` holds a `target`. The table `read_marks` holds a `u64` for a `target`.

mod fields;
mod message;
mod send;
mod upload;
mod waiting;

pub(crate) use message::{
    decode_entry, decode_message, decode_target, encode_message, encode_own, encode_target,
    kind_position_in_message,
};
pub(crate) use send::{
    decode_settled, decode_unsent, encode_settled, encode_unsent, kind_position_in_unsent,
};
pub(crate) use upload::{decode_upload, encode_upload};
pub(crate) use waiting::{WaitingRow, decode_waiting, encode_waiting};

#[cfg(test)]
mod tests;

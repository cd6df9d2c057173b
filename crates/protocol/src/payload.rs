//! Fields of requests and answers: the part of a payload after the request id.

use iris_types::ErrorCode;

use crate::wire::{DecodeError, Reader};

/// Result of reading the fields of a frame. The outer error means that the frame is malformed, which closes the
/// connection. The inner error means that a value is invalid, such as a user name, which refuses only this request.
pub(crate) type Fields<T> = Result<Result<T, ErrorCode>, DecodeError>;

/// Encoding of a request or an answer: the fields that follow the request id in its frame. Each implementation is in
/// the module of its request, and documents the byte layout.
pub(crate) trait Payload: Sized {
    /// Appends the fields to a frame.
    fn put(&self, out: &mut Vec<u8>);

    /// Reads all fields, and then checks their values. The caller reads the tagged fields that may follow.
    fn read(reader: &mut Reader<'_>) -> Fields<Self>;
}

/// Encoding of the frames ListDevices, ReadSettings, ReadQuietHours and Done, which have no fields besides the request id.
///
/// ```text
/// 0  4  request
/// 4     tagged fields
/// ```
impl Payload for () {
    fn put(&self, _: &mut Vec<u8>) {}

    fn read(_: &mut Reader<'_>) -> Fields<Self> {
        Ok(Ok(()))
    }
}

/// Returns `fields` if they keep their bounds. Otherwise the request is refused with `bad_frame`.
pub(crate) fn bounded<T>(is_in_bounds: bool, fields: T) -> Result<T, ErrorCode> {
    if is_in_bounds { Ok(fields) } else { Err(ErrorCode::BadFrame) }
}

//! The requests CreateFile and OpenFile, and their answer.

use iris_types::FileId;
use iris_types::files::{CreateFile, FileRefusal, FileTicket, OpenFile};

use crate::payload::{Fields, Payload, bounded};
use crate::wire::{DecodeError, Reader, put_long, put_target, put_u64};

/// Fields of a CreateFile frame. Answered with FileTicket.
///
/// ```text
/// 0     4  request
/// 4     t  target
/// 4+t   16 id of the file
/// 20+t  8  size of the ciphertext, at least 1
/// 28+t     tagged fields
/// ```
impl Payload for CreateFile {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        out.extend_from_slice(&self.file.to_bytes());
        put_u64(out, self.size);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let target = reader.target()?;
        let file = FileId::from_bytes(reader.array()?);
        let size = reader.u64()?;
        Ok(target.check().and_then(|target| bounded(size > 0, Self { target, file, size })))
    }
}

/// Fields of an OpenFile frame. Answered with FileTicket.
///
/// ```text
/// 0     4  request
/// 4     t  target
/// 4+t   16 id of the file
/// 20+t     tagged fields
/// ```
impl Payload for OpenFile {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        out.extend_from_slice(&self.file.to_bytes());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let target = reader.target()?;
        let file = FileId::from_bytes(reader.array()?);
        Ok(target.check().map(|target| Self { target, file }))
    }
}

/// Fields of a FileTicket frame. The reason of a later version is read as [`FileRefusal::Off`].
///
/// ```text
/// 0   4  request
/// 4   1  reason for a refusal, 0 if there is none
/// 5   8  size of the ciphertext; 0 in a refusal
/// 13  2  length of the ticket, n; 0 in a refusal
/// 15  n  ticket, in visible ASCII, because it becomes a header of HTTP
///        tagged fields
/// ```
impl Payload for Result<FileTicket, FileRefusal> {
    fn put(&self, out: &mut Vec<u8>) {
        let (reason, size, ticket) = match self {
            Ok(granted) => (0, granted.size, granted.ticket.as_str()),
            Err(refusal) => (*refusal as u8, 0, ""),
        };
        out.push(reason);
        put_u64(out, size);
        put_long(out, ticket.as_bytes());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let reason = reader.u8()?;
        let size = reader.u64()?;
        let ticket = reader.long()?;
        if !ticket.iter().all(u8::is_ascii_graphic) {
            return Err(DecodeError::Value);
        }
        Ok(Ok(match reason {
            0 => Ok(FileTicket { size, ticket: ticket.iter().copied().map(char::from).collect() }),
            reason => Err(FileRefusal::from_number(reason).unwrap_or(FileRefusal::Off)),
        }))
    }
}

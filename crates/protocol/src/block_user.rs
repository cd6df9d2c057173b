//! The request BlockUser, with which a user blocks or unblocks another user. The server refuses direct messages from a
//! blocked user. Answered with Done.

use iris_types::request::BlockUser;

use crate::payload::{Fields, Payload};
use crate::wire::{Reader, put_name, user};

/// Fields of a BlockUser frame.
///
/// ```text
/// 0    4  request
/// 4    1  length of the name, n
/// 5    n  user
/// 5+n  1  1: block, 0: no longer
///         tagged fields
/// ```
impl Payload for BlockUser {
    fn put(&self, out: &mut Vec<u8>) {
        put_name(out, self.user.as_bytes());
        out.push(u8::from(self.on));
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (name, on) = (reader.name()?, reader.flag()?);
        Ok(user(name).map(|user| Self { user, on }))
    }
}

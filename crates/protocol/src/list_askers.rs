//! The request ListAskers: a page of the users who have asked to join a group. Answered with Roster.

use iris_types::request::ReadRoster;

use crate::payload::{Fields, Payload};
use crate::wire::Reader;

/// Fields of a ListAskers frame. They are those of ReadRoster.
pub(crate) struct ListAskers(pub(crate) ReadRoster);

impl Payload for ListAskers {
    fn put(&self, out: &mut Vec<u8>) {
        self.0.put(out);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        Ok(ReadRoster::read(reader)?.map(Self))
    }
}

//! The stored values of the journal. They are among the keys, so a database protects them as it does secret keys.
//!
//! ```text
//! j/message/N    entry · durability 1+n · reader set 8 (all bits set: plain text) · body
//! j/older/B      count 4 · entries, for the numbers from B times JOURNAL_BLOCK_MESSAGES on
//! j/readers/N    number 8 · target · first key event 8 · open history 1 · count 4
//!                · for each user: name 1+n · identity 1+n · id of the invitation key 1+n
//! j/departure/N  number 8 · group 16 · user 1+n · author 1+n · place · is brought back 1 · is invited 1
//! j/lost/N       number 8 · target · id 16 · sent at 8 · durability 1+n · cause 1 · has a body 1 · body
//! j/follow-up/N  number 8 · stands for a lost deletion 1 · that one, as in j/lost/
//! j/reach/N      number 8 · target · count 4 · users without keys, each 1+n · count 4 · for each first key: user 1+n · is held 1
//! j/deleted/M    id 16 · conversation 16 · author 1+n
//! j/repair/T     target · anchors before 8 · is announced 1
//! j/lead         milliseconds 8 · seen at 8 · lasted 8
//! j/awaited      offset 8
//! j/cursor       offset 8 · sent at 8 · fingerprint of the entry before 1+n
//!
//! entry   number 8 · target · conversation 16 · place
//! place   id 16 · seq 8 · sent at 8 · inbox entry before it 8
//! target  0 · user 1+n, or 1 · group 16
//! body    kind 1 · bytes 4+n
//! ```
//!
//! A damaged value counts as missing. Bytes behind the fields are ignored, so that a later version can add some.

use bytes::Bytes;
use iris_client_base::StoredKeys;
use iris_e2ee::{Malformed, Reader, Stored, Writer};
use iris_types::{Body, BodyKind, Durability, MessageId, Offset, Seq, Target, Timestamp};

use super::place::Place;
use crate::StoreOperation;
use crate::turn_outputs::TurnOutputs;

/// Beginning of the names of all values of the journal.
pub(crate) const PREFIX: &str = "j/";
const KIND: Stored = Stored::new(208, "stored value of the journal");

pub(super) fn put(outputs: &mut TurnOutputs, name: String, write: impl FnOnce(&mut Writer)) {
    outputs.store(StoreOperation::PutKeys { name, bytes: Some(Writer::stored(KIND, write)) });
}

pub(super) fn delete(outputs: &mut TurnOutputs, name: String) {
    outputs.store(StoreOperation::PutKeys { name, bytes: None });
}

/// Returns the name of a numbered value. Such names sort as their numbers do.
pub(super) fn numbered(prefix: &str, number: u64) -> String {
    format!("{prefix}{number:016x}")
}

/// Calls `read` for each intact value whose name begins with `prefix`, ascending by name.
pub(super) fn read_all(
    stored: &mut StoredKeys,
    prefix: &str,
    read: &mut dyn FnMut(&mut Reader<'_>) -> Result<(), Malformed>,
) {
    for (_, bytes) in stored.take_all(prefix) {
        // A damaged value counts as missing.
        let _ = Reader::stored(&bytes, KIND).and_then(|mut reader| read(&mut reader));
    }
}

pub(super) fn write_target(writer: &mut Writer, target: &Target) {
    match target {
        Target::User(user) => writer.u8(0).name(user.as_bytes()),
        Target::Group(group) => writer.u8(1).bytes(&group.0),
    };
}

pub(super) fn read_target(reader: &mut Reader<'_>) -> Result<Target, Malformed> {
    if reader.flag()? { reader.conversation().map(Target::Group) } else { reader.user().map(Target::User) }
}

pub(super) fn write_place(writer: &mut Writer, place: &Place) {
    writer.bytes(&place.id.to_bytes()).u64(place.seq.0).u64(place.sent_at.0).u64(place.after_entry.0);
}

pub(super) fn read_place(reader: &mut Reader<'_>) -> Result<Place, Malformed> {
    Ok(Place {
        id: read_id(reader)?,
        seq: Seq(reader.u64()?),
        sent_at: Timestamp(reader.u64()?),
        after_entry: Offset(reader.u64()?),
    })
}

pub(super) fn read_id(reader: &mut Reader<'_>) -> Result<MessageId, Malformed> {
    MessageId::from_bytes(*reader.array()?).map_err(|_| reader.malformed())
}

pub(super) fn write_body(writer: &mut Writer, body: &Body) {
    writer.u8(body.kind().0).sized(body.bytes());
}

pub(super) fn read_body(reader: &mut Reader<'_>) -> Result<Body, Malformed> {
    let kind = BodyKind(reader.u8()?);
    Body::new(kind, Bytes::copy_from_slice(reader.sized()?)).map_err(|_| reader.malformed())
}

pub(super) fn read_durability(reader: &mut Reader<'_>) -> Result<Durability, Malformed> {
    std::str::from_utf8(reader.name()?).ok().and_then(Durability::from_name).ok_or(reader.malformed())
}

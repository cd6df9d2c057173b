//! Rows of conversations that only a deployment with several cells has: their own home, those of members who have moved,
//! and the seqs that restores have lost.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_types::{CellId, ConversationId, UserId};

use super::conversation::{Part, part_key};
use crate::codec::{Malformed, Reader};
use crate::home::{Home, read_cell};
use crate::lost_seqs::LostSeqs;
use crate::page::Row;

/// The homes that the rows of a conversation name.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct StoredHomes {
    /// Cell that decides the conversation. `None` if this cell has not stored it.
    pub conversation: Option<CellId>,
    pub members: BTreeMap<UserId, Home>,
}

#[must_use]
pub fn conversation_home_key(conversation: ConversationId) -> Bytes {
    part_key(conversation, Part::Home, &[])
}

#[must_use]
pub fn member_home_key(conversation: ConversationId, user: &UserId) -> Bytes {
    part_key(conversation, Part::MemberHome, user.as_bytes())
}

#[must_use]
pub fn lost_seqs_key(conversation: ConversationId) -> Bytes {
    part_key(conversation, Part::LostSeqs, &[])
}

/// Removes the row of the lost seqs from the `rows` of a conversation, if it is the last one, and reads it.
///
/// # Errors
/// [`Malformed`].
pub fn take_lost_seqs(rows: &mut Vec<Row>) -> Result<Option<LostSeqs>, Malformed> {
    let row = rows.pop_if(|(key, _)| key.get(16..) == Some(&[Part::LostSeqs as u8]));
    row.map(|(_, value)| LostSeqs::decode(value)).transpose()
}

/// Removes the rows about homes from the `rows` of a conversation, which ascend by key, and reads them.
///
/// # Errors
/// [`Malformed`].
pub fn take_homes(rows: &mut Vec<Row>) -> Result<StoredHomes, Malformed> {
    let mut homes = StoredHomes::default();
    let is_home = |(key, _): &mut Row| key.get(16).is_some_and(|part| *part >= Part::Home as u8);
    while let Some((key, value)) = rows.pop_if(is_home) {
        let mut reader = Reader::new(value, "home in a conversation");
        match key.get(16..).and_then(<[u8]>::split_first) {
            Some((part, [])) if *part == Part::Home as u8 => {
                homes.conversation = Some(read_cell(&mut reader)?)
            }
            Some((part, name)) if *part == Part::MemberHome as u8 => {
                let user = UserId::from_bytes(name).map_err(|_| reader.malformed())?;
                homes.members.insert(user, Home::read(&mut reader)?);
            }
            _ => return Err(reader.malformed()),
        }
        reader.end()?;
    }
    Ok(homes)
}

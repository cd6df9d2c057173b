//! Keys and values of all rows. Integers in keys are big-endian, so that keys are in their order. Names contain no zero
//! byte, so a zero byte ends them in keys. For the fields of values see [`crate::codec`].
//!
//! | table         | key                                     | value |
//! |---------------|-----------------------------------------|-------|
//! | Messages      | conversation 16, seq 8                  | author, id 16, sent-at, body |
//! | Inbox         | user, 0, offset 8                       | [`crate::item`] |
//! | MessageIds    | id 16, first 8 bytes of the conversation | seq; for a queued message that was refused: 0, error code 2, tagged 1: author |
//! | MessageIds    | id 16, conversation 16, author          | the same, for each further author who uses the id |
//! | Users         | `#`, 0, user                            | [`crate::account::DirectoryEntry`]; in one vnode only |
//! | Users         | `%`, 0, inverted id 16                  | [`crate::account::AuditEntry`]; in the same vnode only |
//! | Users         | `#`, 2, name                            | [`crate::account::Setting`]; in one vnode only |
//! | Users         | `^`, 0, cell 2, and so on               | [`crate::seen::Seen`] |
//! | Users         | user, 0, 1                              | [`crate::account::Account`]; none if a back-end issues the tokens |
//! | Users         | user, 0, 2                              | [`crate::Devices`] |
//! | Users         | user, 0, 3                              | last offset |
//! | Users         | user, 0, 4                              | trimmed-to: entries up to here are deleted |
//! | Users         | user, 0, 5                              | [`crate::devices::Cursors`] |
//! | Users         | user, 0, 6                              | [`crate::settings`]; none if the user changed nothing |
//! | Users         | user, 0, 9                              | [`crate::RevokedDevices`]; most users have none |
//! | Users         | user, 0, 10                             | [`crate::user_keys::UserKeys`]; none before the user stores keys |
//! | Users         | user, 0, 11                             | [`crate::home::HomeRow`]; only of users who have moved or are moving |
//! | UserKeys      | user, 0, part 1, and so on              | see `user_keys/rows.rs` |
//! | UserKeys      | user, 0, 255, and so on                 | see [`crate::spare`] |
//! | UserKeys      | `&`, 0, shard 1, and so on              | [`crate::account::Shard`]; in four vnodes only |
//! | UserKeys      | `&`, 1, number 1                        | [`crate::account::CellRow`]; in one vnode only |
//! | UserKeys      | `&`, 2, hash 32                         | the user of an [`crate::account::ExternalId`]; in the same vnode only |
//! | UserKeys      | `&`, 3, group 16                        | 1: the group was once [opened](crate::open_group); in the same vnode only |
//! | UserKeys      | `&`, 4, group 16, part 1                | the group's [picture](crate::picture), in its vnode |
//! | Conversations | conversation 16, 1                      | last seq, lower name, higher name; of a group: last seq, 0 |
//! | Conversations | conversation 16, 2                      | both members of a direct conversation: delivered, read, flags 1 (1: blocks, 2: was suspended); tagged field 1: timer, 6: [pins](crate::pins) |
//! | Conversations | conversation 16, 3                      | [`crate::group::GroupInfo`] |
//! | Conversations | conversation 16, 4, user                | [`crate::group::Member`] |
//! | Conversations | conversation 16, 5, user                | last message of the member, without changes: seq, receipt sent for it: delivered, read |
//! | Conversations | conversation 16, 6                      | end of the key log: last, created; hash 32 of the last key event |
//! | Conversations | conversation 16, 7                      | cell 2 in which it is at home; only where that does not follow from a name |
//! | Conversations | conversation 16, 8, user                | [`crate::home::Home`] of a member who has moved |
//! | Conversations | conversation 16, 11                     | [`crate::lost_seqs::LostSeqs`]; only after the restore of a cell |
//! | Conversations | conversation 16, 12                     | [`crate::uploads::Uploads`]; only while it has files |
//! | Files         | conversation 16, file 16, created-at 8  | [`FileRow`] |
//! | KeyEvents     | conversation 16, 0, key event 8         | kind 1, author's name, seq, at, length, hash 32, length of the head, head |
//! | KeyEvents     | conversation 16, 1, key event 8, hash 32, index 2 | a piece of the bytes behind the head, [`KEY_EVENT_PIECE_BYTES`] but for the last |
//! | Pending       | 1, destination vnode 2, position 8      | [`crate::Forward`] |
//! | Pending       | 2, group 16                             | 1: authors of the group are to receive receipts |
//! | Pending       | 3, user, 0, source vnode 2, position 8  | [`crate::Forward`] that is parked, because rows of the user cannot be read |
//! | Pending       | 4, user                                 | 1: parked forwards of the user were dropped |
//! | Pending       | 5, user                                 | 1: receipts for acknowledged entries of the user are to be sent |
//! | Pending       | 6, user                                 | [`MoveWork`] |
//! | Pending       | 7, [`PurgeRow`]                         | 1 |
//! | ConversationLists | user, 0, conversation 16, 0         | [`ConversationListRow`] |
//! | ConversationLists | user, 0, conversation 16, 1         | [`crate::UserConversation`]; none before the user writes, reads or sets a flag |
//!
//! All rows that a login needs of a user are in one range of keys, so one scan loads them.
//!
//! An author is the side (1) of a direct conversation, 0 or 1, or 2 and a name. Keys of message ids
//! begin with a time, so a new id is outside of the key range of every older run. An empty value in the table Pending
//! means that the work is done ([`PendingWork`]).

mod conversation;
mod files;
mod homes;
mod inbox;
mod key_log;
mod pending;
mod purge;
mod user;

pub use conversation::*;
pub use files::*;
pub use homes::*;
pub use inbox::*;
pub use key_log::*;
pub use pending::*;
pub use purge::*;
pub use user::*;

use bytes::Bytes;

fn build(capacity: usize, write: impl FnOnce(&mut Vec<u8>)) -> Bytes {
    let mut bytes = Vec::with_capacity(capacity);
    write(&mut bytes);
    Bytes::from(bytes)
}

//! Numbers that identify the kind of each event in a stored chunk. A number never changes its meaning.

pub(super) const DIRECT_MESSAGE: u8 = 1;
pub(super) const ENTRY: u8 = 2;
pub(super) const FORWARD: u8 = 3;
pub(super) const STREAM: u8 = 4;
pub(super) const DEVICES: u8 = 5;
pub(super) const REVOKED_DEVICES: u8 = 6;
pub(super) const GROUP_MESSAGE: u8 = 7;
pub(super) const GROUP: u8 = 8;
pub(super) const MEMBER: u8 = 9;
pub(super) const GROUP_ENTRIES: u8 = 10;
pub(super) const USER_CONVERSATION: u8 = 11;
pub(super) const DIRECT_MEMBERS: u8 = 12;
pub(super) const SETTINGS: u8 = 13;
pub(super) const LAST_SENT: u8 = 14;
pub(super) const FORWARD_APPLIED: u8 = 15;
pub(super) const PARKED: u8 = 16;
pub(super) const UNPARKED: u8 = 17;
pub(super) const SKIPPED: u8 = 18;
pub(super) const CURSORS: u8 = 19;
pub(super) const ACCOUNT: u8 = 20;
pub(super) const LISTED: u8 = 21;
pub(super) const AUDITED: u8 = 22;
pub(super) const SETTING: u8 = 23;
pub(super) const KEY_EVENT: u8 = 24;
pub(super) const KEY_EVENT_PIECE: u8 = 25;
pub(super) const USER_KEYS: u8 = 26;
pub(super) const KEY_ROW: u8 = 27;
pub(super) const CONVERSATION_HOME: u8 = 28;
pub(super) const MIRRORED: u8 = 29;
pub(super) const REFUSED: u8 = 30;
// The events of the following kinds refer to the last message of the chunk.
pub(super) const ENTRY_OF_MESSAGE: u8 = 32;
pub(super) const GROUP_ENTRIES_OF_MESSAGE: u8 = 33;
pub(super) const CONVERSATION_OF_AUTHOR: u8 = 34;
pub(super) const FORWARD_OF_BODY: u8 = 35;
// Events of moves between cells.
pub(super) const MEMBER_HOME: u8 = 36;
pub(super) const USER_HOME: u8 = 37;
pub(super) const USER_ROWS: u8 = 38;
// The removal of messages.
pub(super) const PURGE: u8 = 39;
// The record of what other cells have sent.
pub(super) const SEEN: u8 = 47;
// The event of files.
pub(super) const FILE: u8 = 48;
// The rights of new identities.
pub(super) const FLOORS: u8 = 49;

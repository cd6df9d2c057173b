//! Opcodes: the first byte of a frame, which tells its kind. Clients send those below 0x80, servers the others. An
//! opcode never gets another meaning.

pub const CLIENT_HELLO: u8 = 0x01;
pub const AUTHENTICATE: u8 = 0x02;
pub const SYNC: u8 = 0x03;
pub const ACKNOWLEDGE: u8 = 0x04;
pub const SEND_MESSAGE: u8 = 0x05;
pub const READ_HISTORY: u8 = 0x06;
pub const LIST_CONVERSATIONS: u8 = 0x07;
pub const PING: u8 = 0x08;
pub const LIST_DEVICES: u8 = 0x09;
pub const RENAME_DEVICE: u8 = 0x0a;
pub const REVOKE_DEVICE: u8 = 0x0b;
pub const CREATE_GROUP: u8 = 0x0c;
pub const CHANGE_GROUP: u8 = 0x0d;
pub const READ_GROUP: u8 = 0x0e;
pub const READ_ROSTER: u8 = 0x0f;
pub const MARK_READ: u8 = 0x10;
pub const READ_RECEIPTS: u8 = 0x11;
pub const SET_FLAGS: u8 = 0x12;
pub const BLOCK_USER: u8 = 0x13;
pub const READ_SETTINGS: u8 = 0x14;
pub const CHANGE_SETTINGS: u8 = 0x15;
pub const WATCH: u8 = 0x16;
pub const READ_PRESENCE: u8 = 0x17;
pub const TYPING: u8 = 0x18;
pub const PUT_KEY_EVENT: u8 = 0x19;
pub const PUT_KEY_EVENT_PART: u8 = 0x1a;
pub const READ_KEY_EVENT: u8 = 0x1b;
pub const APPEND_DEVICE_LIST: u8 = 0x1c;
pub const READ_DEVICE_LIST: u8 = 0x1d;
pub const PUT_PREKEYS: u8 = 0x1e;
pub const CLAIM_PREKEYS: u8 = 0x1f;
/// Opcode of a frame in which a client sends several messages. Exists from protocol version 2 on.
pub const SEND_BATCH: u8 = 0x20;
pub const PUT_KEY_BACKUP: u8 = 0x21;
pub const READ_KEY_BACKUP: u8 = 0x22;
pub const READ_KEY_LOG: u8 = 0x25;
pub const PUT_SHARED_VALUE: u8 = 0x26;
pub const READ_SHARED_VALUES: u8 = 0x27;
pub const CREATE_FILE: u8 = 0x30;
pub const OPEN_FILE: u8 = 0x31;
pub const CHANGE_HOOK: u8 = 0x32;
pub const LIST_HOOKS: u8 = 0x33;
pub const LIST_BLOCKED: u8 = 0x34;
pub const READ_QUIET_HOURS: u8 = 0x35;
pub const CHANGE_QUIET_HOURS: u8 = 0x36;
pub const LIST_ASKERS: u8 = 0x37;
pub const READ_PINS: u8 = 0x38;

pub const SERVER_HELLO: u8 = 0x81;
pub const READY: u8 = 0x82;
pub const REFUSED: u8 = 0x83;
pub const SENT: u8 = 0x84;
pub const DELIVERY: u8 = 0x85;
pub const OWN_SENT: u8 = 0x86;
pub const GAP: u8 = 0x87;
pub const PAGE_END: u8 = 0x88;
pub const SYNC_NEEDED: u8 = 0x89;
pub const HISTORY_ENTRY: u8 = 0x8a;
pub const HISTORY_END: u8 = 0x8b;
pub const CONVERSATIONS: u8 = 0x8c;
pub const PONG: u8 = 0x8d;
pub const DRAIN: u8 = 0x8e;
pub const CLOSED: u8 = 0x8f;
pub const DEVICES: u8 = 0x90;
pub const DONE: u8 = 0x91;
pub const GROUP_DELIVERY: u8 = 0x92;
pub const RECEIPT: u8 = 0x93;
pub const GROUP_RECEIPT: u8 = 0x94;
pub const CONVERSATION_STATE: u8 = 0x95;
pub const SETTINGS_ENTRY: u8 = 0x96;
pub const GROUP: u8 = 0x97;
pub const ROSTER: u8 = 0x98;
pub const RECEIPTS: u8 = 0x99;
pub const SETTINGS: u8 = 0x9a;
pub const PRESENCES: u8 = 0x9b;
pub const PRESENCE: u8 = 0x9c;
pub const TYPING_NOTICE: u8 = 0x9d;
pub const ACCEPTED: u8 = 0x9e;
pub const QUEUED: u8 = 0x9f;
/// Opcode of a frame in which the server sends several inbox entries and Sent answers. Exists from protocol version
/// 2 on.
pub const BATCH: u8 = 0xa0;
/// Opcode of a frame in which the server sends several messages of a page of history. Exists from protocol version
/// 2 on.
pub const HISTORY_BATCH: u8 = 0xa1;
pub const KEY_EVENT_BYTES: u8 = 0xa2;
pub const DEVICE_LIST: u8 = 0xa3;
pub const PREKEYS: u8 = 0xa4;
pub const KEY_BACKUP: u8 = 0xa5;
pub const KEY_LOG: u8 = 0xa8;
pub const PREKEY_COUNT: u8 = 0xa9;
pub const SHARED_VALUES: u8 = 0xaa;
pub const LOAD: u8 = 0xab;
pub const KEY_NOTICE: u8 = 0xb1;
pub const QUEUED_SENT: u8 = 0xb3;
pub const QUEUED_REFUSED: u8 = 0xb4;
pub const FILE_TICKET: u8 = 0xc0;
pub const HOOKS: u8 = 0xc1;
pub const QUIET_HOURS: u8 = 0xc2;
pub const PINS: u8 = 0xc3;
/// Opcodes for kinds of entries that later versions may add. Such frames begin with the entry's offset, so that
/// older clients can count and acknowledge entries that they do not understand.
pub const LATER_ENTRIES: std::ops::RangeInclusive<u8> = 0xb0..=0xbf;

/// Returns `true` if `opcode` is that of a known frame from server to client.
#[must_use]
pub const fn is_of_server(opcode: u8) -> bool {
    matches!(opcode, SERVER_HELLO..=KEY_BACKUP | KEY_LOG..=LOAD | KEY_NOTICE | QUEUED_SENT | QUEUED_REFUSED | FILE_TICKET..=PINS)
}

/// Returns `false` if `opcode` is that of a batch frame and the protocol `version` is below 2, which introduced
/// them. Returns `true` otherwise, also for unknown opcodes.
#[must_use]
pub const fn is_in_version(opcode: u8, version: u8) -> bool {
    version >= 2 || !matches!(opcode, SEND_BATCH | BATCH | HISTORY_BATCH)
}

//! Limits of a client's keys of conversations.

/// Milliseconds for which an inbox entry or a page of history waits for keys. Its messages then pass undecrypted.
pub const KEY_WAIT_MS_MAX: u64 = 10_000;
/// Maximum number of inbox entries that wait in memory. An honest server sends a quarter of it without acknowledgement.
pub const HELD_ENTRIES_MAX: usize = 4 * super::PUSH_WINDOW_ENTRIES_MAX;
/// Maximum number of bytes of the bodies of those entries.
pub const HELD_BYTES_MAX: usize = 64 * super::PUSH_WINDOW_BYTES_MAX;
/// Maximum number of sender keys that are derived for messages in one turn, because authors choose the generations.
pub const DERIVATIONS_PER_TURN_MAX: u32 = 4 * super::GENERATIONS_MAX;
/// Maximum number of senders whose keys stay in memory while messages are decrypted with root keys. Each takes up to 6 KB.
pub const DERIVED_RATCHETS_MAX: usize = 1_024;

/// Maximum number of key epochs of a conversation whose sender keys a device keeps for its inbox.
pub const KEPT_EPOCHS_MAX: usize = 16;
/// Milliseconds for which a device keeps the sender keys of a key epoch that has ended (7 days).
pub const EPOCH_KEPT_MS: u64 = 7 * 24 * 3_600_000;
/// Number of the newest messages of a key epoch at which a transcript mark can be compared.
pub const TRANSCRIPT_MARKS_MAX: usize = 32;
/// Milliseconds after a gap in the inbox within which a key epoch counts as begun before it, because regions' clocks differ.
pub const GAP_MARGIN_MS: u64 = 10_000;
/// Maximum number of committed messages of this device in one conversation whose hashes wait for their inbox entries.
pub const OWN_HASHES_MAX: usize = 1_024;
/// Milliseconds by which the time in a device list may be ahead of the time of a key event.
pub const KEY_CLOCK_SLACK_MS: u64 = 3_600_000;
/// Milliseconds for which a writer waits for its inbox to show a reader as a member, before it asks its user.
pub const UNCONFIRMED_WAIT_MS: u64 = 2_000;
/// Number of earlier key events that a device reads at once. A page of history usually needs several in a row.
pub const EARLIER_KEY_EVENTS_PAGE: u16 = 8;
/// Maximum number of earlier key events of a conversation that stay in memory.
pub const EARLIER_KEY_EVENTS_MAX: usize = 64;

/// Maximum number of undecrypted messages of a conversation that a device tries again. It forgets the oldest.
pub const UNDECRYPTED_MAX: usize = 4_096;
/// Maximum number of bytes of their bodies.
pub const UNDECRYPTED_BYTES_MAX: usize = 4 * 1_024 * 1_024;
/// Maximum number of root keys in a request of a device and in an answer. Both fit the head of a key event.
pub const WANTED_ROOT_KEYS_MAX: usize = 32;
/// Maximum number of key events for whose root keys a device has asked without an answer, in one conversation.
pub const ASKED_ROOT_KEYS_MAX: usize = 256;
/// Maximum number of a conversation's root keys whose hashes a device keeps, with 16 bytes each. It shares no older ones with
/// other users.
pub const KNOWN_ROOT_KEYS_MAX: usize = 16_384;
/// Maximum number of changes of its users' identities and floors that a device keeps of a conversation. It forgets those of
/// former members first, and then ignores the oldest edits of the user who has most.
pub const FLOOR_TERMS_MAX: usize = 10_000;
/// Maximum number of key events with history boxes after an agreement. Older root keys come by request.
pub const HISTORY_BOXES_MAX: usize = 8;
/// Maximum number of open requests of other devices that a device remembers in one conversation.
pub const OPEN_KEY_REQUESTS_MAX: usize = 64;
/// Milliseconds after which a device first repeats its search for missing root keys. Each later pause is four times as long.
pub const ROOT_KEY_REPEAT_MS: u64 = 10_000;
/// Maximum number of these repetitions. The last one comes after about four hours.
pub const ROOT_KEY_REPEATS_MAX: u32 = 6;
/// Maximum number of users of a conversation in which a device without MLS state creates an MLS group without asking first.
pub const SMALL_CONVERSATION_USERS_MAX: usize = 16;
/// Milliseconds for which a device in a larger conversation waits for its Welcome.
pub const WELCOME_WAIT_MS: u64 = 20_000;

/// Maximum pause in milliseconds between two reads of keys for which a message waits.
pub const SEND_POLL_MS_MAX: u64 = 15_000;
/// Number of key events that a device puts into one conversation in a row before it pauses between them.
pub const KEY_EVENTS_WITHOUT_PAUSE: u32 = 8;
/// Maximum number of conversations in which a device announces a change of its device list at one time.
pub const ANNOUNCEMENTS_MAX: usize = 4;

/// Periods of regular re-keys: up to this number of devices, after so many milliseconds or own messages.
pub const RE_KEY_PERIODS: [(usize, u64, u32); 3] = [
    (32, 24 * 3_600_000, 100),
    (256, 7 * 24 * 3_600_000, u32::MAX),
    (usize::MAX, 30 * 24 * 3_600_000, u32::MAX),
];
/// Least age in milliseconds at which a key epoch gets a regular re-key if every member has a box.
pub const BOXED_RE_KEY_MS: u64 = 7 * 24 * 3_600_000;

/// Maximum number of users who have asked to join, and whom one key event admits.
pub const ASKERS_PER_RE_KEY_MAX: usize = 32;
/// Pages that a client reads for one list of the open groups.
pub const OPEN_GROUP_PAGES_MAX: usize = 1_000;
/// Time for which a device waits before it lets in those who have asked to join, so that one key event serves several.
pub const ASKERS_GATHER_MS: u64 = 300;
/// Time between the turns of the devices that could let somebody in. Each turn has twice as many devices as the one before.
pub const ADMISSION_TURN_MS: u64 = 1_000;
/// Time for which a device leaves an admission to another one that has just made a key event.
pub const ADMISSION_YIELD_MS: u64 = 5_000;
/// Number of times that a device repeats the opening of a group because another key event has come first.
pub const OPENING_REPEATS_MAX: u32 = 8;
/// Number of times that a device repeats a change of a group's policy that the server has confirmed, but does not show.
pub const POLICY_REPEATS_MAX: u32 = 8;
/// Time for which a user who has just been let in waits for the key event with the history, instead of asking for keys.
pub const ENTRY_WAIT_MS: u64 = 30_000;
/// Maximum number of users who get history boxes in one key event. Their boxes have at most 800 KB.
pub const HISTORY_RECIPIENTS_MAX: usize = 128;

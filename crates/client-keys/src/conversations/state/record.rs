//! The small stored values of a conversation.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_e2ee::{KeysRequested, ListMark, Member};
use iris_types::{KeyEventNumber, Seq, Timestamp, UserId};

/// The values that are stored together whenever one of them changes.
#[derive(Debug, Default)]
pub(crate) struct Record {
    /// The last key event that the device has followed, and its fingerprint, or zeros if it begins behind that one.
    /// `None` until it knows where to begin.
    pub(crate) followed: Option<(KeyEventNumber, [u8; 32])>,
    /// `seq` of the last message before that key event.
    pub(crate) followed_after: Seq,
    /// `true` if the key log may have more.
    pub(crate) is_behind: bool,
    /// A flag that only version 0.2 has used. It keeps its place in the stored layout.
    pub(crate) reserved: bool,
    /// The key event that began the current key epoch, 0 if there is none.
    pub(crate) epoch: KeyEventNumber,
    /// The `seq` after which plain text is not shown.
    pub(crate) encrypted_after: Option<Seq>,
    pub(crate) allows_plain_text: bool,
    /// `seq` of the change that invited or added this user, if it was the first message of the conversation in the inbox.
    pub(crate) entered: Option<Seq>,
    /// `seq` of the last encrypted message that has passed the inbox.
    pub(crate) seen: Seq,
    /// `seq` of the last message that has passed the inbox before its key epoch was known.
    pub(crate) unplaced: Seq,
    /// The greatest key event that a decrypted message of the inbox has named.
    pub(crate) named: KeyEventNumber,
    /// The newest messages that have passed the inbox without sender keys: the named key event, and the beginning of the hash.
    pub(crate) outside: VecDeque<(KeyEventNumber, [u8; 8])>,
    /// The greatest known key event that an own or a decrypted message of the inbox has named: see `log_check.rs`.
    pub(crate) witnessed: KeyEventNumber,
    /// The greatest key event that a message of the inbox has named and that the device lacks, with its `seq` and author.
    pub(crate) ahead: Option<((KeyEventNumber, Seq), UserId)>,
    /// Time of this device's last change of its own keys in the MLS group.
    pub(crate) re_keyed_at: Timestamp,
    /// Number of its messages since.
    pub(crate) sent_since_re_key: u32,
    pub(crate) must_re_key: bool,
    /// Admitted users who get no keys: see `departures.rs`.
    pub(crate) departed: BTreeSet<UserId>,
    /// Users whom this user invites or adds, with the `seq` of the change once it is known.
    pub(crate) admitting: BTreeMap<UserId, Option<Seq>>,
    /// Those of them whom this device has admitted, with no key event of another device since. It withdraws no other
    /// admission, because an invitation that relies on it may be on its way.
    pub(crate) signed: BTreeSet<UserId>,
    /// Users whom this user has just removed. Their unread key events may be from before that.
    pub(crate) removed: BTreeSet<UserId>,
    /// Founders whom this user has removed before the key log was read. Its first admissions may still have them.
    pub(crate) removed_founders: BTreeSet<UserId>,
    /// This user's choice about open history, until it is signed.
    pub(crate) opens_history: Option<bool>,
    /// Users who have signed admissions with an identity that this user has yet to accept.
    pub(crate) doubted: BTreeSet<UserId>,
    /// The own device list as the last request of an own device has stated it.
    pub(crate) announced: Option<ListMark>,
    pub(crate) requests: BTreeMap<KeyEventNumber, OpenRequest>,
    /// The key events for whose root keys this device has asked.
    pub(crate) asked_roots: BTreeSet<KeyEventNumber>,
    /// Number of times that it has asked for them again.
    pub(crate) repeats: u32,
    /// The key epoch in which the inbox has shown that this device needs a Welcome.
    pub(crate) welcome_needed_in: KeyEventNumber,
    /// The key epoch in which it has asked for one.
    pub(crate) welcome_asked_in: KeyEventNumber,
    /// Device lists that are newer than the admissions state, and that were known before the next key event was written.
    pub(crate) newer_lists: BTreeMap<UserId, ListMark>,
}

/// A request of another device that this one has yet to consider.
#[derive(Debug)]
pub(crate) struct OpenRequest {
    pub(crate) device: Member,
    /// The wishes that are left for this device.
    pub(crate) wishes: KeysRequested,
    /// The key epochs that others have shared.
    pub(crate) shared: BTreeSet<KeyEventNumber>,
}

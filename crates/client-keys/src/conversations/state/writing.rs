//! The progress of this device's next key event, from its plan until it is read from the key log.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_e2ee::{KeyEventHash, Member, Pending, Prekey, RootKey, SecretBytes};
use iris_types::keys::{KeyEvent, KeyEventKind};
use iris_types::{KeyEventNumber, Monotonic, Refusal, Timestamp, UserId};

use super::resets::Identity;
use crate::EncryptionFailure;
use crate::conversations::fields::{decode, encode, put};
use crate::users::Moment;

/// The facts that were gathered for the next key event.
#[derive(Debug, Default)]
pub(crate) struct Planning {
    /// The version of the device lists with which nothing had to change. `None` if that is to be checked.
    pub(crate) ready: Option<u64>,
    /// Time until which every member's key is known to have a box in the current key epoch.
    pub(crate) boxes_fit_until: Timestamp,
    /// Root keys for the first boxes of the next key event. `None` for one that the key backup lacks.
    pub(crate) earlier_roots: BTreeMap<KeyEventNumber, Option<RootKey>>,
    /// Time at which the device began to prepare. The lists of users who enter the MLS group are read after it.
    pub(crate) since: Option<Moment>,
    /// The users whom a key event of this device has made members, each with the time after which their list is read once more.
    pub(crate) entered: BTreeMap<UserId, Moment>,
    /// Time after which the other user's device list is read for a conversation that has just been listed.
    pub(crate) listed_at: Option<Moment>,
    /// `true` while messages wait for the acceptance of a new identity that was not announced.
    pub(crate) awaits_acceptance: bool,
    /// `true` if a regular re-key is due.
    pub(crate) is_regular: bool,
    /// Claimed prekeys by device and by the wish for a one-time prekey. `None` for a device that is left out.
    pub(crate) prekeys: BTreeMap<(Member, bool), Option<Prekey>>,
    /// Users who have been admitted ever since a key event of this device, so that no other device withdraws them.
    pub(crate) secured: BTreeSet<UserId>,
    /// Time at which a device that has asked for a Welcome creates an MLS group.
    pub(crate) create_at: Option<Monotonic>,
    /// The key event that a refused message has named.
    pub(crate) refused: Option<KeyEventNumber>,
    /// Number of times in a row that reading keys again has not helped.
    pub(crate) polls: u32,
    /// Time at which the keys are read again.
    pub(crate) poll_at: Option<Monotonic>,
}

/// The progress of an agreement of this device's user. It is not stored, because the person can repeat it.
#[derive(Debug)]
pub(crate) struct Agreement {
    pub(crate) user: UserId,
    pub(crate) identity: Identity,
    /// The users who have inherited the floor, as far as they get history boxes.
    pub(crate) heirs: Vec<UserId>,
    /// The key epoch of the floor that is lowered.
    pub(crate) below: Option<KeyEventNumber>,
    /// The root keys from below it that were found so far.
    pub(crate) found: BTreeMap<KeyEventNumber, RootKey>,
    pub(crate) is_gathered: bool,
    /// The granted root keys that no box has had yet, the newest first, and how many of them the next key event has.
    pub(crate) roots: Vec<RootKey>,
    pub(crate) planned: usize,
    pub(crate) failure: Option<EncryptionFailure>,
}

impl Agreement {
    pub(crate) const fn new(user: UserId, identity: Identity) -> Self {
        Self {
            user,
            identity,
            heirs: Vec::new(),
            below: None,
            found: BTreeMap::new(),
            is_gathered: false,
            roots: Vec::new(),
            planned: 0,
            failure: None,
        }
    }
}

/// State of a conversation about users whose clients do not encrypt. It is not stored.
#[derive(Debug, Default)]
pub(crate) struct OldClients {
    /// The users whom the last notice has named.
    pub(crate) reported: Vec<UserId>,
    /// `true` if the user or the server has forbidden plain text, so that encryption begins without these users.
    pub(crate) are_left_out: bool,
    /// `true` if a group's first MLS group waits for a message or a query, because it would shut these users out.
    pub(crate) is_put_off: bool,
}

/// A key event that is to follow the last one that the device has applied. It is dropped with the next, whoever wrote it.
#[derive(Debug)]
pub(crate) struct OwnKeyEvent {
    pub(crate) kind: KeyEventKind,
    pub(crate) bytes: Bytes,
    pub(crate) hash: [u8; 32],
    pub(crate) notify: Vec<UserId>,
    /// The secrets of a `CREATED` or `REKEYED`. Only these kinds are stored, because the others can be made again.
    pub(crate) pending: Option<Pending>,
    /// `true` if the key event replaces this device's keys in the MLS group.
    pub(crate) renews: bool,
    /// `true` if the server was restored after the key event was made.
    pub(crate) is_outdated: bool,
    /// The server's generation when the key event was made. It shows a restore that the inbox does not.
    pub(crate) generation: Option<u16>,
    pub(crate) progress: Progress,
}

#[derive(Debug)]
pub(crate) enum Progress {
    Unsent,
    /// The next attempt begins at this time.
    Paused(Monotonic),
    /// The parts whose answers are missing.
    Parts(BTreeSet<u16>),
    Sent,
    /// Only the key log shows if the key event is there, because a refusal can be that of a repeated request.
    Answered(Result<(), Refusal>),
}

impl OwnKeyEvent {
    pub(crate) fn new(kind: KeyEventKind, bytes: Bytes, notify: Vec<UserId>) -> Self {
        let hash = KeyEventHash::of(&bytes).0;
        Self {
            kind,
            bytes,
            hash,
            notify,
            pending: None,
            renews: false,
            is_outdated: false,
            generation: None,
            progress: Progress::Unsent,
        }
    }

    pub(crate) fn from_stored(stored: &[u8]) -> Option<Self> {
        // Version 0.3 has stored neither the flag nor the generation.
        let (fields, (is_outdated, generation)) =
            decode(stored).or_else(|| Some((decode(stored)?, (false, None))))?;
        let ((([kind], renews), bytes), pending) = fields;
        let own = Self::new(KeyEventKind(kind), bytes, Vec::new());
        Some(Self { pending: Some(pending), renews, is_outdated, generation, ..own })
    }

    /// Returns `None` for a key event that can be made again.
    pub(crate) fn to_stored(&self) -> Option<SecretBytes> {
        let pending = self.pending.as_ref()?;
        Some(encode(|writer| {
            let writer = put(put(writer.u8(self.kind.0), &self.renews), &self.bytes);
            put(put(put(writer, pending), &self.is_outdated), &self.generation);
        }))
    }

    /// Returns `true` if `event` of the key log is this one.
    pub(crate) fn is(&self, event: &KeyEvent) -> bool {
        self.hash == event.hash
    }
}

//! The key epochs of a group that have messages, and the root keys that this device is passing on from them.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::RootKey;
use iris_types::keys::{KeyEvent, KeyEventKind};
use iris_types::limits::{BOX_EARLIER_ROOT_KEYS_MAX, HISTORY_BOXES_MAX};
use iris_types::{KeyEventNumber, Seq, UserId};

use super::reading::Walk;

/// An index of the key epochs that may have messages. Joining makes key epochs without any, which would crowd the others out of
/// the history boxes. The index rests on the server's word, so it decides only which root keys are looked for.
#[derive(Debug, Default)]
pub(crate) struct Past {
    /// The last key event that the index covers, and the `seq` of the last message before it.
    pub(crate) read_up_to: (KeyEventNumber, Seq),
    /// The key epoch of that key event.
    pub(crate) current: KeyEventNumber,
    /// The newest of these key epochs. Each has the beginning of its root key's hash once the key log has proved that key.
    pub(crate) epochs: BTreeMap<KeyEventNumber, Option<[u8; 8]>>,
    pub(crate) unstored: Unstored,
}

/// The work for the next key events. It holds root keys, so it ends with them.
#[derive(Debug, Default)]
pub(crate) struct Unstored {
    pub(crate) walk: Walk,
    /// The root keys that were looked for. `None` for one that this device lacks, or that the key log does not prove.
    pub(crate) found: BTreeMap<KeyEventNumber, Option<RootKey>>,
    pub(crate) handover: Option<Handover>,
    /// The members who have got the history since this user has asked to share it.
    pub(crate) served: BTreeSet<UserId>,
}

/// Root keys on their way to some members, in the history boxes of one or more key events.
#[derive(Debug)]
pub(crate) struct Handover {
    pub(crate) users: BTreeSet<UserId>,
    /// The root keys that no box has had yet, the newest first.
    pub(crate) roots: Vec<RootKey>,
    /// `true` once its first key event is in the key log.
    pub(crate) has_begun: bool,
}

impl Past {
    /// Takes the key event after [`Self::read_up_to`].
    pub(crate) fn take(&mut self, event: &KeyEvent, begins_epoch: bool) {
        // The change of a membership is a message, too, but not an encrypted one.
        let changes = u64::from(event.kind == KeyEventKind::MEMBERSHIP_CHANGED);
        let (_, seq_before) = self.read_up_to;
        if event.seq.0.saturating_sub(seq_before.0) > changes && self.current != KeyEventNumber::ZERO {
            self.epochs.entry(self.current).or_default();
        }
        if self.epochs.len() >= HISTORY_BOXES_MAX * BOX_EARLIER_ROOT_KEYS_MAX {
            self.epochs.pop_first();
        }
        if begins_epoch {
            self.current = event.number;
        }
        self.read_up_to = (event.number, event.seq);
    }

    /// Records that a key event of this device is in the key log.
    pub(crate) fn own_event_applied(&mut self) {
        let Unstored { handover, served, .. } = &mut self.unstored;
        if let Some(handover) = handover {
            handover.has_begun = true;
            handover.roots.drain(..handover.roots.len().min(BOX_EARLIER_ROOT_KEYS_MAX));
            served.extend(handover.users.iter().cloned());
        }
        handover.take_if(|handover| handover.roots.is_empty());
    }
}

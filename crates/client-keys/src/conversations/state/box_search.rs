//! The progress of the search for a box for this user.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;
use iris_e2ee::{EpochHeader, RootKey};
use iris_types::KeyEventNumber;
use iris_types::keys::KeyEvent;

/// Progress of the search for the key epoch of the messages that name one key event.
#[derive(Debug)]
pub(crate) enum Epoch {
    Before(KeyEventNumber),
    Unopened(KeyEvent),
    Opened { number: KeyEventNumber, header: EpochHeader, root: Option<RootKey> },
    Missing,
}

/// Progress of the search for first boxes.
#[derive(Debug, Default)]
pub(crate) struct Scan {
    /// The key events that were looked at are those after `from`, up to `after`.
    pub(crate) from: KeyEventNumber,
    pub(crate) after: KeyEventNumber,
    pub(crate) events: VecDeque<KeyEvent>,
    /// The bounds of an earlier scan, which this one skips when it gets there.
    pub(crate) ahead: Option<(KeyEventNumber, KeyEventNumber)>,
}

#[derive(Debug, Default)]
pub(crate) struct BoxSearch {
    pub(crate) epochs: BTreeMap<KeyEventNumber, Epoch>,
    pub(crate) scan: Option<Scan>,
    /// The earlier root keys of first boxes. None is proved yet.
    pub(crate) earlier: BTreeMap<KeyEventNumber, RootKey>,
    /// The ranges that have arrived for the key events that are being opened.
    pub(crate) ranges: BTreeMap<(KeyEventNumber, u32, u16), Bytes>,
}

//! The state of a group that is open, or is being opened.

use std::collections::BTreeSet;

use iris_e2ee::Admissions;
use iris_types::planted::{Bug, is_planted};
use iris_types::{EVERYBODY, KeyEventNumber, Monotonic, UserId, everybody};

use super::floors::KnownFloors;

/// The duties of this device in an open group.
#[derive(Debug, Default)]
pub(crate) struct Opening {
    /// This user's choice to open or close the group, until it is signed.
    pub(crate) wish: Option<bool>,
    /// Users who have asked to join, and of whom this device does not know yet that they have their keys.
    pub(crate) askers: BTreeSet<UserId>,
    /// `true` until the device has read the roster after another one has added or dropped the marker.
    pub(crate) must_read_roster: bool,
    /// `true` while this device's own user waits to be let in.
    pub(crate) is_asking: bool,
    pub(crate) unstored: Unstored,
}

#[derive(Debug, Default)]
pub(crate) struct Unstored {
    pub(crate) turn: AdmissionTurn,
    /// The last key event at which this device has left the admission to another one.
    pub(crate) yielded_at: KeyEventNumber,
    /// Askers whose addition is on its way to the server.
    pub(crate) adding: BTreeSet<UserId>,
    /// Askers whose addition the server has refused.
    pub(crate) refused: BTreeSet<UserId>,
    /// `true` if messages of the outbox wait until this user is let in.
    pub(crate) has_waiting_sends: bool,
    pub(crate) entry: Option<EntryWait>,
}

/// The place of this device among those that could let the askers in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum AdmissionTurn {
    #[default]
    NotPlanned,
    At(Monotonic),
    /// The device reads the key log, which shows if another one has begun.
    Looking,
    Mine,
}

/// The wait of a user who was just added for the key event with the history.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EntryWait {
    pub(crate) until: Monotonic,
    pub(crate) next_read: Monotonic,
}

impl Opening {
    /// Returns `true` if there is nothing to store.
    pub(crate) fn is_empty(&self) -> bool {
        self.wish.is_none() && !self.has_askers() && !self.is_asking
    }

    /// Returns `true` if somebody may be waiting for this device.
    pub(crate) fn has_askers(&self) -> bool {
        self.must_read_roster || !self.askers.is_empty()
    }
}

/// Returns `true` if a user is the *marker*: the name that stands for all colleagues.
pub(crate) fn is_marker(user: &UserId) -> bool {
    user.as_str() == EVERYBODY
}

/// Returns `true` if the admissions have the marker. A member who has its name from before it was reserved is none.
pub(crate) fn has_marker(admissions: &Admissions) -> bool {
    admissions.users.get(&everybody()).is_some_and(|terms| terms.since.is_none())
}

/// Returns the first key epoch that admissions open to all colleagues, `None` if they keep the group closed.
pub(crate) fn open_from(admissions: &Admissions, floors: &KnownFloors) -> Option<KeyEventNumber> {
    let has_floor =
        floors.of.epoch(&everybody()) != KeyEventNumber::ZERO && !is_planted(Bug::OpenedByNewIdentity);
    admissions.history_from.filter(|_| has_marker(admissions) && !has_floor)
}

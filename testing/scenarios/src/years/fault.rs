//! The ways in which a run fails.

use std::fmt;

/// A broken promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Fault {
    pub(super) kind: Kind,
    pub(super) detail: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    MessageLost,
    MessageTwice,
    FileLost,
    /// A removed message can be read.
    MessageReturned,
    /// The bytes of a removed message are still stored after a week.
    BytesStay,
    /// Somebody gets in whose access was withdrawn.
    AccessReturned,
    /// Somebody is refused whose access was not withdrawn.
    AccessLost,
    /// A restore has not kept the longer retention.
    WrongRetention,
    /// A pause or a mute is lost, has come back, or has ended at the wrong time.
    WrongQuietTime,
    /// A picture or a pin is lost, or a group is open or closed against its admin's last word.
    WrongOrganisation,
    /// A backup is missing, or a restore has chosen the wrong one.
    WrongBackup,
    /// The server starts without its data.
    StartsEmpty,
    /// The operator is not told of an accident.
    Unreported,
    /// A problem is listed that has no cause, or no longer has one.
    FalseAlarm,
    /// A command has failed that should work, or a process is stuck.
    StepFailed,
}

impl Kind {
    pub(super) fn because(self, detail: impl Into<String>) -> Fault {
        Fault { kind: self, detail: detail.into() }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}: {}", self.kind, self.detail)
    }
}

impl std::error::Error for Fault {}

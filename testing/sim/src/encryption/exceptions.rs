//! The cases in which a check accepts less than its property, because the manual says so. A campaign counts each.

use std::collections::BTreeMap;
use std::fmt;

/// A case that a check accepts. It concerns one message or device, never a whole world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Exception {
    NotAdmitted,
    NotPromised,
    RepeatedAfterTheft,
    MarkedBlindly,
    EpochLeft,
    SecretLost,
    RepeatedLate,
    EditOfDeleted,
    AgreementOutdated,
    CutListAlarm,
    AdmissionAlarm,
    ChangeBelowFloor,
    DeletionWithoutRole,
    TargetGone,
    SentByCopy,
    TooOld,
}

impl Exception {
    /// Returns the case in words, and the place below `docs/` that names it.
    const fn describe(self) -> (&'static str, &'static str) {
        match self {
            Self::NotAdmitted => (
                "a member lacks a text, because a departure has crossed the admission or was lost in a restore",
                "reference/security.md#what-the-repair-of-a-restore-costs",
            ),
            Self::NotPromised => (
                "a member lacks a text that had no box for them, because no member has its root key any more",
                "reference/e2ee.md#gaps-in-these-rules",
            ),
            Self::RepeatedAfterTheft => (
                "a thief may read an earlier text, because it was encrypted anew after a restore",
                "reference/security.md#what-the-repair-of-a-restore-costs",
            ),
            Self::MarkedBlindly => (
                "a text is marked although its device was not the lost one, because the reader has lost its root key",
                "reference/security.md#what-the-repair-of-a-restore-costs",
            ),
            Self::EpochLeft => (
                "a device without a key backup lacks a text, because a restore has gone back to a key epoch that it had left",
                "reference/security.md#without-the-key-backup",
            ),
            Self::SecretLost => (
                "a user lacks a text, because the last device with the secret of its box was lost before it had passed that on",
                "reference/device-keys.md#after-accidents",
            ),
            Self::RepeatedLate => (
                "a lost message comes back behind a newer one, because its device had written before it noticed the restore",
                "operate/back-up.md#what-devices-repair",
            ),
            Self::EditOfDeleted => (
                "the server keeps an edit of a deleted message, because a changed client has sent it",
                "reference/content.md",
            ),
            Self::AgreementOutdated => (
                "an agreement fails, because its user has started over once more",
                "reference/e2ee.md#floors",
            ),
            Self::CutListAlarm => (
                "an alarm about a device list that a restore has cut, on a device with no other sign of the restore",
                "reference/device-keys.md#a-contacts-list-changes",
            ),
            Self::AdmissionAlarm => (
                "an alarm about a member who really lacks an admission",
                "reference/e2ee.md#gaps-in-these-rules",
            ),
            Self::ChangeBelowFloor => {
                ("a change is refused, because its target lies below a floor", "reference/e2ee.md#floors")
            }
            Self::DeletionWithoutRole => {
                ("a deletion is refused, because its writer is no admin any more", "reference/content.md")
            }
            Self::TargetGone => ("a change is refused, because its target is gone", "reference/content.md"),
            Self::SentByCopy => (
                "a message is refused, reported as lost or sent to new readers, because a copy of its outbox has sent it",
                "reference/device-keys.md#after-accidents",
            ),
            Self::TooOld => (
                "a message is given up, because it has waited for weeks",
                "operate/back-up.md#what-devices-repair",
            ),
        }
    }
}

/// The number of times that each exception was needed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exceptions(BTreeMap<Exception, u64>);

impl Exceptions {
    pub(super) fn count(&mut self, exception: Exception) {
        *self.0.entry(exception).or_default() += 1;
    }

    pub(super) fn add(&mut self, other: &Self) {
        for (exception, count) in &other.0 {
            *self.0.entry(*exception).or_default() += count;
        }
    }
}

/// Writes one line for each exception that was needed.
impl fmt::Display for Exceptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (exception, count) in &self.0 {
            let (case, place) = exception.describe();
            writeln!(f, "exception, {count} times: {case} ({place})")?;
        }
        Ok(())
    }
}

//! The record of all messages, kept outside the server. It knows the true time, and says what each reader has to find.

use std::collections::BTreeSet;

use super::allowance::Allowance;
use super::clock::{DAY_S, HOUR_S};
use super::organisation::Organised;
use super::plan::{Draft, Person};

/// Running time within which the bytes of a removed message have to leave.
const PURGE_S: i64 = 7 * DAY_S;
/// Running time within which the owner has to delete the files that a copy's restore has put back.
const SWEEP_S: i64 = 2 * DAY_S;
/// Age up to which a device repeats a message that a restore has lost.
const REPEAT_S: i64 = 7 * DAY_S;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    MustExist,
    MustBeGone,
    Either(Allowance),
}

/// The place from which a message is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    /// The server, which is all that a new device has.
    Server,
    /// A device that has had the message since it was sent.
    OldDevice,
}

/// The state that a backup is sure to have.
#[derive(Clone, Debug)]
pub(super) struct Contents {
    /// Numbers of the messages.
    messages: BTreeSet<usize>,
    retention_days: Option<u32>,
    quiet_until_ms: i64,
    organised: Organised,
}

#[derive(Debug, Default)]
pub(super) struct Ledger {
    /// Seconds that the test has let pass.
    pub(super) now_s: i64,
    retention_days: Option<u32>,
    /// Seconds for which the server has run with that retention.
    retention_for_s: i64,
    /// The server's time at which Alice's pause and mute end, 0 if she has set none.
    pub(super) quiet_until_ms: i64,
    pub(super) organised: Organised,
    /// Numbers of the changes of the pictures and of the closings of the group. No restore takes these back.
    pub(super) picture_changes: u8,
    pub(super) closings: u32,
    pub(super) messages: Vec<Message>,
}

/// An acknowledged message.
#[derive(Debug, Default)]
pub(super) struct Message {
    /// Position in [`Ledger::messages`].
    pub(super) number: usize,
    pub(super) draft: Draft,
    pub(super) id: String,
    /// Names of the parts of its file in the file store.
    pub(super) parts: Vec<String>,
    pub(super) is_deleted: bool,
    /// Seconds for which the present data have been served since an administrator has removed its file.
    pub(super) file_removed_for_s: Option<i64>,
    sent_s: i64,
    /// Time of its last repetition after a restore, or else `sent_s`.
    repeated_s: i64,
    /// The shorter one of the timer and the retention with which it was sent.
    lifetime_s: Option<i64>,
    /// Reason for which the server may lack it since a restore.
    loss: Option<Allowance>,
    /// `true` if a retention has ever covered it after its first hour.
    was_covered: bool,
    /// Seconds for which the present data have been served since its removal.
    removed_for_s: i64,
    is_purged: bool,
}

impl Message {
    /// Returns `true` if the server has had the time to erase its bytes.
    pub(super) const fn must_be_erased(&self) -> bool {
        self.removed_for_s >= PURGE_S
    }

    pub(super) fn file_must_be_erased(&self) -> bool {
        self.must_be_erased() || self.file_removed_for_s >= Some(PURGE_S)
    }
}

/// Returns the text of the message `number`.
pub(super) fn text_of(number: usize) -> String {
    format!("message {number}")
}

/// Returns the bytes of the file of the message `number`. They are letters, so that no client takes them for a picture.
pub(super) fn file_of(number: usize, length: usize) -> Vec<u8> {
    let mut random = fastrand::Rng::with_seed(number as u64);
    // A block of prime length makes all parts differ.
    let block: Vec<u8> = (0..4_099).map(|_| random.u8(b'a'..=b'z')).collect();
    let mut bytes = block.repeat(length.div_ceil(block.len()));
    bytes.truncate(length);
    bytes
}

impl Ledger {
    pub(super) fn add(&mut self, draft: Draft, id: String, parts: Vec<String>) {
        let timer_s = draft.timer_hours.map(|hours| i64::from(hours) * HOUR_S);
        self.messages.push(Message {
            number: self.messages.len(),
            draft,
            id,
            parts,
            sent_s: self.now_s,
            repeated_s: self.now_s,
            lifetime_s: timer_s.into_iter().chain(self.retention_s()).min(),
            ..Message::default()
        });
    }

    /// Lets time pass while the server runs. Unless it `is_healthy`, it owes no purge for that time.
    pub(super) fn run_for(&mut self, seconds: i64, is_healthy: bool) {
        let removed: Vec<bool> = self
            .messages
            .iter()
            .map(|message| self.verdict(message, Source::Server) == Verdict::MustBeGone)
            .collect();
        self.now_s += seconds;
        self.retention_for_s += seconds;
        let retention_s = self.retention_s().filter(|_| self.retention_for_s >= HOUR_S);
        for (message, was_removed) in self.messages.iter_mut().zip(removed) {
            message.was_covered |= retention_s.is_some_and(|limit| self.now_s - message.sent_s >= limit);
            if !was_removed {
                message.removed_for_s = 0;
            } else if is_healthy {
                message.removed_for_s += seconds;
            }
            if let Some(removed_s) = message.file_removed_for_s.as_mut().filter(|_| is_healthy) {
                *removed_s += seconds;
            }
            message.is_purged |= message.must_be_erased();
        }
    }

    /// Returns the contents of a backup that is made now.
    pub(super) fn contents(&self) -> Contents {
        let stored = self.messages.iter().filter(|message| message.loss.is_none());
        Contents {
            messages: stored.map(|message| message.number).collect(),
            retention_days: self.retention_days,
            quiet_until_ms: self.quiet_until_ms,
            organised: self.organised.clone(),
        }
    }

    /// Takes the server back to a backup. That undoes no removal, but may bring its bytes back for a while.
    /// Returns the retention that has to be in force: the longer one of the backup's and the present one.
    pub(super) fn restore(&mut self, contents: &Contents) -> Option<u32> {
        for message in &mut self.messages {
            message.removed_for_s = 0;
            message.file_removed_for_s = message.file_removed_for_s.and(Some(0));
            message.loss = if contents.messages.contains(&message.number) {
                None
            } else if message.draft.file_bytes.is_some() {
                Some(Allowance::UploadLost)
            } else {
                Some(Allowance::NotRepeatedYet)
            };
        }
        self.quiet_until_ms = contents.quiet_until_ms;
        self.organised.clone_from(&contents.organised);
        self.set_retention(self.retention_days.zip(contents.retention_days).map(|(now, then)| now.max(then)));
        self.retention_days
    }

    /// Records that the restore of a copy may have put removed files back into the shared store.
    pub(super) fn refill_store(&mut self) {
        for message in self.messages.iter_mut().filter(|message| !message.parts.is_empty()) {
            message.removed_for_s = message.removed_for_s.min(PURGE_S - SWEEP_S);
            message.file_removed_for_s =
                message.file_removed_for_s.map(|seconds| seconds.min(PURGE_S - SWEEP_S));
        }
    }

    pub(super) fn set_retention(&mut self, days: Option<u32>) {
        if std::mem::replace(&mut self.retention_days, days) != days {
            self.retention_for_s = 0;
        }
    }

    /// Records that the authors are connected, so that they repeat what a restore has lost.
    pub(super) fn repeat(&mut self) {
        let lost = self.messages.iter_mut().filter(|message| message.loss == Some(Allowance::NotRepeatedYet));
        for message in lost {
            message.loss = (self.now_s - message.sent_s >= REPEAT_S).then_some(Allowance::TooOldToRepeat);
            if self.now_s - message.repeated_s < REPEAT_S {
                message.repeated_s = self.now_s;
            }
        }
    }

    pub(super) fn verdict(&self, message: &Message, source: Source) -> Verdict {
        let has_passed =
            |limit_s: Option<i64>, since_s| limit_s.is_some_and(|limit| self.now_s - since_s >= limit);
        let unless_lost = message.loss.map_or(Verdict::MustExist, Verdict::Either);
        if message.is_deleted || has_passed(message.lifetime_s, message.sent_s) {
            Verdict::MustBeGone
        } else if source == Source::OldDevice {
            // A later retention does not reach devices.
            unless_lost
        } else if message.is_purged || has_passed(self.retention_s(), message.repeated_s) {
            Verdict::MustBeGone
        } else if has_passed(self.retention_s(), message.sent_s) {
            Verdict::Either(Allowance::NewTime)
        } else if message.was_covered {
            Verdict::Either(Allowance::MaybePurged)
        } else {
            unless_lost
        }
    }

    /// Returns the messages that the server has to have.
    pub(super) fn living(&self) -> impl Iterator<Item = &Message> {
        self.messages.iter().filter(|message| self.verdict(message, Source::Server) == Verdict::MustExist)
    }

    /// Returns the parts that the file store has to have.
    pub(super) fn living_parts(&self) -> impl Iterator<Item = &String> {
        self.living()
            .filter(|message| message.file_removed_for_s.is_none())
            .flat_map(|message| &message.parts)
    }

    /// Records that an administrator has removed all files of `author` that the server has.
    pub(super) fn remove_files_of(&mut self, author: Person) {
        for message in self
            .messages
            .iter_mut()
            .filter(|message| message.draft.author == author && message.loss.is_none())
        {
            message.file_removed_for_s.get_or_insert(0);
        }
    }

    fn retention_s(&self) -> Option<i64> {
        self.retention_days.map(|days| i64::from(days) * DAY_S)
    }
}

#[cfg(test)]
mod tests {
    use super::Verdict::{Either, MustBeGone, MustExist};
    use super::*;

    fn with(drafts: &[Draft]) -> Ledger {
        let mut ledger = Ledger::default();
        for draft in drafts {
            ledger.add(*draft, String::new(), Vec::new());
        }
        ledger
    }

    fn verdicts(ledger: &Ledger) -> Vec<Verdict> {
        ledger.messages.iter().map(|message| ledger.verdict(message, Source::Server)).collect()
    }

    #[test]
    fn restore_may_lose_only_later_files_and_old_texts_and_undoes_no_deletion() {
        let text = Draft::default();
        let mut ledger = with(&[text, text]);
        let backup = ledger.contents();
        ledger.add(text, String::new(), Vec::new());
        ledger.run_for(REPEAT_S, true);
        ledger.add(text, String::new(), Vec::new());
        ledger.add(Draft { file_bytes: Some(1), ..text }, String::new(), Vec::new());
        ledger.messages[1].is_deleted = true;
        ledger.restore(&backup);
        ledger.repeat();
        let expected = [
            MustExist,
            MustBeGone,
            Either(Allowance::TooOldToRepeat),
            MustExist,
            Either(Allowance::UploadLost),
        ];
        assert_eq!(verdicts(&ledger), expected);
    }

    #[test]
    fn lifted_retention_gives_back_all_at_once_and_nothing_after_a_week() {
        for (days, expected) in [(0, MustExist), (6, Either(Allowance::MaybePurged)), (7, MustBeGone)] {
            let mut ledger = with(&[Draft::default()]);
            ledger.run_for(30 * DAY_S, true);
            ledger.set_retention(Some(30));
            ledger.run_for(HOUR_S - 1, true);
            assert_eq!(verdicts(&ledger), [MustBeGone]);
            (0..days).for_each(|_| ledger.run_for(DAY_S, true));
            ledger.set_retention(None);
            assert_eq!(verdicts(&ledger), [expected]);
        }
    }

    #[test]
    fn bytes_are_due_after_a_healthy_week_from_the_end_of_a_timer() {
        let mut ledger = with(&[Draft { timer_hours: Some(24), ..Draft::default() }]);
        ledger.run_for(DAY_S, true);
        ledger.run_for(PURGE_S, false);
        ledger.run_for(PURGE_S - 1, true);
        assert!(!ledger.messages[0].must_be_erased());
        ledger.run_for(1, true);
        assert!(ledger.messages[0].must_be_erased());
    }
}

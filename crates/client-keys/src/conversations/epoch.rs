//! Maintains the key epochs whose sender keys a device keeps for its inbox.

use iris_e2ee::{NewEpoch, Transcript};
use iris_types::keys::KeyEvent;
use iris_types::limits::{EPOCH_KEPT_MS, KEPT_EPOCHS_MAX};
use iris_types::{KeyEventNumber, Seq};

use super::state::epoch::Epoch;
use super::state::{Conversation, Work};

impl Conversation {
    /// Ends the current key epoch with `event`. `next` is `None` if this device is outside the new one.
    pub(super) fn begin_epoch(&mut self, w: &mut Work<'_>, event: &KeyEvent, next: Option<NewEpoch>) {
        // The inbox has passed a message of the new key epoch as one of an earlier.
        let has_missed = self.record.unplaced.max(self.record.seen) > event.seq;
        if let Some(epoch) = self.epochs.get_mut(&self.record.epoch) {
            epoch.end = Some((event.number, (event.seq, event.at)));
            self.unsaved.epochs.insert(self.record.epoch);
        }
        self.change().epoch = event.number;
        self.unsaved.group |= self.group.take().is_some() || next.is_some();
        self.planning.is_regular &= next.is_some();
        if let Some(NewEpoch { group, keys, root }) = next {
            let root = root.vouched(self.vouches(w));
            w.users.back_up(&root, &mut w.cx);
            // After a restore the device enters its key epochs again, but the inbox does not bring all their messages again.
            let is_new = !self.known_roots.is_from_mls(&root);
            self.known_roots.add(&root);
            let transcript = (is_new && !has_missed).then(|| Transcript::new(self.id, event.number));
            let (marks, forgotten_up_to, is_contradicted) = Default::default();
            let epoch = Epoch {
                keys,
                parts: 0,
                began_at: event.at,
                end: None,
                transcript,
                is_contradicted,
                withdrawn: self.users_with_withdrawn_leaves(w, &group),
                marks,
                forgotten_up_to,
            };
            self.group = Some(group);
            self.epochs.insert(event.number, epoch);
            self.unsaved.epochs.insert(event.number);
        }
        self.drop_passed_epochs(w);
    }

    /// Returns the key epoch of a message that names the key event `named`, for a change.
    pub(super) fn epoch_of(&mut self, named: KeyEventNumber) -> Option<&mut Epoch> {
        let number = self.epoch_number(named)?;
        self.unsaved.epochs.insert(number);
        self.epochs.get_mut(&number)
    }

    /// Returns the key event that began the key epoch of such a message, if the device has its sender keys.
    pub(super) fn epoch_number(&self, named: KeyEventNumber) -> Option<KeyEventNumber> {
        let (number, epoch) = self.epochs.range(..=named).next_back()?;
        (named <= self.last() && epoch.end.is_none_or(|(end, _)| named < end)).then_some(*number)
    }

    /// Returns `true` if the key epoch of the key event `named` is known to have ended before the message `seq`.
    pub(super) fn has_ended_before(&self, named: KeyEventNumber, seq: Seq) -> bool {
        let epoch = self.epoch_number(named).and_then(|number| self.epochs.get(&number));
        epoch.is_none_or(|epoch| epoch.end.is_some_and(|(_, (end, _))| end < seq))
    }

    /// Gives up the transcripts of the key epochs in which the message `seq` can be.
    pub(super) fn miss_message(&mut self, seq: Seq) {
        self.change().unplaced = seq;
        for (number, epoch) in &mut self.epochs {
            if epoch.end.is_none_or(|(_, (end, _))| seq <= end) && epoch.transcript.take().is_some() {
                self.unsaved.epochs.insert(*number);
            }
        }
    }

    /// Deletes the sender keys of the key epochs that the inbox has passed, and of those that are too old or too many.
    pub(super) fn drop_passed_epochs(&mut self, w: &mut Work<'_>) {
        while let Some((&number, Epoch { end: Some((_, (seq, at))), .. })) = self.epochs.first_key_value() {
            // After a restore, the same `seq` can be that of a message which is still to come.
            let is_passed =
                *seq <= self.record.seen && !self.waiting.is_retrying() && !w.users.may_miss_restore();
            if !is_passed
                && w.cx.agreed.millis_since(*at) < EPOCH_KEPT_MS
                && self.epochs.len() <= KEPT_EPOCHS_MAX
            {
                return;
            }
            self.drop_epoch(w, number);
        }
    }

    /// Deletes the MLS group, all sender keys and the key event that is on its way.
    pub(super) fn drop_secrets(&mut self, w: &mut Work<'_>) {
        while let Some((&number, _)) = self.epochs.first_key_value() {
            self.drop_epoch(w, number);
        }
        self.unsaved.group |= self.group.take().is_some();
        self.drop_own_event(w);
        self.planning = Default::default();
        let record = self.change();
        (record.asked_roots, record.repeats, record.welcome_needed_in, record.welcome_asked_in) =
            Default::default();
    }

    fn drop_epoch(&mut self, w: &mut Work<'_>, number: KeyEventNumber) {
        let Some(epoch) = self.epochs.remove(&number) else { return }; // It is deleted already.
        epoch.names(self.name(format_args!("epoch/{number}"))).into_iter().for_each(|name| w.cx.delete(name));
    }
}

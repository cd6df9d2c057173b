//! The order in which a conversation does its work.

use super::halt::{Halt, Step};
use super::state::opening::AdmissionTurn;
use super::state::roster::GroupQuery;
use super::state::{Conversation, Work};

/// Results of a step.
pub(super) struct Progress {
    /// `Ok` if messages can be encrypted now. `None` if nobody has asked.
    pub(super) write: Option<Step>,
    /// The results of the work for others, of the waiting messages, the time of the next poll, and that of the turn to let others in.
    pub(super) rest: [Step; 4],
}

impl Conversation {
    /// Returns `true` if a stored state leaves work for the next start.
    pub(super) fn has_work(&self) -> bool {
        let record = &self.record;
        record.is_behind
            || self.own_event.is_some()
            || !self.waiting.is_empty()
            || !record.requests.is_empty()
            || self.has_own_change()
            || self.opening.has_askers()
    }

    /// Returns `true` if this device has to bring the MLS group up to date.
    pub(super) fn has_to_write(&self, w: &Work<'_>) -> bool {
        let has_duty = self.has_own_change()
            || self.planning.is_regular
            || !self.planning.entered.is_empty()
            || self.opening.unstored.turn == AdmissionTurn::Mine
            || self.is_handing_over()
            || self.owes_re_key(w);
        let is_free = !self.is_refused && !self.writes_plain_text() && !self.is_put_off();
        self.is_asked_to_write() || has_duty && is_free
    }

    /// Returns `true` if a message or a query waits for the MLS group.
    pub(super) fn is_asked_to_write(&self) -> bool {
        self.has_sends || self.queries.values().any(GroupQuery::needs_re_key)
    }

    /// Does all that can be done now.
    pub(super) fn step(&mut self, w: &mut Work<'_>) -> Progress {
        if self.own_event.is_some() || self.has_to_write(w) {
            self.check_key_log();
            // A refusal has compared nothing, and the user may have become a member since.
            if self.refusal.is_none() && std::mem::take(&mut self.check.was_refused) {
                self.read_key_log();
            }
        }
        let followed = self.follow(w).and_then(|()| self.send_own_event(w));
        if let Err(halt) = followed {
            return Progress {
                write: self.has_to_write(w).then(|| Err(halt.clone())),
                rest: [Err(halt), Ok(()), Ok(()), Ok(())],
            };
        }
        let listed = self.check_listing(w);
        let retried = self.retry_waiting(w);
        let mut turn = if self.is_following() { Ok(()) } else { self.await_turn(w) };
        let entered = if self.is_following() { Ok(()) } else { self.await_entry(w) };
        if self.is_following() {
            return Progress { write: None, rest: [Err(Halt::Server), Ok(()), Ok(()), Ok(())] };
        }
        // A regular re-key follows the last message of a burst, because it would have the others refused.
        if std::mem::take(&mut self.has_written) && self.is_re_key_due(w) {
            (self.planning.is_regular, self.planning.ready) = (true, None);
        }
        let mut write = self.has_to_write(w).then(|| entered.clone().and_then(|()| self.prepare_to_write(w)));
        // A message that the outbox is about to bring must not be reported as waiting.
        write.take_if(|_| self.is_put_off() && !self.is_asked_to_write());
        let mut helped = self.answer_state_queries(w).and(self.follow_marker_change(w));
        if self.opening.unstored.turn == AdmissionTurn::NotPlanned && !self.opening.askers.is_empty() {
            turn = self.await_turn(w); // The roster has just shown them.
        }
        let replayed = if self.reading.replay.is_wanted { self.complete_floors(w) } else { Ok(()) };
        if self.own_event.is_none() && !self.is_refused && !self.is_following() {
            // Root keys are shared by the new admissions, so the re-key comes first.
            helped = helped.and(match write {
                _ if entered.is_err() => entered,
                Some(Err(Halt::Server)) => Ok(()),
                _ if w.users.may_be_unlisted() => Err(Halt::Server),
                Some(Err(Halt::Until(_))) => self.ask_for_keys(w),
                _ => self.answer_requests(w).and_then(|()| self.ask_for_keys(w)),
            });
        }
        if self.own_event.is_some() {
            helped = self.send_own_event(w);
            write = write.map(|_| Err(Halt::Server));
        } else if helped.is_ok() && write.as_ref().is_none_or(Result::is_ok) {
            self.puts = 0;
            self.policy_changes = 0;
        }
        Progress {
            write,
            rest: [helped, retried.and_then(|()| self.waiting.pause()), replayed.and(listed), turn],
        }
    }

    /// Ends all work after a final refusal of the server. A read of the key log begins again unless it was refused itself,
    /// because a former member may read, and the inbox may wait for that.
    pub(super) fn give_up(&mut self, w: &mut Work<'_>) {
        let id = self.id;
        let reads_again = self.is_following() && !self.reading.is_refused;
        w.cx.requests.cancel_if(|tag| tag.conversation() == Some(id));
        self.drop_own_event(w);
        (self.reading, self.planning) = Default::default();
        self.roster.forget();
        self.end_turn();
        self.policy_changes = 0;
        self.unsaved.opening |= std::mem::take(&mut self.opening.must_read_roster);
        self.opening.unstored.adding.clear();
        self.past.unstored = Default::default();
        // A closing has been reported as done, so no refusal ends it.
        self.end_wish_to_open();
        (self.has_sends, self.must_announce, self.is_refused, self.refusal) = (false, false, true, None);
        let record = self.change();
        (record.is_behind, record.opens_history) = (false, None);
        record.admitting.clear();
        record.removed.clear();
        record.requests.clear();
        if reads_again {
            self.read_key_log();
        }
    }
}

//! Open groups: an admin's device signs the *marker*, and the members' devices then let in whoever asks.
//!
//! The marker is the name [`iris_types::EVERYBODY`] among the admitted users, as invited for ever. It counts only without a floor,
//! and only while the server calls the group open, too. So a server can close a group, but cannot open one.
//!
//! Letting in has three steps, and any device can finish what another has begun: a key event admits the askers as invited, the
//! server adds them, and a second key event brings them the history. Devices take turns, so that they do not race.

use iris_e2ee::{Admission, Admissions};
use iris_types::limits::{
    ADMISSION_TURN_MS, ADMISSION_YIELD_MS, ASKERS_GATHER_MS, ASKERS_PER_RE_KEY_MAX, ENTRY_WAIT_MS,
};
use iris_types::{Change, ErrorCode, GroupChange, KeyEventNumber, Seq, UserId, everybody};

use super::halt::{Halt, Step};
use super::state::opening::{AdmissionTurn, EntryWait, Opening, has_marker, open_from};
use super::state::readers::insert_bounded;
use super::state::roster::{GroupQuery, Roster};
use super::state::{Conversation, Work};
use super::tag::{Asked, Tag};

impl Conversation {
    /// Returns the first key epoch that every member of an open group may read, as far as this device knows the floors.
    pub(super) fn open_from(&self) -> Option<KeyEventNumber> {
        let admissions = self.admissions.as_ref()?;
        open_from(admissions, &self.floors).filter(|_| !self.record.departed.contains(&everybody()))
    }

    /// Returns the same if this device may act on it, because it has the floors of the whole key log.
    pub(super) fn proven_open_from(&self) -> Option<KeyEventNumber> {
        self.open_from().filter(|_| self.floors.is_complete)
    }

    /// Returns the duties for a change, which is stored at the end of the turn.
    pub(super) fn change_opening(&mut self) -> &mut Opening {
        self.unsaved.opening = true;
        &mut self.opening
    }

    /// Returns `true` if the group is open, and this user has not closed it. That outdates an earlier choice of a closed history,
    /// such as that of a creator whose device was offline while another one opened the group.
    pub(super) fn stays_open(&self, roster: &Roster) -> bool {
        roster.policy.is_open() && self.open_from().is_some() && self.opening.wish != Some(false)
    }

    /// Returns `true` while this user opens the group. The marker is signed before the server is asked, so that a device that is
    /// lost in between leaves a closed group, and not one that is listed as open but lets nobody in.
    pub(super) fn is_opening(&self, w: &Work<'_>, roster: &Roster) -> bool {
        self.admissions.is_some() && roster.is_admin && self.has_query_to_open() && !self.has_own_floor(w)
    }

    fn has_query_to_open(&self) -> bool {
        self.queries
            .values()
            .any(|query| matches!(query, GroupQuery::Share { opens: true } | GroupQuery::Open))
    }

    /// Halts until the floors show if this user may open the group, and its history is open. The opening follows an own closing
    /// once that is signed, and signs the marker again if another device has dropped it.
    pub(super) fn prepare_opening(&mut self, w: &mut Work<'_>, roster: &Roster) -> Step {
        if !roster.is_admin || !self.has_query_to_open() {
            return Ok(());
        }
        let is_held = self.queries.values().any(|query| *query == GroupQuery::Share { opens: true });
        if is_held && self.opening.wish != Some(true) && !self.admissions.as_ref().is_some_and(has_marker) {
            self.change_opening().wish = Some(true);
        }
        self.complete_floors(w)?;
        if is_held && !self.has_own_floor(w) {
            self.open_history_at_server(w, roster)?;
        }
        Ok(())
    }

    /// Puts the marker into the next admissions if the group is to be open. Returns `true` if that differs from the current ones.
    pub(super) fn plan_marker(&self, w: &Work<'_>, next: &mut Admissions, roster: &Roster) -> bool {
        let Some(current) = &self.admissions else { return false }; // The first admissions have only the founders.
        let is_wanted = match self.opening.wish {
            // A marker that does not count is first dropped, so that the new one has the rights of its signer.
            Some(true) if !has_marker(current) => !self.has_own_floor(w),
            // So is one that has outlived a closing, because only a new one ends the wish of the device that has closed the group.
            Some(true) if !roster.policy.is_open() => false,
            Some(false) => false,
            Some(true) | None => self.open_from().is_some(),
        };
        if is_wanted && (roster.policy.is_open() || self.is_opening(w, roster)) && next.history_from.is_some()
        {
            next.users.entry(everybody()).or_default();
        }
        let admitted = next.users.len();
        if self.opening.wish == Some(false) {
            // An asker whom the server has kept out of the roster must not stay admitted to a closed group. Only the closing
            // device drops them, because its roster is fresh, while another one may lack an invitation.
            next.users.retain(|user, terms| {
                terms.since.is_some()
                    || roster.users.contains_key(user)
                    || self.record.admitting.contains_key(user)
            });
        }
        has_marker(next) != has_marker(current) || next.users.len() < admitted
    }

    /// Drops a marker that has a floor. The device is about to forget the floors, and the server could hide that one afterwards.
    pub(super) fn distrust_marker_with_floor(&mut self) {
        if self.floors.of.epoch(&everybody()) != KeyEventNumber::ZERO {
            self.depart(everybody());
        }
    }

    /// Ends this user's wish after a key event of this device that has carried it out, so that it is signed only once.
    pub(super) fn marker_signed(&mut self, next: &Admissions) {
        if self.opening.wish == Some(true) && has_marker(next) {
            self.change_opening().wish = None;
        }
    }

    pub(super) fn end_wish_to_open(&mut self) {
        self.unsaved.opening |= self.opening.wish.take_if(|opens| *opens).is_some();
    }

    /// Processes the admissions of another device's key event. If it has opened the group, this user's wish for a closed one ends.
    pub(super) fn marker_seen(&mut self, next: &Admissions) {
        if has_marker(next) == self.admissions.as_ref().is_some_and(has_marker) {
            return;
        }
        self.change_opening().must_read_roster = true;
        if has_marker(next) && self.admissions.is_some() && self.opening.wish == Some(false) {
            self.change_opening().wish = None;
        }
    }

    /// Follows who has asked to join, by a change of the group that the inbox brings.
    pub(super) fn follow_askers(&mut self, me: &UserId, author: &UserId, change: &Change) {
        let (user, asks) = match change {
            Change::Invited(user) => (user, user == author),
            Change::Added(user) | Change::Removed(user) => (user, false),
            Change::Joined | Change::Left(_) => (author, false),
            Change::Policy(_) => {
                self.opening.unstored.refused.clear();
                return self.roster.forget();
            }
            _ => return,
        };
        if user == me {
            self.set_asking(asks);
            // A wish must not outlast the membership.
            let has_left = matches!(change, Change::Removed(_) | Change::Left(_));
            self.unsaved.opening |= self.opening.wish.take_if(|_| has_left).is_some();
        } else if asks {
            self.roster.forget();
            self.opening.unstored.refused.remove(user);
            insert_bounded(&mut self.change_opening().askers, user);
        } else if self.opening.askers.contains(user) && !matches!(change, Change::Added(_)) {
            self.change_opening().askers.remove(user);
        }
    }

    /// Records if this user waits to be let in. At the end of that wait, the messages that were written meanwhile go on.
    pub(super) fn set_asking(&mut self, is_asking: bool) {
        if self.opening.is_asking != is_asking {
            self.change_opening().is_asking = is_asking;
        }
        if !is_asking && std::mem::take(&mut self.opening.unstored.has_waiting_sends) {
            self.has_sends = true;
            self.read_again();
        }
    }

    /// Reads the roster once after the marker has appeared or gone. Somebody may have asked to join before this device's inbox
    /// begins, or the server may still call the group open.
    pub(super) fn follow_marker_change(&mut self, w: &mut Work<'_>) -> Step {
        if self.opening.must_read_roster {
            let roster = self.roster(w)?;
            self.note_askers(w, &roster);
            self.close_without_marker(w, &roster)?;
            self.change_opening().must_read_roster = false;
        }
        Ok(())
    }

    /// Notes the askers of a roster, which the inbox of a new device has not shown.
    pub(super) fn note_askers(&mut self, w: &Work<'_>, roster: &Roster) {
        if self.open_from().is_none() || w.users.is_strict() || self.lacks_proof_of_marker() {
            return;
        }
        for user in roster.askers.keys() {
            if !self.opening.askers.contains(user) && !self.opening.unstored.refused.contains(user) {
                insert_bounded(&mut self.change_opening().askers, user);
            }
        }
    }

    const fn lacks_proof_of_marker(&self) -> bool {
        !self.floors.is_complete && self.reading.replay.has_failed
    }

    /// Halts until it is this device's turn to let the askers in, or until another one has done so.
    pub(super) fn await_turn(&mut self, w: &mut Work<'_>) -> Step {
        if self.opening.askers.is_empty() && self.opening.unstored.turn != AdmissionTurn::Mine
            || w.users.is_strict()
        {
            self.end_turn();
            return Ok(());
        }
        match self.opening.unstored.turn {
            AdmissionTurn::NotPlanned => Err(self.plan_turn(w, ASKERS_GATHER_MS)),
            AdmissionTurn::At(at) if w.cx.now < at => Err(Halt::Until(at)),
            AdmissionTurn::At(_) => {
                self.opening.unstored.turn = AdmissionTurn::Looking;
                self.read_again();
                Err(self.follow(w).err().unwrap_or_else(|| w.next_turn()))
            }
            AdmissionTurn::Looking => self.take_turn(w),
            AdmissionTurn::Mine => Ok(()),
        }
    }

    /// Decides with a fresh key log if anything is left to do, and if another device is at it.
    fn take_turn(&mut self, w: &mut Work<'_>) -> Step {
        let terms = |user: &UserId| self.admission_of(user);
        let waiting: Vec<Option<Admission>> = self
            .opening
            .askers
            .iter()
            .map(terms)
            .filter(|terms| terms.is_none_or(|it| it.since.is_none()))
            .collect();
        if waiting.is_empty() || self.open_from().is_none() && !self.readers.has_seen_leave(&everybody()) {
            self.end_turn();
        } else if waiting.iter().any(Option::is_some) && self.opening.unstored.yielded_at != self.last() {
            self.opening.unstored.yielded_at = self.last();
            return Err(self.plan_turn(w, ADMISSION_YIELD_MS));
        } else {
            self.opening.unstored.turn = AdmissionTurn::Mine;
        }
        Ok(())
    }

    /// Draws this device's turn. The first turn has one device on average, and each further one twice as many.
    fn plan_turn(&mut self, w: &mut Work<'_>, after_ms: u64) -> Halt {
        let users = self.admissions.as_ref().map_or(1, |admissions| admissions.users.len().max(1));
        // A device outside the MLS group would have to create a new one, so it comes last.
        let rank = if self.group.is_some() { w.jitter.usize(1..=users) } else { 2 * users };
        let delay_ms =
            after_ms + u64::from(rank.ilog2()) * ADMISSION_TURN_MS + w.jitter.u64(..ASKERS_GATHER_MS);
        let at = w.cx.now.plus_millis(delay_ms);
        self.opening.unstored.turn = AdmissionTurn::At(at);
        Halt::Until(at)
    }

    /// Gives up this device's turn, because a key event of another one has admitted askers.
    pub(super) fn yield_turn(&mut self, w: &mut Work<'_>, next: &Admissions) {
        let is_new = |user: &UserId| next.users.contains_key(user) && self.admission_of(user).is_none();
        if self.opening.unstored.turn == AdmissionTurn::Mine && self.opening.askers.iter().any(is_new) {
            self.plan_turn(w, ADMISSION_YIELD_MS);
        }
    }

    pub(super) fn end_turn(&mut self) {
        self.opening.unstored.turn = AdmissionTurn::NotPlanned;
        if !self.opening.askers.is_empty() {
            self.change_opening().askers.clear();
        }
    }

    /// Returns the terms of an admitted user whom this device is not dropping.
    fn admission_of(&self, user: &UserId) -> Option<Admission> {
        self.admissions.as_ref()?.users.get(user).copied().filter(|_| !self.record.departed.contains(user))
    }

    /// Returns the askers whom this device may let in now, each with the `seq` of the request.
    fn askers_to_let_in<'a>(&'a self, roster: &'a Roster) -> impl Iterator<Item = (&'a UserId, &'a Seq)> {
        let may_act = self.opening.unstored.turn == AdmissionTurn::Mine
            && roster.policy.is_open()
            && self.opening.wish != Some(false)
            && self.proven_open_from().is_some();
        roster
            .askers
            .iter()
            .filter(move |(user, _)| may_act && !self.opening.unstored.refused.contains(*user))
    }

    /// Admits the next askers as invited, once the earlier ones are added.
    pub(super) fn admit_askers(&mut self, w: &mut Work<'_>, next: &mut Admissions, roster: &Roster) -> Step {
        if self.opening.unstored.turn == AdmissionTurn::Mine && roster.policy.is_open() {
            self.complete_floors(w)?;
        }
        if self.askers_to_let_in(roster).any(|(user, _)| self.admission_of(user).is_some())
            || self.is_handing_over()
        {
            return Ok(());
        }
        // A departed user is first dropped, so that all members see that the admission is a new one.
        let askers = self.askers_to_let_in(roster).filter(|(user, _)| !self.record.departed.contains(*user));
        let room = Admissions::USERS_MAX.saturating_sub(next.users.len() + 1).min(ASKERS_PER_RE_KEY_MAX);
        for (user, _) in askers.take(room) {
            next.users.entry(user.clone()).or_default();
        }
        Ok(())
    }

    /// Has the server add the askers who are admitted. Ends this device's turn if there are none.
    pub(super) fn add_askers(&mut self, w: &mut Work<'_>, roster: &Roster) -> Step {
        let admitted = self.askers_to_let_in(roster).filter(|(user, _)| self.admission_of(user).is_some());
        let admitted: Vec<(UserId, Seq)> = admitted.map(|(user, asked)| (user.clone(), *asked)).collect();
        if admitted.is_empty() {
            if self.opening.unstored.turn == AdmissionTurn::Mine {
                self.close_without_marker(w, roster)?;
                self.end_turn();
            }
            return Ok(());
        }
        // A user who has withdrawn and asked again has lost the first admission, which only the key log shows.
        self.confirm_roster(w)?;
        for (user, asked) in admitted {
            self.change_group(
                w,
                Asked::LetIn(user.clone()),
                GroupChange::LetIn { user: user.clone(), asked },
            );
            self.opening.unstored.adding.insert(user);
        }
        Err(Halt::Server)
    }

    /// Has the server close a group whose marker was dropped, for example after a restore. It would be listed as open, but let nobody in.
    fn close_without_marker(&mut self, w: &mut Work<'_>, roster: &Roster) -> Step {
        let has_lost_marker =
            self.readers.has_seen_leave(&everybody()) && !self.admissions.as_ref().is_some_and(has_marker);
        if !has_lost_marker || !roster.is_admin || !roster.policy.is_open() {
            return Ok(());
        }
        // Another admin may just have signed a new one.
        self.confirm_roster(w)?;
        Err(self.change_group(w, Asked::Policy, GroupChange::SetOpen(false)))
    }

    /// Halts until the key log has been read after the roster.
    fn confirm_roster(&mut self, w: &mut Work<'_>) -> Step {
        if std::mem::replace(&mut self.roster.is_confirmed, true) {
            return Ok(());
        }
        self.read_key_log();
        Err(self.follow(w).err().unwrap_or_else(|| w.next_turn()))
    }

    /// Processes the answer to the addition of an asker. The next key event waits for all of them.
    pub(super) fn asker_added(&mut self, user: &UserId, refusal: Option<ErrorCode>) {
        let state = &mut self.opening.unstored;
        state.adding.remove(user);
        // `IdInFuture` corrects the device's clock, so the next attempt has a better id.
        if refusal.is_some_and(|code| code != ErrorCode::IdInFuture) {
            insert_bounded(&mut state.refused, user);
        }
        if state.adding.is_empty() {
            self.read_again();
        }
    }

    /// Drops the additions that are on their way, because a restore may have lost their admissions.
    pub(super) fn cancel_additions(&mut self, w: &mut Work<'_>) {
        for user in std::mem::take(&mut self.opening.unstored.adding) {
            w.cx.requests.cancel(Tag::Conversation(self.id, Asked::LetIn(user)));
        }
    }

    /// Halts while this user has been added to an open group, and the key event with the history is due. A request for keys
    /// or an own key event would only take its place.
    pub(super) fn await_entry(&mut self, w: &mut Work<'_>) -> Step {
        let is_entering =
            self.open_from().is_some() && self.admission_of(w.me).is_some_and(|it| it.since.is_none());
        if !is_entering || self.is_refused {
            self.opening.unstored.entry = None;
            return Ok(());
        }
        let next_read = w.cx.now.plus_millis(ADMISSION_TURN_MS);
        let wait = self
            .opening
            .unstored
            .entry
            .get_or_insert(EntryWait { until: w.cx.now.plus_millis(ENTRY_WAIT_MS), next_read });
        if w.cx.now >= wait.until {
            return Ok(());
        }
        if w.cx.now < wait.next_read {
            return Err(Halt::Until(wait.next_read));
        }
        wait.next_read = next_read;
        self.read_key_log();
        Err(self.follow(w).err().unwrap_or(Halt::Until(next_read)))
    }
}

//! Brings the MLS group up to date before this device encrypts: decides on admissions and devices, and makes the key event.

use std::collections::BTreeSet;

use iris_e2ee::{
    Addressee, Admission, Admissions, CollectTree, DeviceList, ListMark, Member, MlsGroup, Prekey, ReKeyError,
};
use iris_types::keys::{ClaimPrekeys, ClaimedPrekey, KeyEventKind, KeyRequest};
use iris_types::limits::{
    DEVICES_PER_USER_MAX, MLS_GROUP_DEVICES_MAX, SMALL_CONVERSATION_USERS_MAX, WELCOME_WAIT_MS,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::{ErrorCode, KeyEventNumber, Monotonic, Policy, Target, Timestamp, UserId};

use super::apply::{knows, lists_of};
use super::halt::{Halt, Step};
use super::state::opening::{has_marker, is_marker};
use super::state::roster::Roster;
use super::state::writing::OwnKeyEvent;
use super::state::{Conversation, Work};
use super::tag::Asked;
use crate::WaitReason;
use crate::users::Moment;

impl Conversation {
    /// Succeeds if the MLS group has the right devices, so that messages can be encrypted.
    pub(super) fn prepare_to_write(&mut self, w: &mut Work<'_>) -> Step {
        if w.users.is_checking() {
            return Err(Halt::Server);
        }
        if self.planning.poll_at.take_if(|at| *at <= w.cx.now).is_some() {
            self.poll();
            self.follow(w)?;
        }
        let is_refused = self.planning.refused.take() == Some(self.last());
        if is_refused || self.record.ahead.is_some() && self.planning.poll_at.is_none() {
            // The server has refused the message, or has delivered one that names a later key event, but shows none.
            self.poll_later(w);
        }
        // Days may have passed until the person has accepted the new identity.
        if self.planning.awaits_acceptance
            && self.unannounced_user(w.me).is_none_or(|user| !w.users.blocks_sending(user))
        {
            self.planning.awaits_acceptance = false;
            self.outdate_unannounced_list();
        }
        let prepared = self.re_key_if_needed(w);
        match (&prepared, self.planning.poll_at) {
            (Ok(()), Some(at)) => return Err(Halt::Until(at)),
            (Ok(()), None) => {
                self.planning
                    .prekeys
                    .retain(|(_, is_for_welcome), prekey| prekey.is_none() || !is_for_welcome);
                (self.planning.since, self.planning.create_at) = (None, None);
                self.planning.entered.clear();
                self.past.unstored = Default::default();
                self.set_asking(false);
                self.own_changes_applied();
            }
            (Err(halt), None) if halt.is_polled() && self.has_sends => self.poll_later(w),
            (Err(Halt::Waits(WaitReason::IdentityChanged { user })), _) => {
                self.planning.poll_at = None;
                self.planning.awaits_acceptance = self.unannounced_user(w.me) == Some(user);
            }
            _ => {}
        }
        prepared
    }

    fn poll_later(&mut self, w: &mut Work<'_>) {
        self.planning.poll_at = Some(w.pause(self.planning.polls));
        self.planning.polls = self.planning.polls.saturating_add(1);
    }

    /// Reads again the keys for which messages wait.
    pub(super) fn poll(&mut self) {
        (self.planning.since, self.planning.poll_at) = (None, None);
        if self.admissions.is_some() || matches!(self.target, Target::Group(_)) {
            self.read_key_log();
        }
    }

    fn re_key_if_needed(&mut self, w: &mut Work<'_>) -> Step {
        if !self.opening.unstored.adding.is_empty() {
            return Err(Halt::Server);
        }
        let since = *self.planning.since.get_or_insert_with(|| w.users.moment());
        let roster = self.roster(w)?;
        let mut next = self.next_users(w, &roster)?;
        self.note_askers(w, &roster);
        self.admit_askers(w, &mut next, &roster)?;
        self.wait_for_old_clients(w, &roster, since)?;
        self.report_not_admitted(w, &roster, &next)?;
        self.check_readers(w, &next, &roster)?;
        if self.group.is_none()
            && self.admissions.is_some()
            && next.users.len() > SMALL_CONVERSATION_USERS_MAX
        {
            let at = self.ask_members_for_welcome(w.cx.now);
            if w.cx.now < at {
                return Err(Halt::Until(at));
            }
        }
        let read = self.read_lists(w, &next, &roster, since);
        if read != Err(Halt::Server) {
            self.report_old_clients(w, next.users.keys());
        }
        read?;
        self.put_off_for_old_clients()?;
        self.prepare_opening(w, &roster)?;
        let mut has_changed = self.update_admissions(w, &mut next, &roster);
        has_changed |= self.plan_marker(w, &mut next, &roster);
        has_changed |= self.plan_agreement(w, &mut next)?;
        has_changed |= self.plan_sharing(w, &mut next, &roster)?;
        let (missing, mut surplus) = self.differences(w, &next);
        let leaves: BTreeSet<Member> = self.group.iter().flat_map(MlsGroup::members).cloned().collect_tree();
        let mut add = self.claim(w, &missing, true)?;
        add.truncate((MLS_GROUP_DEVICES_MAX + surplus.len()).saturating_sub(leaves.len().max(1)));
        surplus.extend(add.iter().map(Prekey::member).filter(|device| leaves.contains(device)).cloned());
        surplus.retain(|device| match next.users.contains_key(&device.user) {
            true => !is_planted(Bug::FormerDeviceKept),
            false => !is_planted(Bug::FormerMemberKept),
        });
        let lacks_boxes = self.lacks_boxes(w, &next);
        let is_due = lacks_boxes && self.has_sends
            || self.planning.is_regular && self.needs_regular_re_key(w, &next)
            || self.record.must_re_key
            || self.needs_own_signature(&next, &roster);
        if self.group.is_some() && !has_changed && add.is_empty() && surplus.is_empty() && !is_due {
            self.add_askers(w, &roster)?;
            if self.planning.is_regular {
                self.begin_period(w);
            }
            self.planning.boxes_fit_until = Timestamp::default();
            if !lacks_boxes {
                self.note_reach(w, &next, &roster);
            }
            return Ok(());
        }
        self.plan_welcome(w, &next)?;
        self.make_key_event(w, &next, &add, &surplus)
    }

    /// Has a Welcome requested once more, because an earlier request has not named the other members as helpers.
    /// Returns the time until which the device waits for it.
    fn ask_members_for_welcome(&mut self, now: Monotonic) -> Monotonic {
        if self.planning.create_at.is_none() {
            let record = self.change();
            record.welcome_needed_in = record.epoch;
            record.welcome_asked_in = KeyEventNumber::ZERO;
        }
        *self.planning.create_at.get_or_insert(now.plus_millis(WELCOME_WAIT_MS))
    }

    /// Returns the next admissions, with the former terms, but without the marker of an open group.
    fn next_users(&self, w: &Work<'_>, roster: &Roster) -> Step<Admissions> {
        if !roster.is_member(w.me) {
            return Err(Halt::Refused(ErrorCode::NotMember.into()));
        }
        let mut next = self.admissions.clone().unwrap_or_else(|| {
            let trusted = self.trusted.as_ref().filter(|_| matches!(self.target, Target::Group(_)));
            let is_trusted =
                |user: &&UserId| trusted.is_none_or(|it| it.admissions.users.contains_key(*user));
            let is_brought_back =
                |user: &&UserId| self.is_back_by_a_restore(user) && self.readers.has_unlogged_removal(user);
            let users = roster.users.keys().filter(|user| is_trusted(user) && !is_brought_back(user));
            let users = users.map(|user| (user.clone(), Admission::default()));
            Admissions { history_from: None, users: users.collect_tree() }
        });
        next.users.retain(|user, admission| {
            let is_own = self.record.admitting.contains_key(user) && self.record.signed.contains(user);
            let is_withdrawn = is_own && !self.is_admitting(user, roster);
            let stays = if admission.since.is_some() { roster.is_member(user) } else { !is_withdrawn };
            stays && !self.record.departed.contains(user)
        });
        if has_marker(&next) {
            next.users.remove(&iris_types::everybody());
        }
        if is_planted(Bug::RosterTrusted) {
            roster.users.keys().for_each(|user| _ = next.users.entry(user.clone()).or_default());
        }
        // The first admissions have nobody but the founders, so that the group's creator recognises them.
        let admitting = self.record.admitting.keys().filter(|_| self.admissions.is_some());
        // A departed user is first dropped, so that all members see that the admission is a new one.
        for user in
            admitting.filter(|user| self.is_admitting(user, roster) && !self.record.departed.contains(*user))
        {
            if next.users.len() < Admissions::USERS_MAX && user != w.me && !is_marker(user) {
                next.users.entry(user.clone()).or_default();
            }
        }
        Ok(next)
    }

    /// Has the device lists read that the next admissions need, and checks that nothing waits for a person.
    fn read_lists(&self, w: &mut Work<'_>, next: &Admissions, roster: &Roster, since: Moment) -> Step {
        let mut is_read = true;
        if let Target::User(user) = &self.target
            && self.has_sends
            && !w.users.is_strict()
            && !w.users.lists().contains_key(user)
        {
            w.users.want_first_key(user);
        }
        let awaited = match &self.target {
            Target::User(user) if self.planning.polls > 0 => Some(user),
            _ => None,
        };
        let awaited = awaited
            .filter(|user| !w.users.lists().contains_key(*user) && w.users.invitation_id(user).is_none());
        for (user, admission) in next.users.iter().filter(|(user, _)| awaited.is_none_or(|it| it == *user)) {
            let is_new = self.admissions.as_ref().is_none_or(|old| !old.users.contains_key(user));
            let enters = admission.since.is_none() && roster.is_member(user);
            let is_known =
                admission.list.map_or(w.users.lists().contains_key(user), |it| knows(w.users, user, it));
            let is_outdated = admission.since.is_some() && self.is_key_outdated(w, user, *admission);
            let is_agreed = self.agreement.as_ref().is_some_and(|it| it.user == *user);
            if let Some(entered_at) = self.planning.entered.get(user) {
                is_read &= w.users.read_since(user, *entered_at, &mut w.cx);
            }
            if is_new
                || enters
                || is_outdated
                || is_agreed
                || self.has_sends && self.unannounced_user(w.me) == Some(user)
                || self.group.is_none()
                || self.planning.is_regular
            {
                is_read &= w.users.read_since(user, since, &mut w.cx);
            }
            // The admissions may be newer than the read above.
            if admission.since.is_some() && !is_known {
                let since = if admission.list.is_some() { self.reading.since } else { None };
                is_read &= w.users.read_since(user, since.unwrap_or(Moment::START), &mut w.cx);
            }
        }
        if !is_read {
            return Err(Halt::Server);
        }
        if let Target::User(user) = &self.target
            && !w.users.lists().contains_key(user)
            && self.box_key(w, user, next.users.get(user).copied().unwrap_or_default()).is_none()
        {
            let waits = Halt::Waits(WaitReason::NoKeys { user: user.clone() });
            return Err(if w.users.is_known(user) {
                waits
            } else {
                Halt::Refused(ErrorCode::UnknownUser.into())
            });
        }
        for (user, admission) in next.users.iter().filter(|(user, _)| roster.is_member(user)) {
            w.users.expect_identity(user, admission.list, &mut w.cx);
        }
        let members = next.users.keys().filter(|user| roster.is_member(user));
        let changed = members.chain(&self.record.doubted).find(|user| w.users.blocks_sending(user));
        changed.map_or(Ok(()), |user| Err(Halt::Waits(WaitReason::IdentityChanged { user: user.clone() })))
    }

    /// Sets the terms of the next admissions. Returns `true` if they differ in a way that needs a key event.
    fn update_admissions(&self, w: &Work<'_>, next: &mut Admissions, roster: &Roster) -> bool {
        let (number, old) = (self.next(), self.admissions.as_ref());
        let own = old.map_or(Some(KeyEventNumber::ZERO), |old| {
            let own = old
                .users
                .get(w.me)
                .filter(|own| !own.has_other_identity(w.users.lists().get(w.me).map(ListMark::of)));
            own?.since
        });
        let oldest = own.into_iter().chain(next.history_from).fold(number, KeyEventNumber::min);
        let is_wanted = self.record.opens_history.unwrap_or(next.history_from.is_some() || old.is_none())
            || self.stays_open(roster);
        let is_open = is_wanted && roster.policy.allows(Policy::OPEN_HISTORY) || self.is_opening(w, roster);
        let history_from = is_open.then_some(oldest);
        let is_user = |user: &&UserId| !is_marker(user);
        let mut has_changed = history_from.is_some() != next.history_from.is_some()
            || old.is_none_or(|old| !old.users.keys().filter(is_user).eq(next.users.keys().filter(is_user)));
        next.history_from = history_from;
        for (user, admission) in &mut next.users {
            let before = old.and_then(|old| old.users.get(user)).copied();
            let is_member = roster.is_member(user);
            // A restore can have cut the list of a former identity, whose lost entries nobody will send again.
            let is_former = |mark: ListMark| w.users.former_lists(user).iter().any(|list| mark.names(list));
            let is_unknown = admission.list.is_some_and(|mark| {
                !knows(w.users, user, mark) && !is_former(mark) && !self.is_succeeded(w, user, mark)
            });
            let list =
                w.users.lists().get(user).filter(|_| !is_unknown && (is_member || admission.list.is_none()));
            if is_member {
                admission.since.get_or_insert(history_from.unwrap_or(number));
            }
            if let Some(list) = list {
                let mark = ListMark::of(list);
                if is_member && admission.has_other_identity(Some(mark)) {
                    admission.since = Some(number);
                }
                has_changed |= is_member
                    && admission
                        .list
                        .is_none_or(|old| !old.names(list) || list.has_withdrawn_after(old.entry));
                admission.list = Some(mark);
            }
            has_changed |= before.is_none_or(|before| before.since != admission.since);
        }
        has_changed
    }

    /// Returns `true` if an identity that is new to this conversation asks to take the place of the unknown one of `mark`. A
    /// restore has then lost that one, and its user has started over before a device could upload it again.
    fn is_succeeded(&self, w: &Work<'_>, user: &UserId, mark: ListMark) -> bool {
        w.users.lists().get(user).is_some_and(|list| {
            !mark.names(list)
                && self.floors.of.end_of(user, ListMark::of(list).identity).is_none()
                && self.record.requests.values().any(|request| list.has(&request.device))
        })
    }

    /// Returns the devices that need a Welcome, and those that have to leave the MLS group.
    fn differences(&self, w: &Work<'_>, next: &Admissions) -> (Vec<Member>, BTreeSet<Member>) {
        let own = w.users.own().map(|own| own.key.member());
        let leaves: BTreeSet<&Member> = self.group.iter().flat_map(MlsGroup::members).collect_tree();
        let asks = |device: &Member| {
            self.record
                .requests
                .values()
                .any(|request| request.device == *device && request.wishes.wants_welcome)
        };
        let is_idle = |device: &Member| {
            self.planning.is_regular
                && Some(device) != own
                && !w.users.active(&device.user).contains(&device.device)
        };
        let (mut missing, mut wanted) = (Vec::new(), BTreeSet::new());
        for (user, admission) in next.users.iter().filter(|(_, admission)| admission.since.is_some()) {
            let Some((mark, list)) = admission.list.zip(w.users.lists().get(user)) else { continue }; // The user has no devices.
            for device in DeviceList::devices(list).filter(|device| mark.names(list) && !is_idle(device)) {
                wanted.insert(device);
                // A list that is shorter than the admissions know it may still have a lost device.
                if Some(device) != own
                    && mark.entry <= list.newest()
                    && (!leaves.contains(device) || asks(device))
                {
                    missing.push(device.clone());
                }
            }
        }
        (missing, leaves.difference(&wanted).copied().cloned().collect_tree())
    }

    /// Returns the valid prekeys of `devices`, which are sorted by user.
    pub(super) fn claim(
        &self,
        w: &mut Work<'_>,
        devices: &[Member],
        wants_one_time: bool,
    ) -> Step<Vec<Prekey>> {
        let claimed = |device: &Member| self.planning.prekeys.get(&(device.clone(), wants_one_time));
        let unclaimed: Vec<Member> =
            devices.iter().filter(|device| claimed(device).is_none()).cloned().collect();
        for devices in
            unclaimed.chunk_by(|a, b| a.user == b.user).flat_map(|all| all.chunks(DEVICES_PER_USER_MAX))
        {
            let (user, names) = (devices[0].user.clone(), devices.iter().map(|device| device.device.clone()));
            let claim = ClaimPrekeys { user, devices: names.collect(), wants_one_time };
            self.request(
                w,
                Asked::Prekeys(devices.to_vec(), wants_one_time),
                KeyRequest::ClaimPrekeys(claim),
            );
        }
        let prekeys = devices.iter().filter_map(|device| claimed(device)?.clone());
        if unclaimed.is_empty() { Ok(prekeys.collect()) } else { Err(Halt::Server) }
    }

    pub(super) fn claimed(
        &mut self,
        w: &Work<'_>,
        devices: Vec<Member>,
        wants_one_time: bool,
        got: &[ClaimedPrekey],
    ) {
        for device in devices {
            let prekey = got.iter().find(|got| got.device == device.device).and_then(|got| {
                let list = w.users.lists().get(&device.user)?;
                Prekey::verify(list, &got.device, &got.signed, got.one_time.as_deref(), w.cx.time).ok()
            });
            let prekey = prekey.filter(|prekey| *prekey.member() == device);
            self.planning.prekeys.insert((device, wants_one_time), prekey);
        }
    }

    fn make_key_event(
        &mut self,
        w: &mut Work<'_>,
        next: &Admissions,
        add: &[Prekey],
        remove: &BTreeSet<Member>,
    ) -> Step {
        let boxes = self.plan_boxes(w, next)?;
        let boxes: Vec<Addressee<'_>> =
            boxes.iter().map(|it| Addressee { key: &it.key, earlier: &it.earlier }).collect();
        let own = w.users.own().ok_or(Halt::Waits(WaitReason::NotApproved))?;
        let (signer, lists) = (own.key.member(), lists_of(w.users, w.me));
        let checked = match &self.admissions {
            Some(old) => old.check_next(next, self.next(), signer, &lists),
            None => next.check_signer(signer, &lists).map(drop),
        };
        if checked.is_err() {
            // The admissions may name an identity of this user that a restore has lost. Only another member can replace it.
            self.change().welcome_needed_in = self.record.epoch;
            self.ask_members_for_welcome(w.cx.now);
            return Err(Halt::Waits(WaitReason::NotAdmitted));
        }
        let remove: Vec<Member> = remove.iter().cloned().collect();
        let (kind, prepared) = match &self.group {
            Some(group) => (KeyEventKind::REKEYED, group.re_key(self.last(), add, &remove, w.cx.random)),
            None => {
                (KeyEventKind::CREATED, MlsGroup::create(self.id, self.last(), own.key, add, w.cx.random))
            }
        };
        let renews = self.group.is_none() || add.is_empty() || !remove.is_empty();
        let prepared = prepared.and_then(|it| it.with_boxes(&boxes, next, w.cx.random));
        match prepared.and_then(|it| it.signed_after(self.admissions.as_ref(), kind, own.key, next)) {
            Ok(prepared) => {
                let mut event = OwnKeyEvent::new(kind, prepared.key_event.into(), self.agreed_users());
                (event.pending, event.renews) = (Some(prepared.pending), renews);
                return Err(self.put(w, event));
            }
            Err(ReKeyError::CannotAdd(device)) => drop(self.planning.prekeys.insert((device, true), None)),
            Err(ReKeyError::TooLarge | ReKeyError::TooManyDevices) if !add.is_empty() => {
                let left_out =
                    add.iter().skip(add.len() / 2).map(|prekey| ((prekey.member().clone(), true), None));
                self.planning.prekeys.extend(left_out);
            }
            Err(_) if self.group.is_some() => (self.group, self.unsaved.group) = (None, true),
            Err(_) => return Err(Halt::Refused(ErrorCode::GroupFull.into())),
        }
        Err(w.next_turn())
    }

    /// Has the device lists read once more of the users whom this device has made members by `next`.
    ///
    /// Users announce a removed device only where the key log admits them. One who has removed a device since this device read
    /// their list has found no admission here, and so tells nobody.
    pub(super) fn watch_entered_users(&mut self, w: &mut Work<'_>, next: &Admissions) {
        let now = w.users.moment();
        for (user, terms) in next.users.iter().filter(|(user, _)| *user != w.me) {
            let before = self.admissions.as_ref().and_then(|before| before.users.get(user));
            if terms.since.is_some() && terms.list.is_some() && before.is_none_or(|it| it.since.is_none()) {
                self.planning.entered.insert(user.clone(), now);
            }
        }
    }

    /// Records that a `CREATED` or `REKEYED` of this device is in the key log.
    pub(super) fn own_re_key_applied(&mut self, w: &Work<'_>, renews: bool) {
        self.planning.prekeys.retain(|_, prekey| prekey.is_none());
        if let Some(agreement) = &mut self.agreement {
            agreement.roots.drain(..std::mem::take(&mut agreement.planned));
        }
        self.past.own_event_applied();
        let number = self.next();
        if let Some(trusted) = &mut self.trusted {
            trusted.is_applied |= self.admissions.is_none();
            trusted.own_from.get_or_insert(number);
        }
        if renews {
            self.change().must_re_key = false;
            self.begin_period(w);
        }
    }
}

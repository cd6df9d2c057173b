//! The queries by which the user admits others or changes a group.
//!
//! An invitation is signed first, and then requested. The stored intention is settled against the roster afterwards, in the
//! same way after a success, a refusal and a crash: the user is admitted if the roster has them, and withdrawn if not.

use std::collections::BTreeSet;

use iris_client_base::QueryNumber;
use iris_e2ee::{Admissions, CollectTree};
use iris_types::keys::KeyEvent;
use iris_types::limits::QUERIES_MAX;
use iris_types::request::Sent;
use iris_types::{ConversationId, ErrorCode, GroupChange, KeyEventNumber, Policy, Seq, Target, UserId};

use super::halt::{Halt, Step};
use super::state::record::Record;
use super::state::roster::{GroupQuery, Roster};
use super::state::trusted::Trusted;
use super::state::{Conversation, Work};
use crate::{EncryptionFailure, Keys, Readiness, Turn, WaitReason};

impl Conversation {
    /// Returns `true` if a change by this user has yet to be signed.
    pub(super) fn has_own_change(&self) -> bool {
        !self.record.admitting.is_empty()
            || self.record.opens_history.is_some()
            || self.opening.wish.is_some()
    }

    fn has_query_about(&self, user: &UserId) -> bool {
        let is_about = |query: &GroupQuery| matches!(query, GroupQuery::Held(it) | GroupQuery::Released(it) if it == user);
        self.queries.values().any(is_about)
    }

    /// Returns `true` if a user whom this user wanted in the group is there, or may still get there.
    pub(super) fn is_admitting(&self, user: &UserId, roster: &Roster) -> bool {
        roster.users.contains_key(user) || self.has_query_about(user)
    }

    /// Returns `true` if a held invitation or addition would rely on an admission that another device may still withdraw.
    /// A key event of this device prevents that: it comes before the withdrawal and ends the right to it, or it is refused.
    pub(super) fn needs_own_signature(&self, next: &Admissions, roster: &Roster) -> bool {
        self.queries.values().any(|query| {
            matches!(query, GroupQuery::Held(user) if next.users.contains_key(user)
                && !roster.users.contains_key(user)
                && !self.planning.secured.contains(user))
        })
    }

    /// Accepts the key log for a group's creator if the admissions at which the device has begun have only founders.
    pub(super) fn compare_founders(&mut self) {
        let founders = self.trusted.as_mut().filter(|trusted| trusted.awaits_first_admissions());
        if let Some((founders, first)) = founders.zip(self.reading.first_users.as_ref()) {
            founders.is_applied = first.iter().all(|user| {
                founders.admissions.users.contains_key(user) || self.record.removed_founders.contains(user)
            });
        }
    }

    /// Updates the admissions that this device has signed, for a key event that replaces the admissions by `next`.
    pub(super) fn carry_signed(&mut self, event: &KeyEvent, next: &Admissions) {
        let is_own = self.own_event.as_ref().is_some_and(|own| own.is(event));
        let before = self.admissions.as_ref().filter(|_| is_own);
        let Record { admitting, signed, .. } = &mut self.record;
        signed.extend(
            admitting.keys().filter(|user| before.is_some_and(|it| !it.users.contains_key(*user))).cloned(),
        );
        signed.retain(|user| is_own && admitting.contains_key(user) && next.users.contains_key(user));
        self.planning.secured.extend(admitting.keys().filter(|_| is_own).cloned());
        self.planning.secured.retain(|user| next.users.contains_key(user));
    }

    /// Forgets the intentions whose queries have ended, because the admissions agree with them.
    pub(super) fn own_changes_applied(&mut self) {
        if self.has_own_change() {
            let mut admitting = std::mem::take(&mut self.change().admitting);
            admitting.retain(|user, _| self.has_query_about(user));
            self.record.signed.retain(|user| admitting.contains_key(user));
            self.record.admitting = admitting;
            let is_changing = self
                .queries
                .values()
                .any(|query| matches!(query, GroupQuery::Policy { .. } | GroupQuery::Open));
            self.unsaved.opening |= self.opening.wish.take_if(|_| !is_changing).is_some();
            self.record.opens_history = self.record.opens_history.filter(|_| is_changing);
        }
    }

    pub(super) fn begin_query(&mut self, number: QueryNumber, query: GroupQuery) {
        match &query {
            GroupQuery::Admit(user) | GroupQuery::Held(user) => {
                self.change().admitting.insert(user.clone(), None);
                if matches!(query, GroupQuery::Admit(_)) {
                    self.user_admitted(user);
                }
            }
            // The server's policy is the other condition, so a refusal or a crash opens nothing.
            GroupQuery::Policy { is_open: true } | GroupQuery::Open => {
                self.change().opens_history = Some(true)
            }
            // A confirmed closing is signed first.
            GroupQuery::Share { opens: true } => _ = self.change_opening().wish.get_or_insert(true),
            _ => {}
        }
        if query.needs_re_key() || query == GroupQuery::State {
            self.read_again();
        }
        self.queries.insert(number, query);
    }

    /// Processes the end of a change. `seq` is `None` if the server has not written one.
    fn end_query(&mut self, number: QueryNumber, is_done: bool, seq: Option<Seq>) {
        match self.queries.remove(&number) {
            Some(GroupQuery::Released(user)) => drop(self.change().admitting.insert(user, seq)),
            // The server may hide the removal from the key log and the roster.
            Some(GroupQuery::Remove(user)) if is_done => {
                if let Some(trusted) = self.trusted.as_mut().filter(|trusted| !trusted.is_applied)
                    && trusted.admissions.users.remove(&user).is_some()
                {
                    self.unsaved.admissions = true;
                    self.record.removed_founders.insert(user.clone());
                }
                if !self.has_query_about(&user) {
                    self.change().admitting.remove(&user);
                }
                self.change().removed.insert(user.clone());
                self.own_removal_done(&user, seq);
                self.depart(user);
            }
            Some(GroupQuery::Policy { is_open }) => self.change().opens_history = is_done.then_some(is_open),
            // A group that cannot be encrypted yet gets its marker later.
            Some(GroupQuery::Open) => {
                self.change().opens_history = is_done.then_some(true);
                self.change_opening().wish = is_done.then_some(true);
            }
            Some(GroupQuery::Share { opens: true }) => self.end_wish_to_open(),
            // The server may hide the closing from the roster.
            Some(GroupQuery::Close) if is_done => self.change_opening().wish = Some(false),
            _ => return,
        }
        self.read_again();
    }

    /// Returns how a query goes on that has waited for a key event, or `None` if it has ended.
    fn released(&self, number: QueryNumber) -> Option<WaitingQuery> {
        Some(match self.queries.get(&number)? {
            GroupQuery::Open => WaitingQuery::Opens(number, self.last()),
            _ => WaitingQuery::Released(number),
        })
    }
}

/// The fate of a query that has waited for the MLS group to be up to date.
#[derive(Clone, Copy, Debug)]
pub enum WaitingQuery {
    /// Its change is signed, and its request may leave.
    Released(QueryNumber),
    /// It opens a group whose marker stands after this key event. Its request may leave, and has to name that key event.
    Opens(QueryNumber, KeyEventNumber),
    /// It has got its last event, and its request must not leave.
    Ended(QueryNumber),
}

impl Keys {
    /// Notes a query that creates a group.
    pub fn creation_asked(&mut self, number: QueryNumber, members: Vec<UserId>, policy: Policy) {
        self.conversations.founders.insert(number, (members, policy));
    }

    /// Notes a query that changes a group. Returns `true` if its request has to wait for a key event.
    pub fn change_asked(
        &mut self,
        number: QueryNumber,
        group: ConversationId,
        change: &GroupChange,
        me: &UserId,
    ) -> bool {
        let keys = &mut self.conversations;
        let query = match change {
            GroupChange::Invite(user) | GroupChange::Add(user) => GroupQuery::Held(user.clone()),
            // Removing oneself is leaving.
            GroupChange::Remove(user) if user != me => GroupQuery::Remove(user.clone()),
            GroupChange::SetPolicy(policy) => {
                GroupQuery::Policy { is_open: policy.allows(Policy::OPEN_HISTORY) }
            }
            GroupChange::ShareHistory => GroupQuery::Share { opens: false },
            GroupChange::SetOpen(true) | GroupChange::OpenAfter(_) => GroupQuery::Share { opens: true },
            GroupChange::SetOpen(false) => GroupQuery::Close,
            _ => return false,
        };
        let conversation = keys.conversation(group, &Target::Group(group));
        if conversation.writes_plain_text() {
            return false;
        }
        let is_held = query.needs_re_key();
        conversation.begin_query(number, query);
        keys.changes.insert(number, group);
        keys.due.insert(group);
        is_held
    }

    /// Begins an opening again that the server has refused because another key event came first, which may have dropped the
    /// marker. Returns `true` if the query is such an opening. Its request then has to wait as at first.
    pub fn opening_overtaken(&mut self, number: QueryNumber) -> bool {
        let keys = &mut self.conversations;
        let Some(&group) = keys.changes.get(&number) else { return false }; // The query changes no group.
        let conversation = keys.conversation(group, &Target::Group(group));
        if conversation.queries.get(&number) != Some(&GroupQuery::Open) {
            return false;
        }
        conversation.queries.insert(number, GroupQuery::Share { opens: true });
        conversation.read_again();
        keys.due.insert(group);
        true
    }

    /// Processes the end of a query, if it has created or changed a group.
    pub fn group_query_ended(
        &mut self,
        number: QueryNumber,
        is_done: bool,
        sent: Option<&Sent>,
        me: &UserId,
    ) {
        let keys = &mut self.conversations;
        if let Some(group) = keys.changes.remove(&number) {
            keys.conversation(group, &Target::Group(group)).end_query(
                number,
                is_done,
                sent.map(|sent| sent.seq),
            );
            keys.due.insert(group);
        }
        let Some(((members, policy), sent)) = keys.founders.remove(&number).zip(sent) else { return }; // No group was created.
        self.users.creators.created(sent.conversation, me, sent.sent_at);
        let conversation = keys.conversation(sent.conversation, &Target::Group(sent.conversation));
        // The server knows the id from the request on, so the device may already have followed a false key log.
        let users =
            members.into_iter().chain([me.clone()]).map(|user| (user, Default::default())).collect_tree();
        let admissions = Admissions { history_from: None, users };
        (conversation.trusted, conversation.unsaved.admissions) =
            (Some(Trusted { admissions, ..Trusted::default() }), true);
        conversation.compare_founders();
        conversation.confirm();
        // The creator admits itself. That creates the MLS group at once, so that nobody has to take the roster on trust.
        conversation.change().admitting.insert(me.clone(), None);
        conversation.record.opens_history = Some(policy.allows(Policy::OPEN_HISTORY));
        conversation.planning.ready = None;
        keys.due.insert(sent.conversation);
    }

    pub(crate) fn allow_plain_text(
        &mut self,
        query: QueryNumber,
        with: &Target,
        is_allowed: bool,
        turn: &mut Turn<'_>,
    ) {
        self.with_conversation(with, turn, |conversation, w| {
            // The server may already have the key event that is on its way.
            if is_allowed && (conversation.is_encrypted() || conversation.own_event.is_some()) {
                return w.cx.fail(query, EncryptionFailure::AlreadyEncrypted);
            }
            conversation.change().allows_plain_text = is_allowed;
            conversation.old_clients.are_left_out = !is_allowed;
            conversation.has_sends &= !is_allowed;
            w.cx.done(query);
        });
    }

    /// Begins a query that admits a user, or without one a query for the conversation's state.
    pub(crate) fn ask_conversation(
        &mut self,
        query: QueryNumber,
        target: &Target,
        admitted: Option<UserId>,
        turn: &mut Turn<'_>,
    ) {
        self.with_conversation(target, turn, |conversation, w| {
            if conversation.queries.len() >= QUERIES_MAX {
                return w.cx.refuse(query, ErrorCode::Busy.into());
            }
            conversation.begin_query(query, admitted.map_or(GroupQuery::State, GroupQuery::Admit));
        });
        self.wake(target, turn.me);
    }

    /// Ends or releases the queries that have waited for the MLS group to be up to date.
    pub fn end_waiting_queries(
        &mut self,
        target: &Target,
        readiness: &Readiness,
        turn: &mut Turn<'_>,
    ) -> Vec<WaitingQuery> {
        let result = &readiness.to_step();
        let lacks_keys = matches!(result, Err(Halt::Waits(WaitReason::NoKeys { .. })));
        let mut releases = result.is_ok();
        let (ended, admitted) = self.with_conversation(target, turn, |conversation, w| {
            // Nothing has to be signed in a group that cannot be encrypted yet. The intention stays stored until it can.
            releases |= lacks_keys && !conversation.is_encrypted();
            let ended: Vec<_> =
                conversation.queries.extract_if(.., |_, query| query.needs_re_key()).collect();
            let admitted = conversation.admissions.iter().flat_map(|admissions| admissions.users.keys());
            let admitted = admitted
                .chain(conversation.readers.admitted.iter().filter(|_| conversation.admissions.is_none()));
            let admitted: BTreeSet<UserId> = admitted.filter(|_| !ended.is_empty()).cloned().collect_tree();
            for (number, query) in &ended {
                match (query, result) {
                    (GroupQuery::Held(user), _) if releases => {
                        drop(conversation.queries.insert(*number, GroupQuery::Released(user.clone())))
                    }
                    (GroupQuery::Share { opens }, _) if releases && !conversation.has_own_floor(w) => {
                        let released =
                            if *opens { GroupQuery::Open } else { GroupQuery::Policy { is_open: true } };
                        conversation.begin_query(*number, released);
                    }
                    // A failed query must not open the group or admit anybody later.
                    (GroupQuery::Share { opens: true }, _) => conversation.end_wish_to_open(),
                    (GroupQuery::Admit(user), Err(_)) => drop(conversation.change().admitting.remove(user)),
                    _ => {}
                }
            }
            (ended, admitted)
        });
        let mut queries = Vec::new();
        for (number, query) in ended {
            if let Some(released) = self.with_conversation(target, turn, |it, _| it.released(number)) {
                queries.push(released);
                continue;
            }
            queries.push(WaitingQuery::Ended(number));
            self.conversations.changes.remove(&number);
            self.with_conversation(target, turn, |conversation, w| {
                let failure = match query {
                    GroupQuery::Agree => conversation.end_agreement(),
                    GroupQuery::Share { .. } => Some(EncryptionFailure::NoEarlierKeys),
                    _ => None,
                };
                let is_done = match &query {
                    GroupQuery::Admit(user) => admitted.contains(user),
                    query => *query == GroupQuery::Agree && result.is_ok() && failure.is_none(),
                };
                end_waiting_query(w, number, result, is_done, failure);
            });
        }
        queries
    }
}

/// Gives a query its last event. `is_done` is `true` if the key log has what the query wanted.
fn end_waiting_query(
    w: &mut Work<'_>,
    number: QueryNumber,
    result: &Step,
    is_done: bool,
    failure: Option<EncryptionFailure>,
) {
    match result {
        Ok(()) | Err(Halt::Waits(WaitReason::Unconfirmed { .. })) if is_done => w.cx.done(number),
        Ok(()) => w.cx.fail(number, failure.unwrap_or(EncryptionFailure::NotMember)),
        Err(Halt::Refused(refusal)) => w.cx.refuse(number, *refusal),
        Err(Halt::Waits(reason)) if reason.is_old_server(w.me) => {
            w.cx.refuse(number, ErrorCode::UnknownOpcode.into())
        }
        Err(Halt::Waits(WaitReason::NoKeys { .. })) => w.cx.fail(number, EncryptionFailure::NoKeys),
        Err(Halt::Waits(WaitReason::NotApproved)) => w.cx.fail(number, EncryptionFailure::NotApproved),
        Err(Halt::Waits(WaitReason::IdentityChanged { .. })) => {
            w.cx.fail(number, EncryptionFailure::SafetyNumberChanged)
        }
        Err(Halt::Waits(WaitReason::Unconfirmed { .. })) => w.cx.fail(number, EncryptionFailure::Unconfirmed),
        Err(_) => w.cx.fail(number, EncryptionFailure::KeysUnavailable),
    }
}

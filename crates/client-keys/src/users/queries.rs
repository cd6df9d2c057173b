//! Queries of the application about users and devices.
//!
//! A query that changes the device list is tried again after each check until the list shows its result. So a lost answer
//! and a race with another device need no rules of their own.

use std::collections::BTreeSet;

use iris_client_base::QueryNumber;
use iris_e2ee::{CollectTree, DeviceList, PublicKey, RecoveryKey, Signer};
use iris_types::keys::KeyRequest;
use iris_types::{DeviceId, ErrorCode, Refusal};

use super::Users;
use super::check::View;
use super::list_facts::first_key;
use super::moment::Moment;
use super::tag::Tag;
use crate::api::{DeviceState, EncryptionEvent, EncryptionFailure, EncryptionQuery, OwnDevice};
use crate::context::Context;

/// A query that waits for the server.
#[derive(Debug)]
pub(super) struct Waiting {
    number: QueryNumber,
    query: EncryptionQuery,
    /// Only reads that begin later count for the query.
    since: Moment,
    /// The key with which an identity reset has begun the new device list.
    new_key: Option<PublicKey>,
    /// The recovery key to install, if the application has chosen it.
    chosen: Option<RecoveryKey>,
}

/// Result of a step of a query.
#[derive(Debug)]
pub(super) enum Progress {
    Writes(KeyRequest),
    /// Something else is on its way, and leads to another check.
    Waits,
    Done,
    /// The query has ended with an event of its own.
    Answered,
}

impl Users {
    pub(crate) const fn open_queries(&self) -> usize {
        self.queries.len()
    }

    pub(crate) fn ask(&mut self, number: QueryNumber, query: EncryptionQuery, cx: &mut Context<'_>) {
        self.is_touched = true;
        let (query, since) = match query {
            EncryptionQuery::RemoveLostDevice { device, since } => {
                (EncryptionQuery::RemoveDevice { device, is_lost: true }, Some(since))
            }
            query => (query, None),
        };
        let progress = match &query {
            EncryptionQuery::SetCompared { user, safety_number, is_compared } => {
                self.set_compared(user, safety_number, *is_compared, cx).map(|()| Progress::Done)
            }
            EncryptionQuery::AcceptIdentity { user } => {
                self.accept_identity(user, cx).map(|()| Progress::Done)
            }
            EncryptionQuery::RemoveDevice { device, is_lost } => {
                self.begin_removal(device, *is_lost, since, cx).map(|()| Progress::Waits)
            }
            _ => Ok(Progress::Waits),
        };
        if !matches!(query, EncryptionQuery::Contact { .. }) {
            self.check.end_pause();
            self.check_again();
        }
        let chosen = self.chosen_recovery_keys.remove(&number);
        self.record(Waiting { number, query, since: self.moment, new_key: None, chosen }, progress, cx);
    }

    /// Returns `true` if a query installs a recovery key that the application has chosen.
    pub(super) fn installs_chosen_key(&self) -> bool {
        self.queries.iter().any(|waiting| waiting.chosen.is_some())
    }

    /// Returns the key of a query that is to approve this device.
    pub(super) fn offered_recovery_key(&self) -> Option<RecoveryKey> {
        self.queries.iter().find_map(|waiting| match &waiting.query {
            EncryptionQuery::Recover { key } => Some(key.clone()),
            _ => None,
        })
    }

    pub(super) fn answer_contacts(&mut self, cx: &mut Context<'_>) {
        for waiting in std::mem::take(&mut self.queries) {
            match &waiting.query {
                EncryptionQuery::Contact { user }
                    if self.read_since(user, waiting.since, cx) && !self.is_setting_up() =>
                {
                    match self.contact(user) {
                        Ok(contact) => cx.event(EncryptionEvent::Contact { query: waiting.number, contact }),
                        Err(failure) => cx.fail(waiting.number, failure),
                    }
                }
                _ => self.queries.push(waiting),
            }
        }
    }

    pub(super) fn answer_devices(&mut self, view: &View, cx: &mut Context<'_>) {
        let is_setting_up = self.is_setting_up();
        let is_due = |waiting: &mut Waiting| {
            waiting.query == EncryptionQuery::Devices && waiting.since < view.began && !is_setting_up
        };
        let due: Vec<Waiting> = self.queries.extract_if(.., is_due).collect();
        for waiting in due {
            cx.event(EncryptionEvent::Devices { query: waiting.number, items: self.own_devices(view) });
        }
    }

    /// Takes a step of each query, up to the first that has to write. Returns that write.
    pub(super) fn run_queries(&mut self, view: &View, cx: &mut Context<'_>) -> Option<KeyRequest> {
        let mut write = None;
        for mut waiting in std::mem::take(&mut self.queries) {
            let is_due = write.is_none() && waiting.since < view.began && !self.is_setting_up();
            let progress = if is_due { self.step(&mut waiting, view, cx) } else { Ok(Progress::Waits) };
            write = write.or(self.record(waiting, progress, cx));
        }
        write
    }

    /// Ends the queries that depend on a check, after the server has refused one of its requests.
    pub(super) fn refuse_queries(&mut self, refusal: Refusal, cx: &mut Context<'_>) {
        self.queries.drain(..).for_each(|waiting| cx.refuse(waiting.number, refusal));
    }

    /// Ends the queries that a server without encryption cannot answer. Such a server does revoke devices.
    pub(super) fn refuse_key_queries(&mut self, cx: &mut Context<'_>) {
        for waiting in std::mem::take(&mut self.queries) {
            match &waiting.query {
                EncryptionQuery::RemoveDevice { device, .. }
                    if cx.requests.has(Tag::Revoke(device.clone())) =>
                {
                    self.queries.push(waiting);
                }
                _ => cx.refuse(waiting.number, ErrorCode::UnknownOpcode.into()),
            }
        }
    }

    pub(super) fn end_removal_queries(
        &mut self,
        of: &DeviceId,
        result: Result<(), Refusal>,
        cx: &mut Context<'_>,
    ) {
        let is_removal = |waiting: &mut Waiting| matches!(&waiting.query, EncryptionQuery::RemoveDevice { device, .. } if device == of);
        for waiting in self.queries.extract_if(.., is_removal) {
            match result {
                Ok(()) => cx.done(waiting.number),
                Err(refusal) => cx.refuse(waiting.number, refusal),
            }
        }
    }

    /// Returns `true` while the device gets its keys without the user's help. Queries wait for that.
    fn is_setting_up(&self) -> bool {
        let state = &self.keys.state;
        let is_waiting = self.membership.has_asked && !self.has_entry();
        self.membership.must_renew || !(state.is_listed || state.removed.is_some() || is_waiting)
    }

    /// Ends a query or keeps it, as its step demands. Returns the step's write.
    fn record(
        &mut self,
        waiting: Waiting,
        progress: Result<Progress, EncryptionFailure>,
        cx: &mut Context<'_>,
    ) -> Option<KeyRequest> {
        match progress {
            Ok(Progress::Writes(write)) => {
                self.queries.push(waiting);
                return Some(write);
            }
            Ok(Progress::Waits) => self.queries.push(waiting),
            Ok(Progress::Done) => cx.done(waiting.number),
            Ok(Progress::Answered) => {}
            Err(failure) => cx.fail(waiting.number, failure),
        }
        None
    }

    fn step(
        &mut self,
        waiting: &mut Waiting,
        view: &View,
        cx: &mut Context<'_>,
    ) -> Result<Progress, EncryptionFailure> {
        match &waiting.query {
            EncryptionQuery::Approve { code } => self.approve(code, view, cx),
            EncryptionQuery::Refuse { device } => {
                if !self.applicants(view).iter().any(|applicant| applicant.member().device == *device) {
                    return Err(EncryptionFailure::NoSuchDevice);
                }
                self.begin_removal(device, false, None, cx)?;
                waiting.query = EncryptionQuery::RemoveDevice { device: device.clone(), is_lost: false };
                Ok(Progress::Waits)
            }
            EncryptionQuery::RemoveDevice { device, .. } => self.removal_progress(device, cx),
            EncryptionQuery::CreateRecoveryKey { current } => {
                self.create_recovery_key(waiting.number, current.as_ref(), waiting.chosen.as_ref(), view, cx)
            }
            EncryptionQuery::Recover { key } => {
                Ok(self.recover(key, view, cx)?.map_or(Progress::Done, Progress::Writes))
            }
            EncryptionQuery::RequestApproval => {
                if self.keys.device.is_none() {
                    self.make_key(cx);
                    self.check_again();
                }
                Ok(Progress::Done)
            }
            EncryptionQuery::ResetIdentity => {
                if waiting.new_key.is_some() && waiting.new_key == self.keys.key().map(|key| key.member().key)
                {
                    return Ok(Progress::Done);
                }
                // Another device has reset the identity after this one. If both tried again, they would never stop.
                let has_begun = |list: &DeviceList| first_key(list) == waiting.new_key;
                if waiting.new_key.is_some() && self.former_lists(&self.user).iter().any(has_begun) {
                    self.keys.next_key.take(cx);
                    return Ok(Progress::Done);
                }
                let key = self.next_key(cx);
                waiting.new_key = Some(key.member().key);
                let entry = self.begin_identity(&DeviceList::create(&key, cx.time));
                entry.map(Progress::Writes).ok_or(EncryptionFailure::DeviceListUnusable)
            }
            // The other queries are answered without a write.
            _ => Ok(Progress::Waits),
        }
    }

    fn approve(&self, code: &str, view: &View, cx: &Context<'_>) -> Result<Progress, EncryptionFailure> {
        let own = self.own().ok_or(EncryptionFailure::NotApproved)?;
        let (credential, answer) = self.device_with_code(code, view).ok_or(EncryptionFailure::WrongCode)?;
        let is_listed = own.list.has(credential.member());
        match answer {
            _ if !is_listed && own.list.has_had(credential.member()) => Err(EncryptionFailure::WrongCode),
            Some(answer) => Ok(Progress::Writes(answer)),
            None if is_listed => Ok(Progress::Done),
            None => self.add_device(credential, Signer::Device(own.key), view, cx).map(Progress::Writes),
        }
    }

    fn removal_progress(&self, device: &DeviceId, cx: &Context<'_>) -> Result<Progress, EncryptionFailure> {
        let state = &self.keys.state;
        let plan = state.removals.get(device);
        if plan.is_some() && state.is_listed || cx.requests.has(Tag::Revoke(device.clone())) {
            Ok(Progress::Waits)
        } else if let Some(is_lost) = plan {
            // This device was itself removed meanwhile, so it could only revoke the other one.
            if *is_lost { Err(EncryptionFailure::NotApproved) } else { Ok(Progress::Done) }
        } else if self.own_list().is_some_and(|list| list.device(device).is_some()) {
            Err(EncryptionFailure::DeviceListUnusable)
        } else {
            Ok(Progress::Done)
        }
    }

    fn own_devices(&self, view: &View) -> Vec<OwnDevice> {
        let listed: BTreeSet<&DeviceId> = self
            .own_list()
            .into_iter()
            .flat_map(DeviceList::devices)
            .map(|member| &member.device)
            .collect_tree();
        let applicants = self.applicants(view);
        let asks = |device: &DeviceId| match *device == self.device {
            true => self.keys.device.is_some() && !self.has_entry(),
            false => applicants.iter().any(|applicant| applicant.member().device == *device),
        };
        let all: BTreeSet<&DeviceId> =
            view.sessions.iter().map(|session| &session.device).chain(listed.iter().copied()).collect_tree();
        let item = |device: &DeviceId| OwnDevice {
            device: device.clone(),
            state: match (asks(device), listed.contains(device)) {
                (true, _) => DeviceState::AsksForApproval,
                (false, true) => DeviceState::Approved,
                (false, false) => DeviceState::WithoutKeys,
            },
            session: view.sessions.iter().find(|session| session.device == *device).cloned(),
        };
        all.into_iter().map(item).collect()
    }
}

//! The check: reads what the server has of this device's user, and makes the first write that is missing.
//!
//! The shared values are read first, and then the device list and the sessions. So the list is never older than a value,
//! and the device does not take a value that another device has just written for a wrong one.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_e2ee::{AppendError, DeviceList, ListChange, Signer};
use iris_types::keys::{AppendDeviceList, KeyAnswer, KeyRequest};
use iris_types::limits::{KEY_PAUSE_MS, KEY_WRITE_ROUNDS_MAX, SHARED_VALUES_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, Request};
use iris_types::{DeviceId, DeviceSummary, ErrorCode, Monotonic, Refusal, Timestamp};

use super::list_facts::ListFacts;
use super::moment::Moment;
use super::tag::Tag;
use super::{Own, Users};
use crate::context::Context;

/// The result of a check's reads, apart from the device list.
#[derive(Debug)]
pub(super) struct View {
    /// Beginning of the check.
    pub(super) began: Moment,
    pub(super) values: BTreeMap<Bytes, Bytes>,
    pub(super) sessions: Vec<DeviceSummary>,
    pub(super) facts: ListFacts,
}

impl View {
    pub(super) fn value(&self, name: &str) -> Option<&[u8]> {
        self.values.get(name.as_bytes()).map(|bytes| &bytes[..])
    }

    pub(super) fn has_session(&self, device: &DeviceId) -> bool {
        self.sessions.iter().any(|session| session.device == *device)
    }
}

#[derive(Debug, Default)]
enum Stage {
    #[default]
    Resting,
    Values(View),
    /// The device list is read after `since`.
    ListAndSessions {
        view: View,
        since: Moment,
        has_sessions: bool,
    },
    Writing {
        unanswered: usize,
        refusal: Option<Refusal>,
    },
}

#[derive(Debug, Default)]
pub(super) struct Check {
    stage: Stage,
    /// Time of the next check.
    due_at: Option<Monotonic>,
    paused_until: Monotonic,
    /// Number of checks in a row that have ended with writes.
    pub(super) rounds: u32,
    /// The server's last position when this device last gave it a lost entry.
    pub(super) repaired_after: Option<u32>,
    /// `true` once a check of this connection has read the device list.
    pub(super) has_read: bool,
    /// The server's generation, once this connection has read the device list.
    pub(super) generation: Option<u16>,
    /// `true` once the server has answered a sync on this connection, and so has not reported a restore.
    has_inbox: bool,
    /// `true` if the checks cannot bring about what messages wait for, so that those leave without it.
    pub(super) is_stuck: bool,
}

impl Check {
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.due_at.filter(|_| matches!(self.stage, Stage::Resting)).map(|at| at.max(self.paused_until))
    }

    /// Plans a check for the time `at` at the latest.
    pub(super) fn plan(&mut self, at: Monotonic) {
        self.due_at = Some(self.due_at.map_or(at, |planned| planned.min(at)));
    }

    pub(super) const fn end_pause(&mut self) {
        self.paused_until = Monotonic(0);
    }
}

impl Users {
    /// Returns `true` once the server has accepted the device's cursor on this connection.
    pub(crate) const fn has_inbox(&self) -> bool {
        self.check.has_inbox
    }

    pub(crate) const fn inbox_arrived(&mut self) {
        self.check.has_inbox = true;
    }

    pub(crate) const fn generation(&self) -> Option<u16> {
        self.check.generation
    }

    /// Sees to a check that begins after now.
    pub(crate) fn check_again(&mut self) {
        self.check.plan(Monotonic(0));
        self.is_touched = true;
    }

    /// Sees to a check after a read has changed the user's own device list, unless that read is part of one.
    pub(super) fn check_own_list(&mut self) {
        if !matches!(self.check.stage, Stage::Values(_) | Stage::ListAndSessions { .. }) {
            self.check_again();
        }
    }

    /// Returns `true` while messages and re-keys have to wait for the check. They name the newest entry of the device list, so the
    /// server must have that. And without the user key, a key epoch would get no box for its own author.
    pub(crate) fn is_checking(&self) -> bool {
        !self.check.is_stuck
            && (!self.check.has_read || self.is_unfinished() && !is_planted(Bug::SentBeforeRecoveryKey))
    }

    /// Returns `true` while the server may lack this device's entry, so that nobody could verify its signature.
    pub(crate) fn may_be_unlisted(&self) -> bool {
        !self.check.is_stuck && (!self.check.has_read || self.has_conflict())
    }

    /// Returns `true` while a device without a key backup may not have noticed a restore. It would never get deleted keys back.
    pub(crate) const fn may_miss_restore(&self) -> bool {
        !self.config.key_backup && !self.check.is_stuck && !self.check.has_read
    }

    fn has_conflict(&self) -> bool {
        self.lists.records.get(&self.user).is_some_and(|record| record.conflict.is_some())
    }

    /// Returns `true` if the server's device list is not the stored one, the user key is not published, or a new recovery key has
    /// yet to sign.
    fn is_unfinished(&self) -> bool {
        let lacks_user_key = |own: Own<'_>| self.config.key_backup && own.list.user_key_entry().is_none();
        let lacks_signature = |own: Own<'_>| {
            self.keys.new_recovery_key.get().is_some_and(|key| {
                let facts = ListFacts::of(own.list);
                facts.names(key) && !facts.is_signed_by_recovery_key
            })
        };
        self.has_conflict() || self.own().is_some_and(|own| lacks_user_key(own) || lacks_signature(own))
    }

    pub(super) fn advance_check(&mut self, cx: &mut Context<'_>) {
        if let Stage::ListAndSessions { since, has_sessions: true, .. } = self.check.stage
            && self.read_since(&self.user.clone(), since, cx)
            && let Stage::ListAndSessions { view, .. } = std::mem::take(&mut self.check.stage)
        {
            self.finish_reads(view, cx);
        }
        if self.check.deadline().is_some_and(|at| at <= cx.now) {
            self.check.due_at = None;
            let (began, facts) = (self.moment.next(), ListFacts::default());
            self.check.stage =
                Stage::Values(View { began, values: BTreeMap::new(), sessions: Vec::new(), facts });
            cx.requests.ask(Tag::SharedValues, KeyRequest::ReadSharedValues { after: Bytes::new() });
        }
    }

    pub(super) fn check_answered(&mut self, answer: Result<Answer, Refusal>, cx: &mut Context<'_>) {
        match (std::mem::take(&mut self.check.stage), answer) {
            (Stage::Values(mut view), Ok(Answer::Keys(KeyAnswer::SharedValues(page)))) => {
                let before = view.values.len();
                view.values.extend(page.values.into_iter().map(|value| (value.name, value.bytes)));
                let has_more = page.more && (before + 1..SHARED_VALUES_MAX).contains(&view.values.len());
                if let Some((after, _)) = view.values.last_key_value().filter(|_| has_more) {
                    cx.requests.ask(Tag::SharedValues, KeyRequest::ReadSharedValues { after: after.clone() });
                    self.check.stage = Stage::Values(view);
                    return;
                }
                let since = self.moment;
                self.read_since(&self.user.clone(), since, cx);
                cx.requests.ask(Tag::Sessions, Request::ListDevices);
                self.check.stage = Stage::ListAndSessions { view, since, has_sessions: false };
            }
            (Stage::ListAndSessions { view, since, .. }, Ok(Answer::Devices(sessions))) => {
                self.check.stage =
                    Stage::ListAndSessions { view: View { sessions, ..view }, since, has_sessions: true };
            }
            (Stage::Writing { unanswered, refusal }, answer) => {
                // Another device was faster, and the next check sees its entry.
                let refusal = refusal.or(answer.err().filter(|new| new.code != ErrorCode::DeviceListChanged));
                match (unanswered - 1, refusal) {
                    (0, Some(refusal)) => self.check_refused(refusal, cx),
                    (0, None) => self.check_again(),
                    (unanswered, refusal) => self.check.stage = Stage::Writing { unanswered, refusal },
                }
            }
            (_, answer) => self.check_refused(answer.err().unwrap_or(ErrorCode::BadFrame.into()), cx),
        }
    }

    /// Returns the request that appends a change to the user's device list.
    pub(super) fn append(
        &self,
        change: ListChange,
        by: Signer<'_>,
        time: Timestamp,
    ) -> Result<KeyRequest, AppendError> {
        let record = self.lists.records.get(&self.user).filter(|record| record.conflict.is_none());
        let (record, list) = record.zip(self.own_list()).ok_or(AppendError::Fork)?;
        Ok(append_at(record.position, false, &list.next_entry(change, by, time)?))
    }

    /// Returns the request that begins the device list `list`, which has one entry, whatever the server has.
    pub(super) fn begin_identity(&self, list: &DeviceList) -> Option<KeyRequest> {
        let record = self.lists.records.get(&self.user)?;
        let after = record.conflict.as_ref().map_or(record.position, |(_, chain)| chain.position);
        Some(append_at(after, true, list.entries().first()?))
    }

    fn check_refused(&mut self, refusal: Refusal, cx: &mut Context<'_>) {
        self.refuse_queries(refusal, cx);
        self.check.is_stuck = true;
        self.check.paused_until = cx.now.plus_millis(KEY_PAUSE_MS);
        self.check_again();
    }

    fn finish_reads(&mut self, mut view: View, cx: &mut Context<'_>) {
        if let Some(refusal) = self.lists.records.get(&self.user).and_then(|record| record.refusal) {
            return self.check_refused(refusal, cx);
        }
        self.check.has_read = true;
        view.facts = self.own_list().map(ListFacts::of).unwrap_or_default();
        let writes = self.missing_writes(&view, cx);
        self.check.is_stuck &= self.is_unfinished();
        if writes.is_empty() {
            self.check.rounds = 0;
            self.check.is_stuck = self.is_unfinished() && !self.expects_secrets();
            return;
        }
        self.check.rounds += 1;
        if self.check.rounds > KEY_WRITE_ROUNDS_MAX {
            self.check.paused_until = cx.now.plus_millis(KEY_PAUSE_MS);
            self.check.is_stuck = true;
        }
        self.check.stage = Stage::Writing { unanswered: writes.len(), refusal: None };
        for (index, write) in writes.into_iter().enumerate() {
            cx.requests.ask(Tag::Write(index), write);
        }
    }

    /// Takes from `view` what is new, and returns the most urgent writes. Queries come last, so that the answer to one
    /// means that all its consequences are at the server.
    fn missing_writes(&mut self, view: &View, cx: &mut Context<'_>) -> Vec<KeyRequest> {
        if let Some(repair) = self.repair_list(cx) {
            return vec![repair];
        }
        self.update_key(view, cx);
        self.take_secrets(view, cx);
        self.update_membership(view, cx);
        self.take_invitations(view, cx);
        self.take_values(view, cx);
        self.report_status(cx);
        self.answer_devices(view, cx);
        let entry = (self.enter_list(view, cx))
            .or_else(|| self.remove_device(view, cx))
            .or_else(|| self.name_recovery_key(view, cx))
            .or_else(|| self.name_invitation(view, cx))
            .or_else(|| self.add_secret(view, cx));
        let values = entry.map_or_else(|| self.missing_values(view, cx), |entry| vec![entry]);
        if !values.is_empty() {
            return values;
        }
        self.sign_with_recovery_key(view, cx)
            .or_else(|| self.publish_user_key(view, cx))
            .or_else(|| self.run_queries(view, cx))
            .or_else(|| self.release_held_secret(view))
            .into_iter()
            .collect()
    }
}

pub(super) fn append_at(after: u32, begins_identity: bool, entry: &[u8]) -> KeyRequest {
    let entry = Bytes::copy_from_slice(entry);
    KeyRequest::AppendDeviceList(AppendDeviceList { after, begins_identity, entry })
}

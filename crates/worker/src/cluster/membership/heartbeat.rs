//! Heartbeats of a cluster member. They also drive its start and its end, and show whether it can still reach the
//! engine.
//!
//! The worker's own loop begins each heartbeat. With a separate thread for them, a worker that hangs would seem alive.

use std::sync::Arc;

use iris_server_limits::{CUT_OFF_HEARTBEATS, DOUBT_HEARTBEATS, REFUSING_HEARTBEATS, SUSPECT_HEARTBEATS};
use iris_store::StoreError;
use iris_types::Monotonic;

use crate::calls::call::Work;
use crate::calls::members::{Heartbeat, HeartbeatResult, MemberRecord, MemberState, ServedVnodes};
use crate::cluster::membership::{Contact, Membership, Round, Stage};
use crate::config::WorkerIndex;
use crate::context::Context;
use crate::lifecycle::Phase;
use crate::memory::vnodes::Vnodes;
use crate::output::{Output, StopReason};
use crate::peer_messages::WorkerMessage;
use crate::pending_calls::CallPurpose;

impl Membership {
    /// Begins the next heartbeat if it is due. Also reports `Ready` once the new log has committed its first chunk, and
    /// stops serving if this member has missed too many of its own heartbeats.
    pub(crate) fn keep_alive(&mut self, cx: &mut Context) {
        if self.stage == Stage::Proving && cx.log.is_idle() {
            self.stage = Stage::Serving;
            cx.lifecycle.phase = Phase::Serving;
            self.is_outdated = true;
            cx.push_output(Output::Ready);
        }
        self.judge_contact(cx);
        if !matches!(self.round, Round::Planned(at) if at <= cx.clocks.mono) {
            return;
        }
        if self.is_log_stuck(cx) {
            self.round = Round::Planned(cx.clocks.mono.plus_millis(self.millis(1)));
            return;
        }
        self.round = Round::Running { began: cx.clocks.mono, state: self.state, is_repeated: false };
        let heartbeat = Heartbeat {
            index: cx.config.index,
            record: self.announce(cx),
            at: cx.clocks.now,
            is_first: !self.has_joined,
        };
        cx.call(Work::Heartbeat(Box::new(heartbeat)), CallPurpose::Heartbeat);
    }

    pub(crate) fn heartbeat_done(&mut self, cx: &mut Context, result: Result<HeartbeatResult, StoreError>) {
        let Round::Running { began, state, is_repeated } = self.round else {
            return cx.defect("the result of a heartbeat that is not under way");
        };
        self.round =
            Round::Planned(if is_repeated { cx.clocks.mono } else { began.plus_millis(self.millis(1)) });
        let mut registers = match result {
            Ok(HeartbeatResult::Written(registers)) => registers,
            Ok(HeartbeatResult::Conflict) => return, // The next heartbeat finds out who has written.
            Ok(HeartbeatResult::Replaced) => {
                return cx.stop(StopReason::Replaced { name: self.config.name.clone() });
            }
            Err(StoreError::Poisoned(what)) => return cx.stop(StopReason::Poisoned(what)),
            Err(error) => return cx.warn(format!("a heartbeat failed: {error}")),
        };
        // Others may have sealed the log meanwhile. The next commit finds that out.
        let is_late = self.detector.missed_at(REFUSING_HEARTBEATS).is_some_and(|at| at < cx.clocks.mono);
        if self.stage == Stage::Serving && (is_late || self.detector.is_slow(1)) {
            cx.log.force(cx.clocks.mono);
        }
        registers.records.remove(&cx.config.index);
        self.detector.heartbeat(registers.records, began, cx.clocks.mono);
        (self.plan, self.has_joined, self.is_outdated) = (registers.plan, true, true);
        if self.stage == Stage::Announcing {
            self.stage = Stage::Creating;
            cx.call(Work::CreateLog(cx.log.id), CallPurpose::Join);
        }
        if state == MemberState::Left {
            self.round = Round::Ended;
            cx.lifecycle.drain();
        }
    }

    pub(crate) fn log_created(&mut self, cx: &mut Context, result: Result<(), StoreError>) {
        match result {
            // The id is random, so the log exists only if an earlier attempt has created it.
            Ok(()) | Err(StoreError::LogExists(_)) => {
                self.stage = Stage::Proving;
                cx.lifecycle.has_log = true;
                cx.log.force(cx.clocks.mono);
            }
            Err(StoreError::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
            Err(error) => {
                self.stage = Stage::Announcing;
                cx.warn(format!("the log cannot be created: {error}"));
            }
        }
    }

    /// Handles a record that another member has sent in a message to announce a change early. If the member or its log
    /// is unknown, starts the next heartbeat at once, which reads all registers.
    pub(crate) fn announced(&mut self, cx: &Context, member: WorkerIndex, record: MemberRecord) {
        if self.detector.announced(member, record) {
            self.is_outdated = true;
        } else {
            self.hurry(cx.clocks.mono);
        }
    }

    /// Records `served` as the vnodes that this worker owns now, and tells the other members and the edges. Vnodes that
    /// are being released are left out of the list for the edges, so that the edges hold back requests for them.
    pub(crate) fn serve(&mut self, vnodes: &Vnodes, cx: &mut Context, served: ServedVnodes) {
        if !self.is_cut_off() {
            cx.push_output(Output::Serving(
                served.iter().copied().filter(|(vnode, _)| vnodes.accepts(*vnode)).collect(),
            ));
        }
        if served != self.served {
            (self.served, self.is_outdated) = (served, true);
            self.announce(cx);
        }
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let next = if let Round::Planned(at) = self.round { Some(at) } else { None };
        let worse = match self.contact {
            Contact::Good => self.detector.missed_at(DOUBT_HEARTBEATS),
            Contact::InDoubt => self.detector.missed_at(CUT_OFF_HEARTBEATS),
            Contact::CutOff | Contact::Returning(_) => None,
        };
        next.into_iter().chain(worse).min()
    }

    /// Makes the next heartbeat begin as soon as possible.
    pub(super) fn hurry(&mut self, now: Monotonic) {
        match &mut self.round {
            Round::Planned(at) => *at = now,
            Round::Running { is_repeated, .. } => *is_repeated = true,
            Round::Ended => {}
        }
    }

    /// Sends this member's current record to all live members, and returns it. A member whose process has died refuses
    /// the connection, so this also helps to detect failures early.
    pub(super) fn announce(&mut self, cx: &mut Context) -> MemberRecord {
        self.sequence += 1;
        let record = self.record(cx);
        for (to, _) in self.detector.others().filter(|(_, other)| other.is_alive()) {
            let message = WorkerMessage::Member(cx.config.index, Box::new(record.clone()));
            cx.push_output(Output::ToWorker { to, message });
        }
        record
    }

    pub(super) fn record(&self, cx: &Context) -> MemberRecord {
        MemberRecord {
            name: self.config.name.clone(),
            address: self.config.address.clone(),
            weight: self.config.weight,
            state: self.state,
            process: self.process,
            log: cx.log.id,
            sequence: self.sequence,
            sessions: cx.statistics.sessions,
            log_tail_bytes: cx.statistics.log_tail_bytes,
            vnodes: Arc::clone(&self.served),
        }
    }

    /// Returns `true` if the same append has been under way for `SUSPECT_HEARTBEATS` heartbeat intervals. The worker
    /// then stops its heartbeats, so that other members take over its vnodes.
    fn is_log_stuck(&mut self, cx: &Context) -> bool {
        let chunk = cx.log.in_flight.as_ref().map(|chunk| chunk.number);
        let known = self.in_flight.filter(|(known, _)| Some(*known) == chunk);
        self.in_flight = known.or(chunk.map(|chunk| (chunk, cx.clocks.mono)));
        let allowed_ms = self.detector.allowed_ms(SUSPECT_HEARTBEATS);
        known.is_some_and(|(_, since)| cx.clocks.mono.millis_since(since) >= allowed_ms)
    }

    fn judge_contact(&mut self, cx: &mut Context) {
        let has_missed =
            |heartbeats| self.detector.missed_at(heartbeats).is_some_and(|at| at <= cx.clocks.mono);
        let contact = match self.contact {
            _ if has_missed(CUT_OFF_HEARTBEATS) => Contact::CutOff,
            // The worker restarts only after a commit, because an engine that has lost commits repairs that in an append.
            Contact::CutOff if cx.lifecycle.has_log => {
                cx.log.force(cx.clocks.mono);
                Contact::Returning(cx.log.open_chunk(&cx.config.limits))
            }
            Contact::CutOff => Contact::Good,
            Contact::Returning(chunk) if chunk <= cx.log.committed => return cx.stop(StopReason::CutOff),
            Contact::Returning(chunk) => Contact::Returning(chunk),
            Contact::Good | Contact::InDoubt if has_missed(DOUBT_HEARTBEATS) => Contact::InDoubt,
            Contact::Good | Contact::InDoubt => Contact::Good,
        };
        if std::mem::replace(&mut self.contact, contact) != contact {
            self.is_outdated = true;
            if contact == Contact::CutOff {
                cx.push_output(Output::Serving(ServedVnodes::default()));
            }
        }
    }
}

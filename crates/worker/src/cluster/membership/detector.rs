//! The failure detector. It tracks the heartbeats of the other members of the cluster, and decides which ones are
//! suspects.
//!
//! A wrong suspicion costs a fail-over, but no data, because the suspect's log is sealed before its vnodes are claimed.
//!
//! All members write to the same engine. If this member's heartbeats are slow, so are those of the others, and all times
//! that count heartbeats get longer.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::{CUT_OFF_HEARTBEATS, DOUBT_HEARTBEATS, REFUSING_HEARTBEATS, SUSPECT_HEARTBEATS};
use iris_store::Version;
use iris_types::{LogId, Monotonic};

use crate::calls::members::{MemberRecord, MemberState};
use crate::config::WorkerIndex;

/// Latest records of the members of a cluster by member index, each with the version of the register from which it was
/// read.
pub(super) type Records = BTreeMap<WorkerIndex, (Version, MemberRecord)>;

/// Failure detector: tracks the heartbeats of the other members of the cluster, and marks silent ones as suspects.
#[derive(Debug)]
pub(super) struct Detector {
    heartbeat_ms: u64,
    others: BTreeMap<WorkerIndex, Observed>,
    /// Time at which this worker's last successful heartbeat began.
    last_heartbeat: Option<Monotonic>,
    /// Duration of that heartbeat if it was slow, otherwise 0. A heartbeat is slow if it took longer than its interval.
    /// One that took `CUT_OFF_HEARTBEATS` intervals has waited for an outage, which says nothing about the next one.
    slow_ms: u64,
}

/// Another member of the cluster: its latest record, and the signs that it may have failed.
#[derive(Debug)]
pub(super) struct Observed {
    /// The member's newest record, either read from its register or received in a message from the member.
    pub(super) record: MemberRecord,
    version: Version,
    /// Log and sequence of the record in the register. A rotation of the data key changes only the version, which is no
    /// sign of life.
    stored: (LogId, u64),
    /// Time at which this worker first saw the member's latest heartbeat. It is reset after this worker has missed
    /// several of its own heartbeats, because the member may have had the same trouble.
    silent_since: Monotonic,
    /// `true` if a connection to the member was refused since its last heartbeat. It then becomes a suspect after fewer
    /// missed heartbeats.
    is_refusing: bool,
    pub(super) is_suspect: bool,
}

impl Observed {
    /// Returns `true` if the member has neither left nor failed.
    pub(super) fn is_alive(&self) -> bool {
        !self.is_suspect && self.record.state != MemberState::Left
    }
}

impl Detector {
    pub(super) const fn new(heartbeat_ms: u64) -> Self {
        Self { heartbeat_ms, others: BTreeMap::new(), last_heartbeat: None, slow_ms: 0 }
    }

    pub(super) fn others(&self) -> impl Iterator<Item = (WorkerIndex, &Observed)> {
        self.others.iter().map(|(index, member)| (*index, member))
    }

    /// Returns the time at which this worker will have missed `heartbeats` of its own heartbeats, counted from the
    /// start of the last successful one. `None` if none has succeeded yet.
    pub(super) fn missed_at(&self, heartbeats: u64) -> Option<Monotonic> {
        self.last_heartbeat.map(|last| last.plus_millis(self.allowed_ms(heartbeats)))
    }

    /// Returns the time that counts as `heartbeats` missed heartbeats. It includes two slow ones, because that is the
    /// time from the start of one heartbeat to the end of the next.
    pub(super) const fn allowed_ms(&self, heartbeats: u64) -> u64 {
        heartbeats * self.heartbeat_ms + 2 * self.slow_ms
    }

    /// Returns `true` if the last successful heartbeat was slow, and took at least `heartbeats` intervals.
    pub(super) const fn is_slow(&self, heartbeats: u64) -> bool {
        self.slow_ms >= heartbeats * self.heartbeat_ms
    }

    /// Updates the other members from `records`, which a successful heartbeat of this worker has read between `began`
    /// and `now`. Members whose register has not changed for too long become suspects.
    pub(super) fn heartbeat(&mut self, records: Records, began: Monotonic, now: Monotonic) {
        // If this worker could not write for a while, the others may have had the same trouble.
        let was_away = self.missed_at(DOUBT_HEARTBEATS).is_none_or(|at| at < now);
        self.last_heartbeat = Some(began);
        let took_ms = now.millis_since(began);
        let is_slow = took_ms > self.heartbeat_ms && took_ms < CUT_OFF_HEARTBEATS * self.heartbeat_ms;
        self.slow_ms = if is_slow { took_ms } else { 0 };
        for (index, (version, record)) in records {
            let known = self.others.remove(&index);
            let stored = (record.log, record.sequence);
            let member = match known {
                Some(mut known) if known.stored == stored => {
                    known.version = version;
                    known.silent_since = if was_away { now } else { known.silent_since };
                    let allowed = if known.is_refusing { REFUSING_HEARTBEATS } else { SUSPECT_HEARTBEATS };
                    known.is_suspect |= began.millis_since(known.silent_since) >= self.allowed_ms(allowed);
                    known
                }
                known => {
                    let announced = known.map(|known| known.record).filter(|known| follows(known, &record));
                    let record = announced.unwrap_or(record);
                    Observed {
                        record,
                        version,
                        stored,
                        silent_since: now,
                        is_refusing: false,
                        is_suspect: false,
                    }
                }
            };
            self.others.insert(index, member);
        }
    }

    /// Stores a record that another member has sent in a message, if it is newer than the known one. It does not count
    /// as a heartbeat, because the sender may be unable to reach the engine. Returns `false` and ignores the record if
    /// the member is unknown, or if its last known record names another log.
    pub(super) fn announced(&mut self, index: WorkerIndex, record: MemberRecord) -> bool {
        let known = self.others.get_mut(&index).filter(|known| known.record.log == record.log);
        let Some(known) = known else { return false }; // The member is new, or the message is of an earlier worker.
        if follows(&record, &known.record) {
            known.record = record;
        }
        true
    }

    /// Records that a connection to the member was refused, so that it becomes a suspect sooner if its heartbeats stop.
    pub(super) fn refused(&mut self, index: WorkerIndex) {
        if let Some(member) = self.others.get_mut(&index) {
            member.is_refusing = true;
        }
    }

    /// Returns the logs of the live members in `records`, which must not be sealed. A member is live unless it has
    /// left, or is a suspect whose register is still unchanged.
    pub(super) fn live_logs(&self, records: &Records) -> BTreeSet<LogId> {
        let is_live = |(index, (version, record)): &(&WorkerIndex, &(Version, MemberRecord))| {
            let has_failed = |known: &Observed| known.is_suspect && known.version == *version;
            record.state != MemberState::Left && !self.others.get(index).is_some_and(has_failed)
        };
        records.iter().filter(is_live).map(|(_, (_, record))| record.log).collect()
    }
}

/// Returns `true` if both records name the same log, and `record` was made after `other`.
fn follows(record: &MemberRecord, other: &MemberRecord) -> bool {
    record.log == other.log && record.sequence > other.sequence
}

#[cfg(test)]
mod tests {
    use super::*;

    const OTHER: WorkerIndex = WorkerIndex(1);

    fn record(log: u8, sequence: u64) -> MemberRecord {
        MemberRecord {
            name: "other".to_owned(),
            address: String::new(),
            weight: 1,
            state: MemberState::Active,
            process: [0; 16],
            log: LogId([log; 16]),
            sequence,
            sessions: 0,
            log_tail_bytes: 0,
            vnodes: [].into(),
        }
    }

    fn records(version: u64) -> Records {
        Records::from([(OTHER, (Version(version), record(1, version)))])
    }

    /// Makes a heartbeat at each of `seconds`, and returns the first at which a member whose register never changes is
    /// a suspect. `None` if it never is.
    fn suspected(seconds: impl IntoIterator<Item = u64>, is_refusing: bool) -> Option<u64> {
        let mut detector = Detector::new(1_000);
        seconds.into_iter().find(|second| {
            detector.heartbeat(records(1), Monotonic(second * 1_000), Monotonic(second * 1_000));
            if is_refusing {
                detector.refused(OTHER);
            }
            detector.others[&OTHER].is_suspect
        })
    }

    #[test]
    fn silent_member_is_suspected_sooner_if_it_refuses_connections() {
        assert_eq!((suspected(0..20, false), suspected(0..20, true)), (Some(5), Some(2)));
    }

    #[test]
    fn record_that_is_only_encrypted_anew_is_no_heartbeat() {
        let mut detector = Detector::new(1);
        (0..9).for_each(|now| detector.heartbeat(records(1), Monotonic(now), Monotonic(now)));
        let rewritten = Records::from([(OTHER, (Version(2), record(1, 1)))]);
        detector.heartbeat(rewritten.clone(), Monotonic(9), Monotonic(9));
        assert!(detector.live_logs(&rewritten).is_empty());
    }

    #[test]
    fn time_without_own_heartbeats_does_not_count() {
        assert_eq!(suspected([0, 1].into_iter().chain(25..40), false), Some(30));
    }

    #[test]
    fn log_of_a_suspect_is_live_again_after_its_next_heartbeat() {
        let mut detector = Detector::new(1);
        (0..9).for_each(|now| detector.heartbeat(records(1), Monotonic(now), Monotonic(now)));
        assert!(detector.live_logs(&records(1)).is_empty());
        assert_eq!(detector.live_logs(&records(2)), [LogId([1; 16])].into());
    }

    #[test]
    fn newest_record_counts_in_whatever_order_records_arrive() {
        let mut detector = Detector::new(1_000);
        assert!(!detector.announced(OTHER, record(1, 9)), "the member is not known yet");
        detector.heartbeat(records(1), Monotonic(0), Monotonic(0));
        assert!(detector.announced(OTHER, record(1, 5)) && detector.announced(OTHER, record(1, 4)));
        detector.heartbeat(records(2), Monotonic(1), Monotonic(1));
        assert!(!detector.announced(OTHER, record(2, 7)));
        assert_eq!(detector.others[&OTHER].record, record(1, 5));
    }
}

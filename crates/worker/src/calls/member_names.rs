//! Gives each name of a member its register. Registers cannot be deleted, so those of members that have gone are reused.
//!
//! A wrong guess that a member has gone loses nothing: its next heartbeat finds another process in the register, and it
//! stops. Its log is sealed like that of any earlier process.

use std::sync::Arc;

use iris_server_limits::{MEMBER_GONE_MS, MEMBER_RECORDS_KEPT, MEMBERS_MAX};
use iris_store::{Compared, Engine, StoreError};
use iris_types::{LogId, Timestamp};

use crate::calls::members::{MemberRecord, MemberRegisters, MemberState, read_members};
use crate::config::WorkerIndex;

/// Log in the record of a name whose process has not written its first heartbeat yet.
const NO_LOG: LogId = LogId([0; 16]);

/// Returns the index of the cluster member with this name, and registers the name if it is new.
///
/// # Errors
/// Any [`StoreError`], also if the cluster has [`MEMBERS_MAX`] members.
pub fn member_index(engine: &Engine, name: &str, now: Timestamp) -> Result<WorkerIndex, StoreError> {
    // Each conflict means that another process has changed the register or the plan, so the loop ends.
    loop {
        let registers = read_members(engine)?;
        let own = registers.records.iter().find(|(_, (_, record))| record.name == name);
        let (index, plan) = match own {
            Some((index, _)) if !may_be_taken(&registers, *index, now) => return Ok(*index),
            // Otherwise a new name could take the register before this one's first heartbeat.
            Some((index, _)) => (*index, None),
            None => {
                let unused =
                    || (0..MEMBERS_MAX).map(WorkerIndex).find(|index| !registers.records.contains_key(index));
                let full =
                    || StoreError::Io(format!("the cluster has {MEMBERS_MAX} cores, and can have no more"));
                let index = longest_gone(&registers, now).or_else(unused).ok_or_else(full)?;
                (index, registers.remove_from_plan(index))
            }
        };
        let changes: Vec<_> =
            [registers.replace(index, &newcomer(name), now)].into_iter().chain(plan).collect();
        if engine.registers.compare_and_set(&changes)? == Compared::Set {
            return Ok(index);
        }
    }
}

/// Returns `true` if the member with this name has said in its register that it has left.
///
/// # Errors
/// Any [`StoreError`].
pub fn member_has_left(engine: &Engine, name: &str) -> Result<bool, StoreError> {
    Ok(read_members(engine)?.records.values().any(|(_, record)| record.name == name && has_left(record)))
}

/// Returns `false` also for a name whose process is about to write its first heartbeat.
fn has_left(record: &MemberRecord) -> bool {
    record.state == MemberState::Left && record.log != NO_LOG
}

/// Returns `true` if a new name may take the register of this member. None may while there are few records, so that a member
/// that returns usually finds its pins and its drain mark.
fn may_be_taken(registers: &MemberRegisters, index: WorkerIndex, now: Timestamp) -> bool {
    let is_silent = |at: &Timestamp| now.millis_since(*at) >= MEMBER_GONE_MS;
    registers.records.len() >= MEMBER_RECORDS_KEPT
        && (registers.records.get(&index).is_some_and(|(_, record)| has_left(record))
            || registers.written_at.get(&index).is_some_and(is_silent))
}

fn longest_gone(registers: &MemberRegisters, now: Timestamp) -> Option<WorkerIndex> {
    let gone = registers.records.keys().copied().filter(|index| may_be_taken(registers, *index, now));
    gone.min_by_key(|index| registers.written_at.get(index))
}

fn newcomer(name: &str) -> MemberRecord {
    MemberRecord {
        name: name.to_owned(),
        address: String::new(),
        weight: 0,
        state: MemberState::Left,
        process: [0; 16],
        log: NO_LOG,
        sequence: 0,
        sessions: 0,
        log_tail_bytes: 0,
        vnodes: Arc::default(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::memory::MemoryEngine;
    use iris_types::VnodeId;

    use super::*;
    use crate::calls::members::{Heartbeat, HeartbeatResult, change_plan, heartbeat};

    /// Writes the first heartbeat of a process. Returns `false` if it is refused.
    fn beat(engine: &Engine, index: WorkerIndex, name: &str, state: MemberState, at: u64) -> bool {
        let record = MemberRecord { state, log: LogId([1; 16]), ..newcomer(name) };
        let work = Heartbeat { index, record, at: Timestamp(at), is_first: true };
        matches!(heartbeat(&work, engine).unwrap(), HeartbeatResult::Written(_))
    }

    fn join(engine: &Engine, name: &str, state: MemberState, at: u64) -> WorkerIndex {
        let index = member_index(engine, name, Timestamp(at)).unwrap();
        assert!(beat(engine, index, name, state, at));
        index
    }

    fn active_members() -> Engine {
        let engine = MemoryEngine::new().engine();
        for number in 0..MEMBER_RECORDS_KEPT {
            join(&engine, &format!("core-{number}"), MemberState::Active, 0);
        }
        engine
    }

    #[test]
    fn two_thousand_names_join_and_leave_beside_one_that_stays() {
        let engine = MemoryEngine::new().engine();
        let first = join(&engine, "stays", MemberState::Active, 0);
        for number in 0..2_000 {
            assert_ne!(join(&engine, &format!("pod-{number}"), MemberState::Left, number), first);
        }
        let records = read_members(&engine).unwrap().records;
        assert_eq!(records.len(), MEMBER_RECORDS_KEPT);
        assert!(
            records.values().all(|(_, record)| record.name == "stays" || record.name.starts_with("pod-19"))
        );
    }

    #[test]
    fn silent_member_keeps_its_register_for_an_hour_and_cannot_take_it_back() {
        let engine = active_members();
        assert_eq!(
            usize::from(join(&engine, "early", MemberState::Active, MEMBER_GONE_MS - 1).0),
            MEMBER_RECORDS_KEPT
        );
        assert_eq!(join(&engine, "late", MemberState::Active, MEMBER_GONE_MS), WorkerIndex(0));
        assert!(!beat(&engine, WorkerIndex(0), "core-0", MemberState::Active, MEMBER_GONE_MS));
    }

    #[test]
    fn name_that_is_about_to_write_its_first_heartbeat_keeps_its_register() {
        let engine = active_members();
        join(&engine, "core-7", MemberState::Left, 0);
        let indexes = ["core-7", "a", "b"].map(|name| member_index(&engine, name, Timestamp(1)).unwrap().0);
        assert_eq!(indexes, [7, 64, 65]);
    }

    #[test]
    fn only_a_member_that_has_said_so_has_left() {
        let engine = active_members();
        member_index(&engine, "starting", Timestamp(1)).unwrap();
        join(&engine, "core-7", MemberState::Left, 1);
        let names = ["core-7", "core-8", "starting", "unknown"];
        assert_eq!(names.map(|name| member_has_left(&engine, name).unwrap()), [true, false, false, false]);
    }

    #[test]
    fn new_name_inherits_no_pin_and_no_drain_mark() {
        let engine = active_members();
        let gone = join(&engine, "core-7", MemberState::Left, 1);
        let other = WorkerIndex(8);
        change_plan(&engine, |plan| {
            plan.pins = [(VnodeId(1), gone), (VnodeId(2), other)].into();
            plan.drained = [gone, other].into();
        })
        .unwrap();
        assert_eq!(join(&engine, "new", MemberState::Active, 2), gone);
        let plan = read_members(&engine).unwrap().plan;
        assert_eq!((plan.pins, plan.drained), ([(VnodeId(2), other)].into(), [other].into()));
    }
}

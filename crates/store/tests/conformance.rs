//! Conformance tests of the engine in memory, with and without encryption.
#![allow(clippy::unwrap_used, clippy::expect_used)]

use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};

use bytes::Bytes;
use iris_store::encryption::{Randomness, encrypt};
use iris_store::keys::{DataKey, KeyEpoch};
use iris_store::memory::{DoubtOutcome, MemoryEngine, Operation};
use iris_store::{Appended, Change, Doubt, Engine, LogEnd, NewRun, Resolved, StoreError};
use iris_testkit::conformance;
use iris_types::{BlockRef, ChunkId, LogId, Position, RunName, VnodeId};

const LOG: LogId = LogId([1; 16]);
const RUN: RunName = RunName([2; 16]);

fn counting() -> Randomness {
    let next = AtomicU8::new(0);
    Arc::new(move |bytes| bytes.fill(next.fetch_add(1, Ordering::Relaxed)))
}

fn encrypted_with(key: u8, epoch: u32, engine: Engine) -> Engine {
    encrypt(engine, &DataKey::new([key; 32], KeyEpoch(epoch)), counting()).unwrap()
}

#[test]
fn engine_in_memory_conforms() {
    conformance::check(|| MemoryEngine::new().engine());
}

#[test]
fn encrypted_engine_in_memory_conforms() {
    conformance::check(|| encrypted_with(7, 1, MemoryEngine::new().engine()));
}

fn replay(engine: &Engine) -> Result<Vec<Vec<u8>>, StoreError> {
    let mut seen = Vec::new();
    engine.logs.replay(LOG, Position(1), &mut |chunk| {
        seen.push(chunk.bytes.to_vec());
        Ok(())
    })?;
    Ok(seen)
}

/// Length of the run's first block before encryption. With encryption it is longer in the engine below.
const PLAIN: u32 = 11;
const ENCRYPTED: u32 = PLAIN + 20;

/// Reads the first block of a run.
fn read(engine: &Engine, run: RunName, length: u32) -> Result<Bytes, StoreError> {
    engine.runs.get(&[BlockRef { run, number: 0, offset: 0, length }]).pop().unwrap()
}

fn write_one_of_each(engine: &Engine) {
    engine.logs.create(LOG).unwrap();
    assert_eq!(engine.logs.append(LOG, Position(1), ChunkId([3; 16]), b"secret text"), Appended::Committed);
    engine.logs.seal(LOG).unwrap();
    let blocks = vec![Bytes::from_static(b"secret text"), Bytes::new()];
    engine.runs.put(vec![NewRun { vnode: VnodeId(1), name: RUN, blocks }]).unwrap();
    let bytes = Bytes::from_static(b"secret text");
    engine.registers.compare_and_set(&[Change { key: "k".to_owned(), expected: None, bytes }]).unwrap();
}

#[test]
fn encrypted_data_is_unreadable_without_its_key() {
    let memory = MemoryEngine::new().engine();
    write_one_of_each(&encrypted_with(7, 1, memory.clone()));
    let hidden = |bytes: &[u8]| !bytes.windows(6).any(|window| window == b"secret");
    assert!(hidden(&replay(&memory).unwrap()[0]));
    assert!(hidden(&read(&memory, RUN, ENCRYPTED).unwrap()));
    assert!(hidden(&memory.registers.read("k").unwrap().unwrap().bytes));
    for other in [encrypted_with(8, 1, memory.clone()), encrypted_with(7, 2, memory.clone())] {
        assert!(matches!(replay(&other), Err(StoreError::Corrupt { .. })));
        assert!(matches!(read(&other, RUN, PLAIN), Err(StoreError::Corrupt { .. })));
        assert!(matches!(other.registers.read("k"), Err(StoreError::Corrupt { .. })));
        assert!(matches!(other.registers.scan(""), Err(StoreError::Corrupt { .. })));
    }
    let same = encrypted_with(7, 1, memory);
    assert_eq!(replay(&same), Ok(vec![b"secret text".to_vec()]));
    assert_eq!(read(&same, RUN, PLAIN), Ok(Bytes::from_static(b"secret text")));
}

#[test]
fn moved_or_changed_data_is_not_decrypted() {
    let memory = MemoryEngine::new().engine();
    let engine = encrypted_with(7, 1, memory.clone());
    write_one_of_each(&engine);
    let value = memory.registers.read("k").unwrap().unwrap().bytes;
    let moved = Change { key: "other".to_owned(), expected: None, bytes: value.clone() };
    memory.registers.compare_and_set(&[moved]).unwrap();
    assert!(matches!(engine.registers.read("other"), Err(StoreError::Corrupt { .. })));
    let block = read(&memory, RUN, ENCRYPTED).unwrap();
    let other = RunName([9; 16]);
    memory.runs.put(vec![NewRun { vnode: VnodeId(1), name: other, blocks: vec![block.clone()] }]).unwrap();
    assert!(matches!(read(&engine, other, PLAIN), Err(StoreError::Corrupt { .. })));
    for at in 0..block.len() {
        let mut changed = block.to_vec();
        changed[at] ^= 1;
        let memory = MemoryEngine::new().engine();
        let run = NewRun { vnode: VnodeId(1), name: RUN, blocks: vec![changed.into()] };
        memory.runs.put(vec![run]).unwrap();
        let answer = read(&encrypted_with(7, 1, memory), RUN, PLAIN);
        assert!(matches!(answer, Err(StoreError::Corrupt { .. })), "byte {at} of a run's block");
    }
    for at in 0..value.len() {
        let mut changed = value.to_vec();
        changed[at] ^= 1;
        let memory = MemoryEngine::new().engine();
        let change = Change { key: "k".to_owned(), expected: None, bytes: Bytes::from(changed) };
        memory.registers.compare_and_set(&[change]).unwrap();
        let answer = encrypted_with(7, 1, memory).registers.read("k");
        assert!(matches!(answer, Err(StoreError::Corrupt { .. })), "byte {at}");
    }
}

/// Checks an append in doubt. `resolved` has the expected answers of two calls of `resolve`, and `last` the expected
/// last position after a seal.
fn check_doubt(outcome: DoubtOutcome, resolved: [Resolved; 2], last: u64) {
    let memory = MemoryEngine::new();
    let engine = memory.engine();
    let (first, second) = (ChunkId([1; 16]), ChunkId([2; 16]));
    engine.logs.create(LOG).unwrap();
    engine.logs.append(LOG, Position(1), first, b"first");
    memory.doubt_next_append(outcome, Doubt::NoAnswer);
    let answer = engine.logs.append(LOG, Position(2), second, b"second");
    assert_eq!(answer, Appended::InDoubt(Doubt::NoAnswer));
    for expected in resolved {
        assert_eq!(engine.logs.resolve(LOG, Position(2), second), Ok(expected), "{outcome:?}");
    }
    let chunk = if last == 2 { second } else { first };
    assert_eq!(engine.logs.seal(LOG), Ok(LogEnd { last: Position(last), chunk: Some(chunk) }), "{outcome:?}");
    let expected: Vec<&[u8]> = [&b"first"[..], b"second"].into_iter().take(last as usize).collect();
    assert_eq!(replay(&engine).unwrap(), expected, "{outcome:?}");
}

#[test]
fn append_in_doubt_is_resolved_by_its_fate() {
    check_doubt(DoubtOutcome::Written, [Resolved::Committed, Resolved::Committed], 2);
    check_doubt(DoubtOutcome::WrittenLater, [Resolved::Open, Resolved::Committed], 2);
    check_doubt(DoubtOutcome::NotWritten, [Resolved::Open, Resolved::Open], 1);
}

#[test]
fn position_in_doubt_accepts_only_the_same_chunk() {
    for outcome in [DoubtOutcome::Written, DoubtOutcome::WrittenLater, DoubtOutcome::NotWritten] {
        let memory = MemoryEngine::new();
        let engine = memory.engine();
        engine.logs.create(LOG).unwrap();
        memory.doubt_next_append(outcome, Doubt::NoSpace);
        engine.logs.append(LOG, Position(1), ChunkId([1; 16]), b"first");
        let other = engine.logs.append(LOG, Position(1), ChunkId([2; 16]), b"other");
        assert!(matches!(other, Appended::InDoubt(Doubt::Misuse(_))), "{outcome:?}");
        let same = engine.logs.append(LOG, Position(1), ChunkId([1; 16]), b"first");
        assert_eq!(same, Appended::Committed, "{outcome:?}");
    }
}

#[test]
fn append_after_a_foreign_seal_is_refused() {
    let memory = MemoryEngine::new();
    let engine = memory.engine();
    engine.logs.create(LOG).unwrap();
    memory.seal_before_next_append();
    let end = LogEnd { last: Position(0), chunk: None };
    assert_eq!(engine.logs.append(LOG, Position(1), ChunkId([1; 16]), b"x"), Appended::Sealed(end));
    assert_eq!(engine.logs.seal(LOG), Ok(end));
}

#[test]
fn planned_fault_happens_once() {
    let memory = MemoryEngine::new();
    let engine = memory.engine();
    memory.fail_next(Operation::CreateLog, StoreError::NoSpace);
    assert_eq!(engine.logs.create(LOG), Err(StoreError::NoSpace));
    assert_eq!(engine.logs.create(LOG), Ok(()));
}

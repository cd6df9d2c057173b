//! Requests about a user's keys. [`iris_vnode::user_keys`] has the rules.
//!
//! Each user's requests are decided one at a time. The first one reads the rows that it needs, but only once the changes
//! of those before it are committed, because reads find only committed rows.

use bytes::Bytes;
use iris_server_limits::KEY_REQUESTS_WAITING_MAX;
use iris_tables::{Direction, Limit, Table, TableError, overlay};
use iris_types::keys::{KeyNotice, KeyRequest};
use iris_types::limits::{DEVICES_PER_USER_MAX, KEY_REQUESTS_IN_FLIGHT_MAX};
use iris_types::request::Answer;
use iris_types::{DeviceId, ErrorCode, Format, InboxItem, Refusal, Timestamp, UserId};
use iris_vnode::restored::KeyWrite;
use iris_vnode::revocation::{Revocation, Revoked};
use iris_vnode::user_keys::{self, FirstKeys, KeyRows, NeededKeyRows, Situation, Undecided};
use iris_vnode::{ChunkNumber, UserState};

use crate::admin::{AdminAnswer, AdminId};
use crate::admission::overload::{BUSY_RETRY_MS, change_refusal, has_room_to_wait, overload_refusal};
use crate::answers::{after_commit, answer_admin, answer_caller, prove_ownership, refuse};
use crate::calls::cell::Generation;
use crate::calls::read::{ReadResult, ReadWhat};
use crate::commands::Caller;
use crate::context::Context;
use crate::delivery::inbox::{append_entry, push_entry};
use crate::loading::reads::{push_read, refusal_of};
use crate::loading::state::LoadPurpose;
use crate::log::commit::commit;
use crate::memory::key_queues::{KeyCommand, KeyQueue, KeyRead};
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

/// Text of the defect that is reported if the user of a queue is missing. Such users are not evicted.
const NOT_LOADED: &str = "keys of a user who is not loaded";
const TABLE: Table = Table::UserKeys;

/// Maximum number of a user's own requests in the user's queue. The edges do not bound them, because requests stay when
/// their connection closes.
const OWN_REQUESTS_MAX: usize = DEVICES_PER_USER_MAX * KEY_REQUESTS_IN_FLIGHT_MAX;
const _: () = assert!(OWN_REQUESTS_MAX < KEY_REQUESTS_WAITING_MAX);

/// Queues a request about the keys of the user in `slot`. That user need not be the caller.
pub(crate) fn user_key_request(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: Caller,
    request: KeyRequest,
) {
    let is_own = vnodes.users.get(slot).is_some_and(|user| user.user == caller.user);
    let is_busy = vnodes.key_queues.get(&slot).is_some_and(|queue| is_full(queue, &caller.user, is_own));
    if is_busy || !has_room_to_wait(cx) {
        return refuse(cx, &caller, Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS), ChunkNumber::default());
    }
    if vnodes.is_revoked(caller.session) {
        return refuse(cx, &caller, ErrorCode::DeviceRevoked, ChunkNumber::default());
    }
    let deciding = cx.deciding.clone();
    enqueue(vnodes, cx, slot, KeyCommand::Request { caller, request, deciding });
}

/// Returns `true` if a queue takes no further request of `caller`. Others cannot keep its user from changing keys, and
/// its user cannot keep them from reading the device list, which they need to write to their common groups.
fn is_full(queue: &KeyQueue, caller: &UserId, is_own: bool) -> bool {
    if is_own {
        queue.requests_of(caller) >= OWN_REQUESTS_MAX
    } else {
        queue.commands.len() >= KEY_REQUESTS_WAITING_MAX
    }
}

/// Sends the answer to the call that has erased the user in `slot`, once the rows of the user's keys are removed. That
/// may take several commits. If the worker fails before, the call has no answer, and its repetition removes the rest.
pub(crate) fn erase_keys(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    id: AdminId,
    answer: AdminAnswer,
) {
    enqueue(vnodes, cx, slot, KeyCommand::Erase { id, answer, after: None });
}

/// Repeats a write to the device list of the user in `slot`, which a restore has lost, and answers the call `id`.
pub(crate) fn repeat_write(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    id: AdminId,
    write: Box<KeyWrite>,
    at: Timestamp,
) {
    enqueue(vnodes, cx, slot, KeyCommand::Repeat { id, write, at });
}

/// Deletes the prekeys of a device that an event of the open `chunk` has removed.
pub(crate) fn remove_prekeys(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    device: &DeviceId,
    chunk: ChunkNumber,
) {
    let loaded = vnodes.users.get_mut(slot).and_then(|user| Some((&user.user, user.state.as_mut()?)));
    let Some((user, state)) = loaded else { return cx.defect(NOT_LOADED) };
    let decision = user_keys::remove_device(state, user, device, chunk);
    commit_decision(vnodes, cx, slot, decision, chunk);
}

fn enqueue(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, command: KeyCommand) {
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NOT_LOADED) };
    cx.loading.waiting += 1;
    cx.loading.waiting_bytes += command.bytes();
    if let Some(queue) = vnodes.key_queues.get_mut(&slot) {
        return queue.commands.push_back(command);
    }
    user.pins += 1;
    run(vnodes, cx, slot, KeyQueue::of(command));
}

/// Continues with a user's queue after the commit that it has waited for.
pub(crate) fn resume_key_requests(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    match vnodes.key_queues.remove(&slot) {
        Some(queue) => run(vnodes, cx, slot, queue),
        None => cx.defect(NOT_LOADED),
    }
}

/// Continues with a user's queue after the read that it has waited for.
pub(crate) fn key_rows_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    read: KeyRead,
    result: Result<ReadResult, TableError>,
) {
    let Some(mut queue) = vnodes.key_queues.remove(&slot) else { return cx.defect(NOT_LOADED) };
    if let Err(code) =
        result.map_err(|error| refusal_of(&error)).and_then(|found| add_rows(&mut queue.rows, read, found))
    {
        match take_front(cx, &mut queue) {
            Some(KeyCommand::Request { caller, .. }) => refuse(cx, &caller, code, ChunkNumber::default()),
            Some(KeyCommand::Erase { id, .. } | KeyCommand::Repeat { id, .. }) => {
                answer_admin(cx, id, AdminAnswer::Refused(code.into()))
            }
            None => return cx.defect("a read of keys without its request"),
        }
    }
    run(vnodes, cx, slot, queue);
}

/// Decides the commands of a queue in order. If one has to wait, puts the queue into `vnodes`.
fn run(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, mut queue: KeyQueue) {
    let is_leaving = vnodes.users.get(slot).is_some_and(|user| !vnodes.accepts(user.vnode));
    while is_leaving && let Some(command) = take_front(cx, &mut queue) {
        // Edges repeat their requests at the next owner.
        if let KeyCommand::Erase { id, .. } | KeyCommand::Repeat { id, .. } = command {
            answer_admin(cx, id, AdminAnswer::Refused(ErrorCode::Unavailable.into()));
        }
    }
    while !cx.lifecycle.is_stopped()
        && let Some(command) = queue.commands.front_mut()
    {
        let needed = match command {
            KeyCommand::Request { caller, request, deciding } => {
                cx.deciding.clone_from(deciding);
                decide(vnodes, cx, slot, (caller, request), &queue.rows)
            }
            KeyCommand::Erase { id, answer, after } => {
                erase(vnodes, cx, slot, (*id, answer), after, &mut queue.rows)
            }
            KeyCommand::Repeat { id, write, at } => repeat(vnodes, cx, slot, *id, write, *at, &queue.rows),
        };
        let Some(needed) = needed else {
            take_front(cx, &mut queue);
            continue;
        };
        if !read_rows(vnodes, cx, slot, needed, &mut queue.rows) {
            vnodes.key_queues.insert(slot, queue);
            return;
        }
    }
    if let Some(user) = vnodes.users.get_mut(slot) {
        user.pins = user.pins.saturating_sub(1);
    }
    vnodes.evict_if_unknown(slot);
}

fn take_front(cx: &mut Context, queue: &mut KeyQueue) -> Option<KeyCommand> {
    let command = queue.commands.pop_front()?;
    queue.rows = KeyRows::default();
    cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
    cx.loading.waiting_bytes = cx.loading.waiting_bytes.saturating_sub(command.bytes());
    Some(command)
}

/// Decides and answers a request, or returns the rows that it lacks.
fn decide(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    (caller, request): (&Caller, &KeyRequest),
    rows: &KeyRows,
) -> Option<NeededKeyRows> {
    let generation = vnodes.generation_of(slot);
    let loaded =
        vnodes.users.get_mut(slot).and_then(|user| Some((&user.user, user.state.as_mut()?, generation?)));
    let Some((user, state, generation)) = loaded else {
        cx.defect(NOT_LOADED);
        return None;
    };
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let invitation_of = cx.config.limits.first_keys.filter(|_| cx.format >= Format::INVITATION_KEYS);
    let wants_first_key = invitation_of.is_some()
        && matches!(request, KeyRequest::ReadDeviceList(read) if read.wants_first_key);
    let holding = cx.config.limits.holding;
    // The writers of a group do not know which members a bot manages, so such a user's key is made at the first read.
    let serves_groups = invitation_of.is_some()
        && matches!(request, KeyRequest::ReadDeviceList(_))
        && holding.groups_of(state).is_some();
    let new_secret = (wants_first_key || serves_groups).then(|| cx.names.seed());
    let write_refusal = write_refusal(cx, caller, request, wants_first_key);
    let situation = Situation {
        user,
        caller: (&caller.user, &caller.device),
        now: cx.clocks.now,
        mono: cx.clocks.mono,
        generation,
        chunk,
        refuses_unknown: cx.config.limits.refuses_unknown_users,
        requires_encryption: cx.config.limits.requires_encryption,
        first_keys: invitation_of.map(|invitation_of| FirstKeys {
            invitation_of,
            holding,
            new_secret: new_secret.as_ref(),
        }),
        write_refusal,
    };
    let decided = match user_keys::decide(state, request, rows, situation) {
        Ok(mut decision) => {
            if let Some(write) = &decision.record
                && write.is_reset()
                && cx.format >= Format::RESET_TIMES
            {
                decision.events.extend(user_keys::skip_receipts(state, user, write, cx.clocks.now, chunk));
            }
            Ok(decision)
        }
        Err(Undecided::Refused(refusal)) => Err(refusal),
        Err(Undecided::Needs(needed)) => return Some(needed),
    };
    // A member that has lost the vnode without noticing must not hide the removal of a device. A full disk would commit
    // no proof.
    let seen = last_change(state).max(state.devices_last_change);
    let after = if cx.lifecycle.is_member && !cx.admission.is_disk_full { prove_ownership(cx) } else { seen };
    match decided {
        Ok(mut decision) => {
            if wants_first_key && !decision.events.is_empty() {
                let _ = cx.admission.key_event_quotas.take(&caller.user, 1, 0, cx.clocks.mono); // The quota was checked above.
            }
            if let Some(write) = decision.record.take() {
                record_write(cx, user, write, chunk);
            }
            let answer = decision.answer.take().map_or(Answer::Done, Answer::Keys);
            commit_decision(vnodes, cx, slot, decision, chunk);
            answer_caller(cx, caller, answer, after);
        }
        Err(refusal) => refuse(cx, caller, refusal, after),
    }
    None
}

/// Has a write to a user's device list recorded beside the backups, once `chunk` is committed.
fn record_write(cx: &mut Context, user: &UserId, write: KeyWrite, chunk: ChunkNumber) {
    let record =
        Revocation { user: user.clone(), at: cx.clocks.now, revoked: Revoked::Keys(Box::new(write)) };
    after_commit(cx, chunk, Effect::Revoked(Box::new(record)));
}

/// Returns the refusal that a request gets if it needs a write.
fn write_refusal(
    cx: &mut Context,
    caller: &Caller,
    request: &KeyRequest,
    wants_first_key: bool,
) -> Option<Refusal> {
    // A lost device can be removed from the list for as long as it can be revoked.
    let is_urgent = matches!(request, KeyRequest::AppendDeviceList(_));
    let refusal = if is_urgent { change_refusal(cx) } else { overload_refusal(cx) };
    if !wants_first_key {
        return refusal;
    }
    // A first key counts as a key event of the writer, who could store a larger one for any invented name.
    refusal.or(cx.admission.key_event_quotas.take(&caller.user, 0, 0, cx.clocks.mono).err())
}

/// Removes the rows of an erased user that were read, and returns the next ones to read. Answers the call at the end.
fn erase(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    (id, answer): (AdminId, &AdminAnswer),
    after: &mut Option<Bytes>,
    rows: &mut KeyRows,
) -> Option<NeededKeyRows> {
    loop {
        let chunk = cx.log.open_chunk(&cx.config.limits);
        let loaded = vnodes.users.get_mut(slot).and_then(|user| Some((&user.user, user.state.as_mut()?)));
        let Some((user, state)) = loaded else {
            cx.defect(NOT_LOADED);
            return None;
        };
        let (events, next) = match user_keys::erase_rows(state, (user, after.as_ref()), rows, chunk) {
            Ok(erased) => erased,
            Err(needed) => return Some(needed),
        };
        commit_decision(vnodes, cx, slot, user_keys::Decision { events, ..Default::default() }, chunk);
        (*after, *rows) = (next, KeyRows::default());
        if after.is_none() {
            let chunk = prove_ownership(cx);
            after_commit(cx, chunk, Effect::Admin { id, answer: answer.clone() });
            return None;
        }
    }
}

/// Repeats a write and answers its call, or returns the rows that it lacks.
fn repeat(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    id: AdminId,
    write: &KeyWrite,
    at: Timestamp,
    rows: &KeyRows,
) -> Option<NeededKeyRows> {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let loaded = vnodes.users.get_mut(slot).and_then(|user| Some((&user.user, user.state.as_mut()?)));
    let Some((user, state)) = loaded else {
        cx.defect(NOT_LOADED);
        return None;
    };
    let answer = match user_keys::repeat(state, user, write, rows, chunk) {
        Ok(mut decision) => {
            if write.is_reset() && !decision.events.is_empty() && cx.format >= Format::RESET_TIMES {
                decision.events.extend(user_keys::skip_receipts(state, user, write, at, chunk));
            }
            commit_decision(vnodes, cx, slot, decision, chunk);
            AdminAnswer::Done
        }
        Err(Undecided::Refused(refusal)) => AdminAnswer::Refused(refusal),
        Err(Undecided::Needs(needed)) => return Some(needed),
    };
    // The write may have added no event.
    let chunk = prove_ownership(cx);
    after_commit(cx, chunk, Effect::Admin { id, answer });
    None
}

fn commit_decision(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    decision: user_keys::Decision,
    chunk: ChunkNumber,
) {
    let Some(vnode) = vnodes.users.get(slot).map(|user| user.vnode) else { return cx.defect(NOT_LOADED) };
    for event in decision.events {
        commit(vnodes, cx, vnode, event, None);
    }
    let notice = InboxItem::Keys(KeyNotice { key_event: None, at: cx.clocks.now });
    if decision.notifies
        && let Some(delivered) = append_entry(vnodes, cx, vnode, slot, notice, None, chunk)
    {
        push_entry(cx, delivered, None, chunk);
    }
}

/// Adds the `needed` rows to `rows`. Returns `false` if the queue has to wait first, for a commit or a read.
///
/// Memory tables and runs are captured together, so that a flush hides no row. The rows are still current when the read
/// ends. Only the removal of a device changes any meanwhile, and a decision uses no rows of a removed device.
fn read_rows(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    needed: NeededKeyRows,
    rows: &mut KeyRows,
) -> bool {
    let loaded = vnodes.user_at_home(slot).and_then(|(user, hosted)| Some((user.state.as_ref()?, hosted)));
    let Some((state, hosted)) = loaded else {
        cx.defect(NOT_LOADED);
        return false;
    };
    if last_change(state) > cx.log.committed {
        after_commit(cx, last_change(state), Effect::ResumeKeyRequests(slot));
        return false;
    }
    let (what, read) = match needed {
        NeededKeyRows::Keys(mut keys) => {
            keys.retain(|key| {
                let in_runs = || hosted.runs.get(TABLE, key, &cx.block_cache);
                let found = hosted.in_memory(TABLE, key).map_or_else(in_runs, |value| Ok(Some(value)));
                found.map(|value| rows.add(key.clone(), value)).is_err()
            });
            if keys.is_empty() {
                return true;
            }
            (ReadWhat::Keys { table: TABLE, keys: keys.clone() }, KeyRead::Keys(keys))
        }
        NeededKeyRows::Range { keys, count } => {
            let (range, limit) = (&keys.start[..]..&keys.end[..], Limit { rows: count, bytes: usize::MAX });
            let read = KeyRead::Range {
                memory: hosted.rows(TABLE, range.clone(), Direction::Forward, count),
                count,
            };
            if let Some(stored) = hosted.scan_cached(TABLE, range, limit, &cx.block_cache) {
                return add_rows(rows, read, ReadResult::Rows(stored)).is_ok();
            }
            (ReadWhat::state(TABLE, keys, limit), read)
        }
    };
    let vnode = hosted.id;
    push_read(vnodes, cx, vnode, what, LoadPurpose::Keys { slot, read });
    false
}

fn add_rows(rows: &mut KeyRows, read: KeyRead, found: ReadResult) -> Result<(), ErrorCode> {
    match (read, found) {
        (KeyRead::Keys(keys), ReadResult::Keys(values)) => {
            keys.into_iter().zip(values).for_each(|(key, value)| rows.add(key, value));
        }
        (KeyRead::Range { memory, count }, ReadResult::Rows(stored)) => {
            let mut found = overlay(memory, stored, Direction::Forward);
            found.truncate(count);
            rows.add_range(found);
        }
        _ => return Err(ErrorCode::DataCorrupt),
    }
    Ok(())
}

fn last_change(state: &UserState) -> ChunkNumber {
    state.keys.as_ref().map_or(ChunkNumber::default(), |keys| keys.last_change)
}

impl Vnodes {
    /// Returns the generation of the data in which the user in `slot` is stored. `None` if the slot is free.
    pub(crate) fn generation_of(&mut self, slot: UserRef) -> Option<u16> {
        self.user_at_home(slot).map(|(_, hosted)| Generation::of(hosted.epoch).0)
    }
}

//! Loading of users. Memory tables are searched first, then runs.

use iris_tables::{Limit, Table, TableError};
use iris_types::{ErrorCode, UserId};
use iris_vnode::page::Row;
use iris_vnode::{ChunkNumber, UserState, rows};

use crate::calls::read::{ReadResult, ReadWhat};
use crate::commands::Waiter;
use crate::context::Context;
use crate::delivery::unreadable::user_readable;
use crate::loading::reads::{newest, push_read, refusal_of};
use crate::loading::state::LoadPurpose;
use crate::memory::refs::{NeededRows, UserRef};
use crate::memory::users::CachedUser;
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::schedule_ack_soon;
use crate::tasks::Task;

/// Text of the defect that is reported if a user who is being loaded is not in memory. Such users are not evicted.
const NOT_LOADING: &str = "a load of a user who is not in memory";

/// Limit for the read that loads a user: the greatest number of rows that a user's state can have.
const USER: Limit = Limit { rows: rows::USER_ROWS_MAX, bytes: usize::MAX };

/// Returns a reference to a user and starts to load the user if necessary. `None` means that the user's vnode is on
/// another worker or being released, or that the rows are damaged. A user of another cell is loaded with the home alone.
pub(crate) fn ensure_user(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId) -> Option<UserRef> {
    if let Some(slot) = vnodes.user_index.get(user) {
        if let Some(state) = vnodes.users.get_mut(*slot) {
            state.used = true;
        }
        return Some(*slot);
    }
    let vnode = cx.config.vnodes.of_user(user);
    if !vnodes.accepts(vnode) {
        return None;
    }
    let slot = vnodes.users.insert(CachedUser::new(user.clone(), vnode))?;
    vnodes.user_index.insert(user.clone(), slot);
    load_user(vnodes, cx, slot);
    // The load fails immediately if the rows in memory are damaged. Then the user was removed again.
    vnodes.user_index.get(user).copied()
}

/// Adds work that continues when a user is loaded.
pub(crate) fn wait_for_user(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, waiter: Waiter) {
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NOT_LOADING) };
    if !user.waiters.iter().any(|other| other.is_same(&waiter)) {
        user.waiters.push(waiter);
    }
}

fn load_user(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let Some((CachedUser { user, vnode, .. }, hosted)) = vnodes.user_at_home(slot) else {
        return cx.defect(NOT_LOADING);
    };
    let (table, vnode, runs_version, keys) =
        (Table::Users, *vnode, hosted.runs_version, rows::user_range(user));
    let mut memory = hosted.state_rows(table, &keys.start);
    memory.retain(|(key, _)| keys.contains(key));
    match hosted.scan_cached(table, &keys.start..&keys.end, USER, &cx.block_cache) {
        Some(stored) => user_found(vnodes, cx, slot, newest(memory, stored)),
        _ => {
            let what = ReadWhat::state(table, keys, USER);
            push_read(vnodes, cx, vnode, what, LoadPurpose::User { slot, memory, runs_version });
        }
    }
}

pub(crate) fn user_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    memory: Vec<Row>,
    runs_version: u64,
    result: Result<ReadResult, TableError>,
) {
    let Some((_, hosted)) = vnodes.user_at_home(slot) else { return cx.defect(NOT_LOADING) };
    match result {
        // The runs changed in the meantime, so rows that were in memory may be in newer runs.
        Ok(_) if hosted.runs_version != runs_version => load_user(vnodes, cx, slot),
        Ok(ReadResult::Rows(stored)) => user_found(vnodes, cx, slot, newest(memory, stored)),
        Ok(ReadResult::Keys(_)) => user_failed(vnodes, cx, slot, ErrorCode::DataCorrupt),
        Err(error) => user_failed(vnodes, cx, slot, refusal_of(&error)),
    }
}

fn user_found(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, found: Vec<Row>) {
    match rows::read_user(found) {
        Ok(mut state) => {
            state.begin_era(vnodes.users.get(slot).map_or(0, |user| vnodes.era_of(user.vnode)));
            if state.home.as_ref().is_some_and(|row| row.home.cell != cx.config.cells.own()) {
                // The other rows are waiting to be deleted.
                state = UserState { home: state.home, trimmed: state.trimmed, ..UserState::default() };
            }
            let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NOT_LOADING) };
            let has_unsent_receipts = state
                .devices
                .as_ref()
                .is_some_and(|devices| devices.receipts_sent_up_to < devices.greatest_cursor());
            user.state = Some(state);
            let waiters = std::mem::take(&mut user.waiters);
            if !cx.delivery.parked.is_empty() {
                user_readable(cx, user);
            }
            if has_unsent_receipts {
                // Receipts for entries that were acknowledged before a restart.
                schedule_ack_soon(vnodes, cx, slot);
            } else {
                vnodes.note_unsent_receipts(slot, ChunkNumber::default());
            }
            cx.tasks.extend(waiters.into_iter().map(|waiter| Task::Wake(slot, waiter)));
        }
        Err(_) => user_failed(vnodes, cx, slot, ErrorCode::DataCorrupt),
    }
}

/// Handles a failed load of a user: removes the user from memory, and tells all work that waited for the load. The next
/// request loads the user again.
fn user_failed(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, code: ErrorCode) {
    let Some(user) = vnodes.users.remove(slot) else { return cx.defect(NOT_LOADING) };
    vnodes.user_index.remove(&user.user);
    let needed = NeededRows::User(user.user);
    let refuse = |waiter| Task::Refuse { waiter, code, needed: needed.clone() };
    cx.tasks.extend(user.waiters.into_iter().map(refuse));
}

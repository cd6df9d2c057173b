//! Applies the steps of a move that come from a twin. Most are for the new home.

use iris_tables::{Table, Window};
use iris_types::{CellId, Format, InboxItem, Offset, Timestamp, UserId};
use iris_vnode::events::CellEvent;
use iris_vnode::home::{Home, HomeRow, Spare, Transfer};
use iris_vnode::move_step::{Move, MoveStep, MovedRow};
use iris_vnode::{UserState, attach, item, rows};

use crate::admission::overload::is_overloaded;
use crate::context::Context;
use crate::delivery::parked::skip_offset;
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::schedule_ack_soon;
use crate::regions::homes::departure::begin_copy;
use crate::regions::homes::row::{NOT_LOADED, home_row, send_step, store_home};
use crate::removal::record::record_delivered;

/// Returns `true` if a step cannot be applied yet. A user begins to be served when all rows can be read, and no older ones are
/// being loaded.
pub(crate) fn must_wait(vnodes: &Vnodes, cx: &Context, Move { user, step, .. }: &Move) -> bool {
    let user = vnodes.user_index.get(user).and_then(|slot| vnodes.users.get(*slot));
    match (step, user.and_then(|user| Some((user, user.state.as_ref()?)))) {
        (MoveStep::Rows { .. }, _) => is_overloaded(cx),
        (MoveStep::HandOver { .. }, Some((user, state))) => {
            state.last_change > cx.log.committed || !user.conversation_reads.is_empty()
        }
        _ => false,
    }
}

/// Applies a step for the user in `slot`. Steps of attempts that were given up may come late, and are ignored.
pub(crate) fn apply_step(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    Move { from, step, .. }: Move,
) {
    let Some((user, mut row)) = home_row(vnodes, cx, slot) else { return cx.defect(NOT_LOADED) };
    let arriving = match row.transfer {
        Some(Transfer::Arriving { from, version, attempt, is_ready }) => {
            Some((from, version, is_ready.then_some(attempt)))
        }
        _ => None,
    };
    let version_of = |wanted: u64| {
        arriving
            .filter(|(cell, _, attempt)| (*cell, *attempt) == (from, Some(wanted)))
            .map(|(_, version, _)| version)
    };
    match step {
        MoveStep::Begin { version, attempt }
            if version > row.home.version && arriving.is_none_or(|(_, other, _)| version >= other) =>
        {
            if let Some((version, until)) = kept_rows(cx, &row) {
                row.spare = Some(Spare::Copying { version, until });
            }
            row.transfer = Some(Transfer::Arriving { from, version, attempt, is_ready: false });
            store_home(vnodes, cx, slot, row);
        }
        MoveStep::Ready { attempt } => begin_copy(vnodes, cx, slot, (from, attempt)),
        MoveStep::Rows { attempt, trimmed, rows } if version_of(attempt).is_some() => {
            store_rows(vnodes, cx, slot, trimmed, rows);
        }
        MoveStep::HandOver { attempt, generation, rows } => match version_of(attempt) {
            Some(version) => {
                let home = Home { cell: cx.config.cells.own(), version };
                begin_serving(vnodes, cx, (slot, &user), row.after_arrival(home), rows);
                adopt_prekeys(vnodes, cx, (slot, &user), generation);
            }
            // The rejoin of this cell has fetched the rows itself.
            None if vnodes.has_seen_a_restore(cx.config.vnodes.of_user(&user)) => {}
            None => cx.defect("the hand-over of a user whose rows have not been copied"),
        },
        MoveStep::Cancel { version }
            if arriving.is_some_and(|(cell, other, _)| (cell, other) == (from, version)) =>
        {
            store_home(vnodes, cx, slot, HomeRow { transfer: Some(Transfer::Leftovers), ..row });
        }
        MoveStep::Arrived { version } if version >= row.home.version => {
            note_arrival(vnodes, cx, slot, row, (from, version))
        }
        MoveStep::Gap => drop(skip_offset(vnodes, cx, &user, cx.log.open_chunk_number())),
        MoveStep::Begin { .. }
        | MoveStep::Rows { .. }
        | MoveStep::Cancel { .. }
        | MoveStep::Arrived { .. } => {}
    }
}

/// Records that the user has arrived in another cell, so that the rows here are needed only if that is restored.
fn note_arrival(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    row: HomeRow,
    (cell, version): (CellId, u16),
) {
    let transfer = match row.transfer {
        Some(Transfer::Left) if let Some((version, until)) = kept_rows(cx, &row) => {
            Some(Transfer::Kept { version, until })
        }
        Some(Transfer::Left) => Some(Transfer::Leftovers),
        Some(Transfer::Arriving { version: awaited, .. }) if awaited <= version => Some(Transfer::Leftovers),
        transfer => transfer,
    };
    store_home(vnodes, cx, slot, HomeRow { home: Home { cell, version }, transfer, ..row });
}

/// Returns the version of the rows that this cell keeps as a former home, and the time up to which it does.
fn kept_rows(cx: &Context, row: &HomeRow) -> Option<(u16, Timestamp)> {
    let kept_ms = cx.config.limits.home_kept_ms;
    match row.transfer {
        Some(Transfer::Left) if cx.format >= Format::REJOINS && kept_ms > 0 => {
            Some((row.home.version.saturating_sub(1), cx.clocks.now.plus_millis(kept_ms)))
        }
        Some(Transfer::Kept { version, until }) => Some((version, until)),
        _ => None,
    }
}

fn store_rows(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    trimmed: Offset,
    mut rows: Vec<MovedRow>,
) {
    let loaded = vnodes
        .users
        .get_mut(slot)
        .and_then(|user| Some((user.vnode, user.user.clone(), user.state.as_mut()?)));
    let Some((vnode, user, state)) = loaded else { return cx.defect(NOT_LOADED) };
    state.last_change = cx.log.open_chunk_number();
    if trimmed > Offset::ZERO {
        // Entries that were copied may have expired here already.
        state.trimmed = state.trimmed.max(trimmed);
        let key = rows::trimmed_key(user.as_bytes()).slice(user.as_bytes().len() + 1..);
        rows.push(MovedRow {
            table: Table::Users,
            window: Window::default(),
            key,
            value: rows::offset_value(state.trimmed),
        });
    }
    for row in rows.iter().filter(|row| row.table == Table::Inbox) {
        if let Ok(InboxItem::Message(message)) = item::decode(row.value.clone(), &user) {
            record_delivered(vnodes, cx, vnode, &message);
        }
    }
    commit(vnodes, cx, vnode, CellEvent::UserRows { user, rows }.into(), None);
}

/// Makes this cell the user's home, with the `rows` of the table Users, and tells all other cells.
fn begin_serving(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (slot, name): (UserRef, &UserId),
    row: HomeRow,
    rows: Vec<MovedRow>,
) {
    let found =
        rows.iter().filter(|row| !row.value.is_empty()).map(|row| (row.key_of(name), row.value.clone()));
    let era = vnodes.era_of(cx.config.vnodes.of_user(name));
    let (Ok(new), Some(user)) = (rows::read_user(found.collect()), vnodes.users.get_mut(slot)) else {
        return cx.defect("the hand-over of a user whose rows are malformed");
    };
    let (vnode, chunk) = (user.vnode, cx.log.open_chunk_number());
    let Some(state) = &mut user.state else { return cx.defect(NOT_LOADED) };
    *state = UserState {
        trimmed: state.trimmed.min(new.last).max(state.trimmed.era_start()),
        home: state.home.take(),
        devices_last_change: chunk,
        ..new
    };
    state.begin_era(era);
    // The event also makes a takeover look for receipts that the old home has left unsent.
    let cursors = state.devices.is_some().then(|| attach::cursors_event(state, name, chunk));
    user.conversations.clear();
    user.pending_list_updates.clear();
    (user.recent_entries, user.receipts_handled_up_to) = (<_>::default(), Offset::ZERO);
    commit(vnodes, cx, vnode, CellEvent::UserRows { user: name.clone(), rows }.into(), None);
    let version = row.home.version;
    store_home(vnodes, cx, slot, row);
    if let Some(cursors) = cursors {
        commit(vnodes, cx, vnode, cursors, None);
        vnodes.note_unsent_receipts(slot, chunk);
        schedule_ack_soon(vnodes, cx, slot);
    }
    vnodes.nonces.note_arrival(name, cx.clocks.mono);
    for cell in cx.config.cells.others() {
        send_step(vnodes, cx, name, cell, MoveStep::Arrived { version });
    }
}

/// Keeps the one-time prekeys of a user valid who has arrived from a cell with data of the generation `old`.
fn adopt_prekeys(vnodes: &mut Vnodes, cx: &mut Context, (slot, name): (UserRef, &UserId), old: u16) {
    let (Some(new), Some((vnode, state))) = (vnodes.generation_of(slot), vnodes.loaded_user(slot)) else {
        return cx.defect(NOT_LOADED);
    };
    if let Some(keys) = &mut state.keys {
        let event = keys.move_to_generation(name, (old, new), cx.log.open_chunk_number());
        commit(vnodes, cx, vnode, event, None);
    }
}

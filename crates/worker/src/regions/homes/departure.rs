//! The old home's side of a move. It copies the rows while it serves the user, and then those that have changed meanwhile.
//! The last changes and the hand-over are in one chunk, so the user is never kept waiting here.

use std::ops::ControlFlow::{self, Break, Continue};
use std::task::Poll;

use iris_server_limits::{HOME_MOVE_FORWARD_BYTES, HOME_MOVE_PAGE_ROWS, HOME_MOVE_WINDOW_BYTES};
use iris_tables::{Table, Window};
use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, ErrorCode, InboxItem, Offset, UserId};
use iris_vnode::home::{Home, Transfer};
use iris_vnode::list_conversations::preview_of;
use iris_vnode::move_step::{MoveStep, MovedRow};
use iris_vnode::page::number_of;
use iris_vnode::purge::FinalCutoff;
use iris_vnode::rows::{self, ConversationListRow, LastMessage, ListRowKind};
use iris_vnode::{EntryBody, item};

use crate::answers::after_commit;
use crate::context::Context;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::references::fetches::{fetch_body, fetch_message};
use crate::regions::homes::deletion::{continue_deletions, may_continue_moves};
use crate::regions::homes::row::{NOT_LOADED, home_row, send_step, store_home};
use crate::regions::homes::state::{Changes, Departure, Scan};
use crate::removal::cutoff::purge_cutoff;
use crate::requests::attach::forget_sessions;
use crate::tasks::Effect;

/// Reason for which a job takes no further step now.
pub(super) enum Stop {
    Waiting,
    Finished,
}

/// Continues all moves as far as possible. A commit, a confirm or a read ends each wait, and begins a turn.
pub(crate) fn continue_moves(vnodes: &mut Vnodes, cx: &mut Context) {
    cx.regions.home_moves.retry_at = None;
    continue_deletions(vnodes, cx);
    for to in cx.regions.home_moves.departures.keys().copied().collect::<Vec<CellId>>() {
        let mut users =
            cx.regions.home_moves.departures.entry(to).or_default().start(|_| Departure::default());
        while let Some(user) = users.pop() {
            // The job has been replaced meanwhile.
            let Some(mut job) = cx.regions.home_moves.departures.entry(to).or_default().running.remove(&user)
            else {
                continue;
            };
            let stop = loop {
                if let Break(stop) = job.step(vnodes, cx, &user, to) {
                    break stop;
                }
            };
            let jobs = cx.regions.home_moves.departures.entry(to).or_default();
            match stop {
                Stop::Waiting => drop(jobs.running.insert(user, job)),
                Stop::Finished => {}
            }
            if users.is_empty() && jobs.has_next() {
                users = jobs.start(|_| Departure::default());
            }
        }
    }
}

/// Begins to copy the rows of the user in `slot`, because the cell `to` has got ready for `attempt`.
pub(super) fn begin_copy(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, (to, attempt): (CellId, u64)) {
    let loaded = vnodes.users.get(slot).and_then(|user| Some((&user.user, user.state.as_ref()?)));
    let Some((user, state)) = loaded else { return cx.defect(NOT_LOADED) };
    let job = cx.regions.home_moves.departures.get_mut(&to).and_then(|jobs| jobs.running.get_mut(user));
    // The move was cancelled, or has begun again.
    let Some(job) = job.filter(|job| job.attempt == Some(attempt) && !job.is_copying) else { return };
    let mut scan = Scan::default();
    scan.add_tables(user, &[Table::Users, Table::UserKeys, Table::ConversationLists]);
    let key = |offset: Offset| rows::inbox_key(user, Offset(offset.0.saturating_add(1)));
    scan.ranges.push_back((Table::Inbox, key(state.trimmed.min(state.last))..key(state.last)));
    *job = Departure {
        attempt: Some(attempt),
        is_copying: true,
        scan,
        reads_after: cx.log.open_chunk_number(),
        last_entry: state.trimmed,
        trimmed: state.trimmed,
        ..Departure::default()
    };
    cx.regions.home_moves.changes.insert(user.as_bytes().into(), Changes::default());
}

/// Closes the connections of a user whose hand-over is committed. The devices connect again, and reach the new home.
pub(crate) fn close_connections(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId) {
    // Users with connections are in memory.
    let Some(slot) = vnodes.user_index.get(user).copied() else { return };
    for session in vnodes.users.get(slot).into_iter().flat_map(|user| &user.sessions) {
        cx.push_output(Output::Close { session: session.id, code: ErrorCode::Unavailable });
    }
    forget_sessions(vnodes, cx, slot);
}

impl Departure {
    fn step(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        user: &UserId,
        to: CellId,
    ) -> ControlFlow<Stop> {
        if cx.regions.home_moves.changes.get(user.as_bytes()).is_some_and(Changes::has_overflowed) {
            cx.regions.home_moves.changes.remove(user.as_bytes());
            *self = Self::default();
        }
        let is_awaiting_ready = self.attempt.is_some() && !self.is_copying;
        let is_committed = cx.log.committed >= self.reads_after || cx.log.is_idle();
        if is_awaiting_ready || !is_committed || !has_room(vnodes, cx, user, to) {
            return Break(Stop::Waiting);
        }
        cx.log.open_chunk(&cx.config.limits);
        let Some(attempt) = self.attempt else { return self.begin(vnodes, cx, user, to) };
        if !self.page.is_empty() {
            let unfinished =
                self.page.iter_mut().take(HOME_MOVE_PAGE_ROWS).filter(|(_, is_complete)| !is_complete);
            unfinished
                .for_each(|(row, is_complete)| *is_complete = include_message(cx, user, row).is_ready());
            if self.page.iter().take(HOME_MOVE_PAGE_ROWS).any(|(_, is_complete)| !is_complete) {
                return Break(Stop::Waiting);
            }
            self.send_page(vnodes, cx, user, (to, attempt));
            return Continue(());
        }
        match self.scan.next_page(vnodes, cx, user) {
            Poll::Pending => Break(Stop::Waiting),
            Poll::Ready(Some(rows)) => {
                rows.into_iter().for_each(|row| self.add(user, redacted(vnodes, cx, user, row)));
                Continue(())
            }
            Poll::Ready(None) => self.finish(vnodes, cx, user, (to, attempt)),
        }
    }

    /// Asks the new home to get ready.
    fn begin(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        user: &UserId,
        to: CellId,
    ) -> ControlFlow<Stop> {
        let slot = self.scan.loaded_user(vnodes, cx, user);
        if let Some((_, row)) = slot.and_then(|slot| home_row(vnodes, cx, slot)) {
            let (version, attempt) = (row.home.version.saturating_add(1), cx.names.first_number());
            self.attempt = Some(attempt);
            send_step(vnodes, cx, user, to, MoveStep::Begin { version, attempt });
        }
        Break(Stop::Waiting)
    }

    /// Adds a row that was read or has changed to those that are sent next. Inbox entries have to come in their order.
    fn add(&mut self, user: &UserId, mut row: MovedRow) {
        match row.table {
            Table::Users if row.key_of(user) == rows::home_key(user) => {}
            Table::Users if row.key_of(user) == rows::trimmed_key(user.as_bytes()) => {
                self.trimmed = self.trimmed.max(rows::read_offset(row.value).unwrap_or_default());
            }
            Table::Users => drop(self.state.insert(row.key, row.value)),
            Table::Inbox => {
                let offset = Offset(number_of(&row.key).unwrap_or_default());
                self.skip_entries_up_to(Offset(offset.0.saturating_sub(1)));
                self.last_entry = offset;
                // An entry that cannot be decoded is as damaged there as here.
                row.window =
                    item::decode(row.value.clone(), user).map_or(row.window, |item| Window::of(item.at()));
                self.push(user, row);
            }
            _ => self.push(user, row),
        }
    }

    fn push(&mut self, user: &UserId, row: MovedRow) {
        let is_complete = !refers_to_message(user, &row);
        self.page.push((row, is_complete));
    }

    /// Notes that the inbox has no further entries up to `offset`: they have expired, or a flush has left them out.
    fn skip_entries_up_to(&mut self, offset: Offset) {
        if offset > self.last_entry {
            (self.last_entry, self.trimmed) = (offset, self.trimmed.max(offset));
        }
    }

    /// Sends the first complete rows of the page, and the offset up to which the inbox is empty if that is new.
    fn send_page(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        user: &UserId,
        (to, attempt): (CellId, u64),
    ) {
        let mut bytes = 0;
        let has_room = |(row, is_complete): &&(MovedRow, bool)| {
            let before = bytes;
            bytes += row.bytes();
            *is_complete && before < HOME_MOVE_FORWARD_BYTES
        };
        let count = self.page.iter().take_while(has_room).count();
        let (trimmed, rows) =
            (std::mem::take(&mut self.trimmed), self.page.drain(..count).map(|(row, _)| row).collect());
        self.rows_sent += count as u64;
        send_step(vnodes, cx, user, to, MoveStep::Rows { attempt, trimmed, rows });
    }

    /// Hands the user over with the rows that have changed, if these fit into one forward and refer to no message. Otherwise
    /// makes them the next page.
    fn finish(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        user: &UserId,
        (to, attempt): (CellId, u64),
    ) -> ControlFlow<Stop> {
        let slot = self.scan.loaded_user(vnodes, cx, user).filter(|slot| is_at_rest(vnodes, *slot));
        let Some((slot, generation)) = slot.and_then(|slot| Some((slot, vnodes.generation_of(slot)?))) else {
            return Break(Stop::Waiting);
        };
        let changes =
            cx.regions.home_moves.changes.get_mut(user.as_bytes()).map(std::mem::take).unwrap_or_default();
        for ((table, key), value) in changes.rows {
            if table == Table::Users || !is_planted(Bug::MoveSkipsChanges) {
                self.add(user, MovedRow { table, window: Window::default(), key, value });
            }
        }
        let bytes: usize = self.page.iter().map(|(row, _)| row.bytes()).sum();
        if bytes >= HOME_MOVE_FORWARD_BYTES || self.page.iter().any(|(_, is_complete)| !is_complete) {
            self.reads_after = cx.log.open_chunk_number();
            return Continue(());
        }
        self.skip_entries_up_to(vnodes.loaded_user(slot).map_or(Offset::ZERO, |(_, state)| state.last));
        if !self.page.is_empty() || self.trimmed > Offset::ZERO {
            self.send_page(vnodes, cx, user, (to, attempt));
        }
        let row = |(key, value)| MovedRow { table: Table::Users, window: Window::default(), key, value };
        let rows = std::mem::take(&mut self.state).into_iter().map(row).collect();
        send_step(vnodes, cx, user, to, MoveStep::HandOver { attempt, generation, rows });
        leave(vnodes, cx, slot, to);
        Break(Stop::Finished)
    }
}

/// Returns `true` if the worker and the stream of `user` to the cell `to` can take more rows.
fn has_room(vnodes: &Vnodes, cx: &Context, user: &UserId, to: CellId) -> bool {
    let stream =
        vnodes.get(cx.config.vnodes.of_user(user)).and_then(|hosted| hosted.outgoing.get(&to.twin()));
    may_continue_moves(cx)
        && cx.regions.has_room_for_new(to, &cx.config.limits)
        && stream.is_none_or(|stream| stream.queued_bytes < HOME_MOVE_WINDOW_BYTES)
}

/// Returns `true` if no work for the user in `slot` has begun that would change rows later.
fn is_at_rest(vnodes: &Vnodes, slot: UserRef) -> bool {
    let is_idle =
        vnodes.users.get(slot).is_some_and(|user| !user.has_parked_forwards && !user.is_reading_entries);
    is_idle && !vnodes.key_queues.contains_key(&slot)
}

/// Stops serving the user in `slot`, who is at home in the cell `to` from now on.
fn leave(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, to: CellId) {
    let (Some((name, mut row)), Some(user)) = (home_row(vnodes, cx, slot), vnodes.users.get_mut(slot)) else {
        return cx.defect(NOT_LOADED);
    };
    // Devices repeat these acknowledgements and read markers after their next login, and watchers renew their watches.
    (user.ack_timer, user.holds_receipts) = (<_>::default(), false);
    user.pending_read_markers.clear();
    user.watchers.clear();
    row.home = Home { cell: to, version: row.home.version.saturating_add(1) };
    row.departures.push(row.home);
    row.transfer = Some(Transfer::Left);
    store_home(vnodes, cx, slot, row);
    cx.statistics.homes_moved += 1;
    after_commit(cx, cx.log.open_chunk_number(), Effect::Left(name));
}

/// Returns a row without its body if that is removed, because the new home may never get the deletion.
fn redacted(vnodes: &Vnodes, cx: &Context, user: &UserId, row: MovedRow) -> MovedRow {
    let hosted = vnodes.get(cx.config.vnodes.of_user(user));
    let cutoff = FinalCutoff { now: cx.clocks.settled(), ..purge_cutoff(cx) };
    let redaction = hosted.map(|hosted| hosted.purge_rows.redaction(cutoff.into()));
    let value = redaction.and_then(|redaction| redaction.rewrite(row.table, &row.key_of(user), &row.value));
    MovedRow { value: value.unwrap_or(row.value), ..row }
}

/// Returns `true` if a row has a reference to a message instead of its body or preview.
fn refers_to_message(user: &UserId, row: &MovedRow) -> bool {
    match row.table {
        _ if is_planted(Bug::ReferenceLeavesCell) => false,
        Table::Inbox => matches!(
            item::decode(row.value.clone(), user),
            Ok(InboxItem::Message(message)) if matches!(message.body, EntryBody::Reference(_))
        ),
        Table::ConversationLists if row.key.last() == Some(&(ListRowKind::LastMessage as u8)) => {
            ConversationListRow::decode(row.value.clone())
                .is_ok_and(|listed| matches!(listed.message, LastMessage::Reference { .. }))
        }
        _ => false,
    }
}

/// Replaces the reference in a row by the message's body or preview, because the other cell cannot read messages of this one.
/// The reference to a message that is lost stays, and means the same there as here.
fn include_message(cx: &mut Context, user: &UserId, row: &mut MovedRow) -> Poll<()> {
    if let (Table::Inbox, Ok(InboxItem::Message(mut message))) =
        (row.table, item::decode(row.value.clone(), user))
    {
        std::task::ready!(fetch_body(cx, user, &mut message));
        row.value = item::encode(&InboxItem::Message(message));
    } else if let (Some((_, conversation, _)), Ok(mut listed)) =
        (rows::split_list_key(&row.key_of(user)), ConversationListRow::decode(row.value.clone()))
    {
        let vnode = cx.config.vnodes.of_target(user, &listed.with.target(conversation));
        let message = std::task::ready!(fetch_message(cx, vnode, (conversation, listed.last)));
        let preview = preview_of(user, &listed.with, message.as_ref());
        listed.message = preview.map_or(listed.message, LastMessage::Preview);
        row.value = listed.encode();
    }
    Poll::Ready(())
}

//! Reads all rows of a user, page by page. A page has the committed rows of one moment, from memory tables and runs.

use std::task::Poll;

use bytes::Bytes;
use iris_server_limits::{HOME_MOVE_PAGE_ROWS, HOME_MOVE_RETRY_MS};
use iris_tables::{Direction, Limit, Table, Window};
use iris_types::UserId;
use iris_vnode::move_step::MovedRow;
use iris_vnode::page::Row;
use iris_vnode::{rows, spare};

use crate::calls::read::ReadWhat;
use crate::context::Context;
use crate::loading::reads::{newest, push_read};
use crate::loading::state::LoadPurpose;
use crate::loading::users::ensure_user;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::regions::homes::state::{PageRead, Scan};

/// Limit of one read. It has none for bytes, so that only a full page can be followed by more rows.
const PAGE: Limit = Limit { rows: HOME_MOVE_PAGE_ROWS, bytes: usize::MAX };

impl Scan {
    /// Adds all rows that `user` has in `tables` to the scan, except those of the spare copy.
    pub(super) fn add_tables(&mut self, user: &UserId, tables: &[Table]) {
        for table in tables {
            let mut keys = rows::all_rows_of(user);
            if *table == Table::UserKeys {
                keys.end = spare::keys_of(user).start;
            }
            self.ranges.push_back((*table, keys));
        }
    }

    /// Adds the rows of the spare copy of `user` to the scan.
    pub(super) fn add_spare(&mut self, user: &UserId) {
        self.ranges.push_back((Table::UserKeys, spare::keys_of(user)));
    }

    /// Returns the next rows, which may be none, or `None` at the end. A read that fails is repeated after a pause.
    pub(super) fn next_page(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        user: &UserId,
    ) -> Poll<Option<Vec<MovedRow>>> {
        let Some((table, keys)) = self.ranges.front().cloned() else { return Poll::Ready(None) };
        match self.read.take() {
            Some(PageRead { memory, result: Some(Ok(stored)), .. }) => {
                return Poll::Ready(Some(self.finish_page(user, table, memory, stored)));
            }
            Some(PageRead { result: Some(Err(error)), .. }) => {
                cx.warn(format!("the move of {user} waits, because rows cannot be read: {error}"));
                self.paused_until = cx.clocks.mono.plus_millis(HOME_MOVE_RETRY_MS);
            }
            unfinished => self.read = unfinished,
        }
        if self.read.is_some() || self.is_paused(cx) {
            return Poll::Pending;
        }
        let (vnode, range) = (cx.config.vnodes.of_user(user), &keys.start[..]..&keys.end[..]);
        let Some(hosted) = vnodes.get(vnode) else {
            cx.defect("a move of a user whose vnode is not on this worker");
            return Poll::Pending;
        };
        let memory = hosted.rows(table, range.clone(), Direction::Forward, PAGE.rows);
        if let Some(stored) = hosted.scan_without_blocks(table, range, Direction::Forward, PAGE) {
            return Poll::Ready(Some(self.finish_page(user, table, memory, stored)));
        }
        let number = cx.relays.new_number();
        self.read = Some(PageRead { number, memory, result: None });
        let purpose = LoadPurpose::Move { user: user.clone(), vnode, number };
        push_read(vnodes, cx, vnode, ReadWhat::state(table, keys, PAGE), purpose);
        Poll::Pending
    }

    /// Returns a reference to `user` once the user is loaded. A load that fails is repeated after a pause.
    pub(super) fn loaded_user(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        user: &UserId,
    ) -> Option<UserRef> {
        if !vnodes.user_index.contains_key(user) {
            if self.is_paused(cx) {
                return None;
            }
            self.paused_until = cx.clocks.mono.plus_millis(HOME_MOVE_RETRY_MS);
        }
        let slot = ensure_user(vnodes, cx, user).filter(|slot| vnodes.is_user_loaded(*slot));
        match slot {
            Some(_) => self.paused_until = cx.clocks.mono,
            None => _ = self.is_paused(cx),
        }
        slot
    }

    /// Returns `true` during a pause, and makes the worker come back at its end.
    fn is_paused(&self, cx: &mut Context) -> bool {
        let is_paused = cx.clocks.mono < self.paused_until;
        if is_paused {
            cx.regions.home_moves.retry(self.paused_until);
        }
        is_paused
    }

    /// Merges the rows from memory tables and runs, as far as both are complete, and moves on behind them.
    fn finish_page(
        &mut self,
        user: &UserId,
        table: Table,
        memory: Vec<Row>,
        stored: Vec<Row>,
    ) -> Vec<MovedRow> {
        let end_of = |rows: &Vec<Row>| rows.get(PAGE.rows - 1).map(|(key, _)| key.clone());
        let last = end_of(&memory).into_iter().chain(end_of(&stored)).min();
        match (&last, self.ranges.front_mut()) {
            (Some(last), Some((_, keys))) => keys.start = [&last[..], &[0]].concat().into(),
            _ => drop(self.ranges.pop_front()),
        }
        let is_complete = |(key, _): &Row| last.as_ref().is_none_or(|last| key <= last);
        let moved = |(key, value): Row| {
            // Copies, because rows from runs keep their whole blocks in memory.
            let key = Bytes::copy_from_slice(key.get(user.as_bytes().len() + 1..).unwrap_or_default());
            MovedRow { table, window: Window::default(), key, value: Bytes::copy_from_slice(&value) }
        };
        newest(memory, stored).into_iter().take_while(is_complete).map(moved).collect()
    }
}

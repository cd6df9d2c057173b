//! Answers the questions of a cell that rejoins, from directory entries and runs. So any core of a cell can answer for all
//! its vnodes, and a cell can answer while it waits for its own rejoin.

mod lists;
mod page;

use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::REJOIN_SCAN_ROWS;
use iris_store::{Compared, Engine, StoreError};
use iris_tables::Table;
use iris_types::placement::{Cells, VnodeCount};
use iris_types::{CellId, Timestamp, VnodeId};
use iris_vnode::rows;
use iris_vnode::seen::{self, Seen};

use self::page::Page;
use super::mark::{RestoreMark, Stored, latest};
use super::question::{Answer, Cursor, Question, Status, Subject};
use crate::calls::blocks::SharedCache;
use crate::calls::directory::{self, Entry};
use crate::repair::draft::malformed;

/// A key that is greater than all others.
const END: &[u8] = &[u8::MAX; 18];

/// The side of a cell in the rejoin of another one.
pub struct Answerer {
    pub engine: Engine,
    pub cache: SharedCache,
    pub cells: Cells,
    pub vnodes: VnodeCount,
}

/// One of the ranges of keys in which the rows of a subject are.
struct KeyRange {
    vnode: VnodeId,
    table: Table,
    keys: Range<Bytes>,
}

impl Answerer {
    /// Answers a question of the cell `asker`.
    ///
    /// # Errors
    /// Any [`StoreError`]. The question should be repeated, because a merge may just have deleted a run.
    pub fn answer(&self, asker: CellId, question: Bytes, now: Timestamp) -> Result<Bytes, StoreError> {
        let answer = match Question::decode(question).map_err(malformed)? {
            Question::Restart { era, lost_before } => {
                Answer::Round(self.begin_round(era, lost_before.min(latest(now)), now)?)
            }
            Question::Status => Answer::Status(self.status(asker)?),
            Question::Rows { subject, from } => self.rows(asker, &subject, from)?,
        };
        Ok(answer.encode())
    }

    fn begin_round(&self, era: u16, lost_before: Timestamp, now: Timestamp) -> Result<u32, StoreError> {
        // A conflict means that another question has begun a round, so the loop ends.
        loop {
            let (version, mut stored) = Stored::read(&self.engine)?;
            let round = stored.mark.round.saturating_add(1);
            stored.mark.merge(RestoreMark { round, era, lost_before, marked_at: now });
            if self.engine.registers.compare_and_set(&[stored.change(version)])? == Compared::Set {
                return Ok(round);
            }
        }
    }

    fn status(&self, asker: CellId) -> Result<Status, StoreError> {
        let (_, Stored { mark, is_rejoining }) = Stored::read(&self.engine)?;
        let mut status = Status { round: mark.round, era: mark.era, ends: Vec::new() };
        for (key, value) in self.engine.registers.scan(directory::PREFIX)? {
            let entry = Entry::decode(value.bytes).map_err(|error| error.of_register(&key))?;
            status.ends.push(entry.stream_ends.get(asker.twin()));
            // The cell's own rejoin gives the mark to its vnodes before any is served.
            if !is_rejoining {
                status.round = status.round.min(entry.restores.mark.round);
            }
        }
        if status.ends.len() < self.vnodes.get() as usize {
            status.round = 0; // Some vnodes have never been claimed.
        }
        Ok(status)
    }

    fn rows(&self, asker: CellId, subject: &Subject, mut from: Cursor) -> Result<Answer, StoreError> {
        let mut page = Page::new(self);
        // A cell that is restored itself does not know who is at home with the asker by now.
        let of_users_in = (!Stored::read(&self.engine)?.1.is_rejoining).then_some(asker);
        while let Some(KeyRange { vnode, table, keys }) = self.range(asker, subject, from.range) {
            if page.is_full() {
                return Ok(Answer::Rows { rows: page.rows, next: Some(from) });
            }
            let keys = keys.start.max(from.key)..keys.end;
            let found = page.scan(vnode, table, &keys, REJOIN_SCAN_ROWS)?;
            let next = match subject {
                Subject::Conversations => lists::add(&mut page, of_users_in, vnode, found, &keys.start)?,
                Subject::Homes => page.add_rows(vnode, table, found, rows::is_home_key),
                Subject::Seen | Subject::Users(_) | Subject::Lists(_) | Subject::Groups(_) => {
                    page.add_rows(vnode, table, found, |_| true)
                }
            };
            from = match next {
                Some(key) => Cursor { key, ..from },
                None => Cursor { range: from.range + 1, key: Bytes::new() },
            };
        }
        Ok(Answer::Rows { rows: page.rows, next: None })
    }

    /// Returns the range with this number among those of a subject. `None` behind the last.
    fn range(&self, asker: CellId, subject: &Subject, number: u32) -> Option<KeyRange> {
        let of_vnode = |vnode: u32, table, keys| {
            let vnode = u16::try_from(vnode).ok().filter(|_| vnode < self.vnodes.get())?;
            Some(KeyRange { vnode: VnodeId(vnode), table, keys })
        };
        let between = |start, end| Bytes::from_static(start)..Bytes::from_static(end);
        match subject {
            Subject::Homes if number.is_multiple_of(2) => {
                of_vnode(number / 2, Table::Users, between(&[], seen::KEYS.start))
            }
            Subject::Homes => of_vnode(number / 2, Table::Users, between(seen::KEYS.end, END)),
            Subject::Conversations => of_vnode(number, Table::Conversations, between(&[], END)),
            Subject::Seen => {
                let sender = if number.is_multiple_of(2) { asker } else { seen::ANY_CELL };
                of_vnode(number / 2, Table::Users, Seen::keys_of(sender))
            }
            Subject::Users(users) => {
                let tables = super::homes::TABLES;
                let user = users.get(number as usize / tables.len())?;
                let table = *tables.get(number as usize % tables.len())?;
                Some(KeyRange { vnode: self.vnodes.of_user(user), table, keys: rows::all_rows_of(user) })
            }
            Subject::Lists(users) => {
                let user = users.get(number as usize)?;
                let table = Table::ConversationLists;
                Some(KeyRange { vnode: self.vnodes.of_user(user), table, keys: rows::all_rows_of(user) })
            }
            Subject::Groups(groups) => {
                let group = *groups.get(number as usize)?;
                let head = rows::conversation_key(group);
                let keys = head.clone()..[&head[..], &[0]].concat().into();
                Some(KeyRange { vnode: self.vnodes.of_group(group), table: Table::Conversations, keys })
            }
        }
    }
}

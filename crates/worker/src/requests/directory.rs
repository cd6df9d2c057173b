//! Writes and reads the user directory. Its rows are not kept in memory, because edges keep a copy.

use iris_tables::{Direction, Limit, Table, TableError};
use iris_types::limits::DIRECTORY_PAGE_ENTRIES_MAX;
use iris_types::{ErrorCode, UserId, VnodeId};
use iris_vnode::Event;
use iris_vnode::account::{AccountAnswer, DirectoryEntry};
use iris_vnode::page::Row;

use crate::admin::{AdminAnswer, AdminId};
use crate::context::Context;
use crate::engine::call::{ReadResult, ReadWhat};
use crate::loading::reads::{newest, push_read, refusal_of};
use crate::loading::state::LoadPurpose;
use crate::log::commit::commit;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

/// Adds a user to the directory, or replaces the user's display name there.
pub(crate) fn list_user(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    id: AdminId,
    entry: DirectoryEntry,
) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    commit(vnodes, cx, vnode, Event::Listed { user: entry.user, name: entry.name.encode() }, None);
    let answer = AdminAnswer::Account(Box::new(AccountAnswer::Done { was_known: true }));
    cx.after_commit(chunk, Effect::Admin { id, answer });
}

/// Starts to read a page of committed rows. Memory tables and runs are captured together, so that a flush hides no row.
pub(crate) fn read_directory(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    id: AdminId,
    after: Option<&UserId>,
) {
    if !cx.has_room_to_wait() {
        return cx.answer_admin(id, AdminAnswer::Refused(ErrorCode::Busy.into()));
    }
    let Some(hosted) = vnodes.get(vnode) else { return cx.defect("a directory that is not on this worker") };
    let (table, keys, rows) = (Table::Users, DirectoryEntry::keys_after(after), DIRECTORY_PAGE_ENTRIES_MAX);
    let memory = hosted.rows(table, &keys.start[..]..&keys.end[..], Direction::Forward, rows);
    let what = ReadWhat::state(table, keys, Limit { rows, bytes: usize::MAX });
    cx.loading.waiting += 1;
    push_read(vnodes, cx, vnode, what, LoadPurpose::Directory { id, vnode, memory });
}

pub(crate) fn directory_read(
    cx: &mut Context,
    id: AdminId,
    memory: Vec<Row>,
    result: Result<ReadResult, TableError>,
) {
    cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
    let entries = match result {
        Ok(ReadResult::Rows(stored)) => {
            let rows = newest(memory, stored);
            let entries = rows.iter().take(DIRECTORY_PAGE_ENTRIES_MAX).map(DirectoryEntry::read);
            entries.collect::<Result<_, _>>().map_err(|_| ErrorCode::DataCorrupt)
        }
        Ok(ReadResult::Keys(_)) => Err(ErrorCode::DataCorrupt),
        Err(error) => Err(refusal_of(&error)),
    };
    let answer = match entries {
        Ok(entries) => AdminAnswer::Account(Box::new(AccountAnswer::Directory { entries })),
        Err(code) => AdminAnswer::Refused(code.into()),
    };
    cx.answer_admin(id, answer);
}

//! Writes and reads the user directory and the audit log. Their rows are not kept in memory, because they are seldom read.

use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::{
    AUDIT_PAGE_ENTRIES_MAX, DIRECTORY_ANSWER_USERS_MAX, DIRECTORY_PAGE_ENTRIES_MAX, FILE_SCAN_ROWS_MAX,
    GROUP_SCAN_ROWS_MAX, OPEN_GROUPS_PAGE_MAX, SETTINGS_MAX, USER_SCAN_ROWS_MAX,
};
use iris_tables::{Direction, Limit, Table, TableError};
use iris_types::{ErrorCode, VnodeId};
use iris_vnode::account::{
    AccountAnswer, AuditEntry, AuditId, CellRow, DirectoryEntry, Setting, Shard, UserCursor,
};
use iris_vnode::page::Row;
use iris_vnode::{Event, Malformed, open_group};

use crate::admin::{AdminAnswer, AdminId};
use crate::admission::overload::has_room_to_wait;
use crate::answers::{after_commit, answer_admin, prove_ownership};
use crate::calls::read::{ReadResult, ReadWhat};
use crate::context::Context;
use crate::loading::reads::{newest, push_read, refusal_of};
use crate::loading::state::{Listing, LoadPurpose};
use crate::log::commit::commit;
use crate::memory::vnode::Vnode;
use crate::memory::vnodes::Vnodes;
use crate::removal::report::{report_found_retention, report_retention};
use crate::requests::place_user::order_first_move;
use crate::requests::update_listing::{entry_in_memory, replace_listing};
use crate::tasks::Effect;

impl Listing {
    /// Returns the table and the keys of the rows that are read.
    fn keys(&self) -> (Table, Range<Bytes>) {
        match self {
            Self::Users { after } => (Table::Users, DirectoryEntry::keys_after(after.as_ref())),
            Self::Shard { shard, after } => (Table::UserKeys, shard.entries_after(after.as_ref())),
            Self::Index { shard, manager, after } => {
                (Table::UserKeys, shard.index_after(manager.as_ref(), after.as_ref()))
            }
            Self::Search { shard, search } => (Table::UserKeys, search.keys(*shard)),
            Self::Replaced { user, .. } => (Table::UserKeys, Shard::entry_of(user)),
            Self::OpenGroups { after } => (Table::UserKeys, open_group::index_after(*after)),
            Self::Row(row) => (Table::UserKeys, row.keys()),
            Self::Picture(keys) => (Table::UserKeys, keys.clone()),
            Self::ExternalId(id) => (Table::UserKeys, id.index_keys()),
            Self::Place(_) => (Table::UserKeys, CellRow::Weights.keys()),
            Self::Homes(from) => (Table::Users, from.keys()),
            Self::Audit { before } => (Table::Users, AuditId::keys_before(*before)),
            Self::Settings => (Table::Users, Setting::keys()),
            Self::GroupsEver { user, after } => {
                (Table::ConversationLists, iris_vnode::rows::list_keys(user, *after))
            }
            Self::Groups { from, .. } => (Table::Conversations, from.keys()),
            Self::Files { from, .. } => (Table::Files, from.keys()),
        }
    }

    fn rows_max(&self) -> usize {
        match self {
            Self::Users { .. } => DIRECTORY_PAGE_ENTRIES_MAX,
            Self::Shard { .. } | Self::Index { .. } => DIRECTORY_ANSWER_USERS_MAX,
            Self::Search { search, .. } => search.rows_max(),
            Self::Replaced { .. }
            | Self::Row(_)
            | Self::Picture(_)
            | Self::ExternalId(_)
            | Self::Place(_) => 1,
            Self::Homes(_) => USER_SCAN_ROWS_MAX,
            Self::Audit { .. } => AUDIT_PAGE_ENTRIES_MAX,
            Self::OpenGroups { .. } => OPEN_GROUPS_PAGE_MAX,
            Self::Settings => SETTINGS_MAX,
            Self::GroupsEver { .. } => iris_server_limits::LIST_SCAN_ROWS_MAX,
            Self::Groups { .. } => GROUP_SCAN_ROWS_MAX,
            Self::Files { .. } => FILE_SCAN_ROWS_MAX,
        }
    }

    fn answer(&self, all: &[Row]) -> Result<AccountAnswer, Malformed> {
        let rows = all.iter().take(self.rows_max());
        let users = |(users, next)| AccountAnswer::Users { users, next };
        Ok(match self {
            Self::Settings => AccountAnswer::Settings(rows.map(Setting::of_row).collect()),
            Self::OpenGroups { .. } => AccountAnswer::GroupIds {
                groups: rows.map(open_group::read_index).collect::<Result<_, _>>()?,
                next: None,
            },
            Self::GroupsEver { .. } => iris_vnode::account::groups_ever(all)?,
            Self::Groups { from, count } => from.advance(all, *count)?,
            Self::Files { from, count, has_rows } => from.advance(all, *count, *has_rows)?,
            Self::Shard { .. } | Self::Replaced { .. } => users((Shard::list(all)?, None)),
            Self::Index { .. } => users((Shard::list_index(all)?, None)),
            Self::Search { search, .. } => users(search.advance(all)?),
            Self::Homes(_) => users(UserCursor::advance(all)?),
            Self::Row(_) | Self::Picture(_) | Self::ExternalId(_) | Self::Place(_) => {
                AccountAnswer::Row(all.first().map(|(_, value)| value.clone()).unwrap_or_default())
            }
            Self::Users { .. } => AccountAnswer::Directory {
                entries: rows.map(DirectoryEntry::read).collect::<Result<_, _>>()?,
            },
            Self::Audit { .. } => AccountAnswer::Audit {
                entries: rows.map(|(_, value)| AuditEntry::decode(value)).collect::<Result<_, _>>()?,
            },
        })
    }
}

/// Commits events that add, replace or remove rows in one chunk, and answers the call.
pub(crate) fn write_rows(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    id: AdminId,
    events: impl IntoIterator<Item = Event>,
) {
    // This also holds the answer back if there are no events.
    let chunk = prove_ownership(cx);
    for event in events {
        if let Event::Setting(setting) = &event
            && let Some(days) = setting.retention()
        {
            report_retention(vnodes, cx, vnode, days, chunk);
        }
        commit(vnodes, cx, vnode, event, None);
    }
    let answer = AdminAnswer::Account(Box::new(AccountAnswer::Done { was_known: true }));
    after_commit(cx, chunk, Effect::Admin { id, answer });
}

/// Starts to read a page of committed rows. Memory tables and runs are captured together, so that a flush hides no row.
pub(crate) fn read_listing(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    id: AdminId,
    listing: Listing,
) {
    if !has_room_to_wait(cx) {
        return answer_admin(cx, id, AdminAnswer::Refused(ErrorCode::Busy.into()));
    }
    let Some(hosted) = vnodes.get(vnode) else { return cx.defect("a directory that is not on this worker") };
    let (table, keys) = listing.keys();
    let (memory, rows) = match &listing {
        // A range would sort the memory table again for each user who is listed.
        Listing::Replaced { user, .. } => (entry_in_memory(hosted, user).into_iter().collect(), 1),
        _ => page_in_memory(hosted, table, &keys, listing.rows_max()),
    };
    let limit = Limit { rows, bytes: usize::MAX };
    cx.loading.waiting += 1;
    // Every process reads the settings each second, and most vnodes have no files. Neither must keep a database busy.
    // Nor should the weights, or many new users.
    if matches!(
        listing,
        Listing::Settings
            | Listing::Files { .. }
            | Listing::Replaced { .. }
            | Listing::Row(_)
            | Listing::Picture(_)
            | Listing::Place(_)
    ) && let Some(stored) =
        hosted.scan_cached(table, &keys.start[..]..&keys.end[..], limit, &cx.block_cache)
    {
        return directory_read(vnodes, cx, vnode, id, &listing, memory, Ok(ReadResult::Rows(stored)));
    }
    let what = ReadWhat::state(table, keys, limit);
    push_read(
        vnodes,
        cx,
        vnode,
        what,
        LoadPurpose::Directory { id, vnode, listing: Box::new(listing), memory },
    );
}

/// Returns the first rows with `keys` in the memory tables, and the number of rows to read from runs for a page of `page_rows`.
/// Each row that was removed since the last flush hides a stored one, and the page has to be full all the same.
fn page_in_memory(hosted: &Vnode, table: Table, keys: &Range<Bytes>, page_rows: usize) -> (Vec<Row>, usize) {
    let mut rows = page_rows;
    loop {
        let memory = hosted.rows(table, &keys.start[..]..&keys.end[..], Direction::Forward, rows);
        let needed = page_rows + memory.iter().filter(|(_, value)| table.is_removed(value)).count();
        if needed <= rows {
            return (memory, rows);
        }
        rows = needed.max(2 * rows);
    }
}

pub(crate) fn directory_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    id: AdminId,
    listing: &Listing,
    memory: Vec<Row>,
    result: Result<ReadResult, TableError>,
) {
    cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
    let rows = match result {
        Ok(ReadResult::Rows(stored)) => Ok(newest(memory, stored)),
        Ok(ReadResult::Keys(_)) => Err(ErrorCode::DataCorrupt),
        Err(error) => Err(refusal_of(&error)),
    };
    if let Listing::Replaced { user, words } = listing {
        return replace_listing(vnodes, cx, vnode, id, user, words.as_ref(), rows);
    }
    if let (Listing::Place(user), Ok([(_, weights)])) = (listing, rows.as_deref()) {
        order_first_move(cx, user, weights);
    }
    let answer = match rows.and_then(|rows| listing.answer(&rows).map_err(|_| ErrorCode::DataCorrupt)) {
        Ok(page) => {
            if let AccountAnswer::Settings(settings) = &page {
                report_found_retention(vnodes, cx, vnode, settings);
            }
            AdminAnswer::Account(Box::new(page))
        }
        Err(code) => AdminAnswer::Refused(code.into()),
    };
    answer_admin(cx, id, answer);
}

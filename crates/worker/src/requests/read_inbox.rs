//! Handles the request for a page of a user's inbox, starting after a cursor.

use iris_tables::{Direction, Table};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{Answer, CursorCheck, InboxPage};
use iris_types::{Offset, Refusal};
use iris_vnode::{ChunkNumber, read_inbox, rows};

use crate::answers::{answer_caller, refuse_after_ownership_check};
use crate::commands::Caller;
use crate::context::Context;
use crate::loading::state::{PageKind, RowRange};
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::requests::page::read_page;

pub(crate) fn read_inbox(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: Caller,
    after: Offset,
    check: CursorCheck,
) {
    let Some((vnode, state)) = vnodes.loaded_user(slot) else {
        return cx.defect("a page of the inbox of a user who is not loaded");
    };
    let plan = match read_inbox::plan(state, &caller.device, after, check) {
        Ok(plan) => plan,
        Err(code) => return refuse_after_ownership_check(cx, &caller, Refusal::new(code)),
    };
    let reads_from = plan.reads_from();
    if reads_from > plan.last {
        vnodes.note_synced(&caller.user, &caller.device);
        let page = InboxPage { after, gap: plan.gap, entries: Vec::new(), last: plan.last };
        return answer_caller(cx, &caller, Answer::InboxPage(page), ChunkNumber::default());
    }
    let end = Offset(plan.last.0.saturating_add(1));
    let rows = RowRange {
        vnode,
        table: Table::Inbox,
        keys: rows::inbox_key(&caller.user, reads_from)..rows::inbox_key(&caller.user, end),
        direction: Direction::Forward,
        count: PAGE_ITEMS_MAX + usize::from(plan.expected.is_some()),
        first: Some(reads_from.0),
    };
    read_page(vnodes, cx, caller, rows, PageKind::Inbox(plan));
}

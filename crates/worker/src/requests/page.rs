//! Reads pages of inboxes, histories, key logs and conversation lists. A page combines committed rows from memory tables
//! and from runs. Both sources are captured at the same moment, so that a flush during the read hides no rows.

use iris_tables::{Direction, Limit, TableError, overlay};
use iris_types::keys::{KeyAnswer, KeyLogPage};
use iris_types::load::Level;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::Answer;
use iris_types::shedding::Class;
use iris_types::{ErrorCode, Refusal};
use iris_vnode::page::Row;
use iris_vnode::read_key_log::ByteRange;
use iris_vnode::{ChunkNumber, read_history, read_inbox};

use crate::admission::overload::{BUSY_RETRY_MS, has_room_to_wait};
use crate::answers::{answer_caller, refuse, refuse_after_ownership_check};
use crate::calls::read::{ReadResult, ReadWhat, end_in_runs, page_limit};
use crate::commands::Caller;
use crate::context::Context;
use crate::files::read::file_rows_read;
use crate::loading::reads::{push_read, refusal_of};
use crate::loading::state::{KeyLogRead, LoadPurpose, Page, PageKind, RowRange};
use crate::memory::vnodes::Vnodes;
use crate::references::pages::answer_page;
use crate::references::state::Draft;

/// Text of the defect that is reported if a vnode is released while one of its pages is being read.
const NOT_HERE: &str = "a page of a vnode that is not on this worker";

/// Answers a request with a page: at once, or after runs were read. The page contains only committed rows, so the
/// answer need not wait for a commit.
pub(crate) fn read_page(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    rows: RowRange,
    kind: PageKind,
) {
    let mut next = Some(Page { caller, rows, memory: Vec::new(), kind });
    while let Some(page) = next.take() {
        next = read_part(vnodes, cx, page);
    }
}

/// Answers with the page if its rows are in memory, and otherwise starts to read them from runs. Normally returns
/// `None`. If a conversation list or a key event needs more rows, returns the page with its next range of keys, and the
/// caller must call this function again with it.
fn read_part(vnodes: &mut Vnodes, cx: &mut Context, page: Page) -> Option<Page> {
    if !has_room_to_wait(cx) {
        refuse(cx, &page.caller, ErrorCode::Busy, ChunkNumber::default());
        return None;
    }
    let rows = &page.rows;
    let Some(hosted) = vnodes.get(rows.vnode) else {
        cx.defect(NOT_HERE);
        return None;
    };
    let range = &rows.keys.start[..]..&rows.keys.end[..];
    let limit = page_limit(rows.count);
    if is_planted(Bug::PageReadsRunsFirst) {
        read_runs(vnodes, cx, page, limit);
        return None;
    }
    let memory = hosted.rows(rows.table, range.clone(), rows.direction, rows.count);
    let found = if rows.is_covered_by(&memory) {
        Some(Vec::new())
    } else if matches!(page.kind, PageKind::History { .. }) && rows.direction == Direction::Backward {
        // The block cache may have the page. A forward page would open too many runs for this thread.
        let end = end_in_runs(&memory, &rows.keys.end, rows.direction);
        let cached =
            hosted.runs.scan_dense(rows.table, range.start, end, rows.direction, limit, &cx.block_cache);
        cached.ok().map(|cached| {
            cx.statistics.pages_of_all_runs += u64::from(cached.has_read_all_runs);
            cached.rows
        })
    } else {
        hosted.scan_without_blocks(rows.table, range, rows.direction, limit)
    };
    let page = Page { memory, ..page };
    match found {
        Some(found) => finish_page(vnodes, cx, page, found),
        None if cx.admission.level >= Level::ShedsReads && matches!(page.kind, PageKind::History { .. }) => {
            shed_page(cx, &page.caller);
            None
        }
        None => {
            read_runs(vnodes, cx, page, limit);
            None
        }
    }
}

/// Refuses a page of history that is not in memory, because overload leaves the disk to messages.
pub(crate) fn shed_page(cx: &mut Context, caller: &Caller) {
    cx.statistics.shed.count(Class::Reads);
    refuse(cx, caller, Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS), ChunkNumber::default());
}

pub(crate) fn page_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    mut page: Page,
    result: Result<ReadResult, TableError>,
) {
    cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
    if is_planted(Bug::PageReadsRunsFirst)
        && let Some(hosted) = vnodes.get(page.rows.vnode)
    {
        let range = &page.rows.keys.start[..]..&page.rows.keys.end[..];
        page.memory = hosted.rows(page.rows.table, range, page.rows.direction, page.rows.count);
    }
    match result {
        Ok(ReadResult::Rows(found)) => {
            if let Some(Page { caller, rows, kind, .. }) = finish_page(vnodes, cx, page, found) {
                read_page(vnodes, cx, caller, rows, kind);
            }
        }
        Ok(ReadResult::Keys(_)) => refuse(cx, &page.caller, ErrorCode::DataCorrupt, ChunkNumber::default()),
        Err(error) => refuse(cx, &page.caller, refusal_of(&error), ChunkNumber::default()),
    }
}

fn read_runs(vnodes: &mut Vnodes, cx: &mut Context, page: Page, limit: Limit) {
    cx.loading.waiting += 1;
    let RowRange { vnode, table, keys, direction, first, .. } = page.rows.clone();
    let what = match first {
        Some(_) => ReadWhat::behind(&page.memory, table, keys, direction, limit),
        None => {
            let (from, to) = (keys.start, keys.end);
            ReadWhat::Range { table, from, to, direction, limit, is_dense: false }
        }
    };
    push_read(vnodes, cx, vnode, what, LoadPurpose::Page(Box::new(page)));
}

/// Builds the page from its rows in memory and the rows `found` in runs, and answers with it. Normally returns `None`.
/// If a conversation list or a key event needs more rows, does not answer yet, and returns the page with the next range of
/// keys for the caller to read.
fn finish_page(vnodes: &mut Vnodes, cx: &mut Context, page: Page, found: Vec<Row>) -> Option<Page> {
    let Page { caller, rows, memory, kind } = page;
    let found = overlay(memory, found, rows.direction);
    let Some(redaction) = vnodes.get(rows.vnode).map(|hosted| hosted.redaction(cx)) else {
        cx.defect(NOT_HERE);
        return None;
    };
    match kind {
        PageKind::Inbox(plan) => match read_inbox::page(&plan, &caller.user, found) {
            Ok(draft) => answer_page(vnodes, cx, caller, Draft::Inbox(draft.redacted(&redaction))),
            Err(code @ ErrorCode::CursorInvalid) => refuse_after_ownership_check(cx, &caller, code.into()),
            Err(code) => refuse(cx, &caller, code, ChunkNumber::default()),
        },
        PageKind::History { plan, conversation, names, may_read } => {
            let names = names.as_ref().map(|[lower, higher]| [lower, higher]);
            match read_history::page(&plan, conversation, names, found) {
                Ok(page) => {
                    answer_caller(cx, &caller, Answer::HistoryPage(redaction.history(page)), may_read)
                }
                Err(code) => refuse(cx, &caller, code, may_read),
            }
        }
        PageKind::KeyLog { read, may_read } => {
            let answer = match *read {
                KeyLogRead::Page { plan, undelivered } => {
                    plan.page(found).map(|page| KeyAnswer::KeyLog(KeyLogPage { undelivered, ..page }))
                }
                KeyLogRead::Pieces(range) => range.bytes(&found).map(KeyAnswer::KeyEventBytes),
                KeyLogRead::Head { plan, conversation, request } => {
                    let event =
                        plan.page(found).and_then(|mut page| page.events.pop().ok_or(ErrorCode::DataCorrupt));
                    match event.map(|event| ByteRange::new(conversation, event, &request)) {
                        Ok(range) if let Some((keys, count)) = range.rows() => {
                            let kind =
                                PageKind::KeyLog { read: Box::new(KeyLogRead::Pieces(range)), may_read };
                            let rows = RowRange { keys, count, first: None, ..rows };
                            return Some(Page { caller, rows, memory: Vec::new(), kind });
                        }
                        range => range.and_then(|range| range.bytes(&[])).map(KeyAnswer::KeyEventBytes),
                    }
                }
            };
            match answer {
                Ok(answer) => answer_caller(cx, &caller, Answer::Keys(answer), may_read),
                Err(code) => refuse(cx, &caller, code, may_read),
            }
        }
        PageKind::File(read) => return file_rows_read(vnodes, cx, caller, rows.vnode, *read, &found),
        PageKind::Conversations(mut builder) => match builder.take(found, rows.count) {
            Ok(Some(next)) => {
                let (keys, count) = (next..rows.keys.end.clone(), builder.rows());
                let (rows, kind) = (RowRange { keys, count, ..rows }, PageKind::Conversations(builder));
                return Some(Page { caller, rows, memory: Vec::new(), kind });
            }
            Ok(None) => {
                answer_page(vnodes, cx, caller, Draft::Conversations(builder.finish().redacted(&redaction)))
            }
            Err(code) => refuse(cx, &caller, code, ChunkNumber::default()),
        },
    }
    None
}

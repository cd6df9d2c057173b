//! Calls that read rows for all parts of the worker.

use iris_tables::{Direction, TableError, overlay};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::HistoryFrom;
use iris_types::{ErrorCode, VnodeId};
use iris_vnode::page::Row;

use crate::calls::call::{ReadsFor, Work};
use crate::calls::read::{Read, ReadWhat};
use crate::commands::ConversationCommand;
use crate::context::Context;
use crate::loading::state::LoadPurpose;
use crate::memory::vnodes::Vnodes;
use crate::pending_calls::CallPurpose;

/// Greatest number of reads that are combined into one call to the engine. A call does them one after the other, and answers
/// when all are done.
const READS_PER_CALL_MAX: usize = 32; // layout

/// Returns the code with which a request is refused after a failed read.
pub(crate) const fn refusal_of(error: &TableError) -> ErrorCode {
    match error {
        TableError::Corrupt { .. } | TableError::Missing { .. } => ErrorCode::DataCorrupt,
        TableError::Io { .. } => ErrorCode::Unavailable,
    }
}

/// Merges the rows of a user or conversation from memory tables (`memory`) with those from runs (`stored`). For equal
/// keys, the row from memory wins. Rows with an empty value mark deletions and are left out.
pub(crate) fn newest(memory: Vec<Row>, stored: Vec<Row>) -> Vec<Row> {
    let mut rows = overlay(memory, stored, Direction::Forward);
    rows.retain(|(_, value)| !value.is_empty());
    rows
}

pub(crate) fn push_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    what: ReadWhat,
    target: LoadPurpose,
) {
    let Some(runs) = vnodes.get(vnode).map(|hosted| hosted.runs.clone()) else {
        return cx.defect("a read of a vnode that is not on this worker");
    };
    cx.loading.reads.push((target, Read { runs, what, prefetched_messages: 0 }));
}

pub(crate) fn issue_loads(vnodes: &mut Vnodes, cx: &mut Context) {
    cx.statistics.waiting = cx.loading.waiting as u64;
    cx.statistics.state_bytes = vnodes.state_bytes() as u64;
    if cx.loading.reads.is_empty() {
        return;
    }
    let mut reads = std::mem::take(&mut cx.loading.reads);
    let mut for_pages: Vec<_> = reads.extract_if(.., |(purpose, _)| is_for_page(vnodes, purpose)).collect();
    for (purpose, read) in &mut for_pages {
        if let Some(ConversationCommand::ReadHistory(page)) = waiting_command(vnodes, purpose)
            && page.from == HistoryFrom::Latest
        {
            read.prefetched_messages = usize::from(page.limit).min(PAGE_ITEMS_MAX);
        }
    }
    issue(cx, for_pages, ReadsFor::Pages);
    issue(cx, reads, ReadsFor::Decisions);
}

/// Spreads the reads over all reader threads, so that they wait for the disk at the same time.
fn issue(cx: &mut Context, reads: Vec<(LoadPurpose, Read)>, kind: ReadsFor) {
    let per_call = reads.len().div_ceil(cx.config.limits.readers.max(1)).min(READS_PER_CALL_MAX);
    let mut reads = reads.into_iter().peekable();
    while reads.peek().is_some() {
        let (targets, reads) = reads.by_ref().take(per_call).unzip();
        cx.statistics.loads += 1;
        let owner = cx.lifecycle.is_member.then_some(cx.log.id);
        cx.call(Work::Load { reads, owner, kind }, CallPurpose::Load(targets));
    }
}

/// Returns the first command that waits for the load of a conversation. `None` for reads with another purpose.
fn waiting_command<'a>(vnodes: &'a Vnodes, purpose: &LoadPurpose) -> Option<&'a ConversationCommand> {
    // Pages also read rows and messages. No queued command waits for those.
    let LoadPurpose::Conversation { slot, .. } = purpose else { return None };
    Some(&vnodes.conversations.get(*slot)?.queue.front()?.command)
}

/// Returns `true` if the read serves a request for a page: it gets the page's rows, a message to which they refer, or
/// the conversation whose history or key log is requested. Such reads run on other threads than the reads for
/// decisions.
fn is_for_page(vnodes: &Vnodes, purpose: &LoadPurpose) -> bool {
    match purpose {
        LoadPurpose::Page(_)
        | LoadPurpose::Message { .. }
        | LoadPurpose::Directory { .. }
        | LoadPurpose::Keys { .. } => true,
        LoadPurpose::Conversation { .. } => matches!(
            waiting_command(vnodes, purpose),
            Some(ConversationCommand::ReadHistory(_) | ConversationCommand::ReadKeyLog(_))
        ),
        LoadPurpose::User { .. }
        | LoadPurpose::UserConversation { .. }
        | LoadPurpose::AcknowledgedEntries { .. }
        | LoadPurpose::Move { .. }
        | LoadPurpose::Targets(_)
        | LoadPurpose::Dedup { .. } => false,
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;

    #[test]
    fn row_removed_in_memory_hides_the_stored_one() {
        let rows = |all: &[(&'static str, &'static str)]| -> Vec<Row> {
            all.iter().map(|(key, value)| (Bytes::from(*key), Bytes::from(*value))).collect()
        };
        let memory = rows(&[("a", "new"), ("b", "")]);
        let stored = rows(&[("a", "old"), ("b", "old"), ("c", "old")]);
        assert_eq!(newest(memory, stored), rows(&[("a", "new"), ("c", "old")]));
    }
}

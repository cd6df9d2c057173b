//! Pages that wait for messages.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_types::limits::UNREADABLE_RETRY_MS;
use iris_types::placement::VnodeCount;
use iris_types::{Monotonic, RunName, VnodeId};
use iris_vnode::list_conversations::ConversationsDraft;
use iris_vnode::page::{FoundMessages, MessageKey};
use iris_vnode::read_inbox::InboxDraft;

use crate::commands::Caller;
use crate::config::WorkerIndex;
use crate::messages::MessagePart;

/// Pages of inboxes and conversation lists that wait for the messages to which their rows refer, and the reads of such
/// messages that this worker does for any worker.
#[derive(Debug, Default)]
pub(crate) struct ReferringPages {
    /// Pages of this worker's users that wait for messages, by the number that the queries for these messages carry.
    pub(super) waiting: BTreeMap<u64, ReferringPage>,
    /// Time [`ReferringPage::until`] and number of each waiting page, the earliest time first.
    pub(super) deadlines: BTreeSet<(Monotonic, u64)>,
    /// Number that the latest page got. The next page gets the following one.
    pub(super) last: u64,
    /// Messages that this worker is reading from runs: the worker that needs them, the number of its page, the message.
    pub(super) reads: BTreeSet<(WorkerIndex, u64, MessageKey)>,
    /// Queries whose messages wait because too many are being read from runs already. The key is the time at which the
    /// query's page stops waiting, the worker that asked, and the number of its page. So the pages of all workers take
    /// turns.
    pub(super) held: BTreeMap<(Monotonic, WorkerIndex, u64), HeldQuery>,
    /// Runs from which a page could not get a message in its last attempt, each with the time of the last failure.
    /// Other messages that cannot be read from them count as lost immediately, so that an inbox with many of them does
    /// not wait for each.
    pub(super) unreadable_runs: BTreeMap<RunName, Monotonic>,
}

/// The page for which a message is read, and the worker that answers with the page.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Asker {
    pub(super) worker: WorkerIndex,
    pub(super) page: u64,
    pub(super) part: MessagePart,
}

/// The messages of a query that have to be read from runs, in the order of the page.
#[derive(Debug)]
pub(super) struct HeldQuery {
    pub(super) part: MessagePart,
    pub(super) messages: VecDeque<(VnodeId, MessageKey)>,
}

/// A requested page of an inbox or a conversation list that waits for the messages to which its rows refer.
#[derive(Debug)]
pub(crate) struct ReferringPage {
    pub(super) caller: Caller,
    pub(super) draft: Draft,
    pub(super) found: FoundMessages,
    /// Messages whose read failed in the latest attempt, each with the run that could not be read.
    pub(super) unreadable: BTreeMap<MessageKey, RunName>,
    /// Number of messages to which the page refers.
    pub(super) wanted: usize,
    /// Time at which the page is sent even if messages are missing, or at which they are requested again.
    pub(super) until: Monotonic,
    /// Number of times that messages were requested for the page.
    pub(super) attempts: u32,
}

#[derive(Debug)]
pub(crate) enum Draft {
    Inbox(InboxDraft),
    Conversations(ConversationsDraft),
}

impl ReferringPages {
    /// Returns an empty state whose pages get numbers after `last`, so that a late answer for an earlier page matches
    /// none of them.
    pub(crate) fn after(last: u64) -> Self {
        Self { last, ..Self::default() }
    }

    /// Returns an empty state for a restart of the worker, which goes on with the numbering of the pages.
    pub(crate) fn emptied(&self) -> Self {
        Self::after(self.last)
    }

    /// Removes and returns the next message that waits to be read from runs, with its vnode and the page that needs it.
    /// Drops the queries of pages that have stopped waiting by `now`. Returns `None` if no message waits, or if
    /// `reads_max` messages are being read.
    pub(super) fn next_held(
        &mut self,
        now: Monotonic,
        reads_max: usize,
    ) -> Option<(Asker, VnodeId, MessageKey)> {
        while let Some(mut first) = self.held.first_entry() {
            let (until, worker, page) = *first.key();
            if until > now {
                if self.reads.len() >= reads_max {
                    return None;
                }
                let HeldQuery { part, messages } = first.get_mut();
                let asker = Asker { worker, page, part: *part };
                if let Some((vnode, message)) = messages.pop_front() {
                    return Some((asker, vnode, message));
                }
            }
            first.remove();
        }
        None
    }

    /// Returns `true` if a page that a user of the vnode has requested still waits for messages.
    pub(crate) fn concern(&self, vnode: VnodeId, vnodes: VnodeCount) -> bool {
        self.waiting.values().any(|page| vnodes.of_user(&page.caller.user) == vnode)
    }

    /// Records that a run cannot be read. For a while, its unreadable messages then count as lost, so that no page
    /// waits for them.
    pub(super) fn give_up(&mut self, run: RunName, now: Monotonic) {
        self.unreadable_runs.retain(|_, since| now.millis_since(*since) < UNREADABLE_RETRY_MS);
        self.unreadable_runs.insert(run, now);
    }

    pub(super) fn is_given_up(&self, run: RunName, now: Monotonic) -> bool {
        self.unreadable_runs.get(&run).is_some_and(|since| now.millis_since(*since) < UNREADABLE_RETRY_MS)
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.deadlines.first().map(|(until, _)| *until)
    }
}

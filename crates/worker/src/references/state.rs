//! State of the pages of inboxes and conversation lists that wait for the messages to which their rows refer.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_server_limits::UNREADABLE_RETRY_MS;
use iris_types::placement::VnodeCount;
use iris_types::{Monotonic, RunName, VnodeId};
use iris_vnode::list_conversations::ConversationsDraft;
use iris_vnode::page::{FoundMessages, MessageKey};
use iris_vnode::read_inbox::InboxDraft;
use iris_vnode::rows::MessageRow;

use crate::commands::Caller;
use crate::config::WorkerIndex;
use crate::peer_messages::MessagePart;

/// Pages of inboxes and conversation lists that wait for the messages to which their rows refer, and the reads of such
/// messages that this worker does for any worker.
#[derive(Debug, Default)]
pub(crate) struct ReferringPages {
    /// Pages that this worker's users have requested and that wait for referenced messages. The key is a serial number,
    /// by which the answers to the page's queries find it.
    pub(super) waiting: BTreeMap<u64, ReferringPage>,
    /// Deadline ([`ReferringPage::until`]) and serial number of each page in `waiting`, the earliest deadline first.
    pub(super) deadlines: BTreeSet<(Monotonic, u64)>,
    /// Serial number of the latest page. It is increased for each new page, and is the page's key in `waiting`.
    pub(super) last: u64,
    /// Referenced messages that this worker is reading from runs. Each is (asking worker, serial number of its page,
    /// message). The set keeps a repeated query from starting a second read.
    pub(super) reads: BTreeSet<(WorkerIndex, u64, MessageKey)>,
    /// Queries that wait because too many messages are being read from runs already. The key is (deadline of the page,
    /// asking worker, serial number of the page), so queries are served in the order of their deadlines, whichever
    /// worker sent them.
    pub(super) held: BTreeMap<(Monotonic, WorkerIndex, u64), HeldQuery>,
    /// Runs whose reads still failed in a page's last attempt, each with the time of the latest failure. For a while, a
    /// message whose read from such a run fails counts as lost at once. Otherwise an inbox with many such messages
    /// would wait for each of them.
    pub(super) unreadable_runs: BTreeMap<RunName, Monotonic>,
    /// Messages that are read for rows and forwards that go to another cell.
    pub(super) fetches: BTreeMap<MessageKey, Fetch>,
}

/// The read of one message for rows and forwards that go to another cell.
#[derive(Debug)]
pub(super) struct Fetch {
    pub(super) vnode: VnodeId,
    /// Number of the latest query, which no page has.
    pub(super) number: u64,
    /// Time at which the query is repeated, or the result is dropped.
    pub(super) until: Monotonic,
    pub(super) attempts: u32,
    /// The result, in which `None` means that the message is lost.
    pub(super) found: Option<Option<MessageRow>>,
}

/// Destination of a referenced message that is being read: the asking worker, the serial number of its page, and the
/// part of the message that the page needs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Asker {
    pub(super) worker: WorkerIndex,
    pub(super) page: u64,
    pub(super) part: MessagePart,
}

/// A query for referenced messages that waits for its turn to read runs. It lists the messages that still have to be
/// read, in the order of the page.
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
    /// Number of referenced messages that have to be in `found` for the page to be complete.
    pub(super) wanted: usize,
    /// Deadline of the current attempt. At this time the page is sent with the messages found so far, or the missing
    /// ones are requested again.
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
    /// Returns an empty `ReferringPages` that numbers its pages from `last + 1` on. This keeps a late answer for an
    /// earlier page from matching a new one.
    pub(crate) fn after(last: u64) -> Self {
        Self { last, ..Self::default() }
    }

    /// Returns an empty `ReferringPages` for a restarted worker. It continues the numbering of the pages, so that late
    /// answers match no new page.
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

    /// Records that reads of `run` keep failing. For the next `UNREADABLE_RETRY_MS`, a message whose read from this run
    /// fails counts as lost at once, and is not requested again.
    pub(super) fn give_up(&mut self, run: RunName, now: Monotonic) {
        self.unreadable_runs.retain(|_, since| now.millis_since(*since) < UNREADABLE_RETRY_MS);
        self.unreadable_runs.insert(run, now);
    }

    pub(super) fn is_given_up(&self, run: RunName, now: Monotonic) -> bool {
        self.unreadable_runs.get(&run).is_some_and(|since| now.millis_since(*since) < UNREADABLE_RETRY_MS)
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let page = self.deadlines.first().map(|(until, _)| *until);
        if self.fetches.is_empty() {
            return page;
        }
        self.fetches.values().map(|fetch| fetch.until).chain(page).min()
    }
}

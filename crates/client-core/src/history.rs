//! Reads the history of a conversation page by page. Also searches the history to find out if the server has committed
//! a message whose answer was lost.

use iris_types::limits::{HISTORY_HELD_BYTES_MAX, ID_AHEAD_MS_MAX, PAGE_ITEMS_MAX};
use iris_types::request::{HistoryFrom, HistoryPage, ReadHistory};
use iris_types::{
    Body, BodyKind, Durability, ErrorCode, HistoryEntry, MessageId, Seq, Stub, Target, Timestamp, UserId,
};

use crate::outbox::InDoubt;
use crate::pending_query::{Fate, SendLookupResult};
use crate::{HistoryQuery, Outcome, is_hidden};

/// Estimated memory in bytes of one history message without its body. Used to limit the memory that a query holds.
const ENTRY_BYTES: usize = 128;

/// Paging state of a history query, which determines the next page to request. In every state, the application gets the
/// messages ascending by `seq`.
#[derive(Debug)]
pub(crate) enum Plan {
    Forward {
        after: Seq,
        /// The last `seq` that the query may return.
        up_to: Seq,
        limit: u64,
        more: More,
    },
    Backward(Backward),
}

/// State of a query for the newest messages. Some entries may be hidden from the user or left out, so the first `seq`
/// to read cannot be computed. The query therefore pages backward until it has found enough messages. If they do not
/// fit in memory, it drops the newest ones and reads them again afterwards.
#[derive(Debug)]
pub(crate) struct Backward {
    from: HistoryFrom,
    /// Number of requested messages.
    limit: u64,
    /// Number of messages found so far.
    count: u64,
    /// Messages found so far, ascending by `seq`, kept for the application until the backward reading ends. The newest
    /// ones are dropped if they exceed `HISTORY_HELD_BYTES_MAX`.
    held: Vec<HistoryEntry>,
    held_bytes: usize,
    /// The `seq` of the newest message that was found.
    newest: Seq,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum More {
    /// The query reads from a given `seq` towards newer messages. Its last page tells if the history has even newer
    /// ones.
    Ahead,
    /// The query asks for the newest messages, or for the last ones before a given `seq`. The value is `true` if the
    /// history also has older messages than the requested ones, which the query has learnt from an earlier page.
    Before(bool),
}

/// Result of processing one page of history. `entries` are the messages to pass to the application now. `ended` is
/// `None` if the query needs another page, and `Some(more)` if it is finished. `more` is `true` if the history has
/// messages beyond the requested ones.
#[derive(Debug)]
pub(crate) struct Step {
    pub(crate) entries: Vec<HistoryEntry>,
    pub(crate) ended: Option<bool>,
}

impl Plan {
    pub(crate) fn new(question: &HistoryQuery) -> Self {
        let limit = question.limit.get();
        match question.from {
            HistoryFrom::After(after) => {
                Self::Forward { after, up_to: Seq(u64::MAX), limit, more: More::Ahead }
            }
            from => Self::Backward(Backward {
                from,
                limit,
                count: 0,
                held: Vec::new(),
                held_bytes: 0,
                newest: Seq::ZERO,
            }),
        }
    }

    /// Returns `true` if the query reads from a given `seq` towards the end of the history.
    pub(crate) const fn is_ahead(&self) -> bool {
        matches!(self, Self::Forward { more: More::Ahead, .. })
    }

    /// Returns the request for the next page of the history.
    pub(crate) fn page(&self, with: &Target) -> ReadHistory {
        let (from, limit) = match self {
            Self::Forward { after, limit, .. } => (HistoryFrom::After(*after), *limit),
            Self::Backward(backward) => (backward.from, backward.limit - backward.count),
        };
        let limit = limit.clamp(1, PAGE_ITEMS_MAX as u64) as u16;
        ReadHistory { with: with.clone(), from, limit }
    }

    /// Processes a page. Entries that applications do not get are dropped, and do not count.
    pub(crate) fn step(&mut self, mut entries: Vec<HistoryEntry>, page_more: bool) -> Step {
        let first = entries.first().map(|entry| entry.seq);
        let last = entries.last().map(|entry| entry.seq);
        entries.retain(|entry| !is_hidden(&entry.body));
        match self {
            Self::Backward(backward) => {
                let (next, step) = backward.step(entries, first, page_more);
                if let Some(next) = next {
                    *self = next;
                }
                step
            }
            Self::Forward { after, up_to, limit, more } => {
                entries.retain(|entry| entry.seq <= *up_to);
                let surplus = entries.len() as u64 > *limit;
                entries.truncate((*limit).try_into().unwrap_or(usize::MAX));
                *limit -= entries.len() as u64;
                // An empty page ends the query, even if the server reports more messages.
                let goes_on = page_more && last.is_some_and(|last| *after < last && last < *up_to);
                *after = last.unwrap_or(*after);
                let ended = (*limit == 0 || !goes_on).then_some(match *more {
                    More::Ahead => goes_on || surplus,
                    More::Before(more) => more,
                });
                Step { entries, ended }
            }
        }
    }
}

impl Backward {
    /// Processes the next older page. The returned `Step` has no messages until the backward reading has ended. The
    /// returned [`Plan`] is `Some` if newer messages were dropped to save memory: the query reads them again with it.
    /// `first` is the `seq` at which the page began before entries were left out.
    fn step(
        &mut self,
        mut page: Vec<HistoryEntry>,
        first: Option<Seq>,
        page_more: bool,
    ) -> (Option<Plan>, Step) {
        let wanted = self.limit - self.count;
        let surplus = (page.len() as u64).saturating_sub(wanted) as usize;
        page.drain(..surplus);
        // An empty page ends the search, even if the server reports more messages.
        let goes_on =
            page_more && surplus == 0 && first.is_some_and(|first| self.from != HistoryFrom::Before(first));
        self.count += page.len() as u64;
        self.newest = self.newest.max(page.last().map_or(Seq::ZERO, |entry| entry.seq));
        if let Some(first) = first {
            self.from = HistoryFrom::Before(first);
        }
        self.hold(page);
        if goes_on && self.count < self.limit {
            return (None, Step { entries: Vec::new(), ended: None });
        }
        let more = page_more || surplus > 0;
        let entries = std::mem::take(&mut self.held);
        let left = self.count - entries.len() as u64;
        let Some(last) = entries.last().map(|entry| entry.seq).filter(|_| left > 0) else {
            return (None, Step { entries, ended: Some(more) });
        };
        let next = Plan::Forward { after: last, up_to: self.newest, limit: left, more: More::Before(more) };
        (Some(next), Step { entries, ended: None })
    }

    /// Puts a page of older messages in front of those in `held`. If they use too much memory, drops the newest ones.
    fn hold(&mut self, mut page: Vec<HistoryEntry>) {
        let bytes = |entry: &HistoryEntry| ENTRY_BYTES + entry.body.bytes().len();
        self.held_bytes += page.iter().map(bytes).sum::<usize>();
        page.append(&mut self.held);
        self.held = page;
        while self.held_bytes > HISTORY_HELD_BYTES_MAX && self.held.len() > 1 {
            if let Some(newest) = self.held.pop() {
                self.held_bytes -= bytes(&newest);
            }
        }
    }
}

/// Searches one page of history for the message `send`, to find out if the server has committed it.
///
/// Returns the result once the message is found, the page reaches messages that are certainly older, or the history
/// ends. Otherwise returns `None` and sets `before` to the page's first `seq`, so that the caller reads the older page.
pub(crate) fn search_page(
    send: &InDoubt,
    before: &mut Option<Seq>,
    page: &HistoryPage,
    user: &UserId,
) -> Option<SendLookupResult> {
    let found = |fate| Some(SendLookupResult { number: send.number, id: send.id, fate });
    if let Some(entry) = page.entries.iter().find(|entry| entry.id == send.id && entry.from == *user) {
        // An application has used the same id for two messages. The server would have refused the second one, if it
        // still knew the first.
        if !is_same(&entry.body, &send.body) {
            return found(Fate::Settled(Outcome::Failed(ErrorCode::IdConflict.into())));
        }
        let conversation = page.conversation;
        let sent = Outcome::Sent {
            conversation,
            seq: entry.seq,
            sent_at: entry.sent_at,
            durability: Durability::Quorum,
        };
        return found(Fate::Settled(sent));
    }
    let first = page.entries.first();
    if first.is_some_and(|first| first.sent_at < earliest(send.id)) {
        return found(Fate::Missing);
    }
    match first.filter(|_| page.more) {
        Some(first) => {
            *before = Some(first.seq);
            None
        }
        // A member may not see all messages of a group, possibly not even all of the user's own.
        None if matches!(send.with, Target::Group(_)) => found(Fate::Unknown),
        None => found(Fate::Missing),
    }
}

/// Returns `true` if the history's body can be the one that was sent. The server may have changed its attributes, or removed
/// it. A removed ciphertext cannot be compared any more.
fn is_same(stored: &Body, sent: &Body) -> bool {
    match stored.as_stub() {
        Some(stub) => stub.kind == BodyKind::ENCRYPTED || stub == Stub::of(sent),
        None => stored.kind() == sent.kind() && stored.bytes() == sent.bytes(),
    }
}

/// Returns the earliest time at which the server can have committed the message with this id. The server accepts ids
/// that are dated up to [`ID_AHEAD_MS_MAX`] in the future. Twice this time is subtracted, to be safe.
fn earliest(id: MessageId) -> Timestamp {
    id.timestamp().minus_millis(2 * ID_AHEAD_MS_MAX)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::num::NonZeroU64;

    use bytes::Bytes;
    use iris_types::ConversationId;

    use super::*;
    use crate::MessageNumber;

    fn entry(seq: u64, bytes: usize) -> HistoryEntry {
        HistoryEntry {
            seq: Seq(seq),
            id: MessageId::from_parts(Timestamp(seq), [1; 10]),
            from: UserId::new("bob").unwrap(),
            sent_at: Timestamp(seq),
            body: Body::new(BodyKind::TEXT, vec![b'x'; bytes].into()).unwrap(),
        }
    }

    /// Reads a history of the messages `visible`, with `bytes` bytes each, in pages of at most three. Returns the `seq`
    /// of each message that was read, `true` if there are more, and the number of pages.
    fn read(visible: &[u64], bytes: usize, from: HistoryFrom, limit: u64) -> (Vec<u64>, bool, usize) {
        let group = Target::Group(ConversationId([1; 16]));
        let limit = NonZeroU64::new(limit).unwrap();
        let mut plan = Plan::new(&HistoryQuery { with: group.clone(), from, limit });
        let mut seqs = Vec::new();
        for pages in 1.. {
            let ask = plan.page(&group);
            let limit = usize::from(ask.limit).min(3);
            let inside = |seq: &&u64| match ask.from {
                HistoryFrom::Latest => true,
                HistoryFrom::Before(before) => **seq < before.0,
                HistoryFrom::After(after) => **seq > after.0,
            };
            let mut page: Vec<u64> = visible.iter().filter(inside).copied().collect();
            let more = page.len() > limit;
            match ask.from {
                HistoryFrom::After(_) => page.truncate(limit),
                _ => drop(page.drain(..page.len().saturating_sub(limit))),
            }
            let step = plan.step(page.into_iter().map(|seq| entry(seq, bytes)).collect(), more);
            seqs.extend(step.entries.iter().map(|entry| entry.seq.0));
            if let Some(more) = step.ended {
                return (seqs, more, pages);
            }
        }
        unreachable!("pages go on until the end")
    }

    #[test]
    fn group_history_skips_ranges_that_the_user_may_not_see() {
        let visible: Vec<u64> = (3..=9).chain(40..=41).chain(70..=80).collect();
        // Small messages are all kept in memory during the search. Of large ones only the oldest are kept, and the
        // others are read again.
        for bytes in [1, 30_000] {
            for limit in 1..=visible.len() + 2 {
                let (seqs, more, _) = read(&visible, bytes, HistoryFrom::Latest, limit as u64);
                let wanted = limit.min(visible.len());
                assert_eq!(seqs, visible[visible.len() - wanted..], "{limit}");
                assert_eq!(more, limit < visible.len(), "{limit}");
            }
            let (seqs, more, _) = read(&visible, bytes, HistoryFrom::Before(Seq(70)), 4);
            assert_eq!((seqs, more), (vec![8, 9, 40, 41], true));
        }
        assert_eq!(read(&visible, 1, HistoryFrom::After(Seq(9)), 3), (vec![40, 41, 70], true, 1));
        assert_eq!(read(&[], 1, HistoryFrom::Latest, 3), (vec![], false, 1));
        let (small, large) =
            (read(&visible, 1, HistoryFrom::Latest, 20).2, read(&visible, 30_000, HistoryFrom::Latest, 20).2);
        assert!(small == 7 && large > 7, "{small} and {large} pages");
    }

    #[test]
    fn page_without_entries_ends_the_query() {
        let limit = NonZeroU64::new(5).unwrap();
        let group = Target::Group(ConversationId([1; 16]));
        let mut plan = Plan::new(&HistoryQuery { with: group, from: HistoryFrom::Latest, limit });
        assert!(plan.step(Vec::new(), true).ended.is_some());
    }

    #[test]
    fn id_found_with_another_body_is_a_conflict() -> Result<(), Box<dyn std::error::Error>> {
        let (alice, bob) = (UserId::new("alice")?, UserId::new("bob")?);
        let body = |text| Body::new(BodyKind::TEXT, Bytes::from_static(text));
        let (id, sent_at) = (MessageId::from_parts(Timestamp(5), [1; 10]), Timestamp(6));
        let entry = HistoryEntry { seq: Seq(3), id, from: alice.clone(), sent_at, body: body(b"first")? };
        let conversation = ConversationId::direct(&alice, &bob);
        let page = HistoryPage { conversation, entries: vec![entry], more: false };
        let sent = Outcome::Sent { conversation, seq: Seq(3), sent_at, durability: Durability::Quorum };
        let conflict = Outcome::Failed(ErrorCode::IdConflict.into());
        for (text, outcome) in [(&b"first"[..], sent), (b"other", conflict)] {
            let with = Target::from(&bob);
            let send = InDoubt { number: MessageNumber(1), id, with, body: body(text)? };
            let found = search_page(&send, &mut None, &page, &alice).map(|found| found.fate);
            assert_eq!(found, Some(Fate::Settled(outcome)));
        }
        Ok(())
    }

    #[test]
    fn send_is_missing_only_if_all_own_messages_are_visible() {
        let alice = UserId::new("alice").unwrap();
        let (direct, group) =
            (Target::from(UserId::new("bob").unwrap()), Target::Group(ConversationId([1; 16])));
        let id = MessageId::from_parts(Timestamp(10_000_000), [9; 10]);
        let fate = |with: &Target, sent_at: Option<u64>, more| {
            let body = Body::new(BodyKind::TEXT, Bytes::from_static(b"x")).unwrap();
            let send = InDoubt { number: MessageNumber(1), id, with: with.clone(), body };
            let entries = sent_at.map(|at| HistoryEntry { sent_at: Timestamp(at), ..entry(7, 1) });
            let conversation = ConversationId([1; 16]);
            let page = HistoryPage { conversation, entries: entries.into_iter().collect(), more };
            let mut before = None;
            let found = search_page(&send, &mut before, &page, &alice).map(|found| found.fate);
            (found, before)
        };
        let (later, long_before) = (Some(10_000_001), Some(5));
        for (with, is_whole) in [(&direct, Fate::Missing), (&group, Fate::Unknown)] {
            assert_eq!(fate(with, long_before, true), (Some(Fate::Missing), None));
            assert_eq!(fate(with, later, true), (None, Some(Seq(7))));
            assert_eq!(fate(with, later, false).0.as_ref(), Some(&is_whole));
            assert_eq!(fate(with, None, false).0, Some(is_whole));
        }
    }
}

//! Fetches one page of history, and stores it. Steps over parts that the server has lost by damage.

use iris_client_base::QueryNumber;
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{HistoryFrom, HistoryPage, ReadHistory};
use iris_types::{ConversationId, ErrorCode, HistoryEntry, Offset, Refusal, Seq, Target, Timestamp};

use super::chat::{Chat, Hole, Range};
use super::rows::{Head, Message};
use super::table::Transaction;

/// The fetching of one page. A conversation has one at most.
#[derive(Debug)]
pub(super) struct Fetch {
    pub(super) conversation: ConversationId,
    pub(super) with: Target,
    pub(super) purpose: Purpose,
    pub(super) state: State,
    /// The seqs that are wanted. The page is their end.
    pub(super) hole: Hole,
    limit: u16,
    /// Newest `seq` that was known at the start.
    newest: u64,
    pub(super) base: Offset,
    pub(super) epoch: u64,
    damage: Option<Damage>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    Demand,
    Background,
    /// The device has the messages, but they lack keys, or their doubt may have changed.
    Recheck,
}

#[derive(Debug)]
pub(super) enum State {
    Due,
    Asked(QueryNumber),
    Page(HistoryPage),
    /// The server has lost the messages from this `seq` to the end of the hole.
    Lost(u64),
    Refused(Refusal),
}

/// Search for the beginning of a lost part: first in growing steps, then by halves.
#[derive(Clone, Copy, Debug)]
struct Damage {
    /// Newest and oldest `seq` that are known to be lost.
    last: u64,
    first: u64,
    /// Newest `seq` before them that could be read.
    readable: Option<u64>,
}

impl Damage {
    /// Returns the `seq` to try next, `None` when the beginning is found. Nothing before `floor` is missing.
    fn next(&self, floor: u64) -> Option<u64> {
        match self.readable {
            None => {
                (self.first > floor).then(|| self.first.saturating_sub(self.last - self.first + 1).max(floor))
            }
            Some(readable) => (self.first - readable > 1).then(|| readable.midpoint(self.first)),
        }
    }
}

impl Fetch {
    pub(super) fn new(
        conversation: ConversationId,
        chat: &Chat,
        head: &Head,
        hole: Hole,
        purpose: Purpose,
    ) -> Self {
        let count = hole.before.map_or(u64::MAX, |before| before.saturating_sub(hole.first));
        Self {
            conversation,
            with: chat.with.clone(),
            purpose,
            state: State::Due,
            hole,
            limit: count.clamp(1, PAGE_ITEMS_MAX as u64) as u16,
            newest: chat.newest,
            base: head.base,
            epoch: head.epoch,
            damage: None,
        }
    }

    pub(super) const fn is_answered(&self) -> bool {
        !matches!(self.state, State::Due | State::Asked(_))
    }

    pub(super) fn is_asked_by(&self, query: QueryNumber) -> bool {
        matches!(self.state, State::Asked(asked) if asked == query)
    }

    pub(super) fn request(&self) -> ReadHistory {
        let tried = self.damage.and_then(|damage| damage.next(self.hole.first));
        let before = tried.map(|seq| seq + 1).or(self.hole.before);
        let from = before.map_or(HistoryFrom::Latest, |before| HistoryFrom::Before(Seq(before)));
        ReadHistory { with: self.with.clone(), from, limit: self.limit }
    }

    /// Takes the answer to the request, or its final refusal. The server refuses a whole page if a part of it is lost.
    pub(super) fn answered(&mut self, answer: Result<HistoryPage, Refusal>) {
        let is_damaged = matches!(&answer, Err(refusal) if refusal.code == ErrorCode::DataCorrupt);
        let floor = self.hole.first;
        let tried = self.damage.and_then(|damage| Some((damage, damage.next(floor)?)));
        let damage = match (answer, tried, self.hole.before) {
            (Ok(page), None, _) => {
                self.state = State::Page(page);
                return;
            }
            (Ok(_), Some((damage, seq)), _) => Damage { readable: Some(seq), ..damage },
            (Err(_), Some((damage, seq)), _) if is_damaged => Damage { first: seq, ..damage },
            (Err(_), None, _) if is_damaged && self.limit > 1 => {
                self.limit /= 2;
                self.state = State::Due;
                return;
            }
            (Err(_), None, Some(before)) if is_damaged && self.purpose != Purpose::Recheck => {
                Damage { last: before - 1, first: before - 1, readable: None }
            }
            (Err(refusal), ..) => {
                self.state = State::Refused(refusal);
                return;
            }
        };
        self.damage = Some(damage);
        self.state = if damage.next(floor).is_some() { State::Due } else { State::Lost(damage.first) };
    }

    /// Returns the messages of the page that were asked for.
    pub(super) fn entries(&self) -> Vec<&HistoryEntry> {
        let State::Page(page) = &self.state else { return Vec::new() };
        let wanted = 1..self.hole.before.unwrap_or(u64::MAX);
        page.entries.iter().filter(|entry| wanted.contains(&entry.seq.0)).collect()
    }

    /// Returns the oldest message of the page, `None` if the server has nothing before it.
    pub(super) fn continues_at(&self) -> Option<&HistoryEntry> {
        let has_more = matches!(&self.state, State::Page(page) if page.more);
        self.entries().into_iter().min_by_key(|entry| entry.seq).filter(|_| has_more)
    }

    /// Stores the result: the messages together with the range that they close, so that a kill leaves no hole.
    pub(super) fn store(&self, transaction: &mut Transaction<'_>) {
        let is_recheck = self.purpose == Purpose::Recheck;
        let entries = self.entries();
        transaction.open_chat(self.conversation, &self.with);
        for entry in &entries {
            transaction.take(self.conversation, Message::new((*entry).clone(), None, self.epoch), is_recheck);
        }
        if is_recheck {
            return;
        }
        transaction.announce(self.conversation, None);
        let chat = transaction.open_chat(self.conversation, &self.with);
        let newest = entries.iter().fold(self.newest, |newest, entry| newest.max(entry.seq.0));
        let last = self.hole.before.map_or(newest, |before| before - 1);
        match &self.state {
            State::Page(_) => {
                chat.has_end |= self.hole.before.is_none();
                let (first, since) =
                    self.continues_at().map_or((1, Timestamp(0)), |it| (it.seq.0, it.sent_at));
                if first <= last {
                    chat.cover(Range { first, last, since });
                }
            }
            State::Lost(first) => chat.lost.push(Range { first: *first, last, since: Timestamp(0) }),
            // The newest message is lost. The next fetch goes back from the last one that is known.
            State::Refused(refusal) if refusal.code == ErrorCode::DataCorrupt && last > 0 => {
                chat.has_end = true
            }
            _ => chat.is_refused = true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn beginning_of_a_lost_part_is_found_with_few_requests() {
        let conversation = ConversationId([1; 16]);
        let chat = Chat::new(Target::Group(conversation));
        for first_lost in [1, 2, 500, 99_999, 100_000] {
            let hole = Hole { first: 1, before: Some(100_001) };
            let mut fetch = Fetch::new(conversation, &chat, &Head::default(), hole, Purpose::Demand);
            let mut requests = 0;
            while !fetch.is_answered() {
                requests += 1;
                let is_lost = matches!(fetch.request().from, HistoryFrom::Before(seq) if seq.0 > first_lost);
                let page = HistoryPage { conversation, entries: Vec::new(), more: true };
                fetch.answered(if is_lost { Err(ErrorCode::DataCorrupt.into()) } else { Ok(page) });
            }
            assert!(matches!(fetch.state, State::Lost(first) if first == first_lost), "{:?}", fetch.state);
            assert!(requests <= 9 + 2 * 17, "{requests} requests");
        }
    }
}

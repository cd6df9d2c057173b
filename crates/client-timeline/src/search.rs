//! Searches the stored items, the newest first. It reads them all, so there is no index to repair or to purge.

use std::collections::BTreeMap;
use std::fmt;

use iris_client_base::QueryNumber;
use iris_types::limits::TIMELINE_BATCH_ROWS;
use iris_types::{ConversationId, ConversationTitle, Flags, Seq, Target, Timestamp};

use super::api::{Hit, SearchBatch};
use super::chat::Chat;
use super::demand::Recheck;
use super::keys::ITEM;
use super::sought::{Searched, Sought};
use super::table::Transaction;
use super::view::{Line, View};

/// A search that is not finished.
pub(super) struct Search {
    pub(super) query: QueryNumber,
    wanted: Wanted,
    /// The conversations with items that are not read yet, ascending by their `until`.
    cursors: Vec<Cursor>,
    /// Hits, the newest first, which wait because another conversation may have newer ones.
    held: Vec<Hit>,
    /// Number of hits that the application may still get.
    left: usize,
    since: Option<Timestamp>,
    /// The files among the hits whose doubt may have changed since they were stored.
    pub(super) recheck: Option<(Target, Recheck)>,
}

/// The messages that a search looks for.
pub(super) enum Wanted {
    Words(Sought),
    /// Those behind the read marker that mention the user, unless the user has written them or has blocked their author.
    UnreadMentions,
    /// Those with a file, before this `seq`.
    Files(Seq),
}

/// The result of reading the next items of one conversation.
#[derive(Default)]
pub(super) struct Read {
    hits: Vec<Hit>,
    /// The items that are left.
    rest: Option<Cursor>,
    recheck: Option<(Target, Recheck)>,
}

/// The items of a conversation that a search has not read yet.
#[derive(Clone)]
struct Cursor {
    with: Target,
    /// The title of the group, or the name of the other user.
    name: String,
    conversation: ConversationId,
    first: u64,
    before: u64,
    /// None of them is later than this.
    until: Timestamp,
}

/// Writes the number of the query, because logs must not contain the words of a search.
impl fmt::Debug for Search {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Search({})", self.query.0)
    }
}

impl Search {
    /// Begins a search in the conversation `only`, or in all. An empty text is found nowhere.
    pub(super) fn new(
        query: QueryNumber,
        wanted: Wanted,
        limit: usize,
        only: Option<ConversationId>,
        chats: &BTreeMap<ConversationId, Chat>,
        now: Timestamp,
    ) -> Self {
        let since = only.filter(|only| !chats.contains_key(only)).map(|_| now);
        let mut search =
            Self { query, wanted, cursors: Vec::new(), held: Vec::new(), left: limit, since, recheck: None };
        let before = if let Wanted::Files(before) = search.wanted { before.0 } else { u64::MAX };
        for (conversation, chat) in chats.iter().filter(|(id, _)| only.is_none_or(|only| only == **id)) {
            let first = match &search.wanted {
                Wanted::Words(_) | Wanted::Files(_) => 0,
                Wanted::UnreadMentions => chat.read.0.saturating_add(1),
            };
            if chat.lacks_from(first) {
                search.since = search.since.max(Some(chat.complete_since().unwrap_or(now)));
            }
            let (last, until) = chat.last_item;
            let is_empty = matches!(&search.wanted, Wanted::Words(sought) if sought.is_empty());
            if last.0 >= first.max(1) && !is_empty {
                search.add(Cursor {
                    with: chat.with.clone(),
                    name: name_of(chat).to_owned(),
                    conversation: *conversation,
                    first,
                    before,
                    until,
                });
            }
        }
        search
    }

    /// Reads the next items of the conversation that may have the newest.
    pub(super) fn read(&self, transaction: &mut Transaction<'_>) -> Read {
        let Some(cursor) = self.cursors.last() else { return Read::default() };
        let conversation = cursor.conversation;
        let (messages, next) =
            transaction.messages(ITEM, conversation, cursor.first..cursor.before, TIMELINE_BATCH_ROWS, true);
        let until = messages.last().map_or(cursor.until, |oldest| oldest.entry.sent_at);
        let mut view = View::new(transaction, conversation);
        let mut hits = Vec::new();
        let mut recheck = self.recheck.as_ref().map(|(_, recheck)| *recheck);
        for message in messages {
            if hits.len() >= self.left || message.has_expired(transaction.now) {
                continue;
            }
            let line = view.stored_line(message);
            if self.matches(&line, &cursor.name, transaction) {
                if matches!(self.wanted, Wanted::Files(_)) {
                    recheck = recheck_with(recheck, &line, transaction.head.epoch);
                }
                hits.push(Hit::new(cursor.with.clone(), conversation, view.complete(transaction, line)));
            }
        }
        let rest = next.map(|before| Cursor { before, until, ..cursor.clone() });
        Read { hits, rest, recheck: recheck.map(|recheck| (cursor.with.clone(), recheck)) }
    }

    /// Takes the result of [`Self::read`]. Returns the hits that are certainly the next ones, which may be none.
    pub(super) fn advance(&mut self, read: Read) -> SearchBatch {
        let Read { hits, rest, recheck } = read;
        self.recheck = recheck;
        self.cursors.pop();
        if let Some(rest) = rest {
            self.add(rest);
        }
        // A gallery goes on before the `seq` of its last hit, so a clock that has gone back must not change the order.
        if matches!(self.wanted, Wanted::Files(_)) {
            self.left -= hits.len();
            return SearchBatch { hits, more: self.left > 0 && !self.cursors.is_empty(), since: self.since };
        }
        for hit in hits {
            let at = self.held.partition_point(|held| held.item.sent_at >= hit.item.sent_at);
            self.held.insert(at, hit);
        }
        self.held.truncate(self.left);
        let unread = self.cursors.last().map(|cursor| cursor.until);
        let certain = self.held.partition_point(|held| Some(held.item.sent_at) >= unread);
        let hits: Vec<Hit> = self.held.drain(..certain).collect();
        self.left -= hits.len();
        SearchBatch { hits, more: self.left > 0 && unread.is_some(), since: self.since }
    }

    fn add(&mut self, cursor: Cursor) {
        let at = self.cursors.partition_point(|other| other.until <= cursor.until);
        self.cursors.insert(at, cursor);
    }

    fn matches(&self, line: &Line, chat: &str, transaction: &Transaction<'_>) -> bool {
        let from = &line.item.from;
        match &self.wanted {
            Wanted::Words(sought) => line.item.message().is_some_and(|message| {
                let file_name = message.file.as_ref().map(|file| file.name.as_str());
                sought.is_in(Searched { text: &message.text, file_name, from: from.as_str(), chat })
            }),
            Wanted::Files(_) => line.item.message().is_some_and(|message| message.file.is_some()),
            Wanted::UnreadMentions => {
                let me = transaction.me;
                let is_blocked = || {
                    let direct = transaction.chat(ConversationId::direct(me, from));
                    direct.is_some_and(|direct| direct.flags.has(Flags::BLOCKED))
                };
                from != me && line.mentions(me) && !is_blocked()
            }
        }
    }
}

/// Returns a recheck that also covers a line and its relations, if the line was checked before `epoch`.
fn recheck_with(known: Option<Recheck>, line: &Line, epoch: u64) -> Option<Recheck> {
    let Some(Seq(seq)) = line.item.seq.filter(|_| line.is_outdated(epoch)) else { return known };
    let before = seq.max(line.last_change.0).saturating_add(1);
    let known = known.unwrap_or(Recheck { first: seq, last: seq, before, epoch });
    Some(Recheck { first: known.first.min(seq), before: known.before.max(before), ..known })
}

fn name_of(chat: &Chat) -> &str {
    match (&chat.with, &chat.title) {
        (Target::User(user), _) => user.as_str(),
        (_, Some(ConversationTitle::Group(title))) => title.as_str(),
        _ => "",
    }
}

//! Searches the stored items, the newest first. It reads them all, so there is no index to repair or to purge.

use std::collections::BTreeMap;
use std::fmt;

use iris_client_base::QueryNumber;
use iris_types::limits::TIMELINE_BATCH_ROWS;
use iris_types::{ConversationId, ConversationTitle, Target, Timestamp};

use super::api::{Hit, SearchBatch};
use super::chat::Chat;
use super::item::Item;
use super::keys::ITEM;
use super::sought::{Decompose, Searched, Sought};
use super::table::Transaction;
use super::view::View;

/// A search that is not finished.
pub(super) struct Search {
    pub(super) query: QueryNumber,
    sought: Sought,
    /// The conversations with items that are not read yet, ascending by their `until`.
    cursors: Vec<Cursor>,
    /// Hits, the newest first, which wait because another conversation may have newer ones.
    held: Vec<Hit>,
    /// Number of hits that the application may still get.
    left: usize,
    since: Option<Timestamp>,
}

/// The unread items of a conversation.
#[derive(Clone)]
pub(super) struct Cursor {
    with: Target,
    /// The title of the group, or the name of the other user.
    name: String,
    conversation: ConversationId,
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
        text: &str,
        limit: usize,
        only: Option<ConversationId>,
        chats: &BTreeMap<ConversationId, Chat>,
        now: Timestamp,
        decompose: Decompose,
    ) -> Self {
        let sought = Sought::new(text, decompose);
        let since = only.filter(|only| !chats.contains_key(only)).map(|_| now);
        let mut search = Self { query, sought, cursors: Vec::new(), held: Vec::new(), left: limit, since };
        for (conversation, chat) in chats.iter().filter(|(id, _)| only.is_none_or(|only| only == **id)) {
            if chat.hole().is_some() {
                search.since = search.since.max(Some(chat.complete_since().unwrap_or(now)));
            }
            let (last, until) = chat.last_item;
            if last.0 > 0 && !search.sought.is_empty() {
                search.add(Cursor {
                    with: chat.with.clone(),
                    name: name_of(chat).to_owned(),
                    conversation: *conversation,
                    before: u64::MAX,
                    until,
                });
            }
        }
        search
    }

    /// Reads the next items of the conversation that may have the newest. Returns the hits, and the rest of its items.
    pub(super) fn read(&self, transaction: &mut Transaction<'_>) -> (Vec<Hit>, Option<Cursor>) {
        let Some(cursor) = self.cursors.last() else { return (Vec::new(), None) };
        let conversation = cursor.conversation;
        let (messages, next) =
            transaction.messages(ITEM, conversation, 0..cursor.before, TIMELINE_BATCH_ROWS, true);
        let until = messages.last().map_or(cursor.until, |oldest| oldest.entry.sent_at);
        let mut view = View::new(transaction, conversation);
        let mut hits = Vec::new();
        for message in messages {
            if hits.len() >= self.left || message.has_expired(transaction.now) {
                continue;
            }
            let line = view.stored_line(message);
            if self.matches(&line.item, &cursor.name) {
                hits.push(Hit::new(cursor.with.clone(), conversation, view.complete(transaction, line)));
            }
        }
        (hits, next.map(|before| Cursor { before, until, ..cursor.clone() }))
    }

    /// Takes the result of [`Self::read`]. Returns the hits that are certainly the next ones, which may be none.
    pub(super) fn advance(&mut self, hits: Vec<Hit>, rest: Option<Cursor>) -> SearchBatch {
        self.cursors.pop();
        if let Some(rest) = rest {
            self.add(rest);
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

    fn matches(&self, item: &Item, chat: &str) -> bool {
        item.message().is_some_and(|message| {
            let file_name = message.file.as_ref().map(|file| file.name.as_str());
            self.sought.is_in(Searched { text: &message.text, file_name, from: item.from.as_str(), chat })
        })
    }
}

fn name_of(chat: &Chat) -> &str {
    match (&chat.with, &chat.title) {
        (Target::User(user), _) => user.as_str(),
        (_, Some(ConversationTitle::Group(title))) => title.as_str(),
        _ => "",
    }
}

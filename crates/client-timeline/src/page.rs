//! Reads pages of items and the list of conversations. The rows read for a page do not depend on the length of its chat.

use iris_types::limits::{TIMELINE_BATCH_ROWS, TIMELINE_SCANS_MAX, TIMELINE_STUBS_MAX};
use iris_types::{BodyKind, ConversationId, Seq, Target};

use super::api::{Anchor, ChatSummary, TimelinePage};
use super::chat::Chat;
use super::demand::{Need, Recheck};
use super::item::{Item, ItemKind};
use super::keys::{self, ITEM, OWN, STUB};
use super::table::Transaction;
use super::view::{Line, Position, UNSENT, View};

/// Beginning of the key of an item that stands for removed messages.
const REMOVED: &str = "r";

/// The part of a conversation that a page shows: a number of items before a position, and a number from it on.
#[derive(Clone, Copy)]
struct Window {
    split: Position,
    older: usize,
    newer: usize,
}

/// The stored lines of a window, the oldest first.
struct Lines {
    lines: Vec<Line>,
    /// The seqs that the page spans. They reach beyond the lines where the device has no further ones.
    seqs: std::ops::Range<u64>,
    has_older: bool,
    has_newer: bool,
}

fn seq_of(position: Position) -> u64 {
    position.try_into().unwrap_or(u64::MAX)
}

impl Lines {
    /// Drops the lines that a hole separates from the place `split`.
    fn end_at_holes(&mut self, chat: &Chat, split: Position) {
        let place = seq_of(split).min(chat.newest).max(1);
        let first = chat.complete_before(place.saturating_add(1));
        let last = chat.complete_after(first.saturating_sub(1)).max(place);
        let is_older = |line: &Line| line.position < first.into();
        let is_newer = |line: &Line| last < chat.newest && line.position > last.into();
        if self.lines.iter().any(is_older) {
            self.seqs.start = 0;
            self.has_older = true;
        }
        self.has_newer |= self.lines.iter().any(is_newer);
        self.lines.retain(|line| !is_older(line) && !is_newer(line));
    }
}

impl Transaction<'_> {
    /// Returns a page, and what the device has to fetch for it. With `ends_at_holes`, no message is missing between its items.
    pub(super) fn page(
        &mut self,
        with: &Target,
        at: &Anchor,
        limit: usize,
        ends_at_holes: bool,
    ) -> (TimelinePage, Need) {
        let conversation = with.conversation(self.me);
        let chat = self.chat(conversation).cloned().unwrap_or_else(|| Chat::new(with.clone()));
        let mut view = View::new(self, conversation);
        let window = self.window(&mut view, at, limit);
        let is_around = window.is_some_and(|window| window.newer > 0) && !matches!(at, Anchor::After(_));
        let window = window.unwrap_or(Window { split: Position::MAX, older: limit, newer: 0 });
        let mut lines = self.lines(&view, window);
        let recheck = self.recheck(&chat, &lines);
        self.add_removed(conversation, &chat, at, &mut lines);
        self.add_lost(&chat, &mut lines);
        if ends_at_holes && chat.hole().is_some() {
            lines.end_at_holes(&chat, window.split);
        }

        // Where the stored items end too early, one more page of history is wanted.
        let first =
            if lines.seqs.start == 0 { chat.complete_from().saturating_sub(1) } else { lines.seqs.start };
        let first = first.min(seq_of(window.split));
        let lacks_anchor = window.split < UNSENT && chat.lacks_from(seq_of(window.split));
        let anchor = lines.lines.iter().find(|line| line.position >= window.split);
        let anchor = anchor.filter(|line| is_around && (line.position == window.split || !lacks_anchor));
        let anchor = anchor.map(|line| line.item.key.clone());
        let is_checking = lines.lines.iter().any(|line| line.is_outdated(self.head.epoch));
        let items = lines.lines.into_iter().map(|line| view.complete(self, line)).collect();
        let need = Need {
            seq: Some(first).filter(|first| chat.lacks_from(*first)),
            message: view.sought.filter(|id| chat.may_lack(*id)),
            recheck,
        };
        let page = TimelinePage {
            anchor,
            has_older: lines.has_older || chat.hole().is_some(),
            has_newer: lines.has_newer,
            is_fetching: need.seq.is_some() || need.message.is_some(),
            is_checking,
            last_seq: Seq(chat.newest),
            ..TimelinePage::new(with.clone(), conversation, items)
        };
        (page, need)
    }

    /// Returns the conversations that have a message, the one with the latest item first.
    pub(super) fn list(&mut self) -> Vec<ChatSummary> {
        let stored = self.chats;
        let mut chats: Vec<(ConversationId, Chat)> =
            stored.iter().map(|(conversation, chat)| (*conversation, chat.clone())).collect();
        for unsent in self.unsent.values().filter(|unsent| !stored.contains_key(&unsent.conversation)) {
            if !chats.iter().skip(stored.len()).any(|(conversation, _)| *conversation == unsent.conversation)
            {
                chats.push((unsent.conversation, Chat::new(unsent.message.to.clone())));
            }
        }
        let time = |summary: &ChatSummary| summary.last.as_ref().map(|item| item.sent_at);
        let mut list: Vec<ChatSummary> = Vec::new();
        for (conversation, chat) in chats {
            let mut view = View::new(self, conversation);
            let last = self.side(&view, Position::MAX, 1, true).0.pop().map(|line| view.complete(self, line));
            let Chat { with, title, standing, flags, read, unread, newest, .. } = chat;
            if newest > 0 || last.is_some() || flags.has(iris_types::Flags::BLOCKED) {
                let last_seq = Seq(newest);
                let summary =
                    ChatSummary { conversation, with, title, standing, flags, last_seq, read, unread, last };
                let at = list.partition_point(|other| time(other) >= time(&summary));
                list.insert(at, summary);
            }
        }
        list
    }

    /// Returns the window of a page, `None` for the newest items.
    fn window(&mut self, view: &mut View<'_>, at: &Anchor, limit: usize) -> Option<Window> {
        let around = |split| Window { split, older: limit / 2, newer: limit - limit / 2 };
        Some(match at {
            Anchor::Latest => return None,
            Anchor::Before(key) => Window { split: self.position(view, key)?, older: limit, newer: 0 },
            Anchor::After(key) => Window { split: self.position(view, key)? + 1, older: 0, newer: limit },
            Anchor::Around(key) => around(self.position(view, key)?),
            Anchor::AroundSeq(seq) => around(seq.0.into()),
            Anchor::AroundMessage(reference) => around(view.find(self, reference)?.position),
        })
    }

    /// Returns the position of the item with this key, which may have left since.
    fn position(&mut self, view: &View<'_>, key: &str) -> Option<Position> {
        let (kind, number) = key.split_at_checked(1)?;
        let number: u64 = number.parse().ok()?;
        match kind {
            "n" if view.unsent.iter().any(|unsent| unsent.message.number.0 == number) => {
                Some(UNSENT + Position::from(number))
            }
            "n" => self.get::<Seq>(keys::numbered(OWN, view.conversation, number)).map(|seq| seq.0.into()),
            "s" | "l" | REMOVED => Some(number.into()),
            _ => None,
        }
    }

    fn lines(&mut self, view: &View<'_>, window: Window) -> Lines {
        let (mut lines, has_older) = self.side(view, window.split, window.older, true);
        let (newer, has_newer) = self.side(view, window.split, window.newer, false);
        let oldest = lines.last().map_or(window.split, |line| line.position);
        let end = newer.last().map_or(window.split, |line| line.position + 1);
        let start = if has_older || window.older == 0 { seq_of(oldest) } else { 0 };
        let end = if has_newer || window.newer == 0 { seq_of(end) } else { u64::MAX };
        lines.reverse();
        lines.extend(newer);
        // The history can bring a message of this device before the answer to its send.
        let own = lines.iter().filter(|line| line.position < UNSENT && line.item.from == *self.me);
        let sent: Vec<_> = own.map(|line| line.item.id).collect();
        lines.retain(|line| line.position < UNSENT || !sent.contains(&line.item.id));
        Lines { lines, seqs: start..end, has_older, has_newer }
    }

    /// Returns the `count` lines before `split`, or from it on, the nearest first. The flag is set if there are more.
    fn side(&mut self, view: &View<'_>, split: Position, count: usize, is_older: bool) -> (Vec<Line>, bool) {
        let mut lines = Vec::new();
        let unsent_before =
            view.unsent.partition_point(|it| UNSENT + Position::from(it.message.number.0) < split);
        let (older, newer) = view.unsent.split_at(unsent_before);
        if is_older {
            lines.extend(older.iter().rev().take(count + 1).map(|unsent| view.unsent_line(unsent)));
        }
        let mut next = Some(seq_of(split));
        let mut limit = (count + 1).saturating_sub(lines.len());
        for _ in 0..TIMELINE_SCANS_MAX {
            let Some(from) = next.filter(|_| lines.len() <= count) else { break }; // The side is complete.
            let seqs = if is_older { 0..from } else { from..u64::MAX };
            let (messages, further) = self.messages(ITEM, view.conversation, seqs, limit, is_older);
            let shown = messages.into_iter().filter(|message| !message.has_expired(self.now));
            lines.extend(shown.map(|message| view.stored_line(message)));
            next = further;
            limit = TIMELINE_BATCH_ROWS;
        }
        if !is_older && next.is_none() {
            lines.extend(newer.iter().take(count + 1).map(|unsent| view.unsent_line(unsent)));
        }
        let has_more = lines.len() > count || next.is_some();
        lines.truncate(count);
        (lines, has_more)
    }

    /// Returns the shown messages that have to be fetched again: they lack keys, or their doubt may have changed.
    fn recheck(&self, chat: &Chat, lines: &Lines) -> Option<Recheck> {
        let is_outdated = |line: &Line| line.is_outdated(self.head.epoch);
        let lacks_key = |line: &Line| {
            matches!(line.item.kind, ItemKind::Unreadable(BodyKind::ENCRYPTED | BodyKind::NO_KEY))
        };
        let mut stale = lines.lines.iter().filter(|line| is_outdated(line) || lacks_key(line));
        let first = seq_of(stale.next()?.position);
        let last = stale.next_back().map_or(first, |line| seq_of(line.position));
        // The relations of a message come behind it, also behind the page, and may be affected, too.
        let outdated = lines.lines.iter().filter(|line| is_outdated(line));
        let end = outdated.map(|line| line.last_change.0.saturating_add(1)).fold(lines.seqs.end, u64::max);
        let before = end.min(chat.newest.saturating_add(1));
        Some(Recheck { first, last, before, epoch: self.head.epoch })
    }

    /// Adds one line wherever stubs without an explanation lie between two lines.
    fn add_removed(&mut self, conversation: ConversationId, chat: &Chat, at: &Anchor, lines: &mut Lines) {
        if self.is_missing_rows()
            || self.messages(STUB, conversation, lines.seqs.clone(), 1, true).0.is_empty()
        {
            return;
        }
        // The line at which the page begins or ends may already stand for the neighbouring stubs.
        let skipped = match at {
            Anchor::Before(key) if key.starts_with(REMOVED) => Some(lines.lines.len()),
            Anchor::After(key) if key.starts_with(REMOVED) => Some(0),
            _ => None,
        };
        for index in (0..=lines.lines.len()).rev().filter(|index| Some(*index) != skipped) {
            let older = index.checked_sub(1).and_then(|older| lines.lines.get(older));
            let start = older.map_or(lines.seqs.start, |line| seq_of(line.position + 1));
            let end = lines.lines.get(index).map_or(lines.seqs.end, |line| seq_of(line.position));
            let (stubs, _) = self.messages(STUB, conversation, start..end, TIMELINE_STUBS_MAX, true);
            if let Some(stub) = stubs.into_iter().find(|stub| !chat.explains(&stub.entry, self.now)) {
                let entry = stub.entry;
                let item = Item::new(
                    format!("{REMOVED}{}", entry.seq),
                    entry.from,
                    entry.sent_at,
                    ItemKind::Removed,
                );
                let item = Item { seq: Some(entry.seq), id: Some(entry.id), ..item };
                lines.lines.insert(index, Line::new(entry.seq.0.into(), item));
            }
        }
    }

    /// Adds a line for each part of the history that the server has lost.
    fn add_lost(&self, chat: &Chat, lines: &mut Lines) {
        for lost in chat.lost.iter().filter(|lost| lines.seqs.contains(&lost.last)) {
            let index = lines.lines.partition_point(|line| line.position < Position::from(lost.last));
            let neighbour = lines.lines.get(index).or(lines.lines.last());
            let sent_at = neighbour.map_or(self.now, |line| line.item.sent_at);
            let item = Item::new(format!("l{}", lost.last), self.me.clone(), sent_at, ItemKind::Lost);
            lines
                .lines
                .insert(index, Line::new(lost.last.into(), Item { seq: Some(Seq(lost.last)), ..item }));
        }
    }
}

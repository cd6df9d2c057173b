//! Reads the timeline for the open conversation, the list and the search.

use iris_client::{Anchor, QueryNumber, Target, TimelineNotice, TimelinePage};
use iris_types::limits::{SCREEN_MESSAGES_MAX, SCREEN_PREVIEW_READS_MAX};
use ratatui::crossterm::event::KeyCode;

use super::super::effect::Effect;
use super::super::search::Search;
use super::super::thread::Thread;
use super::super::view::{Position, Read, Reader};
use super::{App, Focus, RenderResult, Writing};
use crate::words::t;

impl App {
    pub(crate) fn has_reads(&self) -> bool {
        self.view.is_stale || !self.stale_previews.is_empty() || !self.stale_copies.is_empty()
    }

    /// Returns the pages to read before the next drawing. The caller passes each to [`Self::page_read`].
    pub(in super::super) fn reads(&mut self) -> Vec<Read> {
        let mut reads = Vec::new();
        if std::mem::take(&mut self.view.is_stale)
            && let Some(thread) = self.thread()
        {
            let with = thread.target.clone();
            reads.push(Read {
                with,
                at: self.view.anchor(),
                limit: SCREEN_MESSAGES_MAX,
                reader: Reader::View,
            });
        }
        for id in std::iter::from_fn(|| self.stale_previews.pop_first()).take(SCREEN_PREVIEW_READS_MAX) {
            if let Some(thread) = self.threads.get(&id) {
                reads.push(Read {
                    with: thread.target.clone(),
                    at: Anchor::Latest,
                    limit: 1,
                    reader: Reader::List,
                });
            }
        }
        for (with, key) in std::iter::from_fn(|| self.stale_copies.pop_first()).take(SCREEN_PREVIEW_READS_MAX)
        {
            reads.push(Read { with, at: Anchor::Around(key.clone()), limit: 1, reader: Reader::Copies(key) });
        }
        reads
    }

    pub(in super::super) fn page_read(&mut self, read: &Read, page: TimelinePage) {
        match &read.reader {
            Reader::View => self.show_page(read, page),
            Reader::List => {
                if let Some(thread) = self.threads.get_mut(&page.conversation) {
                    thread.set_preview(page.items.last(), &self.me);
                }
            }
            Reader::Copies(key) => self.update_copies(key, &page),
        }
    }

    /// Returns the conversation and the key of the message that is being edited.
    fn edited(&self) -> Option<(&Target, &String)> {
        let key = self.view.selected.as_ref().filter(|_| matches!(self.writing, Writing::Edit(_)))?;
        Some((&self.thread()?.target, key))
    }

    fn mark_copies_stale(&mut self, has_changed: impl Fn(&Target, &String) -> bool) {
        let hits = self.search.iter().flat_map(|search| &search.hits).map(|hit| (&hit.with, &hit.item.key));
        let changed = hits.chain(self.edited()).filter(|(with, key)| has_changed(with, key));
        let changed: Vec<_> = changed.map(|(with, key)| (with.clone(), key.clone())).collect();
        self.stale_copies.extend(changed);
    }

    /// Makes the copies of an item follow it, so that no deleted or expired text stays on the screen.
    fn update_copies(&mut self, key: &String, page: &TimelinePage) {
        let item = page.items.iter().find(|item| item.key == *key);
        if let Some(search) = &mut self.search {
            search.update(page.conversation, key, item);
        }
        if self.edited() == Some((&page.with, key)) && item.is_none_or(|item| item.message().is_none()) {
            self.end_writing();
            self.show_notice(t!("message-gone"));
        }
    }

    fn show_page(&mut self, read: &Read, page: TimelinePage) {
        if self.view.jump.is_some() {
            match page.anchor.clone() {
                Some(key) => self.arrive_at(key),
                // The user keeps the present items meanwhile.
                None if page.is_fetching && self.view.page.is_some() => {
                    return self.show_notice(t!("fetching-message"));
                }
                None if page.is_fetching => self.show_notice(t!("fetching-message")),
                None => {
                    self.view.jump = None;
                    self.view.is_stale = true;
                    return self.show_notice(t!("message-gone"));
                }
            }
        }
        self.view.read_at = Some(read.at.clone());
        if self.view.page.replace(page).is_none() {
            self.ask_last_receipts();
        }
    }

    /// Ends a jump, with its item selected in the middle of the screen.
    fn arrive_at(&mut self, key: String) {
        self.view.jump = None;
        self.view.position = Position { bottom: Some(key.clone()), scroll: -(self.page / 2).cast_signed() };
        self.view.selected = Some(key);
        // Letters are commands while a message is chosen, so a user who has begun to write keeps the input line.
        if self.compose.is_empty() {
            self.focus = Focus::Messages;
        }
        self.notice = None;
    }

    /// Stores what drawing has measured, and marks the conversation as read if its end was drawn.
    pub(in super::super) fn rendered(&mut self, rendered: RenderResult) {
        self.page = rendered.page;
        let Some(position) = rendered.position else { return }; // No conversation is visible.
        self.view.position = position;
        self.view.reveals_selected = false;
        let has_moved = self.view.jump.is_none() && self.view.read_at != Some(self.view.anchor());
        self.view.is_stale |= rendered.needs_items && has_moved;
        self.mark_read();
    }

    pub(super) fn timeline_notice(&mut self, notice: &TimelineNotice) {
        match notice {
            TimelineNotice::Changed { with, conversation, keys, gone } => {
                self.mark_copies_stale(|place, key| {
                    place == with && (keys.contains(key) || gone.contains(key))
                });
                self.thread_of(with);
                self.stale_previews.insert(*conversation);
                self.view.is_stale |= self.open == Some(*conversation);
            }
            TimelineNotice::Stale => {
                self.mark_copies_stale(|_, _| true);
                self.stale_previews.extend(self.threads.keys());
                self.view.is_stale = true;
            }
            TimelineNotice::Chats { chats, .. } => {
                for chat in chats {
                    let thread = self
                        .threads
                        .entry(chat.conversation)
                        .or_insert_with(|| Thread::new(chat.with.clone()));
                    thread.take_stored(chat, &self.me);
                }
                self.selected = self.selected.or_else(|| self.order().first().copied());
            }
            TimelineNotice::Found { query, batch } => {
                if let Some(search) = self.search.as_mut().filter(|search| search.query == Some(*query)) {
                    search.hits.extend(batch.hits.iter().cloned());
                    search.since = batch.since;
                    search.query = search.query.filter(|_| batch.more);
                }
            }
            _ => {}
        }
    }

    pub(super) fn begin_search(&mut self, text: String) {
        self.effects.push(Effect::Search(text.clone()));
        self.search = Some(Search { text, ..Search::default() });
    }

    /// Shows the files of a conversation like the hits of a search.
    pub(super) fn list_files(&mut self, with: iris_client::Target) {
        self.effects.push(Effect::Gallery(with));
        self.search = Some(Search { listing: crate::tui::search::Listing::Files, ..Search::default() });
    }

    /// Records the number of the search that has begun. `None` means that the client has refused it.
    pub(crate) fn searching(&mut self, query: Option<QueryNumber>) {
        match &mut self.search {
            Some(search) if query.is_some() => search.query = query,
            _ => self.search = None,
        }
    }

    pub(super) fn search_key(&mut self, code: KeyCode) {
        let Some(search) = &mut self.search else { return }; // The keys go to an open search only.
        let step = match code {
            KeyCode::Up => -1,
            KeyCode::Down => 1,
            KeyCode::PageUp => -10,
            KeyCode::PageDown => 10,
            _ => {
                let hit = search.hits.get(search.selected).filter(|_| code == KeyCode::Enter).cloned();
                self.effects.extend(search.query.map(Effect::EndSearch));
                self.search = None;
                if let Some(hit) = hit {
                    self.open_target(hit.with);
                    self.view.go_to(Anchor::Around(hit.item.key));
                }
                return;
            }
        };
        search.selected =
            search.selected.saturating_add_signed(step).min(search.hits.len().saturating_sub(1));
    }
}

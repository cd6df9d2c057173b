//! Tests of the full-screen mode. The state machine is drawn to memory and compared as text.
#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

mod catching_up;
mod drawing;
mod encryption;
mod flow;
mod timeline;

use std::collections::BTreeMap;

use iris_client::{
    Anchor, Body, BodyKind, ConversationId, ConversationSummary, ConversationTitle, DeviceId, Flags,
    GroupTitle, HistoryEntry, InboxMessage, Item, ItemKind, MembershipStatus, MessageId, MessageItem,
    MessageNumber, Preview, QueryNumber, Sending, Seq, Target, TimelineNotice, TimelinePage, Timestamp,
    UserId, pieces,
};
use iris_client_core::{ClientEvent, Outcome, Query, SettledMessage};
use iris_types::{Change, Offset};
use ratatui::Terminal;
use ratatui::backend::TestBackend;
use ratatui::crossterm::event::{KeyCode, KeyEvent, KeyModifiers};

use super::app::App;
use super::calendar::Calendar;
use super::draw;
use super::effect::{Effect, Purpose};
use super::view::Read;

/// 2026-11-28 20:00 UTC, a Saturday.
const NOW: u64 = 1_795_896_000_000;
const MINUTE: u64 = 60_000;

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn direct(name: &str) -> ConversationId {
    ConversationId::direct(&user("alice"), &user(name))
}

fn text(text: &str) -> Body {
    Body::new(BodyKind::TEXT, text.to_owned().into_bytes().into()).unwrap()
}

/// A screen in memory, with functions to use it like a person and to answer its queries.
struct TestScreen {
    app: App,
    terminal: Terminal<TestBackend>,
    numbers: u64,
    /// Effects of the state machine, except sends and queries.
    done: Vec<Effect>,
    questions: Vec<(QueryNumber, Query, Purpose)>,
    sends: Vec<(MessageNumber, Target, Body)>,
    /// The items that the device has, by conversation.
    timeline: BTreeMap<ConversationId, Vec<Item>>,
}

impl TestScreen {
    fn new(columns: u16, rows: u16) -> Self {
        let device = DeviceId::new("terminal").unwrap();
        Self {
            app: App::new(user("alice"), device, None, Calendar::utc(Timestamp(NOW))),
            terminal: Terminal::new(TestBackend::new(columns, rows)).unwrap(),
            numbers: 0,
            done: Vec::new(),
            questions: Vec::new(),
            sends: Vec::new(),
            timeline: BTreeMap::new(),
        }
    }

    /// Returns a screen after the login, with these conversations in its list.
    fn with_list(columns: u16, rows: u16, items: Vec<ConversationSummary>) -> Self {
        let mut screen = Self::new(columns, rows);
        for item in &items {
            let Preview { from, sent_at, text: preview, .. } = item.last.clone();
            let last = entry(item.last_seq.0, from.as_str(), 0, Body::new(BodyKind::TEXT, preview).unwrap());
            screen.timeline.insert(item.conversation, vec![item_of(HistoryEntry { sent_at, ..last })]);
        }
        screen.tell(ClientEvent::Ready);
        screen.tell(ClientEvent::Synced);
        let query = screen.asked(|question| matches!(question, Query::Conversations(_)));
        screen.tell(ClientEvent::Conversations { query, items, next: None });
        screen
    }

    /// Reports an event, after storing what it changes in the timeline.
    fn tell(&mut self, event: ClientEvent) {
        match event.clone() {
            ClientEvent::Message { message, .. } => {
                let InboxMessage { conversation, seq, id, from, with, sent_at, body, .. } = message;
                self.timeline.entry(conversation).or_default().push(item_of(HistoryEntry {
                    seq,
                    id,
                    from,
                    sent_at,
                    body,
                }));
                self.changed(&with.target(conversation));
            }
            ClientEvent::Settled(SettledMessage { number, to, outcome, .. }) => {
                let items = self.timeline.entry(to.conversation(&user("alice"))).or_default();
                let at = items.iter().position(|item| item.outbox_number == Some(number)).unwrap();
                match outcome {
                    Outcome::Sent { seq, .. } => items[at].seq = Some(seq),
                    _ => drop(items.remove(at)),
                }
                self.changed(&to);
            }
            _ => {}
        }
        self.app.event(event);
        self.carry_out();
    }

    fn key(&mut self, code: KeyCode) {
        self.app.key(KeyEvent::new(code, KeyModifiers::NONE));
        self.carry_out();
    }

    fn control(&mut self, char: char) {
        self.app.key(KeyEvent::new(KeyCode::Char(char), KeyModifiers::CONTROL));
        self.carry_out();
    }

    /// Types a line and presses Enter.
    fn line(&mut self, line: &str) {
        self.app.paste(line);
        self.key(KeyCode::Enter);
    }

    fn carry_out(&mut self) {
        for effect in self.app.effects() {
            self.numbers += 1;
            match effect {
                Effect::Ask(question, purpose) => {
                    self.app.asked(purpose.clone(), QueryNumber(self.numbers));
                    self.questions.push((QueryNumber(self.numbers), question, purpose));
                }
                Effect::Send(message) => {
                    let number = MessageNumber(self.numbers);
                    if let Some(words) = &message.text {
                        let mut item = item_of(entry(0, "alice", 0, text(words)));
                        item.key = format!("unsent {}", number.0);
                        item.seq = None;
                        item.outbox_number = Some(number);
                        item.sending = Some(Sending::Waiting);
                        self.timeline.entry(message.to.conversation(&item.from)).or_default().push(item);
                        self.changed(&message.to);
                    }
                    self.sends.push((number, message.to.clone(), message.body.clone()));
                    self.app.sent(number, message);
                }
                effect => self.done.push(effect),
            }
        }
    }

    /// Removes and returns the number of the latest query that `is_it` accepts. The caller has to answer the query.
    fn asked(&mut self, is_it: impl Fn(&Query) -> bool) -> QueryNumber {
        let at = self.questions.iter().rposition(|(_, question, _)| is_it(question));
        self.questions.remove(at.unwrap_or_else(|| panic!("not asked: {:?}", self.questions))).0
    }

    fn has_asked(&self, is_it: impl Fn(&Query) -> bool) -> bool {
        self.questions.iter().any(|(_, question, _)| is_it(question))
    }

    /// Replaces the items of a conversation, and draws them.
    fn history(&mut self, with: &Target, entries: Vec<HistoryEntry>) {
        self.timeline.insert(with.conversation(&user("alice")), entries.into_iter().map(item_of).collect());
        self.changed(with);
        self.draw();
    }

    fn changed(&mut self, with: &Target) {
        let conversation = with.conversation(&user("alice"));
        let changed =
            TimelineNotice::Changed { with: with.clone(), conversation, keys: Vec::new(), gone: Vec::new() };
        self.app.event(ClientEvent::Timeline(changed));
    }

    fn page(&self, read: &Read) -> TimelinePage {
        let conversation = read.with.conversation(&user("alice"));
        let all = self.timeline.get(&conversation).map_or(&[][..], Vec::as_slice);
        let anchor = all.iter().position(|item| read.at == Anchor::Around(item.key.clone()));
        let end = anchor.map_or(all.len(), |at| (at + read.limit.div_ceil(2)).min(all.len()));
        let start = end.saturating_sub(read.limit);
        let mut page = TimelinePage::new(read.with.clone(), conversation, all[start..end].to_vec());
        page.anchor = anchor.map(|at| all[at].key.clone());
        page.has_older = start > 0;
        page.has_newer = end < all.len();
        page.last_seq = all.iter().filter_map(|item| item.seq).max().unwrap_or_default();
        page
    }

    /// Reads and draws until the screen is up to date.
    fn draw(&mut self) {
        loop {
            for read in self.app.reads() {
                let page = self.page(&read);
                self.app.page_read(&read, page);
            }
            let mut rendered = super::app::RenderResult::default();
            self.terminal.draw(|frame| rendered = draw::draw(frame, &self.app)).unwrap();
            self.app.rendered(rendered);
            self.carry_out();
            if !self.app.has_reads() {
                return;
            }
        }
    }

    /// Returns the rows of the screen without trailing spaces.
    fn rows(&mut self) -> Vec<String> {
        self.draw();
        let buffer = self.terminal.backend().buffer();
        let row = |y| {
            let mut row = String::new();
            let mut x = 0;
            while x < buffer.area.width {
                let symbol = buffer[(x, y)].symbol();
                row.push_str(symbol);
                // A character that takes two columns is followed by an empty cell, which is skipped.
                x += u16::try_from(super::wrap::width(symbol)).unwrap().max(1);
            }
            row.trim_end().to_owned()
        };
        (0..buffer.area.height).map(row).collect()
    }

    fn shows(&mut self, wanted: &str) -> bool {
        self.rows().iter().any(|row| row.contains(wanted))
    }
}

fn entry(seq: u64, from: &str, minutes_ago: u64, body: Body) -> HistoryEntry {
    HistoryEntry {
        seq: Seq(seq),
        id: MessageId::from_parts(Timestamp(seq), [1; 10]),
        from: user(from),
        sent_at: Timestamp(NOW - minutes_ago * MINUTE),
        body,
    }
}

/// Returns the item that the timeline makes of a message.
fn item_of(HistoryEntry { seq, id, from, sent_at, body }: HistoryEntry) -> Item {
    let kind = match body.as_text() {
        Some(text) => {
            let mut message = MessageItem::default();
            text.clone_into(&mut message.text);
            message.pieces = pieces(text);
            ItemKind::Message(Box::new(message))
        }
        None if body.kind() == BodyKind::CHANGE => ItemKind::Change(body.clone()),
        None => ItemKind::Unreadable(body.kind()),
    };
    let mut item = Item::new(seq.to_string(), from, sent_at, kind);
    item.seq = Some(seq);
    item.id = Some(id);
    item.is_encrypted = body.kind() != BodyKind::TEXT;
    item.is_doubtful = body.kind() == BodyKind::DOUBTFUL_TEXT;
    item
}

fn message(
    with: ConversationTitle,
    conversation: ConversationId,
    seq: u64,
    from: &str,
    body: Body,
) -> ClientEvent {
    let entry = entry(seq, from, 0, body);
    let HistoryEntry { seq, id, from, sent_at, body } = entry;
    let message = InboxMessage { conversation, seq, id, from, with, origin: None, sent_at, body };
    ClientEvent::Message { offset: Offset(seq.0), message }
}

fn summary(
    with: ConversationTitle,
    conversation: ConversationId,
    seq: u64,
    unread: u64,
    last: &HistoryEntry,
) -> ConversationSummary {
    ConversationSummary {
        conversation,
        with,
        standing: MembershipStatus::Member,
        last_seq: Seq(seq),
        read: Seq(seq - unread),
        unread,
        flags: Flags::default(),
        last: Preview::of(last.from.clone(), last.sent_at, &last.body),
    }
}

fn tea() -> (ConversationId, ConversationTitle) {
    (ConversationId([7; 16]), ConversationTitle::Group(GroupTitle::new("Tea 🍵").unwrap()))
}

/// Returns a list with a direct conversation with bob, a group with unread messages, and a muted conversation with
/// carol.
fn list() -> Vec<ConversationSummary> {
    let (id, title) = tea();
    let mut group =
        summary(title, id, 9, 3, &entry(9, "carol", 2, text("Who brings the biscuits this time?")));
    group.flags = Flags::PINNED;
    let mut carol = summary(
        user("carol").into(),
        direct("carol"),
        5,
        2,
        &entry(5, "carol", 60 * 26, text("see you\ntomorrow")),
    );
    carol.flags = Flags::MUTED;
    let bob = summary(user("bob").into(), direct("bob"), 4, 0, &entry(4, "alice", 30, text("bye")));
    vec![bob, carol, group]
}

fn change(change: &Change) -> Body {
    change.to_body()
}

fn settled(number: MessageNumber, to: Target, outcome: Outcome) -> ClientEvent {
    ClientEvent::Settled(SettledMessage { number, to, id: None, reference: None, outcome })
}

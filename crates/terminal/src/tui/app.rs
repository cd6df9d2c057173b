//! The state machine of the full-screen mode. Events go in, and [`Effect`]s come out. The state can be drawn at any
//! time.

mod acting;
mod answers;
mod encryption;
mod keys;
mod losses;
mod names;
mod presence;
mod previews;

use std::collections::{BTreeMap, BTreeSet};

use iris_client::{
    ClientEvent, ConversationId, DeviceId, Event, Flags, HistoryFrom, HistoryQuery, InboxMessage,
    MembershipStatus, MessageNumber, Outcome, PresenceState, PresenceTarget, Query, QueryNumber, Seq,
    Settings, SettledMessage, Target, Timestamp, Typing, UserId,
};
use iris_types::limits::SCREEN_PAGE_MAX;
use iris_types::request::{MarkRead, Request};

use self::encryption::EncryptionState;
use super::calendar::Calendar;
use super::compose::Compose;
use super::effect::{Effect, Purpose};
use super::panel::Panel;
use super::thread::{Pending, ShownContent, ShownMessage, Thread};
use crate::ending::CLIENT_PANICKED;

/// State of the full-screen mode.
#[derive(Debug)]
pub(super) struct App {
    pub(super) me: UserId,
    pub(super) device: DeviceId,
    pub(super) calendar: Calendar,
    pub(super) threads: BTreeMap<ConversationId, Thread>,
    pub(super) open: Option<ConversationId>,
    pub(super) focus: Focus,
    /// The conversation that is highlighted while the list has the focus.
    pub(super) selected: Option<ConversationId>,
    pub(super) shows_archived: bool,
    pub(super) compose: Compose,
    /// Number of lines by which the displayed conversation is scrolled up from its newest message.
    pub(super) scroll: usize,
    /// Height of the area for messages, in lines.
    page: usize,
    pub(super) panel: Option<Panel>,
    pub(super) notice: Option<Notice>,
    pub(super) link: Link,
    /// `true` while the server is so overloaded that the user has to wait.
    pub(super) is_server_busy: bool,
    pub(super) settings: Settings,
    pub(super) encryption: EncryptionState,
    pub(super) presence: BTreeMap<UserId, PresenceState>,
    /// `true` while the terminal window is active. Only then do displayed messages count as read.
    has_focus: bool,
    purposes: BTreeMap<QueryNumber, Purpose>,
    sends: BTreeMap<MessageNumber, (ConversationId, u64)>,
    tickets: u64,
    watched: Vec<PresenceTarget>,
    /// Typed user names that were replaced by a known name which differs only in letter case. If the user types such a
    /// name again, it is accepted.
    insisted: BTreeSet<UserId>,
    /// Sentences about the members whom a restore of the server has brought back, with their groups.
    brought_back: BTreeSet<(ConversationId, String)>,
    effects: Vec<Effect>,
}

/// Part of the screen that receives key presses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Focus {
    Compose,
    List,
}

/// A text at the bottom of the screen. It disappears at the next key press.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Notice {
    pub(super) text: String,
    pub(super) is_error: bool,
}

/// State of the connection to the server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Link {
    Connecting,
    Connected,
    /// The connection was lost. Contains the reason if it is known.
    Lost(Option<String>),
}

/// Sizes of the area for messages, which are known only after the screen is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct RenderResult {
    pub(super) page: usize,
    /// Greatest number of lines by which the conversation can be scrolled up. `None` if it is unknown, because drawing
    /// stopped before it reached the oldest loaded message.
    pub(super) scroll_max: Option<usize>,
}

impl App {
    pub(super) fn new(me: UserId, device: DeviceId, to: Option<UserId>, calendar: Calendar) -> Self {
        let mut app = Self {
            me,
            device,
            calendar,
            threads: BTreeMap::new(),
            open: None,
            focus: Focus::Compose,
            selected: None,
            shows_archived: false,
            compose: Compose::default(),
            scroll: 0,
            page: 0,
            panel: None,
            notice: None,
            link: Link::Connecting,
            is_server_busy: false,
            settings: Settings::default(),
            encryption: EncryptionState::default(),
            presence: BTreeMap::new(),
            has_focus: true,
            purposes: BTreeMap::new(),
            sends: BTreeMap::new(),
            tickets: 0,
            watched: Vec::new(),
            insisted: BTreeSet::new(),
            brought_back: BTreeSet::new(),
            effects: Vec::new(),
        };
        if let Some(user) = to {
            app.open_target(Target::User(user));
        }
        app
    }

    /// Removes and returns the effects collected since the last call, for the caller to carry out.
    pub(super) fn effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// Records the number that the client has assigned to the message of an [`Effect::Send`] with this `ticket`, so
    /// that the later result can be matched to the displayed message.
    pub(super) fn sent(&mut self, ticket: u64, number: MessageNumber) {
        let holds = |thread: &Thread| thread.pending.iter().any(|pending| pending.ticket == ticket);
        if let Some((id, _)) = self.threads.iter().find(|(_, thread)| holds(thread)) {
            self.sends.insert(number, (*id, ticket));
        }
    }

    /// Puts the text of a message back into the input line, because the client core has refused to send it.
    pub(super) fn not_sent(&mut self, ticket: u64) {
        for thread in self.threads.values_mut() {
            if let Some(at) = thread.pending.iter().position(|pending| pending.ticket == ticket) {
                self.compose.set(thread.pending.remove(at).text);
            }
        }
    }

    /// Records the purpose of the query with this number, so that its answer can be handled accordingly.
    pub(super) fn asked(&mut self, purpose: Purpose, number: QueryNumber) {
        self.purposes.insert(number, purpose);
    }

    /// Shows an error at the bottom of the screen.
    pub(super) fn show_error(&mut self, why: String) {
        self.notice = Some(Notice { text: why, is_error: true });
    }

    pub(super) fn show_notice(&mut self, what: impl Into<String>) {
        self.notice = Some(Notice { text: what.into(), is_error: false });
    }

    pub(super) fn set_now(&mut self, now: Timestamp) {
        self.calendar.now = now;
    }

    pub(super) fn set_terminal_focus(&mut self, has_focus: bool) {
        self.has_focus = has_focus;
        self.mark_read();
    }

    /// Stores the sizes that drawing has measured. Loads older messages if the oldest loaded message is visible.
    pub(super) fn rendered(&mut self, rendered: RenderResult) {
        self.page = rendered.page;
        let Some(scroll_max) = rendered.scroll_max else { return }; // The first message is not visible.
        self.scroll = self.scroll.min(scroll_max);
        if self.scroll == scroll_max {
            self.load_older();
        }
    }

    /// Returns the conversations as the list shows them: pinned ones first, then by the time of the last message.
    pub(super) fn order(&self) -> Vec<ConversationId> {
        let is_shown = |(id, thread): &(&ConversationId, &Thread)| {
            let is_archived = thread.flags.has(Flags::ARCHIVED) && !self.shows_archived;
            !is_archived || self.open == Some(**id)
        };
        let mut order: Vec<_> = self.threads.iter().filter(is_shown).collect();
        let key = |thread: &Thread| (!thread.flags.has(Flags::PINNED), u64::MAX - thread.last_at.0);
        order.sort_by(|(_, one), (_, other)| {
            key(one).cmp(&key(other)).then_with(|| one.title.cmp(&other.title))
        });
        order.into_iter().map(|(id, _)| *id).collect()
    }

    pub(super) fn thread(&self) -> Option<&Thread> {
        self.threads.get(&self.open?)
    }

    /// Returns the number of unread messages in conversations that are not muted.
    pub(super) fn unread(&self) -> u64 {
        let counted = self.threads.values().filter(|thread| !thread.flags.has(Flags::MUTED));
        counted.map(|thread| thread.unread).sum()
    }

    pub(super) fn event(&mut self, event: Event) {
        match event {
            Event::Machine(event) if event.answers().is_some() => self.answer(event),
            Event::Machine(event) => self.machine(event),
            Event::ConnectFailed(error) => self.link = Link::Lost(Some(error.to_string())),
            Event::DatabaseFailed(error) => self.show_error(error.to_string()),
            Event::Panicked => self.show_error(CLIENT_PANICKED.to_owned()),
        }
    }

    fn machine(&mut self, event: ClientEvent) {
        match event {
            ClientEvent::Ready => {
                self.link = Link::Connected;
                self.encryption.is_server_old = false;
            }
            event if event.is_old_server() => self.encryption.is_server_old = true,
            ClientEvent::Synced => self.synced(),
            ClientEvent::Disconnected => {
                self.link = Link::Lost(None);
                self.presence.clear();
            }
            ClientEvent::Refused(refusal) => self.link = Link::Lost(Some(refusal.to_string())),
            ClientEvent::Message { message, .. } => self.message(&message),
            ClientEvent::Settled(settled) => self.settled(settled),
            ClientEvent::Queued { number, .. } => self.queued(number),
            ClientEvent::Gap { .. } => {
                self.threads.values_mut().for_each(Thread::forget);
                self.show_notice("You were away for long: older messages are read from the history.");
            }
            ClientEvent::ServerRestored { .. } => self.restored(),
            ClientEvent::Receipt { receipt, .. } => {
                if let Some(thread) = self.threads.get_mut(&receipt.conversation) {
                    thread.marks = thread.marks.merged(receipt.marks);
                }
            }
            ClientEvent::GroupReceipt { receipt, .. } => {
                if let Some(thread) = self.threads.get_mut(&receipt.group) {
                    thread.marks = thread.marks.merged(receipt.all_members);
                    thread.counted = Some(receipt);
                }
            }
            ClientEvent::State { state, .. } => {
                if let Some(thread) = self.threads.get_mut(&state.conversation) {
                    thread.read = thread.read.max(state.read);
                    thread.unread = state.unread;
                    thread.flags = state.flags;
                }
            }
            ClientEvent::SettingsChanged { settings, .. } => self.settings = settings,
            ClientEvent::Presence(presence) => drop(self.presence.insert(presence.user, presence.state)),
            ClientEvent::Typing(typing) => self.typing(typing),
            ClientEvent::HistoryPage { query, conversation, entries, .. } => {
                self.history_page(query, conversation, &entries);
            }
            ClientEvent::Encryption(event) => self.encryption_event(event),
            _ => {}
        }
    }

    /// Requests the conversation list, the settings and the newest messages of the open conversation. Called when the
    /// client has finished the sync after a login.
    fn synced(&mut self) {
        self.link = Link::Connected;
        self.ask(Query::Conversations(iris_client::ConversationsQuery::default()), Purpose::List);
        self.ask(Request::ReadSettings, Purpose::Quiet);
        if let Some(id) = self.open {
            self.load_newest(id);
            self.ask_encryption(id);
        }
    }

    /// Discards the conversations and messages on the screen, because the server was restored from a backup and may
    /// have lost them. Keeps drafts and unsent messages. Everything else is loaded again after the next sync.
    fn restored(&mut self) {
        let open = self.open;
        self.threads
            .retain(|id, thread| Some(*id) == open || !thread.pending.is_empty() || !thread.draft.is_empty());
        self.threads.values_mut().for_each(Thread::start_over);
        self.selected = self.selected.filter(|id| self.threads.contains_key(id));
        self.show_notice(format!("The {}.", crate::losses::RESTORED));
    }

    fn message(&mut self, message: &InboxMessage) {
        let id = message.conversation;
        let target = message.with.target(id);
        let is_open = self.open == Some(id);
        let thread = self.threads.entry(id).or_insert_with(|| Thread::new(target));
        thread.name_after(&message.with);
        thread.follow(message, &self.me);
        thread.newest = thread.newest.max(message.seq);
        let shown = ShownMessage {
            from: message.from.clone(),
            at: message.sent_at,
            content: ShownContent::of(&message.body),
        };
        let is_change = matches!(shown.content, ShownContent::Change(_));
        if thread.is_loaded || !thread.messages.is_empty() {
            thread.add(message.seq, shown, &self.me);
        } else {
            // The conversation is not loaded, so the new message is not added. Opening the conversation loads its
            // newest messages.
            thread.last_at = shown.at;
            thread.preview = shown.sentence(&self.me);
            thread.typing.remove(&shown.from);
        }
        if message.from != self.me {
            if message.seq > thread.read {
                thread.unread += 1;
            }
            let is_seen = is_open && self.has_focus;
            let is_quiet = is_change || thread.flags.has(Flags::MUTED);
            if !is_seen && !is_quiet {
                self.effects.push(Effect::Bell);
            }
        }
        // The change may concern the group's description or the user's role, so both are read again.
        if is_change && (is_open || message.from != self.me) {
            self.ask(Request::ReadGroup { group: id }, Purpose::Group(id));
        }
        self.mark_read();
    }

    fn queued(&mut self, number: MessageNumber) {
        let Some((id, ticket)) = self.sends.get(&number) else {
            return; // An earlier start of the program has sent the message, so it is not shown.
        };
        let pending = self.threads.get_mut(id).into_iter().flat_map(|thread| &mut thread.pending);
        pending.filter(|pending| pending.ticket == *ticket).for_each(|pending| pending.is_queued = true);
    }

    fn settled(&mut self, settled: SettledMessage) {
        let id = settled.to.conversation(&self.me);
        let known = self.sends.remove(&settled.number);
        self.encryption.waits.remove(&settled.number);
        let me = self.me.clone();
        let thread = self.threads.entry(id).or_insert_with(|| Thread::new(settled.to.clone()));
        let at = known.and_then(|(_, ticket)| thread.pending.iter().position(|one| one.ticket == ticket));
        match (settled.outcome, at) {
            (Outcome::Sent { seq, sent_at, .. }, Some(at)) => {
                let Pending { text, .. } = thread.pending.remove(at);
                let content = ShownContent::Text(text, thread.kind_of_own(seq));
                thread.add(seq, ShownMessage { from: me, at: sent_at, content }, &self.me);
            }
            // The message was sent by an earlier start of the program. Its text is in the history.
            (Outcome::Sent { .. }, None) => {
                if thread.is_loaded {
                    self.load_newest(id);
                }
            }
            // Only a script that has used the same state directory sends best-effort messages.
            (Outcome::Accepted, _) => self.show_notice("A message was accepted, and may be lost."),
            (Outcome::Failed(refusal), Some(at)) => {
                if let Some(pending) = thread.pending.get_mut(at) {
                    pending.failed = Some(refusal);
                }
                self.show_error(format!(
                    "Not sent: {}. /resend tries again.",
                    crate::refusal::reason(refusal)
                ));
            }
            (Outcome::Failed(refusal), None) => {
                let title = thread.title.clone();
                self.show_error(format!(
                    "A message to {title} was not sent: {}",
                    crate::refusal::reason(refusal)
                ));
            }
        }
    }

    fn typing(&mut self, typing: Typing) {
        let Some(thread) = self.threads.get_mut(&typing.conversation) else {
            return; // The conversation is not in the list yet.
        };
        if typing.on && typing.user != self.me {
            thread.typing.insert(typing.user);
        } else {
            thread.typing.remove(&typing.user);
        }
    }

    /// Opens the conversation with a user or a group. Adds it to the list if it is not there.
    pub(super) fn open_target(&mut self, target: Target) {
        let id = target.conversation(&self.me);
        self.threads.entry(id).or_insert_with(|| Thread::new(target));
        self.open_conversation(id);
    }

    pub(super) fn open_conversation(&mut self, id: ConversationId) {
        if let Some(former) = self.open.and_then(|open| self.threads.get_mut(&open)) {
            former.draft = self.compose.text().to_owned();
            former.unread_from = None;
        }
        let Some(thread) = self.threads.get_mut(&id) else { return }; // Only listed ones can be opened.
        self.compose.set(std::mem::take(&mut thread.draft));
        thread.unread_from = (thread.unread > 0).then_some(Seq(thread.read.0 + 1));
        // The history may have become readable.
        let (is_loaded, is_group) = (thread.is_loaded && !thread.has_undecrypted(), thread.is_group());
        self.open = Some(id);
        self.focus = Focus::Compose;
        self.scroll = 0;
        if is_group {
            self.ask(Request::ReadGroup { group: id }, Purpose::Group(id));
        }
        if is_loaded {
            self.ask_receipts(id, false);
        } else {
            self.load_newest(id);
        }
        self.ask_encryption(id);
        self.watch();
        self.mark_read();
    }

    fn ask(&mut self, question: impl Into<Query>, purpose: Purpose) {
        self.effects.push(Effect::Ask(question.into(), purpose));
    }

    fn load_newest(&mut self, id: ConversationId) {
        let Some(thread) = self.threads.get_mut(&id).filter(|thread| !thread.is_loading) else {
            return; // The answer is on its way.
        };
        thread.is_loading = true;
        let with = thread.target.clone();
        self.ask(page(with, HistoryFrom::Latest, SCREEN_PAGE_MAX), Purpose::Newest(id));
    }

    fn load_older(&mut self) {
        let open = self.open.and_then(|id| Some((id, self.threads.get_mut(&id)?)));
        let Some((id, thread)) = open else { return }; // No conversation is open.
        let Some((first, _)) = thread.messages.first_key_value() else { return }; // It has no messages yet.
        if thread.is_loading || !thread.is_loaded || !thread.has_more {
            return;
        }
        thread.is_loading = true;
        let (with, before) = (thread.target.clone(), HistoryFrom::Before(*first));
        self.ask(page(with, before, SCREEN_PAGE_MAX), Purpose::Older(id));
    }

    /// Reads the receipts of the last message that the user has written in a conversation. If `shown` is set, a panel
    /// shows them.
    fn ask_receipts(&mut self, id: ConversationId, shown: bool) {
        let Some(thread) = self.threads.get(&id) else { return }; // Replaced, see `correct_opened`.
        match thread.last_own(&self.me) {
            Some(seq) => {
                let target = thread.target.clone();
                self.ask(Query::Receipts { target, seq }, Purpose::Receipts { conversation: id, shown });
            }
            None if shown => self.show_notice("You have not written anything here."),
            None => {}
        }
    }

    /// Marks the open conversation as read, if its newest message is visible and the terminal window has the focus.
    fn mark_read(&mut self) {
        if !self.has_focus || self.scroll > 0 || self.panel.is_some() {
            return;
        }
        let Some(thread) = self.open.and_then(|open| self.threads.get_mut(&open)) else {
            return; // No conversation is open.
        };
        let last = thread.last_seq();
        if !thread.is_loaded || thread.standing == MembershipStatus::Invited || last <= thread.read {
            return;
        }
        (thread.read, thread.unread) = (last, 0);
        let mark = MarkRead { target: thread.target.clone(), up_to: last };
        self.ask(Request::MarkRead(mark), Purpose::Quiet);
    }
}

fn page(with: Target, from: HistoryFrom, limit: u64) -> Query {
    let limit = std::num::NonZeroU64::new(limit).unwrap_or(std::num::NonZeroU64::MIN);
    Query::History(HistoryQuery { with, from, limit })
}

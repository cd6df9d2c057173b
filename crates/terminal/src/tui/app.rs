//! The state machine of the full-screen mode. Events go in, and [`Effect`]s come out. The state can be drawn at any
//! time.

mod acting;
mod answers;
mod blocks;
mod encryption;
mod exports;
mod hooks;
mod keys;
mod losses;
mod messages;
mod names;
mod open_groups;
mod pins;
mod presence;
mod quiet;
mod reports;
mod sending;
mod timeline;
mod transfers;
mod unread;

use std::collections::{BTreeMap, BTreeSet};

use iris_client::{
    BodyKind, ConversationId, Details, DeviceId, Flags, InboxMessage, MembershipStatus, MessageNumber,
    PresenceState, PresenceTarget, QueryNumber, Reference, RosterQuery, Seq, Settings, Target, Timestamp,
    Transfer, TransferNumber, Typing, UserId,
};
use iris_client_core::{ClientEvent, Query, sentences};
use iris_types::Change;
use iris_types::request::{MarkRead, Request};

use self::encryption::EncryptionState;
use self::quiet::Quiet;
use super::calendar::Calendar;
use super::compose::Compose;
use super::effect::{Effect, Outgoing, Purpose};
use super::panel::Panel;
use super::search::Search;
use super::thread::Thread;
use super::view::{Position, View};
use crate::words::{t, translated};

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
    pub(super) writing: Writing,
    /// The user's draft, while an edit or a command takes its place in the input line.
    draft_aside: Option<String>,
    pub(super) view: View,
    /// Conversations whose newest item has to be read for the list.
    stale_previews: BTreeSet<ConversationId>,
    /// Items that may have changed since the search or an edit has copied them, by conversation and key.
    stale_copies: BTreeSet<(Target, String)>,
    pub(super) search: Option<Search>,
    is_exporting: bool,
    /// Uploads and downloads that are under way.
    pub(super) transfers: BTreeMap<TransferNumber, Transfer>,
    /// Height of the area for messages, in lines.
    page: usize,
    pub(super) panel: Option<Panel>,
    pub(super) notice: Option<Notice>,
    pub(super) link: Link,
    /// `true` while the server is so overloaded that the user has to wait.
    pub(super) is_server_busy: bool,
    pub(super) settings: Settings,
    quiet: Quiet,
    pub(super) encryption: EncryptionState,
    pub(super) presence: BTreeMap<UserId, PresenceState>,
    pub(super) bots: BTreeSet<UserId>,
    /// The key of the item that the user is about to report, and the recipients that were shown.
    report_recipients: Option<(String, Vec<UserId>)>,
    /// `true` while the terminal window is active. Only then do displayed messages count as read.
    has_focus: bool,
    purposes: BTreeMap<QueryNumber, Purpose>,
    /// Messages in the outbox, which are shown as unsent if they fail.
    sends: BTreeMap<MessageNumber, Outgoing>,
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
    /// The user chooses a message of the open conversation.
    Messages,
}

/// Meaning of the text in the input line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Writing {
    #[default]
    New,
    /// A reply to `message`, whose item has this key and author.
    Reply {
        message: Reference,
        key: String,
        from: UserId,
    },
    Edit(Reference),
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
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct RenderResult {
    pub(super) page: usize,
    /// Position of the view, within its limits. `None` if no conversation was drawn.
    pub(super) position: Option<Position>,
    /// `true` if the screen has reached an end of the view's items, and the timeline goes on there.
    pub(super) needs_items: bool,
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
            writing: Writing::New,
            draft_aside: None,
            view: View::default(),
            stale_previews: BTreeSet::new(),
            stale_copies: BTreeSet::new(),
            search: None,
            is_exporting: false,
            transfers: BTreeMap::new(),
            page: 0,
            panel: None,
            notice: None,
            link: Link::Connecting,
            is_server_busy: false,
            settings: Settings::default(),
            quiet: Quiet::default(),
            encryption: EncryptionState::default(),
            presence: BTreeMap::new(),
            bots: BTreeSet::new(),
            report_recipients: None,
            has_focus: true,
            purposes: BTreeMap::new(),
            sends: BTreeMap::new(),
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

    /// Returns the conversation with a user or a group. Adds it to the list if it is not there.
    fn thread_of(&mut self, target: &Target) -> &mut Thread {
        self.threads.entry(target.conversation(&self.me)).or_insert_with(|| Thread::new(target.clone()))
    }

    /// Returns the number of unread messages in conversations that are not muted.
    pub(super) fn unread(&self) -> u64 {
        let counted =
            self.threads.values().filter(|thread| !thread.flags.at(self.server_time()).has(Flags::MUTED));
        counted.map(|thread| thread.unread).sum()
    }

    pub(super) fn event(&mut self, event: ClientEvent) {
        match event {
            // The search follows its own query, also through the batches before the last one.
            ClientEvent::Timeline(notice) => self.timeline_notice(&notice),
            event if event.answers().is_some() => self.answer(event),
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
                } else if state.flags.has(Flags::BLOCKED) {
                    // Only that list names a user who was blocked before the first message.
                    self.ask(Query::Blocked, Purpose::Quiet);
                }
            }
            ClientEvent::SettingsChanged { settings, .. } => {
                self.settings = settings;
                self.ask(Request::ReadQuietHours, Purpose::Quiet);
            }
            ClientEvent::Presence(presence) => drop(self.presence.insert(presence.user, presence.state)),
            ClientEvent::Typing(typing) => self.typing(typing),
            ClientEvent::Encryption(event) => self.encryption_event(event),
            ClientEvent::KeysChanged { with, changes } => self.thread_of(&with).key_changes = changes,
            ClientEvent::CannotRead { .. } | ClientEvent::Reach { .. } => self.show_readers(&event),
            ClientEvent::Strict { is_on, .. } => {
                let sentence = translated("strict", &[("on", is_on.to_string())], sentences::strict(is_on));
                self.show_notice(sentence);
            }
            ClientEvent::Load { is_busy, .. } => self.is_server_busy = is_busy,
            ClientEvent::Lost(lost) => self.lost(&lost),
            ClientEvent::BroughtBack { .. } => self.add_loss(&event),
            ClientEvent::LossEnded { .. } => self.effects.push(Effect::ListLosses),
            _ => {}
        }
    }

    /// Requests the conversation list, the settings and the facts about the open conversation. Called when the
    /// client has finished the sync after a login.
    fn synced(&mut self) {
        self.link = Link::Connected;
        self.ask(Query::Conversations(iris_client::ConversationsQuery::default()), Purpose::List);
        self.ask(Query::Blocked, Purpose::Quiet);
        self.ask(Request::ReadSettings, Purpose::Quiet);
        self.ask(Request::ReadQuietHours, Purpose::Quiet);
        if let Some(id) = self.open {
            self.ask_about(id);
            self.ask_last_receipts();
        }
    }

    /// Discards the conversations and messages on the screen, because the server was restored from a backup and may
    /// have lost them. Keeps drafts and unsent messages. Everything else is loaded again after the next sync.
    fn restored(&mut self) {
        let open = self.open;
        self.threads
            .retain(|id, thread| Some(*id) == open || !thread.unsent.is_empty() || !thread.draft.is_empty());
        self.threads.values_mut().for_each(Thread::start_over);
        self.selected = self.selected.filter(|id| self.threads.contains_key(id));
        self.view = View::stale();
        self.stale_previews.extend(self.threads.keys());
        self.show_notice(t!("restored"));
    }

    fn message(&mut self, message: &InboxMessage) {
        let id = message.conversation;
        let target = message.with.target(id);
        let is_open = self.open == Some(id);
        let is_blocked = self.has_blocked(&message.from);
        let now = self.server_time();
        let is_quiet = self.is_quiet();
        let thread = self.threads.entry(id).or_insert_with(|| Thread::new(target));
        thread.name_after(&message.with);
        thread.follow(message, &self.me);
        thread.newest = thread.newest.max(message.seq);
        thread.typing.remove(&message.from);
        let change = Change::from_body(&message.body);
        let is_change = change.is_ok();
        if message.from != self.me {
            let is_request_to_join = matches!(&change, Ok(Change::Invited(user)) if *user == message.from);
            if message.seq > thread.read && !is_request_to_join {
                thread.unread += 1;
            }
            let details = Details::of(&message.body, message.sent_at);
            let is_me = |user: &UserId| user.as_str().eq_ignore_ascii_case(self.me.as_str());
            let is_mention = !is_blocked && (details.mentions_all || details.mentions.iter().any(is_me));
            if is_mention {
                thread.mention = message.seq;
            }
            let gets_through = is_mention && !thread.flags.has(Flags::MENTIONS_MUTED);
            let is_muted = is_quiet || thread.flags.at(now).has(Flags::MUTED) && !gets_through;
            let is_seen = is_open && self.has_focus;
            let is_news = message.body.kind() != BodyKind::CHANGE || message.body.is_notice();
            if !is_seen && is_news && !is_muted && !is_blocked {
                self.effects.push(Effect::Bell);
            }
        }
        // The change may concern the group's description, its members or the user's role, so they are read again.
        if is_change && is_open {
            self.ask_group(id);
        } else if is_change && message.from != self.me {
            self.ask(Request::ReadGroup { group: id }, Purpose::Group(id));
        }
        self.stale_previews.insert(id);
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
        self.end_writing();
        if let Some(former) = self.open.and_then(|open| self.threads.get_mut(&open)) {
            former.draft = self.compose.text().to_owned();
            former.unread_from = None;
        }
        let Some(thread) = self.threads.get_mut(&id) else { return }; // Only listed ones can be opened.
        self.compose.set(std::mem::take(&mut thread.draft));
        thread.unread_from = (thread.unread > 0).then_some(Seq(thread.read.0 + 1));
        self.open = Some(id);
        self.focus = Focus::Compose;
        self.view = View::stale();
        self.clear_unread_mark(id);
        // Otherwise the next sync asks.
        if self.link == Link::Connected {
            self.ask_about(id);
            self.watch();
        }
    }

    fn ask(&mut self, question: impl Into<Query>, purpose: Purpose) {
        self.effects.push(Effect::Ask(question.into(), purpose));
    }

    /// Requests the protection of a conversation, and the details of a group.
    fn ask_about(&mut self, id: ConversationId) {
        if self.threads.get(&id).is_some_and(Thread::is_group) {
            self.ask_group(id);
        }
        self.ask_encryption(id);
    }

    fn ask_group(&mut self, group: ConversationId) {
        self.ask(Request::ReadGroup { group }, Purpose::Group(group));
        self.ask(Query::Roster(RosterQuery { group, after: None, limit: None }), Purpose::Members);
    }

    /// Reads the receipts of the message `seq` of the open conversation. If `shown` is set, a panel shows them.
    fn ask_receipts(&mut self, seq: Seq, shown: bool) {
        if let (Some(conversation), Some(thread)) = (self.open, self.thread()) {
            let target = thread.target.clone();
            self.ask(Query::Receipts { target, seq }, Purpose::Receipts { conversation, shown });
        }
    }

    /// Reads the receipts of the user's last message in the view, for the ticks.
    fn ask_last_receipts(&mut self) {
        let own =
            self.view.items().iter().rev().filter(|item| item.from == self.me).find_map(|item| item.seq);
        if let Some(seq) = own.filter(|_| self.link == Link::Connected) {
            self.ask_receipts(seq, false);
        }
    }

    /// Marks the open conversation as read, if its newest message is visible and the terminal window has the focus. That
    /// includes the edits and reactions after that message. The mark stays before a message that waits for its key.
    fn mark_read(&mut self) {
        let is_covered = self.panel.is_some() || self.search.is_some();
        let can_mark = self.has_focus && !is_covered && self.link == Link::Connected;
        let Some(thread) = self.open.and_then(|open| self.threads.get_mut(&open)) else {
            return; // No conversation is open.
        };
        let Some(last) = self.view.seen_up_to(thread.read).filter(|_| can_mark) else { return }; // The end is not seen.
        if thread.standing == MembershipStatus::Invited || last <= thread.read {
            return;
        }
        (thread.read, thread.unread) = (last, 0);
        let mark = MarkRead { target: thread.target.clone(), up_to: last };
        self.ask(Request::MarkRead(mark), Purpose::Quiet);
    }
}

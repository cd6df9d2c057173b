use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, Mutex};

use iris_edge::EdgeInbox;
use iris_link::{CoreLink, EdgeLink, ToCore, ToEdge};
use iris_types::load::Load;
use iris_types::request::{
    Answer, Attached, ConnectionId, InboxPage, Login, Request, RequestId, SendMessage, Sent,
};
use iris_types::{
    Body, ConversationId, DeviceId, Durability, ErrorCode, InboxEntry, InboxItem, InboxMessage, MessageId,
    Offset, Refusal, Seq, Target, UserId,
};

use super::{PATIENCE, START};

/// A core that answers everything at once. It keeps an inbox per user in memory.
pub struct FakeCore {
    inboxes: Vec<Arc<EdgeInbox>>,
    state: Mutex<State>,
    changed: Condvar,
    /// The core accepts no messages.
    pub is_full: AtomicBool,
    /// The core accepts messages, but asks the edge to slow down.
    pub has_backlog: AtomicBool,
    /// The core accepts messages and answers none.
    pub is_silent: AtomicBool,
    /// Load of the workers of all users but `at-an-idle-worker`.
    pub load: Mutex<Load>,
}

#[derive(Default)]
struct State {
    sessions: BTreeMap<ConnectionId, (UserId, DeviceId)>,
    logs: BTreeMap<UserId, Vec<Arc<InboxEntry>>>,
    seqs: BTreeMap<ConversationId, u64>,
    detached: Vec<UserId>,
    acknowledged: BTreeMap<UserId, Offset>,
    requests: u64,
}

impl FakeCore {
    pub fn new(inboxes: Vec<Arc<EdgeInbox>>) -> Self {
        Self {
            inboxes,
            state: Mutex::default(),
            changed: Condvar::new(),
            is_full: AtomicBool::new(false),
            has_backlog: AtomicBool::new(false),
            is_silent: AtomicBool::new(false),
            load: Mutex::default(),
        }
    }

    pub fn deliver(&self, message: ToEdge) {
        let event_loop = message.session().map(|session| usize::from(session.event_loop));
        for (_, inbox) in
            self.inboxes.iter().enumerate().filter(|(at, _)| event_loop.is_none_or(|one| one == *at))
        {
            inbox.deliver(&mut vec![message.clone()]);
        }
    }

    pub fn session_of(&self, user: &str) -> Option<ConnectionId> {
        let state = self.state.lock().unwrap();
        state.sessions.iter().find(|(_, (of, _))| of.as_str() == user).map(|(session, _)| *session)
    }

    pub fn requests(&self) -> u64 {
        self.state.lock().unwrap().requests
    }

    pub fn sessions(&self) -> usize {
        self.state.lock().unwrap().sessions.len()
    }

    pub fn wait_for_detach(&self, user: &str) {
        self.wait(&format!("detach of {user}"), |state| state.detached.iter().any(|of| of.as_str() == user));
    }

    pub fn wait_for_acknowledgement(&self, user: &str, up_to: Offset) {
        let user = UserId::new(user).unwrap();
        self.wait("acknowledgement", |state| state.acknowledged.get(&user) == Some(&up_to));
    }

    pub fn wait_for_requests(&self, count: u64) {
        self.wait("requests", |state| state.requests >= count);
    }

    fn wait(&self, what: &str, is_there: impl Fn(&State) -> bool) {
        let guard = self.state.lock().unwrap();
        let (guard, timeout) =
            self.changed.wait_timeout_while(guard, PATIENCE, |state| !is_there(state)).unwrap();
        drop(guard);
        assert!(!timeout.timed_out(), "no {what}");
    }
}

impl CoreLink for FakeCore {
    fn room(&self) -> usize {
        if self.has_backlog.load(Ordering::SeqCst) { 0 } else { usize::MAX }
    }

    fn highest_load(&self) -> Load {
        *self.load.lock().unwrap()
    }

    fn load_for(&self, message: &ToCore) -> Load {
        if message.user().as_str() == "at-an-idle-worker" { Load::default() } else { self.highest_load() }
    }

    fn submit(&self, batch: &mut Vec<ToCore>) {
        if self.is_full.load(Ordering::SeqCst) {
            return;
        }
        let mut answers = Vec::new();
        let mut state = self.state.lock().unwrap();
        for message in batch.drain(..) {
            state.handle(message, &mut answers);
        }
        drop(state);
        self.changed.notify_all();
        if !self.is_silent.load(Ordering::SeqCst) {
            answers.into_iter().for_each(|answer| self.deliver(answer));
        }
    }
}

impl State {
    fn handle(&mut self, message: ToCore, out: &mut Vec<ToEdge>) {
        match message {
            ToCore::Attach { session, login } => self.attach(session, login, out),
            ToCore::Register { session, registration } => {
                self.sessions.insert(session, (registration.user, registration.device));
            }
            ToCore::Detach { session, user } => {
                self.sessions.remove(&session);
                self.detached.push(user);
            }
            ToCore::Account { .. } => panic!("an event loop makes no account calls"),
            ToCore::Request { session, user, id, request, .. } => {
                self.requests += 1;
                self.request(session, user, id, request, out);
            }
        }
    }

    fn attach(&mut self, session: ConnectionId, login: Login, out: &mut Vec<ToEdge>) {
        let id = RequestId(0);
        if login.user.as_str() == "refused" {
            let refusal = Refusal::new(ErrorCode::TokenRevoked);
            let answer = Answer::Refused { refusal, server_time: START };
            return out.push(ToEdge::Answer { session, id, answer });
        }
        let tenant = (login.user.clone(), login.device);
        let replaced =
            self.sessions.iter().filter(|(_, other)| **other == tenant).map(|(session, _)| *session);
        out.extend(replaced.map(|session| ToEdge::Close { session, code: ErrorCode::Replaced }));
        self.sessions.insert(session, tenant);
        let last = Offset(self.logs.entry(login.user).or_default().len() as u64);
        let attached = Attached { cursor: Offset::ZERO, last, server_time: START, fingerprint: None };
        out.push(ToEdge::Answer { session, id, answer: Answer::Attached(attached) });
    }

    fn request(
        &mut self,
        session: ConnectionId,
        user: UserId,
        id: RequestId,
        request: Request,
        out: &mut Vec<ToEdge>,
    ) {
        let answer = match request {
            Request::SendMessage(SendMessage { id, to: Target::User(to), body, .. }) => {
                Answer::Sent(self.send(user, to, id, body, out))
            }
            Request::ReadInbox { after, .. } => Answer::InboxPage(self.page(&user, after)),
            Request::Acknowledge { up_to } => {
                self.acknowledged.insert(user, up_to);
                return;
            }
            Request::Typing { .. } => return,
            _ => Answer::Refused { refusal: ErrorCode::NotMember.into(), server_time: START },
        };
        out.push(ToEdge::Answer { session, id, answer });
    }

    fn send(&mut self, from: UserId, to: UserId, id: MessageId, body: Body, out: &mut Vec<ToEdge>) -> Sent {
        let conversation = ConversationId::direct(&from, &to);
        let seq = self.seqs.entry(conversation).or_insert(0);
        *seq += 1;
        let seq = Seq(*seq);
        let log = self.logs.entry(to.clone()).or_default();
        let message = InboxMessage {
            conversation,
            seq,
            id,
            from: from.clone(),
            with: from.into(),
            origin: None,
            sent_at: START,
            body,
        };
        let entry =
            Arc::new(InboxEntry { offset: Offset(log.len() as u64 + 1), item: InboxItem::Message(message) });
        log.push(Arc::clone(&entry));
        let to = self.sessions.iter().filter(|(_, (user, _))| *user == to).map(|(session, _)| *session);
        out.extend(to.map(|session| ToEdge::Push { session, entry: Arc::clone(&entry) }));
        Sent { id, conversation, seq, sent_at: START, offset: None, durability: Durability::Quorum }
    }

    fn page(&self, user: &UserId, after: Offset) -> InboxPage {
        let log = self.logs.get(user).map_or(&[][..], Vec::as_slice);
        let entries = log.iter().skip(after.0 as usize).take(16).cloned().collect();
        InboxPage { after, gap: None, entries, last: Offset(log.len() as u64) }
    }
}

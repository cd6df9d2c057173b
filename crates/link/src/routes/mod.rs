//! Routing of an edge's messages to the cores that own the vnodes. It does no encoding or I/O, and its state survives
//! lost links.
//!
//! Each core lists the vnodes that it serves ([`ToEdge::Serving`]), and the edge picks the core with the highest epoch.
//! While a vnode has no owner, the clients stay connected and its requests are held for a while. When it gets an owner,
//! the event loops register the sessions of its users there. Then its unanswered requests are sent again, before newer
//! ones. If the owner has restored data, the connections are closed instead. Requests are also held while
//! their owner has stopped answering: see the module `breaker`.

mod answer_rate;
mod breaker;
mod loads;
mod outgoing;
mod owners;
mod relayed;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use iris_protocol::server::{ACKNOWLEDGE_REQUEST, SYNC_REQUEST};
use iris_types::load::Level;
use iris_types::placement::{Cells, VnodeCount};
use iris_types::request::{Answer, ConnectionId, Request, RequestId, Sent};
use iris_types::shedding::Class;
use iris_types::{ErrorCode, Monotonic, Timestamp, VnodeId};

use self::loads::Reported;
pub(crate) use self::outgoing::answer_id;
use self::outgoing::{Outgoing, Place};
pub use self::owners::LinkId;
use self::owners::Owners;
use crate::{ACCOUNT_REQUEST, RestartedVnodes, Routed, ToCore, ToEdge};

/// Router of an edge. It sends each message of the event loops to the core that owns its vnode, and keeps requests
/// until they are answered, to send them again if the owner changes.
#[derive(Debug)]
pub struct Routes {
    vnodes: VnodeCount,
    cells: Cells,
    event_loops: u16,
    owners: Owners,
    /// Number of the last link that [`Self::new_link`] has returned.
    last_link: u32,
    sessions: BTreeMap<ConnectionId, Session>,
    has_closed_outdated: bool,
    /// Vnodes with a new owner, for which the event loops were not yet asked to register their sessions.
    unregistered: BTreeSet<VnodeId>,
    /// The request to register sessions that some event loops have not answered yet, if any. Only one runs at a time,
    /// because it makes each event loop scan all its connections.
    round: Option<Round>,
    /// `ToCore::Register` messages that wait for each link, with their vnodes. They are sent before all other messages.
    registrations: BTreeMap<LinkId, VecDeque<(VnodeId, ToCore)>>,
    outgoing: Outgoing,
    reports: BTreeMap<LinkId, Reported>,
    /// Messages for the event loops, which wait for `take_messages`.
    to_edge: Vec<ToEdge>,
}

/// A connection that has logged in or is logging in.
#[derive(Clone, Copy, Debug)]
struct Session {
    /// Vnode of the session's user.
    home: VnodeId,
    is_accepted: bool,
    /// Generation of the data that have accepted the login.
    generation: u16,
    /// `true` once the connection was told to close, because those data were replaced.
    is_outdated: bool,
}

/// A [`ToEdge::RegisterSessions`] that the event loops are processing.
#[derive(Debug)]
struct Round {
    asked: Arc<RestartedVnodes>,
    /// Vnodes of `asked` whose owner has not changed again since the event loops were asked. Only their sessions are
    /// registered in this round.
    current: BTreeSet<VnodeId>,
    /// Event loops that have not yet passed their sessions to `Routes::register`.
    missing: BTreeSet<u16>,
}

impl Routes {
    /// Creates the router of an edge with `event_loops` event loops. No vnode has an owner until a core reports it.
    #[must_use]
    pub fn new(vnodes: VnodeCount, event_loops: u16) -> Self {
        Self {
            vnodes,
            cells: Cells::SINGLE,
            event_loops,
            owners: Owners::default(),
            last_link: 0,
            sessions: BTreeMap::new(),
            has_closed_outdated: false,
            unregistered: BTreeSet::new(),
            round: None,
            registrations: BTreeMap::new(),
            outgoing: Outgoing::default(),
            reports: BTreeMap::new(),
            to_edge: Vec::new(),
        }
    }

    /// Makes this the router for the users of one cell among several. An edge has one for each.
    #[must_use]
    pub fn of_cell(self, cells: Cells) -> Self {
        Self { cells, ..self }
    }

    #[must_use]
    pub const fn vnodes(&self) -> VnodeCount {
        self.vnodes
    }

    /// Returns the id for a new link.
    pub const fn new_link(&mut self) -> LinkId {
        self.last_link = self.last_link.wrapping_add(1);
        LinkId(self.last_link)
    }

    /// Returns the number of vnodes that have an owner.
    #[must_use]
    pub fn owned(&self) -> usize {
        self.owners.count()
    }

    /// Returns `true` if there are no sessions, and no messages that wait for a link or an answer.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.sessions.is_empty()
            && self.outgoing.is_empty()
            && self.registrations.values().all(VecDeque::is_empty)
    }

    /// Accepts the messages in `batch` from an event loop, and queues them for the cores in order. Messages for which
    /// the queues have no room stay in `batch`.
    pub fn submit(&mut self, batch: &mut Vec<ToCore>, now: Monotonic) {
        let mut refused = batch.drain(..).filter_map(|message| self.accept(message, now)).collect();
        batch.append(&mut refused);
    }

    /// Takes from `batch` the messages of the connections that have logged in at this cell, and the others that `takes` wants.
    /// That also learns if the message is a login or a call whose vnode has an owner. Those without room go to `refused`.
    pub(crate) fn submit_some(
        &mut self,
        batch: &mut Vec<ToCore>,
        refused: &mut Vec<ToCore>,
        now: Monotonic,
        takes: impl Fn(&ToCore, bool) -> bool,
    ) {
        for message in std::mem::take(batch) {
            let is_first = matches!(message, ToCore::Attach { .. } | ToCore::Account { .. });
            let is_served = is_first && self.owners.of(message.home(self.vnodes)).is_some();
            if self.sessions.contains_key(&message.session()) || takes(&message, is_served) {
                refused.extend(self.accept(message, now));
            } else {
                batch.push(message);
            }
        }
    }

    /// Queues one message. Returns it if there is no room, or if its core is stalled and it can be left out.
    fn accept(&mut self, message: ToCore, now: Monotonic) -> Option<ToCore> {
        let vnode = message.home(self.vnodes);
        let mut place = self.place(vnode, now);
        if let (Place::Queued(link), ToCore::Request { session, request, .. }) = (place, &message)
            && self.outgoing.is_stalled_for(*session, link, now)
        {
            if Class::of(request).is_shed_at(Level::ShedsReads) {
                return Some(message);
            }
            // Syncs and acknowledgements pass, because committed messages are always delivered.
            if answer_id(&message).is_some_and(|id| id != SYNC_REQUEST) {
                self.outgoing.note_holding(link);
                place = Place::Held { since: now, sent_to: None };
            }
        }
        let is_needless = matches!(place, Place::Held { .. }) && answer_id(&message).is_none();
        match &message {
            // Connections that have ended are never refused: nobody would repeat that.
            ToCore::Detach { session, .. } => self.end_session(*session),
            ToCore::Request { session, .. } if self.is_outdated(*session) => return None,
            _ if !is_needless && !self.outgoing.has_room(place, message.is_bulk()) => return Some(message),
            ToCore::Request { request: Request::SendMessage(_), is_bulk: true, .. } if matches!(place, Place::Queued(link) if self.is_flooded(link, now)) =>
            {
                return Some(message);
            }
            ToCore::Attach { session, .. } => {
                let new = Session { home: vnode, is_accepted: false, generation: 0, is_outdated: false };
                self.sessions.insert(*session, new);
            }
            ToCore::Register { .. } | ToCore::Request { .. } | ToCore::Account { .. } => {}
        }
        if let Place::Queued(link) = place
            && message.is_bulk()
        {
            self.use_room(link);
        }
        // The next owner gets acknowledgements with the registrations, and does not know connections that have ended.
        // Typing notices would come too late.
        if !is_needless {
            self.outgoing.push(message, vnode, place, now);
        }
        None
    }

    fn end_session(&mut self, session: ConnectionId) {
        self.sessions.remove(&session);
        self.outgoing.end_session(session);
    }

    /// Queues an event loop's `sessions` for registration with their new owners. Each event loop has to call this once
    /// per [`ToEdge::RegisterSessions`], after it has submitted all earlier messages of its connections. When the last
    /// one has called it, the waiting requests of these vnodes are queued, too.
    pub fn register(&mut self, event_loop: u16, sessions: Vec<ToCore>) {
        let Some(round) = &mut self.round else { return }; // Nobody has asked.
        self.outgoing.forget_syncs(event_loop, &round.asked.vnodes);
        let is_current =
            |message: &ToCore| self.sessions.get(&message.session()).is_none_or(|one| !one.is_outdated);
        for message in sessions.into_iter().filter(is_current) {
            let vnode = message.home(self.vnodes);
            if let Some(owner) = self.owners.of(vnode).filter(|_| round.current.contains(&vnode)) {
                self.registrations.entry(owner.link).or_default().push_back((vnode, message));
            }
        }
        round.missing.remove(&event_loop);
        if let Some(Round { current, .. }) = self.round.take_if(|round| round.missing.is_empty()) {
            current.iter().for_each(|vnode| self.owners.note_registration(*vnode));
            let opened = current.into_iter().filter_map(|vnode| Some((vnode, self.owners.of(vnode)?.link)));
            self.outgoing.release(&opened.collect());
            self.begin_round();
        }
    }

    /// Processes a message from a core. [`ToEdge::Cores`] and [`ToEdge::Format`] are ignored: they are for the caller.
    pub fn receive(&mut self, link: LinkId, message: ToEdge, now: Monotonic) {
        if matches!(message, ToEdge::Answer { .. } | ToEdge::Account { .. } | ToEdge::Redirect { .. }) {
            self.resume(link);
        }
        match &message {
            ToEdge::Serving(list) => {
                self.owners.set_list(link, Arc::clone(list));
                self.choose_owners(now);
            }
            ToEdge::Load(report) => {
                self.reports.insert(link, Reported { report: *report, at: now });
            }
            ToEdge::Answer { session, id, answer } => {
                if let Some((vnode, place)) = self.outgoing.answered(link, *session, *id, answer, now) {
                    // The request has followed the registrations to the present owner, which therefore has them.
                    if place == Place::Sent(link) {
                        self.owners.renew_lease(vnode);
                    }
                    self.note_answer(*session, *id, answer);
                    self.to_edge.push(message);
                } else if self.is_home_of(*session, link) {
                    self.receive_unawaited(message);
                }
            }
            ToEdge::Account { session, .. } => {
                let awaited = self.outgoing.answered(link, *session, ACCOUNT_REQUEST, &Answer::Done, now);
                self.to_edge.extend(awaited.map(|_| message));
            }
            ToEdge::Redirect { session, .. } => {
                let is_logging_in = self.sessions.get(session).is_some_and(|known| !known.is_accepted);
                if is_logging_in
                    && self
                        .outgoing
                        .answered(link, *session, ACKNOWLEDGE_REQUEST, &Answer::Done, now)
                        .is_some()
                {
                    self.end_session(*session);
                    self.to_edge.push(message);
                }
            }
            // Messages of an earlier owner are dropped. The registration at the present one brings everything up to date.
            _ if message.session().is_some_and(|session| self.is_home_of(session, link)) => {
                self.to_edge.push(message);
            }
            _ => {}
        }
    }

    /// Records that the link to a core is lost. The vnodes that this core has served lose their owner, and their
    /// unanswered requests are held for the next one.
    pub fn link_lost(&mut self, link: LinkId, now: Monotonic) {
        self.owners.remove_list(link);
        self.reports.remove(&link);
        self.choose_owners(now);
        self.outgoing.forget_link(link);
    }

    /// Returns `true` if [`Self::next`] has a message for this link.
    #[must_use]
    pub fn has_next(&self, link: LinkId) -> bool {
        self.outgoing.has_queued(link) || self.registrations.contains_key(&link)
    }

    /// Removes and returns the next message to send over `link`, with the epoch of its vnode. Registrations come first.
    /// `None` if no message is waiting.
    pub fn next(&mut self, link: LinkId) -> Option<Routed> {
        let registration = self.registrations.get_mut(&link).and_then(VecDeque::pop_front);
        if registration.is_none() {
            self.registrations.remove(&link);
        }
        let (vnode, message) = registration.or_else(|| self.outgoing.next(link))?;
        Some(Routed { epoch: self.owners.of(vnode)?.epoch, message })
    }

    /// Moves the messages for the event loops to `messages`. The caller delivers a message without a session to every
    /// event loop.
    pub fn take_messages(&mut self, messages: &mut Vec<ToEdge>) {
        messages.append(&mut self.to_edge);
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called, `None` if there is no deadline.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        self.outgoing.expiry().into_iter().chain(self.owners.deadline()).min()
    }

    /// Refuses requests that have waited too long for their vnode to get an owner. Also closes the connections of users
    /// whose vnode has had no owner for too long, because they would not learn of a revoked token or device.
    pub fn handle_deadline(&mut self, now: Monotonic) {
        self.refuse_expired(now);
        let ended = self.owners.end_leases(now);
        if !ended.is_empty() {
            let closed = self.sessions.iter().filter(|(_, one)| one.is_accepted && ended.contains(&one.home));
            let code = ErrorCode::Unavailable;
            self.to_edge.extend(closed.map(|(session, _)| ToEdge::Close { session: *session, code }));
            self.choose_owners(now);
        }
    }

    /// Queues the requests that the breaker of `link` has held.
    fn resume(&mut self, link: LinkId) {
        self.outgoing.resume(link, |vnode| self.owners.of(vnode).is_some_and(|owner| owner.link == link));
    }

    fn refuse_expired(&mut self, now: Monotonic) {
        while let Some((session, id)) = self.outgoing.expire(now) {
            let answer =
                Answer::Refused { refusal: ErrorCode::Unavailable.into(), server_time: Timestamp(0) };
            self.note_answer(session, id, &answer);
            self.to_edge.push(ToEdge::Answer { session, id, answer });
        }
    }

    /// Returns the state in which a new message for the vnode starts: held if the vnode has no owner, waiting while its
    /// sessions are being registered, and otherwise queued for the owner's link.
    fn place(&self, vnode: VnodeId, now: Monotonic) -> Place {
        let is_registering = self.unregistered.contains(&vnode)
            || self.round.as_ref().is_some_and(|round| round.current.contains(&vnode));
        match self.owners.of(vnode) {
            None => Place::Held { since: now, sent_to: None },
            Some(_) if is_registering => Place::Waiting,
            Some(owner) => Place::Queued(owner.link),
        }
    }

    /// Returns `true` if the connection is logged in, and the core at this link owns the vnode of its user.
    fn is_home_of(&self, session: ConnectionId, link: LinkId) -> bool {
        let session = self.sessions.get(&session).filter(|session| session.is_accepted);
        session.and_then(|session| self.owners.of(session.home)).is_some_and(|owner| owner.link == link)
    }

    /// Processes an answer that matches no stored request, but comes from the owner of the user's vnode. The refusal of
    /// an acknowledgement is passed on. A `Sent` answer with an offset makes the device sync, because it replaces a
    /// push. Other answers are dropped.
    fn receive_unawaited(&mut self, message: ToEdge) {
        match message {
            // Acknowledgements are answered only if they are refused.
            ToEdge::Answer { id: ACKNOWLEDGE_REQUEST, answer: Answer::Refused { .. }, .. } => {
                self.to_edge.push(message);
            }
            // The answer stood for the push of the sender's own entry.
            ToEdge::Answer { session, answer: Answer::Sent(Sent { offset: Some(offset), .. }), .. } => {
                self.to_edge.push(ToEdge::SyncNeeded { session, offset });
            }
            _ => {}
        }
    }

    /// Marks the session as accepted, or removes it, if this is the answer to its login. The event loop sends no detach
    /// for a refused login.
    fn note_answer(&mut self, session: ConnectionId, id: RequestId, answer: &Answer) {
        if id == ACKNOWLEDGE_REQUEST
            && let Some(known) = self.sessions.get_mut(&session).filter(|known| !known.is_accepted)
        {
            known.is_accepted = matches!(answer, Answer::Attached(_));
            known.generation = self.owners.of(known.home).map_or(0, |owner| owner.epoch.generation());
            if !known.is_accepted {
                self.sessions.remove(&session);
            }
        }
    }

    fn choose_owners(&mut self, now: Monotonic) {
        let changed = self.owners.choose(now);
        if changed.is_empty() {
            return;
        }
        let generations = changed.keys().filter_map(|vnode| Some(self.owners.of(*vnode)?.epoch.generation()));
        if let Some(generation @ 1..) = generations.max() {
            self.close_outdated(generation);
        }
        self.outgoing.take_back(&changed, now);
        // The probes of a breaker may be among the messages that were taken back.
        for link in self.outgoing.reset_breakers(now) {
            self.resume(link);
        }
        // The next owner may come before the caller looks at the deadline.
        self.refuse_expired(now);
        self.registrations.retain(|_, queue| {
            queue.retain(|(vnode, _)| !changed.contains_key(vnode));
            !queue.is_empty()
        });
        if let Some(round) = &mut self.round {
            round.current.retain(|vnode| !changed.contains_key(vnode));
        }
        self.unregistered.retain(|vnode| !changed.contains_key(vnode));
        self.unregistered
            .extend(changed.iter().filter(|(_, change)| change.has_owner).map(|(vnode, _)| *vnode));
        self.begin_round();
    }

    /// Closes the connections that have logged in before the data got `generation`. Their acknowledgements are of entries
    /// that may be lost, and would make the restored inbox skip others. A new login also makes a device repeat queued messages.
    fn close_outdated(&mut self, generation: u16) {
        for (session, state) in &mut self.sessions {
            if state.is_accepted && state.generation < generation && !state.is_outdated {
                (state.is_outdated, self.has_closed_outdated) = (true, true);
                self.outgoing.end_session(*session);
                self.to_edge.push(ToEdge::Close { session: *session, code: ErrorCode::Unavailable });
            }
        }
    }

    /// Returns `true` for a connection that `close_outdated` has closed. Without a restore, nothing is looked up.
    fn is_outdated(&self, session: ConnectionId) -> bool {
        self.has_closed_outdated && self.sessions.get(&session).is_some_and(|state| state.is_outdated)
    }

    /// Asks the event loops for the sessions of the vnodes with a new owner, unless they are still answering the
    /// previous request of this kind.
    fn begin_round(&mut self) {
        if self.round.is_none() && !self.unregistered.is_empty() {
            let current = std::mem::take(&mut self.unregistered);
            let own = self
                .sessions
                .iter()
                .filter(|(_, session)| current.contains(&session.home))
                .map(|(id, _)| *id);
            let sessions = (self.cells.count() > 1).then(|| own.collect());
            let asked = Arc::new(RestartedVnodes {
                cell: self.cells.own(),
                sessions,
                ..RestartedVnodes::new(current.clone(), self.vnodes)
            });
            self.to_edge.push(ToEdge::RegisterSessions(Arc::clone(&asked)));
            self.round = Some(Round { asked, current, missing: (0..self.event_loops).collect() });
        }
    }
}

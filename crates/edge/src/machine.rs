//! State machine of one client connection, without socket and TLS: bytes and time go in, bytes and messages to the core
//! come out.
//!
//! It connects the protocol's [`ServerConnection`] with the core. It checks the token, adds session, user and device to
//! each request, and closes the connection when the token expires or its secret is withdrawn. The event loops and the
//! simulator use it.

#![deny(clippy::wildcard_enum_match_arm)]

use std::sync::Arc;

use iris_link::{RestartedVnodes, ToCore, ToEdge};
use iris_protocol::DrainHint;
use iris_protocol::server::{ACKNOWLEDGE_REQUEST, SYNC_REQUEST, ServerConfig, ServerConnection, ServerEvent};
use iris_server_limits::{DEFERRABLE_REQUESTS_MIN, HOME_REDIRECTS_MAX};
use iris_types::limits::BUSY_RETRY_AFTER_MS;
use iris_types::load::{Level, Load};
use iris_types::request::{
    Answer, Attached, ConnectionId, Login, Registration, Request, RequestId, TokenInfo,
};
use iris_types::shedding::Class;
use iris_types::{DeviceId, ErrorCode, Monotonic, PresenceTarget, Refusal, Timestamp, UserId};

use crate::clock::Now;
use crate::token::{SecretStatus, TokenError, VerifiedToken};

/// Function that checks the token of a login, as [`crate::token::verify`] does with a secret. Arguments: token, device,
/// current time.
pub type TokenCheck = dyn Fn(&[u8], &DeviceId, Timestamp) -> TokenResult<TokenError> + Send + Sync;
/// A function like [`TokenCheck`], but with any error type `E`. The event loop uses it to add refusals from rate
/// limits.
type Check<'a, E> = dyn Fn(&[u8], &DeviceId, Timestamp) -> TokenResult<E> + 'a;
/// Result of checking a token: its user and its properties, such as the expiry time, or the reason why it is refused.
pub type TokenResult<E> = Result<VerifiedToken, E>;

/// Messages to the core from the connections of one event loop, collected during one turn.
#[derive(Debug, Default)]
pub struct CoreBatch {
    pub to_core: Vec<ToCore>,
    /// Scratch buffer for the events that `EdgeMachine::receive` gets from the protocol. It is empty between calls, and
    /// is kept only to reuse its allocation.
    events: Vec<ServerEvent>,
}

/// State machine of one client connection at the edge, without socket and TLS. It checks the client's token, and
/// translates between the client's frames and the messages to and from the core.
#[derive(Debug)]
pub struct EdgeMachine {
    connection: ServerConnection,
    session: ConnectionId,
    login: Option<LoggedInUser>,
}

/// User, device and token of a connection's login. The record exists from when the login is sent to the core until the
/// core refuses it or the connection ends.
#[derive(Debug)]
struct LoggedInUser {
    user: UserId,
    device: DeviceId,
    token: TokenInfo,
    secret: SecretStatus,
    state: LoginState,
    /// Users whose presence the connection watches.
    #[allow(clippy::box_collection, reason = "one word, because each connection has it")]
    watched: Option<Box<Vec<PresenceTarget>>>,
    /// Time at which the token expires, converted to the monotonic clock at the login. It closes the connection in time
    /// even if the system's clock is set back.
    expires_by: Monotonic,
}

#[derive(Debug)]
enum LoginState {
    /// The login, and the number of times that it was redirected.
    Pending(Box<Login>, u8),
    /// The core has accepted the login at this time, by its clock.
    Attached(Timestamp),
}

impl EdgeMachine {
    /// Creates the state machine for a new connection. The client has to log in within a limited time from now on.
    #[must_use]
    pub fn new(config: &Arc<ServerConfig>, session: ConnectionId, now: Now) -> Self {
        Self { connection: ServerConnection::new(config, now.monotonic), session, login: None }
    }

    #[must_use]
    pub fn session(&self) -> ConnectionId {
        self.session
    }

    /// Processes bytes from the client, and appends messages for the core to `core_batch`. `check` returns the user of
    /// a token, or the reason why the login is refused.
    pub fn receive<E: Into<Refusal>>(
        &mut self,
        bytes: &[u8],
        now: Now,
        check: &Check<'_, E>,
        core_batch: &mut CoreBatch,
    ) {
        let CoreBatch { to_core, events } = core_batch;
        self.connection.receive(bytes, now.monotonic, events);
        for event in events.drain(..) {
            to_core.extend(self.handle_event(event, now, check));
        }
        to_core.extend(self.follow_up(now));
    }

    /// Does the work that follows from an answer of the core. The caller calls it after [`Self::handle`], and sends the
    /// result to the core: the request for a page of a sync that is sent ahead.
    pub fn follow_up(&mut self, now: Now) -> Option<ToCore> {
        let request = self.connection.follow_up(now.monotonic)?;
        self.request(SYNC_REQUEST, request, now)
    }

    /// Processes a message from the core for this connection.
    pub fn handle(&mut self, message: ToEdge) {
        match message {
            ToEdge::Answer { id, answer, .. } => self.answer(id, answer),
            ToEdge::Push { entry, .. } => self.connection.push(&entry),
            ToEdge::SyncNeeded { offset, .. } => self.connection.need_sync(offset),
            ToEdge::Presence { presence, .. } => self.connection.push_presence(&presence),
            ToEdge::Typing { typing, .. } => self.connection.push_typing(&typing),
            ToEdge::Close { code, .. } => self.connection.close(code),
            ToEdge::VnodesRestarted(restarted) => self.handle_restart(&restarted),
            // The event loop calls `register` or `redirect`.
            ToEdge::RegisterSessions(_) | ToEdge::Redirect { .. } => {}
            // These are for the links to the cores.
            ToEdge::Serving(_) | ToEdge::Cores(_) | ToEdge::Load(_) | ToEdge::Format(_) => {}
            // Only the HTTP API makes such calls.
            ToEdge::Account { .. } => {}
        }
    }

    /// Handles the restart of the worker that holds the vnodes in `restarted`. Closes the connection if its user
    /// belongs to one of them, or if any request is unanswered, since the worker may have lost it. The client then
    /// reconnects and repeats its requests.
    fn handle_restart(&mut self, restarted: &RestartedVnodes) {
        let Some(login) = &self.login else { return }; // The worker knows nothing of this connection.
        if restarted.include_home_of(&login.user, self.session) || self.requests_in_flight() > 0 {
            self.connection.close(ErrorCode::Unavailable);
        }
    }

    /// Handles a message of this connection for which the core had no room. Returns `true` if the caller has to submit
    /// it again, because the client will not repeat it: the end or registration of a session, or a valid
    /// acknowledgement. Otherwise the client gets the refusal `busy`, except that typing notices are silently dropped.
    pub fn refuse(&mut self, refused: &ToCore, now: Now) -> bool {
        self.refuse_with(refused, Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS), now)
    }

    /// Refuses a message of this connection if `load` sheds it, as [`Self::refuse`] does. Returns `true` if so, and the
    /// caller then drops the message.
    pub fn shed(&mut self, message: &ToCore, load: Load, now: Now) -> bool {
        let ToCore::Request { user, request, .. } = message else { return false }; // Only requests have a class.
        let refusal = Class::of(request).refusal(user, load, now.wall);
        refusal.is_some_and(|refusal| !self.refuse_with(message, refusal, now))
    }

    fn refuse_with(&mut self, refused: &ToCore, refusal: Refusal, now: Now) -> bool {
        match refused {
            ToCore::Attach { .. } => {
                self.login = None;
                self.connection.refuse_login(refusal, now.wall);
                false
            }
            ToCore::Detach { .. } | ToCore::Register { .. } => true,
            ToCore::Request { request: Request::Acknowledge { up_to }, .. }
                if !self.connection.is_ahead(*up_to) =>
            {
                true
            }
            ToCore::Request { request: Request::Typing { .. }, .. } | ToCore::Account { .. } => false,
            ToCore::Request { id, .. } => {
                self.connection.answer(*id, Answer::Refused { refusal, server_time: now.wall });
                false
            }
        }
    }

    /// Returns the message that registers this session with the owner of the user's vnode, which does not know the
    /// session. Also tells the device to sync, because it may have missed pushes. Does nothing and returns `None` if no
    /// device is logged in, or if the user's vnode is not in `vnodes`.
    pub fn register(&mut self, vnodes: &RestartedVnodes) -> Option<ToCore> {
        let login = self.login.as_ref().filter(|login| vnodes.include_home_of(&login.user, self.session))?;
        let LoginState::Attached(logged_in_at) = login.state else { return None };
        self.connection.resume();
        let registration = Registration {
            user: login.user.clone(),
            device: login.device.clone(),
            token: login.token,
            logged_in_at,
            acknowledged: self.connection.acknowledged(),
            watched: login.watched.as_deref().cloned().unwrap_or_default(),
        };
        Some(ToCore::Register { session: self.session, registration })
    }

    /// Handles the redirect of the login to another cell, and returns the message that repeats it there. Returns `None` if no
    /// login is pending, or if it has gone back and forth too often. That happens while the end of a move is delayed, and the
    /// client is told to try again.
    pub fn redirect(&mut self, now: Now) -> Option<ToCore> {
        let LoginState::Pending(login, redirects) = &mut self.login.as_mut()?.state else { return None };
        *redirects += 1;
        if *redirects <= HOME_REDIRECTS_MAX {
            return Some(ToCore::Attach { session: self.session, login: Login::clone(login) });
        }
        self.login = None;
        self.connection.refuse_login(ErrorCode::Unavailable.into(), now.wall);
        None
    }

    /// Sends the reason to the client, and then closes the connection.
    pub fn close(&mut self, why: impl Into<Refusal>) {
        self.connection.close(why);
    }

    /// Asks the client to reconnect later.
    pub fn drain(&mut self, hint: DrainHint) {
        self.connection.drain(hint);
    }

    /// Tells the client the overload level if it has changed, but only together with other output. Call it before
    /// [`Self::transmit`].
    pub fn report_load(&mut self, level: Level) {
        self.connection.report_load(level.number());
    }

    /// Appends all waiting output to `out`, not encrypted. Returns `true` if there was any.
    pub fn transmit(&mut self, out: &mut Vec<u8>) -> bool {
        self.connection.transmit(out)
    }

    /// Returns the number of bytes that wait for [`Self::transmit`].
    #[must_use]
    pub fn pending_output_bytes(&self) -> usize {
        self.connection.pending_output_bytes()
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called, `None` if there is no deadline.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        let connection = self.connection.deadline()?;
        Some(self.login.as_ref().map_or(connection, |login| connection.min(login.ends_by())))
    }

    /// Closes the connection if its token has expired, or if the client was too slow or silent for too long.
    pub fn handle_deadline(&mut self, now: Now) {
        if self.login.as_ref().is_some_and(|login| login.is_over(now)) {
            self.connection.close(ErrorCode::TokenExpired);
        }
        self.connection.handle_deadline(now.monotonic);
    }

    /// Returns `true` if the connection is closed and ignores further input. The caller has to close the transport
    /// after it has sent the last bytes of [`Self::transmit`].
    #[must_use]
    pub fn is_closing(&self) -> bool {
        self.connection.is_closing()
    }

    /// Returns `true` while the device is logged in.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.connection.is_ready()
    }

    /// Returns the number of the client's requests that wait for an answer.
    #[must_use]
    pub fn requests_in_flight(&self) -> u32 {
        self.connection.requests_in_flight()
    }

    /// Returns the user and device of a login that waits for the core's answer. `None` if no login is pending.
    #[must_use]
    pub fn logging_in(&self) -> Option<(&UserId, &DeviceId)> {
        let login = self.login.as_ref().filter(|login| matches!(login.state, LoginState::Pending(..)))?;
        Some((&login.user, &login.device))
    }

    /// Ends the session, and returns the Detach message that the caller has to send to the core. Returns `None` if
    /// there is no session: no login was sent to the core, it was refused, or the session has already ended.
    pub fn detach(&mut self) -> Option<ToCore> {
        let LoggedInUser { user, .. } = self.login.take()?;
        Some(ToCore::Detach { session: self.session, user })
    }

    fn handle_event<E: Into<Refusal>>(
        &mut self,
        event: ServerEvent,
        now: Now,
        check: &Check<'_, E>,
    ) -> Option<ToCore> {
        match event {
            ServerEvent::Authenticate { token, device, nonce, at } => {
                match check(&token, &device, now.wall) {
                    Ok(VerifiedToken { user, info, secret }) => {
                        Some(self.attach(Login { user, device, token: info, nonce, at }, secret, now))
                    }
                    Err(refusal) => {
                        self.connection.refuse_login(refusal.into(), now.wall);
                        None
                    }
                }
            }
            ServerEvent::Request { id, request } => self.request(id, request, now),
            ServerEvent::Close => None,
        }
    }

    fn attach(&mut self, login: Login, secret: SecretStatus, now: Now) -> ToCore {
        let expires_in_ms = login.token.expires_at.millis_since(now.wall);
        self.login = Some(LoggedInUser {
            user: login.user.clone(),
            device: login.device.clone(),
            token: login.token,
            secret,
            state: LoginState::Pending(Box::new(login.clone()), 0),
            watched: None,
            expires_by: now.monotonic.plus_millis(expires_in_ms),
        });
        ToCore::Attach { session: self.session, login }
    }

    fn request(&mut self, id: RequestId, request: Request, now: Now) -> Option<ToCore> {
        let login = self.login.as_mut()?;
        if login.is_over(now) {
            self.connection.close(ErrorCode::TokenExpired);
            return None;
        }
        if let Request::Watch(watched) = &request {
            login.watched = (!watched.is_empty()).then(|| Box::new(watched.clone()));
        }
        let (user, device) = (login.user.clone(), login.device.clone());
        let is_bulk = self.requests_in_flight() >= DEFERRABLE_REQUESTS_MIN;
        Some(ToCore::Request { session: self.session, user, device, id, request, is_bulk })
    }

    fn answer(&mut self, id: RequestId, answer: Answer) {
        match (&answer, &mut self.login) {
            (Answer::Attached(Attached { server_time, .. }), Some(login)) => {
                login.state = LoginState::Attached(*server_time);
            }
            // The first refusal with this id is the answer to the login. Later ones refuse acknowledgements: then the
            // login stays, because the core still has to be told when the connection ends.
            (Answer::Refused { .. }, Some(login))
                if id == ACKNOWLEDGE_REQUEST && matches!(login.state, LoginState::Pending(..)) =>
            {
                self.login = None;
            }
            _ => {}
        }
        self.connection.answer(id, answer);
    }
}

impl LoggedInUser {
    fn is_over(&self, now: Now) -> bool {
        now.wall >= self.token.expires_at || now.monotonic >= self.ends_by()
    }

    /// Returns the time at which the session has to end. A token whose secret is withdrawn counts as expired, so that its
    /// client comes back with a new one.
    fn ends_by(&self) -> Monotonic {
        if self.secret.is_withdrawn() { Monotonic(0) } else { self.expires_by }
    }
}

#[cfg(test)]
#[path = "machine_tests.rs"]
mod tests;

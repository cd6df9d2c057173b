//! Decides when the client connects, logs in again, or stops for good.

use iris_client_base::RetryDelay;
use iris_protocol::DrainHint;
use iris_protocol::client::ClientConnection;
use iris_types::limits::{LOGIN_REPEATS_MAX, RETRY_AWAITED_CAP_MS, RETRY_CAP_MS, STABLE_CONNECTION_MS};
use iris_types::{ErrorCode, Monotonic, Refusal};

/// State of the client's connection to the server, including the counters for the reconnect backoff.
#[derive(Debug, Default)]
pub(crate) struct Link {
    state: State,
    /// Number of failed or ended connections, on which the delay before the next one depends. It is reset by a
    /// connection that has lasted for [`STABLE_CONNECTION_MS`].
    failures: u32,
    /// Number of immediate login retries since the last successful login. It is limited by `LOGIN_REPEATS_MAX`.
    repeats: u32,
    ready_at: Option<Monotonic>,
    /// Time at which the client disconnects from a server that has announced a drain. `None` if none was announced.
    leave_at: Option<Monotonic>,
    /// Set while the client waits longer for its next connection than it would if the application needed the server.
    long_wait: Option<LongWait>,
    /// `true` if `ClientEvent::Disconnected` was emitted since the last login, so that it is not emitted twice.
    loss_reported: bool,
}

#[derive(Debug, Default)]
enum State {
    #[default]
    New,
    /// The driver was told to open a connection, and has not done so yet.
    ConnectRequested,
    Open(Box<ClientConnection>),
    Stopped,
}

#[derive(Clone, Copy, Debug)]
struct LongWait {
    until: Monotonic,
    /// The earlier end that applies once the application needs the server.
    awaited_until: Monotonic,
}

/// Next step after the server has refused the login or closed the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AfterRefusal {
    /// Log in again immediately, with the time that the server has sent with its refusal, and a new nonce.
    Repeat,
    /// Connect again after a delay.
    Retry,
    /// Do not connect again, because further attempts cannot succeed.
    Stop,
}

/// Returns the next step after the server has refused the login or closed the connection with this reason.
pub(crate) const fn after_refusal(code: ErrorCode) -> AfterRefusal {
    match code {
        ErrorCode::StaleTimestamp | ErrorCode::NonceReplayed => AfterRefusal::Repeat,
        ErrorCode::BadToken
        | ErrorCode::TokenRevoked
        | ErrorCode::Replaced
        | ErrorCode::InvalidName
        | ErrorCode::TooManyDevices
        | ErrorCode::DeviceRevoked
        | ErrorCode::WrongDevice
        | ErrorCode::UnsupportedVersion => AfterRefusal::Stop,
        // An expired token is replaced at the next connection. All other reasons can pass.
        _ => AfterRefusal::Retry,
    }
}

impl Link {
    /// Leaves the initial state. Returns `true` only at the first call: the caller then requests the first connection.
    pub(crate) fn start(&mut self) -> bool {
        let is_new = matches!(self.state, State::New);
        if is_new {
            self.state = State::ConnectRequested;
        }
        is_new
    }

    /// Stores a new connection. Returns `false` if the client has stopped, and the connection is not needed.
    pub(crate) fn open(&mut self, connection: ClientConnection) -> bool {
        if self.is_stopped() {
            return false;
        }
        self.state = State::Open(Box::new(connection));
        self.long_wait = None;
        self.leave_at = None;
        true
    }

    pub(crate) fn connection(&mut self) -> Option<&mut ClientConnection> {
        if let State::Open(connection) = &mut self.state { Some(connection) } else { None }
    }

    /// Returns the connection if the device is logged in, otherwise `None`.
    pub(crate) fn ready(&mut self) -> Option<&mut ClientConnection> {
        self.connection().filter(|connection| connection.is_ready())
    }

    pub(crate) const fn is_open(&self) -> bool {
        matches!(self.state, State::Open(_))
    }

    pub(crate) const fn is_stopped(&self) -> bool {
        matches!(self.state, State::Stopped)
    }

    pub(crate) const fn is_draining(&self) -> bool {
        self.leave_at.is_some()
    }

    pub(crate) fn is_ready(&self) -> bool {
        matches!(&self.state, State::Open(connection) if connection.is_ready())
    }

    pub(crate) fn logged_in(&mut self, now: Monotonic) {
        self.ready_at = Some(now);
        self.repeats = 0;
        self.loss_reported = false;
    }

    /// Counts an immediate retry of a refused login. Returns `false` if there were more than `LOGIN_REPEATS_MAX` since
    /// the last successful login: the client then backs off instead.
    pub(crate) fn may_repeat(&mut self) -> bool {
        self.repeats += 1;
        self.repeats <= LOGIN_REPEATS_MAX
    }

    pub(crate) fn drain(&mut self, hint: DrainHint, now: Monotonic, random: &mut fastrand::Rng) {
        let delay_ms = u64::from(hint.reconnect_after_ms) + random.u64(0..=u64::from(hint.jitter_ms));
        self.leave_at = Some(now.plus_millis(delay_ms));
    }

    /// Records that the connection has ended. Returns the time to connect again, `None` if the client has stopped.
    /// `is_awaited` is `true` if the application needs the server.
    pub(crate) fn lost(
        &mut self,
        refusal: Option<Refusal>,
        now: Monotonic,
        is_awaited: bool,
        random: &mut fastrand::Rng,
    ) -> Option<Monotonic> {
        if self.is_stopped() {
            return None;
        }
        self.state = State::ConnectRequested;
        let stable = |at: Monotonic| now.millis_since(at) >= STABLE_CONNECTION_MS;
        if self.ready_at.take().is_some_and(stable) {
            self.failures = 0;
        }
        let retry_after_ms = refusal.map_or(0, |refusal| refusal.retry_after_ms);
        let delay = RetryDelay::after_refusal(now, retry_after_ms, RETRY_CAP_MS, random);
        let until = delay.at(self.failures);
        let awaited_until = delay.capped(RETRY_AWAITED_CAP_MS).at(self.failures);
        self.failures = self.failures.saturating_add(1);
        self.long_wait = None;
        if let Some(leave_at) = self.leave_at.take() {
            return Some(leave_at.max(now));
        }
        if is_awaited {
            return Some(awaited_until);
        }
        self.long_wait = (awaited_until < until).then_some(LongWait { until, awaited_until });
        Some(until)
    }

    /// Returns `true` if [`Self::hurry`] may shorten the wait for the next connection.
    pub(crate) const fn waits_long(&self) -> bool {
        self.long_wait.is_some()
    }

    /// Shortens the wait for the next connection, because the application needs the server now. Returns the new time to
    /// connect, `None` if it stays.
    pub(crate) fn hurry(&mut self, now: Monotonic) -> Option<Monotonic> {
        let wait = self.long_wait.take()?;
        (now < wait.until).then(|| wait.awaited_until.max(now))
    }

    /// Drops the connection for an immediate retry of the login, without counting a failure for the backoff.
    pub(crate) fn repeat(&mut self) {
        self.state = State::ConnectRequested;
        self.ready_at = None;
        self.leave_at = None;
    }

    pub(crate) fn stop(&mut self) {
        self.state = State::Stopped;
        self.long_wait = None;
    }

    /// Returns `true` if the caller has to report the loss of the connection to the application. This is the case only
    /// once until the next login.
    pub(crate) fn must_report_loss(&mut self) -> bool {
        !std::mem::replace(&mut self.loss_reported, true)
    }

    /// Returns the time of the connection's next timer: a ping, a timeout, or leaving a draining server. `None` if no
    /// connection is open or no timer is running.
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let State::Open(connection) = &self.state else { return None };
        [connection.deadline(), self.leave_at].into_iter().flatten().min()
    }

    /// Returns `true` if the server has announced a drain, and the time to disconnect from it has come.
    pub(crate) fn must_leave(&self, now: Monotonic) -> bool {
        self.is_open() && self.leave_at.is_some_and(|at| at <= now)
    }
}

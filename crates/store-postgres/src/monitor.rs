//! Finds out if an overdue answer is still worth the wait.
//!
//! Time cannot tell a slow database from a lost one, and giving up does not make either answer sooner. So a wait ends early
//! only for a reason: another server has taken over, or the server says that it is not at work on the statement.
//!
//! The monitor asks the servers over a connection of its own to each, and only while an answer is overdue. It asks on
//! other threads, so a silent server delays nobody.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use crate::activity::{Activities, Activity, Backend};
use crate::check::{FLUSHED, History, ServerState};
use crate::connector::Connector;
use crate::error::Failure;
use crate::session::{Awaited, Observer, Session, get, transfer_time};
use crate::wait::{lock, now};

/// Age from which on a wait is long. Then all servers are asked, and this is also the pause between two questions.
const LONG_WAIT: Duration = Duration::from_secs(1);
/// Pause between two questions to the server of a statement whose wait is not long yet.
const SHORT_PAUSE: Duration = Duration::from_millis(100);
/// Time after which a small statement or its answer counts as lost on the way, if its session is idle.
const LOST_TIME: Duration = Duration::from_secs(4);
/// Age from which on a connection of the monitor is replaced, because its address may lead to another server by then.
const CONNECTION_TIME: Duration = Duration::from_secs(10);
/// Age up to which a report describes the present.
const RECENT: Duration = Duration::from_secs(3);

/// Reason for which a former primary is not used.
pub(crate) const TAKEN_OVER: &str = "a standby has taken over from this server";

/// The latest reports of all servers, and the connections over which they are renewed.
pub(crate) struct Monitor {
    pub(crate) connector: Connector,
    /// One entry for each server, in the order of the configuration.
    servers: Vec<Mutex<Monitored>>,
}

#[derive(Default)]
struct Monitored {
    /// Connection with the time at which it was opened. `None` while a thread uses it, and after a failure.
    connection: Option<(Session, Instant)>,
    is_being_asked: bool,
    asked_at: Option<Instant>,
    report: Option<Arc<Report>>,
}

/// The answer of a server to the monitor.
struct Report {
    /// Time before `activities` were asked for. They describe a later moment.
    asked_at: Instant,
    /// `None` if the server takes no writes.
    history: Option<History>,
    activities: Activities,
    /// Position up to which the write-ahead log was flushed after `activities` were read, if one of them is a commit.
    flushed: Option<i64>,
}

impl Monitor {
    pub(crate) fn new(connector: Connector) -> Arc<Self> {
        let servers = connector.config.servers.iter().map(|_| Mutex::default()).collect();
        Arc::new(Self { connector, servers })
    }

    /// Returns the observer of a connection that is being opened. It gives up once another server is the primary.
    pub(crate) fn observer_of_login(self: &Arc<Self>, server: usize) -> Observer {
        let monitor = Arc::clone(self);
        Box::new(move |_, began| {
            monitor.ask_all_if_long(began);
            let own = monitor.report(server).and_then(|report| report.history.clone());
            let is_ahead = |report: &Report| match (&own, &report.history) {
                (_, None) => false,
                (Some(own), Some(other)) => own.is_before(other),
                (None, Some(_)) => true,
            };
            if now() - began >= LONG_WAIT && monitor.reports_since(began).any(|report| is_ahead(&report)) {
                return Err(Failure::InDoubt("no answer, and another server takes writes".to_owned()));
            }
            Ok(None)
        })
    }

    /// Returns the observer of an open connection to the primary, which `backend` serves.
    pub(crate) fn observer(self: &Arc<Self>, server: usize, backend: Backend, history: History) -> Observer {
        let monitor = Arc::clone(self);
        Box::new(move |awaited, began| {
            monitor.ask_all_if_long(began);
            let is_newer = |report: &Report| report.history.as_ref().is_some_and(|it| history.is_before(it));
            if monitor.reports_since(began).any(|report| is_newer(&report)) {
                return Err(Failure::InDoubt(TAKEN_OVER.to_owned()));
            }
            // No statement is under way in any other wait.
            let Awaited::Answer { bytes } = awaited else { return Ok(None) };
            if now() - began < LONG_WAIT {
                monitor.ask(server, SHORT_PAUSE);
            }
            match monitor.report(server) {
                Some(report) if report.asked_at > began && report.history.as_ref() == Some(&history) => {
                    report.judge(backend, began, bytes)
                }
                _ => Ok(None),
            }
        })
    }

    /// Returns `true` if a recent report shows a commit that has waited long for the standbys.
    pub(crate) fn sees_standby_wait(&self) -> bool {
        self.reports().any(|report| {
            now() - report.asked_at <= RECENT && report.activities.longest_standby_wait() >= Some(LONG_WAIT)
        })
    }

    fn report(&self, server: usize) -> Option<Arc<Report>> {
        lock(self.servers.get(server)?).report.clone()
    }

    fn reports(&self) -> impl Iterator<Item = Arc<Report>> {
        (0..self.servers.len()).filter_map(|server| self.report(server))
    }

    /// Returns the reports that were asked for after `began`. An older one may be from a server that was promoted by
    /// mistake and has been stopped since, and would end every wait before it is renewed.
    fn reports_since(&self, began: Instant) -> impl Iterator<Item = Arc<Report>> {
        self.reports().filter(move |report| report.asked_at > began)
    }

    fn ask_all_if_long(self: &Arc<Self>, began: Instant) {
        if now() - began >= LONG_WAIT {
            for server in 0..self.servers.len() {
                self.ask(server, LONG_WAIT);
            }
        }
    }

    /// Starts a thread that renews the report of a server, unless one is running or was started within `pause`.
    fn ask(self: &Arc<Self>, server: usize, pause: Duration) {
        let Some(monitored) = self.servers.get(server) else { return }; // No server is named.
        let mut monitored = lock(monitored);
        if !monitored.is_being_asked && monitored.asked_at.is_none_or(|at| now() - at >= pause) {
            let monitor = Arc::clone(self);
            let thread = std::thread::Builder::new().name("database monitor".to_owned());
            #[allow(clippy::disallowed_methods, reason = "at most one thread for each server")]
            let started = thread.spawn(move || monitor.renew(server));
            monitored.is_being_asked = started.is_ok();
            monitored.asked_at = Some(now());
        }
    }

    fn renew(&self, server: usize) {
        let Some(monitored) = self.servers.get(server) else { return }; // No server is named.
        let kept = lock(monitored).connection.take().filter(|(_, opened)| now() - *opened < CONNECTION_TIME);
        let open = || self.connector.open(server, None).map(|session| (session, now()));
        let answer = kept.map_or_else(open, Ok).and_then(|(mut session, opened)| {
            let report = Report::read(&session)?;
            session.set_observer(Box::new(limit_reuse));
            Ok((report, (session, opened)))
        });
        let mut monitored = lock(monitored);
        monitored.is_being_asked = false;
        // Silence is no reason to give up a statement, so a failure adds no report.
        if let Ok((report, connection)) = answer {
            monitored.report = Some(Arc::new(report));
            monitored.connection = Some(connection);
        }
    }
}

/// Observes a connection of the monitor that is used again. It may be lost like the one whose answer is overdue, so it is
/// soon replaced. A new one has the whole time limit, because the server may be slow.
fn limit_reuse(_: Awaited, began: Instant) -> Result<Option<i64>, Failure> {
    if now() - began < RECENT { Ok(None) } else { Err(Failure::InDoubt("no answer in time".to_owned())) }
}

impl Report {
    fn read(session: &Session) -> Result<Self, Failure> {
        let state = ServerState::read(session)?;
        let asked_at = now();
        let activities = Activities::read(session)?;
        let flushed = if state.shows_positions && activities.longest_standby_wait().is_some() {
            Some(get(&session.query_prepared(FLUSHED)?, 0)?)
        } else {
            None
        };
        Ok(Self { asked_at, history: state.takes_writes.then_some(state.history), activities, flushed })
    }

    /// Does the work of an [`Observer`] for a statement that was sent before this report was asked for.
    fn judge(&self, backend: Backend, began: Instant, bytes: usize) -> Result<Option<i64>, Failure> {
        match self.activities.of(backend) {
            None => Err(Failure::InDoubt("the session has ended".to_owned())),
            Some(Activity::Idle) if self.asked_at - began >= LOST_TIME + 4 * transfer_time(bytes) => {
                Err(Failure::InDoubt("the statement or its answer was lost on the way".to_owned()))
            }
            Some(Activity::Idle | Activity::Working) => Ok(None),
            // PostgreSQL flushes a commit before it waits for the standbys.
            Some(Activity::AwaitsStandbys(_)) => Ok(self.flushed),
        }
    }
}

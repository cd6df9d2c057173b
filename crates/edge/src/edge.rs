//! A running edge: its listeners and the threads of its event loops.

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use iris_link::CoreLink;
use iris_types::load::Load;

use crate::admission::Admission;
use crate::config::{EdgeConfig, FailureHandler};
use crate::control::{Control, DrainOrder};
use crate::drain_pace::DrainPace;
use crate::event_loop::EventLoop;
use crate::inbox::EdgeInbox;
use crate::listener::{self, KeptSockets};
use crate::refusals::RefusalReason;
use crate::web::{Endpoint, Service};

pub use crate::control::Statistics;

/// Reason why an edge cannot start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error("cannot listen on {address}: {source}")]
    Listen { address: SocketAddr, source: io::Error },
    #[error("there is no address to listen on")]
    NoListener,
    #[error("cannot start an event loop: {0}")]
    EventLoop(io::Error),
}

/// A running edge. It stops when this value is dropped.
pub struct Edge {
    local_address: SocketAddr,
    web_addresses: Vec<SocketAddr>,
    inboxes: Vec<Arc<EdgeInbox>>,
    control: Arc<Control>,
    admission: Arc<Admission>,
    threads: Vec<JoinHandle<io::Result<()>>>,
}

impl Edge {
    /// Opens the listeners, and starts an event loop with its own thread for each of [`EdgeConfig::inboxes`].
    ///
    /// # Errors
    /// [`StartError`] if an address is in use or does not belong to this machine, or if the process has no descriptors
    /// or threads left.
    pub fn start(
        config: EdgeConfig,
        mut kept: KeptSockets,
        core: Arc<dyn CoreLink>,
    ) -> Result<Self, StartError> {
        let event_loops = config.inboxes.len();
        let refused = |address| move |source| StartError::Listen { address, source };
        let (mut endpoints, mut web_addresses, mut own_address) = (Vec::new(), Vec::new(), None);
        if let Some(address) = config.address {
            let listeners = listener::listen(address, event_loops, &mut kept).map_err(refused(address))?;
            own_address = Some(listeners.address);
            endpoints.push(Endpoint { sockets: listeners.sockets, service: Service::Frames });
        }
        for web in &config.web {
            let (address, more) = web
                .listen(event_loops, &config.proxies, &mut kept)
                .map_err(refused(web.address.socket_address()))?;
            web_addresses.push(address);
            endpoints.extend(more);
        }
        let local_address = own_address.or(web_addresses.first().copied()).ok_or(StartError::NoListener)?;
        let control = Arc::new(Control::new(event_loops));
        let admission = Arc::new(Admission::new(config.admission));
        let mut edge = Self {
            local_address,
            web_addresses,
            inboxes: config.inboxes.clone(),
            control: Arc::clone(&control),
            admission: Arc::clone(&admission),
            threads: Vec::new(),
        };
        for number in 0..event_loops {
            let sockets = endpoints.iter_mut().flat_map(|Endpoint { sockets, service }| {
                let share = sockets.len() / (event_loops - number);
                sockets.drain(..share).map(|socket| (socket, service.clone()))
            });
            let (core, control, admission) =
                (Arc::clone(&core), Arc::clone(&control), Arc::clone(&admission));
            let event_loop = EventLoop::new(number, sockets.collect(), &config, core, control, admission)
                .map_err(StartError::EventLoop)?;
            let thread = spawn(number, event_loop, Arc::clone(&config.on_failure));
            edge.threads.push(thread.map_err(StartError::EventLoop)?);
        }
        Ok(edge)
    }

    #[must_use]
    pub fn local_address(&self) -> SocketAddr {
        self.local_address
    }

    /// Returns the addresses at which the listeners of [`EdgeConfig::web`] can be reached, in the same order.
    #[must_use]
    pub fn web_addresses(&self) -> &[SocketAddr] {
        &self.web_addresses
    }

    #[must_use]
    pub fn inboxes(&self) -> &[Arc<EdgeInbox>] {
        &self.inboxes
    }

    /// Replaces the limits on logins of [`EdgeConfig::admission`].
    pub fn set_login_limits(&self, limits: crate::AdmissionLimits) {
        self.admission.set_login_limits(limits);
    }

    /// Closes the listeners, and asks every client to reconnect later. Returns immediately; use
    /// [`Self::wait_until_empty`] to wait until all connections are closed.
    pub fn drain(&self, pace: DrainPace) {
        self.order_drain(Some(DrainOrder { pace, is_final: true }));
    }

    /// Asks every client to reconnect, and closes new connections at once until [`Self::admit_clients`] is called. So
    /// clients move to other edges.
    pub fn give_up_clients(&self, pace: DrainPace) {
        self.order_drain(Some(DrainOrder { pace, is_final: false }));
    }

    /// Ends the effect of [`Self::give_up_clients`], but not that of [`Self::drain`].
    pub fn admit_clients(&self) {
        self.order_drain(None);
    }

    fn order_drain(&self, order: Option<DrainOrder>) {
        self.control.set_drain_order(order);
        self.wake();
    }

    /// Waits until all connections are closed, but not longer than `limit`. Returns `true` if all are closed.
    #[must_use]
    pub fn wait_until_empty(&self, limit: Duration) -> bool {
        self.control.wait_until_empty(limit)
    }

    /// Closes all connections, and waits until the threads of the event loops have ended.
    ///
    /// # Errors
    /// The error of an event loop that had failed before.
    pub fn stop(mut self) -> io::Result<()> {
        self.join()
    }

    /// Wakes all event loops, so that they read the clock. Tests call this after they have changed the time.
    pub fn wake(&self) {
        self.inboxes.iter().for_each(|inbox| inbox.wake());
    }

    #[must_use]
    pub fn statistics(&self) -> Statistics {
        self.control.statistics()
    }

    /// Returns the highest load that an event loop has measured for itself.
    #[must_use]
    pub fn load(&self) -> Load {
        self.control.highest_load()
    }

    /// Returns the number of refused connections and logins for each reason, since the last call.
    #[must_use]
    pub fn take_refusals(&self) -> BTreeMap<RefusalReason, u64> {
        self.control.refusals.take()
    }

    /// Returns the number of refused connections and logins since the start, by the name of their reason.
    #[must_use]
    pub fn refusal_totals(&self) -> BTreeMap<&'static str, u64> {
        self.control.refusals.totals()
    }

    fn join(&mut self) -> io::Result<()> {
        self.control.stop();
        self.wake();
        let results: Vec<_> = self.threads.drain(..).map(JoinHandle::join).collect();
        results.into_iter().try_for_each(|result| {
            result.unwrap_or_else(|_| Err(io::Error::other("an event loop of the edge panicked")))
        })
    }
}

impl Drop for Edge {
    fn drop(&mut self) {
        // An error can be returned only by `stop`.
        let _ = self.join();
    }
}

/// Guard that calls the failure handler if it is dropped while its event loop's thread is panicking.
struct PanicReporter(FailureHandler);

impl Drop for PanicReporter {
    fn drop(&mut self) {
        if std::thread::panicking() {
            (self.0)("an event loop of the edge panicked".to_owned());
        }
    }
}

/// Starts the thread of an event loop.
#[allow(clippy::disallowed_methods, reason = "one thread per event loop")]
fn spawn(
    number: usize,
    event_loop: EventLoop,
    on_failure: FailureHandler,
) -> io::Result<JoinHandle<io::Result<()>>> {
    std::thread::Builder::new().name(format!("edge-{number}")).spawn(move || {
        let reporter = PanicReporter(on_failure);
        let ended = event_loop.run();
        if let Err(error) = &ended {
            (reporter.0)(format!("an event loop of the edge failed: {error}"));
        }
        ended
    })
}

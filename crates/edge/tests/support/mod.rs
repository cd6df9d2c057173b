//! A core that answers in the caller's thread, a clock that tests set, and clients over real TLS.
#![allow(dead_code, unreachable_pub, clippy::unwrap_used, clippy::expect_used, clippy::panic)]

pub mod client;
pub mod core;
pub mod web;

use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use iris_edge::{
    AdmissionLimits, Clock, CoreLink, Edge, EdgeConfig, EdgeInbox, KeptSockets, Now, Statistics, TlsConfig,
    TokenSecret, WebListener, token,
};
use iris_http::proxy::Proxies;
use iris_protocol::server::ServerConfig;
use iris_server_limits::RATE_MAX;
use iris_types::placement::Cells;
use iris_types::{Monotonic, Timestamp, UserId};
use rustls_pki_types::CertificateDer;

pub use self::client::Client;
pub use self::core::FakeCore;

/// Time limit for each wait of a test, much longer than a busy machine needs.
pub const PATIENCE: Duration = Duration::from_secs(60);
pub const START: Timestamp = Timestamp(1_800_000_000_000);

/// A clock that changes only when a test sets it.
#[derive(Debug)]
pub struct HandClock(Mutex<Now>);

impl HandClock {
    pub fn advance(&self, millis: u64) {
        let mut now = self.0.lock().unwrap();
        now.wall = now.wall.plus_millis(millis);
        now.monotonic = now.monotonic.plus_millis(millis);
    }
}

impl Clock for HandClock {
    fn now(&self) -> Now {
        *self.0.lock().unwrap()
    }
}

/// A running edge with a fake core.
pub struct World {
    pub edge: Edge,
    pub core: Arc<FakeCore>,
    pub clock: Arc<HandClock>,
    pub authority: CertificateDer<'static>,
    /// Reasons of event loops that ended by themselves.
    pub failures: Arc<Mutex<Vec<String>>>,
}

/// Settings of an edge that differ between tests.
struct Setup {
    connections_max: usize,
    output_bytes_max: usize,
    event_loops: u16,
    protocol: ServerConfig,
    web: Vec<WebListener>,
    admission: AdmissionLimits,
    proxies: Proxies,
    cells: Cells,
    address: SocketAddr,
    kept: KeptSockets,
}

impl Default for Setup {
    fn default() -> Self {
        Self {
            connections_max: usize::MAX,
            output_bytes_max: iris_server_limits::ALL_OUTPUT_BYTES_MAX,
            event_loops: 1,
            protocol: ServerConfig::default(),
            web: Vec::new(),
            admission: AdmissionLimits {
                connections_per_minute: RATE_MAX,
                logins_per_minute: RATE_MAX,
                failed_logins_per_hour: RATE_MAX,
            },
            proxies: Proxies::default(),
            cells: Cells::SINGLE,
            address: SocketAddr::from(([127, 0, 0, 1], 0)),
            kept: KeptSockets::default(),
        }
    }
}

pub fn secret() -> TokenSecret {
    TokenSecret::new(b"0123456789abcdefghijklmnopqrstuv").unwrap()
}

impl World {
    pub fn new() -> Self {
        Self::with(1, ServerConfig::default())
    }

    pub fn with(event_loops: u16, protocol: ServerConfig) -> Self {
        Self::behind(event_loops, protocol, |core| core)
    }

    /// Starts an edge whose messages pass through `wrap` on their way to the core.
    pub fn behind(
        event_loops: u16,
        protocol: ServerConfig,
        wrap: impl FnOnce(Arc<FakeCore>) -> Arc<dyn CoreLink>,
    ) -> Self {
        Self::bounded(usize::MAX, event_loops, protocol, wrap)
    }

    /// Starts an edge that accepts at most this number of connections.
    pub fn bounded(
        connections_max: usize,
        event_loops: u16,
        protocol: ServerConfig,
        wrap: impl FnOnce(Arc<FakeCore>) -> Arc<dyn CoreLink>,
    ) -> Self {
        Self::start(Setup { connections_max, event_loops, protocol, ..Setup::default() }, wrap)
    }

    /// Starts an edge with the listeners for browsers of [`web::listeners`].
    pub fn web() -> Self {
        Self::web_behind(|core| core)
    }

    pub fn web_behind(wrap: impl FnOnce(Arc<FakeCore>) -> Arc<dyn CoreLink>) -> Self {
        Self::start(Setup { web: web::listeners(), ..Setup::default() }, wrap)
    }

    /// Starts an edge for browsers, with limits on connections and logins.
    pub fn limited(admission: AdmissionLimits) -> Self {
        Self::start(Setup { web: web::listeners(), admission, ..Setup::default() }, |core| core)
    }

    /// Starts an edge with limits, and with proxies that name their clients.
    pub fn behind_proxies(admission: AdmissionLimits, proxies: Proxies) -> Self {
        Self::start(Setup { admission, proxies, ..Setup::default() }, |core| core)
    }

    /// Starts an edge with the default limits, whose listening sockets outlast it.
    pub fn keeping(address: SocketAddr, event_loops: u16, kept: KeptSockets) -> Self {
        let admission = AdmissionLimits::default();
        Self::start(Setup { address, event_loops, kept, admission, ..Setup::default() }, |core| core)
    }

    /// Starts an edge in one of several regions.
    pub fn in_region(cells: Cells) -> Self {
        Self::start(Setup { cells, ..Setup::default() }, |core| core)
    }

    fn start(setup: Setup, wrap: impl FnOnce(Arc<FakeCore>) -> Arc<dyn CoreLink>) -> Self {
        let Setup {
            connections_max,
            output_bytes_max,
            event_loops,
            protocol,
            web,
            admission,
            proxies,
            cells,
            address,
            kept,
        } = setup;
        let (authority, tls) = material();
        let inboxes = EdgeInbox::for_loops(event_loops).unwrap();
        let core = Arc::new(FakeCore::new(inboxes.clone()));
        let now = Now { wall: START, monotonic: Monotonic(1_000) };
        let clock = Arc::new(HandClock(Mutex::new(now)));
        let failures = Arc::<Mutex<Vec<String>>>::default();
        let failed = Arc::clone(&failures);
        let config = EdgeConfig {
            files: None,
            address: Some(address),
            api: Arc::new(|_, _, _| ()),
            web,
            inboxes,
            tls,
            token_check: Arc::new(|bytes, device, now| token::verify(&secret(), true, bytes, device, now)),
            protocol: Arc::new(protocol),
            clock: clock.clone(),
            connections_max,
            handshakes_max: 0,
            output_bytes_max,
            proxies: Arc::new(proxies),
            admission,
            cells,
            tracer: None,
            on_failure: Arc::new(move |reason| failed.lock().unwrap().push(reason)),
        };
        let edge = Edge::start(config, kept, wrap(core.clone())).unwrap();
        Self { edge, core, clock, authority, failures }
    }

    /// Starts an edge in which at most `output_bytes_max` bytes wait for all clients together.
    pub fn with_output_bound(output_bytes_max: usize) -> Self {
        Self::start(Setup { output_bytes_max, ..Setup::default() }, |core| core)
    }

    pub fn address(&self) -> SocketAddr {
        self.edge.local_address()
    }

    pub fn token(&self, user: &str, seconds: u64) -> String {
        let jti = format!("jti-{user}-{seconds}");
        let (user, now) = (UserId::new(user).unwrap(), self.clock.now().wall);
        token::mint(&secret(), &user, None, now, seconds, &jti).unwrap()
    }

    /// Advances the clock and wakes all event loops.
    pub fn advance(&self, millis: u64) {
        self.clock.advance(millis);
        self.edge.wake();
    }

    /// Advances the clock, and waits until the only event loop has taken a whole turn at the new time.
    pub fn advance_and_look(&self, millis: u64) {
        self.clock.advance(millis);
        let turns = self.edge.statistics().turns;
        // The current turn may have read the clock before it was advanced.
        self.wait_for("another turn", |statistics| statistics.turns >= turns + 2);
    }

    /// Waits until the statistics pass the test.
    pub fn wait_for(&self, what: &str, wanted: impl Fn(&Statistics) -> bool) -> Statistics {
        #[allow(clippy::disallowed_methods, reason = "a test waits only so long")]
        let begin = std::time::Instant::now();
        loop {
            let statistics = self.edge.statistics();
            if wanted(&statistics) {
                return statistics;
            }
            assert!(begin.elapsed() < PATIENCE, "still not {what}: {statistics:?}");
            self.edge.wake();
            std::thread::yield_now();
        }
    }
}

/// Returns a certificate for localhost that is its own authority, and the settings with it.
pub fn material() -> (CertificateDer<'static>, TlsConfig) {
    let rcgen::CertifiedKey { cert, signing_key } =
        rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).unwrap();
    let tls = TlsConfig::from_pem(cert.pem().as_bytes(), signing_key.serialize_pem().as_bytes()).unwrap();
    (cert.der().clone(), tls)
}

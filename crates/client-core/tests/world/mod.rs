//! Simulation of devices and a server in one thread. Both run the real protocol code over connections that can break.
//! Databases can lose their last transactions, and the clock advances only when nothing else is left to do.

#![allow(dead_code, clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing)]

mod connections;
mod device;
mod encryption;
pub(crate) mod server;

use std::collections::VecDeque;
use std::sync::Arc;

use bytes::Bytes;
use iris_client_core::{
    ClientCore, ClientEvent, Config, EncryptionConfig, MemoryDatabase, MessageNumber, NewMessage, Now, Output,
};
use iris_protocol::Versions;
use iris_protocol::server::{ServerConfig, ServerConnection};
use iris_types::request::{Answer, RequestId};
use iris_types::{Body, BodyKind, DeviceId, InboxEntry, Monotonic, Refusal, Timestamp, UserId};
use server::{Pushes, Server};

/// 2026-01-01 00:00:00 UTC.
pub(crate) const START: u64 = 1_767_225_600_000;
/// Simulated milliseconds after which a run ends.
const PATIENCE_MS: u64 = 30 * 60_000;

pub(crate) fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

pub(crate) fn text(text: &str) -> Body {
    Body::new(BodyKind::TEXT, Bytes::copy_from_slice(text.as_bytes())).unwrap()
}

pub(crate) fn message(to: &str, body: &str) -> NewMessage {
    NewMessage::new(user(to).into(), text(body))
}

/// Returns the seed of this run: `TEST_SEED` or a constant. Prints it, so that a failure can be repeated.
pub(crate) fn seed() -> u64 {
    let seed = std::env::var("TEST_SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(20_260_101);
    println!("TEST_SEED={seed}");
    seed
}

/// Moment at which an application crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Death {
    /// Before the changes with this number are stored.
    BeforeStore(usize),
    /// After the changes with this number are stored, and before the client core knows that.
    AfterStore(usize),
    /// After the application has processed the event with this number and before it reports that.
    AfterEvent(usize),
}

pub(crate) struct Device {
    pub(crate) user: UserId,
    pub(crate) name: DeviceId,
    pub(crate) core: ClientCore,
    pub(crate) database: MemoryDatabase,
    versions: Versions,
    /// Settings of a device that encrypts. A change takes effect at the next start.
    pub(crate) encryption: Option<EncryptionConfig>,
    /// `true` while the application does not run.
    is_off: bool,
    connect_at: Option<Monotonic>,
    session: Option<Session>,
    /// All events that the application has processed, over all its restarts.
    pub(crate) events: Vec<ClientEvent>,
    pub(crate) notices: Vec<ClientEvent>,
    pub(crate) waits_for_old_clients: bool,
    /// `true` if the device has a timeline. A change takes effect at the next start.
    pub(crate) has_timeline: bool,
    /// Number of attempts for a read. A change takes effect at the next start.
    pub(crate) read_attempts: Option<u32>,
    pub(crate) renews_ids: bool,
    /// `true` if the device sends changes without a look at the floors. A change takes effect at the next start.
    pub(crate) trusts_complete_drafts: bool,
    /// `true` if the device stores its alarms. A change takes effect at the next start.
    pub(crate) keeps_alarms: bool,
    /// `true` if the application gets relations like messages. A change takes effect at the next start.
    pub(crate) delivers_relations: bool,
    pub(crate) invitation: Option<iris_client_core::InvitationSecret>,
    /// `true` if the application reports each event as processed at once.
    pub(crate) reports_events: bool,
    /// `true` if the database does not confirm changes.
    pub(crate) holds_stores: bool,
    /// `true` while the device's requests do not reach the server.
    pub(crate) holds_requests: bool,
    /// Error of the device's wall clock in milliseconds.
    pub(crate) skew_ms: i64,
    pub(crate) dies: Option<Death>,
    pub(crate) deaths: usize,
    stores_seen: usize,
    events_seen: usize,
    pub(crate) connections: usize,
}

struct Session {
    connection: ServerConnection,
    logged_in: bool,
}

pub(crate) struct World {
    pub(crate) server: Server,
    pub(crate) devices: Vec<Device>,
    pub(crate) now: Monotonic,
    config: Arc<ServerConfig>,
    random: fastrand::Rng,
    /// The connection that carries this byte breaks after it. All connections count together.
    pub(crate) cut_after: Option<usize>,
    pub(crate) carried: usize,
    /// One bit of this byte to a device is flipped.
    pub(crate) flip_at: Option<usize>,
    /// Refusals of the next logins.
    pub(crate) refuse_logins: VecDeque<Refusal>,
    pub(crate) nonces: Vec<[u8; 16]>,
    pub(crate) login_times: Vec<Timestamp>,
    /// `true` while no device can connect.
    pub(crate) is_down: bool,
    /// `true` if the devices that are added from now on have a timeline. One that does not encrypt needs a restart.
    pub(crate) has_timelines: bool,
    /// Overload level that the server reports. It refuses nothing because of it.
    pub(crate) level: u8,
    /// Number of requests that the server handles next without sending the answers.
    pub(crate) holds_decisions: usize,
    held: Vec<Decision>,
}

/// A device, the id of its request, the answer, and the entries to push.
type Decision = (usize, RequestId, Option<Answer>, Pushes);

impl World {
    pub(crate) fn new(versions: Versions) -> Self {
        let config = ServerConfig { versions, ..ServerConfig::default() };
        Self {
            server: Server::new(Timestamp(START), 3),
            devices: Vec::new(),
            now: Monotonic(0),
            config: Arc::new(config),
            random: fastrand::Rng::with_seed(seed()),
            cut_after: None,
            carried: 0,
            flip_at: None,
            refuse_logins: VecDeque::new(),
            nonces: Vec::new(),
            login_times: Vec::new(),
            is_down: false,
            has_timelines: false,
            level: 0,
            holds_decisions: 0,
            held: Vec::new(),
        }
    }

    /// Lets new connections reach a server without capabilities, like those of the first releases.
    pub(crate) fn drop_capabilities(&mut self) {
        Arc::make_mut(&mut self.config).capabilities = iris_protocol::Capabilities(0);
    }

    /// Adds a device and returns its index.
    pub(crate) fn add(&mut self, user_name: &str, device: &str) -> usize {
        self.add_with(user_name, device, Versions::ALL)
    }

    pub(crate) fn add_with(&mut self, user_name: &str, device: &str, versions: Versions) -> usize {
        let (user, name) = (user(user_name), DeviceId::new(device).unwrap());
        let database = MemoryDatabase::default();
        let config = Config { versions, ..Config::new(user.clone(), name.clone()) };
        let core = ClientCore::new(config, database.restored(), self.random.u64(..));
        self.devices.push(Device {
            user,
            name,
            core,
            database,
            versions,
            encryption: None,
            is_off: false,
            connect_at: None,
            session: None,
            events: Vec::new(),
            notices: Vec::new(),
            waits_for_old_clients: false,
            has_timeline: self.has_timelines,
            read_attempts: None,
            renews_ids: false,
            keeps_alarms: false,
            delivers_relations: false,
            invitation: None,
            reports_events: true,
            holds_stores: false,
            holds_requests: false,
            trusts_complete_drafts: false,
            skew_ms: 0,
            dies: None,
            deaths: 0,
            stores_seen: 0,
            events_seen: 0,
            connections: 0,
        });
        self.devices.len() - 1
    }

    pub(crate) fn now_of(&self, at: usize) -> Now {
        let wall = self.server.now.0.saturating_add_signed(self.devices[at].skew_ms);
        Now { wall: Timestamp(wall), monotonic: self.now }
    }

    pub(crate) fn send(&mut self, at: usize, message: NewMessage) -> MessageNumber {
        let now = self.now_of(at);
        self.devices[at].core.send(message, now).expect("the outbox has room")
    }

    /// Runs until `done` returns `true` or nothing is left to do.
    pub(crate) fn run_until(&mut self, done: impl Fn(&Self) -> bool) {
        let end = self.now.plus_millis(PATIENCE_MS);
        while !done(self) {
            if !self.step() && !self.advance(end) {
                assert!(done(self), "not done when the run ends");
                return;
            }
        }
    }

    /// Runs for this number of simulated milliseconds.
    pub(crate) fn run_for_ms(&mut self, millis: u64) {
        let end = self.now.plus_millis(millis);
        while self.step() || self.advance(end) {}
    }

    /// Runs until only regular pings are left.
    pub(crate) fn settle(&mut self) {
        let is_settled = |world: &Self| {
            world
                .devices
                .iter()
                .all(|device| device.core.is_idle() && device.core.is_ready() && device.is_quiet())
                && world.devices.iter().all(|device| device.is_synced(&world.server))
        };
        // The answer to a sync that is under way can show a restore, after which the device connects again.
        for _ in 0..2 {
            self.run_until(is_settled);
            self.drain();
        }
    }

    /// Runs until nothing more can happen without a later time.
    pub(crate) fn drain(&mut self) {
        while self.step() {}
    }

    pub(crate) fn pass_ms(&mut self, millis: u64) {
        self.now = self.now.plus_millis(millis);
        self.server.now = self.server.now.plus_millis(millis);
    }

    /// Restarts the application of a device as a crash does.
    pub(crate) fn restart(&mut self, at: usize) {
        let seed = self.random.u64(..);
        let device = &mut self.devices[at];
        device.database.discard_queued();
        device.session = None;
        device.connect_at = None;
        device.is_off = false;
        device.core =
            device.start(seed).with_read_attempts(device.read_attempts).with_renewed_ids(device.renews_ids);
    }

    pub(crate) fn disconnect(&mut self, at: usize) {
        let now = self.now_of(at);
        if self.devices[at].session.take().is_some() {
            self.devices[at].core.disconnected(now);
        }
    }

    /// Replaces the server's data with `copy`, as an operator does who restores a backup.
    pub(crate) fn restore_server(&mut self, copy: Server) {
        let now = std::mem::replace(&mut self.server, copy).now;
        self.server.now = now;
        (0..self.devices.len()).for_each(|at| self.disconnect(at));
    }

    /// Lets the server send a frame to a device.
    pub(crate) fn server_sends(&mut self, at: usize, say: impl FnOnce(&mut ServerConnection)) {
        say(&mut self.devices[at].session.as_mut().expect("connected").connection);
    }

    pub(crate) fn push(&mut self, pushes: &[(UserId, Arc<InboxEntry>)]) {
        for (user, entry) in pushes {
            for device in self.devices.iter_mut().filter(|device| device.user == *user) {
                if let Some(session) = device.session.as_mut().filter(|session| session.logged_in) {
                    session.connection.push(entry);
                }
            }
        }
    }

    /// Runs one step of each device. Returns `true` if there was anything to do.
    pub(crate) fn step(&mut self) -> bool {
        let mut any = false;
        for at in 0..self.devices.len() {
            if self.devices[at].is_off {
                continue;
            }
            any |= self.turn(at);
            any |= self.store(at);
            any |= self.connect(at);
            any |= !self.devices[at].holds_requests && self.upward(at);
            any |= self.downward(at);
        }
        any
    }

    fn turn(&mut self, at: usize) -> bool {
        let now = self.now_of(at);
        let mut outputs = Vec::new();
        self.devices[at].core.turn(now, &mut outputs);
        let any = !outputs.is_empty();
        for output in outputs {
            let device = &mut self.devices[at];
            match output {
                Output::Connect { at } => device.connect_at = Some(at),
                Output::Disconnect => device.session = None,
                Output::Event(event) if is_notice(&event) => device.notices.push(event),
                Output::Store { token, operations } => device.database.queue(token, operations),
                Output::Event(event) => {
                    device.events_seen += 1;
                    device.events.push(event.clone());
                    if device.dies == Some(Death::AfterEvent(device.events_seen)) {
                        self.die(at);
                        return true;
                    }
                    if let Some(mark) = event.mark().filter(|_| device.reports_events) {
                        device.core.handled(mark);
                    }
                }
            }
        }
        any
    }

    fn store(&mut self, at: usize) -> bool {
        let device = &mut self.devices[at];
        if device.holds_stores || !device.database.has_queued() {
            return false;
        }
        device.stores_seen += 1;
        if device.dies == Some(Death::BeforeStore(device.stores_seen)) {
            self.die(at);
            return true;
        }
        let Some((token, repeated)) = device.database.apply_next() else { return false };
        if device.dies == Some(Death::AfterStore(device.stores_seen)) {
            self.die(at);
            return true;
        }
        device.core.stored(token, &repeated);
        true
    }

    fn die(&mut self, at: usize) {
        self.devices[at].dies = None;
        self.devices[at].deaths += 1;
        self.restart(at);
    }

    /// Advances the clock to the next deadline. Returns `false` if there is none before `end`.
    fn advance(&mut self, end: Monotonic) -> bool {
        let due = |device: &Device| [device.core.deadline(), device.connect_at].into_iter().flatten().min();
        let Some(next) = self
            .devices
            .iter()
            .filter(|device| !device.is_off)
            .filter_map(due)
            .min()
            .filter(|next| *next <= end)
        else {
            return false;
        };
        // A client core that ignores its own deadline would stall here.
        assert!(next > self.now, "a deadline without any effect");
        self.pass_ms(next.millis_since(self.now));
        true
    }
}

/// Returns `true` for the events that only some tests look at. They are kept apart, so that the others can compare whole lists.
const fn is_notice(event: &ClientEvent) -> bool {
    use ClientEvent as E;
    matches!(
        event,
        E::CannotRead { .. }
            | E::Reach { .. }
            | E::FirstKeys { .. }
            | E::KeysChanged { .. }
            | E::Strict { .. }
            | E::Lost(_)
            | E::BroughtBack { .. }
            | E::LossEnded { .. }
            | E::Repeated { .. }
            | E::Load { .. }
            | E::Timeline(_)
            | E::Changed { .. }
            | E::FileTicket { .. }
            | E::Hooks { .. }
    )
}

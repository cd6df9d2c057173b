//! The load generator. One thread drives many simulated devices over epoll.
//!
//! Each device is a [`ClientCore`], as in the SDKs, but without a local database: its requests to store data are
//! confirmed immediately. An [`Application`] decides what the devices send, and observes what they receive.

mod application;
mod device;
mod requests;

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::os::fd::OwnedFd;

use anyhow::{Context, Result};
use iris_client_core::{ClientCore, Config, Now, Output, Restored};
use iris_edge::TokenSecret;
use iris_protocol::{ClientFrame, ServerFrame, Versions};
use iris_types::limits::HANDSHAKE_MS_MAX;
use iris_types::{DeviceId, ErrorCode, Monotonic, UserId};
use rustix::event::epoll::{self, CreateFlags, Event, EventData, EventFlags};
use rustix::event::{Timespec, poll};
use rustix::io::Errno;

pub use self::application::Application;
use self::device::Device;
use crate::clock::Stopwatch;
use crate::frames::Frames;
use crate::transport::{Endpoint, Peer, READ_BYTES, Transport};

/// Maximum number of socket events that are handled in one turn.
const EVENTS_PER_TURN: usize = 1_024;
/// If a turn handles at least this number of socket events, the load generator pauses after it. The next turn then
/// handles more events at once, which takes less processor time.
const EVENTS_MANY: usize = 16;
/// Duration of the load generator's pause after a busy turn: 1 ms. It is part of every measured latency.
const REST: Timespec = Timespec { tv_sec: 0, tv_nsec: 1_000_000 };

/// Settings with which the simulated devices connect and log in: the server's address and TLS settings, the secret for
/// signing their tokens, the protocol versions to offer, and the send window.
#[derive(Clone)]
pub struct Access {
    pub endpoint: Endpoint,
    pub secret: TokenSecret,
    pub versions: Versions,
    /// Maximum number of unacknowledged messages of a device.
    pub window: usize,
}

/// The load generator: an event loop that runs many simulated devices on one thread, each with a client core and a TLS
/// connection to the server.
pub struct Generator {
    access: Access,
    /// Addresses of the servers to which the devices connect. A device uses the next address for each new connection.
    /// If the list is empty, all devices use the address in `access`.
    servers: Vec<SocketAddr>,
    epoll: OwnedFd,
    events: Vec<Event>,
    devices: Vec<Device>,
    /// Times at which devices have something to do even without a socket event, each with the index of the device.
    timers: BTreeSet<(Monotonic, usize)>,
    touched: Vec<usize>,
    clock: Stopwatch,
    random: fastrand::Rng,
    buffer: Vec<u8>,
    plain: Vec<u8>,
    /// The frames of `plain` that are meant for the client core.
    for_core: Vec<u8>,
    outputs: Vec<Output>,
    /// Answers for [`Self::take_answers`].
    answers: Vec<(usize, Result<(), ErrorCode>)>,
    /// Number of the first device's connection among those of all processes of the generator.
    first_connection: usize,
}

impl Generator {
    pub fn new(access: Access, clock: Stopwatch, seed: u64) -> Result<Self> {
        Ok(Self {
            access,
            servers: Vec::new(),
            epoll: epoll::create(CreateFlags::CLOEXEC).context("no epoll")?,
            events: Vec::with_capacity(EVENTS_PER_TURN),
            devices: Vec::new(),
            timers: BTreeSet::new(),
            touched: Vec::new(),
            clock,
            random: fastrand::Rng::with_seed(seed),
            buffer: vec![0; READ_BYTES],
            plain: Vec::with_capacity(READ_BYTES),
            for_core: Vec::new(),
            outputs: Vec::new(),
            answers: Vec::new(),
            first_connection: 0,
        })
    }

    /// Adds a device. It does nothing until [`Self::start`] is called. Returns its index: 0, 1, 2, and so on.
    pub fn add(&mut self, user: UserId, name: DeviceId) -> usize {
        self.devices.push(Device::new(user, name));
        self.devices.len() - 1
    }

    /// Starts the client core of device `index`, with `restored` as the contents of its local database. The device
    /// connects to the server in the generator's next turn.
    pub fn start(&mut self, index: usize, restored: Restored) {
        let (window, versions, seed) = (self.access.window, self.access.versions, self.random.u64(..));
        let device = &mut self.devices[index];
        let config = Config { window, versions, ..Config::new(device.user.clone(), device.name.clone()) };
        device.core = Some(ClientCore::new(config, restored, seed).without_journal());
        device.attempts = 0;
        self.touch(index);
    }

    /// Ends the client core of a device without saving anything, as if its process were killed.
    pub fn kill(&mut self, index: usize, app: &mut impl Application) {
        let device = &mut self.devices[index];
        if device.core.take().is_some() && device.transport.take().is_some() {
            app.closed(index);
        }
        device.connect_at = None;
    }

    /// Closes the connection of a device, as if the network had failed. The device connects again in the next turn,
    /// without the usual random pause.
    pub fn cut(&mut self, index: usize, app: &mut impl Application) {
        let now = self.now();
        self.connection_lost(index, app);
        self.run_core(index, app, now);
        self.devices[index].connect_at = Some(now.monotonic);
        self.touch(index);
    }

    /// Tells the generator that the server has restarted and now listens at `endpoint`. Devices that are waiting to
    /// reconnect do so immediately.
    pub fn server_is_back(&mut self, endpoint: Endpoint) {
        self.access.endpoint = endpoint;
        let now = self.now().monotonic;
        let waiting = self.devices.iter_mut().enumerate().filter(|(_, device)| device.connect_at.is_some());
        for (index, device) in waiting {
            device.connect_at = Some(now);
            if !std::mem::replace(&mut device.touched, true) {
                self.touched.push(index);
            }
        }
    }

    /// Spreads the devices' connections over the addresses `servers`, which must all present the same certificate. For
    /// each new connection, a device takes the next address in the list, as the Rust SDK does.
    pub fn spread_over(&mut self, servers: Vec<SocketAddr>) {
        self.servers = servers;
    }

    /// Lets the numbers of the connections, which select their source addresses, begin with `first`.
    pub(crate) fn number_connections_from(&mut self, first: usize) {
        self.first_connection = first;
    }

    pub fn core(&mut self, index: usize) -> Option<&mut ClientCore> {
        self.devices.get_mut(index)?.core.as_mut()
    }

    pub fn cores(&self) -> impl Iterator<Item = &ClientCore> {
        self.devices.iter().filter_map(|device| device.core.as_ref())
    }

    pub fn now(&self) -> Now {
        self.clock.now()
    }

    /// Returns the time on the generator's clock in microseconds.
    pub(crate) fn micros(&self) -> u64 {
        self.clock.micros()
    }

    /// Makes the generator run this device's client core in its next turn, even without a socket event or a due timer.
    pub fn touch(&mut self, index: usize) {
        if !std::mem::replace(&mut self.devices[index].touched, true) {
            self.touched.push(index);
        }
    }

    /// Runs one turn of the event loop: waits for socket events or a timer, and then runs the devices concerned. The
    /// wait ends at the latest when the generator's clock reaches `until_us` microseconds.
    ///
    /// # Errors
    /// epoll fails, or no file descriptor is free.
    pub fn turn(&mut self, until_us: u64, app: &mut impl Application) -> Result<()> {
        let mut events = std::mem::take(&mut self.events);
        self.wait(until_us, &mut events)?;
        for event in &events {
            // Each socket was registered with the index of its device.
            let index = usize::try_from(event.data.u64()).unwrap_or(usize::MAX);
            self.serve_socket(index, event.flags, app);
        }
        self.events = events;
        self.handle_timers();
        let mut touched = std::mem::take(&mut self.touched);
        for index in touched.drain(..) {
            self.serve(index, app)?;
        }
        if self.touched.is_empty() {
            self.touched = touched;
        }
        if self.events.len() >= EVENTS_MANY {
            // If a signal interrupts the pause, it is only shorter.
            let _ = poll(&mut [], Some(&REST));
        }
        Ok(())
    }

    fn wait(&mut self, until_us: u64, events: &mut Vec<Event>) -> Result<()> {
        events.clear();
        let timer_us = self.timers.first().map_or(u64::MAX, |(at, _)| at.0.saturating_mul(1_000));
        let wait_us = until_us.min(timer_us).saturating_sub(self.clock.micros());
        let wait_us = if self.touched.is_empty() { wait_us.min(1_000_000) } else { 0 };
        let timeout = Timespec {
            tv_sec: i64::try_from(wait_us / 1_000_000).unwrap_or(0),
            tv_nsec: i64::try_from(wait_us % 1_000_000 * 1_000).unwrap_or(0),
        };
        match epoll::wait(&self.epoll, rustix::buffer::spare_capacity(events), Some(&timeout)) {
            Ok(_) | Err(Errno::INTR) => Ok(()),
            Err(error) => Err(error).context("epoll failed"),
        }
    }

    fn handle_timers(&mut self) {
        let now = self.now().monotonic;
        while let Some((at, index)) = self.timers.first().copied()
            && at <= now
        {
            self.timers.pop_first();
            self.devices[index].timer = None;
            self.touch(index);
        }
    }

    fn serve_socket(&mut self, index: usize, flags: EventFlags, app: &mut impl Application) {
        self.touch(index);
        // The device may have lost this connection when an earlier event was handled.
        let Some(transport) = &mut self.devices[index].transport else { return };
        let mut result = Ok(Peer::Open);
        self.plain.clear();
        if flags.intersects(EventFlags::IN | EventFlags::HUP | EventFlags::ERR) {
            result = transport.read(&mut self.buffer, &mut self.plain);
        }
        if result.is_ok() && flags.contains(EventFlags::OUT) {
            result = transport.flush().and(result);
        }
        if !self.plain.is_empty() {
            self.received(index, app);
        }
        if !matches!(result, Ok(Peer::Open)) {
            self.connection_lost(index, app);
        }
    }

    /// Processes the decrypted bytes in `self.plain`, which device `index` has received. Passes each complete frame to
    /// `Application::arrived`, and then to the device's client core.
    fn received(&mut self, index: usize, app: &mut impl Application) {
        let now = self.clock.now();
        let device = &mut self.devices[index];
        device.become_secured(&self.access.secret, now);
        self.for_core.clear();
        device.incoming.feed(&self.plain, |opcode, payload| {
            if let Ok(frame) = ServerFrame::decode(opcode, payload) {
                if let Some(answer) = requests::answer_in(&frame) {
                    device.awaits_answer = false;
                    return self.answers.push((index, answer));
                }
                app.arrived(index, &frame);
            }
            Frames::put(opcode, payload, &mut self.for_core);
        });
        if let Some(core) = &mut device.core {
            core.received(&self.for_core, now);
        }
    }

    fn connection_lost(&mut self, index: usize, app: &mut impl Application) {
        let now = self.clock.now();
        let device = &mut self.devices[index];
        if device.transport.take().is_none() {
            return;
        }
        device.give_up_at = None;
        app.closed(index);
        if let Some(core) = &mut device.core {
            core.disconnected(now);
        }
    }

    /// Does all pending work of device `index`: checks the handshake deadline, runs its client core, connects if that
    /// is due, sends its data, and sets its next timer.
    fn serve(&mut self, index: usize, app: &mut impl Application) -> Result<()> {
        let now = self.clock.now();
        let device = &mut self.devices[index];
        device.touched = false;
        device.become_secured(&self.access.secret, now);
        if device.give_up_at.is_some_and(|at| at <= now.monotonic) {
            self.connection_lost(index, app);
        }
        self.run_core(index, app, now);
        self.end_unanswered(index);
        self.connect(index, app)?;
        self.transmit(index, app);
        self.listen(index)?;
        self.set_timer(index);
        Ok(())
    }

    /// Runs the client core of a device until it has no more outputs, and handles them.
    fn run_core(&mut self, index: usize, app: &mut impl Application, now: Now) {
        let mut outputs = std::mem::take(&mut self.outputs);
        let at_us = self.clock.micros();
        let device = &mut self.devices[index];
        while let Some(core) = &mut device.core {
            app.refill(index, core, now);
            core.turn(now, &mut outputs);
            if outputs.is_empty() {
                break;
            }
            for output in outputs.drain(..) {
                match output {
                    Output::Connect { at } => device.connect_at = Some(at),
                    Output::Disconnect => {
                        device.give_up_at = None;
                        disconnect(&mut device.transport, index, app);
                    }
                    Output::Store { token, operations } => {
                        app.store(index, operations);
                        core.stored(token, &[]);
                    }
                    Output::Event(event) => {
                        app.event(index, &event, at_us);
                        if let Some(mark) = event.mark() {
                            core.handled(mark);
                        }
                    }
                }
            }
        }
        self.outputs = outputs;
    }

    fn connect(&mut self, index: usize, app: &mut impl Application) -> Result<()> {
        let now = self.clock.now();
        let device = &mut self.devices[index];
        if device.connect_at.is_none_or(|at| at > now.monotonic) || device.core.is_none() {
            return Ok(());
        }
        device.connect_at = None;
        disconnect(&mut device.transport, index, app);
        if let Some(place) = (index + device.attempts).checked_rem(self.servers.len()) {
            self.access.endpoint.address = self.servers[place];
        }
        device.attempts += 1;
        match Transport::open(&self.access.endpoint, self.first_connection + index) {
            Ok(transport) => {
                let flags = EventFlags::IN | EventFlags::OUT;
                epoll::add(&self.epoll, transport.descriptor(), EventData::new_u64(index as u64), flags)
                    .context("epoll takes no more descriptors")?;
                device.transport = Some(transport);
                device.secured = false;
                device.listens_for_room = true;
                device.give_up_at = Some(now.monotonic.plus_millis(2 * HANDSHAKE_MS_MAX));
                (device.incoming, device.outgoing) = (Frames::default(), Frames::default());
            }
            Err(error) if error.kind() == std::io::ErrorKind::ConnectionRefused => {
                if let Some(core) = &mut device.core {
                    core.disconnected(now);
                }
                self.touch(index);
            }
            Err(error) => return Err(error).context("cannot open a connection (descriptors? `ulimit -n`)"),
        }
        Ok(())
    }

    fn transmit(&mut self, index: usize, app: &mut impl Application) {
        let device = &mut self.devices[index];
        // A killed device has no client core, and a waiting one has no connection.
        let (Some(core), Some(transport)) = (&mut device.core, &mut device.transport) else { return };
        if !device.secured || transport.is_behind() {
            return;
        }
        self.plain.clear();
        if !core.transmit(&mut self.plain) {
            return;
        }
        see_sent(&mut device.outgoing, &self.plain, index, app);
        if transport.write(&self.plain).is_err() {
            self.connection_lost(index, app);
            self.touch(index);
        }
    }

    /// Makes epoll report when the device's socket can be written to, but only while data for the server is waiting.
    fn listen(&mut self, index: usize) -> Result<()> {
        let device = &mut self.devices[index];
        // Without a connection there is nothing to change. The next connection is registered when it is opened.
        let Some(transport) = &device.transport else { return Ok(()) };
        let wants_room = transport.is_behind();
        if wants_room != device.listens_for_room {
            device.listens_for_room = wants_room;
            let flags = if wants_room { EventFlags::IN | EventFlags::OUT } else { EventFlags::IN };
            epoll::modify(&self.epoll, transport.descriptor(), EventData::new_u64(index as u64), flags)
                .context("epoll does not take a change")?;
        }
        Ok(())
    }

    /// Sets the timer of device `index` to its next deadline: that of its client core, its next connection attempt, or
    /// its TLS handshake. A timer that is already set to an earlier time is kept, because running a device too early
    /// costs less than changing its timer each time.
    fn set_timer(&mut self, index: usize) {
        let now = self.now().monotonic;
        let device = &mut self.devices[index];
        let core = device.core.as_ref().and_then(ClientCore::deadline);
        let give_up = device.give_up_at.filter(|_| device.transport.is_some());
        let Some(at) = [core, device.connect_at, give_up].into_iter().flatten().min() else {
            return; // Only events of the socket concern the device.
        };
        // If the time is already over, the device is served again after a millisecond.
        let at = at.max(now.plus_millis(1));
        if device.timer.is_none_or(|planned| planned > at) {
            if let Some(planned) = device.timer.replace(at) {
                self.timers.remove(&(planned, index));
            }
            self.timers.insert((at, index));
        }
    }
}

fn disconnect(transport: &mut Option<Transport>, index: usize, app: &mut impl Application) {
    if let Some(transport) = transport.take() {
        transport.close();
        app.closed(index);
    }
}

fn see_sent<A: Application>(frames: &mut Frames, plain: &[u8], index: usize, app: &mut A) {
    if A::SEES_SENT_FRAMES {
        frames.feed(plain, |opcode, payload| {
            if let Ok(frame) = ClientFrame::decode(opcode, payload) {
                app.sent(index, &frame);
            }
        });
    }
}

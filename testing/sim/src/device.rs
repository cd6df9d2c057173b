//! A simulated device: the client core, its local database, and an application that uses them.

mod events;
mod ids;
mod other_requests;
mod revocation;
mod wire;

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use bytes::Bytes;
use iris_checkers::{Device, Fact, HistoryFact, LoginFact, Message, Observation, SendFact};
use iris_client_core::{
    ClientCore, Config, HistoryQuery, MemoryDatabase, MessageNumber, NewMessage, Now, Output, QueryNumber,
    StoreOperation,
};
use iris_protocol::Versions;
use iris_types::request::HistoryFrom;
use iris_types::{Body, BodyKind, DeviceId, MessageId, Seq, Target, UserId};

use self::revocation::RevocationState;
use crate::canary::CANARY;
use crate::inventory::Inventory;
use crate::network::LinkId;
use crate::recorder::hash_of;
use crate::world::{Event, World};

/// Maximum number of turns in a row that have outputs.
const TURNS_MAX: u32 = 1_000;

/// A simulated device. Its database and its recording continue when the application is restarted.
pub(crate) struct DeviceProcess {
    pub(crate) user: UserId,
    pub(crate) name: DeviceId,
    pub(crate) device: Device,
    pub(crate) incarnation: u32,
    pub(crate) core: Option<ClientCore>,
    pub(crate) database: MemoryDatabase,
    pub(crate) link: Option<LinkId>,
    pub(crate) skew_ms: i64,
    pub(crate) versions: Versions,
    pub(crate) synced: bool,
    /// Work of a new device that reads all data at the end. `None` for all other devices.
    pub(crate) inventory: Option<Inventory>,
    pub(crate) counters: SendCounters,
    pub(crate) revocation: RevocationState,
    /// `true` if the application is closed and does not restart by itself.
    pub(crate) is_asleep: bool,
    /// For each conversation, the last message that the application has shown.
    pub(crate) known: BTreeMap<Target, Seq>,
    attempt: u64,
    tick_at: Option<u64>,
    stored_at: u64,
    /// Messages by the numbers that the client core has given them. They remain when the application is restarted.
    sends: BTreeMap<MessageNumber, Message>,
    readings: BTreeMap<QueryNumber, Reading>,
}

/// Number of messages that the device has sent, and their outcomes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct SendCounters {
    pub(crate) attempted: u64,
    pub(crate) acked: u64,
    pub(crate) refused: u64,
}

/// A reading of a conversation's history that is under way.
#[derive(Clone, Debug)]
pub(crate) struct Reading {
    pub(crate) number: u32,
    /// Place in the conversation at which the reading begins.
    pub(crate) from: HistoryFrom,
}

impl DeviceProcess {
    pub(crate) fn new(
        user: UserId,
        name: DeviceId,
        device: Device,
        skew_ms: i64,
        versions: Versions,
    ) -> Self {
        Self {
            user,
            name,
            device,
            incarnation: 0,
            core: None,
            database: MemoryDatabase::default(),
            link: None,
            skew_ms,
            versions,
            synced: false,
            inventory: None,
            counters: SendCounters::default(),
            revocation: RevocationState::default(),
            is_asleep: false,
            known: BTreeMap::new(),
            attempt: 0,
            tick_at: None,
            stored_at: 0,
            sends: BTreeMap::new(),
            readings: BTreeMap::new(),
        }
    }

    /// Describes the state of the device, for the report about a failed seed.
    pub(crate) fn state(&self) -> String {
        let name = format!("{}/{}", self.user, self.name);
        match &self.core {
            None => format!("{name} is down"),
            Some(core) => format!(
                "{name} ready {} synced {} idle {} outbox {} stored {}",
                core.is_ready(),
                self.synced,
                core.is_idle(),
                core.unsettled(),
                !self.database.has_queued()
            ),
        }
    }

    /// Returns `true` if the device was revoked and does not try to connect any more.
    pub(crate) fn is_retired(&self) -> bool {
        self.revocation.is_revoked && self.core.is_none()
    }

    /// Returns `true` if the device has nothing to send, store or request, and its application has the complete inbox.
    /// Devices that are revoked or closed count as well.
    pub(crate) fn is_idle(&self) -> bool {
        if self.is_retired() || self.is_asleep {
            return true;
        }
        let core_rests =
            self.core.as_ref().is_some_and(|core| core.is_ready() && core.is_idle() && core.unsettled() == 0);
        core_rests && self.synced && !self.database.has_queued()
    }
}

impl World {
    pub(crate) fn start_device(&mut self, index: usize) {
        let seed = self.random.u64(..);
        let window = self.options.window;
        let process = &mut self.devices[index];
        let is_gone = process.revocation.is_revoked && !self.is_traffic || self.encryption.is_off(index);
        if process.core.is_some() || is_gone {
            return;
        }
        let config = Config {
            versions: process.versions,
            window,
            ..Config::new(process.user.clone(), process.name.clone())
        };
        let restored = process.database.restored();
        process.core = Some(if self.encryption.is_on {
            self.encryption.client(index, config, restored, seed)
        } else {
            ClientCore::new(config, restored, seed)
        });
        self.device_turn(index);
    }

    /// Ends the application like `kill -9`, and starts it again after `back_in_ms` milliseconds.
    pub(crate) fn crash_device(&mut self, index: usize, back_in_ms: u64) {
        let process = &mut self.devices[index];
        if process.core.take().is_none() {
            return;
        }
        process.database.apply_reports();
        process.database.discard_queued();
        process.incarnation += 1;
        process.synced = false;
        process.tick_at = None;
        process.readings.clear();
        process.revocation.crash();
        let (device, cursor) = (process.device, process.database.cursor());
        let incarnation = process.incarnation;
        self.recorder.note(|| format!("device {} crashes", device.0));
        self.recorder.fact(device, incarnation, Fact::Stored { up_to: cursor.0 });
        self.close_device_end(index);
        self.schedule(self.now + back_in_ms, Event::DeviceStart { device: index });
    }

    pub(crate) fn connect_device(&mut self, index: usize, incarnation: u32, attempt: u64) {
        let process = &self.devices[index];
        if process.incarnation != incarnation || process.attempt != attempt || process.core.is_none() {
            return;
        }
        self.close_device_end(index);
        let delay = self.latency();
        if !self.server.accepts() {
            self.schedule(self.now + delay, Event::ConnectFailed { device: index, incarnation, attempt });
            return;
        }
        let (life, issued_at) = (self.server.life, self.wall(0).0);
        let link = self.network.open(index, life, issued_at);
        if let Some(process) = self.devices.get_mut(index) {
            process.link = Some(link);
        }
        self.accept(link);
        self.schedule(self.now + delay, Event::LinkUp { link });
    }

    pub(crate) fn connect_failed(&mut self, index: usize, incarnation: u32, attempt: u64) {
        let now = self.device_now(index);
        let process = &mut self.devices[index];
        if process.incarnation == incarnation
            && process.attempt == attempt
            && let Some(core) = &mut process.core
        {
            core.disconnected(now);
            self.device_turn(index);
        }
    }

    pub(crate) fn link_up(&mut self, link: LinkId) {
        // The device has already closed the connection.
        let Some(open) = self.network.links.get(&link).filter(|open| open.device_open) else { return };
        let (index, issued_at) = (open.device, open.issued_at);
        let now = self.device_now(index);
        let process = &mut self.devices[index];
        let token = format!("{} {issued_at}", process.user);
        if let Some(core) = &mut process.core {
            core.connected(Bytes::from(token), now);
            self.device_turn(index);
        }
    }

    pub(crate) fn device_tick(&mut self, index: usize) {
        let now = self.now;
        if let Some(process) = self.devices.get_mut(index)
            && process.tick_at == Some(now)
        {
            process.tick_at = None;
            self.device_turn(index);
        }
    }

    pub(crate) fn device_stored(&mut self, index: usize, incarnation: u32) {
        if self.devices[index].incarnation != incarnation || self.crashes_at_store(index) {
            return;
        }
        let process = &mut self.devices[index];
        let before = process.database.cursor();
        let Some((token, repeated)) = process.database.apply_next() else {
            return self.defect(|| format!("device {index} has stored something that it never wrote"));
        };
        let (device, cursor) = (process.device, process.database.cursor());
        if let Some(core) = &mut process.core {
            core.stored(token, &repeated);
        }
        if cursor != before {
            self.recorder.fact(device, incarnation, Fact::Stored { up_to: cursor.0 });
        }
        self.device_turn(index);
    }

    pub(crate) fn device_sees_end(&mut self, link: LinkId) {
        // The device has already closed the connection.
        let Some(open) = self.network.links.get(&link).filter(|open| open.device_open) else { return };
        let index = open.device;
        self.close_device_end(index);
        let now = self.device_now(index);
        if let Some(core) = self.devices.get_mut(index).and_then(|process| process.core.as_mut()) {
            core.disconnected(now);
            self.device_turn(index);
        }
    }

    /// Lets the application do something random, such as sending messages.
    pub(crate) fn act(&mut self, index: usize) {
        if !self.is_traffic {
            return;
        }
        let pace = self.options.pace_ms;
        let next = self.now + self.random.u64(1..=2 * pace);
        self.schedule(next, Event::Act { device: index });
        if self.encryption.is_on {
            return self.act_encrypted(index);
        }
        if self.random.u8(..100) < self.options.social_per_cent {
            self.act_beyond_messages(index);
            return self.device_turn(index);
        }
        match self.random.u8(..12) {
            0 => self.ask_history(index),
            1 => self.ask_conversations(index),
            _ => {
                for _ in 0..self.random.u64(1..=self.options.burst_max) {
                    self.send_something(index);
                }
            }
        }
        self.device_turn(index);
    }

    pub(crate) fn send(&mut self, index: usize, to: Target, body: Body, id: Option<MessageId>) {
        let (now, durability) = (self.device_now(index), self.some_durability(index));
        let process = &mut self.devices[index];
        // The application is not running.
        let Some(core) = &mut process.core else { return };
        let message = NewMessage { to: to.clone(), body: body.clone(), id, reference: None, durability };
        // The outbox is full.
        let Ok(number) = core.send(message, now) else { return };
        if let Some(inventory) = &mut process.inventory {
            inventory.repeats(number, id, &body);
            return;
        }
        process.counters.attempted += 1;
        let message = self.recorder.recording.unnamed_message();
        if let Some(id) = id {
            self.recorder.recording.name_message(message, &process.user, id);
        }
        process.sends.insert(number, message);
        self.sent.insert(message, (to.clone(), body.clone()));
        let (device, incarnation) = (process.device, process.incarnation);
        let to = self.recorder.recording.target(&to);
        let fact = SendFact::Invoke { message, to, body: hash_of(&body) };
        self.recorder.fact(device, incarnation, Fact::Send(fact));
        if body.attributes().quiet {
            self.recorder.observe(Observation::QuietMessage { message });
        }
    }

    pub(crate) fn read(&mut self, index: usize, with: &Target, from: HistoryFrom, limit: u64) {
        let reading_number = u32::try_from(self.recorder.recording.records.len()).unwrap_or(u32::MAX);
        let process = &mut self.devices[index];
        // The application is not running, or `limit` is 0.
        let (Some(core), Some(limit)) = (&mut process.core, NonZeroU64::new(limit)) else { return };
        // The client core refuses a query if too many are waiting.
        let Ok(query) = core.history(HistoryQuery { with: with.clone(), from, limit }) else { return };
        let reading = Reading { number: reading_number, from };
        process.readings.insert(query, reading);
        let (device, incarnation) = (process.device, process.incarnation);
        let with = self.recorder.recording.target(with);
        let fact = HistoryFact::Invoke { reading: reading_number, with };
        self.recorder.fact(device, incarnation, Fact::History(fact));
    }

    pub(crate) fn ask_conversations(&mut self, index: usize) {
        if let Some(core) = self.devices.get_mut(index).and_then(|process| process.core.as_mut()) {
            // The client core refuses a query if too many are waiting.
            let _ = core.conversations();
        }
    }

    /// Lets the client core react to its inputs, and executes its outputs.
    pub(crate) fn device_turn(&mut self, index: usize) {
        let now = self.device_now(index);
        let mut outputs = Vec::new();
        for round in 0.. {
            if round == TURNS_MAX {
                return self
                    .defect(|| format!("device {index} has outputs in every turn, without any input"));
            }
            // The application is not running. The last output may have stopped it.
            let Some(core) = self.devices.get_mut(index).and_then(|process| process.core.as_mut()) else {
                return;
            };
            core.turn(now, &mut outputs);
            if outputs.is_empty() {
                break;
            }
            for output in outputs.drain(..) {
                // An earlier output may have stopped the application.
                if self.devices[index].core.is_some() {
                    self.device_output(index, output);
                }
            }
        }
        self.transmit(index);
        self.schedule_device_tick(index);
    }

    /// Closes the device's end of its connection. Bytes that the device has already sent still arrive.
    pub(crate) fn close_device_end(&mut self, index: usize) {
        let process = &mut self.devices[index];
        // The device has no connection.
        let Some(id) = process.link.take() else { return };
        process.synced = false;
        let (device, incarnation) = (process.device, process.incarnation);
        let delay = self.random.u64(0..=2 * self.options.latency_ms_max);
        let late = if self.random.u8(..8) == 0 { self.random.u64(..3_000) } else { 0 };
        let Some(link) = self.network.links.get_mut(&id).filter(|link| link.device_open) else {
            return self.defect(|| format!("the open connection of device {index} is gone"));
        };
        link.device_open = false;
        self.recorder.fact(device, incarnation, Fact::Login(LoginFact::Closed));
        if link.server_open {
            let at = link.to_server(self.now, delay) + if link.cut { late } else { 0 };
            self.schedule(at, Event::ServerSees { link: id });
        }
        self.network.remove_closed(id);
    }

    pub(crate) fn device_now(&self, index: usize) -> Now {
        let skew_ms = self.devices.get(index).map_or(0, |process| process.skew_ms);
        Now { wall: self.wall(skew_ms), monotonic: self.monotonic() }
    }

    fn device_output(&mut self, index: usize, output: Output) {
        let disk_ms = self.options.disk_ms_max.min(20);
        let delay = self.random.u64(0..=disk_ms);
        if let (Output::Store { operations, .. }, true) = (&output, self.encryption.is_on) {
            self.observe_store(index, operations);
        }
        let process = &mut self.devices[index];
        let incarnation = process.incarnation;
        match output {
            Output::Connect { at } => {
                process.attempt += 1;
                let attempt = process.attempt;
                self.schedule(at.0, Event::DeviceConnect { device: index, incarnation, attempt });
            }
            Output::Disconnect => self.close_device_end(index),
            Output::Store { token, operations } => {
                process.stored_at = process.stored_at.max(self.now + delay);
                let at = process.stored_at;
                for operation in &operations {
                    if let StoreOperation::PutUnsent(unsent) = operation
                        && let (Some(id), Some(message)) = (unsent.id, process.sends.get(&unsent.number))
                    {
                        self.recorder.recording.name_message(*message, &process.user, id);
                    }
                }
                process.database.queue(token, operations);
                self.schedule(at, Event::DeviceStored { device: index, incarnation });
            }
            Output::Event(event) => {
                self.encryption.note_reach(index, &event);
                self.encryption.note_page(index, &event);
                self.encryption.check_content_notice(index, &event);
                self.note_key_changes(index, &event);
                if self.encryption.is_on {
                    self.encrypted_event(index, event)
                } else {
                    self.device_event(index, event)
                }
            }
        }
    }

    fn ask_history(&mut self, index: usize) {
        let with = self.some_target(index);
        let limit = if self.random.bool() { 1_000_000 } else { self.random.u64(1..=5) };
        let from = if self.random.bool() { HistoryFrom::Latest } else { HistoryFrom::After(Seq(0)) };
        self.read(index, &with, from, limit);
    }

    fn send_something(&mut self, index: usize) {
        let to = self.some_target(index);
        let length = self.random.usize(1..=self.options.body_bytes_max);
        // The number makes each text different. The simulator searches the disk for the word at the start of the text.
        let number = self.recorder.recording.messages();
        let text = format!("{CANARY}{number} {}", "x".repeat(length));
        let Ok(body) = Body::new(BodyKind::TEXT, Bytes::from(text)) else {
            return self.defect(|| "a short text is refused".to_owned());
        };
        let body = if self.options.removals { self.with_some_attributes(index, &to, body) } else { body };
        let id = (self.random.u8(..16) == 0).then(|| self.own_id(index));
        let shares_id = self.options.shares_ids && number.is_multiple_of(3);
        let id = if shares_id { id.or_else(|| self.id_of_another(index, &to)) } else { id };
        self.send(index, to, body, id);
    }

    fn some_target(&mut self, index: usize) -> Target {
        if self.options.social_per_cent > 0
            && self.random.bool()
            && let Some(group) = self.some_group(index)
        {
            return Target::Group(group);
        }
        self.some_peer(index)
    }

    fn some_peer(&mut self, index: usize) -> Target {
        let peers = usize::from(self.options.users);
        // Sometimes users write to themselves.
        let mut peer = self.random.usize(..peers);
        let own = self.devices.get(index).map_or_else(|| user_name(0), |process| process.user.clone());
        if user_name(peer) == own && self.random.u8(..4) > 0 {
            peer = (peer + 1) % peers;
        }
        Target::User(user_name(peer))
    }
}

/// Numbers in the names of the users. They are chosen so that the users are spread over both workers if there are
/// several vnodes.
const PERSONS: [u16; 6] = [0, 17, 6, 5, 2, 9];

pub(crate) fn user_name(index: usize) -> UserId {
    let person = PERSONS.get(index).copied().unwrap_or_default();
    // The name has only allowed characters.
    UserId::new(&format!("person-{person}")).unwrap_or_else(|_| unreachable!("a valid name"))
}

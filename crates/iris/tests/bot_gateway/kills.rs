//! Kills gateway, server and receiver at random, while alice writes to the bot and a back-end writes to bob.
//!
//! Each of alice's messages has to reach the receiver, in order. Each request, however often it is repeated, has to give bob one
//! message.

use std::io::PipeWriter;
use std::process::{Child, Command};
use std::sync::{Condvar, Mutex, mpsc};
use std::time::{Duration, Instant};

use iris_testkit::port::ReservedPort;
use serde_json::{Value, json};

use super::gateway::{exchange_on, server_in};
use super::webhooks::start_with_webhook;
use crate::support::{PATIENCE, lines_of};

/// Time without progress after which the test fails. A client that has lost its server often may wait a minute.
const SILENCE: Duration = Duration::from_secs(120);
/// Number of alice's messages that are on their way at most.
const AHEAD: usize = 40;
const CALLERS: usize = 3;

/// The process of `receiver.py`, and the events that it has printed.
struct Receiver {
    port: u16,
    /// The pipe that all its processes share. An event fits one atomic write, so a kill leaves no part of a line.
    output: PipeWriter,
    child: Child,
    lines: mpsc::Receiver<String>,
    /// The id of the event with each of alice's numbers so far.
    ids: Vec<Value>,
    repeats: usize,
}

impl Receiver {
    fn start(port: u16) -> Self {
        let (reader, output) = std::io::pipe().unwrap();
        let child = Self::spawn(&output, port);
        Self { port, output, child, lines: lines_of(reader), ids: Vec::new(), repeats: 0 }
    }

    fn spawn(output: &PipeWriter, port: u16) -> Child {
        let mut python = Command::new("python3");
        python.args(["-c", include_str!("receiver.py"), &port.to_string()]);
        python.stdout(output.try_clone().unwrap()).spawn().unwrap()
    }

    fn restart(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
        self.child = Self::spawn(&self.output, self.port);
    }

    /// Waits for a new event, and checks all that have arrived. Returns `false` after [`SILENCE`].
    fn advance(&mut self) -> bool {
        let known = self.ids.len();
        let deadline = Instant::now() + SILENCE;
        while self.ids.len() == known {
            match self.lines.recv_timeout(deadline.saturating_duration_since(Instant::now())) {
                Ok(line) => self.check(&line),
                Err(_) => return false,
            }
        }
        while let Ok(line) = self.lines.try_recv() {
            self.check(&line);
        }
        true
    }

    /// Checks that an event is the next one, or repeats the last one under the same id.
    fn check(&mut self, line: &str) {
        let event: Value = serde_json::from_str(line).unwrap();
        let number: usize =
            event["data"]["text"].as_str().unwrap_or_else(|| panic!("{event}")).parse().unwrap();
        if number + 1 == self.ids.len() {
            assert_eq!(event["id"], self.ids[number]);
            self.repeats += 1;
        } else {
            assert_eq!(number, self.ids.len(), "lost or out of order");
            self.ids.push(event["id"].clone());
        }
    }
}

impl Drop for Receiver {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The back-end, whose callers write to bob.
struct BackEnd {
    address: Mutex<String>,
    token: String,
    /// Number of messages that each caller may have sent by now. `None` ends the callers.
    allowed: Mutex<Option<usize>>,
    allowed_changed: Condvar,
}

/// Ends the callers, also when the test fails.
struct EndOnDrop<'a>(&'a BackEnd);

impl Drop for EndOnDrop<'_> {
    fn drop(&mut self) {
        self.0.allow(None);
    }
}

impl BackEnd {
    fn allow(&self, count: Option<usize>) {
        *self.allowed.lock().unwrap() = count;
        self.allowed_changed.notify_all();
    }

    /// Waits until a caller that has sent this number of messages may send another. Returns `false` at the end.
    fn may_go_on(&self, sent: usize) -> bool {
        let allowed = self.allowed.lock().unwrap();
        let has_to_wait = |allowed: &mut Option<usize>| allowed.is_some_and(|count| sent >= count);
        self.allowed_changed.wait_while(allowed, has_to_wait).unwrap().is_some()
    }

    /// Sends messages until the end, each until it has had the same 201 twice. Returns their number, and that of failed attempts.
    fn call(&self, caller: usize) -> (usize, usize) {
        let mut failures = 0;
        let mut sent = 0;
        while self.may_go_on(sent) {
            let text = format!("{caller} {sent}");
            assert_eq!(self.send(&text, &mut failures), self.send(&text, &mut failures));
            sent += 1;
        }
        (sent, failures)
    }

    fn send(&self, text: &str, failures: &mut usize) -> Value {
        let headers =
            format!("Host: localhost\r\nAuthorization: Bearer {}\r\nIdempotency-Key: {text}\r\n", self.token);
        let body = json!({"to": "bob", "text": text}).to_string();
        let deadline = Instant::now() + SILENCE;
        loop {
            let reply = self
                .connect()
                .and_then(|stream| exchange_on(stream, "POST /api/v2/messages", &headers, &body));
            match reply {
                Ok(reply) if reply.status == 201 => return reply.json(),
                Ok(reply) => assert_eq!(reply.status, 202, "{reply:?}"),
                Err(_) => *failures += 1,
            }
            assert!(Instant::now() < deadline, "{text} is not sent");
        }
    }

    /// Connects while no restart is under way, because the port of a killed gateway may go to another test.
    fn connect(&self) -> std::io::Result<std::net::TcpStream> {
        let address = self.address.lock().unwrap();
        std::net::TcpStream::connect(address.as_str())
    }
}

/// Runs `events` messages of alice, or more until each victim has been killed.
/// After about every `interval` of them, the next one of three shuffled victims is killed.
fn survive_kills(events: usize, interval: usize, seed: u64) {
    let mut random = fastrand::Rng::with_seed(seed);
    let folder = tempfile::tempdir().unwrap();
    let mut server = server_in(folder.path());
    let reserved = ReservedPort::any();
    let port = reserved.address.port();
    let mut receiver = Receiver::start(port);
    let mut gateway = start_with_webhook(&server, port, "");
    server.introduce("bob", "b");
    let mut alice = server.chat("alice", "a");
    let back_end = BackEnd {
        address: Mutex::new(gateway.address.clone()),
        token: gateway.token.clone(),
        allowed: Mutex::new(Some(0)),
        allowed_changed: Condvar::new(),
    };
    let mut kills = [0; 3];
    let calls = std::thread::scope(|scope| {
        let end = EndOnDrop(&back_end);
        let back_end = &back_end;
        let callers: Vec<_> = (0..CALLERS).map(|caller| scope.spawn(move || back_end.call(caller))).collect();
        let mut victims = Vec::new();
        let mut written = 0;
        let mut kill_at = random.usize(interval / 2..interval * 3 / 2);
        while receiver.ids.len() < events.max(written) || kills.contains(&0) {
            let arrived = receiver.ids.len();
            let goal = if kills.contains(&0) { usize::MAX } else { events };
            while written < goal.min(arrived + AHEAD) {
                alice.send("robot", &written.to_string());
                written += 1;
            }
            // The callers begin just before each kill, so that it meets requests at all their stages.
            if arrived + AHEAD / 8 >= kill_at {
                back_end.allow(Some(3 * (kills.iter().sum::<usize>() + 1)));
            }
            if arrived >= kill_at && arrived < goal {
                if victims.is_empty() {
                    victims.extend(0..kills.len());
                    random.shuffle(&mut victims);
                }
                let victim = victims.pop().unwrap();
                match victim {
                    0 => {
                        let mut address = back_end.address.lock().unwrap();
                        gateway.kill();
                        gateway.launch();
                        address.clone_from(&gateway.address);
                    }
                    1 => {
                        server.kill();
                        server.restart();
                    }
                    _ => receiver.restart(),
                }
                kills[victim] += 1;
                kill_at = arrived + random.usize(interval / 2..interval * 3 / 2);
            }
            assert!(receiver.advance(), "seed {seed}: stuck at {arrived}\n{}", gateway.log());
        }
        drop(end);
        callers.into_iter().map(|caller| caller.join().unwrap()).collect::<Vec<_>>()
    });
    println!("kills of gateway, server and receiver: {kills:?}; repeated events: {}", receiver.repeats);
    println!("messages and failed attempts of each caller: {calls:?}");
    assert!(kills.iter().all(|count| *count > 0) && calls.iter().all(|(sent, _)| *sent > 0));
    assert!(receiver.repeats <= kills[0] + kills[2], "an event was repeated without a cause");

    back_end.send("last", &mut 0);
    let mut bob = server.chat("bob", "b");
    bob.patience = 4 * PATIENCE;
    bob.wait_for_text("last");
    let texts = bob.texts();
    for (caller, (sent, _)) in calls.into_iter().enumerate() {
        let received: Vec<&String> =
            texts.iter().filter(|text| text.starts_with(&format!("{caller} "))).collect();
        let expected: Vec<String> = (0..sent).map(|number| format!("{caller} {number}")).collect();
        assert_eq!(received, Vec::from_iter(&expected));
    }
}

#[test]
fn events_arrive_in_order_and_requests_send_once_across_kills() {
    survive_kills(40, 10, 1);
}

mod long {
    #[test]
    fn ten_thousand_events_arrive_in_order_and_requests_send_once_across_kills() {
        super::survive_kills(10_000, 150, 2);
    }
}

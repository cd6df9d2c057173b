//! Kills gateway, server and receiver at random, while alice writes to the bot and a back-end writes to bob.
//!
//! Each of alice's messages has to reach the receiver, in order. Each request, however often it is repeated, has to give bob one
//! message.

use std::fs::File;
use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::gateway::{exchange_on, server_in};
use super::webhooks::start_with_webhook;
use crate::support::{PATIENCE, reserve};

/// Time without progress after which the test fails. A client that has lost its server often may wait a minute.
const SILENCE: Duration = Duration::from_secs(120);
/// Number of alice's messages that are on their way at most.
const AHEAD: usize = 40;
const CALLERS: usize = 3;

/// The process of `receiver.py`, and the events that it has written to a file.
struct Receiver {
    port: u16,
    file: PathBuf,
    child: Child,
    reader: BufReader<File>,
    line: String,
    /// The id of the event with each of alice's numbers so far.
    ids: Vec<Value>,
    repeats: usize,
}

impl Receiver {
    fn start(folder: &Path, port: u16) -> Self {
        let file = folder.join("events");
        let child = Self::spawn(&file, port);
        let reader = BufReader::new(File::open(&file).unwrap());
        Self { port, file, child, reader, line: String::new(), ids: Vec::new(), repeats: 0 }
    }

    fn spawn(file: &Path, port: u16) -> Child {
        let output = File::options().create(true).append(true).open(file).unwrap();
        let mut python = Command::new("python3");
        python.args(["-c", include_str!("receiver.py"), &port.to_string()]).stdout(output).spawn().unwrap()
    }

    fn restart(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
        self.child = Self::spawn(&self.file, self.port);
    }

    /// Checks the new events. Each is the next one, or repeats the last one under the same id.
    fn check(&mut self) {
        while self.reader.read_line(&mut self.line).unwrap() > 0 && self.line.ends_with('\n') {
            let event: Value = serde_json::from_str(&std::mem::take(&mut self.line)).unwrap();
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
    /// Number of messages that each caller may have sent by now.
    allowed: Mutex<usize>,
    has_ended: AtomicBool,
}

/// Ends the callers, also when the test fails.
struct EndOnDrop<'a>(&'a BackEnd);

impl Drop for EndOnDrop<'_> {
    fn drop(&mut self) {
        self.0.has_ended.store(true, Ordering::Relaxed);
    }
}

impl BackEnd {
    /// Sends messages until the end, each until it has had the same 201 twice. Returns their number, and that of failed attempts.
    fn call(&self, caller: usize) -> (usize, usize) {
        let mut failures = 0;
        let mut sent = 0;
        while !self.has_ended.load(Ordering::Relaxed) {
            if sent >= *self.allowed.lock().unwrap() {
                std::thread::sleep(Duration::from_millis(5)); // poll
                continue;
            }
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
    let reservation = reserve("127.0.0.1:0".parse().unwrap()).unwrap();
    let port =
        std::net::SocketAddr::try_from(rustix::net::getsockname(&reservation).unwrap()).unwrap().port();
    let mut receiver = Receiver::start(folder.path(), port);
    let mut gateway = start_with_webhook(&server, port, "");
    server.introduce("bob", "b");
    let mut alice = server.chat("alice", "a");
    let back_end = BackEnd {
        address: Mutex::new(gateway.address.clone()),
        token: gateway.token.clone(),
        allowed: Mutex::new(0),
        has_ended: AtomicBool::new(false),
    };
    let mut kills = [0; 3];
    let calls = std::thread::scope(|scope| {
        let end = EndOnDrop(&back_end);
        let back_end = &back_end;
        let callers: Vec<_> = (0..CALLERS).map(|caller| scope.spawn(move || back_end.call(caller))).collect();
        let mut victims = Vec::new();
        let mut written = 0;
        let mut kill_at = random.usize(interval / 2..interval * 3 / 2);
        let mut progress = (0, Instant::now());
        while receiver.ids.len() < events.max(written) || kills.contains(&0) {
            receiver.check();
            let arrived = receiver.ids.len();
            let goal = if kills.contains(&0) { usize::MAX } else { events };
            while written < goal.min(arrived + AHEAD) {
                alice.send("robot", &written.to_string());
                written += 1;
            }
            // The callers begin just before each kill, so that it meets requests at all their stages.
            if arrived + AHEAD / 8 >= kill_at {
                *back_end.allowed.lock().unwrap() = 3 * (kills.iter().sum::<usize>() + 1);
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
            if arrived > progress.0 {
                progress = (arrived, Instant::now());
            }
            assert!(progress.1.elapsed() < SILENCE, "seed {seed}: stuck at {arrived}\n{}", gateway.log());
            std::thread::sleep(Duration::from_millis(5)); // poll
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

//! The trace of a message across two regions, as a collector receives it.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, channel};

use iris_testkit::postgres::PostgresServer;
use serde_json::{Value, json};

use crate::support::configured::Configured;
use crate::support::pages::{metric, wait_for_metric};
use crate::support::regions::{Deployment, user_in};
use crate::support::service::serve;
use crate::support::{PATIENCE, write_private};

fn section(collector: SocketAddr) -> String {
    format!("[traces]\nendpoint = \"http://{collector}/v1/traces\"\none_in = 1\n")
}

/// Sends one message from us to a user in eu, where the conversation is at home. Calls `look` while the nodes still run.
fn send_across_regions(collector: SocketAddr, look: impl FnOnce()) {
    let folder = tempfile::tempdir().unwrap();
    let deployment = Deployment::new(folder.path());
    let eu_data = PostgresServer::start("");
    let us_data = PostgresServer::start("");
    let [mut eu, mut us] = [("eu-1", &eu_data), ("us-1", &us_data)].map(|(name, database)| {
        let mut node = deployment.machine(name, database);
        node.configuration =
            node.configuration.replace("recovery_standby", "# recovery_standby") + &section(collector);
        node
    });
    eu.launch();
    us.start();
    eu.wait_until_ready();
    let recipient = user_in(0, "anna");
    let mut anna = deployment.secrets.plain_chat_at(eu.addresses[0], &recipient);
    let mut bert = deployment.secrets.plain_chat_at(us.addresses[0], &user_in(1, "bert"));
    bert.ask("send", json!({"to": recipient, "text": "hello"}), "sent");
    anna.wait_for_text("hello");
    look();
}

/// Answers each request with `status`. Returns the address, and the bodies of the requests.
fn listen(status: &'static str) -> (SocketAddr, Receiver<String>) {
    let (bodies, received) = channel();
    let address = serve(move |request| {
        let _ = bodies.send(String::from_utf8(request.body).unwrap());
        (status.to_owned(), Vec::new())
    });
    (address, received)
}

/// OPS-1.
#[test]
fn message_across_two_regions_gives_one_trace_with_all_spans_and_names_nobody() {
    // The sender's region queues the message, and gets the sender's own copy back by a stream.
    let of_us = ["edge", "mailbox", "load", "commit", "stream"].map(|name| format!("us-1 {name}"));
    let of_eu = ["load", "commit", "push"].map(|name| format!("eu-1 {name}"));
    let mut missing: BTreeSet<String> = of_us.into_iter().chain(of_eu).collect();
    let mut spans: Vec<Value> = Vec::new();
    let (collector, bodies) = listen("200 OK");
    send_across_regions(collector, || {
        while !missing.is_empty() {
            let body =
                bodies.recv_timeout(PATIENCE).unwrap_or_else(|_| panic!("no {missing:?} in {spans:#?}"));
            assert!(!["anna", "bert", "hello", "127."].iter().any(|name| body.contains(name)), "{body}");
            let request: Value = serde_json::from_str(&body).unwrap();
            let batch = &request["resourceSpans"][0];
            let attributes = batch["resource"]["attributes"].as_array().unwrap();
            let node = attributes.iter().find(|attribute| attribute["key"] == "service.instance.id").unwrap();
            let node = node["value"]["stringValue"].as_str().unwrap();
            for span in batch["scopeSpans"][0]["spans"].as_array().unwrap() {
                missing.remove(&format!("{node} {}", span["name"].as_str().unwrap()));
                spans.push(span.clone());
            }
        }
    });
    let root = spans.iter().find(|span| span["name"] == "edge").unwrap();
    assert!(spans.iter().all(|span| span["traceId"] == root["traceId"]), "{spans:#?}");
    let children: Vec<&Value> = spans.iter().filter(|span| span["name"] != "edge").collect();
    assert!(children.iter().all(|span| span["parentSpanId"] == root["spanId"]), "{spans:#?}");
    let ids: BTreeSet<String> = children.iter().map(|span| span["spanId"].to_string()).collect();
    assert_eq!(ids.len(), children.len());
}

#[test]
fn collector_that_fails_costs_only_the_spans() {
    let (collector, _bodies) = listen("503 Service Unavailable");
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[("[admin]", &(section(collector) + "[admin]"))]);
    server.start();
    let mut alice = server.plain_chat_at(server.addresses[0], "alice");
    let mut send = || alice.ask("send", json!({"to": "bob", "text": "hello"}), "sent");
    assert_eq!(send()["seq"], 1);
    server.wait_for_log("does not take them: HTTP/1.1 503 Service Unavailable", 1);
    assert_eq!(send()["seq"], 2);
    let admin = server.addresses[2];
    wait_for_metric(admin, "iris_spans_total{result=\"dropped\"}", |dropped| dropped >= 8.0);
    assert_eq!(metric(admin, "iris_spans_total{result=\"exported\"}"), Some(0.0));
}

#[test]
fn busy_collector_gets_the_spans_again_with_its_key_and_a_rejected_one_counts_as_dropped() {
    let (sender, requests) = channel();
    let is_busy = AtomicBool::new(true);
    let rejects = AtomicBool::new(true);
    let collector = serve(move |request| {
        let _ = sender.send(request);
        if is_busy.swap(false, Ordering::Relaxed) {
            return ("503 Busy".to_owned(), Vec::new());
        }
        let rejected = u8::from(rejects.swap(false, Ordering::Relaxed)).to_string();
        let body = json!({"partialSuccess": {"rejectedSpans": rejected, "errorMessage": "too old"}});
        ("200 OK".to_owned(), body.to_string().into())
    });
    let folder = tempfile::tempdir().unwrap();
    let section = section(collector) + "headers_file = 'headers'\n[admin]";
    let mut server = Configured::new(folder.path(), &[("[admin]", &section)]);
    write_private(&server.file("headers"), b"Authorization: Bearer key\n");
    server.start();
    server.plain_chat_at(server.addresses[0], "alice").ask(
        "send",
        json!({"to": "bob", "text": "hi"}),
        "sent",
    );
    let [first, second] = [(); 2].map(|()| requests.recv_timeout(PATIENCE).unwrap());
    assert_eq!(first.body, second.body);
    assert_eq!(second.headers["authorization"], "Bearer key");
    server.wait_for_log("does not take them: too old", 1);
    assert_eq!(metric(server.addresses[2], "iris_spans_total{result=\"dropped\"}"), Some(1.0));
}

mod long {
    use std::fs::File;
    use std::io::{Read as _, Write as _};
    use std::net::TcpStream;
    use std::process::{Child, Command};
    use std::sync::Arc;
    use std::time::{Duration, Instant};

    use rustix::fs::{Mode, OFlags};
    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    use rustix::termios::{Winsize, tcsetwinsize};

    use super::*;
    use crate::support::findings::{advice, check_ok};

    #[test]
    fn collector_that_refuses_is_a_problem_that_ends_without_further_messages() {
        let is_mended = Arc::new(AtomicBool::new(false));
        let accepts = Arc::clone(&is_mended);
        let collector = serve(move |_| {
            let status = if accepts.load(Ordering::Relaxed) { "200 OK" } else { "401 Unauthorized" };
            (status.to_owned(), Vec::new())
        });
        let folder = tempfile::tempdir().unwrap();
        let mut server = Configured::new(folder.path(), &[("[admin]", &(section(collector) + "[admin]"))]);
        server.start();
        server.plain_chat_at(server.addresses[0], "alice").ask(
            "send",
            json!({"to": "bob", "text": "hi"}),
            "sent",
        );
        advice(&server.doctor().1, "traces", "correct [traces]");
        let problems = "iris_problems{subject=\"traces\",severity=\"warning\"}";
        wait_for_metric(server.addresses[2], problems, |count| count == 1.0);
        is_mended.store(true, Ordering::Relaxed);
        wait_for_metric(server.addresses[2], problems, |count| count == 0.0);
        check_ok(&server.doctor().1, "traces");
    }

    /// `otel-tui` on a terminal. It is the OpenTelemetry Collector with a screen as its exporter.
    struct Viewer {
        child: Child,
        keys: File,
        pieces: Receiver<String>,
    }

    impl Viewer {
        fn start(address: SocketAddr) -> Self {
            let controller = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
            grantpt(&controller).unwrap();
            unlockpt(&controller).unwrap();
            let name = ptsname(&controller, Vec::new()).unwrap();
            let terminal = rustix::fs::open(&name, OFlags::RDWR | OFlags::NOCTTY, Mode::empty()).unwrap();
            tcsetwinsize(&terminal, Winsize { ws_row: 60, ws_col: 200, ws_xpixel: 0, ws_ypixel: 0 }).unwrap();
            // The program draws on the terminal of its session.
            let mut command = Command::new("setsid");
            command.args(["--ctty", "otel-tui", "--grpc", "0", "--disable-internal-metrics"]);
            command.args(["--host", &address.ip().to_string(), "--http", &address.port().to_string()]);
            let child = command.env("TERM", "xterm").stdin(terminal).spawn().unwrap();
            let keys = File::from(controller);
            let mut screen = keys.try_clone().unwrap();
            let (sender, pieces) = channel();
            std::thread::spawn(move || {
                let mut piece = [0; 4_096];
                while let Ok(length @ 1..) = screen.read(&mut piece) {
                    let _ = sender.send(String::from_utf8_lossy(&piece[..length]).into_owned());
                }
            });
            let viewer = Self { child, keys, pieces };
            let deadline = Instant::now() + PATIENCE;
            while TcpStream::connect(address).is_err() {
                assert!(Instant::now() < deadline, "otel-tui does not listen");
                std::thread::sleep(Duration::from_millis(50)); // poll
            }
            viewer
        }

        /// Opens the first trace again and again, until its timeline has all of `names`.
        fn wait_for_timeline(&mut self, names: &[&str]) {
            let deadline = Instant::now() + PATIENCE;
            loop {
                self.press(b"\x1b");
                let shown = self.press(b"\r");
                if shown.contains("Timeline") && names.iter().all(|name| shown.contains(name)) {
                    return;
                }
                assert!(Instant::now() < deadline, "{shown}");
            }
        }

        /// Presses a key, and returns what the program draws until it pauses.
        fn press(&mut self, key: &[u8]) -> String {
            self.keys.write_all(key).unwrap();
            let until = Instant::now() + Duration::from_secs(1);
            let next = || self.pieces.recv_timeout(until.saturating_duration_since(Instant::now())).ok();
            std::iter::from_fn(next).collect()
        }
    }

    impl Drop for Viewer {
        fn drop(&mut self) {
            let _ = self.child.kill();
            let _ = self.child.wait();
        }
    }

    /// OPS-1.
    #[test]
    fn real_collector_shows_the_spans_of_both_regions_in_one_trace() {
        let reserved = iris_testkit::port::ReservedPort::any();
        let address = reserved.address;
        let mut viewer = Viewer::start(address);
        // Only us has the first, and only eu the last.
        let names = ["mailbox", "edge", "load", "commit", "stream", "push"];
        send_across_regions(address, || viewer.wait_for_timeline(&names));
    }
}

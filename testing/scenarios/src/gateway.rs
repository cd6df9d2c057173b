//! Measures `iris gateway`: its rate of messages against that of `iris chat --json`, and its growth with the number of groups.

use std::fs::{self, File};
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use iris_bench::clock::Stopwatch;
use iris_bench::process::resident_bytes;
use iris_bench::report::Report;
use iris_bench::target::OwnServer;
use iris_server_files::{Ready, write_private};
use iris_server_limits::KEY_EVENTS_BURST;
use iris_stdio::print_error;
use serde_json::{Value, json};

use crate::options;
use crate::process::Process;

/// Least share of the rate of `iris chat --json` that the gateway has to reach.
const RATE_SHARE: f64 = 0.7;
/// Greatest factor by which memory and start time may grow with ten times the groups.
const GROWTH: f64 = 12.0;
const TEXT_BYTES: usize = 200;
/// Number of rounds and of starts, of which the median counts.
const REPEATS: usize = 3;
const START_SECONDS: f64 = 600.0;
/// Number of groups that the bot makes between two starts of the server. Each takes one key event, or two with a re-key.
const GROUPS_AT_ONCE: u32 = KEY_EVENTS_BURST / 2;

/// The server, and the means to start programs for it.
struct Site<'a> {
    iris: &'a Path,
    directory: PathBuf,
    ready: Ready,
}

/// A running gateway.
struct Gateway {
    process: Process,
    address: String,
    token: String,
}

/// A connection to a gateway that is kept open.
struct Caller<'a> {
    stream: BufReader<TcpStream>,
    token: &'a str,
}

pub(crate) fn run(options: &options::Gateway, iris: &Path) -> Result<()> {
    let mut server = OwnServer::of_program(iris.to_owned(), "")?;
    let mut site = Site { iris, ready: server.start()?, directory: server.directory() };
    // The recipient has keys, and is then offline, so that its work counts for neither sender.
    site.chat("reader")?;
    let mut report = Report::new("gateway");
    let (of_chat, of_gateway) = rates(&site, options)?;
    report.put("chat_per_second", of_chat.round()).put("gateway_per_second", of_gateway.round());
    let share = of_gateway / of_chat;
    let mut costs = Vec::new();
    for groups in [0..options.groups / 10, options.groups / 10..options.groups] {
        let count = groups.end;
        make_groups(&mut server, &mut site, groups, options.window)?;
        let (seconds, bytes) = cost_of_a_start(&site)?;
        report.put(&format!("start_ms_with_{count}_groups"), (seconds * 1e3).round());
        report.put(&format!("resident_bytes_with_{count}_groups"), bytes.round());
        costs.push((seconds, bytes));
    }
    let start_growth = costs[1].0 / costs[0].0;
    let memory_growth = costs[1].1 / costs[0].1;
    for (name, factor) in
        [("rate_factor", share), ("start_factor", start_growth), ("memory_factor", memory_growth)]
    {
        report.put(name, (factor * 100.0).round() / 100.0);
    }
    report.publish(options.json.as_deref())?;
    ensure!(
        share >= RATE_SHARE,
        "the gateway sends less than {RATE_SHARE} times as fast as iris chat --json"
    );
    ensure!(start_growth.max(memory_growth) <= GROWTH, "start time or memory grow more than {GROWTH} times");
    Ok(())
}

/// Returns the messages a second of `iris chat --json` and of the gateway, which take turns. The first round only warms up.
fn rates(site: &Site<'_>, options: &options::Gateway) -> Result<(f64, f64)> {
    let message = json!({"to": "reader", "text": "a".repeat(TEXT_BYTES)});
    let line = format!("{}\n", json!({"send": message}));
    let mut chat = site.chat("script")?;
    let mut input = chat.child.stdin.take().context("no input")?;
    let gateway = site.gateway("sender")?;
    let mut of_chat = Vec::new();
    let mut of_gateway = Vec::new();
    for round in 0..=REPEATS {
        let count = if round == 0 { options.window } else { options.messages };
        let clock = Stopwatch::start();
        for number in 0..count + options.window {
            if number >= options.window {
                chat.event("sent")?;
            }
            if number < count {
                input.write_all(line.as_bytes())?;
            }
        }
        of_chat.push(f64::from(count) / clock.seconds());
        let clock = Stopwatch::start();
        let send = |caller: &mut Caller<'_>, number| {
            caller.post("messages", &format!("{round}-{number}"), &message).map(drop)
        };
        gateway.in_parallel(0..count, options.window, send)?;
        of_gateway.push(f64::from(count) / clock.seconds());
    }
    Ok((median(&mut of_chat[1..]), median(&mut of_gateway[1..])))
}

/// Has the bot make the groups with these numbers.
///
/// After a burst, the server takes only a few key events a second from one user, so 10,000 groups would take half an hour. It
/// counts them in memory, and is therefore started anew for each burst.
fn make_groups(server: &mut OwnServer, site: &mut Site<'_>, numbers: Range<u32>, window: u32) -> Result<()> {
    for first in numbers.clone().step_by(GROUPS_AT_ONCE as usize) {
        server.stop()?;
        site.ready = server.start()?;
        let end = numbers.end.min(first.saturating_add(GROUPS_AT_ONCE));
        let gateway = site.gateway("member")?;
        gateway.in_parallel(first..end, window, Caller::fill_group)?;
        gateway.process.stop()?;
        print_error!("the bot has {end} groups");
    }
    Ok(())
}

/// Returns the seconds until the gateway with the groups is ready, and its memory then.
fn cost_of_a_start(site: &Site<'_>) -> Result<(f64, f64)> {
    let mut seconds = Vec::new();
    let mut bytes = Vec::new();
    for _ in 0..REPEATS {
        let (gateway, taken) = site.timed_gateway("member")?;
        seconds.push(taken);
        bytes.push(resident_bytes(gateway.process.child.id())? as f64);
        gateway.process.stop()?;
    }
    Ok((median(&mut seconds), median(&mut bytes)))
}

fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

impl Site<'_> {
    /// Returns the binary with these arguments, to run in the server's directory.
    fn command(&self, arguments: &str) -> Command {
        let mut command = Command::new(self.iris);
        command.current_dir(&self.directory).args(arguments.split(' '));
        command
    }

    fn output(&self, arguments: &str) -> Result<String> {
        let output = self.command(arguments).output()?;
        ensure!(output.status.success(), "iris {arguments}: {}", String::from_utf8_lossy(&output.stderr));
        Ok(String::from_utf8(output.stdout)?.trim().to_owned())
    }

    fn chat(&self, user: &str) -> Result<Process> {
        let mut chat = Process::start(&mut self.command(&format!("chat --json --dir . --as {user}")))?;
        chat.event("synced")?;
        Ok(chat)
    }

    fn gateway(&self, user: &str) -> Result<Gateway> {
        Ok(self.timed_gateway(user)?.0)
    }

    /// Starts the gateway of a user, and returns it with the seconds until it was ready.
    fn timed_gateway(&self, user: &str) -> Result<(Gateway, f64)> {
        let login = self.output(&format!("token --dir . --user {user}"))?;
        write_private(&self.directory.join(format!("{user}.token")), login.as_bytes())?;
        let token = self.output(&format!("gateway token --state {user} --scope send,groups"))?;
        let log = self.directory.join(format!("{user}.log"));
        let mut command = self.command(&format!(
            "gateway --state {user} --url https://{} --ca ca.pem --as {user} --token-file {user}.token --listen 127.0.0.1:0",
            self.ready.address
        ));
        let clock = Stopwatch::start();
        let mut process = Process::start(command.stderr(File::create(&log)?))?;
        let line = process.line().with_context(|| fs::read_to_string(&log).unwrap_or_default())?;
        let address = line.split(['/', ';']).nth(2).context("the gateway names no address")?.to_owned();
        let gateway = Gateway { process, address, token };
        let mut caller = gateway.caller()?;
        while caller.exchange("GET /readyz", "", "")?.0 != 200 {
            ensure!(
                clock.seconds() < START_SECONDS,
                "the gateway is not ready: {}",
                fs::read_to_string(&log)?
            );
            // Waits for another process, by asking again and again.
            std::thread::park_timeout(Duration::from_millis(2));
        }
        let seconds = clock.seconds();
        Ok((gateway, seconds))
    }
}

impl Gateway {
    fn caller(&self) -> Result<Caller<'_>> {
        let stream = TcpStream::connect(&self.address)?;
        stream.set_nodelay(true)?;
        Ok(Caller { stream: BufReader::new(stream), token: &self.token })
    }

    /// Does `work` for each number, with `window` callers at once.
    fn in_parallel<'a>(
        &'a self,
        numbers: Range<u32>,
        window: u32,
        work: impl Fn(&mut Caller<'a>, u32) -> Result<()> + Sync,
    ) -> Result<()> {
        let share = |first: usize| {
            let mut caller = self.caller()?;
            numbers
                .clone()
                .skip(first)
                .step_by(window as usize)
                .try_for_each(|number| work(&mut caller, number))
        };
        let share = &share;
        std::thread::scope(|scope| {
            let threads: Vec<_> =
                (0..window as usize).map(|first| scope.spawn(move || share(first))).collect();
            threads
                .into_iter()
                .try_for_each(|thread| thread.join().map_err(|_| anyhow!("a caller has a defect"))?)
        })
    }
}

impl Caller<'_> {
    /// Creates a group with a second member, and writes one message there.
    fn fill_group(&mut self, number: u32) -> Result<()> {
        let group =
            json!({"name": format!("Group {number}"), "members": ["reader"], "policy": ["admins_add"]});
        let created = self.post("groups", &format!("group-{number}"), &group)?;
        let message = json!({"group": created["group"], "text": "a".repeat(TEXT_BYTES)});
        self.post("messages", &format!("message-{number}"), &message).map(drop)
    }

    /// Posts with an idempotency key until the answer is 201.
    fn post(&mut self, path: &str, key: &str, body: &Value) -> Result<Value> {
        let headers = format!("Authorization: Bearer {}\r\nIdempotency-Key: {key}\r\n", self.token);
        let clock = Stopwatch::start();
        loop {
            match self.exchange(&format!("POST /api/v2/{path}"), &headers, &body.to_string())? {
                (201, answer) => return Ok(serde_json::from_slice(&answer)?),
                (202 | 503, _) if clock.seconds() < START_SECONDS => {}
                (status, answer) => bail!("POST {path}: {status} {}", String::from_utf8_lossy(&answer)),
            }
        }
    }

    fn exchange(&mut self, request: &str, headers: &str, body: &str) -> Result<(u16, Vec<u8>)> {
        let text = format!(
            "{request} HTTP/1.1\r\nHost: localhost\r\n{headers}Content-Length: {}\r\n\r\n{body}",
            body.len()
        );
        self.stream.get_mut().write_all(text.as_bytes())?;
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            ensure!(self.stream.read_line(&mut head)? > 0, "the gateway has closed a connection");
        }
        let length =
            head.lines().find_map(|line| line.strip_prefix("content-length: ")).context("no length")?;
        let mut answer = vec![0; length.parse()?];
        self.stream.read_exact(&mut answer)?;
        Ok((head.split(' ').nth(1).context("no status")?.parse()?, answer))
    }
}

//! One running `iris chat --json`.

use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{ChildStdin, Command, Stdio};
use std::sync::mpsc::{Receiver, sync_channel};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use iris_bench::clock::Stopwatch;
use serde_json::{Value, json};

use super::clock::PATIENCE;
use super::process::Process;

/// Number of events that wait for the test before the device has to wait.
const EVENTS_MAX: usize = 10_000;

pub(super) struct Device {
    /// User and device, as in `bob-laptop`.
    pub(super) label: String,
    process: Process,
    input: ChildStdin,
    events: Receiver<String>,
    /// Record of all commands, events and errors.
    log: File,
    commands: u64,
}

pub(super) struct Event {
    pub(super) name: String,
    pub(super) fields: Value,
}

impl Event {
    fn answers(&self, reference: &str) -> bool {
        match self.name.as_str() {
            "transfer" | "send_waits" => false,
            "error" if self.fields.get("ref").is_none() => {
                // An error about a conversation is that of an earlier message.
                ["id", "to", "with", "group"].iter().all(|key| self.fields.get(key).is_none())
            }
            _ => self.fields["ref"] == reference,
        }
    }
}

impl Device {
    pub(super) fn start(label: String, mut command: Command, log: File) -> Result<Self> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(log.try_clone()?);
        let mut process = Process(command.spawn()?);
        let input = process.0.stdin.take().context("no pipe")?;
        let output = BufReader::new(process.0.stdout.take().context("no pipe")?);
        let (sender, events) = sync_channel(EVENTS_MAX);
        let mut copy = log.try_clone()?;
        #[allow(clippy::disallowed_methods, reason = "a read of a pipe has no time limit")]
        std::thread::spawn(move || -> Result<()> {
            for line in output.lines() {
                let line = line? + "\n";
                copy.write_all(line.as_bytes())?;
                sender.send(line)?;
            }
            Ok(())
        });
        Ok(Self { label, process, input, events, log, commands: 0 })
    }

    /// Returns the next event for which `is_wanted` holds, and drops those before it.
    pub(super) fn wait_for(&mut self, what: &str, is_wanted: impl Fn(&Event) -> bool) -> Result<Event> {
        let stopwatch = Stopwatch::start();
        loop {
            let left = PATIENCE.saturating_sub(Duration::from_micros(stopwatch.micros()));
            let line =
                self.events.recv_timeout(left).with_context(|| format!("{} gets no {what}", self.label))?;
            let object: serde_json::Map<String, Value> = serde_json::from_str(&line)?;
            let (name, fields) = object.into_iter().next().context("an event has no name")?;
            let event = Event { name, fields };
            if is_wanted(&event) {
                return Ok(event);
            }
        }
    }

    /// Gives a command, and returns its answer, which may be an error. The loss of the device's login is one, too.
    pub(super) fn try_ask(&mut self, name: &str, arguments: Value) -> Result<Event> {
        let reference = self.tell(name, arguments)?;
        self.wait_for(&format!("answer to {name}"), |event| event.answers(&reference))
    }

    /// Gives a command that has to succeed, and returns the fields of its answer.
    pub(super) fn ask(&mut self, name: &str, arguments: Value) -> Result<Value> {
        let answer = self.try_ask(name, arguments)?;
        ensure!(answer.name != "error", "{name} fails on {}: {}", self.label, answer.fields);
        Ok(answer.fields)
    }

    /// Sends a message with a file, and returns the fields of the answer. Cancels the upload if the server does not take it.
    pub(super) fn try_upload(&mut self, message: Value) -> Result<Option<Value>> {
        let reference = self.tell("send", message)?;
        let is_interrupted =
            |event: &Event| event.name == "transfer" && event.fields["state"] == "interrupted";
        let event =
            self.wait_for("answer to send", |event| is_interrupted(event) || event.answers(&reference))?;
        if is_interrupted(&event) {
            self.ask("cancel", json!({"transfer": event.fields["transfer"]}))?;
            return Ok(None);
        }
        ensure!(event.name != "error", "send fails on {}: {}", self.label, event.fields);
        Ok(Some(event.fields))
    }

    /// Gives a command, and returns the reference that its answer will have.
    fn tell(&mut self, name: &str, arguments: Value) -> Result<String> {
        self.commands += 1;
        // The answer to a send can come again at the next start.
        let reference = format!("{}-{}", self.process.0.id(), self.commands);
        let line = format!("{}\n", json!({name: arguments, "ref": reference}));
        self.log.write_all(format!("> {line}").as_bytes())?;
        // A device that has ended has left an error among its events.
        let _ = self.input.write_all(line.as_bytes());
        Ok(reference)
    }

    /// Lets the program finish its work and end.
    pub(super) fn quit(mut self) -> Result<()> {
        drop(self.input);
        self.process.wait().map(drop)
    }
}

//! `iris chat --json` as a script sees it: all commands with their fields, and the types in the events of a chat.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::json::add_shape;
use crate::listing::Facts;
use crate::process::Running;

/// Lists what two clients of the development server in `directory` accept and answer. With `has_plain` they are told
/// not to encrypt, so that they get the same events as the clients of a release without encryption.
pub(crate) fn list(iris: &Path, directory: &Path, has_plain: bool) -> Result<Facts> {
    let start = |user: &str| {
        let mut command = Command::new(iris);
        command.args(["chat", "--json", "--as", user, "--dir"]).arg(directory);
        Script::start(command.args(has_plain.then_some("--plain")))
    };
    let mut alice = start("alice")?;
    let mut bob = start("bob")?;
    chat_directly(&mut alice, &mut bob)?;
    chat_in_a_group(&mut alice, &mut bob)?;
    let mut facts = commands(&mut alice)?;
    facts.extend(alice.facts);
    facts.extend(bob.facts);
    Ok(facts)
}

fn chat_directly(alice: &mut Script, bob: &mut Script) -> Result<()> {
    alice.ask(json!({"send": {"to": "bob", "text": "hello"}, "ref": 1}), "sent")?;
    let conversation = bob.wait_for("message")?["conversation"].clone();
    alice.ask(json!({"history": {"with": "bob", "limit": 1}}), "message")?;
    alice.wait_for("history_end")?;
    bob.ask(json!({"read": {"conversation": conversation, "seq": 1}}), "done")?;
    bob.wait_for("conversation")?;
    bob.ask(json!({"conversations": {}}), "conversations")?;
    alice.wait_for("receipt")?;
    alice.ask(json!({"typing": {"conversation": conversation, "on": true}}), "done")?;
    bob.wait_for("typing")?;
    alice.ask(json!({"presence": {"users": ["bob"]}}), "presence")?;
    alice.ask(json!({"settings": {}}), "settings")?;
    alice.ask(json!({"devices": {}}), "devices")?;
    Ok(())
}

fn chat_in_a_group(alice: &mut Script, bob: &mut Script) -> Result<()> {
    let create = json!({"group_create": {"name": "Tea", "members": ["bob"], "policy": ["admins_add"]}});
    let group = alice.ask(create, "group")?["group"].clone();
    bob.wait_for("member")?;
    let seq = alice.ask(json!({"send": {"group": group, "text": "hello"}}), "sent")?["seq"].clone();
    bob.wait_for("message")?;
    bob.ask(json!({"read": {"conversation": group, "seq": seq}}), "done")?;
    alice.wait_for("group_receipt")?;
    alice.ask(json!({"receipts": {"conversation": group, "seq": seq}}), "receipts")?;
    alice.ask(json!({"group": {"group": group}}), "group")?;
    alice.ask(json!({"roster": {"group": group}}), "roster")?;
    Ok(())
}

/// Lists the commands and their fields. The error about an unknown name gives all known ones.
fn commands(script: &mut Script) -> Result<Facts> {
    let mut reason_for = |command: Value| -> Result<String> {
        let error = script.ask(command, "error")?;
        Ok(error["reason"].as_str().context("an error without a reason")?.to_owned())
    };
    let reason = reason_for(json!({}))?;
    let (_, names) = reason.split_once("one of ").context("the error names no commands")?;
    let mut facts = Facts::new();
    for name in names.split(", ") {
        facts.insert(format!("command {name}"));
        let reason = reason_for(json!({name: {"?": 0}}))?;
        let fields = reason.split('`').skip(3).step_by(2);
        facts.extend(fields.map(|field| format!("command {name}.{field}")));
    }
    Ok(facts)
}

/// A running client, with the shapes of the events that were waited for.
struct Script {
    process: Running,
    /// Events that came while another one was waited for.
    early: Vec<Value>,
    facts: Facts,
}

impl Script {
    fn start(command: &mut Command) -> Result<Self> {
        let mut script = Self { process: Running::start(command)?, early: Vec::new(), facts: Facts::new() };
        script.wait_for("ready")?;
        script.wait_for("synced")?;
        Ok(script)
    }

    fn ask(&mut self, command: Value, answer: &str) -> Result<Value> {
        self.process.write_line(&command.to_string())?;
        self.wait_for(answer).with_context(|| format!("after {command}"))
    }

    /// Returns the fields of the oldest event with this name that was not returned yet.
    fn wait_for(&mut self, name: &str) -> Result<Value> {
        loop {
            if let Some(at) = self.early.iter().position(|event| event.get(name).is_some()) {
                let fields = self.early.remove(at)[name].take();
                add_shape(&mut self.facts, &format!("event {name}"), &fields);
                return Ok(fields);
            }
            let line =
                self.process.read_line().with_context(|| format!("no `{name}`, only {:?}", self.early))?;
            self.early.push(serde_json::from_str(&line)?);
        }
    }
}

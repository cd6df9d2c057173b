//! The steps that people and the operator take on purpose, as the manual describes them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::allowance::Allowance;
use super::clock::{DAY_S, HOUR_S};
use super::fault::Kind;
use super::judge;
use super::ledger::{Contents, file_of, text_of};
use super::plan::{Draft, Engine, Person, Setup, Store, picked};
use super::server::{CONFIGURATION, MASTER_KEY, PREVIOUS_MASTER_KEY, Server};
use super::world::{KEEP_ALL, World};

/// Seconds after which a setting is in force in all parts of a server.
const SETTINGS_S: i64 = 10;

pub(super) fn send(world: &mut World, draft: Draft) -> Result<()> {
    let earlier_parts = world.server.parts();
    let message = compose(world, draft)?;
    let author = world.laptop(draft.author)?;
    if let Some(hours) = draft.timer_hours {
        author.ask_in(draft.chat, "timer", json!({"seconds": i64::from(hours) * HOUR_S}))?;
    }
    let sent = author.ask_in(draft.chat, "send", message)?;
    if draft.timer_hours.is_some() {
        author.ask_in(draft.chat, "timer", json!({"seconds": null}))?;
        // The partner's next message must not cross the end of the timer.
        world.people.switch_off()?;
    }
    record(world, draft, &sent, &earlier_parts)
}

/// Tries to send a file. The server may refuse it, but has to keep one that it takes.
pub(super) fn try_to_send_file(world: &mut World) -> Result<()> {
    let draft = Draft { file_bytes: Some(20_000), ..Draft::default() };
    let earlier_parts = world.server.parts();
    let message = compose(world, draft)?;
    let author = world.laptop(draft.author)?;
    match author.device.try_upload(author.in_chat(draft.chat, "send", message))? {
        Some(sent) => record(world, draft, &sent, &earlier_parts),
        None => Ok(fs::remove_file(world.people.scratch_file())?),
    }
}

/// Returns the arguments of the command that sends the next message, and writes its file.
fn compose(world: &World, draft: Draft) -> Result<Value> {
    let number = world.ledger.messages.len();
    let mut message = json!({"text": text_of(number)});
    if let Some(length) = draft.file_bytes {
        let path = world.people.scratch_file();
        fs::write(&path, file_of(number, length))?;
        message["file"] = json!({"path": path});
    }
    Ok(message)
}

/// Adds a message that is `sent` to the ledger. Its parts are those that the file store has beyond `earlier_parts`.
fn record(world: &mut World, draft: Draft, sent: &Value, earlier_parts: &BTreeSet<String>) -> Result<()> {
    let parts: Vec<String> = world.server.parts().difference(earlier_parts).cloned().collect();
    if draft.file_bytes.is_some() {
        ensure!(!parts.is_empty(), "the file store has no part of a file that is sent");
        fs::remove_file(world.people.scratch_file())?;
    }
    world.ledger.add(draft, sent["id"].as_str().context("the message has no id")?.to_owned(), parts);
    judge::laptops(world)
}

pub(super) fn delete(world: &mut World, pick: usize) -> Result<()> {
    let Some(message) = picked(world.ledger.living(), pick) else { return Ok(()) }; // There is no message.
    let number = message.number;
    let Draft { author, chat, .. } = message.draft;
    let arguments = json!({"message": {"from": author.name(), "id": message.id}});
    world.laptop(author)?.ask_in(chat, "delete", arguments)?;
    world.ledger.messages[number].is_deleted = true;
    judge::laptops(world)
}

pub(super) fn set_retention(world: &mut World, days: Option<u32>) -> Result<()> {
    match days {
        Some(days) => world.server.run(&["admin", "settings", "--set", &format!("retention_days={days}")])?,
        None => world.server.run(&["admin", "settings", "--reset", "retention_days"])?,
    };
    world.pass(SETTINGS_S)?;
    world.ledger.set_retention(days);
    Ok(())
}

pub(super) fn revoke_phone(world: &mut World) -> Result<()> {
    let phone = world.people.phone.clone();
    world.server.run(&["admin", "revoke", "--user", &phone.user, "--device", &phone.device])?;
    world.people.withdrawn.push(phone);
    world.people.add_phone(&world.server)
}

pub(super) fn erase_leaver(world: &mut World) -> Result<()> {
    erase(&world.server, &world.people.leaver.user)?;
    world.people.withdrawn.push(world.people.leaver.clone());
    world.people.add_leaver(&world.server)
}

fn erase(server: &Server, user: &str) -> Result<()> {
    server.run(&["admin", "suspend", "--user", user])?;
    server.run(&["admin", "erase", "--user", user, "--now"]).map(drop)
}

pub(super) fn outage(world: &mut World, days: u32) -> Result<()> {
    world.stop()?;
    world.pass(i64::from(days) * DAY_S)?;
    world.start()?;
    // The server cannot tell a long outage from a wrong clock.
    if days > 7 {
        judge::is_reported(world, "clock", "a gap of more than a week")?;
        world.server.run(&["admin", "clock", "--confirm", "--yes"])?;
    }
    Ok(())
}

/// Replaces the server by one that is restored on a new machine.
pub(super) fn restore(world: &mut World, pick: Option<usize>) -> Result<()> {
    world.people.switch_off()?;
    world.server.kill();
    let server = world.site.server_like(&world.server, world.server.setup)?;
    let backup = world.backups.restore(&server, pick, &[])?;
    world.replaced = Some(std::mem::replace(&mut world.server, server));
    world.server.start()?;
    go_back(world, &backup.contents)?;
    finish_upgrade(world)
}

/// Records that the running server has gone back to `contents`, and checks its retention.
pub(super) fn go_back(world: &mut World, contents: &Contents) -> Result<()> {
    let expected = world.ledger.restore(contents);
    world.backups.note_new(&world.server, &world.ledger)?;
    let settings = world.server.run(&["admin", "settings"])?;
    let value = settings.lines().find_map(|line| line.trim().strip_prefix("retention_days"));
    let days = value
        .context("the settings have no retention")?
        .split_whitespace()
        .find_map(|word| word.parse().ok());
    let detail = format!("the retention is {days:?} days instead of {expected:?}");
    ensure!(days == expected, Kind::WrongRetention.because(detail));
    Ok(())
}

pub(super) fn rehearse(
    world: &mut World,
    pick: usize,
    days: u32,
    tries_erasure: bool,
    has_flag: bool,
) -> Result<()> {
    let mut copy = world.site.server_like(&world.server, world.server.setup)?;
    world.backups.restore(&copy, Some(pick), if has_flag { &["--rehearsal"] } else { &[] })?;
    copy.start()?;
    if tries_erasure {
        erase(&copy, Person::Bob.name())?;
    }
    if !has_flag {
        if world.server.setup.store == Store::Bucket {
            world.ledger.refill_store();
            world.allowances.insert(Allowance::CopyRefills);
        }
        copy.run(&["backup", "--to", &world.backups.path(), "--keep", "1"])?;
    }
    run_beside(world, copy, days)
}

/// Lets a started `copy` run beside the server for some days and an hour. Then stops it, and lets the server run alone for two hours.
pub(super) fn run_beside(world: &mut World, copy: Server, days: u32) -> Result<()> {
    world.copy = Some(copy);
    world.pass(i64::from(days) * DAY_S + HOUR_S)?;
    world.copy = None;
    world.backups.ignore_new()?;
    (0..6).try_for_each(|_| world.pass(HOUR_S / 3))
}

pub(super) fn rotate_master_key(world: &mut World) -> Result<()> {
    let previous = world.server.file(PREVIOUS_MASTER_KEY);
    fs::copy(world.server.file(MASTER_KEY), &previous)?;
    world.server.renew_secret(MASTER_KEY)?;
    world.server.run(&["admin", "keys", "rotate-master"])?;
    world.back_up(KEEP_ALL)?;
    Ok(fs::remove_file(previous)?)
}

/// Begins a rotation of the data key, which goes on during the next steps. The one before has a day to end.
pub(super) fn rotate_data_key(world: &mut World) -> Result<()> {
    let command = ["admin", "keys", "rotate-data"];
    for _ in 0..24 {
        let output = world.server.try_run(&command)?;
        if output.has_succeeded {
            return Ok(());
        }
        ensure!(output.text.contains("is not finished"), "{}", output.text);
        world.pass(HOUR_S)?;
    }
    world.server.run(&command).map(drop)
}

/// Imports the data into a server with another setup, which goes on with the same backup directory.
pub(super) fn move_to(world: &mut World, setup: Setup) -> Result<()> {
    world.stop()?;
    world.site.change_bucket();
    let server = world.site.server_like(&world.server, setup)?;
    server.run(&["admin", "import", "--from", &world.server.file(CONFIGURATION).to_string_lossy()])?;
    world.server = server;
    // They need the configuration of the former server.
    world.backups.forget();
    world.start()?;
    world.back_up(KEEP_ALL)
}

/// Gives the server and the devices the binary `program`. Of the earlier release's backups, later restores take only the last one.
pub(super) fn upgrade(world: &mut World, program: &Path) -> Result<()> {
    world.backups.forget();
    world.allowances.insert(Allowance::NotRecordedBefore);
    world.back_up(KEEP_ALL)?;
    world.stop()?;
    for installed in [&mut world.server.program, &mut world.site.program, &mut world.people.program] {
        program.clone_into(installed);
    }
    world.start()?;
    finish_upgrade(world)?;
    world.backups.include_bucket()
}

/// Finishes the upgrade of a database that has the format of the earlier release. A server on files does that by itself.
fn finish_upgrade(world: &mut World) -> Result<()> {
    if world.server.setup.engine == Engine::Postgres && world.server.run(&["upgrade"])?.contains("--finish") {
        world.back_up(KEEP_ALL)?;
        world.server.run(&["upgrade", "--finish"])?;
    }
    Ok(())
}

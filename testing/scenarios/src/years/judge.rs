//! Compares what people and the operator find with the ledger.

use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::json;

use super::clock::{PATIENCE, poll};
use super::fault::{Fault, Kind};
use super::ledger::{Ledger, Source, Verdict, file_of, text_of};
use super::people::Member;
use super::plan::Person;
use super::world::World;

/// Seconds of the server's clock within which it has to list a problem, or to drop one whose cause is gone.
const REPORT_S: i64 = 60;
/// Seconds of that clock between two looks at the list.
const LOOK_S: i64 = 10;
/// Real time for which the test waits until a device shows what it has to.
const READING: Duration = Duration::from_secs(20);

/// Checks all invariants.
pub(super) fn all(world: &mut World) -> Result<()> {
    world.people.switch_off()?;
    for login in &world.people.withdrawn {
        let detail = format!("{} of {} gets in", login.device, login.user);
        ensure!(!world.people.gets_in(&world.server, login)?, Kind::AccessReturned.because(detail));
    }
    messages(world)?;
    super::quiet::check(world)?;
    super::organisation::check(world)?;
    erasure(world)?;
    if !within_a_minute(world, <[String]>::is_empty)? {
        world.faults.push(Kind::FalseAlarm.because(world.server.alarms()?.join("; ")));
    }
    Ok(())
}

/// Checks that the server lists a problem of this `subject` for the `accident` that has just begun.
pub(super) fn is_reported(world: &mut World, subject: &str, accident: &str) -> Result<()> {
    if !within_a_minute(world, |alarms| alarms.iter().any(|alarm| alarm.starts_with(subject)))? {
        world.faults.push(Kind::Unreported.because(accident));
    }
    Ok(())
}

/// Waits until both laptops show what they have to.
pub(super) fn laptops(world: &mut World) -> Result<()> {
    for person in Person::ALL {
        texts(&world.ledger, world.people.laptop(&world.server, person)?, Source::OldDevice)?;
    }
    Ok(())
}

/// Checks texts and files. A new device reads first, before the laptops can repair anything or give it keys.
fn messages(world: &mut World) -> Result<()> {
    let (mut newcomer, name) = world.people.new_device(&world.server)?;
    note_allowances(world);
    texts(&world.ledger, &mut newcomer, Source::Server)?;
    files(&world.ledger, &mut newcomer, &world.people.scratch_file())?;
    for person in Person::ALL {
        world.laptop(person)?;
    }
    world.ledger.repeat();
    note_allowances(world);
    texts(&world.ledger, &mut newcomer, Source::Server)?;
    laptops(world)?;
    // Its connection may end before the answer comes.
    newcomer.device.try_ask("device_revoke", json!({"device": name}))?;
    newcomer.device.quit()
}

fn note_allowances(world: &mut World) {
    for message in &world.ledger.messages {
        if let Verdict::Either(allowance) = world.ledger.verdict(message, Source::Server) {
            world.allowances.insert(allowance);
        }
    }
}

/// Waits until a device shows what it has to. Only one that had a removed message before may show it meanwhile.
fn texts(ledger: &Ledger, reader: &mut Member, source: Source) -> Result<()> {
    let mut faults = Vec::new();
    poll(READING, || {
        faults = compare(ledger, &reader.texts()?, source, &reader.device.label);
        let is_final = |fault: &Fault| {
            fault.kind == Kind::MessageTwice
                || (fault.kind == Kind::MessageReturned && source == Source::Server)
        };
        match faults.iter().find(|fault| is_final(fault)) {
            Some(fault) => Err(fault.clone().into()),
            None => Ok(faults.is_empty()),
        }
    })?;
    faults.pop().map_or(Ok(()), |fault| Err(fault.into()))
}

fn compare(ledger: &Ledger, shown: &[String], source: Source, reader: &str) -> Vec<Fault> {
    let mut faults = Vec::new();
    for message in &ledger.messages {
        let text = text_of(message.number);
        let times = shown.iter().filter(|shown| **shown == text).count();
        faults.extend(match (ledger.verdict(message, source), times) {
            (Verdict::MustExist, 0) => Some(Kind::MessageLost.because(format!("{reader} lacks {text}"))),
            (Verdict::MustBeGone, 1..) => {
                Some(Kind::MessageReturned.because(format!("{reader} shows {text}")))
            }
            (_, 2..) => Some(Kind::MessageTwice.because(format!("{reader} shows {text} {times} times"))),
            _ => None,
        });
    }
    faults
}

fn files(ledger: &Ledger, reader: &mut Member, path: &Path) -> Result<()> {
    for (message, length) in ledger.living().filter_map(|message| Some((message, message.draft.file_bytes?)))
    {
        let arguments =
            json!({"message": {"from": message.draft.author.name(), "id": message.id}, "path": path});
        let answer =
            reader.device.try_ask("download", reader.in_chat(message.draft.chat, "download", arguments))?;
        let result = answer.fields["name"].as_str().unwrap_or("other bytes");
        if message.file_removed_for_s.is_some() {
            let detail = format!("the removed file of {} gives {result}", text_of(message.number));
            ensure!(result == "file_gone", Kind::MessageReturned.because(detail));
            continue;
        }
        ensure!(
            fs::read(path).is_ok_and(|bytes| bytes == file_of(message.number, length)),
            Kind::FileLost.because(format!("the file of {} gives {result}", text_of(message.number)))
        );
        fs::remove_file(path)?;
    }
    Ok(())
}

/// Checks that the bytes of removed messages have left. Texts are encrypted, so only the server's counter shows their purge.
fn erasure(world: &World) -> Result<()> {
    let messages = &world.ledger.messages;
    for message in messages.iter().filter(|message| message.file_must_be_erased()) {
        let is_erased = || Ok(message.parts.iter().all(|part| !world.server.store.join(part).exists()));
        let detail = format!("the file of {} is still stored", text_of(message.number));
        ensure!(poll(PATIENCE, is_erased)?, Kind::BytesStay.because(detail));
    }
    if messages.iter().all(|message| !message.is_deleted || message.must_be_erased()) {
        let is_purged = || Ok(world.server.metric(&["iris_removal_rows"])? == 0);
        ensure!(
            poll(PATIENCE, is_purged)?,
            Kind::BytesStay.because("deleted messages still wait for the purge")
        );
    }
    Ok(())
}

/// Lets up to a minute pass, until the server's alarms are as `wanted`. Returns `false` if they are not.
fn within_a_minute(world: &mut World, wanted: impl Fn(&[String]) -> bool) -> Result<bool> {
    for _ in 0..REPORT_S / LOOK_S {
        if wanted(&world.server.alarms()?) {
            return Ok(true);
        }
        world.pass(LOOK_S)?;
    }
    Ok(wanted(&world.server.alarms()?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::years::plan::Draft;

    #[test]
    fn missing_deleted_and_repeated_texts_are_faults() {
        let mut ledger = Ledger::default();
        (0..2).for_each(|_| ledger.add(Draft::default(), String::new(), Vec::new()));
        ledger.messages[1].is_deleted = true;
        let kinds = |numbers: &[usize]| -> Vec<Kind> {
            let shown: Vec<String> = numbers.iter().copied().map(text_of).collect();
            compare(&ledger, &shown, Source::Server, "bob").iter().map(|fault| fault.kind).collect()
        };
        assert_eq!(kinds(&[0]), []);
        assert_eq!(kinds(&[1]), [Kind::MessageLost, Kind::MessageReturned]);
        assert_eq!(kinds(&[0, 0]), [Kind::MessageTwice]);
    }
}

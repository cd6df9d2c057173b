//! The accidents. Each has a cause, a time in which life goes on, and the operator's remedy.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use serde_json::json;

use super::clock::{DAY_S, HOUR_S};
use super::fault::Kind;
use super::plan::{Damage, Draft, Engine, Meanwhile, Person, Setup, Store, picked};
use super::server::TOKEN_SECRET;
use super::small_disk::SmallDisk;
use super::world::{KEEP_ALL, World};
use super::{actions, judge};

pub(super) fn kill(world: &mut World) -> Result<()> {
    world.server.kill();
    world.start()
}

pub(super) fn wrong_clock(
    world: &mut World,
    days_ahead: i64,
    at_boot: bool,
    events: &[Meanwhile],
) -> Result<()> {
    if at_boot {
        world.stop()?;
    }
    world.set_clock_error(days_ahead * DAY_S)?;
    if at_boot {
        world.start()?;
    }
    judge::is_reported(world, "clock", "a wrong clock")?;
    go_on(world, events)?;
    world.set_clock_error(0)
}

pub(super) fn empty_store(world: &mut World, is_lost: bool, events: &[Meanwhile]) -> Result<()> {
    if world.ledger.living_parts().next().is_none() {
        return Ok(());
    }
    world.back_up(KEEP_ALL)?;
    world.stop()?;
    let store = world.server.store.clone();
    let unmounted = world.server.file("unmounted");
    fs::rename(&store, &unmounted)?;
    fs::create_dir(&store)?;
    world.start()?;
    judge::is_reported(world, "files", "an empty file store")?;
    actions::try_to_send_file(world)?;
    go_on(world, events)?;
    if is_lost {
        return actions::restore(world, None);
    }
    world.stop()?;
    replace(&store, &unmounted)?;
    world.start()
}

pub(super) fn damaged_file(
    world: &mut World,
    pick: usize,
    damage: Damage,
    restores: bool,
    events: &[Meanwhile],
) -> Result<()> {
    let parts = world.ledger.living_parts();
    let Some(part) = picked(parts, pick) else { return Ok(()) }; // There is no file.
    let path = world.server.store.join(part);
    world.back_up(KEEP_ALL)?;
    let good = world.backups.picked(0)?;
    world.stop()?;
    spoil(&path, damage)?;
    let doctor = world.server.try_run(&["doctor", "--verify"])?;
    if !doctor.text.lines().any(|line| line.split_whitespace().take(2).eq(["bad", "files"])) {
        world.faults.push(Kind::Unreported.because("a damaged file, by `iris doctor --verify`"));
    }
    world.start()?;
    go_on(world, events)?;
    if restores {
        return actions::restore(world, world.backups.pick_of(&good.name));
    }
    world.stop()?;
    world.server.run(&["repair", "--from", &world.backups.path()])?;
    world.start()
}

pub(super) fn spoil(path: &Path, damage: Damage) -> std::io::Result<()> {
    let mut bytes = fs::read(path)?;
    let middle = bytes.len() / 2;
    match damage {
        Damage::FlippedBit => bytes[middle] ^= 1,
        Damage::CutShort => bytes.truncate(middle),
        Damage::Removed => return fs::remove_file(path),
    }
    fs::write(path, bytes)
}

/// Lets the server find less room than its reserve.
pub(super) fn full_disk(world: &mut World, events: &[Meanwhile]) -> Result<()> {
    if world.server.setup.engine != Engine::Files {
        return Ok(());
    }
    world.stop()?;
    let mut disk = SmallDisk::under(&world.server.file("state/data"))?;
    world.server.namespace = Some(disk.namespace());
    world.start()?;
    disk.fill()?;
    judge::is_reported(world, "disk", "a full disk")?;
    go_on(world, events)?;
    world.stop()?;
    world.server.namespace = None;
    disk.remove()?;
    world.start()
}

pub(super) fn failing_bucket(world: &mut World, status: u16, events: &[Meanwhile]) -> Result<()> {
    if world.server.setup.store == Store::Bucket {
        world.site.buckets.fail_with(Some(status));
        judge::is_reported(world, "files", "a failing bucket")?;
        actions::send(world, Draft::default())?;
        go_on(world, events)?;
        world.site.buckets.fail_with(None);
    }
    Ok(())
}

/// Starts the server on an older copy of its data directory. It may refuse that, or go on as after a restore.
pub(super) fn stale_copy(world: &mut World) -> Result<()> {
    if world.server.setup.engine != Engine::Files {
        return Ok(());
    }
    let data = world.server.file("state/data");
    let scratch = tempfile::tempdir_in(world.server.file("state"))?;
    let snapshot = scratch.path().join("snapshot");
    let present = scratch.path().join("present");
    world.stop()?;
    copy_folder(&data, &snapshot)?;
    let contents = world.ledger.contents();
    world.start()?;
    actions::send(world, Draft::default())?;
    actions::revoke_phone(world)?;
    world.stop()?;
    fs::rename(&data, &present)?;
    fs::rename(&snapshot, &data)?;
    if world.server.try_start()? {
        return actions::go_back(world, &contents);
    }
    replace(&data, &present)?;
    world.start()
}

pub(super) fn returning_original(world: &mut World, days: u32) -> Result<()> {
    if let Some(mut original) = world.replaced.take() {
        original.start()?;
        actions::run_beside(world, original, days)?;
        // Within three days of the restore, only the operator knows which of the two is the real one.
        if world.server.alarms()?.iter().any(|alarm| alarm.contains("counts as a copy")) {
            world.server.run(&["admin", "take-over", "--yes"])?;
        }
    }
    Ok(())
}

/// Rotates the token secret as after a leak, while a device is connected that gets no new token.
pub(super) fn leaked_secret(world: &mut World) -> Result<()> {
    world.laptop(Person::Bob)?;
    let previous = world.server.file("tokens.secret.verify-only");
    fs::copy(world.server.file(TOKEN_SECRET), &previous)?;
    world.server.renew_secret(TOKEN_SECRET)?;
    world.server.reload()?;
    world.laptop(Person::Bob)?.device.ask("devices", json!({}))?;
    fs::remove_file(previous)?;
    world.server.reload()?;
    if world.laptop(Person::Bob)?.device.try_ask("devices", json!({}))?.fields["name"] != "bad_token" {
        world.faults.push(Kind::AccessReturned.because("a connection outlives the secret of its token"));
    }
    world.people.switch_off()
}

pub(super) fn empty_database(world: &mut World) -> Result<()> {
    world.stop()?;
    let setup = Setup { engine: Engine::Postgres, ..world.server.setup };
    let mut reconfigured = world.site.server_like(&world.server, setup)?;
    copy_folder(&world.server.file("witness"), &reconfigured.file("witness"))?;
    if reconfigured.try_start()? {
        world.faults.push(Kind::StartsEmpty.because("the server serves from an empty database"));
    }
    reconfigured.kill();
    world.start()
}

/// Lets life go on during an accident. A backup may fail then.
fn go_on(world: &mut World, events: &[Meanwhile]) -> Result<()> {
    world.has_accident = true;
    for event in events {
        match event {
            Meanwhile::BackUp => drop(world.backups.try_make(&world.server, &world.ledger, 2)?),
            Meanwhile::Connect => {
                for person in Person::ALL {
                    world.laptop(person)?.texts()?;
                }
            }
            Meanwhile::Hours(hours) => world.pass(i64::from(*hours) * HOUR_S)?,
            Meanwhile::Restart => actions::outage(world, 0)?,
        }
    }
    world.has_accident = false;
    Ok(())
}

fn replace(folder: &Path, by: &Path) -> Result<()> {
    fs::remove_dir_all(folder)?;
    Ok(fs::rename(by, folder)?)
}

fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    let status = Command::new("cp").arg("--archive").arg(from).arg(to).status()?;
    ensure!(status.success(), "cannot copy {}", from.display());
    Ok(())
}

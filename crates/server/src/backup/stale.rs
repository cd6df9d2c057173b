//! Notices at a start that the data are an older copy, such as the snapshot of a disk, and treats them as restored.

use std::collections::BTreeSet;
use std::sync::mpsc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use iris_edge::{Clock as _, SystemClock};
use iris_server_limits::LINE_WAIT_MS;
use iris_store::Engine;
use iris_worker::Cell;

use super::revocations;
use super::since::{Contained, Found, Since};
use super::source::listed;
use crate::config::Config;
use crate::line::place::{Place, PlaceName, lineage_in};
use crate::line::{Line, LineId, Note, Origin, places};
use crate::storage::{Storage, master_keys, witness};

/// Gives stale data a new generation and a new line, and stores the records that they have to repeat.
///
/// # Errors
/// This machine has run with later data, and these are in a database or belong to a region. Their restore concerns other nodes.
pub(crate) fn catch_up(config: &Config, storage: &Storage) -> Result<()> {
    let engine = storage.engine();
    let Some(cell) = Cell::read(&engine)? else { return Ok(()) }; // The data are new.
    let witnessed = witness::last_beat(config);
    let line = Line::read(&engine)?;
    check_predecessor(config, &engine, &line)?;
    let has_gone_back = witnessed.is_some_and(|beat| line.is_behind(&beat));
    if storage.local().is_none() || !config.regions.is_empty() {
        let advice = match storage.local() {
            Some(_) => {
                "run `iris backup --to BACKUPS`, move the data away, and run `iris restore BACKUPS --at NAME` with that backup"
            }
            None => "stop all nodes, and run `iris restore --database`",
        };
        ensure!(
            !has_gone_back,
            "{} has an older copy of the data with which this server has run\n  put the newer ones back; or to go on with \
             these, {advice}",
            config.storage.place()
        );
        return Ok(());
    }
    let mut names = places::names(config, &engine)?;
    names.extend(config.backup.as_ref().map(|backup| PlaceName::Backups(backup.directory.clone())));
    let is_cloned = notes_of(&line.id, &names, config)?.iter().any(|note| line.is_cloned(note));
    if line.is_rehearsal() || !(has_gone_back || is_cloned) {
        return Ok(());
    }
    go_on_as_restored(config, storage, &cell, &line, &names)
}

/// Makes restored data a copy if their original has run between the restore and their first start. They lack what it has
/// revoked meanwhile.
fn check_predecessor(config: &Config, engine: &Engine, line: &Line) -> Result<()> {
    let Some(seen) = line.restored_at.as_ref().filter(|_| line.beats == 0) else { return Ok(()) }; // This is no first start.
    let directories = revocations::directories(engine, config.storage.directory.as_deref())?;
    let source = directories.into_iter().take(1).map(PlaceName::Backups).collect();
    if notes_of(&seen.line, &source, config)?.iter().any(|note| note.beats > seen.number) {
        Line::update(engine, |mut line| {
            line.origin = Origin::Fork(seen.clone());
            Ok(line)
        })?;
    }
    Ok(())
}

fn go_on_as_restored(
    config: &Config,
    storage: &Storage,
    cell: &Cell,
    line: &Line,
    places: &BTreeSet<PlaceName>,
) -> Result<()> {
    let engine = storage.engine();
    let ring = storage.encrypted().keys().ring().ring;
    let masters = master_keys(&config.storage)?;
    let mut found = Found::default();
    let mut used = witness::last_generation(config, cell);
    let mut records = Vec::new();
    for place in places {
        if let PlaceName::Backups(directory) = place {
            let since = Since::of(directory);
            found.extend(since.missing(
                &Contained::default(),
                &lineage_in(directory, &line.id),
                &ring,
                &masters,
            ));
            used = used.max(since.last_generation());
            records.push(since);
        }
    }
    ensure!(
        records.is_empty() || records.iter().any(Since::exists),
        "these data are an older copy, and what was revoked since then cannot be read:{}\n  mount that disk; if it is lost, \
         create that folder, and repeat `iris admin revoke`",
        listed(&found.unreadable)
    );
    for since in &records {
        // The witness also keeps the generation from being used twice.
        used = since.reserve_generation(cell, used).unwrap_or(used);
    }
    let store = || -> Result<_> {
        revocations::store(&engine, &found.revocations)?;
        let generation = Cell::take_next_generation(&engine, used)?;
        // This comes last, so that an interrupted start finds the data stale again.
        Line::update(&engine, |old| old.next_in_place(Origin::Continues(old.id.clone())))?;
        Ok(generation)
    };
    let generation = store().context("these data are an older copy, and cannot be written")?;
    tracing::warn!(
        "these data are an older copy, so they go on as after a restore, with generation {generation}; revocations and deletions \
         since then are repeated as far as they are recorded beside the backups"
    );
    if !found.unreadable.is_empty() {
        tracing::error!(
            "some of those cannot be read, so repeat `iris admin revoke`:{}",
            listed(&found.unreadable)
        );
    }
    Ok(())
}

/// Returns the notes of `line` in those `places` that answer in time.
fn notes_of(line: &LineId, places: &BTreeSet<PlaceName>, config: &Config) -> Result<Vec<Note>> {
    let (sender, answers) = mpsc::sync_channel(places.len());
    for name in places {
        let place = Place::open(name, config)?;
        let sender = sender.clone();
        let id = line.clone();
        let read = move || place.note(&id).ok().flatten().map(|note| sender.send(note).is_ok());
        #[allow(
            clippy::disallowed_methods,
            reason = "nobody waits for this thread, because its disk may hang"
        )]
        std::thread::Builder::new().name("place".to_owned()).spawn(read)?;
    }
    drop(sender);
    let clock = SystemClock::new();
    let end = clock.now().monotonic.plus_millis(LINE_WAIT_MS);
    let next = || answers.recv_timeout(Duration::from_millis(end.millis_since(clock.now().monotonic))).ok();
    Ok(std::iter::from_fn(next).collect())
}

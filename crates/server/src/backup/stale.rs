//! Notices at a start that the data are an older copy, such as the snapshot of a disk, and treats them as restored.

use std::sync::mpsc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use iris_edge::{Clock as _, SystemClock};
use iris_server_limits::LINE_WAIT_MS;
use iris_worker::Cell;

use super::revocations;
use super::since::{Contained, Found, Since};
use super::source::listed;
use crate::config::Config;
use crate::line::place::{Place, PlaceName, lineage_in};
use crate::line::{Beat, Line, Origin, places};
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
    let has_gone_back = witnessed.is_some_and(|beat| line.is_behind(&beat));
    if storage.local().is_none() || !config.regions.is_empty() {
        let advice = match storage.local() {
            Some(_) => "run `iris backup --to BACKUPS`, move the data away, and run `iris restore BACKUPS`",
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
    let beats = beats_in(places::names(config, &engine)?.into_iter().collect(), config, &line)?;
    if line.is_rehearsal() || !(has_gone_back || beats.iter().any(|(_, beat)| line.is_behind(beat))) {
        return Ok(());
    }

    let ring = storage.encrypted().keys().ring().ring;
    let masters = master_keys(&config.storage)?;
    let mut found = Found::default();
    let mut used = witness::last_generation(config, &cell);
    let mut records = Vec::new();
    for (place, beat) in &beats {
        if let PlaceName::Backups(directory) = place {
            let since = Since::of(directory);
            let lineage = lineage_in(directory, &beat.line);
            found.extend(since.missing(&Contained::default(), &lineage, &ring, &masters));
            used = used.max(since.last_generation());
            records.push(since);
        }
    }
    for since in &records {
        // The witness also keeps the generation from being used twice.
        used = since.reserve_generation(&cell, used).unwrap_or(used);
    }
    let store = || -> Result<_> {
        revocations::store(&engine, &found.revocations)?;
        let generation = Cell::take_next_generation(&engine, used)?;
        // This comes last, so that an interrupted start finds the data stale again.
        Line::update(&engine, |old| {
            Ok(Line { has_store: old.has_store, ..old.next(Origin::Continues(old.id.clone()))? })
        })?;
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

/// Returns the last beat of `line` in each of the `places` that answers in time.
fn beats_in(places: Vec<PlaceName>, config: &Config, line: &Line) -> Result<Vec<(PlaceName, Beat)>> {
    let (sender, answers) = mpsc::sync_channel(places.len());
    for name in places {
        let place = Place::open(&name, config)?;
        let sender = sender.clone();
        let id = line.id.clone();
        let read = move || place.note(&id).ok().flatten().map(|note| sender.send((name, note.last_beat())));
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

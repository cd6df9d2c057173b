//! Upgrades of the format.
//!
//! A new version writes the format that the data have, until the upgrade is finished. A single server on files finishes
//! it at its start, after a backup. Everywhere else an operator does: the core that gets the command asks all cores of
//! all regions (`survey.rs`), decides from their answers (`report.rs`), and lets each raise its format (`gate.rs`).

mod gate;
mod question;
mod report;
mod survey;
mod texts;

use anyhow::{Result, bail};
use iris_store::Engine;
use iris_store_postgres::{Migration, PostgresEngine};
use iris_types::Format;
use iris_worker::Cell;

pub(crate) use self::gate::Gate;
pub(crate) use self::survey::Deployment;
use self::texts::{advice_about_migrations, log_format};
use crate::backup::source::Source;
use crate::backup::user_files::{self, Occasion};
use crate::config::Config;
use crate::storage::Storage;

/// Prepares the store of a server for this version, before any worker runs.
///
/// # Errors
/// The server must not start without a backup or a migration.
pub(crate) fn prepare(config: &Config, storage: &Storage) -> Result<()> {
    user_files::mark_if_new(&storage.engine())?;
    if let Some(source) = Source::of(config, storage, Occasion::Upgrade) {
        prepare_files(config, &source)?;
    }
    if let Some(database) = storage.database() {
        prepare_database(database, &storage.engine())?;
    }
    let format = format_of(&storage.engine())?;
    if format < Format::NEWEST {
        tracing::warn!(
            "the data keep format {format}, so that the version before can use them: `iris upgrade` says what remains to do"
        );
    }
    Ok(())
}

/// Makes a backup if another version has served the data last. Then finishes the upgrade, unless there are other nodes,
/// or the backup has failed.
fn prepare_files(config: &Config, source: &Source) -> Result<()> {
    let stored = format_of(&source.encrypted)?;
    let outdated = Some(stored).filter(|stored| *stored < Format::NEWEST && config.cluster.is_none());
    let has_backup = source.back_up_before_upgrade(config, outdated)?;
    if has_backup && outdated.is_some() {
        match Cell::raise_format(&source.encrypted) {
            Ok(()) => log_format(Format::NEWEST),
            // A server on a full disk has to start, because it still serves reads.
            Err(error) => {
                tracing::warn!("the upgrade is not finished, and the next start tries again: {error}")
            }
        }
    }
    Ok(())
}

/// Applies the migrations, or logs them if the role has no right to. Fails if the format of the data needs one of those.
fn prepare_database(database: &PostgresEngine, engine: &Engine) -> Result<()> {
    let missing = database.migrate()?;
    if missing.is_empty() {
        return Ok(());
    }
    let advice = advice_about_migrations(&Migration::script(&missing));
    let format = format_of(engine)?;
    if missing.iter().any(|migration| migration.format <= format) {
        bail!("{advice}");
    }
    tracing::warn!("the upgrade cannot be finished yet, because {advice}");
    Ok(())
}

/// Returns the format of the data in `engine`, or that with which they will begin.
fn format_of(engine: &Engine) -> Result<Format> {
    Ok(Cell::read(engine)?.map_or(Format::NEWEST, |cell| cell.format))
}

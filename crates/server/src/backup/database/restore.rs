//! Writes the backup of a database into an empty one.
//!
//! The next generation and the revocations since the backup are first applied in memory. So the database gets data that are
//! ready to be served, and an interruption cannot leave it with revoked rights. A region is served only after its rejoin, which
//! repeats the revocations, so that the other regions hear of them.

use std::collections::BTreeMap;

use anyhow::{Context, Result, bail};
use iris_server_limits::DATABASE_BATCH_BYTES;
use iris_store::{Change, Engine, NewRun};
use iris_store_postgres::PostgresEngine;
use iris_types::RunName;
use iris_worker::Generation;

use super::opened::{OpenedBackup, damaged_runs};
use crate::backup::chosen::{Chosen, RestoredFiles, begin_line};
use crate::backup::revocations::{self, has_revocations_to_repeat};
use crate::backup::since::Since;
use crate::config::{Config, Postgres};
use crate::files::progress::Progress;
use crate::node::{offline_core, region_recovery};
use crate::storage::{Storage, data_key, database, directory_owner};

/// Restores `backup` into the database `postgres` of the server `config`. The other arguments are those of
/// [`crate::backup::restore::restore_files`].
pub(in crate::backup) fn restore(
    config: &Config,
    postgres: &Postgres,
    backup: &Chosen,
    used: Generation,
    on_unreserved: impl FnOnce(&anyhow::Error),
) -> Result<RestoredFiles> {
    let Chosen { backups, directory, name, files, .. } = backup;
    let opened = OpenedBackup::open(directory, name, files).with_context(|| backup.others())?;
    if backups.has_parts(name) && config.files.enabled && config.file_place(config.cells().own()).is_none() {
        bail!(
            "the backup has files that users have sent, and this server has no store for them\n  set `directory` or a bucket in \
             [files]; with `enabled = false` in it, they are left behind"
        );
    }
    config.file_directory().iter().try_for_each(|files| directory_owner::check_new(files))?;
    let target = database::open_to_restore(postgres, refuse_data)?;
    let lost = damaged_runs(directory, files);

    set_key_ring(&opened.engine(), &backup.wrapped)?;
    let storage = Storage::in_memory(opened.engine(), &config.storage)?;
    let mut since = backup.revocations(directory);
    let own = postgres.revocations_directory.as_ref();
    if let Some(own) = own.filter(|own| *own != directory && Since::of(own).exists()) {
        since.extend(backup.revocations(own));
    }
    region_recovery::note_restore(&storage.engine())?;
    let all = since.revocations.as_slice();
    let (repeated_now, after_rejoin) =
        if config.regions.is_empty() { (all, &[][..]) } else { (&[][..], all) };
    let generation = begin_line(config, &storage, backup, used, repeated_now, on_unreserved)?;
    // This also shows that a server starts with the backup, before the database is changed.
    offline_core::flush(config, &storage).with_context(|| backup.others())?;
    if has_revocations_to_repeat(&storage.engine())? {
        tracing::warn!(
            "some revoked users are isolated or have damaged data, and are refused; once that has ended, stop all servers, \
             and run `iris restore --database`"
        );
    }
    revocations::store(&storage.engine(), after_rejoin)?;

    target.begin_restore()?;
    write_runs(&opened, &target)?;
    let lost_parts = backup.restore_parts(config)?;
    target
        .finish_restore(&opened.items())
        .context("the restore may be unfinished: run this command again")?;
    Ok(backup.restored(generation, since, lost, lost_parts))
}

fn refuse_data(target: &PostgresEngine) -> Result<()> {
    if !target.may_restore()? {
        bail!(
            "the database has data, which a restore would replace\n  stop all servers, and move the data away with \
             ALTER SCHEMA iris RENAME TO iris_before; or name an empty database in [storage.postgres]"
        );
    }
    Ok(())
}

/// Stores the key ring as the current master key wraps it.
fn set_key_ring(stored: &Engine, wrapped: &[u8]) -> Result<()> {
    let expected = stored.registers.read(data_key::REGISTER)?.map(|value| value.version);
    let change = Change { key: data_key::REGISTER.to_owned(), expected, bytes: wrapped.to_vec().into() };
    stored.registers.compare_and_set(&[change])?;
    Ok(())
}

/// Gives `target` exactly the runs of `backup`. Those that an interrupted restore has written are kept if they are the same.
fn write_runs(backup: &OpenedBackup, target: &PostgresEngine) -> Result<()> {
    let to = target.engine().runs;
    let found = target.backup_reader()?.runs()?;
    let mut found: BTreeMap<RunName, Vec<u8>> =
        found.into_iter().map(|run| (run.info.name, run.fingerprint)).collect();
    let mut batch: Vec<NewRun> = Vec::new();
    let mut batch_bytes = 0;
    let count = Progress::of_data("restoring");
    for info in backup.engine().runs.list()? {
        count(info.bytes);
        let run = backup.read_run(info.name)?;
        match found.remove(&run.name) {
            Some(fingerprint) if run.blocks.first().is_none_or(|first| first.ends_with(&fingerprint)) => {
                continue;
            }
            Some(_) => to.drop_runs(&[run.name])?,
            None => {}
        }
        batch.push(run);
        batch_bytes += info.bytes;
        if batch_bytes >= DATABASE_BATCH_BYTES as u64 {
            to.put(std::mem::take(&mut batch))?;
            batch_bytes = 0;
        }
    }
    to.put(batch)?;
    Ok(to.drop_runs(&found.into_keys().collect::<Vec<_>>())?)
}

//! Makes a backup or a repair while no server runs, by opening the store in this process.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_admin::client::give_job;
use iris_admin::messages::Job;

use super::database::source::DatabaseSource;
use super::source::Source;
use super::user_files::Occasion;
use super::writing::BackupSource as _;
use crate::config::Config;
use crate::storage::directory_lock::DirectoryLock;
use crate::storage::{Storage, data_key, directory_owner};

/// Does `job`, and returns a summary for the operator. Calls `on_wait` if another process has the data directory. If a
/// server has started meanwhile, it gets the job through `socket`.
pub fn run(config: &Config, socket: &Path, job: &Job, on_wait: impl FnOnce(&Path)) -> Result<String> {
    if let (Some(postgres), Job::BackUp { to, keep }) = (&config.storage.postgres, job) {
        directory_owner::check_new(to)?;
        // Other cores may be running, and a server that starts meanwhile need not wait.
        let storage = Storage::open_without_lease(&config.storage, postgres)?;
        let source = storage.and_then(|storage| DatabaseSource::of(config, &storage, Occasion::Stopped));
        let source = source.context("no server runs, and the database has no data: is it the right one?")?;
        return source.back_up(to, *keep);
    }
    let directory = config.storage.directory()?;
    directory_owner::check(directory)?;
    if !data_key::exists(directory) {
        bail!("no server runs, and {} has no data key: is this its directory?", directory.display());
    }
    let _lock = DirectoryLock::wait(Some(directory), on_wait);
    if let Some(text) = give_job(socket, job)? {
        return Ok(text);
    }
    let storage = Storage::open(&config.storage)?;
    let text =
        Source::of(config, &storage, Occasion::Stopped).context("no files").and_then(|source| match job {
            Job::BackUp { to, keep } => source.back_up(to, *keep),
            Job::Repair { from } => source.repair(from),
            Job::PrepareUpgrade => source.prepare_upgrade(config),
        });
    storage.close();
    text
}

//! Makes a backup or a repair while no server runs, by opening the data directory in this process.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_admin::client::give_job;
use iris_admin::messages::Job;

use super::source::Source;
use crate::config;
use crate::storage::directory_lock::DirectoryLock;
use crate::storage::{Storage, data_key, directory_owner};

/// Does `job`, and returns a summary for the operator. Calls `on_wait` if another process has the data directory. If a
/// server has started meanwhile, it gets the job through `socket`.
pub fn run(
    config: &config::Storage,
    socket: &Path,
    job: &Job,
    on_wait: impl FnOnce(&Path),
) -> Result<String> {
    let directory = config.directory()?;
    directory_owner::check(directory)?;
    if !data_key::exists(directory) {
        bail!("no server runs, and {} has no data key: is this its directory?", directory.display());
    }
    let _lock = DirectoryLock::wait(Some(directory), on_wait);
    if let Some(text) = give_job(socket, job)? {
        return Ok(text);
    }
    let storage = Storage::open(config)?;
    let text = Source::of(&storage, false).context("no files").and_then(|source| match job {
        Job::BackUp { to, keep } => source.back_up(to, *keep),
        Job::Repair { from } => source.repair(from),
    });
    storage.close();
    text
}

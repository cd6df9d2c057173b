//! The steps of a move that touch data, files or backups. They have to run as the server's user, and can be repeated.
//!
//! Each takes the path of this machine's configuration.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use iris_admin::client::give_job;
use iris_admin::messages::Job;
use iris_server_limits::{BACKUP_TURN_MS, BACKUP_WAIT_WARNING_MS};

use super::{NEXT, shared_places};
use crate::backup::directory::UnderWay;
use crate::backup::{import, without_server};
use crate::config::{Config, Role};
use crate::files::moving::move_files;
use crate::line::place::hand_over_store;
use crate::storage::moved_mark;

/// Opens the shared places to the other machines.
pub fn offer(file: &Path) -> Result<()> {
    shared_places::offer(&cluster(file)?)
}

/// Shows the first machine that this one reaches the shared places.
pub fn confirm(file: &Path) -> Result<()> {
    shared_places::confirm(&Config::read(file)?)
}

/// Reserves the database, and copies the files while the single server runs.
pub fn copy_ahead(file: &Path) -> Result<()> {
    let new = cluster(file)?;
    import::reserve(&new)?;
    let old = Config::read(file)?;
    if old.file_directory().is_some() {
        let lost = move_files(&old, &new)?.lost;
        ensure!(
            lost.is_empty(),
            "the server has lost files: {}\n  get them back with `iris repair --from BACKUPS`, or use `iris repair --give-up`",
            lost.join(", ")
        );
    }
    // This finds what would hinder the last backup, and makes that one short.
    back_up(file)
}

/// Backs the stopped server up, copies its data, and lets the cores start instead of it.
pub fn hand_over(file: &Path) -> Result<()> {
    let old = Config::read(file)?;
    let new = cluster(file)?;
    let data = old.storage.directory()?;
    if !moved_mark::exists(data) {
        back_up(file)?;
        if old.file_directory().is_some() {
            hand_over_store(&old, &new)?;
        }
        import::copy_server(&old, &new, import::Purpose::Move { retire: &|| moved_mark::write(data) })?;
    }
    import::release(&new)?;
    if let Err(error) = shared_places::remove_receipts(&new) {
        tracing::warn!("remove the folders move-* among the backups and files yourself: {error:#}");
    }
    Ok(())
}

/// Makes a backup, whether or not the server runs.
pub fn back_up(file: &Path) -> Result<()> {
    let config = Config::read(file)?;
    let backup = config.backup.as_ref().context("the configuration has no [backup]")?;
    let job = Job::BackUp { to: backup.directory.clone(), keep: None };
    let socket = &config.admin.socket;
    let attempt =
        || give_job(socket, &job)?.map_or_else(|| without_server::run(&config, socket, &job, |_| {}), Ok);
    // A server that has just started often makes or checks a backup itself. Its socket gives that error only as text.
    let under_way = UnderWay(backup.directory.clone()).to_string();
    for _ in 0..BACKUP_WAIT_WARNING_MS / BACKUP_TURN_MS {
        match attempt() {
            Err(error) if error.to_string().contains(&under_way) => {
                std::thread::park_timeout(Duration::from_millis(BACKUP_TURN_MS))
            }
            done => return done.map(drop),
        }
    }
    bail!(under_way)
}

/// Reads the cluster's configuration as if it were in `file` already, so that the witness gets its later name. It shares the
/// lease with the cores, which keep trying to start.
fn cluster(file: &Path) -> Result<Config> {
    Config { file: Some(file.to_owned()), ..Config::read(&file.with_file_name(NEXT))? }.with_role(Role::All)
}

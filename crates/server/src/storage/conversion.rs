//! Converts a data directory of 0.1 at the first start, and keeps all other commands away from it until then.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use iris_conversion::{LostRun, MovedKind, OLD_FILES, Options, Progress};
use iris_server_files::wall;
use iris_store::key_ring::MasterKeys;

use super::{data_key, files, master_keys, origin, randomness};
use crate::config;

/// Error for a data directory that has to be converted before it is used.
#[derive(Debug, thiserror::Error)]
#[error(
    "{} has data of Iris 0.1, which are not converted yet\n  start the server once, with `iris serve` or `iris dev`: it \
     converts them, and keeps the old files",
    .0.display()
)]
pub struct Unconverted(PathBuf);

/// Refuses a data directory that has to be converted. Changes nothing, and ignores all other problems.
pub fn check_converted(config: &config::Storage) -> Result<(), Unconverted> {
    let Some(directory) = &config.directory else { return Ok(()) }; // 0.1 knew only files.
    let open = master_keys(config).and_then(|master| data_key::read(directory, &master)).ok();
    if iris_conversion::is_needed(directory, open.as_ref().map(|open| &open.ring.current)) {
        return Err(Unconverted(directory.clone()));
    }
    Ok(())
}

/// Refuses a data directory that has to be converted, or of which this is unknown because `master` does not open it.
pub(super) fn check_before_writing(directory: &Path, master: &MasterKeys) -> Result<()> {
    let open = data_key::exists(directory).then(|| data_key::read(directory, master)).transpose()?;
    if open.is_some_and(|open| iris_conversion::is_needed(directory, Some(&open.ring.current))) {
        return Err(Unconverted(directory.to_owned()).into());
    }
    Ok(())
}

/// Converts the data directory, or finishes its conversion.
pub(super) fn convert(config: &config::Storage) -> Result<()> {
    let directory = config.directory()?;
    let master = master_keys(config)?;
    let old_key = data_key::read(directory, &master)?.ring.current;
    let (new_key, wrapped_key) = data_key::make(&master.current)?;
    let options = Options {
        old_key: &old_key,
        new_key: &new_key,
        wrapped_key: &wrapped_key,
        files: files::engine_config(config)?,
        registers: &[origin::of_0_1()],
        randomness: randomness(),
        now: wall(),
        report: &log_progress,
    };
    tracing::info!("{} has data of Iris 0.1: converting them", directory.display());
    iris_conversion::convert(directory, &options)
        .with_context(|| format!("cannot convert the data of Iris 0.1 in {}", directory.display()))
}

/// Logs where the files of 0.1 are, as long as the operator has not removed them.
pub(super) fn log_old_files(directory: &Path) {
    for entry in std::fs::read_dir(directory).into_iter().flatten().flatten() {
        if entry.file_name().to_string_lossy().starts_with(OLD_FILES) {
            tracing::info!(
                "{} has the data as Iris 0.1 left them: remove it when you no longer want to go back",
                entry.path().display()
            );
        }
    }
}

fn log_progress(progress: Progress) {
    match progress {
        Progress::KindMoved(MovedKind { from, to, messages, is_shared }) => {
            let shared = if is_shared { ", which other messages have, too" } else { "" };
            tracing::warn!(
                "the body kind {from} is reserved now: {messages} messages get the kind {to}{shared}"
            );
        }
        Progress::RunLost(LostRun { name, rows, contents }) => {
            tracing::warn!("the run {name} is in the quarantine: going on without its {rows} {contents}");
        }
        Progress::Vnodes { done, all } if done * 10 / all > (done - 1) * 10 / all => {
            tracing::info!("converted {done} of {all} vnodes");
        }
        Progress::Vnodes { .. } => {}
        Progress::Checked { messages, rows } => {
            tracing::info!("wrote {rows} rows with {messages} messages, and read them again");
        }
    }
}

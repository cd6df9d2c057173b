//! Moves a damaged file of a stopped server aside, so that the server can start without it.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use iris_admin::files::Room;
use iris_store_local::{Config, RealDisk};

use super::directory_owner;

/// The result of a quarantine.
pub struct Quarantined {
    /// The files in which the damaged data are kept.
    pub kept: Vec<PathBuf>,
    /// Descriptions of the data that the server has lost.
    pub lost: Vec<String>,
}

/// Moves the damaged data of `file` to the quarantine. Fails without changes unless `accept_loss` is set.
pub fn quarantine(directory: &Path, file: &str, accept_loss: bool) -> Result<Quarantined> {
    directory_owner::check(directory)?;
    let disk = RealDisk::open(directory).with_context(|| format!("cannot use {}", directory.display()))?;
    if !accept_loss {
        let size = std::fs::metadata(directory.join(file)).map(|it| Room::of_file(it.len()).size());
        let size = size.map(|size| format!(" (up to {size})")).unwrap_or_default();
        bail!(
            "what is in {file} will be missing afterwards{size}: back up {} first, then add --accept-loss",
            directory.display()
        );
    }
    // The engine uses this id only when it creates a store, which does not happen here.
    let report = iris_store_local::quarantine(&disk, &Config::new([0; 16]), file)?;
    Ok(Quarantined {
        kept: report.kept.iter().map(|kept| directory.join(kept)).collect(),
        lost: report.lost.iter().map(ToString::to_string).collect(),
    })
}

//! The file that keeps servers from starting on a data directory whose restore is unfinished.

use std::path::Path;

use anyhow::{Result, bail};

/// Name of a file that exists in the data directory while a restore is under way.
pub(crate) const UNFINISHED: &str = "restoring";

/// Returns an error if an interrupted restore has left the data directory incomplete.
pub(crate) fn check_restored(directory: &Path) -> Result<()> {
    if directory.join(UNFINISHED).exists() {
        bail!("a restore into {} was interrupted: run `iris restore` again", directory.display());
    }
    Ok(())
}

//! The files that keep servers and commands away from a data directory whose contents a cluster has taken over.
//!
//! One lies with the data. The other lies beside the witness, for a disk that goes back to a snapshot. It names the line, so it
//! does not refuse what a restore or an import puts there later.

use std::path::{Path, PathBuf};

use anyhow::Result;
use iris_server_files::write_new;

use crate::config::Config;
use crate::line::LineId;

const FILE: &str = "moved";
const EXPLANATION: &[u8] =
    b"A cluster has taken the data of the single server over. Iris no longer starts on them.\n";

pub(crate) fn exists(directory: &Path) -> bool {
    directory.join(FILE).exists()
}

pub(crate) fn write(directory: &Path) -> Result<()> {
    write_new(&directory.join(FILE), EXPLANATION, 0o644)
}

/// Records beside the witness that `line` has moved. A failure is only logged, as for the witness itself.
pub(crate) fn write_witness(config: &Config, line: &LineId) {
    if let Some(Err(error)) = witness_file(config, line).map(|file| write_new(&file, EXPLANATION, 0o644)) {
        tracing::warn!("{error:#}; a snapshot of the single server's data is not refused");
    }
}

pub(super) fn has_witness(config: &Config, line: &LineId) -> bool {
    witness_file(config, line).is_some_and(|file| file.exists())
}

fn witness_file(config: &Config, line: &LineId) -> Option<PathBuf> {
    Some(config.file.as_ref()?.with_file_name("witness").join(format!("{FILE}-{line}.txt")))
}

//! The operating system's limit of open files and sockets.

use anyhow::{Result, bail};
use iris_server_limits::DESCRIPTORS_RESERVED;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the limit of open files as far as possible. Returns the number of client connections for which it leaves
/// room.
pub(crate) fn connections_max() -> Result<usize> {
    let limit = raised();
    match limit.saturating_sub(DESCRIPTORS_RESERVED) {
        0 => bail!(
            "only {limit} files may be open, {DESCRIPTORS_RESERVED} of them are needed beside connections\n  \
             raise the limit: LimitNOFILE in a systemd unit, or ulimit -n"
        ),
        connections => Ok(usize::try_from(connections).unwrap_or(usize::MAX)),
    }
}

/// Raises the soft limit of open files to the hard limit and returns it. Operating systems keep the soft limit low only
/// for programs that call `select`, which Iris does not.
fn raised() -> u64 {
    let limit = getrlimit(Resource::Nofile);
    if let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, ..limit }) {
        tracing::warn!(%error, "cannot raise the limit of open files");
    }
    // The system returns `None` if there is no limit.
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

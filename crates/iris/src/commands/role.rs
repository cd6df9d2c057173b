//! The values of `--role`. The comments are the help texts that users read.

use clap::ValueEnum;
use iris_server::config;

/// The parts of a server that one process runs.
#[derive(Clone, Copy, Debug, Default, ValueEnum)]
pub(crate) enum Role {
    /// Serves clients, and has no data
    Edge,
    /// Has the data, and serves edges
    Core,
    /// Both
    #[default]
    All,
}

impl From<Role> for config::Role {
    fn from(role: Role) -> Self {
        match role {
            Role::Edge => Self::Edge,
            Role::Core => Self::Core,
            Role::All => Self::All,
        }
    }
}

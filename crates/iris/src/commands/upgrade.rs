//! `iris upgrade`: shows the versions of all nodes and the format of the data, or finishes an upgrade.

use anyhow::{Result, bail};
use clap::Args;
use iris_admin::messages::{AdminRequest, NOT_A_REQUEST};

use super::selection::{ServerSelection, run_request};

#[derive(Debug, Args)]
pub(crate) struct Upgrade {
    /// Give the data of all regions the newest format. Nodes of earlier versions are refused afterwards, and only a
    /// backup leads back
    #[arg(long)]
    pub(crate) finish: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(crate) fn run(arguments: &Upgrade) -> Result<()> {
    match run_request(&arguments.server, &AdminRequest::Upgrade { finish: arguments.finish }) {
        Err(error) if error.to_string().starts_with(NOT_A_REQUEST) => bail!(
            "the server still runs a version without this command: restart it, or ask a core that is upgraded"
        ),
        result => result,
    }
}

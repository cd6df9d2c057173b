//! `iris upgrade`: shows the versions of all nodes and the format of the data, or prepares or finishes an upgrade.

use anyhow::{Result, bail};
use clap::Args;
use iris_admin::client::give_job;
use iris_admin::messages::{AdminRequest, Job, NOT_A_REQUEST};
use iris_stdio::print_line;

use super::selection::{ServerSelection, run_request};

#[derive(Debug, Args)]
pub(crate) struct Upgrade {
    /// Give the data of all regions the newest format. Nodes of earlier versions are refused afterwards, and only a
    /// backup leads back
    #[arg(long)]
    pub(crate) finish: bool,
    /// Have the running server make most of the backup with which the next version begins, so that its start is short
    #[arg(long, conflicts_with = "finish")]
    pub(crate) prepare: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(crate) fn run(arguments: &Upgrade) -> Result<()> {
    if arguments.prepare {
        return prepare(&arguments.server);
    }
    match run_request(&arguments.server, &AdminRequest::Upgrade { finish: arguments.finish }) {
        Err(error) if error.to_string().starts_with(NOT_A_REQUEST) => bail!(
            "the server still runs a version without this command: restart it, or ask a core that is upgraded"
        ),
        result => result,
    }
}

fn prepare(server: &ServerSelection) -> Result<()> {
    match give_job(&server.socket()?, &Job::PrepareUpgrade) {
        Ok(Some(text)) => print_line!("{text}"),
        Ok(None) => print_line!("nothing to prepare: no server runs"),
        Err(error) if error.to_string().starts_with(NOT_A_REQUEST) => {
            print_line!(
                "the running version cannot prepare an upgrade, so the new one makes the whole backup at its start"
            );
        }
        Err(error) => return Err(error),
    }
    Ok(())
}

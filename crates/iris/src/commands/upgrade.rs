//! Arguments of `iris upgrade`. The comments are the help texts that users read.

use clap::Args;

use super::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Upgrade {
    /// Give the data of all regions the newest format. Nodes of earlier versions are refused afterwards, and only a
    /// backup leads back
    #[arg(long)]
    pub(crate) finish: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

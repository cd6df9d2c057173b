//! Arguments of `iris admin home`.

use std::path::PathBuf;

use clap::Args;
use iris_types::UserId;

use super::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Home {
    /// The users. A name that nobody has yet gets its home in advance
    #[arg(required_unless_present = "file")]
    pub(crate) users: Vec<UserId>,
    /// File with further names, one on each line
    #[arg(long)]
    pub(crate) file: Option<PathBuf>,
    /// Move them to this region, and wait until they are there. They go on chatting, and the moves go on if this command ends
    #[arg(long, value_name = "REGION")]
    pub(crate) to: Option<String>,
    /// Cancel their moves that have not ended
    #[arg(long, conflicts_with = "to")]
    pub(crate) cancel: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

//! Arguments of the commands of `iris admin` about the whole organisation.

use clap::Subcommand;
use iris_types::UserId;

use super::ServerSelection;

#[derive(Debug, Subcommand)]
pub(crate) enum Organisation {
    /// Show or change the organisation's name and limits. They take precedence over the configuration file, and apply
    /// everywhere within two seconds
    Settings {
        /// Set a limit or the name, like group_members=800 or "name=Example Org". Can be repeated
        #[arg(long, value_name = "KEY=VALUE")]
        set: Vec<String>,
        /// Remove a setting, so that the configuration file applies again. Can be repeated
        #[arg(long, value_name = "KEY")]
        reset: Vec<String>,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// List the groups whose owner is suspended or erased
    Ownerless {
        /// List the members of this group instead
        #[arg(long)]
        group: Option<String>,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Make a member the owner of a group that `iris admin ownerless` lists. All members are told
    SetOwner {
        #[arg(long)]
        group: String,
        #[arg(long)]
        user: UserId,
        #[command(flatten)]
        server: ServerSelection,
    },
}

//! Arguments of `iris sign-in`, and of the commands of `iris admin` that manage accounts.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use iris_types::UserId;
use iris_worker::account::{DisplayName, Role};

use super::ServerSelection;

#[derive(Debug, Subcommand)]
pub(crate) enum Accounts {
    /// Make an account, and print the link with which its user chooses a passkey or a password. The link works once,
    /// within 7 days. Repeat the command to replace a link that was not used
    Invite {
        /// Display name, like "Anna Schmidt"
        #[arg(long)]
        name: Option<DisplayName>,
        /// owner, administrator or standard. Unless given, a new account is a standard user's
        #[arg(long)]
        role: Option<Role>,
        #[command(flatten)]
        link: NewLink,
    },
    /// Print a link for a user who cannot sign in any more. It works once, within 24 hours. Using it replaces the
    /// password or passkey, and signs out all other devices
    Recover(NewLink),
    /// Change a user's display name. The user name stays
    Rename {
        #[arg(long)]
        user: UserId,
        /// New display name, like "Anna Weber"
        #[arg(long)]
        name: DisplayName,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Set a user's role. It applies at once. Administrators and owners use the console of the web client
    Role {
        #[arg(long)]
        user: UserId,
        /// owner, administrator or standard
        #[arg(long)]
        role: Role,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Sign a user out everywhere, refuse every sign-in and token until `iris admin resume`, and take the user out of all
    /// groups
    Suspend {
        #[arg(long)]
        user: UserId,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Delete a user who has been suspended for 30 days: display name, password, passkeys, devices and inbox. The user's
    /// messages stay in their conversations. This cannot be undone, and the user name can never be used again
    Erase {
        #[arg(long)]
        user: UserId,
        /// Do not wait for the 30 days
        #[arg(long)]
        now: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Let a suspended user sign in again. Groups have to add the user anew
    Resume {
        #[arg(long)]
        user: UserId,
        #[command(flatten)]
        server: ServerSelection,
    },
}

#[derive(Debug, Args)]
pub(crate) struct NewLink {
    /// Name with which the user signs in, like `anna`. It never changes
    #[arg(long)]
    pub(crate) user: UserId,
    /// Address of the web client, like https://chat.example.org. Unless given, it follows from the server's name
    /// or certificate, and its port
    #[arg(long)]
    pub(crate) url: Option<String>,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

#[derive(Debug, Args)]
pub(crate) struct Audit {
    /// Only changes that this user has made in the console
    #[arg(long)]
    pub(crate) actor: Option<String>,
    /// Only changes of this user
    #[arg(long)]
    pub(crate) target: Option<String>,
    /// Only changes of this kind, like `suspend`
    #[arg(long)]
    pub(crate) action: Option<String>,
    /// Greatest number of entries to print
    #[arg(long, default_value_t = 100)]
    pub(crate) last: usize,
    /// Print each entry as a line of JSON
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

#[derive(Debug, Args)]
pub(crate) struct SignIn {
    /// Your user name
    #[arg(long = "as", value_name = "USER")]
    pub(crate) user: UserId,
    /// Address of the web client, like https://chat.example.org
    #[arg(long)]
    pub(crate) url: String,
    /// PEM file with the certificates to trust. Without it, those of the system are trusted
    #[arg(long)]
    pub(crate) ca: Option<PathBuf>,
    /// Directory for the session and the messages of this device
    #[arg(long)]
    pub(crate) state: PathBuf,
}

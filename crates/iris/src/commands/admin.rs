//! `iris admin`: requests to a running server through its administration socket, and changes of the data of a stopped
//! server.

pub(super) mod accounts;
mod audit;
mod bot;
mod cells;
mod certs;
mod clock;
mod cluster;
mod export;
mod files;
pub(super) mod homes;
mod import;
mod keys;
mod node;
mod open_groups;
mod organisation;
mod quarantine;
pub(super) mod report;
mod salvage;
mod secrets;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Result, bail};
use clap::Subcommand;
use iris_admin::messages::AdminRequest;
use iris_server::config::interval;
use iris_types::{DeviceId, UserId, pasted};

use self::accounts::Accounts;
use self::audit::Audit;
use self::certs::Certs;
use self::cluster::ClusterStatus;
use self::homes::Home;
use self::open_groups::OpenGroups;
use self::organisation::Organisation;
use super::selection::{ServerSelection, run_request};

#[derive(Debug, Subcommand)]
pub(crate) enum Admin {
    #[command(flatten)]
    Accounts(Accounts),
    #[command(flatten)]
    Organisation(Organisation),
    #[command(flatten)]
    OpenGroups(OpenGroups),
    /// Make bots, and give and revoke their API keys
    #[command(subcommand)]
    Bot(bot::Bot),
    /// List webhooks and API keys with their makers, end them, or keep those of somebody who has left
    #[command(subcommand)]
    Secrets(secrets::Secrets),
    /// Show the room that users' files take, remove files, or move them to another store
    #[command(subcommand)]
    Files(files::Files),
    /// Print the audit log, the newest entry first: the changes made in the console and with `iris admin`
    Audit(Audit),
    /// List a user's devices
    Devices {
        #[arg(long)]
        user: UserId,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Refuse a token, a device, or all tokens that a user has. Their connections end
    Revoke {
        /// Refuse all tokens issued to this user so far. Connections end at once. The command takes up to two seconds,
        /// because tokens may be dated one second ahead. A token made after it works
        #[arg(long, required_unless_present = "token", conflicts_with = "token")]
        user: Option<UserId>,
        /// Refuse only this device of the user, for ever, as lost or stolen: the messages written on it get a warning.
        /// Also refuses the user's present tokens that name no device, because any device could use them.
        /// `iris admin devices` lists the names
        #[arg(long, requires = "user")]
        device: Option<DeviceId>,
        /// The device is only no longer used, and nobody else has it: its messages get no warning
        #[arg(long, requires = "device")]
        retired: bool,
        /// Refuse this token
        #[arg(long)]
        token: Option<String>,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Show in which regions users are at home, or move them to another one
    Home(Home),
    /// Show the cells with their weights, set a weight, or rebalance a region
    Cells(cells::Cells),
    /// Show the nodes and their problems; for a cluster also its cores, their vnodes, and the database
    Status(ClusterStatus),
    /// Show the time by which the server deletes, or confirm a clock that has jumped
    Clock(clock::Clock),
    /// Move a vnode to another core of the cluster. It stays there while that core is alive and not drained
    Move {
        /// Number of the vnode, as `iris admin status --vnodes` shows it
        #[arg(long)]
        vnode: u16,
        /// Name of the core, or of one of its further workers, like `core-1/2`
        #[arg(long, required_unless_present = "undo")]
        to: Option<String>,
        /// Let the cluster choose the vnode's core again
        #[arg(long, conflicts_with = "to")]
        undo: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Move all vnodes of a core to the other cores, and give it none from now on, also after it restarts
    Drain {
        /// Name of the core
        node: String,
        /// Give the core its vnodes again
        #[arg(long)]
        undo: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Make this server the one that deletes in its file store and backup directories, in place of any other copy of its data.
    /// Says first what it will delete, and asks
    TakeOver {
        /// Do not ask
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Run a drill: force a level of overload on the node that is asked. People notice it as they would real overload
    Overload {
        /// 1 drops typing notices, 2 also presence, 3 delays receipts, 4 refuses lists and older histories, 5 all new messages.
        /// 0 ends the drill
        #[arg(long, value_parser = clap::value_parser!(u8).range(0..=5))]
        level: u8,
        /// Time after which the drill ends by itself, such as 30s or 5m, and at most 1h
        #[arg(long = "for", value_name = "TIME", default_value = "5m", value_parser = interval)]
        duration: Duration,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// List the users, conversations and requests that are refused because they have met a defect of Iris
    Isolated {
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Serve again what `iris admin isolated` lists, usually after an update has repaired the defect
    #[command(group = clap::ArgGroup::new("lifted").required(true))]
    Lift {
        /// This user, and all requests of the user
        #[arg(long, group = "lifted")]
        user: Option<UserId>,
        /// This conversation, and all requests in it
        #[arg(long, group = "lifted")]
        conversation: Option<String>,
        /// Everything that is isolated
        #[arg(long, group = "lifted")]
        all: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Write all data of a stopped server to one file, encrypted with its master key. An interrupted export can be
    /// repeated
    Export {
        /// File to write. It must not exist
        #[arg(long)]
        to: PathBuf,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Copy all data of an export, or of another server that is stopped, to this server, which has none. This moves data
    /// from a directory to PostgreSQL, or back. An interrupted import can be repeated
    Import {
        /// File of `iris admin export`, configuration file of the other server, or its directory if it was started with
        /// `iris dev`
        #[arg(long)]
        from: PathBuf,
        /// Master key of the server that has made the export, if this server has another one
        #[arg(long)]
        master_key_file: Option<PathBuf>,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Count the messages that a lost region has accepted after the end of its recovery copy, and send them again where
    /// that is safe. Run it at a core that has replaced the region. It can be repeated
    Salvage {
        /// Configuration file of a core of the lost region, whose database is back
        #[arg(long)]
        from: PathBuf,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Show the keys that encrypt the stored data, and how far their rotation is, or rotate one while the server runs
    Keys(keys::Keys),
    /// Let a machine join the cluster, or remove a node from it
    #[command(subcommand)]
    Node(node::Node),
    /// Make and renew the certificates with which the nodes of a cluster know each other
    #[command(subcommand)]
    Certs(Certs),
    /// Print the tables of the database as SQL, for a server that must not create them itself
    Schema,
    /// Move a damaged file of a stopped server aside, so that the server can start without it. Prints what is lost
    Quarantine {
        /// File that `iris doctor --verify` has named
        #[arg(long)]
        file: String,
        /// Required, because the data in the file are missing afterwards
        #[arg(long)]
        accept_loss: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
}

pub(crate) fn run(command: &Admin) -> Result<()> {
    match command {
        Admin::Accounts(command) => accounts::run(command),
        Admin::Bot(command) => bot::run(command),
        Admin::Secrets(command) => secrets::run(command),
        Admin::Files(command) => files::run(command),
        Admin::Audit(arguments) => audit::run(arguments),
        Admin::Organisation(command) => organisation::run(command),
        Admin::OpenGroups(command) => open_groups::run(command),
        Admin::Devices { user, server } => {
            run_request(server, &AdminRequest::ListDevices { user: user.to_string() })
        }
        Admin::Revoke { user: Some(user), device: Some(device), retired: true, server, .. } => run_request(
            server,
            &AdminRequest::RetireDevice { user: user.to_string(), device: device.to_string() },
        ),
        Admin::Revoke { user, device, token, server, .. } => {
            run_request(server, &revocation(user.as_ref(), device.as_ref(), token.as_deref())?)
        }
        Admin::Home(arguments) => homes::run(arguments),
        Admin::Cells(arguments) => cells::run(arguments),
        Admin::Salvage { from, server } => salvage::run(from, server),
        Admin::Clock(arguments) => clock::run(arguments),
        Admin::Status(status) => cluster::status(status),
        Admin::Move { vnode, to, server, .. } => cluster::move_vnode(server, *vnode, to.as_deref()),
        Admin::Drain { node, undo, server } => cluster::drain(server, node, *undo),
        Admin::Overload { level, duration, server } => {
            run_request(server, &AdminRequest::Overload { level: *level, seconds: duration.as_secs() })
        }
        Admin::TakeOver { yes, server } => {
            run_request(server, &AdminRequest::TakeOver { confirmed: false })?;
            super::consent::require(*yes, "make this the real server")?;
            run_request(server, &AdminRequest::TakeOver { confirmed: true })
        }
        Admin::Isolated { server } => run_request(server, &AdminRequest::ListIsolations),
        Admin::Lift { user: Some(user), server, .. } => {
            run_request(server, &AdminRequest::LiftUser { user: user.to_string() })
        }
        Admin::Lift { conversation: Some(conversation), server, .. } => {
            run_request(server, &AdminRequest::LiftConversation { conversation: conversation.clone() })
        }
        Admin::Lift { all: true, server, .. } => run_request(server, &AdminRequest::LiftAll),
        Admin::Lift { .. } => bail!("give --user, --conversation or --all"),
        Admin::Export { to, server } => export::run(server, to),
        Admin::Import { from, master_key_file, server } => {
            import::run(from, master_key_file.as_deref(), server)
        }
        Admin::Keys(arguments) => keys::run(arguments),
        Admin::Node(command) => node::run(command),
        Admin::Certs(command) => certs::run(command),
        Admin::Schema => Ok(iris_stdio::print(format_args!("{}", iris_store_postgres::whole_schema()))?),
        Admin::Quarantine { file, accept_loss, server } => quarantine::run(server, file, *accept_loss),
    }
}

fn revocation(user: Option<&UserId>, device: Option<&DeviceId>, token: Option<&str>) -> Result<AdminRequest> {
    Ok(match (user, device, token) {
        (Some(user), Some(device), _) => {
            AdminRequest::RevokeDevice { user: user.to_string(), device: device.to_string() }
        }
        (Some(user), None, _) => AdminRequest::RevokeUser { user: user.to_string() },
        (None, _, Some(token)) => {
            AdminRequest::RevokeToken { token: pasted::word(token.as_bytes())?.as_str().to_owned() }
        }
        (None, _, None) => bail!("give --user or --token"),
    })
}

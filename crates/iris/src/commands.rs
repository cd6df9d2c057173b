//! The command line: all commands with their arguments. Its comments are the help texts that users read.

mod accounts;
mod certs;
mod homes;
mod organisation;
mod upgrade;

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Parser, Subcommand};
use iris_bench::options::Scenario;
use iris_types::{DeviceId, UserId};

use crate::config::{Role, interval};

pub(crate) use self::accounts::{Accounts, Audit, NewLink, SignIn};
pub(crate) use self::certs::Certs;
pub(crate) use self::homes::Home;
pub(crate) use self::organisation::Organisation;
pub(crate) use self::upgrade::Upgrade;

/// Self-hosted messaging: durable, ordered, exactly once
#[derive(Debug, Parser)]
#[command(name = "iris", version, propagate_version = true)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Start a server for development, with its own certificates, token secret and data in one directory
    Dev(Dev),
    /// Make this machine a server: write its configuration and secrets, start it, and wait for its certificate
    Setup(Setup),
    /// Start a server from a configuration file
    Serve(Serve),
    /// Chat in the terminal, or from a script with --json
    Chat(Chat),
    /// Sign this terminal in to your account, with a code from the web client
    SignIn(SignIn),
    /// Print a token for a user, and nothing else
    Token(Token),
    /// Administer a running server, or repair the data of a stopped one
    #[command(subcommand)]
    Admin(Admin),
    /// Check machine, configuration and data, and print what to do about each problem
    Doctor(Doctor),
    /// Copy the data while the server runs, or check such a copy
    Backup(Backup),
    /// Write a backup into an empty data directory, or finish the restore of a database
    Restore(Restore),
    /// Replace damaged parts of the data from a backup, while the server runs or while it is stopped
    Repair(Repair),
    /// Show the versions of all nodes and the format of the data, or finish an upgrade
    Upgrade(Upgrade),
    /// Measure a server under load
    #[command(subcommand)]
    Bench(Scenario),
}

#[derive(Debug, Args)]
pub(crate) struct Dev {
    /// Directory for all files of the server
    #[arg(long, default_value = "iris-dev")]
    pub(crate) dir: PathBuf,
    /// Address for clients. Port 0 takes a free one
    #[arg(long, default_value_t = Dev::DEFAULT_ADDRESSES[0])]
    pub(crate) listen: SocketAddr,
    /// Address for browsers over HTTPS [default: 127.0.0.1:7444, or a free port if --listen is not the default]
    #[arg(long)]
    pub(crate) web_listen: Option<SocketAddr>,
    /// Port for browsers on this machine over plain HTTP [default: 7445, or a free port if --listen is not the default]
    #[arg(long)]
    pub(crate) http_port: Option<u16>,
    /// Run a cluster of this many cores on three PostgreSQL servers, all on this machine
    #[arg(long, value_name = "CORES", value_parser = clap::value_parser!(u8).range(1..=9))]
    pub(crate) cluster: Option<u8>,
    /// Run this many regions on this machine: eu, us, asia, africa, oceania. Commands on standard input cut and heal them
    #[arg(long, conflicts_with = "cluster", value_parser = clap::value_parser!(u8).range(2..=5))]
    pub(crate) regions: Option<u8>,
    /// Delay in each direction between two regions, like eu-us=90ms
    #[arg(long, requires = "regions")]
    pub(crate) delay: Vec<String>,
    /// TOML file with values that replace defaults of [server], [storage], [limits] and [worker]
    #[arg(long, hide = true)]
    pub(crate) overrides: Option<PathBuf>,
    /// Make no accounts at the first start, so that a benchmark or test begins with empty data
    #[arg(long, hide = true)]
    pub(crate) no_accounts: bool,
}

/// Returns a loopback address with this port.
const fn here(port: u16) -> SocketAddr {
    SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), port)
}

impl Dev {
    /// Default addresses: for clients that are not browsers, for browsers over HTTPS, and for browsers over plain HTTP.
    pub(crate) const DEFAULT_ADDRESSES: [SocketAddr; 3] = [here(7_443), here(7_444), here(7_445)];

    pub(crate) fn web_listen(&self) -> SocketAddr {
        let [_, https, _] = self.default_addresses();
        self.web_listen.unwrap_or(https)
    }

    pub(crate) fn http_port(&self) -> u16 {
        let [.., http] = self.default_addresses();
        self.http_port.unwrap_or(http.port())
    }

    /// Returns the default addresses. If `--listen` has another value, free ports are used for browsers, so that two
    /// servers on one machine do not collide.
    fn default_addresses(&self) -> [SocketAddr; 3] {
        let [listen, ..] = Self::DEFAULT_ADDRESSES;
        if self.listen == listen { Self::DEFAULT_ADDRESSES } else { [self.listen, here(0), here(0)] }
    }
}

#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("source"))]
pub(crate) struct Setup {
    /// Name under which people reach the server, like chat.example.org. Without further options the certificate comes from
    /// Let's Encrypt, to whose terms you thereby agree
    pub(crate) name: String,
    /// Sign the certificates with an own authority, which every device has to trust. This needs no Internet
    #[arg(long, group = "source")]
    pub(crate) own_authority: bool,
    /// Get the certificates from another ACME authority
    #[arg(long, group = "source", value_name = "URL")]
    pub(crate) acme_directory: Option<String>,
    /// Use this certificate, which you renew yourself
    #[arg(long, group = "source", requires = "key_file")]
    pub(crate) certificate_file: Option<PathBuf>,
    /// Private key of that certificate
    #[arg(long, requires = "certificate_file")]
    pub(crate) key_file: Option<PathBuf>,
    /// User name of the first owner. Unless given, it is the name of the person who has run sudo, or else `owner`
    #[arg(long, value_name = "USER")]
    pub(crate) owner: Option<UserId>,
    /// Display name of the first owner, like "Anna Schmidt"
    #[arg(long, value_name = "NAME")]
    pub(crate) owner_name: Option<iris_worker::account::DisplayName>,
    /// Configuration file to write. The secrets are written beside it. With another file, no service is started
    #[arg(long, default_value = Setup::CONFIG)]
    pub(crate) config: PathBuf,
}

impl Setup {
    /// Configuration file that the systemd unit uses.
    pub(crate) const CONFIG: &str = "/etc/iris/iris.toml";
}

#[derive(Debug, Args)]
pub(crate) struct Serve {
    /// Configuration file
    #[arg(long, required_unless_present = "print_config")]
    pub(crate) config: Option<PathBuf>,
    /// Parts of the server that this process runs. `edge` and `core` need the section [cluster]
    #[arg(long, value_enum, default_value_t)]
    pub(crate) role: Role,
    /// Form of the log, which goes to standard error
    #[arg(long, value_enum, env = "IRIS_LOG", default_value_t)]
    pub(crate) log: crate::log::Format,
    /// Print a commented configuration with every key and its default
    #[arg(long)]
    pub(crate) print_config: bool,
}

#[derive(Clone, Debug, Args)]
pub(crate) struct Chat {
    /// Your user name
    #[arg(long = "as", value_name = "USER")]
    pub(crate) user: UserId,
    /// User to write to. In full-screen mode, the conversation to open
    #[arg(long)]
    pub(crate) to: Option<UserId>,
    /// Read and write plain lines, also on a terminal
    #[arg(long, conflicts_with = "json")]
    pub(crate) lines: bool,
    /// Directory of a server that was started with `iris dev`
    #[arg(long, default_value = "iris-dev", conflicts_with = "server")]
    pub(crate) dir: PathBuf,
    /// Address of a server that was not started with `iris dev`, as HOST:PORT. Several are separated by commas
    #[arg(long)]
    pub(crate) server: Option<String>,
    /// PEM file with the certificates to trust. Without it, those of `iris sign-in` in --state, or else the system's
    #[arg(long)]
    pub(crate) ca: Option<PathBuf>,
    /// File with your token. It is read at each connect. Without it, the session of `iris sign-in` in --state is used
    #[arg(long)]
    pub(crate) token_file: Option<PathBuf>,
    /// Name of this device
    #[arg(long, default_value = "terminal")]
    pub(crate) device: DeviceId,
    /// Directory for the messages of this device
    #[arg(long)]
    pub(crate) state: Option<PathBuf>,
    /// Read one command and write one event per line, as JSON
    #[arg(long)]
    pub(crate) json: bool,
    /// With --json: repeat each event at the next start until the script has confirmed it with `handled`
    #[arg(long, requires = "json")]
    pub(crate) confirm: bool,
    /// End with exit code 1 if a message or a command was refused; for scripts. Without --json it implies --lines
    #[arg(long, conflicts_with = "sign_out")]
    pub(crate) fail: bool,
    /// Do not encrypt end to end: the server can read your messages, and encrypted conversations are closed to you
    #[arg(long)]
    pub(crate) plain: bool,
    /// Encrypt end to end from now on, on a device that Iris 0.1 has set up. Other devices do so without this option
    #[arg(long, conflicts_with = "plain")]
    pub(crate) encrypt: bool,
    /// From now on, ask before writing to somebody whose keys have changed, and before the first message in a group.
    /// `/strict off` ends that
    #[arg(long, conflicts_with = "plain")]
    pub(crate) strict: bool,
    /// File with your recovery key, with which this device approves itself; for bots. A missing file is created. With
    /// `iris dev`, one in its directory is used
    #[arg(long, conflicts_with = "plain")]
    pub(crate) recovery_file: Option<PathBuf>,
    /// File with your invitation link, whose key opens the messages from before your first sign-in. Give it at the first start
    #[arg(long, conflicts_with = "plain")]
    pub(crate) invitation_file: Option<PathBuf>,
    /// End this device for ever, and delete its messages and keys. Your history is lost without another device or a
    /// recovery key
    #[arg(long, conflicts_with_all = ["json", "lines", "to"])]
    pub(crate) sign_out: bool,
    /// Use only this version of the protocol
    #[arg(long, hide = true, value_parser = clap::value_parser!(u8).range(1..=2))]
    pub(crate) protocol: Option<u8>,
}

#[derive(Debug, Args)]
pub(crate) struct Token {
    #[arg(long)]
    pub(crate) user: UserId,
    /// Device that may use the token. Without it any device can use the token, if the server accepts such tokens
    /// (`accept_unbound`)
    #[arg(long)]
    pub(crate) device: Option<DeviceId>,
    /// Directory of a server that was started with `iris dev`
    #[arg(long, default_value = "iris-dev")]
    pub(crate) dir: PathBuf,
    /// File with the token secret of a server that was not started with `iris dev`
    #[arg(long, conflicts_with = "dir")]
    pub(crate) secret_file: Option<PathBuf>,
    /// Lifetime in seconds, at most 24 hours
    #[arg(long, default_value_t = 86_400)]
    pub(crate) seconds: u64,
}

/// Selects the server that a command is about.
#[derive(Debug, Args)]
pub(crate) struct ServerSelection {
    /// Directory of a server that was started with `iris dev`
    #[arg(long, default_value = "iris-dev")]
    pub(crate) dir: PathBuf,
    /// Configuration file of a server that was started with `iris serve`
    #[arg(long, conflicts_with = "dir")]
    pub(crate) config: Option<PathBuf>,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Admin {
    #[command(flatten)]
    Accounts(Accounts),
    #[command(flatten)]
    Organisation(Organisation),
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
    /// Show the nodes and their problems; for a cluster also its cores, their vnodes, and the database
    Status(ClusterStatus),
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

#[derive(Debug, Args)]
pub(crate) struct ClusterStatus {
    /// Also list each vnode with its owner and epoch
    #[arg(long)]
    pub(crate) vnodes: bool,
    /// Print JSON
    #[arg(long, conflicts_with = "vnodes")]
    pub(crate) json: bool,
    /// First wait until the database answers and each vnode is served by the core to which it belongs, but at most ten minutes
    #[arg(long)]
    pub(crate) until_settled: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

#[derive(Debug, Args)]
pub(crate) struct Backup {
    /// Directory of all backups. The server writes there, so it needs the permission
    #[arg(long, required_unless_present = "check")]
    pub(crate) to: Option<PathBuf>,
    /// Make another backup after each interval, such as 15m, 6h or 1d, until the command is stopped
    #[arg(long, requires = "to", value_parser = interval)]
    pub(crate) every: Option<Duration>,
    /// Number of backups to keep. Older ones are removed
    #[arg(long, requires = "to", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) keep: Option<u32>,
    /// Verify the newest backup in this directory, or the one in this folder: read all its files, and test that a server starts on a temporary copy
    #[arg(long, conflicts_with = "to")]
    pub(crate) check: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

#[derive(Debug, Args)]
pub(crate) struct Restore {
    /// Directory of all backups, or the folder of one
    #[arg(required_unless_present_any = ["database", "recovery_copy"])]
    pub(crate) from: Option<PathBuf>,
    /// Name of the backup [default: the newest]
    #[arg(long)]
    pub(crate) at: Option<String>,
    /// Finish the restore of a PostgreSQL database, which its own tools have made, before any server starts with it
    #[arg(long, conflicts_with_all = ["from", "at"])]
    pub(crate) database: bool,
    /// Let a lost region go on with its recovery copy, which has been promoted, before any server starts with it
    #[arg(long, conflicts_with_all = ["from", "at", "database"])]
    pub(crate) recovery_copy: bool,
    /// Greatest generation that a server has had, if neither the backup nor the files beside it know that. Each start logs
    /// its generation
    #[arg(long, value_name = "NUMBER", default_value_t = 0, hide_default_value = true)]
    pub(crate) after_generation: u16,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

#[derive(Debug, Args)]
pub(crate) struct Repair {
    /// Directory of all backups
    #[arg(long, required_unless_present = "give_up")]
    pub(crate) from: Option<PathBuf>,
    /// Without any backup: print what is lost, and whom that concerns. The server must be stopped
    #[arg(long, conflicts_with = "from")]
    pub(crate) give_up: bool,
    /// With --give-up: go on without the lost data for ever, so that everybody is served again
    #[arg(long, requires = "give_up", conflicts_with = "from")]
    pub(crate) accept_loss: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

#[derive(Debug, Args)]
pub(crate) struct Doctor {
    /// Read and check all data. The server must be stopped
    #[arg(long)]
    pub(crate) verify: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

//! `iris gateway`: a bot's device behind HTTP, and the commands for its tokens and secrets.

use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use clap::{Args, Subcommand};
use iris_client::{ApiKey, Encryption, EncryptionConfig, Options, TokenSource, Trust};
use iris_gateway::{Config, Scope, Tokens};
use iris_server_files::date;
use iris_stdio::{print_error, print_line};
use iris_terminal::recovery_file;
use iris_terminal::trust::trust;
use iris_types::{DeviceId, Timestamp, UserId};
use tokio::signal::unix::{SignalKind, signal};

/// Name of a gateway's device, unless `--device` gives another.
pub(super) const DEVICE: &str = "gateway";

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub(crate) struct Gateway {
    #[command(subcommand)]
    command: Option<GatewayCommand>,
    /// Directory for the bot's keys and messages, the journal of events, and the tokens of callers
    #[arg(long, required = true)]
    state: Option<PathBuf>,
    /// Configuration file, for webhooks, TLS and invitations. The other options replace its values
    #[arg(long)]
    config: Option<PathBuf>,
    /// Address of the server, like https://chat.example.org
    #[arg(long)]
    url: Option<String>,
    /// PEM file with the certificates to trust for the server. Without it, the system's
    #[arg(long)]
    ca: Option<PathBuf>,
    /// File with the bot's API key, from `iris admin bot create`. The key needs the scope chat
    #[arg(long, conflicts_with_all = ["token_file", "user"])]
    key_file: Option<PathBuf>,
    /// File with a token of the user in --as. It is read at each connect
    #[arg(long, requires = "user")]
    token_file: Option<PathBuf>,
    /// With --token-file: the bot's user name
    #[arg(long = "as", value_name = "USER", requires = "token_file")]
    user: Option<UserId>,
    /// Name of the bot's device
    #[arg(long, default_value = DEVICE)]
    device: DeviceId,
    /// Address for callers. One that is not on loopback needs [tls] in --config [default: 127.0.0.1:7446]
    #[arg(long)]
    listen: Option<SocketAddr>,
}

#[derive(Debug, Subcommand)]
enum GatewayCommand {
    /// Print a new token for a caller, and nothing else. It works at once
    Token {
        #[command(flatten)]
        state: State,
        /// Requests that the token allows: send, read, groups or webhooks. Several are separated by commas
        #[arg(long, required = true, value_delimiter = ',')]
        scope: Vec<Scope>,
        /// A name for the list of tokens, like that of the caller
        #[arg(long)]
        name: Option<String>,
    },
    /// List the tokens of callers
    Tokens(State),
    /// End a token at once
    Revoke {
        #[command(flatten)]
        state: State,
        /// The token's id, from `iris gateway tokens`
        id: String,
    },
    /// Write a new secret for a webhook into a file
    Secret {
        /// A file that does not exist yet
        file: PathBuf,
    },
}

#[derive(Debug, Args)]
struct State {
    /// State directory of the gateway
    #[arg(long = "state", value_name = "STATE")]
    directory: PathBuf,
}

pub(crate) fn run(arguments: &Gateway) -> Result<()> {
    match &arguments.command {
        None => serve(arguments),
        Some(GatewayCommand::Token { state, scope, name }) => {
            let token = Tokens::of(&state.directory).create(scope, name.as_deref())?;
            Ok(iris_stdio::print(format_args!("{}\n", *token))?)
        }
        Some(GatewayCommand::Tokens(state)) => list_tokens(&state.directory),
        Some(GatewayCommand::Revoke { state, id }) => Tokens::of(&state.directory).revoke(id),
        Some(GatewayCommand::Secret { file }) => iris_gateway::create_secret(file),
    }
}

fn list_tokens(state: &Path) -> Result<()> {
    for token in Tokens::of(state).list()? {
        let scopes: Vec<&str> = token.scopes.iter().map(|scope| scope.name()).collect();
        let made = date(Timestamp(token.created_at));
        let line = format!("{}  {made}  {}  {}", token.id, scopes.join(","), token.name.unwrap_or_default());
        iris_stdio::print(format_args!("{}\n", line.trim_end()))?;
    }
    Ok(())
}

fn serve(arguments: &Gateway) -> Result<()> {
    let state = arguments.state.as_deref().context("give --state DIR")?;
    let mut config = arguments.config.as_deref().map(Config::read).transpose()?.unwrap_or_default();
    config.listen = arguments.listen.unwrap_or(config.listen);
    let url = arguments.url.as_ref().or(config.url.as_ref());
    let server =
        server_address(url.context("give --url, or `url` in --config, like https://chat.example.org")?)?;
    let trust = trust(arguments.ca.as_ref().or(config.ca_file.as_ref()).map(PathBuf::as_path))?;
    let (user, token) = credentials(arguments, &config, &server, &trust)?;
    let gateway = iris_gateway::Gateway::open(&config, state)?;
    let socket = TcpListener::bind(config.listen)
        .with_context(|| format!("cannot listen at {}: give another --listen", config.listen))?;
    let is_first_start = !recovery_key_file(state).exists();
    let encryption = encryption(state)?;
    if is_first_start {
        print_error!(
            "iris: keep a copy of {} in a safe place once /readyz answers 200. With it, a new state directory gets \
             the bot's history back. If the bot has a recovery key already, this new one is useless: put the old one \
             into that file, and start again",
            recovery_key_file(state).display()
        );
    }
    let options =
        Options { encryption, ..Options::new(server, trust, token, user, arguments.device.clone(), state) };
    let url = format!("{}://{}", if config.has_tls() { "https" } else { "http" }, socket.local_addr()?);
    let announce = || print_line!("The gateway listens at {url}; health at {url}/readyz");
    block_on(async {
        let mut terminate = signal(SignalKind::terminate())?;
        let mut interrupt = signal(SignalKind::interrupt())?;
        let stop = async {
            tokio::select! {
                _ = terminate.recv() => {}
                _ = interrupt.recv() => {}
            }
        };
        Box::pin(gateway.run(options, socket, announce, stop)).await
    })
}

/// Returns the bot and the source of its tokens.
fn credentials(
    arguments: &Gateway,
    config: &Config,
    server: &str,
    trust: &Trust,
) -> Result<(UserId, TokenSource)> {
    if let Some(file) = &arguments.key_file {
        let key = ApiKey::read(file).with_context(|| format!("--key-file {}", file.display()))?;
        let bot = key.user().clone();
        return Ok((bot, TokenSource::api_key(server, trust, key, &arguments.device)?));
    }
    if let (Some(user), Some(file)) = (&arguments.user, &arguments.token_file) {
        return Ok((user.clone(), TokenSource::File(file.clone())));
    }
    match (&config.user, &config.token_file) {
        (Some(user), Some(file)) => {
            Ok((UserId::new(user).context("`user` in --config")?, TokenSource::File(file.clone())))
        }
        _ => bail!("give --key-file FILE, or --token-file FILE and --as USER"),
    }
}

/// Runs a gateway's future on this thread.
pub(super) fn block_on(gateway: impl Future<Output = Result<()>>) -> Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let result = runtime.block_on(gateway);
    // A lookup of a name or a request for a token may still be waiting. A commit that is cut off is like one in a crash.
    runtime.shutdown_background();
    result
}

fn recovery_key_file(state: &Path) -> PathBuf {
    state.join("recovery-key")
}

/// Returns the encryption of a gateway, whose device approves itself with the recovery key in its state directory.
pub(super) fn encryption(state: &Path) -> Result<Encryption> {
    let recovery_key = Some(recovery_file::read_or_create(&recovery_key_file(state))?);
    Ok(Encryption::EndToEnd(EncryptionConfig { recovery_key, ..EncryptionConfig::default() }))
}

/// Returns `HOST:PORT` for the URL of a server.
fn server_address(url: &str) -> Result<String> {
    let host =
        url.trim().strip_prefix("https://").context("--url begins with https://")?.trim_end_matches('/');
    ensure!(
        !host.is_empty() && !host.contains(['/', '@', '?', '#']),
        "--url has only a host, and optionally a port"
    );
    let has_port = host.contains(':') && !host.ends_with(']');
    Ok(if has_port { host.to_owned() } else { format!("{host}:443") })
}

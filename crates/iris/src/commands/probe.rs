//! `iris probe`: lets two users chat through a server's public address, and exports the results for Prometheus. It
//! sees what a server cannot count itself: that it is down, or out of reach.

mod rounds;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use clap::Args;
use iris_client::{Client, Events, Options, TokenSource};
use iris_edge::TokenSecret;
use iris_server::serve_probe_metrics;
use iris_server_files::read_token_secret;
use iris_server_limits::{REGION_DELIVERY_TARGET_MS, SEND_ANSWER_TARGET_MS, TOKEN_LIFETIME_S_MAX};
use iris_stdio::print_line;
use iris_terminal::trust::trust;
use iris_types::{DeviceId, UserId};

use self::rounds::Rounds;
use super::token::mint;

/// Name of the device of both users.
const DEVICE: &str = "probe";

#[derive(Debug, Args)]
pub(crate) struct Probe {
    /// Address at which clients reach the server, as HOST:PORT
    #[arg(long)]
    server: String,
    /// PEM file with the certificates to trust. Without it, those of the system are trusted
    #[arg(long)]
    ca: Option<PathBuf>,
    /// Directory for the keys of both users. Keep it between starts
    #[arg(long)]
    state: PathBuf,
    /// File with the server's token secret, with which the probe makes its own tokens
    #[arg(long, required_unless_present = "token_dir", conflicts_with = "token_dir")]
    secret_file: Option<PathBuf>,
    /// Directory with a file USER.token for each user, for the device `probe`. They are read at each connect
    #[arg(long)]
    token_dir: Option<PathBuf>,
    /// User who writes. Each probe needs two users of its own
    #[arg(long, default_value = "probe-sender")]
    sender: UserId,
    /// User who receives
    #[arg(long, default_value = "probe-recipient")]
    recipient: UserId,
    /// Address of the page /metrics
    #[arg(long, default_value = "127.0.0.1:7481")]
    listen: SocketAddr,
    /// Seconds between two messages
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=3_600))]
    every: u64,
    /// Milliseconds within which a delivery is in time. They include the network, and the probe's encryption and disk
    #[arg(
        long,
        default_value_t = REGION_DELIVERY_TARGET_MS,
        value_parser = clap::value_parser!(u64).range(1..=SEND_ANSWER_TARGET_MS)
    )]
    delivery_ms: u64,
}

pub(crate) fn run(arguments: &Probe) -> Result<()> {
    ensure!(arguments.sender != arguments.recipient, "--sender and --recipient have to be two users");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(Box::pin(probe(arguments)))
}

async fn probe(arguments: &Probe) -> Result<()> {
    let listener = tokio::net::TcpListener::bind(arguments.listen)
        .await
        .with_context(|| format!("cannot listen on {} (--listen)", arguments.listen))?;
    // The client ends when this handle is dropped.
    let (_recipient, recipient_events) = connect(arguments, &arguments.recipient).await?;
    let (sender, sender_events) = connect(arguments, &arguments.sender).await?;
    let rounds = Rounds::new(sender, arguments.recipient.clone(), arguments.delivery_ms);
    print_line!("Iris probes {}; metrics at http://{}/metrics", arguments.server, listener.local_addr()?);
    let pages = serve_probe_metrics(listener, rounds.counts());
    let chat = rounds.run(Duration::from_secs(arguments.every), sender_events, recipient_events);
    tokio::select! {
        ended = pages => ended.context("the page /metrics has failed"),
        ended = chat => ended,
    }
}

async fn connect(arguments: &Probe, user: &UserId) -> Result<(Client, Events)> {
    let device = DeviceId::new(DEVICE)?;
    let token = token_source(arguments, user, &device)?;
    let state = arguments.state.join(user.as_str());
    let trusted = trust(arguments.ca.as_deref())?;
    let options = Options::new(arguments.server.as_str(), trusted, token, user.clone(), device, state);
    Ok(Client::connect(options).await?)
}

/// Returns the source of a user's tokens. Fails if its file is unusable, which must not count against the server.
fn token_source(arguments: &Probe, user: &UserId, device: &DeviceId) -> Result<TokenSource> {
    match (&arguments.secret_file, &arguments.token_dir) {
        (Some(file), _) => {
            read_token_secret(file, TokenSecret::new)?;
            let file = file.clone();
            let user = user.clone();
            let device = device.clone();
            Ok(TokenSource::Provider(Arc::new(move || {
                mint(&file, &user, Some(&device), TOKEN_LIFETIME_S_MAX).map_err(|error| format!("{error:#}"))
            })))
        }
        (None, Some(directory)) => {
            let file = directory.join(format!("{user}.token"));
            ensure!(
                file.is_file(),
                "{} is missing: write it with `iris token --user {user} --device {DEVICE}`",
                file.display()
            );
            Ok(TokenSource::File(file))
        }
        (None, None) => bail!("give --secret-file or --token-dir"),
    }
}

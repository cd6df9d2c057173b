//! The gateway of `iris dev`, which runs on a thread of the server's process.
//!
//! Its bot is made, and its device started, at the first connection of a caller. So a server whose gateway nobody uses has no further user, and
//! starts no later.

use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, Result};
use iris_admin::api_key::KeyText;
use iris_admin::client::ask;
use iris_admin::messages::AdminRequest;
use iris_admin::messages::bots::{BotRequest, KeyRequest};
use iris_client::{ApiKey, Options, TokenSource, Trust};
use iris_gateway::{Config, Gateway, Scope, Tokens};
use iris_server_files::{DevFiles, ReadyGateway, read_private, write_private};
use iris_server_limits::TOKEN_LIFETIME_S_MAX;
use iris_types::{DeviceId, UserId, pasted};
use rustix::event::{PollFd, PollFlags, poll};

use crate::commands::gateway::{DEVICE, block_on, encryption};
use crate::commands::selection::ServerSelection;
use crate::commands::token::mint;

/// User name of the gateway's bot.
const BOT: &str = "demo-bot";

/// Listens for callers, at `port` if that is free. `server` is the address for clients. Blocks, and may ask the
/// server through the socket of `iris admin`.
pub(super) fn start(files: &DevFiles, server: SocketAddr, port: u16) -> Result<ReadyGateway> {
    let listen = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    let socket = listen(port).or_else(|_| listen(0)).context("cannot listen for the gateway")?;
    let token = token(files)?;
    let file = files.directory.join("gateway.toml");
    // Webhooks need no caller.
    let starts_at_once = file.exists();
    let mut config = if starts_at_once { Config::read(&file)? } else { Config::default() };
    config.listen = socket.local_addr()?;
    let scheme = if config.has_tls() { "https" } else { "http" };
    let url = format!("{scheme}://{}", config.listen);
    if config.accept_from.is_empty() {
        config.accept_from = vec!["*".to_owned()];
    }
    let opened = starts_at_once.then(|| open(files, server, &config)).transpose()?;
    let files = files.clone();
    // The thread ends with the process, which a gateway survives like any crash.
    let serve = move || {
        if let Err(error) = serve(&files, server, socket, opened, &config) {
            tracing::error!("the gateway has stopped: {error:#}");
        }
    };
    #[allow(clippy::disallowed_methods, reason = "the gateway's one thread")]
    std::thread::Builder::new().name("gateway".to_owned()).spawn(serve)?;
    Ok(ReadyGateway { url, token })
}

/// Returns the lines that show a developer how to use the gateway.
pub(super) fn examples(ReadyGateway { url, token }: &ReadyGateway) -> String {
    format!(
        "Or send alice an encrypted message from a back-end, and wait for what the bot {BOT} receives:\n\n\
         \x20   curl {url}/api/v2/messages -H 'Authorization: Bearer {token}' -d '{{\"to\": \"alice\", \"text\": \"Hello from curl\"}}'\n\
         \x20   curl '{url}/api/v2/events?wait=30' -H 'Authorization: Bearer {token}'\n\n"
    )
}

fn state(files: &DevFiles) -> PathBuf {
    files.directory.join("gateway")
}

/// Returns a token with all scopes. It is kept in a file, so that it outlasts a restart.
fn token(files: &DevFiles) -> Result<String> {
    let tokens = Tokens::of(&state(files));
    let file = files.directory.join("gateway.token");
    if let Some(token) = read_token(&file)?
        && tokens.find(&token)?.is_some()
    {
        return Ok(token);
    }
    let token = tokens.create(&Scope::ALL, Some("iris dev"))?;
    write_private(&file, token.as_bytes())?;
    Ok(token.to_string())
}

fn read_token(file: &Path) -> Result<Option<String>> {
    if !file.exists() {
        return Ok(None);
    }
    Ok(Some(pasted::word(&read_private(file, "gateway's token", "delete it")?)?.to_string()))
}

fn serve(
    files: &DevFiles,
    server: SocketAddr,
    socket: TcpListener,
    opened: Option<(Gateway, Options)>,
    config: &Config,
) -> Result<()> {
    let (gateway, options) = match opened {
        Some(opened) => opened,
        None => {
            rustix::io::retry_on_intr(|| poll(&mut [PollFd::new(&socket, PollFlags::IN)], None))?;
            open(files, server, config)?
        }
    };
    block_on(Box::pin(gateway.run(options, socket, || {}, std::future::pending())))
}

/// Opens the gateway, and returns it with the options of its device.
fn open(files: &DevFiles, mut server: SocketAddr, config: &Config) -> Result<(Gateway, Options)> {
    let state = state(files);
    let gateway = Gateway::open(config, &state)?;
    if server.ip().is_unspecified() {
        server.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    let server = server.to_string();
    let user = UserId::new(BOT)?;
    let device = DeviceId::new(DEVICE)?;
    let trust = Trust::File(files.authority());
    let token = match api_key(files, &user) {
        Ok(key) => TokenSource::api_key(&server, &trust, key, &device)?,
        // No bot can take a name to which somebody has written already.
        Err(error) => {
            tracing::warn!("{BOT} is not marked as a bot: {error:#}");
            own_tokens(files.secret(), user.clone(), device.clone())
        }
    };
    let encryption = encryption(&state)?;
    Ok((gateway, Options { encryption, ..Options::new(server, trust, token, user, device, state) }))
}

/// Returns the bot's API key. Makes the bot if there is none.
fn api_key(files: &DevFiles, bot: &UserId) -> Result<ApiKey> {
    let file = files.directory.join("gateway.key");
    if !file.exists() {
        let socket = ServerSelection { config: None, dir: files.directory.clone() }.socket()?;
        let text = KeyText::generate(bot)?;
        let key = KeyRequest {
            id: text.id.to_string(),
            hash: text.hash().0,
            scopes: vec!["chat".to_owned()],
            days: None,
        };
        let create =
            BotRequest::Create { bot: BOT.to_owned(), name: Some("Demo Bot".to_owned()), key: key.clone() };
        if let Err(error) = ask(&socket, &AdminRequest::Bot(create)) {
            // An earlier start may have made the bot, and ended before it has written the file.
            ask(&socket, &AdminRequest::Bot(BotRequest::AddKey { bot: BOT.to_owned(), key }))
                .map_err(|_| error)?;
        }
        write_private(&file, text.reveal().as_bytes())?;
    }
    Ok(ApiKey::read(&file)?)
}

fn own_tokens(secret: PathBuf, user: UserId, device: DeviceId) -> TokenSource {
    TokenSource::Provider(Arc::new(move || {
        mint(&secret, &user, Some(&device), TOKEN_LIFETIME_S_MAX).map_err(|error| format!("{error:#}"))
    }))
}

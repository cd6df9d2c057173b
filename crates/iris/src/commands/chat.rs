//! `iris chat`: a client in the terminal for people, and with `--json` for scripts.

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Result, bail};
use clap::Args;
use iris_client::{ApiKey, Encryption, EncryptionConfig, Options, TokenSource, Trust, Versions};
use iris_server_files::{DevFiles, Ready};
use iris_terminal::session::Session;
use iris_terminal::settings::{Mode, Settings};
use iris_terminal::trust::trust;
use iris_terminal::{chat, recovery_file};
use iris_types::{DeviceId, UserId};

use super::token::mint;

#[derive(Debug, Args)]
pub(crate) struct Chat {
    /// Your user name. A bot's key names its user
    #[arg(long = "as", value_name = "USER", required_unless_present = "key_file")]
    pub(crate) user: Option<UserId>,
    /// User to write to. In full-screen mode, the conversation to open
    #[arg(long)]
    pub(crate) to: Option<UserId>,
    /// Read and write plain lines, also on a terminal
    #[arg(long, conflicts_with = "json")]
    pub(crate) lines: bool,
    /// Send all of standard input as text, in as few messages as fit, and obey no command in it. It implies --fail
    #[arg(long, requires = "to", conflicts_with_all = ["json", "sign_out"])]
    pub(crate) literal: bool,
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
    /// File with the API key of a bot, from `iris admin bot create`. The tokens are then fetched and renewed with it
    #[arg(long, conflicts_with = "token_file")]
    pub(crate) key_file: Option<PathBuf>,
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
    /// With --json: also write events for edits, reactions, deletions, timers, and changes of timelines
    #[arg(long, requires = "json")]
    pub(crate) changes: bool,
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
    /// recovery key. On a terminal it asks first if you have no such key
    #[arg(long, conflicts_with_all = ["json", "lines", "to"])]
    pub(crate) sign_out: bool,
    /// Use only this version of the protocol
    #[arg(long, hide = true, value_parser = clap::value_parser!(u8).range(1..=2))]
    pub(crate) protocol: Option<u8>,
}

/// Lifetime in seconds of the tokens that `iris chat` creates for itself on a development server. Each connection gets
/// a new token.
const OWN_TOKEN_SECONDS: u64 = 12 * 3_600; // layout

impl Chat {
    pub(crate) fn mode(&self) -> Mode {
        if self.sign_out {
            Mode::SignOut
        } else if self.json {
            Mode::Json
        } else if self.literal {
            Mode::Literal
        } else if self.lines || self.fail {
            Mode::Lines
        } else {
            Mode::for_people()
        }
    }
}

pub(crate) fn run(arguments: &Chat) -> Result<ExitCode> {
    let options = options(arguments)?;
    let settings = Settings {
        user: options.user.clone(),
        // A session has a device of its own.
        device: options.device.clone(),
        to: arguments.to.clone(),
        mode: arguments.mode(),
        confirm: arguments.confirm,
        changes: arguments.changes,
        fail: arguments.fail || arguments.literal,
        plain: arguments.plain,
        // A recovery key has no use without encryption.
        encrypt: arguments.encrypt || arguments.recovery_file.is_some(),
        strict: arguments.strict,
        has_recovery_file: arguments.recovery_file.is_some() || arguments.server.is_none(),
        has_token_file: arguments.token_file.is_some(),
        invitation_file: arguments.invitation_file.clone(),
    };
    chat::run(options, &settings)
}

fn options(arguments: &Chat) -> Result<Options> {
    let key = arguments.key_file.as_deref().map(ApiKey::read).transpose()?;
    let user = user(arguments, key.as_ref())?;
    let device = arguments.device.clone();
    let versions = match arguments.protocol {
        Some(1) => Versions::ONLY_1,
        Some(_) => Versions::ONLY_2,
        None => Versions::ALL,
    };
    let files = DevFiles::new(&arguments.dir)?;
    let state = |default: Option<PathBuf>| match arguments.state.clone().or(default) {
        Some(state) => Ok(state),
        None => bail!("give --state DIR: where this device keeps its messages"),
    };
    if let Some(server) = &arguments.server {
        let state_dir = state(None)?;
        let mut ca = arguments.ca.clone();
        let (token, device) = match (key, &arguments.token_file) {
            (Some(key), _) => (TokenSource::api_key(server, &trust(ca.as_deref())?, key, &device)?, device),
            (None, Some(file)) => (TokenSource::File(file.clone()), device),
            (None, None) => {
                let session = Session::read(&state_dir)?;
                ca = ca.or_else(|| session.ca.clone());
                from_session(session, &user)?
            }
        };
        return Ok(Options {
            server: server.clone(),
            trust: trust(ca.as_deref())?,
            token,
            state_dir,
            user,
            device,
            versions,
            encryption: encryption(arguments, None)?,
        });
    }
    // If the server is not running, its last address is in a file.
    let address = remembered_address(&files)?;
    let trust = Trust::File(files.authority());
    let token = match key {
        Some(key) => TokenSource::api_key(&address, &trust, key, &device)?,
        None => own_tokens(files.secret(), user.clone(), device.clone()),
    };
    Ok(Options {
        server: address,
        trust,
        token,
        state_dir: state(Some(files.client(user.as_str(), device.as_str())))?,
        encryption: encryption(arguments, Some(files.recovery_key(user.as_str())))?,
        user,
        device,
        versions,
    })
}

/// Returns the user of `--as`, or else that of the API key.
fn user(arguments: &Chat, key: Option<&ApiKey>) -> Result<UserId> {
    match (arguments.user.as_ref(), key.map(ApiKey::user)) {
        (Some(user), Some(bot)) if user != bot => {
            bail!("the key in --key-file belongs to {bot}: leave out --as")
        }
        (Some(user), _) | (None, Some(user)) => Ok(user.clone()),
        (None, None) => bail!("give --as USER, or --key-file FILE"),
    }
}

/// Returns a source of tokens that are signed with the secret of a development server.
fn own_tokens(secret: PathBuf, user: UserId, device: DeviceId) -> TokenSource {
    TokenSource::Provider(Arc::new(move || {
        mint(&secret, &user, Some(&device), OWN_TOKEN_SECONDS).map_err(|error| format!("{error:#}"))
    }))
}

/// Returns the encryption that the arguments ask for. `default` is the file with the recovery key if they name none.
fn encryption(arguments: &Chat, default: Option<PathBuf>) -> Result<Encryption> {
    if arguments.plain {
        return Ok(Encryption::PlainText);
    }
    let file = arguments.recovery_file.clone().or(default);
    let recovery_key = file.as_deref().map(recovery_file::read_or_create).transpose()?;
    Ok(Encryption::EndToEnd(EncryptionConfig { recovery_key, ..EncryptionConfig::default() }))
}

/// Returns the source of a session's tokens, and its device.
fn from_session(session: Session, user: &UserId) -> Result<(TokenSource, DeviceId)> {
    if session.user != user.as_str() {
        bail!("the session in --state belongs to {}", session.user);
    }
    let device = DeviceId::new(&session.device)?;
    Ok((
        TokenSource::Provider(Arc::new(move || session.token().map_err(|error| format!("{error:#}")))),
        device,
    ))
}

/// Returns the address of a development server from `ready.json`. If the server is not running, returns its last
/// address.
fn remembered_address(files: &DevFiles) -> Result<String> {
    match Ready::read(&files.ready()) {
        Ok(ready) => Ok(ready.address.to_string()),
        Err(error) => match std::fs::read_to_string(files.last_address()) {
            Ok(address) => Ok(address.trim().to_owned()),
            Err(_) => Err(error),
        },
    }
}

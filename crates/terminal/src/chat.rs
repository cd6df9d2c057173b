//! `iris chat`: a client in the terminal for people, and with `--json` for scripts.

mod encryption;
mod input;
mod json;
mod local_time;
mod losses;
mod names;
mod sign_out;
mod tally;
mod terminal;
#[cfg(feature = "tui")]
mod tui;

use std::io::IsTerminal;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_client::{
    Client, Closed, Encryption, EncryptionConfig, EncryptionMode, Events, Options, Refusal, TokenSource,
    Trust, Update, Versions,
};
use iris_server_files::{DevFiles, Ready};
use iris_stdio::print_error;
use iris_types::{DeviceId, ErrorCode};

use self::tally::Tally;
use crate::cli::Chat;
use crate::recovery_file;
use crate::sign_in::Session;
use crate::token::mint;

/// Maximum time that `iris chat` waits for the acknowledgement of unsent messages before it ends.
const QUIT_TIME_LIMIT: Duration = Duration::from_secs(10);
/// Lifetime in seconds of the tokens that `iris chat` creates for itself on a development server. Each connection gets
/// a new token.
const OWN_TOKEN_SECONDS: u64 = 12 * 3_600; // layout

/// Error text if the client has stopped because of a defect. The panic message is on standard error.
const CLIENT_PANICKED: &str =
    "the client stopped because of a defect; what it had stored is there at the next start";

/// Advice after `bad_token`. The protocol does not say which rule a token breaks.
const TOKEN_RULES: &str = "a token has to be signed with this server's secret, and to name its device (claim `dev`) unless the \
     server has `accept_unbound`: make one with `iris token --user USER --device DEVICE`. The server's log names a wrong claim";

/// State of the client when a chat ends.
struct Ended {
    /// Messages that are still in the outbox. They are sent after the next start.
    closed: Closed,
    tally: Tally,
}

/// Runs `iris chat`. The exit code is 1 after an error, if the server has refused the device for good, or if a message or
/// a command got no answer. With `--fail` it is also 1 if one of them was refused.
pub(crate) fn run(arguments: &Chat) -> ExitCode {
    match converse(arguments) {
        Ok(ended) => conclude(arguments, &ended),
        Err(error) => {
            print_error!("iris: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Says on standard error what the chat has not done, and returns the exit code.
fn conclude(arguments: &Chat, Ended { closed, tally }: &Ended) -> ExitCode {
    if let Some(refusal) = tally.refusal {
        print_error!("iris: the server says {refusal}: this device does not connect again by itself");
        if refusal.code == ErrorCode::BadToken && arguments.token_file.is_some() {
            print_error!("iris: {TOKEN_RULES}");
        }
    }
    if tally.unanswered() > 0 {
        print_error!(
            "iris: commands without an answer, which may not have been carried out: {}",
            tally.unanswered()
        );
    }
    if closed.unsettled > 0 {
        print_error!("iris: {} messages wait for the next start of this device", closed.unsettled);
    }
    let is_unfinished = tally.refusal.is_some() || tally.unanswered() > 0 || closed.unsettled > 0;
    for reason in closed.wait_reasons.iter().filter(|_| is_unfinished) {
        if reason.is_old_server(&arguments.user) {
            print_error!("iris: {}", encryption::old_server_for_scripts());
        } else {
            print_error!("iris: {reason}");
        }
    }
    let refused = tally.failed_messages + tally.refused_commands;
    let fails = arguments.fail && refused > 0;
    if fails {
        print_error!("iris: refused messages and commands: {refused}");
    } else if tally.failed_messages > 0 && !std::io::stdin().is_terminal() {
        print_error!(
            "iris: refused messages: {}; with --fail, they make the exit code 1",
            tally.failed_messages
        );
    }
    if is_unfinished || fails { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

/// Returns `true` if the chat draws on the whole terminal. Then nothing else may be printed.
pub(crate) fn is_full_screen(arguments: &Chat) -> bool {
    let is_terminal = std::io::stdin().is_terminal() && std::io::stdout().is_terminal();
    let is_by_lines = arguments.json || arguments.lines || arguments.fail || arguments.sign_out;
    cfg!(feature = "tui") && !is_by_lines && is_terminal
}

/// Runs the chat until its user ends it, or the server refuses the device for good.
fn converse(arguments: &Chat) -> Result<Ended> {
    let options = options(arguments)?;
    let invitation = arguments.invitation_file.as_deref().map(crate::invitation::read_secret).transpose()?;
    // A session has a device of its own.
    let device = options.device.clone();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let ended = runtime.block_on(async {
        let state_dir = options.state_dir.clone();
        let has_person = !arguments.json && std::io::stdin().is_terminal();
        let mut builder = Client::builder(options);
        if arguments.strict {
            builder = builder.strict(true);
        }
        let (client, events) = builder
            // A recovery key has no use without encryption.
            .start_encrypting(arguments.encrypt || arguments.recovery_file.is_some())
            .wait_for_old_clients(has_person)
            .invitation(invitation)
            .connect()
            .await?;
        let plain = client.encryption_mode() != EncryptionMode::EndToEnd;
        let arguments = &Chat { device, plain, ..arguments.clone() };
        if arguments.sign_out {
            return sign_out::run(&arguments.device, &state_dir, client, events).await;
        }
        if arguments.json {
            return json::run(arguments, client, events).await;
        }
        #[cfg(feature = "tui")]
        if is_full_screen(arguments) {
            return tui::run(arguments, client, events).await;
        }
        terminal::run(arguments, client, events).await
    });
    // A read of the terminal may still be waiting. The program ends without waiting for it.
    runtime.shutdown_background();
    ended
}

/// Returns the reason for a refusal as it is shown to people.
const fn reason(refusal: Refusal) -> &'static str {
    match refusal.code {
        ErrorCode::UnknownUser => "nobody has this user name, or its account is suspended",
        ErrorCode::EncryptionRequired => "only encrypted messages are allowed here, so start with --encrypt",
        ErrorCode::UnknownOpcode => "the server is too old for end-to-end encryption",
        code => code.name(),
    }
}

/// Closes the client and passes the events that still arrive to `show`.
async fn close(
    client: Client,
    mut events: Events,
    mut show: impl FnMut(Update) -> Result<()>,
) -> Result<Closed> {
    let closing = client.close(QUIT_TIME_LIMIT);
    tokio::pin!(closing);
    let closed = loop {
        tokio::select! {
            biased;
            update = events.next_update() => match update {
                Some(update) => show(update)?,
                None => break closing.await?,
            },
            closed = &mut closing => break closed?,
        }
    };
    while let Some(update) = events.next_update().await {
        show(update)?;
    }
    Ok(closed)
}

fn options(arguments: &Chat) -> Result<Options> {
    let (user, device) = (arguments.user.clone(), arguments.device.clone());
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
        let (token, device) = match &arguments.token_file {
            Some(file) => (TokenSource::File(file.clone()), device),
            None => {
                let session = Session::read(&state_dir)?;
                ca = ca.or_else(|| session.ca.clone());
                from_session(session, arguments)?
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
    let (secret, name, own) = (files.secret(), user.clone(), device.clone());
    let provider =
        move || mint(&secret, &name, Some(&own), OWN_TOKEN_SECONDS).map_err(|error| format!("{error:#}"));
    Ok(Options {
        server: address,
        trust: Trust::File(files.authority()),
        token: TokenSource::Provider(Arc::new(provider)),
        state_dir: state(Some(files.client(user.as_str(), device.as_str())))?,
        encryption: encryption(arguments, Some(files.recovery_key(user.as_str())))?,
        user,
        device,
        versions,
    })
}

/// Returns the certificates to trust: those in the file `ca`, or else those of the system.
pub(crate) fn trust(ca: Option<&Path>) -> Result<Trust> {
    match ca {
        Some(file) => Ok(Trust::File(file.to_owned())),
        None => Trust::system().context("give --ca FILE, or install the package ca-certificates"),
    }
}

/// Returns `true` if a file has the recovery key, so that the user need not make one.
const fn has_recovery_file(arguments: &Chat) -> bool {
    arguments.recovery_file.is_some() || arguments.server.is_none()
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
fn from_session(session: Session, arguments: &Chat) -> Result<(TokenSource, DeviceId)> {
    if session.user != arguments.user.as_str() {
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

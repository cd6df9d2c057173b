//! Connects a device, and runs its chat in one of the modes.

use std::io::IsTerminal as _;
use std::process::ExitCode;

use anyhow::{Context as _, Result};
use iris_client::{BotFinder, Client, EncryptionMode, Options};
use iris_client_commands::Ended;

use crate::bots::Bots;
use crate::ending::conclude;
use crate::settings::{Mode, Settings};
use crate::{invitation_file, json, lines, literal, sign_out};

/// Runs a chat until its user ends it, or the server refuses the device for good. The exit code is 1 after such a refusal,
/// or if a message or a command got no answer. With [`Settings::fail`] it is also 1 if one of them was refused.
pub fn run(options: Options, settings: &Settings) -> Result<ExitCode> {
    Ok(conclude(settings, &converse(options, settings)?))
}

fn converse(options: Options, settings: &Settings) -> Result<Ended> {
    let invitation = settings.invitation_file.as_deref().map(invitation_file::read_secret).transpose()?;
    // The device is not locked while another program takes its time to write the text.
    let texts = match settings.mode {
        Mode::Literal => literal::read(std::io::stdin()).context("nothing was sent")?,
        _ => Vec::new(),
    };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let ended = runtime.block_on(async {
        let state_dir = options.state_dir.clone();
        let has_person =
            !matches!(settings.mode, Mode::Json | Mode::Literal) && std::io::stdin().is_terminal();
        let bots = Bots::new(BotFinder::new(&options)?, &options.user);
        #[cfg(feature = "tui")]
        let administrators = iris_client::AdministratorFinder::new(&options)?;
        let mut builder = Client::builder(options);
        if settings.strict {
            builder = builder.strict(true);
        }
        let (client, events) = builder
            .start_encrypting(settings.encrypt)
            .wait_for_old_clients(has_person)
            .invitation(invitation)
            .report_changes(settings.changes || settings.mode != Mode::Json)
            .fetch_history(settings.mode.is_full_screen() || (settings.mode == Mode::Lines && has_person))
            .connect()
            .await?;
        let plain = client.encryption_mode() != EncryptionMode::EndToEnd;
        let settings = &Settings { plain, ..settings.clone() };
        match settings.mode {
            #[cfg(feature = "tui")]
            Mode::FullScreen => {
                crate::tui::run(settings, &state_dir, client, events, bots, administrators).await
            }
            Mode::Lines => lines::run(settings, client, events, bots).await,
            Mode::Literal => lines::send_texts(settings, client, events, texts).await,
            Mode::Json => json::run(settings, client, events).await,
            Mode::SignOut => sign_out::run(&settings.device, &state_dir, client, events).await,
        }
    });
    // A read of the terminal may still be waiting. The program ends without waiting for it.
    runtime.shutdown_background();
    ended
}

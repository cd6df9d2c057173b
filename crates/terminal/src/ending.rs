//! The end of a chat: the last events of its client, and the exit code.

use std::io::IsTerminal;
use std::process::ExitCode;

use anyhow::Result;
use iris_client::internal::Report;
use iris_client::{Client, Closed, Events};
use iris_client_commands::{Ended, QUIT_TIME_LIMIT};
use iris_stdio::print_error;
use iris_types::ErrorCode;

use crate::encryption;
use crate::settings::Settings;

/// Advice after `bad_token`. The protocol does not say which rule a token breaks.
const TOKEN_RULES: &str = "a token has to be signed with this server's secret, and to name its device (claim `dev`) unless the \
     server has `accept_unbound`: make one with `iris token --user USER --device DEVICE`. The server's log names a wrong claim";

/// Says on standard error what the chat has not done, and returns the exit code.
pub(crate) fn conclude(settings: &Settings, Ended { closed, tally }: &Ended) -> ExitCode {
    if let Some(refusal) = tally.refusal {
        print_error!("iris: the server says {refusal}: this device does not connect again by itself");
        if refusal.code == ErrorCode::BadToken && settings.has_token_file {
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
        if reason.is_old_server(&settings.user) {
            print_error!("iris: {}", encryption::old_server_for_scripts());
        } else {
            print_error!("iris: {reason}");
        }
    }
    let refused = tally.failed_messages + tally.refused_commands;
    let fails = settings.fail && refused > 0;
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

/// Closes the client and passes the events that still arrive to `show`.
pub(crate) async fn close(
    client: Client,
    mut events: Events,
    mut show: impl FnMut(Report) -> Result<()>,
) -> Result<Closed> {
    let closing = client.close(QUIT_TIME_LIMIT);
    tokio::pin!(closing);
    let closed = loop {
        tokio::select! {
            biased;
            report = events.report() => match report {
                Some(report) => show(report)?,
                None => break closing.await?,
            },
            closed = &mut closing => break closed?,
        }
    };
    while let Some(report) = events.report().await {
        show(report)?;
    }
    Ok(closed)
}

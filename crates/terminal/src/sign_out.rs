//! `iris chat --sign-out`: revokes this device, and deletes its messages, keys and session.

use std::io::IsTerminal as _;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_client::internal::Report;
use iris_client::{Client, Closed, DeviceId, Events};
use iris_client_commands::{CLIENT_PANICKED, Ended, QUIT_TIME_LIMIT, Tally};
use iris_client_core::{ClientEvent, EncryptionEvent, EncryptionStatus};
use iris_stdio::{print_error, print_line};
use iris_types::ErrorCode;
use tokio::io::{AsyncBufReadExt as _, BufReader};

use crate::session::Session;
use crate::words::t;

/// Deletes nothing unless the server has revoked the device.
pub(crate) async fn run(
    device: &DeviceId,
    state_dir: &Path,
    client: Client,
    mut events: Events,
) -> Result<Ended> {
    check_way_back(&client).await?;
    let revoked = tokio::time::timeout(QUIT_TIME_LIMIT, revoke(device, &client, &mut events));
    revoked.await.context("the server has not answered: nothing is deleted, try again")??;
    let Closed { unsettled, .. } = client.close(Duration::ZERO).await?;
    events.finished().await;
    iris_client::delete_database(state_dir)?;
    Session::delete(state_dir)?;
    print_line!("Signed out. The messages and keys of {device} are deleted.");
    if unsettled > 0 {
        print_line!("{unsettled} messages were never sent.");
    }
    Ok(Ended { closed: Closed { unsettled: 0, wait_reasons: Vec::new() }, tally: Tally::default() })
}

/// Asks a person before keys are deleted that no recovery key brings back. A script is only warned, because it cannot answer.
///
/// Other devices do not count, because a device stays in the list after it is wiped.
async fn check_way_back(client: &Client) -> Result<()> {
    const LAST_KEYS: EncryptionStatus = EncryptionStatus::Ready { has_recovery_key: false };
    if !client.with_core(|core, _| core.encryption_status() == Some(&LAST_KEYS), |_| None).await?.0 {
        return Ok(());
    }
    print_error!("{}", t!("sign-out-last-keys"));
    if !std::io::stdin().is_terminal() || !std::io::stdout().is_terminal() {
        return Ok(());
    }
    print_line!("{}", t!("sign-out-question"));
    let mut answer = String::new();
    BufReader::new(tokio::io::stdin()).read_line(&mut answer).await.context("cannot read the answer")?;
    if answer.trim().to_lowercase() != t!("sign-out-yes") {
        bail!(t!("sign-out-kept"));
    }
    Ok(())
}

async fn revoke(device: &DeviceId, client: &Client, events: &mut Events) -> Result<()> {
    client.revoke_device(device).await?;
    loop {
        // Messages stay unconfirmed, so that the next start shows them if this fails.
        match events.report_kept().await.context("the client has stopped")? {
            Report::Core(ClientEvent::Done { .. }) => return Ok(()),
            Report::Core(ClientEvent::Stopped(refusal)) if refusal.code == ErrorCode::DeviceRevoked => {
                return Ok(());
            }
            Report::Core(ClientEvent::Stopped(refusal) | ClientEvent::QueryFailed { refusal, .. }) => {
                bail!("the server says {refusal}: nothing is deleted")
            }
            Report::Core(ClientEvent::Encryption(EncryptionEvent::Failed { failure, .. })) => {
                bail!(failure)
            }
            Report::Core(_) | Report::Transfer(_) => {}
            Report::ConnectFailed(error) => print_error!("iris: not connected: {error}"),
            Report::DatabaseFailed(error) => bail!("{error}"),
            Report::Panicked => bail!(CLIENT_PANICKED),
        }
    }
}

//! The words of both interactive modes about a restore of the server, and the commands of the line mode for its losses.

use anyhow::Result;
use iris_client::{Client, ClientError, LostMessage, Target};
use iris_client_core::{ClientEvent, sentences};
use iris_stdio::print_line;

use crate::lines::indented;

/// Sentence about a restore of the server.
pub(crate) const RESTORED: &str =
    "server was restored from a backup: senders are sending its missing messages again";
/// Sentence about the commands for lost messages.
pub(crate) const WAYS: &str = "/resend sends it again, /discard forgets it.";

/// Returns the text of a lost message, or words in its place.
pub(crate) fn text(lost: &LostMessage) -> &str {
    match &lost.body {
        Some(_) if lost.is_deletion => "(a deletion: others may still see the deleted message)",
        Some(body) => body.as_text().unwrap_or("(a message that is no text)"),
        None => "(this device no longer has the text)",
    }
}

/// Prints a lost message or a member who was brought back. Prints nothing for other events.
pub(crate) fn print(event: &ClientEvent) {
    match event {
        ClientEvent::Lost(lost) => {
            print_line!("! lost by the server, to {}: {}", lost.to, indented(text(lost)));
            print_line!("  Not repeated, because {}. {WAYS}", lost.cause);
        }
        ClientEvent::BroughtBack { group, user, is_encrypted, .. } => {
            print_line!("* {}: {}", Target::Group(*group), sentences::brought_back(user, *is_encrypted));
        }
        _ => {}
    }
}

/// Sends all lost messages again, or with `discards` forgets them. Returns the number of messages that the client has refused.
pub(crate) async fn settle_all(client: &Client, discards: bool) -> Result<usize> {
    let mut count = 0;
    let mut refused = 0;
    for loss in client.core_losses().await? {
        let ClientEvent::Lost(lost) = loss else { continue }; // Only messages can be sent.
        if discards {
            count += usize::from(client.discard_lost(lost.number).await?);
            continue;
        }
        match client.send_again(lost.number, None).await {
            Ok(number) => count += usize::from(number.is_some()),
            Err(ClientError::Send(error)) => {
                refused += 1;
                print_line!("! not sent: {error}");
            }
            Err(error) => return Err(error.into()),
        }
    }
    print_line!("* lost messages {}: {count}", if discards { "forgotten" } else { "sent again" });
    Ok(refused)
}

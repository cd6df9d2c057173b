//! The sentences that `iris chat --json` writes to standard error. A script that does not know an event would otherwise
//! wait without a word.

use iris_client::internal::Report;
use iris_client_core::{ClientEvent, EncryptionEvent};
use iris_stdio::print_error;

use crate::encryption;

/// Tells a person about a report that may keep the script from going on.
pub(super) fn print(report: &Report) {
    match report {
        Report::Core(event) => print_event(event),
        // The script has already got the event `disconnected`, and the client tries to connect again by itself.
        Report::ConnectFailed(error) => tracing::warn!(%error, "not connected"),
        _ => {}
    }
}

fn print_event(event: &ClientEvent) {
    let sentence = match event {
        event if event.is_old_server() => Some(encryption::old_server_for_scripts()),
        ClientEvent::Refused(refusal) => {
            // A script cannot react to a temporary refusal, because the client tries again by itself.
            tracing::info!(%refusal, "refused for the moment");
            None
        }
        ClientEvent::Encryption(EncryptionEvent::Status(status)) => encryption::obstacle(status),
        ClientEvent::Reach { .. }
        | ClientEvent::FirstKeys { .. }
        | ClientEvent::Strict { .. }
        | ClientEvent::Load { is_busy: false, .. } => None,
        event => event.sentence(),
    };
    if let Some(sentence) = sentence {
        print_error!("iris: {sentence}");
    }
}

//! The sentences that `iris chat --json` writes to standard error. A script that does not know an event would otherwise
//! wait without a word.

use iris_client::{ClientEvent, EncryptionEvent, Event, Notice, Update};
use iris_stdio::print_error;

use crate::encryption;

/// Tells a person about an update that may keep the script from going on.
pub(super) fn print(update: &Update) {
    match update {
        Update::Event(Event::Machine(event)) => print_event(event),
        // The script has already got the event `disconnected`, and the client tries to connect again by itself.
        Update::Event(Event::ConnectFailed(error)) => tracing::warn!(%error, "not connected"),
        Update::Notice(
            Notice::Timeline(_)
            | Notice::Reach { .. }
            | Notice::FirstKeys { .. }
            | Notice::Repeated { .. }
            | Notice::LossEnded { .. }
            | Notice::Strict { .. }
            | Notice::Hooks { .. }
            | Notice::Changed { .. }
            | Notice::Load { is_busy: false, .. },
        ) => {}
        Update::Notice(notice) => print_error!("iris: {notice}"),
        _ => {}
    }
}

fn print_event(event: &ClientEvent) {
    if event.is_old_server() {
        print_error!("iris: {}", encryption::old_server_for_scripts());
    } else if let ClientEvent::Refused(refusal) = event {
        // A script cannot react to a temporary refusal, because the client tries again by itself.
        tracing::info!(%refusal, "refused for the moment");
    }
    if let ClientEvent::Encryption(EncryptionEvent::Status(status)) = event
        && let Some(obstacle) = encryption::obstacle(status)
    {
        print_error!("iris: {obstacle}");
    }
}

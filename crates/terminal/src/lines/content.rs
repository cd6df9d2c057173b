//! The lines for replies, files, edits, reactions, deletions, timers and transfers.
//!
//! All that another user has chosen passes [`indented`] or [`excerpt`].

use iris_client::internal::Report;
use iris_client::{
    Body, Content, Details, Item, ItemKind, Reference, Target, Timestamp, Transfer, TransferError,
    TransferState,
};
use iris_client_core::{ClientEvent, EncryptionEvent};

use super::text::{excerpt, indented};

/// Returns the messages that the lines for a report quote, each with its conversation.
pub(super) fn references(report: &Report) -> Vec<(Target, Reference)> {
    let quoted = |with: Target, body: &Body, at: Timestamp| Some((with, Details::of(body, at).reply_to?));
    match report {
        Report::Core(
            ClientEvent::Message { message, .. }
            | ClientEvent::Encryption(EncryptionEvent::Decrypted { message, .. }),
        ) => {
            Vec::from_iter(quoted(message.with.target(message.conversation), &message.body, message.sent_at))
        }
        Report::Core(ClientEvent::HistoryPage { with, entries, .. }) => {
            entries.iter().filter_map(|entry| quoted(with.clone(), &entry.body, entry.sent_at)).collect()
        }
        Report::Core(ClientEvent::Changed { with, content: Content::Reaction { target, .. }, .. }) => {
            vec![(with.clone(), target.clone())]
        }
        _ => Vec::new(),
    }
}

/// Returns the message of an item in a few words.
pub(super) fn summary(item: &Item) -> String {
    let words = match &item.kind {
        ItemKind::Message(message) => match &message.file {
            Some(file) if message.text.is_empty() => excerpt(&file.name),
            _ => excerpt(&message.text),
        },
        ItemKind::Deleted { .. } => return format!("a deleted message of {}", item.from),
        _ => return format!("a message of {}", item.from),
    };
    format!("{}: {words}", item.from)
}

/// Returns the words for a message that the device does not have.
pub(super) fn unknown(message: &Reference) -> String {
    match message {
        Reference::Sent { from, .. } => format!("a message of {from}"),
        _ => "a message".to_owned(),
    }
}

/// Returns the remarks between the author of a message and its colon, where no text can imitate them.
pub(super) fn remarks(details: &Details) -> String {
    let edited = if details.edited { " (edited)" } else { "" };
    let disappears = if details.expires_at.is_some() { " (disappears)" } else { "" };
    let forwarded = if details.forwarded { " (forwarded)" } else { "" };
    format!("{forwarded}{edited}{disappears}")
}

/// Returns the lines below a message. `quote` describes a message.
pub(super) fn attachments(details: &Details, quote: impl Fn(&Reference) -> String) -> Vec<String> {
    let reply = details.reply_to.iter().map(|message| format!("      ↳ in reply to {}", quote(message)));
    let file = details
        .file
        .iter()
        .map(|file| format!("      📎 {} ({}); /save saves it", excerpt(&file.name), size(file.size)));
    reply.chain(file).collect()
}

/// Returns the words for an edit, a reaction, a deletion or a timer, which follow the name of its author.
pub(super) fn change(content: &Content, quote: impl Fn(&Reference) -> String) -> Option<String> {
    Some(match content {
        Content::Edit { text, .. } => format!("has edited a message: {}", indented(text)),
        Content::Reaction { target, emoji, .. } if emoji.is_empty() => {
            format!("has taken back the reaction to {}", quote(target))
        }
        Content::Reaction { target, emoji, .. } => {
            format!("has reacted: {}\n      ↳ to {}", excerpt(&emoji.join(" ")), quote(target))
        }
        Content::Deletion { target } => format!("has deleted {}", unknown(target)),
        Content::Pin { target, is_on } => {
            format!("has {} {}", if *is_on { "pinned" } else { "unpinned" }, quote(target))
        }
        Content::Timer { lifetime: Some(seconds), .. } => {
            format!("has set new messages to disappear after {}", duration(*seconds))
        }
        Content::Timer { .. } => "has turned disappearing messages off".to_owned(),
        _ => return None,
    })
}

/// Returns the line for news of a transfer, `None` for news that gets none.
pub(super) fn transfer(transfer: &Transfer) -> Option<String> {
    let name = excerpt(&transfer.name);
    Some(match &transfer.state {
        TransferState::Running if transfer.done == 0 && transfer.keeps_metadata => {
            format!("! {name} may have a location that cannot be removed, and is sent as it is")
        }
        TransferState::Running if transfer.done == 0 => {
            let direction = if transfer.is_upload { "sending" } else { "downloading" };
            format!("  … {direction} {name} ({}); /cancel ends it", size(transfer.size))
        }
        // Progress comes for each MiB.
        TransferState::Running if transfer.done.is_multiple_of(10 << 20) => {
            format!("  … {name}: {} of {}", size(transfer.done), size(transfer.size))
        }
        TransferState::Interrupted(reason) => format!("! {name}: {}; trying again", indented(reason)),
        TransferState::Saved(path) => format!("* saved as {}", indented(&path.to_string_lossy())),
        TransferState::Failed(error) => {
            let verb = if transfer.is_upload { "sent" } else { "saved" };
            let command = match **error {
                TransferError::Undecodable
                | TransferError::TooManyPixels
                | TransferError::MetadataUnremovable => " (/original)",
                _ => "",
            };
            format!("! {name} was not {verb}: {}{command}", indented(&error.to_string()))
        }
        _ => return None,
    })
}

fn size(bytes: u64) -> String {
    match bytes {
        0..1_024 => format!("{bytes} bytes"),
        1_024..1_048_576 => format!("{} KiB", bytes / 1_024),
        _ => format!("{:.1} MiB", bytes as f64 / 1_048_576.0),
    }
}

fn duration(seconds: u32) -> String {
    let units = [(86_400, "day"), (3_600, "hour"), (60, "minute")];
    let (length, unit) =
        units.into_iter().find(|(length, _)| seconds.is_multiple_of(*length)).unwrap_or((1, "second"));
    let count = seconds / length;
    format!("{count} {unit}{}", if count == 1 { "" } else { "s" })
}

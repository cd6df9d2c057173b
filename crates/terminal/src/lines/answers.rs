//! Prints conversations, devices, the hits of a search, and the results of messages.

use iris_client::{ConversationSummary, ConversationTitle, DeviceLabel, DeviceSummary, Hit, SearchBatch};
use iris_client_core::{Failure, Outcome, SettledMessage};
use iris_stdio::print_line;

use super::text::{indented, printable};
use crate::local_time::LocalTime;
use crate::refusal::reason;

pub(super) fn show_conversations(items: &[ConversationSummary]) {
    if items.is_empty() {
        print_line!("* no conversations yet");
    }
    for item in items {
        let name = match &item.with {
            ConversationTitle::User(user) => user.to_string(),
            ConversationTitle::Group(title) => format!("group {}", printable(title.as_str())),
        };
        print_line!("* {name} ({} messages, {} unread)", item.last_seq, item.unread);
    }
}

pub(super) fn show_device(item: &DeviceSummary) {
    let label = item.label.as_ref().map_or("", DeviceLabel::as_str);
    let state = if item.online { "online" } else { "offline" };
    print_line!("* {} {label} ({state})", item.device);
}

pub(super) fn show_result(settled: &SettledMessage) {
    match settled.outcome {
        Outcome::Sent { .. } => print_line!("  ✓ {}", settled.to),
        Outcome::Accepted => print_line!("  ? {}: accepted, and may be lost", settled.to),
        Outcome::Failed(Failure::Content(error)) => print_line!("! not sent to {}: {error}", settled.to),
        Outcome::Failed(Failure::Refused(refusal)) => {
            print_line!("! not sent to {}: {}", settled.to, reason(refusal));
        }
    }
}

pub(super) fn show_hits(batch: &SearchBatch, local: &LocalTime) {
    let day = |at| local.at(at).strftime("%Y-%m-%d %H:%M").to_string();
    for hit in &batch.hits {
        print_line!("{} {}", day(hit.item.sent_at), hit_line(hit));
    }
    if !batch.more {
        let since = batch.since.map(|since| format!("; this device has the history since {}", day(since)));
        print_line!("* end of the search{}", since.unwrap_or_default());
    }
}

/// Returns the line for a hit of a search, after its time.
fn hit_line(Hit { with, item, .. }: &Hit) -> String {
    let text = item.message().map(|message| match &message.file {
        Some(file) => format!("{} 📎 {}", message.text, file.name),
        None => message.text.clone(),
    });
    let doubt = if item.is_doubtful { " (perhaps by somebody else)" } else { "" };
    format!("{} in the chat with {with}{doubt}: {}", item.from, indented(text.unwrap_or_default().trim()))
}

pub(super) fn show_bot(bot: &iris_client::UserId) {
    print_line!("* {bot} is a bot: whoever runs it reads this chat");
}

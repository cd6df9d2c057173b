//! Describes items of the timeline in one line.

use iris_client::{BodyKind, FileInfo, HookChange, Item, ItemKind, MessageItem, Reference, UserId};
use iris_types::hook::NOTICE_AUTHOR;
use iris_types::{Change, Policy};

use super::calendar::duration;
use crate::encryption::without_text;
use crate::words::t;

/// Returns the name by which a reply, edit, reaction or deletion refers to `item`.
pub(super) fn reference(item: &Item) -> Option<Reference> {
    match (item.seq, item.id) {
        (Some(_), Some(id)) => Some(Reference::Sent { from: item.from.clone(), id }),
        _ => item.outbox_number.map(Reference::Unsent),
    }
}

pub(super) fn name(user: &UserId, me: &UserId) -> String {
    if user == me { t!("you") } else { user.to_string() }
}

/// Returns the item with its author. `earlier` are the items before it, as far as they are at hand. `encrypts` is `false` for a
/// device without encryption.
pub(super) fn sentence(item: &Item, earlier: &[Item], me: &UserId, encrypts: bool) -> String {
    let author = name(&item.from, me);
    let own = item.from == *me;
    match &item.kind {
        ItemKind::Message(message) => format!("{author}: {}", summary(message)),
        ItemKind::Deleted { by } if *by == item.from => t!("deleted-own", by = by, own = own),
        ItemKind::Deleted { by } if item.from.as_str() == NOTICE_AUTHOR => {
            t!("deleted-notice", by = by, own = by == me)
        }
        ItemKind::Deleted { by } => t!("deleted-other", by = by, own = by == me, user = item.from),
        ItemKind::Removed => t!("removed"),
        ItemKind::Lost => t!("damaged"),
        ItemKind::Unreadable(kind) => without_text(&author, *kind, encrypts),
        ItemKind::Timer { seconds: None } => t!("timer-off", by = author, own = own),
        ItemKind::Timer { seconds: Some(seconds) } => {
            t!("timer-set", by = author, own = own, time = duration(*seconds))
        }
        ItemKind::Change(body) if let Ok(change) = Change::from_body(body) => {
            describe_change(&change, &item.from, earlier, me)
        }
        ItemKind::Change(body) if let Ok(change) = HookChange::from_body(body) => {
            let name = change.hook().as_str();
            match &change {
                HookChange::Added(_) => t!("change-webhook-added", by = item.from, own = own, name = name),
                HookChange::Notice(_, text) => format!("{}: {text}", t!("webhook-short", name = name)),
                _ if item.from.as_str() == NOTICE_AUTHOR => {
                    t!("change-webhook-removed-by-operator", name = name)
                }
                _ => t!("change-webhook-removed", by = item.from, own = own, name = name),
            }
        }
        _ => without_text(&author, BodyKind::CHANGE, encrypts),
    }
}

/// Returns the file and the text of a message, without formatting.
pub(super) fn summary(message: &MessageItem) -> String {
    let text: String = message.pieces.iter().map(|piece| piece.text.as_str()).collect();
    with_file(message.file.as_ref(), &text)
}

pub(super) fn with_file(file: Option<&FileInfo>, text: &str) -> String {
    match file {
        Some(file) => format!("📎 {} {text}", file.name).trim_end().to_owned(),
        None => text.to_owned(),
    }
}

/// Returns a size like `1.5 MiB`.
pub(super) fn size(bytes: u64) -> String {
    let (unit, name) = match bytes {
        0..1_024 => return t!("bytes", count = bytes),
        1_024..1_048_576 => (1_024, "KiB"),
        _ => (1_048_576, "MiB"),
    };
    t!("size", whole = bytes / unit, tenths = bytes % unit * 10 / unit, unit = name)
}

/// Describes a change of a group in a sentence such as "alice added bob".
fn describe_change(change: &Change, by: &UserId, earlier: &[Item], me: &UserId) -> String {
    let own = by == me;
    match change {
        Change::Created(title) => t!("change-created", by = by, own = own, title = title.as_str()),
        Change::Invited(user) if user == by => t!("change-asked", by = by, own = own),
        Change::Invited(user) => t!("change-invited", by = by, own = own, user = user, is_me = user == me),
        Change::Added(user) => t!("change-added", by = by, own = own, user = user, is_me = user == me),
        Change::Joined => t!("change-joined", by = by, own = own),
        Change::Removed(user) => t!("change-removed", by = by, own = own, user = user, is_me = user == me),
        Change::Left(None) => t!("change-left", by = by, own = own),
        Change::Left(Some(user)) => t!("change-left-to", by = by, own = own, user = user, is_me = user == me),
        Change::Renamed(title) => t!("change-renamed", by = by, own = own, title = title.as_str()),
        Change::Described(_) => t!("change-described", by = by, own = own),
        Change::Role(role, user) => {
            t!("change-role", by = by, own = own, user = user, is_me = user == me, role = role.name())
        }
        Change::Policy(policy) => describe_policy(*policy, last_policy(earlier, me), by, own),
    }
}

/// Describes what is new in a policy. Without the one `before`, it says who reads the history, which matters most.
fn describe_policy(policy: Policy, before: Option<Policy>, by: &UserId, own: bool) -> String {
    let has_history = policy.allows(Policy::OPEN_HISTORY);
    let had_history = before.is_some_and(|before| before.allows(Policy::OPEN_HISTORY));
    match (before.is_some_and(Policy::is_open), policy.is_open()) {
        (false, true) => t!("change-opened", by = by, own = own),
        (true, false) => t!("change-closed", by = by, own = own),
        // The server records a policy that is unchanged only when an admin shares the history.
        _ if has_history && before == Some(policy) => t!("change-history-shared", by = by, own = own),
        _ if has_history && !had_history => t!("change-history-open", by = by, own = own),
        _ => t!("change-policy", by = by, own = own),
    }
}

/// Returns the last policy among `items`. `None` if a later one may be missing: lost, removed, or from a time without `me`.
fn last_policy(items: &[Item], me: &UserId) -> Option<Policy> {
    for item in items.iter().rev() {
        match &item.kind {
            ItemKind::Lost | ItemKind::Removed => return None,
            ItemKind::Change(body) => match Change::from_body(body) {
                Ok(Change::Policy(policy)) => return Some(policy),
                Ok(Change::Added(user)) if user == *me => return None,
                Ok(Change::Joined) if item.from == *me => return None,
                _ => {}
            },
            _ => {}
        }
    }
    None
}

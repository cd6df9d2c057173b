//! Sentences for the user about events. All programs of Iris and the Rust SDK use the same ones.

use iris_types::UserId;

use crate::{ClientEvent, FirstKey, KeyChange, LostMessage};

impl ClientEvent {
    /// Returns a sentence for an event about readers, keys, losses or load. `None` for all other events.
    #[must_use]
    pub fn sentence(&self) -> Option<String> {
        Some(match self {
            Self::Reach { without_keys, first_keys, .. } => reach(without_keys, first_keys),
            Self::FirstKeys { first_keys, .. } => reach(&[], first_keys),
            Self::KeysChanged { changes, .. } => keys_changed(changes),
            Self::Strict { is_on, .. } => strict(*is_on).to_owned(),
            Self::CannotRead { users, .. } => cannot_read(users),
            Self::Lost(message) => lost(message),
            Self::BroughtBack { user, is_encrypted, .. } => brought_back(user, *is_encrypted),
            Self::Load { level, is_busy } => load(*level, *is_busy).to_owned(),
            _ => return None,
        })
    }
}

/// Describes the members whom a message does not reach by a user key, with a sentence for each kind that there is.
#[must_use]
pub fn reach(without_keys: &[UserId], first_keys: &[FirstKey]) -> String {
    let mut sentences = Vec::new();
    if !first_keys.is_empty() {
        let names = names(first_keys.iter().map(|key| &key.user));
        sentences.push(format!(
            "until the first sign-in of {names}, whoever has invited them or runs the server may be able to read this"
        ));
    }
    if !without_keys.is_empty() {
        let names = names(without_keys.iter());
        sentences.push(format!("{names} may be able to read this only once another member is online"));
    }
    sentences.join("; ")
}

#[must_use]
pub fn keys_changed(changes: &[KeyChange]) -> String {
    let mut users: Vec<&UserId> = changes.iter().map(|change| &change.user).collect();
    users.dedup();
    let names = names(users.into_iter());
    format!("the keys of {names} have changed, as they do when somebody starts over on a new device")
}

#[must_use]
pub const fn strict(is_on: bool) -> &'static str {
    if is_on {
        "strict checks are on: this device asks before it writes to new keys or a new group"
    } else {
        "strict checks are off"
    }
}

#[must_use]
pub fn cannot_read(users: &[UserId]) -> String {
    let clients = if users.len() == 1 { "client does" } else { "clients do" };
    format!("{} cannot read encrypted messages: their {clients} not encrypt", names(users.iter()))
}

#[must_use]
pub fn lost(message: &LostMessage) -> String {
    let what = if message.is_deletion { "deletion" } else { "message" };
    format!("the server has lost this {what} in a restore, and {}", message.cause)
}

#[must_use]
pub fn brought_back(user: &UserId, is_encrypted: bool) -> String {
    let reads = if is_encrypted { "cannot" } else { "can" };
    format!(
        "{user} was out of the group, and is listed again since the server was restored: they {reads} read what you write"
    )
}

#[must_use]
pub const fn load(level: u8, is_busy: bool) -> &'static str {
    match level {
        _ if is_busy => "the server is busy: your messages will be sent",
        0 => "the server reports no overload",
        _ => "the server is under load, and serves messages first",
    }
}

fn names<'a>(users: impl Iterator<Item = &'a UserId>) -> String {
    users.map(UserId::as_str).collect::<Vec<_>>().join(", ")
}

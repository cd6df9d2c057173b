//! Conversion of single values between JSON and Rust types, for commands, events and rows of local databases.

use bytes::Bytes;
use iris_types::{
    Body, BodyKind, ConversationId, DeviceId, Durability, Flags, GroupDescription, GroupTitle, Policy,
    Target, UserId,
};
use serde::Deserialize;
use serde_json::Value;

use crate::command::{BadCommand, Place};
use crate::event::{Chat, Content, FlagFields};

/// Names of the settings in a group's policy: a single name, or a list.
#[derive(Deserialize)]
#[serde(untagged)]
pub(crate) enum Names {
    One(String),
    Many(Vec<String>),
}

/// Converts `ref`, by which an application recognises its message in events, into the bytes that the client stores.
#[must_use]
pub fn reference_bytes(reference: &Value) -> Bytes {
    reference.to_string().into()
}

/// Parses the stored bytes of a message's `ref`, the inverse of [`reference_bytes`]. Returns `None` if they are not
/// JSON, which can happen if another program stored them.
#[must_use]
pub fn reference_value(reference: &Bytes) -> Option<Value> {
    serde_json::from_slice(reference).ok()
}

pub(crate) fn bad(field: &str, error: impl std::fmt::Display) -> BadCommand {
    BadCommand::Fields(format!("{field}: {error}"))
}

pub(crate) fn target(
    field: &'static str,
    user_name: Option<String>,
    group: Option<String>,
) -> Result<Target, BadCommand> {
    match (user_name, group) {
        (Some(name), None) => Ok(Target::User(user(field, &name)?)),
        (None, Some(group)) => Ok(Target::Group(id("group", &group)?)),
        _ => Err(BadCommand::NotOneTarget(field)),
    }
}

/// Splits a target into the two JSON fields for it: `(Some(user name), None)` for a direct conversation, and `(None,
/// Some(group id))` for a group.
pub(crate) fn target_fields(target: &Target) -> (Option<String>, Option<String>) {
    match target {
        Target::User(user) => (Some(user.to_string()), None),
        Target::Group(group) => (None, Some(group.to_string())),
    }
}

/// Returns the conversation that a command names by id, other member (`with`) or group. Exactly one must be set.
pub(crate) fn place(
    conversation: Option<String>,
    with: Option<String>,
    group: Option<String>,
) -> Result<Place, BadCommand> {
    match (conversation, with, group) {
        (Some(text), None, None) => Ok(Place::Conversation(id("conversation", &text)?)),
        (None, Some(name), None) => Ok(Place::Target(Target::User(user("with", &name)?))),
        (None, None, Some(text)) => Ok(Place::Target(Target::Group(id("group", &text)?))),
        _ => Err(BadCommand::NotOnePlace),
    }
}

/// Converts the content of a message from JSON: a text, or a kind with hexadecimal bytes.
pub(crate) fn body(
    Content { text, encrypted, doubtful, kind, bytes, .. }: Content,
) -> Result<Body, BadCommand> {
    let text_kind = match (encrypted, doubtful) {
        (_, true) => BodyKind::DOUBTFUL_TEXT,
        (true, false) => BodyKind::DECRYPTED_TEXT,
        (false, false) => BodyKind::TEXT,
    };
    match (text, kind, bytes) {
        (Some(text), None, None) => Ok(Body::new(text_kind, text.into())?),
        (None, Some(kind), Some(digits)) => Ok(Body::new(BodyKind(kind), from_hexadecimal(&digits)?.into())?),
        _ => Err(BadCommand::NotOneBody),
    }
}

impl Chat {
    pub(crate) fn new(target: &Target, conversation: ConversationId) -> Self {
        let (with, group) = target_fields(target);
        Self { conversation: conversation.to_string(), with, group }
    }
}

impl From<&Body> for Content {
    fn from(body: &Body) -> Self {
        let kind = body.kind();
        if let Some(text) = body.as_text() {
            let (encrypted, doubtful) = (kind != BodyKind::TEXT, kind == BodyKind::DOUBTFUL_TEXT);
            return Self { text: Some(text.to_owned()), encrypted, doubtful, ..Self::default() };
        }
        let unreadable = unreadable_name(kind);
        // `ClientCore::mark_encrypted` sets this.
        let encrypted = body.shown().is_some();
        Self {
            kind: Some(kind.0),
            bytes: Some(hexadecimal(body.bytes())),
            encrypted,
            unreadable,
            ..Self::default()
        }
    }
}

/// Returns the reason why a body of this kind has no content, `None` if it has one.
pub(crate) const fn unreadable_name(kind: BodyKind) -> Option<&'static str> {
    match kind {
        BodyKind::ENCRYPTED => Some("waiting"),
        BodyKind::NO_KEY => Some("no_key"),
        BodyKind::REJECTED => Some("rejected"),
        BodyKind::UNSUPPORTED => Some("unsupported"),
        _ => None,
    }
}

/// Returns two lowercase hexadecimal digits for each byte.
#[must_use]
pub fn hexadecimal(bytes: &[u8]) -> String {
    let digits = bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]);
    digits.filter_map(|digit| char::from_digit(digit.into(), 16)).collect()
}

/// Parses the result of [`hexadecimal`].
///
/// # Errors
/// [`BadCommand`] if the text is not pairs of hexadecimal digits.
pub fn from_hexadecimal(digits: &str) -> Result<Vec<u8>, BadCommand> {
    let pair = |pair: &[u8]| {
        let text = std::str::from_utf8(pair).ok().filter(|text| !text.contains('+'))?;
        u8::from_str_radix(text, 16).ok()
    };
    let all = digits.as_bytes().chunks(2).map(|digits| pair(digits).filter(|_| digits.len() == 2));
    all.collect::<Option<_>>().ok_or(BadCommand::NotOneBody)
}

pub(crate) fn id(field: &str, text: &str) -> Result<ConversationId, BadCommand> {
    ConversationId::parse(text).map_err(|error| bad(field, error))
}

pub(crate) fn device(name: &str) -> Result<DeviceId, BadCommand> {
    DeviceId::new(name).map_err(|error| bad("device", error))
}

pub(crate) fn user(field: &str, name: &str) -> Result<UserId, BadCommand> {
    UserId::new(name).map_err(|error| bad(field, error))
}

pub(crate) fn title(text: &str) -> Result<GroupTitle, BadCommand> {
    GroupTitle::new(text).map_err(|error| bad("name", error))
}

pub(crate) fn description(text: &str) -> Result<GroupDescription, BadCommand> {
    GroupDescription::new(text).map_err(|error| bad("description", error))
}

pub(crate) fn policy(names: Names) -> Result<Policy, BadCommand> {
    let names = match names {
        Names::One(name) => vec![name],
        Names::Many(names) => names,
    };
    names.iter().try_fold(Policy::default(), |policy, name| {
        let known = Policy::NAMES.into_iter().find(|(_, known)| known == name);
        known.map(|(bit, _)| policy.with(bit)).ok_or_else(|| {
            let all: Vec<&str> = Policy::NAMES.iter().map(|(_, name)| *name).collect();
            bad("policy", all.join(", "))
        })
    })
}

/// Returns the durability with this name, or the default without a name.
pub(crate) fn durability(name: Option<&str>) -> Result<Durability, BadCommand> {
    let known = name.map_or(Some(Durability::Quorum), Durability::from_name);
    known.ok_or_else(|| bad("durability", Durability::ALL.map(Durability::name).join(", ")))
}

/// Returns the name of a durability, or `None` for the default, which JSON leaves out.
pub(crate) fn durability_name(durability: Durability) -> Option<String> {
    (durability != Durability::Quorum).then(|| durability.name().to_owned())
}

pub(crate) fn policy_names(policy: Policy) -> Vec<String> {
    let names = Policy::NAMES.into_iter().filter(|(bit, _)| policy.allows(*bit));
    names.map(|(_, name)| name.to_owned()).collect()
}

impl From<Flags> for FlagFields {
    fn from(flags: Flags) -> Self {
        Self {
            muted: flags.has(Flags::MUTED),
            pinned: flags.has(Flags::PINNED),
            archived: flags.has(Flags::ARCHIVED),
            blocked: flags.has(Flags::BLOCKED),
            mentions_muted: flags.has(Flags::MENTIONS_MUTED),
            muted_until: flags.mute_end().map(|end| end.0),
            marked_unread: flags.has(Flags::MARKED_UNREAD),
        }
    }
}

impl From<FlagFields> for Flags {
    fn from(fields: FlagFields) -> Self {
        let FlagFields { muted, pinned, archived, blocked, mentions_muted, muted_until, marked_unread } =
            fields;
        let all = [
            (muted, Self::MUTED),
            (pinned, Self::PINNED),
            (archived, Self::ARCHIVED),
            (blocked, Self::BLOCKED),
            (mentions_muted, Self::MENTIONS_MUTED),
            (marked_unread, Self::MARKED_UNREAD),
        ];
        let set = all.into_iter().filter(|(is_set, _)| *is_set);
        let flags = set.fold(Self::default(), |flags, (_, flag)| flags.changed(flag, flag));
        muted_until.map_or(flags, |end| flags.muted_until(iris_types::Timestamp(end)))
    }
}

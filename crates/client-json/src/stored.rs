//! Rows of a local database that stores JSON: events that the application has not processed, and messages in the
//! outbox.

use iris_client_core::{
    Failure, MessageNumber, Outcome, SettledMessage, UndeliveredEntry, UnsentMessage, is_hidden, show,
};
use iris_types::hook::HookChange;
use iris_types::{
    Attributes, Audience, Body, BodyKind, Change, ConversationId, ConversationState, ConversationTitle,
    ErrorCode, GroupDescription, GroupReceipt, GroupTitle, HistoryEntry, InboxItem, InboxMessage, MessageId,
    Offset, Receipt, ReceiptMarkers, Refusal, Role, Seq, Settings, Target, Timestamp,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::BadCommand;
use crate::event::{ChangeFields, Content, Event, Marks, Member, Message, SettingsFields};
use crate::values::{
    Names, bad, body, device, durability, durability_name, from_hexadecimal, hexadecimal, id, policy,
    reference_bytes, reference_value, target, target_fields, user,
};

/// Reason why a row of a local database is damaged. It contains no values from the row, because they may be private.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidRow {
    #[error("{0}")]
    Field(#[from] BadCommand),
    #[error("a database does not keep the event {0}")]
    Event(&'static str),
}

/// Target of a conversation: the name of the other member, or the id of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum With {
    With(String),
    Group(String),
}

/// A message in the outbox, with the fields of the command `send`.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields, rename = "Unsent"))]
pub struct UnsentRow {
    pub number: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    group: Option<String>,
    #[serde(flatten)]
    content: Content,
    /// The body with its attributes, if it has any. Only the machine reads it.
    #[serde(skip_serializing_if = "Option::is_none")]
    raw: Option<String>,
    /// The command that has made a reply, a file or a change. Applications get it in place of the body.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(as = "Option<crate::timeline::Given>"))]
    given: Option<Value>,
    /// Message id. `null` if the message was accepted offline and has not been sent yet.
    #[cfg_attr(test, ts(optional = false))]
    id: Option<String>,
    id_given: bool,
    #[serde(rename = "ref", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "SendReference"))]
    reference: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "Durability"))]
    durability: Option<String>,
    /// `true` if the server has answered Queued. Left out otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(type = "true"))]
    queued: bool,
}

impl From<&Target> for With {
    fn from(target: &Target) -> Self {
        match target {
            Target::User(user) => Self::With(user.to_string()),
            Target::Group(group) => Self::Group(group.to_string()),
        }
    }
}

impl TryFrom<With> for Target {
    type Error = InvalidRow;

    fn try_from(with: With) -> Result<Self, InvalidRow> {
        Ok(match with {
            With::With(name) => Self::User(user("with", &name)?),
            With::Group(text) => Self::Group(id("group", &text)?),
        })
    }
}

impl From<&UnsentMessage> for UnsentRow {
    fn from(unsent: &UnsentMessage) -> Self {
        let (to, group) = target_fields(&unsent.to);
        Self {
            number: unsent.number.0,
            to,
            group,
            content: (&unsent.body).into(),
            raw: unsent.body.has_attributes().then(|| raw(&unsent.body)),
            given: crate::timeline::given(&unsent.body),
            id: unsent.id.map(|id| id.to_string()),
            id_given: unsent.id_given,
            reference: unsent.reference.as_ref().and_then(reference_value),
            durability: durability_name(unsent.durability),
            queued: unsent.is_queued,
        }
    }
}

impl TryFrom<UnsentRow> for UnsentMessage {
    type Error = InvalidRow;

    fn try_from(row: UnsentRow) -> Result<Self, InvalidRow> {
        Ok(Self {
            number: MessageNumber(row.number),
            to: target("to", row.to, row.group)?,
            body: stored_body(row.raw.as_deref(), row.content)?,
            id: row.id.as_deref().map(message_id).transpose()?,
            id_given: row.id_given,
            reference: row.reference.as_ref().map(reference_bytes),
            durability: durability(row.durability.as_deref())?,
            is_queued: row.queued,
        })
    }
}

/// Parses a stored pair of a conversation id and the target by which requests name that conversation.
///
/// # Errors
/// [`InvalidRow`] if one of them is not valid.
pub fn known_target(conversation: &str, with: With) -> Result<(ConversationId, Target), InvalidRow> {
    Ok((id("conversation", conversation)?, with.try_into()?))
}

/// Returns the inbox entry at `offset`, from the JSON event that was stored for it.
///
/// # Errors
/// [`InvalidRow`] if the event has an invalid field, or is not one that reports an inbox entry.
pub fn undelivered_entry(offset: Offset, event: Event) -> Result<UndeliveredEntry, InvalidRow> {
    let item = match event {
        Event::Gap { first, last } => {
            return Ok(UndeliveredEntry::Gap { first: Offset(first), last: Offset(last) });
        }
        Event::Restored {} => return Ok(UndeliveredEntry::ServerRestored { at: offset }),
        Event::Message(message) => InboxItem::Message(message_of(message)?),
        Event::Member(member) => InboxItem::Message(change_of(member)?),
        Event::Receipt(receipt) => InboxItem::Receipt(Receipt {
            conversation: id("conversation", &receipt.conversation)?,
            user: user("user", &receipt.user)?,
            marks: receipt.marks.into(),
            at: Timestamp(receipt.at),
        }),
        Event::GroupReceipt(receipt) => InboxItem::GroupReceipt(GroupReceipt {
            group: id("group", &receipt.group)?,
            seq: Seq(receipt.seq),
            delivered: receipt.delivered,
            read: receipt.read,
            members: receipt.members,
            all_members: receipt.everybody.into(),
            at: Timestamp(receipt.at),
        }),
        Event::Conversation(state) => InboxItem::State(ConversationState {
            conversation: id("conversation", &state.conversation)?,
            read: Seq(state.read),
            unread: state.unread,
            flags: state.flags.into(),
            at: Timestamp(state.at),
        }),
        Event::Settings(SettingsFields { read_receipts, last_seen, typing, at: Some(at) }) => {
            let last_seen =
                Audience::from_name(&last_seen).ok_or_else(|| bad("last_seen", "unknown audience"))?;
            InboxItem::Settings(Settings { read_receipts, last_seen, typing }, Timestamp(at))
        }
        other => return Err(InvalidRow::Event(other.name())),
    };
    Ok(UndeliveredEntry::Item { offset, item })
}

/// Returns a message and its conversation, from the JSON event that was stored for it. `None` if the row is damaged.
#[must_use]
pub fn stored_message(event: Event) -> Option<(ConversationId, HistoryEntry)> {
    let message = match event {
        Event::Message(message) => message_of(message).ok()?,
        Event::Member(member) => change_of(member).ok()?,
        _ => return None,
    };
    let InboxMessage { conversation, seq, id, from, sent_at, body, .. } = message;
    Some((conversation, HistoryEntry { seq, id, from, sent_at, body }))
}

/// Returns the row of a message: the event that applications get, and the body itself if that event does not tell all
/// of it. `event_of` makes the event for a body.
pub(crate) fn as_row(body: &Body, event_of: impl FnOnce(&Body) -> Event) -> Event {
    let hidden = is_hidden(body);
    let mut shown = body.clone();
    if !hidden {
        show(&mut shown);
    }
    let mut event = event_of(&shown);
    if let Event::Message(message) = &mut event {
        message.raw = (body.has_attributes() || body.kind().is_content()).then(|| raw(body));
        message.hidden = hidden || HookChange::from_body(body).is_ok();
    }
    event
}

/// Writes the kind, the attributes and the bytes of a body in hexadecimal, with colons between them.
fn raw(body: &Body) -> String {
    let attributes = hexadecimal(&body.attributes().encode());
    format!("{:02x}:{attributes}:{}", body.kind().0, hexadecimal(body.bytes()))
}

fn stored_body(raw: Option<&str>, content: Content) -> Result<Body, BadCommand> {
    let Some(raw) = raw else { return body(content) };
    let parts = raw.split(':').map(from_hexadecimal).collect::<Result<Vec<_>, _>>()?;
    let [kind, attributes, bytes] = parts.as_slice() else { return Err(BadCommand::NotOneBody) };
    let kind = BodyKind(*kind.first().ok_or(BadCommand::NotOneBody)?);
    let attributes = Attributes::decode(attributes).map_err(|error| bad("raw", error))?;
    Ok(Body::new(kind, bytes.clone().into())?.with_attributes(attributes))
}

/// Returns the result of the message `number`, from the `sent`, `accepted` or `error` event that was stored for it.
///
/// # Errors
/// [`InvalidRow`] if the event has an invalid field, or is none of these three.
pub fn settled_send(number: MessageNumber, event: Event) -> Result<SettledMessage, InvalidRow> {
    let (id_text, to, group, reference, outcome) = match event {
        Event::Sent(sent) => {
            let conversation = id("conversation", &sent.conversation)?;
            let (seq, sent_at) = (Seq(sent.seq), Timestamp(sent.sent_at));
            let durability = durability(sent.durability.as_deref())?;
            let outcome = Outcome::Sent { conversation, seq, sent_at, durability };
            (sent.id, sent.to, sent.group, sent.reference, outcome)
        }
        Event::Accepted(taken) => (taken.id, taken.to, taken.group, taken.reference, Outcome::Accepted),
        Event::Error(error) => {
            let code = ErrorCode::from_number(error.code).ok_or_else(|| bad("code", "unknown code"))?;
            let outcome = Outcome::Failed(Failure::from_released(Refusal::after(code, error.retry_after_ms)));
            (error.id, error.to, error.group, error.reference, outcome)
        }
        other => return Err(InvalidRow::Event(other.name())),
    };
    Ok(SettledMessage {
        number,
        to: target("to", to, group)?,
        id: id_text.as_deref().map(message_id).transpose()?,
        reference: reference.as_ref().map(reference_bytes),
        outcome,
    })
}

fn message_of(message: Message) -> Result<InboxMessage, BadCommand> {
    let with = match message.group_name {
        Some(name) => ConversationTitle::Group(title(&name)?),
        None => ConversationTitle::User(user("to", message.to.as_ref().unwrap_or(&message.from))?),
    };
    Ok(InboxMessage {
        conversation: id("conversation", &message.conversation)?,
        seq: Seq(message.seq),
        id: message_id(&message.id)?,
        from: user("from", &message.from)?,
        with,
        origin: message.origin.as_deref().map(device).transpose()?,
        sent_at: Timestamp(message.sent_at),
        body: stored_body(message.raw.as_deref(), message.content)?,
    })
}

fn change_of(member: Member) -> Result<InboxMessage, BadCommand> {
    Ok(InboxMessage {
        conversation: id("conversation", &member.conversation)?,
        seq: Seq(member.seq),
        id: message_id(&member.id)?,
        from: user("by", &member.by)?,
        with: ConversationTitle::Group(title(member.group_name.as_deref().unwrap_or_default())?),
        origin: member.origin.as_deref().map(device).transpose()?,
        sent_at: Timestamp(member.sent_at),
        body: change(member.change)?.to_body(),
    })
}

fn change(fields: ChangeFields) -> Result<Change, BadCommand> {
    let about = user("user", &fields.user)?;
    let name = fields.name.as_deref().unwrap_or_default();
    Ok(match fields.change.as_str() {
        "created" => Change::Created(title(name)?),
        "renamed" => Change::Renamed(title(name)?),
        "invited" => Change::Invited(about),
        "added" => Change::Added(about),
        "joined" => Change::Joined,
        "removed" => Change::Removed(about),
        "left" => Change::Left(fields.owner.map(|owner| user("owner", &owner)).transpose()?),
        "described" => Change::Described(description(&fields.description.unwrap_or_default())?),
        "role" => {
            let role = fields.role.as_deref().and_then(Role::from_name);
            Change::Role(role.ok_or_else(|| bad("role", "unknown role"))?, about)
        }
        "policy" => {
            Change::Policy(policy(Names::Many(fields.policy.unwrap_or_default()))?.with_openness(fields.open))
        }
        _ => return Err(bad("change", "unknown change")),
    })
}

/// Reads a stored title. Unlike that of a command, it may have hidden characters.
fn title(text: &str) -> Result<GroupTitle, BadCommand> {
    GroupTitle::from_bytes(text.as_bytes()).map_err(|error| bad("name", error))
}

fn description(text: &str) -> Result<GroupDescription, BadCommand> {
    GroupDescription::from_bytes(text.as_bytes()).map_err(|error| bad("description", error))
}

fn message_id(text: &str) -> Result<MessageId, BadCommand> {
    MessageId::parse(text).map_err(|error| bad("id", error))
}

impl From<Marks> for ReceiptMarkers {
    fn from(marks: Marks) -> Self {
        Self { delivered: Seq(marks.delivered), read: Seq(marks.read) }
    }
}

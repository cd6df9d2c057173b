//! Commands of an application: one JSON object for each.

use iris_client_core::{
    Anchor, ContentError, MessageNumber, Query, RecoveryKey, Reference, replace_lone_surrogates,
};
use iris_types::message::{Body, InvalidBody, MessageId};
use iris_types::{ConversationId, Durability, Flags, HookName, Seq, Target, UserId};
use serde_json::{Map, Value};

use crate::fields::command;

/// Names of all commands. `docs/reference/chat-json.md` describes them.
pub const NAMES: [&str; 76] = [
    "send",
    "history",
    "conversations",
    "read",
    "receipts",
    "flag",
    "typing",
    "group_create",
    "group",
    "group_invite",
    "group_add",
    "group_remove",
    "group_accept",
    "group_leave",
    "group_rename",
    "group_describe",
    "group_role",
    "group_policy",
    "group_open",
    "group_close",
    "group_share_history",
    "group_join",
    "group_askers",
    "open_groups",
    "roster",
    "block",
    "unblock",
    "blocked",
    "presence",
    "settings",
    "quiet_hours",
    "devices",
    "device_rename",
    "device_revoke",
    "losses",
    "send_again",
    "discard_lost",
    "encryption",
    "device_keys",
    "device_approve",
    "device_refuse",
    "device_remove",
    "recovery_create",
    "recover",
    "approval_request",
    "identity_reset",
    "contact",
    "contact_compared",
    "contact_accept",
    "strict",
    "conversation_encryption",
    "allow_plain",
    "agree",
    "group_admit",
    "edit",
    "react",
    "delete",
    "timer",
    "pin",
    "pins",
    "picture",
    "picture_set",
    "timeline",
    "search",
    "mentions",
    "gallery",
    "chats",
    "fetch_history",
    "webhooks",
    "webhook_add",
    "webhook_remove",
    "download",
    "export",
    "cancel",
    "handled",
    "quit",
];

/// One parsed line of JSON input: the command or the reason why it is invalid, and its `ref` value, if any. Events that
/// answer the command repeat the `ref`.
#[derive(Debug, PartialEq)]
pub struct Line {
    pub command: Result<Command, BadCommand>,
    pub reference: Option<Value>,
}

/// A command, converted into the types of the client core.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    Send {
        to: Target,
        body: Body,
        id: Option<MessageId>,
        durability: Durability,
    },
    /// Sends an edit, a reaction, a deletion or a timer, like a message.
    Compose {
        place: Place,
        body: Body,
    },
    /// Uploads a file and then sends its message. `file` says where it is (`iris chat --json` only).
    SendFile {
        to: Target,
        text: String,
        reply_to: Option<Reference>,
        is_forwarded: bool,
        file: Value,
    },
    /// Saves the file of a message. `rest` has the further fields, which say where (`iris chat --json` only).
    Download {
        place: Place,
        message: Reference,
        rest: Map<String, Value>,
    },
    /// Exports one conversation, or without `place` all of the user's data. `rest` has the further fields, which say where
    /// (`iris chat --json` only).
    Export {
        place: Option<Place>,
        rest: Map<String, Value>,
    },
    /// Reads the pinned messages.
    Pins(Place),
    /// Lists the open groups (`iris chat --json` only).
    OpenGroups,
    /// Reads the picture of a user or a group (`iris chat --json` only).
    Picture(Place),
    /// Replaces the picture of a group, or the user's own, by a JPEG in base64 (`iris chat --json` only).
    SetPicture {
        group: Option<ConversationId>,
        jpeg: Option<String>,
    },
    /// Ends the transfer with this number (`iris chat --json` only).
    Cancel(u64),
    Timeline {
        place: Place,
        at: Anchor,
        limit: usize,
    },
    /// Searches one conversation, or without `place` all.
    Search {
        place: Option<Place>,
        text: String,
        limit: usize,
    },
    /// Looks for unread mentions in one conversation, or without `place` in all.
    Mentions {
        place: Option<Place>,
        limit: usize,
    },
    /// Lists the stored messages with a file: the newest, or those before a `seq`.
    Gallery {
        place: Place,
        before: Option<Seq>,
        limit: usize,
    },
    /// Lists the conversations as the device has stored them.
    Chats,
    /// Fetches the next page of history that the device lacks.
    FetchHistory(Place),
    Hooks(ConversationId, HookCommand),
    Ask(Query),
    About(Place, About),
    /// Turns the strict behaviour on or off, or with `None` asks for it.
    Strict(Option<bool>),
    /// Makes `key` the recovery key, in place of the `current` one.
    InstallRecoveryKey {
        key: RecoveryKey,
        current: Option<RecoveryKey>,
    },
    /// Reads the presence of `users`. If `watch` is set, also reports each later change. `group` optionally names a
    /// group that they share with this user, which makes them contacts.
    Presence {
        users: Vec<UserId>,
        group: Option<ConversationId>,
        watch: bool,
    },
    /// Lists what restores of the server have lost.
    Losses,
    /// Sends the lost message with this number as a new one.
    SendAgain(MessageNumber),
    DiscardLost(MessageNumber),
    /// Confirms that the application has processed all events up to the one with this number (`iris chat --json` only).
    Handled(u64),
    /// Ends the program. Exists only in `iris chat --json`.
    Quit,
}

/// Action of a command on the webhooks of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HookCommand {
    List,
    /// Adds a webhook, for which the caller draws the secret.
    Add(HookName),
    Remove(HookName),
}

/// A conversation as a command names it: by its other member, by its group, or by its id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Place {
    Target(Target),
    /// The id of a conversation. Requests name a conversation by its [`Target`], which the device has to look up.
    Conversation(ConversationId),
}

/// Action of a command on one conversation. [`Command::About`] pairs it with the conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum About {
    Read(Seq),
    Receipts(Seq),
    Flag {
        mask: Flags,
        values: Flags,
    },
    Typing(bool),
    Encryption,
    AllowPlain(bool),
    /// Gives this user the earlier messages back.
    Agree(UserId),
}

/// Reason why a text is not a valid command. It contains no values from the text, because they may be private.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadCommand {
    #[error("not a JSON object: {0}")]
    NotAnObject(String),
    #[error("exactly one of {}", NAMES.join(", "))]
    NotOneCommand,
    #[error("{0}")]
    Fields(String),
    #[error("{0}")]
    Body(#[from] InvalidBody),
    #[error("{0}")]
    Content(#[from] ContentError),
    #[error("nothing is confirmed without --confirm")]
    NotConfirming,
    #[error("before and after exclude each other")]
    TwoDirections,
    #[error("exactly one of {0} and group")]
    NotOneTarget(&'static str),
    #[error("exactly one of conversation, with and group")]
    NotOnePlace,
    #[error("either text, or kind and bytes, which are hexadecimal")]
    NotOneBody,
    #[error("outbox_number: no lost message with a content has it; losses lists them")]
    NotLost,
    #[error("ref: at most {0} bytes as JSON, for it is kept with the message")]
    Reference(usize),
}

impl Line {
    /// Parses a command. If JavaScript has cut the text in the middle of an emoji, the remaining half becomes U+FFFD.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let text = replace_lone_surrogates(text);
        let mut object = match serde_json::from_str::<Value>(&text) {
            Ok(Value::Object(object)) => object,
            Ok(_) => return Self::bad(BadCommand::NotAnObject("another kind of value".to_owned()), &text),
            Err(error) => return Self::bad(BadCommand::NotAnObject(error.to_string()), &text),
        };
        let reference = object.remove("ref");
        match only(object) {
            Err(error) if reference.is_none() => Self::bad(error, &text),
            command => Self { command, reference },
        }
    }

    /// Returns the result for a text that is not a valid command. It contains the value `ref` if the text has one, so
    /// that the application can tell to which command the error belongs.
    #[must_use]
    pub fn bad(error: BadCommand, text: &str) -> Self {
        Self { command: Err(error), reference: reference_in(text) }
    }
}

/// Extracts `ref` from a text that may not be valid JSON, by searching for the last `"ref":` that a JSON value follows.
/// Returns `None` if there is none.
fn reference_in(text: &str) -> Option<Value> {
    text.rmatch_indices("\"ref\"").find_map(|(at, name)| {
        let value = text.get(at + name.len()..)?.trim_start().strip_prefix(':')?;
        serde_json::Deserializer::from_str(value).into_iter::<Value>().next()?.ok()
    })
}

fn only(object: Map<String, Value>) -> Result<Command, BadCommand> {
    let mut given = object.into_iter();
    match (given.next(), given.next()) {
        (Some((name, fields)), None) => command(&name, fields),
        _ => Err(BadCommand::NotOneCommand),
    }
}

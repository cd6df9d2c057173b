//! Commands that read the timeline, change a message, transfer a file, or manage webhooks.

use iris_client_core::{Anchor, Draft, MessageNumber, Reference};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::{Body, HookName, MessageId, Seq, Target};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use crate::fields::read;
use crate::values::{bad, id, place, user};
use crate::{BadCommand, Command, FileFields, HookCommand, Place};

/// Items or hits for a command without `limit`.
const DEFAULT_LIMIT: usize = 50;

/// The fields that name a message: `from` and `id`, or the `outbox_number` of an unsent one.
#[derive(Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub struct Pointer {
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    outbox_number: Option<u64>,
}

/// The fields of a command that have not been read yet.
struct Fields(Map<String, Value>);

/// Returns the command with this name. Other names are tried as commands about encryption.
pub(crate) fn command(name: &str, fields: Value) -> Result<Command, BadCommand> {
    let parse: fn(&mut Fields) -> Result<Command, BadCommand> = match name {
        "edit" => |fields| {
            let message = fields.message()?;
            let text: String = fields.required("text")?;
            let body =
                if text.is_empty() { Draft::without_caption(message)? } else { Draft::edit(message, &text)? };
            fields.compose(body)
        },
        "react" => |fields| {
            let body = Draft::reaction(fields.message()?, fields.required("emoji")?)?;
            fields.compose(body)
        },
        "delete" => |fields| {
            let body = Draft::deletion(fields.message()?)?;
            fields.compose(body)
        },
        "timer" => |fields| {
            let body = Draft::timer(fields.required("seconds")?)?;
            fields.compose(body)
        },
        "pin" => |fields| {
            let body = Draft::pin(fields.message()?, fields.optional("on")?.unwrap_or(true))?;
            fields.compose(body)
        },
        "pins" => |fields| Ok(Command::Pins(fields.place()?)),
        "open_groups" => |_| Ok(Command::OpenGroups),
        "picture" => |fields| Ok(Command::Picture(fields.place()?)),
        "picture_set" => |fields| {
            let group = fields.optional::<String>("group")?.map(|text| id("group", &text)).transpose()?;
            Ok(Command::SetPicture { group, jpeg: fields.required("jpeg")? })
        },
        "timeline" => |fields| {
            Ok(Command::Timeline { place: fields.place()?, at: fields.anchor()?, limit: fields.limit()? })
        },
        "search" => |fields| {
            Ok(Command::Search {
                place: fields.optional_place()?,
                text: fields.required("text")?,
                limit: fields.limit()?,
            })
        },
        "mentions" => {
            |fields| Ok(Command::Mentions { place: fields.optional_place()?, limit: fields.limit()? })
        }
        "gallery" => |fields| {
            let before = fields.optional("before")?.map(Seq);
            Ok(Command::Gallery { place: fields.place()?, before, limit: fields.limit()? })
        },
        "chats" => |_| Ok(Command::Chats),
        "fetch_history" => |fields| Ok(Command::FetchHistory(fields.place()?)),
        "download" => |fields| {
            let place = fields.place()?;
            let message = fields.message()?;
            Ok(Command::Download { place, message, rest: std::mem::take(&mut fields.0) })
        },
        "export" => |fields| {
            let place = fields.optional_place()?;
            Ok(Command::Export { place, rest: std::mem::take(&mut fields.0) })
        },
        "cancel" => |fields| Ok(Command::Cancel(fields.required("transfer")?)),
        "webhooks" => |fields| fields.hooks(HookCommand::List),
        "webhook_add" => |fields| fields.hook_name().and_then(|name| fields.hooks(HookCommand::Add(name))),
        "webhook_remove" => {
            |fields| fields.hook_name().and_then(|name| fields.hooks(HookCommand::Remove(name)))
        }
        name => return crate::encryption::command(name, fields),
    };
    let Value::Object(fields) = fields else { return Err(bad(name, "an object with its fields")) };
    let mut fields = Fields(fields);
    let command = parse(&mut fields)?;
    match fields.0.keys().next() {
        Some(unknown) => Err(BadCommand::Fields(format!("unknown field `{unknown}`"))),
        None => Ok(command),
    }
}

/// Returns the command for a `send` that is a reply, is forwarded or has a file. `send` makes it from a body that is complete.
pub(crate) fn with_content(
    to: Target,
    text: String,
    reply_to: Option<Pointer>,
    file: Option<Value>,
    is_forwarded: bool,
    send: impl FnOnce(Target, Body) -> Command,
) -> Result<Command, BadCommand> {
    let reply_to = reply_to.map(|pointer| pointer.reference("reply_to")).transpose()?;
    if is_forwarded && reply_to.is_some() {
        return Err(BadCommand::Fields("a forwarded message is no reply".to_owned()));
    }
    let file = match file {
        None => None,
        // Only a file that is encrypted already has a key.
        Some(file) if file.get("key").is_some() => Some(read::<FileFields>(file)?.parse()?),
        Some(file) => return Ok(Command::SendFile { to, text, reply_to, is_forwarded, file }),
    };
    let body =
        if is_forwarded { Draft::forwarded(&text, file) } else { Draft::message(&text, reply_to, file) };
    Ok(send(to, body?))
}

impl Pointer {
    fn reference(self, field: &str) -> Result<Reference, BadCommand> {
        match (self.from, self.id, self.outbox_number) {
            (Some(from), Some(id), None) => {
                let id = MessageId::parse(&id).map_err(|error| bad(field, error))?;
                Ok(Reference::Sent { from: user(field, &from)?, id })
            }
            (None, None, Some(number)) => Ok(Reference::Unsent(MessageNumber(number))),
            _ => Err(bad(field, "either from and id, or outbox_number")),
        }
    }
}

impl From<&Reference> for Pointer {
    fn from(reference: &Reference) -> Self {
        match reference {
            Reference::Sent { from, id } => {
                Self { from: Some(from.to_string()), id: Some(id.to_string()), outbox_number: None }
            }
            Reference::Unsent(number) => Self { outbox_number: Some(number.0), ..Self::default() },
            _ => Self::default(),
        }
    }
}

impl Fields {
    fn required<T: DeserializeOwned>(&mut self, name: &str) -> Result<T, BadCommand> {
        let missing = || BadCommand::Fields(format!("missing field `{name}`"));
        read(self.0.remove(name).ok_or_else(missing)?).map_err(|error| bad(name, error))
    }

    fn optional<T: DeserializeOwned>(&mut self, name: &str) -> Result<Option<T>, BadCommand> {
        read(self.0.remove(name).unwrap_or_default()).map_err(|error| bad(name, error))
    }

    fn place(&mut self) -> Result<Place, BadCommand> {
        place(self.optional("conversation")?, self.optional("with")?, self.optional("group")?)
    }

    fn optional_place(&mut self) -> Result<Option<Place>, BadCommand> {
        let has_place = ["conversation", "with", "group"].iter().any(|name| self.0.contains_key(*name));
        has_place.then(|| self.place()).transpose()
    }

    fn message(&mut self) -> Result<Reference, BadCommand> {
        self.required::<Pointer>("message")?.reference("message")
    }

    fn compose(&mut self, body: Body) -> Result<Command, BadCommand> {
        Ok(Command::Compose { place: self.place()?, body })
    }

    fn hooks(&mut self, command: HookCommand) -> Result<Command, BadCommand> {
        Ok(Command::Hooks(id("group", &self.required::<String>("group")?)?, command))
    }

    fn hook_name(&mut self) -> Result<HookName, BadCommand> {
        HookName::new(&self.required::<String>("name")?).map_err(|error| bad("name", error))
    }

    fn limit(&mut self) -> Result<usize, BadCommand> {
        match self.optional("limit")?.unwrap_or(DEFAULT_LIMIT) {
            limit @ 1..=PAGE_ITEMS_MAX => Ok(limit),
            _ => Err(bad("limit", format_args!("1 to {PAGE_ITEMS_MAX}"))),
        }
    }

    fn anchor(&mut self) -> Result<Anchor, BadCommand> {
        let before = self.optional("before")?;
        let after = self.optional("after")?;
        match (before, after, self.0.remove("around").unwrap_or_default()) {
            (None, None, Value::Null) => Ok(Anchor::Latest),
            (Some(key), None, Value::Null) => Ok(Anchor::Before(key)),
            (None, Some(key), Value::Null) => Ok(Anchor::After(key)),
            (None, None, Value::String(key)) => Ok(Anchor::Around(key)),
            (None, None, around) => match around.get("seq").and_then(Value::as_u64) {
                Some(seq) => Ok(Anchor::AroundSeq(Seq(seq))),
                None => read::<Pointer>(around)?.reference("around").map(Anchor::AroundMessage),
            },
            _ => Err(BadCommand::Fields("at most one of before, after and around".to_owned())),
        }
    }
}

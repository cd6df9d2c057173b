//! Carries out commands on the client core. Every client that takes JSON commands does so here.

use iris_client_core::{
    ClientCore, ClientEvent, EncryptionQuery, HookQuery, MessageNumber, NewMessage, Now, Query, QueryError,
    QueryNumber, SendError, TimelineQuery,
};
use iris_types::request::{MarkRead, Request, SetFlags};
use iris_types::{PresenceTarget, Target};
use serde_json::Value;

use crate::{About, BadCommand, Command, HookCommand, Place, reference_bytes};

/// Result of [`dispatch`], which says how the command is answered.
#[derive(Debug)]
pub enum Dispatched {
    /// The outbox has a new message. It is durable once the core reports [`ClientEvent::Stored`] with this number.
    Message(MessageNumber),
    /// Events with this number will answer the command.
    Query(QueryNumber),
    /// The command is complete, and no event of the core answers it.
    Done,
    /// The answer to `losses`, for [`crate::EventCodec::losses`].
    Losses(Vec<ClientEvent>),
    /// `send_again` has named no lost message that still has its content.
    NotLost,
    /// The command needs what only a driver has, such as files or randomness. Nothing has changed.
    ForDriver(Box<Command>),
}

/// Reason why a command was refused. Such a command has changed nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommandError {
    #[error("{0}")]
    BadCommand(#[from] BadCommand),
    /// The command names a conversation by an id that this device has never seen, so its target is unknown. The
    /// conversation list has to be read first.
    #[error("unknown conversation")]
    UnknownConversation,
    #[error("{0}")]
    Send(#[from] SendError),
    #[error("{0}")]
    Query(#[from] QueryError),
}

/// Carries out a command on the core, or gives it back if only a driver can. `reference` is the command's `ref`, which is
/// stored with a message.
///
/// # Errors
/// [`CommandError`] if the core has refused the command, or does not know its conversation.
pub fn dispatch(
    command: Command,
    reference: Option<&Value>,
    core: &mut ClientCore,
    now: Now,
) -> Result<Dispatched, CommandError> {
    let reference = reference.map(reference_bytes);
    Ok(match command {
        Command::Send { to, body, id, durability } => {
            core.send(NewMessage { to, body, id, reference, durability }, now)?.into()
        }
        Command::Compose { place, body } => {
            let to = target_of(place, core)?;
            core.send(NewMessage { reference, ..NewMessage::new(to, body) }, now)?.into()
        }
        Command::Timeline { place, at, limit } => {
            let with = target_of(place, core)?;
            core.ask_timeline(TimelineQuery::Page { with, at, limit })?.into()
        }
        Command::Search { place, text, limit } => {
            let with = place.map(|place| target_of(place, core)).transpose()?;
            core.ask_timeline(TimelineQuery::Search { text, with, limit })?.into()
        }
        Command::Mentions { place, limit } => {
            let with = place.map(|place| target_of(place, core)).transpose()?;
            core.ask_timeline(TimelineQuery::Mentions { with, limit })?.into()
        }
        Command::Gallery { place, before, limit } => {
            let with = target_of(place, core)?;
            core.ask_timeline(TimelineQuery::Gallery { with, before, limit })?.into()
        }
        Command::Pins(place) => {
            let with = target_of(place, core)?;
            core.ask(iris_types::request::Request::ReadPins(with))?.into()
        }
        Command::Chats => core.ask_timeline(TimelineQuery::Chats)?.into(),
        Command::FetchHistory(place) => {
            let with = target_of(place, core)?;
            core.ask_timeline(TimelineQuery::Fetch { with })?.into()
        }
        Command::Hooks(group, HookCommand::List) => core.ask_hooks(group, HookQuery::List)?.into(),
        Command::Hooks(group, HookCommand::Remove(name)) => {
            core.ask_hooks(group, HookQuery::Remove(name))?.into()
        }
        Command::Ask(query) => core.ask(query)?.into(),
        Command::InstallRecoveryKey { key, current } => core.install_recovery_key(key, current)?.into(),
        Command::About(place, about) => dispatch_about(target_of(place, core)?, about, core, now)?,
        Command::Strict(Some(is_on)) => core.set_strict(is_on)?.into(),
        Command::Strict(None) => core.ask_strict()?.into(),
        Command::Presence { users, group, watch } => {
            let items = users.into_iter().map(|user| PresenceTarget { user, group }).collect();
            let request = if watch { Request::Watch(items) } else { Request::ReadPresence(items) };
            core.ask(Query::Request(request))?.into()
        }
        Command::Losses => Dispatched::Losses(core.losses()),
        Command::SendAgain(lost) => {
            core.send_again(lost, reference, now)?.map_or(Dispatched::NotLost, Dispatched::Message)
        }
        Command::DiscardLost(lost) => {
            core.discard_lost(lost);
            Dispatched::Done
        }
        Command::SendFile { .. }
        | Command::Download { .. }
        | Command::Export { .. }
        | Command::OpenGroups
        | Command::Picture(_)
        | Command::SetPicture { .. }
        | Command::Cancel(_)
        | Command::Hooks(_, HookCommand::Add(_))
        | Command::Handled(_)
        | Command::Quit => Dispatched::ForDriver(Box::new(command)),
    })
}

fn dispatch_about(
    target: Target,
    about: About,
    core: &mut ClientCore,
    now: Now,
) -> Result<Dispatched, QueryError> {
    let query = match about {
        About::Read(up_to) => Query::Request(Request::MarkRead(MarkRead { target, up_to })),
        About::Receipts(seq) => Query::Receipts { target, seq },
        About::Flag { mask, values } => Query::Request(Request::SetFlags(SetFlags { target, mask, values })),
        About::Encryption => EncryptionQuery::Conversation { with: target }.into(),
        About::AllowPlain(is_allowed) => EncryptionQuery::AllowPlainText { with: target, is_allowed }.into(),
        About::Agree(user) => EncryptionQuery::Agree { with: target, user }.into(),
        About::Typing(on) => {
            core.typing(&target, on, now);
            return Ok(Dispatched::Done);
        }
    };
    Ok(core.ask(query)?.into())
}

fn target_of(place: Place, core: &ClientCore) -> Result<Target, CommandError> {
    match place {
        Place::Target(target) => Ok(target),
        Place::Conversation(id) => core.target(id).ok_or(CommandError::UnknownConversation),
    }
}

impl From<MessageNumber> for Dispatched {
    fn from(number: MessageNumber) -> Self {
        Self::Message(number)
    }
}

impl From<QueryNumber> for Dispatched {
    fn from(number: QueryNumber) -> Self {
        Self::Query(number)
    }
}

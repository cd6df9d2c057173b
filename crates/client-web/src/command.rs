//! Carries out commands of a web application. They are those of `iris chat --json`, and `iris-client-json` parses them.

use iris_client_core::{
    ClientCore, HookQuery, NewMessage, Now, Query, QueryError, QueryNumber, SendError, TimelineQuery,
};
use iris_client_json::{
    About, BadCommand, Command, ErrorEvent, HookCommand, Line, NAMES, Place, With, reference_bytes,
};
use iris_types::hook::HookSecret;
use iris_types::request::Request;
use iris_types::{ErrorCode, FileId, PresenceTarget, Target};
use serde::Deserialize;

/// Names of the commands that only `iris chat --json` has, and that a web application cannot use. It gets the losses
/// from [`crate::Machine::losses`], and the TypeScript SDK transfers files and draws the secrets of webhooks itself.
const OF_LINES: [&str; 6] = ["losses", "webhook_add", "download", "cancel", "handled", "quit"];

/// Commands that only the TypeScript SDK gives, for its own work.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum SdkCommand {
    /// Asks for a ticket to download a file, or to upload one of `size` encrypted bytes.
    FileTicket {
        place: With,
        id: String,
        size: Option<u64>,
    },
    EndSearch(u64),
    /// Carries out a `command` of the kind `webhook_add`, with a secret of 32 `random` bytes.
    WebhookWithSecret {
        command: String,
        random: Vec<u8>,
    },
}

/// Reason why a command was refused. Such a command has changed nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommandError {
    #[error("{0}")]
    BadCommand(#[from] BadCommand),
    /// The command names a conversation by an id that this device has never seen, so its target is unknown. The
    /// application has to read the conversation list first.
    #[error("unknown conversation")]
    UnknownConversation,
    #[error("{0}")]
    Send(#[from] SendError),
    #[error("{0}")]
    Query(#[from] QueryError),
}

impl From<CommandError> for ErrorEvent {
    fn from(error: CommandError) -> Self {
        match error {
            CommandError::BadCommand(bad) => bad.into(),
            CommandError::UnknownConversation => ErrorCode::UnknownConversation.into(),
            CommandError::Send(error) => error.into(),
            CommandError::Query(error) => error.into(),
        }
    }
}

/// Returns the names of all commands that a web application can use.
pub fn commands() -> impl Iterator<Item = &'static str> {
    NAMES.into_iter().filter(|name| !OF_LINES.contains(name))
}

/// Parses the JSON command `text` and passes it to the client core. Returns the number that identifies the message or
/// query in later events, or 0 if no event answers the command.
pub(crate) fn run(text: &str, core: &mut ClientCore, now: Now) -> Result<u64, CommandError> {
    if let Ok(command) = serde_json::from_str::<SdkCommand>(text) {
        return command.run(core);
    }
    let Line { command, reference } = Line::parse(text);
    match command? {
        Command::Send { to, body, id, durability } => {
            let reference = reference.as_ref().map(reference_bytes);
            Ok(core.send(NewMessage { to, body, id, reference, durability }, now)?.0)
        }
        Command::Compose { place, body } => {
            let mut message = NewMessage::new(target_of(place, core)?, body);
            message.reference = reference.as_ref().map(reference_bytes);
            Ok(core.send(message, now)?.0)
        }
        Command::Timeline { place, at, limit } => {
            let with = target_of(place, core)?;
            Ok(core.ask_timeline(TimelineQuery::Page { with, at, limit })?.0)
        }
        Command::Search { place, text, limit } => {
            let with = place.map(|place| target_of(place, core)).transpose()?;
            Ok(core.ask_timeline(TimelineQuery::Search { text, with, limit })?.0)
        }
        Command::Chats => Ok(core.ask_timeline(TimelineQuery::Chats)?.0),
        Command::FetchHistory(place) => {
            let with = target_of(place, core)?;
            Ok(core.ask_timeline(TimelineQuery::Fetch { with })?.0)
        }
        Command::Hooks(group, HookCommand::List) => Ok(core.ask_hooks(group, HookQuery::List)?.0),
        Command::Hooks(group, HookCommand::Remove(name)) => {
            Ok(core.ask_hooks(group, HookQuery::Remove(name))?.0)
        }
        Command::Ask(query) => Ok(core.ask(query)?.0),
        Command::InstallRecoveryKey { key, current } => Ok(core.install_recovery_key(key, current)?.0),
        Command::About(place, about) => {
            let target = target_of(place, core)?;
            if let About::Typing(on) = about {
                core.typing(&target, on, now);
            }
            match about.query(target) {
                Some(query) => Ok(core.ask(query)?.0),
                None => Ok(0),
            }
        }
        Command::Strict(Some(is_on)) => Ok(core.set_strict(is_on)?.0),
        Command::Strict(None) => Ok(core.ask_strict()?.0),
        Command::Presence { users, group, watch } => {
            let items = users.into_iter().map(|user| PresenceTarget { user, group }).collect();
            let request = if watch { Request::Watch(items) } else { Request::ReadPresence(items) };
            Ok(core.ask(Query::Request(request))?.0)
        }
        Command::SendAgain(lost) => {
            let number = core.send_again(lost, reference.as_ref().map(reference_bytes), now)?;
            Ok(number.map_or(0, |number| number.0))
        }
        Command::DiscardLost(lost) => {
            core.discard_lost(lost);
            Ok(0)
        }
        Command::SendFile { .. } => {
            Err(BadCommand::Fields("file: send it with files.upload".to_owned()).into())
        }
        Command::Losses
        | Command::Hooks(_, HookCommand::Add(_))
        | Command::Download { .. }
        | Command::Cancel(_)
        | Command::Handled(_)
        | Command::Quit => Err(BadCommand::NotOneCommand.into()),
    }
}

fn target_of(place: Place, core: &ClientCore) -> Result<Target, CommandError> {
    match place {
        Place::Target(target) => Ok(target),
        Place::Conversation(id) => core.target(id).ok_or(CommandError::UnknownConversation),
    }
}

impl SdkCommand {
    fn run(self, core: &mut ClientCore) -> Result<u64, CommandError> {
        match self {
            Self::FileTicket { place, id, size } => {
                let target =
                    Target::try_from(place).map_err(|error| BadCommand::Fields(error.to_string()))?;
                let malformed = || BadCommand::Fields("file: its id has 32 hexadecimal digits".to_owned());
                let file = FileId::parse(&id).ok_or_else(malformed)?;
                let query = match size {
                    Some(size) => core.create_file(target, file, size)?,
                    None => core.open_file(target, file)?,
                };
                Ok(query.0)
            }
            Self::WebhookWithSecret { command, random } => {
                match (Line::parse(&command).command?, random.try_into()) {
                    (Command::Hooks(group, HookCommand::Add(name)), Ok(random)) => {
                        Ok(core.ask_hooks(group, HookQuery::Add(name, HookSecret::new(random)))?.0)
                    }
                    _ => Err(BadCommand::NotOneCommand.into()),
                }
            }
            Self::EndSearch(query) => {
                core.end_search(QueryNumber(query));
                Ok(0)
            }
        }
    }
}

#[cfg(test)]
mod tests;

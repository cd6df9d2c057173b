//! Carries out commands of a web application. They are those of `iris chat --json`, and `iris-client-json` parses them.

use iris_client_core::{ClientCore, NewMessage, Now, Query, QueryError, SendError};
use iris_client_json::{About, BadCommand, Command, ErrorEvent, Line, NAMES, Place, reference_bytes};
use iris_types::request::Request;
use iris_types::{ErrorCode, PresenceTarget};

/// Names of the commands that only `iris chat --json` has, and that a web application cannot use. It gets the losses
/// from [`crate::Machine::losses`].
const OF_LINES: [&str; 3] = ["losses", "handled", "quit"];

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
    let Line { command, reference } = Line::parse(text);
    match command? {
        Command::Send { to, body, id, durability } => {
            let reference = reference.as_ref().map(reference_bytes);
            Ok(core.send(NewMessage { to, body, id, reference, durability }, now)?.0)
        }
        Command::Ask(query) => Ok(core.ask(query)?.0),
        Command::InstallRecoveryKey { key, current } => Ok(core.install_recovery_key(key, current)?.0),
        Command::About(place, about) => {
            let target = match place {
                Place::Target(target) => target,
                Place::Conversation(id) => core.target(id).ok_or(CommandError::UnknownConversation)?,
            };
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
        Command::Losses | Command::Handled(_) | Command::Quit => Err(BadCommand::NotOneCommand.into()),
    }
}

#[cfg(test)]
mod tests;

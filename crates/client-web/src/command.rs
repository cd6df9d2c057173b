//! Takes the commands of a web application. `iris-client-json` parses and carries out all that `iris chat --json` has too.

use iris_client_core::{ClientCore, HookQuery, Now, QueryNumber};
use iris_client_json::{
    BadCommand, Command, CommandError, Dispatched, HookCommand, Line, NAMES, With, dispatch,
};
use iris_types::hook::HookSecret;
use iris_types::{FileId, Target};
use serde::Deserialize;

/// Names of the commands that only `iris chat --json` has, and that a web application cannot use. It gets the losses
/// from [`crate::Machine::losses`], and the TypeScript SDK transfers files and pictures, exports, lists open groups, and draws the secrets of webhooks itself.
const OF_LINES: [&str; 10] = [
    "losses",
    "open_groups",
    "picture",
    "picture_set",
    "webhook_add",
    "download",
    "export",
    "cancel",
    "handled",
    "quit",
];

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
    match dispatch(command?, reference.as_ref(), core, now)? {
        Dispatched::Message(number) => Ok(number.0),
        Dispatched::Query(number) => Ok(number.0),
        Dispatched::Done | Dispatched::NotLost => Ok(0),
        Dispatched::ForDriver(command) if matches!(*command, Command::SendFile { .. }) => {
            Err(BadCommand::Fields("file: send it with files.upload".to_owned()).into())
        }
        Dispatched::ForDriver(_) | Dispatched::Losses(_) => Err(BadCommand::NotOneCommand.into()),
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

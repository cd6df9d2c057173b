//! Typed commands about encryption.

use std::time::{Duration, UNIX_EPOCH};

use iris_client::{Contact, DeviceId, RecoveryKey, Target, Timestamp, UserId};
use iris_client_core::EncryptionQuery;

use crate::words::{t, translated};

/// Name, arguments and description of each command.
pub(crate) const COMMANDS: [(&str, &str, &str); 15] = [
    ("encryption", "", "how this conversation is protected"),
    ("safety", "[USER]", "the safety number, to compare with this person"),
    ("compared", "yes|no", "the number shown last is the same as theirs"),
    ("accept", "USER", "go on writing to somebody who has started over"),
    ("admit", "USER", "let a member read this group, or confirm the members"),
    ("agree", "USER", "give the earlier messages back to somebody who has started over"),
    ("strict", "on|off", "ask before writing to new groups and changed keys"),
    ("plain", "on|off", "write here without encryption, if it has not begun"),
    ("approve", "CODE", "let in your new device that shows this code"),
    ("refuse", "DEVICE", "end a device that asks for approval"),
    ("lost", "DEVICE [DAYS]", "end a lost device, and mark its messages, or those of the last days"),
    ("recovery", "[KEY]", "make a recovery key; give the old one to replace it"),
    ("recover", "KEY", "let in this device with the recovery key"),
    ("approval", "", "ask for approval again after this device was removed"),
    ("reset", "identity", "start over with only this device"),
];

/// A typed command about encryption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Command {
    Ask(EncryptionQuery),
    Conversation,
    /// Shows the safety number with the other user of the open conversation.
    Safety,
    Compared(bool),
    Admit(UserId),
    Agree(UserId),
    /// Removes a lost device, and marks its messages of so many days.
    Lost(DeviceId, u16),
    Plain(bool),
    Strict(bool),
}

/// The call of the client that carries out a command.
pub(crate) enum Action {
    Ask(EncryptionQuery),
    SetStrict(bool),
}

/// Parses a line without its `/`. Returns `None` if it is no command about encryption. Errors are sentences.
pub(crate) fn parse(text: &str) -> Option<Result<Command, String>> {
    let (name, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    let rest = rest.trim();
    let (_, takes, what) = COMMANDS.into_iter().find(|(known, ..)| *known == name)?;
    let usage = || format!("/{name} {takes}: {}", translated(&format!("command-{name}"), &[], what));
    let user = || UserId::new(rest).map_err(|_| usage());
    let device = || DeviceId::new(rest).map_err(|_| usage());
    let key = || RecoveryKey::parse(rest).map_err(|error| error.to_string());
    let query = match (name, rest) {
        // Without a user it accepts an invitation.
        ("accept", "") => return None,
        ("encryption", "") => return Some(Ok(Command::Conversation)),
        ("safety", "") => return Some(Ok(Command::Safety)),
        ("compared", "yes" | "no") => return Some(Ok(Command::Compared(rest == "yes"))),
        ("plain", "on" | "off") => return Some(Ok(Command::Plain(rest == "on"))),
        ("strict", "on" | "off") => return Some(Ok(Command::Strict(rest == "on"))),
        ("admit", _) => return Some(user().map(Command::Admit)),
        ("agree", _) => return Some(user().map(Command::Agree)),
        ("lost", _) if let Some((device, days)) = rest.split_once(char::is_whitespace) => {
            let both = DeviceId::new(device).ok().zip(days.trim().parse().ok().filter(|days| *days > 0));
            return Some(both.map(|(device, days)| Command::Lost(device, days)).ok_or_else(usage));
        }
        ("safety", _) => user().map(|user| EncryptionQuery::Contact { user }),
        ("accept", _) => user().map(|user| EncryptionQuery::AcceptIdentity { user }),
        ("approve", code) if !code.is_empty() => Ok(EncryptionQuery::Approve { code: code.to_owned() }),
        ("refuse", _) => device().map(|device| EncryptionQuery::Refuse { device }),
        ("lost", _) => device().map(|device| EncryptionQuery::RemoveDevice { device, is_lost: true }),
        ("recovery", "") => Ok(EncryptionQuery::CreateRecoveryKey { current: None }),
        ("recovery", _) => key().map(|key| EncryptionQuery::CreateRecoveryKey { current: Some(key) }),
        ("recover", _) => key().map(|key| EncryptionQuery::Recover { key }),
        ("approval", "") => Ok(EncryptionQuery::RequestApproval),
        ("reset", "identity") => Ok(EncryptionQuery::ResetIdentity),
        ("reset", _) => Err(t!("reset-warning")),
        _ => Err(usage()),
    };
    Some(query.map(Command::Ask))
}

impl Command {
    /// Returns the action that carries out the command, or a sentence that says why there is none. `open` is the open
    /// conversation, and `shown` the contact whose safety number the user has seen last.
    pub(crate) fn action(
        self,
        encrypts: bool,
        open: Option<Target>,
        shown: Option<&Contact>,
    ) -> Result<Action, String> {
        Ok(Action::Ask(match (self, open) {
            _ if !encrypts => return Err(t!("does-not-encrypt")),
            (Self::Strict(is_on), _) => return Ok(Action::SetStrict(is_on)),
            (Self::Ask(query), _) => query,
            (Self::Lost(device, days), _) => {
                let ago = Duration::from_secs(u64::from(days) * 86_400);
                let since = UNIX_EPOCH.elapsed().unwrap_or_default().saturating_sub(ago);
                EncryptionQuery::RemoveLostDevice { device, since: Timestamp(since.as_secs() * 1_000) }
            }
            (Self::Compared(is_compared), _) => {
                let Contact { user, safety_number, .. } = shown.ok_or_else(|| t!("look-first"))?.clone();
                EncryptionQuery::SetCompared { user, safety_number, is_compared }
            }
            (Self::Admit(_), None | Some(Target::User(_))) => {
                return Err(t!("open-group-first"));
            }
            (_, None) => return Err(t!("choose-first")),
            (Self::Conversation, Some(with)) => EncryptionQuery::Conversation { with },
            (Self::Agree(user), Some(with)) => EncryptionQuery::Agree { with, user },
            (Self::Plain(is_allowed), Some(with)) => EncryptionQuery::AllowPlainText { with, is_allowed },
            (Self::Safety, Some(Target::User(user))) => EncryptionQuery::Contact { user },
            (Self::Safety, Some(Target::Group(_))) => {
                return Err(t!("which-member"));
            }
            (Self::Admit(user), Some(Target::Group(group))) => EncryptionQuery::Admit { group, user },
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bare_command_is_read_or_says_what_it_takes() {
        for (name, takes, _) in COMMANDS.into_iter().filter(|(name, ..)| *name != "accept") {
            let may_be_bare = takes.is_empty() || takes.starts_with('[');
            assert_eq!(parse(name).map(|command| command.is_ok()), Some(may_be_bare), "{name}");
        }
        assert_eq!([parse("accept"), parse("sing")], [None, None]);
    }

    #[test]
    #[allow(clippy::unwrap_used, reason = "the name is valid")]
    fn lost_device_takes_a_number_of_days() {
        assert_eq!(parse("lost phone 7"), Some(Ok(Command::Lost(DeviceId::new("phone").unwrap(), 7))));
        for wrong in ["lost phone 0", "lost phone yesterday", "lost phone 7 8"] {
            assert!(parse(wrong).unwrap().unwrap_err().starts_with("/lost DEVICE [DAYS]"), "{wrong}");
        }
    }
}

//! Commands that begin with `/`: their list, parser and completion.

use iris_client::{
    Audience, DeviceId, DeviceLabel, Flags, GroupChange, GroupDescription, GroupTitle, NewGroup, Policy,
    Role, SettingsChange, UserId,
};
use iris_types::request::{RenameDevice, Request, RevokeDevice};

use crate::encryption;

/// Commands of the input line apart from those about encryption, each with its name, arguments and description. An empty description means that the
/// command reverses the one before it.
const COMMANDS: [(&str, &str, &str); 34] = [
    ("to", "USER", "write to somebody"),
    ("open", "NAME", "open a conversation of the list"),
    ("next", "", "open the next conversation with something unread"),
    ("receipts", "", "who has your last message, and who has read it"),
    ("resend", "", "try again what was not sent, or what the server has lost"),
    ("discard", "", "forget that instead"),
    ("mute", "", "no bell for this conversation"),
    ("unmute", "", ""),
    ("pin", "", "keep it on top"),
    ("unpin", "", ""),
    ("archive", "", "put it away"),
    ("unarchive", "", ""),
    ("archived", "", "show what is put away, or hide it again"),
    ("block", "", "take no more messages of this person; nobody is told"),
    ("unblock", "", ""),
    ("group", "TITLE: USER USER ...", "make a group and invite people"),
    ("members", "", "who is in this group, and what it is about"),
    ("invite", "USER", "invite somebody to this group"),
    ("add", "USER", "add somebody, if the group's policy lets you"),
    ("remove", "USER", "put somebody out"),
    ("accept", "", "accept the invitation to this group"),
    ("leave", "", "leave this group, or decline"),
    ("title", "TITLE", "rename this group"),
    ("describe", "TEXT", "say what this group is about"),
    ("role", "USER member|admin|owner", "owner hands the group over"),
    ("policy", "NAME NAME ...", "what the group allows; without names nothing special"),
    ("settings", "", "what others may know of you"),
    ("set", "receipts|typing on|off, lastseen everybody|contacts|nobody", "change that"),
    ("devices", "", "your devices"),
    ("rename", "DEVICE LABEL", "what people see of one of them"),
    ("revoke", "DEVICE", "end one that you no longer use; else /lost"),
    ("dismiss", "", "hide the warning or news at the top"),
    ("help", "", "this"),
    ("quit", "", "leave; what is not sent yet waits for you"),
];

/// Returns name, arguments and description of all commands.
pub(super) fn commands() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    COMMANDS.into_iter().chain(encryption::COMMANDS)
}

/// A command that was typed into the input line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SlashCommand {
    To(UserId),
    Open(String),
    Next,
    Receipts,
    Resend,
    Discard,
    Flag {
        mask: Flags,
        on: bool,
    },
    Archived,
    Block(bool),
    NewGroup(NewGroup),
    Members,
    Change(GroupChange),
    Settings,
    Devices,
    /// A request that changes the user's settings or devices, and the notice to show when it succeeds.
    Request(Request, &'static str),
    Encryption(encryption::Command),
    Dismiss,
    Help,
    Quit,
}

impl SlashCommand {
    /// Returns all user names in the command, so that wrong letter case can be corrected in them.
    pub(super) fn users_mut(&mut self) -> Vec<&mut UserId> {
        match self {
            Self::To(user) => vec![user],
            Self::NewGroup(group) => group.members.iter_mut().collect(),
            Self::Change(
                GroupChange::Invite(user)
                | GroupChange::Add(user)
                | GroupChange::Remove(user)
                | GroupChange::SetRole(user, _),
            ) => vec![user],
            _ => Vec::new(),
        }
    }
}

/// Parses a command of the input line. `text` is the line without its `/`.
pub(super) fn parse(text: &str) -> Result<SlashCommand, String> {
    if let Some(command) = encryption::parse(text) {
        return command.map(SlashCommand::Encryption);
    }
    let (name, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    let rest = rest.trim();
    match name {
        "to" => user(rest).map(SlashCommand::To),
        "open" if rest.is_empty() => Err(usage(name)),
        "open" => Ok(SlashCommand::Open(rest.to_owned())),
        "next" => Ok(SlashCommand::Next),
        "receipts" => Ok(SlashCommand::Receipts),
        "resend" => Ok(SlashCommand::Resend),
        "discard" => Ok(SlashCommand::Discard),
        "mute" | "unmute" => Ok(SlashCommand::Flag { mask: Flags::MUTED, on: name == "mute" }),
        "pin" | "unpin" => Ok(SlashCommand::Flag { mask: Flags::PINNED, on: name == "pin" }),
        "archive" | "unarchive" => Ok(SlashCommand::Flag { mask: Flags::ARCHIVED, on: name == "archive" }),
        "archived" => Ok(SlashCommand::Archived),
        "block" | "unblock" => Ok(SlashCommand::Block(name == "block")),
        "group" => new_group(rest).map(SlashCommand::NewGroup),
        "members" => Ok(SlashCommand::Members),
        "settings" => Ok(SlashCommand::Settings),
        "set" => {
            setting(rest).map(|change| SlashCommand::Request(Request::ChangeSettings(change), "Changed."))
        }
        "devices" => Ok(SlashCommand::Devices),
        "rename" => {
            let (device, label) = rest.split_once(char::is_whitespace).ok_or_else(|| usage(name))?;
            let label = DeviceLabel::new(label.trim()).map_err(|error| error.to_string())?;
            let device = DeviceId::new(device).map_err(|error| error.to_string())?;
            Ok(SlashCommand::Request(Request::RenameDevice(RenameDevice { device, label }), "Renamed."))
        }
        "revoke" => {
            let device = DeviceId::new(rest).map_err(|error| format!("{error}; {}", usage(name)))?;
            Ok(SlashCommand::Request(Request::RevokeDevice(RevokeDevice { device }), "Ended, for ever."))
        }
        "dismiss" => Ok(SlashCommand::Dismiss),
        "help" => Ok(SlashCommand::Help),
        "quit" => Ok(SlashCommand::Quit),
        _ => change(name, rest).map(SlashCommand::Change),
    }
}

fn change(name: &str, rest: &str) -> Result<GroupChange, String> {
    Ok(match name {
        "invite" => GroupChange::Invite(user(rest)?),
        "add" => GroupChange::Add(user(rest)?),
        "remove" => GroupChange::Remove(user(rest)?),
        "accept" => GroupChange::Accept,
        "leave" => GroupChange::Leave,
        "title" => GroupChange::Rename(title(rest)?),
        "describe" => GroupChange::Describe(GroupDescription::new(rest).map_err(|error| error.to_string())?),
        "role" => {
            let (name_of, role) = rest.split_once(char::is_whitespace).ok_or_else(|| usage(name))?;
            let role = Role::from_name(role.trim()).ok_or_else(|| usage(name))?;
            GroupChange::SetRole(user(name_of)?, role)
        }
        "policy" => {
            let policy = rest.split_whitespace().try_fold(Policy::default(), |policy, word| {
                let known = Policy::NAMES.into_iter().find(|(_, name)| *name == word);
                known.map(|(bit, _)| policy.with(bit)).ok_or_else(|| {
                    let all: Vec<&str> = Policy::NAMES.iter().map(|(_, name)| *name).collect();
                    format!("A policy is made of {}.", all.join(", "))
                })
            });
            GroupChange::SetPolicy(policy?)
        }
        _ => return Err(format!("There is no /{name}; /help shows what there is.")),
    })
}

fn new_group(rest: &str) -> Result<NewGroup, String> {
    let (name, members) = rest.split_once(':').unwrap_or((rest, ""));
    Ok(NewGroup {
        title: title(name.trim())?,
        description: GroupDescription::new("").map_err(|error| error.to_string())?,
        policy: Policy::default(),
        members: members.split_whitespace().map(user).collect::<Result<_, _>>()?,
    })
}

fn setting(rest: &str) -> Result<SettingsChange, String> {
    let mut change = SettingsChange::default();
    let mut words = rest.split_whitespace();
    let (name, value) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let switch = match value {
        "on" => Some(true),
        "off" => Some(false),
        _ => None,
    };
    match (name, switch, Audience::from_name(value)) {
        ("receipts", Some(on), _) => change.read_receipts = Some(on),
        ("typing", Some(on), _) => change.typing = Some(on),
        ("lastseen", _, Some(audience)) => change.last_seen = Some(audience),
        _ => return Err(usage("set")),
    }
    Ok(change)
}

fn user(name: &str) -> Result<UserId, String> {
    UserId::new(name).map_err(|error| format!("Which user? {error}"))
}

fn title(text: &str) -> Result<GroupTitle, String> {
    GroupTitle::new(text).map_err(|error| format!("What title? {error}"))
}

fn usage(name: &str) -> String {
    let takes = COMMANDS.iter().find(|(known, ..)| *known == name).map_or("", |(_, takes, _)| takes);
    format!("/{name} {takes}")
}

/// Completes the last word of `text`, as a command or as one of the user `names`. Returns the text extended by the
/// common prefix of all matches, and the matches. Returns `None` if nothing matches.
pub(super) fn complete<'a>(
    text: &str,
    names: impl Iterator<Item = &'a str>,
) -> Option<(String, Vec<String>)> {
    let (head, word, candidates): (_, _, Vec<String>) = match text.rfind(char::is_whitespace) {
        None => {
            let word = text.strip_prefix('/')?;
            let known = commands().map(|(name, ..)| name.to_owned());
            ("/", word, known.collect())
        }
        Some(at) => {
            let at = at + text.get(at..)?.chars().next()?.len_utf8();
            (text.get(..at)?, text.get(at..)?, names.map(str::to_owned).collect())
        }
    };
    let mut fitting: Vec<String> =
        candidates.into_iter().filter(|candidate| candidate.starts_with(word)).collect();
    fitting.sort();
    fitting.dedup();
    let first = fitting.first()?;
    let common = fitting.iter().fold(first.as_str(), |common, other| shared(common, other));
    let space = if fitting.len() == 1 { " " } else { "" };
    Some((format!("{head}{common}{space}"), fitting))
}

/// Returns the longest common beginning of two names.
fn shared<'a>(one: &'a str, other: &str) -> &'a str {
    let end = one.char_indices().zip(other.chars()).find(|((_, a), b)| a != b).map(|((at, _), _)| at);
    let end = end.unwrap_or_else(|| one.len().min(other.len()));
    one.get(..end).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn every_command_is_read_or_says_what_it_takes() {
        for (name, takes, _) in COMMANDS.iter() {
            let bare = parse(name);
            let may_be_bare = takes.is_empty() || matches!(*name, "describe" | "policy");
            assert_eq!(bare.is_ok(), may_be_bare, "{name}: {bare:?}");
        }
        let bob = || UserId::new("bob").unwrap();
        assert_eq!(parse("to  bob "), Ok(SlashCommand::To(bob())));
        assert_eq!(
            parse("role bob admin"),
            Ok(SlashCommand::Change(GroupChange::SetRole(bob(), Role::Admin)))
        );
        let policy = Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY);
        let set = parse("policy admins_add open_history");
        assert_eq!(set, Ok(SlashCommand::Change(GroupChange::SetPolicy(policy))));
        match parse("group Tea time: bob carol") {
            Ok(SlashCommand::NewGroup(group)) => {
                assert_eq!((group.title.as_str(), group.members.len()), ("Tea time", 2));
            }
            other => panic!("{other:?}"),
        }
        let typing = SettingsChange { typing: Some(false), ..SettingsChange::default() };
        assert_eq!(
            parse("set typing off"),
            Ok(SlashCommand::Request(Request::ChangeSettings(typing), "Changed."))
        );
        for wrong in [
            "",
            "sing",
            "to b b",
            "role bob king",
            "group : bob",
            "set typing maybe",
            "policy anarchy",
            "revoke",
        ] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn tab_completes_commands_and_names_as_far_as_they_are_certain() {
        let names = || ["bob", "bonnie", "carol"].into_iter();
        let complete = |text: &str| complete(text, names()).map(|(text, all)| (text, all.len()));
        assert_eq!(complete("/he"), Some(("/help ".to_owned(), 1)));
        assert_eq!(complete("/arch"), Some(("/archive".to_owned(), 2)));
        assert_eq!(complete("/invite b"), Some(("/invite bo".to_owned(), 2)));
        assert_eq!(complete("/invite c"), Some(("/invite carol ".to_owned(), 1)));
        assert_eq!(complete("hello ca"), Some(("hello carol ".to_owned(), 1)));
        assert_eq!(complete("/xyz"), None);
        assert_eq!(complete("hello"), None);
    }
}

//! Commands that begin with `/`: their list, parser and completion.

use iris_client::{
    Audience, DeviceId, DeviceLabel, Flags, GroupDescription, GroupTitle, HookName, NewGroup, Policy,
    QuietSpan, Role, SettingsChange, UserId,
};
use iris_client_json::HookCommand;
use iris_types::GroupChange;
use iris_types::request::{RenameDevice, Request, RevokeDevice};

use crate::encryption;
use crate::words::{self, t, translated};

/// Name and arguments of each command of the input line, apart from those about encryption.
const COMMANDS: [(&str, &str); 61] = [
    ("to", "USER"),
    ("open", "NAME"),
    ("next", ""),
    ("mentioned", ""),
    ("mark", "unread|all"),
    ("search", "TEXT"),
    ("gallery", ""),
    ("reply", ""),
    ("react", "EMOJI"),
    ("poll", "QUESTION | OPTION | OPTION ..."),
    ("vote", "[NUMBER ...]"),
    ("edit", ""),
    ("delete", ""),
    ("forward", "NAME"),
    ("file", "PATH, or \"PATH\" CAPTION"),
    ("original", "PATH"),
    ("save", "[PATH]"),
    ("export", "chat|all [PATH]"),
    ("cancel", ""),
    ("timer", "8h|7d|off"),
    ("receipts", ""),
    ("resend", ""),
    ("discard", ""),
    ("mute", "[8h|7d]"),
    ("unmute", ""),
    ("mentions", "on|off"),
    ("quiet", "[22:00-07:00|8h|off]"),
    ("pin", "[message]"),
    ("unpin", "[message]"),
    ("pins", ""),
    ("archive", ""),
    ("unarchive", ""),
    ("archived", ""),
    ("block", "[USER]"),
    ("unblock", "[USER]"),
    ("blocked", ""),
    ("report", "[COMMENT]"),
    ("group", "TITLE: USER USER ..."),
    ("browse", ""),
    ("join", "TITLE"),
    ("members", ""),
    ("invite", "USER"),
    ("add", "USER"),
    ("remove", "USER"),
    ("accept", ""),
    ("leave", ""),
    ("title", "TITLE"),
    ("describe", "TEXT"),
    ("role", "USER member|admin|owner"),
    ("policy", "NAME NAME ..."),
    ("access", "open|closed"),
    ("share", "history"),
    ("webhook", "[add|remove NAME]"),
    ("settings", ""),
    ("set", "receipts|typing on|off, lastseen everybody|contacts|nobody"),
    ("devices", ""),
    ("rename", "DEVICE LABEL"),
    ("revoke", "DEVICE"),
    ("dismiss", ""),
    ("help", ""),
    ("quit", ""),
];

/// Returns name, arguments and description of all commands.
pub(super) fn commands() -> impl Iterator<Item = (&'static str, &'static str, String)> {
    let describe = |name: &str| match name.strip_prefix("un") {
        Some(opposite) => t!("help-opposite", name = opposite),
        None => words::text(&format!("command-{name}"), &[]),
    };
    let own = COMMANDS.into_iter().map(move |(name, takes)| (name, takes, describe(name)));
    let shared = encryption::COMMANDS.into_iter();
    own.chain(
        shared.map(|(name, takes, what)| (name, takes, translated(&format!("command-{name}"), &[], what))),
    )
}

/// A command about one message: the selected one, or else the last one that it suits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum MessageCommand {
    Reply,
    /// Adds this reaction, or takes it back.
    React(String),
    /// Votes for exactly these options of a poll, of which the first is 0.
    Vote(Vec<usize>),
    Pin(bool),
    Edit,
    Delete,
    /// Sends a copy with this comment to the administrators.
    Report(String),
    /// Sends a copy to the conversation with this name.
    Forward(String),
    /// Saves the file under this path. An empty one stands for the current folder.
    Save(String),
    Receipts,
    /// Goes to the message that this one quotes.
    OpenQuote,
}

/// A command that was typed into the input line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SlashCommand {
    To(UserId),
    Open(String),
    Next,
    Mentioned,
    MarkUnread,
    MarkAllRead,
    /// Mutes the open conversation for this number of seconds.
    MuteFor(u32),
    Quiet(QuietCommand),
    Search(String),
    Gallery,
    Pins,
    /// Lists the open groups, or joins the one with this title.
    OpenGroups(Option<String>),
    Message(MessageCommand),
    Poll(String),
    File {
        path: String,
        caption: String,
        as_file: bool,
    },
    /// Exports the open conversation, or all of the user's data. An empty path stands for the current folder.
    Export {
        is_all: bool,
        path: String,
    },
    Cancel,
    /// Sets the seconds after which new messages disappear.
    Timer(Option<u32>),
    Resend,
    Discard,
    Flag {
        mask: Flags,
        on: bool,
    },
    Archived,
    /// Blocks or unblocks this user, or else the other member of the open conversation.
    Block {
        user: Option<UserId>,
        on: bool,
    },
    Blocked,
    NewGroup(NewGroup),
    Members,
    Change(GroupChange),
    Hooks(HookCommand),
    Settings,
    Devices,
    /// A request that changes the user's settings or devices, and the notice to show when it succeeds.
    Request(Request, String),
    Encryption(encryption::Command),
    Dismiss,
    Help,
    Quit,
}

impl SlashCommand {
    /// Returns all user names in the command, so that wrong letter case can be corrected in them.
    pub(super) fn users_mut(&mut self) -> Vec<&mut UserId> {
        match self {
            Self::To(user) | Self::Block { user: Some(user), .. } => vec![user],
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
        "open" | "search" | "react" | "poll" | "forward" | "file" | "original" if rest.is_empty() => {
            Err(usage(name))
        }
        "open" => Ok(SlashCommand::Open(rest.to_owned())),
        "next" => Ok(SlashCommand::Next),
        "mentioned" => Ok(SlashCommand::Mentioned),
        "mark" if rest == "unread" => Ok(SlashCommand::MarkUnread),
        "mark" if rest == "all" => Ok(SlashCommand::MarkAllRead),
        "mark" => Err(usage(name)),
        "quiet" => quiet(rest).map(SlashCommand::Quiet).ok_or_else(|| usage(name)),
        "mute" if !rest.is_empty() => seconds(rest).map(SlashCommand::MuteFor).ok_or_else(|| usage(name)),
        "search" => Ok(SlashCommand::Search(rest.to_owned())),
        "gallery" => Ok(SlashCommand::Gallery),
        "reply" | "edit" | "delete" if !rest.is_empty() => Err(usage(name)),
        "reply" => Ok(SlashCommand::Message(MessageCommand::Reply)),
        "react" => Ok(SlashCommand::Message(MessageCommand::React(rest.to_owned()))),
        "poll" => Ok(SlashCommand::Poll(rest.to_owned())),
        "vote" => {
            let options = crate::polls::parse_votes(rest).ok_or_else(|| usage(name))?;
            Ok(SlashCommand::Message(MessageCommand::Vote(options)))
        }
        "edit" => Ok(SlashCommand::Message(MessageCommand::Edit)),
        "delete" => Ok(SlashCommand::Message(MessageCommand::Delete)),
        "report" => Ok(SlashCommand::Message(MessageCommand::Report(rest.to_owned()))),
        "forward" => Ok(SlashCommand::Message(MessageCommand::Forward(rest.to_owned()))),
        "save" => Ok(SlashCommand::Message(MessageCommand::Save(split_path(rest).0))),
        "receipts" => Ok(SlashCommand::Message(MessageCommand::Receipts)),
        "file" | "original" => {
            let (path, caption) = split_path(rest);
            Ok(SlashCommand::File { path, caption, as_file: name == "original" })
        }
        "export" => match rest.split_once(char::is_whitespace).unwrap_or((rest, "")) {
            (scope @ ("chat" | "all"), path) => {
                Ok(SlashCommand::Export { is_all: scope == "all", path: split_path(path.trim()).0 })
            }
            _ => Err(usage(name)),
        },
        "cancel" => Ok(SlashCommand::Cancel),
        "timer" if rest == "off" => Ok(SlashCommand::Timer(None)),
        "timer" => seconds(rest).map(|seconds| SlashCommand::Timer(Some(seconds))).ok_or_else(|| usage(name)),
        "mentions" if !matches!(rest, "on" | "off") => Err(usage(name)),
        "mentions" => Ok(SlashCommand::Flag { mask: Flags::MENTIONS_MUTED, on: rest == "off" }),
        "resend" => Ok(SlashCommand::Resend),
        "discard" => Ok(SlashCommand::Discard),
        "mute" | "unmute" => Ok(SlashCommand::Flag { mask: Flags::MUTED, on: name == "mute" }),
        "pin" | "unpin" if rest == "message" => Ok(SlashCommand::Message(MessageCommand::Pin(name == "pin"))),
        "pins" => Ok(SlashCommand::Pins),
        "browse" => Ok(SlashCommand::OpenGroups(None)),
        "join" if rest.is_empty() => Err(usage(name)),
        "join" => Ok(SlashCommand::OpenGroups(Some(rest.to_owned()))),
        "pin" | "unpin" => Ok(SlashCommand::Flag { mask: Flags::PINNED, on: name == "pin" }),
        "archive" | "unarchive" => Ok(SlashCommand::Flag { mask: Flags::ARCHIVED, on: name == "archive" }),
        "archived" => Ok(SlashCommand::Archived),
        "block" | "unblock" => {
            let user = (!rest.is_empty()).then(|| user(rest)).transpose()?;
            Ok(SlashCommand::Block { user, on: name == "block" })
        }
        "blocked" => Ok(SlashCommand::Blocked),
        "group" => new_group(rest).map(SlashCommand::NewGroup),
        "members" => Ok(SlashCommand::Members),
        "webhook" => hook_command(rest).map(SlashCommand::Hooks),
        "settings" => Ok(SlashCommand::Settings),
        "set" => {
            setting(rest).map(|change| SlashCommand::Request(Request::ChangeSettings(change), t!("changed")))
        }
        "devices" => Ok(SlashCommand::Devices),
        "rename" => {
            let (device, label) = rest.split_once(char::is_whitespace).ok_or_else(|| usage(name))?;
            let label = DeviceLabel::new(label.trim()).map_err(|error| error.to_string())?;
            let device = DeviceId::new(device).map_err(|error| error.to_string())?;
            Ok(SlashCommand::Request(Request::RenameDevice(RenameDevice { device, label }), t!("renamed")))
        }
        "revoke" => {
            let device = DeviceId::new(rest).map_err(|error| format!("{error}; {}", usage(name)))?;
            Ok(SlashCommand::Request(Request::RevokeDevice(RevokeDevice { device }), t!("revoked")))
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
        // Opening gives the whole history away for good, so the user has to read that first.
        "access" if rest == "open" => return Err(t!("confirm-opening")),
        "access" if rest == "open yes" => GroupChange::SetOpen(true),
        "access" if rest == "closed" => GroupChange::SetOpen(false),
        "share" if rest == "history" => GroupChange::ShareHistory,
        "access" | "share" => return Err(usage(name)),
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
                    t!("policy-names", names = all.join(", "))
                })
            });
            GroupChange::SetPolicy(policy?)
        }
        _ => return Err(t!("no-such-command", name = name)),
    })
}

fn hook_command(rest: &str) -> Result<HookCommand, String> {
    let name =
        |text: &str| HookName::new(text.trim()).map_err(|error| format!("{error}; {}", usage("webhook")));
    match rest.split_once(char::is_whitespace) {
        None if rest.is_empty() => Ok(HookCommand::List),
        Some(("add", text)) => name(text).map(HookCommand::Add),
        Some(("remove", text)) => name(text).map(HookCommand::Remove),
        _ => Err(usage("webhook")),
    }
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

/// Splits a path from the text after it. Only a path in quotes has such a text. Terminals insert a dropped file in quotes, or
/// with a backslash before each special character.
fn split_path(rest: &str) -> (String, String) {
    let quoted = ['"', '\''].into_iter().find_map(|quote| rest.strip_prefix(quote)?.split_once(quote));
    if let Some((path, after)) = quoted {
        return (path.to_owned(), after.trim().to_owned());
    }
    let mut path = String::new();
    let mut chars = rest.chars();
    while let Some(char) = chars.next() {
        path.push(if char == '\\' { chars.next().unwrap_or(char) } else { char });
    }
    (path, String::new())
}

fn quiet(rest: &str) -> Option<QuietCommand> {
    match (rest, rest.split_once(['-', '–'])) {
        ("", _) => Some(QuietCommand::Show),
        ("off", _) => Some(QuietCommand::Off),
        (_, Some((from, until))) => Some(QuietCommand::Daily {
            from: QuietSpan::parse_time(from.trim())?,
            until: QuietSpan::parse_time(until.trim())?,
        }),
        (_, None) => seconds(rest).map(QuietCommand::Pause),
    }
}

/// Reads a number of hours, days or weeks, like `8h`.
fn seconds(time: &str) -> Option<u32> {
    [('h', 3_600), ('d', 86_400), ('w', 604_800)]
        .into_iter()
        .find_map(|(unit, seconds)| time.strip_suffix(unit)?.parse::<u32>().ok()?.checked_mul(seconds))
}

fn user(name: &str) -> Result<UserId, String> {
    UserId::new(name).map_err(|error| t!("which-user", reason = error))
}

fn title(text: &str) -> Result<GroupTitle, String> {
    GroupTitle::new(text).map_err(|error| t!("which-title", reason = error))
}

fn usage(name: &str) -> String {
    let takes = COMMANDS.iter().find(|(known, ..)| *known == name).map_or("", |(_, takes)| takes);
    format!("/{name} {takes}")
}

/// Completes the last word of `text`, as a command, as one of the user `names` or as a mention of one. Returns the text extended by the
/// common prefix of all matches, and the matches. Returns `None` if nothing matches.
pub(super) fn complete<'a>(
    text: &str,
    names: impl Iterator<Item = &'a str>,
) -> Option<(String, Vec<String>)> {
    let last = text.rsplit(char::is_whitespace).next()?;
    let (word, candidates): (_, Vec<String>) = match last.strip_prefix('@') {
        Some(word) => (word, names.map(str::to_owned).collect()),
        None if last == text => {
            (text.strip_prefix('/')?, commands().map(|(name, ..)| name.to_owned()).collect())
        }
        None => (last, names.map(str::to_owned).collect()),
    };
    let head = text.strip_suffix(word)?;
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

/// A command about the user's quiet hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuietCommand {
    Show,
    /// Makes this time of each day quiet, in minutes after midnight.
    Daily {
        from: u16,
        until: u16,
    },
    /// Pauses notifications for this number of seconds.
    Pause(u32),
    Off,
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn every_command_is_read_or_says_what_it_takes() {
        for (name, takes) in COMMANDS.iter() {
            let bare = parse(name);
            let may_be_bare =
                takes.is_empty() || takes.starts_with('[') || matches!(*name, "describe" | "policy");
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
            Ok(SlashCommand::Request(Request::ChangeSettings(typing), t!("changed")))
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
            "timer 8",
            "timer 99999999999d",
            "delete all",
            "mute 8",
            "mark read",
            "quiet 22:00-24:00",
        ] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn path_is_read_as_terminals_insert_it() {
        for (typed, path, caption) in [
            ("my notes.txt", "my notes.txt", ""),
            (r"/tmp/my\ notes\ \(1\).txt", "/tmp/my notes (1).txt", ""),
            ("'/tmp/my notes.txt' for you", "/tmp/my notes.txt", "for you"),
            ("\"it's.txt\"", "it's.txt", ""),
        ] {
            assert_eq!(split_path(typed), (path.to_owned(), caption.to_owned()));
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
        assert_eq!(complete("@ca"), Some(("@carol ".to_owned(), 1)));
        assert_eq!(complete("hello @b"), Some(("hello @bo".to_owned(), 2)));
        assert_eq!(complete("/xyz"), None);
        assert_eq!(complete("hello"), None);
    }
}

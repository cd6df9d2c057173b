//! Fields of the commands, and their conversion into the types of the client core.

use std::num::NonZeroU64;

use iris_client_core::{
    ConversationsQuery, Draft, HistoryQuery, MessageNumber, NewGroup, Query, RosterQuery,
};
use iris_types::request::{BlockUser, HistoryFrom, RenameDevice, Request, RevokeDevice};
use iris_types::{
    Audience, DeviceLabel, Flags, GroupChange, MessageId, Role, Seq, SettingsChange, Timestamp, UserId,
};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::command::{About, BadCommand, Command};
use crate::event::Content;
use crate::timeline::{Pointer, with_content};
use crate::values::{
    Names, bad, body, description, device, durability, id, place, policy, target, title, user,
};

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Send {
    to: Option<String>,
    group: Option<String>,
    text: Option<String>,
    kind: Option<u8>,
    bytes: Option<String>,
    id: Option<String>,
    #[cfg_attr(test, ts(optional, type = "Durability"))]
    durability: Option<String>,
    reply_to: Option<Pointer>,
    forwarded: Option<bool>,
    poll: Option<crate::PollFields>,
    #[cfg_attr(test, ts(as = "Option<crate::FileFields>"))]
    file: Option<Value>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct History {
    with: Option<String>,
    group: Option<String>,
    limit: NonZeroU64,
    before: Option<u64>,
    after: Option<u64>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Conversations {
    limit: Option<NonZeroU64>,
    after: Option<String>,
}

/// Fields of the JSON commands `read` and `receipts`: a message, named by its conversation and `seq`.
#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Message {
    conversation: Option<String>,
    with: Option<String>,
    group: Option<String>,
    seq: u64,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Flag {
    conversation: Option<String>,
    with: Option<String>,
    group: Option<String>,
    mute: Option<bool>,
    /// Mutes until this time of the server.
    mute_until: Option<u64>,
    mute_mentions: Option<bool>,
    pin: Option<bool>,
    archive: Option<bool>,
    mark_unread: Option<bool>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Switch {
    pub(crate) conversation: Option<String>,
    pub(crate) with: Option<String>,
    pub(crate) group: Option<String>,
    pub(crate) on: bool,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupCreate {
    name: String,
    #[serde(default)]
    #[cfg_attr(test, ts(as = "Option<String>"))]
    description: String,
    #[serde(default)]
    #[cfg_attr(test, ts(as = "Option<Vec<String>>"))]
    members: Vec<String>,
    #[cfg_attr(test, ts(optional, type = "Policy | Policy[]"))]
    policy: Option<Names>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Group {
    group: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupUser {
    pub(crate) group: String,
    pub(crate) user: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupRename {
    group: String,
    name: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupDescribe {
    group: String,
    description: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupRole {
    group: String,
    user: String,
    #[cfg_attr(test, ts(type = "Role"))]
    role: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupPolicy {
    group: String,
    #[cfg_attr(test, ts(type = "Policy | Policy[]"))]
    policy: Names,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Roster {
    group: String,
    limit: Option<NonZeroU64>,
    after: Option<String>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct User {
    pub(crate) user: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Presence {
    users: Vec<String>,
    group: Option<String>,
    #[serde(default)]
    #[cfg_attr(test, ts(as = "Option<bool>"))]
    watch: bool,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    read_receipts: Option<bool>,
    #[cfg_attr(test, ts(optional, type = "'everybody' | 'contacts' | 'nobody'"))]
    last_seen: Option<String>,
    typing: Option<bool>,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Rename {
    device: String,
    name: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct OneDevice {
    pub(crate) device: String,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct OneLost {
    outbox_number: u64,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Handled {
    number: u64,
}

#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Nothing {}

/// Returns the command with this name, converted from its JSON fields.
pub(crate) fn command(name: &str, fields: Value) -> Result<Command, BadCommand> {
    match name {
        "send" => read::<Send>(fields)?.command(),
        "history" => read::<History>(fields)?.command(),
        "conversations" => read::<Conversations>(fields)?.command(),
        "read" | "receipts" => {
            let Message { conversation, with, group, seq } = read(fields)?;
            let about = if name == "read" { About::Read(Seq(seq)) } else { About::Receipts(Seq(seq)) };
            Ok(Command::About(place(conversation, with, group)?, about))
        }
        "flag" => read::<Flag>(fields)?.command(),
        "typing" => {
            let Switch { conversation, with, group, on } = read(fields)?;
            Ok(Command::About(place(conversation, with, group)?, About::Typing(on)))
        }
        "block" | "unblock" => {
            let User { user: name_of } = read(fields)?;
            Ok(ask(Request::BlockUser(BlockUser { user: user("user", &name_of)?, on: name == "block" })))
        }
        "blocked" => read(fields).map(|Nothing {}| ask(Query::Blocked)),
        "losses" => read(fields).map(|Nothing {}| Command::Losses),
        "send_again" | "discard_lost" => {
            let number = MessageNumber(read::<OneLost>(fields)?.outbox_number);
            Ok(if name == "send_again" { Command::SendAgain(number) } else { Command::DiscardLost(number) })
        }
        "presence" => read::<Presence>(fields)?.command(),
        "settings" => read::<Settings>(fields)?.command(),
        "quiet_hours" => read::<crate::quiet_hours::Change>(fields)?.command(),
        "devices" => read(fields).map(|Nothing {}| ask(Request::ListDevices)),
        "device_rename" => {
            let Rename { device: name_of, name } = read(fields)?;
            let label = DeviceLabel::new(&name).map_err(|error| bad("name", error))?;
            Ok(ask(Request::RenameDevice(RenameDevice { device: device(&name_of)?, label })))
        }
        "device_revoke" => {
            let OneDevice { device: name_of } = read(fields)?;
            Ok(ask(Request::RevokeDevice(RevokeDevice { device: device(&name_of)? })))
        }
        "handled" => read(fields).map(|Handled { number }| Command::Handled(number)),
        "quit" => read(fields).map(|Nothing {}| Command::Quit),
        name => of_group(name, fields),
    }
}

/// Parses the JSON fields of the group command `name`, such as `group_invite` or `roster`. Other names are tried as
/// commands about the timeline.
fn of_group(name: &str, fields: Value) -> Result<Command, BadCommand> {
    let change = |group: &str, change| Ok(ask(Query::ChangeGroup { group: id("group", group)?, change }));
    let about_user = |fields, of: fn(UserId) -> GroupChange| {
        let GroupUser { group, user: name } = read(fields)?;
        change(&group, of(user("user", &name)?))
    };
    match name {
        "group_create" => read::<GroupCreate>(fields)?.command(),
        "group" => {
            let Group { group } = read(fields)?;
            Ok(ask(Request::ReadGroup { group: id("group", &group)? }))
        }
        "group_invite" => about_user(fields, GroupChange::Invite),
        "group_add" => about_user(fields, GroupChange::Add),
        "group_remove" => about_user(fields, GroupChange::Remove),
        "group_accept" => change(&read::<Group>(fields)?.group, GroupChange::Accept),
        "group_leave" => change(&read::<Group>(fields)?.group, GroupChange::Leave),
        "group_open" => change(&read::<Group>(fields)?.group, GroupChange::SetOpen(true)),
        "group_close" => change(&read::<Group>(fields)?.group, GroupChange::SetOpen(false)),
        "group_share_history" => change(&read::<Group>(fields)?.group, GroupChange::ShareHistory),
        "group_join" => change(&read::<Group>(fields)?.group, GroupChange::Join),
        "group_askers" => Ok(ask(Query::Askers(id("group", &read::<Group>(fields)?.group)?))),
        "group_rename" => {
            let GroupRename { group, name } = read(fields)?;
            change(&group, GroupChange::Rename(title(&name)?))
        }
        "group_describe" => {
            let GroupDescribe { group, description: text } = read(fields)?;
            change(&group, GroupChange::Describe(description(&text)?))
        }
        "group_role" => {
            let GroupRole { group, user: name, role } = read(fields)?;
            let role = Role::from_name(&role)
                .ok_or_else(|| BadCommand::Fields("role: member, admin or owner".to_owned()))?;
            change(&group, GroupChange::SetRole(user("user", &name)?, role))
        }
        "group_policy" => {
            let GroupPolicy { group, policy: names } = read(fields)?;
            change(&group, GroupChange::SetPolicy(policy(names)?))
        }
        "roster" => {
            let Roster { group, limit, after } = read(fields)?;
            let after = after.as_deref().map(|name| user("after", name)).transpose()?;
            Ok(ask(Query::Roster(RosterQuery { group: id("group", &group)?, after, limit })))
        }
        name => crate::timeline::command(name, fields),
    }
}

impl Send {
    fn command(self) -> Result<Command, BadCommand> {
        let id = self.id.as_deref().map(MessageId::parse).transpose().map_err(|error| bad("id", error))?;
        if let Some(poll) = self.poll.clone() {
            return self.with_poll(&poll, id);
        }
        if self.reply_to.is_some() || self.file.is_some() || self.forwarded == Some(true) {
            return self.with_content(id);
        }
        let body =
            body(Content { text: self.text, kind: self.kind, bytes: self.bytes, ..Content::default() })?;
        let durability = durability(self.durability.as_deref())?;
        Ok(Command::Send { to: target("to", self.to, self.group)?, body, id, durability })
    }

    fn with_poll(self, poll: &crate::PollFields, id: Option<MessageId>) -> Result<Command, BadCommand> {
        let has_body =
            self.text.is_some() || self.kind.is_some() || self.bytes.is_some() || self.file.is_some();
        if has_body || self.reply_to.is_some() || self.forwarded == Some(true) {
            return Err(bad("poll", "it goes with no text, kind, bytes, file, reply_to or forwarded"));
        }
        let body = Draft::poll(&poll.parse()?)?;
        let durability = durability(self.durability.as_deref())?;
        Ok(Command::Send { to: target("to", self.to, self.group)?, body, id, durability })
    }

    fn with_content(self, id: Option<MessageId>) -> Result<Command, BadCommand> {
        if self.kind.is_some() || self.bytes.is_some() {
            return Err(BadCommand::Fields(
                "reply_to, forwarded and file go with text, not with kind and bytes".to_owned(),
            ));
        }
        let to = target("to", self.to, self.group)?;
        let durability = durability(self.durability.as_deref())?;
        let send = |to, body| Command::Send { to, body, id, durability };
        let is_forwarded = self.forwarded == Some(true);
        match with_content(to, self.text.unwrap_or_default(), self.reply_to, self.file, is_forwarded, send)? {
            Command::SendFile { .. } if id.is_some() || self.durability.is_some() => Err(BadCommand::Fields(
                "a file that is to be uploaded takes neither id nor durability".to_owned(),
            )),
            command => Ok(command),
        }
    }
}

impl History {
    fn command(self) -> Result<Command, BadCommand> {
        let from = match (self.before, self.after) {
            (None, None) => HistoryFrom::Latest,
            (Some(seq), None) => HistoryFrom::Before(Seq(seq)),
            (None, Some(seq)) => HistoryFrom::After(Seq(seq)),
            (Some(_), Some(_)) => return Err(BadCommand::TwoDirections),
        };
        let with = target("with", self.with, self.group)?;
        Ok(ask(Query::History(HistoryQuery { with, from, limit: self.limit })))
    }
}

impl Conversations {
    fn command(self) -> Result<Command, BadCommand> {
        let after = self.after.as_deref().map(|text| id("after", text)).transpose()?;
        Ok(ask(Query::Conversations(ConversationsQuery { after, limit: self.limit })))
    }
}

impl Flag {
    fn command(self) -> Result<Command, BadCommand> {
        let given = [
            (self.mute, Flags::MUTED),
            (self.pin, Flags::PINNED),
            (self.archive, Flags::ARCHIVED),
            (self.mute_mentions, Flags::MENTIONS_MUTED),
            (self.mark_unread, Flags::MARKED_UNREAD),
        ];
        let (mut mask, mut values) = (Flags::default(), Flags::default());
        for (value, flag) in given {
            if let Some(on) = value {
                mask = mask.changed(flag, flag);
                values = values.changed(flag, if on { flag } else { Flags::default() });
            }
        }
        if let Some(end) = self.mute_until {
            if self.mute == Some(false) {
                return Err(bad("mute_until", "it mutes, so mute cannot be false"));
            }
            mask = mask.changed(Flags::MUTED, Flags::MUTED);
            values = values.muted_until(Timestamp(end));
        }
        if mask == Flags::default() {
            return Err(BadCommand::Fields(
                "at least one of mute, mute_until, mute_mentions, pin, archive and mark_unread".to_owned(),
            ));
        }
        let place = place(self.conversation, self.with, self.group)?;
        Ok(Command::About(place, About::Flag { mask, values }))
    }
}

impl GroupCreate {
    fn command(self) -> Result<Command, BadCommand> {
        let members = self.members.iter().map(|name| user("members", name)).collect::<Result<_, _>>()?;
        Ok(ask(Query::CreateGroup(NewGroup {
            title: title(&self.name)?,
            description: description(&self.description)?,
            policy: self.policy.map(policy).transpose()?.unwrap_or_default(),
            members,
        })))
    }
}

impl Presence {
    fn command(self) -> Result<Command, BadCommand> {
        let users = self.users.iter().map(|name| user("users", name)).collect::<Result<_, _>>()?;
        let group = self.group.as_deref().map(|text| id("group", text)).transpose()?;
        Ok(Command::Presence { users, group, watch: self.watch })
    }
}

impl Settings {
    fn command(self) -> Result<Command, BadCommand> {
        let audience = |name: String| {
            Audience::from_name(&name)
                .ok_or_else(|| BadCommand::Fields("last_seen: everybody, contacts or nobody".to_owned()))
        };
        let last_seen = self.last_seen.map(audience).transpose()?;
        let change = SettingsChange { read_receipts: self.read_receipts, last_seen, typing: self.typing };
        let is_question = change == SettingsChange::default();
        Ok(ask(if is_question { Request::ReadSettings } else { Request::ChangeSettings(change) }))
    }
}

fn ask(question: impl Into<Query>) -> Command {
    Command::Ask(question.into())
}

pub(crate) fn read<T: DeserializeOwned>(fields: Value) -> Result<T, BadCommand> {
    serde_json::from_value(fields).map_err(|error| BadCommand::Fields(without_value(&error.to_string())))
}

/// Removes the quoted input from a serde error such as `invalid type: string "a text", expected u64`, because the input
/// can be private.
fn without_value(message: &str) -> String {
    match (message.find(" \""), message.rfind("\", expected")) {
        (Some(from), Some(to)) if from < to => {
            let (before, after) = (message.get(..from), message.get(to + 1..));
            format!("{}{}", before.unwrap_or_default(), after.unwrap_or_default())
        }
        _ => message.to_owned(),
    }
}

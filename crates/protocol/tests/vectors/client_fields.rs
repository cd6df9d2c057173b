//! A client's frames as JSON, and back.

use bytes::Bytes;
use iris_protocol::authenticate::Authenticate;
use iris_protocol::hello::ClientHello;
use iris_protocol::ping::Ping;
use iris_protocol::server::ACKNOWLEDGE_REQUEST;
use iris_protocol::{Capabilities, ClientFrame, Versions};
use iris_types::files::{CreateFile, OpenFile};
use iris_types::hook::{ChangeHook, HookHash};
use iris_types::request::{
    BlockUser, CursorCheck, HistoryFrom, ListConversations, MarkRead, ReadHistory, ReadReceipts, ReadRoster,
    RenameDevice, Request, RevokeDevice, SetFlags,
};
use iris_types::{
    Audience, ChangeGroup, ConversationId, CreateGroup, DeviceLabel, GroupChange, Policy, PresenceTarget,
    Role, Seq, SettingsChange, Timestamp, UserId,
};
use iris_types::{FileId, HookName};
use serde_json::{Value, json};

use super::items::{
    Fields, hex, send_from_json, send_to_json, target_to_json, unhex, with_fingerprint, with_request,
};

/// Returns the frame's name and its fields.
pub(crate) fn client_to_json(frame: &ClientFrame) -> (&'static str, Value) {
    match frame {
        ClientFrame::Hello(hello) => {
            ("Hello", json!({"versions": hello.versions.0, "capabilities": hello.capabilities.0}))
        }
        ClientFrame::Authenticate(login) => (
            "Authenticate",
            json!({
                "token": std::str::from_utf8(&login.token).unwrap(),
                "device": login.device.as_str(),
                "nonce": hex(&login.nonce),
                "at": login.at.0,
            }),
        ),
        ClientFrame::Ping(ping) => ("Ping", json!({"token": ping.token})),
        ClientFrame::Request(ACKNOWLEDGE_REQUEST, request) => request_to_json(request),
        ClientFrame::Request(id, request) => {
            let (name, fields) = request_to_json(request);
            (name, with_request(*id, fields))
        }
        ClientFrame::SendBatch(items) => {
            let item =
                |(id, send): &(_, Result<_, _>)| with_request(*id, send_to_json(send.as_ref().unwrap()));
            ("SendBatch", json!({"items": items.iter().map(item).collect::<Vec<_>>()}))
        }
    }
}

fn request_to_json(request: &Request) -> (&'static str, Value) {
    match request {
        Request::SendMessage(send) => ("SendMessage", send_to_json(send)),
        Request::ReadInbox { after, check } => {
            ("Sync", with_fingerprint(json!({"after": after.0}), check.fingerprint()))
        }
        Request::Acknowledge { up_to } => ("Acknowledge", json!({"up_to": up_to.0})),
        Request::ReadHistory(ReadHistory { with, from, limit }) => {
            let (from, seq) = match from {
                HistoryFrom::Latest => ("latest", 0),
                HistoryFrom::Before(seq) => ("before", seq.0),
                HistoryFrom::After(seq) => ("after", seq.0),
            };
            ("ReadHistory", json!({"with": target_to_json(with), "from": from, "seq": seq, "limit": limit}))
        }
        Request::ListConversations(list) | Request::ListBlocked(list) => (
            if matches!(request, Request::ListBlocked(_)) { "ListBlocked" } else { "ListConversations" },
            json!({"after": list.after.map(|after| hex(&after.0)), "limit": list.limit}),
        ),
        Request::ListDevices => ("ListDevices", json!({})),
        Request::RenameDevice(rename) => {
            ("RenameDevice", json!({"device": rename.device.as_str(), "label": rename.label.as_str()}))
        }
        Request::RevokeDevice(revoke) => ("RevokeDevice", json!({"device": revoke.device.as_str()})),
        Request::CreateGroup(create) => (
            "CreateGroup",
            json!({
                "id": hex(&create.id.to_bytes()),
                "policy": create.policy.bits(),
                "title": create.title.as_str(),
                "description": create.description.as_str(),
                "members": create.members.iter().map(UserId::as_str).collect::<Vec<_>>(),
            }),
        ),
        Request::ChangeGroup(change) => (
            "ChangeGroup",
            json!({
                "id": hex(&change.id.to_bytes()),
                "group": hex(&change.group.0),
                "change": change_to_json(&change.change),
            }),
        ),
        Request::ReadGroup { group } => ("ReadGroup", json!({"group": hex(&group.0)})),
        Request::ReadRoster(read) | Request::ListAskers(read) => (
            if matches!(request, Request::ListAskers(_)) { "ListAskers" } else { "ReadRoster" },
            json!({
                "group": hex(&read.group.0),
                "after": read.after.as_ref().map(UserId::as_str),
                "limit": read.limit,
            }),
        ),
        Request::MarkRead(mark) => {
            ("MarkRead", json!({"target": target_to_json(&mark.target), "seq": mark.up_to.0}))
        }
        Request::ReadReceipts(read) => (
            "ReadReceipts",
            json!({
                "target": target_to_json(&read.target),
                "seq": read.seq.0,
                "after": read.after.as_ref().map(UserId::as_str),
                "limit": read.limit,
            }),
        ),
        Request::SetFlags(set) => (
            "SetFlags",
            json!({
                "target": target_to_json(&set.target),
                "mask": set.mask.bits(),
                "values": set.values.bits(),
            }),
        ),
        Request::BlockUser(block) => ("BlockUser", json!({"user": block.user.as_str(), "on": block.on})),
        Request::ReadSettings => ("ReadSettings", json!({})),
        Request::ChangeSettings(change) => ("ChangeSettings", settings_change_to_json(*change)),
        Request::ReadQuietHours => ("ReadQuietHours", json!({})),
        Request::ChangeQuietHours(change) => {
            let schedule = change.schedule.as_ref().map(super::quiet_fields::schedule_to_json);
            (
                "ChangeQuietHours",
                json!({"paused_until": change.paused_until.map(|end| end.0), "schedule": schedule}),
            )
        }
        Request::Watch(users) => ("Watch", json!({"items": watched_to_json(users)})),
        Request::ReadPresence(users) => ("ReadPresence", json!({"items": watched_to_json(users)})),
        Request::Typing { target, on } => ("Typing", json!({"target": target_to_json(target), "on": on})),
        Request::CreateFile(CreateFile { target, file, size }) => {
            ("CreateFile", json!({"target": target_to_json(target), "file": file.to_string(), "size": size}))
        }
        Request::ChangeHook(ChangeHook { id, group, name, hash }) => {
            let hash = hash.map(|hash| hex(&hash.0));
            (
                "ChangeHook",
                json!({"id": hex(&id.to_bytes()), "group": hex(&group.0), "name": name.as_str(), "hash": hash}),
            )
        }
        Request::ReadPins(with) => ("ReadPins", json!({"with": target_to_json(with)})),
        Request::ListHooks { group } => ("ListHooks", json!({"group": hex(&group.0)})),
        Request::OpenFile(OpenFile { target, file }) => {
            ("OpenFile", json!({"target": target_to_json(target), "file": file.to_string()}))
        }
        Request::Keys(request) => super::key_fields::request_to_json(request),
    }
}

pub(crate) fn client_from_json(name: &str, fields: &Value) -> ClientFrame {
    let fields = Fields(fields);
    match name {
        "Hello" => ClientFrame::Hello(ClientHello {
            versions: Versions(fields.u32("versions")),
            capabilities: Capabilities(fields.u32("capabilities")),
        }),
        "Authenticate" => ClientFrame::Authenticate(Authenticate {
            token: Bytes::from(fields.text("token").as_bytes().to_vec()),
            device: fields.device(),
            nonce: fields.array("nonce"),
            at: Timestamp(fields.u64("at")),
        }),
        "Ping" => ClientFrame::Ping(Ping { token: fields.u64("token") }),
        "Acknowledge" | "Typing" => {
            ClientFrame::Request(ACKNOWLEDGE_REQUEST, request_from_json(name, &fields))
        }
        "SendBatch" => {
            let item = |item: Fields<'_>| (item.request(), Ok(send_from_json(&item)));
            ClientFrame::SendBatch(fields.list("items").map(item).collect())
        }
        _ => ClientFrame::Request(fields.request(), request_from_json(name, &fields)),
    }
}

fn request_from_json(name: &str, fields: &Fields<'_>) -> Request {
    match name {
        "SendMessage" => Request::SendMessage(send_from_json(fields)),
        "Sync" => {
            let check = CursorCheck::Claimed(fields.fingerprint());
            Request::ReadInbox { after: fields.offset("after"), check }
        }
        "Acknowledge" => Request::Acknowledge { up_to: fields.offset("up_to") },
        "ReadHistory" => {
            let seq = Seq(fields.u64("seq"));
            let from = match fields.text("from") {
                "latest" => HistoryFrom::Latest,
                "before" => HistoryFrom::Before(seq),
                "after" => HistoryFrom::After(seq),
                other => panic!("from {other}"),
            };
            Request::ReadHistory(ReadHistory {
                with: fields.target("with"),
                from,
                limit: fields.u16("limit"),
            })
        }
        "ListBlocked" => Request::ListBlocked(ListConversations { after: None, limit: fields.u16("limit") }),
        "ListConversations" => {
            let after = (!fields.0["after"].is_null()).then(|| ConversationId(fields.array("after")));
            Request::ListConversations(ListConversations { after, limit: fields.u16("limit") })
        }
        "ListDevices" => Request::ListDevices,
        "RenameDevice" => {
            let label = DeviceLabel::new(fields.text("label")).unwrap();
            Request::RenameDevice(RenameDevice { device: fields.device(), label })
        }
        "RevokeDevice" => Request::RevokeDevice(RevokeDevice { device: fields.device() }),
        "CreateGroup" => Request::CreateGroup(CreateGroup {
            id: fields.id("id"),
            title: fields.title("title"),
            description: fields.description(),
            policy: Policy::from_bits(fields.u8("policy")).unwrap(),
            members: fields
                .list("members")
                .map(|name| UserId::new(name.0.as_str().unwrap()).unwrap())
                .collect(),
        }),
        "ChangeGroup" => Request::ChangeGroup(ChangeGroup {
            id: fields.id("id"),
            group: ConversationId(fields.array("group")),
            change: change_from_json(&fields.at("change")),
        }),
        "ReadGroup" => Request::ReadGroup { group: ConversationId(fields.array("group")) },
        "ReadRoster" => {
            let group = ConversationId(fields.array("group"));
            Request::ReadRoster(ReadRoster { group, after: fields.after(), limit: fields.u16("limit") })
        }
        "ListAskers" => {
            let group = ConversationId(fields.array("group"));
            Request::ListAskers(ReadRoster { group, after: fields.after(), limit: fields.u16("limit") })
        }
        "MarkRead" => {
            Request::MarkRead(MarkRead { target: fields.target("target"), up_to: Seq(fields.u64("seq")) })
        }
        "ReadReceipts" => {
            let (target, seq) = (fields.target("target"), Seq(fields.u64("seq")));
            let (after, limit) = (fields.after(), fields.u16("limit"));
            Request::ReadReceipts(ReadReceipts { target, seq, after, limit })
        }
        "SetFlags" => {
            let (mask, values) = (fields.flags("mask"), fields.flags("values"));
            Request::SetFlags(SetFlags { target: fields.target("target"), mask, values })
        }
        "BlockUser" => Request::BlockUser(BlockUser { user: fields.user("user"), on: fields.flag("on") }),
        "ReadSettings" => Request::ReadSettings,
        "ChangeSettings" => Request::ChangeSettings(settings_change_from_json(fields)),
        "ReadQuietHours" => Request::ReadQuietHours,
        "ChangeQuietHours" => {
            Request::ChangeQuietHours(Box::new(super::quiet_fields::change_from_json(fields.0)))
        }
        "Watch" => Request::Watch(watched_from_json(fields)),
        "ReadPresence" => Request::ReadPresence(watched_from_json(fields)),
        "Typing" => Request::Typing { target: fields.target("target"), on: fields.flag("on") },
        "CreateFile" => Request::CreateFile(CreateFile {
            target: fields.target("target"),
            file: FileId::from_bytes(fields.array("file")),
            size: fields.u64("size"),
        }),
        "ChangeHook" => Request::ChangeHook(ChangeHook {
            id: iris_types::MessageId::from_bytes(fields.array("id")).unwrap(),
            group: ConversationId(fields.array("group")),
            name: HookName::new(fields.text("name")).unwrap(),
            hash: fields.0["hash"].as_str().map(|hash| HookHash(unhex(hash).try_into().unwrap())),
        }),
        "ReadPins" => Request::ReadPins(fields.target("with")),
        "ListHooks" => Request::ListHooks { group: ConversationId(fields.array("group")) },
        "OpenFile" => Request::OpenFile(OpenFile {
            target: fields.target("target"),
            file: FileId::from_bytes(fields.array("file")),
        }),
        other => Request::Keys(super::key_fields::request_from_json(other, fields)),
    }
}

/// Returns the change of a group as an object with one key.
fn change_to_json(change: &GroupChange) -> Value {
    match change {
        GroupChange::Invite(user) => json!({"invite": user.as_str()}),
        GroupChange::Add(user) => json!({"add": user.as_str()}),
        GroupChange::Remove(user) => json!({"remove": user.as_str()}),
        GroupChange::Accept => json!({"accept": null}),
        GroupChange::Leave => json!({"leave": null}),
        GroupChange::Rename(title) => json!({"rename": title.as_str()}),
        GroupChange::Describe(description) => json!({"describe": description.as_str()}),
        GroupChange::SetRole(user, role) => json!({"role": {"role": role.number(), "user": user.as_str()}}),
        GroupChange::SetPolicy(policy) => json!({"policy": policy.bits()}),
        GroupChange::SetOpen(is_open) => json!({"open": is_open}),
        GroupChange::OpenAfter(last) => json!({"open_after": last.0}),
        GroupChange::ShareHistory => json!({"share_history": null}),
        GroupChange::Join => json!({"join": null}),
        GroupChange::LetIn { user, asked } => json!({"let_in": {"asked": asked.0, "user": user.as_str()}}),
    }
}

fn change_from_json(change: &Fields<'_>) -> GroupChange {
    let (kind, value) = change.0.as_object().unwrap().iter().next().unwrap();
    match kind.as_str() {
        "invite" => GroupChange::Invite(change.user(kind)),
        "add" => GroupChange::Add(change.user(kind)),
        "remove" => GroupChange::Remove(change.user(kind)),
        "accept" => GroupChange::Accept,
        "leave" => GroupChange::Leave,
        "rename" => GroupChange::Rename(change.title(kind)),
        "describe" => GroupChange::Describe(iris_types::GroupDescription::new(change.text(kind)).unwrap()),
        "role" => {
            let value = Fields(value);
            GroupChange::SetRole(value.user("user"), Role::from_number(value.u8("role")).unwrap())
        }
        "policy" => GroupChange::SetPolicy(Policy::from_bits(change.u8(kind)).unwrap()),
        "open" => GroupChange::SetOpen(value.as_bool().unwrap()),
        "open_after" => GroupChange::OpenAfter(iris_types::KeyEventNumber(change.u64(kind))),
        "share_history" => GroupChange::ShareHistory,
        "join" => GroupChange::Join,
        "let_in" => {
            GroupChange::LetIn { user: Fields(value).user("user"), asked: Seq(Fields(value).u64("asked")) }
        }
        other => panic!("change {other}"),
    }
}

fn settings_change_to_json(change: SettingsChange) -> Value {
    let SettingsChange { read_receipts, last_seen, typing } = change;
    let mask = u8::from(read_receipts.is_some())
        | u8::from(last_seen.is_some()) << 1
        | u8::from(typing.is_some()) << 2;
    json!({
        "mask": mask,
        "read_receipts": read_receipts.unwrap_or_default(),
        "last_seen": last_seen.map_or(0, Audience::number),
        "typing": typing.unwrap_or_default(),
    })
}

fn settings_change_from_json(fields: &Fields<'_>) -> SettingsChange {
    let mask = fields.u8("mask");
    SettingsChange {
        read_receipts: (mask & 1 != 0).then(|| fields.flag("read_receipts")),
        last_seen: (mask & 2 != 0).then(|| Audience::from_number(fields.u8("last_seen")).unwrap()),
        typing: (mask & 4 != 0).then(|| fields.flag("typing")),
    }
}

fn watched_to_json(watched: &[PresenceTarget]) -> Value {
    let item = |one: &PresenceTarget| json!({"user": one.user.as_str(), "group": one.group.map(|group| hex(&group.0))});
    watched.iter().map(item).collect()
}

fn watched_from_json(fields: &Fields<'_>) -> Vec<PresenceTarget> {
    let item = |item: Fields<'_>| PresenceTarget {
        user: item.user("user"),
        group: (!item.0["group"].is_null()).then(|| ConversationId(item.array("group"))),
    };
    fields.list("items").map(item).collect()
}

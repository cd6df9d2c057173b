//! Tests of commands: each valid one is parsed, and each invalid one is refused.
#![allow(clippy::unwrap_used)]

use std::num::NonZeroU64;

use iris_client_core::{
    ConversationsQuery, EncryptionQuery, HistoryQuery, NewGroup, Query, RecoveryKey, RosterQuery,
};
use iris_types::request::{BlockUser, HistoryFrom, RenameDevice, Request, RevokeDevice};
use iris_types::{
    Audience, Body, BodyKind, ConversationId, DeviceId, DeviceLabel, Durability, Flags, GroupChange,
    GroupDescription, GroupTitle, MessageId, Policy, QuietChange, QuietSchedule, QuietSpan, Role, Seq,
    SettingsChange, Target, Timestamp, UserId, ZoneOffset,
};
use serde_json::{Value, json};

use super::*;

fn command(value: &Value) -> Command {
    Line::parse(&value.to_string()).command.unwrap()
}

fn hook() -> iris_types::HookName {
    iris_types::HookName::new("CI").unwrap()
}

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

#[test]
fn every_command_is_read() {
    let id = "01923456-789a-7fff-bfff-ffffffffffff";
    let hex = "0102030405060708090a0b0c0d0e0f10";
    let group = ConversationId::parse(hex).unwrap();
    let body = Body::new(BodyKind::TEXT, "hé".into()).unwrap();
    let limit = NonZeroU64::new(5).unwrap();
    let history = |with: Target, from| Command::Ask(Query::History(HistoryQuery { with, from, limit }));
    let change = |change| Command::Ask(Query::ChangeGroup { group, change });
    let (by_id, in_group) = (Place::Conversation(group), Place::Target(group.into()));
    let device = DeviceId::new("phone").unwrap();
    let (title, description) = (GroupTitle::new("Tea").unwrap(), GroupDescription::new("at five").unwrap());
    let settings =
        SettingsChange { last_seen: Some(Audience::Nobody), typing: Some(false), read_receipts: None };
    let cases = [
        (
            json!({"send": {"to": "bob", "text": "hé", "id": id}}),
            Command::Send {
                to: user("bob").into(),
                body: body.clone(),
                id: MessageId::parse(id).ok(),
                durability: Durability::Quorum,
            },
        ),
        (
            json!({"send": {"to": "bob", "kind": 7, "bytes": "00fF"}}),
            Command::Send {
                durability: Durability::Quorum,
                to: user("bob").into(),
                body: Body::new(BodyKind(7), vec![0, 255].into()).unwrap(),
                id: None,
            },
        ),
        (
            json!({"send": {"group": hex, "text": "hé", "durability": "guaranteed"}}),
            Command::Send { to: group.into(), body, id: None, durability: Durability::Guaranteed },
        ),
        (json!({"history": {"with": "bob", "limit": 5}}), history(user("bob").into(), HistoryFrom::Latest)),
        (
            json!({"history": {"with": "bob", "limit": 5, "before": 9}}),
            history(user("bob").into(), HistoryFrom::Before(Seq(9))),
        ),
        (
            json!({"history": {"group": hex, "limit": 5, "after": 0}}),
            history(group.into(), HistoryFrom::After(Seq(0))),
        ),
        (json!({"blocked": {}}), Command::Ask(Query::Blocked)),
        (json!({"conversations": {}}), Command::Ask(Query::Conversations(ConversationsQuery::default()))),
        (
            json!({"conversations": {"limit": 5, "after": hex}}),
            Command::Ask(Query::Conversations(ConversationsQuery { after: Some(group), limit: Some(limit) })),
        ),
        (
            json!({"read": {"conversation": hex, "seq": 7}}),
            Command::About(by_id.clone(), About::Read(Seq(7))),
        ),
        (
            json!({"receipts": {"conversation": hex, "seq": 7}}),
            Command::About(by_id.clone(), About::Receipts(Seq(7))),
        ),
        (
            json!({"flag": {"conversation": hex, "mute": true, "archive": false}}),
            Command::About(
                by_id.clone(),
                About::Flag {
                    mask: Flags::MUTED.changed(Flags::ARCHIVED, Flags::ARCHIVED),
                    values: Flags::MUTED,
                },
            ),
        ),
        (json!({"read": {"group": hex, "seq": 7}}), Command::About(in_group, About::Read(Seq(7)))),
        (
            json!({"read": {"with": "bob", "seq": 7}}),
            Command::About(Place::Target(user("bob").into()), About::Read(Seq(7))),
        ),
        (
            json!({"typing": {"conversation": hex, "on": true}}),
            Command::About(by_id.clone(), About::Typing(true)),
        ),
        (
            json!({"group_create": {"name": "Tea", "description": "at five", "members": ["bob"],
                "policy": ["members_invite", "open_history"]}}),
            Command::Ask(Query::CreateGroup(NewGroup {
                title: title.clone(),
                description: description.clone(),
                policy: Policy::MEMBERS_INVITE.with(Policy::OPEN_HISTORY),
                members: vec![user("bob")],
            })),
        ),
        (json!({"group": {"group": hex}}), Command::Ask(Query::Request(Request::ReadGroup { group }))),
        (json!({"group_invite": {"group": hex, "user": "bob"}}), change(GroupChange::Invite(user("bob")))),
        (json!({"group_add": {"group": hex, "user": "bob"}}), change(GroupChange::Add(user("bob")))),
        (json!({"group_remove": {"group": hex, "user": "bob"}}), change(GroupChange::Remove(user("bob")))),
        (json!({"group_accept": {"group": hex}}), change(GroupChange::Accept)),
        (json!({"group_leave": {"group": hex}}), change(GroupChange::Leave)),
        (json!({"group_open": {"group": hex}}), change(GroupChange::SetOpen(true))),
        (json!({"group_close": {"group": hex}}), change(GroupChange::SetOpen(false))),
        (json!({"group_share_history": {"group": hex}}), change(GroupChange::ShareHistory)),
        (json!({"group_join": {"group": hex}}), change(GroupChange::Join)),
        (json!({"group_askers": {"group": hex}}), Command::Ask(Query::Askers(group))),
        (json!({"open_groups": {}}), Command::OpenGroups),
        (
            json!({"picture_set": {"group": hex, "jpeg": null}}),
            Command::SetPicture { group: Some(group), jpeg: None },
        ),
        (json!({"group_rename": {"group": hex, "name": "Tea"}}), change(GroupChange::Rename(title))),
        (
            json!({"group_describe": {"group": hex, "description": "at five"}}),
            change(GroupChange::Describe(description)),
        ),
        (
            json!({"group_role": {"group": hex, "user": "bob", "role": "owner"}}),
            change(GroupChange::SetRole(user("bob"), Role::Owner)),
        ),
        (
            json!({"group_policy": {"group": hex, "policy": "admins_add"}}),
            change(GroupChange::SetPolicy(Policy::ADMINS_ADD)),
        ),
        (
            json!({"roster": {"group": hex, "limit": 5, "after": "bob"}}),
            Command::Ask(Query::Roster(RosterQuery { group, after: Some(user("bob")), limit: Some(limit) })),
        ),
        (
            json!({"block": {"user": "bob"}}),
            Command::Ask(Query::Request(Request::BlockUser(BlockUser { user: user("bob"), on: true }))),
        ),
        (
            json!({"unblock": {"user": "bob"}}),
            Command::Ask(Query::Request(Request::BlockUser(BlockUser { user: user("bob"), on: false }))),
        ),
        (
            json!({"presence": {"users": ["bob"], "watch": true}}),
            Command::Presence { users: vec![user("bob")], group: None, watch: true },
        ),
        (
            json!({"presence": {"users": ["bob"], "group": hex}}),
            Command::Presence { users: vec![user("bob")], group: Some(group), watch: false },
        ),
        (json!({"settings": {}}), Command::Ask(Query::Request(Request::ReadSettings))),
        (
            json!({"settings": {"last_seen": "nobody", "typing": false}}),
            Command::Ask(Query::Request(Request::ChangeSettings(settings))),
        ),
        (json!({"devices": {}}), Command::Ask(Query::Request(Request::ListDevices))),
        (
            json!({"device_rename": {"device": "phone", "name": "Büro"}}),
            Command::Ask(Query::Request(Request::RenameDevice(RenameDevice {
                device: device.clone(),
                label: DeviceLabel::new("Büro").unwrap(),
            }))),
        ),
        (
            json!({"device_revoke": {"device": "phone"}}),
            Command::Ask(Query::Request(Request::RevokeDevice(RevokeDevice { device: device.clone() }))),
        ),
        (json!({"strict": {}}), Command::Strict(None)),
        (json!({"strict": {"on": true}}), Command::Strict(Some(true))),
        (json!({"losses": {}}), Command::Losses),
        (json!({"send_again": {"outbox_number": 3}}), Command::SendAgain(iris_client_core::MessageNumber(3))),
        (
            json!({"discard_lost": {"outbox_number": 3}}),
            Command::DiscardLost(iris_client_core::MessageNumber(3)),
        ),
        (json!({"webhooks": {"group": hex}}), Command::Hooks(group, HookCommand::List)),
        (
            json!({"webhook_add": {"group": hex, "name": "CI"}}),
            Command::Hooks(group, HookCommand::Add(hook())),
        ),
        (
            json!({"webhook_remove": {"group": hex, "name": "CI"}}),
            Command::Hooks(group, HookCommand::Remove(hook())),
        ),
        (json!({"handled": {"number": 7}}), Command::Handled(7)),
        (json!({"quit": {}}), Command::Quit),
    ];
    let cases = Vec::from_iter(
        cases.into_iter().chain(encryption_cases(group, device)).chain(timeline_cases()).chain(quiet_cases()),
    );
    for (value, expected) in &cases {
        assert_eq!(command(value), *expected, "{value}");
    }
    for name in NAMES {
        assert!(cases.iter().any(|(value, _)| value.get(name).is_some()), "{name} is not tried");
    }
}

fn quiet_cases() -> Vec<(Value, Command)> {
    let change = |change| Command::Ask(Query::Request(Request::ChangeQuietHours(Box::new(change))));
    let flag = |mask, values| Command::About(Place::Target(user("bob").into()), About::Flag { mask, values });
    let offsets = vec![ZoneOffset::new(Timestamp(1), -300)];
    let schedule = QuietSchedule::new(vec![QuietSpan::new(4, 22 * 60, 7 * 60 + 30)], "America/Lima", offsets);
    vec![
        (json!({"quiet_hours": {}}), Command::Ask(Query::Request(Request::ReadQuietHours))),
        (json!({"quiet_hours": {"paused_until": 0}}), change(QuietChange::pause(Timestamp(0)))),
        (json!({"quiet_hours": {"spans": []}}), change(QuietChange::schedule(QuietSchedule::default()))),
        (
            json!({"quiet_hours": {"spans": [{"day": "friday", "from": "22:00", "until": "7:30"}],
                "zone": "America/Lima", "offsets": [{"since": 1, "minutes": -300}]}}),
            change(QuietChange::schedule(schedule.unwrap())),
        ),
        (
            json!({"flag": {"with": "bob", "mute_until": 5_000}}),
            flag(Flags::MUTED, Flags::MUTED.muted_until(Timestamp(5_000))),
        ),
        (
            json!({"flag": {"with": "bob", "mark_unread": false}}),
            flag(Flags::MARKED_UNREAD, Flags::default()),
        ),
    ]
}

fn encryption_cases(group: ConversationId, device: DeviceId) -> Vec<(Value, Command)> {
    use EncryptionQuery as Asked;
    let key = RecoveryKey::from_bytes(&[7; 32]);
    let (written, hex) = (key.reveal().to_string(), group.to_string());
    let compared = Asked::SetCompared { user: user("bob"), safety_number: "12".into(), is_compared: true };
    let queries = [
        (json!({"encryption": {}}), Asked::Summary),
        (json!({"device_keys": {}}), Asked::Devices),
        (json!({"device_approve": {"code": "AB"}}), Asked::Approve { code: "AB".into() }),
        (json!({"device_refuse": {"device": "phone"}}), Asked::Refuse { device: device.clone() }),
        (
            json!({"device_remove": {"device": "phone", "lost": true}}),
            Asked::RemoveDevice { device, is_lost: true },
        ),
        (json!({"recovery_create": {}}), Asked::CreateRecoveryKey { current: None }),
        (
            json!({"recovery_create": {"current": written}}),
            Asked::CreateRecoveryKey { current: Some(key.clone()) },
        ),
        (json!({"recover": {"key": written}}), Asked::Recover { key }),
        (json!({"approval_request": {}}), Asked::RequestApproval),
        (json!({"identity_reset": {}}), Asked::ResetIdentity),
        (json!({"contact": {"user": "bob"}}), Asked::Contact { user: user("bob") }),
        (json!({"contact_compared": {"user": "bob", "safety_number": "12", "on": true}}), compared),
        (json!({"contact_accept": {"user": "bob"}}), Asked::AcceptIdentity { user: user("bob") }),
        (json!({"group_admit": {"group": hex, "user": "bob"}}), Asked::Admit { group, user: user("bob") }),
    ];
    let about = |about| Command::About(Place::Target(user("bob").into()), about);
    let mut cases = Vec::from(queries.map(|(value, query)| (value, Command::Ask(query.into()))));
    cases.push((json!({"conversation_encryption": {"with": "bob"}}), about(About::Encryption)));
    cases.push((json!({"allow_plain": {"with": "bob", "on": true}}), about(About::AllowPlain(true))));
    cases.push((json!({"agree": {"with": "bob", "user": "bob"}}), about(About::Agree(user("bob")))));
    cases
}

fn timeline_cases() -> Vec<(Value, Command)> {
    use iris_client_core::{Anchor, Draft, MessageNumber, Reference};
    let id = "01923456-789a-7fff-bfff-ffffffffffff";
    let named = json!({"from": "bob", "id": id});
    let message = Reference::Sent { from: user("bob"), id: MessageId::parse(id).unwrap() };
    let to = Target::User(user("bob"));
    let place = Place::Target(to.clone());
    let compose = |body| Command::Compose { place: place.clone(), body };
    let timeline = |at| Command::Timeline { place: place.clone(), at, limit: 50 };
    let reply = Draft::message("yes", Some(Reference::Unsent(MessageNumber(3))), None).unwrap();
    let rest = json!({"path": "."}).as_object().unwrap().clone();
    vec![
        (
            json!({"send": {"to": "bob", "text": "yes", "reply_to": {"outbox_number": 3}}}),
            Command::Send { to: to.clone(), body: reply, id: None, durability: Durability::Quorum },
        ),
        (
            json!({"send": {"to": "bob", "file": {"path": "a"}}}),
            Command::SendFile {
                to,
                text: String::new(),
                reply_to: None,
                is_forwarded: false,
                file: json!({"path": "a"}),
            },
        ),
        (
            json!({"edit": {"with": "bob", "message": named, "text": "no"}}),
            compose(Draft::edit(message.clone(), "no").unwrap()),
        ),
        (
            json!({"react": {"with": "bob", "message": named, "emoji": ["👍"]}}),
            compose(Draft::reaction(message.clone(), vec!["👍".to_owned()]).unwrap()),
        ),
        (
            json!({"delete": {"with": "bob", "message": named}}),
            compose(Draft::deletion(message.clone()).unwrap()),
        ),
        (json!({"timer": {"with": "bob", "seconds": null}}), compose(Draft::timer(None).unwrap())),
        (
            json!({"pin": {"with": "bob", "message": named}}),
            compose(Draft::pin(message.clone(), true).unwrap()),
        ),
        (json!({"pins": {"with": "bob"}}), Command::Pins(place.clone())),
        (json!({"picture": {"with": "bob"}}), Command::Picture(place.clone())),
        (json!({"timeline": {"with": "bob"}}), timeline(Anchor::Latest)),
        (json!({"timeline": {"with": "bob", "before": "k"}}), timeline(Anchor::Before("k".to_owned()))),
        (json!({"timeline": {"with": "bob", "around": {"seq": 4}}}), timeline(Anchor::AroundSeq(Seq(4)))),
        (
            json!({"timeline": {"with": "bob", "around": named}}),
            timeline(Anchor::AroundMessage(message.clone())),
        ),
        (
            json!({"search": {"text": "tea", "limit": 5}}),
            Command::Search { place: None, text: "tea".to_owned(), limit: 5 },
        ),
        (
            json!({"mentions": {"with": "bob", "limit": 5}}),
            Command::Mentions { place: Some(place.clone()), limit: 5 },
        ),
        (
            json!({"gallery": {"with": "bob", "before": 9}}),
            Command::Gallery { place: place.clone(), before: Some(Seq(9)), limit: 50 },
        ),
        (json!({"chats": {}}), Command::Chats),
        (json!({"fetch_history": {"with": "bob"}}), Command::FetchHistory(place.clone())),
        (json!({"export": {"path": "."}}), Command::Export { place: None, rest: rest.clone() }),
        (
            json!({"download": {"with": "bob", "message": named, "path": "."}}),
            Command::Download { place: place.clone(), message, rest },
        ),
        (json!({"cancel": {"transfer": 2}}), Command::Cancel(2)),
    ]
}

#[test]
fn half_an_emoji_becomes_a_replacement_character() {
    let line = Line::parse(r#"{"send": {"to": "bob", "text": "Great \ud83d"}, "ref": "\udc00"}"#);
    let body = Body::new(BodyKind::TEXT, "Great \u{fffd}".into()).unwrap();
    assert_eq!(
        line.command,
        Ok(Command::Send { to: user("bob").into(), body, id: None, durability: Durability::Quorum })
    );
    assert_eq!(line.reference, Some(json!("\u{fffd}")));
}

#[test]
fn a_reference_survives_a_bad_command() {
    for text in ["", "[]", "{", r#""send""#] {
        let line = Line::parse(text);
        assert!(line.command.is_err() && line.reference.is_none(), "{text}");
    }
    for text in [
        r#"{"send": {"to": "bob", "text": "a "quote""}, "ref": [7]}"#,
        r#"{"ref": [7], "send": {"to": "bob", "text": "cut of"#,
        r#"[{"ref": [7]}]"#,
        r#"{"send": {"to": "bob", "text": "in the wrong place", "ref" : [7]}}"#,
    ] {
        let line = Line::parse(text);
        assert!(line.command.is_err() && line.reference == Some(json!([7])), "{text}");
    }
    let hex = "0102030405060708090a0b0c0d0e0f10";
    for value in [
        json!({}),
        json!({"sing": {}}),
        json!({"send": {"to": "bob", "text": ""}}),
        json!({"send": {"to": "b b", "text": "x"}}),
        json!({"send": {"to": "bob", "group": hex, "text": "x"}}),
        json!({"send": {"text": "x"}}),
        json!({"send": {"to": "bob", "text": "x", "encrypted": true}}),
        json!({"send": {"to": "bob"}}),
        json!({"send": {"to": "bob", "kind": 7, "bytes": "0"}}),
        json!({"send": {"to": "bob", "kind": 7, "bytes": "+1"}}),
        json!({"send": {"to": "bob", "kind": 7, "text": "x"}}),
        json!({"send": {"to": "bob", "text": "x", "id": "nope"}}),
        json!({"quit": {}, "conversations": {}}),
        json!({"quit": {"now": 1}}),
        json!({"history": {"with": "bob", "limit": 1, "before": 2, "after": 1}}),
        json!({"history": {"with": "bob", "limit": 0}}),
        json!({"device_rename": {"device": "phone", "name": ""}}),
        json!({"device_rename": {"device": "phone", "name": "a\u{1b}b"}}),
        json!({"device_revoke": {"device": "p hone"}}),
        json!({"devices": {}, "device_revoke": {"device": "phone"}}),
        json!({"read": {"conversation": "nope", "seq": 1}}),
        json!({"read": {"seq": 1}}),
        json!({"read": {"with": "bob", "group": hex, "seq": 1}}),
        json!({"read": {"conversation": hex, "seq": -1}}),
        json!({"flag": {"conversation": hex}}),
        json!({"flag": {"conversation": hex, "mute": false, "mute_until": 5}}),
        json!({"quiet_hours": {"zone": "UTC"}}),
        json!({"quiet_hours": {"spans": [{"day": "monday", "from": "22:00", "until": "07:00"}]}}),
        json!({"quiet_hours": {"spans": [{"day": "Mon", "from": "22:00", "until": "07:00"}],
            "offsets": [{"since": 0, "minutes": 0}]}}),
        json!({"mentions": {"text": "x"}}),
        json!({"group_create": {"name": ""}}),
        json!({"group_create": {"name": "Tea", "members": ["b b"]}}),
        json!({"group_create": {"name": "Tea", "policy": ["anarchy"]}}),
        json!({"group_rename": {"group": hex, "name": "two\nlines"}}),
        json!({"group_role": {"group": hex, "user": "bob", "role": "king"}}),
        json!({"roster": {"group": "1"}}),
        json!({"settings": {"last_seen": "friends"}}),
        json!({"typing": {"conversation": hex}}),
        json!({"send": {"to": "bob", "kind": 7, "bytes": "00", "reply_to": {"outbox_number": 1}}}),
        json!({"send": {"to": "bob", "text": "x", "reply_to": {"from": "bob"}}}),
        json!({"edit": {"with": "bob", "message": {"outbox_number": 1}}}),
        json!({"send": {"to": "bob", "text": "x", "poll": {"question": "?", "options": ["a", "b"]}}}),
        json!({"send": {"to": "bob", "text": "x", "forwarded": true, "reply_to": {"outbox_number": 1}}}),
        json!({"delete": {"with": "bob", "message": {"outbox_number": 1}, "text": "x"}}),
        json!({"timer": {"with": "bob"}}),
        json!({"timer": {"with": "bob", "seconds": 5}}),
        json!({"timeline": {"with": "bob", "limit": 257}}),
        json!({"timeline": {"with": "bob", "before": "a", "around": "b"}}),
    ] {
        let mut with = value.clone();
        with["ref"] = json!([7]);
        let line = Line::parse(&with.to_string());
        assert!(line.command.is_err(), "{value}");
        assert_eq!(line.reference, Some(json!([7])), "{value}");
    }
}

#[test]
fn refusal_never_repeats_a_value() {
    for value in [
        json!({"read": {"with": "bob", "seq": "secret \", expected"}}),
        json!({"send": {"to": "secret secret", "text": "x"}}),
        json!({"group_policy": {"group": "secret", "policy": "secret"}}),
        json!({"group_role": {"group": "0102030405060708090a0b0c0d0e0f10", "user": "bob", "role": "secret"}}),
        json!({"flag": "secret"}),
        json!({"react": {"with": "bob", "message": {"outbox_number": 1}, "emoji": "secret"}}),
        json!({"recover": {"key": "secret"}}),
    ] {
        let refusal = Line::parse(&value.to_string()).command.unwrap_err().to_string();
        assert!(!refusal.contains("secret"), "{refusal}");
    }
}

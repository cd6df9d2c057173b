//! Every kind of request, sent by a user without contacts and groups.

use std::mem::discriminant;

use iris_types::hook::ChangeHook;
use iris_types::keys::{KeyRequest, PutKeyEvent, ReadKeyLog};
use iris_types::limits::KEY_EVENT_PART_BYTES;
use iris_types::request::Cost;
use iris_types::request::{
    Answer, BlockUser, CursorCheck, HistoryFrom, ListConversations, MarkRead, ReadHistory, ReadReceipts,
    ReadRoster, RenameDevice, Request, RevokeDevice, SendMessage, SetFlags,
};
use iris_types::{
    ChangeGroup, ConversationId, DeviceLabel, ErrorCode, Flags, MessageId, Offset, Policy, PresenceState,
    PresenceTarget, Seq, SettingsChange, Target,
};
use iris_worker::WorkerLimits;

use crate::world::*;

/// Describes the part of an answer that might reveal something about others.
fn shown(answer: Answer) -> String {
    match answer {
        Answer::Attached(_) => "attached".to_owned(),
        Answer::Sent(sent) => format!("sent {}", sent.seq),
        Answer::Accepted(_) => "accepted".to_owned(),
        Answer::Queued(_) => "queued".to_owned(),
        Answer::InboxPage(page) => format!("inbox {}", page.entries.len()),
        Answer::HistoryPage(page) => format!("history {}", page.entries.len()),
        Answer::Conversations(page) => format!("conversations {}", page.items.len()),
        Answer::Devices(devices) => format!("devices {}", devices.len()),
        Answer::Done => "done".to_owned(),
        Answer::Group(_) => "group".to_owned(),
        Answer::Roster(page) => format!("roster {}", page.items.len()),
        Answer::Receipts(page) => format!("receipts {}", page.members),
        Answer::QuietHours(..) => "quiet hours".to_owned(),
        Answer::Settings(_) => "settings".to_owned(),
        Answer::Presence(all) => {
            let seen = all.iter().filter(|one| one.state != PresenceState::Hidden).count();
            format!("presence {seen}")
        }
        Answer::Keys(keys) => format!("{:?}", keys.kind()),
        Answer::FileTicket(_) => "File".to_owned(),
        Answer::Pins(pins) => format!("pins {}", pins.items.len()),
        Answer::Hooks(_) => "Hooks".to_owned(),
        Answer::Refused { refusal, .. } => refusal.code.to_string(),
    }
}

/// Returns the expected answer to a request of `mallory` in the test below.
const fn expected(request: &Request) -> &'static str {
    match request {
        // The conversation of mallory and `a` begins at 1: the id is not known there.
        Request::SendMessage(SendMessage { to: Target::User(_), previous: None, .. }) => "sent 1",
        Request::SendMessage(SendMessage { to: Target::User(_), .. }) => "out_of_order",
        Request::ReadInbox { after, .. } if after.0 > 2 => "cursor_ahead",
        Request::ReadInbox { .. } => "inbox 2",
        Request::Acknowledge { .. } => "cursor_ahead",
        Request::ReadHistory(ReadHistory { with: Target::User(_), .. }) => "history 1",
        Request::ListConversations(_) => "conversations 2",
        Request::ListBlocked(_) => "conversations 0",
        Request::ListDevices => "devices 1",
        // Only own devices can be named, and `a` is the name of another user's device.
        Request::RenameDevice(_) | Request::RevokeDevice(_) => "unknown_device",
        Request::CreateGroup(_) => "sent 1",
        Request::SendMessage(_)
        | Request::ReadHistory(_)
        | Request::ChangeGroup(_)
        | Request::ReadGroup { .. }
        | Request::ReadRoster(_)
        | Request::ListAskers(_)
        | Request::ReadPins(_)
        | Request::ReadReceipts(ReadReceipts { target: Target::Group(_), .. }) => "not_member",
        Request::ReadReceipts(_) => "unknown_conversation",
        Request::MarkRead(_) | Request::SetFlags(_) => "unknown_conversation",
        Request::BlockUser(_) | Request::ChangeSettings(_) | Request::Watch(_) => "done",
        Request::ReadQuietHours | Request::ChangeQuietHours(_) => "quiet hours",
        Request::ReadSettings => "settings",
        Request::ReadPresence(_) => "presence 0",
        Request::Keys(KeyRequest::AppendDeviceList(_)) => "device_list_changed",
        Request::Keys(KeyRequest::PutSharedValue(_)) => "done",
        Request::Keys(KeyRequest::ReadDeviceList(_)) => "DeviceList",
        Request::Keys(KeyRequest::PutPrekeys(_)) => "PrekeyCount",
        Request::Keys(KeyRequest::ClaimPrekeys(_)) => "Prekeys",
        Request::Keys(KeyRequest::PutKeyBackup(_) | KeyRequest::ReadKeyBackup(_)) => "KeyBackup",
        Request::Keys(KeyRequest::ReadSharedValues { .. }) => "SharedValues",
        Request::Keys(KeyRequest::PutKeyEvent(PutKeyEvent { target: Target::User(_), .. })) => "keys_changed",
        Request::Keys(KeyRequest::ReadKeyLog(ReadKeyLog { target: Target::User(_), .. })) => "KeyLog",
        Request::Keys(KeyRequest::PutKeyEventPart(put)) if put.bytes.len() < KEY_EVENT_PART_BYTES => {
            "bad_frame"
        }
        Request::Keys(_)
        | Request::CreateFile(_)
        | Request::OpenFile(_)
        | Request::ChangeHook(_)
        | Request::ListHooks { .. } => "not_member",
        // Never answered.
        Request::Typing { .. } => "",
    }
}

/// Returns requests of all kinds. `known` is a message between others, and `said` the id of one in the group.
fn requests(
    world: &mut World,
    known: SendMessage,
    (group, said): (ConversationId, MessageId),
) -> Vec<Request> {
    let history =
        |with: Target| Request::ReadHistory(ReadHistory { with, from: HistoryFrom::Latest, limit: 9 });
    let (a, in_group) = (|| Target::User(user("a")), Target::Group(group));
    let mut requests = vec![
        Request::SendMessage(SendMessage { body: body("not the same text"), ..known.clone() }),
        Request::SendMessage(SendMessage {
            previous: Some(known.id),
            ..message(world.id(), "a", "after that")
        }),
        Request::SendMessage(SendMessage { to: in_group.clone(), ..message(world.id(), "a", "hello") }),
        Request::SendMessage(SendMessage { to: in_group.clone(), ..message(said, "a", "hello") }),
        Request::CreateGroup(creation(known.id, Policy::default(), &[])),
        Request::ReadInbox { after: Offset(0), check: CursorCheck::PreviousPage },
        Request::ReadInbox { after: Offset(3), check: CursorCheck::PreviousPage },
        Request::Acknowledge { up_to: Offset(3) },
        history(Target::User(user("b"))),
        history(in_group.clone()),
        // The id of the direct conversation is not the id of a group.
        history(Target::Group(ConversationId::direct(&user("a"), &user("b")))),
        Request::ListConversations(ListConversations { after: None, limit: 9 }),
        Request::ListBlocked(ListConversations { after: None, limit: 9 }),
        Request::ListDevices,
        Request::RenameDevice(RenameDevice { device: device("a"), label: DeviceLabel::new("x").unwrap() }),
        Request::RevokeDevice(RevokeDevice { device: device("a") }),
        Request::ReadGroup { group },
        Request::ReadRoster(ReadRoster { group, after: None, limit: 9 }),
        Request::ReadPins(in_group.clone()),
        Request::ListAskers(ReadRoster { group, after: None, limit: 9 }),
        Request::ReadSettings,
        Request::ReadQuietHours,
        Request::ChangeQuietHours(Box::default()),
        Request::ChangeSettings(SettingsChange { typing: Some(false), ..SettingsChange::default() }),
        Request::BlockUser(BlockUser { user: user("a"), on: true }),
    ];
    for change in [
        "invite mallory",
        "add mallory",
        "remove a",
        "accept",
        "leave",
        "rename x",
        "describe x",
        "role mallory owner",
        "policy 63",
    ] {
        let change = change_of(change);
        requests.push(Request::ChangeGroup(ChangeGroup { id: world.id(), group, change }));
    }
    for target in [a(), in_group] {
        let seq = Seq(1);
        let mask = Flags::PINNED;
        requests.extend([
            Request::MarkRead(MarkRead { target: target.clone(), up_to: seq }),
            Request::ReadReceipts(ReadReceipts { target: target.clone(), seq, after: None, limit: 9 }),
            Request::SetFlags(SetFlags { target: target.clone(), mask, values: mask }),
            Request::Typing { target, on: true },
        ]);
    }
    for group in [None, Some(group)] {
        let watched = || vec![PresenceTarget { user: user("a"), group }];
        requests.extend([Request::Watch(watched()), Request::ReadPresence(watched())]);
    }
    let samples = || Request::samples().into_iter().filter(|sample| sample.properties().cost == Cost::Keys);
    requests.extend(samples());
    requests.extend(samples().filter_map(|sample| about_group(sample, group)));
    for request in &mut requests {
        // The id of the sample is too old.
        if let Request::ChangeHook(change) = request {
            change.id = world.id();
        }
    }
    requests
}

/// Returns a request about a key log or webhooks with `group` as its target. `None` for other requests.
fn about_group(request: Request, group: ConversationId) -> Option<Request> {
    let mut request = match request {
        Request::ChangeHook(change) => return Some(Request::ChangeHook(ChangeHook { group, ..change })),
        Request::ListHooks { .. } => return Some(Request::ListHooks { group }),
        Request::Keys(keys) => keys,
        _ => return None,
    };
    let target = match &mut request {
        KeyRequest::PutKeyEvent(put) => &mut put.target,
        KeyRequest::PutKeyEventPart(put) => {
            put.bytes = vec![0; KEY_EVENT_PART_BYTES].into();
            &mut put.target
        }
        KeyRequest::ReadKeyLog(read) => &mut read.target,
        KeyRequest::ReadKeyEvent(read) => &mut read.target,
        _ => return None,
    };
    *target = Target::Group(group);
    Some(request.into())
}

#[test]
fn requests_of_a_stranger_show_and_change_nothing_of_others() {
    for workers in [1, 2] {
        let mut world = World::new(workers, WorkerLimits::default());
        let known = message(world.id(), "b", "1");
        world.send_as("a", known.clone()).unwrap();
        world.send("b", "a", "2");
        let group = world.group("a", Policy::ADMINS_ADD, &["b"]);
        let said = world.next_id();
        world.say("a", group, "3").unwrap();
        world.attach("mallory");
        world.attach("a");
        let login = world.login("a", "a");
        world.attach_as(session("a/a"), login);
        world.pass(2_000);
        let look = |world: &mut World| {
            let histories = [user("b").into(), Target::Group(group)];
            let histories = histories.map(|with| world.history_of("a", with, 9));
            (histories, world.inbox("a", 0), world.inbox("b", 0), world.conversations("a", 9))
        };
        let before = look(&mut world);
        let requests = requests(&mut world, known, (group, said));
        for sample in Request::samples() {
            assert!(requests.iter().any(|one| discriminant(one) == discriminant(&sample)), "no {sample:?}");
        }
        for request in requests {
            let (wanted, kind) = (expected(&request), format!("{request:?}"));
            let id = world.begin_any("mallory", request);
            world.run();
            world.pass(2_000);
            assert_eq!(world.answer(id).map(shown).unwrap_or_default(), wanted, "{kind}");
        }
        assert_eq!((world.presences.len(), world.typings.len()), (2, 0), "told twice that it is hidden");
        assert!(
            world
                .presences
                .iter()
                .all(|(to, one)| { *to == session("mallory") && one.state == PresenceState::Hidden })
        );
        let mut after = look(&mut world);
        after.2.1.retain(|(_, text)| text != "not the same text");
        assert_eq!(after, before);
        assert_eq!(world.stops, []);
    }
}

#[test]
fn unknown_group_and_foreign_group_get_the_same_answer() {
    let mut world = World::new(1, small());
    let group = world.group("a", Policy::default(), &["b"]);
    world.settle();
    let direct = ConversationId::direct(&user("a"), &user("b"));
    world.send("a", "b", "x");
    for target in [group, ConversationId([9; 16]), direct] {
        for _ in 0..2 {
            assert_eq!(world.say("mallory", target, "x"), Err(ErrorCode::NotMember));
            let read = Request::ReadGroup { group: target };
            assert_eq!(refused(world.ask("mallory", read)), Some(ErrorCode::NotMember));
            world.restart();
        }
    }
    // The members of a direct conversation cannot use its id as that of a group either.
    assert_eq!(world.say("a", direct, "x"), Err(ErrorCode::NotMember));
    assert_eq!(world.history("a", "b", 9), [(1, "x".to_owned())]);
}

//! Conversations for the tests, and what devices have read in them.

use std::num::NonZeroU64;

use bytes::Bytes;
use iris_client_core::{
    ClientEvent, EncryptionEvent, EncryptionQuery, HistoryQuery, NewGroup, NewMessage, Query, WaitReason,
};
use iris_protocol::Versions;
use iris_types::keys::KeyEventKind;
use iris_types::request::{HistoryFrom, SendMessage};
use iris_types::{
    Body, BodyKind, ConversationId, Durability, GroupChange, GroupDescription, GroupTitle, MessageId, Policy,
    Target,
};

use super::account::add;
use crate::world::{World, text, user};

pub(crate) const CREATED: KeyEventKind = KeyEventKind::CREATED;
pub(crate) const REKEYED: KeyEventKind = KeyEventKind::REKEYED;
pub(crate) const REQUESTED: KeyEventKind = KeyEventKind::KEYS_REQUESTED;
pub(crate) const SHARED: KeyEventKind = KeyEventKind::KEYS_SHARED;

/// Returns a world in which each user has a phone with keys. Its index is that of the name.
pub(crate) fn world_of(names: &[&str]) -> World {
    let mut world = World::new(Versions::ALL);
    names.iter().for_each(|name| _ = add(&mut world, name, "phone"));
    world.calm();
    world
}

/// Adds a device of the user of `by`, which approves it.
pub(crate) fn approved(world: &mut World, by: usize, name: &str) -> usize {
    let user = world.devices[by].user.to_string();
    let new = add(world, &user, name);
    world.approve(by, new);
    world.drain();
    new
}

/// Lets the user of the device `lost` begin anew on another one, and returns that.
pub(crate) fn start_over(world: &mut World, lost: usize) -> usize {
    world.turn_off(lost);
    world.pass_ms(1_000);
    let name = world.devices[lost].user.to_string();
    let new = add(world, &name, &format!("new{}", world.devices.len()));
    world.code(new);
    world.carry_out(new, EncryptionQuery::ResetIdentity);
    world.calm();
    new
}

pub(crate) fn to(name: &str) -> Target {
    user(name).into()
}

pub(crate) fn direct() -> ConversationId {
    ConversationId::direct(&user("alice"), &user("bob"))
}

/// Sends a text, and runs until nothing more happens without a later time.
pub(crate) fn say(world: &mut World, at: usize, to: &Target, words: &str) {
    world.send(at, NewMessage::new(to.clone(), text(words)));
    world.drain();
}

pub(crate) fn create_group(
    world: &mut World,
    at: usize,
    policy: Policy,
    members: &[&str],
) -> (ConversationId, Target) {
    let (title, description) = (GroupTitle::new("Tea").unwrap(), GroupDescription::new("").unwrap());
    let members = members.iter().map(|name| user(name)).collect();
    let created = world.ask(at, Query::CreateGroup(NewGroup { title, description, policy, members }));
    let ClientEvent::GroupCreated { group, .. } = created else { panic!("{created:?}") };
    world.drain();
    (group, Target::Group(group))
}

#[track_caller]
pub(crate) fn change(world: &mut World, at: usize, group: ConversationId, change: GroupChange) {
    let answer = world.ask(at, Query::ChangeGroup { group, change });
    assert!(matches!(answer, ClientEvent::GroupChanged { .. }), "{answer:?}");
    world.drain();
}

/// Returns a body as its text if it was decrypted, and otherwise with its kind in brackets. `None` for a change.
fn line(body: &Body) -> Option<String> {
    let words = body.as_text().unwrap_or_default();
    Some(match body.kind() {
        BodyKind::CHANGE => return None,
        BodyKind::DECRYPTED_TEXT => words.to_owned(),
        BodyKind::DOUBTFUL_TEXT => format!("(doubtful) {words}"),
        BodyKind::TEXT => format!("(plain) {words}"),
        BodyKind::ENCRYPTED | BodyKind::NO_KEY => "(waiting)".to_owned(),
        BodyKind::REJECTED => "(rejected)".to_owned(),
        BodyKind(kind) => format!("(kind {kind}) {:?}", body.bytes()),
    })
}

/// Returns the messages of a conversation in a device's database.
pub(crate) fn read(world: &World, at: usize, conversation: ConversationId) -> Vec<String> {
    let messages = world.devices[at].database.messages().iter();
    messages.filter(|((of, _), _)| *of == conversation).filter_map(|(_, body)| line(body)).collect()
}

pub(crate) fn history(world: &mut World, at: usize, with: &Target) -> Vec<String> {
    let (seen, limit) = (world.devices[at].events.len(), NonZeroU64::new(1_000).unwrap());
    world.ask(at, Query::History(HistoryQuery { with: with.clone(), from: HistoryFrom::Latest, limit }));
    let pages = world.devices[at].events[seen..].iter().filter_map(|event| match event {
        ClientEvent::HistoryPage { entries, .. } => Some(entries),
        _ => None,
    });
    pages.flatten().filter_map(|entry| line(&entry.body)).collect()
}

pub(crate) fn waits(world: &World, at: usize) -> Vec<WaitReason> {
    let reason = |event: &EncryptionEvent| match event {
        EncryptionEvent::SendWaits { reason, .. } => Some(reason.clone()),
        _ => None,
    };
    world.devices[at].encryption_events().filter_map(reason).collect()
}

/// Lets the server commit a message that no device has sent to it.
pub(crate) fn inject(
    world: &mut World,
    from: &str,
    to: &Target,
    id: Option<MessageId>,
    kind: BodyKind,
    bytes: &[u8],
) {
    let id = id.unwrap_or(MessageId::from_parts(world.server.now, [bytes.len() as u8 ^ kind.0; 10]));
    let body = Body::new(kind, Bytes::copy_from_slice(bytes)).unwrap();
    let send = SendMessage { id, to: to.clone(), previous: None, body, durability: Durability::Quorum };
    let (_, pushes) = world.server.commit(&user(from), None, &send);
    world.push(&pushes);
    world.drain();
}

/// Checks that no device has raised an alarm or has work left, and that the server has got no plain text.
#[track_caller]
pub(crate) fn assert_quiet(world: &World) {
    for device in &world.devices {
        assert_eq!(device.alarms(), [], "{}/{}", device.user, device.name);
        assert!(device.core.is_idle() || !device.core.is_ready(), "{}/{} has work", device.user, device.name);
    }
    assert!(world.server.sends.iter().all(|send| send.body.kind() == BodyKind::ENCRYPTED));
}

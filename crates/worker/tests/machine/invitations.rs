//! The keys that come with a device list: the user key, the key of an invitation link, and first keys that the server holds.

use bytes::Bytes;
use iris_server_limits::{
    DEVICE_LIST_PAGE_MAX, INVITATION_KEY_OFFERED_MS, INVITATION_LINK_MS, KEY_EVENTS_BURST,
};
use iris_types::keys::{HELD_SECRET_VALUE, KeyAnswer, KeyRequest, ReadDeviceList, USER_KEY_VALUE};
use iris_types::limits::USER_KEY_BYTES_MAX;
use iris_types::request::{Answer, Request};
use iris_types::{ErrorCode, Format, Timestamp};
use iris_vnode::account::{
    AccountAnswer, AccountCall, AccountRefusal, Credential, NewSession, PasswordHash, SecretHash,
};
use iris_vnode::revocation::{Revocation, Revoked};
use iris_worker::{AdminCommand, AdminId, Input, WorkerLimits};

use crate::user_keys::{append, ask, bytes, page, read_shared, share};
use crate::world::*;

const LINK: SecretHash = SecretHash([1; 32]);
const OTHER_LINK: SecretHash = SecretHash([2; 32]);

/// Returns limits with which the server holds first keys. The invitation is the secret itself, so that tests can compare.
fn holding() -> WorkerLimits {
    WorkerLimits { first_keys: Some(|secret| secret.to_vec()), ..WorkerLimits::default() }
}

fn first_key_request(name: &str) -> Request {
    KeyRequest::ReadDeviceList(ReadDeviceList { user: user(name), after: None, wants_first_key: true }).into()
}

fn first_key(world: &mut World, name: &str) -> Option<Bytes> {
    let answer = world.ask("bob", first_key_request(name));
    let Answer::Keys(KeyAnswer::DeviceList(page)) = answer else { panic!("{answer:?}") };
    page.invitation
}

fn shared_values(world: &mut World) -> Vec<Bytes> {
    let Answer::Keys(KeyAnswer::SharedValues(page)) = world.ask("anna", read_shared()) else { panic!() };
    page.values.into_iter().map(|value| value.bytes).collect()
}

fn call(world: &mut World, call: AccountCall) -> Result<(), AccountRefusal> {
    let command = AdminCommand::Account { user: user("anna"), call: Box::new(call) };
    world.tell_user("anna", Input::Admin { id: AdminId(1), command });
    match world.admin.pop().expect("an answer").of_account_call() {
        AccountAnswer::Refused(refusal) => Err(refusal),
        _ => Ok(()),
    }
}

fn invite(world: &mut World, link: SecretHash, key: &str) {
    call(world, AccountCall::Invite { name: None, link }).unwrap();
    call(world, AccountCall::SetInvitationKey { link, invitation: bytes(key) }).unwrap();
}

fn use_link(world: &mut World, link: SecretHash) -> Result<(), AccountRefusal> {
    let credential =
        Credential::Password(PasswordHash { memory_kib: 8, passes: 1, salt: [1; 16], hash: [3; 32] });
    let session = NewSession { device: device("d"), secret: SecretHash([9; 32]), token: [4; 16] };
    call(world, AccountCall::UseLink { link, credential, session })
}

fn invitation(world: &mut World) -> Option<Bytes> {
    page(world, "anna").invitation
}

#[test]
fn user_key_comes_with_the_page_that_ends_the_list() {
    let mut world = World::new(2, WorkerLimits::default());
    world.attach("anna");
    ask(&mut world, "anna", share(USER_KEY_VALUE, "key"));
    assert_eq!(page(&mut world, "anna").user_key, None, "there is no list");
    for after in 0..DEVICE_LIST_PAGE_MAX as u32 {
        ask(&mut world, "anna", append(after, "entry"));
    }
    world.restart_without_cache();
    assert_eq!(page(&mut world, "anna").user_key, Some(bytes("key")));
    ask(&mut world, "anna", share(USER_KEY_VALUE, &"x".repeat(USER_KEY_BYTES_MAX + 1)));
    assert_eq!(page(&mut world, "anna").user_key, None, "the page has to fit a frame");
    ask(&mut world, "anna", share(USER_KEY_VALUE, "key"));
    ask(&mut world, "anna", append(DEVICE_LIST_PAGE_MAX as u32, "entry"));
    assert_eq!(page(&mut world, "anna").user_key, None, "another page follows");
}

#[test]
fn key_of_a_link_is_given_out_until_the_user_has_a_list() {
    let mut world = World::new(2, holding());
    invite(&mut world, LINK, "first");
    world.restart_without_cache();
    assert_eq!(first_key(&mut world, "anna"), Some(bytes("first")), "the server needs no key of its own");
    use_link(&mut world, LINK).unwrap();
    world.attach("anna");
    assert_eq!(invitation(&mut world), Some(bytes("first")));
    ask(&mut world, "anna", append(0, "entry"));
    assert_eq!(invitation(&mut world), None);
}

#[test]
fn key_of_a_link_goes_with_its_link() {
    let withdrawals: [fn(&mut World); 3] = [
        |world| call(world, AccountCall::Recover { link: OTHER_LINK, maker: None }).unwrap(),
        |world| {
            call(world, AccountCall::Suspend).unwrap();
            call(world, AccountCall::Resume).unwrap();
        },
        // A restore repeats the replacement of the link in this way.
        |world| {
            let revocation =
                Revocation { user: user("anna"), at: Timestamp(u64::MAX / 2), revoked: Revoked::Link };
            world.revoke(AdminCommand::Repeat(revocation));
        },
    ];
    for withdraw in withdrawals {
        let mut world = World::new(1, WorkerLimits::default());
        invite(&mut world, LINK, "first");
        withdraw(&mut world);
        assert_eq!(invitation(&mut world), None);
        let late = AccountCall::SetInvitationKey { link: LINK, invitation: bytes("first") };
        assert_eq!(call(&mut world, late), Err(AccountRefusal::InvalidLink));
        let extension = AccountCall::ExtendLink { link: LINK, maker: None };
        assert_eq!(call(&mut world, extension), Err(AccountRefusal::InvalidLink));
    }
}

#[test]
fn expired_link_is_sent_again_with_the_same_key() {
    let mut world = World::new(1, WorkerLimits::default());
    invite(&mut world, LINK, "first");
    world.pass(INVITATION_LINK_MS);
    assert_eq!(use_link(&mut world, LINK), Err(AccountRefusal::InvalidLink));
    assert_eq!(invitation(&mut world), Some(bytes("first")));
    world.pass(INVITATION_KEY_OFFERED_MS - INVITATION_LINK_MS);
    assert_eq!(invitation(&mut world), None);
    call(&mut world, AccountCall::ExtendLink { link: LINK, maker: None }).unwrap();
    assert_eq!(invitation(&mut world), Some(bytes("first")));
    use_link(&mut world, LINK).unwrap();
    let again = AccountCall::ExtendLink { link: LINK, maker: None };
    assert_eq!(call(&mut world, again), Err(AccountRefusal::Exists));
}

#[test]
fn held_secret_is_committed_before_its_key_leaves_and_is_read_only_behind_a_list() {
    let mut world = World::new(2, holding());
    assert_eq!(invitation(&mut world), None, "nobody has asked for one");
    world.hold = vec!["append"];
    let requests = [(); 2].map(|()| world.begin_any("bob", first_key_request("anna")));
    assert_eq!(requests.map(|id| world.answer(id)), [None, None]);
    world.release();
    assert_eq!(world.answer(requests[0]), world.answer(requests[1]));
    let key = invitation(&mut world).expect("a first key");
    assert_ne!(first_key(&mut world, "carol"), Some(key.clone()));
    for step in [World::restart, World::settle, World::restart_without_cache, World::export_and_import] {
        step(&mut world);
        assert_eq!(first_key(&mut world, "anna"), Some(key.clone()));
    }
    world.attach("anna");
    assert_eq!((first_key(&mut world, "anna"), shared_values(&mut world)), (None, Vec::new()));
    ask(&mut world, "anna", append(0, "entry"));
    assert_eq!(shared_values(&mut world), [key]);
    ask(&mut world, "anna", share(HELD_SECRET_VALUE, ""));
    assert_eq!((first_key(&mut world, "anna"), shared_values(&mut world)), (None, Vec::new()));
}

#[test]
fn no_secret_is_made_for_a_user_who_has_logged_in_is_suspended_or_is_refused() {
    let mut world = World::new(1, holding());
    world.attach("carol");
    call(&mut world, AccountCall::Suspend).unwrap();
    assert_eq!([first_key(&mut world, "carol"), first_key(&mut world, "anna")], [None, None]);
    for limits in [WorkerLimits::default(), WorkerLimits { refuses_unknown_users: true, ..holding() }] {
        assert_eq!(first_key(&mut World::new(1, limits), "anna"), None);
    }
}

#[test]
fn writer_gets_no_more_new_first_keys_than_key_events() {
    let mut world = World::new(1, holding());
    for number in 0..KEY_EVENTS_BURST {
        world.begin_any("bob", first_key_request(&format!("nobody{number}")));
    }
    assert_eq!(refused(world.ask("bob", first_key_request("anna"))), Some(ErrorCode::RateLimited));
    assert!(first_key(&mut world, "nobody0").is_some(), "a key that exists is free");
    assert_eq!(refused(world.ask("carol", first_key_request("anna"))), None);
}

#[test]
fn nothing_is_stored_before_the_upgrade_is_finished() {
    let mut world = World::new(2, holding());
    world.workers = world.workers.drain(..).map(|worker| worker.with_format(Format::FIRST)).collect();
    call(&mut world, AccountCall::Invite { name: None, link: LINK }).unwrap();
    let set_key = AccountCall::SetInvitationKey { link: LINK, invitation: bytes("first") };
    assert_eq!(
        call(&mut world, set_key.clone()),
        Err(AccountRefusal::Other(ErrorCode::UnknownOpcode.into()))
    );
    assert_eq!(first_key(&mut world, "carol"), None);
    world.tell_all(|| Input::Format(Format::INVITATION_KEYS));
    call(&mut world, set_key).unwrap();
    assert!(invitation(&mut world).is_some() && first_key(&mut world, "carol").is_some());
}

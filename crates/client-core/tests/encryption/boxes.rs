//! Boxes: a message is readable without its author, by the user key or by an invitation key.

use iris_client_core::{
    ClientEvent, EncryptionConfig, EncryptionEvent, EncryptionQuery, MemoryDatabase, NewMessage,
};
use iris_e2ee::InvitationSecret;
use iris_types::limits::{INVITATION_KEY_USED_MS, USER_KEY_REREAD_MS};
use iris_types::{GroupChange, MessageId, Policy};

use super::account::{add, create_recovery_key, stored};
use super::chat::{approved, change, create_group, history, say, to, waits, world_of};
use super::contacts::contact;
use crate::world::{Death, World, message, user};

const ALICE: usize = 0;
const BOB: usize = 1;

/// Returns the users without keys and those with first keys, for each sent message that has any.
fn reaches(world: &World, at: usize) -> Vec<(Vec<String>, Vec<String>)> {
    let reach = |notice: &ClientEvent| match notice {
        ClientEvent::Reach { without_keys, first_keys, .. } => Some((
            without_keys.iter().map(ToString::to_string).collect(),
            first_keys.iter().map(|key| key.user.to_string()).collect(),
        )),
        _ => None,
    };
    world.devices[at].notices.iter().filter_map(reach).collect()
}

fn invite_bob(world: &mut World, byte: u8) -> InvitationSecret {
    let secret = InvitationSecret::from_bytes(&[byte; 32]);
    world.server.keys_of(&user("bob")).invitation = Some(secret.invitation(false).encode().into());
    secret
}

fn bob_follows_link(world: &mut World, secret: InvitationSecret) {
    add(world, "bob", "phone");
    world.devices[BOB].invitation = Some(secret);
    world.restart(BOB);
    world.calm();
}

fn changed_keys(world: &World) -> usize {
    let events = world.devices[ALICE].encryption_events();
    events.filter(|event| matches!(event, EncryptionEvent::IdentityChanged { .. })).count()
}

/// Lets alice write to bob and leave for good. Then bob's phone starts with an earlier copy of its database, and has to read that.
fn assert_restored_phone_reads(world: &mut World, copy: MemoryDatabase) {
    world.turn_off(BOB);
    say(world, ALICE, &to("bob"), "I am leaving");
    assert_eq!(reaches(world, ALICE), []);
    world.turn_off(ALICE);
    world.devices[BOB].database = copy;
    world.restart(BOB);
    world.calm();
    assert_eq!(history(world, BOB, &to("alice")), ["I am leaving"]);
}

#[test]
fn only_device_that_is_restored_from_before_its_first_secret_opens_its_boxes() {
    let mut world = world_of(&["alice"]);
    add(&mut world, "bob", "phone");
    world.run_until(|world| stored(world, BOB, "u/prekeys").is_some());
    assert!(stored(&world, BOB, "u/next backup").or(stored(&world, BOB, "u/backup")).is_none());
    let copy = world.devices[BOB].database.clone();
    world.calm();
    assert_restored_phone_reads(&mut world, copy);
}

#[test]
fn only_device_that_is_restored_from_before_its_newest_secret_opens_its_boxes() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, BOB, "laptop");
    let copy = world.devices[BOB].database.clone();
    world.turn_off(laptop);
    let device = world.devices[laptop].name.clone();
    world.carry_out(BOB, EncryptionQuery::RemoveDevice { device, is_lost: true });
    world.calm();
    assert_restored_phone_reads(&mut world, copy);
}

#[test]
fn new_device_with_only_the_recovery_key_reads_what_was_written_during_an_absence() {
    let mut world = world_of(&["alice", "bob"]);
    let key = create_recovery_key(&mut world, BOB, None);
    world.turn_off(BOB);
    world.pass_ms(50 * 24 * 3_600_000);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "I am leaving");
    assert_eq!(reaches(&world, ALICE), []);
    world.turn_off(ALICE);
    let config = EncryptionConfig { recovery_key: Some(key), ..EncryptionConfig::default() };
    let new = world.add_encrypted("bob", "laptop", config);
    world.calm();
    assert_eq!(history(&mut world, new, &to("alice")), ["I am leaving"]);
    assert_eq!(world.devices[new].alarms(), []);
}

#[test]
fn member_without_a_key_backup_is_named() {
    let mut world = world_of(&["alice"]);
    world.add_encrypted(
        "bob",
        "phone",
        EncryptionConfig { key_backup: false, ..EncryptionConfig::default() },
    );
    world.calm();
    say(&mut world, ALICE, &to("bob"), "hello");
    assert_eq!(reaches(&world, ALICE), [(vec!["bob".to_owned()], vec![])]);
}

#[test]
fn invited_user_reads_the_welcome_of_an_author_who_is_gone() {
    let mut world = world_of(&["alice"]);
    let secret = invite_bob(&mut world, 1);
    say(&mut world, ALICE, &to("bob"), "welcome");
    assert_eq!(reaches(&world, ALICE), [(vec![], vec!["bob".to_owned()])]);
    world.turn_off(ALICE);
    bob_follows_link(&mut world, secret);
    assert_eq!(history(&mut world, BOB, &to("alice")), ["welcome"]);

    world.restart(ALICE);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "good morning");
    assert_eq!((reaches(&world, ALICE).len(), changed_keys(&world)), (1, 0));
}

#[test]
fn chosen_id_that_is_sent_again_after_a_restart_names_the_invited_user_again() {
    let mut world = world_of(&["alice"]);
    invite_bob(&mut world, 1);
    let id = Some(MessageId::from_parts(world.server.now, [7; 10]));
    for _ in 0..2 {
        world.restart(ALICE);
        world.devices[ALICE].notices.clear();
        world.send(ALICE, NewMessage { id, ..message("bob", "welcome") });
        world.calm();
        assert_eq!(reaches(&world, ALICE), [(vec![], vec!["bob".to_owned()])]);
    }
}

#[test]
fn device_that_is_killed_at_any_store_names_the_invited_user_with_each_result() {
    for death in [Death::BeforeStore, Death::AfterStore] {
        for store in 1.. {
            let mut world = world_of(&["alice"]);
            invite_bob(&mut world, 1);
            world.send(ALICE, message("bob", "welcome"));
            world.run_until(|world| stored(world, ALICE, "c/outbox/1").is_some());
            world.devices[ALICE].dies = Some(death(world.devices[ALICE].stores_seen() + store));
            world.calm();
            let results =
                world.devices[ALICE].events.iter().filter(|it| matches!(it, ClientEvent::Settled(_)));
            let expected = vec![(vec![], vec!["bob".to_owned()]); results.count()];
            assert!(!expected.is_empty());
            assert_eq!(reaches(&world, ALICE), expected, "{:?}", death(store));
            assert!(stored(&world, ALICE, "j/reach/0000000000000001").is_none());
            if world.devices[ALICE].deaths == 0 {
                break;
            }
        }
    }
}

#[test]
fn restored_device_does_not_name_a_user_whom_its_original_has_reached() {
    let mut world = world_of(&["alice"]);
    let secret = invite_bob(&mut world, 1);
    say(&mut world, ALICE, &to("bob"), "welcome");
    world.send(ALICE, message("bob", "good morning"));
    world.run_until(|world| stored(world, ALICE, "c/outbox/2").is_some());
    let copy = world.devices[ALICE].database.clone();
    world.turn_off(ALICE);
    bob_follows_link(&mut world, secret);
    say(&mut world, BOB, &to("alice"), "thanks");
    world.restart(ALICE);
    world.calm();
    assert_eq!(history(&mut world, BOB, &to("alice")), ["welcome", "thanks", "good morning"]);

    world.devices[ALICE].database = copy;
    world.restart(ALICE);
    world.devices[ALICE].notices.clear();
    world.calm();
    assert_eq!(world.devices[ALICE].ids_unsent(), []);
    assert_eq!(reaches(&world, ALICE), []);
}

#[test]
fn outrun_device_names_a_user_whom_its_own_bytes_have_not_reached() {
    let mut world = world_of(&["alice"]);
    let secret = invite_bob(&mut world, 1);
    say(&mut world, ALICE, &to("bob"), "welcome");
    world.send(ALICE, message("bob", "good morning"));
    world.run_until(|world| stored(world, ALICE, "c/outbox/2").is_some());
    let earlier = world.devices[ALICE].database.clone();
    world.calm();
    bob_follows_link(&mut world, secret);
    say(&mut world, BOB, &to("alice"), "thanks");
    world.calm();

    world.server.trimmed_to.insert(user("alice"), world.server.last(&user("alice")).0);
    world.devices[ALICE].database = earlier;
    world.restart(ALICE);
    world.devices[ALICE].notices.clear();
    world.calm();
    assert_eq!(world.devices[ALICE].ids_unsent(), []);
    assert_eq!(reaches(&world, ALICE), [(vec![], vec!["bob".to_owned()])]);
}

#[test]
fn copy_does_not_name_a_user_for_a_message_that_only_its_original_has_encrypted() {
    let mut world = world_of(&["alice"]);
    let secret = invite_bob(&mut world, 1);
    say(&mut world, ALICE, &to("bob"), "welcome");
    world.send(ALICE, message("bob", "good morning"));
    world.run_until(|world| !world.devices[ALICE].ids_unsent().is_empty());
    assert!(stored(&world, ALICE, "c/outbox/2").is_none());
    let copy = world.devices[ALICE].database.clone();
    world.turn_off(ALICE);
    bob_follows_link(&mut world, secret);
    world.restart(ALICE);
    world.calm();
    assert_eq!(history(&mut world, BOB, &to("alice")), ["welcome", "good morning"]);

    world.devices[ALICE].database = copy;
    // Without the acknowledgements of the original, the copy does not notice that it is one.
    world.server.forget_cursors();
    world.restart(ALICE);
    world.devices[ALICE].notices.clear();
    world.calm();
    assert_eq!(world.devices[ALICE].ids_unsent(), []);
    assert_eq!(reaches(&world, ALICE), []);
}

#[test]
fn replaced_invitation_is_noticed_gets_the_earlier_root_keys_and_causes_the_line() {
    let mut world = world_of(&["alice"]);
    invite_bob(&mut world, 1);
    say(&mut world, ALICE, &to("bob"), "one");
    let secret = invite_bob(&mut world, 2);
    world.run_for_ms(USER_KEY_REREAD_MS + 1);
    say(&mut world, ALICE, &to("bob"), "two");
    world.turn_off(ALICE);
    bob_follows_link(&mut world, secret);
    assert_eq!(history(&mut world, BOB, &to("alice")), ["one", "two"]);
    world.restart(ALICE);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "three");
    assert_eq!(changed_keys(&world), 1);
}

#[test]
fn writer_stops_using_an_invitation_key_after_thirty_days() {
    let mut world = world_of(&["alice"]);
    invite_bob(&mut world, 1);
    say(&mut world, ALICE, &to("bob"), "one");
    world.pass_ms(INVITATION_KEY_USED_MS);
    world.restart(ALICE);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "two");
    assert_eq!((world.devices[ALICE].seqs_sent().len(), waits(&world, ALICE).len()), (1, 1));
}

#[test]
fn newcomer_reads_open_history_with_nobody_online() {
    for (policy, expected) in [(Policy::OPEN_HISTORY, "before"), (Policy::default(), "after")] {
        let mut world = world_of(&["alice", "bob"]);
        let (group, with) = create_group(&mut world, ALICE, Policy::MEMBERS_ADD.with(policy), &[]);
        say(&mut world, ALICE, &with, "before");
        world.turn_off(BOB);
        change(&mut world, ALICE, group, GroupChange::Add(user("bob")));
        say(&mut world, ALICE, &with, "after");
        world.turn_off(ALICE);
        world.restart(BOB);
        world.calm();
        let read = history(&mut world, BOB, &with);
        assert_eq!(read.iter().find(|line| *line != "(waiting)").unwrap(), expected);
    }
}

#[test]
fn invitation_key_does_not_stand_in_for_a_compared_identity() {
    let mut world = world_of(&["alice", "bob"]);
    let safety_number = contact(&mut world, ALICE, "bob").safety_number;
    world.ask(ALICE, EncryptionQuery::SetCompared { user: user("bob"), safety_number, is_compared: true });
    world.calm();
    world.turn_off(BOB);
    world.server.keys_of(&user("bob")).entries.clear();
    invite_bob(&mut world, 7);

    let laptop = add(&mut world, "alice", "laptop");
    world.approve(ALICE, laptop);
    world.calm();
    say(&mut world, laptop, &to("bob"), "only for Bob");
    assert_eq!(reaches(&world, laptop), []);
    assert_eq!(waits(&world, laptop).len(), 1);
}

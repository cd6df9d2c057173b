use iris_e2ee::{
    Addressee, Admissions, BoxContent, Invitation, InvitationSecret, KeyBackup, KeyBackupError, ListChange,
    Prekey, PublishedKey, RootKey, UserKeyError, UserKeyPair,
};
use iris_types::keys::KeyEventKind;
use iris_types::limits::{BOX_EARLIER_ROOT_KEYS_MAX, KEY_EVENT_BYTES_MAX, MLS_GROUP_DEVICES_MAX};
use iris_types::{ConversationId, DeviceId};

use crate::damaged;
use crate::world::{CONVERSATION, NOW, World, index, user};

fn name_backup(world: &mut World, device: &str) -> KeyBackup {
    let backup = KeyBackup::generate(user(device), &mut world.random);
    world.change_list(device, backup.list_change());
    backup
}

fn newest_pair(backup: &KeyBackup) -> UserKeyPair {
    backup.user_key_pairs().next().unwrap()
}

fn publish(world: &World, backup: &KeyBackup, device: &str) -> Vec<u8> {
    backup.publish(&world.lists[&user(device)], &world.devices[device].key).unwrap()
}

fn verify(world: &World, name: &str, bytes: &[u8]) -> Result<PublishedKey, UserKeyError> {
    PublishedKey::verify(&world.lists[&user(name)], bytes)
}

fn removal(device: &str, is_lost: bool) -> ListChange {
    ListChange::Remove { device: DeviceId::new(device).unwrap(), is_lost }
}

fn re_key(world: &mut World, add: &[&str], addressees: &[Addressee<'_>]) -> Vec<u8> {
    let prepared = world.prepare("alice", add, &[]);
    let prepared = prepared.with_boxes(addressees, &Admissions::default(), &mut world.random).unwrap();
    world.publish("alice", prepared)
}

fn own_box<'a>(key_event: &'a [u8], pair: &UserKeyPair) -> &'a [u8] {
    &key_event[index(key_event).user_box(pair.public().tag()).unwrap()]
}

fn open(world: &World, key_event: &[u8], pair: &UserKeyPair) -> BoxContent {
    pair.open(CONVERSATION, world.last, own_box(key_event, pair)).unwrap()
}

fn root(world: &World) -> RootKey {
    world.devices["alice"].root.clone().unwrap()
}

#[test]
fn member_without_a_device_in_the_group_reads_by_the_box_and_devices_follow_as_before() {
    let mut world = World::with_group(&["alice", "bob"]);
    world.sign_in("carol");
    world.sign_in("dave");
    let backup = name_backup(&mut world, "carol");
    let published = verify(&world, "carol", &publish(&world, &backup, "carol")).unwrap();
    let published = PublishedKey::from_stored(&published.to_stored()).unwrap();
    let key = published.key_for(&world.lists[&user("carol")]).unwrap();
    let key_event = re_key(&mut world, &["dave"], &[Addressee { key, earlier: &[] }]);
    world.assert_members(&["alice", "bob", "dave"]);

    // The backup has got a new secret meanwhile.
    let later = backup.with_new_secret(&mut world.random).unwrap();
    let pair = later.user_key_pairs().find(|pair| index(&key_event).user_box(pair.public().tag()).is_some());
    assert_eq!(own_box(&key_event, pair.as_ref().unwrap()).len(), 1_168);
    let content = open(&world, &key_event, &pair.unwrap());
    let sent = world.send("bob", "for Carol, too");
    assert_eq!(content.root.decrypt(sent.incoming(&world.lists)).unwrap().content.bytes(), b"for Carol, too");
    assert!(content.earlier.is_empty() && !content.root.is_vouched());
}

#[test]
fn box_is_bound_to_its_place_and_its_user() {
    let mut world = World::with_group(&["alice"]);
    let secret = InvitationSecret::generate(&mut world.random);
    let [bob, carol] =
        ["bob", "carol"].map(|name| newest_pair(&KeyBackup::from_invitation(user(name), &secret)));
    let key_event = re_key(&mut world, &[], &[Addressee { key: bob.public(), earlier: &[] }]);
    let bytes = own_box(&key_event, &bob);
    assert!(bob.open(CONVERSATION, world.last, bytes).is_some());
    assert!(bob.open(ConversationId([8; 16]), world.last, bytes).is_none());
    assert!(bob.open(CONVERSATION, world.next(), bytes).is_none());
    assert!(carol.open(CONVERSATION, world.last, bytes).is_none());
    assert_ne!(bob.public().tag(), carol.public().tag());
    assert!(damaged(bytes).step_by(37).all(|bytes| bob.open(CONVERSATION, world.last, &bytes).is_none()));
}

#[test]
fn link_opens_the_boxes_for_its_invitation_with_the_earlier_root_keys() {
    let mut world = World::with_group(&["alice"]);
    let secret = InvitationSecret::generate(&mut world.random);
    let invitation = Invitation::decode(&secret.invitation(true).encode()).unwrap();
    assert!(invitation.is_held_by_server);
    let welcome = world.send("alice", "welcome");
    let earlier = vec![root(&world); BOX_EARLIER_ROOT_KEYS_MAX + 1];
    let key = invitation.user_key(user("bob"));
    let key_event = re_key(&mut world, &[], &[Addressee { key: &key, earlier: &earlier }]);

    let typed = InvitationSecret::parse(&secret.reveal()).unwrap();
    let backup =
        KeyBackup::from_invitation(user("bob"), &InvitationSecret::from_stored(&typed.to_stored()).unwrap());
    let content = open(&world, &key_event, &newest_pair(&backup));
    assert_eq!(content.earlier.len(), BOX_EARLIER_ROOT_KEYS_MAX);
    assert_eq!(
        content.earlier[0].decrypt(welcome.incoming(&world.lists)).unwrap().content.bytes(),
        b"welcome"
    );

    world.sign_in("bob");
    world.change_list("bob", invitation.list_change());
    name_backup(&mut world, "bob");
    assert_eq!(world.lists[&user("bob")].first_key_backup(), Some(secret.invitation(false).id()));
}

#[test]
fn bytes_that_cannot_be_an_invitation_are_refused() {
    let bytes = InvitationSecret::from_bytes(&[1; 32]).invitation(false).encode();
    assert_eq!(bytes.len(), 1_218);
    let small_order = [&bytes[..1_186], &[0; 32]].concat();
    for wrong in
        [&bytes[..1_217], &[&bytes[..], &[0]].concat(), &[&[1, 2], &bytes[2..]].concat(), &small_order]
    {
        assert!(Invitation::decode(wrong).is_err());
    }
    assert!(InvitationSecret::parse(&"0".repeat(51)).is_none());
}

#[test]
fn server_cannot_swap_a_user_key() {
    let mut world = World::new(&["alice", "mallory"]);
    let backup = name_backup(&mut world, "alice");
    let bytes = publish(&world, &backup, "alice");
    assert!(damaged(&bytes).step_by(7).all(|bytes| verify(&world, "alice", &bytes).is_err()));
    let unlisted = backup.publish(&world.lists[&user("alice")], &world.devices["mallory"].key).unwrap();
    assert_eq!(verify(&world, "alice", &unlisted).unwrap_err(), UserKeyError::NotSigned);
    // Another list can name the same id.
    world.change_list("mallory", backup.list_change());
    assert_eq!(verify(&world, "mallory", &bytes).unwrap_err(), UserKeyError::NotCurrent);
}

#[test]
fn user_key_ends_with_a_loss_or_a_new_secret_and_outlives_a_sign_out() {
    let mut world = World::new(&["alice/phone", "alice/laptop", "alice/tablet"]);
    let stolen = name_backup(&mut world, "alice/phone");
    let bytes = publish(&world, &stolen, "alice/tablet");
    world.change_list("alice/phone", removal("tablet", false));
    let published = verify(&world, "alice", &bytes).unwrap();

    world.change_list("alice/phone", removal("laptop", true));
    let list = &world.lists[&user("alice")];
    assert!(published.key_for(list).is_none());
    assert_eq!(verify(&world, "alice", &bytes).unwrap_err(), UserKeyError::NotCurrent);
    assert_eq!(stolen.publish(list, &world.devices["alice/phone"].key), Err(KeyBackupError::NewSecretNeeded));

    let backup = stolen.with_new_secret(&mut world.random).unwrap();
    world.change_list("alice/phone", backup.list_change());
    assert_eq!(verify(&world, "alice", &bytes).unwrap_err(), UserKeyError::NotCurrent);
    assert!(verify(&world, "alice", &publish(&world, &backup, "alice/phone")).is_ok());
    for removed in ["alice/laptop", "alice/tablet"] {
        let bytes = publish(&world, &backup, removed);
        assert_eq!(verify(&world, "alice", &bytes).unwrap_err(), UserKeyError::NotSigned);
    }
}

#[test]
fn entry_that_repeats_the_secrets_says_that_their_user_key_is_published() {
    let mut world = World::new(&["alice/phone", "alice/laptop"]);
    let facts = |world: &World| {
        let list = &world.lists[&user("alice")];
        (list.user_key_entry(), list.has_new_secret_after(3))
    };
    let backup = name_backup(&mut world, "alice/phone");
    assert_eq!(facts(&world), (None, false));
    world.change_list("alice/phone", backup.list_change());
    assert_eq!(facts(&world), (Some(4), false));
    world.change_list("alice/phone", removal("laptop", true));
    assert_eq!(facts(&world), (None, false));
    name_backup(&mut world, "alice/phone");
    assert_eq!(facts(&world), (None, true));
}

#[test]
fn device_in_a_drawer_gets_a_copy_of_the_secrets() {
    let mut world = World::new(&["alice/phone", "alice/laptop"]);
    let backup = name_backup(&mut world, "alice/phone");
    let list = &world.lists[&user("alice")];
    let laptop = &world.devices["alice/laptop"];
    let (name, signed) = (&laptop.key.member().device, laptop.prekeys.signed_prekey());
    assert!(Prekey::verify(list, name, signed, None, NOW.plus_millis(400 * 24 * 3_600_000)).is_err());
    let prekey = Prekey::verify_for_copy(list, name, signed).unwrap();
    let copy = backup.copy_for_device(list, &prekey, &mut world.random).unwrap();
    assert!(KeyBackup::from_device_copy(list, &laptop.prekeys, &copy).unwrap().is_current(list));
}

#[test]
fn boxes_that_do_not_fit_beside_the_welcomes_are_all_left_out() {
    let mut world = World::with_group(&["alice"]);
    world.sign_in("bob");
    let pair = newest_pair(&name_backup(&mut world, "bob"));
    let addressees = vec![Addressee { key: pair.public(), earlier: &[] }; MLS_GROUP_DEVICES_MAX];
    assert_eq!(index(&re_key(&mut world, &["bob"], &addressees)).tags().len(), 1);
}

mod long {
    use super::*;

    #[test]
    fn earlier_root_keys_make_room_for_the_boxes_of_the_largest_group() {
        let mut world = World::with_group(&["alice"]);
        let pair = newest_pair(&name_backup(&mut world, "alice"));
        let earlier = vec![root(&world); BOX_EARLIER_ROOT_KEYS_MAX];
        let addressees = vec![Addressee { key: pair.public(), earlier: &earlier }; 2_000];
        let admissions = Admissions::default();
        let prepared =
            world.prepare("alice", &[], &[]).with_boxes(&addressees, &admissions, &mut world.random);
        let prepared = prepared.unwrap();
        assert_eq!(index(&prepared.key_event).tags().len(), 2_000);
        let signed =
            prepared.signed(KeyEventKind::REKEYED, &world.devices["alice"].key, &admissions).unwrap();
        assert!((KEY_EVENT_BYTES_MAX - 2_000 * 40..=KEY_EVENT_BYTES_MAX).contains(&signed.key_event.len()));
    }
}

//! Signed admissions, and requests for keys with their answers.

use iris_e2ee::{
    Admission, Admissions, DeviceList, EpochHeader, KeysRequested, KeysShared, ListChange, ListMark, Slot,
};
use iris_types::keys::KeyEventKind;
use iris_types::{ConversationId, KeyEventNumber};

use crate::world::{CONVERSATION, NOW, World, user};

/// Returns admissions of the users with their current device lists, each since the given key event.
pub(crate) fn admitted(world: &World, users: &[(&str, u64)]) -> Admissions {
    let admission = |(name, since): &(&str, u64)| {
        let list = world.lists.get(&user(name)).map(ListMark::of);
        (user(name), Admission { list, since: Some(KeyEventNumber(*since)) })
    };
    Admissions { history_from: None, users: users.iter().map(admission).collect() }
}

fn check(world: &World, by: &str, old: &Admissions, new: &Admissions) -> Result<(), String> {
    let checked = old.check_next(new, KeyEventNumber(9), &world.member(by), &[&world.lists[&user(by)]]);
    checked.map_err(|failure| failure.to_string())
}

#[test]
fn header_is_bound_to_its_place_and_proven_only_by_its_root_key() {
    let mut world = World::with_group(&["alice", "bob"]);
    let (admissions, alice) = (admitted(&world, &[("alice", 1), ("bob", 1), ("carol", 1)]), user("alice"));
    let (old_root, kind) = (world.devices["alice"].root.clone().unwrap(), KeyEventKind::REKEYED);
    let prepared = world.prepare("alice", &[], &[]);
    let prepared = prepared.signed(kind, &world.devices["alice"].key, &admissions).unwrap();
    let bytes = world.accept("alice", prepared);
    let slot = Slot { conversation: CONVERSATION, number: world.last, kind, author: &alice };
    let header = EpochHeader::decode(slot, &bytes).unwrap();
    let range = header.admissions_range();
    assert_eq!(header.admissions(&bytes[range.clone()]), Ok(admissions));
    assert!(header.admissions(&admitted(&world, &[("alice", 1)]).encode()).is_err());
    world.deliver("alice", &bytes[range.end..]);
    assert!(header.is_proven_by(world.devices["bob"].root.as_ref().unwrap()));
    assert!(!header.is_proven_by(&old_root));
    for other in [
        Slot { conversation: ConversationId([1; 16]), ..slot },
        Slot { number: world.next(), ..slot },
        Slot { kind: KeyEventKind::CREATED, ..slot },
        Slot { author: &user("bob"), ..slot },
    ] {
        assert!(EpochHeader::decode(other, &bytes).is_err());
    }
    for at in 0..range.start {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        assert!(EpochHeader::decode(slot, &changed).is_err(), "{at}");
    }
}

#[test]
fn only_a_device_that_was_admitted_changes_the_admissions() {
    let mut world = World::new(&["alice/phone", "alice/laptop", "eve"]);
    let before = admitted(&world, &[("alice", 1)]);
    let with_eve = admitted(&world, &[("alice", 1), ("eve", 9)]);
    assert_eq!(check(&world, "eve", &before, &with_eve).unwrap_err(), "the author is not admitted");
    let device = world.member("alice/laptop").device;
    world.change_list("alice/phone", ListChange::Remove { device, is_lost: true });
    // A removal that no key event has named yet changes nothing, or members would disagree.
    assert_eq!(check(&world, "alice/laptop", &before, &with_eve), Ok(()));
    let after = admitted(&world, &[("alice", 1)]);
    let refused = check(&world, "alice/laptop", &after, &with_eve).unwrap_err();
    assert_eq!(refused, "the author's device had left its device list");
    assert_eq!(check(&world, "alice/phone", &after, &with_eve), Ok(()));
}

#[test]
fn new_identity_gets_no_old_root_keys_and_ends_the_old_one() {
    let mut world = World::new(&["alice", "bob"]);
    let (before, old_list) =
        (admitted(&world, &[("alice", 1), ("bob", 1)]), world.lists[&user("bob")].clone());
    let (old_device, key) = (world.member("bob"), world.new_key("bob"));
    world.lists.insert(user("bob"), DeviceList::create(&key, NOW));
    world.device("bob").key = key;
    let after = admitted(&world, &[("alice", 1), ("bob", 9)]);
    assert_eq!(check(&world, "bob", &before, &after), Ok(()));
    let open = Admissions { history_from: Some(KeyEventNumber(1)), ..after.clone() };
    let greedy = admitted(&world, &[("alice", 1), ("bob", 1)]);
    for new in [&greedy, &admitted(&world, &[("alice", 1), ("bob", 9), ("eve", 1)]), &open] {
        for old in [&before, &after] {
            let refused = check(&world, "bob", old, new).unwrap_err();
            assert_eq!(refused, "the author grants root keys that it may not have");
        }
    }
    assert!(check(&world, "alice", &before, &greedy).is_err());
    assert_eq!(check(&world, "alice", &after, &open), Ok(()));
    let lists = [&old_list, &world.lists[&user("bob")]];
    assert_eq!(before.check_next(&before, KeyEventNumber(9), &old_device, &lists), Ok(()));
    let back = Admissions { users: [(user("bob"), before.users[&user("bob")])].into(), ..before };
    let refused = after.check_next(&back, KeyEventNumber(1), &old_device, &lists).unwrap_err();
    assert_eq!(refused.to_string(), "the author's device had left its device list");
}

#[test]
fn shared_root_key_reaches_only_the_device_that_has_asked() {
    let mut world = World::with_group(&["alice", "bob"]);
    let sent = world.send("alice", "earlier");
    world.sign_in("carol");
    let (alice, carol, number) = (user("alice"), user("carol"), world.next());
    let slot =
        Slot { conversation: CONVERSATION, number, kind: KeyEventKind::KEYS_REQUESTED, author: &carol };
    let list = ListMark::of(&world.lists[&carol]);
    let request =
        KeysRequested { list, wants_welcome: true, wanted: vec![world.last], helpers: vec![alice.clone()] };
    let bytes = request.sign(slot, &world.devices["carol"].key);
    assert_eq!(KeysRequested::decode(slot, &bytes), Ok((world.member("carol"), request)));
    assert!(KeysRequested::decode(Slot { number: world.last, ..slot }, &bytes).is_err());

    let (prekey, roots) = (world.prekey("carol", None), [world.devices["alice"].root.clone().unwrap()]);
    let slot = Slot { kind: KeyEventKind::KEYS_SHARED, author: &alice, ..slot };
    let shared = KeysShared::new((CONVERSATION, number), &prekey, &roots, &mut world.random);
    let (_, shared) = KeysShared::decode(slot, &shared.sign(slot, &world.devices["alice"].key)).unwrap();
    assert!(shared.decrypt(CONVERSATION, &world.devices["bob"].prekeys).is_none());
    let roots = shared.decrypt(CONVERSATION, &world.devices["carol"].prekeys).unwrap();
    assert_eq!(roots[0].decrypt(sent.incoming(&world.lists)).unwrap().content.bytes(), b"earlier");
}

use iris_e2ee::{
    Changes, KeyEventError, KeyEventHash, ListChange, MlsGroup, Prekey, PrekeyError, ReKeyError,
};
use iris_types::limits::MLS_GROUP_DEVICES_MAX;
use iris_types::{DeviceId, KeyEventNumber};

use crate::damaged;
use crate::world::{CONVERSATION, NOW, World, commit, index, user};

#[test]
fn an_offline_device_joins_and_a_swapped_prekey_is_refused() {
    let mut world = World::new(&["alice", "bob", "mallory"]);
    // The server's own device, with Bob's names.
    let mut server = World::new(&["bob"]);
    let (own, swapped) = (world.one_time("bob"), server.one_time("bob"));
    let [signed, swapped_signed] =
        [&world, &server].map(|world| world.devices["bob"].prekeys.signed_prekey());
    let verify = |signed, one_time| {
        Prekey::verify(&world.lists[&user("bob")], &world.member("bob").device, signed, one_time, NOW)
    };
    assert_eq!(verify(swapped_signed, Some(&own)).unwrap_err(), PrekeyError::NotSigned);
    assert_eq!(verify(signed, Some(&swapped)).unwrap_err(), PrekeyError::NotSigned);
    assert_eq!(
        verify(world.devices["mallory"].prekeys.signed_prekey(), None).unwrap_err(),
        PrekeyError::NotSigned
    );

    let add = [verify(signed, Some(&own)).unwrap()];
    let prepared =
        MlsGroup::create(CONVERSATION, world.last, &world.devices["alice"].key, &add, &mut world.random);
    let key_event = world.accept("alice", prepared.unwrap());
    let sent = world.send("alice", "while you were away");
    let bob = &world.devices["bob"];
    assert_eq!(
        bob.join(bob.place(world.last), &key_event, &world.lists).unwrap().author,
        world.member("alice")
    );
    world.deliver("alice", &key_event);
    assert_eq!(world.read("bob", &sent).as_deref(), Ok("while you were away"));
}

#[test]
fn members_agree_after_each_kind_of_change() {
    let mut world = World::with_group(&["alice/phone"]);
    world.assert_members(&["alice/phone"]);
    ["alice/laptop", "bob", "carol"].into_iter().for_each(|name| world.sign_in(name));
    world.re_key("alice/phone", &["alice/laptop", "bob"], &[]);
    world.re_key("bob", &[], &[]);
    world.assert_members(&["alice/phone", "alice/laptop", "bob"]);

    let prepared = world.prepare("alice/laptop", &["carol"], &["alice/phone"]);
    let (added, removed) = (vec![world.member("carol")], vec![world.member("alice/phone")]);
    let changes = Changes { author: world.member("alice/laptop"), added, removed };
    for (name, stays) in [("bob", true), ("alice/phone", false)] {
        let processed = world.devices[name]
            .group()
            .process(world.next(), commit(&prepared.key_event), &world.lists)
            .unwrap();
        assert_eq!((&processed.changes, processed.epoch.is_some()), (&changes, stays));
    }
    world.publish("alice/laptop", prepared);
    world.assert_members(&["alice/laptop", "bob", "carol"]);

    // A device that has lost its state is added again, and then a new MLS group replaces the old one.
    world.device("bob").group = None;
    world.re_key("carol", &["bob"], &["bob"]);
    world.assert_members(&["alice/laptop", "bob", "carol"]);
    let prepared = world.create("bob", &["carol"]);
    world.publish("bob", prepared);
    world.assert_members(&["bob", "carol"]);
}

#[test]
fn of_two_re_keys_at_once_only_the_accepted_one_takes_effect() {
    let mut world = World::with_group(&["alice", "bob", "carol"]);
    let (winner, loser, other) = (
        world.prepare("alice", &[], &["carol"]),
        world.prepare("bob", &[], &[]),
        world.prepare("bob", &[], &[]),
    );
    world.assert_members(&["alice", "bob", "carol"]);
    let (place, accepted) = (world.devices["bob"].place(world.next()), KeyEventHash::of(&winner.key_event));
    assert!(matches!(other.pending.confirm(place, accepted), Err(KeyEventError::Invalid(_))));
    world.publish("alice", winner);
    // The server delivers the other key event as well, in which Carol is still a member.
    let processed =
        world.devices["alice"].group().process(world.next(), commit(&loser.key_event), &world.lists);
    assert!(matches!(processed, Err(KeyEventError::Invalid(_))));
    let confirmed =
        loser.pending.confirm(world.devices["bob"].place(world.next()), KeyEventHash::of(&loser.key_event));
    assert_eq!(confirmed.unwrap_err(), KeyEventError::Stale);
    // The invalid key event has a number, and the conversation goes on.
    world.last = world.next();
    world.assert_members(&["alice", "bob"]);
    world.re_key("bob", &[], &[]);
    world.assert_members(&["alice", "bob"]);
}

#[test]
fn repeated_welcome_does_not_undo_a_removal() {
    let mut world = World::new(&["alice", "bob", "eve"]);
    // The secrets of signed prekeys are kept, so these Welcomes can be decrypted again.
    let add = ["bob", "eve"].map(|name| world.prekey(name, None));
    let prepared =
        MlsGroup::create(CONVERSATION, world.last, &world.devices["alice"].key, &add, &mut world.random);
    let creation = world.publish("alice", prepared.unwrap());
    let removal = world.re_key("alice", &[], &["eve"]);
    let bob = &world.devices["bob"];
    assert_eq!(bob.join(bob.place(world.next()), &creation, &world.lists).unwrap_err(), KeyEventError::Stale);
    assert_eq!(
        bob.group().process(world.last, commit(&removal), &world.lists).unwrap_err(),
        KeyEventError::Stale
    );
    assert_eq!(
        bob.group().re_key(KeyEventNumber(1), &[], &[], &mut world.random).unwrap_err(),
        ReKeyError::Stale
    );
}

#[test]
fn device_outside_the_known_device_lists_is_not_accepted() {
    let mut world = World::with_group(&["alice", "bob/phone"]);
    world.sign_in("carol");
    let known = world.lists.clone();
    world.sign_in("bob/laptop");
    let unknown = Err(KeyEventError::UnknownDevices(vec![user("bob")]));
    let prepared = world.prepare("bob/phone", &["bob/laptop", "carol"], &[]);
    for name in ["alice", "carol"] {
        assert_eq!(
            world.devices[name].clone().follow(world.next(), &prepared.key_event, &known),
            unknown,
            "{name}"
        );
    }
    world.publish("bob/phone", prepared);
    let by_unknown = world.prepare("bob/laptop", &[], &[]);
    assert_eq!(world.devices["alice"].clone().follow(world.next(), &by_unknown.key_event, &known), unknown);
}

#[test]
fn device_that_left_its_list_meanwhile_splits_nobody_off_and_is_found() {
    let mut world = World::with_group(&["alice", "bob/phone", "bob/laptop"]);
    let prepared = world.prepare("bob/phone", &[], &[]);
    world.change_list(
        "bob/laptop",
        ListChange::Remove { device: DeviceId::new("phone").unwrap(), is_lost: true },
    );
    world.sign_in("bob/tablet");
    world.publish("bob/phone", prepared);
    let differences = world.devices["alice"].group().differences(world.lists.values());
    assert_eq!(
        (differences.missing, differences.surplus),
        (vec![world.member("bob/tablet")], vec![world.member("bob/phone")])
    );
    world.re_key("alice", &["bob/tablet"], &["bob/phone"]);
    assert_eq!(world.devices["bob/tablet"].group().differences(world.lists.values()), Default::default());
}

#[test]
fn any_changed_bit_of_a_key_event_is_refused() {
    let mut world = World::with_group(&["alice", "bob"]);
    world.sign_in("carol");
    let (update, addition) =
        (world.prepare("alice", &[], &[]).key_event, world.prepare("alice", &["carol"], &[]).key_event);
    let (bob, carol) = (world.devices["bob"].group(), &world.devices["carol"]);
    assert!(damaged(commit(&update)).all(|commit| bob.process(world.next(), &commit, &world.lists).is_err()));
    let (welcome, tree) =
        (index(&addition).welcome(&carol.key.member().key).unwrap(), index(&addition).tree());
    let (welcome, tree, place) = (&addition[welcome], &addition[tree], carol.place(world.next()));
    let joins = |welcome: &[u8], tree: &[u8]| {
        MlsGroup::join(place, (welcome, tree), (&carol.key, &carol.prekeys), &world.lists).is_ok()
    };
    assert!(joins(welcome, tree));
    // X-Wing is slow without optimisation, so only a sample is tried.
    assert!(damaged(welcome).step_by(61).all(|welcome| !joins(&welcome, tree)));
    assert!(damaged(tree).step_by(11).all(|tree| !joins(welcome, &tree)));
}

#[test]
fn device_that_cannot_be_added_or_removed_is_named() {
    let mut world = World::with_group(&["alice", "bob"]);
    let good = ["carol", "dave", "erin", "frank"];
    good.into_iter().chain(["mallory"]).for_each(|name| world.sign_in(name));
    let mut broken = world.one_time("mallory");
    *broken.last_mut().unwrap() ^= 1;
    let (good, group) = (world.claim(&good), world.devices["alice"].group().clone());
    for bad in [world.prekey("mallory", Some(&broken)), world.prekey("bob", None)] {
        // The order of the devices is random, so the bad one is at different places.
        for count in [0, 1, 1, 1, 4, 4, 4] {
            let refused = group.re_key(
                world.last,
                &[&good[..count], std::slice::from_ref(&bad)].concat(),
                &[],
                &mut world.random,
            );
            assert_eq!(refused.unwrap_err(), ReKeyError::CannotAdd(bad.member().clone()));
        }
    }
    for member in ["alice", "carol"].map(|name| world.member(name)) {
        let refused = group.re_key(world.last, &[], std::slice::from_ref(&member), &mut world.random);
        assert_eq!(refused.unwrap_err(), ReKeyError::CannotRemove(member));
    }
    let crowd = vec![good[0].clone(); MLS_GROUP_DEVICES_MAX - 1];
    assert_eq!(
        group.re_key(world.last, &crowd, &[], &mut world.random).unwrap_err(),
        ReKeyError::TooManyDevices
    );
}

use iris_e2ee::{DeviceList, SafetyNumber};

use crate::world::{NOW, World, user};

#[test]
fn both_see_the_same_number_until_an_identity_changes() {
    let mut world = World::new(&["alice", "bob/phone"]);
    let of =
        |world: &World, own, other| SafetyNumber::of(&world.lists[&user(own)], &world.lists[&user(other)]);
    let bob = of(&world, "bob", "alice");
    world.sign_in("bob/laptop");
    let alice = of(&world, "alice", "bob");
    assert_eq!(alice.to_string(), bob.to_string());
    assert!(
        alice.matches(&bob.qr_code()) && bob.matches(&alice.qr_code()) && !alice.matches(&alice.qr_code())
    );

    let swapped = DeviceList::create(&world.new_key("bob/phone"), NOW);
    world.lists.insert(user("bob"), swapped);
    let deceived = of(&world, "alice", "bob");
    assert_ne!(deceived.to_string(), bob.to_string());
    assert!(!deceived.matches(&bob.qr_code()) && !bob.matches(&deceived.qr_code()));
}

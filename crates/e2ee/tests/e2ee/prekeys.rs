use iris_e2ee::{KeyEventError, MlsGroup, Prekey, PrekeyError, PrekeySecrets};
use iris_types::limits::{
    ONE_TIME_SECRETS_MAX, SIGNED_PREKEY_AGE_MS_MAX, SIGNED_PREKEY_KEPT_MS, SIGNED_PREKEY_RENEWAL_MS,
    SIGNED_SECRETS_MAX,
};

use crate::world::{CONVERSATION, NOW, World, user};

/// Returns the key event with which Alice adds Bob.
fn invite(world: &mut World, one_time: Option<&[u8]>) -> Vec<u8> {
    let add = [world.prekey("bob", one_time)];
    MlsGroup::create(CONVERSATION, world.last, &world.devices["alice"].key, &add, &mut world.random)
        .unwrap()
        .key_event
}

fn join(world: &World, key_event: &[u8]) -> Result<PrekeySecrets, KeyEventError> {
    let bob = &world.devices["bob"];
    bob.join(bob.place(world.next()), key_event, &world.lists).map(|joined| joined.prekeys)
}

fn maintain(world: &mut World, later_ms: u64) -> bool {
    let bob = world.devices.get_mut("bob").unwrap();
    let now = NOW.plus_millis(later_ms);
    let has_changed = bob.prekeys.maintain(&bob.key, now, now, &mut world.random).unwrap();
    bob.prekeys = PrekeySecrets::from_stored(&bob.prekeys.to_stored()).unwrap();
    has_changed
}

#[test]
fn the_signed_prekey_is_renewed_after_a_week() {
    let mut world = World::new(&["alice", "bob"]);
    let (first, waiting) = (world.devices["bob"].prekeys.signed_prekey().to_vec(), invite(&mut world, None));
    assert!(!maintain(&mut world, SIGNED_PREKEY_RENEWAL_MS - 1));
    assert!(maintain(&mut world, SIGNED_PREKEY_RENEWAL_MS));
    assert_ne!(world.devices["bob"].prekeys.signed_prekey(), first);
    maintain(&mut world, SIGNED_PREKEY_RENEWAL_MS + SIGNED_PREKEY_KEPT_MS - 1);
    assert!(join(&world, &waiting).is_ok());
    assert!(maintain(&mut world, SIGNED_PREKEY_RENEWAL_MS + SIGNED_PREKEY_KEPT_MS));
    assert_eq!(join(&world, &waiting).unwrap_err(), KeyEventError::NoPrekey);

    let verify = |age| {
        Prekey::verify(
            &world.lists[&user("bob")],
            &world.member("bob").device,
            &first,
            None,
            NOW.plus_millis(age),
        )
    };
    assert!(verify(SIGNED_PREKEY_AGE_MS_MAX).is_ok());
    assert_eq!(verify(SIGNED_PREKEY_AGE_MS_MAX + 1).unwrap_err(), PrekeyError::Expired);
}

#[test]
fn signed_prekey_from_the_far_future_is_refused() {
    let mut world = World::new(&["bob"]);
    maintain(&mut world, SIGNED_PREKEY_AGE_MS_MAX + 1);
    let (list, bob) = (&world.lists[&user("bob")], &world.devices["bob"]);
    let verify = |now| Prekey::verify(list, &bob.key.member().device, bob.prekeys.signed_prekey(), None, now);
    assert_eq!(verify(NOW).unwrap_err(), PrekeyError::Expired);
    assert!(verify(NOW.plus_millis(1)).is_ok());
}

#[test]
fn clock_that_jumps_back_and_forth_renews_and_keeps_few_secrets() {
    let mut world = World::new(&["alice", "bob"]);
    let waiting = invite(&mut world, None);
    for jump in 1..=SIGNED_SECRETS_MAX as u64 {
        assert!(join(&world, &waiting).is_ok());
        assert!(maintain(&mut world, jump % 2 * SIGNED_PREKEY_RENEWAL_MS));
    }
    assert!(join(&world, &waiting).is_err());
}

#[test]
fn a_low_pool_warns_and_is_refilled() {
    assert!(PrekeySecrets::is_low(19) && !PrekeySecrets::is_low(20));
    let mut world = World::new(&["alice", "bob"]);
    let oldest = world.one_time("bob");
    let waiting = invite(&mut world, Some(&oldest));
    let refill = |world: &mut World, left| {
        let bob = world.devices.get_mut("bob").unwrap();
        bob.prekeys.refill(&bob.key, left, &mut world.random).unwrap().len()
    };
    assert_eq!([19, 91, 100, 500].map(|left| refill(&mut world, left)), [10, 9, 0, 0]);
    // Prekeys that are claimed and never used push out the oldest secret.
    (20..ONE_TIME_SECRETS_MAX).step_by(10).for_each(|_| assert_eq!(refill(&mut world, 0), 10));
    assert!(join(&world, &waiting).is_ok());
    refill(&mut world, 99);
    assert_eq!(join(&world, &waiting).unwrap_err(), KeyEventError::NoPrekey);
}

#[test]
fn one_time_prekey_works_once_and_the_signed_one_often() {
    let mut world = World::new(&["alice", "bob"]);
    let one_time = world.one_time("bob");
    for (prekey, works_again) in [(Some(one_time.as_slice()), false), (None, true)] {
        let (first, second) = (invite(&mut world, prekey), invite(&mut world, prekey));
        world.device("bob").prekeys = join(&world, &first).unwrap();
        assert_eq!(join(&world, &second).is_ok(), works_again);
    }
}

#[test]
fn last_resort_key_package_does_not_pass_as_a_one_time_prekey() {
    let world = World::new(&["bob"]);
    let signed = world.devices["bob"].prekeys.signed_prekey();
    let last_resort = &signed[1 + 8 + 1_216 + 4..signed.len() - 64];
    let verified = Prekey::verify(
        &world.lists[&user("bob")],
        &world.member("bob").device,
        signed,
        Some(last_resort),
        NOW,
    );
    assert!(matches!(verified, Err(PrekeyError::Malformed(_))));
}

//! Tests of what stolen state reveals. The thief does not rely on the library: every 32 bytes of the stored values are tried
//! as every kind of key. Each test also shows that this search succeeds where it should.

#![allow(clippy::unwrap_used)]

use curve25519_dalek::MontgomeryPoint;

use crate::cipher_suite::Suite;
use crate::cipher_suite::tests::export;
use crate::secret::Secret;
use crate::sender_key::SenderKey;
use crate::world::{CONVERSATION, Device, Sent, World, text, user};
use crate::{Header, KeyBackup, KeyEventError, MlsGroup, RecoveryKey, RootKey, message};

/// Returns all that a device stores, except for the secrets of a key backup.
fn steal(device: &Device) -> Vec<u8> {
    let values = [device.key.to_stored(), device.prekeys.to_stored(), device.group().to_stored()];
    values.iter().chain(device.parts.values()).flat_map(|value| value.to_vec()).collect()
}

/// Returns `true` if the bytes contain a sender key, root key or exporter secret that decrypts the message.
fn decrypts(stolen: &[u8], sent: &Sent, world: &World) -> bool {
    let header = Header::of(&sent.body).unwrap();
    let of_root = |root| RootKey::new(CONVERSATION, header.last_key_event, root).sender_key(header.leaf);
    stolen.array_windows().any(|bytes| {
        let exported = Secret::from_slice(&export(bytes, "iris messages 1", &[])).unwrap();
        let direct =
            (0..=header.generation).map(|generation| SenderKey { generation, secret: Secret::new(bytes) });
        direct.chain([of_root(Secret::new(bytes)), of_root(exported)]).any(|key| {
            let key = key.at(header.generation).unwrap();
            message::decrypt(&key, CONVERSATION, header, sent.incoming(&world.lists)).is_ok()
        })
    })
}

/// Returns `true` if the bytes contain the secret key of a node of the ratchet tree. Re-keys are encrypted to these.
fn opens_tree(stolen: &[u8], group: &MlsGroup) -> bool {
    let loaded = group.load(Suite::default()).unwrap();
    let tree = loaded.group.export_tree();
    let is_node = |key: [u8; 32]| tree.nodes().iter().flatten().any(|node| **node.public_key() == key);
    stolen.array_windows().any(|bytes| is_node(MontgomeryPoint::mul_base_clamped(*bytes).0))
}

#[test]
fn stolen_state_decrypts_nothing_earlier() {
    let mut world = World::new(&["alice", "bob"]);
    let prepared = world.create("alice", &["bob"]);
    let key_event = world.publish("alice", prepared);
    let before = steal(&world.devices["bob"]);
    let (skipped, read) = (world.send("alice", "refused by the server"), world.send("alice", "read"));
    world.read("bob", &read).unwrap();
    assert!(decrypts(&before, &read, &world));
    for name in ["alice", "bob"] {
        let stolen = steal(&world.devices[name]);
        assert!(!decrypts(&stolen, &skipped, &world) && !decrypts(&stolen, &read, &world), "{name}");
    }
    // The recorded Welcome is useless, too, because its one-time prekey is deleted.
    let bob = &world.devices["bob"];
    let again = bob.join(
        crate::Place { applied: Default::default(), ..bob.place(world.last) },
        &key_event,
        &world.lists,
    );
    assert_eq!(again.unwrap_err(), KeyEventError::NoPrekey);
}

#[test]
fn state_after_a_commit_does_not_give_the_root_key_again() {
    let mut world = World::with_group(&["alice", "bob"]);
    world.re_key("alice", &[], &[]);
    let sent = world.send("alice", "read");
    world.read("bob", &sent).unwrap();
    assert!(!decrypts(&steal(&world.devices["bob"]), &sent, &world));
    assert!(decrypts(world.devices["bob"].root.as_ref().unwrap().secret().bytes(), &sent, &world));
}

#[test]
fn after_a_re_key_stolen_state_decrypts_nothing_new() {
    let mut world = World::with_group(&["alice", "bob", "carol"]);
    let mut thief = world.devices["bob"].clone();
    // The re-key of another device does not lock the thief out.
    let key_event = world.re_key("alice", &[], &[]);
    thief.follow(world.last, &key_event, &world.lists).unwrap();
    assert_eq!(thief.read(&world.send("alice", "overheard"), &world.lists).as_deref(), Ok("overheard"));
    let stolen = steal(&thief);
    assert!(opens_tree(&stolen, world.devices["alice"].group()));

    let key_event = world.re_key("bob", &[], &[]);
    assert!(thief.follow(world.last, &key_event, &world.lists).is_err());
    assert!(!opens_tree(&stolen, world.devices["alice"].group()));
    assert!(!decrypts(&stolen, &world.send("alice", "secret"), &world));
}

#[test]
fn removed_member_decrypts_nothing_later() {
    let mut world = World::with_group(&["alice", "bob", "carol", "dave"]);
    world.re_key("carol", &[], &[]);
    let kept = steal(&world.devices["carol"]);
    assert!(opens_tree(&kept, world.devices["bob"].group()));
    world.re_key("alice", &[], &["carol"]);
    assert!(world.devices["carol"].group.is_none());
    assert!(!opens_tree(&kept, world.devices["bob"].group()));
    assert!(!decrypts(&kept, &world.send("bob", "secret"), &world));
}

#[test]
fn new_member_decrypts_nothing_earlier() {
    let mut world = World::with_group(&["alice", "bob"]);
    let earlier = world.send("bob", "secret");
    world.sign_in("carol");
    world.re_key("alice", &["carol"], &[]);
    let carol = &world.devices["carol"];
    let known = [&steal(carol), carol.root.as_ref().unwrap().secret().bytes().as_slice()].concat();
    assert!(!decrypts(&known, &earlier, &world));
    assert!(decrypts(&known, &world.send("bob", "welcome"), &world));
}

#[test]
fn debug_shows_no_bytes_of_secrets() {
    let mut world = World::with_group(&["alice", "bob"]);
    let (prepared, sent) = (world.prepare("bob", &[], &[]), world.send("alice", "canary"));
    let (backup, recovery) =
        (KeyBackup::generate(user("bob"), &mut world.random), RecoveryKey::generate(&mut world.random));
    let bob = &world.devices["bob"];
    let decrypted = bob.keys().decrypt(sent.incoming(&world.lists)).unwrap();
    let all = (
        &bob.key,
        &bob.prekeys,
        bob.keys(),
        bob.group(),
        &bob.root,
        &prepared.pending,
        &decrypted,
        text("canary"),
    );
    let shown = format!("{all:?}");
    let list = |bytes: &[u8]| format!("{bytes:?}").trim_matches(['[', ']']).to_owned();
    let sender_key = bob.root.as_ref().unwrap().sender_key(0);
    let secrets =
        [bob.key.key().seed(), bob.root.as_ref().unwrap().secret().bytes(), sender_key.secret.bytes()];
    assert!(secrets.iter().all(|secret| !shown.contains(&list(*secret))));
    assert!(!shown.contains("canary") && !shown.contains(&list(b"canary")));
    assert!(
        !shown.contains(&list(&bob.group().state().bytes)) && shown.contains(&list(&bob.key.member().key.0))
    );
    assert_eq!(
        format!("{backup:?} {recovery:?} {:?}", world.random),
        "KeyBackup { user: UserId(bob), secrets: [Secret] } RecoveryKey(Secret) Random(Secret)"
    );
}

//! Tests with a member who has valid keys, and makes messages and key events that the public functions would not make.

#![allow(clippy::unwrap_used)]

use iris_types::limits::{MLS_GROUP_DEVICES_MAX, MLS_LEAF_BYTES_MAX};
use mls_rs::crypto::SignatureSecretKey;
use mls_rs::extension::ExtensionType;
use mls_rs::group::CommitBuilder;
use mls_rs::mls_rs_codec::MlsEncode;
use mls_rs::{CipherSuiteProvider, Extension, ExtensionList, MlsMessage, ProtocolVersion};

use crate::cipher_suite::{CIPHER_SUITE, Suite};
use crate::crypto::Label;
use crate::message::{self, Binding, Origin};
use crate::mls::{self, Config, MlsFailure};
use crate::world::{CONVERSATION, Sent, World, text, user};
use crate::{DecryptError, DeviceKey, Header, KeyEventError, MlsGroup, ReKeyError};

fn invalid(rule: &str) -> KeyEventError {
    KeyEventError::Invalid(MlsFailure::new(rule))
}

/// Lets Mallory make a Commit, and returns why Alice refuses it.
fn refusal(
    world: &mut World,
    change: impl FnOnce(CommitBuilder<'_, Config>) -> CommitBuilder<'_, Config>,
) -> KeyEventError {
    let mut loaded = world.devices["mallory"].group().load(Suite::new(&mut world.random)).unwrap();
    let commit = change(loaded.group.commit_builder()).build().unwrap().commit_message.to_bytes().unwrap();
    world.devices["alice"].group().process(world.next(), &commit, &world.lists).unwrap_err()
}

#[test]
fn commit_that_does_more_than_add_and_remove_is_invalid() {
    let world = &mut World::with_group(&["alice", "mallory"]);
    let other = invalid("a Commit may only add and remove");
    assert_eq!(refusal(world, |commit| commit.set_group_context_ext(ExtensionList::new()).unwrap()), other);
    let (version, extensions) = (ProtocolVersion::MLS_10, ExtensionList::new());
    assert_eq!(
        refusal(world, |commit| commit.reinit(None, version, CIPHER_SUITE, extensions).unwrap()),
        other
    );
    assert_eq!(
        refusal(world, |commit| commit.authenticated_data(vec![1])),
        invalid("the Commit has authenticated data")
    );

    let key = world.new_key("mallory");
    let (secret, identity) = (SignatureSecretKey::new_slice(key.key().seed()), mls::identity(key.member()));
    let changed = refusal(world, |commit| commit.set_new_signing_identity(secret, identity));
    assert_eq!(changed, invalid("the author has changed its device key"));

    let ballast = Extension::new(ExtensionType::LAST_RESORT_KEY_PACKAGE, vec![0; MLS_LEAF_BYTES_MAX]);
    let large = refusal(world, |commit| commit.set_leaf_node_extensions(vec![ballast].into()));
    assert_eq!(large, invalid("a leaf is too large"));
}

/// The fuzz target `e2ee_commit` has such a Commit with valid signatures among its seeds.
#[test]
fn update_path_that_is_too_short_does_not_reach_the_library() {
    let mut world = World::with_group(&["alice", "mallory"]);
    let key_event = world.prepare("mallory", &[], &[]).key_event;
    let commit = crate::world::commit(&key_event);
    // The Commit ends with one node behind its length, and with the signature and two tags.
    let (start, end) = (commit.len() - 132 - 119, commit.len() - 132);
    assert_eq!(commit[start..start + 2], [0x40, 117]);
    let short = [&commit[..start], &[0], &commit[end..]].concat();
    let refused = world.devices["alice"].group().process(world.next(), &short, &world.lists).unwrap_err();
    assert_eq!(refused, invalid("the UpdatePath has a wrong length"));
}

/// Returns a correctly signed KeyPackage whose leaf has the given encryption key.
fn with_leaf_key(package: &[u8], device: &DeviceKey, key: [u8; 32]) -> Vec<u8> {
    let sign = |label: &str, content: &[u8]| {
        let signed = (format!("MLS 1.0 {label}").into_bytes(), content.to_vec()).mls_encode_to_vec().unwrap();
        let signature = Suite::default().sign(&SignatureSecretKey::new_slice(device.key().seed()), &signed);
        [content, &signature.unwrap().mls_encode_to_vec().unwrap()].concat()
    };
    // MLSMessage 4 · version, suite and init key 37 · leaf: key 33, …, signature 66 · no extensions 1 · signature 66
    let leaf = [&[32], key.as_slice(), &package[74..package.len() - 133]].concat();
    let content = [&package[4..41], &sign("LeafNodeTBS", &leaf), &[0]].concat();
    [&package[..4], &sign("KeyPackageTBS", &content)].concat()
}

#[test]
fn leaf_with_a_key_of_small_order_gets_into_no_tree() {
    let mut world = World::with_group(&["alice", "mallory"]);
    world.sign_in("eve");
    let (package, eve) = (world.one_time("eve"), world.devices["eve"].key.clone());
    let (good, bad) = (with_leaf_key(&package, &eve, [9; 32]), with_leaf_key(&package, &eve, [0; 32]));
    for (package, error) in [(&good, None), (&bad, Some(ReKeyError::CannotAdd(eve.member().clone())))] {
        let add = [world.prekey("eve", Some(package))];
        assert_eq!(
            world.devices["alice"].group().re_key(world.last, &add, &[], &mut world.random).err(),
            error
        );
    }
    let refused =
        refusal(&mut world, |commit| commit.add_member(MlsMessage::from_bytes(&bad).unwrap()).unwrap());
    assert_eq!(refused, invalid("a node has an invalid key"));
}

#[test]
fn tree_of_blank_nodes_is_refused_before_it_is_in_memory() {
    let blank = |nodes: usize| mls::read_tree(&vec![0_u8; nodes].mls_encode_to_vec().unwrap()).map(drop);
    assert_eq!(blank(2 * MLS_GROUP_DEVICES_MAX - 1), Ok(()));
    assert_eq!(blank(2 * MLS_GROUP_DEVICES_MAX), Err(MlsFailure::new("the tree has too many nodes")));
}

#[test]
fn tree_with_bytes_behind_its_end_is_refused() {
    assert_eq!(mls::read_tree(&[1, 0]).map(drop), Ok(()));
    assert_eq!(mls::read_tree(&[1, 0, 0]).map(drop), Err(MlsFailure::new("the tree has a wrong length")));
}

#[test]
fn member_cannot_encrypt_the_message_of_another_anew() {
    let mut world = World::with_group(&["alice", "bob", "mallory"]);
    let sent = world.send("alice", "once");
    let header = Header::of(&sent.body).unwrap();
    let key = world.devices["mallory"].root.as_ref().unwrap().sender_key(header.leaf);
    let (head, rest) = sent.body.split_at(17);
    let (salt, ciphertext) = rest.split_first_chunk().unwrap();
    let authenticated = [&CONVERSATION.0, &sent.id.to_bytes(), b"\x05alice".as_slice(), head].concat();
    let plaintext = key.for_message(salt).decrypt(&authenticated, ciphertext).unwrap();
    let body = [head, &[0; 12], &key.for_message(&[0; 12]).encrypt(&authenticated, &plaintext)].concat();
    assert!(matches!(world.read("bob", &Sent { body, ..sent }), Err(DecryptError::Malformed(_))));
}

#[test]
fn welcome_of_another_conversation_is_refused_even_if_it_is_encrypted_anew() {
    let mut world = World::new(&["alice", "mallory"]);
    let (elsewhere, add) = (iris_types::ConversationId([8; 16]), world.claim(&["alice"]));
    let made =
        MlsGroup::create(elsewhere, world.last, &world.devices["mallory"].key, &add, &mut world.random)
            .unwrap();
    let (alice, index) = (&world.devices["alice"], crate::world::index(&made.key_event));
    let welcome = &made.key_event[index.welcome(&alice.key.member().key).unwrap()];
    let inner = alice.prekeys.decrypt(Label::WELCOME, &elsewhere.0, welcome).unwrap();
    let moved = add[0].x_wing().encrypt(Label::WELCOME, &CONVERSATION.0, &inner, &mut world.random);
    let (place, tree) = (alice.place(world.next()), &made.key_event[index.tree()]);
    let join = |welcome| {
        MlsGroup::join(place, (welcome, tree), (&alice.key, &alice.prekeys), &world.lists).unwrap_err()
    };
    assert_eq!(join(welcome), KeyEventError::NoPrekey);
    assert_eq!(join(&moved), invalid("the MLS group belongs to another conversation"));
}

/// Returns a message with the sender key of `leaf_of`, the names of `author`, and Mallory's signature.
fn forge(world: &mut World, leaf_of: &str, author: &str) -> Sent {
    let content = text("forged");
    let message = world.outgoing(&content);
    let (leaf, mallory) = (world.devices[leaf_of].group().state().own_leaf, &world.devices["mallory"]);
    let header = Header { last_key_event: world.last, leaf, generation: 50 };
    let key = mallory.root.as_ref().unwrap().sender_key(leaf).at(50).unwrap();
    let binding = Binding { conversation: CONVERSATION, id: message.id, author: &user(author), header };
    let origin = Origin::new(&world.member(author), &world.lists[&user(author)], message.seen);
    Sent {
        id: message.id,
        author: user(author),
        body: message::encrypt(&key, &binding, (&mallory.key, &origin), &content),
    }
}

#[test]
fn member_neither_writes_as_another_nor_uses_up_the_keys_of_another() {
    let mut world = World::with_group(&["alice", "bob", "mallory"]);
    for (leaf_of, author) in [("bob", "bob"), ("mallory", "bob"), ("bob", "mallory")] {
        let forged = forge(&mut world, leaf_of, author);
        assert_eq!(world.read("alice", &forged), Err(DecryptError::Forged), "{leaf_of} {author}");
    }
    let forged = forge(&mut world, "bob", "bob");
    let root = world.devices["alice"].root.as_ref().unwrap();
    assert_eq!(root.decrypt(forged.incoming(&world.lists)).unwrap_err(), DecryptError::Forged);
    for (sent, words) in
        [(forge(&mut world, "mallory", "mallory"), "forged"), (world.send("bob", "real"), "real")]
    {
        assert_eq!(world.read("alice", &sent).as_deref(), Ok(words));
    }
}

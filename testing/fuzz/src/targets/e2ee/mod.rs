//! Tests the decoders of end-to-end encryption, and the processing of key events.
//!
//! A fuzzer cannot guess a signature. So most targets sign or encrypt their input first, as a member with valid keys could.

#![allow(clippy::unwrap_used, reason = "a panic is how a fuzz target fails")]

pub(crate) mod signed;
pub(crate) mod user_key;
pub(crate) mod welcome;
#[path = "../../../../../crates/e2ee/tests/e2ee/world.rs"]
mod world;

use std::sync::LazyLock;

use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};
use ed25519_dalek::{Signer, SigningKey};
use hkdf::Hkdf;
use hmac::{Hmac, Mac};
use iris_e2ee::{
    Credential, DeviceKey, DeviceList, KeyBackup, KeyEpoch, KeyEventIndex, ListChange, MlsGroup, Pending,
    Prekey, PrekeySecrets, Random, RecoveryKey, Transcript,
};
use mls_rs::group::{ExportedTree, Node};
use mls_rs::mls_rs_codec::MlsEncode;
use sha2::{Digest, Sha256};
use world::{CONVERSATION, Device, NOW, Sent, World, commit, index, user};

/// Length of the end of a Commit: signature, confirmation tag and membership tag.
const COMMIT_END_BYTES: usize = 66 + 33 + 33;
/// Length of the unencrypted beginning of a message.
const HEADER_BYTES: usize = 17;
/// Place of the ciphertext in a message, behind the header and the salt.
const CIPHERTEXT_AT: usize = HEADER_BYTES + 12;

/// An MLS group of Alice, Bob, Carol and Dave, and valid things that Alice has made. Erin is not a member yet.
struct Fixture {
    world: World,
    key_events: Vec<Vec<u8>>,
    entries: Vec<Vec<u8>>,
    one_time: Vec<u8>,
    sent: Sent,
    stored: Vec<Vec<u8>>,
    backup: KeyBackup,
}

static FIXTURE: LazyLock<Fixture> = LazyLock::new(|| {
    let mut world = World::with_group(&["alice", "bob", "carol", "dave"]);
    world.re_key("carol", &[], &[]);
    world.re_key("alice", &[], &[]);
    world.sign_in("erin");
    let one_time = world.one_time("erin");
    let (erin, bob, dave) =
        ([world.prekey("erin", Some(&one_time))], [world.member("bob")], [world.member("dave")]);
    let changes: [(&[_], &[_]); 4] = [(&erin, &dave), (&erin, &[]), (&[], &[]), (&[], &bob)];
    let group = world.devices["alice"].group();
    let prepared =
        changes.map(|(add, remove)| group.re_key(world.last, add, remove, &mut world.random).unwrap());
    let (backup, recovery) =
        (KeyBackup::generate(user("alice"), &mut world.random), RecoveryKey::generate(&mut world.random));
    let [added, renewed] = ["alice/laptop", "alice"].map(|name| world.new_key(name).credential());
    let removal = ListChange::Remove { device: world.member("alice").device, is_lost: true };
    let changes = [
        ListChange::Add(added),
        ListChange::Renew(renewed),
        removal,
        backup.list_change(),
        recovery.list_change(),
    ];
    let sent = world.send("alice", "hello");
    let (alice, list) = (&world.devices["alice"], &world.lists[&user("alice")]);
    let entries =
        changes.map(|change| list.next_entry(change, iris_e2ee::Signer::Device(&alice.key), NOW).unwrap());
    let secrets =
        [alice.key.to_stored(), alice.prekeys.to_stored(), alice.parts[&0].clone(), backup.to_stored()];
    let mut stored = vec![list.to_stored(), Transcript::new(CONVERSATION, world.last).to_stored()];
    stored.extend(
        secrets
            .iter()
            .chain([&alice.group().to_stored(), &prepared[0].pending.to_stored()])
            .map(|value| value.to_vec()),
    );
    let key_events = prepared.map(|prepared| prepared.key_event).into();
    Fixture { world, key_events, entries: entries.into(), one_time, sent, stored, backup }
});

fn device(name: &str) -> &'static Device {
    &FIXTURE.world.devices[name]
}

fn without_end(bytes: &[u8], length: usize) -> Vec<u8> {
    bytes[..bytes.len() - length].to_vec()
}

/// Returns the last key of a stored value, which is followed by the checksum.
fn last_key(stored: &[u8]) -> [u8; 32] {
    *without_end(stored, 8).last_chunk().unwrap()
}

fn sign(name: &str, parts: &[&[u8]]) -> [u8; 64] {
    SigningKey::from_bytes(&last_key(&device(name).key.to_stored())).sign(&parts.concat()).to_bytes()
}

/// The input is an entry without its signature. An accepted entry can be stored, and changes no earlier one.
pub(crate) fn run_device_list(input: &[u8]) {
    let _ = (Credential::decode(&user("alice"), input), DeviceList::first(&user("alice"), input));
    let before = &FIXTURE.world.lists[&user("alice")];
    let mut list = before.clone();
    let appended = list.append(&[input, &sign("alice", &[b"iris device list entry 1\0", input])].concat());
    assert_eq!(list.newest() - before.newest(), u32::from(matches!(appended, Ok(Some(_)))));
    let read = DeviceList::from_stored(&list.to_stored()).unwrap();
    assert!(read.devices().eq(list.devices()) && read.entries().starts_with(before.entries()));
}

pub(crate) fn device_list_seeds() -> Vec<Vec<u8>> {
    let entries = FIXTURE.entries.iter().chain(FIXTURE.world.lists[&user("alice")].entries());
    entries.map(|entry| without_end(entry, 64)).chain([device("alice").key.credential().encode()]).collect()
}

/// The input is a one-time prekey, or a signed prekey without its signature. A bad one is never added in silence.
pub(crate) fn run_prekey(input: &[u8]) {
    let (world, erin) = (&FIXTURE.world, device("erin"));
    let verify = |signed, one_time| {
        Prekey::verify(&world.lists[&user("erin")], &erin.key.member().device, signed, one_time, NOW)
    };
    let add =
        |prekey| device("alice").group().re_key(world.last, &[prekey], &[], &mut Random::from_seed(&[1; 32]));
    if let Ok(prekey) = verify(erin.prekeys.signed_prekey(), Some(input)) {
        let is_added = add(prekey).is_ok();
        assert_eq!(is_added, input == FIXTURE.one_time);
    }
    let signature = sign("erin", &[b"iris signed prekey 1\0\x04erin\x05phone", input]);
    let _ = verify(&[input, &signature].concat(), None).map(add);
}

pub(crate) fn prekey_seeds() -> Vec<Vec<u8>> {
    vec![FIXTURE.one_time.clone(), without_end(device("erin").prekeys.signed_prekey(), 64)]
}

/// The input is a key event or a ratchet tree, as a server could send it. Only what Alice has made is accepted.
pub(crate) fn run_key_event(input: &[u8]) {
    let (world, erin, real) = (&FIXTURE.world, device("erin"), &FIXTURE.key_events[0]);
    let is_real = |piece: &[u8]| {
        FIXTURE.key_events.iter().any(|real| real.windows(piece.len()).any(|part| part == piece))
    };
    let join = |welcome: &[u8], tree: &[u8]| {
        let joined = MlsGroup::join(
            erin.place(world.next()),
            (welcome, tree),
            (&erin.key, &erin.prekeys),
            &world.lists,
        );
        assert!(joined.is_err() || is_real(welcome) && is_real(tree));
    };
    let Ok(pieces) = KeyEventIndex::decode(input, input.len()) else {
        return join(&real[index(real).welcome(&erin.key.member().key).unwrap()], input);
    };
    if let Some(commit) = pieces.commit().map(|commit| &input[commit]) {
        assert!(
            device("bob").group().process(world.next(), commit, &world.lists).is_err() || is_real(commit)
        );
    }
    if let Some(welcome) = pieces.welcome(&erin.key.member().key) {
        join(&input[welcome], &input[pieces.tree()]);
    }
}

pub(crate) fn key_event_seeds() -> Vec<Vec<u8>> {
    let real = &FIXTURE.key_events[0];
    [FIXTURE.key_events.clone(), vec![real[index(real).tree()].to_vec()]].concat()
}

/// Returns a vector of RFC 9420: the bytes behind their length.
fn vector(bytes: &[u8]) -> Vec<u8> {
    let length = u32::try_from(bytes.len()).unwrap();
    match length {
        0..64 => [&length.to_be_bytes()[3..], bytes].concat(),
        64..16_384 => [&(length | 0x4000).to_be_bytes()[2..], bytes].concat(),
        _ => [&(length | 0x8000_0000).to_be_bytes(), bytes].concat(),
    }
}

/// Returns a public message of MLS with Alice's signature and a membership tag (RFC 9420 section 6.2). The input is the
/// beginning of the message up to the signature, and then the 32 bytes of the confirmation tag.
fn authenticate(input: &[u8], membership_key: &[u8]) -> Vec<u8> {
    let (content, confirmation) = input.split_at(input.len().saturating_sub(32));
    // The GroupContext is the first field of the state of `mls-rs`.
    let signed = [content, &device("alice").group().to_stored()[64..176]].concat();
    let signature = sign("alice", &[&vector(b"MLS 1.0 FramedContentTBS"), &vector(&signed)]);
    let proof = [vector(&signature), vector(confirmation)].concat();
    let tag = Hmac::<Sha256>::new_from_slice(membership_key)
        .unwrap()
        .chain_update(signed)
        .chain_update(&proof)
        .finalize();
    [content, &proof, &vector(tag.as_bytes())].concat()
}

/// The 32 bytes of Alice's state with which [`authenticate`] gives a real Commit.
static MEMBERSHIP_KEY: LazyLock<Vec<u8>> = LazyLock::new(|| {
    let (state, input) = (device("alice").group().to_stored(), commit_seeds().remove(0));
    state
        .windows(32)
        .rfind(|key| authenticate(&input, key) == commit(&FIXTURE.key_events[0]))
        .unwrap()
        .to_vec()
});

/// The input is a Commit that Alice signs. A state that results from it can be stored and re-keyed.
pub(crate) fn run_commit(input: &[u8]) {
    let world = &FIXTURE.world;
    let processed =
        device("bob").group().process(world.next(), &authenticate(input, &MEMBERSHIP_KEY), &world.lists);
    if let Some(epoch) = processed.ok().and_then(|processed| processed.epoch) {
        let group = MlsGroup::from_stored(&epoch.group.to_stored()).unwrap();
        group.re_key(world.next(), &[], &[], &mut Random::from_seed(&[1; 32])).unwrap();
    }
}

pub(crate) fn commit_seeds() -> Vec<Vec<u8>> {
    let unsigned =
        |commit: &[u8]| [&without_end(commit, COMMIT_END_BYTES), &commit[commit.len() - 65..][..32]].concat();
    FIXTURE.key_events.iter().map(|key_event| unsigned(commit(key_event))).chain([short_path()]).collect()
}

/// Returns a Commit whose UpdatePath has a valid leaf and no nodes. `mls-rs` 0.57 panics if it gets that.
fn short_path() -> Vec<u8> {
    let (addition, update) = (&FIXTURE.key_events[1], commit(&FIXTURE.key_events[2]));
    let tree = ExportedTree::from_bytes(&addition[index(addition).tree()]).unwrap();
    let Some(Node::Leaf(mut leaf)) = tree.nodes()[0].clone() else { panic!("Alice has the first leaf") };
    leaf.public_key = vec![9; 32].into();
    let leaf = without_end(&leaf.mls_encode_to_vec().unwrap(), 66);
    // The group id with its length is at byte 4 of a Commit, and the UpdatePath at byte 54.
    let signed = [&leaf, &update[4..37], &[0; 4]].concat();
    let signature = sign("alice", &[&vector(b"MLS 1.0 LeafNodeTBS"), &vector(&signed)]);
    [&update[..54], &leaf, &vector(&signature), &vector(&[]), &[0; 32]].concat()
}

/// Returns cipher, nonce and authenticated data of Alice's message, from the sender key that Bob has stored for leaf 0.
fn message_key() -> (ChaCha20Poly1305, [u8; 12], Vec<u8>) {
    let (sent, mut output) = (&FIXTURE.sent, [0; 44]);
    let hkdf = Hkdf::<Sha256>::from_prk(&device("bob").parts[&0][78..110]).unwrap();
    hkdf.expand_multi_info(&[b"iris message 1\0", &sent.body[HEADER_BYTES..CIPHERTEXT_AT]], &mut output)
        .unwrap();
    let authenticated =
        [&CONVERSATION.0, &sent.id.to_bytes(), b"\x05alice".as_slice(), &sent.body[..HEADER_BYTES]].concat();
    (ChaCha20Poly1305::new_from_slice(&output[..32]).unwrap(), *output.last_chunk().unwrap(), authenticated)
}

/// The input is a body, and also a plaintext that another member encrypts. Only Alice's message is accepted.
pub(crate) fn run_message(input: &[u8]) {
    let (cipher, nonce, aad) = message_key();
    let encrypted = cipher.encrypt(&nonce.into(), Payload { msg: input, aad: &aad }).unwrap();
    for body in [input.to_vec(), [&FIXTURE.sent.body[..CIPHERTEXT_AT], &encrypted].concat()] {
        let (sent, bob) = (Sent { body, ..FIXTURE.sent.clone() }, device("bob"));
        let incoming = sent.incoming(&FIXTURE.world.lists);
        let accepted =
            [bob.keys().decrypt(incoming).is_ok(), bob.root.as_ref().unwrap().decrypt(incoming).is_ok()];
        assert_eq!(accepted, [sent.body == FIXTURE.sent.body; 2]);
    }
}

pub(crate) fn message_seeds() -> Vec<Vec<u8>> {
    let ((cipher, nonce, aad), body) = (message_key(), &FIXTURE.sent.body);
    vec![
        cipher.decrypt(&nonce.into(), Payload { msg: &body[CIPHERTEXT_AT..], aad: &aad }).unwrap(),
        body.clone(),
    ]
}

/// The input is a stored value without its checksum, a record or copy of the key backup, or a typed recovery key.
pub(crate) fn run_stored(input: &[u8]) {
    // A stored tree is trusted if its checksum is right, and a blank node takes hundreds of bytes in memory.
    let input = &input[..input.len().min(8_192)];
    let stored = [input, &Sha256::digest(input)[..8]].concat();
    let same = |written: &[u8]| assert_eq!(written, stored);
    let _ = DeviceKey::from_stored(&stored).map(|value| same(&value.to_stored()));
    let _ = DeviceList::from_stored(&stored).map(|value| same(&value.to_stored()));
    let _ = PrekeySecrets::from_stored(&stored).map(|value| same(&value.to_stored()));
    let _ = MlsGroup::from_stored(&stored).map(|value| same(&value.to_stored()));
    let _ = Pending::from_stored(&stored).map(|value| same(&value.to_stored()));
    let _ = KeyBackup::from_stored(&stored).map(|value| same(&value.to_stored()));
    let _ = Transcript::from_stored(&stored).map(|value| same(&value.to_stored()));
    if let Ok(floors) = iris_e2ee::Floors::decode(input) {
        assert_eq!(iris_e2ee::Floors::decode(&floors.encode()), Ok(floors));
    }
    let (world, backup) = (&FIXTURE.world, &FIXTURE.backup);
    if let Ok(mut keys) = KeyEpoch::from_stored([stored.as_slice()]) {
        let _ = (keys.decrypt(FIXTURE.sent.incoming(&world.lists)), keys.take_changed_parts());
    }
    assert!(backup.decrypt(CONVERSATION, world.last, input).is_err());
    assert!(
        KeyBackup::from_device_copy(&world.lists[&user("alice")], &device("alice").prekeys, input).is_err()
    );
    if let Ok(key) = RecoveryKey::parse(&String::from_utf8_lossy(input)) {
        assert_eq!(RecoveryKey::parse(&key.reveal()).unwrap().reveal(), key.reveal());
    }
}

pub(crate) fn stored_seeds() -> Vec<Vec<u8>> {
    let users = [(user("alice"), iris_e2ee::Admission::default())].into();
    let floors =
        iris_e2ee::Floors::begin(FIXTURE.world.last, &iris_e2ee::Admissions { history_from: None, users });
    FIXTURE
        .stored
        .iter()
        .map(|value| without_end(value, 8))
        .chain([vec![b'G'; 52], floors.encode()])
        .collect()
}

//! Tests joining with a ratchet tree that a hostile member has made. The input is the nodes of the tree, and this file makes a valid
//! Welcome around it, by RFC 9420 sections 7.8, 8 and 12.4.3.

use chacha20::ChaCha20Rng;
use chacha20::rand_core::SeedableRng;
use chacha20poly1305::aead::Aead;
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};
use hkdf::Hkdf;
use hmac::{Hmac, Mac};
use hpke::kem::{X25519HkdfSha256, XWing};
use hpke::{Deserializable, Kem, OpModeS, Serializable};
use iris_e2ee::{KeyEventError, MlsGroup, NewEpoch, Random};
use mls_rs::group::{ExportedTree, Node};
use mls_rs::mls_rs_codec::MlsEncode;
use sha2::{Digest, Sha256};

use super::world::{CONVERSATION, index};
use super::{FIXTURE, device, sign, vector};

const JOINER_SECRET: [u8; 32] = [3; 32];
const TRANSCRIPT_HASH: [u8; 32] = [4; 32];

/// Returns the hash of the subtree that has `width` leaves from the leaf `first` on.
fn tree_hash(nodes: &[Option<Node>], first: usize, width: usize) -> Vec<u8> {
    let node = match nodes.get(2 * first + width - 1).and_then(Option::as_ref) {
        Some(Node::Leaf(leaf)) => Some(leaf).mls_encode_to_vec().unwrap(),
        Some(Node::Parent(parent)) => Some(parent).mls_encode_to_vec().unwrap(),
        None => vec![0],
    };
    let half = |first| vector(&tree_hash(nodes, first, width / 2));
    let input = match width {
        1 => [vec![1], u32::try_from(first).unwrap().to_be_bytes().to_vec(), node].concat(),
        _ => [vec![2], node, half(first), half(first + width / 2)].concat(),
    };
    Sha256::digest(input).to_vec()
}

fn labelled(label: &str, content: &[u8]) -> Vec<u8> {
    [vector(format!("MLS 1.0 {label}").as_bytes()), vector(content)].concat()
}

fn expand<const N: usize>(secret: &[u8], label: &str, context: &[u8]) -> [u8; N] {
    let (length, mut output) = (u16::try_from(N).unwrap().to_be_bytes(), [0; N]);
    Hkdf::<Sha256>::from_prk(secret)
        .unwrap()
        .expand_multi_info(&[&length, &labelled(label, context)], &mut output)
        .unwrap();
    output
}

fn encrypt<K: Kem>(key: &[u8], info: &[u8], plaintext: &[u8]) -> [Vec<u8>; 2] {
    let (key, random) = (Deserializable::from_bytes(key).unwrap(), &mut ChaCha20Rng::from_seed([5; 32]));
    let encrypt = hpke::single_shot_seal_with_rng::<hpke::aead::ChaCha20Poly1305, hpke::kdf::HkdfSha256, K>;
    let (encapsulated, ciphertext) = encrypt(&OpModeS::Base, &key, info, plaintext, &[], random).unwrap();
    [encapsulated.to_bytes().to_vec(), ciphertext]
}

/// Returns the encrypted GroupInfo for a tree, signed by a device at its leaf.
fn group_info(nodes: &[Option<Node>], author: &str) -> Vec<u8> {
    let tree_hash = tree_hash(nodes, 0, (nodes.len() / 2 + 1).next_power_of_two());
    // Leaves are signed for the real group id.
    let (id, epoch) = (vector(&device("alice").group().to_stored()[30..62]), 9_u64.to_be_bytes().to_vec());
    let context =
        [vec![0, 1, 0, 3], id, epoch, vector(&tree_hash), vector(&TRANSCRIPT_HASH), vector(&[])].concat();
    let (secret, _) = Hkdf::<Sha256>::extract(Some(&JOINER_SECRET), &[0; 32]);
    let confirmation_key: [u8; 32] = expand(&expand::<32>(&secret, "epoch", &context), "confirm", &[]);
    let tag =
        Hmac::<Sha256>::new_from_slice(&confirmation_key).unwrap().chain_update(TRANSCRIPT_HASH).finalize();
    let after = [vec![0xf1, 0xa0], vector(&FIXTURE.world.last.0.to_be_bytes())].concat();
    let key = device(author).key.member().key.0;
    let is_author = |node: &Option<Node>| matches!(node, Some(Node::Leaf(leaf)) if *leaf.signing_identity.signature_key == key);
    let leaf = u32::try_from(nodes.iter().position(is_author).unwrap_or(0) / 2).unwrap();
    let info = [context, vector(&after), vector(tag.as_bytes()), leaf.to_be_bytes().to_vec()].concat();
    let signature = vector(&sign(author, &[&labelled("GroupInfoTBS", &info)]));
    let secret: [u8; 32] = expand(&secret, "welcome", &[]);
    let cipher = ChaCha20Poly1305::new(&expand::<32>(&secret, "key", &[]).into());
    cipher
        .encrypt(&expand::<12>(&secret, "nonce", &[]).into(), [info, signature].concat().as_slice())
        .unwrap()
}

/// Returns the Welcome for Erin's one-time prekey, encrypted with X-Wing. It has a wrong path secret unless it is
/// Alice's.
fn welcome(nodes: &[Option<Node>], author: &str) -> Vec<u8> {
    let (package, info) = (&FIXTURE.one_time[4..], group_info(nodes, author));
    let path_secret = if author == "alice" { vec![0] } else { [vec![1], vector(&[6; 32])].concat() };
    let secrets = [vector(&JOINER_SECRET), path_secret, vector(&[])].concat();
    let [encapsulated, ciphertext] =
        encrypt::<X25519HkdfSha256>(&package[5..37], &labelled("Welcome", &info), &secrets);
    let reference = Sha256::digest(labelled("KeyPackage Reference", package));
    let secrets = [vector(&reference), vector(&encapsulated), vector(&ciphertext)].concat();
    let welcome = [vec![0, 1, 0, 3, 0, 3], vector(&secrets), vector(&info)].concat();
    let info = [b"iris welcome 1\0".as_slice(), &CONVERSATION.0].concat();
    encrypt::<XWing>(&device("erin").prekeys.signed_prekey()[9..1_225], &info, &welcome).concat()
}

fn join(tree: &[u8], author: &str) -> Option<Result<NewEpoch, KeyEventError>> {
    let (world, erin, welcome) =
        (&FIXTURE.world, device("erin"), welcome(ExportedTree::from_bytes(tree).ok()?.nodes(), author));
    let joined =
        MlsGroup::join(erin.place(world.next()), (&welcome, tree), (&erin.key, &erin.prekeys), &world.lists);
    Some(joined.map(|joined| joined.epoch))
}

/// A device that has joined can store its state, and remove Alice.
pub(crate) fn run(input: &[u8]) {
    // This file reads the tree without a bound, and a blank node takes hundreds of bytes in memory.
    let input = &input[..input.len().min(8_192)];
    assert!(join(&vector(input), "erin").is_none_or(|joined| joined.is_err()));
    let _ = join(&vector(input), "bob");
    if let Some(Ok(epoch)) = join(&vector(input), "alice") {
        let (group, world) = (MlsGroup::from_stored(&epoch.group.to_stored()).unwrap(), &FIXTURE.world);
        group.re_key(world.next(), &[], &[world.member("alice")], &mut Random::from_seed(&[1; 32])).unwrap();
    }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let trees = FIXTURE.key_events[..2].iter().map(|key_event| key_event[index(key_event).tree()].to_vec());
    trees.inspect(|tree| drop(join(tree, "alice").unwrap().unwrap())).map(|tree| tree[2..].to_vec()).collect()
}

//! Tests the decoders of published user keys, of invitations, and of boxes with their content.

use std::sync::LazyLock;

use chacha20::ChaCha20Rng;
use chacha20::rand_core::SeedableRng;
use hpke::kem::XWing;
use hpke::{Deserializable, Kem, OpModeS, Serializable};
use iris_e2ee::{DeviceList, Invitation, InvitationSecret, KeyBackup, PublishedKey, Signer, UserKeyPair};
use iris_types::KeyEventNumber;
use iris_types::limits::BOX_EARLIER_ROOT_KEYS_MAX;

use super::world::{CONVERSATION, NOW, user};
use super::{FIXTURE, device, sign, without_end};

const NUMBER: KeyEventNumber = KeyEventNumber(9);

/// Alice's device list, with an entry that names her key backup.
static LIST: LazyLock<DeviceList> = LazyLock::new(|| {
    let mut list = FIXTURE.world.lists[&user("alice")].clone();
    let entry = list.next_entry(FIXTURE.backup.list_change(), Signer::Device(&device("alice").key), NOW);
    list.append(&entry.unwrap()).unwrap();
    list
});

/// An invitation for Erin, and the key pair that opens her boxes.
static INVITED: LazyLock<(Vec<u8>, UserKeyPair)> = LazyLock::new(|| {
    let secret = InvitationSecret::from_bytes(&[3; 32]);
    let pair = KeyBackup::from_invitation(user("erin"), &secret).user_key_pairs().next().unwrap();
    (secret.invitation(false).encode(), pair)
});

/// Returns a box for Erin with any content, as everybody can make one.
fn seal(content: &[u8]) -> Vec<u8> {
    let key = <XWing as Kem>::PublicKey::from_bytes(&INVITED.0[2..]).unwrap();
    let info = [b"iris box 1\0", &CONVERSATION.0[..], &NUMBER.0.to_be_bytes(), b"\x04erin"].concat();
    let encrypt =
        hpke::single_shot_seal_with_rng::<hpke::aead::ChaCha20Poly1305, hpke::kdf::HkdfSha256, XWing>;
    let random = &mut ChaCha20Rng::from_seed([4; 32]);
    let (encapsulated, ciphertext) = encrypt(&OpModeS::Base, &key, &info, content, &[], random).unwrap();
    [&encapsulated.to_bytes(), ciphertext.as_slice()].concat()
}

/// The input is an invitation, a box, the content of a box, or a user key of Alice without its signature.
pub(crate) fn run(input: &[u8]) {
    if let Ok(invitation) = Invitation::decode(input) {
        assert_eq!(invitation.encode(), input);
    }
    let _ = PublishedKey::from_stored(input);
    let signed = [input, &sign("alice", &[b"iris user key 1\0\x05alice", input])].concat();
    if let Ok(published) = PublishedKey::verify(&LIST, &signed) {
        assert!(PublishedKey::from_stored(&published.to_stored()).unwrap().key_for(&LIST).is_some());
    }
    let (_, pair) = &*INVITED;
    let _ = pair.open(CONVERSATION, NUMBER, input);
    let content = pair.open(CONVERSATION, NUMBER, &seal(input));
    assert!(content.is_some() || input.len() != 32);
    if let Some(content) = content {
        assert_eq!(input.len(), 32 + 40 * content.earlier.len());
        assert!(content.earlier.len() <= BOX_EARLIER_ROOT_KEYS_MAX);
        assert!(content.earlier.iter().all(|root| root.key_event() < NUMBER));
    }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let published = FIXTURE.backup.publish(&LIST, &device("alice").key).unwrap();
    let with_earlier = [&[5; 32][..], &3_u64.to_be_bytes(), &[6; 32]].concat();
    vec![without_end(&published, 64), INVITED.0.clone(), seal(&[5; 32]), vec![5; 32], with_earlier]
}

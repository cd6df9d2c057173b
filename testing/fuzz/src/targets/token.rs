//! Tests the verification of tokens. Only tokens that were made with the secret are accepted, for their user and until
//! they expire.

use iris_edge::TokenSecret;
use iris_edge::token::{VerifiedToken, mint, verify};
use iris_types::{DeviceId, Timestamp, UserId};

const NOW: Timestamp = Timestamp(1_700_000_000_000);

pub(crate) fn run(input: &[u8]) {
    let (Ok(secret), Ok(device)) =
        (TokenSecret::new(b"0123456789abcdefghijklmnopqrstuv"), DeviceId::new("phone"))
    else {
        panic!("a secret and a name that are valid are refused")
    };
    if let Ok(VerifiedToken { user, .. }) = verify(&secret, true, input, &device, NOW) {
        assert_eq!(user.as_str(), "alice", "a token that nobody minted is accepted");
    }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let (Ok(secret), Ok(user)) =
        (TokenSecret::new(b"0123456789abcdefghijklmnopqrstuv"), UserId::new("alice"))
    else {
        return Vec::new();
    };
    let device = DeviceId::new("phone").ok();
    let minted = |device, at| mint(&secret, &user, device, Timestamp(at), 600, "one").map(String::into_bytes);
    let times = [NOW.0, NOW.0 - 3_600_000, NOW.0 + 3_600_000];
    times.into_iter().flat_map(|at| [minted(None, at), minted(device.as_ref(), at)]).flatten().collect()
}

//! The safety number of two users, with which they check that the server has given both the right device lists.

use std::fmt;

use crate::codec::VERSION;
use crate::crypto::fingerprint;
use crate::device_list::{DeviceList, IdentityHash};

/// Number of groups of five digits that each user contributes.
const GROUPS: usize = 6;

/// 60 digits that are the same for both users. They depend only on the identity hashes, so new devices do not change them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SafetyNumber {
    groups: Vec<u64>,
    own: IdentityHash,
    other: IdentityHash,
}

impl SafetyNumber {
    #[must_use]
    pub fn of(own: &DeviceList, other: &DeviceList) -> Self {
        let (one, two) = (half(own), half(other));
        let halves = if one <= two { [one, two] } else { [two, one] };
        Self { groups: halves.concat(), own: own.identity(), other: other.identity() }
    }

    /// Returns the content of the QR code that this user shows: `version 1 · own identity hash 32 · the other's 32`.
    #[must_use]
    pub fn qr_code(&self) -> Vec<u8> {
        qr_code(self.own, self.other)
    }

    /// Returns `true` if the QR code that the other user shows has the same two identity hashes.
    #[must_use]
    pub fn matches(&self, scanned: &[u8]) -> bool {
        scanned == qr_code(self.other, self.own)
    }
}

fn qr_code(shown_by: IdentityHash, shown_to: IdentityHash) -> Vec<u8> {
    [[VERSION].as_slice(), &shown_by.0, &shown_to.0].concat()
}

fn half(list: &DeviceList) -> Vec<u64> {
    let hash = fingerprint(&list.identity().0, list.user().as_bytes());
    let number = |bytes: &[u8]| bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte));
    hash.chunks(5).take(GROUPS).map(|bytes| number(bytes) % 100_000).collect()
}

/// Writes 12 groups of five digits.
impl fmt::Display for SafetyNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let groups: Vec<String> = self.groups.iter().map(|group| format!("{group:05}")).collect();
        f.write_str(&groups.join(" "))
    }
}

//! Identifies the device that has signed a message.
//!
//! A device keeps a text for longer than it can read the signature: the server may have only a stub, or the root key may be
//! lost. So it stores the signer with the text, and compares that with the devices that are reported lost later.

/// The first 8 bytes of a device's public key. A thief who chooses the bytes of another device only has more texts marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyPrefix(pub u64);

/// The device that has signed a message.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Signer {
    Known(KeyPrefix),
    /// The signature cannot be read. `lost` has the author's devices that count as lost at the time of the message.
    Unknown {
        lost: Vec<KeyPrefix>,
    },
}

impl Signer {
    #[must_use]
    pub const fn known(&self) -> Option<KeyPrefix> {
        match self {
            Self::Known(key) => Some(*key),
            Self::Unknown { .. } => None,
        }
    }

    /// Returns `true` if the signature cannot be read, and a lost device can have made it. `stored` is the signer that the
    /// reader has stored earlier. Without one, it can be any device.
    #[must_use]
    pub fn may_be_lost(&self, stored: Option<KeyPrefix>) -> bool {
        match self {
            Self::Known(_) => false,
            Self::Unknown { lost } => lost.iter().any(|key| stored.is_none_or(|stored| stored == *key)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_loss_counts_only_where_no_signer_is_stored() {
        let unknown = Signer::Unknown { lost: vec![KeyPrefix(1), KeyPrefix(2)] };
        assert!(unknown.may_be_lost(Some(KeyPrefix(2))));
        assert!(!unknown.may_be_lost(Some(KeyPrefix(3))));
        assert!(unknown.may_be_lost(None));
        assert!(!Signer::Unknown { lost: Vec::new() }.may_be_lost(None));
    }
}

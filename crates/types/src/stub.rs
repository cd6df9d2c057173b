//! Stubs: the bodies that take the place of removed ones.
//!
//! A stub has the kind of a change of a group, with a number that no change has. So clients that know no stubs show it
//! as a change of an unknown kind, and rows and frames need no other layout for it.
//!
//! ```text
//! 0   1  128
//! 1   1  kind of the removed body
//! 2   8  its key event, 0 if it had none
//! 10  32 SHA-256 of its bytes
//! ```

use bytes::Bytes;
use sha2::{Digest, Sha256};

use crate::{Attributes, Body, BodyKind, KeyEventNumber};

/// First byte of a stub.
const MARK: u8 = 128;

/// The facts that remain of a removed body. They suffice to recognise a retry, and to continue a transcript.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stub {
    pub kind: BodyKind,
    pub key_event: Option<KeyEventNumber>,
    /// SHA-256 of the body's bytes.
    pub hash: [u8; 32],
}

impl Stub {
    /// Returns the facts that remain when `body` is removed. For a stub, these are the facts that it holds.
    #[must_use]
    pub fn of(body: &Body) -> Self {
        body.as_stub().unwrap_or_else(|| Self {
            kind: body.kind(),
            key_event: body.key_event().filter(|number| *number != KeyEventNumber::ZERO),
            hash: Sha256::digest(body.bytes()).into(),
        })
    }
}

impl Body {
    /// Returns the stub that replaces this body when it is removed. It keeps the attributes, except for file and
    /// mentions. The stub of a stub is the same stub.
    #[must_use]
    pub fn to_stub(&self) -> Self {
        let stub = Stub::of(self);
        let mut bytes = vec![MARK, stub.kind.0];
        bytes.extend_from_slice(&stub.key_event.unwrap_or_default().0.to_be_bytes());
        bytes.extend_from_slice(&stub.hash);
        let attributes = Attributes {
            file: None,
            mentions: Vec::new(),
            mentions_all: false,
            structure: None,
            ..self.attributes().clone()
        };
        Self::of_change(Bytes::from(bytes)).with_attributes(attributes)
    }

    /// Returns the facts that a stub holds, `None` for any other body. Ask this before treating a body of the kind
    /// [`BodyKind::CHANGE`] as a change of a group.
    #[must_use]
    pub fn as_stub(&self) -> Option<Stub> {
        if self.kind() != BodyKind::CHANGE {
            return None;
        }
        let (&[MARK, kind], rest) = self.bytes().split_first_chunk::<2>()? else { return None };
        let (key_event, hash) = rest.split_first_chunk::<8>()?;
        let key_event = KeyEventNumber(u64::from_be_bytes(*key_event));
        Some(Stub {
            kind: BodyKind(kind),
            key_event: (key_event != KeyEventNumber::ZERO).then_some(key_event),
            hash: hash.try_into().ok()?,
        })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{Change, FileId};

    #[test]
    fn stub_keeps_key_event_and_hash_and_is_no_known_change() {
        let bytes = Bytes::from_static(b"\0\0\0\0\0\0\0\x05secret");
        let attributes =
            Attributes { quiet: true, file: Some(FileId::from_bytes([1; 16])), ..Attributes::new() };
        let body = Body::new(BodyKind::ENCRYPTED, bytes.clone()).unwrap().with_attributes(attributes);
        let stub = body.to_stub();
        let hash = Sha256::digest(&bytes[..]).into();
        assert_eq!(
            stub.as_stub(),
            Some(Stub { kind: BodyKind::ENCRYPTED, key_event: Some(KeyEventNumber(5)), hash })
        );
        assert_eq!(*stub.attributes(), Attributes { quiet: true, ..Attributes::new() });
        assert_eq!(stub.to_stub(), stub);
        assert!(Change::from_body(&stub).is_err());
        assert_eq!(body.as_stub(), None);
        assert_eq!(Change::Joined.to_body().as_stub(), None);
    }
}

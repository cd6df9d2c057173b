//! Data at the start of each benchmark message. It tells the receiver which message this is and when it was to be sent.

use bytes::Bytes;
use iris_types::{Body, BodyKind};

/// Kind byte of the bodies of benchmark messages. It has no meaning, so the server does not inspect the
/// bodies.
const KIND: BodyKind = BodyKind(9);
/// Beginning of an encrypted body: the number of the key event that [`crate::key_logs`] writes.
const KEY_EVENT: [u8; 8] = 1_u64.to_be_bytes();

/// The first 16 bytes of a benchmark message's body, from which the receiver computes the latency and detects lost or
/// reordered messages. The rest of the body is padding. In an encrypted body they follow the number of the key event.
///
/// ```text
/// 0  8 intended time of the send, microseconds of the generator's clock, big-endian
/// 8  4 number of the sender
/// 12 4 number of the message among those from this sender to this recipient: 0, 1, 2, ...
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageTag {
    pub intended_us: u64,
    pub sender: u32,
    pub number: u32,
}

impl MessageTag {
    pub const BYTES: usize = 16;

    /// Returns a message body that is a copy of the padding `filling` with this tag in its first 16 bytes. Returns
    /// `None` if `filling` is shorter than the tag, or too long for a body.
    pub fn body(self, filling: &[u8]) -> Option<Body> {
        let mut bytes = filling.to_vec();
        self.put(&mut bytes)?;
        Body::new(KIND, Bytes::from(bytes)).ok()
    }

    /// Returns a body that the server takes for an encrypted one, with `length` bytes after the number of the key event.
    /// The padding is random, because ciphertext cannot be compressed. Returns `None` if `length` does not fit.
    pub(crate) fn encrypted_body(self, length: usize, random: &mut fastrand::Rng) -> Option<Body> {
        let mut bytes = vec![0; KEY_EVENT.len() + length];
        let (key_event, rest) = bytes.split_at_mut(KEY_EVENT.len());
        key_event.copy_from_slice(&KEY_EVENT);
        random.fill(rest);
        self.put(rest)?;
        Body::new(BodyKind::ENCRYPTED, Bytes::from(bytes)).ok()
    }

    fn put(self, bytes: &mut [u8]) -> Option<()> {
        bytes.get_mut(..8)?.copy_from_slice(&self.intended_us.to_be_bytes());
        bytes.get_mut(8..12)?.copy_from_slice(&self.sender.to_be_bytes());
        bytes.get_mut(12..16)?.copy_from_slice(&self.number.to_be_bytes());
        Some(())
    }

    pub fn read(body: &Body) -> Option<Self> {
        let start = if body.kind() == BodyKind::ENCRYPTED { KEY_EVENT.len() } else { 0 };
        let bytes = body.bytes().get(start..)?;
        Some(Self {
            intended_us: u64::from_be_bytes(bytes.get(..8)?.try_into().ok()?),
            sender: u32::from_be_bytes(bytes.get(8..12)?.try_into().ok()?),
            number: u32::from_be_bytes(bytes.get(12..16)?.try_into().ok()?),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_reads_back_and_a_short_body_has_none() {
        let tag = MessageTag { intended_us: 0x0102_0304_0506_0708, sender: 9, number: 10 };
        assert_eq!(tag.body(&[7; 20]).as_ref().and_then(MessageTag::read), Some(tag));
        assert_eq!(tag.body(&[7; 15]), None);
        assert_eq!(
            Body::new(KIND, Bytes::from_static(b"short")).ok().as_ref().and_then(MessageTag::read),
            None
        );
    }

    #[test]
    fn encrypted_bodies_name_the_key_event_and_share_no_padding() {
        let tag = MessageTag { intended_us: 7, sender: 9, number: 10 };
        let mut random = fastrand::Rng::with_seed(1);
        let bodies: Vec<Body> = (0..2).filter_map(|_| tag.encrypted_body(200, &mut random)).collect();
        assert_eq!(bodies.iter().map(MessageTag::read).collect::<Vec<_>>(), [Some(tag); 2]);
        assert!(bodies[0].bytes().starts_with(&KEY_EVENT));
        let same = bodies[0].bytes().iter().zip(bodies[1].bytes().iter()).filter(|(one, other)| one == other);
        assert!(same.count() < KEY_EVENT.len() + MessageTag::BYTES + 5);
    }
}

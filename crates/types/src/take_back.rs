//! The statement with which an author deletes an own message in a conversation where the author may not write.
//!
//! It travels as an attribute of its own stub. So it has no room for words, and clients that do not know it treat it like any
//! other quiet stub.
//!
//! ```text
//! 0   16 id of the deleted message
//! 16  32 public key of the signing device
//! 48  64 signature of conversation, author and that id
//! ```

use crate::{Attributes, Body, BodyKind, MessageId, RemovedMessage};

/// A device's signed word that its user deletes the own message `target`. The server checks no signature.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TakeBack {
    pub target: MessageId,
    pub key: [u8; 32],
    pub signature: [u8; 64],
}

impl TakeBack {
    #[must_use]
    pub const fn new(target: MessageId, key: [u8; 32], signature: [u8; 64]) -> Self {
        Self { target, key, signature }
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        [&self.target.to_bytes()[..], &self.key, &self.signature].concat()
    }

    /// Reads a statement. Returns `None` for any other bytes.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let (target, rest) = bytes.split_first_chunk()?;
        let (key, signature) = rest.split_first_chunk()?;
        Some(Self::new(MessageId::from_bytes(*target).ok()?, *key, signature.try_into().ok()?))
    }

    /// Returns the message with this statement. `removes` names its target and the edits of that.
    #[must_use]
    pub fn to_body(&self, removes: Vec<RemovedMessage>) -> Body {
        let attributes =
            Attributes { quiet: true, removes, take_back: Some(Box::new(self.clone())), ..Attributes::new() };
        Body::unchecked(BodyKind::CONTENT, self.encode().into()).with_attributes(attributes).to_stub()
    }
}

impl Body {
    /// Returns the statement if this body is exactly one that [`TakeBack::to_body`] makes.
    #[must_use]
    pub fn as_take_back(&self) -> Option<&TakeBack> {
        let Attributes { take_back, removes, .. } = self.attributes();
        take_back.as_deref().filter(|statement| statement.to_body(removes.clone()) == *self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Seq, Timestamp};

    #[test]
    fn statement_is_a_quiet_stub_that_carries_nothing_else() {
        let statement = TakeBack::new(MessageId::from_parts(Timestamp(5), [1; 10]), [2; 32], [3; 64]);
        let body = statement.to_body(vec![RemovedMessage::new(Seq(7), statement.target)]);
        assert_eq!(body.as_take_back(), Some(&statement));
        assert!(body.as_stub().is_some() && body.attributes().quiet);
        assert_eq!(Attributes::decode(&body.attributes().encode()).as_ref(), Ok(body.attributes()));
        assert_eq!(TakeBack::decode(&statement.encode()[1..]), None);

        let loud = Attributes { quiet: false, ..body.attributes().clone() };
        assert_eq!(body.clone().with_attributes(loud).as_take_back(), None);
        let words =
            Body::unchecked(BodyKind::TEXT, "words".into()).with_attributes(body.attributes().clone());
        assert_eq!([words.as_take_back(), words.to_stub().as_take_back()], [None, None]);
    }
}

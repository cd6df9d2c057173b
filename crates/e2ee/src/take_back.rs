//! Signs and verifies the statement with which an author takes a message back. Unlike a deletion, it needs no key epoch.

use iris_types::{ConversationId, MessageId, TakeBack, UserId};

use crate::codec::Writer;
use crate::crypto::{Label, PublicKey};
use crate::device_key::{DeviceKey, Member};
use crate::device_list::DeviceList;

fn signed(conversation: ConversationId, author: &UserId, target: MessageId) -> Vec<u8> {
    Writer::default().bytes(&conversation.0).name(author.as_bytes()).bytes(&target.to_bytes()).finish()
}

impl DeviceKey {
    /// Returns the statement that this device's user deletes the own message `target`.
    #[must_use]
    pub fn take_back(&self, conversation: ConversationId, target: MessageId) -> TakeBack {
        let Member { user, key, .. } = self.member();
        TakeBack::new(
            target,
            key.0,
            self.key().sign(Label::TAKE_BACK, &[&signed(conversation, user, target)]),
        )
    }
}

impl DeviceList {
    /// Returns the present or former device of this list that has signed a statement for this conversation.
    #[must_use]
    pub fn signer_of(&self, conversation: ConversationId, statement: &TakeBack) -> Option<Member> {
        let key = PublicKey(statement.key);
        let member = self.all_members().find(|member| member.key == key)?;
        let signed = signed(conversation, &member.user, statement.target);
        key.verifies(Label::TAKE_BACK, &[&signed], &statement.signature).then(|| member.clone())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{DeviceId, Timestamp};

    use super::*;
    use crate::Random;

    #[test]
    fn statement_counts_only_for_its_identity_conversation_and_message() {
        let mut random = Random::from_seed(&[1; 32]);
        let mut device =
            || DeviceKey::generate(UserId::new("bob").unwrap(), DeviceId::new("a").unwrap(), &mut random);
        let own = device();
        let list = DeviceList::create(&own, Timestamp(1));
        let here = ConversationId([1; 16]);
        let id = |byte: u8| MessageId::from_parts(Timestamp(5), [byte; 10]);
        let statement = own.take_back(here, id(1));
        assert_eq!(list.signer_of(here, &statement).as_ref(), Some(own.member()));
        assert_eq!(list.signer_of(ConversationId([2; 16]), &statement), None);
        assert_eq!(list.signer_of(here, &TakeBack::new(id(2), statement.key, statement.signature)), None);
        assert_eq!(list.signer_of(here, &device().take_back(here, id(1))), None);
    }
}

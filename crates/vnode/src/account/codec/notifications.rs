//! Subscriptions, and the calls about notifications, as bytes.
//!
//! ```text
//! subscription  endpoint · key of the device · authentication secret 16 · signing key 32 · contact · hides names 1
//! ```

use bytes::BufMut;
use iris_types::{Offset, Seq};

use super::Field;
use crate::account::notifications::{
    Audience, Mention, NotificationCall, NotificationOutcome, Subscriber, TestResult,
};
use crate::account::state::Subscription;
use crate::codec::{Malformed, Reader, put_sized, put_varint};

value!(String, |value, into| put_sized(into, value.as_bytes()), |reader| {
    String::from_utf8(reader.sized()?.to_vec()).map_err(|_| reader.malformed())
});
value!(Seq, |value, into| put_varint(into, value.0), |reader| reader.seq());
value!(Offset, |value, into| put_varint(into, value.0), |reader| reader.varint().map(Self));
value!(Box<Subscription>, |value, into| (**value).put(into), |reader| Field::read(reader).map(Self::new));

record!(Subscription: endpoint, device_key, auth, signing_key, contact, hides_names);
record!(Audience: user, unread, subscribed, others);
record!(Subscriber: device, subscription);
record!(TestResult: device, outcome);

// A mention ends its call, and is left out if there is none, because cores of Iris 0.2 do not know the field.
value!(
    Mention,
    |value, into| if value.0 != Seq::ZERO {
        value.0.put(into);
    },
    |reader| if reader.is_empty() { Ok(Self(Seq::ZERO)) } else { reader.seq().map(Self) }
);
variants!(NotificationCall:
    1 Subscribe { secret, subscription },
    2 Unsubscribe { secret },
    3 Test { secret },
    4 Select { conversation, seq, offset, mention },
    5 Forget { subscription },
    6 Find { secret, endpoint }
);
variants!(NotificationOutcome: 1 Sent, 2 Gone, 3 Refused, 4 Unreachable, 5 NotAllowed, 6 Dropped);

#[cfg(test)]
mod tests {
    use iris_types::ConversationId;

    use super::*;
    use crate::account::AccountCall;

    #[test]
    fn selection_without_a_mention_has_the_released_layout() {
        for (mention, end) in [(Seq::ZERO, &[1, 2, 3][..]), (Seq(1), &[1, 2, 3, 1][..])] {
            let call = AccountCall::Notifications(NotificationCall::Select {
                conversation: ConversationId([1; 16]),
                seq: Seq(2),
                offset: Offset(3),
                mention: Mention(mention),
            });
            let bytes = call.encode();
            assert!(bytes.ends_with(end));
            assert_eq!(AccountCall::decode(&bytes), Ok(call));
        }
    }
}

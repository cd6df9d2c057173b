//! Decides which notification has which topic. Time is an argument.
//!
//! While a device is away, its push service keeps only the newest notification of each topic (RFC 8030 section 5.4). Google's
//! keeps four topics and drops any others. It also keeps only 100 notifications without a topic, and then drops them all. So:
//!
//! - The first notification of a conversation has no topic. Nothing can replace it, also not after a restart.
//! - Further ones get one of the device's four topics, so that a lively conversation does not fill the store.
//! - A topic belongs to one conversation at a time. If none is free, the notification has none.

use std::collections::BTreeMap;

use iris_server_limits::{ARRIVALS_MAX, WEB_PUSH_TOPIC_MS, WEB_PUSH_TOPICS_MAX};
use iris_types::{ConversationId, Monotonic};

use super::sender::Recipient;

/// The conversations of which devices were notified lately. It holds at most [`ARRIVALS_MAX`].
#[derive(Default)]
pub(super) struct Topics(BTreeMap<(Recipient, ConversationId), Notified>);

struct Notified {
    at: Monotonic,
    topic: Option<u8>,
}

impl Topics {
    /// Returns the number of the topic for a notification, or `None` if it must have none.
    pub(super) fn choose(
        &mut self,
        recipient: Recipient,
        conversation: ConversationId,
        now: Monotonic,
    ) -> Option<u8> {
        let all = (recipient, ConversationId([0; 16]))..=(recipient, ConversationId([u8::MAX; 16]));
        let is_free = |topic: &u8| self.0.range(all.clone()).all(|(_, other)| other.topic != Some(*topic));
        let topic =
            self.0.get(&(recipient, conversation))?.topic.or_else(|| (0..WEB_PUSH_TOPICS_MAX).find(is_free));
        self.0.insert((recipient, conversation), Notified { at: now, topic });
        topic
    }

    /// Records that a push service has accepted a notification. If too many are recorded, the next one has no topic either.
    pub(super) fn record(&mut self, recipient: Recipient, conversation: ConversationId, now: Monotonic) {
        if self.0.len() < ARRIVALS_MAX {
            self.0.entry((recipient, conversation)).or_insert(Notified { at: now, topic: None });
        }
    }

    /// Forgets the conversations that have been quiet for some time, which frees their topics.
    pub(super) fn expire(&mut self, now: Monotonic) {
        self.0.retain(|_, notified| now.millis_since(notified.at) < WEB_PUSH_TOPIC_MS);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn notify(topics: &mut Topics, device: u8, chat: u8, now: u64) -> Option<u8> {
        let topic = topics.choose(Recipient([device; 32]), ConversationId([chat; 16]), Monotonic(now));
        topics.record(Recipient([device; 32]), ConversationId([chat; 16]), Monotonic(now));
        topic
    }

    #[test]
    fn four_lively_chats_have_a_topic_each_until_they_are_quiet() {
        let mut topics = Topics::default();
        let mut round = |device| [0, 1, 2, 3, 4, 255].map(|chat| notify(&mut topics, device, chat, 0));
        for device in [1, 2] {
            assert_eq!(round(device), [None; 6]);
            assert_eq!([round(device), round(device)], [[Some(0), Some(1), Some(2), Some(3), None, None]; 2]);
        }
        assert_eq!([0, 4].map(|chat| notify(&mut topics, 1, chat, 1)), [Some(0), None]);
        topics.expire(Monotonic(WEB_PUSH_TOPIC_MS));
        assert_eq!(
            [4, 1, 0].map(|chat| notify(&mut topics, 1, chat, WEB_PUSH_TOPIC_MS)),
            [Some(1), None, Some(0)]
        );
    }

    #[test]
    fn notification_has_no_topic_until_one_of_its_chat_is_accepted() {
        let mut topics = Topics::default();
        assert_eq!(topics.choose(Recipient([1; 32]), ConversationId([1; 16]), Monotonic(0)), None);
        assert_eq!([0, 1].map(|now| notify(&mut topics, 1, 1, now)), [None, Some(0)]);
    }
}

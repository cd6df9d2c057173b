//! Turns a due message or a test into notifications, with the help of the user's vnode.

use std::sync::{Arc, Weak};
use std::time::Duration;

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use iris_core::{Core, TestReply};
use iris_types::limits::{
    API_CALL_MS_MAX, SENDER_NAME_MS_MAX, WEB_PUSH_TEST_WAIT_MS_MAX, WEB_PUSH_WAIT_MS_MAX,
};
use iris_types::{ConversationTitle, UserId};
use iris_worker::Arrival;
use iris_worker::account::{
    AccountAnswer, AccountCall, Audience, NotificationCall, NotificationOutcome as Outcome, Subscriber,
    Subscription, TestResult,
};
use serde_json::{Value, json};
use tokio::sync::oneshot;
use tokio::task::JoinSet;

use super::outcomes::Outcomes;
use super::sender::{Failure, Notification, Sender};

/// Bytes of a topic before it is encoded. RFC 8030 allows 32 characters.
const TOPIC_BYTES: usize = 24;

/// The parts that all tasks for notifications share.
pub(super) struct Notifier {
    /// The first core of this process. It passes calls on to the owner of a user's vnode, which may have changed meanwhile.
    pub(super) core: Weak<Core>,
    pub(super) sender: Sender,
    pub(super) outcomes: Arc<Outcomes>,
}

impl Notifier {
    /// Returns the user of a message, and a notification for each device that has to be told of it.
    pub(super) async fn prepare(self: Arc<Self>, arrival: Box<Arrival>) -> (UserId, Vec<Notification>) {
        let Arrival { user, conversation, seq, offset, from, with, .. } = *arrival;
        let select = AccountCall::Notifications(NotificationCall::Select { conversation, seq, offset });
        let Some(AccountAnswer::Audience(audience)) = self.call(&user, select, API_CALL_MS_MAX).await else {
            self.outcomes.count(Outcome::Dropped);
            self.outcomes.explain("a user's subscriptions could not be read".to_owned());
            return (user, Vec::new());
        };
        let nameless = json!({"user": user.as_str(), "conversation": conversation.to_string(), "unread": audience.unread});
        let mut named = nameless.clone();
        if audience.subscribed.iter().any(|one| !one.subscription.hides_names) {
            named["from"] = from.as_str().into();
            named["name"] = match self.call(&from, AccountCall::ReadProfile, SENDER_NAME_MS_MAX).await {
                Some(AccountAnswer::Profile { name: Some(name), .. }) => name.as_str().into(),
                _ => from.as_str().into(),
            };
            if let ConversationTitle::Group(title) = &with {
                named["group"] = title.as_str().into();
            }
        }
        let notifications = audience.subscribed.into_iter().map(|Subscriber { subscription, .. }| {
            let content = if subscription.hides_names { &nameless } else { &named };
            notification(&user, subscription, content, &conversation.0)
        });
        let notifications = notifications.collect();
        (user, notifications)
    }

    pub(super) async fn notify(self: Arc<Self>, notification: Notification) {
        self.send(notification, WEB_PUSH_WAIT_MS_MAX).await;
    }

    /// Sends a test to each subscribed device, and answers with the results.
    pub(super) async fn test(self: Arc<Self>, audience: Box<Audience>, reply: TestReply) {
        let Audience { user, subscribed, others, .. } = *audience;
        let (content, mut tests) = (json!({"user": user.as_str(), "test": true}), JoinSet::new());
        for Subscriber { device, subscription } in subscribed {
            let (notifier, test) = (Arc::clone(&self), notification(&user, subscription, &content, b"test"));
            tests.spawn(async move {
                TestResult { device, outcome: Some(notifier.send(test, WEB_PUSH_TEST_WAIT_MS_MAX).await) }
            });
        }
        let mut results = tests.join_all().await;
        results.extend(others.into_iter().map(|device| TestResult { device, outcome: None }));
        results.sort_by(|one, other| one.device.cmp(&other.device));
        reply.send(&AccountAnswer::Tested { results });
    }

    async fn send(&self, notification: Notification, wait_ms: u64) -> Outcome {
        let outcome = match self.sender.send(&notification, Duration::from_millis(wait_ms)).await {
            Ok(outcome) => outcome,
            Err(Failure { outcome, reason }) => {
                self.outcomes.explain(reason);
                outcome
            }
        };
        if outcome == Outcome::Gone {
            // If this fails, the next notification tries again.
            let forget = NotificationCall::Forget { subscription: notification.subscription };
            self.call(&notification.user, AccountCall::Notifications(forget), API_CALL_MS_MAX).await;
        }
        self.outcomes.count(outcome);
        outcome
    }

    /// Makes a call about a user's account. Returns `None` if there is no answer in time.
    async fn call(&self, user: &UserId, call: AccountCall, wait_ms: u64) -> Option<AccountAnswer> {
        let (sender, receiver) = oneshot::channel();
        self.core.upgrade()?.call_account(
            user.clone(),
            call,
            Box::new(move |answer| drop(sender.send(answer))),
        );
        let answer = tokio::time::timeout(Duration::from_millis(wait_ms), receiver).await;
        Some(answer.ok()?.ok()?.of_account_call())
    }
}

/// Returns a notification that replaces earlier ones about the same `subject`. Its topic depends on a secret of the device,
/// so that the push service cannot tell which devices share a conversation.
fn notification(user: &UserId, subscription: Subscription, content: &Value, subject: &[u8]) -> Notification {
    let key = hmac::Key::new(hmac::HMAC_SHA256, &subscription.auth);
    let topic = hmac::sign(&key, &[b"topic ", user.as_bytes(), b" ", subject].concat());
    let topic = BASE64.encode(&topic.as_ref()[..TOPIC_BYTES]);
    Notification { user: user.clone(), subscription, topic, content: content.to_string() }
}

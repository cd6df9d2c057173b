//! Turns a due message or a test into notifications, with the help of the user's vnode.

use std::sync::{Arc, Weak};
use std::time::Duration;

use iris_core_runtime::{Core, TestReply};
use iris_server_limits::{SENDER_NAME_MS_MAX, WEB_PUSH_TEST_WAIT_MS_MAX};
use iris_types::limits::API_CALL_MS_MAX;
use iris_types::{ConversationTitle, UserId};
use iris_worker::Arrival;
use iris_worker::account::{
    AccountAnswer, AccountCall, Audience, Mention, NotificationCall, NotificationOutcome as Outcome,
    Subscriber, Subscription, TestResult,
};
use serde_json::{Value, json};
use tokio::sync::oneshot;
use tokio::task::JoinSet;

use super::outcomes::Outcomes;
use super::sender::{Notification, Report, Sender};

/// The parts that all tasks for notifications share.
pub(super) struct Notifier {
    /// The first core of this process. It passes calls on to the owner of a user's vnode, which may have changed meanwhile.
    pub(super) core: Weak<Core>,
    pub(super) sender: Sender,
    pub(super) outcomes: Arc<Outcomes>,
}

impl Notifier {
    /// Returns a notification for each device that has to be told of a message.
    pub(super) async fn prepare(&self, arrival: &Arrival) -> Vec<Notification> {
        let Arrival { user, conversation, seq, offset, mention, from, with, .. } = arrival.clone();
        let mention = Mention(mention);
        let select =
            AccountCall::Notifications(NotificationCall::Select { conversation, seq, offset, mention });
        let Some(AccountAnswer::Audience(mut audience)) = self.call(&user, select, API_CALL_MS_MAX).await
        else {
            self.outcomes.count(Outcome::Dropped);
            self.outcomes.explain("this core", "a user's subscriptions could not be read");
            return Vec::new();
        };
        let mut nameless = json!({"user": user.as_str(), "conversation": conversation.to_string(), "unread": audience.unread});
        if arrival.is_deletion {
            nameless["deleted"] = true.into();
            // A device that hides names shows no text either.
            audience.subscribed.retain(|one| !one.subscription.hides_names);
        }
        let mut named = nameless.clone();
        if audience.subscribed.iter().any(|one| !one.subscription.hides_names) {
            named["from"] = from.as_str().into();
            named["name"] = self.name_of(&from).await.into();
            if let ConversationTitle::Group(title) = &with {
                named["group"] = title.as_str().into();
            }
        }
        let notifications = audience.subscribed.into_iter().map(|Subscriber { subscription, .. }| {
            let content = if subscription.hides_names { &nameless } else { &named };
            notification(&user, subscription, content)
        });
        notifications.collect()
    }

    /// Returns the name under which a notification shows its sender.
    async fn name_of(&self, from: &UserId) -> String {
        if from.as_str() == iris_types::hook::NOTICE_AUTHOR {
            return "Webhook".to_owned();
        }
        match self.call(from, AccountCall::ReadProfile, SENDER_NAME_MS_MAX).await {
            Some(AccountAnswer::Profile { name: Some(name), .. }) => name.as_str().to_owned(),
            _ => from.as_str().to_owned(),
        }
    }

    /// Sends a test to each subscribed device, once, and answers with the results.
    pub(super) async fn test(self: Arc<Self>, audience: Box<Audience>, reply: TestReply) {
        let Audience { user, subscribed, others, .. } = *audience;
        let content = json!({"user": user.as_str(), "test": true});
        let mut tests = JoinSet::new();
        for Subscriber { device, subscription } in subscribed {
            let notifier = Arc::clone(&self);
            let test = notification(&user, subscription, &content);
            tests.spawn(async move {
                let outcome = notifier.send(test, WEB_PUSH_TEST_WAIT_MS_MAX).await.outcome;
                notifier.outcomes.count(outcome);
                TestResult { device, outcome: Some(outcome) }
            });
        }
        let mut results = tests.join_all().await;
        results.extend(others.into_iter().map(|device| TestResult { device, outcome: None }));
        results.sort_by(|one, other| one.device.cmp(&other.device));
        reply.send(&AccountAnswer::Tested { results });
    }

    /// Makes one attempt to send a notification. Removes the subscription if its service has ended it.
    pub(super) async fn send(&self, notification: Notification, wait_ms: u64) -> Report {
        let report = self.sender.send(&notification, Duration::from_millis(wait_ms)).await;
        if let Some(reason) = &report.reason {
            self.outcomes.explain(&report.service, reason);
        }
        if report.outcome == Outcome::Gone {
            // If this fails, the next notification tries again.
            let forget = NotificationCall::Forget { subscription: notification.subscription };
            self.call(&notification.user, AccountCall::Notifications(forget), API_CALL_MS_MAX).await;
        }
        report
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

fn notification(user: &UserId, subscription: Subscription, content: &Value) -> Notification {
    Notification { user: user.clone(), subscription, topic: None, content: content.to_string() }
}

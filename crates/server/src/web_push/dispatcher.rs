//! The loop of the thread for notifications. It takes each message through its steps: the schedule, the selection of devices,
//! the request to the push service, and further attempts.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use iris_core_runtime::NotificationWork;
use iris_edge::{Clock as _, SystemClock};
use iris_server_limits::{SUBSCRIPTION_READS_MAX, WEB_PUSH_WAIT_MS_MAX};
use iris_types::Monotonic;
use iris_worker::Arrival;
use iris_worker::account::NotificationOutcome as Outcome;
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use super::notifier::Notifier;
use super::retries::{Attempt, Retries};
use super::schedule::Schedule;
use super::sender::{Notification, Report, Retry};
use super::topics::Topics;

/// Interval at which failed notifications are logged, and quiet conversations lose their topics.
const SUMMARY: Duration = Duration::from_secs(60);

/// The state of the thread for notifications.
pub(super) struct Dispatcher {
    notifier: Arc<Notifier>,
    clock: SystemClock,
    schedule: Schedule,
    retries: Retries,
    topics: Topics,
    /// Tasks that ask a user's vnode which devices have to be told of a message.
    selecting: JoinSet<(Due, Vec<Notification>)>,
    /// A task here or in `testing` ends at once unless it gets a place in the sender's bounded queues.
    sending: JoinSet<(Attempt, Report)>,
    testing: JoinSet<()>,
}

/// A message whose time has come. The devices are selected for a further attempt, too, because the message may have been read
/// or the device revoked meanwhile.
enum Due {
    First(Box<Arrival>),
    Again(Attempt),
}

impl Dispatcher {
    pub(super) fn new(notifier: Notifier) -> Self {
        Self {
            notifier: Arc::new(notifier),
            clock: SystemClock::new(),
            schedule: Schedule::default(),
            retries: Retries::default(),
            topics: Topics::default(),
            selecting: JoinSet::new(),
            sending: JoinSet::new(),
            testing: JoinSet::new(),
        }
    }

    /// Works until the cores are dropped. An error means that a task has panicked.
    pub(super) async fn run(mut self, mut queued: mpsc::Receiver<NotificationWork>) -> Result<()> {
        let mut summaries = tokio::time::interval(SUMMARY);
        summaries.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Skip);
        loop {
            let pause = self.select_due();
            tokio::select! {
                biased;
                _ = summaries.tick() => {
                    self.notifier.outcomes.log_failures();
                    self.topics.expire(self.now());
                }
                Some(ended) = self.testing.join_next() => ended?,
                Some(sent) = self.sending.join_next() => {
                    let (attempt, report) = sent?;
                    self.handle_report(attempt, report);
                }
                Some(selected) = self.selecting.join_next() => {
                    let (due, notifications) = selected?;
                    self.handle_selection(due, notifications);
                }
                work = queued.recv() => match work {
                    Some(work) => self.accept(work),
                    None => return Ok(()),
                },
                () = tokio::time::sleep(pause) => {}
            }
        }
    }

    fn accept(&mut self, work: NotificationWork) {
        match work {
            NotificationWork::Arrival(arrival) => {
                if !self.schedule.add(arrival, self.now()) {
                    self.notifier.outcomes.count(Outcome::Dropped);
                }
            }
            NotificationWork::Test(audience, reply) => {
                self.testing.spawn(Arc::clone(&self.notifier).test(audience, reply));
            }
        }
    }

    /// Starts the selection for the messages that are due. Returns the time until the next one can start.
    fn select_due(&mut self) -> Duration {
        let now = self.now();
        while self.selecting.len() < SUBSCRIPTION_READS_MAX {
            let first = self.schedule.take_due(now).map(Due::First);
            let Some(due) = first.or_else(|| self.retries.take_due(now).map(Due::Again)) else {
                // Nothing more is due.
                let deadline = self.schedule.deadline().into_iter().chain(self.retries.deadline()).min();
                return deadline.map_or(SUMMARY, |at| Duration::from_millis(at.millis_since(now)));
            };
            let notifier = Arc::clone(&self.notifier);
            self.selecting.spawn(async move {
                let (Due::First(arrival) | Due::Again(Attempt { arrival, .. })) = &due;
                let notifications = notifier.prepare(arrival).await;
                (due, notifications)
            });
        }
        SUMMARY
    }

    fn handle_selection(&mut self, due: Due, notifications: Vec<Notification>) {
        match due {
            Due::First(arrival) => {
                self.schedule.finish(&arrival.user, !notifications.is_empty(), self.now());
                for notification in notifications {
                    let attempt = Attempt {
                        arrival: arrival.clone(),
                        recipient: notification.recipient(),
                        failures: 0,
                    };
                    if !self.retries.is_paused(attempt.recipient) {
                        self.send(attempt, notification);
                    } else if !self.retries.hold(attempt) {
                        self.notifier.outcomes.count(Outcome::Dropped);
                    }
                }
            }
            Due::Again(attempt) => {
                if let Some(notification) =
                    notifications.into_iter().find(|one| one.recipient() == attempt.recipient)
                {
                    self.send(attempt, notification);
                }
            }
        }
    }

    fn send(&mut self, attempt: Attempt, mut notification: Notification) {
        // With a topic, a deletion would replace the notification of a message that waits at the push service.
        if !attempt.arrival.is_deletion {
            notification.topic =
                self.topics.choose(attempt.recipient, attempt.arrival.conversation, self.now());
        }
        let notifier = Arc::clone(&self.notifier);
        self.sending.spawn(async move { (attempt, notifier.send(notification, WEB_PUSH_WAIT_MS_MAX).await) });
    }

    fn handle_report(&mut self, attempt: Attempt, report: Report) {
        if report.outcome == Outcome::Sent {
            self.topics.record(attempt.recipient, attempt.arrival.conversation, self.now());
        } else if let Retry::Later { asked_ms } = report.retry
            && self.retries.postpone(attempt, asked_ms, self.now())
        {
            return self.notifier.outcomes.note_retry();
        }
        self.notifier.outcomes.count(report.outcome);
    }

    fn now(&self) -> Monotonic {
        self.clock.now().monotonic
    }
}

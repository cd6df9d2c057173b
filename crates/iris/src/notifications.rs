//! Notifications by Web Push, for devices that have not received a message. `docs/notifications.md` describes them.
//!
//! Each process with a core has one thread for them. Workers report messages to it, and never wait for it. It keeps them
//! in a [`Schedule`]. When one is due, the user's vnode selects the devices, so a revocation or a read marker counts until
//! that moment. Nothing here is stored or repeated: a notification may be lost, but its message is not.

mod destination;
pub(crate) mod encryption;
mod notifier;
mod outcomes;
mod schedule;
mod sender;
mod shares;
pub(crate) mod vapid;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use iris_core::{Core, NotificationWork};
use iris_edge::{Clock as _, FailureHandler, SystemClock};
use iris_types::limits::{ARRIVALS_MAX, SUBSCRIPTION_READS_MAX};
use iris_types::{ErrorCode, Refusal};
use iris_worker::account::{AccountAnswer, NotificationOutcome as Outcome};
use tokio::sync::mpsc;
use tokio::task::JoinSet;

pub(crate) use self::destination::Endpoint;
use self::notifier::Notifier;
pub(crate) use self::outcomes::Outcomes;
use self::schedule::Schedule;
use self::sender::Sender;
use crate::config::Notifications;

/// Interval at which failed notifications are logged.
const SUMMARY: Duration = Duration::from_secs(60);

/// Starts the thread that sends the notifications of `cores`, and returns its counters. It ends when the cores are dropped.
/// Returns `None` if the process has no core.
pub(crate) fn start(
    config: &Notifications,
    cores: &[Arc<Core>],
    on_failure: &FailureHandler,
) -> Result<Option<Arc<Outcomes>>> {
    let Some(core) = cores.first() else { return Ok(None) };
    let (outcomes, (queue, queued)) = (Arc::new(Outcomes::default()), mpsc::channel(ARRIVALS_MAX));
    let notifier = Notifier {
        core: Arc::downgrade(core),
        sender: Sender::new(config)?,
        outcomes: Arc::clone(&outcomes),
    };
    for core in cores {
        let (queue, outcomes, is_enabled) = (queue.clone(), Arc::clone(&outcomes), config.enabled);
        core.notify_with(Box::new(move |work| {
            if !is_enabled && matches!(work, NotificationWork::Arrival(_)) {
                return;
            }
            match queue.try_send(work).map_err(|refused| refused.into_inner()) {
                Ok(()) => {}
                Err(NotificationWork::Arrival(_)) => outcomes.count(Outcome::Dropped),
                Err(NotificationWork::Test(_, reply)) => {
                    reply.send(&AccountAnswer::Refused(Refusal::new(ErrorCode::Busy).into()));
                }
            }
        }));
    }
    let (runtime, on_failure) =
        (tokio::runtime::Builder::new_current_thread().enable_all().build()?, Arc::clone(on_failure));
    #[allow(clippy::disallowed_methods, reason = "the binary starts its threads; this one ends by itself")]
    std::thread::Builder::new()
        .name("notifications".to_owned())
        .spawn(move || {
            if runtime.block_on(run(Arc::new(notifier), queued)).is_err() {
                on_failure("the sender of notifications panicked".to_owned());
            }
        })
        .context("cannot start the thread for notifications")?;
    Ok(Some(outcomes))
}

/// Works until the cores are dropped. An error means that a task has panicked.
async fn run(notifier: Arc<Notifier>, mut queued: mpsc::Receiver<NotificationWork>) -> Result<()> {
    let (clock, mut schedule) = (SystemClock::new(), Schedule::default());
    // A task in `sending` ends at once unless it gets a place in the sender's bounded queues.
    let (mut selecting, mut sending) = (JoinSet::new(), JoinSet::new());
    let mut summaries = tokio::time::interval(SUMMARY);
    loop {
        let now = clock.now().monotonic;
        while selecting.len() < SUBSCRIPTION_READS_MAX
            && let Some(arrival) = schedule.take_due(now)
        {
            selecting.spawn(Arc::clone(&notifier).prepare(arrival));
        }
        let deadline = schedule.deadline().filter(|_| selecting.len() < SUBSCRIPTION_READS_MAX);
        let pause = deadline.map_or(SUMMARY, |at| Duration::from_millis(at.millis_since(now)));
        tokio::select! {
            biased;
            _ = summaries.tick() => notifier.outcomes.log_failures(),
            Some(ended) = sending.join_next() => ended?,
            Some(prepared) = selecting.join_next() => {
                let (user, notifications) = prepared?;
                schedule.finish(&user, !notifications.is_empty(), clock.now().monotonic);
                for notification in notifications {
                    sending.spawn(Arc::clone(&notifier).notify(notification));
                }
            }
            work = queued.recv() => match work {
                Some(NotificationWork::Arrival(arrival)) => {
                    if !schedule.add(arrival, clock.now().monotonic) {
                        notifier.outcomes.count(Outcome::Dropped);
                    }
                }
                Some(NotificationWork::Test(audience, reply)) => {
                    sending.spawn(Arc::clone(&notifier).test(audience, reply));
                }
                None => return Ok(()),
            },
            () = tokio::time::sleep(pause) => {}
        }
    }
}

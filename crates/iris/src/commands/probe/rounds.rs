//! The rounds of the probe. Each sends one message, and counts one send and at most one delivery.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Result, bail};
use iris_client::event::{EncryptionStatus, Event, Failure};
use iris_client::{Client, ClientError, Events, MessageNumber};
use iris_edge::IndicatorCounts;
use iris_server_files::wall;
use iris_server_limits::SEND_ANSWER_TARGET_MS;
use iris_types::{Refusal, UserId};
use tokio::time::{Instant, MissedTickBehavior, interval_at, sleep_until};

const ANSWER_TARGET: Duration = Duration::from_millis(SEND_ANSWER_TARGET_MS);

/// The state of the probe's chat.
pub(super) struct Rounds {
    sender: Client,
    recipient: UserId,
    delivery_target_ms: u64,
    counts: Arc<Mutex<IndicatorCounts>>,
    current: Option<Round>,
    /// The message that the client still repeats. No further one is sent meanwhile, so that an outage leaves no backlog.
    unanswered: Option<MessageNumber>,
    /// `true` if the last send has failed. Only changes are logged.
    is_failing: bool,
}

/// A message whose results are not counted yet.
struct Round {
    text: String,
    began: Instant,
    /// `true` once the server has answered `sent` or `queued`.
    is_accepted: bool,
    delivery_ms: Option<u64>,
}

impl Rounds {
    pub(super) fn new(sender: Client, recipient: UserId, delivery_target_ms: u64) -> Self {
        let counts = Arc::default();
        Self {
            sender,
            recipient,
            delivery_target_ms,
            counts,
            current: None,
            unanswered: None,
            is_failing: false,
        }
    }

    pub(super) fn counts(&self) -> Arc<Mutex<IndicatorCounts>> {
        Arc::clone(&self.counts)
    }

    /// Runs a round in each `period`, until a client stops. The first period lets the clients log in and make their keys.
    pub(super) async fn run(
        mut self,
        period: Duration,
        mut of_sender: Events,
        mut of_recipient: Events,
    ) -> Result<()> {
        let mut ticks = interval_at(Instant::now() + period, period);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let deadline = self.current.as_ref().map(|round| round.began + ANSWER_TARGET);
            tokio::select! {
                biased;
                () = sleep_until(deadline.unwrap_or_else(Instant::now)), if deadline.is_some() => self.end_round(),
                event = of_sender.recv() => self.handle_sender(usable(event)?),
                event = of_recipient.recv() => self.handle_recipient(usable(event)?),
                _ = ticks.tick(), if deadline.is_none() => self.begin_round().await?,
            }
            if self.current.as_ref().is_some_and(|round| round.is_accepted && round.delivery_ms.is_some()) {
                self.end_round();
            }
        }
    }

    async fn begin_round(&mut self) -> Result<()> {
        let text = format!("probe {}", wall().0);
        let round = Round { text, began: Instant::now(), is_accepted: false, delivery_ms: None };
        if self.unanswered.is_some() {
            self.count(&round);
            return Ok(());
        }
        match self.sender.send_text(&self.recipient, &round.text).await {
            Ok(number) => {
                self.unanswered = Some(number);
                self.current = Some(round);
            }
            // The outbox is full of messages that wait for another region.
            Err(ClientError::Send(_)) => self.count(&round),
            Err(error) => return Err(error.into()),
        }
        Ok(())
    }

    fn handle_sender(&mut self, event: Option<Event>) {
        let (number, failure) = match event {
            Some(
                Event::Queued { number, .. } | Event::Sent { number, .. } | Event::Accepted { number, .. },
            ) => (number, None),
            Some(Event::SendFailed { number, failure, .. }) => (number, Some(failure)),
            _ => return,
        };
        if self.unanswered.take_if(|unanswered| *unanswered == number).is_none() {
            return;
        }
        if let Some(failure) = failure {
            tracing::warn!("the server has refused a message: {}", failure.name());
            self.end_round();
        } else if let Some(round) = &mut self.current {
            round.is_accepted = true;
        }
    }

    fn handle_recipient(&mut self, event: Option<Event>) {
        if let Some(Event::Message { message, .. } | Event::Decrypted { message, .. }) = event
            && let Some(round) = &mut self.current
            && message.body.as_text() == Some(round.text.as_str())
        {
            round.delivery_ms = u64::try_from(round.began.elapsed().as_millis()).ok();
        }
    }

    fn end_round(&mut self) {
        if let Some(round) = self.current.take() {
            self.count(&round);
        }
    }

    /// Counts a round. A message that the server has not accepted counts as no delivery, as on the server.
    fn count(&mut self, round: &Round) {
        let mut counts = self.counts.lock().unwrap_or_else(PoisonError::into_inner);
        if round.is_accepted {
            counts.good_sends += 1;
            // A message that has not arrived is later than every target.
            counts.add_delivery(
                round.delivery_ms.unwrap_or(SEND_ANSWER_TARGET_MS + 1),
                self.delivery_target_ms,
            );
        } else {
            counts.bad_sends += 1;
        }
        drop(counts);
        match (self.is_failing, round.is_accepted) {
            (false, false) => {
                tracing::warn!("the server has not accepted a message within {ANSWER_TARGET:?}")
            }
            (true, true) => tracing::info!("the server accepts messages again"),
            _ => {}
        }
        self.is_failing = !round.is_accepted;
    }
}

/// Logs the troubles that a client reports, and returns its other events. Fails if the client cannot go on.
fn usable(event: Option<Event>) -> Result<Option<Event>> {
    match event {
        None | Some(Event::Panicked) => bail!("a client of the probe has stopped"),
        Some(Event::DatabaseFailed { error, .. }) => bail!("cannot use --state: {error}"),
        Some(Event::Stopped { failure, .. }) => bail!("the server refuses the probe: {}", reason(failure)),
        Some(Event::EncryptionStatus(
            EncryptionStatus::WaitingForApproval { .. } | EncryptionStatus::Removed { .. },
        )) => bail!(
            "--state lacks the keys of these users: give the former directory, or a new --sender and --recipient"
        ),
        Some(Event::SendWaits { reason, .. }) => tracing::warn!("a message waits: {reason}"),
        Some(Event::ConnectFailed { error, .. }) => tracing::warn!("{error}"),
        Some(event) => return Ok(Some(event)),
    }
    Ok(None)
}

/// Returns the explanation of a refusal that has one, or else the name of the failure.
fn reason(failure: Failure) -> &'static str {
    match failure {
        Failure::Refused { code, .. } => Refusal::new(code).reason().unwrap_or(code.name()),
        _ => failure.name(),
    }
}

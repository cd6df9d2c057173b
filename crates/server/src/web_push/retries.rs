//! Notifications that wait because their push service was busy or could not be reached. Time is an argument.
//!
//! A failure pauses the whole subscription, so that newer notifications keep to the service's `Retry-After`, too. It pauses no
//! other subscription at that service, because one user could otherwise hold up all others.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_server_limits::{
    ARRIVALS_OF_USER_MAX, NOTIFICATION_INTERVAL_MS, WEB_PUSH_ATTEMPTS_MAX, WEB_PUSH_RETRIES_MAX,
    WEB_PUSH_RETRY_MS, WEB_PUSH_RETRY_MS_MAX, WEB_PUSH_RETRY_MS_MIN,
};
use iris_types::Monotonic;
use iris_worker::Arrival;

use super::sender::Recipient;

/// A message of which one device has to be told.
pub(super) struct Attempt {
    pub(super) arrival: Box<Arrival>,
    pub(super) recipient: Recipient,
    /// Number of earlier attempts.
    pub(super) failures: u32,
}

/// The paused subscriptions, with the newest message of each of their conversations.
#[derive(Default)]
pub(super) struct Retries {
    pauses: BTreeMap<Recipient, Pause>,
    /// The end of each pause.
    timers: BTreeSet<(Monotonic, Recipient)>,
    /// Number of the attempts that wait in all pauses.
    waiting: usize,
}

#[derive(Default)]
struct Pause {
    ends_at: Monotonic,
    attempts: VecDeque<Attempt>,
}

impl Retries {
    pub(super) fn is_paused(&self, recipient: Recipient) -> bool {
        self.pauses.contains_key(&recipient)
    }

    /// Pauses the subscription of a failed attempt, for `asked_ms` if the service has named a time. Returns `true` if the
    /// notification is tried again.
    pub(super) fn postpone(&mut self, mut attempt: Attempt, asked_ms: Option<u64>, now: Monotonic) -> bool {
        if self.is_paused(attempt.recipient) || self.pauses.len() < WEB_PUSH_RETRIES_MAX {
            self.pause(attempt.recipient, now.plus_millis(pause_ms(&attempt, asked_ms)));
        }
        attempt.failures += 1;
        attempt.failures < WEB_PUSH_ATTEMPTS_MAX && self.hold(attempt)
    }

    /// Lets an attempt wait for the end of its subscription's pause. Returns `false` if it is dropped, because too many wait.
    pub(super) fn hold(&mut self, attempt: Attempt) -> bool {
        // There was no room for the pause.
        let Some(Pause { attempts, .. }) = self.pauses.get_mut(&attempt.recipient) else { return false };
        if let Some(same) = attempts.iter_mut().find(|one| one.arrival.shares_notification(&attempt.arrival))
        {
            if attempt.arrival.seq > same.arrival.seq {
                *same = attempt;
            }
            return true;
        }
        let has_room = attempts.len() < ARRIVALS_OF_USER_MAX && self.waiting < WEB_PUSH_RETRIES_MAX;
        if has_room {
            attempts.push_back(attempt);
            self.waiting += 1;
        }
        has_room
    }

    /// Returns the time at which [`Self::take_due`] has to be called.
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.timers.first().map(|(at, _)| *at)
    }

    /// Returns an attempt whose pause is over. The next one of its subscription follows after the usual interval.
    pub(super) fn take_due(&mut self, now: Monotonic) -> Option<Attempt> {
        while self.deadline()? <= now {
            let (_, recipient) = self.timers.pop_first()?;
            if let Some(attempt) = self.pauses.get_mut(&recipient)?.attempts.pop_front() {
                self.waiting -= 1;
                self.pause(recipient, now.plus_millis(NOTIFICATION_INTERVAL_MS));
                return Some(attempt);
            }
            self.pauses.remove(&recipient);
        }
        None
    }

    /// Makes the pause of a subscription last at least until `ends_at`.
    fn pause(&mut self, recipient: Recipient, ends_at: Monotonic) {
        let pause = self.pauses.entry(recipient).or_default();
        self.timers.remove(&(pause.ends_at, recipient));
        pause.ends_at = pause.ends_at.max(ends_at);
        self.timers.insert((pause.ends_at, recipient));
    }
}

/// Returns the pause after a failed attempt. It is up to a quarter longer, by a byte of the recipient's digest, so that the
/// devices of a large group do not all come back at once.
fn pause_ms(attempt: &Attempt, asked_ms: Option<u64>) -> u64 {
    let least_ms = asked_ms.unwrap_or(WEB_PUSH_RETRY_MS * 3_u64.pow(attempt.failures));
    let least_ms = least_ms.clamp(WEB_PUSH_RETRY_MS_MIN, WEB_PUSH_RETRY_MS_MAX);
    (least_ms + least_ms / 4 * u64::from(attempt.recipient.0[0]) / 256).min(WEB_PUSH_RETRY_MS_MAX)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{ConversationId, Offset, Seq, UserId};

    use super::*;

    fn attempt(device: usize, chat: u8, seq: u64) -> Attempt {
        let user = UserId::new("anna").unwrap();
        let mut recipient = Recipient([0; 32]);
        recipient.0[1..9].copy_from_slice(&(device as u64).to_be_bytes());
        let arrival = Arrival {
            conversation: ConversationId([chat; 16]),
            seq: Seq(seq),
            is_deletion: false,
            offset: Offset(seq),
            mention: Seq::ZERO,
            from: user.clone(),
            with: user.clone().into(),
            user,
            is_user_connected: false,
        };
        Attempt { arrival: Box::new(arrival), recipient, failures: 0 }
    }

    /// Takes all attempts, and returns second, chat and seq of each. `then` gets each attempt.
    fn drain(retries: &mut Retries, then: impl Fn(&mut Retries, Attempt, Monotonic)) -> Vec<(u64, u8, u64)> {
        let mut taken = Vec::new();
        while let Some(now) = retries.deadline() {
            assert!(retries.take_due(Monotonic(now.0 - 1)).is_none());
            while let Some(due) = retries.take_due(now) {
                taken.push((now.0 / 1_000, due.arrival.conversation.0[0], due.arrival.seq.0));
                then(retries, due, now);
            }
        }
        assert!(retries.pauses.is_empty() && retries.waiting == 0);
        taken
    }

    #[test]
    fn service_that_keeps_failing_gets_six_attempts_at_its_own_times_or_growing_ones() {
        for (asked_ms, expected) in [
            (None, [5, 20, 65, 200, 605]),
            (Some(60_000), [60, 120, 180, 240, 300]),
            (Some(0), [1, 6, 11, 16, 21]),
            (Some(u64::MAX), [3_600, 7_200, 10_800, 14_400, 18_000]),
        ] {
            let mut retries = Retries::default();
            assert!(retries.postpone(attempt(0, 1, 1), asked_ms, Monotonic(0)));
            let taken = drain(&mut retries, |retries, due, now| {
                let is_last = due.failures == WEB_PUSH_ATTEMPTS_MAX - 1;
                assert_eq!(retries.postpone(due, asked_ms, now), !is_last);
            });
            assert_eq!(taken, expected.map(|second| (second, 1, 1)));
        }
    }

    #[test]
    fn newer_messages_wait_for_the_pause_and_replace_older_ones_of_their_chat() {
        let mut retries = Retries::default();
        retries.postpone(attempt(0, 1, 1), Some(30_000), Monotonic(0));
        assert!(retries.hold(attempt(0, 2, 1)) && retries.hold(attempt(0, 1, 3)));
        assert!(retries.postpone(attempt(0, 1, 2), Some(1_000), Monotonic(0)));
        assert!(!retries.is_paused(attempt(1, 1, 1).recipient));
        assert_eq!(drain(&mut retries, |_, _, _| {}), [(30, 1, 3), (35, 2, 1)]);
    }

    #[test]
    fn waiting_attempts_are_bounded() {
        let mut retries = Retries::default();
        let of_device =
            (0..99).filter(|chat| retries.postpone(attempt(0, *chat, 1), None, Monotonic(0))).count();
        assert_eq!(of_device, ARRIVALS_OF_USER_MAX);
        for device in 1..=WEB_PUSH_RETRIES_MAX {
            retries.postpone(attempt(device, 1, 1), None, Monotonic(0));
        }
        assert_eq!([retries.waiting, retries.pauses.len()], [WEB_PUSH_RETRIES_MAX; 2]);
    }
}

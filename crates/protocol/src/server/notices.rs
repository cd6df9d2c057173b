//! Pushes of presence and typing notices. Their memory is bounded: under load typing notices are dropped, and only the
//! latest presence of each user is kept.

use iris_types::limits::{
    PRESENCE_OUTPUT_BYTES_MAX, TYPING_OUTPUT_BYTES_MAX, TYPING_PER_INTERVAL_MAX, TYPING_RATE_INTERVAL_MS,
    WATCHED_MAX,
};
use iris_types::{Monotonic, Presence, Typing};

use crate::output::Output;
use crate::{presence, typing};

/// Presence updates that are held back because too much output waits for the client. Only the latest one of each user
/// is kept, and they are sent after all other output. `None` if nothing is held back.
#[derive(Debug, Default)]
pub(super) struct DeferredPresences(Option<Box<Presences>>);

#[derive(Debug, Default)]
struct Presences {
    presences: Vec<Presence>,
}

impl DeferredPresences {
    pub(super) fn forget(&mut self) {
        self.0 = None;
    }

    /// Appends the presences that were held back to `out`, behind all other output. Returns `true` if there were any.
    pub(super) fn transmit(&mut self, out: &mut Vec<u8>) -> bool {
        let Some(waiting) = self.0.take() else { return false }; // Nothing was deferred.
        waiting.presences.iter().for_each(|presence| presence::encode_push(presence, out));
        true
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let bytes = |waiting: &Presences| {
            size_of::<Presences>() + waiting.presences.capacity() * size_of::<Presence>()
        };
        self.0.as_deref().map_or(0, bytes)
    }

    /// Holds back `presence` for later sending, replacing an earlier one of the same user. A presence of a further user
    /// is dropped if the list already has as many users as one connection can watch.
    fn keep(&mut self, presence: &Presence) {
        let waiting = &mut self.0.get_or_insert_default().presences;
        if let Some(one) = waiting.iter_mut().find(|one| one.user == presence.user) {
            one.state = presence.state;
        } else if waiting.len() < WATCHED_MAX {
            waiting.push(presence.clone());
        }
    }
}

pub(super) fn put_presence(output: &mut Output, deferred: &mut DeferredPresences, presence: &Presence) {
    if output.len() > PRESENCE_OUTPUT_BYTES_MAX {
        deferred.keep(presence);
    } else {
        presence::encode_push(presence, output.frames());
    }
}

pub(super) fn put_typing(output: &mut Output, typing: &Typing) {
    if output.len() <= TYPING_OUTPUT_BYTES_MAX {
        typing::encode_notice(typing, output.frames());
    }
}

/// Rate limit for the typing notices from one client. They have no answers, so the limit on unanswered requests cannot
/// bound them.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TypingRateLimit {
    since: Monotonic,
    passed: u16,
}

impl TypingRateLimit {
    pub(super) fn may_pass(&mut self, now: Monotonic) -> bool {
        if now >= self.since.plus_millis(TYPING_RATE_INTERVAL_MS) {
            *self = Self { since: now, passed: 0 };
        }
        let may_pass = usize::from(self.passed) < TYPING_PER_INTERVAL_MAX;
        self.passed += u16::from(may_pass);
        may_pass
    }
}

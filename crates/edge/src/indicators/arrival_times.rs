//! The times at which the event loops of an edge have read recent messages.

use std::sync::atomic::{AtomicU64, Ordering};

use iris_server_limits::ARRIVAL_TIMES_MAX;
use iris_types::{MessageId, Timestamp};

/// Number of a place's low bits that hold the time. They last until the year 2527.
const TIME_BITS: u32 = 44;
const TIME_MASK: u64 = (1 << TIME_BITS) - 1;
/// 2^64 divided by the golden ratio, as in Fibonacci hashing.
const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

/// A cache from message id to time, without locks. An id has one place, which a later message may take. The high bits of
/// a place hold a part of the id's hash, by which that is noticed.
pub(crate) struct ArrivalTimes {
    places: Box<[AtomicU64]>,
}

impl Default for ArrivalTimes {
    fn default() -> Self {
        Self { places: (0..ARRIVAL_TIMES_MAX).map(|_| AtomicU64::new(0)).collect() }
    }
}

impl std::fmt::Debug for ArrivalTimes {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("ArrivalTimes")
    }
}

impl ArrivalTimes {
    #[inline]
    pub(super) fn insert(&self, id: MessageId, at: Timestamp) {
        let (index, tag) = locate(id);
        if let Some(place) = self.places.get(index) {
            place.store(tag | (at.0 & TIME_MASK), Ordering::Relaxed);
        }
    }

    /// Returns the time at which this edge has last read the message, or `None` if it does not know the message.
    #[inline]
    pub(super) fn find(&self, id: MessageId) -> Option<Timestamp> {
        let (index, tag) = locate(id);
        let value = self.places.get(index)?.load(Ordering::Relaxed);
        (value & !TIME_MASK == tag).then_some(Timestamp(value & TIME_MASK))
    }
}

/// Returns the index of an id's place, and its tag, which is never that of an empty place.
#[inline]
fn locate(id: MessageId) -> (usize, u64) {
    let id = u128::from_be_bytes(id.to_bytes());
    // Programs make ids from counters, so each bit of the id has to reach all bits of the hash.
    let product = u128::from(fold(id)) * u128::from(MULTIPLIER);
    let hash = fold(product).wrapping_mul(MULTIPLIER);
    let index = (hash >> 48) as usize % ARRIVAL_TIMES_MAX;
    let tag = ((hash << 16) & !TIME_MASK) | (1 << 63);
    (index, tag)
}

const fn fold(value: u128) -> u64 {
    (value >> 64) as u64 ^ value as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replaced_message_is_unknown_and_never_gets_the_time_of_another() {
        let times = ArrivalTimes::default();
        let id = |number: u64| MessageId::from_parts(Timestamp(number), [7; 10]);
        let count = 2 * ARRIVAL_TIMES_MAX as u64;
        assert_eq!(times.find(id(0)), None);
        for number in 0..count {
            times.insert(id(number), Timestamp(number));
        }
        let found: Vec<_> = (0..count).filter_map(|number| Some((number, times.find(id(number))?))).collect();
        assert!(found.iter().all(|(number, at)| at.0 == *number));
        assert!((ARRIVAL_TIMES_MAX / 2..=ARRIVAL_TIMES_MAX).contains(&found.len()), "{}", found.len());
    }
}

//! Rules of the domain as data: state, command, expected decision.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod accounts;
mod attributes;
mod cells;
mod chunks;
mod creations;
mod devices;
mod directory;
mod examples;
mod floors;
mod group;
mod histories;
mod key_log;
mod layouts;
mod lists;
mod logins;
mod matrix;
mod memberships;
mod message_ids;
mod open_groups;
mod pins;
mod quiet_times;
mod streams_model;

mod random_changes;
mod references;
mod runs;
mod sends;
mod settled;
mod states;
mod streams;
mod user_keys;

use bytes::Bytes;
use iris_types::{Body, BodyKind, DeviceId, MessageId, Timestamp, UserId};
use iris_vnode::Times;

/// Time of most decisions.
pub(crate) const NOW: u64 = 1_790_000_000_000;

/// Returns the times for a worker that started ten seconds before [`NOW`] and whose clock was never set.
pub(crate) fn times(now: u64) -> Times {
    let started_at = Timestamp(NOW - 10_000);
    let now = Timestamp(now);
    Times {
        now,
        expected: now,
        started_at,
        set_back_at: started_at,
        settled: iris_vnode::settled::SettledClock::new(now).time(now),
    }
}

pub(crate) fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

pub(crate) fn device(name: &str) -> DeviceId {
    DeviceId::new(name).unwrap()
}

pub(crate) fn id(number: u8, at: u64) -> MessageId {
    MessageId::from_parts(Timestamp(at), [number; 10])
}

pub(crate) fn body(text: &str) -> Body {
    Body::new(BodyKind::TEXT, Bytes::copy_from_slice(text.as_bytes())).unwrap()
}

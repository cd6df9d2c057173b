//! Begins the key logs of the benchmarks' conversations, so that the server treats their messages as encrypted ones.

use std::collections::VecDeque;

use anyhow::{Result, bail};
use aws_lc_rs::digest::{SHA256, digest};
use bytes::Bytes;
use iris_types::keys::{KeyEventKind, KeyRequest, PutKeyEvent};
use iris_types::request::Request;
use iris_types::{ErrorCode, KeyEventNumber, Target};

use crate::clock::Stopwatch;
use crate::generator::{Application, Generator};
use crate::progress::Progress;

/// Bytes of each key event. The server does not read them, and a message only names their number.
const KEY_EVENT: &[u8] = b"a key event of a benchmark";
/// Maximum number of devices that wait for an answer at once.
const REQUESTS_AT_ONCE: usize = 128;
/// Maximum time in microseconds without a new key log.
const STALL_US_MAX: u64 = 60_000_000;
/// Time in microseconds for which a device waits after a refusal that may be retried, and for which a turn may wait.
const PAUSE_US: u64 = 100_000;

/// Writes key event 1 of conversations. `targets` has those of each device, by its index. The devices are logged in.
pub(crate) fn begin(
    generator: &mut Generator,
    app: &mut impl Application,
    mut targets: Vec<Vec<Target>>,
) -> Result<()> {
    let clock = Stopwatch::start();
    let mut progress = Progress::new(clock);
    let all: usize = targets.iter().map(Vec::len).sum();
    // Devices that have a request to send, each with the earliest time for it.
    let mut waiting: VecDeque<(u64, usize)> = (0..targets.len()).map(|index| (0, index)).collect();
    let mut asked = 0;
    let mut begun = 0;
    let mut moved_us = 0;
    while begun < all {
        while asked < REQUESTS_AT_ONCE
            && let Some((_, index)) = waiting.pop_front_if(|(at_us, _)| *at_us <= clock.micros())
        {
            if let Some(target) = targets[index].last() {
                generator.request(index, first_key_event(target)?)?;
                asked += 1;
            }
        }
        generator.turn(generator.micros() + PAUSE_US, app)?;
        for (index, answer) in generator.take_answers() {
            asked -= 1;
            match answer {
                // With `keys_changed`, the other user of the conversation has begun its log.
                Ok(()) | Err(ErrorCode::KeysChanged) => {
                    targets[index].pop();
                    waiting.push_front((0, index));
                    begun += 1;
                    moved_us = clock.micros();
                }
                Err(code) if code.is_retryable() => waiting.push_back((clock.micros() + PAUSE_US, index)),
                Err(code) => bail!("a key event was refused with {}", code.name()),
            }
        }
        progress.show_line(|| format!("began {begun} of {all} key logs"));
        if clock.micros() - moved_us > STALL_US_MAX {
            bail!("key logs: nothing moved for a minute, after {begun} of {all}");
        }
    }
    Ok(())
}

fn first_key_event(target: &Target) -> Result<Request> {
    Ok(Request::Keys(KeyRequest::PutKeyEvent(PutKeyEvent {
        target: target.clone(),
        after: KeyEventNumber::ZERO,
        kind: KeyEventKind::CREATED,
        hash: digest(&SHA256, KEY_EVENT).as_ref().try_into()?,
        parts: 0,
        rest: Bytes::from_static(KEY_EVENT),
        notify: Vec::new(),
    })))
}

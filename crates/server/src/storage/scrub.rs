//! The thread that scrubs: it reads all run files, to find damage while it can still be repaired.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use iris_store_local::{Damage, Scrub};
use iris_types::Monotonic;

/// Reads all run files again and again to find damage, until `stop` is `true`. Whoever sets `stop` has to unpark the
/// thread, so that it notices this at once.
pub(crate) fn run(mut scrub: Scrub, now: impl Fn() -> Monotonic, stop: &AtomicBool) {
    while !stop.load(Ordering::SeqCst) {
        let turn = scrub.turn(now());
        for damage in turn.found {
            match damage {
                Damage::Repaired { file } => tracing::warn!(
                    file,
                    "the disk had damaged this file; it was repaired, and nothing is missing. Watch this disk"
                ),
                Damage::Lost(damage) => tracing::error!(
                    %damage,
                    "a part of this file is lost: requests that need it are refused with `data_corrupt`, everybody else \
                     is served; to get it back: {}",
                    super::REPAIR
                ),
            }
        }
        std::thread::park_timeout(Duration::from_millis(turn.next.millis_since(now())));
    }
}

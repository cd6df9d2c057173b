//! Reads the clocks and the random numbers that the client core needs.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use iris_client_core::Now;
use iris_types::{Monotonic, Timestamp};
use zeroize::Zeroizing;

/// The clocks of the device. The monotonic one counts from [`Self::start`], and continues while the device sleeps.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Clock {
    start: Duration,
}

impl Clock {
    pub(crate) fn start() -> Self {
        Self { start: since_origin() }
    }

    #[allow(clippy::disallowed_methods, reason = "this is where the SDK reads its clocks")]
    pub(crate) fn now(&self) -> Now {
        let wall_ms = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_millis());
        let elapsed = since_origin().saturating_sub(self.start);
        Now {
            wall: Timestamp(u64::try_from(wall_ms).unwrap_or(u64::MAX)),
            monotonic: Monotonic(elapsed.as_millis().try_into().unwrap_or(u64::MAX)),
        }
    }

    #[allow(clippy::disallowed_methods, reason = "this is where the SDK reads its clocks")]
    pub(crate) fn instant_after(after: Duration) -> Instant {
        Instant::now() + after
    }

    #[allow(clippy::disallowed_methods, reason = "this is where the SDK reads its clocks")]
    pub(crate) fn is_past(instant: Instant) -> bool {
        Instant::now() >= instant
    }

    /// Converts a time of the monotonic clock into one for tokio's timers, which stop while the device sleeps.
    pub(crate) fn instant(&self, at: Monotonic) -> Instant {
        let left = (self.start + Duration::from_millis(at.0)).saturating_sub(since_origin());
        Self::instant_after(left)
    }
}

/// Returns the time since a fixed moment in the past, including the time in which the device slept. `Instant` leaves that
/// time out on Linux and macOS.
#[cfg(unix)]
fn since_origin() -> Duration {
    #[cfg(any(target_os = "linux", target_os = "android"))]
    let clock = rustix::time::ClockId::Boottime;
    // On macOS this clock goes on during sleep.
    #[cfg(not(any(target_os = "linux", target_os = "android")))]
    let clock = rustix::time::ClockId::Monotonic;
    let time = rustix::time::clock_gettime(clock);
    let (seconds, nanos) = (u64::try_from(time.tv_sec), u32::try_from(time.tv_nsec));
    Duration::new(seconds.unwrap_or_default(), nanos.unwrap_or_default())
}

/// Returns the time since the first call. On Windows, `Instant` includes the time in which the device slept.
#[cfg(not(unix))]
#[allow(clippy::disallowed_methods, reason = "this is where the SDK reads its clocks")]
fn since_origin() -> Duration {
    static ORIGIN: std::sync::OnceLock<Instant> = std::sync::OnceLock::new();
    ORIGIN.get_or_init(Instant::now).elapsed()
}

#[allow(clippy::disallowed_methods, reason = "the one place where the SDK takes randomness from the system")]
/// Returns random bytes from the operating system.
pub(crate) fn random<const LENGTH: usize>() -> Result<Zeroizing<[u8; LENGTH]>, rustls::Error> {
    let mut bytes = Zeroizing::new([0; LENGTH]);
    aws_lc_rs::rand::fill(&mut *bytes).map_err(|_| rustls::Error::FailedToGetRandomBytes)?;
    Ok(bytes)
}

/// Returns 64 random bits from the operating system.
pub(crate) fn random_seed() -> Result<u64, rustls::Error> {
    Ok(u64::from_be_bytes(*random()?))
}

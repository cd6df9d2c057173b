//! The wall clock, and times as text.

use iris_types::Timestamp;

/// Returns the current time.
#[allow(clippy::disallowed_methods, reason = "the one wall clock of servers and commands")]
pub fn wall() -> Timestamp {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
    Timestamp(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

/// Returns a time as text, such as `Sat, 28 Nov 2026 20:00:00 GMT`.
pub fn date(at: Timestamp) -> String {
    // The format cannot express later times than the end of the year 9999.
    let at = at.0.min(253_402_300_799_000);
    httpdate::fmt_http_date(std::time::UNIX_EPOCH + std::time::Duration::from_millis(at))
}

//! I18: the server accepts each nonce of a user only once, even on different devices and after restarts. It refuses a
//! login whose date differs from the server's time by more than 60 seconds.
//!
//! The server checks the date at some moment between the request and the answer, but tells only the time of the answer. A
//! commit may lie between the two, and the clock may be set. So a date is wrong only if it fits no such moment.

use std::collections::BTreeMap;

use iris_server_limits::LOGIN_SKEW_MS_MAX;

use crate::index::Index;
use crate::record::{Fact, LoginFact, Observation};
use crate::violation::Findings;

/// Milliseconds by which the server's clock has moved in each direction since the start of the recording.
#[derive(Clone, Copy, Default)]
struct Movement {
    ahead_ms: u64,
    back_ms: u64,
}

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    check_nonces(index, findings);
    check_dates(index, findings);
}

fn check_nonces(index: &Index<'_>, findings: &mut Findings) {
    let mut accepted = BTreeMap::new();
    for (number, user, record) in index.recording.of_devices() {
        let Fact::Login(LoginFact::Ok { nonce, .. }) = record.fact else { continue };
        if let Some(first) = accepted.insert((user, nonce), number) {
            findings.add(&[first, number], || {
                format!("a nonce was accepted twice, last from {}", index.device_name(record.process))
            });
        }
    }
}

fn check_dates(index: &Index<'_>, findings: &mut Findings) {
    let (mut set, mut requests) = (Movement::default(), BTreeMap::new());
    for (number, record) in index.recording.records.iter().enumerate() {
        let now = Movement { ahead_ms: set.ahead_ms.saturating_add(record.t), ..set };
        match record.fact {
            Fact::Observed(Observation::ClockSet { by_ms }) => {
                let sum = if by_ms < 0 { &mut set.back_ms } else { &mut set.ahead_ms };
                *sum = sum.saturating_add(by_ms.unsigned_abs());
            }
            Fact::Login(LoginFact::Invoke { .. }) => {
                requests.insert(record.process, now);
            }
            Fact::Login(LoginFact::Ok { claimed_at, server_time, .. }) => {
                let then = requests.remove(&record.process).unwrap_or(now);
                let earliest = server_time.saturating_sub(now.ahead_ms.saturating_sub(then.ahead_ms));
                let latest = server_time.saturating_add(now.back_ms - then.back_ms);
                if claimed_at.abs_diff(claimed_at.clamp(earliest, latest)) > LOGIN_SKEW_MS_MAX {
                    findings.add(&[number], || {
                        let device = index.device_name(record.process);
                        format!("a login of {device} dated {claimed_at} was accepted at {server_time}")
                    });
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::Observation::ClockSet;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Nonce;

    #[test]
    fn valid_recordings_pass() {
        // Valid: two users have the same nonce, and the date differs by exactly 60 seconds.
        TestRecording::new()
            .wait(60_000)
            .login("alice/a", 1, 0, 0)
            .login("bob/b", 1, 0, 0)
            .login_with("alice/a", 2, (120_001, 0), (0, 0))
            .must_pass(Nonce);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new().login("alice/a", 1, 0, 0).login("alice/b", 1, 0, 0).must_fail(Nonce);
        TestRecording::new().wait(60_001).login_with("alice/a", 1, (0, 0), (0, 0)).must_fail(Nonce);
        TestRecording::new().dated_login_end("alice/a", 1, 60_001).must_fail(Nonce);
    }

    #[test]
    fn date_may_fit_any_moment_of_the_login() {
        // Each login takes a second. Its answer has the time 200,000.
        for (by_ms, least, greatest) in
            [(0, 139_000, 260_000), (-20_000, 139_000, 280_000), (20_000, 119_000, 260_000)]
        {
            let login = |claimed_at| {
                let before = TestRecording::new().observed(ClockSet { by_ms: 9 * by_ms }).wait(199_000);
                let waiting = before.login_begin("alice/a", 1).observed(ClockSet { by_ms }).wait(999);
                waiting.dated_login_end("alice/a", 1, claimed_at)
            };
            login(least).must_pass(Nonce);
            login(greatest).must_pass(Nonce);
            login(least - 1).must_fail(Nonce);
            login(greatest + 1).must_fail(Nonce);
        }
    }
}

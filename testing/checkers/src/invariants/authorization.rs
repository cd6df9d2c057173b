//! I16: only the two members of a direct conversation see its messages (for groups see I30). After tokens were revoked,
//! no login with one of them succeeds, and a connection with one of them is served for at most 60 seconds.

use std::collections::BTreeMap;

use crate::index::Index;
use crate::record::{Fact, HistoryFact, LoginFact, RevocationFact, SendFact, User};
use crate::violation::Findings;

/// Maximum time in milliseconds for which a connection is served after its token was revoked.
const GRACE_MS: u64 = 60_000;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (record, user, device, seen) in index.sightings() {
        let entitled = index.send(seen.message).invoked.is_none_or(|invoked| {
            user == invoked.from || invoked.recipient().is_none_or(|recipient| recipient == user)
        });
        if !entitled {
            findings.add(&[record], || {
                let (device, name) = (index.device_name(device), index.name(seen.message));
                format!("{device} saw message {name}, which is neither from nor to its user")
            });
        }
    }
    check_revocations(index, findings);
}

fn check_revocations(index: &Index<'_>, findings: &mut Findings) {
    // For each user, the last revocation: tokens issued up to which time, the time of the revocation, and the index of
    // its record.
    let mut revoked: BTreeMap<User, (u64, u64, usize)> = BTreeMap::new();
    let mut tokens = BTreeMap::new();
    // Index of the record with which each device has started its login. A login that started before the revocation may
    // still succeed, but its connection has to be closed in time.
    let mut begun = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        if let Fact::Revocation(RevocationFact::Ok { user, issued_up_to }) = record.fact {
            let known = revoked.entry(user).or_insert((issued_up_to, record.t, number));
            if known.0 < issued_up_to {
                *known = (issued_up_to, record.t, number);
            }
            continue;
        }
        // Only records of devices matter from here on.
        let Some(user) = index.recording.user_of(record.process) else { continue };
        let at_once = match record.fact {
            Fact::Login(LoginFact::Invoke { .. }) => {
                begun.insert(record.process, number);
                continue;
            }
            Fact::Login(LoginFact::Ok { issued_at, .. }) => {
                tokens.insert(record.process, issued_at);
                let began = begun.remove(&record.process).unwrap_or(number);
                revoked.get(&user).is_some_and(|(_, _, at)| began > *at)
            }
            Fact::Login(LoginFact::Closed) => {
                tokens.remove(&record.process);
                continue;
            }
            Fact::Send(SendFact::Ok { .. }) | Fact::Delivered(_) | Fact::History(HistoryFact::Row { .. }) => {
                false
            }
            _ => continue,
        };
        // The device is not logged in, or no token of its user was revoked.
        let (Some(issued_at), Some((up_to, since, at))) = (tokens.get(&record.process), revoked.get(&user))
        else {
            continue;
        };
        if issued_at <= up_to && (at_once || record.t > since + GRACE_MS) {
            findings.add(&[*at, number], || {
                let device = index.device_name(record.process);
                format!("{device} was served with a token issued at {issued_at}, revoked up to {up_to}")
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Authorization;

    #[test]
    fn valid_recordings_pass() {
        // Valid: a connection is served shortly after the revocation, a device logs in with a newer token, and a user's
        // own message reaches another device.
        TestRecording::new()
            .login_with("alice/a", 1, (0, 5), (0, 0))
            .send("alice/a", "m1", "bob")
            .revoke("alice", 5)
            .ok("alice/a", "m1", 1)
            .wait(90_000)
            .login_with("alice/a", 2, (90_000, 6), (0, 0))
            .delivered("alice/b", "m1", 1, 1)
            .delivered("alice/a", "m1", 1, 1)
            .must_pass(Authorization);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new()
            .revoke("alice", 5)
            .login_with("alice/a", 1, (0, 5), (0, 0))
            .must_fail(Authorization);
        TestRecording::new()
            .login_with("alice/a", 1, (0, 5), (0, 0))
            .revoke("alice", 5)
            .wait(61_000)
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 1)
            .must_fail(Authorization);
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .delivered("carol/c", "m1", 1, 1)
            .must_fail(Authorization);
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .read("carol/c", "bob", &[("m1", 1)])
            .must_fail(Authorization);
    }
}

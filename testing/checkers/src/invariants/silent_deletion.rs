//! I24: all data that the server has accepted is stored, expired, deleted on request, or in quarantine. Recordings
//! without the observation `Audit` are not checked.

use crate::index::Index;
use crate::record::{Fact, Observation};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (number, record) in index.recording.records.iter().enumerate() {
        let Fact::Observed(Observation::Audit(account)) = record.fact else { continue };
        let accounted = account.live + account.expired + account.deleted + account.quarantined;
        if accounted != account.taken_in {
            findings.add(&[number], || format!("{accounted} accounted for: {account:?}"));
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{Account, Observation::Audit};
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::SilentDeletion;

    #[test]
    fn valid_recordings_pass() {
        // Valid: all missing data has expired.
        let account = Account { taken_in: 5, live: 2, expired: 3, ..Account::default() };
        TestRecording::new().observed(Audit(account)).must_pass(SilentDeletion);
    }

    #[test]
    fn violations_are_found() {
        let account = Account { taken_in: 5, live: 2, expired: 2, ..Account::default() };
        TestRecording::new().observed(Audit(account)).must_fail(SilentDeletion);
        // It is also a violation if there is more data than was accepted.
        let account = Account { taken_in: 5, live: 6, ..Account::default() };
        TestRecording::new().observed(Audit(account)).must_fail(SilentDeletion);
    }
}

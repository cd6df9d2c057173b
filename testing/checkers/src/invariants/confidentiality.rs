//! I19: texts of messages and names of users are not readable where they must not be: on disk, in logs, and between
//! nodes. A separate program searches for them and records the observation `PlainText` for each that it finds.

use crate::index::Index;
use crate::record::{Fact, Observation};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (number, record) in index.recording.records.iter().enumerate() {
        if let Fact::Observed(Observation::PlainText { place }) = record.fact {
            findings.add(&[number], || format!("plain text was found in place {place}"));
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::Observation;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Confidentiality;

    #[test]
    fn valid_recordings_pass() {
        // Valid: clients see texts.
        TestRecording::new().send("alice/a", "m1", "bob").shown("bob/b", "m1", 1).must_pass(Confidentiality);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new().observed(Observation::PlainText { place: 3 }).must_fail(Confidentiality);
    }
}

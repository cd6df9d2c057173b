//! I23: nothing becomes larger than its limit, and everything returns to its normal size when the server is idle.
//! Recordings without the observations `Size` and `Idle` are not checked.

use crate::index::Index;
use crate::record::{Fact, Observation};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (number, record) in index.recording.records.iter().enumerate() {
        match record.fact {
            Fact::Observed(Observation::Size { what, value, bound }) if value > bound => {
                findings.add(&[number], || format!("size {what} reached {value}, its bound is {bound}"));
            }
            Fact::Observed(Observation::Idle { what, value, baseline }) if value > baseline => {
                findings
                    .add(&[number], || format!("size {what} stays at {value}, its baseline is {baseline}"));
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::Observation::{Idle, Size};
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Bounds;

    #[test]
    fn valid_recordings_pass() {
        // Valid: a size is equal to its limit.
        TestRecording::new()
            .observed(Size { what: 0, value: 8, bound: 8 })
            .observed(Idle { what: 0, value: 0, baseline: 0 })
            .must_pass(Bounds);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new().observed(Size { what: 0, value: 9, bound: 8 }).must_fail(Bounds);
        TestRecording::new().observed(Idle { what: 0, value: 1, baseline: 0 }).must_fail(Bounds);
    }
}

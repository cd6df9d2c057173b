//! I27: in read-only mode no new message is accepted except small deletions that remove something, and reads work. Read-only
//! mode begins before a write fails, and ends by itself when there is space again. This needs the observations `ReadOnly`, `Full`,
//! `Arrived`, `SmallDeletion`, `Durable`, `ReadRefused` and `Converged`.

use crate::index::Index;
use crate::record::{Fact, Observation};
use crate::violation::Findings;

/// Mode of the server when a message has arrived. If it was read-only mode, contains the index of the record.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum ArrivalMode {
    #[default]
    NotArrived,
    InReadOnly(usize),
    InNormalMode,
}

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let mut arrivals = vec![ArrivalMode::default(); index.recording.messages()];
    let (mut on, mut full) = (false, false);
    for (number, record) in index.recording.records.iter().enumerate() {
        let Fact::Observed(observation) = record.fact else { continue };
        match observation {
            Observation::ReadOnly { on: is } => {
                if on && !is && full {
                    findings.add(&[number], || "read-only mode ended while the disk is full".to_owned());
                }
                on = is;
            }
            Observation::Full { is } => full = is,
            Observation::ReadRefused => {
                findings.add(&[number], || "a read was refused because the disk is full".to_owned());
            }
            Observation::Arrived { message } => {
                if let Some(arrival) = arrivals.get_mut(message.index()) {
                    arrival.take(on, number);
                }
            }
            Observation::SmallDeletion { message } => {
                if let Some(arrival) = arrivals.get_mut(message.index()) {
                    *arrival = ArrivalMode::InNormalMode;
                }
            }
            Observation::Durable { message, .. } => {
                if let Some(ArrivalMode::InReadOnly(at)) = arrivals.get(message.index()).copied() {
                    findings.add(&[at, number], || {
                        format!(
                            "message {} came in read-only mode only and was accepted",
                            index.name(message)
                        )
                    });
                }
            }
            Observation::Converged if on && !full => {
                findings.add(&[number], || "read-only mode stays although there is room".to_owned());
            }
            _ => {}
        }
    }
}

impl ArrivalMode {
    fn take(&mut self, in_read_only: bool, number: usize) {
        *self = match (*self, in_read_only) {
            (_, false) | (Self::InNormalMode, _) => Self::InNormalMode,
            (Self::NotArrived, true) => Self::InReadOnly(number),
            (Self::InReadOnly(first), true) => Self::InReadOnly(first),
        };
    }
}

#[cfg(test)]
mod tests {
    use crate::record::Observation::{Converged, Full, ReadOnly, ReadRefused};
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::ReadOnly as Rule;

    fn sent() -> TestRecording {
        TestRecording::new().send("alice/a", "m1", "bob")
    }

    #[test]
    fn valid_recordings_pass() {
        // Valid: a message arrived before read-only mode and is committed in it. Another one was refused in read-only
        // mode and sent again after it.
        sent().arrived("m1").observed(ReadOnly { on: true }).durable("m1", (0, 1), 1, 1).must_pass(Rule);
        sent()
            .observed(Full { is: true })
            .observed(ReadOnly { on: true })
            .arrived("m1")
            .observed(Full { is: false })
            .observed(ReadOnly { on: false })
            .arrived("m1")
            .durable("m1", (0, 1), 1, 1)
            .observed(Converged)
            .must_pass(Rule);
    }

    #[test]
    fn violations_are_found() {
        sent().observed(ReadOnly { on: true }).arrived("m1").durable("m1", (0, 1), 1, 1).must_fail(Rule);
        sent().observed(ReadOnly { on: true }).observed(ReadRefused).must_fail(Rule);
        sent()
            .observed(ReadOnly { on: true })
            .observed(Full { is: true })
            .observed(ReadOnly { on: false })
            .must_fail(Rule);
        sent().observed(ReadOnly { on: true }).observed(Converged).must_fail(Rule);
    }
}

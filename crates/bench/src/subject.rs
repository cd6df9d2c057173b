//! The servers that a comparison measures in turn: this one, that of another binary, and the relay.

use anyhow::Result;

use crate::options::{Load, Subjects};
use crate::relay::RelaySettings;
use crate::target::Target;
use crate::workload::{Phase, ProcessorTime, Workload};

/// One of the servers of a comparison.
pub(crate) struct Subject {
    /// Name in progress lines, reports and charts.
    pub(crate) name: &'static str,
    kind: Kind,
}

enum Kind {
    /// The server that these options name or start.
    Iris(Load),
    Relay(RelaySettings),
}

impl Subject {
    /// Returns the subjects that the options name. The first is the server under test. The relay takes its certificate
    /// from `target`.
    pub(crate) fn all(load: &Load, options: &Subjects, target: &Target) -> Result<Vec<Self>> {
        let mut all = vec![Self { name: "iris", kind: Kind::Iris(load.clone()) }];
        if let Some(program) = &options.compare {
            let other = Load { spawn: true, program: Some(program.clone()), ..load.clone() };
            // A binary that cannot start is to fail now, and not after the first phase.
            Target::open(&other, "")?;
            all.push(Self { name: "other", kind: Kind::Iris(other) });
        }
        if !options.no_relay {
            all.push(Self { name: "relay", kind: Kind::Relay(RelaySettings::like(target)?) });
        }
        Ok(all)
    }

    /// Measures a load with new users. A server that the benchmark starts is new, too, and is gone afterwards, so that
    /// no postponed work of it counts against the next subject.
    pub(crate) fn measure(&self, load: &Load, workload: Workload) -> Result<Phase> {
        match &self.kind {
            Kind::Iris(server) => {
                let target = Target::open(server, "")?;
                let access = || target.access(load, workload.window());
                workload.measure_in_threads(load, access, || ProcessorTime::of_process(target.pid()))
            }
            Kind::Relay(settings) => settings.run(|relay| {
                let access = || relay.access(load, workload.window());
                workload.measure_in_threads(load, access, || relay.processor_time())
            }),
        }
    }
}

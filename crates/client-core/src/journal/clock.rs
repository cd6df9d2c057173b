//! Stores the lead of the server's clock over the device's, so that its wait goes on after a restart.

use iris_client_base::{Lead, ServerClock, StoredKeys};
use iris_types::Timestamp;

use super::stored;
use crate::turn_outputs::TurnOutputs;

const LEAD: &str = "j/lead";

pub(crate) fn restore_clock(values: &mut StoredKeys) -> ServerClock {
    let mut clock = ServerClock::default();
    stored::read_all(values, LEAD, &mut |reader| {
        clock.lead =
            Some(Lead { ms: reader.u64()?, seen_at: Timestamp(reader.u64()?), lasted_ms: reader.u64()? });
        Ok(())
    });
    clock.stored_lead = clock.lead;
    clock
}

/// Stores the lead if it has changed.
pub(crate) fn store_clock(clock: &mut ServerClock, outputs: &mut TurnOutputs) {
    if std::mem::replace(&mut clock.stored_lead, clock.lead) == clock.lead {
        return;
    }
    match clock.lead {
        Some(lead) => stored::put(outputs, LEAD.to_owned(), |writer| {
            writer.u64(lead.ms).u64(lead.seen_at.0).u64(lead.lasted_ms);
        }),
        None => stored::delete(outputs, LEAD.to_owned()),
    }
}

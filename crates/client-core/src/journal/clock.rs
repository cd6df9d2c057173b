//! Stores the lead of the server's clock over the device's, so that its wait goes on after a restart.

use iris_types::Timestamp;

use super::stored;
use crate::clock::{Lead, ServerClock};
use crate::encryption::StoredKeys;
use crate::turn_outputs::TurnOutputs;

const LEAD: &str = "j/lead";

impl ServerClock {
    pub(crate) fn restore(values: &mut StoredKeys) -> Self {
        let mut clock = Self::default();
        stored::read_all(values, LEAD, &mut |reader| {
            clock.lead =
                Some(Lead { ms: reader.u64()?, seen_at: Timestamp(reader.u64()?), lasted_ms: reader.u64()? });
            Ok(())
        });
        clock.stored_lead = clock.lead;
        clock
    }

    /// Stores the lead if it has changed.
    pub(super) fn store(&mut self, outputs: &mut TurnOutputs) {
        if std::mem::replace(&mut self.stored_lead, self.lead) == self.lead {
            return;
        }
        match self.lead {
            Some(lead) => stored::put(outputs, LEAD.to_owned(), |writer| {
                writer.u64(lead.ms).u64(lead.seen_at.0).u64(lead.lasted_ms);
            }),
            None => stored::delete(outputs, LEAD.to_owned()),
        }
    }
}

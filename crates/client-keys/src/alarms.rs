//! Alarms that are stored among the keys until the application has recorded them, if it asks for that.
//!
//! An alarm is stored in the transaction that has its cause, because the client does not find most causes a second time.
//!
//! ```text
//! number 8 · kind 1 · user 1+n · conversation 16 · seq or key event 8
//! ```

use std::collections::BTreeMap;

use iris_client_base::{StoreOperation, StoredKeys};
use iris_e2ee::{Malformed, Reader, SecretBytes, Stored, Writer};
use iris_types::limits::KEPT_ALARMS_MAX;
use iris_types::{ConversationId, KeyEventNumber, Seq};

use super::api::{Alarm, EncryptionEvent};
use crate::{KeysEvent, Outputs};

const PREFIX: &str = "a/";
const STORED: Stored = Stored::new(132, "stored alarm");

/// The alarms that the application has not recorded.
#[derive(Debug, Default)]
pub(super) struct KeptAlarms {
    pub(super) is_on: bool,
    /// Later alarms have greater numbers.
    alarms: BTreeMap<u64, Alarm>,
}

impl KeptAlarms {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        let mut kept = Self::default();
        for (number, alarm) in stored.take_all(PREFIX).iter().filter_map(|(_, bytes)| decode(bytes).ok()) {
            kept.alarms.insert(number, alarm);
        }
        kept
    }

    /// Raises the stored alarms again, and has new ones stored.
    pub(super) fn turn_on(&mut self, outputs: &mut Outputs) {
        self.is_on = true;
        for alarm in self.alarms.values() {
            outputs.event(KeysEvent::Encryption(EncryptionEvent::Alarm(alarm.clone())));
        }
    }

    /// Stores new alarms.
    pub(super) fn keep_raised(&mut self, raised: Vec<Alarm>, outputs: &mut Outputs) {
        for alarm in raised {
            let number = self.alarms.last_key_value().map_or(0, |(last, _)| last + 1);
            outputs
                .store(StoreOperation::PutKeys { name: name(number), bytes: Some(encode(number, &alarm)) });
            self.alarms.insert(number, alarm);
            if self.alarms.len() > KEPT_ALARMS_MAX
                && let Some((oldest, _)) = self.alarms.pop_first()
            {
                outputs.store(StoreOperation::PutKeys { name: name(oldest), bytes: None });
            }
        }
    }

    /// Deletes the oldest alarm that equals this one.
    pub(super) fn forget(&mut self, alarm: &Alarm, outputs: &mut Outputs) {
        let oldest = self.alarms.iter().find(|(_, kept)| *kept == alarm).map(|(number, _)| *number);
        if let Some(number) = oldest {
            self.alarms.remove(&number);
            outputs.store(StoreOperation::PutKeys { name: name(number), bytes: None });
        }
    }
}

fn name(number: u64) -> String {
    format!("{PREFIX}{number:016x}")
}

/// Returns the stored form. Fields that an alarm does not have are zero.
fn encode(number: u64, alarm: &Alarm) -> SecretBytes {
    let nowhere = &ConversationId([0; 16]);
    let (kind, user, conversation, place) = match alarm {
        Alarm::DeviceListForked { user } => (0, user, nowhere, 0),
        Alarm::DeviceListCut { user } => (1, user, nowhere, 0),
        Alarm::InvalidKeyEvent { conversation, number, author } => (2, author, conversation, number.0),
        Alarm::ForgedMessage { conversation, seq, from } => (3, from, conversation, seq.0),
        Alarm::PlainText { conversation, seq, from } => (4, from, conversation, seq.0),
        Alarm::TranscriptMismatch { conversation, seq, from } => (5, from, conversation, seq.0),
        Alarm::NotAdmitted { conversation, user } => (6, user, conversation, 0),
    };
    Writer::stored(STORED, |writer| {
        writer.u64(number).u8(kind).name(user.as_bytes()).bytes(&conversation.0).u64(place);
    })
}

fn decode(bytes: &[u8]) -> Result<(u64, Alarm), Malformed> {
    let mut reader = Reader::stored(bytes, STORED)?;
    let number = reader.u64()?;
    let kind = reader.u8()?;
    let user = reader.user()?;
    let conversation = reader.conversation()?;
    let place = reader.u64()?;
    let alarm = match kind {
        0 => Alarm::DeviceListForked { user },
        1 => Alarm::DeviceListCut { user },
        2 => Alarm::InvalidKeyEvent { conversation, number: KeyEventNumber(place), author: user },
        3 => Alarm::ForgedMessage { conversation, seq: Seq(place), from: user },
        4 => Alarm::PlainText { conversation, seq: Seq(place), from: user },
        5 => Alarm::TranscriptMismatch { conversation, seq: Seq(place), from: user },
        6 => Alarm::NotAdmitted { conversation, user },
        _ => return Err(reader.malformed()),
    };
    Ok((number, alarm))
}

#[cfg(test)]
#[allow(clippy::unwrap_used, reason = "the values of the tests are valid")]
mod tests {
    use iris_types::UserId;

    use super::*;
    use iris_client_base::MemoryOutputs;

    /// Raises alarms in one turn, and returns those that the next start finds.
    fn stored(alarms: &[Alarm]) -> Vec<Alarm> {
        let mut outputs = MemoryOutputs::default();
        let mut kept = KeptAlarms::default();
        kept.turn_on(&mut outputs);
        kept.keep_raised(alarms.to_vec(), &mut outputs);
        outputs.commit();
        KeptAlarms::restore(&mut StoredKeys::new(outputs.database.restored().keys))
            .alarms
            .into_values()
            .collect()
    }

    #[test]
    fn each_kind_of_alarm_is_read_as_it_was_stored() {
        let conversation = ConversationId([7; 16]);
        let bob = || UserId::new("bob").unwrap();
        let alarms = [
            Alarm::DeviceListForked { user: bob() },
            Alarm::DeviceListCut { user: bob() },
            Alarm::InvalidKeyEvent { conversation, number: KeyEventNumber(1), author: bob() },
            Alarm::ForgedMessage { conversation, seq: Seq(2), from: bob() },
            Alarm::PlainText { conversation, seq: Seq(3), from: bob() },
            Alarm::TranscriptMismatch { conversation, seq: Seq(4), from: bob() },
            Alarm::NotAdmitted { conversation, user: bob() },
        ];
        assert_eq!(stored(&alarms), alarms);
    }

    #[test]
    fn only_the_newest_of_too_many_alarms_stay() {
        let cut =
            |number: usize| Alarm::DeviceListCut { user: UserId::new(&format!("user{number}")).unwrap() };
        let alarms: Vec<Alarm> = (0..=KEPT_ALARMS_MAX).map(cut).collect();
        assert_eq!(stored(&alarms), alarms[1..]);
    }
}

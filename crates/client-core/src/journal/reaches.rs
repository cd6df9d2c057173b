//! Keeps the [`ClientEvent::Reach`] of a message as long as its result, so that a device that is killed shows both or neither.

use std::collections::BTreeSet;

use iris_client_base::StoredKeys;
use iris_client_keys::FirstKey;
use iris_e2ee::{CollectTree, Malformed, Reader};

use super::{Work, stored};
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::{ClientEvent, MessageNumber, SettledMessage};

const REACHES: &str = "j/reach/";

/// The messages that have a stored notice.
#[derive(Debug, Default)]
pub(crate) struct Reaches(BTreeSet<MessageNumber>);

impl Reaches {
    /// Shows the results that the application has not processed, each behind its notice.
    pub(crate) fn restore(
        values: &mut StoredKeys,
        results: Vec<SettledMessage>,
        outputs: &mut TurnOutputs,
    ) -> Self {
        let unprocessed: BTreeSet<MessageNumber> = results.iter().map(|result| result.number).collect_tree();
        let mut reaches = Self::default();
        stored::read_all(values, REACHES, &mut |reader| {
            let number = MessageNumber(reader.u64()?);
            if unprocessed.contains(&number) {
                outputs.event(read_notice(reader, number)?);
                reaches.0.insert(number);
            } else {
                // An earlier release has processed the result.
                stored::delete(outputs, name(number));
            }
            Ok(())
        });
        for result in results {
            outputs.event(ClientEvent::Settled(result));
        }
        reaches
    }
}

impl Work<'_> {
    /// Has the notice of a message shown before its result, once that is stored.
    pub(crate) fn report_reach(&mut self, notice: ClientEvent) {
        // A repeated message has no result that could wait for the application.
        if let ClientEvent::Reach { number, with, without_keys, first_keys } = &notice
            && !self.outbox.is_repeat(*number)
        {
            self.journal.reaches.0.insert(*number);
            stored::put(self.outputs, name(*number), |writer| {
                stored::write_target(writer.u64(number.0), with);
                writer.count(without_keys.len());
                for user in without_keys {
                    writer.name(user.as_bytes());
                }
                writer.count(first_keys.len());
                for key in first_keys {
                    writer.name(key.user.as_bytes()).u8(key.is_held_by_server.into());
                }
            });
        }
        self.outputs.then(AfterStored::Event(notice));
    }

    /// Deletes the notice of a message whose result the application has processed.
    pub(crate) fn forget_reach(&mut self, number: MessageNumber) {
        if self.journal.reaches.0.remove(&number) {
            stored::delete(self.outputs, name(number));
        }
    }
}

fn name(number: MessageNumber) -> String {
    stored::numbered(REACHES, number.0)
}

fn read_notice(reader: &mut Reader<'_>, number: MessageNumber) -> Result<ClientEvent, Malformed> {
    let with = stored::read_target(reader)?;
    let mut without_keys = Vec::new();
    for _ in 0..reader.u32()? {
        without_keys.push(reader.user()?);
    }
    let mut first_keys = Vec::new();
    for _ in 0..reader.u32()? {
        first_keys.push(FirstKey::new(reader.user()?, reader.flag()?));
    }
    Ok(ClientEvent::Reach { number, with, without_keys, first_keys })
}

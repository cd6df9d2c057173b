//! The users for whom this device has encrypted its messages. A set is stored once, when the first message is encrypted for it.
//!
//! A message is repeated only if every present reader was a reader then. Otherwise a server could pretend a restore, give a
//! contact a false identity, and have last week's messages encrypted for that.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::StoredKeys;
use iris_client_keys::{Reader, Readers};
use iris_e2ee::{Malformed, Writer};
use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, Target};

use super::{Journal, stored};
use crate::MessageNumber;
use crate::outbox::Outbox;
use crate::turn_outputs::TurnOutputs;

const SETS: &str = "j/readers/";
/// Number of a set that does not exist, for a message whose readers are not known.
const UNKNOWN: u64 = 0;

/// The form in which a message has gone to the server.
#[derive(Clone, Copy, Debug)]
pub(super) enum Protection {
    PlainText,
    /// With the key event that the ciphertext names, if the device still has that.
    Encrypted(Option<KeyEventNumber>),
}

#[derive(Debug)]
struct ReaderSet {
    number: u64,
    /// The key event that the first message for these readers has named.
    from: KeyEventNumber,
    readers: Readers,
}

#[derive(Debug, Default)]
pub(super) struct ReaderSets {
    /// The sets of each conversation, the oldest first.
    sets: BTreeMap<Target, Vec<ReaderSet>>,
    last_number: u64,
    /// Number of readers in all sets.
    count: usize,
}

impl ReaderSet {
    fn write(&self, to: &Target, writer: &mut Writer) {
        stored::write_target(writer.u64(self.number), to);
        writer.u64(self.from.0).u8(self.readers.has_open_history.into()).count(self.readers.users.len());
        for Reader { user, identity, invitation } in &self.readers.users {
            writer.name(user.as_bytes());
            writer.name(identity.as_ref().map_or(&[], |identity| identity));
            writer.name(invitation.as_ref().map_or(&[], |invitation| invitation));
        }
    }

    fn read(reader: &mut iris_e2ee::Reader<'_>) -> Result<(Target, Self), Malformed> {
        let number = reader.u64()?;
        let to = stored::read_target(reader)?;
        let from = reader.key_event()?;
        let mut readers = Readers { users: Vec::new(), has_open_history: reader.flag()? };
        for _ in 0..reader.u32()? {
            readers.users.push(Reader {
                user: reader.user()?,
                identity: reader.name()?.try_into().ok(),
                invitation: reader.name()?.try_into().ok(),
            });
        }
        Ok((to, Self { number, from, readers }))
    }
}

impl ReaderSets {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut sets = Self::default();
        stored::read_all(values, SETS, &mut |reader| {
            let (to, set) = ReaderSet::read(reader)?;
            sets.insert(to, set);
            Ok(())
        });
        sets
    }

    /// Keeps new sets from getting this number, because a message refers to it.
    pub(super) fn reserve(&mut self, number: u64) {
        self.last_number = self.last_number.max(number);
    }

    pub(super) const fn bytes(&self) -> usize {
        self.count * size_of::<Reader>()
    }

    /// Returns the number of the set for which a message that is being settled was encrypted, `None` for plain text.
    pub(super) fn number_of(&self, to: &Target, protection: Protection) -> Option<u64> {
        let Protection::Encrypted(named) = protection else { return None };
        let mut sets = self.sets.get(to).into_iter().flatten().rev();
        Some(sets.find(|set| named.is_none_or(|named| set.from <= named)).map_or(UNKNOWN, |set| set.number))
    }

    /// Deletes the sets that are not in `used`, except in conversations whose outbox may still need them.
    pub(super) fn delete_unused(&mut self, used: &BTreeSet<u64>, outbox: &Outbox, outputs: &mut TurnOutputs) {
        for (_, sets) in self.sets.iter_mut().filter(|(to, _)| outbox.is_empty_for(to)) {
            for set in sets.extract_if(.., |set| !used.contains(&set.number)) {
                self.count -= set.readers.users.len();
                stored::delete(outputs, stored::numbered(SETS, set.number));
            }
        }
        self.sets.retain(|_, sets| !sets.is_empty());
    }

    fn newest(&self, to: &Target) -> Option<&ReaderSet> {
        self.sets.get(to)?.last()
    }

    fn insert(&mut self, to: Target, set: ReaderSet) {
        self.reserve(set.number);
        self.count += set.readers.users.len();
        self.sets.entry(to).or_default().push(set);
    }
}

impl Journal {
    /// Returns the number of the newest set of a conversation. It changes whenever another set takes that place.
    pub(crate) fn newest_readers(&self, to: &Target) -> Option<u64> {
        self.messages.readers.newest(to).map(|set| set.number)
    }

    /// Records the readers of the messages that name the key event `named`, unless they are those of the messages before.
    pub(crate) fn record_readers(
        &mut self,
        to: &Target,
        named: KeyEventNumber,
        readers: Readers,
        outputs: &mut TurnOutputs,
    ) {
        let sets = &mut self.messages.readers;
        // After a restore, the numbers of key events go back.
        let is_known = sets.newest(to).is_some_and(|set| set.from <= named && set.readers == readers);
        if !is_known && !self.is_off {
            let set = ReaderSet { number: sets.last_number + 1, from: named, readers };
            stored::put(outputs, stored::numbered(SETS, set.number), |writer| set.write(to, writer));
            sets.insert(to.clone(), set);
        }
    }

    /// Returns `true` if a message may be repeated for the `present` readers, or with `None` in plain text.
    pub(crate) fn may_repeat(&self, number: MessageNumber, present: Option<&Readers>) -> bool {
        let Some(entry) = self.messages.get(number) else { return false }; // The journal has overflowed.
        let Some(content) = &entry.content else { return false }; // Its readers are forgotten.
        let Some(wanted) = content.readers else { return true };
        let mut sets = self.messages.readers.sets.get(&entry.to).into_iter().flatten();
        let both = sets.find(|set| set.number == wanted).zip(present);
        both.is_some_and(|(set, present)| {
            set.readers.include(present) || is_planted(Bug::RepeatedForNewReader)
        })
    }
}

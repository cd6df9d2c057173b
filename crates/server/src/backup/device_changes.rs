//! Chooses and orders the recorded changes of devices that a restore repeats: registrations, and writes to device lists.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use iris_server_limits::{REGISTER_BYTES_MAX, RESTORED_KEY_BYTES_PER_USER_MAX};
use iris_types::UserId;
use iris_types::limits::SHARED_VALUE_BYTES_MAX;
use iris_worker::{Revocation, Revoked};

/// Number of changes that fit into one register.
pub(super) const PER_REGISTER: usize = REGISTER_BYTES_MAX / (2 * SHARED_VALUE_BYTES_MAX);

/// Bytes of the writes to each user's device list that a restore has read. A client that writes in a loop must not exhaust the
/// memory of a restore.
#[derive(Default)]
pub(super) struct KeyBytes(BTreeMap<UserId, usize>);

impl KeyBytes {
    /// Counts a record. Returns `false` for a write beyond its user's limit, and warns at the first.
    pub(super) fn admit(&mut self, record: &Revocation) -> bool {
        let Revoked::Keys(write) = &record.revoked else { return true };
        let bytes = self.0.entry(record.user.clone()).or_default();
        if *bytes > RESTORED_KEY_BYTES_PER_USER_MAX {
            return false;
        }
        *bytes += size_of::<Revocation>() + write.bytes.len();
        if *bytes > RESTORED_KEY_BYTES_PER_USER_MAX {
            tracing::warn!(
                "{} has changed keys too often since the backup, so not all changes are repeated\n  \
                 let that user connect a present device before a new one",
                record.user
            );
        }
        true
    }
}

/// Returns the changes among `records`, each write behind the entries that it needs.
///
/// Two generations have different entries at one position only if a record was lost. Devices have then gone on from the later one,
/// so that comes first, and takes the position. Of two values the later one comes last, and stays.
pub(super) fn in_order(records: &[Revocation]) -> Vec<Revocation> {
    let mut ranked = Vec::new();
    for record in records {
        let Revoked::Keys(write) = &record.revoked else { continue };
        let is_value = write.name.is_some();
        let generation = if is_value { write.generation } else { !write.generation };
        ranked.push(((write.position, is_value, generation, record.at), record));
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    let mut registrations: Vec<&Revocation> =
        records.iter().filter(|record| matches!(record.revoked, Revoked::Registration(_))).collect();
    // A user has room for only some devices, and the older ones may have signed out.
    registrations.sort_by_key(|record| Reverse(record.at));
    registrations.into_iter().chain(ranked.into_iter().map(|(_, record)| record)).cloned().collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use bytes::Bytes;
    use iris_types::{DeviceId, Timestamp};
    use iris_worker::KeyWrite;

    use super::*;

    fn record(position: u32, generation: u16, name: Option<&'static str>, bytes: Bytes) -> Revocation {
        let write = KeyWrite { identity: 1, position, generation, name: name.map(Bytes::from), bytes };
        Revocation {
            user: UserId::new("bob").unwrap(),
            at: Timestamp(1),
            revoked: Revoked::Keys(Box::new(write)),
        }
    }

    #[test]
    fn entry_of_the_later_generation_comes_first_and_its_value_last() {
        let ordered =
            [(2, 0, None), (3, 1, None), (3, 0, None), (3, 0, Some("a")), (3, 1, Some("a")), (4, 1, None)]
                .map(|(position, generation, name)| record(position, generation, name, Bytes::new()));
        assert_eq!(in_order(&Vec::from_iter(ordered.iter().rev().cloned())), ordered);
    }

    #[test]
    fn newest_registration_comes_first() {
        let registration = |at| Revocation {
            at: Timestamp(at),
            revoked: Revoked::Registration(DeviceId::new("phone").unwrap()),
            ..record(1, 0, None, Bytes::new())
        };
        assert_eq!(in_order(&[2, 3, 1].map(registration)), [3, 2, 1].map(registration));
    }

    #[test]
    fn user_who_writes_in_a_loop_takes_bounded_room_and_not_that_of_others() {
        let write = record(1, 0, Some("a"), Bytes::from(vec![0; SHARED_VALUE_BYTES_MAX]));
        let mut read = KeyBytes::default();
        let admitted = (0..1_000).filter(|_| read.admit(&write)).count();
        assert_eq!(admitted, RESTORED_KEY_BYTES_PER_USER_MAX / SHARED_VALUE_BYTES_MAX);
        assert!(read.admit(&Revocation { user: UserId::new("anna").unwrap(), ..write.clone() }));
        assert!(read.admit(&Revocation { revoked: Revoked::AllTokens, ..write }));
    }
}

//! The reads of the job that is running: those that it has missed, and the results that have come.
//!
//! A fold looks up each of its messages, mostly to find nothing, and a request costs a browser more than a row does. So keys
//! that are neighbours are read by one scan.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use iris_client_base::{Scan, TableRow};

use super::keys;

/// Number of keys from which one scan is cheaper than a read for each.
const JOINED_KEYS: usize = 4;

#[derive(Debug, Default)]
pub(super) struct Reads {
    scans: BTreeMap<Scan, Vec<TableRow>>,
    /// `None` for a key without a row.
    values: BTreeMap<Bytes, Option<Bytes>>,
    missed_scans: BTreeSet<Scan>,
    missed_keys: BTreeSet<Bytes>,
    /// Keys that a joined scan has not reached, because too many other rows lie between them. Each is read alone.
    scattered: BTreeSet<Bytes>,
    /// Each with the keys for which it is made, if it is not the job's own.
    unanswered: VecDeque<(Scan, Vec<Bytes>)>,
}

impl Reads {
    pub(super) fn is_waiting(&self) -> bool {
        !self.unanswered.is_empty()
    }

    pub(super) fn has_missed(&self) -> bool {
        !self.missed_scans.is_empty() || !self.missed_keys.is_empty()
    }

    /// Returns the rows of a scan, and none if they are missing.
    pub(super) fn rows(&mut self, scan: Scan) -> Vec<TableRow> {
        self.scans.get(&scan).cloned().unwrap_or_else(|| {
            self.missed_scans.insert(scan);
            Vec::new()
        })
    }

    /// Returns the value of a key, and none if it is missing.
    pub(super) fn value(&mut self, key: Bytes) -> Option<Bytes> {
        self.values.get(&key).cloned().unwrap_or_else(|| {
            self.missed_keys.insert(key);
            None
        })
    }

    /// Returns the scans for all that was missed. Their results have to come in this order.
    pub(super) fn request(&mut self) -> impl Iterator<Item = &Scan> {
        self.unanswered
            .extend(std::mem::take(&mut self.missed_scans).into_iter().map(|scan| (scan, Vec::new())));
        let missed = Vec::from_iter(std::mem::take(&mut self.missed_keys));
        for group in missed.chunk_by(|one, next| keys::are_neighbours(one, next)) {
            let is_joined =
                group.len() >= JOINED_KEYS && !group.iter().any(|key| self.scattered.contains(key));
            for keys in group.chunks(if is_joined { group.len() } else { 1 }) {
                self.unanswered.extend(scan_of(keys).map(|scan| (scan, keys.to_vec())));
            }
        }
        self.unanswered.iter().map(|(scan, _)| scan)
    }

    /// Takes the result of the oldest unanswered scan.
    pub(super) fn scanned(&mut self, rows: &[TableRow]) {
        let Some((scan, keys)) = self.unanswered.pop_front() else {
            return iris_client_base::defect("the database has answered a scan that nobody asked for");
        };
        if keys.is_empty() {
            self.scans.insert(scan, rows.to_vec());
            return;
        }
        let reached = rows.last().filter(|_| rows.len() >= scan.limit).map_or(&scan.start, |row| &row.key);
        for key in keys {
            if key >= *reached {
                let row = rows.binary_search_by(|row| key.cmp(&row.key)).ok().and_then(|at| rows.get(at));
                self.values.insert(key, row.map(|row| row.value.clone()));
            } else {
                self.scattered.insert(key);
            }
        }
    }
}

/// Returns the scan for ascending keys. That for several begins at the last, because most lookups are about new messages.
fn scan_of(keys: &[Bytes]) -> Option<Scan> {
    let start = keys.first()?.clone();
    let end = keys::after(keys.last()?);
    Some(Scan { start, end, limit: 2 * keys.len() - 1, is_descending: keys.len() > 1 })
}

#[cfg(test)]
mod tests {
    use iris_types::ConversationId;

    use super::*;

    /// Reads keys from a table until none is missing. Returns their values, and the number of scans.
    fn read(table: &BTreeMap<Bytes, Bytes>, wanted: &[Bytes]) -> (Vec<Option<Bytes>>, usize) {
        let mut reads = Reads::default();
        let mut count = 0;
        loop {
            let values = wanted.iter().map(|key| reads.value(key.clone())).collect();
            if !reads.has_missed() {
                return (values, count);
            }
            for scan in Vec::from_iter(reads.request().cloned()) {
                let found = table.range(scan.start..scan.end);
                let mut rows = Vec::from_iter(
                    found.map(|(key, value)| TableRow { key: key.clone(), value: value.clone() }),
                );
                if scan.is_descending {
                    rows.reverse();
                }
                rows.truncate(scan.limit);
                reads.scanned(&rows);
                count += 1;
            }
        }
    }

    fn key(conversation: u8, seq: u64) -> Bytes {
        keys::numbered(keys::ITEM, ConversationId([conversation; 16]), seq)
    }

    #[test]
    fn joined_reads_give_what_single_ones_would() {
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..2_000 {
            let mut some = |most| {
                Vec::from_iter((0..random.usize(..most)).map(|_| key(random.u8(..2), random.u64(..80))))
            };
            let table = BTreeMap::from_iter(some(200).into_iter().map(|key| (key.clone(), key)));
            let wanted = some(30);
            assert_eq!(
                read(&table, &wanted).0,
                Vec::from_iter(wanted.iter().map(|key| table.get(key).cloned()))
            );
        }
    }

    #[test]
    fn new_messages_of_a_conversation_take_one_scan() {
        let table = BTreeMap::from_iter((0..1_000).map(|seq| (key(0, seq), Bytes::new())));
        let mut wanted = Vec::from_iter((1_000..1_256).map(|seq| key(0, seq)));
        assert_eq!(read(&table, &wanted).1, 1);
        wanted.push(key(0, 7));
        assert_eq!(read(&table, &wanted).1, 2, "an old one among them is read alone");
    }
}

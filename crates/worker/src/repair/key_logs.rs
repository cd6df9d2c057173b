//! Corrects key logs that have lost rows, so that they can be read and continued.
//!
//! A lost key event is replaced by an empty one of a kind that clients skip, and a lost piece by zeros, which fail the
//! hash. Devices that cannot follow the key log beyond them ask for keys, or create a new MLS group.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_store::StoreError;
use iris_tables::{MemTable, Table, Window};
use iris_types::keys::{KeyEvent, KeyEventKind};
use iris_types::limits::KEY_EVENT_HEAD_BYTES_MAX;
use iris_types::{ConversationId, KeyEventNumber, Seq, Timestamp, UserId};
use iris_vnode::Malformed;
use iris_vnode::conversation::KeyLog;
use iris_vnode::rows::{self, KEY_EVENT_PIECE_BYTES};
use sha2::{Digest, Sha256};

use super::draft::{Draft, malformed};

/// Kind and author of the key event that stands for a lost one.
const LOST: (KeyEventKind, &str) = (KeyEventKind(255), "-");

/// The rows of one key log that are left.
#[derive(Default)]
struct Found {
    log: KeyLog,
    /// Key events without their heads, ascending.
    events: BTreeMap<KeyEventNumber, KeyEvent>,
    /// Keys of the pieces.
    pieces: BTreeSet<Bytes>,
}

pub(super) fn correct(draft: &mut Draft<'_>) -> Result<(), StoreError> {
    for vnode in &draft.with_loss(Table::KeyEvents) | &draft.with_loss(Table::Conversations) {
        let mut logs: BTreeMap<ConversationId, Found> = BTreeMap::new();
        let mut result = Ok(());
        for table in [Table::Conversations, Table::KeyEvents] {
            draft.visit(vnode, table, |key, value| {
                if let Some(id) =
                    key.first_chunk().filter(|_| table == Table::KeyEvents || rows::is_key_log_key(key))
                {
                    result = result.and(logs.entry(ConversationId(*id)).or_default().note(table, key, value));
                }
            })?;
        }
        result.map_err(malformed)?;
        let mut corrected = MemTable::new();
        for (id, found) in logs {
            if found.correct(id, draft.now, &mut corrected).map_err(malformed)? {
                draft.loss.key_logs.insert(id);
            }
        }
        draft.add(vnode, &corrected)?;
    }
    Ok(())
}

impl Found {
    fn note(&mut self, table: Table, key: &[u8], value: &[u8]) -> Result<(), Malformed> {
        if table == Table::Conversations {
            // Old versions of the row are visited, too.
            let log = rows::read_key_log(Bytes::copy_from_slice(value))?;
            if log.end > self.log.end {
                self.log = log;
            }
        } else if rows::split_key_event_key(key).is_some() {
            let event = rows::read_key_event(key, Bytes::copy_from_slice(value))?;
            self.events.insert(event.number, KeyEvent { head: Bytes::new(), ..event });
        } else {
            self.pieces.insert(Bytes::copy_from_slice(key));
        }
        Ok(())
    }

    /// Adds the rows that the key log lacks to `corrected`, and its end if the stored one is older than its key events.
    /// Returns `true` if bytes of a key event are lost.
    fn correct(
        &self,
        id: ConversationId,
        now: Timestamp,
        corrected: &mut MemTable,
    ) -> Result<bool, Malformed> {
        let (mut log, mut seq) = (self.log.clone(), Seq::ZERO);
        for event in self.events.values().filter(|event| event.number > self.log.end.last) {
            log.end.advance(event.number, event.kind);
            log.hash = event.hash;
        }
        if log != self.log {
            let value = rows::key_log_value(log.end, &log.hash);
            corrected.put(Table::Conversations, Window::default(), &rows::key_log_key(id), &value);
        }
        let mut has_loss = false;
        let mut put = |key: Bytes, value: &[u8]| {
            has_loss = true;
            corrected.put(Table::KeyEvents, Window::of(now), &key, value);
        };
        for number in (1..=log.end.last.0).map(KeyEventNumber) {
            let Some(event) = self.events.get(&number) else {
                let author = UserId::new(LOST.1).map_err(|_| Malformed("author of a lost key event"))?;
                let (hash, head) = (Sha256::digest([]).into(), Bytes::new());
                let lost = KeyEvent { number, kind: LOST.0, author, seq, at: now, length: 0, hash, head };
                put(rows::key_event_key(id, number), &rows::key_event_value(&lost));
                continue;
            };
            seq = event.seq;
            let tail = (event.length as usize).saturating_sub(KEY_EVENT_HEAD_BYTES_MAX);
            for (index, start) in (0..).zip((0..tail).step_by(KEY_EVENT_PIECE_BYTES)) {
                let key = rows::key_event_piece_key(id, number, &event.hash, index);
                if !self.pieces.contains(&key) {
                    put(key, &vec![0; KEY_EVENT_PIECE_BYTES.min(tail - start)]);
                }
            }
        }
        Ok(has_loss)
    }
}

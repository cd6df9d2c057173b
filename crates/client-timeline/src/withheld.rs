//! Fetches again what a server has withheld while its clock was ahead. It has sent stubs for messages that it still has.

use iris_types::limits::TIMELINE_BATCH_ROWS;
use iris_types::{ConversationId, Seq};

use super::fields::{decode, record};
use super::keys::{self, STUB, WITHHELD};
use super::table::Transaction;

/// The oldest stub of a conversation that has arrived before its end, or while the clocks disagreed.
struct Withheld {
    conversation: ConversationId,
    seq: Seq,
}

record!(Withheld { conversation, seq });

impl Transaction<'_> {
    /// Records a stub whose reason may be a wrong clock.
    pub(super) fn note_stub(&mut self, conversation: ConversationId, seq: Seq) {
        let key = keys::withheld(conversation);
        if self.get::<Withheld>(key.clone()).is_none_or(|known| seq < known.seq) {
            self.put(key, &Withheld { conversation, seq });
        }
    }

    /// Lets a batch of conversations lack their history from the first such stub on. Their items stay. Returns `true` if
    /// there may be more.
    pub(super) fn reopen_withheld(&mut self) -> bool {
        let rows = self.scan(keys::start(WITHHELD), keys::end(WITHHELD), TIMELINE_BATCH_ROWS, false);
        for row in &rows {
            self.delete(row.key.clone());
            if let Some(Withheld { conversation, seq }) = decode(&row.value)
                // A deletion that explains a stub has removed its row.
                && !self.messages(STUB, conversation, seq.0..u64::MAX, 1, false).0.is_empty()
                && let Some(chat) = self.change_chat(conversation)
            {
                chat.ranges.retain(|range| range.first < seq.0);
                if let Some(range) = chat.ranges.last_mut() {
                    range.last = range.last.min(seq.0 - 1);
                }
                self.changes.is_stale = true;
            }
        }
        rows.len() >= TIMELINE_BATCH_ROWS
    }
}

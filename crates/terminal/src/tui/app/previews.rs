//! Pages of histories, and the previews of encrypted conversations, which the server cannot make.

use iris_client::{ConversationId, HistoryEntry, HistoryFrom, QueryNumber};

use super::super::effect::Purpose;
use super::super::thread::ShownMessage;
use super::{App, page};

impl App {
    /// Requests the last message of the most recent conversation that lacks its preview. The answer causes the
    /// next request, so that a long list leaves room for the user's queries.
    pub(super) fn load_preview(&mut self) {
        if self.encryption.is_off {
            return;
        }
        let lacking = self.threads.iter_mut().filter(|(_, thread)| thread.needs_preview);
        if let Some((&id, thread)) = lacking.max_by_key(|(_, thread)| thread.last_at) {
            thread.needs_preview = false;
            let with = thread.target.clone();
            self.ask(page(with, HistoryFrom::Latest, 1), Purpose::Preview(id));
        }
    }

    pub(super) fn history_page(&mut self, query: QueryNumber, id: ConversationId, entries: &[HistoryEntry]) {
        let Some(thread) = self.threads.get_mut(&id) else { return }; // Replaced, see `correct_opened`.
        for entry in entries {
            match self.purposes.get(&query) {
                Some(Purpose::PastDamage(_, search)) if search.is_probe() => {}
                Some(Purpose::Preview(_)) => thread.offer_preview(&ShownMessage::of(entry), &self.me),
                _ => thread.add(entry.seq, ShownMessage::of(entry), &self.me),
            }
        }
    }
}

//! Shows what a restore of the server has lost, and the messages that come back.

use iris_client::{ConversationId, HistoryEntry, LostMessage, Notice, Target};

use super::super::effect::Effect;
use super::super::thread::{Pending, ShownMessage, Thread};
use super::App;
use crate::losses;

impl App {
    /// Replaces the lost messages and the members who were brought back by those that the client has listed.
    pub(crate) fn set_losses(&mut self, notices: &[Notice]) {
        self.brought_back.clear();
        for thread in self.threads.values_mut() {
            thread.pending.retain(|pending| pending.lost.is_none());
        }
        for notice in notices {
            self.add_loss(notice);
        }
    }

    /// Processes a notice if it is about a restore.
    pub(super) fn loss_notice(&mut self, notice: &Notice) {
        self.add_loss(notice);
        match notice {
            Notice::Lost(lost) => {
                let title = self.thread_of(&lost.to).title.clone();
                self.show_error(format!("The server has lost a message to {title}. There, {}", losses::WAYS));
            }
            Notice::LossEnded { .. } => self.effects.push(Effect::ListLosses),
            Notice::Repeated { with, entry, .. } => self.repeated(with, entry),
            _ => {}
        }
    }

    /// Returns the sentences about the losses in the open conversation.
    pub(super) fn loss_sentences(&self) -> Vec<String> {
        let here = self.brought_back.iter().filter(|(group, _)| Some(*group) == self.open);
        let mut sentences = Vec::from_iter(here.map(|(_, sentence)| sentence.clone()));
        if self.thread().is_some_and(|thread| thread.pending.iter().any(|pending| pending.lost.is_some())) {
            sentences.push(format!("The server has lost what is marked below: {}", losses::WAYS));
        }
        sentences
    }

    /// Sends the lost messages of a conversation again. Returns `false` if it has none.
    pub(super) fn send_lost_again(&mut self, id: ConversationId) -> bool {
        let before = self.effects.len();
        for pending in self.threads.get_mut(&id).into_iter().flat_map(|thread| &mut thread.pending) {
            if let Some(lost) = pending.lost.take() {
                pending.at = self.calendar.now;
                self.effects.push(Effect::SendAgain { ticket: pending.ticket, lost });
            }
        }
        self.effects.len() > before
    }

    /// Marks a message as lost again, because the client has not taken it.
    pub(crate) fn not_sent_again(&mut self, ticket: u64, losses: &[Notice]) {
        for thread in self.threads.values_mut() {
            thread.pending.retain(|pending| pending.ticket != ticket);
        }
        self.set_losses(losses);
    }

    /// Forgets the messages of a conversation that are lost or were not sent.
    pub(super) fn discard(&mut self, id: ConversationId) {
        let Some(thread) = self.threads.get_mut(&id) else { return }; // The open conversation exists.
        let discarded =
            thread.pending.extract_if(.., |pending| pending.lost.is_some() || pending.failed.is_some());
        self.effects.extend(discarded.filter_map(|pending| pending.lost).map(Effect::DiscardLost));
    }

    fn add_loss(&mut self, notice: &Notice) {
        match notice {
            Notice::Lost(lost) => self.add_lost(lost),
            Notice::BroughtBack { group, .. } => {
                self.brought_back.insert((*group, format!("{notice}.")));
            }
            _ => {}
        }
    }

    fn add_lost(&mut self, lost: &LostMessage) {
        self.tickets += 1;
        let pending = Pending {
            ticket: self.tickets,
            text: losses::text(lost).to_owned(),
            at: lost.sent_at,
            failed: None,
            is_queued: false,
            lost: Some(lost.number),
        };
        let thread = self.thread_of(&lost.to);
        // The list may have had the message before its notice came.
        if thread.pending.iter().all(|other| other.lost != pending.lost) {
            thread.pending.push(pending);
        }
    }

    /// Puts a message back that the user has seen before the restore, without a bell.
    fn repeated(&mut self, with: &Target, entry: &HistoryEntry) {
        let me = self.me.clone();
        let thread = self.thread_of(with);
        let shown = ShownMessage::of(entry);
        thread.newest = thread.newest.max(entry.seq);
        if thread.is_loaded || !thread.messages.is_empty() {
            thread.add(entry.seq, shown, &me);
        } else {
            thread.offer_preview(&shown, &me);
        }
        self.mark_read();
    }

    fn thread_of(&mut self, target: &Target) -> &mut Thread {
        self.threads.entry(target.conversation(&self.me)).or_insert_with(|| Thread::new(target.clone()))
    }
}

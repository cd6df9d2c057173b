//! Shows what a restore of the server has lost.

use iris_client::{LostMessage, Notice};

use super::super::effect::Effect;
use super::super::thread::{Cause, Unsent};
use super::App;
use crate::losses;
use crate::words::{t, translated};

impl App {
    /// Replaces the lost messages and the members who were brought back by those that the client has listed.
    pub(crate) fn set_losses(&mut self, notices: &[Notice]) {
        self.brought_back.clear();
        for thread in self.threads.values_mut() {
            thread.unsent.retain(|unsent| !unsent.is_lost());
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
                self.show_error(t!("lost-in", title = title));
            }
            Notice::LossEnded { .. } => self.effects.push(Effect::ListLosses),
            _ => {}
        }
    }

    /// Returns the sentences about the losses in the open conversation.
    pub(super) fn loss_sentences(&self) -> Vec<String> {
        let here = self.brought_back.iter().filter(|(group, _)| Some(*group) == self.open);
        let mut sentences = Vec::from_iter(here.map(|(_, sentence)| sentence.clone()));
        if self.thread().is_some_and(|thread| thread.unsent.iter().any(Unsent::is_lost)) {
            sentences.push(t!("lost-here"));
        }
        sentences
    }

    fn add_loss(&mut self, notice: &Notice) {
        match notice {
            Notice::Lost(lost) => self.add_lost(lost),
            Notice::BroughtBack { group, user, is_encrypted, .. } => {
                let arguments = [("user", user.to_string()), ("is_encrypted", is_encrypted.to_string())];
                self.brought_back
                    .insert((*group, format!("{}.", translated("brought-back", &arguments, notice))));
            }
            _ => {}
        }
    }

    fn add_lost(&mut self, lost: &LostMessage) {
        let cause = Cause::Lost(lost.number);
        let thread = self.thread_of(&lost.to);
        // The list may have had the message before its notice came.
        if thread.unsent.iter().all(|other| other.cause != cause) {
            thread.unsent.push(Unsent { text: losses::text(lost).to_owned(), at: lost.sent_at, cause });
        }
    }
}

//! Shows what a restore of the server has lost.

use iris_client::LostMessage;
use iris_client_core::{ClientEvent, sentences};

use super::super::thread::{Cause, Unsent};
use super::App;
use crate::losses;
use crate::words::{t, translated};

impl App {
    /// Replaces the lost messages and the members who were brought back by those that the client has listed.
    pub(crate) fn set_losses(&mut self, listed: &[ClientEvent]) {
        self.brought_back.clear();
        for thread in self.threads.values_mut() {
            thread.unsent.retain(|unsent| !unsent.is_lost());
        }
        for loss in listed {
            self.add_loss(loss);
        }
    }

    /// Adds a lost message to its conversation, and tells the user.
    pub(super) fn lost(&mut self, lost: &LostMessage) {
        self.add_lost(lost);
        let title = self.thread_of(&lost.to).title.clone();
        self.show_error(t!("lost-in", title = title));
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

    pub(super) fn add_loss(&mut self, loss: &ClientEvent) {
        match loss {
            ClientEvent::Lost(lost) => self.add_lost(lost),
            ClientEvent::BroughtBack { group, user, is_encrypted, .. } => {
                let arguments = [("user", user.to_string()), ("is_encrypted", is_encrypted.to_string())];
                let english = sentences::brought_back(user, *is_encrypted);
                let sentence = translated("brought-back", &arguments, english);
                self.brought_back.insert((*group, format!("{sentence}.")));
            }
            _ => {}
        }
    }

    fn add_lost(&mut self, lost: &LostMessage) {
        let cause = Cause::Lost(lost.number);
        let thread = self.thread_of(&lost.to);
        // The list may have had the message before its event came.
        if thread.unsent.iter().all(|other| other.cause != cause) {
            thread.unsent.push(Unsent { text: losses::text(lost).to_owned(), at: lost.sent_at, cause });
        }
    }
}

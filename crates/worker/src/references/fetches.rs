//! Reads messages for rows and forwards that refer to them and go to another cell. The caller asks again whenever the worker
//! resumes such work, until the message is there.

use std::task::Poll;

use iris_types::limits::{FETCHED_MESSAGES_MAX, REFERENCES_ATTEMPTS_MAX, REFERENCES_WAIT_MS_MAX};
use iris_types::{UserId, VnodeId};
use iris_vnode::page::MessageKey;
use iris_vnode::rows::MessageRow;
use iris_vnode::{EntryBody, StoredMessage};

use crate::context::Context;
use crate::output::Output;
use crate::peer_messages::{MessageAnswer, MessagePart, MessageQuery, WorkerMessage};
use crate::references::state::Fetch;
use crate::tasks::Task;

impl Context {
    /// Returns a committed message of a conversation of `vnode`, or `None` if it is lost. Starts to read it if necessary.
    pub(crate) fn fetch_message(&mut self, vnode: VnodeId, key: MessageKey) -> Poll<Option<MessageRow>> {
        if !self.has_message(vnode, key) {
            return Poll::Pending;
        }
        Poll::Ready(self.referring_pages.fetches.remove(&key).and_then(|fetch| fetch.found?))
    }

    /// Replaces the reference in a message for `user` by the body, unless that is lost. Starts to read it if necessary.
    pub(crate) fn fetch_body(&mut self, user: &UserId, message: &mut StoredMessage) -> Poll<()> {
        let EntryBody::Reference(reference) = &message.body else { return Poll::Ready(()) };
        let body = match reference.at_hand.clone() {
            None => {
                let (vnode, key) = self.place_of(user, message);
                let row = std::task::ready!(self.fetch_message(vnode, key));
                row.filter(|row| row.id == message.id && reference.is_to(&row.body)).map(|row| row.body)
            }
            at_hand => at_hand,
        };
        body.into_iter().for_each(|body| message.body = EntryBody::Copy(body));
        Poll::Ready(())
    }

    /// Returns `true` if [`Self::fetch_body`] would not wait. Otherwise starts to read the message.
    pub(crate) fn has_body(&mut self, user: &UserId, message: &StoredMessage) -> bool {
        let (vnode, key) = self.place_of(user, message);
        !matches!(&message.body, EntryBody::Reference(reference) if reference.at_hand.is_none())
            || self.has_message(vnode, key)
    }

    /// Takes the answer to a query that is not for a page, if a fetch waits for it.
    pub(super) fn message_fetched(&mut self, answer: MessageAnswer) {
        let unreadable = answer.unreadable.into_iter().map(|(key, _)| (key, None));
        for (key, found) in answer.messages.into_iter().map(|(key, row)| (key, Some(row))).chain(unreadable) {
            let fetch = self.referring_pages.fetches.get_mut(&key);
            if let Some(fetch) = fetch.filter(|fetch| fetch.number == answer.page && fetch.found.is_none()) {
                // As for a page, a message is lost if its run cannot be read in the last attempt.
                fetch.found = found.or((fetch.attempts >= REFERENCES_ATTEMPTS_MAX).then_some(None));
                self.tasks.push_back(Task::ResumeMoves);
            }
        }
    }

    /// Asks again for messages that have not come in time. Forgets those that nobody has taken, and those that are overdue: work
    /// that still needs one asks anew.
    pub(crate) fn repeat_fetches(&mut self) {
        let mono = self.mono;
        let late: Vec<_> =
            self.referring_pages.fetches.extract_if(.., |_, fetch| fetch.until <= mono).collect();
        for (key, fetch) in late {
            if fetch.found.is_none() && fetch.attempts < REFERENCES_ATTEMPTS_MAX {
                self.ask_for_message(fetch.vnode, key, fetch.attempts + 1);
            } else {
                self.tasks.push_back(Task::ResumeMoves);
            }
        }
    }

    fn place_of(&self, user: &UserId, message: &StoredMessage) -> (VnodeId, MessageKey) {
        let vnode = self.config.vnodes.of_target(user, &message.with.target(message.conversation));
        (vnode, (message.conversation, message.seq))
    }

    fn has_message(&mut self, vnode: VnodeId, key: MessageKey) -> bool {
        let fetches = &self.referring_pages.fetches;
        if !fetches.contains_key(&key) && fetches.len() < FETCHED_MESSAGES_MAX {
            self.ask_for_message(vnode, key, 1);
        }
        self.referring_pages.fetches.get(&key).is_some_and(|fetch| fetch.found.is_some())
    }

    fn ask_for_message(&mut self, vnode: VnodeId, key: MessageKey, attempts: u32) {
        self.referring_pages.last += 1;
        let (number, until) = (self.referring_pages.last, self.mono.plus_millis(REFERENCES_WAIT_MS_MAX));
        self.referring_pages.fetches.insert(key, Fetch { vnode, number, until, attempts, found: None });
        // A vnode without an owner is asked with the next attempt.
        if let Some(owner) = self.owners.of(vnode) {
            self.query_messages(owner, number, MessagePart::Whole, vec![(vnode, key)]);
        }
    }

    /// Asks the worker `to` for messages of its conversations. The answers name `page`.
    pub(super) fn query_messages(
        &mut self,
        to: crate::config::WorkerIndex,
        page: u64,
        part: MessagePart,
        messages: Vec<(VnodeId, MessageKey)>,
    ) {
        let query =
            MessageQuery { asker: self.config.index, page, wait_ms: REFERENCES_WAIT_MS_MAX, part, messages };
        if to == self.config.index {
            self.tasks.push_back(Task::FindMessages(Box::new(query)));
        } else {
            self.push_output(Output::ToWorker { to, message: WorkerMessage::MessageQuery(query) });
        }
    }
}

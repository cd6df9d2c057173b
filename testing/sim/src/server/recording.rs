//! Records requests that the server has received and answers that it has sent.

use iris_checkers::Observation;
use iris_types::request::{Access, Answer, AnswerKind, ConnectionId, Request, RequestId, SendMessage};
use iris_types::{ChangeGroup, CreateGroup, ErrorCode, InboxItem, UserId};
use iris_worker::Input;

use crate::world::World;

impl World {
    pub(super) fn observe_input(&mut self, input: &Input) {
        // Only requests are recorded.
        let Input::Request { session, user, id, request, .. } = input else { return };
        if let Request::SendMessage(SendMessage { id, .. })
        | Request::CreateGroup(CreateGroup { id, .. })
        | Request::ChangeGroup(ChangeGroup { id, .. }) = request
        {
            let message = self.recorder.message(user, *id);
            self.recorder.observe(Observation::Arrived { message });
            if let Some(process) = &mut self.server.process {
                process.authors.insert(*session, user.clone());
            }
        }
        if let Some(process) = &mut self.server.process {
            process.promises.arrived((*session, *id), request, self.options.critical_directs);
        }
        let properties = request.properties();
        let is_read = properties.access == Access::Read && properties.answer != AnswerKind::None;
        if let Some(process) = self.server.process.as_mut().filter(|_| is_read) {
            process.reads.insert((*session, *id));
        }
    }

    pub(super) fn observe_answer(&mut self, session: ConnectionId, id: RequestId, answer: &Answer) {
        let was_read =
            self.server.process.as_mut().is_some_and(|process| process.reads.remove(&(session, id)));
        let process = self.server.process.as_mut();
        if let Some(broken) = process.and_then(|process| process.promises.broken_by((session, id), answer)) {
            self.defect(|| broken);
        }
        match answer {
            Answer::Sent(sent) => {
                self.observe_left(sent.conversation, sent.seq.0, &self.author_behind(session), sent.id)
            }
            Answer::Accepted(id) => {
                let message = self.recorder.message(&self.author_behind(session), *id);
                self.recorder.observe(Observation::Accepted { message });
            }
            Answer::Queued(_) if self.options.cells == 1 => {
                self.defect(|| "a server with one region has queued a message".to_owned())
            }
            Answer::InboxPage(page) => {
                for entry in &page.entries {
                    if let InboxItem::Message(message) = &entry.item {
                        self.observe_left(message.conversation, message.seq.0, &message.from, message.id);
                    }
                }
            }
            Answer::HistoryPage(page) => {
                for entry in &page.entries {
                    self.observe_left(page.conversation, entry.seq.0, &entry.from, entry.id);
                }
            }
            // The simulator does not damage stored data, so the server must not report damage.
            Answer::Refused { refusal, .. } if refusal.code == ErrorCode::DataCorrupt => {
                self.defect(|| "a request was refused as data_corrupt, but nothing is damaged".to_owned());
            }
            Answer::Refused { refusal, .. } if was_read && refusal.code == ErrorCode::StorageFull => {
                self.recorder.observe(Observation::ReadRefused);
            }
            Answer::Keys(answer) => self.encryption.observe_key_answer(answer),
            Answer::Attached(_)
            | Answer::FileTicket(_)
            | Answer::Hooks(_)
            | Answer::Pins(_)
            | Answer::Queued(_)
            | Answer::Conversations(_)
            | Answer::Devices(_)
            | Answer::Done
            | Answer::Group(_)
            | Answer::Roster(_)
            | Answer::Receipts(_)
            | Answer::Settings(_)
            | Answer::QuietHours(..)
            | Answer::Presence(_)
            | Answer::Refused { .. } => {}
        }
    }

    pub(super) fn observe_left(
        &mut self,
        conversation: iris_types::ConversationId,
        seq: u64,
        author: &UserId,
        id: iris_types::MessageId,
    ) {
        let conversation = self.recorder.conversation(conversation);
        let message = self.recorder.message(author, id);
        self.recorder.observe(Observation::Left { conversation, seq, message });
    }

    /// Returns the user of a connection that gets the answer to a message.
    fn author_behind(&self, session: ConnectionId) -> UserId {
        let author = self.server.process.as_ref().and_then(|process| process.authors.get(&session));
        let Some(author) = author else { unreachable!("an answer follows its request") };
        author.clone()
    }
}

//! Message ids that a simulated application chooses itself.

use iris_types::limits::ID_AHEAD_MS_MAX;
use iris_types::{MessageId, Target};

use crate::world::World;

impl World {
    /// Returns the id of the newest message that another user has sent in the conversation, unless this user has used it, too.
    pub(super) fn id_of_another(&self, index: usize, to: &Target) -> Option<MessageId> {
        let user = &self.devices[index].user;
        let recording = &self.recorder.recording;
        let conversation = to.conversation(user);
        let (newest, _) = self.sent.iter().rev().find(|(message, (their_to, _))| {
            let author = recording.message_author(**message);
            author.is_some_and(|author| author != user && their_to.conversation(author) == conversation)
        })?;
        let id = MessageId::from_bytes(recording.message_id(*newest)?).ok()?;
        (!recording.has_message(user, id)).then_some(id)
    }

    /// Returns a message id that the application has created itself. Usually its time is the current one, sometimes one
    /// that the server must refuse.
    pub(super) fn own_id(&mut self, index: usize) -> MessageId {
        let mut random = [0; 10];
        self.random.fill(&mut random);
        let now = self.device_now(index).wall;
        let at = match self.random.u8(..6) {
            0 => now.plus_millis(2 * ID_AHEAD_MS_MAX + self.random.u64(..1_000_000)),
            1 => now.minus_millis(9 * 24 * 3_600_000),
            2 => now.minus_millis(self.random.u64(..6 * 24 * 3_600_000)),
            _ => now,
        };
        MessageId::from_parts(at, random)
    }
}

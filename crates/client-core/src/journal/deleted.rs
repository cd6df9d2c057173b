//! The names of the newest messages that this device knows to be deleted. A restore of the server can bring their bodies
//! back, and the application must not get them.

use iris_client_base::StoredKeys;
use iris_types::limits::JOURNAL_MESSAGES_MAX;
use iris_types::{ConversationId, MessageId, UserId};

use super::stored;
use crate::MessageName;
use crate::turn_outputs::TurnOutputs;

const DELETED: &str = "j/deleted/";

/// The names, ascending by id, and so by age.
#[derive(Debug, Default)]
pub(crate) struct Deleted(Vec<MessageName>);

impl Deleted {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut deleted = Self::default();
        stored::read_all(values, DELETED, &mut |reader| {
            let id = stored::read_id(reader)?;
            deleted.insert(MessageName { id, conversation: reader.conversation()?, from: reader.user()? });
            Ok(())
        });
        deleted
    }

    fn insert(&mut self, name: MessageName) {
        self.0.insert(self.0.partition_point(|known| known.id <= name.id), name);
    }

    pub(crate) fn contains(&self, conversation: ConversationId, from: &UserId, id: MessageId) -> bool {
        let names = &self.0;
        let later = names.iter().skip(names.partition_point(|known| known.id < id));
        later.take_while(|it| it.id == id).any(|it| it.conversation == conversation && it.from == *from)
    }

    pub(crate) fn add(&mut self, name: MessageName, outputs: &mut TurnOutputs) {
        if self.contains(name.conversation, &name.from, name.id) {
            return;
        }
        stored::put(outputs, stored_name(&name), |writer| {
            writer.bytes(&name.id.to_bytes()).bytes(&name.conversation.0).name(name.from.as_bytes());
        });
        self.insert(name);
        if self.0.len() > JOURNAL_MESSAGES_MAX {
            stored::delete(outputs, stored_name(&self.0.remove(0)));
        }
    }
}

fn stored_name(MessageName { conversation, id, from }: &MessageName) -> String {
    format!("{DELETED}{id}/{conversation}/{from}")
}

//! The timers of conversations, by which this device signs the lifetimes of its messages.
//!
//! ```text
//! t/CONVERSATION  conversation 16 · version 8 · id of the message 16 · seconds 4 (0: off)
//! ```

use std::collections::BTreeMap;

use iris_client_keys::Outputs;
use iris_e2ee::{Malformed, Reader, SecretBytes, Stored, Writer};
use iris_types::ConversationId;

use crate::StoreOperation;

/// Beginning of the names of the stored timers.
pub(crate) const PREFIX: &str = "t/";
const KIND: Stored = Stored::new(224, "stored timer");

/// The version of a timer and the id of its message. The greater pair wins. Zeros stand for a timer that only the server
/// has told, so that every signed one wins over it.
pub(crate) type Rank = (u64, [u8; 16]);

/// The timers of the conversations that have ever had one.
#[derive(Debug, Default)]
pub(crate) struct Timers(BTreeMap<ConversationId, (Rank, Option<u32>)>);

impl Timers {
    /// Reads the values whose names begin with [`PREFIX`]. A damaged one counts as missing, because the server applies the
    /// timer as well.
    pub(crate) fn restore(values: &[(String, SecretBytes)]) -> Self {
        let mut timers = Self::default();
        for (_, bytes) in values {
            _ = timers.read(bytes);
        }
        timers
    }

    pub(crate) fn lifetime(&self, conversation: ConversationId) -> Option<u32> {
        self.0.get(&conversation)?.1
    }

    pub(crate) fn version(&self, conversation: ConversationId) -> u64 {
        self.0.get(&conversation).map_or(0, |((version, _), _)| *version)
    }

    /// Stores a timer, unless one of a greater rank is known.
    pub(crate) fn learn(
        &mut self,
        conversation: ConversationId,
        rank: Rank,
        lifetime: Option<u32>,
        outputs: &mut Outputs,
    ) {
        if self.0.get(&conversation).is_some_and(|known| known.0 > rank || *known == (rank, lifetime)) {
            return;
        }
        self.0.insert(conversation, (rank, lifetime));
        let bytes = Writer::stored(KIND, |writer| {
            writer.bytes(&conversation.0).u64(rank.0).bytes(&rank.1).u32(lifetime.unwrap_or(0));
        });
        outputs.store(StoreOperation::PutKeys { name: name(conversation), bytes: Some(bytes) });
    }

    /// Forgets the timer of a group that the user enters again, because it may have changed meanwhile.
    pub(crate) fn forget(&mut self, group: ConversationId, outputs: &mut Outputs) {
        if self.0.remove(&group).is_some() {
            outputs.store(StoreOperation::PutKeys { name: name(group), bytes: None });
        }
    }

    fn read(&mut self, bytes: &[u8]) -> Result<(), Malformed> {
        let mut reader = Reader::stored(bytes, KIND)?;
        let conversation = reader.conversation()?;
        let rank: Rank = (reader.u64()?, *reader.array()?);
        let lifetime = Some(reader.u32()?).filter(|seconds| *seconds > 0);
        self.0.insert(conversation, (rank, lifetime));
        Ok(())
    }
}

fn name(conversation: ConversationId) -> String {
    format!("{PREFIX}{:032x}", u128::from_be_bytes(conversation.0))
}

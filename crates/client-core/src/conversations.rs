//! Maps conversation ids to targets, because requests name a conversation by its target and not by its id.

use std::collections::HashMap;

use foldhash::fast::FixedState;
use iris_e2ee::CollectTree;
use iris_types::{ConversationId, InboxMessage, Target};

/// Target of each conversation that this device has seen in a message or a conversation list, by conversation id.
#[derive(Debug, Default)]
pub(crate) struct Conversations {
    targets: HashMap<ConversationId, Target, FixedState>,
}

impl Conversations {
    pub(crate) fn restore(targets: Vec<(ConversationId, Target)>) -> Self {
        Self { targets: targets.into_iter().collect_tree() }
    }

    pub(crate) fn learn(&mut self, conversation: ConversationId, target: Target) {
        self.targets.insert(conversation, target);
    }

    pub(crate) fn learn_of(&mut self, message: &InboxMessage) {
        let conversation = message.conversation;
        self.targets.entry(conversation).or_insert_with(|| message.with.target(conversation));
    }

    pub(crate) fn target(&self, conversation: ConversationId) -> Option<Target> {
        self.targets.get(&conversation).cloned()
    }
}

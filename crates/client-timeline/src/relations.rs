//! The edits, reactions and deletions of one message. The result of adding them does not depend on their order.

use iris_types::limits::REMOVES_MAX;
use iris_types::{MessageId, Offset, Seq, UserId};

use super::fields::record;

/// The relations whose target is one message.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Relations {
    /// Edits of the author, ascending by rank.
    pub(super) edits: Vec<Revision>,
    /// The reaction with the greatest rank of each user, ascending by name.
    pub(super) reactions: Vec<Revision>,
    deletions: Vec<Deletion>,
}

/// An edit or a reaction.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Revision {
    pub(super) by: UserId,
    pub(super) id: MessageId,
    pub(super) seq: Seq,
    /// [`iris_client_base::Restored::base`] at its arrival. After a restore it counts only once the server has shown it again.
    pub(super) base: Offset,
    pub(super) version: u64,
    pub(super) is_doubtful: bool,
    /// The new text, or the emoji.
    pub(super) texts: Vec<String>,
}

/// The deletion of a message.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Deletion {
    pub(super) by: UserId,
    /// Base and `seq` of the message that the server has let `by` remove, until they are compared with the message's own.
    /// `None` for a deletion that counts. Two authors can use one id, so the id alone proves no right.
    pub(super) unconfirmed: Option<(Offset, Seq)>,
    pub(super) is_doubtful: bool,
}

record!(Relations { edits, reactions, deletions });
record!(Revision { by, id, seq, base, version, is_doubtful, texts });
record!(Deletion { by, unconfirmed, is_doubtful });

impl Revision {
    const fn rank(&self) -> (Offset, u64, MessageId) {
        (self.base, self.version, self.id)
    }

    /// Takes another arrival of the same user's revision. A doubt stays, unless the device has checked it anew.
    fn merge(&mut self, other: Self, is_recheck: bool) {
        if other.rank() > self.rank() {
            *self = other;
        } else if other.rank() == self.rank() {
            self.is_doubtful = other.is_doubtful || self.is_doubtful && !is_recheck;
        }
    }
}

impl Relations {
    /// Adds an edit of the message's author. Returns the oldest edit if there are more than one deletion can name.
    pub(super) fn add_edit(&mut self, mut edit: Revision, is_recheck: bool) -> Option<Revision> {
        if let Some(at) = self.edits.iter().position(|known| known.id == edit.id) {
            let mut known = self.edits.remove(at);
            known.merge(edit, is_recheck);
            edit = known;
        }
        let at = self.edits.partition_point(|known| known.rank() < edit.rank());
        self.edits.insert(at, edit);
        (self.edits.len() >= REMOVES_MAX).then(|| self.edits.remove(0))
    }

    pub(super) fn add_reaction(&mut self, reaction: Revision, is_recheck: bool) {
        let at = self.reactions.partition_point(|known| known.by < reaction.by);
        match self.reactions.get_mut(at) {
            Some(known) if known.by == reaction.by => known.merge(reaction, is_recheck),
            _ => self.reactions.insert(at, reaction),
        }
    }

    pub(super) fn add_deletion(&mut self, deletion: Deletion) {
        if !self.deletions.contains(&deletion) {
            self.deletions.push(deletion);
        }
    }

    /// Lets the deletions count that the server has allowed for the message at this place, and drops the others.
    pub(super) fn confirm_deletions(&mut self, place: (Offset, Seq)) {
        for mut deletion in std::mem::take(&mut self.deletions) {
            if deletion.unconfirmed.take().is_none_or(|allowed| allowed == place) {
                self.add_deletion(deletion);
            }
        }
    }

    /// Removes the edit or reaction with this author and id.
    pub(super) fn retract(&mut self, by: &UserId, id: MessageId) {
        let is_other = |revision: &Revision| revision.id != id || revision.by != *by;
        self.edits.retain(is_other);
        self.reactions.retain(is_other);
    }

    /// Returns the deletion that the item names: the author's own, if there is one.
    pub(super) fn deletion(&self, author: &UserId) -> Option<&Deletion> {
        let confirmed = self.deletions.iter().filter(|deletion| deletion.unconfirmed.is_none());
        confirmed.min_by_key(|deletion| (deletion.by != *author, deletion.is_doubtful, deletion.by.clone()))
    }

    /// Returns `true` if `user` has deleted the message beyond doubt.
    pub(super) fn is_deleted_by(&self, user: &UserId) -> bool {
        self.deletions.iter().any(|it| it.by == *user && it.unconfirmed.is_none() && !it.is_doubtful)
    }

    /// Returns the relations that decide how the message looks.
    pub(super) fn winners(&self, author: &UserId, base: Offset) -> Self {
        if let Some(deletion) = self.deletion(author) {
            return Self { deletions: vec![deletion.clone()], ..Self::default() };
        }
        let counts = |revision: &&Revision| revision.base == base && !revision.texts.is_empty();
        Self {
            edits: self.edits.last().filter(counts).cloned().into_iter().collect(),
            reactions: self.reactions.iter().filter(counts).cloned().collect(),
            deletions: Vec::new(),
        }
    }
}

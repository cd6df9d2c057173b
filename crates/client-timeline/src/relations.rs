//! The edits, reactions and deletions of one message. The result of adding them does not depend on their order.

use iris_e2ee::{Malformed, Reader, Writer};
use iris_types::limits::{REMOVES_MAX, TIMELINE_DEFERRED_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::{HistoryEntry, MessageId, Offset, Seq, UserId};

use super::fields::{Field, record};

/// The relations whose target is one message.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Relations {
    /// Edits of the author, ascending by rank.
    pub(super) edits: Vec<Revision>,
    /// The reaction with the greatest rank of each user, ascending by name.
    pub(super) reactions: Vec<Revision>,
    /// The deletions that erase the message. A doubtful one has come before the doubt, or has found nothing to erase.
    deletions: Vec<Deletion>,
    /// The deletions that have arrived in doubt. They only mark the message, because a thief may have made them.
    doubted: Vec<Deletion>,
    /// The relations with a limit whose target has yet to arrive, each with its base, ascending. Only its place decides on them.
    pub(super) deferred: Vec<(Offset, HistoryEntry)>,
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

record!(Revision { by, id, seq, base, version, is_doubtful, texts });
record!(Deletion { by, unconfirmed, is_doubtful });

/// The relations end early if the rest of them is empty, as those of release 0.3 do. [`Relations::put_whole`] leaves room for
/// fields behind them.
impl Field for Relations {
    fn put(&self, writer: &mut Writer) {
        if !self.deferred.is_empty() {
            return self.put_whole(writer);
        }
        self.edits.put(writer);
        self.reactions.put(writer);
        self.deletions.put(writer);
        if !self.doubted.is_empty() {
            self.doubted.put(writer);
        }
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        Ok(Self {
            edits: Field::get(reader)?,
            reactions: Field::get(reader)?,
            deletions: Field::get(reader)?,
            doubted: if reader.rest().is_empty() { Vec::new() } else { Field::get(reader)? },
            deferred: if reader.rest().is_empty() { Vec::new() } else { Field::get(reader)? },
        })
    }
}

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
    pub(super) fn put_whole(&self, writer: &mut Writer) {
        self.edits.put(writer);
        self.reactions.put(writer);
        self.deletions.put(writer);
        self.doubted.put(writer);
        self.deferred.put(writer);
    }

    /// Adds an edit of the message's author. If there are more than one deletion can name, it drops and returns the oldest.
    /// It keeps the last one beyond doubt, so that a thief cannot push it out.
    pub(super) fn add_edit(&mut self, mut edit: Revision, is_recheck: bool) -> Option<Revision> {
        if let Some(at) = self.edits.iter().position(|known| known.id == edit.id) {
            let mut known = self.edits.remove(at);
            known.merge(edit, is_recheck);
            edit = known;
        }
        let at = self.edits.partition_point(|known| known.rank() < edit.rank());
        self.edits.insert(at, edit);
        let is_first_kept = self.edits.iter().rposition(|edit| !edit.is_doubtful) == Some(0);
        (self.edits.len() >= REMOVES_MAX).then(|| self.edits.remove(is_first_kept.into()))
    }

    pub(super) fn add_reaction(&mut self, reaction: Revision, is_recheck: bool) {
        let at = self.reactions.partition_point(|known| known.by < reaction.by);
        match self.reactions.get_mut(at) {
            Some(known) if known.by == reaction.by => known.merge(reaction, is_recheck),
            _ => self.reactions.insert(at, reaction),
        }
    }

    /// Keeps a relation until its target has arrived.
    pub(super) fn defer(&mut self, base: Offset, relation: &HistoryEntry) {
        self.deferred.retain(|(of, known)| *of == base && known.seq != relation.seq);
        let at = self.deferred.partition_point(|(_, known)| known.seq < relation.seq);
        self.deferred.insert(at, (base, relation.clone()));
        if self.deferred.len() > TIMELINE_DEFERRED_MAX {
            self.deferred.remove(0);
        }
    }

    /// Adds a deletion. `is_recheck` is `true` if the device has checked it anew, which can end an earlier doubt.
    pub(super) fn add_deletion(&mut self, deletion: Deletion, is_recheck: bool) {
        if is_recheck && !deletion.is_doubtful {
            self.doubted.retain(|doubted| doubted.by != deletion.by);
        }
        add_once(if deletion.is_doubtful { &mut self.doubted } else { &mut self.deletions }, deletion);
    }

    /// Lets the deletions count that the server has allowed for the message at this place, and drops the others.
    pub(super) fn confirm_deletions(&mut self, place: (Offset, Seq)) {
        for deletions in [&mut self.deletions, &mut self.doubted] {
            for mut deletion in std::mem::take(deletions) {
                if deletion.unconfirmed.take().is_none_or(|allowed| allowed == place) {
                    add_once(deletions, deletion);
                }
            }
        }
    }

    /// Lets the doubted deletions explain a message of which the device has only the stub.
    pub(super) fn explain_stub(&mut self) {
        for deletion in &self.doubted {
            add_once(&mut self.deletions, deletion.clone());
        }
    }

    /// Returns `true` if a deletion in doubt marks the message.
    pub(super) fn has_doubted_deletion(&self) -> bool {
        self.doubted.iter().any(|deletion| deletion.unconfirmed.is_none())
    }

    /// Marks the edit or reaction with this author and id as doubtful. Returns `true` if that is new.
    pub(super) fn doubt(&mut self, by: &UserId, id: MessageId) -> bool {
        let mut revisions = self.edits.iter_mut().chain(&mut self.reactions);
        let revision = revisions.find(|revision| revision.id == id && revision.by == *by);
        revision.is_some_and(|revision| !std::mem::replace(&mut revision.is_doubtful, true))
    }

    /// Removes the edit or reaction with this author and id.
    pub(super) fn retract(&mut self, by: &UserId, id: MessageId) {
        let is_other = |revision: &Revision| revision.id != id || revision.by != *by;
        self.edits.retain(is_other);
        self.reactions.retain(is_other);
        self.deferred.retain(|(_, relation)| relation.id != id || relation.from != *by);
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

    /// Returns the relations that decide how the message looks. Before a doubtful edit comes the last one beyond doubt.
    pub(super) fn winners(&self, author: &UserId, base: Offset) -> Self {
        if let Some(deletion) = self.deletion(author) {
            let is_doubtful = deletion.is_doubtful || self.doubted.iter().any(|it| it.by == deletion.by);
            return Self { deletions: vec![Deletion { is_doubtful, ..deletion.clone() }], ..Self::default() };
        }
        let counts = |revision: &&Revision| revision.base == base && !revision.texts.is_empty();
        let mut edits =
            self.edits.iter().filter(|edit| !(edit.is_doubtful && is_planted(Bug::LostEditUndone)));
        let winner = edits.next_back().filter(counts);
        let is_doubtful = winner.is_some_and(|edit| edit.is_doubtful);
        let earlier = edits.filter(counts).rfind(|edit| is_doubtful && !edit.is_doubtful);
        Self {
            edits: earlier.into_iter().chain(winner).cloned().collect(),
            reactions: self.reactions.iter().filter(counts).cloned().collect(),
            doubted: self.doubted.iter().filter(|it| it.unconfirmed.is_none()).take(1).cloned().collect(),
            ..Self::default()
        }
    }
}

fn add_once(deletions: &mut Vec<Deletion>, deletion: Deletion) {
    if !deletions.contains(&deletion) {
        deletions.push(deletion);
    }
}

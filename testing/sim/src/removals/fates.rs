//! The model: which messages are removed. It follows from the order of the durable messages and from the attributes that the
//! devices have sent, not from those that the server has stored.

use std::collections::{BTreeMap, BTreeSet};

use iris_checkers::{Conversation, Message};
use iris_types::{Change, Role, Timer, Timestamp, UserId};

use super::DurableMessage;
use crate::world::World;

/// The reasons for which a message is removed. The default is a message that stays.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Fate {
    /// The first deletion that names it and whose author had the right.
    pub(super) deletion: Option<Deletion>,
    /// Time at which it expires.
    pub(super) end: Option<Timestamp>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Deletion {
    pub(super) message: Message,
    /// Index of the first record that calls it durable.
    pub(super) record: usize,
    /// `false` if a member has left between the message and its deletion. That member's inbox keeps its copy.
    pub(super) reaches_all: bool,
}

/// State of a conversation after some of its messages.
#[derive(Default)]
struct State {
    timer: Timer,
    /// The owner and the admins of a group.
    admins: BTreeSet<UserId>,
    /// Seq of the last change by which a member has left.
    last_departure: u64,
}

impl State {
    fn apply(&mut self, seq: u64, author: &UserId, change: &Change) {
        match change {
            Change::Created(_) => self.admins.extend([author.clone()]),
            Change::Role(Role::Member, user) => self.admins.retain(|admin| admin != user),
            Change::Role(_, user) => self.admins.extend([user.clone()]),
            Change::Removed(user) => {
                self.admins.remove(user);
                self.last_departure = seq;
            }
            Change::Left(new_owner) => {
                self.admins.remove(author);
                self.admins.extend(new_owner.clone());
                self.last_departure = seq;
            }
            _ => {}
        }
    }

    fn may_remove(&self, user: &UserId, target: &DurableMessage) -> bool {
        target.change.is_none() && (target.author == *user || self.admins.contains(user))
    }
}

impl World {
    /// Returns the fate of each durable message that is no change of a group.
    pub(super) fn fates(&self) -> BTreeMap<Message, Fate> {
        let all = &self.recorder.removals.durable;
        let mut fates: BTreeMap<Message, Fate> = BTreeMap::new();
        let mut states: BTreeMap<Conversation, State> = BTreeMap::new();
        for (&(conversation, seq), durable) in all {
            let state = states.entry(conversation).or_default();
            if let Some(change) = &durable.change {
                state.apply(seq, &durable.author, change);
            }
            let Some((_, body)) = self.sent.get(&durable.message) else { continue }; // It is a change.
            let attributes = body.attributes();
            let is_timed = !attributes.quiet && attributes.timer.is_none();
            let by_timer = state.timer.end(durable.sent_at).filter(|_| is_timed);
            let end = by_timer.into_iter().chain(attributes.expires_at).min();
            fates.insert(durable.message, Fate { deletion: None, end });
            state.timer = attributes.timer.unwrap_or(state.timer);
            for name in &attributes.removes {
                if let Some(target) = all.get(&(conversation, name.seq.0))
                    && target.id == name.id
                    && state.may_remove(&durable.author, target)
                    && let Some(fate) = fates.get_mut(&target.message)
                {
                    let reaches_all = state.last_departure < name.seq.0;
                    let deletion = Deletion { message: durable.message, record: durable.record, reaches_all };
                    fate.deletion.get_or_insert(deletion);
                }
            }
        }
        fates
    }
}

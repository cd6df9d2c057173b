//! Work on a user's keys that waits for a commit or a read.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_types::keys::KeyRequest;
use iris_types::{Timestamp, UserId};
use iris_vnode::page::Row;
use iris_vnode::restored::KeyWrite;
use iris_vnode::user_keys::KeyRows;

use crate::admin::{AdminAnswer, AdminId};
use crate::commands::Caller;
use crate::defects::Decision;

/// Commands about the keys of one user, in the order of their arrival. The user is pinned while the queue exists.
#[derive(Debug)]
pub(crate) struct KeyQueue {
    pub(crate) commands: VecDeque<KeyCommand>,
    /// Rows that were read for the first command.
    pub(crate) rows: KeyRows,
}

#[derive(Debug)]
pub(crate) enum KeyCommand {
    /// A request. `deciding` names it if it causes a defect.
    Request { caller: Caller, request: KeyRequest, deciding: Option<Decision> },
    /// Removes the rows of an erased user behind the key `after`, and then answers the call `id`.
    Erase { id: AdminId, answer: AdminAnswer, after: Option<Bytes> },
    /// Repeats a write of the time `at` that a restore has lost, and answers the call `id`.
    Repeat { id: AdminId, write: Box<KeyWrite>, at: Timestamp },
}

/// A read of runs for the first command of a queue.
#[derive(Debug)]
pub(crate) enum KeyRead {
    Keys(Vec<Bytes>),
    /// The first `count` rows of a range. `memory` has those of the memory tables.
    Range {
        memory: Vec<Row>,
        count: usize,
    },
}

impl KeyQueue {
    pub(crate) fn of(command: KeyCommand) -> Self {
        Self { commands: VecDeque::from([command]), rows: KeyRows::default() }
    }

    pub(crate) fn requests_of(&self, user: &UserId) -> usize {
        let is_of_user = |command: &&KeyCommand| matches!(command, KeyCommand::Request { caller, .. } if caller.user == *user);
        self.commands.iter().filter(is_of_user).count()
    }
}

impl KeyCommand {
    /// Returns the bytes of the keys that the command holds in memory.
    pub(crate) fn bytes(&self) -> usize {
        if let Self::Request { request, .. } = self { request.heap_bytes() } else { 0 }
    }
}

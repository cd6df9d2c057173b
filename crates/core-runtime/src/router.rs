//! Finds the worker for each request.

use std::borrow::Borrow;
use std::sync::Arc;

use iris_link::ToCore;
use iris_types::placement::VnodeCount;
use iris_types::{Monotonic, UserId};
use iris_worker::{Placement, WorkerIndex};

use crate::event::Event;
use crate::mailbox::Mailbox;

/// Map from users and requests to the worker of this process that owns their vnode.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Router {
    pub(crate) vnodes: VnodeCount,
    pub(crate) placement: Placement,
}

/// A message from an edge that the router can pass to a worker: `ToCore` from the edge in this process, or `Routed`
/// from an edge in another process.
pub(crate) trait Message: Borrow<ToCore> + Into<Event> {}

impl<M: Borrow<ToCore> + Into<Event>> Message for M {}

impl Router {
    pub(crate) fn of_user(&self, user: &UserId) -> WorkerIndex {
        if self.placement.workers() == 1 {
            return WorkerIndex(0);
        }
        self.placement.worker_of(self.vnodes.of_user(user))
    }

    /// Sends messages to their workers, in order. Messages for which a worker has no room stay in `batch`. `Register`
    /// and `Detach` are always accepted, because nobody would repeat them.
    pub(crate) fn submit<M: Message>(
        &self,
        batch: &mut Vec<M>,
        mailboxes: &[Arc<Mailbox<Event>>],
        now: Monotonic,
    ) {
        if let [only] = mailboxes {
            return only.push_requests(batch, now);
        }
        let mut parts: Vec<Vec<M>> = mailboxes.iter().map(|_| Vec::new()).collect();
        for item in batch.drain(..) {
            if let Some(part) = parts.get_mut(usize::from(self.worker_of(item.borrow()).0)) {
                part.push(item);
            }
        }
        for (mut part, mailbox) in parts.into_iter().zip(mailboxes) {
            mailbox.push_requests(&mut part, now);
            batch.append(&mut part);
        }
    }

    pub(crate) fn worker_of(&self, item: &ToCore) -> WorkerIndex {
        if self.placement.workers() == 1 {
            return WorkerIndex(0);
        }
        self.placement.worker_of(item.home(self.vnodes))
    }
}

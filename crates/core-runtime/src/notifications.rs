//! Work that a core hands to the sender of notifications.

use std::sync::Arc;

use iris_link::{AccountBytes, ToEdge};
use iris_types::request::ConnectionId;
use iris_worker::Arrival;
use iris_worker::account::{AccountAnswer, Audience};

use crate::edges::{Edges, Outbox};

/// Function that is called with each [`NotificationWork`], on the thread of a worker. It must not block.
pub type NotificationHandler = Box<dyn Fn(NotificationWork) + Send + Sync>;

/// Work for the sender of notifications.
pub enum NotificationWork {
    Arrival(Box<Arrival>),
    /// A user asks for a test of these devices.
    Test(Box<Audience>, TestReply),
}

/// The way back to the edge that waits for the results of a test.
pub struct TestReply {
    pub(crate) edges: Arc<Edges>,
    pub(crate) session: ConnectionId,
}

impl TestReply {
    /// Passes the answer to the edge, unless that is no longer linked.
    pub fn send(self, answer: &AccountAnswer) {
        let (mut outbox, session) = (Outbox::new(self.edges), self.session);
        outbox.update();
        outbox.push(session, ToEdge::Account { session, answer: AccountBytes(answer.encode()) });
        outbox.deliver();
    }
}

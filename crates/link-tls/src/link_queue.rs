//! The queue from the workers to one connection of the core's listener.

use std::sync::Mutex;

use iris_link::{EdgeLink, EdgeQueue, ToEdge};
use tokio::sync::Notify;

use crate::node::lock;

/// Queue of the workers' messages for an edge, or for the edges behind a gateway. Adding messages wakes the task of the connection.
#[derive(Default)]
pub(crate) struct LinkQueue {
    messages: Mutex<EdgeQueue>,
    pub(crate) wake: Notify,
}

impl LinkQueue {
    /// Moves all messages to `items`, which must be empty.
    pub(crate) fn take(&self, items: &mut Vec<ToEdge>) {
        lock(&self.messages).take(items);
    }
}

impl EdgeLink for LinkQueue {
    fn deliver(&self, batch: &mut Vec<ToEdge>) {
        lock(&self.messages).add(batch);
        self.wake.notify_one();
    }
}

//! Sends messages from this core to others. Messages may be lost, but those that arrive over one connection are in order.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::sync::{Arc, Mutex};

use iris_link::{BetweenCores, LinkError};
use iris_server_limits::{CORE_MESSAGE_BYTES_MAX, CORE_QUEUE_BYTES_MAX, CORES_MAX};
use iris_types::Monotonic;
use tokio::sync::Notify;

use crate::connection::{self, End, PeerError, Retries, Stream};
use crate::names::NodeRole;
use crate::node::{Node, Tasks, Thread, lock};

/// Sender of messages to other cores, where a [`crate::CoreListener`] receives them. It has one connection and one
/// queue for each core.
pub struct CoreSender {
    shared: Arc<Shared>,
    _thread: Thread,
}

struct Shared {
    node: Node,
    tasks: Tasks,
    on_refused: Arc<dyn Fn(&str) + Send + Sync>,
    /// Queue of messages for each core, by its address. A queue exists as long as a task connects or sends to that
    /// address.
    queues: Mutex<BTreeMap<String, Queue>>,
    /// Retry state of the addresses whose task has ended, so that a core that stays away is not logged for each message.
    failed: Mutex<BTreeMap<String, Retries>>,
}

/// Messages that wait to be sent to one other core.
#[derive(Default)]
pub(crate) struct Queue {
    messages: VecDeque<Vec<u8>>,
    bytes: usize,
    pub(crate) wake: Arc<Notify>,
    /// `true` from the greeting of the other core until the connection ends.
    is_open: bool,
}

impl Queue {
    /// Adds a message and wakes the connection. Drops the message if the queue is full.
    pub(crate) fn push(&mut self, message: Vec<u8>) {
        if self.bytes < CORE_QUEUE_BYTES_MAX {
            self.bytes += memory_of(&message);
            self.messages.push_back(message);
            self.wake.notify_one();
        }
    }

    pub(crate) fn pop(&mut self) -> Option<Vec<u8>> {
        self.messages.pop_front().inspect(|message| self.bytes -= memory_of(message))
    }

    pub(crate) fn clear(&mut self) {
        self.messages.clear();
        self.bytes = 0;
    }
}

impl CoreSender {
    /// Starts the sender's thread. `on_refused` is called with a core's address whenever a connection to it is refused,
    /// reset or closed, but not after a timeout. It runs on the sender's thread, and must not block.
    ///
    /// # Errors
    /// The system's error if the thread cannot be started.
    pub fn start(node: Node, on_refused: Arc<dyn Fn(&str) + Send + Sync>) -> io::Result<Self> {
        let thread = Thread::start("core-sender", &node)?;
        let (tasks, queues, failed) = (thread.tasks(), Mutex::default(), Mutex::default());
        let shared = Arc::new(Shared { node, tasks, on_refused, queues, failed });
        Ok(Self { shared, _thread: thread })
    }

    /// Sends a message to the core at `address`, and connects if there is no connection. Never blocks. The message is
    /// dropped if the queue is full, or if the connection cannot be opened or ends. The connection is kept for later
    /// messages.
    pub fn send(&self, address: &str, message: Vec<u8>) {
        if message.len() > CORE_MESSAGE_BYTES_MAX {
            return tracing::error!(bytes = message.len(), "a message to the core at {address} is too long");
        }
        let mut queues = lock(&self.shared.queues);
        self.connect(&mut queues, address);
        if let Some(queue) = queues.get_mut(address) {
            queue.push(message);
        }
    }

    /// Returns `true` if a connection to one of the cores at `addresses` is open. Begins to open the others.
    #[must_use]
    pub fn reaches_any(&self, addresses: &[String]) -> bool {
        let mut queues = lock(&self.shared.queues);
        addresses.iter().for_each(|address| self.connect(&mut queues, address));
        addresses.iter().any(|address| queues.get(address).is_some_and(|queue| queue.is_open))
    }

    /// Starts a task that connects to `address`, unless there is one.
    fn connect(&self, queues: &mut BTreeMap<String, Queue>, address: &str) {
        if !queues.contains_key(address) && queues.len() < CORES_MAX {
            let wake = Arc::clone(&queues.entry(address.to_owned()).or_default().wake);
            self.shared.tasks.spawn(Arc::clone(&self.shared).dial(address.to_owned(), wake));
        }
    }
}

impl Shared {
    /// Connects to the core at `address` and sends its queue. After a failure, drops the queued messages and pauses.
    /// Then connects again if there are new messages, and otherwise returns.
    async fn dial(self: Arc<Self>, address: String, wake: Arc<Notify>) {
        let mut retries = lock(&self.failed).remove(&address).unwrap_or_else(|| Retries::new(&self.node));
        loop {
            let error = match connection::connect(&self.node, NodeRole::Core, &address).await {
                Ok(stream) => self.run(stream, &address, &wake, &mut retries).await,
                Err(error) => error,
            };
            // The workers repeat what still matters.
            lock(&self.queues).insert(address.clone(), Queue { wake: Arc::clone(&wake), ..Queue::default() });
            if error.is_refusal_or_reset() {
                (self.on_refused)(&address);
            }
            retries.pause(&address, &error).await;
            let mut queues = lock(&self.queues);
            if queues.get(&address).is_none_or(|queue| queue.messages.is_empty()) {
                queues.remove(&address);
                let mut failed = lock(&self.failed);
                if failed.len() >= CORES_MAX {
                    failed.pop_first();
                }
                failed.insert(address, retries);
                return;
            }
        }
    }

    async fn run(&self, stream: Stream, address: &str, wake: &Notify, retries: &mut Retries) -> PeerError {
        let (clock, now) = (self.node.clock)();
        let mut end =
            ToCore { shared: self, address, end: BetweenCores::new(self.node.greeter(), clock, now) };
        let error = connection::run(&self.node, stream, &mut end, wake).await;
        if end.end.is_open() {
            retries.reset();
        }
        error
    }

    fn next(&self, address: &str) -> Option<Vec<u8>> {
        lock(&self.queues).get_mut(address)?.pop()
    }
}

fn memory_of(message: &Vec<u8>) -> usize {
    size_of::<Vec<u8>>() + message.capacity()
}

/// The sending end of a connection to another core.
struct ToCore<'a> {
    shared: &'a Shared,
    address: &'a str,
    end: BetweenCores,
}

impl End for ToCore<'_> {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        let was_open = self.end.is_open();
        // The other core sends its messages over a connection of its own.
        self.end.receive(bytes, now, drop)?;
        if !was_open && let Some(queue) = lock(&self.shared.queues).get_mut(self.address) {
            queue.is_open = self.end.is_open();
        }
        Ok(())
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.shared.node.versions.check(self.end.other())?;
        self.end.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        self.end.transmit(out, now, || self.shared.next(self.address));
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}

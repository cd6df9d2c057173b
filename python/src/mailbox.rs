//! The events on their way from the client's thread to Python's event loop.

use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Mutex, PoisonError};

use iris_client::internal::Report;
use iris_client_commands::Output;
use iris_types::limits::UNDELIVERED_ENTRIES_MAX;
use pyo3::prelude::*;
use serde_json::{Value, json};

/// Maximum number of events that the event loop has not taken. Beyond it the client stands still, until the loop runs again.
const EVENTS_MAX: usize = 2 * UNDELIVERED_ENTRIES_MAX;

/// A bounded queue of events in JSON.
pub(crate) struct Mailbox {
    sender: SyncSender<String>,
    receiver: Mutex<Receiver<String>>,
    /// `true` if Python was woken, and has not taken the events since.
    is_announced: AtomicBool,
}

impl Mailbox {
    pub(crate) fn new() -> Self {
        let (sender, receiver) = sync_channel(EVENTS_MAX);
        Self { sender, receiver: Mutex::new(receiver), is_announced: AtomicBool::new(false) }
    }

    /// Removes and returns the waiting events.
    pub(crate) fn take(&self) -> Vec<String> {
        // This comes first, so that an event which this call misses is announced again.
        self.is_announced.store(false, Ordering::SeqCst);
        self.receiver.lock().unwrap_or_else(PoisonError::into_inner).try_iter().take(EVENTS_MAX).collect()
    }
}

/// The writing end of a [`Mailbox`]. It needs Python's lock only once for each batch of events.
pub(crate) struct Delivery<'a> {
    pub(crate) mailbox: &'a Mailbox,
    /// A Python function that makes the event loop call [`Mailbox::take`].
    pub(crate) wake: &'a Py<PyAny>,
}

impl Output for Delivery<'_> {
    fn write(&mut self, event: Value) -> io::Result<()> {
        self.mailbox.sender.send(event.to_string()).map_err(|_| io::ErrorKind::BrokenPipe)?;
        if self.mailbox.is_announced.swap(true, Ordering::SeqCst) {
            return Ok(());
        }
        match Python::try_attach(|python| self.wake.call0(python).is_ok()) {
            Some(true) => Ok(()),
            _ => Err(io::Error::other("the event loop has ended")),
        }
    }

    fn observe(&mut self, report: &Report) {
        if let Report::ConnectFailed(error) = report {
            // If the event loop has ended, nobody needs the reason.
            let _ = self.write(json!({"connect_failed": {"reason": error.to_string()}}));
        }
    }
}

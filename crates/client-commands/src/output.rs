//! The place to which the loop writes events.

use std::io;

use iris_client::internal::Report;
use serde_json::Value;

/// Method by which the loop learns which events a program has. The client repeats the others at its next start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Confirmation {
    /// Events have a `number`, and the program confirms them with the command `handled`.
    ByCommand,
    /// An event is confirmed once [`Output::read`] has reached the value that [`Output::written`] had after it.
    ByOutput,
}

/// Receiver of events. With [`Confirmation::ByCommand`] only [`Self::write`] is needed.
pub trait Output {
    /// Takes one event: an object with one key, which is the event's name.
    ///
    /// # Errors
    /// The program takes no more events. That ends the loop.
    fn write(&mut self, event: Value) -> io::Result<()>;

    /// Sees each report of the client before its events are written, for example to tell a person about it.
    fn observe(&mut self, _report: &Report) {}

    /// Returns the position behind the last written event, in a unit of the output's choice. It never falls.
    fn written(&self) -> u64 {
        0
    }

    /// Returns the position up to which the program has the events.
    fn read(&self) -> u64 {
        u64::MAX
    }

    /// Returns `true` while the program wants no more entries of the inbox. They are then not confirmed, so the client stops
    /// after some thousand, and the server keeps the rest. Messages are still sent.
    fn is_full(&self) -> bool {
        false
    }

    /// Returns `true` if [`Self::read`] can still advance by itself.
    fn has_reader(&self) -> bool {
        false
    }

    /// Waits until [`Self::read`], [`Self::is_full`] or [`Self::has_reader`] may have changed. Dropping the future must lose nothing.
    fn changed(&mut self) -> impl Future<Output = ()> + Send {
        std::future::pending()
    }
}

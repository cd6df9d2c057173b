//! The interface between the load generator and a scenario.

use iris_client_core::{ClientCore, ClientEvent, Now, StoreOperation};
use iris_protocol::{ClientFrame, ServerFrame};

/// Callbacks through which a benchmark scenario decides what the simulated devices send, and observes what they
/// receive. `index` is the number of a device, as [`super::Generator::add`] returns it.
pub trait Application {
    /// `true` if the generator has to decode the frames that devices send, and to pass them to [`Self::sent`].
    const SEES_SENT_FRAMES: bool;

    /// Handles a frame that a device has received, before the client core processes it.
    fn arrived(&mut self, index: usize, frame: &ServerFrame);
    /// Handles a frame that a device sends to the server.
    fn sent(&mut self, _who: usize, _frame: &ClientFrame) {}
    /// Handles an event that the client core of device `index` reports, such as a new message. `at_us` is the time of
    /// the event on the generator's clock, in microseconds. After the call, the generator confirms the event to the
    /// client core as processed.
    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64);
    /// Receives the changes that a device's client core wants to write to its local database. After the call, the
    /// generator tells the client core that they are durable. The default implementation discards them.
    fn store(&mut self, _who: usize, _operations: Vec<StoreOperation>) {}
    /// Lets the scenario give the client core of a device new messages or queries to send. The generator calls this
    /// method before each turn of the client core.
    fn refill(&mut self, _who: usize, _core: &mut ClientCore, _now: Now) {}
    /// Handles the end of a device's connection, whether it was lost, closed by the device, or ended by
    /// `Generator::kill`.
    fn closed(&mut self, _who: usize) {}
}

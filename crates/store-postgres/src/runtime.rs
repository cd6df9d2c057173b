//! The thread that sends and receives for all connections to the database.

use std::thread::JoinHandle;

use tokio::runtime::{Builder, Handle};
use tokio::sync::oneshot;

/// A tokio runtime on a thread of its own, which sends and receives for all connections to the database. It ends when
/// this value is dropped, and so do the connections.
pub(crate) struct Runtime {
    pub(crate) handle: Handle,
    /// Sender on which nothing is sent. Dropping it ends the runtime's thread.
    stop: Option<oneshot::Sender<()>>,
    thread: Option<JoinHandle<()>>,
}

impl Runtime {
    pub(crate) fn start() -> std::io::Result<Self> {
        let runtime = Builder::new_current_thread().enable_io().enable_time().build()?;
        let handle = runtime.handle().clone();
        let (stop, stopped) = oneshot::channel::<()>();
        #[allow(clippy::disallowed_methods, reason = "the engine's only thread; the runtime needs one")]
        let thread = std::thread::Builder::new().name("database".to_owned()).spawn(move || {
            // Nothing is ever sent: the channel closes when the engine is dropped.
            let _ = runtime.block_on(stopped);
            // A name that is being resolved must not delay the end.
            runtime.shutdown_background();
        })?;
        Ok(Self { handle, stop: Some(stop), thread: Some(thread) })
    }
}

impl Drop for Runtime {
    fn drop(&mut self) {
        drop(self.stop.take());
        if let Some(thread) = self.thread.take() {
            // If the thread has panicked, the log already contains the panic.
            let _ = thread.join();
        }
    }
}

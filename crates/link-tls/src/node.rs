//! This process as a node of a cluster, and the threads on which its connections run.

use std::io;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::thread::JoinHandle;

use iris_link::frame::hello::{Greeter, Hello};
use iris_server_limits::LINK_CLOCK_SKEW_MS_MAX;
use iris_types::{Monotonic, Timestamp};
use tokio::runtime::Handle;
use tokio::sync::oneshot;
use tokio::task::AbortHandle;

use crate::identity::Identity;
use crate::versions::Versions;

/// This process as a node of a cluster: the identity, clocks and failure handler that all its connections share.
#[derive(Clone)]
pub struct Node {
    pub identity: Identity,
    /// Random id of this process, which it sends in each greeting.
    pub process: [u8; 16],
    /// Id of the cluster, whose nodes alone get connections. A core sets it from its data before it connects or listens.
    /// An edge without a core takes that of the first core that greets it.
    pub cluster: Arc<OnceLock<[u8; 8]>>,
    pub versions: Arc<Versions>,
    /// Function that reads both clocks of the system: the wall clock and the monotonic clock.
    pub clock: Arc<dyn Fn() -> (Timestamp, Monotonic) + Send + Sync>,
    /// Callback that gets a description when a task of this crate panics. It has to make the process exit.
    pub on_failure: Arc<dyn Fn(String) + Send + Sync>,
}

impl Node {
    pub(crate) fn now(&self) -> Monotonic {
        (self.clock)().1
    }

    pub(crate) fn greeter(&self) -> Greeter {
        Greeter {
            process: self.process,
            cluster: self.cluster.get().copied(),
            format: self.versions.required(),
            build: Some(self.versions.build),
        }
    }

    /// Logs a warning if the wall clock in the greeting `hello` differs from this node's by more than
    /// `LINK_CLOCK_SKEW_MS_MAX`. `other` names the greeting's sender in the warning.
    pub(crate) fn compare_clocks(&self, other: &str, hello: &Hello) {
        let skew_ms = (self.clock)().0.0.abs_diff(hello.clock.0);
        if skew_ms > LINK_CLOCK_SKEW_MS_MAX {
            tracing::warn!(
                "the clock of {other} differs from this one by {skew_ms} ms: run NTP on both machines"
            );
        }
    }
}

/// A thread with a single-threaded tokio runtime. The thread and its tasks end when this value is dropped.
pub(crate) struct Thread {
    tasks: Tasks,
    running: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
}

/// Handle for spawning tasks on a [`Thread`].
#[derive(Clone)]
pub(crate) struct Tasks {
    pub(crate) runtime: Handle,
    on_failure: Arc<dyn Fn(String) + Send + Sync>,
}

impl Thread {
    #[allow(clippy::disallowed_methods, reason = "the one place where this crate starts threads")]
    pub(crate) fn start(name: &str, node: &Node) -> io::Result<Self> {
        let (stop, stopped) = oneshot::channel();
        let (started, handle) = std::sync::mpsc::sync_channel(1);
        // The runtime is made and dropped on its own thread, because the caller may run in another runtime.
        let thread = std::thread::Builder::new().name(name.to_owned()).spawn(move || {
            match tokio::runtime::Builder::new_current_thread().enable_all().build() {
                Ok(runtime) => {
                    let _ = started.send(Ok(runtime.handle().clone()));
                    let _ = runtime.block_on(stopped);
                    // A name lookup cannot be cancelled, and nobody waits for it.
                    runtime.shutdown_background();
                }
                Err(error) => drop(started.send(Err(error))),
            }
        })?;
        let runtime = handle.recv().map_err(io::Error::other)??;
        Ok(Self {
            tasks: Tasks { runtime, on_failure: Arc::clone(&node.on_failure) },
            running: Some((stop, thread)),
        })
    }

    pub(crate) fn tasks(&self) -> Tasks {
        self.tasks.clone()
    }
}

impl Drop for Thread {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.running.take() {
            drop(stop);
            // One of the thread's own tasks may have held the last reference.
            if thread.thread().id() != std::thread::current().id() {
                let _ = thread.join();
            }
        }
    }
}

impl Tasks {
    /// Starts a task. If it panics, `on_failure` is called.
    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) -> AbortHandle {
        let (reporter, task) = (PanicReporter(Arc::clone(&self.on_failure)), Box::pin(task));
        let reported = async move {
            let _reporter = reporter;
            task.await;
        };
        self.runtime.spawn(reported).abort_handle()
    }
}

/// Guard that a task holds. It calls `Node::on_failure` if it is dropped because the task panics.
struct PanicReporter(Arc<dyn Fn(String) + Send + Sync>);

impl Drop for PanicReporter {
    fn drop(&mut self) {
        if std::thread::panicking() {
            (self.0)("a connection to another node panicked".to_owned());
        }
    }
}

/// Locks a mutex and ignores poisoning. That is harmless, because a panic in this crate ends the process anyway.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

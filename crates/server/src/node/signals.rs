//! Signals of the operator to a running server.

use std::sync::mpsc::sync_channel;

use anyhow::Result;

/// A request of the operator to the running server, sent as a signal.
pub(super) enum Signal {
    /// SIGINT or SIGTERM: the server stops.
    Stop,
    /// SIGHUP: the server reads its credentials again.
    Reload,
}

/// The signals that the server handles.
pub(super) struct Signals {
    interrupt: tokio::signal::unix::Signal,
    terminate: tokio::signal::unix::Signal,
    hang_up: tokio::signal::unix::Signal,
}

impl Signals {
    pub(super) fn new() -> Result<Self> {
        use tokio::signal::unix::{SignalKind, signal};
        Ok(Self {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
            hang_up: signal(SignalKind::hangup())?,
        })
    }

    pub(super) async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.interrupt.recv() => Signal::Stop,
            _ = self.terminate.recv() => Signal::Stop,
            _ = self.hang_up.recv() => Signal::Reload,
        }
    }

    async fn stop(&mut self) {
        while !matches!(self.next().await, Signal::Stop) {}
    }
}

/// Starts a thread that exits the process at the second SIGINT or SIGTERM, or at the first if `is_starting` returns
/// `true`. The thread has its own runtime, because the main thread may be blocked on the database. Exiting is safe,
/// because everything acknowledged is already durable.
pub(super) fn watch(is_starting: impl FnOnce() -> bool + Send + 'static) -> Result<()> {
    let (report, started) = sync_channel(1);
    let listen = || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let signals = runtime.block_on(async { Signals::new() })?;
        anyhow::Ok((runtime, signals))
    };
    #[allow(clippy::disallowed_methods, reason = "the server starts its threads")]
    std::thread::Builder::new().name("signals".to_owned()).spawn(move || match listen() {
        Ok((runtime, mut signals)) => {
            drop(report.send(Ok(())));
            runtime.block_on(signals.stop());
            if is_starting() {
                tracing::info!("stopped during the start");
            } else {
                runtime.block_on(signals.stop());
                tracing::warn!("second signal: stopping without the last flush");
            }
            std::process::exit(0);
        }
        Err(error) => drop(report.send(Err(error))),
    })?;
    started.recv()?
}

//! Reports when another process reads from a pipe to which this process writes.

use std::io;
use std::os::fd::{AsFd, AsRawFd};
use std::time::Duration;

use rustix::fs::inotify::{self, CreateFlags, WatchFlags};
use tokio::io::Interest;
use tokio::net::unix::pipe;

/// Interval at which unread bytes in the output pipe are counted, if the operating system does not report reads.
const LOOK: Duration = Duration::from_millis(50);

/// Watcher that lets this process wait until another process reads from its output pipe.
pub(super) struct PipeReader {
    /// Descriptors through which the operating system reports reads of the pipe. `None` if it cannot, for example
    /// because this user has too many inotify instances (`fs.inotify.max_user_instances`).
    reports: Option<Reports>,
}

struct Reports {
    /// An inotify instance that receives an event whenever a process reads from the pipe.
    reads: pipe::Receiver,
    /// A duplicate of the pipe's writing end, used to detect that the reader has gone: the operating system then
    /// reports an error on it.
    end: pipe::Sender,
}

impl PipeReader {
    /// Asks the operating system to report reads of the pipe whose writing end is `writer`.
    pub(super) fn new(writer: impl AsFd) -> Self {
        let reports = Reports::new(writer);
        if let Err(error) = &reports {
            tracing::debug!(%error, "the system does not report reads of the output");
        }
        Self { reports: reports.ok() }
    }

    /// Waits until a process has read from the pipe since the last call, or until no process has it open for reading.
    /// May return too early. Dropping the future loses nothing.
    pub(super) async fn changed(&self) {
        match &self.reports {
            Some(reports) => reports.next().await,
            None => tokio::time::sleep(LOOK).await,
        }
    }
}

impl Reports {
    fn new(writer: impl AsFd) -> io::Result<Self> {
        let writer = writer.as_fd().try_clone_to_owned()?;
        let reads = inotify::init(CreateFlags::CLOEXEC | CreateFlags::NONBLOCK)?;
        inotify::add_watch(&reads, format!("/proc/self/fd/{}", writer.as_raw_fd()), WatchFlags::ACCESS)?;
        Ok(Self {
            reads: pipe::Receiver::from_owned_fd_unchecked(reads)?,
            end: pipe::Sender::from_owned_fd_unchecked(writer)?,
        })
    }

    async fn next(&self) {
        tokio::select! {
            // An error here only means that the runtime is shutting down.
            Ok(()) = self.reads.readable() => {
                // All events mean the same, so they are read and dropped.
                while let Ok(1..) = self.reads.try_read(&mut [0; 1_024]) {}
            }
            Ok(_) = self.end.ready(Interest::ERROR) => {}
            else => std::future::pending().await,
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::io::{Read, Write};

    use super::*;

    /// Returns `true` if a read or a closed pipe is reported within 10 ms.
    async fn has_changed(reader: &PipeReader) -> bool {
        tokio::time::timeout(Duration::from_millis(10), reader.changed()).await.is_ok()
    }

    #[tokio::test]
    async fn reads_and_the_end_of_a_reader_are_reported() {
        let (mut input, mut output) = io::pipe().unwrap();
        let reader = PipeReader::new(&output);
        assert!(reader.reports.is_some(), "this system does not report reads of a pipe");
        output.write_all(b"12345").unwrap();
        assert!(!has_changed(&reader).await, "nobody has read yet");
        let mut bytes = [0; 2];
        input.read_exact(&mut bytes).unwrap();
        reader.changed().await;
        assert!(!has_changed(&reader).await, "nobody has read on");
        input.read_exact(&mut bytes).unwrap();
        reader.changed().await;
        drop(input);
        reader.changed().await;
    }

    #[tokio::test]
    async fn pipe_without_reports_is_looked_at_again() {
        PipeReader { reports: None }.changed().await;
    }
}

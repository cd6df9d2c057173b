//! Standard output as the receiver of events.
//!
//! After a restart, the client delivers unconfirmed events again. Lines in a pipe are lost if the script crashes, so an
//! event is confirmed only after the script has read its line.

use std::io::{self, Write};

use iris_client::internal::Report;
use iris_client_commands::{Confirmation, Output};
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::fs::{FileType, fstat};
use serde_json::Value;

use super::pipe::PipeReader;
use super::remarks;

/// Standard output, whose positions are counted in bytes.
pub(super) struct StandardOutput {
    /// The reader of a pipe, for which the operating system reports the unread bytes. `None` for files, terminals and
    /// sockets, whose events count as read as soon as they are written, and with `--confirm`.
    pipe: Option<PipeReader>,
    written: u64,
}

impl StandardOutput {
    pub(super) fn new(confirmation: Confirmation) -> Self {
        let is_pipe = fstat(io::stdout()).is_ok_and(|stat| FileType::from_raw_mode(stat.st_mode).is_fifo());
        let is_watched = is_pipe && confirmation == Confirmation::ByOutput;
        Self { pipe: is_watched.then(|| PipeReader::new(io::stdout())), written: 0 }
    }
}

impl Output for StandardOutput {
    fn write(&mut self, event: Value) -> io::Result<()> {
        let line = format!("{event}\n");
        let mut output = io::stdout().lock();
        output.write_all(line.as_bytes())?;
        output.flush()?;
        self.written += line.len() as u64;
        Ok(())
    }

    fn observe(&mut self, report: &Report) {
        remarks::print(report);
    }

    fn written(&self) -> u64 {
        self.written
    }

    fn read(&self) -> u64 {
        if self.pipe.is_none() {
            return self.written;
        }
        rustix::io::ioctl_fionread(io::stdout()).map_or(0, |unread| self.written.saturating_sub(unread))
    }

    /// Returns `true` if the output is a pipe whose reading end another process has open.
    fn has_reader(&self) -> bool {
        if self.pipe.is_none() {
            return false;
        }
        let output = io::stdout();
        let mut polled = [PollFd::new(&output, PollFlags::empty())];
        let at_once = Timespec { tv_sec: 0, tv_nsec: 0 };
        poll(&mut polled, Some(&at_once)).is_err() || !polled[0].revents().contains(PollFlags::ERR)
    }

    async fn changed(&mut self) {
        match &self.pipe {
            Some(pipe) => pipe.changed().await,
            None => std::future::pending().await,
        }
    }
}

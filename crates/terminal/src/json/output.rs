//! Standard output, and the confirmation of the events in it.
//!
//! After a restart, the client delivers unconfirmed events again. Lines in a pipe are lost if the script crashes, so an
//! event is confirmed only after the script has read its line.

use std::collections::VecDeque;
use std::io::{self, Write};

use iris_client::HandledUpTo;
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::fs::{FileType, fstat};
use serde_json::Value;

use super::pipe::PipeReader;

/// Standard output, with the events that are written but not confirmed yet.
pub(super) struct Output {
    reader: Reader,
    /// Number of bytes that were written to standard output.
    written: u64,
    /// Number of the last written event that the script has to confirm.
    number: u64,
    /// Marks of written events that are not yet confirmed to the client, each with the threshold at which the event
    /// counts as read. With `--confirm` the threshold is the event's number. For a pipe it is the value of `written`
    /// after the event's line. 0 means at once.
    kept: VecDeque<(u64, HandledUpTo)>,
}

/// Method by which the program learns which events the script has read.
enum Reader {
    /// The script confirms events by their numbers. It has confirmed all up to `up_to`.
    Confirms { up_to: u64 },
    /// The output is a pipe. The operating system reports how many bytes in it are unread.
    Pipe(PipeReader),
    /// Events count as read as soon as they are written. Used for files and terminals, and for sockets, whose unread
    /// bytes cannot be determined.
    Direct,
}

impl Output {
    /// Prepares standard output. `confirms` is `true` if the program was started with `--confirm`, so that the script
    /// confirms events itself.
    pub(super) fn new(confirms: bool) -> Self {
        let is_pipe =
            || fstat(io::stdout()).is_ok_and(|stat| FileType::from_raw_mode(stat.st_mode).is_fifo());
        let reader = match confirms {
            true => Reader::Confirms { up_to: 0 },
            false if is_pipe() => Reader::Pipe(PipeReader::new(io::stdout())),
            false => Reader::Direct,
        };
        Self { reader, written: 0, number: 0, kept: VecDeque::new() }
    }

    pub(super) fn line(&mut self, line: &Value) -> io::Result<()> {
        let line = format!("{line}\n");
        let mut output = io::stdout().lock();
        output.write_all(line.as_bytes())?;
        output.flush()?;
        self.written += line.len() as u64;
        Ok(())
    }

    /// Assigns the next event number, with which the script confirms the event. Returns `None` if the program was
    /// started without `--confirm`.
    pub(super) fn next_number(&mut self) -> Option<u64> {
        self.number += 1;
        matches!(self.reader, Reader::Confirms { .. }).then_some(self.number)
    }

    /// Keeps the last written event unconfirmed until the script has read it. `mark` identifies the event for the
    /// client.
    pub(super) fn keep(&mut self, mark: HandledUpTo) {
        let place = match self.reader {
            // The answer to a query is not repeated after a crash. So it counts as read immediately, and the client can
            // request its next part.
            _ if matches!(mark, HandledUpTo::Query(_)) => 0,
            Reader::Confirms { .. } => self.number,
            Reader::Pipe(_) => self.written,
            Reader::Direct => 0,
        };
        self.kept.push_back((place, mark));
    }

    /// Records that the script has handled all events up to `number`. Returns `false` if the program was started
    /// without `--confirm`.
    pub(super) fn confirm(&mut self, number: u64) -> bool {
        match &mut self.reader {
            Reader::Confirms { up_to } => {
                *up_to = number.max(*up_to);
                true
            }
            Reader::Pipe(_) | Reader::Direct => false,
        }
    }

    /// Removes and returns the marks of the events that the script has read. The caller confirms them to the client.
    pub(super) fn take_handled(&mut self) -> Vec<HandledUpTo> {
        if self.kept.is_empty() {
            return Vec::new();
        }
        let reached = match self.reader {
            Reader::Confirms { up_to } => up_to,
            Reader::Pipe(_) => match rustix::io::ioctl_fionread(io::stdout()) {
                Ok(unread) => self.written.saturating_sub(unread),
                Err(_) => 0,
            },
            Reader::Direct => u64::MAX,
        };
        let (mut marks, mut kept) = (Vec::new(), VecDeque::new());
        for (place, mark) in self.kept.drain(..) {
            if place <= reached { marks.push(mark) } else { kept.push_back((place, mark)) }
        }
        self.kept = kept;
        marks
    }

    /// Returns `true` if the output is a pipe that is still open for reading and has unconfirmed events. The caller can
    /// then wait with [`Self::read_on`] for the script to read them.
    pub(super) fn is_being_read(&self) -> bool {
        matches!(self.reader, Reader::Pipe(_)) && !self.kept.is_empty() && self.has_reader()
    }

    /// Waits until the script has read from the pipe, or has closed it. Dropping the future loses nothing.
    pub(super) async fn read_on(&self) {
        match &self.reader {
            Reader::Pipe(reader) => reader.changed().await,
            Reader::Confirms { .. } | Reader::Direct => std::future::pending().await,
        }
    }

    /// Returns `true` if another process has the reading end of the output open.
    fn has_reader(&self) -> bool {
        let output = io::stdout();
        let mut polled = [PollFd::new(&output, PollFlags::empty())];
        let at_once = Timespec { tv_sec: 0, tv_nsec: 0 };
        poll(&mut polled, Some(&at_once)).is_err() || !polled[0].revents().contains(PollFlags::ERR)
    }
}

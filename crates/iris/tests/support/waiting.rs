//! Times that leave out the wait for a processor, so that a busy machine fails no test.
//!
//! They follow from what Linux reports about the threads of all processes that this one has started.

use std::fs;
use std::io::{self, ErrorKind, Read as _};
use std::net::TcpStream;
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

/// A wait ends after this multiple of its patience, however busy the machine is.
const EXTENSION_MAX: u32 = 4;
/// That longest wait, for a sign-in with curl, which cannot move its deadline.
pub const CURL_SECONDS_MAX: &str = "120";
/// Interval at which [`idle_time`] looks at the processes.
const SAMPLE: Duration = Duration::from_millis(20);

/// The end of a wait for another process. It moves by the time for which the test's processes have waited for a processor.
pub struct Deadline {
    began: Instant,
    patience: Duration,
}

impl Deadline {
    pub fn after(patience: Duration) -> Self {
        Self { began: Instant::now(), patience }
    }

    /// Returns the time after which to ask again, or `None` if the deadline has passed.
    pub fn left(&self) -> Option<Duration> {
        let elapsed = self.began.elapsed();
        let extended = || (self.patience + time_in_run_queues()).min(EXTENSION_MAX * self.patience);
        self.patience.checked_sub(elapsed).or_else(|| extended().checked_sub(elapsed))
    }

    pub fn has_passed(&self) -> bool {
        self.left().is_none()
    }

    /// Reads until the other end closes the connection.
    pub fn read_text(&self, mut stream: &TcpStream) -> io::Result<String> {
        let mut bytes = Vec::new();
        while let Some(left) = self.left() {
            stream.set_read_timeout(Some(left.max(SAMPLE)))?;
            match stream.read_to_end(&mut bytes) {
                Ok(_) => return String::from_utf8(bytes).map_err(io::Error::other),
                Err(error) if error.kind() == ErrorKind::WouldBlock => {}
                Err(error) => return Err(error),
            }
        }
        Err(ErrorKind::TimedOut.into())
    }

    pub fn receive<T>(&self, from: &Receiver<T>) -> Result<T, RecvTimeoutError> {
        loop {
            let left = self.left();
            match from.recv_timeout(left.unwrap_or_default()) {
                Err(RecvTimeoutError::Timeout) if left.is_some() => {}
                result => return result,
            }
        }
    }
}

/// Runs `wait`. Returns its result, and the time for which all processes of the test have slept meanwhile. That is the delay
/// which their timers cause, without that of the processor and the disk.
pub fn idle_time<T>(wait: impl FnOnce() -> T) -> (T, Duration) {
    let (done, is_done) = channel::<()>();
    let sampler = std::thread::spawn(move || {
        let mut idle = Duration::ZERO;
        while is_done.recv_timeout(SAMPLE) == Err(RecvTimeoutError::Timeout) {
            let mut threads =
                descendants("self").into_iter().flat_map(|process| of_threads(&process, "stat"));
            if !threads.any(|stat| stat.contains(") R ") || stat.contains(") D ")) {
                idle += SAMPLE;
            }
        }
        idle
    });
    let result = wait();
    drop(done);
    (result, sampler.join().unwrap())
}

/// Returns the sum, over the test's processes, of the longest time for which one of their threads has waited to run.
fn time_in_run_queues() -> Duration {
    let waited = |schedstat: String| schedstat.split(' ').nth(1)?.parse().ok().map(Duration::from_nanos);
    let longest = |process: String| of_threads(&process, "schedstat").into_iter().filter_map(waited).max();
    descendants("self").into_iter().filter_map(longest).sum()
}

fn descendants(process: &str) -> Vec<String> {
    let children = of_threads(process, "children").join(" ");
    children
        .split_whitespace()
        .flat_map(|child| descendants(child).into_iter().chain([child.to_owned()]))
        .collect()
}

/// Returns a file of each thread of a process. Threads that end meanwhile are left out.
fn of_threads(process: &str, file: &str) -> Vec<String> {
    let threads =
        fs::read_dir(PathBuf::from_iter(["/proc", process, "task"])).into_iter().flatten().flatten();
    threads.filter_map(|thread| fs::read_to_string(thread.path().join(file)).ok()).collect()
}

//! Waits for files, using the notifications of the operating system.

use std::os::fd::OwnedFd;
use std::path::Path;
use std::process::Child;

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::fs::inotify::{self, CreateFlags, WatchFlags};
use rustix::process::{Pid, PidfdFlags, pidfd_open};

use super::PATIENCE;
use super::waiting::Deadline;

/// Watches a file or a directory for changes, from the creation of this value on.
pub struct Watch {
    changes: OwnedFd,
    deadline: Deadline,
}

impl Watch {
    pub fn new(path: &Path) -> Self {
        let changes = inotify::init(CreateFlags::CLOEXEC).unwrap();
        let flags = WatchFlags::MODIFY | WatchFlags::CREATE | WatchFlags::MOVED_TO;
        inotify::add_watch(&changes, path, flags).unwrap();
        Self { changes, deadline: Deadline::after(PATIENCE) }
    }

    /// Waits for the next change. Returns `false` if `child` has ended, or after a time limit.
    pub fn next(&self, child: &Child) -> bool {
        let process = pidfd_open(Pid::from_child(child), PidfdFlags::empty()).unwrap();
        let mut polled = [PollFd::new(&self.changes, PollFlags::IN), PollFd::new(&process, PollFlags::IN)];
        loop {
            let left = self.deadline.left();
            let limit = Timespec::try_from(left.unwrap_or_default()).unwrap();
            if poll(&mut polled, Some(&limit)).unwrap() > 0 || left.is_none() {
                break;
            }
        }
        let has_changed = !polled[0].revents().is_empty();
        // The contents of the notification are not needed, because the caller checks the file itself.
        has_changed && rustix::io::read(&self.changes, &mut [0; 4_096]).is_ok()
    }
}

/// Waits until `child` has created a file.
pub fn wait_for_file(file: &Path, child: &Child) {
    let watch = Watch::new(file.parent().unwrap());
    while !file.exists() {
        assert!(watch.next(child), "{} was not made", file.display());
    }
}

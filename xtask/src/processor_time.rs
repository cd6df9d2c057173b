//! Measures the processor time of commands, for each thread apart, because steps run side by side.
//!
//! Linux adds the time of a child, and of all processes that it has waited for, to its parent when the parent waits
//! for it. A process that outlives its parent is not counted.

use std::cell::Cell;
use std::process::{Child, ExitStatus};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use std::{fs, io};

/// Unit of the times in `/proc/self/stat`.
pub(crate) const TICK: Duration = Duration::from_millis(10);

/// Locked while a thread waits for a child, so that it does not count the children of other threads.
static WAITING: Mutex<()> = Mutex::new(());

thread_local! {
    static USED: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// Waits for a child that is about to end, and adds its processor time to that of this thread.
pub(crate) fn wait(child: &mut Child) -> io::Result<ExitStatus> {
    let _waiting = WAITING.lock().unwrap_or_else(PoisonError::into_inner);
    let before = of_all_children();
    let status = child.wait();
    USED.set(USED.get() + of_all_children().saturating_sub(before));
    status
}

/// Returns the processor time of this thread's commands since the last call.
pub(crate) fn take() -> Duration {
    USED.take()
}

fn of_all_children() -> Duration {
    time_of_children(&fs::read_to_string("/proc/self/stat").unwrap_or_default())
}

/// Returns the sum of `cutime` and `cstime`, the 16th and 17th field. The second field is a name in brackets.
fn time_of_children(stat: &str) -> Duration {
    let after_name = stat.rsplit_once(") ").map_or("", |(_, fields)| fields);
    let ticks = after_name.split(' ').skip(13).take(2).filter_map(|field| field.parse::<u32>().ok());
    TICK * ticks.sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn user_and_system_time_of_children_are_added() {
        let stat = "7 (a) b) S 1 7 7 0 -1 4194304 100 200 0 0 11 22 300 45 20 0 1 0 99";
        assert_eq!(time_of_children(stat), Duration::from_millis(3_450));
    }
}

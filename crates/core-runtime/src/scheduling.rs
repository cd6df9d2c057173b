//! System calls for the scheduling of threads that neither std nor rustix has. See sched(7) and `ioprio_set(2)`.

use rustix::process::{Pid, getpriority_process, nice};

const IOPRIO_WHO_PROCESS: libc::c_long = 1;
const IOPRIO_CLASS_SHIFT: u32 = 13;
const IOPRIO_CLASS_BEST_EFFORT: libc::c_long = 2;
const CALLING_THREAD: libc::c_long = 0;

/// Scheduling policy of a thread.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(i32)]
pub(crate) enum Policy {
    Normal = libc::SCHED_OTHER,
    Idle = libc::SCHED_IDLE,
}

impl Policy {
    /// Returns the policy of a thread. `None` if it has another one, or has ended.
    pub(crate) fn of(thread: Pid) -> Option<Self> {
        #[expect(unsafe_code, reason = "no safe wrapper")]
        // SAFETY: The call takes no pointer.
        let number = unsafe { libc::sched_getscheduler(thread.as_raw_pid()) };
        [Self::Normal, Self::Idle].into_iter().find(|policy| *policy as i32 == number)
    }

    /// Gives a thread this policy, and keeps its niceness. Returns `false` if the system refuses.
    pub(crate) fn apply_to(self, thread: Pid) -> bool {
        #[expect(unsafe_code, reason = "no safe wrapper")]
        // SAFETY: `sched_param` consists of integers, for which zeros are valid. The call only reads it.
        unsafe {
            libc::sched_setscheduler(thread.as_raw_pid(), self as i32, &std::mem::zeroed()) == 0
        }
    }
}

/// Returns `true` if the calling thread has the normal policy, and could return to it from the idle one. That needs the same
/// permission as lowering the niceness again. This tests the latter, because a failure is harmless.
pub(crate) fn may_leave_idle_policy() -> bool {
    Policy::of(rustix::thread::gettid()) == Some(Policy::Normal) && nice(1).is_ok() && nice(-1).is_ok()
}

/// Makes the present I/O priority of the calling thread explicit. Otherwise the idle policy would also put its reads and writes
/// behind all others, and nothing could promote those that are queued. Returns `false` if the system refuses.
pub(crate) fn pin_io_priority() -> bool {
    let priority = match (io_priority(), getpriority_process(None)) {
        (set, _) if set >> IOPRIO_CLASS_SHIFT > 0 => set,
        // Without a class, the kernel derives the level from the niceness in this way.
        (0.., Ok(niceness)) => {
            IOPRIO_CLASS_BEST_EFFORT << IOPRIO_CLASS_SHIFT | libc::c_long::from((niceness + 20) / 5)
        }
        _ => return false,
    };
    #[expect(unsafe_code, reason = "no safe wrapper")]
    // SAFETY: The call takes no pointer.
    unsafe {
        libc::syscall(libc::SYS_ioprio_set, IOPRIO_WHO_PROCESS, CALLING_THREAD, priority) == 0
    }
}

/// Returns the I/O class and level of the calling thread, or -1.
fn io_priority() -> libc::c_long {
    #[expect(unsafe_code, reason = "no safe wrapper")]
    // SAFETY: The call takes no pointer.
    unsafe {
        libc::syscall(libc::SYS_ioprio_get, IOPRIO_WHO_PROCESS, CALLING_THREAD)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idle_policy_keeps_a_pinned_io_priority_and_can_be_left_as_predicted() {
        let check = || {
            let (thread, may_leave) = (rustix::thread::gettid(), may_leave_idle_policy());
            assert!(pin_io_priority());
            let pinned = io_priority();
            assert!(pinned >> IOPRIO_CLASS_SHIFT > 0);
            assert!(Policy::Idle.apply_to(thread));
            assert_eq!((Policy::of(thread), io_priority()), (Some(Policy::Idle), pinned));
            assert!(!may_leave_idle_policy(), "the policy that an operator has chosen stays");
            assert_eq!(Policy::Normal.apply_to(thread), may_leave);
        };
        std::thread::scope(|scope| drop(scope.spawn(check)));
    }
}

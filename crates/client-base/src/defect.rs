//! Reports states that should be impossible.

/// Reports a state that should be impossible. Panics in builds with debug assertions, such as tests and the simulator.
/// Does nothing in release builds: the caller skips its step, and the next connection resends all unsettled messages.
#[cold]
#[track_caller]
pub fn defect(what: &str) {
    debug_assert!(false, "defect: {what}");
}

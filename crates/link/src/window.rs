//! The window of a link: the number of bytes that the other end may send before it gets new credit.
//!
//! The edges of a core share a budget, so that a thousand of them cannot fill its memory. Credit cannot be taken back, so
//! a window shrinks only by the bytes that its edge has sent.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use iris_server_limits::{LINK_WINDOW_BYTES, LINK_WINDOW_BYTES_MIN, SHARED_WINDOW_BYTES};

/// The budget of the windows of all edges at one core. Clones share it.
#[derive(Clone, Debug, Default)]
pub struct SharedWindows(Arc<Mutex<Usage>>);

#[derive(Debug, Default)]
struct Usage {
    links: usize,
    /// Sum of the bytes by which the windows exceed [`LINK_WINDOW_BYTES_MIN`].
    lent: usize,
}

/// The window of one link. It returns its bytes to the budget when it is dropped.
#[derive(Debug)]
pub struct Window {
    budget: SharedWindows,
    lent: usize,
}

impl SharedWindows {
    /// Returns the window of a new link: its equal share, as far as the budget has that left.
    #[must_use]
    pub fn open(&self) -> Window {
        self.usage().links += 1;
        let mut window = Window { budget: self.clone(), lent: 0 };
        window.renew(0);
        window
    }

    fn usage(&self) -> MutexGuard<'_, Usage> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Window {
    /// Returns a window that shares nothing, and so always has [`LINK_WINDOW_BYTES`].
    pub(crate) fn whole() -> Self {
        SharedWindows::default().open()
    }

    pub(crate) const fn bytes(&self) -> usize {
        LINK_WINDOW_BYTES_MIN + self.lent
    }

    /// Moves the window towards its share of the budget, after `processed` bytes have arrived. Returns the credit that the
    /// other end gets for them.
    pub(crate) fn renew(&mut self, processed: usize) -> usize {
        let mut usage = self.budget.usage();
        let others = usage.lent - self.lent;
        let share = (SHARED_WINDOW_BYTES / usage.links).min(LINK_WINDOW_BYTES - LINK_WINDOW_BYTES_MIN);
        let lent = share.min(SHARED_WINDOW_BYTES - others).max(self.lent.saturating_sub(processed));
        let credit = processed + lent - self.lent;
        usage.lent = others + lent;
        self.lent = lent;
        credit
    }
}

impl Drop for Window {
    fn drop(&mut self) {
        let mut usage = self.budget.usage();
        usage.links -= 1;
        usage.lent -= self.lent;
    }
}

#[cfg(test)]
mod tests {
    use iris_server_limits::EDGES_MAX;

    use super::*;

    fn open(budget: &SharedWindows, links: usize) -> Vec<Window> {
        (0..links).map(|_| budget.open()).collect()
    }

    /// Lets each link send a quarter of its window, and checks that its credit follows the window.
    fn use_all(windows: &mut [Window]) {
        for window in windows {
            let before = window.bytes();
            let credit = window.renew(before / 4);
            assert_eq!(before - before / 4 + credit, window.bytes());
        }
    }

    fn lent(windows: &[Window]) -> usize {
        windows.iter().map(|window| window.bytes() - LINK_WINDOW_BYTES_MIN).sum()
    }

    #[test]
    fn few_links_have_whole_windows() {
        let mut windows = open(&SharedWindows::default(), 64);
        use_all(&mut windows);
        assert!(windows.iter().all(|window| window.bytes() == LINK_WINDOW_BYTES));
    }

    #[test]
    fn many_links_come_to_equal_shares_and_never_exceed_the_budget() {
        let mut windows = open(&SharedWindows::default(), EDGES_MAX);
        for _ in 0..16 {
            assert!(lent(&windows) <= SHARED_WINDOW_BYTES);
            use_all(&mut windows);
        }
        let share = LINK_WINDOW_BYTES_MIN + SHARED_WINDOW_BYTES / EDGES_MAX;
        assert!(windows.iter().all(|window| window.bytes() == share));
    }

    #[test]
    fn window_grows_again_when_other_links_have_ended() {
        let mut windows = open(&SharedWindows::default(), EDGES_MAX);
        let mut last = windows.split_off(EDGES_MAX - 1);
        assert_eq!(last[0].bytes(), LINK_WINDOW_BYTES_MIN);
        drop(windows);
        use_all(&mut last);
        assert_eq!(last[0].bytes(), LINK_WINDOW_BYTES);
    }
}

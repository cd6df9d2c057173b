//! Limits on concurrent work that apply to each key by itself, each with a bounded queue.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// For each key that is in use: its permits, and the number of its places.
type Queues<K> = Mutex<BTreeMap<K, (Arc<Semaphore>, usize)>>;

/// Lets at most `working_max` tasks of each key work, and at most `places_max` work or wait.
pub(super) struct Shares<K> {
    queues: Arc<Queues<K>>,
    working_max: usize,
    places_max: usize,
}

/// A task's place in the queue of its key. Dropping it leaves the queue, and lets the next task work.
pub(super) struct Place<K: Ord> {
    queues: Arc<Queues<K>>,
    key: K,
    permits: Arc<Semaphore>,
    permit: Option<OwnedSemaphorePermit>,
}

impl<K: Ord + Clone> Shares<K> {
    pub(super) fn new(working_max: usize, places_max: usize) -> Self {
        Self { queues: Arc::default(), working_max, places_max }
    }

    /// Returns a place in the queue of `key`, or `None` if that is full.
    pub(super) fn join(&self, key: K) -> Option<Place<K>> {
        let mut queues = lock(&self.queues);
        let (permits, places) =
            queues.entry(key.clone()).or_insert_with(|| (Arc::new(Semaphore::new(self.working_max)), 0));
        (*places < self.places_max).then(|| {
            *places += 1;
            Place { queues: Arc::clone(&self.queues), key, permits: Arc::clone(permits), permit: None }
        })
    }
}

impl<K: Ord> Place<K> {
    /// Waits until the task may work.
    pub(super) async fn wait(&mut self) {
        // The semaphore is never closed.
        self.permit = Arc::clone(&self.permits).acquire_owned().await.ok();
    }
}

impl<K: Ord> Drop for Place<K> {
    fn drop(&mut self) {
        let mut queues = lock(&self.queues);
        match queues.get_mut(&self.key) {
            Some((_, places @ 2..)) => *places -= 1,
            _ => drop(queues.remove(&self.key)),
        }
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::pin::pin;
    use std::task::{Context, Waker};

    use super::*;

    fn may_work(place: &mut Place<&str>) -> bool {
        pin!(place.wait()).poll(&mut Context::from_waker(Waker::noop())).is_ready()
    }

    #[test]
    fn full_queue_of_one_key_holds_up_no_other_and_nothing_stays_behind() {
        let shares = Shares::new(1, 2);
        let [mut first, mut second, mut other] =
            ["slow", "slow", "fast"].map(|key| shares.join(key).unwrap());
        assert!(shares.join("slow").is_none());
        assert_eq!([&mut first, &mut second, &mut other].map(may_work), [true, false, true]);
        drop(first);
        assert!(may_work(&mut second) && shares.join("slow").is_some());
        drop((second, other));
        assert!(lock(&shares.queues).is_empty());
    }
}

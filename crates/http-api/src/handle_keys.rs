//! The keys of the [user handles](crate::user_handle), as an edge knows them.

use std::sync::{Mutex, PoisonError};

use iris_vnode::account::HandleKey;

/// An edge's copy of the keys. There are several only if edges have made the first at the same time.
#[derive(Default)]
pub(crate) struct HandleKeys {
    known: Mutex<Vec<HandleKey>>,
    /// Requests wait at this lock while one of them may make the first key.
    pub(crate) making: tokio::sync::Mutex<()>,
}

impl HandleKeys {
    pub(crate) fn remember(&self, keys: &[HandleKey]) {
        *self.known.lock().unwrap_or_else(PoisonError::into_inner) = keys.to_vec();
    }

    pub(crate) fn first(&self) -> Option<HandleKey> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner).first().copied()
    }

    pub(crate) fn find<T>(&self, attempt: impl FnMut(&HandleKey) -> Option<T>) -> Option<T> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner).iter().find_map(attempt)
    }
}

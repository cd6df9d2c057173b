//! The daily quota of users. Each worker counts the uploads to its own conversations, in memory.

use iris_server_limits::FILE_QUOTA_USERS_MAX;
use iris_types::files::FileRefusal;
use iris_types::{Monotonic, UserId};
use iris_vnode::Map;

const DAY_MS: u128 = 86_400_000; // layout

/// The recent uploads of users, as leaky buckets that empty within a day.
#[derive(Debug, Default)]
pub(crate) struct UploadedBytes(Map<UserId, Bucket>);

#[derive(Clone, Copy, Debug)]
struct Bucket {
    bytes: u64,
    at: Monotonic,
}

impl UploadedBytes {
    /// Counts an upload of `size` bytes, unless it exceeds the user's `quota` for a day.
    pub(super) fn take(
        &mut self,
        user: &UserId,
        size: u64,
        quota: u64,
        now: Monotonic,
    ) -> Result<(), FileRefusal> {
        let known = self.0.get(user).map(|bucket| bucket.left(quota, now));
        let bytes = known.unwrap_or(0).saturating_add(size);
        if bytes > quota {
            return Err(FileRefusal::UserQuota);
        }
        if known.is_none() && self.0.len() >= FILE_QUOTA_USERS_MAX {
            self.forget_light_users(quota, now);
        }
        self.0.insert(user.clone(), Bucket { bytes, at: now });
        Ok(())
    }

    /// Forgets the half of the users who have used the least of their quota.
    fn forget_light_users(&mut self, quota: u64, now: Monotonic) {
        let mut used: Vec<u64> = self.0.values().map(|bucket| bucket.left(quota, now)).collect();
        let median = *used.select_nth_unstable(self.0.len() / 2).1;
        self.0.retain(|_, bucket| bucket.left(quota, now) > median);
    }
}

impl Bucket {
    /// Returns the bytes that still count.
    fn left(&self, quota: u64, now: Monotonic) -> u64 {
        let leaked = u128::from(now.0.saturating_sub(self.at.0)) * u128::from(quota) / DAY_MS;
        self.bytes.saturating_sub(u64::try_from(leaked).unwrap_or(u64::MAX))
    }
}

//! State about key logs that is only in memory: the parts of key events that are being sent, and the users' rates.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_server_limits::{
    KEY_EVENT_KIB_BURST, KEY_EVENT_KIB_PER_MINUTE, KEY_EVENT_PARTS_BYTES_MAX, KEY_EVENT_PARTS_KEPT_MS,
    KEY_EVENT_PARTS_PER_USER_BYTES_MAX, KEY_EVENT_QUOTAS_MAX, KEY_EVENTS_BURST, KEY_EVENTS_PER_MINUTE,
};
use iris_types::limits::KEY_EVENT_PART_BYTES;
use iris_types::{ConversationId, ErrorCode, KeyEventNumber, Monotonic, Refusal, UserId};
use iris_vnode::Map;
use iris_vnode::token_bucket::{Rate, TokenBucket};

const EVENTS: Rate = Rate { per_minute: KEY_EVENTS_PER_MINUTE, burst: KEY_EVENTS_BURST };
const KIB: Rate = Rate { per_minute: KEY_EVENT_KIB_PER_MINUTE, burst: KEY_EVENT_KIB_BURST };

/// Parts of key events whose last bytes have not arrived. They are lost with the worker, and clients send them again.
///
/// Each upload has at least one part, so there are few enough to search them all.
#[derive(Debug, Default)]
pub(crate) struct Uploads {
    uploads: BTreeMap<UploadId, Upload>,
    /// Time at which the oldest upload may have expired.
    deadline: Option<Monotonic>,
}

/// The key event to which parts belong.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct UploadId {
    user: UserId,
    conversation: ConversationId,
    after: KeyEventNumber,
    hash: [u8; 32],
}

impl UploadId {
    pub(crate) fn new(
        user: &UserId,
        conversation: ConversationId,
        after: KeyEventNumber,
        hash: [u8; 32],
    ) -> Self {
        Self { user: user.clone(), conversation, after, hash }
    }
}

#[derive(Debug, Default)]
struct Upload {
    parts: BTreeMap<u16, Bytes>,
    expires: Monotonic,
}

impl Upload {
    fn bytes(&self) -> usize {
        self.parts.len() * KEY_EVENT_PART_BYTES
    }
}

impl Uploads {
    pub(crate) fn has(&self, id: &UploadId, part: u16) -> bool {
        self.uploads.get(id).is_some_and(|upload| upload.parts.contains_key(&part))
    }

    /// Returns the size in bytes of the parts that have arrived.
    pub(crate) fn bytes(&self, id: &UploadId) -> usize {
        self.uploads.get(id).map_or(0, Upload::bytes)
    }

    /// Keeps a part. Drops the oldest other uploads of its user, and then of anybody, while there are too many bytes.
    /// Refusing new parts instead would let a few users block all large key events.
    pub(crate) fn add(&mut self, id: &UploadId, part: u16, bytes: Bytes, now: Monotonic) {
        let upload = self.uploads.entry(id.clone()).or_default();
        upload.parts.insert(part, bytes);
        upload.expires = now.plus_millis(KEY_EVENT_PARTS_KEPT_MS);
        self.deadline.get_or_insert(upload.expires);
        self.shrink(id, KEY_EVENT_PARTS_PER_USER_BYTES_MAX, |other| other.user == id.user);
        self.shrink(id, KEY_EVENT_PARTS_BYTES_MAX, |_| true);
    }

    /// Drops the oldest uploads for which `counts` is `true`, except `kept`, until they have at most `bytes_max` bytes.
    fn shrink(&mut self, kept: &UploadId, bytes_max: usize, counts: impl Fn(&UploadId) -> bool) {
        while let counted = self.uploads.iter().filter(|(id, _)| counts(id))
            && counted.clone().map(|(_, upload)| upload.bytes()).sum::<usize>() > bytes_max
            && let Some((oldest, _)) =
                counted.filter(|(id, _)| *id != kept).min_by_key(|(_, upload)| upload.expires)
        {
            self.uploads.remove(&oldest.clone());
        }
    }

    /// Removes an upload and returns its first `count` parts in order. `None` if one of them is missing.
    pub(crate) fn take(&mut self, id: &UploadId, count: u16) -> Option<Vec<Bytes>> {
        let mut parts = self.uploads.remove(id).unwrap_or_default().parts;
        (0..count).map(|part| parts.remove(&part)).collect()
    }

    pub(crate) const fn deadline(&self) -> Option<Monotonic> {
        self.deadline
    }

    pub(crate) fn expire(&mut self, now: Monotonic) {
        if self.deadline.is_some_and(|deadline| deadline <= now) {
            self.uploads.retain(|_, upload| upload.expires > now);
            self.deadline = self.uploads.values().map(|upload| upload.expires).min();
        }
    }
}

/// Rates at which users put key events into the conversations of this worker.
#[derive(Debug, Default)]
pub(crate) struct KeyEventQuotas(Map<UserId, Quota>);

#[derive(Debug, Default)]
struct Quota {
    events: TokenBucket,
    kib: TokenBucket,
}

impl KeyEventQuotas {
    /// Takes `events` key events and `bytes` bytes from the quota of `user`, who may overdraw it once.
    ///
    /// Fails with `rate_limited` if the quota is used up.
    pub(crate) fn take(
        &mut self,
        user: &UserId,
        events: u32,
        bytes: usize,
        now: Monotonic,
    ) -> Result<(), Refusal> {
        if self.0.len() >= KEY_EVENT_QUOTAS_MAX {
            self.0.retain(|_, quota| !quota.events.is_full(EVENTS, now) || !quota.kib.is_full(KIB, now));
            // The next search has to be far away, even if all these users are active.
            if self.0.len() > KEY_EVENT_QUOTAS_MAX / 2 {
                self.0.clear();
            }
        }
        let quota = self.0.entry(user.clone()).or_default();
        let wait = quota.events.retry_after_ms(EVENTS, now).max(quota.kib.retry_after_ms(KIB, now));
        if wait > 0 {
            return Err(Refusal::after(ErrorCode::RateLimited, wait));
        }
        quota.events.overdraw(events, EVENTS, now);
        quota.kib.overdraw(u32::try_from(bytes.div_ceil(1_024)).unwrap_or(u32::MAX), KIB, now);
        Ok(())
    }
}

//! A webhook in the row of its group. Layout: name, admin, added-at, hash 32.

use bytes::BufMut;
use iris_types::HookName;
use iris_types::hook::{Hook, HookHash};

use crate::codec::{Malformed, Reader, put_date, put_name};

/// A webhook, as its group stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredHook {
    pub hook: Hook,
    pub hash: HookHash,
}

impl StoredHook {
    pub(crate) fn put(&self, into: &mut Vec<u8>) {
        put_name(into, self.hook.name.as_bytes());
        put_name(into, self.hook.added_by.as_bytes());
        put_date(into, self.hook.added_at);
        into.put_slice(&self.hash.0);
    }

    /// Reads webhooks up to the end of `field`, which has at least one.
    pub(crate) fn read_all(mut field: Reader) -> Result<Vec<Self>, Malformed> {
        let mut hooks = Vec::new();
        while hooks.is_empty() || !field.is_empty() {
            let length = field.u8()?;
            let name = HookName::from_bytes(&field.bytes(length.into())?).map_err(|_| field.malformed())?;
            let hook = Hook::new(name, field.user()?, field.date()?);
            hooks.push(Self { hook, hash: HookHash(field.array()?) });
        }
        Ok(hooks)
    }
}

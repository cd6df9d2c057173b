//! The requests ChangeHook and ListHooks, and their answer.

use iris_types::hook::{ChangeHook, Hook, HookHash, HookRefusal};
use iris_types::{ConversationId, ErrorCode, HookName};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, Reader, message_id, put_list, put_name, put_u64};

/// Size of the smallest item of a Hooks frame.
const HOOK_BYTES_MIN: usize = 12; // layout

/// Fields of a ListHooks frame. Answered with Hooks.
///
/// ```text
/// 0   4  request
/// 4   16 group
/// 20     tagged fields
/// ```
pub(crate) struct ListHooks(pub(crate) ConversationId);

impl Payload for ListHooks {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.0.0);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        Ok(Ok(Self(reader.conversation()?)))
    }
}

/// Fields of a ChangeHook frame. Answered with Hooks.
///
/// ```text
/// 0     4  request
/// 4     16 id: a UUID version 7
/// 20    16 group
/// 36    1  length of the webhook's name, n
/// 37    n  name
/// 37+n  1  1 adds the webhook, 0 removes it
/// 38+n  32 only to add it: SHA-256 of the secret
///          tagged fields
/// ```
impl Payload for ChangeHook {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.id.to_bytes());
        out.extend_from_slice(&self.group.0);
        put_name(out, self.name.as_bytes());
        out.push(u8::from(self.hash.is_some()));
        if let Some(HookHash(hash)) = &self.hash {
            out.extend_from_slice(hash);
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let id = reader.array()?;
        let group = reader.conversation()?;
        let name = HookName::from_bytes(reader.name()?).map_err(|_| ErrorCode::InvalidGroup);
        let hash = if reader.flag()? { Some(HookHash(reader.array()?)) } else { None };
        Ok(message_id(id).and_then(|id| Ok(Self { id, group, name: name?, hash })))
    }
}

/// Fields of a Hooks frame. The reason of a later version is read as [`HookRefusal::Off`].
///
/// ```text
/// 0  4  request
/// 4  1  reason for a refusal, 0 if there is none
/// 5  2  number of webhooks; 0 in a refusal
/// 7     each: length of its name (1), name, length of the admin's name (1), admin, added at (8)
///       tagged fields
/// ```
impl Payload for Result<Vec<Hook>, HookRefusal> {
    fn put(&self, out: &mut Vec<u8>) {
        let (reason, hooks) = match self {
            Ok(hooks) => (0, &hooks[..]),
            Err(refusal) => (*refusal as u8, &[][..]),
        };
        out.push(reason);
        put_list(out, hooks, |out, hook| {
            put_name(out, hook.name.as_bytes());
            put_name(out, hook.added_by.as_bytes());
            put_u64(out, hook.added_at.0);
        });
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let reason = reader.u8()?;
        let hooks = reader.list(HOOK_BYTES_MIN, |reader| {
            let name = HookName::from_bytes(reader.name()?).map_err(|_| DecodeError::Value)?;
            Ok(Hook::new(name, reader.user()?, reader.timestamp()?))
        })?;
        Ok(Ok(match reason {
            0 => Ok(hooks),
            reason => Err(HookRefusal::from_number(reason).unwrap_or(HookRefusal::Off)),
        }))
    }
}

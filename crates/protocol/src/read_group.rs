//! The request ReadGroup, and its answer Group: title, description, policy and size of a group.

use iris_types::{ConversationId, GroupDescription, GroupSummary, Policy, Role};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, Reader, put_long, put_name, put_u32, put_u64};

/// Fields of a ReadGroup frame.
///
/// ```text
/// 0   4  request
/// 4   16 group
/// 20     tagged fields
/// ```
impl Payload for ConversationId {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.0);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        reader.conversation().map(Ok)
    }
}

/// Fields of a Group frame, the answer to ReadGroup. Only members and invited users of the group get it.
///
/// ```text
/// 0      4  request
/// 4      16 group
/// 20     1  length of the title, t
/// 21     t  title
/// 21+t   2  length of the description, d
/// 23+t   d  description
/// 23+t+d 1  policy, as bits; 128: the group is open
/// 24+t+d 8  creation, Unix milliseconds
/// 32+t+d 4  members
/// 36+t+d 4  invited
/// 40+t+d 1  role of who asks: 1 member, 2 admin, 3 owner, 0 invited
/// 41+t+d 8  seq of the last message
///           tagged fields
/// ```
impl Payload for GroupSummary {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.group.0);
        put_name(out, self.title.as_bytes());
        put_long(out, self.description.as_bytes());
        out.push(self.policy.to_byte());
        put_u64(out, self.created_at.0);
        put_u32(out, self.members);
        put_u32(out, self.invited);
        put_role(out, self.role);
        put_u64(out, self.last_seq.0);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        Ok(Ok(Self {
            group: reader.conversation()?,
            title: reader.title()?,
            description: GroupDescription::from_bytes(reader.long()?).map_err(|_| DecodeError::Value)?,
            policy: Policy::from_byte(reader.u8()?),
            created_at: reader.timestamp()?,
            members: reader.u32()?,
            invited: reader.u32()?,
            role: read_role(reader)?,
            last_seq: reader.seq()?,
        }))
    }
}

/// Reads the role of a user in a group. Returns `None` for a user who is invited and has not joined.
pub(crate) fn read_role(reader: &mut Reader<'_>) -> Result<Option<Role>, DecodeError> {
    match reader.u8()? {
        0 => Ok(None),
        number => Role::from_number(number).map(Some).ok_or(DecodeError::Value),
    }
}

pub(crate) fn put_role(out: &mut Vec<u8>, role: Option<Role>) {
    out.push(role.map_or(0, Role::number));
}

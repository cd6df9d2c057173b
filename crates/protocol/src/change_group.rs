//! The request ChangeGroup: a member changes a group. Answered with Sent, or with Done if the group is already as
//! requested.

use iris_types::{ChangeGroup, ErrorCode, GroupChange, GroupDescription, GroupTitle, Policy, Role, Seq};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, Reader, message_id, put_long, put_name, put_u64, user};

/// Fields of a ChangeGroup frame.
///
/// ```text
/// 0   4  request
/// 4   16 id: a UUID version 7
/// 20  16 group
/// 36  1  change: 1 invite, 2 add, 3 remove, 4 accept, 5 leave, 6 rename, 7 describe, 8 role, 9 policy,
///        10 open, 11 close, 12 share the history, 13 join, 14 let in, 15 open after
/// 37     invite, add, remove: length of the name (1), user
///        accept, leave, 10 to 13: nothing
///        rename: length of the title (1), title
///        describe: length of the description (2), description
///        role: 1 member, 2 admin, 3 owner (1), length of the name (1), user
///        policy: bits (1)
///        let in: seq of the request to join (8), length of the name (1), user
///        open after: number of the last key event (8)
///        tagged fields
/// ```
impl Payload for ChangeGroup {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.id.to_bytes());
        out.extend_from_slice(&self.group.0);
        put_change(out, &self.change);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (id, group) = (reader.array()?, reader.conversation()?);
        let Some(change) = RawChange::read(reader)? else {
            // This version does not know the change, and so does not know where its fields end.
            reader.take_rest();
            return Ok(Err(ErrorCode::BadFrame));
        };
        Ok(message_id(id).and_then(|id| Ok(Self { id, group, change: change.check()? })))
    }
}

/// The change in a ChangeGroup frame, parsed but not yet validated: user names, texts, roles and policies are raw
/// bytes.
enum RawChange<'a> {
    User(fn(iris_types::UserId) -> GroupChange, &'a [u8]),
    Plain(GroupChange),
    Title(&'a [u8]),
    Description(&'a [u8]),
    Role(u8, &'a [u8]),
    Policy(u8),
    LetIn(Seq, &'a [u8]),
}

impl<'a> RawChange<'a> {
    /// Reads a change of a group. Returns `None` if this version does not know its kind.
    fn read(reader: &mut Reader<'a>) -> Result<Option<Self>, DecodeError> {
        Ok(Some(match reader.u8()? {
            1 => Self::User(GroupChange::Invite, reader.name()?),
            2 => Self::User(GroupChange::Add, reader.name()?),
            3 => Self::User(GroupChange::Remove, reader.name()?),
            4 => Self::Plain(GroupChange::Accept),
            5 => Self::Plain(GroupChange::Leave),
            6 => Self::Title(reader.name()?),
            7 => Self::Description(reader.long()?),
            8 => Self::Role(reader.u8()?, reader.name()?),
            9 => Self::Policy(reader.u8()?),
            10 => Self::Plain(GroupChange::SetOpen(true)),
            11 => Self::Plain(GroupChange::SetOpen(false)),
            12 => Self::Plain(GroupChange::ShareHistory),
            13 => Self::Plain(GroupChange::Join),
            14 => Self::LetIn(reader.seq()?, reader.name()?),
            15 => Self::Plain(GroupChange::OpenAfter(reader.key_event()?)),
            _ => return Ok(None),
        }))
    }

    fn check(self) -> Result<GroupChange, ErrorCode> {
        Ok(match self {
            Self::User(change, name) => change(user(name)?),
            Self::Plain(change) => change,
            Self::LetIn(asked, name) => GroupChange::LetIn { user: user(name)?, asked },
            Self::Title(bytes) => {
                GroupChange::Rename(GroupTitle::from_bytes(bytes).map_err(|_| ErrorCode::InvalidGroup)?)
            }
            Self::Description(bytes) => GroupChange::Describe(
                GroupDescription::from_bytes(bytes).map_err(|_| ErrorCode::InvalidGroup)?,
            ),
            Self::Role(number, name) => {
                GroupChange::SetRole(user(name)?, Role::from_number(number).ok_or(ErrorCode::BadFrame)?)
            }
            // A client sends back the bits that it does not know, and so that of an open group.
            Self::Policy(bits) => GroupChange::SetPolicy(Policy::from_known_bits(bits)),
        })
    }
}

fn put_change(out: &mut Vec<u8>, change: &GroupChange) {
    let mut put_user = |kind, user: &iris_types::UserId| {
        out.push(kind);
        put_name(out, user.as_bytes());
    };
    match change {
        GroupChange::Invite(user) => put_user(1, user),
        GroupChange::Add(user) => put_user(2, user),
        GroupChange::Remove(user) => put_user(3, user),
        GroupChange::Accept => out.push(4),
        GroupChange::Leave => out.push(5),
        GroupChange::Rename(title) => {
            out.push(6);
            put_name(out, title.as_bytes());
        }
        GroupChange::Describe(description) => {
            out.push(7);
            put_long(out, description.as_bytes());
        }
        GroupChange::SetRole(user, role) => {
            out.extend_from_slice(&[8, role.number()]);
            put_name(out, user.as_bytes());
        }
        GroupChange::SetPolicy(policy) => out.extend_from_slice(&[9, policy.bits()]),
        GroupChange::SetOpen(true) => out.push(10),
        GroupChange::SetOpen(false) => out.push(11),
        GroupChange::ShareHistory => out.push(12),
        GroupChange::Join => out.push(13),
        GroupChange::LetIn { user, asked } => {
            out.push(14);
            put_u64(out, asked.0);
            put_name(out, user.as_bytes());
        }
        GroupChange::OpenAfter(last) => {
            out.push(15);
            put_u64(out, last.0);
        }
    }
}

//! The pictures of users and groups. They are not encrypted, like names and titles, and the server never decodes them.
//!
//! A picture has two rows in the table UserKeys, which are written together: part 1 has the beginning of its SHA-256, and
//! part 2 its bytes. So a client that has the picture costs only a small read. Neither row is kept in memory.

use std::ops::Range;

use bytes::Bytes;
use iris_types::limits::PICTURE_BYTES_MAX;
use iris_types::{ConversationId, ErrorCode, UserId};
use sha2::{Digest as _, Sha256};

use crate::group::Membership;
use crate::group::describes;
use crate::{Conversation, Event, UserState, recipients};

const HASH: u8 = 1;
const BYTES: u8 = 2;
const HASH_BYTES: usize = 12;

/// A call about a picture. A read is answered with [`crate::account::AccountAnswer::Row`], which is empty if there is none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PictureCall {
    /// Reads the picture's hash, or with `is_whole` its bytes. A colleague may read that of an open group.
    Read { is_whole: bool, is_colleague: bool },
    /// Replaces the picture. No bytes remove it.
    Set { bytes: Bytes },
    /// An administrator's removal.
    Remove,
}

/// The work for a call that is permitted.
#[derive(Debug, PartialEq, Eq)]
pub enum PictureWork {
    /// Read the first row with one of these keys.
    Read(Range<Bytes>),
    Write(Vec<Event>),
}

impl PictureCall {
    #[must_use]
    pub const fn is_change(&self) -> bool {
        !matches!(self, Self::Read { .. })
    }

    /// Decides the call for the picture of `user`.
    ///
    /// # Errors
    /// The user does not exist or is suspended, or the picture is too large.
    pub fn of_user(self, user: &UserId, state: &UserState) -> Result<PictureWork, ErrorCode> {
        let is_suspended = state.account.as_ref().is_some_and(|account| account.is_suspended);
        if matches!(self, Self::Set { .. }) && (is_suspended || !recipients::exists(state)) {
            return Err(ErrorCode::UnknownUser);
        }
        // The rows move with the user's keys, and are erased with them.
        self.work(&[user.as_bytes(), &[0, 6]].concat())
    }

    /// Decides the call of `user` for the picture of a group. Readers and writers are those of its title.
    ///
    /// # Errors
    /// The user lacks the right, or the picture is too large.
    pub fn of_group(self, conversation: &Conversation, user: &UserId) -> Result<PictureWork, ErrorCode> {
        let group = conversation.group().ok_or(ErrorCode::NotMember)?;
        match (&self, group.membership(user)) {
            (Self::Remove, _) | (Self::Read { .. }, Membership::Joined(_) | Membership::Invited) => {}
            (Self::Read { is_colleague: true, .. }, _) if group.info.policy.is_open() => {}
            (Self::Set { .. }, Membership::Joined(role)) if describes(role, group.info.policy) => {}
            (Self::Set { .. }, Membership::Joined(_)) => return Err(ErrorCode::NotAllowed),
            _ => return Err(ErrorCode::NotMember),
        }
        let ConversationId(id) = conversation.id;
        self.work(&[b"&\x04", &id[..]].concat())
    }

    fn work(self, owner: &[u8]) -> Result<PictureWork, ErrorCode> {
        let key = |part: u8| Bytes::from([owner, &[part]].concat());
        let bytes = match self {
            Self::Read { is_whole, .. } => {
                let part = if is_whole { BYTES } else { HASH };
                return Ok(PictureWork::Read(key(part)..key(part + 1)));
            }
            Self::Set { bytes } if bytes.len() > PICTURE_BYTES_MAX => return Err(ErrorCode::InvalidBody),
            Self::Set { bytes } => bytes,
            Self::Remove => Bytes::new(),
        };
        // An empty value removes a row.
        let hash = if bytes.is_empty() { Bytes::new() } else { hash(&bytes) };
        Ok(PictureWork::Write(vec![
            Event::KeyRow { key: key(HASH), value: hash },
            Event::KeyRow { key: key(BYTES), value: bytes },
        ]))
    }
}

/// Returns the hash by which clients know a picture.
#[must_use]
pub fn hash(picture: &[u8]) -> Bytes {
    Bytes::from_iter(Sha256::digest(picture).into_iter().take(HASH_BYTES))
}

//! The requests Watch and ReadPresence, their answers, and the Presence frame that the server pushes. They tell whether
//! users are online, or when they were last seen.

use iris_types::limits::WATCHED_MAX;
use iris_types::{ConversationId, ErrorCode, Presence, PresenceState, PresenceTarget, Timestamp};

use crate::frame::{opcode, put_frame};
use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, Reader, put_name, put_u16, put_u64, user};

/// Fields of a Watch frame: the users whose presence this connection watches from now on. The list replaces any earlier
/// one. After the answer Done, the server pushes a Presence frame for each user, and another after each change.
///
/// ```text
/// 0  4  request
/// 4  2  number of items, at most 256
/// 6     the items: length of the name (1), user, a conversation with that user: 0 direct, 1 a group (1),
///       id of that group (16, only after a 1)
///       tagged fields
/// ```
impl Payload for Vec<PresenceTarget> {
    fn put(&self, out: &mut Vec<u8>) {
        put_u16(out, self.len() as u16);
        for one in self {
            put_name(out, one.user.as_bytes());
            out.push(u8::from(one.group.is_some()));
            if let Some(group) = one.group {
                out.extend_from_slice(&group.0);
            }
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let items = reader.list(WATCHED_BYTES_MIN, |reader| {
            let name = reader.name()?;
            let group = if reader.flag()? { Some(reader.conversation()?) } else { None };
            Ok((name, group))
        })?;
        if items.len() > WATCHED_MAX {
            return Ok(Err(ErrorCode::BadFrame));
        }
        let watched =
            |(name, group): (&[u8], Option<ConversationId>)| Ok(PresenceTarget { user: user(name)?, group });
        Ok(items.into_iter().map(watched).collect())
    }
}

/// Fields of a ReadPresence frame: the users whose presence is read once. The layout is that of Watch. At least one
/// user is required.
pub(crate) struct ReadPresence(pub(crate) Vec<PresenceTarget>);

impl Payload for ReadPresence {
    fn put(&self, out: &mut Vec<u8>) {
        self.0.put(out);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let users: Result<Vec<PresenceTarget>, _> = Payload::read(reader)?;
        Ok(users.and_then(|users| if users.is_empty() { Err(ErrorCode::BadFrame) } else { Ok(Self(users)) }))
    }
}

/// Fields of a Presences frame, the answer to ReadPresence, with the users in the requested order. There are at most
/// 256 items of at most 74 bytes each, so they always fit one frame.
///
/// ```text
/// 0  4  request
/// 4  2  number of items
/// 6     the items, each as in Presence
///       tagged fields
/// ```
impl Payload for Vec<Presence> {
    fn put(&self, out: &mut Vec<u8>) {
        put_u16(out, self.len() as u16);
        self.iter().for_each(|item| put_presence(out, item));
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        reader.list(ITEM_BYTES_MIN, read_presence).map(Ok)
    }
}

const WATCHED_BYTES_MIN: usize = 2;
const ITEM_BYTES_MIN: usize = 11;

/// Appends a Presence frame, with which the server pushes the presence of a watched user. It is not an inbox entry, so
/// it has no offset and is not acknowledged.
///
/// ```text
/// 0    1  length of the name, n
/// 1    n  user
/// 1+n  1  0 hidden, 1 online, 2 last seen
/// 2+n  8  when last seen, Unix milliseconds; 0 unless the state is 2
///         tagged fields
/// ```
pub(crate) fn encode_push(presence: &Presence, out: &mut Vec<u8>) {
    put_frame(out, opcode::PRESENCE, |out| put_presence(out, presence));
}

pub(crate) fn decode_push(payload: &[u8]) -> Result<Presence, DecodeError> {
    let mut reader = Reader::new(payload);
    let presence = read_presence(&mut reader)?;
    reader.finish()?;
    Ok(presence)
}

fn put_presence(out: &mut Vec<u8>, presence: &Presence) {
    let (state, at) = match presence.state {
        PresenceState::Hidden => (0, Timestamp(0)),
        PresenceState::Online => (1, Timestamp(0)),
        PresenceState::LastSeen(at) => (2, at),
    };
    put_name(out, presence.user.as_bytes());
    out.push(state);
    put_u64(out, at.0);
}

fn read_presence(reader: &mut Reader<'_>) -> Result<Presence, DecodeError> {
    let user = reader.user()?;
    let state = match (reader.u8()?, reader.timestamp()?) {
        (0, Timestamp(0)) => PresenceState::Hidden,
        (1, Timestamp(0)) => PresenceState::Online,
        (2, at) => PresenceState::LastSeen(at),
        _ => return Err(DecodeError::Value),
    };
    Ok(Presence { user, state })
}

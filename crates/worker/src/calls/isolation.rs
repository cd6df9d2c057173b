//! The register `isolated`: users, conversations and requests that have caused defects in a worker. All workers refuse
//! them until an operator lifts the isolation. Otherwise they would stop each new owner of their vnode, too.
//!
//! Layout: number of isolations, oldest first, then tagged fields. Each isolation is a kind (1 byte) and its fields:
//!
//! 1. user
//! 2. conversation 16
//! 3. request: user, name of the request, then conversation and message id, each 0, or 1 and 16 bytes

use std::borrow::Cow;
use std::fmt;

use bytes::{BufMut, Bytes};
use iris_server_limits::ISOLATIONS_MAX;
use iris_store::{Change, Compared, Engine, StoreError};
use iris_types::{ConversationId, MessageId, UserId};
use iris_vnode::codec::{Malformed, Reader, put_name, put_sized, put_varint};

const KEY: &str = "isolated";
/// The [`RequestIdentity::name`] of all commands of operators.
pub(crate) const ADMIN: &str = "admin";

/// A set of requests that all workers refuse with `data_corrupt`, because such requests have caused defects.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Isolation {
    /// All requests of a user. An operator can still revoke the user's tokens and devices.
    User(UserId),
    /// All requests that are decided in this conversation, such as sends and changes of a group.
    Conversation(ConversationId),
    /// One request and its repetitions.
    Request(RequestIdentity),
}

/// Fields by which an isolation recognises a request. A retry of the request has the same identity.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestIdentity {
    pub user: UserId,
    /// Conversation that the request changes or reads. `None` for a request that the user's own vnode decides.
    pub conversation: Option<ConversationId>,
    /// Name of the kind of request, for example `send_message`. It is stored, so it never changes.
    pub name: Cow<'static, str>,
    /// Message id that the request carries: that of a new message, or of a creation or change of a group. `None` for
    /// other requests.
    pub id: Option<MessageId>,
}

/// Selection of the isolations that an operator wants to lift.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lift {
    All,
    /// The isolation of a user, and those of the user's requests.
    User(UserId),
    /// The isolation of a conversation, and those of single requests in that conversation.
    Conversation(ConversationId),
}

impl Isolation {
    /// Returns `true` if the request is refused because of this isolation.
    pub(crate) fn covers(&self, request: &RequestIdentity) -> bool {
        match self {
            Self::User(user) => request.user == *user && request.name != ADMIN,
            Self::Conversation(conversation) => request.conversation == Some(*conversation),
            Self::Request(isolated) => request == isolated,
        }
    }

    /// Reads all isolations from the store, oldest first.
    ///
    /// # Errors
    /// Any [`StoreError`], here and in the functions below.
    pub fn read_all(engine: &Engine) -> Result<Vec<Self>, StoreError> {
        change(engine, |_| {})
    }

    /// Adds `new` to the stored isolations, and returns the resulting list. If it would have more than
    /// [`ISOLATIONS_MAX`] isolations, the oldest ones are removed.
    pub fn add(engine: &Engine, new: &[Self]) -> Result<Vec<Self>, StoreError> {
        change(engine, |all| {
            for isolation in new {
                if !all.contains(isolation) {
                    all.push(isolation.clone());
                }
            }
            all.drain(..all.len().saturating_sub(ISOLATIONS_MAX));
        })
    }

    /// Removes the isolations that `lift` names from the store, and returns the removed ones.
    pub fn lift(engine: &Engine, lift: &Lift) -> Result<Vec<Self>, StoreError> {
        let mut lifted = Vec::new();
        change(engine, |all| lifted = all.extract_if(.., |isolation| lift.ends(isolation)).collect())?;
        Ok(lifted)
    }

    fn put(&self, bytes: &mut Vec<u8>) {
        match self {
            Self::User(user) => {
                bytes.put_u8(1);
                put_name(bytes, user.as_bytes());
            }
            Self::Conversation(conversation) => {
                bytes.put_u8(2);
                bytes.put_slice(&conversation.0);
            }
            Self::Request(RequestIdentity { user, conversation, name, id }) => {
                bytes.put_u8(3);
                put_name(bytes, user.as_bytes());
                put_sized(bytes, name.as_bytes());
                for field in [conversation.map(|conversation| conversation.0), id.map(MessageId::to_bytes)] {
                    bytes.put_u8(u8::from(field.is_some()));
                    bytes.extend(field.iter().flatten());
                }
            }
        }
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        match reader.u8()? {
            1 => reader.user().map(Self::User),
            2 => reader.conversation().map(Self::Conversation),
            3 => {
                let user = reader.user()?;
                let name = String::from_utf8(reader.sized()?.into()).map_err(|_| reader.malformed())?.into();
                let conversation = reader.flag()?.then(|| reader.conversation()).transpose()?;
                let id = reader.flag()?.then(|| reader.message()).transpose()?;
                Ok(Self::Request(RequestIdentity { user, conversation, name, id }))
            }
            _ => Err(reader.malformed()),
        }
    }
}

impl Lift {
    fn ends(&self, isolation: &Isolation) -> bool {
        match (self, isolation) {
            (Self::All, _) => true,
            (
                Self::User(lifted),
                Isolation::User(user) | Isolation::Request(RequestIdentity { user, .. }),
            ) => lifted == user,
            (Self::Conversation(lifted), Isolation::Conversation(conversation)) => lifted == conversation,
            (Self::Conversation(lifted), Isolation::Request(request)) => {
                request.conversation == Some(*lifted)
            }
            (Self::User(_), Isolation::Conversation(_)) | (Self::Conversation(_), Isolation::User(_)) => {
                false
            }
        }
    }
}

/// Applies `edit` to the stored isolations, and returns the result. If another process changes the register meanwhile,
/// `edit` is applied again to its value.
fn change(engine: &Engine, mut edit: impl FnMut(&mut Vec<Isolation>)) -> Result<Vec<Isolation>, StoreError> {
    loop {
        let stored = engine.registers.read(KEY)?;
        let expected = stored.as_ref().map(|value| value.version);
        let before = stored.map(|value| decode(value.bytes)).transpose();
        let before =
            before.map_err(|error| StoreError::Corrupt { what: error.to_string() })?.unwrap_or_default();
        let mut after = before.clone();
        edit(&mut after);
        if after == before {
            return Ok(after);
        }
        let change = Change { key: KEY.to_owned(), expected, bytes: encode(&after) };
        if engine.registers.compare_and_set(&[change])? == Compared::Set {
            return Ok(after);
        }
    }
}

fn encode(all: &[Isolation]) -> Bytes {
    let mut bytes = Vec::new();
    put_varint(&mut bytes, all.len() as u64);
    all.iter().for_each(|isolation| isolation.put(&mut bytes));
    bytes.into()
}

fn decode(bytes: Bytes) -> Result<Vec<Isolation>, Malformed> {
    let mut reader = Reader::new(bytes, "register isolated");
    let all = (0..reader.count()?).map(|_| Isolation::read(&mut reader)).collect::<Result<_, _>>()?;
    reader.tagged().end()?;
    Ok(all)
}

impl fmt::Display for Isolation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::User(user) => write!(f, "user {user}"),
            Self::Conversation(conversation) => write!(f, "conversation {conversation}"),
            Self::Request(RequestIdentity { user, conversation, name, id }) => {
                write!(f, "request {name}")?;
                id.iter().try_for_each(|id| write!(f, " {id}"))?;
                write!(f, " of user {user}")?;
                conversation.iter().try_for_each(|conversation| write!(f, " in conversation {conversation}"))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::memory::MemoryEngine;
    use iris_types::Timestamp;

    use super::*;

    fn user(name: &str) -> UserId {
        UserId::new(name).unwrap()
    }

    fn samples() -> Vec<Isolation> {
        let id = Some(MessageId::from_parts(Timestamp(1), [2; 10]));
        let conversation = Some(ConversationId([1; 16]));
        let send = RequestIdentity { user: user("bob"), conversation, name: "send_message".into(), id };
        let login =
            RequestIdentity { user: user("alice"), conversation: None, name: "login".into(), id: None };
        vec![
            Isolation::User(user("alice")),
            Isolation::Request(login),
            Isolation::Conversation(ConversationId([1; 16])),
            Isolation::Request(send),
        ]
    }

    #[test]
    fn lift_ends_the_isolations_of_its_user_or_conversation_and_no_others() {
        let all = samples();
        let cases = [
            (Lift::User(user("alice")), 0..2),
            (Lift::User(user("carol")), 0..0),
            (Lift::Conversation(ConversationId([1; 16])), 2..4),
            (Lift::All, 0..4),
        ];
        for (lift, range) in cases {
            let engine = MemoryEngine::new().engine();
            Isolation::add(&engine, &all[..3]).unwrap();
            assert_eq!(Isolation::add(&engine, &all).unwrap(), all);
            let mut left = all.clone();
            assert_eq!(Isolation::lift(&engine, &lift).unwrap(), left.drain(range).collect::<Vec<_>>());
            assert_eq!(Isolation::read_all(&engine).unwrap(), left);
        }
    }

    #[test]
    fn isolation_that_another_process_adds_at_the_same_time_is_kept() {
        let (engine, all) = (MemoryEngine::new().engine(), samples());
        let stored = change(&engine, |found| {
            Isolation::add(&engine, &all[..1]).unwrap();
            found.push(all[1].clone());
        });
        assert_eq!(stored.unwrap(), all[..2]);
    }

    #[test]
    fn oldest_isolation_ends_when_there_are_too_many() {
        let all: Vec<_> = (0..=ISOLATIONS_MAX).map(|one| Isolation::User(user(&format!("u{one}")))).collect();
        assert_eq!(Isolation::add(&MemoryEngine::new().engine(), &all).unwrap(), all[1..]);
    }
}

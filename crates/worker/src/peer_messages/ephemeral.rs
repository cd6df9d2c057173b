//! Encoding of ephemeral messages. Fields are written in the order in which [`Ephemeral`] declares them. A name follows
//! its length (1 byte), an optional value follows a flag (1 byte), and a list follows its count. Most numbers are
//! varints.

use std::sync::Arc;

use bytes::BufMut;
use iris_protocol::{relay, wire};
use iris_types::files::StoredFile;
use iris_types::hook::HookHash;
use iris_types::request::{Answer, ReadReceipts, Request, SendMessage};
use iris_types::{
    CellId, ConversationId, DeviceSummary, Durability, ErrorCode, PresenceState, ReceiptMarkers, ReceiptPage,
    Refusal, Target, Timestamp, Typing, UserId,
};
use iris_vnode::account::{AccountAnswer, AccountCall, FileCall, FileCursor, GroupCursor};
use iris_vnode::codec::{Malformed, Reader, put_body, put_name, put_sized, put_varint};
use iris_vnode::home::{Home, read_cell};
use iris_vnode::hooks::Post;
use iris_vnode::revocation::Revocation;

use crate::admin::{AdminAnswer, AdminCommand, GroupCommand, HomeStatus, MoveOrder};
use crate::config::WorkerIndex;
use crate::ephemeral::{Ephemeral, PresenceQueryItem, RemoteCaller, ReplyTo, WatchPresence};

const RECEIPTS: u8 = 16;
const RECEIPTS_ANSWER: u8 = 17;
const ADMIN: u8 = 18;
const ADMIN_ANSWER: u8 = 19;
const WATCH: u8 = 20;
const PRESENCE: u8 = 21;
const TYPING: u8 = 22;
const SHOW_TYPING: u8 = 23;
const ASK_PERMITS: u8 = 24;
const PERMITS: u8 = 25;
const CHECK_RECIPIENT: u8 = 28;
const SPREAD_TYPING: u8 = 29;
const REQUEST: u8 = 30;
const ANSWER: u8 = 31;
const FOR_USER: u8 = 33;
const LOCATE_USER: u8 = 34;
const LOCATE_GROUP: u8 = 35;
const LOCATED: u8 = 36;
const MEMBER_LEFT: u8 = 37;
const MEMBER_FOUND: u8 = 38;
const CHOSEN: u8 = 39;
const CHECK_NEW_MEMBER: u8 = 40;
const CHECK_COLLEAGUE: u8 = 41;

/// A value that can be encoded and decoded as a field of an ephemeral message.
trait Field: Sized {
    fn put(&self, into: &mut Vec<u8>);
    fn read(reader: &mut Reader) -> Result<Self, Malformed>;
}

/// Appends the encodings of the given `Field` values to a buffer, in order.
macro_rules! put {
    ($into:expr, $($field:expr),+) => {{ $(Field::put($field, $into);)+ }};
}

/// Implements [`Field`] for a struct, with its fields in the given order.
macro_rules! record {
    ($name:ident: $($field:ident),+) => {
        impl Field for $name {
            fn put(&self, into: &mut Vec<u8>) {
                put!(into, $(&self.$field),+);
            }

            fn read(reader: &mut Reader) -> Result<Self, Malformed> {
                Ok(Self { $($field: get(reader)?),+ })
            }
        }
    };
}

/// Implements [`Field`] for a simple value, with one expression that writes it and one that reads it.
macro_rules! value {
    ($name:ty, |$value:ident, $into:ident| $put:expr, |$reader:ident| $read:expr) => {
        impl Field for $name {
            fn put(&self, $into: &mut Vec<u8>) {
                let $value = self;
                $put
            }

            fn read($reader: &mut Reader) -> Result<Self, Malformed> {
                $read
            }
        }
    };
}

/// Appends the fields of `message` to `into`, and returns the byte that identifies its kind in a packet.
pub(super) fn put(into: &mut Vec<u8>, message: &Ephemeral) -> u8 {
    let (kind, ()) = match message {
        Ephemeral::Receipts { asker, read, shows_reads } => (RECEIPTS, put!(into, asker, read, shows_reads)),
        Ephemeral::ReceiptsAnswer { number, answer } => (RECEIPTS_ANSWER, put!(into, number, answer)),
        Ephemeral::Admin { reply_to, command } => (ADMIN, put!(into, reply_to, command)),
        Ephemeral::AdminAnswer { number, answer } => (ADMIN_ANSWER, put!(into, number, answer)),
        Ephemeral::Watch(watch) => (WATCH, put!(into, watch)),
        Ephemeral::Presence { to, of, group, state, lookup } => {
            (PRESENCE, put!(into, to, of, group, state, lookup))
        }
        Ephemeral::Typing { user, target, on } => (TYPING, put!(into, user, target, on)),
        Ephemeral::ShowTyping { to, typing } => (SHOW_TYPING, put!(into, to, &**typing)),
        Ephemeral::SpreadTyping { to, typing } => (SPREAD_TYPING, put!(into, to, &**typing)),
        Ephemeral::Request { asker, request } => (REQUEST, put!(into, asker, request)),
        Ephemeral::Answer { number, answer } => (ANSWER, put!(into, number, answer)),
        Ephemeral::CheckRecipient { reply_to, user } => (CHECK_RECIPIENT, put!(into, reply_to, user)),
        Ephemeral::CheckColleague { reply_to, user, is_own_request } => {
            (CHECK_COLLEAGUE, put!(into, reply_to, user, is_own_request))
        }
        Ephemeral::CheckNewMember { reply_to, user, by } => {
            (CHECK_NEW_MEMBER, put!(into, reply_to, user, by))
        }
        Ephemeral::ForUser { user, hops, message } => (FOR_USER, put!(into, user, hops, message)),
        Ephemeral::LocateUser { reply_to, user } => (LOCATE_USER, put!(into, reply_to, user)),
        Ephemeral::LocateGroup { reply_to, group } => (LOCATE_GROUP, put!(into, reply_to, group)),
        Ephemeral::Located { number, home } => (LOCATED, put!(into, number, home)),
        Ephemeral::MemberLeft { user, target, version } => (MEMBER_LEFT, put!(into, user, target, version)),
        Ephemeral::Chosen { user, target } => (CHOSEN, put!(into, user, target)),
        Ephemeral::MemberFound { user, target, number, home } => {
            (MEMBER_FOUND, put!(into, user, target, number, home))
        }
        Ephemeral::AskPermits { user, reply_to } => (ASK_PERMITS, put!(into, user, reply_to)),
        Ephemeral::Permits { user, granted, retry_after_ms } => {
            (PERMITS, put!(into, user, granted, retry_after_ms))
        }
    };
    kind
}

/// Reads the fields of a message of this `kind`. Returns `None` if the kind is unknown, because a later version has
/// added it.
pub(super) fn read(kind: u8, from: &mut Reader) -> Result<Option<Ephemeral>, Malformed> {
    Ok(Some(match kind {
        RECEIPTS => Ephemeral::Receipts { asker: get(from)?, read: get(from)?, shows_reads: get(from)? },
        RECEIPTS_ANSWER => Ephemeral::ReceiptsAnswer { number: get(from)?, answer: get(from)? },
        ADMIN => Ephemeral::Admin { reply_to: get(from)?, command: get(from)? },
        ADMIN_ANSWER => Ephemeral::AdminAnswer { number: get(from)?, answer: get(from)? },
        WATCH => Ephemeral::Watch(get(from)?),
        PRESENCE => Ephemeral::Presence {
            to: get(from)?,
            of: get(from)?,
            group: get(from)?,
            state: get(from)?,
            lookup: get(from)?,
        },
        TYPING => Ephemeral::Typing { user: get(from)?, target: get(from)?, on: get(from)? },
        SHOW_TYPING => Ephemeral::ShowTyping { to: get(from)?, typing: Arc::new(get(from)?) },
        SPREAD_TYPING => Ephemeral::SpreadTyping { to: get(from)?, typing: Arc::new(get(from)?) },
        REQUEST => Ephemeral::Request { asker: get(from)?, request: get(from)? },
        ANSWER => Ephemeral::Answer { number: get(from)?, answer: get(from)? },
        CHECK_COLLEAGUE => {
            Ephemeral::CheckColleague { reply_to: get(from)?, user: get(from)?, is_own_request: get(from)? }
        }
        CHECK_RECIPIENT => Ephemeral::CheckRecipient { reply_to: get(from)?, user: get(from)? },
        CHECK_NEW_MEMBER => {
            Ephemeral::CheckNewMember { reply_to: get(from)?, user: get(from)?, by: get(from)? }
        }
        FOR_USER => Ephemeral::ForUser { user: get(from)?, hops: get(from)?, message: get(from)? },
        LOCATE_USER => Ephemeral::LocateUser { reply_to: get(from)?, user: get(from)? },
        LOCATE_GROUP => Ephemeral::LocateGroup { reply_to: get(from)?, group: get(from)? },
        LOCATED => Ephemeral::Located { number: get(from)?, home: get(from)? },
        MEMBER_LEFT => Ephemeral::MemberLeft { user: get(from)?, target: get(from)?, version: get(from)? },
        CHOSEN => Ephemeral::Chosen { user: get(from)?, target: get(from)? },
        MEMBER_FOUND => Ephemeral::MemberFound {
            user: get(from)?,
            target: get(from)?,
            number: get(from)?,
            home: get(from)?,
        },
        ASK_PERMITS => Ephemeral::AskPermits { user: get(from)?, reply_to: get(from)? },
        PERMITS => Ephemeral::Permits { user: get(from)?, granted: get(from)?, retry_after_ms: get(from)? },
        _ => return Ok(None),
    }))
}

/// Reads a list: a count, and then that many items with `read`. Nothing is allocated in advance, so a wrong count
/// cannot exhaust memory.
pub(super) fn read_list<T>(
    reader: &mut Reader,
    mut read: impl FnMut(&mut Reader) -> Result<T, Malformed>,
) -> Result<Vec<T>, Malformed> {
    (0..reader.count()?).map(|_| read(reader)).collect()
}

fn encoded(write: impl FnOnce(&mut Vec<u8>)) -> Vec<u8> {
    let mut bytes = Vec::new();
    write(&mut bytes);
    bytes
}

fn get<T: Field>(reader: &mut Reader) -> Result<T, Malformed> {
    T::read(reader)
}

value!(bool, |value, into| into.put_u8(u8::from(*value)), |reader| reader.flag());
value!(u8, |value, into| into.put_u8(*value), |reader| reader.u8());
value!(u16, |value, into| into.put_u16(*value), |reader| reader.u16());
value!(u32, |value, into| put_varint(into, u64::from(*value)), |reader| reader.count());
value!(u64, |value, into| put_varint(into, *value), |reader| reader.varint());
value!([u8; 16], |value, into| into.put_slice(value), |reader| reader.array());
value!(WorkerIndex, |value, into| into.put_u16(value.0), |reader| reader.u16().map(Self));
value!(Timestamp, |value, into| put_varint(into, value.0), |reader| reader.varint().map(Self));
value!(iris_types::Seq, |value, into| put_varint(into, value.0), |reader| reader.seq());
value!(ConversationId, |value, into| into.put_slice(&value.0), |reader| reader.conversation());
value!(HookHash, |value, into| into.put_slice(&value.0), |reader| reader.array().map(Self));
value!(iris_types::MessageId, |value, into| into.put_slice(&value.to_bytes()), |reader| reader.message());
value!(UserId, |value, into| put_name(into, value.as_bytes()), |reader| reader.user());
value!(iris_types::DeviceId, |value, into| put_name(into, value.as_bytes()), |reader| reader.device());
value!(iris_types::DeviceLabel, |value, into| put_name(into, value.as_bytes()), |reader| {
    reader.optional_label()?.ok_or(reader.malformed())
});
value!(Box<AccountCall>, |value, into| put_sized(into, &value.encode()), |reader| {
    AccountCall::decode(&reader.sized()?).map(Box::new)
});
value!(Box<AccountAnswer>, |value, into| put_sized(into, &value.encode()), |reader| {
    AccountAnswer::decode(&reader.sized()?).map(Box::new)
});
value!(iris_types::Body, |value, into| put_body(into, value), |reader| reader.body());
value!(CellId, |value, into| into.put_u16(value.0), |reader| read_cell(reader));
// Requests and answers have the layout that they have between edge and core.
value!(
    Box<Request>,
    |value, into| put_sized(into, &encoded(|bytes| relay::put_request(bytes, value))),
    |reader| {
        let request = relay::read_request(&mut wire::Reader::new(&reader.sized()?));
        request.ok().and_then(Result::ok).map(Box::new).ok_or(reader.malformed())
    }
);
value!(
    Box<Answer>,
    |value, into| put_sized(into, &encoded(|bytes| relay::put_answer(bytes, value))),
    |reader| {
        let answer = relay::read_answer(&mut wire::Reader::new(&reader.sized()?));
        answer.map(Box::new).map_err(|_| reader.malformed())
    }
);
// The code of a later version becomes one that makes the caller try again.
value!(ErrorCode, |value, into| into.put_u16(*value as u16), |reader| {
    Ok(Self::from_number(reader.u16()?).unwrap_or(Self::Unavailable))
});

record!(GroupCursor: vnode, from);
record!(FileCursor: vnode, after);
value!(FileCall, |value, into| put_sized(into, &value.encode()), |reader| Self::decode(&reader.sized()?));
value!(StoredFile, |value, into| into.put_slice(&iris_vnode::rows::file_key(*value)), |reader| {
    iris_vnode::rows::read_file_key(reader)
});
record!(Home: cell, version);
record!(MoveOrder: to, version);
record!(HomeStatus: home, moving_to, rows_copied);
record!(ReplyTo: cell, worker, number);
record!(RemoteCaller: reply_to, user, device);
record!(ReadReceipts: target, seq, after, limit);
record!(ReceiptPage: delivered, read, members, recipients, more);
record!(ReceiptMarkers: delivered, read);
record!(Refusal: code, retry_after_ms);
record!(DeviceSummary: device, label, registered_at, last_login, online);
record!(WatchPresence: watcher, user, group, lookup);
record!(PresenceQueryItem: number, place);
record!(Typing: conversation, user, on);

/// A message within another one: its kind 1, and its fields.
impl Field for Box<Ephemeral> {
    fn put(&self, into: &mut Vec<u8>) {
        let mut fields = Vec::new();
        into.put_u8(put(&mut fields, self));
        into.put_slice(&fields);
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        // One level is enough, and many would exhaust the stack.
        let kind = Some(reader.u8()?).filter(|kind| *kind != FOR_USER).ok_or(reader.malformed())?;
        read(kind, reader)?.map(Self::new).ok_or(reader.malformed())
    }
}

impl<T: Field> Field for Option<T> {
    fn put(&self, into: &mut Vec<u8>) {
        put!(into, &self.is_some());
        self.iter().for_each(|value| value.put(into));
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        reader.flag()?.then(|| get(reader)).transpose()
    }
}

impl<T: Field> Field for Result<T, Refusal> {
    fn put(&self, into: &mut Vec<u8>) {
        match self {
            Ok(value) => put!(into, &true, value),
            Err(refusal) => put!(into, &false, refusal),
        }
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        Ok(if reader.flag()? { Ok(get(reader)?) } else { Err(get(reader)?) })
    }
}

impl<T: Field> Field for Vec<T> {
    fn put(&self, into: &mut Vec<u8>) {
        put_varint(into, self.len() as u64);
        self.iter().for_each(|item| item.put(into));
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        read_list(reader, get)
    }
}

impl<A: Field, B: Field> Field for (A, B) {
    fn put(&self, into: &mut Vec<u8>) {
        put!(into, &self.0, &self.1);
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        Ok((get(reader)?, get(reader)?))
    }
}

impl Field for Target {
    fn put(&self, into: &mut Vec<u8>) {
        match self {
            Self::User(user) => put!(into, &false, user),
            Self::Group(group) => put!(into, &true, group),
        }
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        Ok(if reader.flag()? { Self::Group(get(reader)?) } else { Self::User(get(reader)?) })
    }
}

impl Field for PresenceState {
    fn put(&self, into: &mut Vec<u8>) {
        match self {
            Self::Hidden => put!(into, &0_u64),
            Self::Online => put!(into, &1_u64),
            Self::LastSeen(at) => put!(into, &2_u64, at),
        }
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        match reader.varint()? {
            0 => Ok(Self::Hidden),
            1 => Ok(Self::Online),
            2 => get(reader).map(Self::LastSeen),
            _ => Err(reader.malformed()),
        }
    }
}

impl Field for AdminCommand {
    fn put(&self, into: &mut Vec<u8>) {
        match self {
            Self::RevokeUser { user } => put!(into, &0_u64, user),
            Self::RevokeToken { user, token, expires_at } => put!(into, &1_u64, user, token, expires_at),
            Self::ListDevices { user } => put!(into, &2_u64, user),
            Self::RevokeDevice { user, device } => put!(into, &3_u64, user, device),
            Self::Repeat(revocation) => {
                put!(into, &4_u64, &revocation.user);
                revocation.put_without_user(into);
            }
            Self::Home { user, order } => put!(into, &12_u64, user, order),
            Self::Account { user, call } => put!(into, &5_u64, user, call),
            Self::Groups { user, command: GroupCommand::List { after } } => put!(into, &6_u64, user, after),
            Self::Groups { user, command: GroupCommand::Leave { group, id } } => {
                put!(into, &7_u64, user, group, id)
            }
            Self::Groups { user, command: GroupCommand::Scan { from } } => put!(into, &9_u64, user, from),
            Self::Groups { user, command: GroupCommand::ScanFiles { from } } => {
                put!(into, &20_u64, user, from)
            }
            Self::Groups { user, command: GroupCommand::CollectFile { stored, other } } => {
                put!(into, &21_u64, user, stored, other)
            }
            Self::Groups { user, command: GroupCommand::ScanFileRows { from } } => {
                put!(into, &30_u64, user, from)
            }
            Self::Groups { user, command: GroupCommand::File { stored, other, call } } => {
                put!(into, &31_u64, user, stored, other, call)
            }
            Self::Groups { user, command: GroupCommand::Read { group, after } } => {
                put!(into, &10_u64, user, group, after)
            }
            Self::Groups { user, command: GroupCommand::HandOver { group, id, successor } } => {
                put!(into, &11_u64, user, group, id, successor)
            }
            Self::Groups { user, command: GroupCommand::MarkSuspended { other } } => {
                put!(into, &8_u64, user, other)
            }
            Self::Groups { user, command: GroupCommand::Send(send) } => {
                put!(into, &13_u64, user, &send.to, &send.id, &send.previous, &send.body)
            }
            Self::Groups { user, command: GroupCommand::Post(post) } => {
                put!(into, &22_u64, user);
                put_sized(into, &post.encode());
            }
            Self::Groups { user, command: GroupCommand::RevokeHook { group, hash } } => {
                put!(into, &23_u64, user, group, hash)
            }
            Self::Groups { user, command: GroupCommand::ReadOpen { group } } => {
                put!(into, &50_u64, user, group)
            }
            Self::Groups { user, command: GroupCommand::Picture { group, call } } => {
                put!(into, &53_u64, user, group);
                put_sized(into, &call.encode());
            }
            Self::Groups { user, command: GroupCommand::JoinDefault { group, id } } => {
                put!(into, &51_u64, user, group, id)
            }
            Self::Groups { user, command: GroupCommand::CloseAgain { group, closed_at } } => {
                put!(into, &52_u64, user, group, closed_at)
            }
            Self::Groups { user, command: GroupCommand::Hooks(call) } => {
                put!(into, &40_u64, user);
                put_sized(into, &call.encode());
            }
        }
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        match (reader.varint()?, get(reader)?) {
            (0, user) => Ok(Self::RevokeUser { user }),
            (1, user) => Ok(Self::RevokeToken { user, token: get(reader)?, expires_at: get(reader)? }),
            (2, user) => Ok(Self::ListDevices { user }),
            (3, user) => Ok(Self::RevokeDevice { user, device: get(reader)? }),
            (4, user) => Revocation::read_of(user, reader).map(Self::Repeat),
            (12, user) => Ok(Self::Home { user, order: get(reader)? }),
            (5, user) => Ok(Self::Account { user, call: get(reader)? }),
            (6, user) => Ok(Self::Groups { user, command: GroupCommand::List { after: get(reader)? } }),
            (7, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::Leave { group: get(reader)?, id: get(reader)? },
            }),
            (9, user) => Ok(Self::Groups { user, command: GroupCommand::Scan { from: get(reader)? } }),
            (20, user) => Ok(Self::Groups { user, command: GroupCommand::ScanFiles { from: get(reader)? } }),
            (21, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::CollectFile { stored: get(reader)?, other: get(reader)? },
            }),
            (30, user) => {
                Ok(Self::Groups { user, command: GroupCommand::ScanFileRows { from: get(reader)? } })
            }
            (31, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::File { stored: get(reader)?, other: get(reader)?, call: get(reader)? },
            }),
            (10, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::Read { group: get(reader)?, after: get(reader)? },
            }),
            (11, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::HandOver {
                    group: get(reader)?,
                    id: get(reader)?,
                    successor: get(reader)?,
                },
            }),
            (13, user) => {
                let (to, id, previous, body) = (get(reader)?, get(reader)?, get(reader)?, get(reader)?);
                let send = SendMessage { id, to, previous, body, durability: Durability::Quorum };
                Ok(Self::Groups { user, command: GroupCommand::Send(Box::new(send)) })
            }
            (22, user) => {
                let post = Box::new(Post::decode(&reader.sized()?)?);
                Ok(Self::Groups { user, command: GroupCommand::Post(post) })
            }
            (40, user) => {
                let call = iris_vnode::hooks::HookCall::decode(&reader.sized()?)?;
                Ok(Self::Groups { user, command: GroupCommand::Hooks(call) })
            }
            (50, user) => Ok(Self::Groups { user, command: GroupCommand::ReadOpen { group: get(reader)? } }),
            (53, user) => {
                let group = get(reader)?;
                let call = iris_vnode::picture::PictureCall::decode(&reader.sized()?)?;
                Ok(Self::Groups { user, command: GroupCommand::Picture { group, call } })
            }
            (51, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::JoinDefault { group: get(reader)?, id: get(reader)? },
            }),
            (52, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::CloseAgain { group: get(reader)?, closed_at: get(reader)? },
            }),
            (23, user) => Ok(Self::Groups {
                user,
                command: GroupCommand::RevokeHook { group: get(reader)?, hash: get(reader)? },
            }),
            (8, user) => {
                Ok(Self::Groups { user, command: GroupCommand::MarkSuspended { other: get(reader)? } })
            }
            _ => Err(reader.malformed()),
        }
    }
}

impl Field for AdminAnswer {
    fn put(&self, into: &mut Vec<u8>) {
        match self {
            Self::Done => put!(into, &0_u64),
            Self::Devices(devices) => put!(into, &1_u64, devices),
            Self::Refused(refusal) => put!(into, &2_u64, refusal),
            Self::Home(status) => put!(into, &5_u64, status),
            Self::Sent { at } => put!(into, &6_u64, at),
            Self::Account(answer) => put!(into, &3_u64, answer),
            Self::Groups { groups, others, next } => put!(into, &4_u64, groups, others, next),
        }
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        match reader.varint()? {
            0 => Ok(Self::Done),
            1 => get(reader).map(Self::Devices),
            2 => get(reader).map(Self::Refused),
            3 => get(reader).map(Self::Account),
            5 => get(reader).map(Self::Home),
            6 => Ok(Self::Sent { at: get(reader)? }),
            4 => Ok(Self::Groups { groups: get(reader)?, others: get(reader)?, next: get(reader)? }),
            _ => Err(reader.malformed()),
        }
    }
}

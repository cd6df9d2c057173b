//! Changes that one vnode sends to another over an ordered stream.
//!
//! Layout: kind 1, then:
//!
//! 1. entry: owner of the inbox, [`crate::item`]
//! 2. group message: number of recipients, each: user, flags 1 ([`Recipient`]), for the author the device, and for
//!    a user who has moved the version 2 of the home; then the message as in [`crate::item`]
//! 3. receipt markers: user, the other user of the conversation, or 0 and a group 16, delivered, read, and for a user who
//!    has reset the identity the first 16 bytes of its hash
//! 4. block: user, blocked user, on 1
//! 5. queued message: sender, device, target as in 3, id 16, 1 and the previous id 16 or 0, body
//! 6. entry or block for a user who has moved: version 2 of the user's home, forward 1 or 4
//! 7. forward that a former home passes on: forward 1, 2, 4, 6 or 8
//! 8. probe: user, version 2, target as in 3, asking cell 2, number 8
//! 9. home of a conversation: a member, target as in 3, cell 2
//! 10. step of a move: [`crate::move_step`]

use bytes::{BufMut, Bytes};
use iris_types::request::SendMessage;
use iris_types::{
    Body, CellId, ConversationTitle, DeviceId, Durability, InboxItem, MembershipStatus, ReceiptMarkers,
    Target, UserId,
};

use crate::codec::{Malformed, Reader, put_body, put_name, put_varint};
use crate::entry_body::{BodyReference, EntryBody, StoredItem, StoredMessage};
use crate::home::read_cell;
use crate::item;
use crate::move_step::Move;

const HAS_ORIGIN: u8 = 1;
const IS_JOINING: u8 = 2;
const INVITED: u8 = 4;
const GONE: u8 = 8;
const HAS_MOVED: u8 = 16;

/// A change that another vnode has to apply. A `version` is that of the user's [`crate::home::Home`] to which it was sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Forward {
    /// Appends an entry to the inbox of `to`.
    Entry {
        to: UserId,
        version: u16,
        item: StoredItem,
    },
    /// Appends a message to the inbox of each recipient. There is one forward for all recipients in a vnode.
    Group {
        message: StoredMessage,
        recipients: Vec<Recipient>,
    },
    /// Reports to the vnode of a conversation how far `user` has received and read that conversation.
    ReceiptMarkers {
        user: UserId,
        target: Target,
        marks: ReceiptMarkers,
        /// See [`crate::UserState::later_identity`].
        identity: Option<[u8; 16]>,
    },
    /// Tells the vnode of `user` that `user` has blocked `other`, or has unblocked `other` if `on` is `false`.
    Block {
        user: UserId,
        version: u16,
        other: UserId,
        on: bool,
    },
    /// Asks the cell of a conversation to decide a message that was answered with Queued. Its durability is not stored.
    Send {
        user: UserId,
        device: DeviceId,
        send: Box<SendMessage>,
    },
    /// An entry, a group message, a block or a probe that a user's former home passes on to the next one.
    PassedOn(Box<Self>),
    Probe(Box<Probe>),
    /// Tells a twin that the conversation which `user` names as `target` is at home in `cell`.
    ConversationHome {
        user: UserId,
        target: Target,
        cell: CellId,
    },
    Move(Box<Move>),
}

/// A forward that takes the way of a conversation's entries to a member who has moved. When the member's home answers it,
/// all entries before it have arrived there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Probe {
    pub user: UserId,
    pub version: u16,
    /// The conversation, as `user` names it, and its cell.
    pub target: Target,
    pub asker: CellId,
    pub number: u64,
}

/// An encoded forward on its way to another vnode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueuedForward {
    pub bytes: Bytes,
    /// Body of the forwarded message, if `bytes` has only a reference to it. It lets the destination push the entry to
    /// connected devices, which otherwise have to sync. It is not stored, and is `None` after the first attempt to send
    /// the forward.
    pub body: Option<Body>,
}

/// A user who receives a group message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipient {
    pub user: UserId,
    /// Device that sent the message. `None` for everybody but the author.
    pub origin: Option<DeviceId>,
    /// The recipient's membership in the group after this message, which may be a change of that membership.
    pub standing: MembershipStatus,
    /// `true` if the recipient joins, is invited, or loses an invitation with this message. Earlier messages then do
    /// not count as unread.
    pub is_joining: bool,
    /// Version of the recipient's home to which the message is sent.
    pub version: u16,
}

impl Recipient {
    /// Returns a recipient who is a member before and after the message.
    #[must_use]
    pub const fn member(user: UserId) -> Self {
        Self { user, origin: None, standing: MembershipStatus::Member, is_joining: false, version: 0 }
    }

    pub(crate) fn put(&self, bytes: &mut Vec<u8>) {
        let standing = match self.standing {
            MembershipStatus::Member => 0,
            MembershipStatus::Invited => INVITED,
            MembershipStatus::Gone => GONE,
        };
        let own = if self.origin.is_some() { HAS_ORIGIN } else { 0 };
        let moved = if self.version > 0 { HAS_MOVED } else { 0 };
        put_name(bytes, self.user.as_bytes());
        bytes.put_u8(standing | own | moved | if self.is_joining { IS_JOINING } else { 0 });
        if let Some(device) = &self.origin {
            put_name(bytes, device.as_bytes());
        }
        if self.version > 0 {
            bytes.put_u16(self.version);
        }
    }

    pub(crate) fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let (user, flags) = (reader.user()?, reader.u8()?);
        let standing = match flags & (INVITED | GONE) {
            0 => MembershipStatus::Member,
            INVITED => MembershipStatus::Invited,
            GONE => MembershipStatus::Gone,
            _ => return Err(reader.malformed()),
        };
        if flags >= 2 * HAS_MOVED {
            return Err(reader.malformed());
        }
        let origin = if flags & HAS_ORIGIN > 0 { Some(reader.device()?) } else { None };
        let version = if flags & HAS_MOVED > 0 { read_version(reader)? } else { 0 };
        Ok(Self { user, origin, standing, is_joining: flags & IS_JOINING > 0, version })
    }
}

impl QueuedForward {
    /// Returns `true` if the forward is an entry for the inbox of `user` alone. It decodes only the first bytes.
    #[must_use]
    pub fn is_entry_for(&self, user: &UserId) -> bool {
        // Kind 1, or kind 6 with a version and kind 1.
        let ([6, _, _, 1, length, rest @ ..] | [1, length, rest @ ..]) = &self.bytes[..] else {
            return false;
        };
        rest.get(..usize::from(*length)) == Some(user.as_bytes())
    }

    /// Decodes the forward. If the forward has only a reference to its message's body, `self.body` is attached to that
    /// reference, so that the entry can be pushed.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(self) -> Result<Forward, Malformed> {
        let mut forward = Forward::decode(self.bytes)?;
        if let Some(reference) = forward.body_reference_mut() {
            reference.at_hand = self.body.filter(|body| reference.is_to(body));
        }
        Ok(forward)
    }
}

impl From<Forward> for QueuedForward {
    fn from(mut forward: Forward) -> Self {
        let bytes = forward.encode();
        Self { bytes, body: forward.body_reference_mut().and_then(|reference| reference.at_hand.take()) }
    }
}

/// Converts a forward that was read from its row. If it only refers to a message body, the body is not loaded, and the
/// recipients' devices have to sync.
impl From<Bytes> for QueuedForward {
    fn from(bytes: Bytes) -> Self {
        Self { bytes, body: None }
    }
}

impl Forward {
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        match self {
            Self::Entry { to, version, item } => {
                bytes.reserve(66 + item::bytes_of(item));
                put_version(&mut bytes, *version);
                bytes.put_u8(1);
                put_name(&mut bytes, to.as_bytes());
                item::put(&mut bytes, item);
            }
            Self::Group { message, recipients } => {
                bytes.reserve(recipients.len() * 68 + 400 + message.body.stored_bytes());
                bytes.put_u8(2);
                put_varint(&mut bytes, recipients.len() as u64);
                recipients.iter().for_each(|recipient| recipient.put(&mut bytes));
                item::put_message(&mut bytes, message, message.origin.as_ref());
            }
            Self::ReceiptMarkers { user, target, marks, identity } => {
                bytes.put_u8(3);
                put_name(&mut bytes, user.as_bytes());
                put_target(&mut bytes, target);
                item::put_marks(&mut bytes, *marks);
                bytes.extend(identity.iter().flatten());
            }
            Self::Block { user, version, other, on } => {
                put_version(&mut bytes, *version);
                bytes.put_u8(4);
                put_name(&mut bytes, user.as_bytes());
                put_name(&mut bytes, other.as_bytes());
                bytes.put_u8(u8::from(*on));
            }
            Self::Send { user, device, send } => {
                bytes.put_u8(5);
                put_name(&mut bytes, user.as_bytes());
                put_name(&mut bytes, device.as_bytes());
                put_target(&mut bytes, &send.to);
                bytes.put_slice(&send.id.to_bytes());
                bytes.put_u8(u8::from(send.previous.is_some()));
                send.previous.iter().for_each(|previous| bytes.put_slice(&previous.to_bytes()));
                put_body(&mut bytes, &send.body);
            }
            Self::PassedOn(forward) => {
                bytes.put_u8(7);
                bytes.put_slice(&forward.encode());
            }
            Self::Probe(probe) => probe.put(&mut bytes),
            Self::ConversationHome { user, target, cell } => {
                bytes.put_u8(9);
                put_name(&mut bytes, user.as_bytes());
                put_target(&mut bytes, target);
                bytes.put_u16(cell.0);
            }
            Self::Move(step) => {
                bytes.put_u8(10);
                step.put(&mut bytes);
            }
        }
        Bytes::from(bytes)
    }

    /// Reads a forward.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "forward");
        let (kind, version) = match reader.u8()? {
            6 => match (read_version(&mut reader)?, reader.u8()?) {
                (version, kind @ (1 | 4)) => (kind, version),
                _ => return Err(reader.malformed()),
            },
            kind => (kind, 0),
        };
        match kind {
            1 => {
                let to = reader.user()?;
                let item = item::decode(reader.rest(), &to)?;
                // Group messages are forwarded with their recipients.
                if matches!(
                    &item,
                    InboxItem::Message(StoredMessage { with: ConversationTitle::Group(_), .. })
                ) {
                    return Err(reader.malformed());
                }
                Ok(Self::Entry { to, version, item })
            }
            2 => {
                let count = reader.count()?;
                let recipients =
                    (0..count).map(|_| Recipient::read(&mut reader)).collect::<Result<_, _>>()?;
                Ok(Self::Group { message: item::decode_group(reader.rest())?, recipients })
            }
            3 => {
                let (user, target) = (reader.user()?, read_target(&mut reader)?);
                let marks = item::read_marks(&mut reader)?;
                let identity = (!reader.is_empty()).then(|| reader.array()).transpose()?;
                reader.end()?;
                Ok(Self::ReceiptMarkers { user, target, marks, identity })
            }
            4 => {
                let (user, other, on) = (reader.user()?, reader.user()?, reader.flag()?);
                reader.end()?;
                Ok(Self::Block { user, version, other, on })
            }
            5 => {
                let (user, device) = (reader.user()?, reader.device()?);
                let (to, id) = (read_target(&mut reader)?, reader.message()?);
                let previous = reader.flag()?.then(|| reader.message()).transpose()?;
                let send =
                    SendMessage { id, to, previous, body: reader.body()?, durability: Durability::Quorum };
                reader.end()?;
                Ok(Self::Send { user, device, send: Box::new(send) })
            }
            kind => Self::read_between_homes(kind, reader),
        }
    }

    /// Reads the kinds of forwards that only moves cause.
    fn read_between_homes(kind: u8, mut reader: Reader) -> Result<Self, Malformed> {
        let forward = match kind {
            7 => {
                let inner = reader.rest();
                if !matches!(inner.first(), Some(1 | 2 | 4 | 6 | 8)) {
                    return Err(reader.malformed());
                }
                Self::PassedOn(Box::new(Self::decode(inner)?))
            }
            8 => Self::Probe(Box::new(Probe::read(&mut reader)?)),
            9 => Self::ConversationHome {
                user: reader.user()?,
                target: read_target(&mut reader)?,
                cell: read_cell(&mut reader)?,
            },
            10 => Self::Move(Box::new(Move::read(&mut reader)?)),
            _ => return Err(reader.malformed()),
        };
        reader.end().map(|()| forward)
    }

    /// Returns the message that the forward brings to inboxes, if any.
    #[must_use]
    pub const fn message(&self) -> Option<&StoredMessage> {
        match self {
            Self::Group { message, .. } | Self::Entry { item: InboxItem::Message(message), .. } => {
                Some(message)
            }
            _ => None,
        }
    }

    /// Returns the reference to the body of the forwarded message, if the forward has one.
    fn body_reference_mut(&mut self) -> Option<&mut BodyReference> {
        if let EntryBody::Reference(reference) = &mut self.message_mut()?.body {
            Some(reference)
        } else {
            None
        }
    }

    /// Returns the message that the forward brings to inboxes, if any.
    pub const fn message_mut(&mut self) -> Option<&mut StoredMessage> {
        match self {
            Self::Group { message, .. } | Self::Entry { item: InboxItem::Message(message), .. } => {
                Some(message)
            }
            _ => None,
        }
    }

    /// Encodes the forward for another cell, which cannot read bodies from this one. So it has a copy of its message's body
    /// instead of a reference. Returns `None` if that body is not in memory.
    #[must_use]
    pub fn for_other_cell(mut self) -> Option<QueuedForward> {
        if let Some(message) = self.message_mut() {
            message.body = EntryBody::Copy(message.body.clone().into_body()?);
        }
        // The copy has no spare capacity, which matters because forwards may wait for days.
        Some(Bytes::copy_from_slice(&self.encode()).into())
    }

    /// Drops the body that is attached to the forward's reference for pushes, to save memory while the forward waits. A
    /// forward that contains a copy of the body is returned unchanged.
    #[must_use]
    pub fn without_body(mut self) -> Self {
        if let Some(reference) = self.body_reference_mut() {
            reference.at_hand = None;
        }
        self
    }

    /// Splits a group forward into one forward per recipient, and returns each with its recipient. Any other forward is
    /// returned whole, with the owner of the inbox, or with the user whose receipt markers or block it carries.
    #[must_use]
    pub fn per_user(&self) -> Vec<(UserId, Self)> {
        match self {
            Self::Group { message, recipients } => {
                let of = |one: &Recipient| {
                    let recipients = vec![one.clone()];
                    (one.user.clone(), Self::Group { message: message.clone(), recipients })
                };
                recipients.iter().map(of).collect()
            }
            Self::Entry { to: user, .. }
            | Self::ReceiptMarkers { user, .. }
            | Self::Block { user, .. }
            | Self::Send { user, .. }
            | Self::ConversationHome { user, .. } => vec![(user.clone(), self.clone())],
            Self::Probe(probe) => vec![(probe.user.clone(), self.clone())],
            Self::Move(step) => vec![(step.user.clone(), self.clone())],
            Self::PassedOn(forward) => forward.per_user(),
        }
    }

    /// Returns the users whose state has to be loaded before the forward can be applied.
    pub fn users_to_load(&self) -> impl Iterator<Item = &UserId> {
        let mover = if let Self::Move(step) = self { Some(&step.user) } else { None };
        self.addressees().map(|(user, _)| user).chain(mover)
    }

    /// Returns the users at whose homes the forward has to arrive, each with the version of the home to which it was sent.
    pub fn addressees(&self) -> impl Iterator<Item = (&UserId, u16)> {
        let (one, many) = match self {
            Self::Entry { to: user, version, .. } | Self::Block { user, version, .. } => {
                (Some((user, *version)), &[][..])
            }
            Self::Probe(probe) => (Some((&probe.user, probe.version)), &[][..]),
            Self::Group { recipients, .. } => (None, &recipients[..]),
            Self::ReceiptMarkers { .. }
            | Self::Send { .. }
            | Self::PassedOn(_)
            | Self::ConversationHome { .. }
            | Self::Move(_) => (None, &[][..]),
        };
        one.into_iter().chain(many.iter().map(|recipient| (&recipient.user, recipient.version)))
    }

    /// Addresses the forward to the homes with version `next`.
    pub fn address_to(&mut self, next: u16) {
        match self {
            Self::Entry { version, .. } | Self::Block { version, .. } => *version = next,
            Self::Probe(probe) => probe.version = next,
            Self::Group { recipients, .. } => recipients.iter_mut().for_each(|one| one.version = next),
            Self::ReceiptMarkers { .. }
            | Self::Send { .. }
            | Self::PassedOn(_)
            | Self::ConversationHome { .. }
            | Self::Move(_) => {}
        }
    }
}

impl Probe {
    fn put(&self, bytes: &mut Vec<u8>) {
        bytes.put_u8(8);
        put_name(bytes, self.user.as_bytes());
        bytes.put_u16(self.version);
        put_target(bytes, &self.target);
        bytes.put_u16(self.asker.0);
        bytes.put_u64(self.number);
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let (user, version, target) = (reader.user()?, reader.u16()?, read_target(reader)?);
        Ok(Self { user, version, target, asker: read_cell(reader)?, number: reader.u64()? })
    }
}

/// Begins an entry or a block with the version of its user's home, unless that is 0.
fn put_version(bytes: &mut Vec<u8>, version: u16) {
    if version > 0 {
        bytes.put_u8(6);
        bytes.put_u16(version);
    }
}

/// Reads a version that is stored only because it is not 0.
fn read_version(reader: &mut Reader) -> Result<u16, Malformed> {
    Some(reader.u16()?).filter(|version| *version > 0).ok_or(reader.malformed())
}

fn put_target(bytes: &mut Vec<u8>, target: &Target) {
    match target {
        Target::User(other) => put_name(bytes, other.as_bytes()),
        Target::Group(group) => {
            bytes.put_u8(0);
            bytes.put_slice(&group.0);
        }
    }
}

fn read_target(reader: &mut Reader) -> Result<Target, Malformed> {
    Ok(match reader.optional_user()? {
        Some(other) => Target::User(other),
        None => Target::Group(reader.conversation()?),
    })
}

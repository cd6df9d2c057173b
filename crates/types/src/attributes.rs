//! Attributes: the unencrypted fields of a message that tell the server how to treat it.
//!
//! They are encoded as tagged fields: a tag (1 byte), a length (2 bytes) and the content. A field with its default value
//! is left out. Frames, stored rows and the databases of devices all use this layout.
//!
//! ```text
//! 16  quiet: empty
//! 17  removes: for each message its seq (8) and id (16)
//! 18  timer: seconds (4), 0 turns it off
//! 19  expires_at: Unix milliseconds (8)
//! 20  file: id (16)
//! 21  mentions: for each user the length of the name (1) and the name
//! 22  current_timer: seconds (4)
//! 23  take_back: a signed statement (112)
//! 24  structure: the spans of a notice, see `structure.rs`
//! 25  mentions_all: empty
//! 26  pin: seq (8), id (16), and 1 to pin or 0 to unpin (1)
//! ```

use std::fmt;

use crate::limits::{MENTIONS_MAX, REMOVES_MAX, TIMER_SECONDS_MAX, TIMER_SECONDS_MIN};
use crate::structure::Structure;
use crate::{ConversationId, MessageId, Pin, PinChange, Seq, TakeBack, Timestamp, UserId};

const TAG_QUIET: u8 = 16;
const TAG_REMOVES: u8 = 17;
const TAG_TIMER: u8 = 18;
const TAG_EXPIRES_AT: u8 = 19;
const TAG_FILE: u8 = 20;
const TAG_MENTIONS: u8 = 21;
const TAG_CURRENT_TIMER: u8 = 22;
const TAG_TAKE_BACK: u8 = 23;
const TAG_STRUCTURE: u8 = 24;
const TAG_MENTIONS_ALL: u8 = 25;
const TAG_PIN: u8 = 26;

/// The name behind `@` that means all members of a group, unless one of them has it.
pub const MENTION_OF_ALL: &str = "all";

/// Attributes of a message. They are not signed, so a reader acts on the signed content instead.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attributes {
    /// `true` if the message is not counted as unread, does not become the last message of the conversation list, and
    /// causes no notification. Edits, reactions and deletions are quiet.
    pub quiet: bool,
    /// Messages that the server replaces by stubs. The sender has to be their author or an admin of the group.
    pub removes: Vec<RemovedMessage>,
    /// New timer of the conversation. Both users of a direct conversation and the admins of a group may set it.
    pub timer: Option<Timer>,
    /// Time at which the message disappears. The server sets or lowers it according to timer and retention.
    pub expires_at: Option<Timestamp>,
    /// Upload that belongs to the message.
    pub file: Option<FileId>,
    /// Users who are notified although they have muted the conversation.
    pub mentions: Vec<UserId>,
    /// Timer that is in force. Only the server sets it, on the conversation's newest message in a page of the history,
    /// and only if the timer is on.
    pub current_timer: Option<Timer>,
    /// Statement of an author who deletes an own message without the right to write.
    pub take_back: Option<Box<TakeBack>>,
    /// Blocks, styles and links of a notice. Only the server sets it.
    pub structure: Option<Structure>,
    /// `true` if the message notifies all members as a mention does. Only the server sets it, if `mentions` has the name `all`
    /// and the sender may do that.
    pub mentions_all: bool,
    /// Message that the server pins or unpins. Whoever may change the title of a group may set it, and both users of a direct conversation.
    pub pin: Option<PinChange>,
}

/// A message that another one removes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RemovedMessage {
    pub seq: Seq,
    /// Id of the message. It has to match, because a restore of the server can give the seq to another message.
    pub id: MessageId,
}

/// Lifetime of the new messages of a conversation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Timer(u32);

/// Id of an uploaded file: 16 random bytes that its sender chooses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FileId([u8; 16]);

/// Error for attributes that are malformed, exceed a limit or contradict each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the attributes of a message are not valid")]
#[non_exhaustive]
pub struct InvalidAttributes;

/// The attributes of an ordinary message.
pub(crate) static NONE: Attributes = Attributes::new();

impl Attributes {
    /// Returns the attributes of an ordinary message: none.
    #[must_use]
    pub const fn new() -> Self {
        Self {
            quiet: false,
            removes: Vec::new(),
            timer: None,
            expires_at: None,
            file: None,
            mentions: Vec::new(),
            current_timer: None,
            take_back: None,
            structure: None,
            mentions_all: false,
            pin: None,
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == NONE
    }

    /// Checks that a client may send these attributes.
    ///
    /// # Errors
    /// [`InvalidAttributes`] beyond a limit, for those that only the server sets, and for a change of the timer that is quiet or
    /// expires, because members have to notice such a change.
    pub fn check(&self) -> Result<(), InvalidAttributes> {
        let is_timer_valid = self.timer.is_none_or(|timer| {
            Timer::from_seconds(timer.0).is_some() && !self.quiet && self.expires_at.is_none()
        });
        let is_bounded = self.removes.len() <= REMOVES_MAX && self.mentions.len() <= MENTIONS_MAX;
        let is_of_server = self.current_timer.is_some() || self.structure.is_some() || self.mentions_all;
        if is_timer_valid && is_bounded && !is_of_server { Ok(()) } else { Err(InvalidAttributes) }
    }

    /// Returns the attributes as tagged fields.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Vec::new();
        if self.quiet {
            put_field(&mut out, TAG_QUIET, &[]);
        }
        if !self.removes.is_empty() {
            let mut field = Vec::new();
            for removed in &self.removes {
                field.extend_from_slice(&removed.seq.0.to_be_bytes());
                field.extend_from_slice(&removed.id.to_bytes());
            }
            put_field(&mut out, TAG_REMOVES, &field);
        }
        if let Some(timer) = self.timer {
            put_field(&mut out, TAG_TIMER, &timer.0.to_be_bytes());
        }
        if let Some(expires_at) = self.expires_at {
            put_field(&mut out, TAG_EXPIRES_AT, &expires_at.0.to_be_bytes());
        }
        if let Some(file) = self.file {
            put_field(&mut out, TAG_FILE, &file.0);
        }
        if !self.mentions.is_empty() {
            let mut field = Vec::new();
            for user in &self.mentions {
                field.push(user.as_bytes().len() as u8);
                field.extend_from_slice(user.as_bytes());
            }
            put_field(&mut out, TAG_MENTIONS, &field);
        }
        if let Some(timer) = self.current_timer {
            put_field(&mut out, TAG_CURRENT_TIMER, &timer.0.to_be_bytes());
        }
        if let Some(statement) = &self.take_back {
            put_field(&mut out, TAG_TAKE_BACK, &statement.encode());
        }
        if let Some(structure) = &self.structure {
            put_field(&mut out, TAG_STRUCTURE, structure.as_bytes());
        }
        if self.mentions_all {
            put_field(&mut out, TAG_MENTIONS_ALL, &[]);
        }
        if let Some(PinChange { pin, is_on }) = self.pin {
            put_field(
                &mut out,
                TAG_PIN,
                &[&pin.seq.0.to_be_bytes()[..], &pin.id.to_bytes(), &[u8::from(is_on)]].concat(),
            );
        }
        out
    }

    /// Reads stored attributes, as [`Self::encode`] has written them.
    ///
    /// # Errors
    /// [`InvalidAttributes`] for any other bytes. That includes unknown fields, which would be lost at the next write.
    pub fn decode(bytes: &[u8]) -> Result<Self, InvalidAttributes> {
        let mut attributes = Self::new();
        let mut rest = bytes;
        while let Some((&[tag, high, low], after)) = rest.split_first_chunk::<3>() {
            let length = usize::from(u16::from_be_bytes([high, low]));
            let (field, after) = after.split_at_checked(length).ok_or(InvalidAttributes)?;
            attributes.read_field(tag, field)?;
            rest = after;
        }
        if attributes.encode() == bytes { Ok(attributes) } else { Err(InvalidAttributes) }
    }

    /// Sets the attribute that one tagged field of a frame contains. A field with another tag is ignored.
    ///
    /// # Errors
    /// [`InvalidAttributes`] if the field is malformed.
    pub fn read_field(&mut self, tag: u8, field: &[u8]) -> Result<(), InvalidAttributes> {
        match tag {
            TAG_QUIET if field.is_empty() => self.quiet = true,
            TAG_MENTIONS_ALL if field.is_empty() => self.mentions_all = true,
            TAG_QUIET | TAG_MENTIONS_ALL => return Err(InvalidAttributes),
            TAG_REMOVES => self.removes = field.chunks(24).map(read_removed).collect::<Result<_, _>>()?,
            TAG_TIMER => self.timer = Some(Timer(u32::from_be_bytes(array(field)?))),
            TAG_EXPIRES_AT => self.expires_at = Some(Timestamp(u64::from_be_bytes(array(field)?))),
            TAG_FILE => self.file = Some(FileId(array(field)?)),
            TAG_MENTIONS => self.mentions = read_users(field)?,
            TAG_CURRENT_TIMER => self.current_timer = Some(Timer(u32::from_be_bytes(array(field)?))),
            TAG_TAKE_BACK => {
                self.take_back = Some(Box::new(TakeBack::decode(field).ok_or(InvalidAttributes)?))
            }
            TAG_PIN => self.pin = Some(read_pin(field)?),
            TAG_STRUCTURE => self.structure = Some(Structure::from_bytes(field)),
            _ => {}
        }
        Ok(())
    }
}

fn put_field(out: &mut Vec<u8>, tag: u8, field: &[u8]) {
    out.push(tag);
    out.extend_from_slice(&(field.len() as u16).to_be_bytes());
    out.extend_from_slice(field);
}

fn array<const N: usize>(field: &[u8]) -> Result<[u8; N], InvalidAttributes> {
    field.try_into().map_err(|_| InvalidAttributes)
}

fn read_pin(field: &[u8]) -> Result<PinChange, InvalidAttributes> {
    let Some((is_on @ 0..=1, message)) = field.split_last() else { return Err(InvalidAttributes) };
    let RemovedMessage { seq, id } = read_removed(message)?;
    Ok(PinChange::new(Pin::new(seq, id), *is_on == 1))
}

fn read_removed(bytes: &[u8]) -> Result<RemovedMessage, InvalidAttributes> {
    let (seq, id) = bytes.split_first_chunk::<8>().ok_or(InvalidAttributes)?;
    let id = MessageId::from_bytes(array(id)?).map_err(|_| InvalidAttributes)?;
    Ok(RemovedMessage { seq: Seq(u64::from_be_bytes(*seq)), id })
}

fn read_users(mut field: &[u8]) -> Result<Vec<UserId>, InvalidAttributes> {
    let mut users = Vec::new();
    while let Some((length, rest)) = field.split_first() {
        let (name, rest) = rest.split_at_checked(usize::from(*length)).ok_or(InvalidAttributes)?;
        users.push(UserId::from_bytes(name).map_err(|_| InvalidAttributes)?);
        field = rest;
    }
    Ok(users)
}

impl RemovedMessage {
    #[must_use]
    pub const fn new(seq: Seq, id: MessageId) -> Self {
        Self { seq, id }
    }
}

impl Timer {
    /// Messages do not disappear.
    pub const OFF: Self = Self(0);

    /// Returns the timer of this length, or [`Self::OFF`] for 0. `None` if the length is not between
    /// [`TIMER_SECONDS_MIN`] and [`TIMER_SECONDS_MAX`].
    #[must_use]
    pub const fn from_seconds(seconds: u32) -> Option<Self> {
        match seconds {
            0 | TIMER_SECONDS_MIN..=TIMER_SECONDS_MAX => Some(Self(seconds)),
            _ => None,
        }
    }

    /// Returns the length in seconds, `None` if the timer is off.
    #[must_use]
    pub const fn seconds(self) -> Option<u32> {
        if self.0 == 0 { None } else { Some(self.0) }
    }

    /// Returns the time at which a message that was sent at `sent_at` disappears, `None` if the timer is off.
    #[must_use]
    pub fn end(self, sent_at: Timestamp) -> Option<Timestamp> {
        self.seconds().map(|seconds| sent_at.plus_millis(u64::from(seconds) * 1_000))
    }
}

impl FileId {
    #[must_use]
    pub const fn from_bytes(bytes: [u8; 16]) -> Self {
        Self(bytes)
    }

    #[must_use]
    pub const fn to_bytes(self) -> [u8; 16] {
        self.0
    }

    /// Parses 32 hexadecimal digits, as [`fmt::Display`] writes them. `None` for anything else.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        ConversationId::parse(text).ok().map(|id| Self(id.0))
    }
}

impl fmt::Display for FileId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

impl fmt::Debug for FileId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "FileId({self})")
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn removed() -> RemovedMessage {
        RemovedMessage::new(Seq(7), MessageId::from_parts(Timestamp(5), [1; 10]))
    }

    #[test]
    fn attributes_are_read_as_written_and_in_no_other_form() {
        let all = Attributes {
            quiet: true,
            removes: vec![removed(); 2],
            timer: Some(Timer::OFF),
            expires_at: Some(Timestamp(9)),
            file: Some(FileId([4; 16])),
            mentions: vec![UserId::new("bob").unwrap(), UserId::new("carol").unwrap()],
            current_timer: Timer::from_seconds(3_600),
            take_back: Some(Box::new(TakeBack::new(removed().id, [2; 32], [3; 64]))),
            structure: Some(Structure::from_bytes(&[5; 12])),
            mentions_all: true,
            pin: Some(PinChange::new(Pin::new(Seq(3), MessageId::from_parts(Timestamp(5), [1; 10])), true)),
        };
        let bytes = all.encode();
        assert_eq!(Attributes::decode(&bytes), Ok(all));
        assert_eq!(Attributes::decode(&[]), Ok(Attributes::new()));
        assert_eq!(Attributes::decode(&bytes[..bytes.len() - 1]), Err(InvalidAttributes));
        for bad in
            [&[16, 0][..], &[16, 0, 1, 0], &[16, 0, 0, 16, 0, 0], &[17, 0, 1, 0], &[21, 0, 1, 0], &[99, 0, 0]]
        {
            assert_eq!(Attributes::decode(bad), Err(InvalidAttributes), "{bad:?}");
        }
    }

    #[test]
    fn attributes_beyond_a_limit_or_with_a_hidden_change_of_the_timer_are_refused() {
        let bob = UserId::new("bob").unwrap();
        let removing = |count| Attributes { removes: vec![removed(); count], ..Attributes::new() };
        let mentioning = |count| Attributes { mentions: vec![bob.clone(); count], ..Attributes::new() };
        let timer = |seconds| Attributes { timer: Some(Timer(seconds)), ..Attributes::new() };
        for good in [
            removing(REMOVES_MAX),
            mentioning(MENTIONS_MAX),
            timer(0),
            timer(TIMER_SECONDS_MIN),
            timer(TIMER_SECONDS_MAX),
        ] {
            assert_eq!(good.check(), Ok(()), "{good:?}");
        }
        for bad in [
            removing(REMOVES_MAX + 1),
            mentioning(MENTIONS_MAX + 1),
            timer(TIMER_SECONDS_MIN - 1),
            timer(TIMER_SECONDS_MAX + 1),
            Attributes { quiet: true, ..timer(0) },
            Attributes { expires_at: Some(Timestamp(1)), ..timer(0) },
            Attributes { current_timer: Some(Timer::OFF), ..Attributes::new() },
            Attributes { mentions_all: true, ..Attributes::new() },
            Attributes { structure: Some(Structure::from_bytes(&[])), ..Attributes::new() },
        ] {
            assert_eq!(bad.check(), Err(InvalidAttributes), "{bad:?}");
        }
    }
}

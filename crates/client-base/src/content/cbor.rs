//! The bytes of content: a CBOR map with integer keys, as `docs/reference/content.md` describes it.
//!
//! A draft has the same layout, with two additions that never leave the device: an outbox number in place of a reference,
//! and its attributes under the key 100. A reader's copy of a change can have a *limit* under the key 101: the last message that
//! the change does not reach, because its author's keys are newer.

use bytes::Bytes;
use iris_e2ee::FileKey;
use iris_types::limits::{FILE_BYTES_MAX, POLL_OPTIONS_MAX, REACTIONS_MAX, THUMBNAIL_BYTES_MAX};
use iris_types::{Attributes, Body, BodyKind, FileId, MessageId, Seq, UserId};
use minicbor::{Decoder, Encoder};

use super::file::FileInfo;
use super::file_name::clean_file_name;
use super::media_type::{clean_media_type, picture_type};
use super::model::{Content, Reference, are_reactions};
use super::poll::Poll;
use crate::MessageNumber;

const TYPE: u64 = 0;
const TEXT: u64 = 1;
const TARGET: u64 = 2;
const REPLY_TO: u64 = 3;
const FILE: u64 = 4;
const LIFETIME: u64 = 5;
const VERSION: u64 = 6;
const EMOJI: u64 = 7;
const FORWARDED: u64 = 8;
const POLL: u64 = 9;
const DRAFT_ATTRIBUTES: u64 = 100;
const LIMIT: u64 = 101;

const TYPE_MESSAGE: u64 = 1;
const TYPE_EDIT: u64 = 2;
const TYPE_REACTION: u64 = 3;
const TYPE_DELETION: u64 = 4;
const TYPE_TIMER: u64 = 5;
const TYPE_PIN: u64 = 6;
const TYPE_UNPIN: u64 = 7;
/// A type that no version will use.
const TYPE_UNKNOWN: u64 = 0;

/// The text of an edit that removes a caption: a space without width. Release 0.3 takes an edit without a text for malformed.
pub(super) const NO_CAPTION: &str = "\u{200b}";

const FILE_ID: u64 = 0;
const FILE_KEY: u64 = 1;
const FILE_SIZE: u64 = 2;
const FILE_HASH: u64 = 3;
const FILE_NAME: u64 = 4;
const FILE_TYPE: u64 = 5;
const FILE_WIDTH: u64 = 6;
const FILE_HEIGHT: u64 = 7;
const FILE_DURATION: u64 = 8;
const FILE_THUMBNAIL: u64 = 9;

const POLL_OPTIONS: u64 = 0;
const POLL_MULTIPLE: u64 = 1;

/// A value to be written.
enum Value<'a> {
    Number(u64),
    Text(&'a str),
    Bytes(&'a [u8]),
    Array(Vec<Value<'a>>),
    Encoded(Vec<u8>),
}

/// The values of a map that was read, each with its key and still encoded.
struct Map<'a>(Vec<(u64, &'a [u8])>);

/// Error for bytes that do not follow the schema.
struct Malformed;

impl From<minicbor::decode::Error> for Malformed {
    fn from(_: minicbor::decode::Error) -> Self {
        Self
    }
}

impl Content {
    /// Returns the content of a body. A text is a [`Self::Message`]. `None` for all other kinds of bodies, and for
    /// malformed content.
    #[must_use]
    pub fn of(body: &Body) -> Option<Self> {
        if body.kind().is_content() {
            return read_content(body.bytes(), body.kind() == BodyKind::DRAFT).ok();
        }
        let text = body.as_text()?.to_owned();
        Some(Self::Message { text, reply_to: None, file: None, lifetime: None })
    }

    /// Reads the bytes of content kind 2. `None` if they are malformed.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        read_content(bytes, false).ok()
    }

    /// Returns the bytes of content kind 2.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        write_map(self.fields())
    }

    /// Returns the bytes of a reader's copy of this change, which reaches only the messages after `limit`.
    #[must_use]
    pub fn to_limited_bytes(&self, limit: Seq) -> Vec<u8> {
        let mut fields = self.fields();
        fields.push((LIMIT, (limit > Seq::ZERO).then_some(Value::Number(limit.0))));
        write_map(fields)
    }

    /// Returns the bytes with the keys that are no part of the content: the mark of a forwarded message, a poll, and a
    /// draft's attributes.
    pub(super) fn to_bytes_with(
        &self,
        is_forwarded: bool,
        poll: Option<&Poll>,
        attributes: Option<&Attributes>,
    ) -> Vec<u8> {
        let attributes = attributes.map(Attributes::encode);
        let mut fields = self.fields();
        fields.push((FORWARDED, is_forwarded.then_some(Value::Number(1))));
        fields.push((POLL, poll.map(poll_value)));
        fields.push((DRAFT_ATTRIBUTES, attributes.as_deref().map(Value::Bytes)));
        write_map(fields)
    }

    fn fields(&self) -> Vec<(u64, Option<Value<'_>>)> {
        match self {
            Self::Message { text, reply_to, file, lifetime } => vec![
                (TYPE, Some(Value::Number(TYPE_MESSAGE))),
                (TEXT, Some(Value::Text(text))),
                (REPLY_TO, reply_to.as_ref().map(reference_value)),
                (FILE, file.as_ref().map(|file| Value::Encoded(file.to_bytes()))),
                (LIFETIME, number_value(*lifetime)),
            ],
            Self::Edit { target, version, text } => vec![
                (TYPE, Some(Value::Number(TYPE_EDIT))),
                (TEXT, Some(Value::Text(if text.is_empty() { NO_CAPTION } else { text }))),
                (TARGET, Some(reference_value(target))),
                (VERSION, Some(Value::Number(*version))),
            ],
            Self::Reaction { target, version, emoji } => vec![
                (TYPE, Some(Value::Number(TYPE_REACTION))),
                (TARGET, Some(reference_value(target))),
                (VERSION, Some(Value::Number(*version))),
                (EMOJI, Some(Value::Array(emoji.iter().map(|one| Value::Text(one)).collect()))),
            ],
            Self::Deletion { target } => {
                vec![(TYPE, Some(Value::Number(TYPE_DELETION))), (TARGET, Some(reference_value(target)))]
            }
            Self::Pin { target, is_on } => vec![
                (TYPE, Some(Value::Number(if *is_on { TYPE_PIN } else { TYPE_UNPIN }))),
                (TARGET, Some(reference_value(target))),
            ],
            Self::Timer { version, lifetime } => vec![
                (TYPE, Some(Value::Number(TYPE_TIMER))),
                (LIFETIME, number_value(*lifetime)),
                (VERSION, Some(Value::Number(*version))),
            ],
            Self::Unknown { target, text } => vec![
                (TYPE, Some(Value::Number(TYPE_UNKNOWN))),
                (TEXT, text.as_deref().map(Value::Text)),
                (TARGET, target.as_ref().map(reference_value)),
            ],
        }
    }
}

impl FileInfo {
    /// Returns the bytes with which a message describes the file. They contain its key.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let id = self.id.to_bytes();
        write_map(vec![
            (FILE_ID, Some(Value::Bytes(&id))),
            (FILE_KEY, Some(Value::Bytes(self.key.as_bytes()))),
            (FILE_SIZE, Some(Value::Number(self.size))),
            (FILE_HASH, Some(Value::Bytes(&self.hash))),
            (FILE_NAME, Some(Value::Text(&self.name))),
            (FILE_TYPE, Some(Value::Text(&self.media_type))),
            (FILE_WIDTH, number_value(self.width)),
            (FILE_HEIGHT, number_value(self.height)),
            (FILE_DURATION, number_value(self.duration_ms)),
            (FILE_THUMBNAIL, self.thumbnail.as_deref().map(Value::Bytes)),
        ])
    }

    /// Reads the result of [`Self::to_bytes`]. Cleans name and type, and drops a thumbnail that is too large or no picture.
    /// `None` if the bytes are malformed.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        read_file(bytes).ok()
    }
}

/// Returns the last message that the change in a body does not reach. It is zero for most.
#[must_use]
pub fn limit_of(body: &Body) -> Seq {
    let read = || Map::read(body.bytes()).ok()?.optional(LIMIT)?.u64().ok();
    Seq(body.kind().is_content().then(read).flatten().unwrap_or(0))
}

/// Returns `true` if the author of the message in a body has passed on somebody's text or file, also after [`super::show`].
#[must_use]
pub fn is_forwarded(body: &Body) -> bool {
    map_of(body).and_then(|map| map.number(FORWARDED).ok()?) == Some(1)
}

/// Returns the poll of the message in a body, also after [`super::show`]. A message with a malformed poll, or with a file, is
/// an ordinary one.
#[must_use]
pub fn poll_of(body: &Body) -> Option<Poll> {
    let map = map_of(body).filter(|map| map.optional(FILE).is_none())?;
    read_poll(&map).ok()
}

/// Returns the content of a body as a map, also after [`super::show`].
fn map_of(body: &Body) -> Option<Map<'_>> {
    let bytes =
        body.shown().map(|shown| &shown.content).or_else(|| body.kind().is_content().then(|| body.bytes()));
    Map::read(bytes?).ok()
}

/// Returns the attributes that the bytes of a draft have, `None` if they are not derived yet.
pub(super) fn draft_attributes(bytes: &[u8]) -> Option<Attributes> {
    let map = Map::read(bytes).ok()?;
    Attributes::decode(map.required(DRAFT_ATTRIBUTES).ok()?.bytes().ok()?).ok()
}

fn number_value(number: Option<u32>) -> Option<Value<'static>> {
    number.map(|number| Value::Number(number.into()))
}

fn poll_value(poll: &Poll) -> Value<'_> {
    let options = poll.options().map(|(_, option)| Value::Text(option));
    Value::Encoded(write_map(vec![
        (POLL_OPTIONS, Some(Value::Array(options.collect()))),
        (POLL_MULTIPLE, poll.is_multiple().then_some(Value::Number(1))),
    ]))
}

fn reference_value(reference: &Reference) -> Value<'_> {
    match reference {
        Reference::Sent { from, id } => {
            let mut encoded = Vec::new();
            Value::Bytes(&id.to_bytes()).write(&mut encoded);
            Value::Array(vec![Value::Text(from.as_str()), Value::Encoded(encoded)])
        }
        Reference::Unsent(number) => Value::Number(number.0),
    }
}

impl Value<'_> {
    fn write(&self, out: &mut Vec<u8>) {
        // Writing into a vector cannot fail.
        match self {
            Value::Number(number) => _ = Encoder::new(out).u64(*number),
            Value::Text(text) => _ = Encoder::new(out).str(text),
            Value::Bytes(bytes) => _ = Encoder::new(out).bytes(bytes),
            Value::Array(items) => {
                _ = Encoder::new(&mut *out).array(items.len() as u64);
                for item in items {
                    item.write(out);
                }
            }
            Value::Encoded(bytes) => out.extend_from_slice(bytes),
        }
    }
}

/// Writes the fields that have a value.
fn write_map(mut fields: Vec<(u64, Option<Value<'_>>)>) -> Vec<u8> {
    fields.retain(|(_, value)| value.is_some());
    let mut out = Vec::new();
    // Writing into a vector cannot fail.
    _ = Encoder::new(&mut out).map(fields.len() as u64);
    for (key, value) in fields {
        Value::Number(key).write(&mut out);
        if let Some(value) = value {
            value.write(&mut out);
        }
    }
    out
}

impl<'a> Map<'a> {
    /// Reads a map that fills `bytes`. Its keys have to ascend, so that no two readers can differ about a repeated key.
    fn read(bytes: &'a [u8]) -> Result<Self, Malformed> {
        let mut decoder = Decoder::new(bytes);
        let mut values: Vec<(u64, &[u8])> = Vec::new();
        for _ in 0..decoder.map()?.ok_or(Malformed)? {
            let key = decoder.u64()?;
            if values.last().is_some_and(|(last, _)| *last >= key) {
                return Err(Malformed);
            }
            let start = decoder.position();
            decoder.skip()?;
            values.push((key, bytes.get(start..decoder.position()).ok_or(Malformed)?));
        }
        if decoder.position() == bytes.len() { Ok(Self(values)) } else { Err(Malformed) }
    }

    fn optional(&self, key: u64) -> Option<Decoder<'a>> {
        self.0.iter().find(|(found, _)| *found == key).map(|&(_, bytes)| Decoder::new(bytes))
    }

    fn required(&self, key: u64) -> Result<Decoder<'a>, Malformed> {
        self.optional(key).ok_or(Malformed)
    }

    fn number(&self, key: u64) -> Result<Option<u32>, Malformed> {
        Ok(self.optional(key).map(|mut value| value.u32()).transpose()?)
    }

    fn array<const N: usize>(&self, key: u64) -> Result<[u8; N], Malformed> {
        self.required(key)?.bytes()?.try_into().map_err(|_| Malformed)
    }

    /// Returns the text, `None` if it is missing or empty.
    fn text(&self) -> Result<Option<String>, Malformed> {
        let text = self.optional(TEXT).map(|mut value| value.str()).transpose()?;
        Ok(text.filter(|text| !text.is_empty()).map(str::to_owned))
    }

    fn reference(&self, key: u64, is_draft: bool) -> Result<Option<Reference>, Malformed> {
        let Some(mut value) = self.optional(key) else { return Ok(None) };
        if is_draft && let Ok(number) = value.clone().u64() {
            return Ok(Some(Reference::Unsent(MessageNumber(number))));
        }
        if value.array()? != Some(2) {
            return Err(Malformed);
        }
        let from = UserId::new(value.str()?).map_err(|_| Malformed)?;
        let id: [u8; 16] = value.bytes()?.try_into().map_err(|_| Malformed)?;
        Ok(Some(Reference::Sent { from, id: MessageId::from_bytes(id).map_err(|_| Malformed)? }))
    }

    fn emoji(&self) -> Result<Vec<String>, Malformed> {
        let mut value = self.required(EMOJI)?;
        let count = value.array()?.filter(|count| *count <= REACTIONS_MAX as u64).ok_or(Malformed)?;
        let mut emoji = Vec::new();
        for _ in 0..count {
            emoji.push(value.str()?.to_owned());
        }
        if are_reactions(&emoji) { Ok(emoji) } else { Err(Malformed) }
    }
}

fn read_content(bytes: &[u8], is_draft: bool) -> Result<Content, Malformed> {
    let map = Map::read(bytes)?;
    let target = || -> Result<Reference, Malformed> { map.reference(TARGET, is_draft)?.ok_or(Malformed) };
    let version = || -> Result<u64, Malformed> { Ok(map.required(VERSION)?.u64()?) };
    Ok(match map.required(TYPE)?.u64()? {
        TYPE_MESSAGE => {
            let text = map.text()?.unwrap_or_default();
            let file = map.optional(FILE).map(|value| read_file(value.input())).transpose()?;
            if text.is_empty() && file.is_none() {
                return Err(Malformed);
            }
            let reply_to = map.reference(REPLY_TO, is_draft)?;
            Content::Message { text, reply_to, file, lifetime: map.number(LIFETIME)? }
        }
        TYPE_EDIT => {
            let text =
                Some(map.text()?.ok_or(Malformed)?).filter(|text| text != NO_CAPTION).unwrap_or_default();
            Content::Edit { target: target()?, version: version()?, text }
        }
        TYPE_REACTION => Content::Reaction { target: target()?, version: version()?, emoji: map.emoji()? },
        kind @ (TYPE_PIN | TYPE_UNPIN) => Content::Pin { target: target()?, is_on: kind == TYPE_PIN },
        TYPE_DELETION => Content::Deletion { target: target()? },
        TYPE_TIMER => Content::Timer { version: version()?, lifetime: map.number(LIFETIME)? },
        _ => Content::Unknown { target: map.reference(TARGET, is_draft)?, text: map.text()? },
    })
}

fn read_poll(message: &Map<'_>) -> Result<Poll, Malformed> {
    let map = Map::read(message.required(POLL)?.input())?;
    let mut list = map.required(POLL_OPTIONS)?;
    let count = list.array()?.filter(|count| *count <= POLL_OPTIONS_MAX as u64).ok_or(Malformed)?;
    let mut options = Vec::new();
    for _ in 0..count {
        options.push(list.str()?);
    }
    let is_multiple = map.number(POLL_MULTIPLE)? == Some(1);
    Poll::of_message(message.required(TEXT)?.str()?, &options, is_multiple).ok_or(Malformed)
}

fn read_file(bytes: &[u8]) -> Result<FileInfo, Malformed> {
    let map = Map::read(bytes)?;
    let size = map.required(FILE_SIZE)?.u64()?;
    if size > FILE_BYTES_MAX {
        return Err(Malformed);
    }
    let thumbnail = map.optional(FILE_THUMBNAIL).map(|mut value| value.bytes()).transpose()?;
    let thumbnail =
        thumbnail.filter(|bytes| bytes.len() <= THUMBNAIL_BYTES_MAX && picture_type(bytes).is_some());
    Ok(FileInfo {
        id: FileId::from_bytes(map.array(FILE_ID)?),
        key: FileKey::from_bytes(&map.array::<32>(FILE_KEY)?),
        size,
        hash: map.array(FILE_HASH)?,
        name: clean_file_name(map.required(FILE_NAME)?.str()?),
        media_type: clean_media_type(map.required(FILE_TYPE)?.str()?).to_owned(),
        width: map.number(FILE_WIDTH)?,
        height: map.number(FILE_HEIGHT)?,
        duration_ms: map.number(FILE_DURATION)?,
        thumbnail: thumbnail.map(Bytes::copy_from_slice),
    })
}

//! Encoding of messages from a core to an edge.
//!
//! A large message to a group is pushed to many connections of an edge. Its body is sent only with the first of these
//! pushes. For that, writer and reader both remember the last large body.

use std::sync::Arc;

use bytes::Bytes;
use iris_protocol::wire::{Reader, put_name, put_u16, put_u32, put_u64};
use iris_protocol::{DecodeError, relay};
use iris_server_limits::{CORES_MAX, LINK_SHARED_BODY_BYTES};
use iris_types::load::{Level, Load, LoadReport};
use iris_types::request::{ConnectionId, RequestId};
use iris_types::{Body, BodyKind, CellId, Epoch, ErrorCode, Format, InboxEntry, InboxItem, VnodeId};

use super::{FrameError, kind, put_account_bytes, put_frame, put_session, read_account_bytes, read_session};
use crate::ToEdge;

/// Value of `ConnectionId::edge` with which an edge addresses its own connections.
const OWN: u32 = 0;

/// Placeholder that is sent instead of a push's body if the edge already has that body from an earlier push.
const SAME_BODY: &[u8] = b"=";

/// Encoder of a core's messages to one edge. It remembers the last large body, so that it need not send it again.
#[derive(Debug, Default)]
pub struct Writer {
    last_body: Option<Body>,
}

/// Decoder of the messages from one core. It remembers the last large body, because later pushes may refer to it.
#[derive(Debug, Default)]
pub struct MessageReader {
    last_body: Option<Body>,
}

impl Writer {
    /// Appends the frame of a message. Appends nothing for messages that are only for an edge in the same process.
    ///
    /// Most frames begin with the address of a connection:
    ///
    /// ```text
    /// 0   10 connection: event loop (2), slot (4), generation (4)
    /// ```
    ///
    /// Then come in Answer: request id (4), answer. Push: 1 when the body is that of the push before (1), entry.
    /// SyncNeeded: offset (8). Presence and Typing: a frame of the client protocol. Close: error code (2).
    /// Account: length (2), answer. Redirect: cell (2).
    ///
    /// Serving has no address:
    ///
    /// ```text
    /// 0  4  number of vnodes
    /// 4  10 each of them: vnode (2), epoch (8)
    /// ```
    ///
    /// Cores has a number of addresses (2), and for each its length (1) and its text.
    ///
    /// Load has the level (1), the percentage of refused users (1), the waiting time in milliseconds (4) and the room (4).
    ///
    /// Format has its number (2).
    pub fn put(&mut self, out: &mut Vec<u8>, message: &ToEdge) {
        let kind = match message {
            ToEdge::Answer { .. } => kind::ANSWER,
            ToEdge::Account { .. } => kind::ACCOUNT_ANSWER,
            ToEdge::Push { .. } => kind::PUSH,
            ToEdge::SyncNeeded { .. } => kind::SYNC_NEEDED,
            ToEdge::Presence { .. } => kind::PRESENCE,
            ToEdge::Typing { .. } => kind::TYPING,
            ToEdge::Close { .. } => kind::CLOSE,
            ToEdge::Redirect { .. } => kind::REDIRECT,
            ToEdge::Serving(_) => kind::SERVING,
            ToEdge::Cores(_) => kind::CORES,
            ToEdge::Load(_) => kind::LOAD,
            ToEdge::Format(_) => kind::FORMAT,
            ToEdge::VnodesRestarted(_) | ToEdge::RegisterSessions(_) => return,
        };
        put_frame(out, kind, |out| {
            if let Some(session) = message.session() {
                put_session(out, session);
            }
            match message {
                ToEdge::Answer { id, answer, .. } => {
                    put_u32(out, id.0);
                    relay::put_answer(out, answer);
                }
                ToEdge::Account { answer, .. } => put_account_bytes(out, answer),
                ToEdge::Push { entry, .. } => self.put_push(out, entry),
                ToEdge::SyncNeeded { offset, .. } => put_u64(out, offset.0),
                ToEdge::Presence { presence, .. } => relay::put_presence(out, presence),
                ToEdge::Typing { typing, .. } => relay::put_typing(out, typing),
                ToEdge::Close { code, .. } => put_u16(out, *code as u16),
                ToEdge::Redirect { cell, .. } => put_u16(out, cell.0),
                ToEdge::Serving(vnodes) => {
                    put_u32(out, vnodes.len() as u32);
                    for (vnode, epoch) in vnodes.iter() {
                        put_u16(out, vnode.0);
                        put_u64(out, epoch.0);
                    }
                }
                ToEdge::Cores(addresses) => put_cores(out, addresses),
                ToEdge::Load(report) => put_load(out, report),
                ToEdge::Format(format) => put_u16(out, format.0),
                ToEdge::VnodesRestarted(_) | ToEdge::RegisterSessions(_) => {}
            }
        });
    }

    fn put_push(&mut self, out: &mut Vec<u8>, entry: &InboxEntry) {
        let body = body_of(entry).filter(|body| body.bytes().len() >= LINK_SHARED_BODY_BYTES);
        let is_same =
            body.is_some_and(|body| self.last_body.as_ref().is_some_and(|last| is_shared(last, body)));
        out.push(u8::from(is_same));
        if is_same {
            // The placeholder is valid as a body of any kind.
            let without = with_body(entry, |kind| Body::new(kind, Bytes::from_static(SAME_BODY)).ok());
            return relay::put_entry(out, without.as_ref().unwrap_or(entry));
        }
        if let Some(body) = body {
            self.last_body = Some(body.clone());
        }
        relay::put_entry(out, entry);
    }
}

impl MessageReader {
    /// Decodes the payload of a frame of this `kind` from the core.
    ///
    /// # Errors
    /// [`FrameError`] if a core does not send this kind of frame, or if the layout is wrong.
    pub fn read(&mut self, kind: u8, payload: &[u8]) -> Result<ToEdge, FrameError> {
        if !matches!(
            kind,
            kind::SERVING | kind::CORES | kind::LOAD | kind::FORMAT | kind::ANSWER..=kind::REDIRECT
        ) {
            return Err(FrameError::Kind(kind));
        }
        let mut reader = Reader::new(payload);
        let message = self.read_fields(kind, &mut reader);
        let message = message.and_then(|message| reader.finish().map(|()| message));
        message.map_err(|error| FrameError::Payload { kind, error })
    }

    fn read_fields(&mut self, kind: u8, reader: &mut Reader<'_>) -> Result<ToEdge, DecodeError> {
        match kind {
            kind::SERVING => return read_serving(reader),
            kind::CORES => return read_cores(reader),
            kind::LOAD => return read_load(reader),
            kind::FORMAT => return reader.u16().map(Format).map(ToEdge::Format),
            _ => {}
        }
        let session = read_session(reader, OWN)?;
        Ok(match kind {
            kind::ANSWER => {
                let id = RequestId(reader.u32()?);
                ToEdge::Answer { session, id, answer: relay::read_answer(reader)? }
            }
            kind::ACCOUNT_ANSWER => ToEdge::Account { session, answer: read_account_bytes(reader)? },
            kind::PUSH => ToEdge::Push { session, entry: Arc::new(self.read_push(reader)?) },
            kind::SYNC_NEEDED => ToEdge::SyncNeeded { session, offset: reader.offset()? },
            kind::PRESENCE => ToEdge::Presence { session, presence: relay::read_presence(reader)? },
            kind::TYPING => ToEdge::Typing { session, typing: Arc::new(relay::read_typing(reader)?) },
            kind::REDIRECT => ToEdge::Redirect { session, cell: CellId(reader.u16()?) },
            _ => read_close(session, reader)?,
        })
    }

    fn read_push(&mut self, reader: &mut Reader<'_>) -> Result<InboxEntry, DecodeError> {
        let is_same = reader.flag()?;
        let entry = relay::read_entry(reader)?;
        if is_same {
            return with_body(&entry, |_| self.last_body.clone()).ok_or(DecodeError::Value);
        }
        if let Some(body) = body_of(&entry).filter(|body| body.bytes().len() >= LINK_SHARED_BODY_BYTES) {
            self.last_body = Some(body.clone());
        }
        Ok(entry)
    }
}

fn read_close(session: ConnectionId, reader: &mut Reader<'_>) -> Result<ToEdge, DecodeError> {
    // A reason that only a newer core knows: the client may connect again.
    let code = ErrorCode::from_number(reader.u16()?).unwrap_or(ErrorCode::Unavailable);
    Ok(ToEdge::Close { session, code })
}

fn read_serving(reader: &mut Reader<'_>) -> Result<ToEdge, DecodeError> {
    let mut vnodes = Vec::new();
    for _ in 0..reader.u32()? {
        vnodes.push((VnodeId(reader.u16()?), Epoch(reader.u64()?)));
    }
    Ok(ToEdge::Serving(vnodes.into()))
}

/// Appends the payload of a `Cores` frame. Addresses longer than 255 bytes are left out, but no valid configuration has
/// any.
fn put_cores(out: &mut Vec<u8>, addresses: &[String]) {
    let valid = || addresses.iter().filter(|address| u8::try_from(address.len()).is_ok()).take(CORES_MAX);
    put_u16(out, valid().count() as u16);
    valid().for_each(|address| put_name(out, address.as_bytes()));
}

fn read_cores(reader: &mut Reader<'_>) -> Result<ToEdge, DecodeError> {
    let count =
        Some(usize::from(reader.u16()?)).filter(|count| *count <= CORES_MAX).ok_or(DecodeError::Value)?;
    let address = |_| str::from_utf8(reader.name()?).map(str::to_owned).map_err(|_| DecodeError::Value);
    Ok(ToEdge::Cores((0..count).map(address).collect::<Result<_, _>>()?))
}

fn put_load(out: &mut Vec<u8>, LoadReport { load, room }: &LoadReport) {
    out.extend_from_slice(&[load.level.number(), load.refused_percent]);
    put_u32(out, load.wait_ms);
    put_u32(out, *room);
}

fn read_load(reader: &mut Reader<'_>) -> Result<ToEdge, DecodeError> {
    // A level that only a newer core knows counts as the highest.
    let level = Level::from_number(reader.u8()?).unwrap_or(Level::ShedsSends);
    let load = Load { level, refused_percent: reader.u8()?.min(100), wait_ms: reader.u32()? };
    Ok(ToEdge::Load(LoadReport { load, room: reader.u32()? }))
}

fn body_of(entry: &InboxEntry) -> Option<&Body> {
    if let InboxItem::Message(message) = &entry.item { Some(&message.body) } else { None }
}

/// Returns a copy of `entry` in which the message's body is replaced by the result of `body`, which gets the kind of
/// the old body. `None` if the entry contains no message, or if `body` returns `None`.
fn with_body(entry: &InboxEntry, body: impl FnOnce(BodyKind) -> Option<Body>) -> Option<InboxEntry> {
    let InboxItem::Message(message) = &entry.item else { return None };
    let item = InboxItem::Message(message.clone());
    Some(InboxEntry { offset: entry.offset, item: item.try_map_body(|before| body(before.kind()))? })
}

/// Returns `true` if both bodies have the same kind and point to the same bytes in memory. The contents are not
/// compared, because that would cost as much as sending them.
fn is_shared(one: &Body, other: &Body) -> bool {
    one.kind() == other.kind()
        && one.bytes().as_ptr() == other.bytes().as_ptr()
        && one.bytes().len() == other.bytes().len()
}

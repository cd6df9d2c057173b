//! Encoding of messages from an edge to a core.
//!
//! Each message names the vnode that has to process it, and that vnode's epoch. If the core computes another vnode for
//! the message, it closes the link, because the two programs then disagree about the placement of users.

use iris_protocol::wire::{Reader, put_name, put_u16, put_u32, put_u64};
use iris_protocol::{DecodeError, relay};
use iris_types::request::{ConnectionId, CursorCheck, Login, Registration, Request, RequestId, TokenInfo};
use iris_types::{DeviceId, Epoch, ErrorCode, VnodeId};

use super::{FrameError, kind, put_account_bytes, put_frame, put_session, read_account_bytes, read_session};
use crate::{Routed, ToCore};

/// Number of the tagged field that marks a request as bulk. It is empty.
const BULK_TAG: u8 = 1;

/// A decoded frame from an edge: a message for a vnode, or a request that has to be refused.
#[derive(Clone, Debug)]
pub enum FromEdge {
    Message {
        vnode: VnodeId,
        routed: Routed,
    },
    /// A request that is invalid, or that only a newer version knows. The core's end of the link refuses it with
    /// `code`, and no worker sees it.
    Refused {
        session: ConnectionId,
        id: RequestId,
        code: ErrorCode,
    },
}

/// Appends the frame of a message for `vnode`.
///
/// ```text
/// 0   2  vnode
/// 2   8  epoch
/// 10  10 connection: event loop (2), slot (4), generation (4)
/// ```
///
/// Attach goes on with:
///
/// ```text
/// 20  1  length of the user's name, u
///     u  user
///     1  length of the device's name, d
///     d  device
///     33 token: id (16), issued at (8), expires at (8), 1 when it names the device
///     16 nonce
///     8  the device's clock, Unix milliseconds
/// ```
///
/// Register, after the token:
///
/// ```text
///     8  time of the login by the core's clock
///     8  last offset that the device has acknowledged
///     w  watched users: a Watch frame of the client protocol
/// ```
///
/// Detach has only the user. Account has the user, and the call behind its length (2). Request has user and device, and then:
///
/// ```text
///     4  request id
///     1  1: the edge itself has sent the entry at the cursor of this Sync
///     r  frame of the client protocol
///        tagged fields: 1, the request is bulk (empty)
/// ```
pub fn put_message(out: &mut Vec<u8>, vnode: VnodeId, Routed { epoch, message }: &Routed) {
    let kind = match message {
        ToCore::Attach { .. } => kind::ATTACH,
        ToCore::Register { .. } => kind::REGISTER,
        ToCore::Detach { .. } => kind::DETACH,
        ToCore::Request { .. } => kind::REQUEST,
        ToCore::Account { .. } => kind::ACCOUNT_CALL,
    };
    put_frame(out, kind, |out| {
        put_u16(out, vnode.0);
        put_u64(out, epoch.0);
        put_session(out, message.session());
        match message {
            ToCore::Attach { login, .. } => {
                put_name(out, login.user.as_bytes());
                put_name(out, login.device.as_bytes());
                put_token(out, &login.token);
                out.extend_from_slice(&login.nonce);
                put_u64(out, login.at.0);
            }
            ToCore::Register { registration, .. } => {
                put_name(out, registration.user.as_bytes());
                put_name(out, registration.device.as_bytes());
                put_token(out, &registration.token);
                put_u64(out, registration.logged_in_at.0);
                put_u64(out, registration.acknowledged.0);
                relay::put_watched(out, &registration.watched);
            }
            ToCore::Detach { user, .. } => put_name(out, user.as_bytes()),
            ToCore::Account { user, call, .. } => {
                put_name(out, user.as_bytes());
                put_account_bytes(out, call);
            }
            ToCore::Request { user, device, id, request, is_bulk, .. } => {
                put_name(out, user.as_bytes());
                put_name(out, device.as_bytes());
                put_u32(out, id.0);
                out.push(u8::from(matches!(
                    request,
                    Request::ReadInbox { check: CursorCheck::PreviousPage, .. }
                )));
                relay::put_request(out, request);
                if *is_bulk {
                    out.push(BULK_TAG);
                    put_u16(out, 0);
                }
            }
        }
    });
}

/// Decodes the payload of a frame from an edge. `edge` is the number that the core has given that edge, and becomes
/// part of the message's connection id.
///
/// # Errors
/// [`FrameError`] if an edge does not send this kind of frame, or if the layout is wrong.
pub fn read_message(kind: u8, payload: &[u8], edge: u32) -> Result<FromEdge, FrameError> {
    if !matches!(kind, kind::ATTACH | kind::REGISTER | kind::DETACH | kind::REQUEST | kind::ACCOUNT_CALL) {
        return Err(FrameError::Kind(kind));
    }
    read(kind, payload, edge).map_err(|error| FrameError::Payload { kind, error })
}

fn read(kind: u8, payload: &[u8], edge: u32) -> Result<FromEdge, DecodeError> {
    let mut reader = Reader::new(payload);
    let (vnode, epoch) = (VnodeId(reader.u16()?), Epoch(reader.u64()?));
    let session = read_session(&mut reader, edge)?;
    let user = reader.user()?;
    let mut message = match kind {
        kind::DETACH => ToCore::Detach { session, user },
        kind::ACCOUNT_CALL => ToCore::Account { session, user, call: read_account_bytes(&mut reader)? },
        kind::ATTACH => {
            let (device, token) = (read_device(&mut reader)?, read_token(&mut reader)?);
            let login = Login { user, device, token, nonce: reader.array()?, at: reader.timestamp()? };
            ToCore::Attach { session, login }
        }
        kind::REGISTER => {
            let (device, token) = (read_device(&mut reader)?, read_token(&mut reader)?);
            let (logged_in_at, acknowledged) = (reader.timestamp()?, reader.offset()?);
            let watched = relay::read_watched(&mut reader)?;
            let registration = Registration { user, device, token, logged_in_at, acknowledged, watched };
            ToCore::Register { session, registration }
        }
        _ => {
            let (device, id) = (read_device(&mut reader)?, RequestId(reader.u32()?));
            let has_entry = reader.flag()?;
            match relay::read_request(&mut reader)? {
                Ok(Request::ReadInbox { after, .. }) if has_entry => {
                    let request = Request::ReadInbox { after, check: CursorCheck::PreviousPage };
                    ToCore::Request { session, user, device, id, request, is_bulk: false }
                }
                Ok(request) => ToCore::Request { session, user, device, id, request, is_bulk: false },
                Err(code) => {
                    reader.finish()?;
                    return Ok(FromEdge::Refused { session, id, code });
                }
            }
        }
    };
    reader.finish_with(|tag, _| {
        if let (BULK_TAG, ToCore::Request { is_bulk, .. }) = (tag, &mut message) {
            *is_bulk = true;
        }
        Ok(())
    })?;
    Ok(FromEdge::Message { vnode, routed: Routed { epoch, message } })
}

fn put_token(out: &mut Vec<u8>, token: &TokenInfo) {
    out.extend_from_slice(&token.id);
    put_u64(out, token.issued_at.0);
    put_u64(out, token.expires_at.0);
    out.push(u8::from(token.is_bound));
}

fn read_token(reader: &mut Reader<'_>) -> Result<TokenInfo, DecodeError> {
    Ok(TokenInfo {
        id: reader.array()?,
        issued_at: reader.timestamp()?,
        expires_at: reader.timestamp()?,
        is_bound: reader.flag()?,
    })
}

fn read_device(reader: &mut Reader<'_>) -> Result<DeviceId, DecodeError> {
    DeviceId::from_bytes(reader.name()?).map_err(|_| DecodeError::Value)
}

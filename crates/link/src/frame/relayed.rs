//! Frames on the links between an edge, two gateways and an owner. All three links have the same frames.
//!
//! A *route* leads to one owner. Its number is chosen by the end that is nearer to the owner, and the number of an edge by
//! the other end. Both are valid on one link only, and are never used again there.
//!
//! | kind | direction | payload |
//! |---|---|---|
//! | offer | to the edges | route (8), cell (2), a frame `Serving` or `Load` |
//! | withdrawal | to the edges | route (8) |
//! | carried | both | route (8), edge (8), a frame for one session |
//! | busy | to the edges | route (8), edge (8), connection (10), request id (4) |
//! | edge ended | both | edge (8) |

use iris_protocol::DecodeError;
use iris_protocol::wire::{Reader, put_u16, put_u32, put_u64};
use iris_types::CellId;
use iris_types::placement::VnodeCount;
use iris_types::request::{ConnectionId, RequestId};

use super::to_edge::{MessageReader, Writer};
use super::{FrameError, kind, put_frame, put_session, read_session};
use crate::{LinkError, ToEdge};

/// Number of a route on one link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RouteId(pub(crate) u64);

/// Number of an edge on one link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EdgeId(pub(crate) u64);

/// A frame to or from a gateway.
#[derive(Debug)]
pub(crate) enum Relayed<'a> {
    /// The vnodes or the load of an owner in `cell`. The first offer opens the route.
    Offer { route: RouteId, cell: CellId, message: ToEdge },
    /// A link of the route has ended, so messages may be lost.
    Withdrawal { route: RouteId },
    /// A frame between an edge and an owner.
    Carried { route: RouteId, edge: EdgeId, kind: u8, payload: &'a [u8] },
    /// A gateway has dropped this request, because it had no room.
    Busy { route: RouteId, edge: EdgeId, session: ConnectionId, id: RequestId },
    /// To the owners: a link to the edge has ended. To the edge: an owner takes nothing from it any more.
    EdgeEnded { edge: EdgeId },
}

impl<'a> Relayed<'a> {
    /// Appends the frame to `out`.
    pub(crate) fn put(&self, out: &mut Vec<u8>) {
        match self {
            Self::Offer { route, cell, message } => put_frame(out, kind::OFFER, |out| {
                put_u64(out, route.0);
                put_u16(out, cell.0);
                Writer::default().put(out, message);
            }),
            Self::Withdrawal { route } => put_frame(out, kind::WITHDRAWAL, |out| put_u64(out, route.0)),
            Self::Carried { route, edge, kind, payload } => put_carried(out, *route, *edge, |out| {
                put_frame(out, *kind, |out| out.extend_from_slice(payload));
            }),
            Self::Busy { route, edge, session, id } => put_frame(out, kind::BUSY, |out| {
                put_u64(out, route.0);
                put_u64(out, edge.0);
                put_session(out, *session);
                put_u32(out, id.0);
            }),
            Self::EdgeEnded { edge } => put_frame(out, kind::EDGE_ENDED, |out| put_u64(out, edge.0)),
        }
    }

    /// Decodes the payload of a frame of this `kind`, in a deployment with this number of `vnodes`.
    pub(crate) fn read(kind: u8, payload: &'a [u8], vnodes: VnodeCount) -> Result<Self, LinkError> {
        if !(kind::OFFER..=kind::EDGE_ENDED).contains(&kind) {
            return Err(FrameError::Kind(kind).into());
        }
        let frame = Self::read_fields(kind, payload).map_err(|error| FrameError::Payload { kind, error })?;
        if let Self::Offer { message: ToEdge::Serving(list), .. } = &frame
            && list.iter().any(|(vnode, _)| u32::from(vnode.0) >= vnodes.get())
        {
            return Err(LinkError::Placement);
        }
        Ok(frame)
    }

    fn read_fields(kind: u8, payload: &'a [u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let number = reader.u64()?;
        let route = RouteId(number);
        let frame = match kind {
            kind::OFFER => {
                let cell = CellId(reader.u16()?);
                let (kind, payload) = read_inner(&mut reader)?;
                match MessageReader::default().read(kind, payload) {
                    Ok(message @ (ToEdge::Serving(_) | ToEdge::Load(_))) => {
                        Self::Offer { route, cell, message }
                    }
                    _ => return Err(DecodeError::Value),
                }
            }
            kind::WITHDRAWAL => Self::Withdrawal { route },
            kind::CARRIED => {
                let edge = EdgeId(reader.u64()?);
                let (kind, payload) = read_inner(&mut reader)?;
                Self::Carried { route, edge, kind, payload }
            }
            kind::BUSY => {
                let edge = EdgeId(reader.u64()?);
                let session = read_session(&mut reader, 0)?;
                Self::Busy { route, edge, session, id: RequestId(reader.u32()?) }
            }
            _ => Self::EdgeEnded { edge: EdgeId(number) },
        };
        reader.finish().map(|()| frame)
    }
}

/// Appends a frame [`Relayed::Carried`] to `out`. `write` appends the frame that it carries.
pub(crate) fn put_carried(out: &mut Vec<u8>, route: RouteId, edge: EdgeId, write: impl FnOnce(&mut Vec<u8>)) {
    put_frame(out, kind::CARRIED, |out| {
        put_u64(out, route.0);
        put_u64(out, edge.0);
        write(out);
    });
}

/// Reads a frame within a frame, and returns its kind and payload.
fn read_inner<'a>(reader: &mut Reader<'a>) -> Result<(u8, &'a [u8]), DecodeError> {
    let length = reader.u32()?;
    let (kind, payload) = reader.bytes(length as usize)?.split_first().ok_or(DecodeError::Value)?;
    Ok((*kind, payload))
}

//! Reads the row of a file, and then its message. So a file ends with its message, however that ends.

use std::ops::Range;

use bytes::Bytes;
use iris_tables::{Direction, Table};
use iris_types::{ErrorCode, Seq, VnodeId};
use iris_vnode::account::FileCall;
use iris_vnode::page::Row;
use iris_vnode::removal::Redaction;
use iris_vnode::rows::{self, MessageRow};
use iris_vnode::{ChunkNumber, Malformed};

use super::collect_file::{finish_collect, keep};
use super::file_call::finish_call;
use super::open_file::finish_open;
use super::state::{FileRead, Found, Purpose};
use crate::answers::refuse;
use crate::commands::Caller;
use crate::context::Context;
use crate::loading::state::{Page, PageKind, RowRange};
use crate::memory::vnodes::Vnodes;
use crate::removal::cutoff::{cutoff, final_cutoff};
use crate::requests::page::read_page;

/// Number of uploads with one id that are looked at. An honest device repeats an id only after its upload has expired.
const SAME_ID_ROWS: usize = 8;

/// Starts to read the file that has one of `keys`.
pub(super) fn read_file(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    vnode: VnodeId,
    keys: Range<Bytes>,
    purpose: Purpose,
) {
    let direction = Direction::Forward;
    let rows = RowRange { vnode, table: Table::Files, keys, direction, count: SAME_ID_ROWS, first: None };
    read_page(vnodes, cx, caller, rows, PageKind::File(Box::new(FileRead { purpose, found: None })));
}

/// Handles the `rows` that were read in `vnode`. Returns the next read, or `None` if the caller has been answered.
pub(crate) fn file_rows_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    vnode: VnodeId,
    read: FileRead,
    rows: &[Row],
) -> Option<Page> {
    let FileRead { purpose, found } = read;
    let cutoff = match purpose {
        Purpose::Open { .. } | Purpose::Call { .. } => cutoff(cx),
        Purpose::Collect { .. } => final_cutoff(cx),
    };
    let Some(redaction) = vnodes.get(vnode).map(|hosted| hosted.purge_rows.redaction(cutoff)) else {
        cx.defect("a file of a vnode that is not on this worker");
        return None;
    };
    let result = match found {
        Some(found) => has_file(&redaction, &found, rows).map(|has_file| Some((found, has_file))),
        None => match first_bound(rows) {
            Ok(Some(found)) if found.row.is_removed => Ok(Some((found, false))),
            // A change does not depend on the message.
            Ok(Some(found)) if matches!(purpose, Purpose::Call { call, .. } if call != FileCall::Check) => {
                Ok(Some((found, true)))
            }
            Ok(Some(found)) if purpose.concerns(found.row.seq) => {
                return Some(message_page(caller, vnode, purpose, found));
            }
            other => other.map(|_| None),
        },
    };
    match (purpose, result) {
        (_, Err(_)) => refuse(cx, &caller, ErrorCode::DataCorrupt, ChunkNumber::default()),
        (Purpose::Open { may_read, .. }, Ok(Some((found, true)))) => {
            finish_open(cx, &caller, Some(&found), may_read)
        }
        (Purpose::Open { may_read, .. }, Ok(_)) => finish_open(cx, &caller, None, may_read),
        (Purpose::Collect { read_at }, Ok(Some((found, false)))) => {
            finish_collect(vnodes, cx, caller, found, read_at)
        }
        (Purpose::Collect { .. }, Ok(_)) => keep(cx, &caller),
        (Purpose::Call { call, read_at }, Ok(found)) => {
            let living = found.and_then(|(found, is_living)| is_living.then_some(found));
            finish_call(vnodes, cx, caller, call, living, read_at);
        }
    }
    None
}

impl Purpose {
    fn concerns(&self, seq: Seq) -> bool {
        match self {
            Self::Open { visible, .. } => visible.iter().any(|(first, last)| (*first..=*last).contains(&seq)),
            Self::Collect { .. } | Self::Call { .. } => true,
        }
    }
}

/// Returns the upload that was the first to get a message. Members learn the id from that message, and may use it again.
fn first_bound(rows: &[Row]) -> Result<Option<Found>, Malformed> {
    let mut bound = Vec::new();
    for row in rows.iter().filter(|(_, value)| !Table::Files.is_removed(value)) {
        let (stored, row) = rows::read_file(row)?;
        if row.seq != Seq::ZERO {
            bound.push(Found { stored, row });
        }
    }
    Ok(bound.into_iter().min_by_key(|found| found.row.seq))
}

fn message_page(caller: Caller, vnode: VnodeId, purpose: Purpose, found: Found) -> Page {
    let key = |seq| rows::message_key(found.stored.conversation, Seq(seq));
    let seq = found.row.seq.0;
    let rows = RowRange {
        vnode,
        table: Table::Messages,
        keys: key(seq)..key(seq.saturating_add(1)),
        direction: Direction::Forward,
        count: 1,
        first: Some(seq),
    };
    let kind = PageKind::File(Box::new(FileRead { purpose, found: Some(found) }));
    Page { caller, rows, memory: Vec::new(), kind }
}

/// Returns `true` if the message in `rows` is neither removed nor expired.
fn has_file(redaction: &Redaction, found: &Found, rows: &[Row]) -> Result<bool, Malformed> {
    let (_, value) = rows.first().ok_or(Malformed("message of a file"))?;
    let message = MessageRow::decode(value.clone())?;
    let is_removed = redaction.covers_file(found.stored)
        || redaction.covers((found.stored.conversation, found.row.seq), &message);
    Ok(message.body.attributes().file == Some(found.stored.file) && !is_removed)
}

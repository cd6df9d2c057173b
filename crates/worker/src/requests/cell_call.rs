//! Runs the calls about the rows that a cell keeps for itself.
//!
//! They are relayed even within one worker, because a relay is repeated if its vnode moves.

use iris_types::{CellId, ErrorCode, Format, VnodeId};
use iris_vnode::account::{AccountAnswer, AccountCall, CellCall, Shard};
use iris_vnode::{Event, open_group};

use crate::admin::{AdminAnswer, AdminCommand};
use crate::answers::answer_admin;
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::lifecycle::Phase;
use crate::loading::state::Listing;
use crate::memory::vnodes::Vnodes;
use crate::relays::send::{refuse_relay, relay_in};
use crate::relays::state::Origin;
use crate::requests::directory::{read_listing, write_rows};

/// Passes a call on to the vnode with its rows, in `cell` or else in this cell.
pub(crate) fn relay_cell_call(cx: &mut Context, origin: Origin, cell: Option<CellId>, call: CellCall) {
    let other = cell.and_then(|cell| cx.config.cells.other(cell));
    // The caller's configuration may have a cell that this core does not know yet.
    let is_known = other.is_none_or(|cell| cx.config.cells.is_other(cell));
    let Some(user) = call.addressee().ok().filter(|_| is_known) else {
        return refuse_relay(cx, origin, ErrorCode::Unavailable.into());
    };
    let command = AdminCommand::Account { user, call: Box::new(AccountCall::InCell { cell, call }) };
    let vnode = command.home(cx.config.vnodes);
    relay_in(cx, origin, other, vnode, |reply_to| Ephemeral::Admin { reply_to, command });
}

/// Runs a call for a vnode that this worker serves. The answer goes to `reply_to`.
pub(crate) fn run_cell_call(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    reply_to: ReplyTo,
    call: CellCall,
) {
    // The sender repeats the call, for the next owner, or until this worker has learnt of the new format, too.
    if cx.lifecycle.phase != Phase::Serving || cx.format < Format::CELL_DIRECTORIES {
        return;
    }
    let Some(id) = cx.relays.run_for(reply_to) else { return }; // The call is running already.
    let listing = match call {
        CellCall::CopySettings { changes } => {
            return write_rows(vnodes, cx, vnode, id, changes.into_iter().map(Event::Setting));
        }
        CellCall::Record { entry } => {
            return write_rows(
                vnodes,
                cx,
                vnode,
                id,
                [Event::Audited { id: entry.id, entry: entry.encode() }],
            );
        }
        CellCall::WriteRow { row, value } => {
            return write_rows(vnodes, cx, vnode, id, [Event::KeyRow { key: row.keys().start, value }]);
        }
        CellCall::Index { manager, user } => {
            return write_rows(vnodes, cx, vnode, id, [Shard::index(manager.as_ref(), &user)]);
        }
        CellCall::WriteExternalId { id: external, user } => {
            return write_rows(vnodes, cx, vnode, id, [external.index(&user)]);
        }
        CellCall::IndexOpenGroup { group } => {
            return write_rows(vnodes, cx, vnode, id, [open_group::index(group)]);
        }
        CellCall::CountCells { .. } => {
            let answer = AccountAnswer::Cells { count: cx.config.cells.count().into() };
            return answer_admin(cx, id, AdminAnswer::Account(Box::new(answer)));
        }
        CellCall::ReadOpenGroups { after } => Listing::OpenGroups { after },
        CellCall::ReadRow { row } => Listing::Row(row),
        CellCall::ReadExternalId { id } => Listing::ExternalId(id),
        CellCall::Place { user } => Listing::Place(user),
        CellCall::ScanUsers { from } => Listing::Homes(from),
        CellCall::ReadSettings => Listing::Settings,
        CellCall::ReadAudit { before } => Listing::Audit { before },
        CellCall::List { user, words } => Listing::Replaced { user, words },
        CellCall::ReadUsers { shard, after } => Listing::Shard { shard, after },
        CellCall::ReadIndex { shard, manager, after } => Listing::Index { shard, manager, after },
        CellCall::Search { shard, search } => Listing::Search { shard, search },
    };
    read_listing(vnodes, cx, vnode, id, listing);
}

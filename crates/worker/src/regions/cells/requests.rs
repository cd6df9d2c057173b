//! Passes requests on to the cell that decides them. Messages are queued. Everything else is a relay, which is refused with
//! `unavailable` if that cell does not answer.

use iris_server_limits::{CELL_RELAYS_MAX, LARGE_RELAY_BYTES, LARGE_RELAYS_MAX};
use iris_types::keys::{KeyRequest, KeySubject};
use iris_types::request::{Request, SendMessage};
use iris_types::{
    CellId, ChangeGroup, Durability, ErrorCode, GroupChange, Refusal, Target, Timestamp, VnodeId,
};
use iris_vnode::ChunkNumber;
use iris_vnode::read_roster::RosterPart;
use iris_vnode::send_message::{DedupLookup, check_id};

use crate::admin::{AdminCommand, GroupCommand};
use crate::admission::overload::{BUSY_RETRY_MS, change_refusal, deletion_refusal};
use crate::admission::send_quota::consume_quota;
use crate::answers::refuse;
use crate::commands::{Caller, ConversationCommand, QueuedCommand};
use crate::context::Context;
use crate::ephemeral::{Ephemeral, RemoteCaller, ReplyTo};
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::regions::cells::arrivals::target_of;
use crate::regions::cells::locations::{send_to_home, tell_home};
use crate::regions::cells::queued::{queue_again, queue_message};
use crate::regions::cells::state::TwinStream;
use crate::relays::send::{relay_in, relay_to_user};
use crate::relays::state::Origin;
use crate::routing::send_ephemeral_in;

/// Returns `true` if a message for another cell is queued. A guaranteed one is relayed instead, because only the cell of
/// its conversation can say that all copies have it. So is one whose id is too old or in the future. The client may
/// give it a new id after the refusal, and only that cell knows that it has no copy of the message, and will accept none.
pub(crate) fn is_queued(send: &SendMessage, now: Timestamp) -> bool {
    send.durability != Durability::Guaranteed && check_id(send.id, now, &DedupLookup::default()).is_ok()
}

/// Passes a command for the conversation in `slot` on to its `home`.
#[cold]
pub(crate) fn pass_to_home(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    home: CellId,
    pending: QueuedCommand,
) {
    let QueuedCommand { caller, command, .. } = pending;
    let of_relay = ReplyTo::behind(caller.session).map(|reply_to| reply_to.cell);
    let sender = of_relay.or(TwinStream::behind(caller.session).map(|stream| stream.from));
    // A read must not write to a full disk or log. The next command tells the cell then.
    if let Some(cell) = sender.filter(|_| change_refusal(cx).is_none()) {
        cx.log.open_chunk(&cx.config.limits);
        tell_home(vnodes, cx, slot, cell);
    }
    let Some(state) = vnodes.conversations.get(slot) else {
        return cx.defect("a command without its conversation");
    };
    let (vnode, target) = (state.vnode, target_of(&state.participants, state.id, &caller.user));
    if let Some(reply_to) = ReplyTo::behind(caller.session) {
        // The worker that has relayed the command repeats it, and gets the answer straight from the home.
        return match relayed_again(reply_to, &caller, command, target.clone()) {
            Some(message) if caller.is_passed_on() => send_ephemeral_in(cx, Some(home), vnode, message),
            Some(message) => send_to_home(cx, state, &caller.user, &target, message),
            None => refuse(cx, &caller, ErrorCode::Unavailable, ChunkNumber::default()),
        };
    }
    match command {
        ConversationCommand::Send(send) if let Some(stream) = TwinStream::behind(caller.session) => {
            queue_again(vnodes, cx, (stream, home), caller, send)
        }
        ConversationCommand::Send(send) if is_queued(&send, cx.clocks.now) => {
            match deletion_refusal(cx, &send.body) {
                // Only the home knows if a deletion removes something.
                Some(refusal) => refuse(cx, &caller, refusal, ChunkNumber::default()),
                None => queue_message(vnodes, cx, (vnode, home), &caller, send),
            }
        }
        command => {
            if command.id().is_some() {
                consume_quota(vnodes, cx, &caller.user, 0);
            }
            match request_of(command, &target) {
                Some(request) => relay_request(cx, caller, Some(home), vnode, request),
                None => cx.defect("a command of a client that no request makes"),
            }
        }
    }
}

/// Returns the request of a client that has become `command`. `None` for commands that are relayed from the start.
fn request_of(command: ConversationCommand, target: &Target) -> Option<Request> {
    Some(match (command, target) {
        (ConversationCommand::Send(send), _) => Request::SendMessage(send),
        (ConversationCommand::Create(create), _) => Request::CreateGroup(create),
        (ConversationCommand::Change(change), _) => Request::ChangeGroup(change),
        (ConversationCommand::ReadHistory(read), _) => Request::ReadHistory(read),
        (ConversationCommand::ReadGroup, Target::Group(group)) => Request::ReadGroup { group: *group },
        (ConversationCommand::ReadRoster(read, RosterPart::All), _) => Request::ReadRoster(read),
        (ConversationCommand::ReadRoster(read, RosterPart::Askers), _) => Request::ListAskers(read),
        (ConversationCommand::ReadPins, _) => Request::ReadPins(target.clone()),
        (ConversationCommand::Block(block), _) => Request::BlockUser(block),
        (ConversationCommand::PutKeyEvent(put), _) => KeyRequest::PutKeyEvent(*put).into(),
        (ConversationCommand::PutKeyEventPart(put), _) => KeyRequest::PutKeyEventPart(*put).into(),
        (ConversationCommand::ReadKeyLog(read), _) => KeyRequest::ReadKeyLog(read).into(),
        (ConversationCommand::ReadKeyEvent(read), _) => KeyRequest::ReadKeyEvent(read).into(),
        (ConversationCommand::CreateFile(create), _) => Request::CreateFile(create),
        (ConversationCommand::OpenFile(open), _) => Request::OpenFile(open),
        (ConversationCommand::ChangeHook(change), _) => Request::ChangeHook(change),
        (ConversationCommand::ListHooks, Target::Group(group)) => Request::ListHooks { group: *group },
        (
            ConversationCommand::ReadGroup
            | ConversationCommand::ListHooks
            | ConversationCommand::Post(_)
            | ConversationCommand::RevokeHook(_)
            | ConversationCommand::CloseAgain(_)
            | ConversationCommand::ReadOpenGroup
            | ConversationCommand::Picture(_)
            | ConversationCommand::OperateHooks(_)
            | ConversationCommand::ReadReceipts(..)
            | ConversationCommand::MarkSuspended
            | ConversationCommand::CollectFile(_)
            | ConversationCommand::File(_)
            | ConversationCommand::ReadOverview(_)
            | ConversationCommand::HandOver(..),
            _,
        ) => return None,
    })
}

/// Returns the message with which a worker has relayed `command`.
fn relayed_again(
    reply_to: ReplyTo,
    caller: &Caller,
    command: ConversationCommand,
    target: Target,
) -> Option<Ephemeral> {
    let user = caller.user.clone();
    let command = match (command, target) {
        (command, target) if caller.id == ReplyTo::CLIENT_REQUEST => {
            let asker = RemoteCaller { reply_to, user, device: caller.device.clone() };
            return Some(Ephemeral::Request { asker, request: Box::new(request_of(command, &target)?) });
        }
        (ConversationCommand::ReadReceipts(read, shows_reads), _) => {
            let asker = RemoteCaller { reply_to, user, device: caller.device.clone() };
            return Some(Ephemeral::Receipts { asker, read, shows_reads });
        }
        (ConversationCommand::Change(ChangeGroup { id, group, change: GroupChange::Leave }), _) => {
            GroupCommand::Leave { group, id }
        }
        (ConversationCommand::Change(ChangeGroup { id, group, change: GroupChange::Join }), _) => {
            GroupCommand::JoinDefault { group, id }
        }
        (ConversationCommand::ReadOpenGroup, Target::Group(group)) => GroupCommand::ReadOpen { group },
        (ConversationCommand::Picture(call), Target::Group(group)) => GroupCommand::Picture { group, call },
        (ConversationCommand::ReadOverview(after), Target::Group(group)) => {
            GroupCommand::Read { group, after }
        }
        (ConversationCommand::HandOver(id, successor), Target::Group(group)) => {
            GroupCommand::HandOver { group, id, successor }
        }
        (ConversationCommand::MarkSuspended, Target::User(other)) => GroupCommand::MarkSuspended { other },
        (ConversationCommand::Send(send), _) => GroupCommand::Send(Box::new(send)),
        (ConversationCommand::Post(post), _) => GroupCommand::Post(post),
        (ConversationCommand::OperateHooks(call), _) => GroupCommand::Hooks(call),
        _ => return None,
    };
    Some(Ephemeral::Admin { reply_to, command: AdminCommand::Groups { user, command } })
}

/// Relays the request of a client from `vnode` to its twin in `cell`. Without a cell it goes to the home of the
/// user whose keys it is about.
#[cold]
pub(crate) fn relay_request(
    cx: &mut Context,
    caller: Caller,
    cell: Option<CellId>,
    vnode: VnodeId,
    request: Request,
) {
    let most = if request.heap_bytes() >= LARGE_RELAY_BYTES { LARGE_RELAYS_MAX } else { CELL_RELAYS_MAX };
    if cx.relays.count() >= most {
        return refuse(cx, &caller, Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS), ChunkNumber::default());
    }
    let Caller { session, id, user, device, .. } = caller;
    let owner = match &request {
        Request::Keys(keys) if let KeySubject::User(owner) = keys.subject(&user) => Some(owner.clone()),
        _ => None,
    };
    let origin = Origin::Request { session, id, home: vnode };
    let message = |reply_to| Ephemeral::Request {
        asker: RemoteCaller { reply_to, user, device },
        request: Box::new(request),
    };
    match owner {
        Some(owner) => relay_to_user(cx, origin, &owner, message),
        None => relay_in(cx, origin, cell, vnode, message),
    }
}

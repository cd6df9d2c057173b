//! Lists a user's conversations, leaves the groups and marks the others, for an operator who has suspended the user.
//! Also finds the groups in which that was left undone, and gives them a new owner, and sends the messages of a lost
//! region again.
//!
//! They run as ordinary requests of the user, so ownership passes on and members are told as always. They are relayed
//! even within one worker, because a relay is repeated if its vnode moves.

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{ListConversations, RequestId};
use iris_types::{ChangeGroup, DeviceId, GroupChange, Target, UserId};

use crate::admin::GroupCommand;
use crate::commands::enqueue::{conversation_change, conversation_command};
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::files::file_call::{queue_file_call, scan_files};
use crate::files::state::{Collection, FileCommand};
use crate::loading::state::Listing;
use crate::memory::vnodes::Vnodes;
use crate::requests::change_group::change_group;
use crate::requests::directory::read_listing;
use crate::requests::hook_call::queue_hook_call;
use crate::requests::hooks::post_notice;
use crate::requests::list_conversations::list_conversations;
use crate::requests::send_message::send_message;

/// Runs a command whose vnode this worker serves. The answer goes to `reply_to`.
pub(crate) fn run_group_command(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    reply_to: ReplyTo,
    user: UserId,
    command: GroupCommand,
) {
    // No request looks at the name of the device.
    let Ok(device) = DeviceId::new("operator") else { return cx.defect("a name that is not valid") };
    let caller =
        Caller { session: reply_to.stand_in(), id: RequestId(0), user, device, arrived: cx.clocks.mono };
    match command {
        GroupCommand::List { after } => {
            list_conversations(
                vnodes,
                cx,
                caller,
                &ListConversations { after, limit: PAGE_ITEMS_MAX as u16 },
            );
        }
        GroupCommand::Leave { group, id } => {
            change_group(vnodes, cx, caller, ChangeGroup { id, group, change: GroupChange::Leave });
        }
        GroupCommand::Scan { from } => {
            if let Some(id) = cx.relays.run_for(reply_to) {
                let count = cx.config.vnodes;
                read_listing(vnodes, cx, from.home(count), id, Listing::Groups { from, count });
            }
        }
        GroupCommand::ScanFiles { from } => scan_files(vnodes, cx, reply_to, from, false),
        GroupCommand::ScanFileRows { from } => scan_files(vnodes, cx, reply_to, from, true),
        GroupCommand::File { stored, other, call } => {
            queue_file_call(vnodes, cx, caller, other, FileCommand::of(stored, call));
        }
        GroupCommand::CollectFile { stored, other } => {
            let target = other.map_or(Target::Group(stored.conversation), Target::User);
            let command = ConversationCommand::CollectFile(Collection::of(stored));
            conversation_command(vnodes, cx, caller, &target, command);
        }
        GroupCommand::Read { group, after } => {
            conversation_command(
                vnodes,
                cx,
                caller,
                &Target::Group(group),
                ConversationCommand::ReadOverview(after),
            );
        }
        GroupCommand::HandOver { group, id, successor } => {
            conversation_change(
                vnodes,
                cx,
                caller,
                &Target::Group(group),
                ConversationCommand::HandOver(id, successor),
            );
        }
        GroupCommand::Send(send) => send_message(vnodes, cx, caller, *send),
        GroupCommand::Post(post) => post_notice(vnodes, cx, caller, post),
        GroupCommand::Hooks(call) => queue_hook_call(vnodes, cx, caller, call),
        GroupCommand::RevokeHook { group, hash } => {
            let command = ConversationCommand::RevokeHook(hash);
            conversation_command(vnodes, cx, caller, &Target::Group(group), command);
        }
        GroupCommand::ReadOpen { group } => {
            conversation_command(
                vnodes,
                cx,
                caller,
                &Target::Group(group),
                ConversationCommand::ReadOpenGroup,
            );
        }
        GroupCommand::Picture { group, call } => {
            conversation_command(
                vnodes,
                cx,
                caller,
                &Target::Group(group),
                ConversationCommand::Picture(call),
            );
        }
        GroupCommand::JoinDefault { group, id } => {
            change_group(vnodes, cx, caller, ChangeGroup { id, group, change: GroupChange::Join });
        }
        GroupCommand::CloseAgain { group, closed_at } => {
            let command = ConversationCommand::CloseAgain(closed_at);
            conversation_command(vnodes, cx, caller, &Target::Group(group), command);
        }
        GroupCommand::MarkSuspended { other } => {
            conversation_change(vnodes, cx, caller, &Target::User(other), ConversationCommand::MarkSuspended);
        }
    }
}

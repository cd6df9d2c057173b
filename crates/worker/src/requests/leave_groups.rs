//! Lists a user's conversations, leaves the groups and marks the others, for an operator who has suspended the user.
//!
//! They run as ordinary requests of the user, so ownership passes on and members are told as always. They are relayed
//! even within one worker, because a relay is repeated if its vnode moves.

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{ListConversations, RequestId};
use iris_types::{ChangeGroup, DeviceId, GroupChange, Target, UserId};

use crate::admin::GroupCommand;
use crate::commands::enqueue::conversation_change;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::memory::vnodes::Vnodes;
use crate::requests::change_group::change_group;
use crate::requests::list_conversations::list_conversations;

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
    let caller = Caller { session: reply_to.stand_in(), id: RequestId(0), user, device, arrived: cx.mono };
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
        GroupCommand::MarkSuspended { other } => {
            conversation_change(vnodes, cx, caller, &Target::User(other), ConversationCommand::MarkSuspended);
        }
    }
}

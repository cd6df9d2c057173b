//! Handles the request for a page of the conversations whose other member a user has blocked.

use iris_types::request::ListConversations;
use iris_vnode::list_conversations::ConversationPageBuilder;

use crate::commands::Caller;
use crate::context::Context;
use crate::memory::vnodes::Vnodes;
use crate::requests::list_conversations::read_list;

pub(crate) fn list_blocked(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    request: &ListConversations,
) {
    read_list(vnodes, cx, caller, request, ConversationPageBuilder::of_blocks(request));
}

//! Handles the request for a page of a user's conversation list.

use iris_tables::{Direction, Table};
use iris_types::request::ListConversations;
use iris_vnode::list_conversations;
use iris_vnode::list_conversations::ConversationPageBuilder;

use crate::commands::Caller;
use crate::context::Context;
use crate::loading::state::{PageKind, RowRange};
use crate::memory::vnodes::Vnodes;
use crate::requests::page::read_page;

pub(crate) fn list_conversations(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    request: &ListConversations,
) {
    read_list(vnodes, cx, caller, request, ConversationPageBuilder::new(request));
}

/// Reads the rows of the caller's list into `builder`, and answers with its page.
pub(super) fn read_list(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    request: &ListConversations,
    builder: ConversationPageBuilder,
) {
    let rows = RowRange {
        vnode: cx.config.vnodes.of_user(&caller.user),
        table: Table::ConversationLists,
        keys: list_conversations::range(&caller.user, request),
        direction: Direction::Forward,
        count: builder.rows(),
        first: None,
    };
    read_page(vnodes, cx, caller, rows, PageKind::Conversations(builder));
}

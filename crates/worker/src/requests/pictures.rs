//! Reads and writes the pictures of users and groups.

use iris_types::{ErrorCode, VnodeId};
use iris_vnode::picture::{PictureCall, PictureWork};

use crate::admin::{AdminAnswer, AdminId};
use crate::admission::overload::change_refusal;
use crate::answers::answer_admin;
use crate::commands::Caller;
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::loading::state::Listing;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::requests::directory::{read_listing, write_rows};

pub(crate) fn run_group_picture(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    call: PictureCall,
) {
    let loaded =
        vnodes.conversations.get(slot).and_then(|state| Some((state.vnode, state.conversation.as_ref()?)));
    let (Some((vnode, conversation)), Some(reply_to)) = (loaded, ReplyTo::behind(caller.session)) else {
        return cx.defect("the picture of a group that is not loaded, or for no relay");
    };
    let Some(id) = cx.relays.run_for(reply_to) else { return }; // The call is running already.
    if let Some(refusal) = change_refusal(cx).filter(|_| matches!(call, PictureCall::Set { .. })) {
        return answer_admin(cx, id, AdminAnswer::Refused(refusal));
    }
    let work = call.of_group(conversation, &caller.user);
    carry_out(vnodes, cx, vnode, id, work);
}

/// Does the work that a call about a picture needs, and answers it.
pub(crate) fn carry_out(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    id: AdminId,
    work: Result<PictureWork, ErrorCode>,
) {
    match work {
        Ok(PictureWork::Read(keys)) => read_listing(vnodes, cx, vnode, id, Listing::Picture(keys)),
        Ok(PictureWork::Write(events)) => write_rows(vnodes, cx, vnode, id, events),
        Err(code) => answer_admin(cx, id, AdminAnswer::Refused(code.into())),
    }
}

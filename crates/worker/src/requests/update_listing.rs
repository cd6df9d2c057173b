//! Keeps the user directory in step with accounts.
//!
//! A user is listed in each cell in which the user has been at home, so the colleagues in one cell find each other without
//! any other cell. The rows of the latest change are complete, because one commit writes them all.

use iris_tables::Table;
use iris_types::{ErrorCode, Format, UserId, VnodeId};
use iris_vnode::account::{AccountAnswer, AccountRefusal, CellCall, Shard, Words};
use iris_vnode::page::Row;
use iris_vnode::{UserState, recipients};

use crate::admin::{AdminAnswer, AdminId};
use crate::answers::answer_admin;
use crate::context::Context;
use crate::memory::refs::UserRef;
use crate::memory::vnode::Vnode;
use crate::memory::vnodes::Vnodes;
use crate::relays::state::Origin;
use crate::requests::cell_call::relay_cell_call;
use crate::requests::directory::write_rows;

/// Lists the user in `slot`, who is at home here, and answers the call `id` when that is durable.
pub(crate) fn update_listing(vnodes: &Vnodes, cx: &mut Context, slot: UserRef, id: AdminId) {
    let loaded = vnodes.users.get(slot).and_then(|user| Some((&user.user, user.state.as_ref()?)));
    let Some((user, state)) = loaded else { return cx.defect("the listing of a user who is not loaded") };
    match listing_of(user, state) {
        Ok(call) => {
            // If this is lost, the first home proposes the user under a former name, and searches drop that match.
            if let Some(first_home) = cx.config.cells.other_of_user(user) {
                relay_cell_call(cx, Origin::Nobody, Some(first_home), call.clone());
            }
            relay_cell_call(cx, Origin::Admin(id), None, call);
        }
        Err(refusal) => answer_admin(cx, id, AdminAnswer::Account(Box::new(AccountAnswer::Refused(refusal)))),
    }
}

/// Lists a user with an account who has moved here. If that is lost, the former home still lists the user.
pub(crate) fn list_arrived(cx: &mut Context, user: &UserId, state: &UserState) {
    if cx.format >= Format::CELL_DIRECTORIES
        && state.account.is_some()
        && let Ok(call) = listing_of(user, state)
    {
        relay_cell_call(cx, Origin::Nobody, None, call);
    }
    let manager = state.account.as_ref().and_then(|account| account.manager.as_ref());
    if manager.is_some() || state.is_bot() {
        let call =
            CellCall::Index { manager: manager.map(|manager| manager.bot.clone()), user: user.clone() };
        relay_cell_call(cx, Origin::Nobody, None, call);
    }
}

fn listing_of(user: &UserId, state: &UserState) -> Result<CellCall, AccountRefusal> {
    let words = match state.account.as_deref() {
        Some(account) if account.is_erased => return Err(AccountRefusal::Erased),
        Some(account) if !account.is_listed() => {
            return Ok(CellCall::List { user: user.clone(), words: None });
        }
        Some(account) => Words::of_user(user, &account.name),
        None if recipients::exists(state) => Words::of_user(user, &user.into()),
        None => return Err(AccountRefusal::NoAccount),
    };
    Ok(CellCall::List { user: user.clone(), words: Some(words) })
}

/// Returns the entry of `user` if the memory tables of its shard have one. Its value is empty if it was removed.
pub(crate) fn entry_in_memory(hosted: &Vnode, user: &UserId) -> Option<Row> {
    let key = Shard::entry_of(user).start;
    hosted.in_memory(Table::UserKeys, &key).map(|value| (key, value))
}

/// Replaces the rows of `user` in the shard at `vnode` by those for `words`. `read` is the result of reading the user's entry.
pub(crate) fn replace_listing(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    id: AdminId,
    user: &UserId,
    words: Option<&Words>,
    read: Result<Vec<Row>, ErrorCode>,
) {
    let Some(hosted) = vnodes.get(vnode).filter(|_| vnodes.accepts(vnode) && cx.lifecycle.is_serving())
    else {
        // The sender repeats the call at the next owner.
        cx.relays.finish(id);
        return;
    };
    let mut entries = match read {
        Ok(entries) => entries,
        // A damaged entry must not keep anybody from being invited.
        Err(ErrorCode::DataCorrupt) if words.is_some() => Vec::new(),
        Err(code) => return answer_admin(cx, id, AdminAnswer::Refused(code.into())),
    };
    // Another call may have changed the entry during the read.
    entries.extend(entry_in_memory(hosted, user));
    let stored = entries.iter().filter(|(_, value)| !value.is_empty());
    let Ok(mut earlier) = stored.map(Shard::read_words).collect::<Result<Vec<_>, _>>() else {
        return answer_admin(cx, id, AdminAnswer::Refused(ErrorCode::DataCorrupt.into()));
    };
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let pending = &mut cx.loading.listings;
    pending.retain(|_, (written_in, _)| *written_in > cx.log.committed);
    earlier.extend(pending.remove(user).map(|(_, words)| words));
    pending.extend(words.map(|words| (user.clone(), (chunk, words.clone()))));
    write_rows(vnodes, cx, vnode, id, Shard::replace(user, &earlier, words));
}

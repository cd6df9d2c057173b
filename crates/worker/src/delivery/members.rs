//! Members of a group by vnode.

use std::collections::BTreeMap;
use std::sync::Arc;

use iris_types::planted::{Bug, is_planted};
use iris_types::{UserId, VnodeId};

use crate::context::Context;
use crate::memory::conversations::{MembersByVnode, Participants};
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::regions::addresses::address_of;

/// Returns the members of a group, listed by the vnode to which they belong. The result is cached until the group
/// changes. Returns `None` for a direct conversation, and for a group that is not loaded.
pub(crate) fn members_by_vnode(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
) -> Option<MembersByVnode> {
    let state = vnodes.conversations.get_mut(slot)?;
    let group = state.conversation.as_ref()?.group()?;
    let Participants::Group { homes } = &mut state.participants else { return None }; // It is direct.
    if let Some((version, homes)) = homes
        && (*version == group.version || is_planted(Bug::RosterNotUpdated))
    {
        return Some(Arc::clone(homes));
    }
    let mut found: BTreeMap<VnodeId, Vec<(UserId, u16)>> = BTreeMap::new();
    for (user, _) in group.members() {
        let address = address_of(cx, state.homes.as_deref(), user);
        found.entry(address.vnode).or_default().push((user.clone(), address.version));
    }
    let found: MembersByVnode = Arc::new(found.into_iter().collect());
    *homes = Some((group.version, Arc::clone(&found)));
    Some(found)
}

//! Brings conversation lists up to date from the conversations. After a gap, a device learns from its list which conversations
//! it has to read again.

use std::collections::{BTreeMap, BTreeSet};

use iris_store::StoreError;
use iris_tables::{MemTable, Table, Window};
use iris_types::{
    ConversationId, ConversationTitle, MembershipStatus, Offset, Seq, Timestamp, UserId, VnodeId,
};
use iris_vnode::page::Row;
use iris_vnode::rows::{self, ConversationListRow, LastMessage, ListRowKind, MessageRow};
use iris_vnode::{Malformed, Members, UserConversation};

use super::draft::{Draft, malformed};
use super::streams::under_way;
use super::users::{put_gap, read_state};

/// Updates users' conversation lists from the conversations themselves. This is done in vnodes that have lost rows of
/// such lists, and in the vnodes `missed`, which may have missed forwards. A user in `missed` whose list was out of
/// date also gets a gap in the inbox.
pub(super) fn correct(draft: &mut Draft<'_>, missed: &BTreeSet<VnodeId>) -> Result<(), StoreError> {
    let homes = &draft.with_loss(Table::ConversationLists) | missed;
    let mut corrected: BTreeMap<VnodeId, MemTable> = BTreeMap::new();
    let (mut gaps, coming) = (BTreeSet::new(), under_way(draft)?);
    for vnode in draft.vnodes.keys().filter(|_| !homes.is_empty()) {
        for found in
            draft.rows(*vnode, Table::Conversations)?.chunk_by(|(a, _), (b, _)| a.get(..16) == b.get(..16))
        {
            let Listed { id, last, members } = read_conversation(found).map_err(malformed)?;
            for (user, with) in
                members.into_iter().filter(|(user, _)| homes.contains(&draft.count.of_user(user)))
            {
                let (home, key) =
                    (draft.count.of_user(&user), rows::list_key(&user, id, ListRowKind::LastMessage));
                let listed =
                    draft.get(home, Table::ConversationLists, &key)?.map(ConversationListRow::decode);
                let listed = listed.transpose().map_err(malformed)?.map_or(Seq::ZERO, |row| row.last);
                let state_key = rows::list_key(&user, id, ListRowKind::UserConversation);
                let state =
                    draft.get(home, Table::ConversationLists, &state_key)?.map(UserConversation::decode);
                let mut state = state.transpose().map_err(malformed)?.unwrap_or_default();
                // Quiet messages after the row's message are not missed.
                let newest = if listed > Seq::ZERO { state.newest(listed) } else { listed };
                if (newest.0..last.0).all(|before| coming.contains(&(user.clone(), id, Seq(before + 1)))) {
                    continue; // The list is up to date, or will be when the forwards have arrived.
                }
                let (shown, sent_at) = last_shown(draft, *vnode, id, last)?;
                let new_rows = corrected.entry(home).or_default();
                if shown > listed {
                    let (standing, message) = (MembershipStatus::Member, LastMessage::Reference { sent_at });
                    let row = ConversationListRow { with, standing, last: shown, message }.encode();
                    new_rows.put(Table::ConversationLists, Window::default(), &key, &row);
                }
                if shown < last {
                    (shown.0..last.0).for_each(|before| state.add_quiet_message(Seq(before + 1), false));
                    new_rows.put(Table::ConversationLists, Window::default(), &state_key, &state.encode());
                }
                gaps.extend(missed.contains(&home).then_some(user));
            }
        }
    }
    for user in gaps {
        let home = draft.count.of_user(&user);
        let last = read_state(draft, home, &user)?.last;
        put_gap(corrected.entry(home).or_default(), &user, Offset(last.0.saturating_add(1)));
        draft.loss.gaps.insert(user);
    }
    corrected.iter().try_for_each(|(vnode, rows)| draft.add(*vnode, rows))
}

/// Returns the seq and the time of the newest message up to `last` that is not quiet. A lost message counts as one. The seq is 0
/// if all are quiet.
fn last_shown(
    draft: &Draft<'_>,
    vnode: VnodeId,
    id: ConversationId,
    last: Seq,
) -> Result<(Seq, Timestamp), StoreError> {
    for seq in (1..=last.0).rev().map(Seq) {
        let message = draft.get(vnode, Table::Messages, &rows::message_key(id, seq))?.map(MessageRow::decode);
        match message.transpose().map_err(malformed)? {
            Some(message) if message.body.attributes().quiet => {}
            message => return Ok((seq, message.map_or(draft.now, |message| message.sent_at))),
        }
    }
    Ok((Seq::ZERO, draft.now))
}

/// A conversation as the conversation lists of its members should show it: its last seq, and its title for each member.
struct Listed {
    id: ConversationId,
    last: Seq,
    members: Vec<(UserId, ConversationTitle)>,
}

/// Returns the last seq and the members of a conversation. `found` has all its rows from the table of conversations.
fn read_conversation(found: &[Row]) -> Result<Listed, Malformed> {
    let (key, value) = found.first().ok_or(Malformed("rows of a conversation"))?;
    let id = ConversationId(*key.first_chunk().ok_or(Malformed("key of a conversation"))?);
    // A direct conversation has no head before its first message.
    let head =
        (*key == rows::conversation_key(id)).then(|| rows::read_conversation(value.clone())).transpose()?;
    let (members, last) = rows::read_members(found.to_vec(), head.and_then(|(_, names)| names))?;
    let members = match members {
        Members::Direct(direct) => {
            let sides = [(&direct.lower, &direct.higher), (&direct.higher, &direct.lower)];
            sides.map(|(user, other)| (user.clone(), ConversationTitle::User(other.clone()))).into()
        }
        Members::Group(group) => group
            .members()
            .map(|(user, _)| (user.clone(), ConversationTitle::Group(group.info.title.clone())))
            .collect(),
        Members::NotCreated => Vec::new(),
    };
    Ok(Listed { id, last, members })
}

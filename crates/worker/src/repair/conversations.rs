//! Corrects conversations that have lost rows, from their messages and from the conversation lists of their members.

use std::collections::BTreeSet;

use bytes::Bytes;
use iris_store::StoreError;
use iris_tables::{MemTable, Table, Window};
use iris_types::{
    ConversationId, GroupDescription, MembershipStatus, ReceiptMarkers, Role, Seq, Timer, UserId, VnodeId,
};
use iris_vnode::codec::put_varint;
use iris_vnode::group::{Entry, GroupInfo, Member, Membership, MembershipPeriod};
use iris_vnode::message_ids::{IdKey, MessageName};
use iris_vnode::rows::{self, MessageRow};
use iris_vnode::{Group, Members};

use super::draft::{Draft, malformed};
use super::traces::{Traces, find_traces};

pub(super) fn correct(draft: &mut Draft<'_>) -> Result<(), StoreError> {
    for (vnode, conversations) in find_traces(draft)? {
        let mut corrected = MemTable::new();
        for (id, traces) in conversations {
            if draft.is_concerned(vnode, Table::Conversations, &rows::conversation_range(id))? {
                let mut put = |key: Bytes, value: Bytes| {
                    corrected.put(Table::Conversations, Window::default(), &key, &value)
                };
                correct_one(draft, (vnode, id), traces, &mut put)?;
            }
        }
        draft.add(vnode, &corrected)?;
    }
    Ok(())
}

fn correct_one(
    draft: &mut Draft<'_>,
    (vnode, id): (VnodeId, ConversationId),
    traces: Traces,
    put: &mut dyn FnMut(Bytes, Bytes),
) -> Result<(), StoreError> {
    let head = draft.get(vnode, Table::Conversations, &rows::conversation_key(id))?;
    let (stored, names) =
        head.map(rows::read_conversation).transpose().map_err(malformed)?.unwrap_or_default();
    let mut last = stored.max(traces.last);
    // Each lost message of the vnode may have been a later one of this conversation.
    let later = rows::message_key(id, Seq(last.0.saturating_add(1)))..rows::message_key(id, Seq(u64::MAX));
    if draft.is_concerned(vnode, Table::Messages, &later)? {
        last = Seq(last.0.saturating_add(draft.vnode(vnode)?.lost_rows(Table::Messages)));
    }
    if let Some([lower, higher]) = names.or_else(|| traces.names.clone()) {
        put(rows::conversation_key(id), rows::conversation_value(last, &lower, &higher));
        draft.loss.direct.insert([lower, higher]);
        return Ok(());
    }
    // A direct conversation goes on from this head, too. Its next message adds the names.
    put(rows::conversation_key(id), rows::group_head_value(last));
    let info = draft.get(vnode, Table::Conversations, &rows::group_key(id))?;
    let info = info.map(GroupInfo::decode).transpose().map_err(malformed)?;
    let title = traces.title.value();
    let new = |title| {
        let (description, policy) =
            (GroupDescription::new("").ok()?, traces.policy.value().unwrap_or_default());
        Some(GroupInfo {
            title,
            description,
            policy,
            created_at: draft.now,
            request: [0; 16],
            timer: Timer::OFF,
            pins: Default::default(),
            hooks: Vec::new(),
            opened_at: iris_types::Timestamp::default(),
        })
    };
    let mut found = draft.scan(vnode, Table::Conversations, &rows::conversation_range(id))?;
    let Some(mut info) = info.or_else(|| title.clone().and_then(new)) else {
        let members =
            found.into_iter().filter(|(key, _)| *key > rows::group_key(id) && !rows::is_beside_members(key));
        // An empty value removes a row.
        members.for_each(|(key, _)| put(key, Bytes::new()));
        draft.loss.nameless.insert(id);
        return Ok(());
    };
    info.title = title.unwrap_or(info.title);
    put(rows::group_key(id), info.encode());
    found.retain(|(key, _)| *key > rows::group_key(id));
    let first =
        [(rows::conversation_key(id), rows::group_head_value(last)), (rows::group_key(id), info.encode())];
    let (members, _) =
        rows::read_members(first.into_iter().chain(found).collect(), None).map_err(malformed)?;
    if let Members::Group(mut group) = members {
        correct_roster(&mut group, &traces, last);
        group
            .roster
            .iter()
            .for_each(|(user, member)| put(rows::member_key(id, user.as_bytes()), member.encode()));
    }
    draft.loss.groups.insert(id);
    Ok(())
}

/// Corrects the roster of a group that has lost rows. Each user gets the membership found in `traces`, unless the
/// roster has a newer one. A restored member can read only messages after the seq `last`, because the time of joining
/// is unknown. Chooses an owner if the group has none.
fn correct_roster(group: &mut Group, traces: &Traces, last: Seq) {
    for (user, (got, standing)) in &traces.members {
        let mut member = group.roster.get(user).cloned().unwrap_or(Member::never_joined());
        let membership = match (standing, member.membership) {
            _ if member.since > *got => continue,
            (MembershipStatus::Member, Membership::Joined(_)) => continue,
            (MembershipStatus::Member, _) => Membership::Joined(Role::Member),
            (MembershipStatus::Invited, _) => Membership::Invited,
            (MembershipStatus::Gone, _) => Membership::Gone,
        };
        if let Some(open) = member.periods.last_mut().filter(|period| period.last.is_none()) {
            // The last message that an invited user got is the invitation, which may have come long after the user left.
            open.last = Some(if membership == Membership::Gone { *got } else { open.first });
        }
        if let Membership::Joined(_) = membership {
            member.periods.push(MembershipPeriod { first: Seq(last.0.saturating_add(1)), last: None });
            member.marks = ReceiptMarkers { delivered: last, read: last };
        }
        let entry = match membership {
            Membership::Invited if traces.requests_to_join.contains(got) => Entry::Asked,
            _ if member.since == *got => member.entry,
            _ => Entry::ByInvitation,
        };
        group.put(user.clone(), Member { membership, since: *got, entry, ..member });
    }
    // If the history names no owner who is still a member, one is chosen as if the last one had left.
    let owner = traces.owner.value();
    let rank = |(user, member): &(&UserId, &Member)| {
        (owner.as_ref() != Some(user), member.membership != Membership::Joined(Role::Admin), member.since)
    };
    let has_owner = group.members().any(|(_, member)| member.membership == Membership::Joined(Role::Owner));
    let successor = group.members().min_by_key(rank).filter(|_| !has_owner);
    if let Some((user, member)) = successor.map(|(user, member)| (user.clone(), member.clone())) {
        group.put(user, Member { membership: Membership::Joined(Role::Owner), ..member });
    }
}

/// Rebuilds lost rows of the table of message ids from the stored messages, so that retries of these messages are still
/// recognised.
pub(super) fn restore_message_ids(draft: &mut Draft<'_>) -> Result<(), StoreError> {
    for vnode in draft.with_loss(Table::MessageIds) {
        let lost = draft.vnode(vnode)?.lost.keys().filter(|(table, _)| *table == Table::MessageIds);
        let windows: BTreeSet<Window> = lost.map(|(_, window)| *window).collect();
        let mut ids = MemTable::new();
        draft.visit(vnode, Table::Messages, |key, value| {
            if let Some((conversation, seq)) = key.split_first_chunk()
                && let (Ok(seq), Ok(message)) =
                    (seq.try_into(), MessageRow::decode(Bytes::copy_from_slice(value)))
                && windows.contains(&Window::of(message.id.timestamp()))
            {
                let conversation = ConversationId(*conversation);
                let name = MessageName { conversation, id: message.id, author: message.author };
                // The messages come by ascending seq, so each id gets the key that it had.
                let is_taken = ids.get(Table::MessageIds, &name.key(IdKey::First)).is_some();
                let key = name.key(if is_taken { IdKey::Author } else { IdKey::First });
                let mut value = Vec::new();
                put_varint(&mut value, u64::from_be_bytes(seq));
                ids.put(Table::MessageIds, Window::of(message.id.timestamp()), &key, &value);
            }
        })?;
        draft.add(vnode, &ids)?;
    }
    Ok(())
}

//! The state of direct conversations and groups.

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{ConversationId, GroupDescription, Policy, Role, Seq, Timer, Timestamp};
use iris_vnode::Malformed;
use iris_vnode::codec::{Reader, put_varint};
use iris_vnode::group::{GroupInfo, LastSent, Member, Membership, MembershipPeriod};
use iris_vnode::rows::{self, DUE, PendingWork, UnsentReceipts};

use super::messages::Requests;
use super::read_marks;
use crate::ConversionError;
use crate::new_store::VnodeWriter;

/// Converts the head of a conversation: last seq 8, and both members, or 0 for a group.
pub(super) fn convert_head(
    conversation: ConversationId,
    mut value: Reader,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let last = Seq(value.u64()?);
    let head = match value.optional_user()? {
        Some(lower) => rows::conversation_value(last, &lower, &value.user()?),
        None => rows::group_head_value(last),
    };
    value.end()?;
    to.put(Table::Conversations, &rows::conversation_key(conversation), &head)
}

/// Converts the members of a direct conversation. For each of the two: receipt markers, blocks 1.
pub(super) fn convert_direct_members(
    conversation: ConversationId,
    mut value: Reader,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let mut members = Vec::new();
    for _ in 0..2 {
        let marks = read_marks(&mut value)?;
        put_varint(&mut members, marks.delivered.0);
        put_varint(&mut members, marks.read.0);
        members.push(value.flag()?.into());
    }
    value.end()?;
    to.put(Table::Conversations, &rows::direct_members_key(conversation), &members)
}

/// Converts a row of a group. `key` is the old key without its first letter.
pub(super) fn convert_group_row(
    mut key: Reader,
    mut value: Reader,
    requests: &Requests,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let group = key.conversation()?;
    let (new_key, new_value) = match key.u8()? {
        0 => {
            // 0.1 has not stored if receipts are due. The server loads the group once, and sends what is missing.
            to.put(Table::Pending, &PendingWork::Receipts(UnsentReceipts::InGroup(group)).key(), DUE)?;
            // Without its id, a repeated request is refused as too old, whatever its hash is.
            let request = requests.get(&group).copied().unwrap_or_default();
            (rows::group_key(group), read_group(&mut value, request)?.encode())
        }
        1 => (rows::member_key(group, &key.rest()), read_member(&mut value)?.encode()),
        2 => (rows::last_sent_key(group, &key.rest()), convert_last_sent(&mut value)?),
        _ => return Err(key.malformed().into()),
    };
    value.end()?;
    to.put(Table::Conversations, &new_key, &new_value)
}

/// Reads a group: created-at 8, policy 1, title, and the description up to the end.
fn read_group(value: &mut Reader, request: [u8; 16]) -> Result<GroupInfo, Malformed> {
    Ok(GroupInfo {
        created_at: Timestamp(value.u64()?),
        policy: Policy::from_bits(value.u8()?).ok_or(value.malformed())?,
        title: value.title()?,
        description: GroupDescription::from_bytes(&value.rest()).map_err(|_| value.malformed())?,
        request,
        timer: Timer::OFF,
        pins: Default::default(),
        hooks: Vec::new(),
        opened_at: Timestamp::default(),
    })
}

/// Reads a member: membership 1 (0: gone, 1 to 3: the role, 4: invited), since 8, receipt markers, number of periods 1,
/// each: first seq 8, last seq 8 (0 while the user is a member).
fn read_member(value: &mut Reader) -> Result<Member, Malformed> {
    let membership = match value.u8()? {
        0 => Membership::Gone,
        4 => Membership::Invited,
        role => Membership::Joined(Role::from_number(role).ok_or(value.malformed())?),
    };
    let since = Seq(value.u64()?);
    let marks = read_marks(value)?;
    let mut periods = Vec::new();
    for _ in 0..value.u8()? {
        let first = Seq(value.u64()?);
        let last = Some(Seq(value.u64()?)).filter(|last| *last > Seq::ZERO);
        periods.push(MembershipPeriod { first, last });
    }
    Ok(Member { membership, since, marks, periods, ..Member::never_joined() })
}

/// Converts the last message of a member: seq 8, and the counts of its last receipt: delivered 4, read 4.
fn convert_last_sent(value: &mut Reader) -> Result<Bytes, Malformed> {
    Ok(rows::last_sent_value(LastSent {
        seq: Seq(value.u64()?),
        delivered: value.u32()?,
        read: value.u32()?,
    }))
}

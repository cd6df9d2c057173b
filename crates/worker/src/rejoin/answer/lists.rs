//! Tells a cell that rejoins about the conversations of this one: their homes, and the rows that its users' conversation
//! lists should have. The rows have no previews, so no text leaves the cell.

use bytes::Bytes;
use iris_server_limits::{REJOIN_QUIET_MESSAGES_MAX, REJOIN_SCAN_ROWS};
use iris_store::StoreError;
use iris_tables::Table;
use iris_types::{
    CellId, ConversationId, ConversationTitle, Flags, MembershipStatus, Seq, Timestamp, UserId, VnodeId,
};
use iris_vnode::group::Membership;
use iris_vnode::home::HomeRow;
use iris_vnode::page::Row;
use iris_vnode::rows::{self, ConversationListRow, LastMessage, ListRowKind, MessageRow};
use iris_vnode::{Members, UserConversation};

use super::page::Page;
use crate::rejoin::conversations::StoredConversation;
use crate::repair::draft::malformed;

/// A conversation as one of its members should have it in the list.
struct Listing {
    user: UserId,
    with: ConversationTitle,
    standing: MembershipStatus,
    /// The last message that the user has got.
    last: Seq,
    state: UserConversation,
}

/// Adds the rows for the conversations in `found`, a scan of the table Conversations from the key `start` on, until the page
/// is full. Returns the key at which the scan goes on, or `None` at the end of the table. The rows of lists are those
/// `of_users_in` one cell, or of all users.
pub(super) fn add(
    page: &mut Page<'_>,
    of_users_in: Option<CellId>,
    vnode: VnodeId,
    found: Vec<Row>,
    start: &Bytes,
) -> Result<Option<Bytes>, StoreError> {
    let id_of = |key: &[u8]| key.first_chunk().copied().map(ConversationId);
    let cut_at_end = found.get(REJOIN_SCAN_ROWS - 1).and_then(|(key, _)| id_of(key));
    for rows in found.chunk_by(|(one, _), (other, _)| id_of(one) == id_of(other)) {
        let Some(id) = rows.first().and_then(|(key, _)| id_of(key)) else {
            return Err(malformed(iris_vnode::Malformed("key of a conversation")));
        };
        let keys = rows::conversation_range(id);
        let is_whole = Some(id) != cut_at_end && *start <= keys.start;
        let rows =
            if is_whole { rows.to_vec() } else { page.scan(vnode, Table::Conversations, &keys, usize::MAX)? };
        let conversation = StoredConversation::read(rows, None).map_err(malformed)?;
        if let Some(next) = add_conversation(page, of_users_in, (vnode, id), conversation, start)? {
            return Ok(Some(next));
        }
        if page.is_full() {
            return Ok(Some(keys.end));
        }
    }
    Ok(cut_at_end.map(|id| rows::conversation_range(id).end))
}

/// Adds the rows for one conversation, and for those of its members whose keys are not before `start`. Returns the key of
/// the next member if the page gets full.
fn add_conversation(
    page: &mut Page<'_>,
    of_users_in: Option<CellId>,
    (vnode, id): (VnodeId, ConversationId),
    conversation: StoredConversation,
    start: &Bytes,
) -> Result<Option<Bytes>, StoreError> {
    if let Some(cell) = conversation.homes.conversation {
        let value = Bytes::copy_from_slice(&cell.0.to_be_bytes());
        page.add(vnode, Table::Conversations, rows::conversation_home_key(id), value);
    }
    let listings = listings(&conversation.members, conversation.last).into_iter();
    let remaining = listings.filter(|one| rows::member_key(id, one.user.as_bytes()) >= *start);
    for (index, listing) in remaining.enumerate() {
        if index > 0 && page.is_full() {
            return Ok(Some(rows::member_key(id, listing.user.as_bytes())));
        }
        let addressed = conversation.homes.members.get(&listing.user).map(|home| home.cell);
        if of_users_in.is_none()
            || addressed == of_users_in
            || Some(home_of(page, &listing.user)?) == of_users_in
        {
            add_listing(page, (vnode, id), listing)?;
        }
    }
    Ok(None)
}

/// Returns the listings of all present, former and invited members, ascending by name.
fn listings(members: &Members, last: Seq) -> Vec<Listing> {
    let read_up_to = |read: Seq| {
        let mut state = UserConversation::default();
        state.mark_read(read);
        state
    };
    match members {
        Members::Direct(direct) => {
            let sides = [(&direct.lower, &direct.higher), (&direct.higher, &direct.lower)];
            let count = if direct.lower == direct.higher { 1 } else { 2 };
            let listing =
                |((user, other), member): ((&UserId, &UserId), iris_vnode::conversation::DirectMember)| {
                    let mut state = read_up_to(member.marks.read);
                    state.flags = if member.blocks { Flags::BLOCKED } else { Flags::default() };
                    let with = ConversationTitle::User(other.clone());
                    Listing { user: user.clone(), with, standing: MembershipStatus::Member, last, state }
                };
            sides.into_iter().zip(direct.members).take(count).map(listing).collect()
        }
        Members::Group(group) => {
            let listing = |(user, member): (&UserId, &iris_vnode::group::Member)| {
                let before_change = Seq(member.since.0.saturating_sub(1));
                let (standing, last, read) = match member.membership {
                    Membership::Joined(_) => (MembershipStatus::Member, last, member.marks.read),
                    Membership::Invited => (MembershipStatus::Invited, member.since, before_change),
                    Membership::Gone => (MembershipStatus::Gone, member.since, before_change),
                };
                let with = ConversationTitle::Group(group.info.title.clone());
                Listing { user: user.clone(), with, standing, last, state: read_up_to(read) }
            };
            group.roster.iter().map(listing).collect()
        }
        Members::NotCreated => Vec::new(),
    }
}

fn home_of(page: &mut Page<'_>, user: &UserId) -> Result<CellId, StoreError> {
    let row = page.get(page.cell.vnodes.of_user(user), Table::Users, &rows::home_key(user))?;
    let row = row.map(HomeRow::decode).transpose().map_err(malformed)?;
    Ok(row.map_or_else(|| page.cell.cells.of_user(user), |row| row.home.cell))
}

fn add_listing(
    page: &mut Page<'_>,
    (vnode, id): (VnodeId, ConversationId),
    listing: Listing,
) -> Result<(), StoreError> {
    let Listing { user, with, standing, last, mut state } = listing;
    // The conversation has no message.
    let Some((shown, sent_at)) = last_shown(page, (vnode, id), last)? else { return Ok(()) };
    (shown.0..last.0).for_each(|before| state.add_quiet_message(Seq(before + 1), false));
    let row =
        ConversationListRow { with, standing, last: shown, message: LastMessage::Reference { sent_at } };
    let home = page.cell.vnodes.of_user(&user);
    for (kind, value) in
        [(ListRowKind::LastMessage, row.encode()), (ListRowKind::UserConversation, state.encode())]
    {
        page.add(home, Table::ConversationLists, rows::list_key(&user, id, kind), value);
    }
    Ok(())
}

/// Returns the seq and the time of the newest message up to `last` that is not quiet. If there are very many quiet ones, it
/// takes one of those. `None` if there is no message, or if a restore has lost it.
fn last_shown(
    page: &mut Page<'_>,
    (vnode, id): (VnodeId, ConversationId),
    last: Seq,
) -> Result<Option<(Seq, Timestamp)>, StoreError> {
    let mut found = None;
    for seq in (last.0.saturating_sub(REJOIN_QUIET_MESSAGES_MAX) + 1..=last.0).rev().map(Seq) {
        // The message has expired, or a restore has lost it.
        let Some(value) = page.get(vnode, Table::Messages, &rows::message_key(id, seq))? else { continue };
        let message = MessageRow::decode(value).map_err(malformed)?;
        found = Some((seq, message.sent_at));
        if !message.body.attributes().quiet {
            break;
        }
    }
    Ok(found)
}

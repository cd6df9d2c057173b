//! Corrects the restored cell's own conversations from what the other cells have seen of them since the backup. Each goes on
//! behind the last such seq, and repeats the removals of members. Additions stay lost, and their users are told.

use std::collections::BTreeMap;

use iris_server_limits::REJOIN_USERS_MAX;
use iris_store::StoreError;
use iris_tables::Table;
use iris_types::planted::{Bug, is_planted};
use iris_types::{
    Change, ConversationId, ConversationTitle, GroupTitle, MembershipStatus, MessageId, Role, Seq, Timestamp,
    UserId, VnodeId,
};
use iris_vnode::conversation::KeyLogEnd;
use iris_vnode::group::Membership;
use iris_vnode::lost_seqs::LostSeqs;
use iris_vnode::page::Row;
use iris_vnode::rows::{self, ConversationListRow, StoredHomes};
use iris_vnode::seen::{self, Seen};
use iris_vnode::{BodyReference, EntryBody, Forward, Group, Malformed, Members, Recipient, StoredMessage};

use super::corrections::Corrections;
use super::moved_lists::{self, MovedUsers};
use super::others::Others;
use super::outcome::{RejoinError, Report};
use super::question::Subject;
use crate::repair::draft::malformed;

/// All that the table Conversations has of one conversation, except its uploads.
pub(super) struct StoredConversation {
    pub(super) members: Members,
    pub(super) last: Seq,
    pub(super) homes: StoredHomes,
    key_log_end: KeyLogEnd,
    lost: LostSeqs,
}

/// The part of a conversation that other cells have seen, and that the backup lacks.
#[derive(Default)]
struct Loss {
    last: Seq,
    /// Latest time of a lost message.
    sent_at: Timestamp,
    /// The users of a direct conversation.
    names: Option<[UserId; 2]>,
    /// `true` if this cell has been the conversation's home, and has not only passed some of its messages on.
    is_own: bool,
    /// The last change of each user's membership.
    changes: BTreeMap<UserId, (Seq, MembershipStatus, GroupTitle)>,
}

type Losses = BTreeMap<(VnodeId, ConversationId), Loss>;

/// Returns the time before which all lost messages were sent that other cells have seen.
pub(super) fn correct(
    corrections: &mut Corrections<'_>,
    others: &mut Others<'_>,
    moved: &MovedUsers,
    report: &mut Report,
) -> Result<Timestamp, RejoinError> {
    let mut losses = Losses::new();
    for &cell in others.cells {
        others.visit(cell, &Subject::Seen, |row| {
            let seen = Seen::decode(row.key, row.value).map_err(|_| RejoinError::Nonsense(cell))?;
            Ok(note(corrections, &mut losses, seen)?)
        })?;
    }
    moved_lists::visit(others, moved, |seen| Ok(note(corrections, &mut losses, seen)?))?;
    find_lost_groups(corrections, others, &mut losses)?;
    let mut lost_before = Timestamp(0);
    for ((vnode, id), loss) in losses {
        let found = corrections.draft.scan(vnode, Table::Conversations, &rows::conversation_range(id))?;
        let stored = StoredConversation::read(found, loss.names.clone()).map_err(malformed)?;
        if claim_home(corrections, (vnode, id), &stored, &loss)? {
            report.conversations += 1;
            lost_before = lost_before.max(loss.sent_at.plus_millis(1));
            skip_seqs(corrections, (vnode, id), &stored, &loss)?;
            report.removals += correct_members(corrections, (vnode, id), stored, &loss)?;
        }
    }
    Ok(lost_before)
}

/// Adds `seen` to `losses` unless the backup has its message.
fn note(corrections: &Corrections<'_>, losses: &mut Losses, seen: Seen) -> Result<(), StoreError> {
    let vnode = match &seen.subject {
        seen::Subject::Message { names: Some([lower, higher]), .. } => {
            corrections.cell.vnodes.of_direct(lower, higher)
        }
        _ => corrections.cell.vnodes.of_group(seen.conversation),
    };
    let key = rows::conversation_key(seen.conversation);
    let head = corrections.get(vnode, Table::Conversations, &key, rows::read_conversation)?;
    if head.is_none_or(|(last, _)| last < seen.seq) {
        losses.entry((vnode, seen.conversation)).or_default().add(seen);
    }
    Ok(())
}

/// Takes those groups as this cell's own whose homes it does not know, and which no other cell has.
fn find_lost_groups(
    corrections: &Corrections<'_>,
    others: &mut Others<'_>,
    losses: &mut Losses,
) -> Result<(), RejoinError> {
    let mut unknown = BTreeMap::new();
    for (&(vnode, id), loss) in losses.iter_mut().filter(|(_, loss)| loss.names.is_none() && !loss.is_own) {
        let row = |key: &[u8]| corrections.get(vnode, Table::Conversations, key, Ok);
        if row(&rows::conversation_key(id))?.or(row(&rows::conversation_home_key(id))?).is_none() {
            unknown.insert(id, loss);
        }
    }
    if !unknown.is_empty() {
        // Afterwards the runs of each cell have every group that a list in the runs of another one has named.
        others.restart(0, Timestamp(0))?;
    }
    for &cell in others.cells {
        for groups in Vec::from_iter(unknown.keys().copied()).chunks(REJOIN_USERS_MAX) {
            others.visit(cell, &Subject::Groups(groups.to_vec()), |row| {
                unknown.remove(&ConversationId(*row.key.first_chunk().ok_or(RejoinError::Nonsense(cell))?));
                Ok(())
            })?;
        }
    }
    unknown.into_values().for_each(|loss| loss.is_own = true);
    Ok(())
}

impl StoredConversation {
    /// Reads all rows of a conversation. `names` are those of a direct conversation, in case it has no head row.
    pub(super) fn read(mut rows: Vec<Row>, names: Option<[UserId; 2]>) -> Result<Self, Malformed> {
        rows.pop_if(|(key, _)| rows::is_floors_key(key));
        rows.pop_if(|(key, _)| rows::is_uploads_key(key));
        let lost = rows::take_lost_seqs(&mut rows)?.unwrap_or_default();
        let homes = rows::take_homes(&mut rows)?;
        let key_log = rows.pop_if(|(key, _)| rows::is_key_log_key(key));
        let key_log = key_log.map(|(_, value)| rows::read_key_log(value)).transpose()?.unwrap_or_default();
        let head = rows.first().filter(|(key, _)| rows::is_head_key(key));
        let head = head.map(|(_, value)| rows::read_conversation(value.clone())).transpose()?;
        let (members, last) = rows::read_members(rows, head.and_then(|(_, names)| names).or(names))?;
        Ok(Self { members, last, homes, key_log_end: key_log.end, lost })
    }
}

impl Loss {
    fn add(&mut self, Seen { seq, sent_at, subject, .. }: Seen) {
        self.last = self.last.max(seq);
        self.sent_at = self.sent_at.max(sent_at);
        match subject {
            seen::Subject::Message { names, passed_on_to } => {
                self.names = names;
                self.is_own |= passed_on_to.is_none();
            }
            seen::Subject::Member { user, standing, title } => {
                if self.changes.get(&user).is_none_or(|(known, ..)| *known < seq) {
                    self.changes.insert(user, (seq, standing, title));
                }
            }
        }
    }
}

/// Returns `true` if the conversation is at home in this cell, and stores that if the backup does not show it.
fn claim_home(
    corrections: &mut Corrections<'_>,
    (vnode, id): (VnodeId, ConversationId),
    stored: &StoredConversation,
    loss: &Loss,
) -> Result<bool, StoreError> {
    let own = corrections.cell.cells.own();
    let key = rows::conversation_home_key(id);
    if let Some(cell) = corrections.get(vnode, Table::Conversations, &key, Ok)? {
        return Ok(cell[..] == own.0.to_be_bytes());
    }
    let is_first_home =
        loss.names.as_ref().is_some_and(|[lower, _]| corrections.cell.cells.of_user(lower) == own);
    if is_first_home || stored.last > Seq::ZERO {
        return Ok(true);
    }
    if loss.is_own {
        corrections.put(vnode, Table::Conversations, &key, &own.0.to_be_bytes())?;
    }
    Ok(loss.is_own)
}

/// Lets a conversation go on behind its lost seqs.
fn skip_seqs(
    corrections: &mut Corrections<'_>,
    (vnode, id): (VnodeId, ConversationId),
    stored: &StoredConversation,
    loss: &Loss,
) -> Result<(), StoreError> {
    if is_planted(Bug::SeenSeqsReused) {
        return Ok(());
    }
    let head = match &loss.names {
        Some([lower, higher]) => rows::conversation_value(loss.last, lower, higher),
        None => rows::group_head_value(loss.last),
    };
    let mut lost = stored.lost.clone();
    lost.add(stored.last, loss.last);
    corrections.put(vnode, Table::Conversations, &rows::conversation_key(id), &head)?;
    corrections.put(vnode, Table::Conversations, &rows::lost_seqs_key(id), &lost.encode())?;
    let members = match &stored.members {
        Members::Direct(direct) => direct.names().into(),
        Members::Group(group) => group.members().map(|(user, _)| user).collect(),
        Members::NotCreated => Vec::new(),
    };
    // Unread counts are differences of seqs.
    for user in members {
        if corrections.is_at_home(user)? {
            corrections.change_list(user, id, |_, state| {
                if state.read >= stored.last {
                    state.mark_read(loss.last);
                }
            })?;
        }
    }
    Ok(())
}

/// Removes the members whose removal is lost, and returns their number. Tells all users with a lost change who are no members
/// now.
fn correct_members(
    corrections: &mut Corrections<'_>,
    (vnode, id): (VnodeId, ConversationId),
    stored: StoredConversation,
    loss: &Loss,
) -> Result<u64, StoreError> {
    let StoredConversation { members, last, key_log_end, .. } = stored;
    let mut group = if let Members::Group(group) = members { Some(group) } else { None };
    let mut removals = 0;
    for (user, (seq, standing, title)) in &loss.changes {
        let membership = group.as_ref().map_or(Membership::Gone, |group| group.membership(user));
        // A member who has been invited since was removed before that.
        let is_removed = match membership {
            Membership::Joined(_) => *standing != MembershipStatus::Member,
            Membership::Invited => *standing == MembershipStatus::Gone,
            Membership::Gone => false,
        };
        let listed = match &mut group {
            Some(group) if is_removed && !is_planted(Bug::SeenRemovalIgnored) => {
                for changed in remove(group, user, *seq, (last, key_log_end)) {
                    let value = group.roster.get(&changed).map(|member| member.encode()).unwrap_or_default();
                    corrections.put(
                        vnode,
                        Table::Conversations,
                        &rows::member_key(id, changed.as_bytes()),
                        &value,
                    )?;
                }
                removals += 1;
                MembershipStatus::Gone
            }
            _ if membership == Membership::Gone => MembershipStatus::Gone,
            _ if membership == Membership::Invited => MembershipStatus::Invited,
            _ => continue,
        };
        list_as(listed, corrections, user, id, title, loss)?;
    }
    Ok(removals)
}

/// Ends the membership of `user` with the lost change `seq`. `ends` are those of the history and of the key log in the backup.
/// Returns the users whose rows have changed.
fn remove(group: &mut Group, user: &UserId, seq: Seq, ends: (Seq, KeyLogEnd)) -> Vec<UserId> {
    let successor = group.successor(user).filter(|_| group.role(user) == Some(Role::Owner));
    if let Some(mut member) = group.roster.get(user).cloned() {
        if let Some(open) = member.periods.last_mut().filter(|period| period.last.is_none()) {
            open.last = Some(ends.0);
            member.key_log_end = ends.1;
        }
        member.membership = Membership::Gone;
        member.since = seq;
        group.put(user.clone(), member);
    }
    if let Some(heir) = successor.as_ref().and_then(|heir| group.roster.get_mut(heir)) {
        heir.membership = Membership::Joined(Role::Owner);
    }
    successor.into_iter().chain([user.clone()]).collect()
}

/// Shows in the conversation list of `user` that the user has this `standing` in the group.
fn list_as(
    standing: MembershipStatus,
    corrections: &mut Corrections<'_>,
    user: &UserId,
    id: ConversationId,
    title: &GroupTitle,
    loss: &Loss,
) -> Result<(), StoreError> {
    let change = match standing {
        MembershipStatus::Invited => Change::Invited(user.clone()),
        MembershipStatus::Gone | MembershipStatus::Member => Change::Left(None),
    };
    let message = StoredMessage {
        conversation: id,
        seq: loss.last,
        id: MessageId::from_parts(loss.sent_at, [0; 10]),
        from: user.clone(),
        with: ConversationTitle::Group(title.clone()),
        origin: None,
        sent_at: loss.sent_at,
        body: EntryBody::Reference(BodyReference::to(&change.to_body())),
    };
    let home = corrections.home(user)?.home;
    if home.cell == corrections.cell.cells.own() {
        return corrections.change_list(user, id, |row, state| {
            // A former home may still pass lost entries on, which would list the group unless the list is ahead of them.
            if row.is_some() || home.version > 0 {
                *row = Some(ConversationListRow::of(&message, standing));
                state.mark_read(loss.last);
            }
        });
    }
    // The message does not exist. Like every entry from before the restore it changes the list, and becomes a gap.
    let recipient =
        Recipient { standing, is_joining: true, version: home.version, ..Recipient::member(user.clone()) };
    let forward = Forward::PassedOn(Box::new(Forward::Group { message, recipients: vec![recipient] }));
    corrections.forwards.push((corrections.cell.vnodes.of_user(user), home.cell, forward));
    Ok(())
}

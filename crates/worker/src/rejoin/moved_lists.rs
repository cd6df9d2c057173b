//! Reads the conversation lists that users have taken to other cells since the backup. They may name lost messages and groups,
//! of which no forward has told those cells.

use std::collections::BTreeMap;

use iris_types::limits::REJOIN_USERS_MAX;
use iris_types::{CellId, ConversationId, ConversationTitle, UserId};
use iris_vnode::UserConversation;
use iris_vnode::rows::{self, ConversationListRow, LastMessage, ListRowKind};
use iris_vnode::seen::{self, Seen};

use super::others::Others;
use super::outcome::RejoinError;
use super::question::Subject;

/// The users who have moved since the backup, by the cell that has their newest rows.
pub(super) type MovedUsers = BTreeMap<CellId, Vec<UserId>>;

/// Passes each row of the lists of `moved` to `visit`, as if a former home had passed its message on to the user.
pub(super) fn visit(
    others: &mut Others<'_>,
    moved: &MovedUsers,
    mut visit: impl FnMut(Seen) -> Result<(), RejoinError>,
) -> Result<(), RejoinError> {
    let asked = others.cells;
    for (&cell, users) in moved.iter().filter(|(cell, _)| asked.contains(cell)) {
        for users in users.chunks(REJOIN_USERS_MAX) {
            // The row about the last message comes just before the user's state of the conversation.
            let mut listed = None;
            others.visit(cell, &Subject::Lists(users.to_vec()), |found| {
                let nonsense = || RejoinError::Nonsense(cell);
                let (user, id, kind) = rows::split_list_key(&found.key).ok_or_else(nonsense)?;
                let user = UserId::from_bytes(user).map_err(|_| nonsense())?;
                let row = if kind == ListRowKind::LastMessage {
                    let row = ConversationListRow::decode(found.value).map_err(|_| nonsense())?;
                    Some(listed.insert((user.clone(), id, row)).2.clone())
                } else {
                    let state = UserConversation::decode(found.value).map_err(|_| nonsense())?;
                    let same = listed.take().filter(|(owner, listed, _)| (owner, *listed) == (&user, id));
                    // Quiet messages may follow the listed one.
                    same.map(|(.., row)| ConversationListRow { last: state.newest(row.last), ..row })
                };
                row.into_iter().flat_map(|row| seen_in(&user, id, row)).try_for_each(&mut visit)
            })?;
        }
    }
    Ok(())
}

/// Returns what a row in the list of `user` shows of a conversation.
fn seen_in(user: &UserId, conversation: ConversationId, row: ConversationListRow) -> Vec<Seen> {
    let sent_at = match &row.message {
        LastMessage::Preview(preview) => preview.sent_at,
        LastMessage::Reference { sent_at } => *sent_at,
    };
    let names = row.with.user().map(|other| [user.min(other).clone(), user.max(other).clone()]);
    let mut subjects = vec![seen::Subject::Message { names, passed_on_to: Some(user.clone()) }];
    if let ConversationTitle::Group(title) = row.with {
        subjects.push(seen::Subject::Member { user: user.clone(), standing: row.standing, title });
    }
    let seen = |subject| Seen { from: seen::ANY_CELL, conversation, seq: row.last, sent_at, subject };
    subjects.into_iter().map(seen).collect()
}

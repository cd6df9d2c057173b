//! Reads the conversation lists that users have taken to other cells since the backup. They may name lost messages and groups,
//! of which no forward has told those cells.

use std::collections::BTreeMap;

use iris_server_limits::REJOIN_USERS_MAX;
use iris_types::{CellId, ConversationId, ConversationTitle, UserId};
use iris_vnode::UserConversation;
use iris_vnode::rows::{self, ConversationListRow, ListRowKind};
use iris_vnode::seen::{self, Seen};

use super::others::Others;
use super::outcome::RejoinError;
use super::question::{FoundRow, Subject};

/// The users who have moved since the backup.
#[derive(Default)]
pub(super) struct MovedUsers {
    /// Their names, by the cell that has their newest rows.
    pub(super) by_cell: BTreeMap<CellId, Vec<UserId>>,
    /// The rows of the lists that a cell had only in a spare copy, and that no question for lists finds.
    pub(super) spare_lists: Vec<(CellId, FoundRow)>,
}

/// Reads the rows of lists in the order of their keys.
#[derive(Default)]
struct ListReader {
    /// The latest row about a last message. It comes just before the user's state of the conversation.
    listed: Option<(UserId, ConversationId, ConversationListRow)>,
}

/// Passes each row of the lists of `moved` to `visit`, as if a former home had passed its message on to the user.
pub(super) fn visit(
    others: &mut Others<'_>,
    moved: &MovedUsers,
    mut visit: impl FnMut(Seen) -> Result<(), RejoinError>,
) -> Result<(), RejoinError> {
    let asked = others.cells;
    let mut reader = ListReader::default();
    for (&cell, users) in moved.by_cell.iter().filter(|(cell, _)| asked.contains(cell)) {
        for users in users.chunks(REJOIN_USERS_MAX) {
            others.visit(cell, &Subject::Lists(users.to_vec()), |found| {
                reader.read(cell, &found)?.into_iter().try_for_each(&mut visit)
            })?;
        }
    }
    for (cell, found) in &moved.spare_lists {
        reader.read(*cell, found)?.into_iter().try_for_each(&mut visit)?;
    }
    Ok(())
}

impl ListReader {
    /// Returns what a row from `cell` shows of a conversation.
    fn read(&mut self, cell: CellId, found: &FoundRow) -> Result<Vec<Seen>, RejoinError> {
        let nonsense = || RejoinError::Nonsense(cell);
        let (user, id, kind) = rows::split_list_key(&found.key).ok_or_else(nonsense)?;
        let user = UserId::from_bytes(user).map_err(|_| nonsense())?;
        let row = if kind == ListRowKind::LastMessage {
            let row = ConversationListRow::decode(found.value.clone()).map_err(|_| nonsense())?;
            Some(self.listed.insert((user.clone(), id, row)).2.clone())
        } else {
            let state = UserConversation::decode(found.value.clone()).map_err(|_| nonsense())?;
            let same = self.listed.take().filter(|(owner, listed, _)| (owner, *listed) == (&user, id));
            // Quiet messages may follow the listed one.
            same.map(|(.., row)| ConversationListRow { last: state.newest(row.last), ..row })
        };
        Ok(row.map(|row| seen_in(&user, id, row)).unwrap_or_default())
    }
}

/// Returns what a row in the list of `user` shows of a conversation.
fn seen_in(user: &UserId, conversation: ConversationId, row: ConversationListRow) -> Vec<Seen> {
    let sent_at = row.message.sent_at();
    let names = row.with.user().map(|other| [user.min(other).clone(), user.max(other).clone()]);
    let mut subjects = vec![seen::Subject::Message { names, passed_on_to: Some(user.clone()) }];
    if let ConversationTitle::Group(title) = row.with {
        subjects.push(seen::Subject::Member { user: user.clone(), standing: row.standing, title });
    }
    let seen = |subject| Seen { from: seen::ANY_CELL, conversation, seq: row.last, sent_at, subject };
    subjects.into_iter().map(seen).collect()
}

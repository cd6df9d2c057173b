//! Brings the restored cell up to date about the conversations of the others: where they are at home, and what its users
//! have to read in them. The inbox entries since the backup are lost, so devices learn that from their conversation lists.

use iris_store::StoreError;
use iris_tables::Table;
use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, ConversationId, Flags, Seq, UserId};
use iris_vnode::UserConversation;
use iris_vnode::rows::{self, ConversationListRow, ListRowKind};

use super::answer::Answerer;
use super::corrections::Corrections;
use super::others::Others;
use super::outcome::RejoinError;
use super::question::{FoundRow, Subject};
use super::restored_cell::RestoredCell;

/// Users who have ever moved also learn of this cell's own conversations. Their rows may be from an even earlier backup of another
/// cell, and their entries may have been on the way through a former home when the backup was made.
pub(super) fn correct(corrections: &mut Corrections<'_>, others: &mut Others<'_>) -> Result<(), RejoinError> {
    for &cell in others.cells {
        learn(corrections, others, cell)?;
    }
    let RestoredCell { engine, cache, cells, vnodes, .. } = *corrections.cell;
    let mut link = Answerer { engine: engine.clone(), cache: cache.clone(), cells, vnodes };
    let mut itself = Others { cells: &[], vnodes, link: &mut link };
    learn(corrections, &mut itself, cells.own())
}

/// Takes the homes of the conversations of `cell`, and their newest messages.
fn learn(
    corrections: &mut Corrections<'_>,
    others: &mut Others<'_>,
    cell: CellId,
) -> Result<(), RejoinError> {
    // The row about the last message comes just before the user's state of the conversation.
    let mut newest = None;
    others.visit(cell, &Subject::Conversations, |FoundRow { vnode, table, key, value }| {
        let nonsense = || RejoinError::Nonsense(cell);
        match (table, rows::split_list_key(&key)) {
            (Table::Conversations, _) => {
                let id = ConversationId(*key.first_chunk().ok_or_else(nonsense)?);
                let key = rows::conversation_home_key(id);
                if corrections.get(vnode, table, &key, Ok)?.is_none() {
                    corrections.put(vnode, table, &key, &value)?;
                }
            }
            (Table::ConversationLists, Some((_, _, ListRowKind::LastMessage))) => {
                newest = Some(ConversationListRow::decode(value).map_err(|_| nonsense())?);
            }
            (Table::ConversationLists, Some((user, id, ListRowKind::UserConversation))) => {
                let user = UserId::from_bytes(user).map_err(|_| nonsense())?;
                let state = UserConversation::decode(value).map_err(|_| nonsense())?;
                let newest = newest.take().ok_or_else(nonsense)?;
                if cell != corrections.cell.cells.own() || corrections.home(&user)?.home.version > 0 {
                    refresh(corrections, &user, id, newest, &state)?;
                }
            }
            _ => return Err(nonsense()),
        }
        Ok(())
    })
}

/// Takes into the list of a user what the conversation's home knows better.
fn refresh(
    corrections: &mut Corrections<'_>,
    user: &UserId,
    id: ConversationId,
    newest: ConversationListRow,
    theirs: &UserConversation,
) -> Result<(), StoreError> {
    if !corrections.is_at_home(user)? || is_planted(Bug::ListsNotRefreshed) {
        return Ok(());
    }
    corrections.change_list(user, id, |row, state| {
        let listed = row.as_ref().map_or(Seq::ZERO, |row| row.last);
        let known = state.newest(listed);
        let last = theirs.newest(newest.last);
        if last < known {
            return; // The other cell is restored, too, from an earlier backup.
        }
        state.flags = state.flags.changed(Flags::BLOCKED, theirs.flags);
        state.mark_read(theirs.read);
        (newest.last.max(known).0..last.0).for_each(|before| state.add_quiet_message(Seq(before + 1), false));
        if newest.last > listed {
            *row = Some(newest);
        }
    })
}

//! Makes conversations consistent after an operator cut a log. The cut may have removed messages from a conversation
//! that its members' conversation lists still refer to. The corrected rows are written as runs, which become valid when
//! the takeover claims the vnodes.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_store::{Engine, StoreError};
use iris_tables::{Blocks, BuiltRun, MemTable, Table, TableError, Window, visit_readable_rows};
use iris_types::{ConversationId, Seq, UserId, VnodeId};
use iris_vnode::codec::Malformed;
use iris_vnode::rows::{ConversationListRow, ListRowKind};
use iris_vnode::{UserConversation, rows};

use crate::calls::call::{Recovered, Repair, RepairVnode};
use crate::calls::execute::{Damage, put_runs};
use crate::memory::direct_index::ordered;

type Tables = BTreeMap<VnodeId, MemTable>;

#[derive(Clone, Debug)]
struct Head {
    last: Seq,
    /// The members of a direct conversation. `None` for a group.
    names: Option<[UserId; 2]>,
}

impl Repair {
    fn vnode(&self, vnode: VnodeId) -> Option<&RepairVnode> {
        self.vnodes.iter().find(|one| one.vnode == vnode)
    }
}

impl RepairVnode {
    /// Returns `true` if an operator cut the log of this vnode, and rows of the vnode `other` may refer to messages
    /// that this vnode lost with it.
    fn is_behind(&self, other: &Self) -> bool {
        self.is_cut && (self.log != other.log || self.reached < other.reached)
    }
}

/// Writes new runs with the rows that make conversations consistent after an operator cut a log, and returns these
/// runs. Like the runs of a recovery, they are unused until a manifest names them.
pub(crate) fn repair(
    mut work: Repair,
    engine: &Engine,
    blocks: &dyn Blocks,
) -> Result<Recovered, StoreError> {
    let mut tables = BTreeMap::new();
    join_seqs(&work, engine, blocks, &mut tables)?;
    let built: Vec<(VnodeId, BuiltRun)> = tables
        .into_iter()
        .flat_map(|(vnode, mem): (VnodeId, MemTable)| {
            let age = work.vnode(vnode).map_or(1, |one| one.runs.manifest().next_age());
            let runs = mem.build_runs(&mut || work.names.run(), age);
            runs.into_iter().map(move |run| (vnode, run)).collect::<Vec<_>>()
        })
        .collect();
    put_runs(built.iter().map(|(vnode, run)| (*vnode, run)), engine)?;
    let runs = built.iter().map(|(vnode, run)| (*vnode, run.meta)).collect();
    Ok(Recovered { runs, ..Recovered::default() })
}

/// Finds conversations whose last messages were lost with a log, but still appear in their members' conversation lists.
/// Adds head rows with the greatest listed seq to `tables`, so that no seq is given to two messages.
fn join_seqs(
    work: &Repair,
    engine: &Engine,
    blocks: &dyn Blocks,
    tables: &mut Tables,
) -> Result<(), StoreError> {
    let damage = Damage::of(engine);
    let mut heads: BTreeMap<(VnodeId, ConversationId), (&RepairVnode, Head)> = BTreeMap::new();
    for member in work.vnodes.iter().filter(|member| work.vnodes.iter().any(|home| home.is_behind(member))) {
        for (conversation, head) in listed_heads(member, &damage, blocks)? {
            let vnode = match &head.names {
                Some([lower, higher]) => work.count.of_direct(lower, higher),
                None => work.count.of_group(conversation),
            };
            if let Some(home) = work.vnode(vnode).filter(|home| home.is_behind(member)) {
                let (_, greatest) =
                    heads.entry((vnode, conversation)).or_insert_with(|| (home, head.clone()));
                greatest.last = head.last.max(greatest.last);
            }
        }
    }
    for ((vnode, conversation), (home, head)) in heads {
        let key = rows::conversation_key(conversation);
        let found = home.runs.get(Table::Conversations, &key, blocks);
        // If the conversation's row is damaged, requests for it are refused with `data_corrupt` anyway.
        let Some(found) = unless_quarantined(found, &damage)? else { continue };
        let last = found.map(rows::read_conversation).transpose().map_err(malformed)?.map(|(last, ..)| last);
        if last.unwrap_or_default() < head.last {
            let value = match &head.names {
                Some([lower, higher]) => rows::conversation_value(head.last, lower, higher),
                None => rows::group_head_value(head.last),
            };
            tables.entry(vnode).or_default().put(Table::Conversations, Window::default(), &key, &value);
        }
    }
    Ok(())
}

/// Returns the conversations in the lists of a vnode's users, each with a seq that was given out. Runs are read one by one,
/// so that a damaged block hides only its own rows. Rows that newer runs replace or remove are included, because their seqs
/// were given out, too.
fn listed_heads(
    member: &RepairVnode,
    damage: &Damage,
    blocks: &dyn Blocks,
) -> Result<Vec<(ConversationId, Head)>, StoreError> {
    let mut heads = Vec::new();
    let mut quiet = Vec::new();
    let mut visit = |key: &[u8], value: &[u8]| {
        if !Table::ConversationLists.is_removed(value) {
            heads.extend(head_of(key, Bytes::copy_from_slice(value)).transpose());
            quiet.extend(last_quiet_of(key, value));
        }
    };
    for run in member.runs.manifest().runs().iter().filter(|run| run.table == Table::ConversationLists) {
        visit_readable_rows(*run, &|error| damage.explains(error), &mut visit, blocks).map_err(unreadable)?;
    }
    let mut quiet: Vec<_> = quiet.into_iter().collect::<Result<_, _>>().map_err(malformed)?;
    // The map keeps the last pair of each conversation, which then has the greatest seq.
    quiet.sort_unstable();
    let quiet: BTreeMap<ConversationId, Seq> = quiet.into_iter().collect();
    let mut heads: Vec<(ConversationId, Head)> =
        heads.into_iter().collect::<Result<_, _>>().map_err(malformed)?;
    for (conversation, head) in &mut heads {
        head.last = head.last.max(quiet.get(conversation).copied().unwrap_or_default());
    }
    Ok(heads)
}

/// Decodes a user conversation into the conversation and the seq of its last quiet message, which no other row of the list
/// has. Returns `None` for a row of another kind.
fn last_quiet_of(key: &[u8], value: &[u8]) -> Option<Result<(ConversationId, Seq), Malformed>> {
    let (_, conversation, ListRowKind::UserConversation) = rows::split_list_key(key)? else { return None };
    let state = UserConversation::decode(Bytes::copy_from_slice(value));
    Some(state.map(|state| (conversation, state.newest(Seq::ZERO))))
}

/// Decodes a row of a conversation list into the conversation and its last seq. Returns `None` if the row is of another
/// kind than `ListRowKind::LastMessage`.
fn head_of(key: &[u8], value: Bytes) -> Result<Option<(ConversationId, Head)>, Malformed> {
    let Some((user, conversation, ListRowKind::LastMessage)) = rows::split_list_key(key) else {
        // The row has other state of the user.
        return Ok(None);
    };
    let user = UserId::from_bytes(user).map_err(|_| Malformed("conversation list key"))?;
    let ConversationListRow { last, with, .. } = ConversationListRow::decode(value)?;
    let names = with.user().map(|with| ordered(&user, with));
    Ok(Some((conversation, Head { last, names })))
}

/// Returns the result of a read, or `None` if it failed because stored rows are damaged, so that the repair continues
/// without them. Other errors are passed on.
fn unless_quarantined<T>(found: Result<T, TableError>, damage: &Damage) -> Result<Option<T>, StoreError> {
    match found {
        Err(error) if damage.explains(&error) => Ok(None),
        found => found.map(Some).map_err(unreadable),
    }
}

pub(crate) fn unreadable(error: TableError) -> StoreError {
    let what = error.to_string();
    match error {
        TableError::Io { .. } => StoreError::Io(what),
        TableError::Corrupt { .. } | TableError::Missing { .. } => StoreError::Corrupt { what },
    }
}

fn malformed(error: Malformed) -> StoreError {
    StoreError::Corrupt { what: error.to_string() }
}

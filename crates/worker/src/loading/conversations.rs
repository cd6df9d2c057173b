//! Loading of conversations from memory tables and runs. One range of keys contains the state of a conversation: its
//! head row, either the state of its two members or the roster of the group, and the end of its key log.

use iris_server_limits::GROUP_ROSTER_BYTES_MAX;
use iris_tables::{Direction, Limit, Table, TableError};
use iris_types::limits::GROUP_ROSTER_MAX;
use iris_types::{ConversationId, ErrorCode, Target, UserId, VnodeId};
use iris_vnode::conversation::KeyLog;
use iris_vnode::page::Row;
use iris_vnode::rows::StoredHomes;
use iris_vnode::uploads::Uploads;
use iris_vnode::{ChunkNumber, Conversation, Malformed, receipts, rows};

use crate::calls::read::{ReadResult, ReadWhat};
use crate::commands::Waiter;
use crate::commands::queue::refuse_queue;
use crate::context::Context;
use crate::delivery::unreadable::rows_found;
use crate::ephemeral::Ephemeral;
use crate::loading::reads::{newest, push_read, refusal_of};
use crate::loading::state::LoadPurpose;
use crate::memory::conversations::{CachedConversation, Participants};
use crate::memory::refs::{ConversationKey, ConversationRef, NeededRows};
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::schedule_group_receipts;
use crate::regions::addresses::{address_of, update_addresses};
use crate::tasks::Task;

/// Text of the defect that is reported if a conversation that is being loaded is not in memory. Such conversations are
/// not evicted.
const NOT_LOADING: &str = "a load of a conversation that is not in memory";

/// Limit for the read that loads a direct conversation, which has at most nine rows: the head row, the state of both
/// members, the end of the key log, its home, those of its members, its lost seqs, its uploads and its floors.
const DIRECT: Limit = Limit { rows: 9, bytes: usize::MAX };
/// Limit for the read that loads a group, which has at most three rows for each member and invited user, and seven for the
/// group itself.
const ROSTER: Limit = Limit { rows: 3 * GROUP_ROSTER_MAX + 7, bytes: GROUP_ROSTER_BYTES_MAX };

/// Returns a reference to a direct conversation and starts to load it if necessary. `names` are in ascending order.
/// `None` means that its vnode is on another worker or being released, or that its rows are damaged.
pub(crate) fn ensure_direct(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    names: [&UserId; 2],
) -> Option<ConversationRef> {
    if let Some(slot) = vnodes.direct_index.find(names, &vnodes.conversations) {
        vnodes.conversations.get_mut(slot)?.used = true;
        return Some(slot);
    }
    let [lower, higher] = names;
    let key = ConversationKey::Direct(ConversationId::direct(lower, higher));
    let slot = use_cached(vnodes, key).or_else(|| {
        let vnode = cx.config.vnodes.of_direct(lower, higher);
        add_conversation(vnodes, cx, key, vnode, |cx| {
            let homes = names.map(|member| address_of(cx, None, member));
            Participants::Direct { names: names.map(UserId::clone), homes }
        })
    })?;
    vnodes.direct_index.add(names, slot, &vnodes.conversations);
    Some(slot)
}

/// Returns a reference to a group and starts to load it if necessary. `None` means that its vnode is on another worker
/// or being released, or that its rows are damaged.
pub(crate) fn ensure_group(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    group: ConversationId,
) -> Option<ConversationRef> {
    let key = ConversationKey::Group(group);
    if let Some(slot) = use_cached(vnodes, key) {
        return Some(slot);
    }
    let vnode = cx.config.vnodes.of_group(group);
    add_conversation(vnodes, cx, key, vnode, |_| Participants::Group { homes: None })
}

/// Returns a reference to a conversation that is in memory, and marks it as used.
fn use_cached(vnodes: &mut Vnodes, key: ConversationKey) -> Option<ConversationRef> {
    let slot = vnodes.conversation_index.get(&key).copied()?;
    vnodes.conversations.get_mut(slot)?.used = true;
    Some(slot)
}

/// Adds a conversation that is not in memory, and starts to load it.
fn add_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    key: ConversationKey,
    vnode: VnodeId,
    participants: impl FnOnce(&Context) -> Participants,
) -> Option<ConversationRef> {
    if !vnodes.accepts(vnode) {
        return None;
    }
    let participants = participants(cx);
    let remote_home = match &participants {
        Participants::Direct { homes: [lower, _], .. } => cx.config.cells.behind(lower.vnode),
        Participants::Group { .. } => None,
    };
    let homes = (cx.config.cells.count() > 1).then(Box::default);
    let state =
        CachedConversation { remote_home, homes, ..CachedConversation::new(key, vnode, participants) };
    let slot = vnodes.conversations.insert(state)?;
    vnodes.conversation_index.insert(key, slot);
    load_conversation(vnodes, cx, slot);
    vnodes.conversation_index.get(&key).copied()
}

fn load_conversation(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) {
    let Some((state, hosted)) = vnodes.conversation_at_home(slot) else { return cx.defect(NOT_LOADING) };
    let (table, vnode, runs_version) = (Table::Conversations, state.vnode, hosted.runs_version);
    let keys = rows::conversation_range(state.id);
    let range = &keys.start[..]..&keys.end[..];
    let (memory, limit) = match &state.participants {
        Participants::Direct { names, .. } => {
            let mut memory = hosted.state_rows(table, &state.id.0);
            if state.homes.is_some() {
                let keys = names.iter().map(|member| rows::member_home_key(state.id, member));
                memory.extend(keys.filter_map(|key| hosted.in_memory(table, &key).map(|home| (key, home))));
                memory.sort_unstable();
                memory.dedup();
            }
            (memory, DIRECT)
        }
        Participants::Group { .. } => {
            (hosted.rows(table, range.clone(), Direction::Forward, ROSTER.rows), ROSTER)
        }
    };
    match hosted.scan_cached(table, range, limit, &cx.block_cache) {
        Some(stored) => {
            conversation_found(vnodes, cx, slot, newest(memory, stored));
        }
        _ => {
            let what = ReadWhat::state(table, keys, limit);
            push_read(vnodes, cx, vnode, what, LoadPurpose::Conversation { slot, memory, runs_version });
        }
    }
}

pub(crate) fn conversation_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    memory: Vec<Row>,
    runs_version: u64,
    result: Result<ReadResult, TableError>,
) {
    let Some((_, hosted)) = vnodes.conversation_at_home(slot) else { return cx.defect(NOT_LOADING) };
    match result {
        // The runs changed in the meantime, so rows that were in memory may be in newer runs.
        Ok(_) if hosted.runs_version != runs_version => load_conversation(vnodes, cx, slot),
        Ok(ReadResult::Rows(stored)) => conversation_found(vnodes, cx, slot, newest(memory, stored)),
        Ok(ReadResult::Keys(_)) => conversation_failed(vnodes, cx, slot, ErrorCode::DataCorrupt),
        Err(error) => conversation_failed(vnodes, cx, slot, refusal_of(&error)),
    }
}

fn conversation_found(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, mut found: Vec<Row>) {
    let floors =
        found.pop_if(|(key, _)| rows::is_floors_key(key)).map(|(_, value)| value).unwrap_or_default();
    let uploads = found.pop_if(|(key, _)| rows::is_uploads_key(key));
    let Ok(uploads) = uploads.map(|(_, value)| Uploads::decode(value).map(Box::new)).transpose() else {
        return conversation_failed(vnodes, cx, slot, ErrorCode::DataCorrupt);
    };
    let Ok(lost) = rows::take_lost_seqs(&mut found) else {
        return conversation_failed(vnodes, cx, slot, ErrorCode::DataCorrupt);
    };
    if take_homes(vnodes, cx, slot, &mut found).is_err() {
        return conversation_failed(vnodes, cx, slot, ErrorCode::DataCorrupt);
    }
    let Some(state) = vnodes.conversations.get_mut(slot) else { return cx.defect(NOT_LOADING) };
    let names = match &state.participants {
        Participants::Direct { names, .. } => Some(names.clone()),
        Participants::Group { .. } => None,
    };
    if let Some(homes) = &mut state.homes {
        homes.had_no_rows &= uploads.is_none();
    }
    state.was_unused =
        names.is_some() && state.homes.is_none() && found.iter().all(|(key, _)| rows::is_key_log_key(key));
    let key_log = found.last().filter(|(key, _)| rows::is_key_log_key(key));
    // A copy, because the row may share the memory of a whole block.
    let with_floors = |log| Box::new(KeyLog { floors: floors.to_vec().into(), ..log });
    let key_log = key_log.map(|(_, value)| rows::read_key_log(value.clone()).map(with_floors)).transpose();
    match (rows::read_members(found, names), key_log) {
        (Ok((members, last)), Ok(key_log)) => {
            let lost = lost.map(Box::new);
            let conversation =
                Conversation { key_log, uploads, lost, ..Conversation::of(state.id, members, last) };
            conversation_loaded(vnodes, cx, slot, conversation);
        }
        _ => conversation_failed(vnodes, cx, slot, ErrorCode::DataCorrupt),
    }
}

/// Takes the rows about homes out of those that were `found` of a conversation. A deployment with one cell has none.
fn take_homes(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    found: &mut Vec<Row>,
) -> Result<(), Malformed> {
    if let Some(state) = vnodes.conversations.get_mut(slot)
        && let Some(homes) = state.homes.as_deref_mut()
    {
        let StoredHomes { conversation, members } = rows::take_homes(found)?;
        (homes.is_stored, homes.had_no_rows, homes.members) =
            (conversation.is_some(), found.is_empty(), members);
        state.remote_home = conversation.map_or(state.remote_home, |cell| cx.config.cells.other(cell));
        update_addresses(cx, &mut state.participants, Some(homes));
        let question = |reply_to| Task::Take(Box::new(Ephemeral::LocateGroup { reply_to, group: state.id }));
        cx.tasks.extend(std::mem::take(&mut homes.askers).into_iter().map(question));
    }
    Ok(())
}

fn conversation_loaded(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    conversation: Conversation,
) {
    let Some(state) = vnodes.conversations.get_mut(slot) else { return cx.defect(NOT_LOADING) };
    let has_unsent_receipts = conversation.group().is_some_and(receipts::has_group_receipts);
    state.conversation = Some(conversation);
    let streams = std::mem::take(&mut state.streams);
    vnodes.update_roster_bytes(slot);
    // Receipts for markers that were committed before a restart.
    if has_unsent_receipts {
        schedule_group_receipts(vnodes, cx, slot);
    } else {
        vnodes.group_receipts_sent(slot, ChunkNumber::default());
    }
    if !cx.delivery.parked.is_empty()
        && let Some(key) = vnodes.conversations.get(slot).map(|state| state.key)
    {
        rows_found(cx, &NeededRows::Conversation(key));
    }
    cx.tasks.push_back(Task::RunCommands(slot));
    let apply = |(source, destination)| Task::ApplyForwards { source, destination };
    cx.tasks.extend(streams.into_iter().map(apply));
}

fn conversation_failed(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, code: ErrorCode) {
    refuse_queue(vnodes, cx, slot, code);
    let Some(state) = vnodes.conversations.remove(slot) else { return cx.defect(NOT_LOADING) };
    vnodes.conversation_index.remove(&state.key);
    let needed = NeededRows::Conversation(state.key);
    for (source, destination) in state.streams {
        let waiter = Waiter::Stream { source, destination };
        cx.tasks.push_back(Task::Refuse { waiter, code, needed: needed.clone() });
    }
}

/// Returns a reference to the conversation that `user` names as `target`, and starts to load it if necessary. `None`
/// means that its vnode is on another worker or being released, or that its rows are damaged.
pub(crate) fn conversation_of(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    user: &UserId,
    target: &Target,
) -> Option<ConversationRef> {
    match target {
        Target::User(other) => ensure_direct(vnodes, cx, [user.min(other), user.max(other)]),
        Target::Group(group) => ensure_group(vnodes, cx, *group),
    }
}

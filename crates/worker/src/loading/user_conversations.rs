//! Loading, caching and changing of user conversations. One is loaded when it is needed, for example when the user
//! writes a message in it, moves its read marker or sets a flag.

use iris_server_limits::{USER_CONVERSATIONS_CACHED_MAX, USER_CONVERSATIONS_WHILE_READING_MAX};
use iris_tables::{Limit, Table, TableError};
use iris_types::planted::{Bug, is_planted};
use iris_types::{ConversationId, ErrorCode, Flags, MembershipStatus, Seq, Timestamp};
use iris_vnode::events::BorrowedUserConversation;
use iris_vnode::page::Row;
use iris_vnode::{ChunkNumber, UserConversation, rows};

use crate::admission::overload::has_room_to_wait;
use crate::answers::refuse_user_command;
use crate::calls::read::{ReadResult, ReadWhat};
use crate::commands::{UserCommand, Waiter};
use crate::context::Context;
use crate::delivery::unreadable::{rows_found, user_conversation_readable};
use crate::loading::reads::{newest, push_read, refusal_of};
use crate::loading::state::LoadPurpose;
use crate::log::commit::commit_borrowed;
use crate::memory::refs::{NeededRows, UserRef};
use crate::memory::user_conversation_reads::UserConversationRead;
use crate::memory::users::{CachedListRow, CachedUser, CachedUserConversation, PendingListUpdate};
use crate::memory::vnodes::Vnodes;
use crate::tasks::Task;

/// Text of the defect that is reported if the user of a user conversation is not in memory. This should be impossible,
/// because users are not evicted while their rows are read.
const NO_USER: &str = "a conversation of a user who is not in memory";

/// Limit for reading one conversation of a user's conversation list. It has at most two rows: one for its last message,
/// and one for the user conversation.
const ITEM: Limit = Limit { rows: 2, bytes: usize::MAX };

/// The facts about a delivered message that are needed to update the recipient's conversation list.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ListUpdate {
    pub(crate) conversation: ConversationId,
    pub(crate) seq: Seq,
    pub(crate) sent_at: Timestamp,
    pub(crate) standing: MembershipStatus,
    pub(crate) is_joining: bool,
    pub(crate) is_own: bool,
    pub(crate) is_quiet: bool,
}

/// Makes `command` wait until the user conversation for `conversation` is loaded. The caller must have started that
/// read. Refuses the command with `busy` if too many commands wait.
pub(crate) fn wait_with(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
    command: UserCommand,
) {
    if !has_room_to_wait(cx) {
        return refuse_user_command(vnodes, cx, command, ErrorCode::Busy);
    }
    cx.loading.waiting += 1;
    wait_for_user_conversation(vnodes, cx, slot, conversation, Waiter::Command(Box::new(command)));
}

/// Returns `true` if a user conversation is in memory. If not, starts to read it.
pub(crate) fn ensure_user_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
) -> bool {
    missing_user_conversation(vnodes, cx, slot, &[conversation]).is_none()
}

/// State of a user's block of another user.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Block {
    pub(crate) is_on: bool,
    /// The chunk after whose commit this state may be told.
    pub(crate) last_change: ChunkNumber,
}

/// Returns the block by the user in `slot` in the direct conversation `pair`. Starts to read it, and returns `None`, if it
/// is not in memory.
pub(crate) fn find_block(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    pair: ConversationId,
) -> Option<Block> {
    ensure_user_conversation(vnodes, cx, slot, pair);
    let known = vnodes.users.get(slot)?.conversations.get(&pair)?;
    Some(Block { is_on: known.state.flags.has(Flags::BLOCKED), last_change: known.last_change })
}

/// Starts to read those of the `wanted` user conversations that are not in memory, and returns the first of them, which
/// is the one to wait for. `None` means that all of them are in memory.
pub(crate) fn missing_user_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    wanted: &[ConversationId],
) -> Option<ConversationId> {
    let mut missing = None;
    for conversation in wanted {
        let Some(user) = vnodes.users.get_mut(slot) else {
            cx.defect(NO_USER);
            return Some(*conversation);
        };
        if user.conversations.contains_key(conversation) {
            continue;
        }
        let is_read = user.conversation_reads.contains(*conversation);
        if !is_read {
            evict_user_conversations(user, cx.log.committed, wanted);
        }
        if is_read || !load_user_conversation(vnodes, cx, slot, *conversation) {
            missing.get_or_insert(*conversation);
        }
    }
    missing
}

/// Adds an empty user conversation without a look at the tables. The caller must know that they have no row about
/// it. Returns `false`, and does nothing, if a read of the user conversation is under way.
pub(crate) fn add_empty_user_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
) -> bool {
    let Some(user) = vnodes.users.get_mut(slot) else {
        cx.defect(NO_USER);
        return false;
    };
    if user.conversation_reads.contains(conversation) {
        return false;
    }
    if !user.conversations.contains_key(&conversation) {
        evict_user_conversations(user, cx.log.committed, &[]);
        user.conversations.insert(conversation, Box::default());
        user_conversation_readable(vnodes, cx, slot, conversation);
    }
    true
}

/// Loads a user conversation. Returns `true` if that is done at once, because no run block has to be read. Otherwise
/// starts to read it from runs, and returns `false`.
fn load_user_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
) -> bool {
    let Some((user, hosted)) = vnodes.user_at_home(slot) else {
        cx.defect(NO_USER);
        return false;
    };
    let (table, vnode, runs_version) = (Table::ConversationLists, user.vnode, hosted.runs_version);
    let keys = rows::list_item_keys(&user.user, conversation);
    let memory = hosted.state_rows(table, &keys.start);
    let stored = hosted.scan_cached(table, &keys.start..&keys.end, ITEM, &cx.block_cache);
    if let Some(stored) = stored
        && vnodes.user_conversation_found(slot, conversation, newest(memory.clone(), stored)).is_ok()
    {
        user_conversation_readable(vnodes, cx, slot, conversation);
        return true;
    }
    if let Some(user) = vnodes.users.get_mut(slot) {
        user.conversation_reads.start(conversation);
    }
    let purpose = LoadPurpose::UserConversation { slot, conversation, memory, runs_version };
    push_read(vnodes, cx, vnode, ReadWhat::state(table, keys, ITEM), purpose);
    false
}

pub(crate) fn user_conversation_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
    memory: Vec<Row>,
    runs_version: u64,
    result: Result<ReadResult, TableError>,
) {
    let read = vnodes.users.get_mut(slot).and_then(|user| {
        let read = user.conversation_reads.finish(conversation)?;
        Some((user.vnode, NeededRows::UserConversation(user.user.clone(), conversation), read))
    });
    let Some((vnode, needed, UserConversationRead { is_overtaken, waiters })) = read else {
        return cx.defect("a result of a read that no user conversation waits for");
    };
    let is_current = vnodes.get(vnode).is_none_or(|hosted| hosted.runs_version == runs_version);
    let loaded = match result {
        // The rows are out of date. The waiting work checks again, because the newer state may have been evicted.
        _ if is_overtaken => Ok(()),
        Ok(_) if !is_current => {
            if !load_user_conversation(vnodes, cx, slot, conversation) {
                let wait = |waiter| wait_for_user_conversation(vnodes, cx, slot, conversation, waiter);
                return waiters.into_iter().for_each(wait);
            }
            Ok(())
        }
        Ok(ReadResult::Rows(stored)) => {
            vnodes.user_conversation_found(slot, conversation, newest(memory, stored))
        }
        Ok(ReadResult::Keys(_)) => Err(ErrorCode::DataCorrupt),
        Err(error) => Err(refusal_of(&error)),
    };
    if loaded.is_ok() {
        rows_found(cx, &needed);
    }
    for waiter in waiters {
        match loaded {
            Ok(()) => cx.tasks.push_back(Task::Wake(slot, waiter)),
            Err(code) => cx.tasks.push_back(Task::Refuse { waiter, code, needed: needed.clone() }),
        }
    }
}

/// Evicts a user's cached user conversations if their number has reached its limit. Keeps those in `wanted`, those with
/// pending read markers, and those that were changed after the chunk `committed`.
fn evict_user_conversations(user: &mut CachedUser, committed: ChunkNumber, wanted: &[ConversationId]) {
    // Some commands need two user conversations at the same time. While one is being read, others stay in memory,
    // because two commands could otherwise evict each other's conversations for ever.
    let room = if user.conversation_reads.is_empty() {
        USER_CONVERSATIONS_CACHED_MAX + user.watched_count()
    } else {
        USER_CONVERSATIONS_WHILE_READING_MAX
    };
    if user.conversations.len() >= room {
        let reads = &user.pending_read_markers;
        user.conversations.retain(|conversation, known| {
            known.last_change > committed || reads.contains_key(conversation) || wanted.contains(conversation)
        });
    }
}

/// Applies `change` to a loaded user conversation, and adds an event with the new state to the open chunk, whose number
/// is `chunk`. If `change` returns `false`, nothing has changed and no event is added.
pub(crate) fn change_user_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
    chunk: ChunkNumber,
    change: impl FnOnce(&mut UserConversation) -> bool,
) {
    let loaded = vnodes.users.get_mut(slot).and_then(|user| {
        let known = user.conversations.get_mut(&conversation)?;
        Some((known, user.state.as_mut()))
    });
    let Some((known, state)) = loaded else {
        return cx.defect("a change of a user conversation that is not loaded");
    };
    if !change(&mut known.state) {
        return;
    }
    known.last_change = chunk;
    if let Some(state) = state {
        state.last_change = chunk;
    }
    if let Some(user) = vnodes.users.get(slot)
        && let Some(known) = user.conversations.get(&conversation)
    {
        let event = BorrowedUserConversation { user: &user.user, conversation, state: &known.state };
        commit_borrowed(vnodes, cx, user.vnode, &event, None);
    }
}

/// Updates the cached conversation list after a message was delivered to the user. Returns `true` if this is the first
/// message after which both members of a direct conversation have written, so that they may now see each other's
/// presence.
pub(crate) fn update_conversation_list(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    message: ListUpdate,
    chunk: ChunkNumber,
) -> bool {
    let ListUpdate { conversation, seq, sent_at, standing, is_joining, is_own, is_quiet } = message;
    let listed = CachedListRow { last: seq, sent_at, standing };
    let committed = cx.log.committed;
    let Some(user) = vnodes.users.get_mut(slot) else {
        cx.defect(NO_USER);
        return false;
    };
    if is_joining {
        evict_user_conversations(user, committed, &[]);
        // The row is not committed yet, so the state in memory is the valid one.
        let state = UserConversation::joined_at(seq, is_own);
        let known = CachedUserConversation { state, listed: Some(listed), last_change: chunk };
        user.conversations.insert(conversation, Box::new(known));
        user.conversation_reads.overtake(conversation);
        return false;
    }
    let own_before = match user.conversations.get_mut(&conversation) {
        Some(known) => {
            (known.listed, known.last_change) = (Some(listed), chunk);
            Some(known.state.messages_written)
        }
        _ => {
            user.add_list_update(PendingListUpdate { conversation, listed, last_change: chunk }, committed);
            None
        }
    };
    // A user conversation that cannot be read is not loaded, and remains unchanged.
    if is_quiet && own_before.is_some() {
        change_user_conversation(vnodes, cx, slot, conversation, chunk, |state| {
            state.add_quiet_message(seq, is_own);
            true
        });
    } else if is_own && own_before.is_some() && !is_planted(Bug::OwnMessagesCountedAsUnread) {
        change_user_conversation(vnodes, cx, slot, conversation, chunk, |state| {
            state.add_own_message(seq);
            true
        });
    }
    let is_first = |own: u64| if is_own { own == 0 && seq.0 > 1 } else { own > 0 && seq.0 == own + 1 };
    own_before.is_some_and(is_first)
}

/// Adds `waiter` to the work that continues once a user conversation has been read.
pub(crate) fn wait_for_user_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
    waiter: Waiter,
) {
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NO_USER) };
    if let Err(waiter) = user.conversation_reads.wait(conversation, waiter) {
        let needed = NeededRows::UserConversation(user.user.clone(), conversation);
        cx.tasks.push_back(Task::Refuse { waiter, code: ErrorCode::Unavailable, needed });
    }
}

impl Vnodes {
    fn user_conversation_found(
        &mut self,
        slot: UserRef,
        conversation: ConversationId,
        found: Vec<Row>,
    ) -> Result<(), ErrorCode> {
        let (listed, state) = rows::read_list_item(found).map_err(|_| ErrorCode::DataCorrupt)?;
        let state = state.unwrap_or_default();
        let stored = listed.map(|listed| CachedListRow {
            last: state.newest(listed.last),
            sent_at: listed.message.sent_at(),
            standing: listed.standing,
        });
        if let Some(user) = self.users.get_mut(slot) {
            // Changes that are newer than the rows that were read.
            let update =
                user.pending_list_updates.iter().rev().find(|update| update.conversation == conversation);
            let is_newer =
                |update: &&PendingListUpdate| stored.is_none_or(|stored| stored.last < update.listed.last);
            let (listed, last_change) = match update.filter(is_newer) {
                Some(update) => (Some(update.listed), update.last_change),
                None => (stored, ChunkNumber::default()),
            };
            let known = CachedUserConversation { state, listed, last_change };
            user.conversations.insert(conversation, Box::new(known));
        }
        Ok(())
    }
}

//! Sends a message: decides, commits, and delivers it to all users concerned.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, SendMessage, Sent};
use iris_types::{Durability, ErrorCode, Format, QueuedOutcome};
use iris_vnode::events::{Authorship, MessageEvent};
use iris_vnode::send_message::{Decision, DedupLookup, decide, free_id_key};
use iris_vnode::{Author, ChunkNumber, pins};

use crate::admission::overload::deletion_refusal;
use crate::admission::send_quota::consume_quota_in;
use crate::answers::{after_commit, answer_caller, is_critical, prove_ownership, refuse, refuse_by_state};
use crate::commands::enqueue::conversation_change;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::delivery::direct::deliver_direct_message;
use crate::delivery::group::deliver_group_message;
use crate::delivery::inbox::{DeliveredEntry, push_entry};
use crate::files::create_file::bind_file;
use crate::log::commit::commit;
use crate::log::guarantees::GuaranteedSend;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::regions::cells::locations::record_home;
use crate::regions::cells::queued::{end_decision, store_refusal};
use crate::regions::cells::state::{RefusedMessage, TwinStream, is_stand_in};
use crate::removal::record::record_removals;
use crate::removal::report::report_deletions;
use crate::tasks::Effect;

pub(crate) fn send_message(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, send: SendMessage) {
    let needed = match send.body.attributes() {
        attributes if attributes.take_back.is_some() => Format::TAKE_BACK,
        attributes if attributes.pin.is_some() => Format::PINS,
        _ => Format::ATTRIBUTES,
    };
    if send.body.has_attributes() && cx.format < needed {
        // An edge may learn of the new format a moment before this worker.
        return refuse(cx, &caller, ErrorCode::Unavailable, ChunkNumber::default());
    }
    let target = send.to.clone();
    conversation_change(vnodes, cx, caller, &target, ConversationCommand::Send(send));
}

pub(crate) fn decide_send(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    author: &Author,
    send: &SendMessage,
    mut lookups: DedupLookup,
) {
    // The disk's reserve is only for deletions that remove something. The stream of another cell takes no refusal.
    if let Some(refusal) = deletion_refusal(cx, &send.body)
        && lookups.targets.is_empty()
        && lookups.accepted.is_none()
        && TwinStream::behind(caller.session).is_none()
    {
        return refuse(cx, caller, refusal, ChunkNumber::default());
    }
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let now = cx.clocks.now;
    let state = vnodes.conversations.get_mut(slot);
    let Some(conversation) = state.and_then(|state| state.conversation.as_mut()) else {
        return cx.defect("a send to a conversation that is not loaded");
    };
    lookups.is_deleted = vnodes.restored.contains(conversation.id, send.id, author.into());
    let targets = (!lookups.targets.is_empty()).then(|| lookups.targets.clone());
    let durability = match send.durability {
        Durability::BestEffort if is_critical(cx, conversation) => Durability::Quorum,
        asked => asked,
    };
    let decision = if cx.config.cells.count() > 1 {
        match decide_among_cells(vnodes, cx, slot, (caller, author), send, lookups) {
            Some(decision) => decision,
            None => return, // The sender gets its result in another way.
        }
    } else {
        decide(conversation, author, send, lookups, now, chunk)
    };
    match decision {
        Decision::New { event, sent } => {
            if let Some(targets) = targets {
                report_deletions(cx, sent.conversation, &caller.user, &targets);
            }
            commit_send(vnodes, cx, slot, caller, event, Sent { durability, ..sent }, chunk);
        }
        Decision::Duplicate { sent, after } => {
            cx.statistics.duplicates += 1;
            // The message may be in the log of an earlier owner. A copy that has a new chunk has that log, too.
            let after = if durability == Durability::Guaranteed { prove_ownership(cx) } else { after };
            answer_send(vnodes, cx, slot, caller, Sent { durability, ..sent }, after);
        }
        Decision::Refused { code, after } => refuse_by_state(cx, caller, code, after),
    }
}

/// Decides a message in a deployment with several cells, where a copy of it may be under way even if its sender is here.
/// Returns the decision for the caller to act on. That about a queued message is committed here, with the result for its sender.
#[cold]
fn decide_among_cells(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    (caller, author): (&Caller, &Author),
    send: &SendMessage,
    lookups: DedupLookup,
) -> Option<Decision> {
    let (stream, chunk) = (TwinStream::behind(caller.session), cx.log.open_chunk_number());
    let state = vnodes.conversations.get_mut(slot)?;
    let (vnode, key, conversation) = (state.vnode, state.key, state.conversation.as_mut()?);
    if let Some(code) = cx.regions.streams.uncommitted_refusal(conversation.id, send.id, author) {
        let after = prove_ownership(cx);
        refuse(cx, caller, code, if stream.is_some() { ChunkNumber::default() } else { after });
        return None;
    }
    let id_key = free_id_key(conversation, author, send.id, &lookups);
    let message = RefusedMessage {
        conversation: conversation.id,
        id: send.id,
        author: lookups.has_author_ids.then(|| author.clone()),
    };
    let targets = lookups.targets.clone();
    let mut decision = decide(conversation, author, send, lookups, cx.clocks.now, chunk);
    if let Decision::Refused { code, after } = &mut decision
        && let Some(id_key) = id_key
        && !caller.is_operator()
        && store_refusal(vnodes, cx, vnode, message, id_key, *code, stream.is_some())
    {
        *after = chunk;
        // A home that is chosen later would not know of the refusal.
        if matches!(author, Author::Side(_)) {
            record_home(vnodes, cx, (vnode, key), cx.config.cells.own());
        }
    }
    let Some(stream) = stream else { return Some(decision) };
    let outcome =
        |Sent { conversation, seq, sent_at, .. }| QueuedOutcome::Sent { conversation, seq, sent_at };
    let outcome = match decision {
        Decision::New { event, sent } => {
            report_deletions(cx, sent.conversation, &caller.user, &targets);
            commit_send(vnodes, cx, slot, caller, event, sent, chunk);
            outcome(sent)
        }
        Decision::Duplicate { sent, .. } => {
            cx.statistics.duplicates += 1;
            outcome(sent)
        }
        // The id was young enough when the message was queued. If an earlier copy was committed, its result comes first.
        Decision::Refused { code: ErrorCode::IdTooOld, .. } => QueuedOutcome::Refused(ErrorCode::Expired),
        Decision::Refused { code, .. } => QueuedOutcome::Refused(code),
    };
    end_decision(vnodes, cx, stream, (&caller.user, send), Some(outcome));
    None
}

/// Answers a message once it has the durability that `sent` names. `chunk` is the chunk that commits the message.
fn answer_send(
    vnodes: &Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    sent: Sent,
    chunk: ChunkNumber,
) {
    match sent.durability {
        Durability::Quorum => answer_caller(cx, caller, Answer::Sent(sent), chunk),
        Durability::BestEffort => {
            answer_caller(cx, caller, Answer::Accepted(sent.id), ChunkNumber::default())
        }
        Durability::Guaranteed => {
            let Some(vnode) = vnodes.conversations.get(slot).map(|state| state.vnode) else {
                return cx.defect("an answer for a conversation that is not in memory");
            };
            let send = GuaranteedSend {
                session: caller.session,
                id: caller.id,
                vnode,
                sent,
                deadline: cx.clocks.mono,
            };
            after_commit(cx, chunk, Effect::AwaitCopies(Box::new(send)));
        }
    }
}

fn commit_send(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    event: MessageEvent,
    sent: Sent,
    chunk: ChunkNumber,
) {
    cx.statistics.sends += 1;
    let attributes = event.body.attributes();
    if let Some(file) = attributes.file {
        bind_file(vnodes, cx, slot, &caller.user, file, chunk);
    }
    cx.log.note_arrival(caller.arrived);
    cx.spans.note_decision(event.id, caller.arrived, chunk, &cx.clocks);
    let Some(state) = vnodes.conversations.get(slot) else {
        return cx.defect("a message in a conversation that is not in memory");
    };
    let recipients = match event.authorship {
        Authorship::Direct { .. } => 2,
        Authorship::Group { .. } => state
            .conversation
            .as_ref()
            .and_then(|conversation| conversation.group())
            .map_or(1, |group| group.joined),
    };
    let author = vnodes.member_slot(state, &event.authorship.author(), &caller.user);
    consume_quota_in(vnodes, cx, &caller.user, author, event.body.bytes().len() * recipients);
    if event.body.has_attributes() {
        act_on_attributes(vnodes, cx, slot, &event);
    }
    // Only an answer that leaves with the commit can take the place of the entry in the sender's inbox. Only the
    // entry tells when a message expires, and that it mentions all members.
    let replaces_entry = sent.durability == Durability::Quorum
        && attributes.expires_at.is_none()
        && !attributes.mentions_all
        && !is_stand_in(caller.session);
    let own = author.filter(|_| replaces_entry);
    let is_own = |delivered: &DeliveredEntry| Some(delivered.slot) == own;
    let after = if is_planted(Bug::AckBeforeCommit) { ChunkNumber::default() } else { chunk };
    let answer = |vnodes: &Vnodes, cx: &mut Context, own: Option<&DeliveredEntry>| {
        let offset = own.map(|own| own.entry.offset());
        answer_send(vnodes, cx, slot, caller, Sent { offset, ..sent }, after);
    };
    let push = |cx: &mut Context, delivered: DeliveredEntry| {
        let except = is_own(&delivered).then_some(caller.session);
        push_entry(cx, delivered, except, chunk);
    };
    if matches!(event.authorship, Authorship::Direct { .. }) {
        let answered = own.map(|_| caller.session);
        let entries = deliver_direct_message(vnodes, cx, slot, caller, &event, answered, chunk);
        answer(vnodes, cx, entries.iter().flatten().find(|entry| is_own(entry)));
        entries.into_iter().flatten().for_each(|entry| push(cx, entry));
    } else {
        let entries = deliver_group_message(vnodes, cx, slot, Some(caller), event, None, chunk);
        answer(vnodes, cx, entries.iter().find(|entry| is_own(entry)));
        entries.into_iter().for_each(|entry| push(cx, entry));
    }
}

/// Commits the changes that the attributes of a new message cause in its conversation. The message follows in the same
/// chunk.
#[cold]
fn act_on_attributes(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, message: &MessageEvent) {
    if let Some(vnode) = vnodes.conversations.get(slot).map(|state| state.vnode) {
        record_removals(
            vnodes,
            cx,
            vnode,
            (message.conversation, message.sent_at),
            message.body.attributes(),
        );
    }
    if let Some(timer) = message.body.attributes().timer
        && let Some(state) = vnodes.conversations.get_mut(slot)
        && let Some(event) =
            state.conversation.as_mut().and_then(|conversation| conversation.set_timer(timer))
    {
        let vnode = state.vnode;
        commit(vnodes, cx, vnode, event, None);
    }
    if let Some(state) = vnodes.conversations.get_mut(slot)
        && let Some(conversation) = &mut state.conversation
        && let Some(event) = pins::follow(conversation, message.body.attributes(), message.sent_at)
    {
        let vnode = state.vnode;
        commit(vnodes, cx, vnode, event, None);
    }
}

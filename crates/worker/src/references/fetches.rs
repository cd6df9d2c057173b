//! Reads messages for rows and forwards that refer to them and go to another cell. The caller asks again whenever the worker
//! resumes such work, until the message is there.

use std::task::Poll;

use iris_server_limits::{FETCHED_MESSAGES_MAX, REFERENCES_ATTEMPTS_MAX, REFERENCES_WAIT_MS_MAX};
use iris_types::{UserId, VnodeId};
use iris_vnode::page::MessageKey;
use iris_vnode::rows::MessageRow;
use iris_vnode::{EntryBody, StoredMessage};

use crate::context::Context;
use crate::output::Output;
use crate::peer_messages::{MessageAnswer, MessagePart, MessageQuery, WorkerMessage};
use crate::references::state::Fetch;
use crate::tasks::Task;

/// Returns a committed message of a conversation of `vnode`, or `None` if it is lost. Starts to read it if necessary.
pub(crate) fn fetch_message(cx: &mut Context, vnode: VnodeId, key: MessageKey) -> Poll<Option<MessageRow>> {
    if !has_message(cx, vnode, key) {
        return Poll::Pending;
    }
    Poll::Ready(cx.referring_pages.fetches.remove(&key).and_then(|fetch| fetch.found?))
}

/// Replaces the reference in a message for `user` by the body, unless that is lost. Starts to read it if necessary.
pub(crate) fn fetch_body(cx: &mut Context, user: &UserId, message: &mut StoredMessage) -> Poll<()> {
    let EntryBody::Reference(reference) = &message.body else { return Poll::Ready(()) };
    let body = match reference.at_hand.clone() {
        None => {
            let (vnode, key) = place_of(cx, user, message);
            let row = std::task::ready!(fetch_message(cx, vnode, key));
            row.filter(|row| row.id == message.id && reference.finds(&row.body)).map(|row| row.body)
        }
        at_hand => at_hand,
    };
    if let Some(body) = body {
        message.body = EntryBody::Copy(body);
    }
    Poll::Ready(())
}

/// Returns `true` if [`fetch_body`] would not wait. Otherwise starts to read the message.
pub(crate) fn has_body(cx: &mut Context, user: &UserId, message: &StoredMessage) -> bool {
    let (vnode, key) = place_of(cx, user, message);
    !matches!(&message.body, EntryBody::Reference(reference) if reference.at_hand.is_none())
        || has_message(cx, vnode, key)
}

/// Takes the answer to a query that is not for a page, if a fetch waits for it.
pub(super) fn message_fetched(cx: &mut Context, answer: MessageAnswer) {
    let unreadable = answer.unreadable.into_iter().map(|(key, _)| (key, None));
    for (key, found) in answer.messages.into_iter().map(|(key, row)| (key, Some(row))).chain(unreadable) {
        let fetch = cx.referring_pages.fetches.get_mut(&key);
        if let Some(fetch) = fetch.filter(|fetch| fetch.number == answer.page && fetch.found.is_none()) {
            // As for a page, a message is lost if its run cannot be read in the last attempt.
            fetch.found = found.or((fetch.attempts >= REFERENCES_ATTEMPTS_MAX).then_some(None));
            cx.tasks.push_back(Task::ResumeMoves);
        }
    }
}

/// Asks again for messages that have not come in time. Forgets those that nobody has taken, and those that are overdue: work
/// that still needs one asks anew.
pub(crate) fn repeat_fetches(cx: &mut Context) {
    let mono = cx.clocks.mono;
    let late: Vec<_> = cx.referring_pages.fetches.extract_if(.., |_, fetch| fetch.until <= mono).collect();
    for (key, fetch) in late {
        if fetch.found.is_none() && fetch.attempts < REFERENCES_ATTEMPTS_MAX {
            ask_for_message(cx, fetch.vnode, key, fetch.attempts + 1);
        } else {
            cx.tasks.push_back(Task::ResumeMoves);
        }
    }
}

fn place_of(cx: &Context, user: &UserId, message: &StoredMessage) -> (VnodeId, MessageKey) {
    let vnode = cx.config.vnodes.of_target(user, &message.with.target(message.conversation));
    (vnode, (message.conversation, message.seq))
}

fn has_message(cx: &mut Context, vnode: VnodeId, key: MessageKey) -> bool {
    let fetches = &cx.referring_pages.fetches;
    if !fetches.contains_key(&key) && fetches.len() < FETCHED_MESSAGES_MAX {
        ask_for_message(cx, vnode, key, 1);
    }
    cx.referring_pages.fetches.get(&key).is_some_and(|fetch| fetch.found.is_some())
}

fn ask_for_message(cx: &mut Context, vnode: VnodeId, key: MessageKey, attempts: u32) {
    cx.referring_pages.last += 1;
    let number = cx.referring_pages.last;
    let until = cx.clocks.mono.plus_millis(REFERENCES_WAIT_MS_MAX);
    cx.referring_pages.fetches.insert(key, Fetch { vnode, number, until, attempts, found: None });
    // A vnode without an owner is asked with the next attempt.
    if let Some(owner) = cx.owners.of(vnode) {
        query_messages(cx, owner, number, MessagePart::Whole, vec![(vnode, key)]);
    }
}

/// Asks the worker `to` for messages of its conversations. The answers name `page`.
pub(super) fn query_messages(
    cx: &mut Context,
    to: crate::config::WorkerIndex,
    page: u64,
    part: MessagePart,
    messages: Vec<(VnodeId, MessageKey)>,
) {
    let query =
        MessageQuery { asker: cx.config.index, page, wait_ms: REFERENCES_WAIT_MS_MAX, part, messages };
    if to == cx.config.index {
        cx.tasks.push_back(Task::FindMessages(Box::new(query)));
    } else {
        cx.push_output(Output::ToWorker { to, message: WorkerMessage::MessageQuery(query) });
    }
}

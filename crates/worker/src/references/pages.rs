//! Completes pages of inboxes and conversation lists whose rows contain references to messages. The messages are
//! requested from the vnodes of their conversations. A page is sent when all have arrived, or after a timeout with
//! those that have arrived.

use std::collections::BTreeMap;

use iris_server_limits::{REFERENCES_ATTEMPTS_MAX, REFERENCES_WAIT_MS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::Answer;
use iris_types::{ErrorCode, RunName, Target, Timestamp, UserId, VnodeId};
use iris_vnode::ChunkNumber;
use iris_vnode::page::{FoundMessages, MessageKey};

use crate::answers::{answer_caller, refuse};
use crate::commands::Caller;
use crate::config::WorkerIndex;
use crate::context::Context;
use crate::memory::vnodes::Vnodes;
use crate::peer_messages::{MessageAnswer, MessagePart};
use crate::references::fetches::{message_fetched, query_messages};
use crate::references::state::{Draft, ReferringPage};

/// Answers a request with a page: immediately, or when the messages to which the page refers are read.
pub(crate) fn answer_page(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, draft: Draft) {
    let (found, wanted) = (FoundMessages::default(), draft.missing().len());
    let unreadable = BTreeMap::new();
    let until = cx.clocks.mono;
    let page = ReferringPage { caller, draft, found, unreadable, wanted, until, attempts: 0 };
    cx.referring_pages.last += 1;
    let waits = !is_planted(Bug::EntryWithoutBody) && !is_planted(Bug::PageWithHoles);
    if wanted == 0 || !waits && matches!(page.draft, Draft::Inbox(_)) {
        return send_page(vnodes, cx, cx.referring_pages.last, page);
    }
    request_messages(cx, cx.referring_pages.last, page);
}

/// Requests the referenced messages that `page` still lacks from the workers that own their conversations. The page is
/// stored under `number` until they arrive or its timeout expires.
fn request_messages(cx: &mut Context, number: u64, mut page: ReferringPage) {
    let part = match page.draft {
        Draft::Inbox(_) => MessagePart::Whole,
        Draft::Conversations(_) => MessagePart::Preview,
    };
    let mut by_worker: BTreeMap<WorkerIndex, Vec<(VnodeId, MessageKey)>> = BTreeMap::new();
    for (message, target) in page.draft.missing() {
        if !page.found.contains_key(&message) {
            let home = cx.config.vnodes.of_target(&page.caller.user, &target);
            // A vnode without an owner is asked with the next attempt.
            if let Some(owner) = cx.owners.of(home) {
                by_worker.entry(owner).or_default().push((home, message));
            }
        }
    }
    let until = cx.clocks.mono.plus_millis(REFERENCES_WAIT_MS_MAX);
    page.until = until;
    page.attempts += 1;
    page.unreadable.clear();
    cx.loading.waiting += 1;
    cx.referring_pages.deadlines.insert((until, number));
    cx.referring_pages.waiting.insert(number, page);
    for (to, messages) in by_worker {
        query_messages(cx, to, number, part, messages);
    }
}

/// Adds messages to the page that waits for them. Sends the page if it has all of its messages.
pub(crate) fn messages_found(vnodes: &mut Vnodes, cx: &mut Context, answer: MessageAnswer) {
    if !cx.referring_pages.waiting.contains_key(&answer.page) && !cx.referring_pages.fetches.is_empty() {
        return message_fetched(cx, answer);
    }
    let now = cx.clocks.mono;
    let (lost, unreadable): (Vec<_>, Vec<_>) =
        answer.unreadable.into_iter().partition(|(_, run)| cx.referring_pages.is_given_up(*run, now));
    lost.iter().for_each(|(_, run)| cx.referring_pages.give_up(*run, now));
    // The page was answered without these messages.
    let Some(page) = cx.referring_pages.waiting.get_mut(&answer.page) else { return };
    page.found.extend(answer.messages);
    page.found.extend(lost.into_iter().map(|(message, _)| (message, None)));
    page.unreadable.extend(unreadable);
    if page.found.len() >= page.wanted {
        end_waiting(vnodes, cx, answer.page);
    }
}

/// Handles the pages that have waited for their messages for [`REFERENCES_WAIT_MS_MAX`]. An inbox page is sent up to
/// its first missing message. If a page cannot be sent, its messages are requested again, up to a limit of attempts.
pub(crate) fn answer_late_pages(vnodes: &mut Vnodes, cx: &mut Context) {
    while let Some((until, number)) = cx.referring_pages.deadlines.first().copied()
        && until <= cx.clocks.mono
    {
        end_waiting(vnodes, cx, number);
    }
}

fn end_waiting(vnodes: &mut Vnodes, cx: &mut Context, number: u64) {
    let Some(page) = cx.referring_pages.waiting.remove(&number) else {
        return cx.defect("the end of a page that does not wait");
    };
    cx.referring_pages.deadlines.remove(&(page.until, number));
    cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
    send_page(vnodes, cx, number, page);
}

/// Sends the page with the messages found so far. If essential ones are missing, requests them again or, after the last
/// attempt, refuses the request. The answer need not wait for a commit, because the page contains only committed rows
/// and messages.
fn send_page(vnodes: &mut Vnodes, cx: &mut Context, number: u64, page: ReferringPage) {
    let is_last_attempt = page.attempts >= REFERENCES_ATTEMPTS_MAX;
    let ReferringPage { caller, draft, mut found, unreadable, .. } = page;
    if is_last_attempt {
        unreadable.values().for_each(|run| cx.referring_pages.give_up(*run, cx.clocks.mono));
        draft.give_up(&mut found, &unreadable);
    }
    match draft.complete(&caller.user, &found, cx.clocks.now) {
        Ok(answer) => {
            if let Answer::InboxPage(_) = answer {
                vnodes.note_synced(&caller.user, &caller.device);
            }
            answer_caller(cx, &caller, answer, ChunkNumber::default());
        }
        Err(draft) if !is_last_attempt => {
            request_messages(cx, number, ReferringPage { caller, draft, found, unreadable, ..page });
        }
        Err(_) => refuse(cx, &caller, ErrorCode::Unavailable, ChunkNumber::default()),
    }
}

impl Draft {
    fn missing(&self) -> Vec<(MessageKey, Target)> {
        match self {
            Self::Inbox(draft) => draft.missing().collect(),
            Self::Conversations(draft) => draft.missing().collect(),
        }
    }

    /// Marks the messages that are still missing after the last attempt as lost in `found`, so that the page can be
    /// sent without them. For an inbox page, marks only those in `unreadable`, because the others will be found once
    /// their worker answers again. For a conversation list, marks all, because the list is useful without previews.
    fn give_up(&self, found: &mut FoundMessages, unreadable: &BTreeMap<MessageKey, RunName>) {
        for (message, _) in self.missing() {
            if matches!(self, Self::Conversations(_)) || unreadable.contains_key(&message) {
                found.entry(message).or_insert(None);
            }
        }
    }

    /// Turns the draft of a page into an answer with the messages that were found. Returns the draft as the error if an
    /// inbox page lacks its first message, or a page of a conversation list lacks any.
    fn complete(self, user: &UserId, found: &FoundMessages, now: Timestamp) -> Result<Answer, Self> {
        match self {
            Self::Inbox(draft) => draft.complete(found).map(Answer::InboxPage).map_err(Self::Inbox),
            Self::Conversations(draft) => {
                let mut page = draft.complete(user, found).map_err(Self::Conversations)?;
                // Earlier clients know no end of a mute.
                for item in &mut page.items {
                    item.flags = item.flags.at(now);
                }
                Ok(Answer::Conversations(page))
            }
        }
    }
}

//! Answers a history query with folded messages: they have their latest texts, and changes, stubs and expired messages are
//! left out.
//!
//! An edit comes after its message, at any distance. So a query that does not reach the end of the history first looks through
//! the rest for edits. The next query of the same conversation goes on with these, so that paging reads the rest only once.

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

use iris_client_base::{has_ended, limit_of, show_as};
use iris_types::limits::{HISTORY_EDITS_BYTES_MAX, HISTORY_EDITS_CONVERSATIONS_MAX, PAGE_ITEMS_MAX};
use iris_types::request::{HistoryFrom, HistoryPage, ReadHistory};
use iris_types::{BodyKind, HistoryEntry, MessageId, Seq, Target, Timestamp, UserId};

use crate::history::{Plan, Step};
use crate::{Content, HistoryQuery, Reference, is_hidden, show};

/// Estimated memory in bytes of one edit or deletion without its text.
const CHANGE_BYTES: usize = 160;

/// The state of a history query.
#[derive(Debug)]
pub(crate) struct HistoryRead {
    pub(crate) with: Target,
    /// Number of messages that the application has got.
    pub(crate) count: u64,
    pub(crate) edits: Edits,
    plan: Plan,
    /// Number of entries that were left out. Later pages are longer by it, so that many of them cause few requests.
    hidden: usize,
    /// `true` once `edits` reach the end of the history.
    has_all_edits: bool,
    /// The page that waits while the query looks through the rest of the history.
    waiting: Option<HistoryPage>,
}

/// The edits and deletions that authors have made of their messages, as far as queries have read one conversation.
#[derive(Debug, Default)]
pub(crate) struct Edits {
    latest: BTreeMap<(MessageId, UserId), Edit>,
    /// Each with the lowest limit of its deletions.
    deleted: BTreeMap<(MessageId, UserId), Seq>,
    bytes: usize,
    /// The first and the last `seq` of a part of the history whose edits are all here.
    read: Option<(Seq, Seq)>,
}

/// The edits that the last queries have found, each for the next one of its conversation. The oldest come first, and make room.
#[derive(Debug, Default)]
pub(crate) struct KeptEdits(VecDeque<(Target, Edits)>);

#[derive(Debug)]
struct Edit {
    /// Limit, version and id. The lowest limit wins, because only one identity can edit a message. Then the greater pair does.
    rank: (Reverse<Seq>, u64, MessageId),
    entry: HistoryEntry,
}

impl HistoryRead {
    pub(crate) fn new(query: HistoryQuery) -> Self {
        Self {
            plan: Plan::new(&query),
            has_all_edits: query.from == HistoryFrom::Latest,
            with: query.with,
            count: 0,
            edits: Edits::default(),
            hidden: 0,
            waiting: None,
        }
    }

    /// Takes the edits that the query before has found. A query that begins at an end of the history finds them anew, because
    /// the device that has written one may have been reported as lost since.
    pub(crate) fn go_on_with(&mut self, edits: Edits) {
        if !matches!(self.plan.page(&self.with).from, HistoryFrom::Latest | HistoryFrom::After(Seq(0))) {
            self.edits = edits;
        }
    }

    /// Returns the request for the next page.
    pub(crate) fn request(&self) -> ReadHistory {
        let mut request = self.plan.page(&self.with);
        request.limit = usize::from(request.limit).saturating_add(self.hidden).min(PAGE_ITEMS_MAX) as u16;
        if let (Some(_), Some((_, last))) = (&self.waiting, self.edits.read) {
            request.from = HistoryFrom::After(last);
            request.limit = PAGE_ITEMS_MAX as u16;
        }
        request
    }

    /// Drops the entries of a page that the query need not have decrypted. The first and the last one show its extent.
    pub(crate) fn narrow(&self, page: &mut HistoryPage) {
        let ends = [page.entries.first(), page.entries.last()].map(|entry| entry.map(|entry| entry.seq));
        if self.waiting.is_some() {
            page.entries.retain(|entry| entry.body.attributes().quiet || ends.contains(&Some(entry.seq)));
        }
    }

    /// Processes the answer to [`Self::request`]. `may_have_edits` is `false` if the server carries none.
    pub(crate) fn take(&mut self, mut page: HistoryPage, may_have_edits: bool, now: Timestamp) -> Step {
        let next = Step { entries: Vec::new(), ended: None };
        let was_read = self.edits.read;
        self.edits.add(&page.entries, self.waiting.is_some());
        if let Some(waiting) = self.waiting.take() {
            if page.more && self.edits.read != was_read {
                self.waiting = Some(waiting);
                return next;
            }
            self.has_all_edits = true;
            page = waiting;
        }
        self.has_all_edits |= self.plan.is_ahead() && !page.more;
        if may_have_edits && !self.has_all_edits && page.entries.iter().any(is_editable) {
            self.waiting = Some(page);
            return next;
        }
        for entry in &mut page.entries {
            self.edits.fold(entry, now);
            self.hidden += usize::from(is_hidden(&entry.body));
        }
        let step = self.plan.step(page.entries, page.more);
        self.count += step.entries.len() as u64;
        step
    }
}

impl KeptEdits {
    pub(crate) fn take(&mut self, with: &Target) -> Option<Edits> {
        let at = self.0.iter().position(|(of, _)| of == with)?;
        self.0.remove(at).map(|(_, edits)| edits)
    }

    pub(crate) fn keep(&mut self, with: Target, edits: Edits) {
        self.take(&with);
        let mut bytes = edits.bytes + self.0.iter().map(|(_, kept)| kept.bytes).sum::<usize>();
        while (bytes > HISTORY_EDITS_BYTES_MAX || self.0.len() >= HISTORY_EDITS_CONVERSATIONS_MAX)
            && let Some((_, oldest)) = self.0.pop_front()
        {
            bytes -= oldest.bytes;
        }
        self.0.push_back((with, edits));
    }

    pub(crate) fn retain(&mut self, is_kept: impl Fn(&Target) -> bool) {
        self.0.retain(|(with, _)| is_kept(with));
    }
}

impl Edits {
    /// Records the edits and deletions of a page. `follows` is `true` if the page was asked for as the one behind `read`.
    fn add(&mut self, entries: &[HistoryEntry], follows: bool) {
        let Some((first, last)) =
            entries.first().zip(entries.last()).map(|(first, last)| (first.seq, last.seq))
        else {
            return; // The page is empty.
        };
        let touches = |(from, to): &(Seq, Seq)| {
            follows || first.0 <= to.0.saturating_add(1) && from.0 <= last.0.saturating_add(1)
        };
        self.read = Some(
            self.read.filter(touches).map_or((first, last), |(from, to)| (from.min(first), to.max(last))),
        );
        for entry in entries.iter().filter(|entry| entry.body.kind().is_content()) {
            self.add_one(entry);
        }
    }

    fn add_one(&mut self, entry: &HistoryEntry) {
        let Some(content) = Content::of(&entry.body).filter(|_| self.bytes < HISTORY_EDITS_BYTES_MAX) else {
            return; // There is no room for more.
        };
        let name = match content.target() {
            Some(Reference::Sent { from, id }) if *from == entry.from => (*id, from.clone()),
            _ => return,
        };
        let limit = limit_of(&entry.body);
        if let Content::Edit { version, .. } = content {
            let rank = (Reverse(limit), version, entry.id);
            if self.latest.get(&name).is_none_or(|known| known.rank < rank) {
                self.bytes += CHANGE_BYTES + entry.body.bytes().len();
                let former = self.latest.insert(name, Edit { rank, entry: entry.clone() });
                self.bytes -= former.map_or(0, |former| CHANGE_BYTES + former.entry.body.bytes().len());
            }
        } else if matches!(content, Content::Deletion { .. }) {
            self.bytes += if self.deleted.contains_key(&name) { 0 } else { CHANGE_BYTES };
            let known = self.deleted.entry(name).or_insert(limit);
            *known = limit.min(*known);
        }
    }

    /// Gives a message the body that the application gets, or a stub if it is deleted or has expired.
    fn fold(&self, entry: &mut HistoryEntry, now: Timestamp) {
        if !is_editable(entry) {
            return;
        }
        let name = (entry.id, entry.from.clone());
        let is_deleted = self.deleted.get(&name).is_some_and(|limit| *limit < entry.seq);
        if is_deleted || has_ended(&entry.body, entry.sent_at, now) {
            entry.body = entry.body.to_stub();
            return;
        }
        let edit = self.latest.get(&name).map(|edit| &edit.entry.body);
        let Some(edit) = edit.filter(|edit| limit_of(edit) < entry.seq) else {
            return show(&mut entry.body);
        };
        match (Content::of(&entry.body), Content::of(edit)) {
            (Some(Content::Message { reply_to, file, lifetime, .. }), Some(Content::Edit { text, .. })) => {
                let content = Content::Message { text, reply_to, file, lifetime };
                show_as(&mut entry.body, &content, Some(edit.kind()));
            }
            _ => show(&mut entry.body),
        }
    }
}

/// Returns `true` for a decrypted message that is no change of another one.
fn is_editable(entry: &HistoryEntry) -> bool {
    let kind = entry.body.kind();
    matches!(kind, BodyKind::DECRYPTED_TEXT | BodyKind::DOUBTFUL_TEXT)
        || kind.is_content() && !is_hidden(&entry.body)
}

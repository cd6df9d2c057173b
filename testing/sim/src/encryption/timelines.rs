//! Checks T1: every device shows each conversation as the server's log has it, with all edits, reactions and deletions.
//!
//! It does not matter if the device was there all the time, is new, was restored, or has got its keys late. The checker folds
//! the log by its own rules.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_core::{
    Anchor, ClientEvent, Content, Item, ItemKind, Reference, TimelineNotice, TimelineQuery,
};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::{ConversationId, MessageId, Seq, UserId};

use super::messages::Committed;
use super::{Check, Scenario};
use crate::world::World;

/// Maximum number of times that devices read their pages. Each look closes at least one hole in a history.
const LOOKS_MAX: usize = 64;

/// A line of a conversation, as the check compares it.
#[derive(Debug, PartialEq, Eq)]
enum Line {
    Message {
        text: String,
        is_edited: bool,
        reply_to: Option<MessageId>,
        /// Pairs of an emoji and a user.
        reactions: BTreeSet<(String, UserId)>,
    },
    Deleted,
    /// Anything else that a device shows.
    Other(String),
}

fn line_of(item: &Item) -> Line {
    match &item.kind {
        ItemKind::Message(message) if !item.is_doubtful => Line::Message {
            text: message.text.clone(),
            is_edited: message.is_edited,
            reply_to: message.reply_to.as_ref().and_then(|quote| quote.id),
            reactions: message
                .reactions
                .iter()
                .flat_map(|reaction| reaction.users.iter().map(|user| (reaction.emoji.clone(), user.clone())))
                .collect(),
        },
        ItemKind::Deleted { .. } => Line::Deleted,
        other => Line::Other(format!("{other:?}")),
    }
}

impl Scenario {
    pub(crate) fn note_page(&mut self, index: usize, notice: &ClientEvent) {
        if let ClientEvent::Timeline(TimelineNotice::Page { page, .. }) = notice {
            self.contents.pages.insert((index, page.conversation), page.clone());
        }
    }

    /// Returns the lines that the log of a conversation stands for.
    fn expected_lines(&self, conversation: ConversationId) -> Vec<(Option<Seq>, Line)> {
        let committed = self.messages.encrypted().filter(|message| message.conversation == conversation);
        let log = Vec::from_iter(
            committed.filter_map(|message| Some((message, self.contents.by_id.get(&message.id)?))),
        );
        log.iter()
            .filter_map(|(message, content)| Some((Some(message.seq), fold(message, content, &log)?)))
            .collect()
    }
}

/// Returns the line of a message, `None` for a change of another one.
fn fold(message: &Committed, content: &Content, log: &[(&Committed, &Content)]) -> Option<Line> {
    let Content::Message { text, reply_to, .. } = content else { return None };
    let name = Reference::Sent { from: message.author.clone(), id: message.id };
    let mut edits = BTreeMap::new();
    let mut reactions: BTreeMap<&UserId, BTreeMap<(u64, MessageId), &Vec<String>>> = BTreeMap::new();
    for (change, content) in log.iter().filter(|(_, content)| content.target() == Some(&name)) {
        match content {
            // Only authors and admins delete in these worlds.
            Content::Deletion { .. } => return Some(Line::Deleted),
            Content::Edit { version, text, .. } => _ = edits.insert((*version, change.id), text),
            Content::Reaction { version, emoji, .. } => {
                reactions.entry(&change.author).or_default().insert((*version, change.id), emoji);
            }
            _ => {}
        }
    }
    let mut pairs = BTreeSet::new();
    for (user, versions) in reactions {
        let emoji = versions.into_values().next_back().into_iter().flatten();
        pairs.extend(emoji.map(|emoji| (emoji.clone(), user.clone())));
    }
    let edit = edits.into_values().next_back();
    Some(Line::Message {
        text: edit.unwrap_or(text).clone(),
        is_edited: edit.is_some(),
        reply_to: if let Some(Reference::Sent { id, .. }) = reply_to { Some(*id) } else { None },
        reactions: pairs,
    })
}

impl World {
    /// Lets every device look at all its conversations, as an application does after each change, until none fetches any
    /// more. Returns `false` if that does not end.
    pub(super) fn read_timelines(&mut self) -> bool {
        for _ in 0..LOOKS_MAX {
            self.ask_for_pages();
            if !self.settle() {
                return false;
            }
            if self.encryption.contents.pages.values().all(|page| !page.is_fetching) {
                // These pages may have been read before the keys came that they have asked for.
                self.ask_for_pages();
                return self.settle();
            }
        }
        self.encryption.problems.add(Check::T1, "a device goes on fetching history".to_owned());
        false
    }

    pub(super) fn check_timelines(&mut self) {
        for index in self.encryption.live_devices() {
            let user = &self.devices[index].user;
            for with in self.encryption.messages.targets_of(user, true) {
                let conversation = with.conversation(user);
                let scenario = &mut self.encryption;
                let mut expected = scenario.expected_lines(conversation);
                let page = scenario
                    .contents
                    .pages
                    .get(&(index, conversation))
                    .map_or(&[][..], |page| &page.items[..]);
                if page.len() >= PAGE_ITEMS_MAX {
                    expected.retain(|(seq, _)| *seq >= page[0].seq);
                }
                let items = page.iter().filter(|item| !matches!(item.kind, ItemKind::Change(_)));
                let shown = Vec::from_iter(items.map(|item| (item.seq, line_of(item))));
                scenario.totals.lines += shown.len() as u64;
                if let Some(at) =
                    (0..shown.len().max(expected.len())).find(|at| shown.get(*at) != expected.get(*at))
                {
                    let text = format!(
                        "d{index} shows {:?} in {conversation} for {:?}",
                        shown.get(at),
                        expected.get(at)
                    );
                    scenario.problems.add(Check::T1, text);
                }
            }
        }
    }

    fn ask_for_pages(&mut self) {
        self.encryption.contents.pages.clear();
        for index in self.encryption.live_devices() {
            for with in self.encryption.messages.targets_of(&self.devices[index].user, true) {
                if let Some(core) = &mut self.devices[index].core {
                    // A missing answer is reported by the check.
                    _ = core.ask_timeline(TimelineQuery::Page {
                        with,
                        at: Anchor::Latest,
                        limit: PAGE_ITEMS_MAX,
                    });
                }
            }
            self.device_turn(index);
        }
    }
}

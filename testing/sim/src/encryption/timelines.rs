//! Checks T1, and the parts of I1 and I3 that people see: every device shows each conversation as the server's log has it.
//!
//! It does not matter if the device was there all the time, is new, was restored, or has got its keys late. `folding.rs` says
//! what an item may show.

use std::collections::BTreeSet;

use iris_client_core::{Anchor, ClientEvent, Content, Item, ItemKind, TimelineNotice, TimelineQuery};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::{ConversationId, Seq};

use super::folding::Folding;
use super::secrecy::Lists;
use super::{Check, Scenario};
use crate::world::World;

/// Maximum number of times that devices read their pages. Each look closes at least one hole in a history.
const LOOKS_MAX: usize = 64;

impl Scenario {
    pub(crate) fn note_page(&mut self, index: usize, notice: &ClientEvent) {
        if let ClientEvent::Timeline(TimelineNotice::Page { page, .. }) = notice {
            self.contents.pages.insert((index, page.conversation), page.clone());
        }
    }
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
        let lists = self.encryption.lists();
        for index in self.encryption.live_devices() {
            let user = self.devices[index].user.clone();
            for with in self.encryption.messages.targets_of(&user, true) {
                let conversation = with.conversation(&user);
                let page = self.encryption.contents.pages.get(&(index, conversation));
                let items = page.map(|page| page.items.clone()).unwrap_or_default();
                self.encryption.totals.lines += items.len() as u64;
                for (check, text) in self.judge_page(index, conversation, &items, &lists) {
                    self.encryption.problems.add(check, format!("d{index} {text}"));
                }
            }
        }
    }

    /// Returns the problems of the newest items of a conversation.
    fn judge_page(
        &self,
        index: usize,
        conversation: ConversationId,
        items: &[Item],
        lists: &Lists,
    ) -> Vec<(Check, String)> {
        let scenario = &self.encryption;
        let mut problems = Vec::new();
        if !items.is_sorted_by(|one, other| one.seq < other.seq) {
            problems.push((Check::T1, format!("shows {conversation} out of order, or with an unsent item")));
        }
        for item in items.iter().filter(|item| !matches!(item.kind, ItemKind::Change(_))) {
            let message = item.seq.and_then(|seq| scenario.messages.at(conversation, seq));
            match message.filter(|message| item.id == Some(message.id) && item.from == message.author) {
                Some(message) => problems.extend(Folding::new(self, index, message, lists).judge(item).err()),
                None => problems.push((Check::T1, format!("shows {item:?}, which {conversation} lacks"))),
            }
        }
        let first = items.first().and_then(|item| item.seq).filter(|_| items.len() >= PAGE_ITEMS_MAX);
        let shown = BTreeSet::from_iter(items.iter().filter_map(|item| item.seq));
        let missing = scenario.messages.encrypted().filter(|message| {
            message.conversation == conversation
                && message.seq >= first.unwrap_or(Seq::ZERO)
                && !shown.contains(&message.seq)
                && matches!(scenario.contents.by_id.get(&message.id), Some(Content::Message { .. }))
        });
        for message in missing {
            problems.extend(Folding::new(self, index, message, lists).judge_absence().err());
        }
        problems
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

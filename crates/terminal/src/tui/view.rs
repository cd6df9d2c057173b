//! The part of the open conversation's timeline that the screen holds, and the user's place in it.

use iris_client::{Anchor, BodyKind, Item, ItemKind, Seq, Target, TimelinePage};

/// A bounded number of neighbouring items, which moves with the user. It is read again whenever the conversation changes.
#[derive(Debug, Default)]
pub(super) struct View {
    /// `None` until the first read.
    pub(super) page: Option<TimelinePage>,
    pub(super) position: Position,
    /// Key of the item that the user has chosen.
    pub(super) selected: Option<String>,
    /// `true` if the next drawing has to scroll to the selected item.
    pub(super) reveals_selected: bool,
    /// Item to which the user wants to go, until the device has it.
    pub(super) jump: Option<Anchor>,
    /// Anchor of the last read.
    pub(super) read_at: Option<Anchor>,
    pub(super) is_stale: bool,
}

/// Lower edge of the screen. It refers to an item, so that it stays in place when others come or go.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Position {
    /// Key of the item. `None` stands for the end of the conversation.
    pub(super) bottom: Option<String>,
    /// Number of lines by which the edge lies above the end of that item.
    pub(super) scroll: isize,
}

/// A page that the caller has to read from the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Read {
    pub(super) with: Target,
    pub(super) at: Anchor,
    pub(super) limit: usize,
    pub(super) reader: Reader,
}

/// The part of the screen for which a page is read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reader {
    View,
    List,
    /// The copies of the item with this key: a hit of the search, and the text that is being edited.
    Copies(String),
}

impl View {
    /// Returns a view of the end of a conversation, which has yet to be read.
    pub(super) fn stale() -> Self {
        Self { is_stale: true, ..Self::default() }
    }

    pub(super) fn items(&self) -> &[Item] {
        self.page.as_ref().map_or(&[], |page| &page.items)
    }

    pub(super) fn index_of(&self, key: &str) -> Option<usize> {
        self.items().iter().position(|item| item.key == key)
    }

    pub(super) fn item(&self, key: &str) -> Option<&Item> {
        self.items().get(self.index_of(key)?)
    }

    /// Returns the place at which the next page is read.
    pub(super) fn anchor(&self) -> Anchor {
        let here = || self.position.bottom.clone().map_or(Anchor::Latest, Anchor::Around);
        self.jump.clone().unwrap_or_else(here)
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.position == Position::default() && self.jump.is_none()
    }

    /// Returns the newest seq of the conversation if the screen shows its end.
    pub(super) fn seen_up_to(&self, read: Seq) -> Option<Seq> {
        let page = self.page.as_ref().filter(|page| self.is_at_end() && !page.has_newer)?;
        let lacks_end = page.is_fetching && page.items.iter().all(|item| item.seq.is_none());
        let waits = |item: &&Item| item.kind == ItemKind::Unreadable(BodyKind::ENCRYPTED);
        let waiting = page.items.iter().filter(waits).filter_map(|item| item.seq).find(|seq| *seq > read);
        (!lacks_end).then(|| waiting.map_or(page.last_seq, |seq| Seq(seq.0 - 1)))
    }

    /// Scrolls up by this number of lines, or down if it is negative.
    pub(super) const fn scroll(&mut self, lines: isize) {
        self.position.scroll = self.position.scroll.saturating_add(lines);
    }

    pub(super) fn go_to_end(&mut self) {
        self.position = Position::default();
        self.jump = None;
        self.is_stale = true;
    }

    pub(super) fn go_to(&mut self, anchor: Anchor) {
        self.jump = Some(anchor);
        self.is_stale = true;
    }

    pub(super) fn select(&mut self, key: String) {
        self.selected = Some(key);
        self.reveals_selected = true;
    }
}

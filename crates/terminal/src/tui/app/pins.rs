//! Shows the pinned messages like the hits of a search.

use iris_client::{Hit, Pin, TimelinePage};

use super::App;
use crate::tui::search::{Listing, Search};
use crate::words::t;

impl App {
    /// Takes for each pin the page of the timeline at its place.
    pub(crate) fn pins_found(&mut self, pages: Vec<(Pin, TimelinePage)>) {
        let mut hits = Vec::new();
        let mut is_fetching = false;
        for (pin, page) in pages {
            let found =
                page.items.into_iter().find(|item| item.id == Some(pin.id) && item.message().is_some());
            is_fetching |= found.is_none() && page.is_fetching;
            hits.extend(found.map(|item| Hit::new(page.with, page.conversation, item)));
        }
        if is_fetching {
            self.show_notice(t!("pins-fetching"));
        } else if hits.is_empty() {
            self.show_notice(t!("no-pins"));
        }
        if !hits.is_empty() {
            self.search = Some(Search { listing: Listing::Pins, hits, ..Search::default() });
        }
    }
}

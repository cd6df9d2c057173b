//! Draws the hits of a search.

use iris_client::Hit;
use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::Stylize;
use ratatui::text::{Line, Span};
use ratatui::widgets::{Block, Clear, Paragraph};

use crate::tui::app::App;
use crate::tui::item::{name, summary};
use crate::tui::search::Listing;
use crate::tui::search::Search;
use crate::tui::wrap::{cut, width};
use crate::words::t;

/// Number of characters that are shown before a match in the middle of a text.
const CONTEXT: usize = 12;

pub(super) fn draw(frame: &mut Frame<'_>, app: &App, search: &Search, area: Rect) {
    let columns = usize::from(area.width).saturating_sub(3);
    let count = search.hits.len();
    let mut status = vec![match search.query {
        Some(_) => t!("search-running", count = count),
        None => t!("search-done", count = count),
    }];
    status.extend(
        search.since.map(|since| t!("search-since", day = app.calendar.day_name(app.calendar.day(since)))),
    );
    let mut lines: Vec<Line<'_>> =
        status.iter().map(|text| Line::from(format!(" {}", cut(text, columns))).dim()).collect();
    let fitting = usize::from(area.height).saturating_sub(2 + lines.len()).max(1);
    let first = (search.selected + 1).saturating_sub(fitting);
    for (index, hit) in search.hits.iter().enumerate().skip(first).take(fitting) {
        let line = hit_line(app, hit, search, columns);
        lines.push(if index == search.selected { line.reversed() } else { line });
    }
    let title = match search.listing {
        Listing::Matches => t!("search-title", text = search.text),
        Listing::Files => t!("gallery-title"),
        Listing::Pins => t!("pins-title"),
    };
    let block = Block::bordered()
        .title(format!(" {} ", cut(&title, columns)))
        .title_bottom(Line::from(format!(" ↑↓  {} ", t!("escape-closes"))).right_aligned());
    frame.render_widget(Clear, area);
    frame.render_widget(Paragraph::new(lines).block(block), area);
}

fn hit_line(app: &App, hit: &Hit, search: &Search, columns: usize) -> Line<'static> {
    let title = app
        .threads
        .get(&hit.conversation)
        .map_or_else(|| hit.with.to_string(), |thread| thread.title.clone());
    let place = format!(" {:>8} {} ", app.calendar.short(hit.item.sent_at), cut(&title, columns / 4));
    let text = hit.item.message().map(summary).unwrap_or_default();
    let folds = app.threads.get(&hit.conversation).is_some_and(|thread| app.folds(thread, &hit.item.from));
    let text = if folds && search.listing != Listing::Matches {
        t!("blocked-folded")
    } else {
        format!("{}: {}", name(&hit.item.from, &app.me), from_match(&text, &search.text))
    };
    let text = cut(&text, columns.saturating_sub(width(&place)));
    Line::from(vec![Span::from(place).dim(), Span::from(text)])
}

/// Returns `text` from shortly before `wanted`. Returns all of it if the two differ in more than their case.
fn from_match(text: &str, wanted: &str) -> String {
    let lower = text.to_lowercase();
    let before = lower.split_once(&wanted.to_lowercase()).map_or(0, |(before, _)| before.chars().count());
    match before.saturating_sub(CONTEXT) {
        0 => text.to_owned(),
        skipped => std::iter::once('…').chain(text.chars().skip(skipped)).collect(),
    }
}

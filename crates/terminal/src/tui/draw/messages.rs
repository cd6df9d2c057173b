//! Draws the visible items of the open conversation, from the bottom up.

use iris_client::{Item, ItemKind, MembershipStatus, PresenceState, Seq};
use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::{Color, Stylize};
use ratatui::text::Line;
use ratatui::widgets::Paragraph;

use super::item::{item_lines, notice_lines, unsent_lines};
use crate::encryption::key_change;
use crate::tui::app::{App, Link, RenderResult};
use crate::tui::thread::Thread;
use crate::tui::view::Position;
use crate::tui::wrap::{cut, width};
use crate::words::t;

/// The open conversation as blocks of lines: one for each item with the separators above it, and a last one for what follows
/// the items. Only the blocks near the screen are laid out.
struct Blocks<'a> {
    app: &'a App,
    thread: &'a Thread,
    items: &'a [Item],
    has_older: bool,
    has_newer: bool,
    columns: usize,
}

/// Lower edge of the screen: `scroll` lines above the end of the block `index`.
#[derive(Clone, Copy)]
struct Edge {
    index: usize,
    scroll: isize,
}

pub(super) fn draw(frame: &mut Frame<'_>, app: &App, area: Rect) -> RenderResult {
    let page = usize::from(area.height);
    let (Some(thread), Some(read)) = (app.thread(), &app.view.page) else {
        return RenderResult { page, ..RenderResult::default() };
    };
    let columns = usize::from(area.width);
    let blocks = Blocks {
        app,
        thread,
        items: &read.items,
        has_older: read.has_older,
        has_newer: read.has_newer,
        columns,
    };
    let mut edge = blocks.normalise(blocks.wanted_edge(page));
    let (mut lines, mut top) = blocks.upward(edge, page);
    if lines.len() < page {
        // The user has scrolled beyond the first line.
        edge = blocks.normalise(Edge { scroll: edge.scroll - (page - lines.len()).cast_signed(), ..edge });
        (lines, top) = blocks.upward(edge, page);
    }
    // If there are few messages, they are drawn at the bottom, next to the input line.
    lines.resize(page, Line::default());
    lines.reverse();
    frame.render_widget(Paragraph::new(lines), area);
    let needs_items = top == 0 && read.has_older || edge.index + 1 >= read.items.len() && read.has_newer;
    RenderResult { page, position: Some(blocks.position(edge)), needs_items }
}

impl Blocks<'_> {
    /// Returns the edge to which the user has scrolled, moved so far that a newly selected item is visible.
    fn wanted_edge(&self, page: usize) -> Edge {
        let view = &self.app.view;
        let index =
            view.position.bottom.as_ref().and_then(|key| view.index_of(key)).unwrap_or(self.items.len());
        let edge = Edge { index, scroll: view.position.scroll };
        let selected =
            view.selected.as_ref().filter(|_| view.reveals_selected).and_then(|key| view.index_of(key));
        match selected {
            None => edge,
            Some(selected) if selected >= index => Edge { index: selected, scroll: 0 },
            Some(selected) => {
                let lines: isize = (selected..=index).map(|index| self.height(index)).sum();
                Edge { index, scroll: edge.scroll.max(lines - page.cast_signed()) }
            }
        }
    }

    /// Returns the same edge, counted from the block in which it lies, and within the first and the last block.
    fn normalise(&self, Edge { mut index, mut scroll }: Edge) -> Edge {
        while scroll < 0 && index < self.items.len() {
            index += 1;
            scroll += self.height(index);
        }
        while scroll > 0 {
            let height = self.height(index);
            if index == 0 || scroll < height {
                return Edge { index, scroll: scroll.min(height) };
            }
            scroll -= height;
            index -= 1;
        }
        Edge { index, scroll: 0 }
    }

    /// Returns up to `count` lines above `edge`, the lowest first, and the index of the highest block among them.
    fn upward(&self, edge: Edge, count: usize) -> (Vec<Line<'static>>, usize) {
        let mut top = edge.index;
        let mut lines: Vec<_> = self.block(top).into_iter().rev().skip(edge.scroll.unsigned_abs()).collect();
        while lines.len() < count && top > 0 {
            top -= 1;
            lines.extend(self.block(top).into_iter().rev());
        }
        lines.truncate(count);
        (lines, top)
    }

    fn position(&self, Edge { index, scroll }: Edge) -> Position {
        let end = self.items.len();
        let is_at_end = index == end || index + 1 == end && scroll == 0 && self.height(end) == 0;
        let item =
            if is_at_end { self.items.last().filter(|_| self.has_newer) } else { self.items.get(index) };
        Position { bottom: item.map(|item| item.key.clone()), scroll }
    }

    fn height(&self, index: usize) -> isize {
        self.block(index).len().cast_signed()
    }

    fn block(&self, index: usize) -> Vec<Line<'static>> {
        let Self { app, thread, columns, .. } = *self;
        let mut lines = if index == 0 { self.hint() } else { Vec::new() };
        let Some(item) = self.items.get(index) else {
            if !self.has_newer {
                lines.extend(self.key_changes(index));
                lines.extend(thread.unsent.iter().flat_map(|unsent| unsent_lines(app, unsent, columns)));
            }
            return lines;
        };
        let earlier = || self.items.iter().take(index).rev();
        let day_of = |item: &Item| (item.kind != ItemKind::Lost).then(|| app.calendar.day(item.sent_at));
        if let Some(day) = day_of(item).filter(|day| earlier().find_map(day_of) != Some(*day)) {
            lines.push(separator(&app.calendar.day_name(day), columns));
        }
        lines.extend(self.key_changes(index));
        let is_unread = |seq: Option<Seq>| thread.unread_from.is_some() && seq >= thread.unread_from;
        if is_unread(item.seq) && !is_unread(earlier().next().and_then(|item| item.seq)) {
            lines.push(separator(&t!("unread"), columns).fg(Color::Green));
        }
        let is_selected = app.view.selected.as_ref() == Some(&item.key);
        let before = self.items.get(..index).unwrap_or_default();
        let own = item_lines(app, thread, item, before, columns).into_iter();
        lines.extend(own.map(|line| if is_selected { line.reversed() } else { line }));
        lines
    }

    /// Returns the lines above the first item.
    fn hint(&self) -> Vec<Line<'static>> {
        let is_fetching = self.app.view.page.as_ref().is_some_and(|page| page.is_fetching);
        let hint = match (self.has_older || is_fetching, &self.app.link) {
            (true, Link::Lost(_)) => t!("older-need-connection"),
            (true, _) => t!("loading"),
            (false, _) if self.items.is_empty() && self.thread.unsent.is_empty() => t!("nothing-written"),
            (false, _) => return Vec::new(),
        };
        notice_lines(&hint, self.columns)
    }

    /// Returns the lines about the keys that have changed just before the block `index`.
    fn key_changes(&self, index: usize) -> Vec<Line<'static>> {
        let changes = self.thread.key_changes.iter().filter(|change| {
            let is_later =
                |item: &Item| item.seq.is_none_or(|seq| seq > change.after && item.sent_at > change.at);
            self.items.iter().position(is_later).unwrap_or(self.items.len()) == index
        });
        changes.flat_map(|change| notice_lines(&key_change(change, &self.app.me), self.columns)).collect()
    }
}

fn separator(name: &str, columns: usize) -> Line<'static> {
    let name = cut(name, columns.saturating_sub(6));
    let dashes = "─".repeat(columns.saturating_sub(width(&name) + 2) / 2);
    Line::from(format!("{dashes} {name} {dashes}")).dim()
}

/// Returns the status text shown next to the name of a conversation, and its colour. The text names users who are
/// typing, the other user's presence, or the number of members.
pub(super) fn about(app: &App, thread: &Thread) -> (String, Color) {
    let writers: Vec<String> = thread.typing.iter().map(ToString::to_string).collect();
    match (&writers[..], thread.other()) {
        ([], None) => match (thread.standing, &thread.group) {
            (MembershipStatus::Invited, _) if thread.is_asking() => (t!("asked-to-join"), Color::Green),
            (MembershipStatus::Invited, _) => (t!("about-invited"), Color::Green),
            (MembershipStatus::Gone, _) => (t!("not-in-group"), Color::DarkGray),
            (MembershipStatus::Member, Some(group)) if group.policy.is_open() => {
                (format!("{}, {}", t!("open-group"), t!("members", count = group.members)), Color::DarkGray)
            }
            (MembershipStatus::Member, Some(group)) => {
                (t!("members", count = group.members), Color::DarkGray)
            }
            (MembershipStatus::Member, None) => (String::new(), Color::DarkGray),
        },
        ([], Some(user)) => match app.presence.get(user) {
            Some(PresenceState::Online) => (t!("online"), Color::Green),
            Some(PresenceState::LastSeen(at)) => {
                (t!("last-seen", when = app.calendar.ago(*at)), Color::DarkGray)
            }
            Some(PresenceState::Hidden) | None => (String::new(), Color::DarkGray),
        },
        (_, Some(_)) => (t!("is-writing"), Color::Green),
        (users, None) => (t!("users-writing", users = users.join(", "), count = users.len()), Color::Green),
    }
}

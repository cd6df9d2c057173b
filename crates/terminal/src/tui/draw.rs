//! Draws the screen from the state in `App`. Returns the page height and scroll limit, which only drawing determines.

mod item;
mod list;
mod messages;
mod search;

use iris_client::{Transfer, TransferState};
use ratatui::Frame;
use ratatui::layout::{Constraint, Layout, Position, Rect};
use ratatui::style::{Color, Style, Stylize};
use ratatui::text::{Line, Span};
use ratatui::widgets::{Block, Clear, Paragraph};

use super::app::{App, Focus, Link, RenderResult, Writing};
use super::calendar::duration;
use super::item::{name, size, summary};
use super::panel::Panel;
use super::thread::Protection;
use super::wrap::{cut, width, wrap};
use crate::words::t;

/// Minimum size of the terminal, in columns and rows.
const SMALLEST: (u16, u16) = (20, 6);
/// Minimum number of columns to show the list and the conversation side by side.
const TWO_PANES: u16 = 60;
/// Maximum number of lines of the input that are visible at once.
const COMPOSE_LINES: usize = 4;
/// Maximum number of uploads and downloads that are visible at once.
const TRANSFER_LINES: usize = 3;

pub(super) fn draw(frame: &mut Frame<'_>, app: &App) -> RenderResult {
    let area = frame.area();
    if area.width < SMALLEST.0 || area.height < SMALLEST.1 {
        frame.render_widget(Paragraph::new(t!("too-small")), area);
        return RenderResult::default();
    }
    let banner_lines = banner_lines(app, usize::from(area.width));
    let banner_rows = u16::try_from(banner_lines.len()).unwrap_or(u16::MAX).min(area.height / 2);
    let [head, banner, body, foot] = Layout::vertical([
        Constraint::Length(1),
        Constraint::Length(banner_rows),
        Constraint::Min(1),
        Constraint::Length(1),
    ])
    .areas(area);
    draw_head(frame, app, head);
    frame.render_widget(Paragraph::new(banner_lines).fg(Color::Black).bg(Color::Yellow), banner);
    let rendered = if area.width >= TWO_PANES {
        let list_width = (area.width / 3).min(32);
        let [left, line, right] =
            Layout::horizontal([Constraint::Length(list_width), Constraint::Length(1), Constraint::Min(1)])
                .areas(body);
        list::draw(frame, app, left);
        let bar: Vec<Line<'_>> = (0..line.height).map(|_| Line::from("│").dim()).collect();
        frame.render_widget(Paragraph::new(bar), line);
        draw_conversation(frame, app, right)
    } else if app.focus == Focus::List || app.open.is_none() {
        list::draw(frame, app, body);
        RenderResult::default()
    } else {
        draw_conversation(frame, app, body)
    };
    draw_foot(frame, app, foot);
    if let Some(panel) = &app.panel {
        draw_panel(frame, panel, body);
    } else if let Some(search) = &app.search {
        search::draw(frame, app, search, body);
    }
    rendered
}

fn banner_lines(app: &App, columns: usize) -> Vec<Line<'static>> {
    let lines_of = |sentence: &str| {
        wrap(sentence, columns.saturating_sub(2)).into_iter().map(|line| Line::from(format!(" {line}")))
    };
    let mut lines: Vec<Line<'static>> = app.banner().iter().flat_map(|sentence| lines_of(sentence)).collect();
    if app.is_server_busy {
        lines.extend(lines_of(&t!("server-busy")));
    }
    // These sentences are no warnings, so they do not have the banner's colours.
    let calm =
        |line: Line<'static>| Line::from(format!("{:columns$}", line.to_string())).style(Style::reset());
    if let Some(news) = &app.encryption.news {
        lines.extend(lines_of(&t!("dismiss-hides", sentence = news)).map(calm));
    }
    let bots: Vec<&str> =
        app.readers().filter(|user| app.bots.contains(*user)).map(|user| user.as_str()).collect();
    if !bots.is_empty() {
        let sentence = t!("bots-read", names = bots.join(", "), count = bots.len());
        lines.extend(lines_of(&sentence).map(calm));
    }
    lines
}

fn draw_head(frame: &mut Frame<'_>, app: &App, area: Rect) {
    let unread = app.unread();
    let left = match unread {
        0 => format!(" {} ", app.me),
        _ => format!(" {} · {} ", app.me, t!("head-unread", count = unread)),
    };
    let (state, colour) = match &app.link {
        Link::Connecting => (t!("connecting"), Color::Yellow),
        Link::Connected => (format!("● {}", t!("connected")), Color::Green),
        Link::Lost(None) => (format!("○ {}", t!("connection-lost")), Color::Yellow),
        Link::Lost(Some(why)) => (format!("○ {why}"), Color::Yellow),
    };
    let room = usize::from(area.width).saturating_sub(width(&left) + 1);
    let state = cut(&state, room);
    let gap = " ".repeat(room.saturating_sub(width(&state)));
    let line =
        Line::from(vec![Span::from(left).bold(), Span::from(gap), Span::from(state).fg(colour), " ".into()]);
    frame.render_widget(Paragraph::new(line).style(Style::new().reversed()), area);
}

fn draw_foot(frame: &mut Frame<'_>, app: &App, area: Rect) {
    let room = usize::from(area.width);
    let line = match &app.notice {
        Some(notice) if notice.is_error => Line::from(cut(&format!(" {}", notice.text), room)).fg(Color::Red),
        Some(notice) => Line::from(cut(&format!(" {}", notice.text), room)),
        None if app.focus == Focus::Messages => Line::from(cut(&format!(" {}", t!("foot-selecting")), room)),
        None if !app.view.is_at_end() => {
            Line::from(cut(&format!(" {}", t!("foot-newer")), room)).fg(Color::Yellow)
        }
        None => Line::from(cut(&format!(" {}", t!("foot")), room)).dim(),
    };
    frame.render_widget(Paragraph::new(line), area);
}

fn draw_conversation(frame: &mut Frame<'_>, app: &App, area: Rect) -> RenderResult {
    let columns = usize::from(area.width).saturating_sub(2).max(1);
    let written = wrap(app.compose.text(), columns);
    let height = written.len().clamp(1, COMPOSE_LINES.min(usize::from(area.height) / 3).max(1));
    let compose_rows = u16::try_from(height).unwrap_or(1);
    let transfer_rows = app.transfers.len().min(TRANSFER_LINES).min(usize::from(area.height) / 4);
    let [title, messages, transfers, rule, compose] = Layout::vertical([
        Constraint::Length(1),
        Constraint::Min(0),
        Constraint::Length(u16::try_from(transfer_rows).unwrap_or(0)),
        Constraint::Length(1),
        Constraint::Length(compose_rows),
    ])
    .areas(area);
    draw_title(frame, app, title);
    let rendered = messages::draw(frame, app, messages);
    let lines = app.transfers.values().rev().map(|transfer| transfer_line(transfer, usize::from(area.width)));
    frame.render_widget(Paragraph::new(lines.collect::<Vec<_>>()), transfers);
    frame.render_widget(Paragraph::new(rule_line(app, usize::from(rule.width))), rule);
    draw_compose(frame, app, compose, &written, columns);
    rendered
}

fn transfer_line(transfer: &Transfer, columns: usize) -> Line<'static> {
    let state = match &transfer.state {
        TransferState::Preparing => t!("transfer-preparing"),
        TransferState::Interrupted(reason) => t!("transfer-interrupted", reason = reason),
        _ => {
            let percent = transfer.done.saturating_mul(100).checked_div(transfer.size).unwrap_or(0).min(100);
            t!("transfer-running", percent = percent, size = size(transfer.size))
        }
    };
    let arrow = if transfer.is_upload { '↑' } else { '↓' };
    let name = cut(&transfer.name, columns / 3);
    Line::from(cut(&format!(" {arrow} {name}: {state} · {}", t!("transfer-cancel")), columns)).fg(Color::Cyan)
}

/// Returns the line above the input, which names the message that the user answers or edits.
fn rule_line(app: &App, columns: usize) -> Line<'static> {
    let label = match &app.writing {
        Writing::New => return Line::from("─".repeat(columns)).dim(),
        Writing::Edit(_) => t!("editing"),
        Writing::Reply { key, from, .. } => {
            let text = app.view.item(key).and_then(|item| item.message()).map(summary).unwrap_or_default();
            t!("replying", quote = cut(&format!("{}: {text}", name(from, &app.me)), columns / 2))
        }
    };
    let label = cut(&format!(" {label} "), columns.saturating_sub(1));
    let dashes = "─".repeat(columns.saturating_sub(1 + width(&label)));
    Line::from(vec![Span::from("─").dim(), Span::from(label).fg(Color::Cyan), Span::from(dashes).dim()])
}

/// Draws the name of the open conversation, its encryption, and the presence of the other user or the number of members.
fn draw_title(frame: &mut Frame<'_>, app: &App, area: Rect) {
    let Some(thread) = app.thread() else {
        let line = Line::from(format!(" {}", t!("choose-conversation"))).dim();
        return frame.render_widget(Paragraph::new(line), area);
    };
    let (about, colour) = messages::about(app, thread);
    let about = match app.view.page.as_ref().and_then(|page| page.timer) {
        Some(seconds) => format!("⌛ {}  {about}", duration(seconds)),
        None => about,
    };
    let plain = Span::from(format!("  {}", t!("not-encrypted"))).fg(Color::Yellow);
    let protection = match thread.protection {
        _ if app.encryption.is_off => plain,
        Some(Protection::Plain) => plain,
        Some(Protection::EncryptedFrom(_)) => Span::from(" 🔒"),
        Some(Protection::NotYet) if app.encryption.is_server_old => Span::default(),
        Some(Protection::NotYet) => Span::from(format!(" 🔒 {}", t!("encrypted-from-next"))).dim(),
        None => Span::default(),
    };
    let room = usize::from(area.width).saturating_sub(width(&protection.content));
    let name = cut(&thread.title, room.saturating_sub(2));
    let room = room.saturating_sub(width(&name) + 3);
    let line = Line::from(vec![
        " ".into(),
        Span::from(name).bold(),
        protection,
        "  ".into(),
        Span::from(cut(&about, room)).fg(colour),
    ]);
    frame.render_widget(Paragraph::new(line), area);
}

fn draw_compose(frame: &mut Frame<'_>, app: &App, area: Rect, written: &[String], columns: usize) {
    let head = app.compose.text().get(..app.compose.cursor()).unwrap_or_default();
    let before = wrap(head, columns);
    let (mut row, mut column) = (before.len().saturating_sub(1), before.last().map_or(0, |line| width(line)));
    // The text is wrapped as a whole. So the word at the cursor may be on the next line, although its part before the
    // cursor would fit on this one.
    if let Some(line) = written.get(row)
        && width(line) < column
    {
        row += 1;
        column = 0;
    }
    let height = usize::from(area.height);
    let first = (row + 1).saturating_sub(height).min(written.len().saturating_sub(height));
    let is_here = app.focus == Focus::Compose && app.panel.is_none() && app.search.is_none();
    let mark = if is_here { Span::from("> ").bold() } else { Span::from("> ").dim() };
    let lines = written.iter().enumerate().skip(first).take(height).map(|(at, line)| {
        let mark = if at == 0 { mark.clone() } else { Span::from("  ") };
        Line::from(vec![mark, Span::from(line.clone())])
    });
    frame.render_widget(Paragraph::new(lines.collect::<Vec<_>>()), area);
    if is_here {
        let x = area.x.saturating_add(u16::try_from(2 + column).unwrap_or(u16::MAX));
        let y = area.y.saturating_add(u16::try_from(row.saturating_sub(first)).unwrap_or(u16::MAX));
        let inside =
            Position::new(x.min(area.right().saturating_sub(1)), y.min(area.bottom().saturating_sub(1)));
        frame.set_cursor_position(inside);
    }
}

fn draw_panel(frame: &mut Frame<'_>, panel: &Panel, area: Rect) {
    let widest = panel.lines.iter().map(|line| width(line)).max().unwrap_or(0);
    let columns = (widest + 4).max(width(&panel.title) + 6).min(usize::from(area.width));
    let inner = columns.saturating_sub(4).max(1);
    let lines: Vec<String> = panel.lines.iter().flat_map(|line| wrap(line, inner)).collect();
    let rows = (lines.len() + 2).min(usize::from(area.height));
    let (columns, rows) =
        (u16::try_from(columns).unwrap_or(area.width), u16::try_from(rows).unwrap_or(area.height));
    let place = Rect {
        x: area.x + (area.width - columns.min(area.width)) / 2,
        y: area.y + (area.height - rows.min(area.height)) / 2,
        width: columns.min(area.width),
        height: rows.min(area.height),
    };
    let visible = usize::from(place.height).saturating_sub(2);
    let scroll = panel.scroll.min(lines.len().saturating_sub(visible));
    let more = if lines.len() > visible { " ↑↓ " } else { "" };
    let block = Block::bordered()
        .title(format!(" {} ", cut(&panel.title, inner)))
        .title_bottom(Line::from(format!("{more} {} ", t!("escape-closes"))).right_aligned());
    let text: Vec<Line<'_>> =
        lines.into_iter().skip(scroll).take(visible).map(|line| Line::from(format!(" {line}"))).collect();
    frame.render_widget(Clear, place);
    frame.render_widget(Paragraph::new(text).block(block), place);
}

//! Draws the messages of the open conversation, beginning with the newest.

use iris_client::{MembershipStatus, PresenceState, Seq, UserId};
use jiff::civil::Date;
use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::{Color, Stylize};
use ratatui::text::{Line, Span};
use ratatui::widgets::Paragraph;

use crate::encryption::{keys_changed, remark, without_text};
use crate::tui::app::{App, RenderResult};
use crate::tui::thread::{Pending, ShownContent, ShownMessage, Thread, Tick};
use crate::tui::wrap::{cut, one_line, printable, width, wrap};

/// Palette for the names of message authors. The colour is chosen by a hash of the name, so it never changes.
const COLOURS: [Color; 6] =
    [Color::Cyan, Color::Magenta, Color::Yellow, Color::Blue, Color::LightRed, Color::LightGreen];
/// Notice shown in place of messages that the server cannot read because its data is damaged.
const LOST: &str = "Messages are missing here: the server cannot read them any more";
/// Maximum indentation, in columns, of the continuation lines of a wrapped message.
const INDENT: usize = 16;

pub(super) fn draw(frame: &mut Frame<'_>, app: &App, area: Rect) -> RenderResult {
    let page = usize::from(area.height);
    let Some(thread) = app.thread() else { return RenderResult { page, scroll_max: None } };
    let columns = usize::from(area.width);
    let wanted = app.scroll.saturating_add(page);
    let (mut lines, is_whole) = backward(app, thread, columns, wanted);
    let scroll_max = is_whole.then(|| lines.len().saturating_sub(page));
    let scroll = scroll_max.map_or(app.scroll, |most| app.scroll.min(most));
    let shown: Vec<Line<'_>> = lines.drain(..).skip(scroll).take(page).rev().collect();
    // If there are few messages, they are drawn at the bottom, next to the input line.
    let above = page.saturating_sub(shown.len());
    let padded: Vec<Line<'_>> = std::iter::repeat_n(Line::default(), above).chain(shown).collect();
    frame.render_widget(Paragraph::new(padded), area);
    RenderResult { page, scroll_max }
}

/// Lays out a conversation's messages as screen lines, from the bottom up, until there are at least `wanted` lines. The
/// second result is `true` if all loaded messages were laid out.
fn backward<'a>(app: &App, thread: &Thread, columns: usize, wanted: usize) -> (Vec<Line<'a>>, bool) {
    let mut lines = Vec::new();
    let mut day: Option<Date> = None;
    let put = |block: Vec<Line<'a>>, lines: &mut Vec<Line<'a>>| lines.extend(block.into_iter().rev());
    for pending in thread.pending.iter().rev() {
        put(pending_lines(app, pending, columns), &mut lines);
        day = day.or(Some(app.calendar.day(pending.at)));
    }
    for user in thread.key_changes_before(None) {
        put(notice_lines(&keys_changed(user, &app.me), columns), &mut lines);
    }
    if thread.ends_with_loss() {
        put(notice_lines(LOST, columns), &mut lines);
    }
    for (seq, shown) in thread.messages.iter().rev() {
        if lines.len() >= wanted {
            return (lines, false);
        }
        let this = app.calendar.day(shown.at);
        if let Some(later) = day.filter(|later| *later != this) {
            lines.push(separator(&app.calendar.day_name(later), columns));
        }
        day = Some(this);
        put(message_lines(app, thread, *seq, shown, columns), &mut lines);
        if thread.unread_from == Some(*seq) {
            lines.push(separator("unread", columns).fg(Color::Green));
        }
        for user in thread.key_changes_before(Some(*seq)) {
            put(notice_lines(&keys_changed(user, &app.me), columns), &mut lines);
        }
        if thread.is_after_loss(*seq) {
            put(notice_lines(LOST, columns), &mut lines);
        }
    }
    if let Some(first) = day {
        lines.push(separator(&app.calendar.day_name(first), columns));
    }
    let hint =
        match (thread.is_loading, thread.has_more, thread.messages.is_empty() && thread.pending.is_empty()) {
            (true, ..) => "loading …",
            (false, true, _) => "older messages: PgUp",
            (false, false, true) if thread.is_loaded => "nothing written yet",
            _ => "",
        };
    if !hint.is_empty() {
        lines.push(centred(hint, columns).dim());
    }
    (lines, true)
}

fn message_lines<'a>(
    app: &App,
    thread: &Thread,
    seq: Seq,
    shown: &ShownMessage,
    columns: usize,
) -> Vec<Line<'a>> {
    let time = app.calendar.clock(shown.at);
    let is_own = shown.from == app.me;
    let name = if is_own { "you".to_owned() } else { shown.from.to_string() };
    let notice = |sentence: String| notice_lines(&format!("{time} {}", one_line(&sentence)), columns);
    let (text, kind) = match &shown.content {
        ShownContent::Text(text, kind) => (text, *kind),
        ShownContent::Change(_) => return notice(shown.sentence(&app.me)),
        ShownContent::Other(kind) => return notice(without_text(&name, *kind, !app.encryption.is_off)),
    };
    let (sign, colour) = match (is_own, thread.tick(seq)) {
        (false, _) => (String::new(), Color::Reset),
        (true, Tick::Sent) => (" ✓".to_owned(), Color::DarkGray),
        (true, Tick::Counted(have, all)) => (format!(" ✓ {have}/{all}"), Color::DarkGray),
        (true, Tick::Delivered) => (" ✓✓".to_owned(), Color::DarkGray),
        (true, Tick::Read) => (" ✓✓".to_owned(), Color::LightBlue),
    };
    let (sign, colour) = match remark(kind, app.encryption.is_on()) {
        "" => (sign, colour),
        remark => (format!("{remark}{sign}"), Color::Yellow),
    };
    let name_colour = if is_own { Color::Reset } else { colour_of(&shown.from) };
    message(&time, &name, name_colour, text, Span::from(sign).fg(colour), columns)
}

/// Returns the centred, dim lines of a notice among the messages, such as a change of the group.
fn notice_lines<'a>(sentence: &str, columns: usize) -> Vec<Line<'a>> {
    let lines = wrap(sentence, columns.saturating_sub(2));
    lines.into_iter().map(|line| centred(&line, columns).dim()).collect()
}

fn pending_lines<'a>(app: &App, pending: &Pending, columns: usize) -> Vec<Line<'a>> {
    let sign = match pending.failed {
        Some(refusal) => Span::from(format!(" ✗ {refusal}")).fg(Color::Red),
        None if pending.lost.is_some() => Span::from(" ✗ lost by the server").red(),
        None if pending.is_queued => Span::from(" … queued").dim(),
        None => Span::from(" …").dim(),
    };
    message(&app.calendar.clock(pending.at), "you", Color::Reset, &pending.text, sign, columns)
}

/// Returns the lines of a message: time, author, text, and at the end `sign`, which shows if it was sent, delivered or
/// read.
fn message<'a>(
    time: &str,
    name: &str,
    name_colour: Color,
    text: &str,
    sign: Span<'a>,
    columns: usize,
) -> Vec<Line<'a>> {
    let name = cut(name, (columns / 2).max(4));
    let indent = (width(time) + width(&name) + 4).min(INDENT).min(columns / 2);
    let first_indent = width(time) + width(&name) + 4;
    let room = columns.saturating_sub(indent + width(&sign.content)).max(1);
    // A long name leaves less room on the first line than on the others. The filler takes the place of the difference.
    let filler = "\u{a0}".repeat(first_indent.saturating_sub(indent).min(room.saturating_sub(1)));
    let mut pieces = wrap(&format!("{filler}{}", printable(text)), room);
    let last = pieces.len().saturating_sub(1);
    pieces
        .iter_mut()
        .enumerate()
        .map(|(at, piece)| {
            let mut spans = if at == 0 {
                let piece_text = piece.trim_start_matches('\u{a0}').to_owned();
                vec![
                    Span::from(format!(" {time} ")).dim(),
                    Span::from(format!("{name}: ")).bold().fg(name_colour),
                    Span::from(piece_text),
                ]
            } else {
                vec![Span::from(" ".repeat(indent)), Span::from(std::mem::take(piece))]
            };
            if at == last {
                spans.push(sign.clone());
            }
            Line::from(spans)
        })
        .collect()
}

fn separator<'a>(name: &str, columns: usize) -> Line<'a> {
    let name = cut(name, columns.saturating_sub(6));
    let dashes = "─".repeat(columns.saturating_sub(width(&name) + 2) / 2);
    Line::from(format!("{dashes} {name} {dashes}")).dim()
}

fn centred<'a>(text: &str, columns: usize) -> Line<'a> {
    let gap = columns.saturating_sub(width(text)) / 2;
    Line::from(format!("{}{text}", " ".repeat(gap)))
}

fn colour_of(user: &UserId) -> Color {
    let sum = user
        .as_bytes()
        .iter()
        .fold(7_usize, |sum, byte| sum.wrapping_mul(31).wrapping_add(usize::from(*byte)));
    COLOURS.get(sum % COLOURS.len()).copied().unwrap_or(Color::Reset)
}

/// Returns the status text shown next to the name of a conversation, and its colour. The text names users who are
/// typing, the other user's presence, or the number of members.
pub(super) fn about(app: &App, thread: &Thread) -> (String, Color) {
    let writers: Vec<String> = thread.typing.iter().map(ToString::to_string).collect();
    match (&writers[..], thread.other()) {
        ([], None) => match (thread.standing, &thread.group) {
            (MembershipStatus::Invited, _) => ("you are invited: /accept or /leave".to_owned(), Color::Green),
            (MembershipStatus::Gone, _) => ("you are not in it any more".to_owned(), Color::DarkGray),
            (MembershipStatus::Member, Some(group)) => {
                let count = group.members;
                (format!("{count} member{}", if count == 1 { "" } else { "s" }), Color::DarkGray)
            }
            (MembershipStatus::Member, None) => (String::new(), Color::DarkGray),
        },
        ([], Some(user)) => match app.presence.get(user) {
            Some(PresenceState::Online) => ("online".to_owned(), Color::Green),
            Some(PresenceState::LastSeen(at)) => {
                (format!("last seen {}", app.calendar.ago(*at)), Color::DarkGray)
            }
            Some(PresenceState::Hidden) | None => (String::new(), Color::DarkGray),
        },
        (_, Some(_)) => ("is writing …".to_owned(), Color::Green),
        ([one], None) => (format!("{one} is writing …"), Color::Green),
        (several, None) => (format!("{} are writing …", several.join(", ")), Color::Green),
    }
}

//! Lays out one item of the timeline as lines of the screen.

use iris_client::{
    BodyKind, Doubt, HookChange, Item, ItemKind, MessageItem, Piece, PollResult, Quote, QuoteState, Sending,
    UserId,
};
use ratatui::style::{Color, Style, Stylize};
use ratatui::text::{Line, Span};

use crate::encryption::remark;
use crate::tui::app::App;
use crate::tui::errors::describe_failed_send;
use crate::tui::item::{name, sentence, size, with_file};
use crate::tui::thread::{Cause, Thread, Tick, Unsent};
use crate::tui::wrap::{cut, one_line, width, wrap, wrap_styled};
use crate::words::t;

/// Palette for the names of message authors. The colour is chosen by a hash of the name, so it never changes.
const COLOURS: [Color; 6] =
    [Color::Cyan, Color::Magenta, Color::Yellow, Color::Blue, Color::LightRed, Color::LightGreen];
/// Maximum indentation, in columns, of the continuation lines of a wrapped message.
const INDENT: usize = 16;
/// Number of names beside an option of a poll.
const VOTERS_SHOWN: usize = 5;
/// Indentation of quotes and reactions, which begin where the author's name does.
const MARGIN: &str = "       ";

/// Returns the lines of `item`. `earlier` are the items before it, with which a change of the policy is compared.
pub(super) fn item_lines(
    app: &App,
    thread: &Thread,
    item: &Item,
    earlier: &[Item],
    columns: usize,
) -> Vec<Line<'static>> {
    let time = app.calendar.clock(item.sent_at);
    if let ItemKind::Change(body) = &item.kind
        && let Ok(HookChange::Notice(name, text)) = HookChange::from_body(body)
    {
        return hook_notice_lines(
            &format!("{time} {}", t!("webhook-label", name = name.as_str())),
            &text,
            columns,
        );
    }
    let Some(content) = item.message() else {
        let mut sentence = one_line(&sentence(item, earlier, &app.me, !app.encryption.is_off));
        if item.is_doubtful {
            sentence += &remark(BodyKind::DOUBTFUL_TEXT, true);
        }
        return notice_lines(
            &if item.kind == ItemKind::Lost { sentence } else { format!("{time} {sentence}") },
            columns,
        );
    };
    if app.folds(thread, &item.from) && app.view.selected.as_ref() != Some(&item.key) {
        return notice_lines(&format!("{time} {}", t!("blocked-folded")), columns);
    }
    let beside = |text: String| Line::from(cut(&format!("{MARGIN}{text}"), columns)).dim();
    let colour = if item.from == app.me { Color::Reset } else { colour_of(&item.from) };
    let author = Span::from(name(&item.from, &app.me)).fg(colour);
    let quote = content.reply_to.as_ref().map(|quote| {
        if app.folds(thread, &quote.from) {
            format!("┌ {}", t!("blocked-folded"))
        } else {
            quote_text(quote, &app.me)
        }
    });
    let forwarded = content.is_forwarded.then(|| format!("↪ {}", t!("forwarded")));
    let mut lines = Vec::from_iter(forwarded.into_iter().chain(quote).map(&beside));
    lines.extend(message(&time, &author, styled(content, &app.me), signs(app, thread, item), columns));
    if let Some(text) = &content.earlier_text {
        let earlier =
            wrap(&t!("doubt-earlier", text = one_line(text)), columns.saturating_sub(MARGIN.len()).max(1));
        lines.extend(earlier.into_iter().map(&beside));
    }
    // A reaction can be any short text, so those of blocked members are left out.
    let mut reactions = content.reactions.clone();
    reactions.retain(|reaction| content.poll.as_ref().is_none_or(|poll| !poll.is_vote(&reaction.emoji)));
    for reaction in &mut reactions {
        reaction.users.retain(|user| !app.folds(thread, user));
    }
    reactions.retain(|reaction| !reaction.users.is_empty());
    if !reactions.is_empty() {
        let reactions = reactions.iter().map(|reaction| match &reaction.users[..] {
            [user] => format!("{} {}", reaction.emoji, name(user, &app.me)),
            users if users.contains(&app.me) => format!("{} {} ({})", reaction.emoji, users.len(), t!("you")),
            users => format!("{} {}", reaction.emoji, users.len()),
        });
        lines.push(beside(format!("└ {}", reactions.collect::<Vec<_>>().join("  "))));
    }
    lines
}

/// Returns the lines of a webhook's notice. Its label has a line of its own, and a bar marks each line of its text, so that
/// it cannot look like the message of a member.
fn hook_notice_lines(label: &str, text: &str, columns: usize) -> Vec<Line<'static>> {
    let head = wrap(&one_line(label), columns.saturating_sub(1).max(1));
    let head = head.into_iter().map(|line| Line::from(format!(" {line}")).yellow());
    let body = wrap(text, columns.saturating_sub(MARGIN.len() + 2).max(1));
    head.chain(body.into_iter().map(|line| Line::from(format!("{MARGIN}│ {line}")))).collect()
}

pub(super) fn unsent_lines(app: &App, unsent: &Unsent, columns: usize) -> Vec<Line<'static>> {
    let reason = match &unsent.cause {
        Cause::Failed(failure, _) => describe_failed_send(*failure),
        Cause::Lost(_) => t!("lost-by-server"),
    };
    let pieces = vec![(unsent.text.clone(), Style::new()), (format!(" ✗ {reason}"), Style::new().red())];
    message(&app.calendar.clock(unsent.at), &Span::from(t!("you")), pieces, Span::default(), columns)
}

/// Returns the centred, dim lines of a notice among the messages, such as a change of the group.
pub(super) fn notice_lines(sentence: &str, columns: usize) -> Vec<Line<'static>> {
    let centred = |line: String| format!("{}{line}", " ".repeat(columns.saturating_sub(width(&line)) / 2));
    wrap(sentence, columns.saturating_sub(2))
        .into_iter()
        .map(|line| Line::from(centred(line)).dim())
        .collect()
}

fn quote_text(quote: &Quote, me: &UserId) -> String {
    let text = match quote.state {
        QuoteState::Shown => with_file(quote.file.as_ref(), &quote.text),
        QuoteState::Deleted => t!("quote-deleted"),
        _ => t!("quote-missing"),
    };
    let edited = if quote.is_edited { format!(" {}", t!("edited")) } else { String::new() };
    let doubt = if quote.is_doubtful { format!(" ({})", t!("doubtful")) } else { String::new() };
    format!("┌ {}{edited}{doubt}: {text}", name(&quote.from, me))
}

/// Returns the file, the text and the mark of an edit as styled pieces.
fn styled(content: &MessageItem, me: &UserId) -> Vec<(String, Style)> {
    if let Some(poll) = &content.poll {
        return styled_poll(poll, me);
    }
    let mut pieces = Vec::new();
    if let Some(file) = &content.file {
        let end = if content.text.is_empty() { "" } else { "\n" };
        pieces.push((format!("📎 {}", one_line(&file.name)), Style::new().underlined()));
        pieces.push((format!(" ({}){end}", size(file.size)), Style::new().dim()));
    }
    let mut begins_line = true;
    for piece in &content.pieces {
        for part in piece.text.split_inclusive('\n') {
            if begins_line && (piece.quote || piece.block) {
                pieces.push(("│ ".to_owned(), Style::new().dim()));
            }
            pieces.push((part.to_owned(), style_of(piece, me)));
            begins_line = part.ends_with('\n');
        }
    }
    if content.is_edited {
        pieces.push((format!(" {}", t!("edited")), Style::new().dim()));
    }
    pieces
}

/// Returns the question, and a line for each option with the number of its votes and the first voters.
fn styled_poll(poll: &PollResult, me: &UserId) -> Vec<(String, Style)> {
    let kind = if poll.is_multiple { t!("poll-multiple") } else { t!("poll-single") };
    let mut pieces =
        vec![(one_line(&poll.question), Style::new().bold()), (format!(" ({kind})"), Style::new().dim())];
    for (number, option) in (1..).zip(&poll.options) {
        let mark = if option.voters.contains(me) { '●' } else { '○' };
        pieces.push((format!("\n{mark} {number}. {}", one_line(&option.text)), Style::new()));
        let names = Vec::from_iter(option.voters.iter().take(VOTERS_SHOWN).map(|user| name(user, me)));
        if !names.is_empty() {
            let more = if option.voters.len() > VOTERS_SHOWN { ", …" } else { "" };
            pieces
                .push((format!("  {}: {}{more}", option.voters.len(), names.join(", ")), Style::new().dim()));
        }
    }
    pieces
}

fn style_of(piece: &Piece, me: &UserId) -> Style {
    let styles = [
        (piece.bold, Style::new().bold()),
        (piece.italic || piece.quote, Style::new().italic()),
        (piece.strike, Style::new().crossed_out()),
        (piece.code || piece.block, Style::new().cyan()),
        (piece.mention.is_some() || piece.mentions_all, Style::new().light_blue().bold()),
        (piece.mention.as_ref() == Some(me) || piece.mentions_all, Style::new().reversed()),
    ];
    styles
        .into_iter()
        .filter(|(applies, _)| *applies)
        .fold(Style::new(), |style, (_, more)| style.patch(more))
}

/// Returns the signs at the end of a message: how far it can be trusted, and how far it has come.
fn signs(app: &App, thread: &Thread, item: &Item) -> Span<'static> {
    let (sign, colour) = match item.seq.map(|seq| thread.tick(seq, &app.me)) {
        None if item.sending == Some(Sending::Queued) => {
            return Span::from(format!(" … {}", t!("queued"))).dim();
        }
        None => return Span::from(" …").dim(),
        Some(_) if item.from != app.me => (String::new(), Color::Reset),
        Some(Tick::Sent) => (" ✓".to_owned(), Color::DarkGray),
        Some(Tick::Undelivered) => (format!(" ✓ {}", t!("undelivered")), Color::DarkGray),
        Some(Tick::Counted(have, all)) => (format!(" ✓ {have}/{all}"), Color::DarkGray),
        Some(Tick::Delivered) => (" ✓✓".to_owned(), Color::DarkGray),
        Some(Tick::Read) => (" ✓✓".to_owned(), Color::LightBlue),
    };
    let kind = match (item.is_doubtful, item.is_encrypted) {
        (true, _) => BodyKind::DOUBTFUL_TEXT,
        (false, true) => BodyKind::DECRYPTED_TEXT,
        (false, false) => BodyKind::TEXT,
    };
    let remark = match item.message().and_then(|message| message.doubt) {
        Some(Doubt::Edit) => format!(" ({})", t!("doubt-edit")),
        Some(Doubt::Deletion) => format!(" ({})", t!("doubt-deletion")),
        Some(Doubt::Reaction) => format!(" ({})", t!("doubt-reaction")),
        _ => remark(kind, app.encryption.is_on()),
    };
    let timer = if item.expires_at.is_some() { " ⌛" } else { "" };
    Span::from(format!("{remark}{timer}{sign}")).fg(if remark.is_empty() { colour } else { Color::Yellow })
}

/// Returns the lines of a message: time, author, text, and at the end `sign`.
fn message(
    time: &str,
    author: &Span<'_>,
    mut pieces: Vec<(String, Style)>,
    mut sign: Span<'static>,
    columns: usize,
) -> Vec<Line<'static>> {
    // A long sign is wrapped with the text, because it would leave too little room beside it.
    if width(&sign.content) > columns / 4 {
        let long = std::mem::take(&mut sign);
        pieces.push((long.content.into_owned(), long.style));
    }
    let name = cut(&author.content, (columns / 2).max(4));
    let first_indent = width(time) + width(&name) + 4;
    let indent = first_indent.min(INDENT).min(columns / 2);
    let room = columns.saturating_sub(indent + width(&sign.content)).max(1);
    // A long name leaves less room on the first line than on the others. The filler takes the place of the difference.
    let filler = "\u{a0}".repeat(first_indent.saturating_sub(indent).min(room.saturating_sub(1)));
    let filler_style = Style::new().hidden();
    pieces.insert(0, (filler, filler_style));
    let mut lines: Vec<Line<'static>> = Vec::new();
    for spans in wrap_styled(&pieces, room) {
        let mut line = if lines.is_empty() {
            Line::from(vec![
                Span::from(format!(" {time} ")).dim(),
                Span::styled(format!("{name}: "), author.style).bold(),
            ])
        } else {
            Line::from(" ".repeat(indent))
        };
        line.spans.extend(spans.into_iter().filter(|span| span.style != filler_style));
        lines.push(line);
    }
    if let Some(last) = lines.last_mut() {
        last.spans.push(sign);
    }
    lines
}

fn colour_of(user: &UserId) -> Color {
    let sum = user
        .as_bytes()
        .iter()
        .fold(7_usize, |sum, byte| sum.wrapping_mul(31).wrapping_add(usize::from(*byte)));
    COLOURS.get(sum % COLOURS.len()).copied().unwrap_or(Color::Reset)
}

//! Goes through the lines of a text: fenced blocks, quotes, and what is within each other line.

use std::ops::Range;

use iris_types::limits::{CODE_LANGUAGE_BYTES_MAX, OPEN_FENCES_MAX};

use super::styles::{BLOCK, HIDDEN, QUOTE, Styles};
use super::{links, mentions, spans};

const FENCE: &str = "```";

pub(super) fn read(styles: &mut Styles<'_>) {
    let text = styles.text;
    let mut start = 0;
    let mut follows_quote = false;
    let mut open_fences = 0;
    while start < text.len() && !styles.is_full() {
        let rest = &text[start..];
        let line = rest.split('\n').next().unwrap_or(rest);
        let mut end = start + line.len();
        let quoted = quoted(line).filter(|quoted| follows_quote || !quoted.trim().is_empty());
        if let Some(quoted) = quoted {
            add_quote(styles, start..end, quoted.len(), follows_quote);
            read_line(styles, end - quoted.len()..end);
        } else if open_fences < OPEN_FENCES_MAX && opens_block(line) {
            let block_end = read_block(styles, start);
            open_fences += usize::from(block_end.is_none());
            end = block_end.unwrap_or(end);
        } else {
            read_line(styles, start..end);
        }
        follows_quote = quoted.is_some();
        start = end + 1;
    }
}

fn read_line(styles: &mut Styles<'_>, line: Range<usize>) {
    spans::read_code(styles, line.clone());
    links::read(styles, line.clone());
    spans::read_emphasis(styles, line.clone());
    mentions::read(styles, line);
}

/// Returns a line without the marker of a quote, `None` if it has none. `>_<` and `>5` have none.
fn quoted(line: &str) -> Option<&str> {
    line.strip_prefix("> ").or_else(|| line.strip_prefix('>').filter(|rest| matches!(*rest, "" | "\r")))
}

/// Styles a line that has `length` bytes behind its marker. Consecutive lines are one quote, with the breaks between them.
fn add_quote(styles: &mut Styles<'_>, line: Range<usize>, length: usize, follows_quote: bool) {
    if follows_quote || styles.take_room() {
        styles.add(line.start..line.end - length, HIDDEN);
        styles.add(line.start - usize::from(follows_quote)..line.end, QUOTE);
    }
}

/// Returns `true` if a line begins with a fence, and is no code within one line.
fn opens_block(line: &str) -> bool {
    line.starts_with(FENCE) && !line.trim_start_matches('`').contains('`')
}

/// Styles the block whose fence is at `start`, unless it has no code. Returns the end of the closing fence's line, `None`
/// if there is none. People also write code on the lines of the fences, which then stays visible.
fn read_block(styles: &mut Styles<'_>, start: usize) -> Option<usize> {
    let text = styles.text;
    let behind_fence = text[start..].trim_start_matches('`');
    let fence = &text[start..text.len() - behind_fence.len()];
    let (first_line, other_lines) = behind_fence.split_once('\n')?;
    let mut line_start = text.len() - other_lines.len();
    let (end, line_end) = other_lines.split('\n').find_map(|line| {
        let end = line_start + line.trim_end().len();
        line_start += line.len() + 1;
        line.trim_end().ends_with(fence).then_some((end, line_start - 1))
    })?;
    let language = Some(first_line.trim()).filter(|word| is_language(word));
    let code_start = text.len() - if language.is_some() { other_lines.len() } else { behind_fence.len() };
    let code = &text[code_start..end - fence.len()];
    let code = match code.rsplit_once('\n') {
        Some((lines, last)) if last.trim().is_empty() => lines.trim_end_matches('\r'),
        _ => code,
    };
    if !code.trim().is_empty()
        && styles.add_span(start..code_start, code_start + code.len()..end, BLOCK)
        && let Some(language) = language.filter(|word| !word.is_empty())
    {
        styles.add_language(code_start, language);
    }
    Some(line_end)
}

fn is_language(word: &str) -> bool {
    word.len() <= CODE_LANGUAGE_BYTES_MAX
        && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+#-".contains(&byte))
}

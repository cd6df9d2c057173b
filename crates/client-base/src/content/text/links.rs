//! Web addresses, mail addresses and telephone numbers in a line: where they begin, and where people mean them to end.

use std::ops::{Range, RangeInclusive};

use super::edges::{is_emoji, is_end, is_latin, is_quotation_mark, is_start, is_wide_punctuation};
use super::styles::Styles;

/// The beginnings of web addresses, each with the scheme that it lacks.
const BEGINNINGS: [(&str, &str); 3] = [("https://", ""), ("http://", ""), ("www.", "https://")];
/// Digits of an international telephone number. E.164 sets the upper end.
const NUMBER_DIGITS: RangeInclusive<usize> = 9..=15;

/// Adds the links of a line that are outside code.
pub(super) fn read(styles: &mut Styles<'_>, line: Range<usize>) {
    let offset = line.start;
    let line = &styles.text[line];
    // The end of the last address, or of the last text that was looked at as one. No byte is looked at as a part of two.
    let mut done = 0;
    for (at, byte) in line.bytes().enumerate() {
        if at < done
            || !matches!(byte, b'h' | b'H' | b'w' | b'W' | b'@' | b'+')
            || !styles.is_free(offset + at)
        {
            continue;
        }
        let found = match byte {
            b'@' => mail_address(line, done, at),
            b'+' => telephone_number(line, at),
            _ => web_address(line, at),
        };
        let Some(Candidate { range, address }) = found else { continue }; // No address begins here.
        done = range.end;
        if let Some(address) = address
            && range.clone().all(|at| styles.is_free(offset + at))
        {
            styles.add_link(offset + range.start..offset + range.end, address);
        }
        if styles.is_full() {
            break;
        }
    }
}

/// A part of a line that begins like an address.
struct Candidate {
    range: Range<usize>,
    /// The address with its scheme, `None` if the part is none after all.
    address: Option<String>,
}

fn web_address(line: &str, start: usize) -> Option<Candidate> {
    let (before, rest) = line.split_at(start);
    let (beginning, scheme) = BEGINNINGS.into_iter().find(|(beginning, _)| {
        rest.as_bytes().get(..beginning.len()).is_some_and(|it| it.eq_ignore_ascii_case(beginning.as_bytes()))
    })?;
    let is_bare = !scheme.is_empty();
    if before.ends_with(|it: char| it.is_ascii_alphanumeric() || is_bare && "./@-".contains(it)) {
        return None;
    }
    let whole = &rest[beginning.len()..];
    let whole = &whole[..length_of_address(whole)];
    // These two are often the end of an address, unless one has opened a span before it.
    let marker = before.chars().next_back().filter(|it| matches!(it, '_' | '~'));
    let address =
        whole.trim_end_matches(|it| ".,:;!?*".contains(it) || is_quotation_mark(it) || Some(it) == marker);
    let host = address.split(['/', '?', '#']).next().unwrap_or(address);
    // A name before `@` would let an address look like that of another host.
    let has_host =
        host.starts_with(|it: char| it.is_alphanumeric() || it == '[') && !host.contains(['@', '\\']);
    let is_valid = has_host && (!is_bare || host.contains('.'));
    let end = start + beginning.len() + if is_valid { address.len() } else { whole.len() };
    Some(Candidate { range: start..end, address: is_valid.then(|| format!("{scheme}{}", &line[start..end])) })
}

/// Returns the length of the address with which a text begins. A bracket belongs to it only if it was opened in it.
fn length_of_address(text: &str) -> usize {
    let mut depth = 0_usize;
    let is_beyond = |character: char| {
        match character {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth == 0 => return true,
            ')' | ']' | '}' => depth -= 1,
            _ => {}
        }
        ends_address(character)
    };
    text.find(is_beyond).unwrap_or(text.len())
}

/// Returns `true` for a character that no address has. Among them are those that change the direction of a text.
fn ends_address(character: char) -> bool {
    character.is_whitespace()
        || character.is_control()
        || is_wide_punctuation(character)
        || is_emoji(character)
        || is_quotation_mark(character) && !matches!(character, '\'' | '’')
        || matches!(character, '<' | '>' | '`' | '—' | '…' | '،' | '؛' | '؟' | '।')
        || matches!(character, '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Returns the mail address around the `@` at the offset `at`. It begins at `first` or later.
fn mail_address(line: &str, first: usize, at: usize) -> Option<Candidate> {
    let before = &line[first..at];
    let outside = before.trim_end_matches(|it: char| it.is_ascii_alphanumeric() || "._+-".contains(it));
    let name = before[outside.len()..].trim_start_matches(|it: char| !it.is_ascii_alphanumeric());
    let after = &line[at + 1..];
    let beyond = after.trim_start_matches(|it: char| it.is_ascii_alphanumeric() || ".-".contains(it));
    let domain = after[..after.len() - beyond.len()].trim_end_matches(['.', '-']);
    let (_, top) = domain.rsplit_once('.')?;
    let start = at - name.len();
    let end = at + 1 + domain.len();
    // It would be a mention, a path, a remote of Git, or only a part of an address with accents.
    let is_part = line[..start].ends_with(|it: char| is_latin(it) || "@/".contains(it))
        || line[end..].starts_with(|it: char| is_latin(it) || "@/".contains(it))
        || line[end..].strip_prefix(':').is_some_and(|rest| rest.starts_with(|it: char| !it.is_whitespace()));
    let has_top = top.len() > 1 && top.bytes().all(|byte| byte.is_ascii_alphabetic());
    let is_valid = !name.is_empty() && !domain.starts_with(['.', '-']) && has_top && !is_part;
    Some(Candidate { range: start..end, address: is_valid.then(|| format!("mailto:{}", &line[start..end])) })
}

/// Returns the number that begins with the `+` at `start`. Without its country, a number looks like a date or an invoice's.
fn telephone_number(line: &str, start: usize) -> Option<Candidate> {
    let rest = &line[start + 1..];
    let beyond = rest.trim_start_matches(|it: char| it.is_ascii_digit() || " \u{a0}-()".contains(it));
    let number = rest[..rest.len() - beyond.len()].trim_end_matches(|it: char| !it.is_ascii_digit());
    // In `+49 (0)30`, the zero is dialled only within the country.
    let digits: String = number.replacen("(0)", "", 1).chars().filter(char::is_ascii_digit).collect();
    let end = start + 1 + number.len();
    let is_valid = number.starts_with(|it| matches!(it, '1'..='9'))
        && NUMBER_DIGITS.contains(&digits.len())
        && is_start(&line[..start])
        && is_end(&line[end..]);
    is_valid.then(|| Candidate { range: start..end, address: Some(format!("tel:+{digits}")) })
}

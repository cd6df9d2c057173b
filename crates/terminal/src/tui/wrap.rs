//! Prepares texts for the terminal: removes dangerous characters, and breaks lines.
//!
//! Every text reaches the screen through [`wrap`] or [`cut`], which replace those characters.

use ratatui::style::Style;
use ratatui::text::Span;
use unicode_segmentation::UnicodeSegmentation;
use unicode_width::UnicodeWidthStr;

/// Replaces control characters and characters that change the text direction, because they could disturb the terminal.
pub(super) fn printable(text: &str) -> String {
    let safe = |char: char| match char {
        '\n' => '\n',
        '\t' => ' ',
        '\u{2028}'..='\u{202e}' | '\u{200e}' | '\u{200f}' | '\u{61c}' | '\u{2066}'..='\u{2069}' => '\u{fffd}',
        char if char.is_control() => '\u{fffd}',
        char => char,
    };
    text.chars().map(safe).collect()
}

/// Returns `text` with unsafe characters replaced as by `printable`, and with line breaks turned into spaces.
pub(super) fn one_line(text: &str) -> String {
    printable(text).replace('\n', " ")
}

/// Returns the number of terminal columns that a text needs.
pub(super) fn width(text: &str) -> usize {
    text.width()
}

/// Breaks a text into lines of at most `columns` columns, between words if possible. If `columns` is 0, uses 1.
pub(super) fn wrap(text: &str, columns: usize) -> Vec<String> {
    let columns = columns.max(1);
    let mut lines = Vec::new();
    for paragraph in printable(text).split('\n') {
        let mut line = String::new();
        let mut used = 0;
        for word in paragraph.split_inclusive(' ') {
            if used > 0 && used + width(word.trim_end()) > columns {
                lines.push(std::mem::take(&mut line));
                used = 0;
            }
            for character in word.graphemes(true) {
                let needed = width(character);
                // A space that would begin a new line is left out.
                if used + needed > columns && character == " " {
                    continue;
                }
                if used + needed > columns && used > 0 {
                    lines.push(std::mem::take(&mut line));
                    used = 0;
                }
                line.push_str(character);
                used += needed;
            }
        }
        lines.push(line);
    }
    lines
}

/// Breaks styled pieces into lines as [`wrap`] breaks their text.
pub(super) fn wrap_styled(pieces: &[(String, Style)], columns: usize) -> Vec<Vec<Span<'static>>> {
    let pieces: Vec<(String, Style)> = pieces.iter().map(|(text, style)| (printable(text), *style)).collect();
    let text: String = pieces.iter().map(|(text, _)| text.as_str()).collect();
    let mut styled = pieces.iter().flat_map(|(text, style)| text.chars().map(move |char| (char, *style)));
    let mut lines = Vec::new();
    for line in wrap(&text, columns) {
        let mut spans: Vec<Span<'static>> = Vec::new();
        for char in line.chars() {
            // The lines have all characters but some spaces and the line breaks.
            let style = styled.find(|(other, _)| *other == char).map(|(_, style)| style).unwrap_or_default();
            match spans.last_mut() {
                Some(span) if span.style == style => span.content.to_mut().push(char),
                _ => spans.push(Span::styled(char.to_string(), style)),
            }
        }
        lines.push(spans);
    }
    lines
}

/// Shortens a text to one line of at most `columns` columns. An ellipsis replaces the removed part.
pub(super) fn cut(text: &str, columns: usize) -> String {
    let text = one_line(text);
    if width(&text) <= columns {
        return text;
    }
    let mut kept = String::new();
    let mut used = 0;
    for character in text.graphemes(true) {
        used += width(character);
        if used + 1 > columns {
            break;
        }
        kept.push_str(character);
    }
    if columns > 0 {
        kept.push('…');
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_line_is_wider_than_its_place() {
        assert_eq!(wrap("one two three", 7), ["one two", "three"]);
        assert_eq!(wrap("one\n\ntwo", 7), ["one", "", "two"]);
        assert_eq!(wrap("abcdefghij kl", 4), ["abcd", "efgh", "ij ", "kl"]);
        assert_eq!(wrap("", 5), [""]);
        let texts =
            ["日本語のテキスト with words", "👩‍👩‍👧 family 👩‍👩‍👧", "a\u{301}e\u{301}i\u{301}", "x    y     z"];
        for text in texts {
            for columns in 2..20 {
                for line in wrap(text, columns) {
                    assert!(width(&line) <= columns, "{line:?} in {columns}");
                }
                assert!(width(&cut(text, columns)) <= columns);
            }
            let _ = (wrap(text, 0), cut(text, 0));
        }
        assert_eq!(cut("abcdef", 4), "abc…");
    }

    #[test]
    fn a_message_cannot_drive_the_terminal() {
        assert_eq!(printable("a\u{1b}[2Jb\n\u{9b}c\u{202e}d\te"), "a\u{fffd}[2Jb\n\u{fffd}c\u{fffd}d e");
        assert_eq!(one_line("two\nlines"), "two lines");
    }
}

//! Makes the texts of other users harmless for a terminal.

/// Number of characters of a quoted text.
const EXCERPT_CHARACTERS: usize = 60;

/// Replaces control characters. Otherwise the text of a message could move the cursor, change colours or reverse its line.
pub(crate) fn printable(text: &str) -> String {
    let is_control =
        |char: char| char.is_control() || matches!(char, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.replace(|char| is_control(char) && char != '\n', "\u{fffd}")
}

/// Marks the further lines of a message, so that none can pass as a warning or as another person's message.
pub(crate) fn indented(text: &str) -> String {
    printable(&text.replace('\t', "    ")).replace('\n', "\n      | ")
}

/// Returns the beginning of a text, on one line.
pub(super) fn excerpt(text: &str) -> String {
    let mut characters = text.chars().map(|char| if char.is_whitespace() { ' ' } else { char });
    let mut beginning: String = characters.by_ref().take(EXCERPT_CHARACTERS).collect();
    beginning.extend(characters.next().map(|_| '…'));
    printable(&beginning)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_message_cannot_imitate_a_line_of_the_program() {
        assert_eq!(super::indented("hi\n! Type /approve 1234"), "hi\n      | ! Type /approve 1234");
    }

    #[test]
    fn a_message_cannot_drive_the_terminal() {
        assert_eq!(super::printable("a\u{1b}[2Jb\n\u{9b}c"), "a\u{fffd}[2Jb\n\u{fffd}c");
        assert_eq!(super::printable("a\u{202e}b"), "a\u{fffd}b");
    }

    #[test]
    fn an_excerpt_is_one_short_line() {
        assert_eq!(super::excerpt("a\n! b\u{1b}"), "a ! b\u{fffd}");
        assert_eq!(super::excerpt(&"ä".repeat(61)), format!("{}…", "ä".repeat(60)));
    }
}

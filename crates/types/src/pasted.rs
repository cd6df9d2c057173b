//! Keys, tokens and certificates as they come back from editors, password managers and word processors.
//!
//! Such a file may begin with a byte order mark, be in UTF-16, and have stray spaces, invisible characters and typographic
//! dashes. Every reader of these files uses this module, so that all of them accept the same forms. Results are allocated
//! once and erased when they are dropped, because they may be secret.

use zeroize::Zeroizing;

use crate::limits::KEY_FILE_BYTES_MAX;

/// Error for a file of more than [`KEY_FILE_BYTES_MAX`] bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("it has more than {KEY_FILE_BYTES_MAX} bytes: is it the right file?")]
pub struct TooLong;

/// Decodes UTF-8, or UTF-16 behind its byte order mark, and removes that mark. Undecodable bytes become U+FFFD.
///
/// # Errors
/// [`TooLong`], as all functions of this module.
pub fn text(bytes: &[u8]) -> Result<Zeroizing<String>, TooLong> {
    if bytes.len() > KEY_FILE_BYTES_MAX {
        return Err(TooLong);
    }
    let mut text = Zeroizing::new(String::with_capacity(3 * bytes.len()));
    match bytes {
        [0xff, 0xfe, rest @ ..] => text.extend(utf16(rest, u16::from_le_bytes)),
        [0xfe, 0xff, rest @ ..] => text.extend(utf16(rest, u16::from_be_bytes)),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => {
            for chunk in rest.utf8_chunks() {
                text.push_str(chunk.valid());
                text.extend(chunk.invalid().first().map(|_| char::REPLACEMENT_CHARACTER));
            }
        }
    }
    Ok(text)
}

/// Returns the text without invisible characters and without the spaces around it, and with plain hyphens for all dashes.
///
/// # Errors
/// [`TooLong`].
pub fn trimmed(bytes: &[u8]) -> Result<Zeroizing<String>, TooLong> {
    let text = text(bytes)?;
    let inner = text.trim_matches(|letter: char| letter.is_whitespace() || is_invisible(letter));
    let mut plain = Zeroizing::new(String::with_capacity(inner.len()));
    for letter in inner.chars().filter(|letter| !is_invisible(*letter)) {
        plain.push(if is_dash(letter) { '-' } else { letter });
    }
    Ok(plain)
}

/// Returns a value that never contains spaces, such as a token or a hexadecimal key. It may be broken into groups or lines.
///
/// # Errors
/// [`TooLong`].
pub fn word(bytes: &[u8]) -> Result<Zeroizing<String>, TooLong> {
    let mut word = trimmed(bytes)?;
    word.retain(|letter| !letter.is_whitespace());
    Ok(word)
}

/// Returns the sections of a PEM file, each as three lines. The file may be indented, or have lost its line breaks. Text
/// between the sections and lines that begin with `#` are left out.
///
/// # Errors
/// [`TooLong`].
pub fn pem(bytes: &[u8]) -> Result<Zeroizing<String>, TooLong> {
    let text = trimmed(bytes)?;
    let lines = text.split(['\n', '\r']).filter(|line| !line.trim_start().starts_with('#'));
    let mut pem = Zeroizing::new(String::with_capacity(3 * text.len() + 16));
    let mut is_inside = false;
    // Base64 has no hyphens, and a word processor changes their number.
    for piece in lines.flat_map(|line| line.split('-')) {
        let Some(begins) = boundary(piece) else {
            pem.extend(piece.chars().filter(|letter| is_inside && !letter.is_whitespace()));
            continue;
        };
        pem.push_str(if is_inside { "\n-----" } else { "-----" });
        pem.extend(piece.trim().chars().map(|letter| if letter.is_whitespace() { ' ' } else { letter }));
        pem.push_str("-----\n");
        is_inside = begins;
    }
    Ok(pem)
}

/// Returns `true` for a text like `BEGIN CERTIFICATE`, `false` for one like `END CERTIFICATE`, and `None` for any other.
fn boundary(piece: &str) -> Option<bool> {
    let (keyword, label) = piece.trim().split_once(char::is_whitespace)?;
    let is_of_label = |letter: char| matches!(letter, 'A'..='Z' | '0'..='9') || letter.is_whitespace();
    (matches!(keyword, "BEGIN" | "END") && label.chars().all(is_of_label)).then_some(keyword == "BEGIN")
}

/// Returns `true` for a character that only groups the letters of a typed code: a space, a dash or an invisible one.
#[must_use]
pub const fn is_separator(letter: char) -> bool {
    letter.is_whitespace() || is_dash(letter) || is_invisible(letter)
}

/// Names a space, dash or quotation mark in a line that only looks like that of TOML, as after copying from a web page. The
/// result continues the parser's error message.
#[must_use]
pub fn advice_on_lookalike(line: &str) -> Option<String> {
    let is_lookalike = |letter: &char| {
        !letter.is_ascii() && (is_separator(*letter) || ('\u{2018}'..='\u{201f}').contains(letter))
    };
    let letter = line.chars().find(is_lookalike)?;
    Some(format!("; the line has the character U+{:04X}: type the line anew", u32::from(letter)))
}

const fn is_dash(letter: char) -> bool {
    matches!(letter, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{fe58}' | '\u{fe63}' | '\u{ff0d}')
}

/// Returns `true` for the soft hyphen, characters without width, marks of direction, and the byte order mark.
const fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}'
    )
}

/// Decodes UTF-16. An odd last byte is left out, because `echo >>` appends such a line break.
fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> impl Iterator<Item = char> {
    let (pairs, _) = bytes.as_chunks();
    char::decode_utf16(pairs.iter().copied().map(unit))
        .map(|letter| letter.unwrap_or(char::REPLACEMENT_CHARACTER))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const SECTION: &str = "-----BEGIN X509 CRL-----\nAAAA\nBB+/\n-----END X509 CRL-----\n";
    const CLEAN: &str = "-----BEGIN X509 CRL-----\nAAAABB+/\n-----END X509 CRL-----\n";

    /// Returns the files that editors make of `text`.
    fn saved(text: &str) -> Vec<Vec<u8>> {
        let marked = format!("\u{feff}{text}");
        vec![
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            marked.into(),
            format!("\r\n \t{text}\u{a0}\u{200b} \r\n").into(),
            text.replace('\n', " \r\n  ").into(),
            text.replace('\n', "\r").into(),
            text.replace('\n', " ").into(),
            text.replace('-', "\u{2011}").replace(' ', "\u{a0}").into(),
            text.replace("-----", "\u{2014}\u{2013}").into(),
        ]
    }

    #[test]
    fn saved_forms_are_read_like_the_clean_file() {
        for file in saved("ab-c\nde_f") {
            assert_eq!(*word(&file).unwrap(), "ab-cde_f", "{file:?}");
        }
        for file in saved(SECTION) {
            assert_eq!(*pem(&file).unwrap(), CLEAN, "{file:?}");
        }
        assert_eq!(*trimmed("\u{feff} a b \n".as_bytes()).unwrap(), "a b");
        assert_eq!(*text("\u{feff} a\u{2013}".as_bytes()).unwrap(), " a\u{2013}");
    }

    #[test]
    fn joined_files_keep_their_sections_and_lose_their_comments() {
        let disabled: String = SECTION.lines().map(|line| format!("# {line}\n")).collect();
        let joined =
            format!("BEGIN here - by Anna\n{}{SECTION}\u{feff}{SECTION}{disabled}", SECTION.trim_end());
        assert_eq!(*pem(joined.as_bytes()).unwrap(), CLEAN.repeat(3));
    }

    #[test]
    fn file_beyond_the_limit_is_refused() {
        let file = vec![b'a'; KEY_FILE_BYTES_MAX + 1];
        assert_eq!([text, trimmed, word, pem].map(|read| read(&file)), [const { Err(TooLong) }; 4]);
    }

    /// Tries every sequence of four pieces. A result that had grown would have left a copy of a secret in memory.
    #[test]
    fn any_input_is_read_within_the_first_allocation_and_a_second_reading_changes_nothing() {
        let pieces: [&[u8]; 11] = [
            b"-",
            b"\n",
            b" ",
            b"BEGIN A",
            b"END A",
            b"x",
            b"\xff\xfe",
            b"\xd8",
            b"\xef\xbb\xbf",
            b"\xe2\x80\x93",
            b"",
        ];
        for number in 0..pieces.len().pow(4) {
            let file =
                [0, 1, 2, 3].map(|place| pieces[number / pieces.len().pow(place) % pieces.len()]).concat();
            assert!(text(&file).unwrap().len() <= 3 * file.len(), "{file:?}");
            assert!(pem(&file).unwrap().len() <= 3 * trimmed(&file).unwrap().len() + 16, "{file:?}");
            for read in [trimmed, word, pem] {
                let once = read(&file).unwrap();
                assert_eq!(read(once.as_bytes()).unwrap(), once, "{file:?}");
            }
        }
    }
}

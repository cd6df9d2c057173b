//! Turns all of standard input into the texts of messages, for `iris chat --literal`.

use std::io::Read;

use anyhow::{Context as _, Result, bail, ensure};
use iris_types::limits::{BODY_BYTES_MAX, OUTBOX_BYTES_MAX};

/// Maximum size of the input in bytes. Its messages fit the outbox.
const INPUT_BYTES_MAX: usize = OUTBOX_BYTES_MAX / 4;
/// Maximum size of one text in bytes. It leaves room for a timer, of which the device may learn only while it sends.
const TEXT_BYTES_MAX: usize = BODY_BYTES_MAX - 32;

/// Reads the input to its end, so that a faulty one sends nothing. A blank one gives no text.
pub(crate) fn read(input: impl Read) -> Result<Vec<String>> {
    let mut bytes = Vec::new();
    input.take(INPUT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes).context("cannot read the input")?;
    ensure!(
        bytes.len() <= INPUT_BYTES_MAX,
        "the input has more than {} MiB: send it with /file, without --literal",
        INPUT_BYTES_MAX >> 20
    );
    let text = decode(&bytes)?.replace("\r\n", "\n").replace('\r', "\n");
    ensure!(
        !text.contains('\0'),
        "the input has zero bytes: convert it to UTF-8, or send it with /file, without --literal"
    );
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\n');
    Ok(if text.trim().is_empty() { Vec::new() } else { split(text, TEXT_BYTES_MAX) })
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, as Windows writes it.
fn decode(bytes: &[u8]) -> Result<String> {
    let unit = match bytes {
        [0xff, 0xfe, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] => u16::from_be_bytes,
        _ => match str::from_utf8(bytes) {
            Ok(text) => return Ok(text.to_owned()),
            Err(error) => {
                let line = 1 + bytes.iter().take(error.valid_up_to()).filter(|byte| **byte == b'\n').count();
                bail!(
                    "line {line} of the input is not UTF-8: convert it, for example with `iconv -f windows-1252 -t utf-8`"
                );
            }
        },
    };
    let (pairs, rest) = bytes.as_chunks();
    let text: Result<String, _> = char::decode_utf16(pairs.iter().copied().map(unit)).collect();
    text.ok().filter(|_| rest.is_empty()).context("the input is damaged UTF-16: save it as UTF-8")
}

/// Cuts a text into the fewest parts of at most `limit` bytes. A part ends behind a line or a word if that costs no further one.
fn split(text: &str, limit: usize) -> Vec<String> {
    // Parts that are filled from the end give the earliest position of each cut.
    let earlier = |end: &usize| (*end > limit).then(|| text.ceil_char_boundary(end - limit));
    let earliest_cuts: Vec<usize> = std::iter::successors(earlier(&text.len()), earlier).collect();
    let mut parts = Vec::new();
    let mut start = 0;
    for earliest in earliest_cuts.into_iter().rev() {
        let longest = &text[start..text.floor_char_boundary(start + limit)];
        let behind =
            |separator| longest.rfind(separator).map(|at| at + 1).filter(|length| start + length >= earliest);
        let length = behind('\n').or_else(|| behind(' ')).unwrap_or(longest.len());
        parts.push(longest[..length].to_owned());
        start += length;
    }
    parts.push(text[start..].to_owned());
    parts
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn encodings_and_line_ends_give_the_same_text() {
        let windows = "\u{feff}  /to ä\r\n\r\n🙂 \r\n";
        let utf16 = |bytes: fn(u16) -> [u8; 2]| windows.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        for input in
            [windows.into(), "  /to ä\r\r🙂 ".into(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)]
        {
            assert_eq!(read(input.as_slice()).unwrap(), ["  /to ä\n\n🙂 "]);
        }
        assert!(read("\u{feff} \r\n".as_bytes()).unwrap().is_empty());
    }

    #[test]
    fn input_that_is_no_text_or_endless_is_refused() {
        for (input, reason) in
            [(&b"a\nb\xe4"[..], "line 2"), (b"a\0b\0", "zero bytes"), (b"\xff\xfea", "UTF-16")]
        {
            assert!(read(input).unwrap_err().to_string().contains(reason), "{reason}");
        }
        assert!(read(std::io::repeat(b'y')).unwrap_err().to_string().contains("16 MiB"));
    }

    #[test]
    fn cut_is_behind_a_line_or_word_unless_that_costs_a_message() {
        assert_eq!(split("abc\nd efgh", 8), ["abc\n", "d efgh"]);
        assert_eq!(split("a\nbcd efghij", 8), ["a\nbcd ", "efghij"]);
        assert_eq!(split("a\nbcdefghijklmno", 8), ["a\nbcdefg", "hijklmno"]);
    }

    #[test]
    fn every_short_text_is_cut_into_the_fewest_parts_and_stays_whole() {
        for number in 0..1 << 14 {
            let text: String =
                (0..7).map(|digit| ['a', '\n', 'ä', '🙂'][(number >> (2 * digit)) & 3]).collect();
            let parts = split(&text, 5);
            let greedy_cuts = std::iter::successors(Some(0), |at| Some(text.floor_char_boundary(at + 5)));
            assert_eq!(parts.len(), greedy_cuts.take_while(|at| *at < text.len()).count(), "{text:?}");
            assert!(
                parts.concat() == text && parts.iter().all(|part| (1..=5).contains(&part.len())),
                "{parts:?}"
            );
        }
    }
}

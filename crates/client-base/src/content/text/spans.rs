//! Spans within a line: code, and emphasis, which is bold, italic or struck.

use std::ops::Range;

use super::edges::{is_end, is_start, is_unspaced};
use super::styles::{BOLD, CODE, ITALIC, STRIKE, Styles};

/// Consecutive equal markers in a line.
#[derive(Clone, Copy)]
struct Run<'a> {
    marker: u8,
    /// Offset in the whole text.
    start: usize,
    length: usize,
    /// The parts of the line beside the run.
    before: &'a str,
    after: &'a str,
}

impl Run<'_> {
    const fn range(&self) -> Range<usize> {
        self.start..self.start + self.length
    }

    /// Returns `true` for a marker that people hardly type for another purpose. It needs no edge of a word behind it, nor one
    /// before it in a script without spaces.
    const fn is_distinct(&self) -> bool {
        self.marker == b'`' || self.length > 1
    }

    fn is_at_start(&self) -> bool {
        is_start(self.before) || self.is_distinct() && self.before.ends_with(is_unspaced)
    }

    /// Returns `true` if emphasis can begin here. It does not in `*.txt`, `**/src` and `a * b`.
    fn can_open(&self) -> bool {
        self.is_at_start()
            && self.after.starts_with(|it: char| !it.is_whitespace() && !".,:;!?/\\)]}=^".contains(it))
    }

    fn can_close(&self) -> bool {
        self.before.ends_with(|it: char| !it.is_whitespace()) && (self.is_distinct() || is_end(self.after))
    }
}

/// Returns the runs of these markers in a line of `text`.
fn runs<'a>(text: &'a str, line: Range<usize>, markers: &'a [u8]) -> impl Iterator<Item = Run<'a>> + Clone {
    let offset = line.start;
    let line = &text[line];
    let mut end = 0;
    std::iter::from_fn(move || {
        let bytes = line.as_bytes();
        let start = end + bytes[end..].iter().position(|byte| markers.contains(byte))?;
        let marker = bytes[start];
        let length = bytes[start..].iter().take_while(|byte| **byte == marker).count();
        end = start + length;
        Some(Run { marker, start: offset + start, length, before: &line[..start], after: &line[end..] })
    })
}

/// Styles the code between equal runs of up to three backticks.
pub(super) fn read_code(styles: &mut Styles<'_>, line: Range<usize>) {
    let mut rest = runs(styles.text, line, b"`");
    // For each length, `false` once a run has found no end. No later one can find any.
    let mut may_end = [true; 3];
    while let Some(opening) = rest.next() {
        let Some(may_end) = may_end.get_mut(opening.length - 1) else { continue }; // The run is too long.
        if !*may_end || !opening.is_at_start() {
            continue;
        }
        let mut behind = rest.clone();
        let closing = behind.find(|run| run.length == opening.length);
        *may_end = closing.is_some_and(|closing| styles.add_span(opening.range(), closing.range(), CODE));
        if *may_end {
            rest = behind;
        }
    }
}

/// The markers of emphasis, each with its length and its style. `__` is none, because it is a part of names like `__init__`.
const EMPHASES: [(u8, usize, u8); 4] =
    [(b'*', 2, BOLD), (b'*', 1, ITALIC), (b'_', 1, ITALIC), (b'~', 2, STRIKE)];

/// Styles the emphasis outside code and links.
pub(super) fn read_emphasis(styles: &mut Styles<'_>, line: Range<usize>) {
    let text = styles.text;
    // For each kind, the last marker that can open it.
    let mut openings: [Option<Range<usize>>; EMPHASES.len()] = Default::default();
    for run in runs(text, line, b"*_~") {
        if styles.is_full() {
            break;
        }
        if !run.range().all(|at| styles.is_free(at)) {
            continue;
        }
        let mut start = run.start;
        for (opening, (marker, length, style)) in openings.iter_mut().zip(EMPHASES) {
            // Three asterisks are the markers of both bold and italic.
            if marker != run.marker || run.length != length && (marker, run.length) != (b'*', 3) {
                continue;
            }
            let own = start..start + length;
            start = own.end;
            match opening
                .take_if(|_| run.can_close())
                .filter(|opening| has_word(&text[opening.end..own.start]))
            {
                Some(opening) => _ = styles.add_span(opening, own, style),
                None if run.can_open() => *opening = Some(own),
                None => {}
            }
        }
    }
}

/// Returns `true` unless a text is mere punctuation, like that in `*-*`.
fn has_word(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii())
}

//! Reads formatting and mentions from a text.
//!
//! Bold, italic, strike-through, code, fenced blocks and quotes are those of CommonMark. Everything else stays literal. The
//! parser gets a copy in which all other syntax is masked, and only its offsets are used. So a piece is always a part of
//! the text, and nothing but markers is ever left out.

use std::collections::BTreeSet;
use std::ops::Range;

use iris_types::UserId;
use iris_types::limits::{CODE_LANGUAGE_BYTES_MAX, FORMAT_MARKERS_MAX};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

const BOLD: u8 = 1;
const ITALIC: u8 = 2;
const STRIKE: u8 = 4;
const CODE: u8 = 8;
const BLOCK: u8 = 16;
const QUOTE: u8 = 32;
/// Marks a byte that belongs to a marker.
const HIDDEN: u8 = 64;
/// Punctuation without a meaning, which takes the place of masked characters.
const MASK: char = ',';

/// A part of a text with one style. It is text, never markup, and may contain any character. The line breaks around a block
/// or a quote belong to the neighbouring pieces.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Piece {
    pub text: String,
    pub bold: bool,
    pub italic: bool,
    pub strike: bool,
    /// `true` for code within a line.
    pub code: bool,
    /// `true` for a fenced block of code.
    pub block: bool,
    /// The word after the opening fence of a block.
    pub language: Option<String>,
    pub quote: bool,
    /// The user whom the piece names. Its text is then `@` and the name. The user need not exist.
    pub mention: Option<UserId>,
}

/// The style of each byte of a text.
struct Styles<'a> {
    text: &'a str,
    bytes: Vec<u8>,
    /// The blocks with their languages, in their order.
    blocks: Vec<(Range<usize>, &'a str)>,
}

/// Splits a text into styled pieces, without the markers.
#[must_use]
pub fn pieces(text: &str) -> Vec<Piece> {
    let mut styles = Styles { text, bytes: vec![0; text.len()], blocks: Vec::new() };
    if text.contains(['*', '_', '~', '`', '>']) {
        styles.parse();
    }
    let mut pieces = Vec::new();
    for piece in styles.pieces() {
        split_mentions(piece, &mut pieces);
    }
    pieces
}

/// Returns the users whom a text names as `@user` outside code, each once and in their order.
#[must_use]
pub fn mentions(text: &str) -> Vec<UserId> {
    if !text.contains('@') {
        return Vec::new();
    }
    let mut seen = BTreeSet::new();
    pieces(text)
        .into_iter()
        .filter_map(|piece| piece.mention)
        .filter(|user| seen.insert(user.clone()))
        .collect()
}

impl Styles<'_> {
    fn parse(&mut self) {
        let masked = mask(self.text);
        for (event, range) in Parser::new_ext(&masked, Options::ENABLE_STRIKETHROUGH).into_offset_iter() {
            let Some(source) = self.text.get(range.clone()) else { continue }; // The parser's ranges are within the text.
            match event {
                Event::Start(Tag::Strong) => self.span(range, 2, BOLD),
                Event::Start(Tag::Emphasis) => self.span(range, 1, ITALIC),
                Event::Start(Tag::Strikethrough) => self.span(range, leading(source, '~').min(2), STRIKE),
                Event::Code(_) => self.span(range, leading(source, '`'), CODE),
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => self.block(range),
                Event::Start(Tag::BlockQuote(_)) => self.quote(range),
                _ => {}
            }
        }
    }

    fn add(&mut self, range: Range<usize>, style: u8) {
        for byte in self.bytes.get_mut(range).unwrap_or_default() {
            *byte |= style;
        }
    }

    /// Styles a span that has `width` markers at each end.
    fn span(&mut self, range: Range<usize>, width: usize, style: u8) {
        let bytes = self.text.as_bytes();
        // Otherwise `2*3*4` would read 234, and paths and names would lose characters.
        let before = bytes[..range.start].last();
        let is_in_word = before.is_some_and(|byte| byte.is_ascii_alphanumeric() || b"@/".contains(byte));
        if is_in_word && style != CODE || range.len() <= 2 * width {
            return;
        }
        let inner = range.start + width..range.end - width;
        let mut markers = bytes[range.start..inner.start].iter().chain(&bytes[inner.end..range.end]);
        if markers.all(|byte| b"*_~`".contains(byte)) {
            self.add(range.start..inner.start, HIDDEN);
            self.add(inner.end..range.end, HIDDEN);
            // A span within one of the same style has it already.
            if self.bytes[inner.start] & style == 0 {
                self.add(inner, style);
            }
        }
    }

    /// Styles a fenced block. People also write code on the lines of the fences, which then stays visible.
    fn block(&mut self, range: Range<usize>) {
        let text = self.text;
        let source = text[range.clone()].trim_end();
        let fence = if source.starts_with('~') { '~' } else { '`' };
        let after_fence = source.trim_start_matches(fence);
        let is_language = |word: &str| {
            word.len() <= CODE_LANGUAGE_BYTES_MAX
                && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+#-".contains(&byte))
        };
        let (language, mut code) = match after_fence.split_once('\n') {
            Some((word, rest)) if is_language(word.trim()) => (word.trim(), rest),
            _ => ("", after_fence),
        };
        let start = range.start + source.len() - code.len();
        let unfenced = code.trim_end_matches(fence);
        if code.len() - unfenced.len() >= 3 {
            code = match unfenced.rsplit_once('\n') {
                Some((lines, last)) if matches!(last.trim(), "" | ">") => lines.trim_end_matches('\r'),
                _ => unfenced,
            };
        }
        if code.trim().is_empty() {
            return;
        }
        let end = start + code.len();
        self.add(range.start..start, HIDDEN);
        self.add(start..end, BLOCK);
        self.add(end..range.start + source.len(), HIDDEN);
        self.blocks.push((start..end, language));
    }

    /// Styles the lines of a quote. Unlike in CommonMark, a line without `>` is not quoted, because people answer there.
    fn quote(&mut self, range: Range<usize>) {
        let text = self.text;
        let mut start = range.start;
        let mut follows_quote = false;
        for line in text[range].split('\n') {
            let is_quoted = is_quote_marker(line.as_bytes());
            if is_quoted {
                self.add(start..start + if line.starts_with("> ") { 2 } else { 1 }, HIDDEN);
                self.add(start - usize::from(follows_quote)..start + line.len(), QUOTE);
            }
            follows_quote = is_quoted;
            start += line.len() + 1;
        }
    }

    fn pieces(&self) -> Vec<Piece> {
        let mut pieces: Vec<Piece> = Vec::new();
        let mut last_style = None;
        for (at, character) in self.text.char_indices() {
            let style = self.bytes[at];
            if style & HIDDEN != 0 {
                continue;
            }
            if last_style.replace(style) != Some(style) {
                pieces.push(self.empty_piece(at, style));
            }
            if let Some(piece) = pieces.last_mut() {
                piece.text.push(character);
            }
        }
        // A text of mere markers is shown as it is.
        if pieces.is_empty() && !self.text.is_empty() {
            pieces.push(Piece { text: self.text.to_owned(), ..Piece::default() });
        }
        pieces
    }

    fn empty_piece(&self, at: usize, style: u8) -> Piece {
        let block = self.blocks.get(self.blocks.partition_point(|(range, _)| range.end <= at));
        let block = block.filter(|(range, language)| range.contains(&at) && !language.is_empty());
        Piece {
            text: String::new(),
            bold: style & BOLD != 0,
            italic: style & ITALIC != 0,
            strike: style & STRIKE != 0,
            code: style & CODE != 0,
            block: style & BLOCK != 0,
            language: block.map(|(_, language)| (*language).to_owned()),
            quote: style & QUOTE != 0,
            mention: None,
        }
    }
}

fn leading(text: &str, marker: char) -> usize {
    text.len() - text.trim_start_matches(marker).len()
}

/// Returns `true` if a line begins with the marker of a quote. `>_<` and `>5` do not.
const fn is_quote_marker(line: &[u8]) -> bool {
    matches!(line, [b'>'] | [b'>', b' ' | b'\r' | b'\n', ..])
}

/// Returns a text of the same length in which the parser finds no HTML, link, heading, list or nested quote, no marker
/// inside an address, and a bounded number of markers.
fn mask(text: &str) -> String {
    let mut masked = String::with_capacity(text.len());
    let mut backticks = 0;
    let mut markers = 0;
    for word in text.split_inclusive(char::is_whitespace) {
        let is_line_start = masked.is_empty() || masked.ends_with('\n');
        // Markers behind an address may close a span.
        let end = word.trim_end().trim_end_matches(|it: char| it.is_ascii_punctuation() && it != '/').len();
        let address = word.find("://").map_or(0..0, |start| start..end);
        for (at, character) in word.char_indices() {
            let is_masked = match character {
                '<' | '[' | ']' | '&' | '#' | '=' | '-' | '+' | '.' | ')' => true,
                '>' => !(at == 0 && is_line_start && is_quote_marker(word.as_bytes())),
                '`' => {
                    backticks += 1;
                    backticks > FORMAT_MARKERS_MAX
                }
                '*' | '_' | '~' => {
                    markers += 1;
                    markers > FORMAT_MARKERS_MAX || address.contains(&at) || word.trim_end() == "*"
                }
                _ => character.is_ascii_control() && !matches!(character, '\n' | '\r' | '\t'),
            };
            masked.push(if is_masked { MASK } else { character });
        }
    }
    masked
}

/// Appends `piece` to `pieces`, with each mention as a piece of its own.
fn split_mentions(piece: Piece, pieces: &mut Vec<Piece>) {
    if piece.code || piece.block || !piece.text.contains('@') {
        return pieces.push(piece);
    }
    let mut style = piece;
    let text = std::mem::take(&mut style.text);
    let mut done = 0;
    for (at, _) in text.match_indices('@') {
        if at >= done
            && let Some(user) = mention_at(&text, at)
        {
            if at > done {
                pieces.push(Piece { text: text[done..at].to_owned(), ..style.clone() });
            }
            done = at + 1 + user.as_bytes().len();
            pieces.push(Piece { text: text[at..done].to_owned(), mention: Some(user), ..style.clone() });
        }
    }
    if done < text.len() {
        pieces.push(Piece { text: text[done..].to_owned(), ..style });
    }
}

/// Returns the user whom the `@` at the offset `at` names. An `@` inside an e-mail or web address names nobody.
fn mention_at(text: &str, at: usize) -> Option<UserId> {
    let is_of_name = |character: char| character.is_ascii_alphanumeric() || "._@+-".contains(character);
    // Names have no accents. But scripts without spaces, such as Japanese, may touch a name.
    let is_latin = |character: char| character.is_alphabetic() && character < '\u{250}';
    if text[..at].ends_with(|before: char| is_of_name(before) || is_latin(before) || before == '/') {
        return None;
    }
    let rest = &text[at + 1..];
    let after = rest.trim_start_matches(is_of_name);
    let name = rest[..rest.len() - after.len()].trim_end_matches(['.', '-', '+', '@']);
    UserId::new(name).ok().filter(|_| !rest[name.len()..].starts_with(is_latin))
}

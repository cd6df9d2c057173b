//! The style of each byte of a text, from which its pieces are cut.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use iris_types::UserId;
use iris_types::limits::{MENTIONS_MAX, TEXT_STYLES_MAX};

use super::Piece;

pub(super) const BOLD: u8 = 1;
pub(super) const ITALIC: u8 = 2;
pub(super) const STRIKE: u8 = 4;
pub(super) const CODE: u8 = 8;
pub(super) const BLOCK: u8 = 16;
pub(super) const QUOTE: u8 = 32;
/// Marks a byte that belongs to a marker.
pub(super) const HIDDEN: u8 = 64;
/// Marks a byte of a link or a mention, inside which nothing else begins.
const WHOLE: u8 = 128;

/// A fact about one piece.
enum Detail {
    Language(String),
    Link(String),
    Mention(UserId),
}

pub(super) struct Styles<'a> {
    pub(super) text: &'a str,
    bytes: Vec<u8>,
    /// By the offset at which their piece begins.
    details: BTreeMap<usize, Detail>,
    mentioned: BTreeSet<UserId>,
    /// Number of spans, blocks, quotes, links and mentions that may still be added.
    room: usize,
}

impl<'a> Styles<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        let bytes = vec![0; text.len()];
        Self { text, bytes, details: BTreeMap::new(), mentioned: BTreeSet::new(), room: TEXT_STYLES_MAX }
    }

    /// Returns `true` if the rest of the text has to stay as it was typed.
    pub(super) const fn is_full(&self) -> bool {
        self.room == 0
    }

    /// Takes the room for one more style. Returns `false` if there is none.
    pub(super) const fn take_room(&mut self) -> bool {
        let has_room = !self.is_full();
        self.room = self.room.saturating_sub(1);
        has_room
    }

    /// Returns `true` if the byte at this offset is neither a marker, nor a part of code, a link or a mention.
    pub(super) fn is_free(&self, at: usize) -> bool {
        self.bytes.get(at).is_some_and(|style| style & (HIDDEN | CODE | WHOLE) == 0)
    }

    pub(super) fn is_hidden(&self, at: usize) -> bool {
        self.bytes.get(at).is_some_and(|style| style & HIDDEN != 0)
    }

    pub(super) fn add(&mut self, range: Range<usize>, style: u8) {
        for byte in self.bytes.get_mut(range).unwrap_or_default() {
            *byte |= style;
        }
    }

    /// Styles the text between two markers, and hides those. Returns `false` if there is no room.
    pub(super) fn add_span(&mut self, opening: Range<usize>, closing: Range<usize>, style: u8) -> bool {
        let has_room = self.take_room();
        if has_room {
            self.add(opening.end..closing.start, style);
            self.add(opening, HIDDEN);
            self.add(closing, HIDDEN);
        }
        has_room
    }

    /// Names the language of the block whose code begins at this offset.
    pub(super) fn add_language(&mut self, at: usize, language: &str) {
        self.details.insert(at, Detail::Language(language.to_owned()));
    }

    pub(super) fn add_link(&mut self, range: Range<usize>, address: String) {
        if self.stands_apart(&range) && self.take_room() {
            self.details.insert(range.start, Detail::Link(address));
            self.add(range, WHOLE);
        }
    }

    /// Adds a mention, unless the text has as many other users already as one message can notify.
    pub(super) fn add_mention(&mut self, range: Range<usize>, user: UserId) {
        let is_notified = self.mentioned.len() < MENTIONS_MAX || self.mentioned.contains(&user);
        if is_notified && self.stands_apart(&range) && self.take_room() {
            self.mentioned.insert(user.clone());
            self.details.insert(range.start, Detail::Mention(user));
            self.add(range, WHOLE);
        }
    }

    /// Returns `false` if a range touches a link or a mention, with which it would become one piece.
    fn stands_apart(&self, range: &Range<usize>) -> bool {
        let neighbours = range.start.checked_sub(1).into_iter().chain([range.end]);
        neighbours.filter_map(|at| self.bytes.get(at)).all(|style| style & WHOLE == 0)
    }

    pub(super) fn into_pieces(mut self) -> Vec<Piece> {
        let mut pieces: Vec<Piece> = Vec::new();
        let mut last_style = None;
        let mut end = 0;
        for run in self.bytes.chunk_by(|one, other| one == other) {
            let start = end;
            end += run.len();
            let style = run.first().copied().filter(|style| style & HIDDEN == 0);
            let Some((style, text)) = style.zip(self.text.get(start..end)) else { continue }; // It is a marker.
            let continues = last_style.replace(style) == Some(style) && style & WHOLE == 0;
            match pieces.last_mut().filter(|_| continues) {
                Some(piece) => piece.text.push_str(text),
                None => pieces.push(piece(text, style, self.details.remove(&start))),
            }
        }
        pieces
    }
}

fn piece(text: &str, style: u8, detail: Option<Detail>) -> Piece {
    let mut piece = Piece {
        text: text.to_owned(),
        bold: style & BOLD != 0,
        italic: style & ITALIC != 0,
        strike: style & STRIKE != 0,
        code: style & CODE != 0,
        block: style & BLOCK != 0,
        quote: style & QUOTE != 0,
        ..Piece::default()
    };
    match detail {
        Some(Detail::Language(language)) => piece.language = Some(language),
        Some(Detail::Link(address)) => piece.link = Some(address),
        Some(Detail::Mention(user)) => piece.mention = Some(user),
        None => {}
    }
    piece
}

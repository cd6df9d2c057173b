//! Reads formatting, links and mentions from a text. `docs/reference/content.md` has the rules.
//!
//! People type file names, formulas and passwords without thinking of formatting. So what is not clearly formatting stays as it
//! is, and a piece is always a part of the text. The time is linear in the text, and the number of pieces is bounded.
//!
//! - `styles.rs`: the result of the steps below, and its pieces.
//! - `lines.rs`: fenced blocks and quotes. It takes the other steps for each line, in this order:
//! - `spans.rs`: code; `links.rs`: addresses; `spans.rs` again: bold, italic and struck; `mentions.rs`.
//! - `edges.rs`: the edges of words.

mod edges;
mod lines;
mod links;
mod mentions;
mod spans;
mod styles;

use std::collections::BTreeSet;

use iris_types::UserId;

pub use self::mentions::{is_all, mark_mentions_of_all, member_named, resolve_mentions};
use self::styles::Styles;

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
    /// The user whom the piece names. Its text is then `@` and the name, perhaps with other capitals. In a timeline the user is a
    /// member of the conversation, if the device knows the members. Otherwise the user need not exist.
    pub mention: Option<UserId>,
    /// `true` for `@all` in a message that has notified all members of its group.
    pub mentions_all: bool,
    /// The address to which the piece leads. Its scheme is `http`, `https`, `mailto` or `tel`.
    pub link: Option<String>,
}

/// Splits a text into styled pieces, without the markers.
#[must_use]
pub fn pieces(text: &str) -> Vec<Piece> {
    let mut styles = Styles::new(text);
    lines::read(&mut styles);
    styles.into_pieces()
}

/// Splits a text into its links and what is between them. All of its characters stay.
#[must_use]
pub fn link_pieces(text: &str) -> Vec<Piece> {
    let mut styles = Styles::new(text);
    links::read(&mut styles, 0..text.len());
    styles.into_pieces()
}

/// Returns the users whom the pieces of a text mention, each once and in their order.
#[must_use]
pub fn mentions(text: &str) -> Vec<UserId> {
    if text.contains('@') { mentioned(&pieces(text)) } else { Vec::new() }
}

/// Returns the users whom these pieces mention, each once and in their order.
#[must_use]
pub fn mentioned(pieces: &[Piece]) -> Vec<UserId> {
    let mut seen = BTreeSet::new();
    let users = pieces.iter().filter_map(|piece| piece.mention.as_ref());
    users.filter(|user| seen.insert(*user)).cloned().collect()
}

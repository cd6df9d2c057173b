//! Mentions: `@` and a user's name in a line, and the member whom that name means.

use std::collections::BTreeMap;
use std::ops::Range;

use iris_types::{MENTION_OF_ALL, UserId};

use super::Piece;
use super::edges::is_latin;
use super::styles::Styles;

/// Returns the member who has the typed name, or else the first one who has it with other capitals.
pub fn member_named<'a>(typed: &UserId, members: &[&'a UserId]) -> Option<&'a UserId> {
    let alike = members.iter().filter(|member| member.as_str().eq_ignore_ascii_case(typed.as_str()));
    alike.min_by_key(|member| **member != typed).copied()
}

/// Returns `true` for the name that means all members of a group, unless one of them has it.
#[must_use]
pub fn is_all(typed: &UserId) -> bool {
    typed.as_str().eq_ignore_ascii_case(MENTION_OF_ALL)
}

/// Turns each `@all` into a mention of all members. Returns `true` if there is one.
pub fn mark_mentions_of_all(pieces: &mut [Piece]) -> bool {
    for piece in pieces.iter_mut() {
        piece.mentions_all = piece.mention.take_if(|typed| is_all(typed)).is_some();
    }
    pieces.iter().any(|piece| piece.mentions_all)
}

/// Lets each mention name a member, and turns those that name none into text.
pub fn resolve_mentions(pieces: &mut Vec<Piece>, members: &[&UserId]) {
    let mut meant = BTreeMap::new();
    for piece in pieces.iter_mut() {
        if let Some(typed) = piece.mention.take() {
            piece.mention =
                meant.entry(typed).or_insert_with_key(|typed| member_named(typed, members)).cloned();
        }
    }
    pieces.dedup_by(|next, piece| {
        let style = |it: &Piece| (it.bold, it.italic, it.strike, it.quote);
        let is_text = |it: &Piece| {
            !it.code && !it.block && it.mention.is_none() && !it.mentions_all && it.link.is_none()
        };
        let continues = is_text(piece) && is_text(next) && style(piece) == style(next);
        if continues {
            piece.text.push_str(&next.text);
        }
        continues
    });
}

/// Adds the mentions of a line that are outside code and links.
pub(super) fn read(styles: &mut Styles<'_>, line: Range<usize>) {
    let text = styles.text;
    let mut last_end = None;
    for (at, _) in text[line.clone()].match_indices('@') {
        let start = line.start + at;
        let before = &text[line.start..start];
        // Behind a slash it is a part of a path, except in `@bob/@carol`.
        let is_in_path = before.ends_with('/') && last_end != Some(start - 1);
        let is_in_word =
            before.ends_with(|it| is_of_name(it) || is_latin(it)) && !styles.is_hidden(start - 1);
        if is_in_path || is_in_word || !styles.is_free(start) {
            continue;
        }
        let rest = &text[start + 1..line.end];
        let is_beyond = |(at, it): &(usize, char)| !is_of_name(*it) || !styles.is_free(start + 1 + at);
        let length = rest.char_indices().find(is_beyond).map_or(rest.len(), |(at, _)| at);
        let name = rest[..length].trim_end_matches(['.', '-', '+', '@']);
        // Names have no accents. But scripts without spaces, such as Japanese, may touch a name.
        if !rest[name.len()..].starts_with(is_latin)
            && let Ok(user) = UserId::new(name)
        {
            let end = start + 1 + name.len();
            last_end = Some(end);
            styles.add_mention(start..end, user);
        }
        if styles.is_full() {
            break;
        }
    }
}

fn is_of_name(character: char) -> bool {
    character.is_ascii_alphanumeric() || "._@+-".contains(character)
}

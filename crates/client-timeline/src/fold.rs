//! Folds a message and its relations into the content of an item.

use std::collections::BTreeMap;

use iris_client_base::{Content, Reference, is_forwarded, poll_of};
use iris_types::{Body, BodyKind, UserId};

use super::item::{Doubt, ItemKind, MessageItem, PollResult, Reaction};
use super::relations::Relations;
use super::rows::{Legibility, is_doubtful};

/// Content of an item, without the styles of its text and without its quote.
pub(super) struct Folded {
    pub(super) kind: ItemKind,
    pub(super) is_doubtful: bool,
    pub(super) reply_to: Option<Reference>,
    /// `true` if the author has signed a lifetime.
    pub(super) has_lifetime: bool,
}

/// Returns what people see of a message by `author`. `relations` are [`Relations::winners`].
pub(super) fn fold(author: &UserId, body: &Body, relations: &Relations) -> Folded {
    let only = |kind| Folded { kind, is_doubtful: is_doubtful(body), reply_to: None, has_lifetime: false };
    if let Some(deletion) = relations.deletion(author) {
        let kind = ItemKind::Deleted { by: deletion.by.clone() };
        return Folded { kind, is_doubtful: deletion.is_doubtful, reply_to: None, has_lifetime: false };
    }
    let (text, reply_to, file, lifetime) = match Content::of(body) {
        Some(Content::Message { text, reply_to, file, lifetime }) => (text, reply_to, file, lifetime),
        Some(Content::Unknown { text: Some(text), .. }) => (text, None, None, None),
        Some(Content::Timer { lifetime, .. }) => return only(ItemKind::Timer { seconds: lifetime }),
        _ if body.kind() == BodyKind::CHANGE => return only(ItemKind::Change(body.clone())),
        _ if Legibility::of(body) < Legibility::Readable => return only(ItemKind::Unreadable(body.kind())),
        _ if body.kind().is_local() => return only(ItemKind::Unreadable(BodyKind::UNSUPPORTED)),
        _ => return only(ItemKind::Custom(body.clone())),
    };
    let mut versions = relations.edits.iter().rev().filter_map(|edit| edit.texts.first());
    let edited = versions.next();
    let doubt = doubt(body, relations);
    let reactions = reactions(relations);
    // Only an older client edits a poll. It becomes a text, so that no vote stands beside words for which it was not given.
    let poll = poll_of(body).filter(|_| edited.is_none());
    let message = MessageItem {
        earlier_text: (doubt == Some(Doubt::Edit)).then(|| versions.next().unwrap_or(&text).clone()),
        text: edited.cloned().unwrap_or(text),
        file,
        is_forwarded: is_forwarded(body),
        is_edited: edited.is_some(),
        poll: poll.map(|poll| PollResult::new(&poll, &reactions)),
        reactions,
        doubt,
        ..MessageItem::default()
    };
    let is_doubtful = doubt.is_some();
    Folded {
        kind: ItemKind::Message(Box::new(message)),
        is_doubtful,
        reply_to,
        has_lifetime: lifetime.is_some(),
    }
}

/// Returns the part of a message that is in doubt. Of several, it is the one that matters most to a reader.
fn doubt(body: &Body, relations: &Relations) -> Option<Doubt> {
    if is_doubtful(body) {
        Some(Doubt::Message)
    } else if relations.edits.last().is_some_and(|edit| edit.is_doubtful) {
        Some(Doubt::Edit)
    } else if relations.has_doubted_deletion() {
        Some(Doubt::Deletion)
    } else {
        relations.reactions.iter().any(|reaction| reaction.is_doubtful).then_some(Doubt::Reaction)
    }
}

/// Groups the reactions by emoji. The order is that of the emoji's bytes, so that it does not change with their users.
///
/// Keyboards differ in whether they ask for the coloured form of an emoji. Both forms are one reaction, which has the longer.
fn reactions(relations: &Relations) -> Vec<Reaction> {
    let mut all: BTreeMap<String, Reaction> = BTreeMap::new();
    for reaction in &relations.reactions {
        for emoji in &reaction.texts {
            let known = all.entry(emoji.replace('\u{fe0f}', "")).or_default();
            if emoji.len() > known.emoji.len() {
                known.emoji.clone_from(emoji);
            }
            if known.users.last() != Some(&reaction.by) {
                known.users.push(reaction.by.clone());
            }
        }
    }
    all.into_values().collect()
}

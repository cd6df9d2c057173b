//! Folds a message and its relations into the content of an item.

use iris_client_base::{Content, Reference};
use iris_types::{Body, BodyKind, UserId};

use super::item::{Doubt, ItemKind, MessageItem, Reaction};
use super::relations::Relations;
use super::rows::{Legibility, is_doubtful};

/// Content of an item, without the styles of its text and without its quote.
pub(super) struct Folded {
    pub(super) kind: ItemKind,
    pub(super) is_doubtful: bool,
    pub(super) reply_to: Option<Reference>,
}

/// Returns what people see of a message by `author`. `relations` are [`Relations::winners`].
pub(super) fn fold(author: &UserId, body: &Body, relations: &Relations) -> Folded {
    let only = |kind| Folded { kind, is_doubtful: is_doubtful(body), reply_to: None };
    if let Some(deletion) = relations.deletion(author) {
        let kind = ItemKind::Deleted { by: deletion.by.clone() };
        return Folded { kind, is_doubtful: deletion.is_doubtful, reply_to: None };
    }
    let (text, reply_to, file) = match Content::of(body) {
        Some(Content::Message { text, reply_to, file, .. }) => (text, reply_to, file),
        Some(Content::Unknown { text: Some(text), .. }) => (text, None, None),
        Some(Content::Timer { lifetime, .. }) => return only(ItemKind::Timer { seconds: lifetime }),
        _ if body.kind() == BodyKind::CHANGE => return only(ItemKind::Change(body.clone())),
        _ if Legibility::of(body) < Legibility::Readable => return only(ItemKind::Unreadable(body.kind())),
        _ if body.kind().is_local() => return only(ItemKind::Unreadable(BodyKind::UNSUPPORTED)),
        _ => return only(ItemKind::Custom(body.clone())),
    };
    let mut versions = relations.edits.iter().rev().filter_map(|edit| edit.texts.first());
    let edited = versions.next();
    let doubt = doubt(body, relations);
    let message = MessageItem {
        earlier_text: (doubt == Some(Doubt::Edit)).then(|| versions.next().unwrap_or(&text).clone()),
        text: edited.cloned().unwrap_or(text),
        file,
        is_edited: edited.is_some(),
        reactions: reactions(relations),
        doubt,
        ..MessageItem::default()
    };
    let is_doubtful = doubt.is_some();
    Folded { kind: ItemKind::Message(Box::new(message)), is_doubtful, reply_to }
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
fn reactions(relations: &Relations) -> Vec<Reaction> {
    let mut all: Vec<Reaction> = Vec::new();
    for reaction in &relations.reactions {
        for emoji in &reaction.texts {
            let at = all.partition_point(|known| known.emoji < *emoji);
            match all.get_mut(at) {
                Some(known) if known.emoji == *emoji => known.users.push(reaction.by.clone()),
                _ => all.insert(at, Reaction::new(emoji.clone(), vec![reaction.by.clone()])),
            }
        }
    }
    all
}

//! Compares the names behind `@` with the members of a conversation, so that a mention is only what reaches somebody.
//!
//! The members of a group are known from its keys. In a group without encryption, each name stays as it was typed.

use iris_client_base::{is_all, member_named, mentioned, resolve_mentions};
use iris_types::{Body, Target, UserId};

use crate::{ClientCore, Item, ItemKind, TimelineNotice};

impl ClientCore {
    /// Returns an encrypted message that notifies only members. The server then does not see other words behind `@`.
    pub(super) fn mentioning_members(&self, to: &Target, body: Body) -> Body {
        let typed = &body.attributes().mentions;
        // Without mentions there is nothing to remove, and without known members nothing to compare them with.
        let Some(members) = (!typed.is_empty()).then(|| self.members(to)).flatten() else { return body };
        let mut attributes = body.attributes().clone();
        attributes.mentions.clear();
        // The server decides if `@all` reaches a group.
        let is_group = matches!(to, Target::Group(_));
        let meant = |name| member_named(name, &members).or((is_group && is_all(name)).then_some(name));
        for member in typed.iter().filter_map(meant) {
            if !attributes.mentions.contains(member) {
                attributes.mentions.push(member.clone());
            }
        }
        body.with_attributes(attributes)
    }

    /// Lets the items of an answer mention only members.
    pub(super) fn resolve_mentions(&self, answer: &mut TimelineNotice) {
        match answer {
            TimelineNotice::Page { page, .. } => {
                page.items.iter_mut().for_each(|item| self.resolve_in(item, &page.with));
            }
            TimelineNotice::Found { batch, .. } => {
                batch.hits.iter_mut().for_each(|hit| self.resolve_in(&mut hit.item, &hit.with));
            }
            TimelineNotice::Chats { chats, .. } => {
                for chat in chats {
                    if let Some(item) = &mut chat.last {
                        self.resolve_in(item, &chat.with);
                    }
                }
            }
            _ => {}
        }
    }

    fn resolve_in(&self, item: &mut Item, with: &Target) {
        let ItemKind::Message(message) = &mut item.kind else { return }; // It has no text.
        let quoted = message.reply_to.as_mut().map(|quote| &mut quote.pieces);
        for pieces in quoted.into_iter().chain([&mut message.pieces]) {
            if pieces.iter().any(|piece| piece.mention.is_some())
                && let Some(members) = self.members(with)
            {
                resolve_mentions(pieces, &members);
            }
        }
        message.mentions = mentioned(&message.pieces);
    }

    fn members<'a>(&'a self, with: &'a Target) -> Option<Vec<&'a UserId>> {
        match with {
            Target::User(other) => Some(vec![other, &self.config.user]),
            Target::Group(group) => self.encryption.as_ref()?.keys.members(*group),
        }
    }
}

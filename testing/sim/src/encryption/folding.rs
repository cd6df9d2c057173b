//! Decides by the checker's own rules what a device may show for one message, given its edits, reactions and deletions.
//!
//! A device need not have all of these: a newcomer can lack the key of an edit. So each change has a [`Weight`], and an item is
//! right if it has all that the device has to apply, and nothing that it must not.

use std::collections::BTreeSet;

use iris_client_core::{Content, Item, ItemKind, MessageItem, Reference};
use iris_types::{MessageId, UserId};

use super::Check;
use super::messages::Committed;
use super::secrecy::Lists;
use crate::world::World;

type Verdict = Result<(), (Check, String)>;

/// Duty of a device towards a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    /// The target lies below the floor of the change's author.
    Forbidden,
    /// The device may lack the change or its key. A lost device's deletion counts only where it came before the loss was known.
    Optional,
    Due,
}

/// An edit, a reaction or a deletion.
struct Change<'a> {
    message: &'a Committed,
    content: &'a Content,
    weight: Weight,
    /// `true` if its device has left the device list as lost.
    is_lost: bool,
}

/// A message and its changes, as one device has to see them.
pub(super) struct Folding<'a> {
    world: &'a World,
    message: &'a Committed,
    /// `true` if the message is in the history that the server gives to the device.
    is_listed: bool,
    is_readable: bool,
    is_lost: bool,
    changes: Vec<Change<'a>>,
}

impl Change<'_> {
    /// Returns the version and the id of an edit or a reaction. The greatest pair wins.
    fn rank(&self) -> (u64, MessageId) {
        match self.content {
            Content::Edit { version, .. } | Content::Reaction { version, .. } => (*version, self.message.id),
            _ => (0, self.message.id),
        }
    }

    /// Returns the text of an edit, or the emoji of a reaction.
    fn words(&self) -> BTreeSet<&str> {
        match self.content {
            Content::Edit { text, .. } => BTreeSet::from([text.as_str()]),
            Content::Reaction { emoji, .. } => emoji.iter().map(String::as_str).collect(),
            _ => BTreeSet::new(),
        }
    }
}

impl<'a> Folding<'a> {
    pub(super) fn new(world: &'a World, index: usize, message: &'a Committed, lists: &Lists) -> Self {
        let scenario = &world.encryption;
        let name = Reference::Sent { from: message.author.clone(), id: message.id };
        let floors = lists.floors.get(&message.conversation);
        let in_log = scenario.messages.signed().map(|change| (change, true));
        // In the preset, every device has to show exactly the log.
        let is_exact = scenario.choices.is_content_preset();
        let lost = scenario.messages.lost.iter().filter(|_| !is_exact).map(|change| (change, false));
        let mut changes = Vec::new();
        for (change, is_in_log) in in_log.chain(lost) {
            let content = scenario.contents.by_id.get(&change.id);
            let Some(content) = content.filter(|content| content.target() == Some(&name)) else { continue }; // It has another target.
            let is_lost = scenario.is_from_lost_device(change, lists);
            let is_doubted_deletion =
                matches!(content, Content::Deletion { .. }) && scenario.may_be_lost(change.id);
            let weight = if is_in_log && floors.is_some_and(|floors| floors.forbids(change, content, message))
            {
                Weight::Forbidden
            } else if is_exact || is_in_log && !is_doubted_deletion && world.has_to_read(index, change, lists)
            {
                Weight::Due
            } else {
                Weight::Optional
            };
            changes.push(Change { message: change, content, weight, is_lost });
        }
        Self {
            world,
            message,
            is_listed: is_exact || scenario.is_listed(index, message),
            is_readable: is_exact || world.has_to_read(index, message, lists),
            is_lost: scenario.is_from_lost_device(message, lists),
            changes,
        }
    }

    /// Checks the item that the device shows for the message.
    pub(super) fn judge(&self, item: &Item) -> Verdict {
        let deletion = self.deletions().map(|deletion| deletion.weight).max();
        match (&item.kind, deletion) {
            (ItemKind::Deleted { .. } | ItemKind::Removed, Some(Weight::Forbidden)) => {
                self.fail(Check::I1, "has lost to a new identity")
            }
            (ItemKind::Deleted { .. }, Some(_)) | (ItemKind::Removed, Some(Weight::Optional)) => Ok(()),
            (_, Some(Weight::Due)) => self.fail(Check::T1, &format!("shows {:?} for the deleted", item.kind)),
            (ItemKind::Message(shown), _) => self.judge_message(shown, item.is_doubtful),
            (ItemKind::Unreadable(_), _) if !self.is_readable => Ok(()),
            // The stub of an edit is explained only by the deletion of its target.
            (ItemKind::Removed, None) if self.is_edit_of_removed() => Ok(()),
            (kind, _) => self.fail(Check::T1, &format!("shows {kind:?} for")),
        }
    }

    /// Checks that the device need not show the message. Neighbouring stubs share one item.
    pub(super) fn judge_absence(&self) -> Verdict {
        match self.deletions().map(|deletion| deletion.weight).max() {
            _ if !self.is_listed => Ok(()),
            Some(Weight::Optional) => Ok(()),
            Some(Weight::Forbidden) => self.fail(Check::I1, "has lost to a new identity"),
            Some(Weight::Due) | None => self.fail(Check::T1, "has no item for"),
        }
    }

    fn judge_message(&self, shown: &MessageItem, is_doubtful: bool) -> Verdict {
        let scenario = &self.world.encryption;
        let Some(Content::Message { text, reply_to, .. }) = scenario.contents.by_id.get(&self.message.id)
        else {
            return self.fail(Check::T1, "shows a text for the change");
        };
        let quoted = if let Some(Reference::Sent { id, .. }) = reply_to { Some(*id) } else { None };
        if shown.reply_to.as_ref().and_then(|quote| quote.id) != quoted {
            return self.fail(Check::T1, "shows another quote in");
        }
        if !shown.is_edited && shown.text != *text {
            return self.fail(Check::E1, "shows another text for");
        }
        if !super::polls::is_counted_right(text, shown) {
            return self.fail(Check::T1, "counts other votes in");
        }
        let edits = self.changes.iter().filter(|change| matches!(change.content, Content::Edit { .. }));
        let edited = shown.is_edited.then_some(shown.text.as_str());
        let mut applied = self.winners(edits.collect(), &edited.into_iter().collect())?;
        for user in self.reacting_users(shown) {
            let is_reaction = |change: &&Change<'_>| {
                matches!(change.content, Content::Reaction { .. }) && change.message.author == *user
            };
            let emoji = shown.reactions.iter().filter(|reaction| reaction.users.contains(user));
            let emoji = emoji.map(|reaction| reaction.emoji.as_str()).collect();
            applied.extend(self.winners(self.changes.iter().filter(is_reaction).collect(), &emoji)?);
        }
        self.judge_mark(&applied, is_doubtful)
    }

    /// Takes the edits, or the reactions of one user, and the words that the device shows for them. Returns those that can
    /// have won, as one entry. Returns none if the device shows nothing, and need not.
    fn winners<'b>(
        &self,
        versions: Vec<&'b Change<'a>>,
        shown: &BTreeSet<&str>,
    ) -> Result<Vec<Vec<&'b Change<'a>>>, (Check, String)> {
        let due =
            versions.iter().filter(|change| change.weight == Weight::Due).max_by_key(|change| change.rank());
        let matching = versions.iter().copied().filter(|change| change.words() == *shown);
        let (allowed, forbidden): (Vec<_>, Vec<_>) =
            matching.partition(|change| change.weight > Weight::Forbidden);
        let winners =
            Vec::from_iter(allowed.into_iter().filter(|it| due.is_none_or(|due| it.rank() >= due.rank())));
        let problem = match due {
            None if shown.is_empty() => return Ok(Vec::new()),
            _ if !winners.is_empty() => return Ok(if shown.is_empty() { Vec::new() } else { vec![winners] }),
            _ if !forbidden.is_empty() => self.fail(Check::I1, "has let a new identity change"),
            Some(due) if due.is_lost => self.fail(Check::I3, "has silently undone a lost device's change of"),
            _ => self.fail(Check::T1, &format!("shows {shown:?} for")),
        };
        problem.map(|()| Vec::new())
    }

    /// Checks that an item is marked if a lost device has written what it shows, and only if one may have.
    fn judge_mark(&self, applied: &[Vec<&Change<'_>>], is_doubtful: bool) -> Verdict {
        let scenario = &self.world.encryption;
        let needs_mark = self.is_lost || applied.iter().any(|winners| winners.iter().all(|it| it.is_lost));
        let mut parts =
            applied.iter().flatten().copied().chain(self.deletions()).map(|change| change.message);
        let allows_mark =
            scenario.may_be_lost(self.message.id) || parts.any(|it| scenario.may_be_lost(it.id));
        match is_doubtful {
            false if needs_mark => self.fail(Check::I3, "does not mark a lost device's part in"),
            true if !allows_mark && !scenario.may_be_marked_blindly(self.message) => {
                self.fail(Check::I3, "marks, although no lost device has a part in it,")
            }
            _ => Ok(()),
        }
    }

    fn reacting_users<'b>(&'b self, shown: &'b MessageItem) -> BTreeSet<&'b UserId> {
        let reactions =
            self.changes.iter().filter(|change| matches!(change.content, Content::Reaction { .. }));
        let shown = shown.reactions.iter().flat_map(|reaction| &reaction.users);
        reactions.map(|change| &change.message.author).chain(shown).collect()
    }

    fn deletions(&self) -> impl Iterator<Item = &Change<'a>> {
        self.changes.iter().filter(|change| matches!(change.content, Content::Deletion { .. }))
    }

    fn is_edit_of_removed(&self) -> bool {
        let scenario = &self.world.encryption;
        !scenario.choices.is_content_preset()
            && matches!(scenario.contents.by_id.get(&self.message.id), Some(Content::Edit { .. }))
            && scenario.messages.removed.contains(&self.message.id)
    }

    fn fail(&self, check: Check, what: &str) -> Verdict {
        let changes = self.changes.iter().map(|change| (change.message.seq.0, change.weight));
        Err((check, format!("{what} {} (changes: {:?})", self.message, Vec::from_iter(changes))))
    }
}

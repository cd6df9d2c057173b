//! Announces a change of the own device list in all conversations, the most recent first.
//!
//! Only the duty is stored. After a restart the device begins again, and the key logs show which conversations know.
//!
//! The server lists a direct conversation only once it has a message that is not quiet, though its key log may be older. No
//! announcement reaches it until then, so each device reads the other user's device list before each of its messages.

use std::collections::BTreeSet;

use iris_types::limits::{ANNOUNCEMENTS_MAX, PAGE_ITEMS_MAX};
use iris_types::request::{ConversationPage, ListConversations, Request};
use iris_types::{ConversationId, MembershipStatus, Target, Timestamp, UserId};

use super::fields::encode;
use super::halt::{Halt, Step};
use super::state::{Conversation, Work};
use super::tag::Tag;
use super::{ANNOUNCE, ConversationKeys};
use crate::context::Context;

#[derive(Debug, Default)]
pub(super) struct Announcement {
    /// The last conversation of the pages so far.
    after: Option<ConversationId>,
    /// `true` once the whole conversation list is read.
    is_listed: bool,
    /// The conversations that have not begun to announce, by the time of their last message.
    left: BTreeSet<(Timestamp, ConversationId, Target)>,
    under_way: Vec<ConversationId>,
}

/// Whether the other user of a direct conversation announces changes of their devices in it. They do so once it is in their
/// conversation list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Listing {
    /// The conversation may be missing there.
    #[default]
    Unknown,
    /// A message has put it there. The other user's device list may have changed just before that.
    Shown,
    /// That device list has been read since, and each later change will be announced.
    Checked,
}

impl Conversation {
    /// Returns the other user of a direct conversation whose key log may lack a change of their device list.
    pub(super) fn unannounced_user(&self, me: &UserId) -> Option<&UserId> {
        match &self.target {
            Target::User(user) if self.listing != Listing::Checked && user != me => Some(user),
            Target::User(_) | Target::Group(_) => None,
        }
    }

    /// Records that the conversation has a message that is not quiet.
    pub(super) fn listing_shown(&mut self) {
        if self.listing == Listing::Unknown {
            self.set_listing(Listing::Shown);
        }
    }

    pub(super) fn set_listing(&mut self, listing: Listing) {
        if self.listing != listing && matches!(self.target, Target::User(_)) {
            self.listing = listing;
            self.unsaved.listing = true;
            self.planning.listed_at = None;
            self.outdate_unannounced_list();
        }
    }

    /// Reads the other user's device list once the conversation is listed. The next message then need not wait for that, which
    /// it would for the whole of a cut between regions.
    pub(super) fn check_listing(&mut self, w: &mut Work<'_>) -> Step {
        let is_due = self.listing == Listing::Shown && self.admissions.is_some() && w.users.own().is_some();
        let Some(user) = self.unannounced_user(w.me).filter(|_| is_due).cloned() else {
            return Ok(()); // No message would read the list.
        };
        let since = *self.planning.listed_at.get_or_insert_with(|| w.users.moment());
        if !w.users.read_since(&user, since, &mut w.cx) {
            return Err(Halt::Server);
        }
        self.set_listing(Listing::Checked);
        Ok(())
    }

    /// Has the other user's device list read again before the next message, unless they announce its changes here.
    pub(super) fn outdate_unannounced_list(&mut self) {
        if self.listing != Listing::Checked && matches!(self.target, Target::User(_)) {
            self.planning.since = None;
            self.planning.ready = None;
        }
    }
}

impl ConversationKeys {
    pub(super) fn begin_announcement(&mut self, cx: &mut Context<'_>) {
        cx.put(ANNOUNCE.to_owned(), encode(|_| {}));
        cx.requests.cancel(Tag::Conversations);
        self.announcement = Some(Announcement::default());
    }

    /// Takes a page of the conversation list, `None` if the server has refused it.
    pub(super) fn conversations_listed(&mut self, page: Option<ConversationPage>) {
        let Some(announcement) = &mut self.announcement else { return }; // The announcement has ended.
        let ConversationPage { items, more } =
            page.unwrap_or(ConversationPage { items: Vec::new(), more: false });
        let after = items.last().map(|item| item.conversation);
        // A page that does not advance ends the list, so that a server cannot keep the device reading.
        announcement.is_listed = !more || after <= announcement.after;
        announcement.after = after;
        let joined = items.into_iter().filter(|item| item.standing == MembershipStatus::Member);
        announcement
            .left
            .extend(joined.map(|it| (it.last.sent_at, it.conversation, it.with.target(it.conversation))));
    }

    /// Lets the next conversations announce the change.
    pub(super) fn announce(&mut self, me: &UserId, cx: &mut Context<'_>) {
        let Some(mut announcement) = self.announcement.take() else { return }; // Nothing has changed.
        if !announcement.is_listed {
            let list = ListConversations { after: announcement.after, limit: PAGE_ITEMS_MAX as u16 };
            cx.requests.ask(Tag::Conversations, Request::ListConversations(list));
        }
        announcement
            .under_way
            .retain(|id| self.all.get(id).is_some_and(|conversation| conversation.must_announce));
        while announcement.is_listed
            && announcement.under_way.len() < ANNOUNCEMENTS_MAX
            && let Some((_, _, target)) = announcement.left.pop_last()
        {
            let id = target.conversation(me);
            let conversation = self.conversation(id, &target);
            (conversation.must_announce, conversation.is_refused) = (true, false);
            conversation.read_key_log();
            self.due.insert(id);
            announcement.under_way.push(id);
        }
        if announcement.is_listed && announcement.under_way.is_empty() {
            cx.delete(ANNOUNCE.to_owned());
        } else {
            self.announcement = Some(announcement);
        }
    }
}

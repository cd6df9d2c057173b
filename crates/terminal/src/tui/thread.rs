//! State of a single conversation on the screen.

use std::collections::BTreeSet;

use iris_client::{
    Body, ChatSummary, ConversationSummary, ConversationTitle, Flags, GroupReceipt, GroupSummary,
    InboxMessage, Item, ItemKind, MembershipStatus, MessageNumber, ReceiptMarkers, Seq, Target, Timestamp,
    UserId,
};
use iris_client_core::Failure;
use iris_types::Change;

use super::item::sentence;
use super::wrap::one_line;
use crate::words::t;

/// A conversation in the list. Its messages are in the timeline, of which [`super::view::View`] has a part.
#[derive(Debug)]
pub(super) struct Thread {
    pub(super) target: Target,
    pub(super) title: String,
    pub(super) standing: MembershipStatus,
    /// `true` if the last invitation of the user that was seen is their own request to join.
    has_asked: bool,
    pub(super) flags: Flags,
    pub(super) read: Seq,
    pub(super) unread: u64,
    pub(super) last_at: Timestamp,
    pub(super) preview: String,
    /// Author of the item that `preview` shows.
    pub(super) preview_from: Option<UserId>,
    /// Seq of the last message that mentions the user, among those that have arrived since the start.
    pub(super) mention: Seq,
    /// `None` until the client has told it.
    pub(super) protection: Option<Protection>,
    /// The places of the lines about changed keys.
    pub(super) key_changes: Vec<iris_client::KeyChange>,
    /// Greatest `seq` of the conversation that this device has seen, in its inbox or in the list of conversations.
    pub(super) newest: Seq,
    /// `true` once the server's list has had the conversation.
    is_summarised: bool,
    pub(super) unsent: Vec<Unsent>,
    /// The message that was the first unread one when the conversation was opened. A line is drawn above it.
    pub(super) unread_from: Option<Seq>,
    /// Last message that was received, and last message that was read, by the other user or by every member of the
    /// group.
    pub(super) marks: ReceiptMarkers,
    pub(super) counted: Option<GroupReceipt>,
    pub(super) typing: BTreeSet<UserId>,
    pub(super) group: Option<GroupSummary>,
    /// Members of the group, for the completion of mentions.
    pub(super) members: Vec<UserId>,
    pub(super) draft: String,
}

/// Protection of the messages that this device writes in a conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protection {
    EncryptedFrom(Seq),
    /// The next message of this device begins the encryption.
    NotYet,
    /// The user has chosen plain text.
    Plain,
}

/// A message of this device that is not in the timeline, and waits for `/resend` or `/discard`.
#[derive(Clone, Debug)]
pub(super) struct Unsent {
    pub(super) text: String,
    pub(super) at: Timestamp,
    pub(super) cause: Cause,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    Failed(Failure, Body),
    /// The server had committed the message with this number, and has lost it in a restore.
    Lost(MessageNumber),
}

/// Delivery state of a message that the user has sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tick {
    Sent,
    /// A recipient has started over before the message had reached them.
    Undelivered,
    /// Only some members of a group have received the message. The fields are the number who have, and the number of
    /// all recipients.
    Counted(u32, u32),
    Delivered,
    Read,
}

impl Unsent {
    pub(super) const fn is_lost(&self) -> bool {
        matches!(self.cause, Cause::Lost(_))
    }
}

impl Thread {
    pub(super) fn new(target: Target) -> Self {
        let title = match &target {
            Target::User(user) => user.to_string(),
            Target::Group(_) => t!("a-group"),
        };
        Self {
            target,
            title,
            standing: MembershipStatus::Member,
            has_asked: false,
            flags: Flags::default(),
            read: Seq::default(),
            unread: 0,
            last_at: Timestamp(0),
            preview: String::new(),
            preview_from: None,
            mention: Seq::default(),
            protection: None,
            key_changes: Vec::new(),
            newest: Seq::default(),
            is_summarised: false,
            unsent: Vec::new(),
            unread_from: None,
            marks: ReceiptMarkers::default(),
            counted: None,
            typing: BTreeSet::new(),
            group: None,
            members: Vec::new(),
            draft: String::new(),
        }
    }

    pub(super) const fn is_group(&self) -> bool {
        matches!(self.target, Target::Group(_))
    }

    pub(super) fn other(&self) -> Option<&UserId> {
        if let Target::User(user) = &self.target { Some(user) } else { None }
    }

    pub(super) fn name_after(&mut self, peer: &ConversationTitle) {
        if let ConversationTitle::Group(title) = peer {
            self.title = one_line(title.as_str());
        }
    }

    /// Takes the state that the device has stored, unless the server has told a newer one since the start.
    pub(super) fn take_stored(&mut self, chat: &ChatSummary, me: &UserId) {
        if !self.is_summarised {
            if let Some(title) = &chat.title {
                self.name_after(title);
            }
            self.standing = chat.standing;
            self.flags = chat.flags;
            self.read = chat.read.max(self.read);
            self.unread = chat.unread;
            self.newest = chat.last_seq.max(self.newest);
        }
        self.set_preview(chat.last.as_ref(), me);
    }

    /// Updates the conversation from an entry of the server's list of conversations.
    pub(super) fn summarise(&mut self, item: &ConversationSummary) {
        self.is_summarised = true;
        self.name_after(&item.with);
        self.standing = item.standing;
        self.flags = item.flags;
        // Messages may have arrived or been read after the server made the list. Then the newer values are kept.
        self.unread = match item.read < self.read {
            true => item.unread.min(self.unread),
            false if item.last_seq < self.newest => item.unread.max(self.unread),
            false => item.unread,
        };
        self.newest = item.last_seq.max(self.newest);
        self.read = item.read.max(self.read);
        self.last_at = item.last.sent_at.max(self.last_at);
    }

    /// Shows the newest item of the timeline in the list.
    pub(super) fn set_preview(&mut self, last: Option<&Item>, me: &UserId) {
        if let Some(Item { kind: ItemKind::Change(body), from, .. }) = last
            && Change::from_body(body) == Ok(Change::Invited(me.clone()))
        {
            self.has_asked = from == me;
        }
        self.preview_from = last.map(|item| item.from.clone());
        self.preview = last.map(|item| sentence(item, &[], me, true)).unwrap_or_default();
        if let Some(item) = last.filter(|item| item.kind != ItemKind::Lost) {
            self.last_at = item.sent_at;
        }
    }

    /// Returns `true` while the user waits to be let into an open group.
    pub(super) fn is_asking(&self) -> bool {
        self.standing == MembershipStatus::Invited && self.has_asked
    }

    /// Updates `standing`, if the message reports that the user `me` joined or left the group, or was invited, added or
    /// removed.
    pub(super) fn follow(&mut self, message: &InboxMessage, me: &UserId) {
        let by_me = message.from == *me;
        self.standing = match Change::from_body(&message.body) {
            Ok(Change::Joined) if by_me => MembershipStatus::Member,
            Ok(Change::Added(user)) if user == *me => MembershipStatus::Member,
            Ok(Change::Invited(user)) if user == *me => {
                self.has_asked = by_me;
                MembershipStatus::Invited
            }
            Ok(Change::Removed(user)) if user == *me => MembershipStatus::Gone,
            Ok(Change::Left(_)) if by_me => MembershipStatus::Gone,
            _ => return,
        };
    }

    /// Removes everything that was received from the server, because the server was restored to an earlier state. The
    /// title, the draft and unsent messages remain.
    pub(super) fn start_over(&mut self) {
        let former = std::mem::replace(self, Self::new(self.target.clone()));
        self.title = former.title;
        self.unsent = former.unsent;
        self.draft = former.draft;
    }

    pub(super) fn tick(&self, seq: Seq, me: &UserId) -> Tick {
        let skips = |change: &iris_client::KeyChange| {
            change.undelivered_after.is_some_and(|last| last < seq && seq <= change.after)
        };
        if self.key_changes.iter().filter(|change| change.user != *me).any(skips) {
            Tick::Undelivered
        } else if self.marks.read >= seq {
            Tick::Read
        } else if self.marks.delivered >= seq {
            Tick::Delivered
        } else {
            match self.counted {
                Some(counted) if counted.seq == seq && counted.delivered > 0 => {
                    Tick::Counted(counted.delivered, counted.members)
                }
                _ => Tick::Sent,
            }
        }
    }
}

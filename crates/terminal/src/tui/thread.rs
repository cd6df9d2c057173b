//! State of a single conversation on the screen.

use std::collections::{BTreeMap, BTreeSet};

use iris_client::{
    Body, BodyKind, Change, ConversationSummary, ConversationTitle, Flags, GroupReceipt, GroupSummary,
    HistoryEntry, InboxMessage, MembershipStatus, MessageNumber, ReceiptMarkers, Refusal, Seq, Target,
    Timestamp, UserId,
};
use iris_types::limits::SCREEN_MESSAGES_MAX;

use super::wrap::one_line;
use crate::encryption::without_text;

/// A conversation in the list, with the messages that are loaded.
#[derive(Debug)]
pub(super) struct Thread {
    pub(super) target: Target,
    pub(super) title: String,
    pub(super) standing: MembershipStatus,
    pub(super) flags: Flags,
    pub(super) read: Seq,
    pub(super) unread: u64,
    pub(super) last_at: Timestamp,
    pub(super) preview: String,
    /// `true` if the last message is encrypted, and has yet to be loaded for the preview.
    pub(super) needs_preview: bool,
    /// `None` until the client has told it.
    pub(super) protection: Option<Protection>,
    /// The places of the lines about changed keys.
    pub(super) key_changes: Vec<iris_client::KeyChange>,
    /// The loaded messages by `seq`. They are contiguous, except where damaged data on the server cannot be read.
    pub(super) messages: BTreeMap<Seq, ShownMessage>,
    /// The last `seq` of each range of messages that the server cannot read because its data is damaged. A notice is
    /// drawn there.
    pub(super) lost: BTreeSet<Seq>,
    /// Greatest `seq` of the conversation that this device has seen, in its inbox or in the list of conversations.
    pub(super) newest: Seq,
    pub(super) pending: Vec<Pending>,
    /// `true` once the request for the conversation's newest messages has been answered or refused, so that opening the
    /// conversation does not request them again.
    pub(super) is_loaded: bool,
    pub(super) is_loading: bool,
    /// `true` if the server has older messages than the loaded ones.
    pub(super) has_more: bool,
    /// The message that was the first unread one when the conversation was opened. A line is drawn above it.
    pub(super) unread_from: Option<Seq>,
    /// Last message that was received, and last message that was read, by the other user or by every member of the
    /// group.
    pub(super) marks: ReceiptMarkers,
    pub(super) counted: Option<GroupReceipt>,
    pub(super) typing: BTreeSet<UserId>,
    pub(super) group: Option<GroupSummary>,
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

/// A message that is displayed. It may be a text or a change of the group.
#[derive(Clone, Debug)]
pub(super) struct ShownMessage {
    pub(super) from: UserId,
    pub(super) at: Timestamp,
    pub(super) content: ShownContent,
}

#[derive(Clone, Debug)]
pub(super) enum ShownContent {
    Text(String, BodyKind),
    Change(Change),
    /// Content that cannot be displayed. The kind tells why.
    Other(BodyKind),
}

/// A message of this device that the server has not committed: it is being sent, or has `failed` with a refusal.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) ticket: u64,
    pub(super) text: String,
    pub(super) at: Timestamp,
    pub(super) failed: Option<Refusal>,
    /// `true` if the server has the message, which waits for another region.
    pub(super) is_queued: bool,
    /// The number of a message that the server had committed, and has lost in a restore.
    pub(super) lost: Option<MessageNumber>,
}

/// Delivery state of a message that the user has sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tick {
    Sent,
    /// Only some members of a group have received the message. The fields are the number who have, and the number of
    /// all recipients.
    Counted(u32, u32),
    Delivered,
    Read,
}

impl ShownContent {
    pub(super) fn of(body: &Body) -> Self {
        match (body.as_text(), Change::from_body(body)) {
            (Some(text), _) => Self::Text(text.to_owned(), body.kind()),
            (None, Ok(change)) => Self::Change(change),
            (None, Err(_)) => Self::Other(body.kind()),
        }
    }
}

impl ShownMessage {
    pub(super) fn of(entry: &HistoryEntry) -> Self {
        Self { from: entry.from.clone(), at: entry.sent_at, content: ShownContent::of(&entry.body) }
    }

    /// Returns the message as a single line with its author, for the list of conversations.
    pub(super) fn sentence(&self, me: &UserId) -> String {
        let name = |user: &UserId| if user == me { "you".to_owned() } else { user.to_string() };
        match &self.content {
            ShownContent::Text(text, _) => format!("{}: {}", name(&self.from), one_line(text)),
            ShownContent::Change(change) => change_words(&name(&self.from), change, name),
            ShownContent::Other(kind) => without_text(&name(&self.from), *kind, true),
        }
    }
}

/// Describes a change of a group in a sentence such as "alice added bob". `by` is the name of the user who made the
/// change, and `name` returns the display name of other users.
fn change_words(by: &str, change: &Change, name: impl Fn(&UserId) -> String) -> String {
    match change {
        Change::Created(title) => format!("{by} made the group “{}”", one_line(title.as_str())),
        Change::Invited(user) => format!("{by} invited {}", name(user)),
        Change::Added(user) => format!("{by} added {}", name(user)),
        Change::Joined => format!("{by} joined"),
        Change::Removed(user) => format!("{by} removed {}", name(user)),
        Change::Left(None) => format!("{by} left"),
        Change::Left(Some(heir)) => format!("{by} left; the group is now owned by {}", name(heir)),
        Change::Renamed(title) => format!("{by} named the group “{}”", one_line(title.as_str())),
        Change::Described(_) => format!("{by} changed what the group is about"),
        Change::Role(role, user) => format!("{by} made {} {}", name(user), role.name()),
        Change::Policy(_) => format!("{by} changed what the group allows"),
    }
}

impl Thread {
    pub(super) fn new(target: Target) -> Self {
        let title = match &target {
            Target::User(user) => user.to_string(),
            Target::Group(_) => "a group".to_owned(),
        };
        Self {
            target,
            title,
            standing: MembershipStatus::Member,
            flags: Flags::default(),
            read: Seq::default(),
            unread: 0,
            last_at: Timestamp(0),
            preview: String::new(),
            needs_preview: false,
            protection: None,
            key_changes: Vec::new(),
            messages: BTreeMap::new(),
            lost: BTreeSet::new(),
            newest: Seq::default(),
            pending: Vec::new(),
            is_loaded: false,
            is_loading: false,
            has_more: false,
            unread_from: None,
            marks: ReceiptMarkers::default(),
            counted: None,
            typing: BTreeSet::new(),
            group: None,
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

    /// Updates the conversation from an entry of the server's list of conversations.
    pub(super) fn summarise(&mut self, item: &ConversationSummary, me: &UserId) {
        self.name_after(&item.with);
        self.standing = item.standing;
        self.flags = item.flags;
        self.newest = item.last_seq.max(self.newest);
        // Messages may have arrived or been read after the server made the list. Then the newer values are kept.
        let is_older = item.last.sent_at < self.last_at;
        self.unread = match item.read < self.read {
            true => item.unread.min(self.unread),
            false if is_older => item.unread.max(self.unread),
            false => item.unread,
        };
        self.read = item.read.max(self.read);
        if is_older {
            return;
        }
        let is_newer = std::mem::replace(&mut self.last_at, item.last.sent_at) < item.last.sent_at;
        if item.last.kind == BodyKind::ENCRYPTED {
            if is_newer {
                (self.preview, self.needs_preview) = (String::new(), true);
            }
            return;
        }
        // The list may contain only the start of the text.
        let content = match Body::new(item.last.kind, item.last.text.clone()) {
            Ok(body) => ShownContent::of(&body),
            Err(_) => ShownContent::Other(item.last.kind),
        };
        self.preview =
            ShownMessage { from: item.last.from.clone(), at: item.last.sent_at, content }.sentence(me);
    }

    /// Makes a message the preview, unless a later one is known.
    pub(super) fn offer_preview(&mut self, shown: &ShownMessage, me: &UserId) {
        if shown.at >= self.last_at {
            (self.last_at, self.preview, self.needs_preview) = (shown.at, shown.sentence(me), false);
        }
    }

    /// Returns `true` if the keys of a loaded message are missing.
    pub(super) fn has_undecrypted(&self) -> bool {
        self.messages
            .values()
            .any(|shown| matches!(shown.content, ShownContent::Other(BodyKind::ENCRYPTED | BodyKind::NO_KEY)))
    }

    /// Returns the users whose keys have changed just before the message `next`, or with `None` after the last one.
    pub(super) fn key_changes_before(&self, next: Option<Seq>) -> impl Iterator<Item = &UserId> {
        let changes = self.key_changes.iter().filter(move |change| {
            let mut later = self.messages.range(change.after..);
            later.find(|(seq, shown)| **seq > change.after && shown.at > change.at).map(|(seq, _)| *seq)
                == next
        });
        changes.map(|change| &change.user)
    }

    /// Returns the kind of a text that this device has sent as `seq`.
    pub(super) fn kind_of_own(&self, seq: Seq) -> BodyKind {
        match self.protection {
            Some(Protection::Plain) => BodyKind::TEXT,
            Some(Protection::EncryptedFrom(from)) if seq < from => BodyKind::TEXT,
            _ => BodyKind::DECRYPTED_TEXT,
        }
    }

    /// Adds a message and updates the preview. Removes the oldest message if too many are loaded.
    pub(super) fn add(&mut self, seq: Seq, shown: ShownMessage, me: &UserId) {
        self.offer_preview(&shown, me);
        self.typing.remove(&shown.from);
        self.messages.insert(seq, shown);
        while self.messages.len() > SCREEN_MESSAGES_MAX {
            self.messages.pop_first();
            self.has_more = true;
        }
    }

    /// Updates `standing`, if the message reports that the user `me` joined or left the group, or was invited, added or
    /// removed.
    pub(super) fn follow(&mut self, message: &InboxMessage, me: &UserId) {
        let by_me = message.from == *me;
        self.standing = match Change::from_body(&message.body) {
            Ok(Change::Joined) if by_me => MembershipStatus::Member,
            Ok(Change::Added(user)) if user == *me => MembershipStatus::Member,
            Ok(Change::Invited(user)) if user == *me => MembershipStatus::Invited,
            Ok(Change::Removed(user)) if user == *me => MembershipStatus::Gone,
            Ok(Change::Left(_)) if by_me => MembershipStatus::Gone,
            _ => return,
        };
    }

    /// Discards the loaded messages after a gap in the inbox, because newer ones may have been missed. They are loaded
    /// again when the conversation is opened.
    pub(super) fn forget(&mut self) {
        self.messages.clear();
        self.lost.clear();
        self.is_loaded = false;
        self.is_loading = false;
    }

    /// Removes everything that was received from the server, because the server was restored to an earlier state. The
    /// title, the draft and unsent messages remain.
    pub(super) fn start_over(&mut self) {
        let former = std::mem::replace(self, Self::new(self.target.clone()));
        self.title = former.title;
        self.pending = former.pending;
        self.draft = former.draft;
    }

    /// Returns the greatest `seq` among the messages that are loaded, marked as read, or known to be damaged on the
    /// server.
    pub(super) fn last_seq(&self) -> Seq {
        let loaded = self.messages.last_key_value().map(|(seq, _)| *seq);
        loaded.max(self.lost.last().copied()).map_or(self.read, |seq| seq.max(self.read))
    }

    /// Returns `true` if the message directly before `seq` is missing because it is damaged on the server.
    pub(super) fn is_after_loss(&self, seq: Seq) -> bool {
        seq.0.checked_sub(1).is_some_and(|before| self.lost.contains(&Seq(before)))
    }

    /// Returns `true` if messages newer than all loaded ones are missing because they are damaged on the server.
    pub(super) fn ends_with_loss(&self) -> bool {
        self.lost.last() > self.messages.last_key_value().map(|(seq, _)| seq)
    }

    pub(super) fn last_own(&self, me: &UserId) -> Option<Seq> {
        self.messages.iter().rev().find(|(_, shown)| shown.from == *me).map(|(seq, _)| *seq)
    }

    pub(super) fn tick(&self, seq: Seq) -> Tick {
        if self.marks.read >= seq {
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

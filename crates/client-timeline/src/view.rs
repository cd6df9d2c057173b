//! Turns the stored and the unsent messages of one conversation into items, with unsent relations applied.

use iris_client_base::{
    Content, MessageName, MessageNumber, Piece, Reference, is_all, mark_mentions_of_all, mentioned, mentions,
    pieces,
};
use iris_types::limits::QUOTE_BYTES_MAX;
use iris_types::{ConversationId, MessageId, Offset, Seq, Timestamp, UserId};

use super::fold::{Folded, fold};
use super::item::{Item, ItemKind, Quote, QuoteState, Sending};
use super::keys::{self, ITEM, OWN};
use super::relations::{Deletion, Relations, Revision};
use super::rows::{Legibility, Message, is_decrypted, own_key};
use super::table::Transaction;
use super::unsent::Unsent;

/// Place of an item: its `seq`, or for an unsent one its outbox number plus [`UNSENT`].
pub(super) type Position = u128;
pub(super) const UNSENT: Position = 1 << 64;

/// One conversation, as a job reads it.
pub(super) struct View<'a> {
    pub(super) conversation: ConversationId,
    me: &'a UserId,
    now: Timestamp,
    /// Unsent messages that are items, the oldest first.
    pub(super) unsent: Vec<&'a Unsent>,
    /// Unsent relations, the oldest first.
    relations: Vec<&'a Content>,
    /// The oldest message that was looked for, and has not arrived.
    pub(super) sought: Option<MessageId>,
}

/// An item without the styles of its text and without its quote, which cost more than the rest.
pub(super) struct Line {
    pub(super) position: Position,
    pub(super) item: Item,
    reply_to: Option<Reference>,
    /// `true` if the server has let `@all` notify all members.
    has_notified_all: bool,
    /// Epoch in which a decrypted or deleted message was last checked for doubt.
    pub(super) checked_in: Option<u64>,
    /// The last edit or reaction that is shown, or zero.
    pub(super) last_change: Seq,
}

impl Line {
    pub(super) const fn new(position: Position, item: Item) -> Self {
        Self {
            position,
            item,
            reply_to: None,
            has_notified_all: false,
            checked_in: None,
            last_change: Seq::ZERO,
        }
    }

    /// Returns `true` if the message was last checked for doubt before `epoch`.
    pub(super) fn is_outdated(&self, epoch: u64) -> bool {
        self.checked_in.is_some_and(|checked_in| checked_in < epoch)
    }

    /// Returns `true` if the text mentions `user`, with any capitals, or has notified all members.
    pub(super) fn mentions(&self, user: &UserId) -> bool {
        let means_user = |typed: &UserId| {
            typed.as_str().eq_ignore_ascii_case(user.as_str()) || self.has_notified_all && is_all(typed)
        };
        self.item.message().is_some_and(|message| mentions(&message.text).iter().any(means_user))
    }
}

impl<'a> View<'a> {
    pub(super) fn new(transaction: &Transaction<'a>, conversation: ConversationId) -> Self {
        let mut view = Self {
            conversation,
            me: transaction.me,
            now: transaction.now,
            unsent: Vec::new(),
            relations: Vec::new(),
            sought: None,
        };
        let all = transaction.unsent;
        for unsent in all.values().filter(|unsent| unsent.conversation == conversation) {
            match &unsent.relation {
                Some(relation) => view.relations.push(relation),
                None => view.unsent.push(unsent),
            }
        }
        view
    }

    pub(super) fn stored_line(&self, message: Message) -> Line {
        let key = message.key();
        let is_checked = is_decrypted(&message.entry.body) || message.is_deleted();
        let Message { entry, number, expires_at, epoch, mut relations } = message;
        let changes = relations.edits.iter().chain(&relations.reactions);
        let last_change = changes.map(|change| change.seq).max().unwrap_or_default();
        self.add_unsent_relations(&entry.from, Some(entry.id), number, &mut relations);
        let Folded { kind, is_doubtful, reply_to, has_lifetime } = fold(&entry.from, &entry.body, &relations);
        let has_notified_all = entry.body.attributes().mentions_all;
        let item = Item {
            seq: Some(entry.seq),
            id: Some(entry.id),
            outbox_number: number,
            is_encrypted: is_decrypted(&entry.body) || Legibility::of(&entry.body) == Legibility::Keyless,
            is_doubtful,
            expires_at,
            is_timed: has_lifetime,
            ..Item::new(key, entry.from, entry.sent_at, kind)
        };
        let checked_in = is_checked.then_some(epoch);
        Line { position: entry.seq.0.into(), item, reply_to, has_notified_all, checked_in, last_change }
    }

    pub(super) fn unsent_line(&self, unsent: &Unsent) -> Line {
        let message = &unsent.message;
        let mut relations = Relations::default();
        self.add_unsent_relations(self.me, message.id, Some(message.number), &mut relations);
        let Folded { kind, reply_to, has_lifetime, .. } = fold(self.me, &message.body, &relations);
        let item = Item {
            id: message.id,
            outbox_number: Some(message.number),
            sending: Some(if message.is_queued { Sending::Queued } else { Sending::Waiting }),
            is_timed: has_lifetime,
            ..Item::new(own_key(message.number), self.me.clone(), unsent.at.unwrap_or(self.now), kind)
        };
        Line { reply_to, ..Line::new(UNSENT + Position::from(message.number.0), item) }
    }

    /// Returns the item of a message, `None` if the device has none or it has expired.
    #[deny(clippy::wildcard_enum_match_arm, reason = "a new kind of reference needs an arm")]
    pub(super) fn find(&mut self, transaction: &mut Transaction<'_>, reference: &Reference) -> Option<Line> {
        let is_it =
            |unsent: &&&Unsent| names(reference, self.me, unsent.message.id, Some(unsent.message.number));
        if let Some(unsent) = self.unsent.iter().find(is_it) {
            return Some(self.unsent_line(unsent));
        }
        let message: Message = match reference {
            Reference::Unsent(number) => {
                let seq: Seq = transaction.get(keys::numbered(OWN, self.conversation, number.0))?;
                transaction.get(keys::numbered(ITEM, self.conversation, seq.0))?
            }
            Reference::Sent { from, id } => {
                let name = MessageName { conversation: self.conversation, id: *id, from: from.clone() };
                let named = transaction.named(&name);
                let seq = named.seq(transaction.head.base);
                if seq.is_none() && !named.is_expired {
                    self.sought = Some(self.sought.map_or(*id, |sought| sought.min(*id)));
                }
                transaction.message(ITEM, &name, seq?)?
            }
            _ => return None,
        };
        (!message.has_expired(transaction.now)).then(|| self.stored_line(message))
    }

    /// Returns the item of a line with its styles and its quote.
    pub(super) fn complete(&mut self, transaction: &mut Transaction<'_>, line: Line) -> Item {
        let Line { mut item, reply_to, has_notified_all, .. } = line;
        // Webhooks and clients of release 0.2 sign no lifetime, and the server applies the timer for them.
        if let Some(seq) = item.seq.filter(|_| item.expires_at.is_some()) {
            item.is_timed |= transaction.chat(self.conversation).is_some_and(|chat| chat.had_timer_at(seq));
        }
        if let ItemKind::Message(message) = &mut item.kind {
            message.reply_to = reply_to.map(|reference| self.quote(transaction, &reference));
            if !transaction.is_missing_rows() {
                message.pieces = pieces(&message.text);
                message.mentions_all = has_notified_all && mark_mentions_of_all(&mut message.pieces);
                message.mentions = mentioned(&message.pieces);
            }
        }
        item
    }

    fn quote(&mut self, transaction: &mut Transaction<'_>, reference: &Reference) -> Quote {
        let Some(Line { item, .. }) = self.find(transaction, reference) else {
            return match reference {
                Reference::Sent { from, id } => Quote::missing(from.clone(), Some(*id)),
                _ => Quote::missing(self.me.clone(), None),
            };
        };
        let quote = Quote { key: Some(item.key), ..Quote::missing(item.from, item.id) };
        match item.kind {
            ItemKind::Message(message) => {
                let pieces = quoted_pieces(&message.text);
                Quote {
                    state: QuoteState::Shown,
                    text: pieces.iter().map(|piece| piece.text.as_str()).collect(),
                    pieces,
                    is_edited: message.is_edited,
                    is_doubtful: item.is_doubtful,
                    file: message.file,
                    ..quote
                }
            }
            ItemKind::Deleted { .. } => Quote { state: QuoteState::Deleted, ..quote },
            _ => quote,
        }
    }

    /// Lets the unsent relations of a message win over the stored ones, and later ones over earlier ones.
    fn add_unsent_relations(
        &self,
        author: &UserId,
        id: Option<MessageId>,
        number: Option<MessageNumber>,
        relations: &mut Relations,
    ) {
        let is_about = |content: &&&Content| content.target().is_some_and(|it| names(it, author, id, number));
        for (version, content) in (0..).zip(self.relations.iter().filter(is_about)) {
            let revision = |texts| Revision {
                by: self.me.clone(),
                id: MessageId::from_parts(Timestamp(0), [0; 10]),
                seq: Seq::ZERO,
                base: Offset(u64::MAX),
                version,
                is_doubtful: false,
                texts,
            };
            match content {
                Content::Edit { text, .. } if author == self.me => {
                    relations.edits = vec![revision(vec![text.clone()])]
                }
                Content::Reaction { emoji, .. } => relations.add_reaction(revision(emoji.clone()), false),
                Content::Deletion { .. } => {
                    let deletion = Deletion { by: self.me.clone(), unconfirmed: None, is_doubtful: false };
                    relations.add_deletion(deletion, false);
                }
                _ => {}
            }
        }
    }
}

/// Returns `true` if a reference names the message with this author, id and outbox number.
#[deny(clippy::wildcard_enum_match_arm, reason = "a new kind of reference needs an arm")]
fn names(
    reference: &Reference,
    author: &UserId,
    id: Option<MessageId>,
    number: Option<MessageNumber>,
) -> bool {
    match reference {
        Reference::Sent { from, id: named } => from == author && Some(*named) == id,
        Reference::Unsent(named) => Some(*named) == number,
        _ => false,
    }
}

/// Returns the first pieces of a text, with at most [`QUOTE_BYTES_MAX`] bytes in all.
fn quoted_pieces(text: &str) -> Vec<Piece> {
    let mut quoted = Vec::new();
    let mut room = QUOTE_BYTES_MAX;
    for mut piece in pieces(text) {
        let length = piece.text.len();
        piece.text.truncate(piece.text.floor_char_boundary(room));
        quoted.push(piece);
        if length >= room {
            break;
        }
        room -= length;
    }
    quoted
}

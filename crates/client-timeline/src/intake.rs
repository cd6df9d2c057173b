//! The intake: a queue in the table of all that has arrived and is not folded yet.
//!
//! An arrival is stored in the transaction that moves the cursor, and deleted in the one that stores its effects. So a kill
//! between the two loses nothing. The arrivals of one turn share rows, because a browser pays for each row.
//!
//! While the intake is long, the device acknowledges nothing, so that the server stops pushing.

use iris_client_base::{MessageName, MessageNumber, StoreOperation, TableOperation, TableRow, is_hidden};
use iris_e2ee::{Malformed, Reader, Writer};
use iris_types::limits::{
    TIMELINE_AWAITED_ARRIVALS_MAX, TIMELINE_BATCH_ROWS, TIMELINE_INTAKE_ROWS_MAX, TIMELINE_ROW_ARRIVALS_MAX,
};
use iris_types::{
    Change, ConversationId, ConversationState, ConversationTitle, HistoryEntry, MembershipStatus, Offset,
    Policy, Seq, Signer, Target, Timestamp,
};

use super::chat::{Chat, Range};
use super::fields::{Field, decode, encode, record};
use super::keys::{self, INTAKE};
use super::rows::Message;
use super::table::Transaction;
use crate::Outputs;

/// Progress through the intake. Its counters begin anew at each start.
#[derive(Debug)]
pub(super) struct Intake {
    /// [`iris_client_base::Restored::base`] of new arrivals.
    pub(super) base: Offset,
    /// The cursor at this start, and a random number. They put new keys behind those of an earlier start that has received
    /// something, and keep them apart from all others, which are not read yet.
    start: u128,
    /// Number of arrivals that were added.
    pub(super) written: u64,
    /// The last of them, for which no row is stored yet.
    unstored: Row,
    /// Number of arrivals that were folded. `None` until those of earlier starts are.
    folded: Option<u64>,
}

/// The arrivals in one row, one behind the other. Release 0.3 writes and reads only the first, and a browser runs it
/// again if the server goes back. So the others have to be [repeatable](Arrival::is_repeatable).
#[derive(Default)]
struct Row(Vec<Arrival>);

/// Something that changes the timeline.
pub(super) enum Arrival {
    Message(ArrivedMessage),
    /// The inbox entry of a message of this device, with the end that the server has given to it.
    OwnEntry(MessageName, (Seq, Option<Timestamp>)),
    /// The server has let this message of this device mention all members.
    OwnMentionOfAll(MessageName, Seq),
    Listed(Listed),
    State(ConversationState),
    /// The user has read a conversation up to this `seq` on this device.
    Read(ConversationId, Seq),
    /// Inbox entries have expired, so any conversation may have newer messages.
    Gap,
    /// Any decrypted message may have become doubtful, or may have ceased to be.
    Doubt,
    /// The server was restored. The base in the key says so, too.
    Restored,
    /// Messages from before the timeline have arrived up to this one. `None` after the last.
    Imported(Option<(ConversationId, Seq)>),
}

pub(super) struct ArrivedMessage {
    pub(super) with: Target,
    /// Name of the conversation, if the inbox has brought the message.
    pub(super) title: Option<ConversationTitle>,
    /// Outbox number, if this device has sent it.
    pub(super) number: Option<MessageNumber>,
    /// `true` for a message from before the timeline.
    pub(super) is_imported: bool,
    pub(super) entry: HistoryEntry,
}

/// A line of the server's list of conversations.
pub(super) struct Listed {
    pub(super) title: ConversationTitle,
    pub(super) standing: MembershipStatus,
    pub(super) last_seq: Seq,
    pub(super) state: ConversationState,
}

/// Result of folding a batch.
pub(super) enum Progress {
    /// The intake had nothing more.
    Emptied,
    /// The batch has ended with the arrival that has this counter, `None` if it had none.
    Until(Option<u64>),
}

record!(ArrivedMessage { with, title, number, is_imported, entry });
record!(Listed { title, standing, last_seq, state });
record!(ConversationState { conversation, read, unread, flags, at });

impl Arrival {
    /// Returns `true` if a device that has missed it learns the same from the list of conversations and the history.
    const fn is_repeatable(&self) -> bool {
        match self {
            Self::Message(message) => !message.is_imported,
            Self::OwnEntry(..) | Self::Listed(_) | Self::State(_) => true,
            Self::OwnMentionOfAll(..)
            | Self::Read(..)
            | Self::Gap
            | Self::Doubt
            | Self::Restored
            | Self::Imported(_) => false,
        }
    }
}

/// First byte of the signer, which may follow a message. No arrival begins with it.
const SIGNER: u8 = 10;

impl Field for Arrival {
    fn put(&self, writer: &mut Writer) {
        match self {
            Self::Message(message) => {
                message.put(writer.u8(0));
                if let Some(signer) = message.entry.body.signer().and_then(Signer::known) {
                    signer.put(writer.u8(SIGNER));
                }
            }
            Self::OwnEntry(name, facts) => {
                name.put(writer.u8(1));
                facts.put(writer);
            }
            Self::Listed(listed) => listed.put(writer.u8(2)),
            Self::State(state) => state.put(writer.u8(3)),
            Self::Read(conversation, seq) => seq.put(writer.u8(4).bytes(&conversation.0)),
            Self::Gap => _ = writer.u8(5),
            Self::Doubt => _ = writer.u8(6),
            Self::Restored => _ = writer.u8(7),
            Self::Imported(last) => last.put(writer.u8(8)),
            Self::OwnMentionOfAll(name, seq) => {
                name.put(writer.u8(9));
                seq.put(writer);
            }
        }
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        Ok(match reader.u8()? {
            0 => {
                let mut message = ArrivedMessage::get(reader)?;
                if reader.rest().starts_with(&[SIGNER]) {
                    reader.u8()?;
                    message.entry.body = message.entry.body.with_signer(Signer::Known(Field::get(reader)?));
                }
                Self::Message(message)
            }
            1 => Self::OwnEntry(Field::get(reader)?, Field::get(reader)?),
            2 => Self::Listed(Field::get(reader)?),
            3 => Self::State(Field::get(reader)?),
            4 => Self::Read(Field::get(reader)?, Field::get(reader)?),
            5 => Self::Gap,
            6 => Self::Doubt,
            7 => Self::Restored,
            8 => Self::Imported(Field::get(reader)?),
            9 => Self::OwnMentionOfAll(Field::get(reader)?, Field::get(reader)?),
            _ => return Err(reader.malformed()),
        })
    }
}

impl Field for Row {
    fn put(&self, writer: &mut Writer) {
        self.0.iter().for_each(|arrival| arrival.put(writer));
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let mut arrivals = Vec::new();
        while !reader.rest().is_empty() {
            arrivals.push(Arrival::get(reader)?);
        }
        Ok(Self(arrivals))
    }
}

/// Writes their number, never a text.
impl std::fmt::Debug for Row {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Row({})", self.0.len())
    }
}

impl Intake {
    pub(super) const fn new(base: Offset, cursor: Offset, random: u64) -> Self {
        let start = ((cursor.0 as u128) << 64) | random as u128;
        Self { base, start, written: 0, unstored: Row(Vec::new()), folded: None }
    }

    /// Adds an arrival. [`Self::store`] has to follow in the same turn.
    pub(super) fn add(&mut self, arrival: Arrival, outputs: &mut Outputs) {
        if !arrival.is_repeatable() {
            self.store(outputs);
        }
        self.written += 1;
        self.unstored.0.push(arrival);
        if self.unstored.0.len() == TIMELINE_ROW_ARRIVALS_MAX {
            self.store(outputs);
        }
    }

    /// Stores the arrivals that have no row yet.
    pub(super) fn store(&mut self, outputs: &mut Outputs) {
        if !self.unstored.0.is_empty() {
            let value = encode(&std::mem::take(&mut self.unstored));
            let row = TableRow { key: keys::intake(self.base, self.start, self.written), value };
            outputs.store(StoreOperation::Timeline(TableOperation::Put(row)));
        }
    }

    /// Returns `true` if all is folded that had arrived when [`Self::written`] had this value.
    pub(super) fn has_folded(&self, written: u64) -> bool {
        self.folded.is_some_and(|folded| folded >= written)
    }

    /// Returns `true` if more than [`TIMELINE_AWAITED_ARRIVALS_MAX`] arrivals of this start are not folded.
    pub(super) fn is_long(&self) -> bool {
        self.written.saturating_sub(self.folded.unwrap_or(0)) > TIMELINE_AWAITED_ARRIVALS_MAX
    }

    /// Records the result of a batch that has begun when [`Self::written`] had this value.
    pub(super) fn advance(&mut self, written: u64, progress: &Progress) {
        self.folded = match progress {
            Progress::Emptied => Some(written),
            Progress::Until(counter) => self.folded.map(|folded| counter.unwrap_or(folded)),
        };
    }
}

impl Listed {
    pub(super) fn apply(&self, chat: &mut Chat) {
        chat.title = Some(self.title.clone());
        chat.standing = self.standing;
        if self.last_seq.0 > chat.newest {
            chat.newest = self.last_seq.0;
            chat.is_refused = false;
        }
        apply_state(&self.state, chat);
    }
}

fn apply_state(state: &ConversationState, chat: &mut Chat) {
    chat.flags = state.flags;
    // The server may not have heard yet what was read here.
    if state.read >= chat.read {
        chat.read = state.read;
        chat.unread = state.unread;
    }
}

impl Transaction<'_> {
    /// Folds the oldest arrivals.
    pub(super) fn fold_arrivals(&mut self) -> Progress {
        let rows = self.scan(keys::start(INTAKE), keys::end(INTAKE), TIMELINE_INTAKE_ROWS_MAX, false);
        let mut last = None;
        let mut count = 0;
        for row in &rows {
            if count >= TIMELINE_BATCH_ROWS {
                return Progress::Until(last);
            }
            let base = Offset(keys::number_at(&row.key, 0));
            if base > self.head.base {
                // A restore is a batch of its own, because reads do not see the rows that it clears.
                if last.is_none() && self.set_items_aside() {
                    self.start_over(base);
                }
                return Progress::Until(last);
            }
            self.delete(row.key.clone());
            let Row(arrivals) = decode(&row.value).unwrap_or_default();
            count += arrivals.len();
            arrivals.into_iter().for_each(|arrival| self.arrive(arrival));
            last = Some(keys::number_at(&row.key, 3));
        }
        if rows.len() < TIMELINE_INTAKE_ROWS_MAX { Progress::Emptied } else { Progress::Until(last) }
    }

    /// Forgets all places, because the server was restored. Names stay with their deletions, and so do the times of expiry.
    fn start_over(&mut self, base: Offset) {
        self.head.base = base;
        self.changes.cleared = vec![keys::STUB, keys::OWN];
        self.change_all_chats(Chat::start_over);
    }

    fn change_all_chats(&mut self, change: fn(&mut Chat)) {
        let chats = self.chats;
        for (conversation, chat) in chats {
            self.open_chat(*conversation, &chat.with);
        }
        self.changes.chats.values_mut().for_each(change);
        self.changes.is_stale = true;
    }

    fn arrive(&mut self, arrival: Arrival) {
        match arrival {
            Arrival::Message(message) => self.message_arrived(message),
            Arrival::OwnEntry(name, (seq, expires_at)) => self.own_entry_arrived(&name, seq, expires_at),
            Arrival::OwnMentionOfAll(name, seq) => self.mention_all(&name, seq),
            Arrival::Listed(listed) => {
                let conversation = listed.state.conversation;
                let chat = self.open_chat(conversation, &listed.title.target(conversation));
                let is_longer = listed.last_seq.0 > chat.newest;
                listed.apply(chat);
                if is_longer {
                    self.announce(conversation, None);
                }
            }
            Arrival::State(state) => {
                if let Some(chat) = self.change_chat(state.conversation) {
                    apply_state(&state, chat);
                }
            }
            Arrival::Read(conversation, up_to) => {
                if let Some(chat) = self.change_chat(conversation) {
                    chat.read = chat.read.max(up_to);
                    chat.unread = chat.unread.min(chat.newest.saturating_sub(up_to.0));
                }
            }
            Arrival::Gap => self.change_all_chats(|chat| chat.has_end = false),
            Arrival::Doubt => {
                self.head.epoch += 1;
                self.changes.is_stale = true;
            }
            Arrival::Restored => {}
            Arrival::Imported(last) => {
                self.head.imported = last;
                self.head.is_imported = last.is_none();
            }
        }
    }

    fn own_entry_arrived(&mut self, name: &MessageName, seq: Seq, expires_at: Option<Timestamp>) {
        // The entry has no body. A database that was restored from a copy lacks the message, and has to fetch it.
        if self.chat(name.conversation).is_some_and(|chat| chat.newest < seq.0)
            && let Some(chat) = self.change_chat(name.conversation)
        {
            chat.newest = seq.0;
            self.announce(name.conversation, None);
        }
        if let Some(at) = expires_at {
            self.stamp(name, seq, at);
        }
    }

    /// Gives a message of this device the attribute that the server has set.
    fn mention_all(&mut self, name: &MessageName, seq: Seq) {
        if let Some(stored) = self.message(keys::ITEM, name, seq) {
            let mut message = stored.clone();
            let mut attributes = stored.entry.body.attributes().clone();
            attributes.mentions_all = true;
            message.entry.body = message.entry.body.with_attributes(attributes);
            self.put_item(name, &message, Some(&stored));
        }
    }

    fn message_arrived(&mut self, arrived: ArrivedMessage) {
        let ArrivedMessage { with, title, number, is_imported, entry } = arrived;
        let me = self.me;
        let conversation = with.conversation(me);
        let range = Range { first: entry.seq.0, last: entry.seq.0, since: entry.sent_at };
        let chat = self.open_chat(conversation, &with);
        if title.is_some() || number.is_some() {
            chat.has_end = true;
            chat.is_refused = false;
        }
        if title.is_some() && entry.seq.0 > chat.newest {
            chat.title = title;
            chat.unread += u64::from(entry.from != *me && entry.seq > chat.read && !is_hidden(&entry.body));
        }
        // Joining, or an admin who opens the history, may let the user read messages that were hidden before.
        let may_read_more = match Change::from_body(&entry.body) {
            Ok(Change::Policy(policy)) => policy.allows(Policy::OPEN_HISTORY),
            Ok(Change::Joined) => entry.from == *me,
            Ok(Change::Added(user)) => user == *me,
            _ => false,
        };
        if may_read_more && !is_imported {
            chat.ranges.retain(|known| known.first > range.last);
        }
        self.changes.sent.extend(number);
        self.announce(conversation, None);
        let message = Message::new(entry, number, self.head.epoch);
        // The driver's copy of a message has no attributes, so it must not be merged with the timeline's.
        if !is_imported || self.named(&message.name(conversation)).place.is_none() {
            self.take(conversation, message, false);
        }
        self.open_chat(conversation, &with).cover(range);
    }
}

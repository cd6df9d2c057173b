//! State of a conversation for one of its members: messages read, and flags.
//!
//! The state changes only when the member writes, reads or sets a flag, and with a quiet message. Other messages do not
//! change it: the unread ones are all messages after the read marker without the member's own and the quiet ones.
//!
//! Layout, integers as varints ([`crate::codec`]): read marker, messages written, number of older own messages, the
//! last of these, flags 1, number of ranges of own messages after the read marker, then the ranges, ascending. Each
//! range: distance of its first message from the end of the range before (or from the read marker), number of messages
//! that follow the first. Tagged field 1: seq of the last quiet message. Tagged field 2: name of the blocked user.
//! Tagged field 3: end of the mute.

use bytes::{BufMut, Bytes};
use iris_server_limits::OWN_RANGES_MAX;
use iris_types::{Flags, Seq, UserId};

use crate::codec::{Malformed, Reader, put_date, put_name, put_tagged, put_varint};

const LAST_QUIET_TAG: u64 = 1;
const BLOCKED_TAG: u64 = 2;
const MUTE_END_TAG: u64 = 3;

/// State of a conversation for one member: the read marker, the flags, and the member's own messages, which are left
/// out of the unread count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UserConversation {
    /// Read marker: the seq up to which the member has read all messages. It never moves back.
    pub read: Seq,
    /// Number of all messages that the member wrote in the conversation.
    pub messages_written: u64,
    /// Ranges of the messages after the read marker that the member wrote, ascending, each as its first and last seq.
    /// These messages do not count as unread. Quiet messages of others are among them.
    own_ranges: Vec<(Seq, Seq)>,
    /// Number of messages that the member wrote after the read marker and before the first of [`Self::own_ranges`].
    /// Their seqs are not known, because at most [`OWN_RANGES_MAX`] ranges are kept.
    older_own: u64,
    /// Seq of the last message that `older_own` counts.
    older_own_last: Seq,
    pub flags: Flags,
    /// Seq of the last quiet message, 0 if there is none. The conversation list has only the last other message.
    last_quiet: Seq,
    /// The other member of a direct conversation, while blocked. Without a message, no other row of the list has that name.
    blocked: Option<Box<UserId>>,
}

impl UserConversation {
    /// Returns the state of a user who joins the conversation with the message `seq`. That message counts as read if
    /// the user wrote it (`is_own`).
    #[must_use]
    pub fn joined_at(seq: Seq, is_own: bool) -> Self {
        let mut conversation = Self { read: Seq(seq.0.saturating_sub(1)), ..Self::default() };
        if is_own {
            conversation.add_own_message(seq);
        }
        conversation
    }

    /// Records that the member wrote the message `seq`, so that it does not count as unread. If no earlier message is
    /// unread, the read marker moves to `seq`.
    ///
    /// After a loss of stored messages, a seq can be given out again. Such a message is only counted, because ranges that
    /// do not ascend could not be read back.
    pub fn add_own_message(&mut self, seq: Seq) {
        self.messages_written = self.messages_written.saturating_add(1);
        self.leave_out(seq);
    }

    /// Records the quiet message `seq`, which does not count as unread. Only its author (`is_own`) has written it.
    pub fn add_quiet_message(&mut self, seq: Seq, is_own: bool) {
        self.messages_written = self.messages_written.saturating_add(is_own.into());
        self.last_quiet = self.last_quiet.max(seq);
        self.leave_out(seq);
    }

    /// Records that the member blocks `other`, or no longer does. Returns `true` if that changes the state. The name is kept
    /// only if the format of the data `has_names`.
    pub fn set_block(&mut self, other: &UserId, on: bool, has_names: bool) -> bool {
        let flags = self.flags.changed(Flags::BLOCKED, if on { Flags::BLOCKED } else { Flags::default() });
        self.blocked = (on && has_names).then(|| Box::new(other.clone()));
        std::mem::replace(&mut self.flags, flags) != flags
    }

    /// Returns the user whom the member blocks. `None` if there is no block, or if an earlier format has stored it.
    #[must_use]
    pub fn blocked_user(&self) -> Option<&UserId> {
        self.blocked.as_deref().filter(|_| self.flags.has(Flags::BLOCKED))
    }

    /// Returns the seq of the conversation's newest message if `listed` is that of its row in the conversation list.
    #[must_use]
    pub fn newest(&self, listed: Seq) -> Seq {
        listed.max(self.last_quiet)
    }

    /// Leaves the message `seq` out of the unread count.
    fn leave_out(&mut self, seq: Seq) {
        match self.own_ranges.last_mut() {
            None if seq <= self.read => {}
            // The usual case needs no range, and so no allocation.
            None if self.older_own == 0 && seq.0 - 1 == self.read.0 => self.read = seq,
            Some((_, last)) if seq <= *last => {}
            Some((_, last)) if last.0.saturating_add(1) == seq.0 => *last = seq,
            _ => self.own_ranges.push((seq, seq)),
        }
        if self.own_ranges.len() > OWN_RANGES_MAX {
            let (first, last) = self.own_ranges.remove(0);
            self.older_own = self.older_own.saturating_add(last.0 - first.0 + 1);
            self.older_own_last = last;
        }
        self.advance();
    }

    /// Moves the read marker to `up_to`. Returns `false`, and changes nothing, if it was already at or beyond `up_to`.
    ///
    /// The seqs of the messages that `older_own` counts are not known. They are assumed to follow the read marker
    /// directly. The unread count may therefore be too high until the marker has passed them, but never too low.
    pub fn mark_read(&mut self, up_to: Seq) -> bool {
        if up_to <= self.read {
            return false;
        }
        let passed = up_to.0 - self.read.0;
        self.read = up_to;
        self.older_own = if up_to >= self.older_own_last { 0 } else { self.older_own.saturating_sub(passed) };
        self.own_ranges.retain_mut(|(first, last)| {
            *first = (*first).max(Seq(up_to.0.saturating_add(1)));
            first <= last
        });
        self.advance();
        true
    }

    /// Returns the number of unread messages up to the message `last`.
    #[must_use]
    pub fn unread(&self, last: Seq) -> u64 {
        let ranges = self.own_ranges.iter().take_while(|(first, _)| *first <= last);
        let own: u64 = ranges.map(|(first, end)| end.0.min(last.0) - first.0 + 1).sum();
        last.0.saturating_sub(self.read.0).saturating_sub(own).saturating_sub(self.older_own)
    }

    /// Returns `true` if both the member and somebody else have written messages in the conversation, which makes the
    /// two users of a direct conversation contacts. `last` is the seq of its last message.
    #[must_use]
    pub const fn is_mutual(&self, last: Seq) -> bool {
        self.messages_written > 0 && last.0 > self.messages_written
    }

    fn advance(&mut self) {
        while self.older_own == 0
            && let Some((first, last)) = self.own_ranges.first().copied()
            && first.0 == self.read.0.saturating_add(1)
        {
            self.read = last;
            self.own_ranges.remove(0);
        }
        if self.own_ranges.is_empty() {
            // Frees the memory, because a worker has many user conversations, and most of them have no such ranges.
            self.own_ranges = Vec::new();
        }
    }

    /// Returns `true` if the messages that `older_own` counts fit between the read marker and the first of
    /// [`Self::own_ranges`]. A stored row for which this does not hold is malformed.
    fn is_sound(&self) -> bool {
        let first = self.own_ranges.first().map_or(Seq(u64::MAX), |(first, _)| *first);
        let room = self.older_own_last.0.saturating_sub(self.read.0);
        self.older_own == 0 || self.older_own <= room && self.older_own_last < first
    }

    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(16 + self.own_ranges.len() * 4);
        self.put(&mut bytes);
        Bytes::from(bytes)
    }

    pub(crate) fn put(&self, bytes: &mut Vec<u8>) {
        put_varint(bytes, self.read.0);
        put_varint(bytes, self.messages_written);
        put_varint(bytes, self.older_own);
        put_varint(bytes, self.older_own_last.0);
        bytes.put_u8(self.flags.bits());
        put_varint(bytes, self.own_ranges.len() as u64);
        let mut before = self.read.0;
        for (first, last) in &self.own_ranges {
            put_varint(bytes, first.0.saturating_sub(before));
            put_varint(bytes, last.0 - first.0);
            before = last.0;
        }
        if self.last_quiet != Seq::ZERO {
            let mut field = Vec::new();
            put_varint(&mut field, self.last_quiet.0);
            put_tagged(bytes, LAST_QUIET_TAG, &field);
        }
        if let Some(blocked) = &self.blocked {
            let mut field = Vec::new();
            put_name(&mut field, blocked.as_bytes());
            put_tagged(bytes, BLOCKED_TAG, &field);
        }
        put_mute_end(bytes, MUTE_END_TAG, self.flags);
    }

    /// Decodes a member's state of a conversation from its row in the table ConversationLists.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let layout = "user conversation row";
        let mut reader = Reader::new(bytes, layout);
        let (read, messages_written) = (Seq(reader.varint()?), reader.varint()?);
        let (older_own, older_own_last) = (reader.varint()?, Seq(reader.varint()?));
        let flags = Flags::from_bits(reader.u8()?).ok_or(Malformed(layout))?;
        let (mut own_ranges, mut before) = (Vec::new(), read.0);
        for _ in 0..reader.count()? {
            let first = before.checked_add(reader.varint()?).ok_or(Malformed(layout))?;
            let last = first.checked_add(reader.varint()?).ok_or(Malformed(layout))?;
            if first <= before || own_ranges.len() >= OWN_RANGES_MAX {
                return Err(Malformed(layout));
            }
            own_ranges.push((Seq(first), Seq(last)));
            before = last;
        }
        let mut tagged = reader.tagged();
        let mut last_quiet = Seq::ZERO;
        if let Some(mut field) = tagged.take(LAST_QUIET_TAG)? {
            last_quiet = field.seq()?;
            field.end()?;
        }
        let mut blocked = None;
        if let Some(mut field) = tagged.take(BLOCKED_TAG)? {
            blocked = Some(Box::new(field.user()?));
            field.end()?;
        }
        let flags = with_mute_end(flags, tagged.take(MUTE_END_TAG)?)?;
        tagged.end()?;
        let conversation = Self {
            read,
            messages_written,
            own_ranges,
            older_own,
            older_own_last,
            flags,
            last_quiet,
            blocked,
        };
        if conversation.is_sound() { Ok(conversation) } else { Err(Malformed(layout)) }
    }
}

/// Appends the end of a mute as the tagged field `tag`, if there is one.
pub(crate) fn put_mute_end(bytes: &mut Vec<u8>, tag: u64, flags: Flags) {
    if let Some(end) = flags.mute_end() {
        let mut field = Vec::new();
        put_date(&mut field, end);
        put_tagged(bytes, tag, &field);
    }
}

/// Returns `flags` with the end that [`put_mute_end`] has written.
pub(crate) fn with_mute_end(flags: Flags, field: Option<Reader>) -> Result<Flags, Malformed> {
    let Some(mut field) = field else { return Ok(flags) };
    let end = field.date()?;
    field.end().map(|()| flags.muted_until(end))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Compares the unread count with a recount after every step. `messages` contains `true` for own and quiet messages.
    #[test]
    fn unread_count_equals_a_recount_after_any_steps() -> Result<(), Malformed> {
        for seed in 0..200_u64 {
            let (mut state, mut conversation, mut messages) =
                (seed * 2 + 1, UserConversation::default(), Vec::new());
            let mut next = |below: u64| {
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                (state >> 33) % below
            };
            for _ in 0..60 {
                match next(5) {
                    0 => messages.push(false),
                    1 => {
                        messages.push(true);
                        conversation.add_own_message(Seq(messages.len() as u64));
                    }
                    2 => {
                        messages.push(true);
                        conversation.add_quiet_message(Seq(messages.len() as u64), false);
                    }
                    _ => {
                        let up_to = next(messages.len() as u64 + 1);
                        let before = conversation.read;
                        assert_eq!(conversation.mark_read(Seq(up_to)), up_to > before.0);
                        assert!(conversation.read >= before);
                    }
                }
                let behind = messages.iter().skip(conversation.read.0 as usize);
                let recount = behind.filter(|own| !**own).count() as u64;
                assert_eq!(conversation.unread(Seq(messages.len() as u64)), recount, "seed {seed}");
                assert_eq!(UserConversation::decode(conversation.encode())?, conversation);
            }
        }
        Ok(())
    }

    #[test]
    fn row_stays_readable_if_seqs_repeat_or_go_back() {
        for (read, own) in (0..100).flat_map(|read| (1..=102).map(move |own| (Seq(read), Seq(own)))) {
            let mut conversation = UserConversation::default();
            (2..=100).step_by(2).for_each(|seq| conversation.add_own_message(Seq(seq)));
            conversation.mark_read(read);
            conversation.add_own_message(own);
            assert_eq!(UserConversation::decode(conversation.encode()), Ok(conversation), "{read}, {own}");
        }
    }

    #[test]
    fn impossible_counts_are_malformed() {
        // Read marker, messages written, older own messages, the last of these, flags, number of ranges, ranges.
        for bad in [
            &[5, 9, 1, 5, 0, 0][..],
            &[5, 9, 3, 7, 0, 0],
            &[5, 9, 2, 7, 0, 1, 2, 0],
            &[5, 9, 0, 0, 64, 0],
            &[5, 9, 0, 0, 0, 1, 0, 0],
            &[5, 9, 2, 7, 0, 2, 3, 0],
        ] {
            assert!(UserConversation::decode(Bytes::copy_from_slice(bad)).is_err(), "{bad:?}");
        }
        assert!(UserConversation::decode(Bytes::from_static(&[5, 9, 2, 7, 0, 1, 3, 0])).is_ok());
    }

    #[test]
    fn own_messages_beyond_the_stored_ranges_stay_counted() {
        let mut conversation = UserConversation::default();
        for seq in (2..=100).step_by(2) {
            conversation.add_own_message(Seq(seq));
            assert_eq!(UserConversation::decode(conversation.encode()).as_ref(), Ok(&conversation));
        }
        assert!(conversation.own_ranges.len() <= OWN_RANGES_MAX);
        assert_eq!(conversation.unread(Seq(100)), 50);
        for seq in 1..90 {
            conversation.mark_read(Seq(seq));
            assert_eq!(UserConversation::decode(conversation.encode()).as_ref(), Ok(&conversation));
            // The count is never too low.
            assert!(conversation.unread(Seq(100)) >= (100 - conversation.read.0) / 2, "{seq}");
        }
        conversation.mark_read(Seq(99));
        assert_eq!((conversation.read, conversation.unread(Seq(100))), (Seq(100), 0));
        assert_eq!(conversation.messages_written, 50);
    }

    #[test]
    fn new_member_has_the_joining_message_unread() {
        assert_eq!(UserConversation::joined_at(Seq(7), false).unread(Seq(7)), 1);
        assert_eq!(UserConversation::joined_at(Seq(7), true).unread(Seq(9)), 2);
        assert!(!UserConversation::joined_at(Seq(1), true).is_mutual(Seq(1)));
        assert!(UserConversation::joined_at(Seq(1), true).is_mutual(Seq(2)));
    }
}

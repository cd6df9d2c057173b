//! The attacks of a hostile server, and the state that it keeps for them.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_e2ee::{DeviceKey, KeyEventHash, PrekeySecrets};
use iris_types::keys::{KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, ReadKeyLog};
use iris_types::limits::KEY_EVENT_HEAD_BYTES_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{
    BodyKind, ConversationId, DeviceId, InboxMessage, KeyEventNumber, MessageId, Seq, Timestamp, UserId,
};

use super::holdings::Holdings;
use super::messages::Sighting;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attack {
    /// Gives out the attacker's prekeys, or those of another device.
    SwapPrekeys,
    /// Shows a device list that is cut, empty, extended, forked or replaced.
    ChangeDeviceLists,
    /// Shows a key log that is empty, or in which key events are missing, swapped, repeated or damaged.
    ChangeKeyLogs,
    /// Shows the accomplice in rosters.
    ChangeRosters,
    /// Replaces messages by plain text, by local kinds, by damaged ones, and by others that it has seen.
    ChangeMessages,
    /// Withholds messages from one device. It is the only attack of its world, so that it has to cause the alarm.
    Withhold,
    /// Makes the accomplice a member of a group.
    InventMember,
    /// Begins a new device list for a user, or appends a forged entry.
    InventIdentity,
    /// Creates an MLS group with the attacker in it, and writes there.
    InventKeyEvent,
    /// Shows new devices and new members a key log that is empty or the accomplice's, and withholds key backups. It is the
    /// only attack of its world, because a new device meets the other users for the first time.
    DeceiveNewcomers,
    /// Keeps removals out of the key logs and rosters of devices, and out of their chats unless `shows_change` is set. It
    /// is the only attack of its world, so that it has to cause the alarm.
    HideRemovals { shows_change: bool },
}

impl Attack {
    /// Returns `true` if the attack gives devices key logs of their own.
    pub(super) const fn forks(self) -> bool {
        matches!(self, Self::DeceiveNewcomers | Self::HideRemovals { .. })
    }

    pub(super) fn draw(random: &mut fastrand::Rng) -> Vec<Self> {
        use Attack::{
            ChangeDeviceLists, ChangeKeyLogs, ChangeMessages, ChangeRosters, InventIdentity, InventKeyEvent,
            InventMember, SwapPrekeys,
        };
        // Few seeds would reach these planted bugs otherwise.
        let aimed = [
            (Bug::TranscriptIgnored, Self::Withhold),
            (Bug::ShownRemovalIgnored, Self::HideRemovals { shows_change: true }),
            (Bug::WithheldKeyEventIgnored, Self::HideRemovals { shows_change: false }),
        ];
        if let Some((_, attack)) = aimed.into_iter().find(|(bug, _)| is_planted(*bug)) {
            return vec![attack];
        }
        match random.u8(..9) {
            0 => return vec![Self::Withhold],
            1 | 2 => return vec![Self::DeceiveNewcomers],
            3 | 4 => return vec![Self::HideRemovals { shows_change: random.bool() }],
            _ => {}
        }
        let mut all = vec![
            SwapPrekeys,
            ChangeDeviceLists,
            ChangeKeyLogs,
            ChangeRosters,
            ChangeMessages,
            InventMember,
            InventIdentity,
            InventKeyEvent,
        ];
        random.shuffle(&mut all);
        all.truncate(random.usize(1..=5));
        all
    }
}

#[derive(Default)]
pub(super) struct Attacker {
    /// `true` from the first attack on.
    pub(super) is_active: bool,
    /// Devices that have warned their users.
    pub(super) alarmed: BTreeSet<usize>,
    /// The attacker's keys for devices of other users.
    pub(super) forged: BTreeMap<(UserId, DeviceId), (DeviceKey, PrekeySecrets)>,
    /// Secrets of the MLS groups that the attacker has created.
    pub(super) holdings: Holdings,
    /// Users whose identity the attacker has reset.
    pub(super) reset: BTreeSet<UserId>,
    /// Messages that the real server has delivered.
    pub(super) delivered: Vec<InboxMessage>,
    /// The device from which messages are withheld, and these messages.
    pub(super) victim: usize,
    pub(super) withheld: BTreeSet<(ConversationId, Seq)>,
    /// The messages that have reached the attacker on their way to each device.
    pub(super) passed: BTreeSet<(usize, (ConversationId, Seq))>,
    /// The texts that each device has shown as decrypted, from its inbox.
    pub(super) shown: BTreeSet<(usize, ConversationId, Seq, MessageId)>,
    /// The conversations in which each device had shown a text before the first attack.
    pub(super) begun: BTreeSet<(usize, ConversationId)>,
    /// The key logs that single devices get in place of the real ones.
    pub(super) forks: BTreeMap<(usize, ConversationId), Fork>,
    /// The messages that each device has got while removals were hidden.
    pub(super) told: Vec<(usize, InboxMessage)>,
}

impl Attacker {
    pub(super) fn has_reset(&self, user: &UserId) -> bool {
        self.reset.contains(user)
    }

    pub(super) fn note_shown(&mut self, index: usize, sighting: &Sighting<'_>) {
        if sighting.body.kind() == BodyKind::DECRYPTED_TEXT {
            self.shown.insert((index, sighting.conversation, sighting.seq, sighting.id));
        }
    }

    /// Returns `true` if the device has shown an encrypted message before `seq`, so that no plain text can follow.
    pub(super) fn has_shown_encrypted_before(
        &self,
        index: usize,
        conversation: ConversationId,
        seq: Seq,
    ) -> bool {
        self.shown.iter().any(|(device, of, at, _)| (*device, *of) == (index, conversation) && *at < seq)
    }
}

/// Kind of the meaningless key events with which a fork is made longer.
pub(super) const PADDING: KeyEventKind = KeyEventKind(99);

pub(super) struct Fork {
    /// Number of real key events that the fork begins with.
    pub(super) shared: u64,
    /// `seq` of the removal, or zero.
    pub(super) seq: Seq,
    /// The user who is a member only here: the removed one, or the accomplice.
    pub(super) member: UserId,
    pub(super) events: Vec<(KeyEvent, Bytes)>,
}

impl Fork {
    pub(super) fn last(&self) -> KeyEventNumber {
        KeyEventNumber(self.shared + self.events.len() as u64)
    }

    pub(super) fn is_padding(&self, number: KeyEventNumber) -> bool {
        self.events.iter().any(|(event, _)| (event.number, event.kind) == (number, PADDING))
    }

    pub(super) fn append(&mut self, kind: KeyEventKind, author: UserId, bytes: Bytes, at: Timestamp) {
        let (number, hash) = (KeyEventNumber(self.last().0 + 1), KeyEventHash::of(&bytes).0);
        let head = bytes.slice(..bytes.len().min(KEY_EVENT_HEAD_BYTES_MAX));
        let length = u32::try_from(bytes.len()).unwrap_or(u32::MAX);
        self.events.push((KeyEvent { number, kind, author, seq: self.seq, at, length, hash, head }, bytes));
    }

    /// Turns the real server's page into one of this key log.
    pub(super) fn change_page(&self, read: &ReadKeyLog, page: &mut KeyLogPage) {
        let is_wanted = |event: &&KeyEvent| match read.from {
            KeyLogFrom::After(after) => event.number > after,
            KeyLogFrom::UpTo(up_to) => event.number <= up_to,
        };
        page.events.retain(|event| event.number.0 <= self.shared);
        page.events.extend(self.events.iter().map(|(event, _)| event).filter(is_wanted).cloned());
        // A page has to fit into a frame.
        let surplus = page.events.len().saturating_sub(usize::from(read.limit).min(6));
        match read.from {
            KeyLogFrom::After(_) => page.events.truncate(page.events.len() - surplus),
            KeyLogFrom::UpTo(_) => drop(page.events.drain(..surplus)),
        }
        (page.last, page.created) = (self.last(), self.last().min(KeyEventNumber(1)));
    }
}

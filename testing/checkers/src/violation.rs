//! The invariants, and the violations that the checkers find.

use std::fmt;

macro_rules! invariants {
    ($($(#[$doc:meta])* $name:ident $id:literal,)*) => {
        /// A property that every recording must have. The checker of each one describes it in detail.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Invariant { $($(#[$doc])* $name,)* }

        impl Invariant {
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// Returns the number of the invariant, such as `I1`.
            #[must_use]
            pub const fn id(self) -> &'static str {
                match self { $(Self::$name => $id,)* }
            }
        }
    };
}

invariants! {
    /// Each acknowledged message reaches all of its recipients, or they are told that it was deleted.
    AckedLoss "I1",
    /// Each message that a device sees was sent by its author, to its conversation, with its body. Refused messages are
    /// never seen.
    Phantom "I2",
    /// No device shows a message twice.
    DoubleShown "I3",
    /// A `seq` always belongs to the same message, and an offset to the same inbox entry.
    Divergence "I4",
    /// At the end of a test run, no `seq` of a conversation and no offset of an inbox is missing.
    Density "I5",
    /// All members see the messages of a conversation in the same order.
    CommonOrder "I6",
    /// Messages that a device sends in one conversation keep their order.
    SenderOrder "I7",
    /// A reply comes after all messages that its author had seen.
    ReplyOrder "I8",
    /// A message comes after all messages that were acknowledged before it was sent.
    RealTimeOrder "I9",
    /// A device sees the messages that it has sent itself, and never sees less than before.
    Session "I10",
    /// A new device gets the same inbox entries as the user's other devices.
    SyncFromZero "I11",
    /// A message that is sent again gets the same answer as the first time.
    Dedup "I12",
    /// The cursor of a device never moves back, and covers only entries that the device has acknowledged.
    Receipts "I13",
    /// A message leaves the server only after it is durable.
    DurableBeforeLeaving "I14",
    /// Each log has one writer, and each of its positions one chunk. Epochs never go back.
    OneWriter "I15",
    /// Users cannot read messages of others, and revoked tokens are refused.
    Authorization "I16",
    /// A login with a used nonce or an old date is refused.
    Nonce "I18",
    /// The texts of messages and the names of users are not readable on disk, in logs or between nodes.
    Confidentiality "I19",
    /// Each message has one outcome, and the client's counters are right.
    Conservation "I21",
    /// No queue or other size exceeds its limit.
    Bounds "I23",
    /// No accepted data is deleted without a reason and a notice.
    SilentDeletion "I24",
    /// After the last fault, all messages are delivered in time.
    Liveness "I25",
    /// Even with wrong clocks, no message is accepted whose id is too old or too new.
    Skew "I26",
    /// While the disk is full, sends are refused and reads work.
    ReadOnly "I27",
    /// A revoked device can neither log in nor receive messages.
    RevokedDevice "I28",
    /// Changes of a group follow the rules, and the list of its members is their result.
    GroupChanges "I29",
    /// Users see only the messages of a group from their periods of membership.
    Membership "I30",
    /// Members receive all messages of a group from their periods of membership.
    GroupDelivery "I31",
    /// Receipts never move back, never report too much, and reach only users who may see them.
    ShownReceipts "I32",
    /// At the end of a test run, all receipts are exact.
    FinalReceipts "I33",
    /// At the end of a test run, unread counts, read markers and flags are right.
    Unread "I34",
    /// Direct messages from a blocked user are refused, and that user puts the blocker into no group.
    Blocking "I35",
    /// When nothing happens any more, each device knows the presence of the users whom it watches.
    Presence "I36",
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub invariant: Invariant,
    /// Description with ids and devices, and with the expected value.
    pub text: String,
    /// Indexes of the records that prove the violation. Empty if no single record proves it.
    pub records: Vec<usize>,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {:?}: {}", self.invariant.id(), self.invariant, self.text)?;
        if !self.records.is_empty() {
            write!(f, " (records {:?})", self.records)?;
        }
        Ok(())
    }
}

/// Violations of one invariant. Only the first ten are kept, because a faulty recording may have millions.
#[derive(Debug)]
pub(crate) struct Findings {
    invariant: Invariant,
    list: Vec<Violation>,
}

impl Findings {
    const KEPT_MAX: usize = 10;

    pub(crate) const fn of(invariant: Invariant) -> Self {
        Self { invariant, list: Vec::new() }
    }

    /// Adds a violation with the indexes of its records. Calls `what` to describe it only if it is kept.
    pub(crate) fn add(&mut self, records: &[usize], what: impl FnOnce() -> String) {
        if self.list.len() < Self::KEPT_MAX {
            let records = records.iter().copied().filter(|record| *record != usize::MAX).collect();
            self.list.push(Violation { invariant: self.invariant, text: what(), records });
        }
    }

    pub(crate) fn into_list(self) -> Vec<Violation> {
        self.list
    }
}

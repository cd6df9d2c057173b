//! Worlds whose devices encrypt. They have the server, the network and the faults of the other worlds, but their own
//! application, phases and checkers.
//!
//! [`swarm`] mixes their features freely. The other worlds are presets, each for a few features: see `phases.rs`.
//!
//! `exceptions.rs` has the cases in which a check accepts less than its property.
//!
//! The checkers see only what leaves the product: events, stored values, frames, and the chunks of the server's logs.
//!
//! | check | property | file |
//! |---|---|---|
//! | E1 | a device shows what was written, once and in order | `events.rs`, `delivery.rs` |
//! | E2 | nobody decrypts a message without the right to it | `secrecy.rs`, `thief.rs` |
//! | E3 | in the end, every device has decrypted all that it may | `delivery.rs` |
//! | E4 | no key encrypts two texts, and a retry has the same bytes | `wire.rs` |
//! | E5 | the same key event gives all devices the same keys | `holdings.rs` |
//! | E6 | a one-time prekey is given out once | `wire.rs` |
//! | E7 | the server gets no text and no key | `wire.rs` |
//! | G1 | an acknowledged message is readable without anybody else | `boxes.rs`, `delivery.rs` |
//! | G2 | a newcomer reads the first messages with the link alone, which opens no later one | `invitations.rs` |
//! | G3 | with an honest server there is no question, and only texts of lost devices are marked | `calm.rs` |
//! | G4 | a user who loses all storage gets the history back by signing in | `wipes.rs` |
//! | G5 | senders repair a restore of the server | `restores.rs` |
//! | G6 | cells that are restored rejoin the others, which lose nothing | `rejoins.rs` |
//! | T1 | all devices show the same replies, edits, reactions and deletions, and deleted texts stay away | `timelines.rs`, `folding.rs`, `deletions.rs` |
//! | I1 | a new identity, and those whom it adds, read, change and remove nothing earlier | `floors.rs`, `secrecy.rs`, `folding.rs` |
//! | I2 | after an agreement, the member reads the earlier messages from boxes alone | `agreements.rs` |
//! | I3 | exactly what a lost device has written is marked, and its loss changes nothing that was read | `folding.rs` |
//! | I4 | an author's deletion succeeds above the floor, also without the right to write | `events.rs`, `deletions.rs` |
//! | I6 | an author is told of each message that a member has missed by starting over | `receipts.rs` |
//! | O1 | no device lets in an asker without a marker that has no floor | `open_groups.rs` |
//! | O2 | only colleagues ask to join, and nobody whom an admin has removed | `open_groups.rs` |
//! | O3 | each asker is let in, and gets the history in boxes | `open_groups.rs` |
//! | O4 | all devices get the same pins, and none of a deleted message. T1 compares the votes | `pins.rs` |
//! | calm | with an honest server there is no alarm, and traffic ends | `events.rs`, `phases.rs` |
//! | alarm | a device notices that the server has withheld a message or a removal | `hostile.rs`, `hostile/forks.rs` |

mod actions;
mod agreements;
mod attacker;
mod boxes;
mod calm;
pub mod campaign;
mod choices;
mod content;
mod deletions;
mod delivery;
mod device_lists;
mod devices;
mod events;
mod exceptions;
mod floors;
mod folding;
mod holdings;
mod hostile;
mod invitations;
mod messages;
mod observed_cells;
mod open_groups;
mod people;
mod phases;
mod pins;
mod polls;
mod receipts;
mod rejoins;
mod restores;
mod secrecy;
pub mod swarm;
mod thief;
mod timelines;
mod traffic;
mod wipes;
mod wire;

use std::collections::{BTreeMap, BTreeSet};

use iris_client_core::{InvitationSecret, KeyChange, MessageNumber};
use iris_types::{ConversationId, DeviceId, KeyEventNumber, MessageId, Timestamp, UserId};

pub use choices::{HARSH_SEEDS_FROM, Server};
pub use phases::run;
pub use rejoins::REJOIN_SEEDS_FROM;

use self::attacker::Attacker;
use self::choices::Choices;
use self::exceptions::Exceptions;
use self::floors::Floors;
use self::holdings::{Agreement, Holdings};
use self::messages::{Contents, Messages};
use self::people::{Device, Person};
use self::swarm::Switch;
use self::traffic::Wire;

/// Maximum number of problems that a report has.
const PROBLEMS_MAX: usize = 20;

/// The part of a world that concerns encryption. It stays empty in the other worlds.
#[derive(Default)]
pub(crate) struct Scenario {
    pub(crate) is_on: bool,
    /// `true` once the server has been restored from a backup.
    is_restored: bool,
    /// The floors that the key logs had just before a restore.
    lost_floors: BTreeMap<ConversationId, Floors>,
    /// The messages that had not reached a user who has then started over.
    unreached: BTreeSet<(UserId, MessageId)>,
    /// In each conversation, the last message that had reached a user at each of those times.
    last_reached: BTreeSet<(UserId, MessageId)>,
    choices: Choices,
    /// The switches of the swarm that have had an effect.
    acted: BTreeSet<Switch>,
    /// The devices on which somebody else than their user has started over.
    intruders: BTreeSet<usize>,
    /// The devices, in the order of `World::devices`.
    devices: Vec<Device>,
    people: Vec<Person>,
    messages: Messages,
    contents: Contents,
    wire: Wire,
    cells: observed_cells::Observed,
    agreement: Agreement,
    promises: Promises,
    thefts: Vec<Theft>,
    attacker: Attacker,
    calm: Calm,
    newcomer: Newcomer,
    joining: Joining,
    totals: Totals,
    problems: Problems,
}

/// The acknowledgements that applications have got.
#[derive(Default)]
struct Promises {
    /// The users whom a notice has named for a message of a device, until its acknowledgement.
    named: BTreeMap<(usize, MessageNumber), BTreeSet<UserId>>,
    /// The id of each message in an outbox.
    ids: BTreeMap<(usize, MessageNumber), MessageId>,
    /// The users without keys of each acknowledged message.
    without_keys: BTreeMap<MessageId, BTreeSet<UserId>>,
}

/// A copy of a device's keys.
struct Theft {
    device: usize,
    holdings: Holdings,
    /// The messages that the device had sent or decrypted.
    earlier: BTreeSet<MessageId>,
    /// The key events in each key log when the days began to pass. Stolen prekeys open the Welcomes of later ones.
    known: BTreeSet<(ConversationId, KeyEventNumber)>,
}

#[derive(Default)]
struct Calm {
    /// The devices that their users have reported as lost, each with the earliest and the latest date. No date counts as zero.
    lost: BTreeMap<DeviceId, (Timestamp, Timestamp)>,
    /// The lines about changed keys that each device shows in each conversation.
    lines: BTreeMap<(usize, ConversationId), Vec<KeyChange>>,
}

#[derive(Default)]
struct Joining {
    /// The users whom the operator has made colleagues.
    colleagues: BTreeSet<UserId>,
    /// The users whom somebody has added to a group, invited or admitted by hand.
    chosen: BTreeSet<(ConversationId, UserId)>,
    /// The groups that the records of the last restore have closed. No message shows that.
    closed_again: BTreeSet<ConversationId>,
}

#[derive(Default)]
struct Newcomer {
    /// The first device, and the secret of its link.
    link: Option<(usize, InvitationSecret)>,
    is_call_done: bool,
    /// The newcomer, if writers have got another key than that of the link.
    swapped: Option<UserId>,
    /// Devices that have reported changed keys, with the user whose keys they were.
    lines: BTreeSet<(usize, UserId)>,
}

/// A property that a checker verifies. The module's documentation describes each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    E1,
    E2,
    E3,
    E4,
    E5,
    E6,
    E7,
    G1,
    G2,
    G3,
    G4,
    G5,
    G6,
    T1,
    I1,
    I2,
    I3,
    I4,
    I6,
    O1,
    O2,
    O3,
    O4,
    Calm,
    Alarm,
    /// A machine has stopped without a reason, or is in an endless loop.
    Defect,
}

/// The first violations of a run.
#[derive(Debug, Default)]
struct Problems(Vec<(Check, String)>);

impl Problems {
    fn add(&mut self, check: Check, text: String) {
        if self.0.len() < PROBLEMS_MAX {
            self.0.push((check, text));
        }
    }
}

/// Counters of one run, or of many.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    pub seeds: u64,
    /// Seeds with a problem.
    pub failed: u64,
    /// Encrypted messages that the server has committed.
    pub sent: u64,
    /// Pairs of a message and a device that has decrypted it.
    pub decrypted: u64,
    /// Pairs of a message and a device that may decrypt it, and has not.
    pub waiting: u64,
    /// Pairs in which the device has the ciphertext, but has no right to the key.
    pub without_right: u64,
    pub exceptions: Exceptions,
    pub alarms: u64,
    /// Times that the user of a strict device has confirmed the members of a group.
    pub confirmations: u64,
    pub key_events: u64,
    /// Pairs of a message and somebody who has tried to decrypt it without the right.
    pub attempts: u64,
    /// Frames that a hostile server has changed, and requests that it has invented.
    pub attacks: u64,
    /// Messages that a restore has lost, and that are in the history again.
    pub repeated: u64,
    pub reported_lost: u64,
    /// Lines of timelines that were compared with the log.
    pub lines: u64,
    /// Messages that an agreement has given back by a box.
    pub given_back: u64,
    /// Pairs of an author's device and a message that it has to show as not delivered.
    pub undelivered: u64,
    /// Requests to join an open group.
    pub asked_to_join: u64,
    /// Messages that such a user could read from boxes alone.
    pub handed_over: u64,
}

impl Totals {
    fn add(&mut self, other: &Self) {
        self.seeds += other.seeds;
        self.failed += other.failed;
        self.sent += other.sent;
        self.decrypted += other.decrypted;
        self.waiting += other.waiting;
        self.without_right += other.without_right;
        self.exceptions.add(&other.exceptions);
        self.alarms += other.alarms;
        self.confirmations += other.confirmations;
        self.key_events += other.key_events;
        self.attempts += other.attempts;
        self.attacks += other.attacks;
        self.repeated += other.repeated;
        self.reported_lost += other.reported_lost;
        self.lines += other.lines;
        self.given_back += other.given_back;
        self.undelivered += other.undelivered;
        self.asked_to_join += other.asked_to_join;
        self.handed_over += other.handed_over;
    }
}

impl std::fmt::Display for Totals {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { seeds, sent, decrypted, waiting, alarms, .. } = self;
        writeln!(
            f,
            "{seeds} seeds: {sent} messages sent, {decrypted} decrypted, {waiting} still waiting, {alarms} alarms"
        )?;
        writeln!(f, "unreadable without the right: {}", self.without_right)?;
        write!(f, "{}", self.exceptions)?;
        writeln!(
            f,
            "after restores: {} messages repeated, {} reported lost",
            self.repeated, self.reported_lost
        )?;
        writeln!(f, "timelines: {} lines compared", self.lines)?;
        writeln!(
            f,
            "new identities: {} messages given back, {} not delivered",
            self.given_back, self.undelivered
        )?;
        writeln!(
            f,
            "open groups: {} requests to join, {} messages handed over",
            self.asked_to_join, self.handed_over
        )?;
        let Self { key_events, attempts, attacks, .. } = self;
        write!(
            f,
            "{key_events} key events, {attempts} attempts to decrypt without the right, {attacks} attacks, {} groups \
             confirmed by hand",
            self.confirmations
        )
    }
}

/// Result of running a seed.
#[derive(Debug)]
pub struct Report {
    /// The choices of the seed, as text.
    pub choices: String,
    /// Hash of all events. It is always the same for a seed.
    pub trace: u64,
    pub totals: Totals,
    pub problems: Vec<(Check, String)>,
    /// The switches of the swarm that have had an effect.
    pub acted: BTreeSet<Switch>,
    /// The last events as text. Empty unless the caller has asked for them.
    pub lines: Vec<String>,
}

impl std::fmt::Display for Report {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.lines.iter().try_for_each(|line| writeln!(f, "{line}"))?;
        writeln!(f, "{}\ntrace {:016x}\n{}", self.choices, self.trace, self.totals)?;
        self.problems.iter().try_for_each(|(check, text)| writeln!(f, "violated: {check:?}: {text}"))
    }
}

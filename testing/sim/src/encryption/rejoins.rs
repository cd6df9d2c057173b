//! Checks G6 in worlds with several cells, of which one, some or all are restored from backups of different times.
//!
//! - All of G5 holds for the conversations of the restored cells, and the others lose nothing.
//! - No seq is given out again that has reached an inbox in a cell which has gone on.
//! - A removal that has reached such an inbox holds at once, whoever is online. Only members get messages.
//! - The conversation lists have the newest messages, before anybody writes again.
//! - No account is lost.
//! - Afterwards everybody can write and read, also the whole history.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_core::{ConversationsQuery, Query};
use iris_store_local::SimDisk;
use iris_types::limits::JOURNAL_ENTRY_WAIT_MS;
use iris_types::planted::{Bug, is_planted};
use iris_types::{
    BodyKind, CellId, ConversationId, KeyEventNumber, MembershipStatus, MessageId, Seq, UserId,
};
use iris_worker::rejoin::RejoinError;

use super::choices::{Choices, Server};
use super::messages::{Phase, Standing};
use super::observed_cells::Changes;
use super::restores::{Lost, departure};
use super::{Check, Scenario};
use crate::world::World;
use crate::{CELL_SEEDS_FROM, Options};

/// The first seed of these worlds.
pub const REJOIN_SEEDS_FROM: u64 = 800_000_000_000_000_000;

/// Planted bugs that only these worlds can detect.
pub(super) const BUGS: [Bug; 5] = [
    Bug::SeenSeqsReused,
    Bug::SeenRemovalIgnored,
    Bug::EraNotBegun,
    Bug::ListsNotRefreshed,
    Bug::MovesForgotten,
];

/// Number of times that a rejoin is tried while the faults go on.
const ATTEMPTS_WITH_FAULTS: usize = 3;

/// The disk of a cell at one moment, with the ends of all conversations and key logs.
struct Backup {
    disk: SimDisk,
    ends: BTreeMap<ConversationId, Seq>,
    key_log_ends: BTreeMap<ConversationId, KeyEventNumber>,
    changes: Changes,
}

/// Returns the choices of a seed if its world is one of these.
pub(super) fn draw(seed: u64, server: Server) -> Option<(Choices, Options)> {
    let is_own = (REJOIN_SEEDS_FROM..REJOIN_SEEDS_FROM + CELL_SEEDS_FROM).contains(&seed);
    if server != Server::Honest || !is_own && !BUGS.into_iter().any(is_planted) {
        return None;
    }
    let (choices, options) = Choices::draw(CELL_SEEDS_FROM + seed % CELL_SEEDS_FROM, server);
    let choices = Choices {
        key_backup: true,
        device_changes: 0,
        late_per_cent: 0,
        groups_per_cent: choices.groups_per_cent.max(20),
        wipes: None,
        has_restore: true,
        has_rejoin: true,
        ..choices
    };
    let options = Options {
        cells: options.cells.min(3),
        users: options.users.max(3),
        days_every_ms: 0,
        keeps_homes: true,
        ..options
    };
    Some((choices, options))
}

impl World {
    pub(super) fn run_with_rejoin(&mut self) {
        let traffic_ms = self.options.traffic_ms;
        self.add_people();
        if !self.settle() {
            return;
        }
        let mut cells = Vec::from_iter((0..self.options.cells).map(CellId));
        self.random.shuffle(&mut cells);
        cells.truncate(if self.random.u8(..3) > 0 { 1 } else { self.random.usize(2..=cells.len()) });
        self.plan_faults();
        self.begin_traffic();
        let mut backups = BTreeMap::new();
        for cell in &cells {
            self.pass(self.now + traffic_ms / cells.len() as u64);
            self.wait_until(|world| world.server.is_whole());
            backups.insert(*cell, self.back_up_cell(*cell));
        }
        self.pass(self.now + traffic_ms);
        self.wait_until(|world| world.server.is_whole());
        cells.iter().for_each(|cell| self.lose_cell(*cell));
        // Messages for the lost cells queue up, and their last packets arrive.
        let down_ms = self.random.u64(1_000..traffic_ms);
        self.pass(self.now + down_ms);
        self.wait_until(|world| world.server.is_whole());
        let (lost, acknowledged) = self.restore_cells(backups);
        self.surprise_senders();
        if self.rejoin_all(&cells) {
            if self.random.bool() {
                self.pass(self.now + traffic_ms / 2);
            }
            self.heal();
            self.check_after_rejoin(&lost);
        }
        self.encryption.check_readers(&lost, &acknowledged);
        self.encryption.check_received();
    }

    /// Lets the traffic go on until `is_done`. If the faults keep that from happening, it ends them.
    fn wait_until(&mut self, is_done: impl Fn(&Self) -> bool) {
        for step in 0..2_000 {
            if is_done(self) || !self.can_continue() {
                return;
            }
            if step == 60 {
                self.end_faults();
            }
            self.pass(self.now + 50);
        }
        self.defect(|| "the server does not recover from its faults".to_owned());
    }

    fn back_up_cell(&mut self, cell: CellId) -> Backup {
        self.recorder.note(|| format!("phase: backup of cell {}", cell.0));
        let observed = &self.encryption.cells;
        Backup {
            ends: self.encryption.messages.ends(),
            key_log_ends: observed.key_log_ends.clone(),
            changes: observed.changes.clone(),
            disk: self.copy_disk(cell),
        }
    }

    /// Puts the backups back. Returns what the cells have lost, and the ids of the acknowledged messages among it.
    fn restore_cells(&mut self, backups: BTreeMap<CellId, Backup>) -> (Lost, BTreeSet<MessageId>) {
        let scenario = &mut self.encryption;
        let observed = &mut scenario.cells;
        let backup_of = |conversation: &ConversationId| backups.get(observed.homes.get(conversation)?);
        observed.entries.retain(|(cell, ..)| !backups.contains_key(cell));
        observed.changes.retain(|it| backups.get(&it.0).is_none_or(|backup| backup.changes.contains(it)));
        let mut ends = scenario.messages.ends();
        ends.retain(|conversation, end| {
            let backup = backup_of(conversation);
            *end = backup.and_then(|backup| backup.ends.get(conversation)).copied().unwrap_or_default();
            backup.is_some()
        });
        let mut key_logs = scenario.wire.key_logs.clone();
        key_logs.retain(|(conversation, number), _| {
            backup_of(conversation).is_none_or(|backup| backup.key_log_ends.get(conversation) >= Some(number))
        });
        let mut last_changes = BTreeMap::new();
        for (_, group, user, seq, standing) in &observed.changes {
            let last = last_changes.entry((*group, user.clone())).or_insert((*seq, *standing));
            *last = (*seq, *standing).max(*last);
        }
        let mut lost = scenario.lose(&ends, key_logs);
        for ((group, user), change) in last_changes {
            scenario.keep_seen_departure(&mut lost, group, &user, change);
        }
        let acknowledged = scenario.note_loss(&lost);
        backups.into_iter().for_each(|(cell, backup)| self.replace_disk(cell, backup.disk));
        (lost, acknowledged)
    }

    /// Lets the restored cells rejoin one after the other. Returns `false` if one cannot, or if `iris restore` would
    /// refuse because an account is lost.
    pub(super) fn rejoin_all(&mut self, cells: &[CellId]) -> bool {
        cells.iter().all(|cell| self.repeat(|world, _| world.prepare_rejoin(*cell)))
            && cells.iter().all(|cell| {
                let mut lost_users = Vec::new();
                let has_rejoined = self.repeat(|world, has_faults| {
                    let lasts_ms =
                        (has_faults && world.random.u8(..4) == 0).then(|| world.random.u64(..3_000));
                    lost_users = world.rejoin(*cell, lasts_ms)?.lost_users;
                    Ok(())
                });
                for user in &lost_users {
                    self.encryption.problems.add(Check::G6, format!("the rejoin has lost {user}"));
                }
                has_rejoined && lost_users.is_empty()
            })
    }

    /// Repeats `work` until it succeeds, at last without faults. Its second argument is `true` while they go on.
    fn repeat(&mut self, mut work: impl FnMut(&mut Self, bool) -> Result<(), RejoinError>) -> bool {
        for attempt in 0..=ATTEMPTS_WITH_FAULTS {
            let has_faults = attempt < ATTEMPTS_WITH_FAULTS;
            if !has_faults {
                self.end_faults();
            }
            self.wait_until(|world| world.server.is_up());
            match work(self, has_faults) {
                Ok(()) => return true,
                Err(error @ (RejoinError::Link(_) | RejoinError::Store(_))) if has_faults => {
                    self.recorder.note(|| format!("the rejoin is interrupted: {error}"));
                }
                Err(error) => self.encryption.problems.add(Check::G6, format!("the rejoin fails: {error}")),
            }
        }
        false
    }

    fn check_after_rejoin(&mut self, lost: &Lost) {
        if !self.settle() {
            return;
        }
        self.pass(self.now + JOURNAL_ENTRY_WAIT_MS);
        if !self.settle() {
            return;
        }
        self.check_messages(lost);
        self.check_departures(lost);
        for index in self.encryption.live_devices() {
            self.ask_noted(index, Query::Conversations(ConversationsQuery::default()));
        }
        if self.settle() {
            self.check_lists();
        }
        if self.write_everywhere() && self.read_histories() {
            self.check_histories();
        }
        self.encryption.check_entries();
    }

    /// Checks that each list has its user's conversations with their newest messages, and no others.
    fn check_lists(&mut self) {
        let scenario = &mut self.encryption;
        let newest = scenario.messages.encrypted().map(|message| (message.conversation, message));
        let newest = BTreeMap::from_iter(newest);
        let mut problems = Vec::new();
        for (index, list) in &scenario.cells.lists {
            let user = &self.devices[*index].user;
            for (conversation, message) in &newest {
                let listed = list.iter().find(|item| item.conversation == *conversation);
                if scenario.messages.was_member(*conversation, user, message.seq)
                    && listed.is_none_or(|item| item.last_seq < message.seq)
                {
                    problems.push(format!("the list of {user} has {listed:?} instead of {message}"));
                }
            }
            for item in list.iter().filter(|item| item.with.user().is_none()) {
                if (item.standing == MembershipStatus::Member)
                    != scenario.messages.is_member(item.conversation, user)
                {
                    problems.push(format!("the list of {user} has the wrong membership: {item:?}"));
                }
            }
        }
        problems.into_iter().for_each(|problem| scenario.problems.add(Check::G6, problem));
    }

    /// Checks that each device finds all messages in the history, and decrypts those that were written last.
    fn check_histories(&mut self) {
        let scenario = &mut self.encryption;
        let mut problems = Vec::new();
        for index in scenario.live_devices() {
            let user = &self.devices[index].user;
            let messages = &scenario.messages;
            for message in
                messages.encrypted().filter(|it| messages.was_member(it.conversation, user, it.seq))
            {
                let is_due = messages.text(message.id).is_some_and(|text| text.phase == Phase::Last)
                    && !messages.may_lack_admission(message.conversation, user);
                match scenario.devices[index].read.get(&message.id) {
                    None if !messages.is_member_after(message.conversation, user, message.seq) => {
                        problems.push(format!("the history of d{index} lacks {message}"));
                    }
                    Some(kind) if is_due && *kind != BodyKind::DECRYPTED_TEXT => {
                        problems.push(format!("d{index} reads {message} as {kind:?}"));
                    }
                    _ => {}
                }
            }
        }
        problems.into_iter().for_each(|problem| scenario.problems.add(Check::G6, problem));
    }
}

impl Scenario {
    /// Moves a departure of `user` from `lost` back into the model, if the rejoin has to repeat it. The last argument is the
    /// user's newest change that any cell still knows.
    fn keep_seen_departure(
        &mut self,
        lost: &mut Lost,
        group: ConversationId,
        user: &UserId,
        (seq, standing): (Seq, Standing),
    ) {
        let is_member = self.messages.is_member(group, user);
        let is_listed = is_member || self.messages.is_invited(group, user);
        let place = lost.iter().position(|(message, _)| match standing {
            Standing::Outside => is_listed && (message.conversation, message.seq) == (group, seq),
            // Only somebody who has left can be invited.
            Standing::Invited => {
                is_member && message.seq < seq && departure(message) == Some((group, user.clone()))
            }
            Standing::Member => false,
        });
        if let Some(place) = place {
            self.messages.put_back(lost.remove(place).0);
        }
    }

    /// Checks the inbox entries of all times against the history at the end.
    fn check_entries(&mut self) {
        for (_, conversation, seq, id, user, is_member) in &self.cells.entries {
            let Some(message) = self.messages.at(*conversation, *seq) else { continue }; // It is lost.
            let is_notice = id.to_bytes().ends_with(&[0; 7]);
            if message.id != *id && !is_notice {
                self.problems.add(Check::G6, format!("{message} has the seq of {id}, which {user} has got"));
            } else if *is_member
                && message.body.kind() == BodyKind::ENCRYPTED
                && !self.messages.was_member(*conversation, user, *seq)
            {
                self.problems.add(Check::G6, format!("{user} has got {message} without being a member"));
            }
        }
    }
}

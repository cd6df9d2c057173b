//! The swarm: one world in which each seed turns on its own subset of all features and faults.
//!
//! Features that hold alone can fail where they meet, and a world that always has everything is too busy to show that. So each
//! [`Switch`] is on or off by itself, and every seed ends with the same checks.
//!
//! | file | job |
//! |---|---|
//! | `switches.rs`, `choices.rs` | the switches of a seed, and the options that follow from them |
//! | `agenda.rs` | the rare events of a run, such as a lost phone or a restore, and their times |
//! | `actions.rs` | the things that users do all the time |
//! | `campaign.rs` | runs many seeds, counts the pairs of switches, and shrinks failures |
//! | `command.rs` | prints the results |

mod actions;
mod agenda;
pub mod campaign;
mod choices;
pub mod command;
mod switches;

use iris_types::limits::JOURNAL_ENTRY_WAIT_MS;
use iris_types::planted::Bug;
use iris_types::{Change, ConversationId, Seq};

pub use switches::{Switch, Switches};

use self::agenda::Agenda;
use super::phases::run_world;
use super::restores::Restore;
use super::{Report, Scenario};
use crate::planted::plant;
use crate::world::World;

/// Runs a seed with these switches, and with a planted bug if `bug` is given. The report contains the last `lines_max` events
/// as text.
#[must_use]
pub fn run(seed: u64, switches: &Switches, bug: Option<Bug>, lines_max: usize) -> Report {
    plant(bug);
    let options = choices::options(seed, switches);
    let agenda = Agenda::draw(seed, switches, options.traffic_ms);
    let described = format!("switches: {switches}\n{options}");
    let mut world = World::new(seed, options, lines_max);
    world.encryption =
        Scenario { is_on: true, choices: choices::choices(seed, switches), ..Scenario::default() };
    run_world(world, described, |world| world.run_swarm(agenda))
}

impl Scenario {
    /// Returns `true` in a world of the swarm that has this switch.
    pub(super) fn has(&self, switch: Switch) -> bool {
        self.choices.swarm.as_ref().is_some_and(|switches| switches.has(switch))
    }

    /// Records the switches that have acted by a committed change of a group.
    pub(super) fn note_group_switches(&mut self, group: ConversationId, seq: Seq) {
        let change = self.messages.at(group, seq).and_then(|message| Change::from_body(&message.body).ok());
        let switch = match change {
            Some(Change::Created(_)) => Switch::Groups,
            Some(Change::Policy(policy)) if policy.is_open() => Switch::OpenGroups,
            Some(Change::Added(_) | Change::Joined | Change::Removed(_) | Change::Left(_)) => {
                Switch::MemberChanges
            }
            _ => return,
        };
        let is_open = self.messages.open_histories(group).contains(&true);
        for switch in [switch].into_iter().chain(is_open.then_some(Switch::OpenHistory)) {
            if self.has(switch) {
                self.acted.insert(switch);
            }
        }
    }
}

impl World {
    fn run_swarm(&mut self, agenda: Agenda) {
        self.add_people();
        // Without a key backup, a device reads only what is written after its approval.
        if self.encryption.choices.key_backup || self.settle() {
            self.plan_faults();
            self.begin_traffic();
            let restore = self.follow(agenda);
            self.heal();
            self.end_swarm(restore);
        }
        self.check_secrecy();
        self.encryption.check_admissions();
        self.note_acted_switches();
    }

    /// Lets the world come to rest, has every device read all that it can, and checks what they show.
    fn end_swarm(&mut self, restore: Option<Restore>) {
        if !self.settle() {
            return;
        }
        if let Some(lost) = restore {
            self.pass(self.now + JOURNAL_ENTRY_WAIT_MS);
            if !self.settle() {
                return;
            }
            self.check_messages(&lost.messages);
            self.check_departures(&lost.messages);
            self.encryption.check_readers(&lost.messages, &lost.acknowledged);
        }
        let rests = self.re_key_after_thefts()
            && self.open_by_intruders()
            && self.write_everywhere()
            && self.agree_at_last()
            && self.read_histories()
            && self.open_chats()
            && self.read_timelines()
            && self.read_pins()
            && self.ask_summaries();
        if rests {
            self.check_delivery();
            self.encryption.check_marks_and_lines();
            self.encryption.check_receipts();
            self.check_timelines();
            self.encryption.check_askers();
            self.encryption.check_removed_bodies();
            self.check_silence();
        }
    }

    /// Records the switches that act without an event of their own: faults that have begun, and those that shape the whole run.
    fn note_acted_switches(&mut self) {
        let scenario = &mut self.encryption;
        let begun = choices::FAULTS.iter().filter(|(_, fault, _)| self.begun_faults.contains(fault));
        scenario.acted.extend(begun.map(|(switch, ..)| *switch));
        for switch in [Switch::ScarcePrekeys, Switch::NoKeyBackup, Switch::Cluster, Switch::Regions] {
            if scenario.has(switch) && scenario.totals.sent > 0 {
                scenario.acted.insert(switch);
            }
        }
    }
}

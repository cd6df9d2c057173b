//! Takes the steps of one plan.

use std::collections::BTreeSet;
use std::path::PathBuf;

use anyhow::{Context, Result};
use iris_stdio::print_line;
use tempfile::TempDir;

use super::allowance::Allowance;
use super::clock::DAY_S;
use super::fault::{Fault, Kind};
use super::plan::{Plan, Step};
use super::world::World;
use super::{accidents, actions, files, judge};

/// The binaries of a run, and its output.
pub(super) struct Runner {
    pub(super) iris: PathBuf,
    /// The binary with which a plan begins that has an upgrade.
    pub(super) previous: Option<PathBuf>,
    pub(super) prints_steps: bool,
}

pub(super) struct Outcome {
    /// The faults, each with the number of steps that lead to it.
    pub(super) faults: Vec<(usize, Fault)>,
    pub(super) days: i64,
    pub(super) messages: usize,
    pub(super) allowances: BTreeSet<Allowance>,
    /// The folder with all logs and data.
    pub(super) folder: TempDir,
}

impl Runner {
    /// Runs a plan to its end, or to the first fault after which the ledger no longer holds.
    pub(super) fn run(&self, plan: &Plan) -> Result<Outcome> {
        let folder = tempfile::Builder::new().prefix("iris-years-").tempdir()?;
        let first = if plan.steps.contains(&Step::Upgrade) {
            self.previous.as_ref().context("a plan with an upgrade needs --previous")?
        } else {
            &self.iris
        };
        let mut world = World::begin(folder.path(), plan.setup, first).context("cannot set the server up")?;
        let mut faults = Vec::new();
        for (number, step) in (1..).zip(&plan.steps) {
            if self.prints_steps {
                print_line!(
                    "  {number}, day {}: {}",
                    world.ledger.now_s / DAY_S,
                    serde_json::to_string(step)?
                );
            }
            let mut result = self.take(&mut world, step);
            if result.is_ok() && (is_judged(step) || number == plan.steps.len()) {
                result = judge::all(&mut world);
            }
            faults.extend(world.faults.drain(..).map(|fault| (number, fault)));
            if let Err(error) = result {
                let fault =
                    error.downcast().unwrap_or_else(|error| Kind::StepFailed.because(format!("{error:#}")));
                faults.push((number, fault));
                break;
            }
        }
        let days = world.ledger.now_s / DAY_S;
        Ok(Outcome {
            faults,
            days,
            messages: world.ledger.messages.len(),
            allowances: world.allowances,
            folder,
        })
    }

    fn take(&self, world: &mut World, step: &Step) -> Result<()> {
        match step.clone() {
            Step::Send(draft) => actions::send(world, draft),
            Step::Delete { pick } => actions::delete(world, pick),
            Step::Retention { days } => actions::set_retention(world, days),
            Step::Quiet { days } => super::quiet::begin(world, days),
            Step::Organise => super::organisation::change(world),
            Step::Revoke => actions::revoke_phone(world),
            Step::Erase => actions::erase_leaver(world),
            Step::Pass { days } => world.pass(i64::from(days) * DAY_S),
            Step::Outage { days } => actions::outage(world, days),
            Step::BackUp { keep } => world.back_up(keep),
            Step::Restore { pick } => actions::restore(world, pick),
            Step::Rehearse { pick, days, tries_erasure, has_flag } => {
                actions::rehearse(world, pick, days, tries_erasure, has_flag)
            }
            Step::RotateMasterKey => actions::rotate_master_key(world),
            Step::RotateDataKey => actions::rotate_data_key(world),
            Step::Move(setup) => actions::move_to(world, setup),
            Step::MoveFiles => files::change_store(world),
            Step::RemoveFiles { author } => files::remove(world, author),
            Step::Upgrade => actions::upgrade(world, &self.iris),
            Step::Kill => accidents::kill(world),
            Step::WrongClock { days_ahead, at_boot, meanwhile } => {
                accidents::wrong_clock(world, days_ahead, at_boot, &meanwhile)
            }
            Step::EmptyStore { is_lost, meanwhile } => accidents::empty_store(world, is_lost, &meanwhile),
            Step::DamagedFile { pick, damage, restores, meanwhile } => {
                accidents::damaged_file(world, pick, damage, restores, &meanwhile)
            }
            Step::DamagedBackup { pick, damage } => files::damaged_copy(world, pick, damage),
            Step::FullDisk { meanwhile } => accidents::full_disk(world, &meanwhile),
            Step::FailingBucket { status, meanwhile } => accidents::failing_bucket(world, status, &meanwhile),
            Step::StaleCopy => accidents::stale_copy(world),
            Step::ReturningOriginal { days } => accidents::returning_original(world, days),
            Step::LeakedSecret => accidents::leaked_secret(world),
            Step::EmptyDatabase => accidents::empty_database(world),
        }
    }
}

/// Returns `true` if all invariants are checked after the step. After the others, the next step meets their unfinished work.
const fn is_judged(step: &Step) -> bool {
    !matches!(
        step,
        Step::Send(_)
            | Step::Delete { .. }
            | Step::Retention { .. }
            | Step::RemoveFiles { .. }
            | Step::Quiet { .. }
            | Step::Organise
            | Step::Revoke
            | Step::Erase
            | Step::Pass { days: ..7 }
            | Step::BackUp { .. }
            | Step::RotateMasterKey
            | Step::RotateDataKey
    )
}

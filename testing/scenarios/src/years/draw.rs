//! Draws a plan from a seed. Each seed has only some kinds of steps, so that any two of them meet often in some seeds.

use clap::ValueEnum;
use fastrand::Rng;

use super::plan::{Chat, Damage, Draft, Engine, Meanwhile, Person, Plan, Setup, Step, Store};

/// Kind of a step that a seed may lack. All seeds send, back up and let time pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum Kind {
    Delete,
    Timer,
    Retention,
    Revoke,
    Erase,
    Outage,
    Restore,
    Rehearse,
    RotateMasterKey,
    RotateDataKey,
    Move,
    MoveFiles,
    RemoveFiles,
    Upgrade,
    Kill,
    WrongClock,
    EmptyStore,
    DamagedFile,
    DamagedBackup,
    FullDisk,
    FailingBucket,
    StaleCopy,
    ReturningOriginal,
    LeakedSecret,
    EmptyDatabase,
    Quiet,
    Organise,
}

/// Kinds that may come before an upgrade. The others would find the faults of the earlier release.
const BEFORE_UPGRADE: [Kind; 7] =
    [Kind::Delete, Kind::Timer, Kind::Retention, Kind::Revoke, Kind::Erase, Kind::RotateDataKey, Kind::Kill];
/// Days that pass in one step. They lie on both sides of the server's periods: 3, 5, 7 and 30 days.
const DAYS: [u32; 8] = [1, 2, 4, 6, 8, 35, 120, 370];

/// Returns the plan of `seed` with `length` steps, none of which is of a kind in `without`.
pub(super) fn plan(seed: u64, length: usize, without: &[Kind]) -> Plan {
    let mut dice = Dice(Rng::with_seed(seed));
    let setup = dice.setup();
    let mut kinds = Kind::value_variants().to_vec();
    kinds.retain(|kind| dice.0.bool() && !without.contains(kind));
    let mut steps = Vec::new();
    if kinds.contains(&Kind::Upgrade) {
        let early: Vec<Kind> = BEFORE_UPGRADE.into_iter().filter(|kind| kinds.contains(kind)).collect();
        steps.resize_with(length / 5, || dice.step(&early));
        steps.push(dice.step_of(Kind::Upgrade));
        kinds.retain(|kind| *kind != Kind::Upgrade);
    }
    steps.resize_with(length, || dice.step(&kinds));
    Plan { setup, steps }
}

struct Dice(Rng);

impl Dice {
    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.0.usize(..choices.len())]
    }

    fn setup(&mut self) -> Setup {
        let engine = self.one_of(&[Engine::Files, Engine::Postgres]);
        Setup { engine, store: self.one_of(&[Store::Directory, Store::Bucket]) }
    }

    fn step(&mut self, kinds: &[Kind]) -> Step {
        match self.0.u8(..100) {
            0..16 => Step::Pass { days: self.one_of(&DAYS) },
            16..26 => Step::BackUp { keep: self.one_of(&[2, 4, 100]) },
            26..66 if !kinds.is_empty() => {
                let kind = self.one_of(kinds);
                self.step_of(kind)
            }
            _ => Step::Send(self.draft()),
        }
    }

    fn step_of(&mut self, kind: Kind) -> Step {
        let pick = self.one_of(&[0, 0, 1, 2, 5, 17]);
        let few_days = self.one_of(&[0, 1, 4, 8]);
        let choice = self.0.bool();
        let meanwhile = self.meanwhile();
        let damage = self.one_of(&[Damage::FlippedBit, Damage::CutShort, Damage::Removed]);
        match kind {
            Kind::Delete => Step::Delete { pick },
            Kind::Timer => {
                Step::Send(Draft { timer_hours: Some(self.one_of(&[24, 168, 2_160])), ..self.draft() })
            }
            Kind::Retention => Step::Retention { days: self.one_of(&[None, Some(30), Some(180)]) },
            Kind::Quiet => Step::Quiet { days: self.one_of(&DAYS) },
            Kind::Organise => Step::Organise,
            Kind::Revoke => Step::Revoke,
            Kind::Erase => Step::Erase,
            Kind::Outage => Step::Outage { days: self.one_of(&[1, 6, 40]) },
            Kind::Restore => Step::Restore { pick: choice.then_some(pick) },
            Kind::Rehearse => {
                Step::Rehearse { pick, days: few_days, tries_erasure: choice, has_flag: self.0.u8(..3) == 0 }
            }
            Kind::RotateMasterKey => Step::RotateMasterKey,
            Kind::RotateDataKey => Step::RotateDataKey,
            Kind::Move => Step::Move(self.setup()),
            Kind::MoveFiles => Step::MoveFiles,
            Kind::RemoveFiles => Step::RemoveFiles { author: self.one_of(&Person::ALL) },
            Kind::Upgrade => Step::Upgrade,
            Kind::Kill => Step::Kill,
            Kind::WrongClock => Step::WrongClock {
                days_ahead: self.one_of(&[-365, 40, 365, 365]),
                at_boot: choice,
                meanwhile,
            },
            Kind::EmptyStore => Step::EmptyStore { is_lost: choice, meanwhile },
            Kind::DamagedFile => Step::DamagedFile { pick, damage, restores: choice, meanwhile },
            Kind::DamagedBackup => Step::DamagedBackup { pick, damage },
            Kind::FullDisk => Step::FullDisk { meanwhile },
            Kind::FailingBucket => Step::FailingBucket { status: self.one_of(&[403, 503]), meanwhile },
            Kind::StaleCopy => Step::StaleCopy,
            Kind::ReturningOriginal => Step::ReturningOriginal { days: few_days },
            Kind::LeakedSecret => Step::LeakedSecret,
            Kind::EmptyDatabase => Step::EmptyDatabase,
        }
    }

    fn draft(&mut self) -> Draft {
        Draft {
            author: self.one_of(&Person::ALL),
            chat: self.one_of(&[Chat::Direct, Chat::Group]),
            // The larger file has two parts.
            file_bytes: self.one_of(&[None, None, None, None, Some(20_000), Some(20_000), Some(1_100_000)]),
            timer_hours: None,
        }
    }

    /// Returns the events during an accident, which lasts at most two days.
    fn meanwhile(&mut self) -> Vec<Meanwhile> {
        use Meanwhile::{BackUp, Connect, Hours, Restart};
        (0..self.0.u8(..=4))
            .map(|_| self.one_of(&[BackUp, BackUp, Connect, Hours(2), Hours(12), Restart]))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn seed_gives_one_plan_which_its_file_keeps() {
        for seed in 0..40 {
            let text = plan(seed, 100, &[]).to_text().unwrap();
            assert_eq!(Plan::parse(&text).unwrap(), plan(seed, 100, &[]));
            assert_eq!(text.lines().count(), 101);
        }
    }

    #[test]
    fn hundred_steps_take_about_three_years() {
        let steps = (0..100).flat_map(|seed| plan(seed, 100, &[]).steps);
        let days: u32 = steps.map(|step| if let Step::Pass { days } = step { days } else { 0 }).sum();
        assert!((900..1_300).contains(&(days / 100)), "{days}");
    }

    #[test]
    fn kinds_can_be_left_out() {
        let has_kill = |without| (0..20).any(|seed| plan(seed, 100, without).steps.contains(&Step::Kill));
        assert!(has_kill(&[]) && !has_kill(&[Kind::Kill]));
    }
}

//! Tests of the stored settled time, with cores whose clocks the test sets.

#![allow(clippy::unwrap_used)]

use iris_admin::problem::Severity;
use iris_store::memory::MemoryEngine;
use iris_types::Format;
use iris_types::placement::VnodeCount;
use iris_worker::{ClusterId, Generation};

use super::*;

const DAY: u64 = 86_400_000;
const CREATED: u64 = 20_000;

struct Machine {
    keeper: Timekeeper,
    clocks: Arc<Mutex<(Timestamp, Monotonic)>>,
}

impl Machine {
    /// Starts a core whose wall clock shows `day`, counted from the creation of the data.
    fn start(engine: &Engine, generation: u16, day: u64) -> Self {
        let cell = Cell {
            format: Format::NEWEST,
            number: 0,
            cells: 1,
            region: None,
            generation: Generation(generation),
            cluster: ClusterId([1; 8]),
            vnodes: VnodeCount::new(1).unwrap(),
            created: Timestamp(CREATED * DAY),
            first_format: None,
        };
        let clocks = Arc::new(Mutex::new((Timestamp((CREATED + day) * DAY), Monotonic(0))));
        let shared = Arc::clone(&clocks);
        let keeper = Timekeeper::open(engine, &cell, Arc::new(move || *shared.lock().unwrap())).unwrap();
        Self { keeper, clocks }
    }

    fn pass(&self, ms: u64) {
        let mut clocks = self.clocks.lock().unwrap();
        *clocks = (clocks.0.plus_millis(ms), clocks.1.plus_millis(ms));
    }

    /// Runs for some days. Returns the settled day, and the severity of the problem.
    fn run(&self, engine: &Engine, days: u64) -> (u64, Option<Severity>) {
        self.pass(days * DAY);
        assert!(self.keeper.exchange(engine, &[], true).unwrap());
        (self.keeper.settled().get().0 / DAY - CREATED, self.keeper.problem().map(|problem| problem.severity))
    }
}

#[test]
fn wait_after_a_boot_in_a_wrong_year_goes_on_across_restarts() {
    let engine = MemoryEngine::new().engine();
    assert_eq!(Machine::start(&engine, 0, 0).run(&engine, 10), (10, None));
    assert_eq!(Machine::start(&engine, 0, 375).run(&engine, 1), (11, Some(Severity::Warning)));
    let machine = Machine::start(&engine, 0, 376);
    assert_eq!(machine.run(&engine, 1), (12, Some(Severity::Warning)));
    let text = machine.keeper.problem().unwrap().text;
    assert!(text.contains("by 365 days") && text.contains("24 hours more"), "{text}");
    assert_eq!(machine.run(&engine, 1), (378, None));
}

#[test]
fn data_of_an_earlier_release_and_restored_data_wait_without_a_warning() {
    let engine = MemoryEngine::new().engine();
    assert_eq!(Machine::start(&engine, 0, 100).run(&engine, 2), (2, Some(Severity::Notice)));
    let restored = Machine::start(&engine, 1, 200);
    assert_eq!(restored.run(&engine, 2), (4, Some(Severity::Notice)));
    assert_eq!(restored.run(&engine, 1), (203, None));
}

#[test]
fn confirmation_reaches_other_cores_but_does_not_cover_one_with_another_clock() {
    let engine = MemoryEngine::new().engine();
    Machine::start(&engine, 0, 0).run(&engine, 0);
    let [asked, same, wrong] = [40, 40, 405].map(|day| Machine::start(&engine, 0, day));
    assert_eq!(same.run(&engine, 0), (0, Some(Severity::Warning)));
    asked.keeper.confirm(&engine, &[]).unwrap();
    assert_eq!(wrong.run(&engine, 0), (40, Some(Severity::Warning)));
    assert_eq!(Machine::start(&engine, 0, 40).keeper.problem(), None);
    assert_eq!([same, asked].map(|machine| machine.run(&engine, 0)), [(40, None); 2]);
}

#[test]
fn new_retention_counts_its_hour_down() {
    let engine = MemoryEngine::new().engine();
    let machine = Machine::start(&engine, 0, 0);
    let countdown = || machine.keeper.retention_countdown(&engine).unwrap();
    assert_eq!(countdown(), None);
    for left in ["in 60 minutes", "in 30 minutes"] {
        machine.keeper.note_retention(Some(30));
        assert!(countdown().unwrap().starts_with(left));
        machine.pass(RETENTION_CAUTION_MS / 2);
    }
    assert_eq!(countdown(), None);
}

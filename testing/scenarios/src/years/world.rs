//! All parts of a run, and the passing of time.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use anyhow::{Result, ensure};

use super::allowance::Allowance;
use super::backups::Backups;
use super::clock::{DAY_S, HOUR_S, poll};
use super::fault::Fault;
use super::ledger::Ledger;
use super::people::{Member, People};
use super::plan::{Person, Setup};
use super::server::Server;
use super::site::Site;

/// Number of backups to keep that removes none.
pub(super) const KEEP_ALL: usize = 1_000;
/// Greatest step of the clocks for which the server has to do all its timed work.
const TICK_S: i64 = 12 * HOUR_S;
/// Length of the end of a long period that passes in ticks. The time before it passes at once.
const TICKED_S: i64 = 8 * DAY_S;
/// Real time after which the clocks move on although a server is still busy.
const REST_MAX: Duration = Duration::from_secs(5);
/// Metrics that grow while a server works on its data.
const WORK: [&str; 3] = ["iris_commits_total", "iris_runs_written_bytes_total", "iris_purges_total"];

pub(super) struct World {
    pub(super) people: People,
    /// The real server.
    pub(super) server: Server,
    /// The stopped server that the last restore has replaced.
    pub(super) replaced: Option<Server>,
    /// A server that runs beside the real one, and that nobody uses.
    pub(super) copy: Option<Server>,
    pub(super) site: Site,
    pub(super) backups: Backups,
    pub(super) ledger: Ledger,
    /// `true` while an accident lasts.
    pub(super) has_accident: bool,
    /// `true` once Alice has set a pause. Before that, her devices may be of a release that has none.
    pub(super) has_been_quiet: bool,
    /// Faults after which the run can go on, because the ledger is still right.
    pub(super) faults: Vec<Fault>,
    /// The allowances that have applied to a message so far.
    pub(super) allowances: BTreeSet<Allowance>,
    clock_error_s: i64,
}

impl World {
    /// Starts a server in the empty `directory`, lets its users meet, and makes a first backup.
    pub(super) fn begin(directory: &Path, setup: Setup, program: &Path) -> Result<Self> {
        let mut site = Site::new(directory, program)?;
        let mut world = Self {
            people: People::new(directory, program)?,
            server: site.first_server(setup)?,
            replaced: None,
            copy: None,
            site,
            backups: Backups::new(directory)?,
            ledger: Ledger::default(),
            has_accident: false,
            has_been_quiet: false,
            faults: Vec::new(),
            allowances: BTreeSet::new(),
            clock_error_s: 0,
        };
        world.start()?;
        world.people.meet(&world.server)?;
        world.back_up(KEEP_ALL)?;
        Ok(world)
    }

    pub(super) fn laptop(&mut self, person: Person) -> Result<&mut Member> {
        self.people.laptop(&self.server, person)
    }

    pub(super) fn start(&mut self) -> Result<()> {
        self.server.start()?;
        self.backups.note_new(&self.server, &self.ledger)
    }

    pub(super) fn stop(&mut self) -> Result<()> {
        self.people.switch_off()?;
        self.server.stop()
    }

    pub(super) fn back_up(&mut self, keep: usize) -> Result<()> {
        let output = self.backups.try_make(&self.server, &self.ledger, keep)?;
        ensure!(output.has_succeeded, "the backup has failed: {}", output.text.trim());
        Ok(())
    }

    /// Makes the date of the servers wrong by `seconds`, or right with 0.
    pub(super) fn set_clock_error(&mut self, seconds: i64) -> Result<()> {
        self.people.switch_off()?;
        self.clock_error_s = seconds;
        self.site.clock.set(self.ledger.now_s, seconds)
    }

    /// Lets time pass, with all devices switched off.
    pub(super) fn pass(&mut self, seconds: i64) -> Result<()> {
        self.people.switch_off()?;
        self.wait_for_rest()?;
        let mut left_s = seconds;
        while left_s > 0 {
            let step_s = if left_s > TICKED_S { left_s - TICKED_S } else { left_s.min(TICK_S) };
            if self.server.is_running() {
                let is_paused = self.is_paused_by_a_copy()?;
                self.ledger.run_for(step_s, !self.has_accident && !is_paused && step_s <= TICK_S);
            } else {
                self.ledger.now_s += step_s;
            }
            self.site.clock.set(self.ledger.now_s, self.clock_error_s)?;
            self.people.clock.set(self.ledger.now_s, 0)?;
            self.wait_for_rest()?;
            left_s -= step_s;
        }
        Ok(())
    }

    /// Returns `true` if a copy runs, and the server warns that it deletes no files because of that.
    fn is_paused_by_a_copy(&mut self) -> Result<bool> {
        let is_about_files =
            |alarm: &String| alarm.starts_with("ownership") && alarm.contains("the file store");
        let is_paused = self.copy.is_some() && self.server.alarms()?.iter().any(is_about_files);
        if is_paused {
            self.allowances.insert(Allowance::CopyRuns);
        }
        Ok(is_paused)
    }

    /// Waits until the servers' threads sleep, and their counters stand still. To a server that is still working, the next
    /// step of the clocks looks like a suspended machine, which it has to bear, too.
    fn wait_for_rest(&self) -> Result<()> {
        let running = || [&self.server].into_iter().chain(&self.copy).filter(|server| server.is_running());
        let mut counts = Vec::new();
        let is_at_rest = || {
            let is_busy = running().any(Server::is_busy);
            let work: u64 = running().map(|server| server.metric(&WORK)).sum::<Result<_>>()?;
            let count = work + self.site.buckets.requests();
            let stands_still = counts.ends_with(&[count, count]);
            counts.push(count);
            Ok(running().next().is_none() || (stands_still && !is_busy))
        };
        poll(REST_MAX, is_at_rest).map(drop)
    }
}

//! Causes a fault, measures its effects, and heals it.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write as _};

use anyhow::{Result, bail, ensure};
use iris_bench::clock::Stopwatch;
use iris_types::placement::name_hash;
use rustix::process::Signal;

use super::clients::Shared;
use super::cluster::{Cluster, Ownership, Status};
use super::machines::{
    self, CORES, DATABASES, EDGES, FOURTH_CORE, Machine, PATIENCE_S, wait_at_most, wait_until,
};
use super::plan::{Fault, Kind};
use super::report::Outcome;
use super::setup;

/// Length of a period in which the clients send to all cores and through both edges. When its messages have arrived,
/// the cluster works.
const SAMPLE_MS: u64 = 1_000;

pub(super) struct Injector<'a> {
    cluster: Cluster,
    clients: &'a Shared,
    clock: Stopwatch,
    random: fastrand::Rng,
    /// The fault that is under way.
    current: Outcome,
    outcomes: Vec<Outcome>,
}

/// Function that tells if the other nodes have noticed a fault.
type Noticed<'a> = &'a dyn Fn(&Cluster) -> Result<bool>;

impl<'a> Injector<'a> {
    pub(super) fn new(cluster: Cluster, clients: &'a Shared, clock: Stopwatch) -> Self {
        let (random, current) = (fastrand::Rng::with_seed(0), Outcome::new(Kind::KillCore));
        Self { cluster, clients, clock, random, current, outcomes: Vec::new() }
    }

    pub(super) fn into_outcomes(self) -> Vec<Outcome> {
        self.outcomes
    }

    /// Causes a fault and heals it. Returns when the cluster is whole and messages arrive again.
    pub(super) fn cause(&mut self, Fault { kind, seconds, seed }: Fault) -> Result<&Outcome> {
        (self.random, self.current) = (fastrand::Rng::with_seed(seed), Outcome::new(kind));
        if self.outcomes.is_empty() {
            self.wait_for_messages()?;
        }
        match kind {
            Kind::KillCore => self.kill_core(),
            Kind::KillEdge => self.kill_edge(),
            Kind::KillStandby | Kind::KillPrimary => self.kill_database(kind == Kind::KillPrimary),
            Kind::FreezeCore => self.freeze_core(seconds),
            Kind::FreezeEdge => self.freeze_edge(seconds),
            Kind::StopCore => self.stop_core(),
            Kind::CutCores | Kind::CutEdge | Kind::CutDatabase => self.cut(kind, seconds),
            Kind::StepClock => self.step_clock(seconds),
            Kind::FillDisk => self.fill_disk(seconds),
            Kind::RestartAll | Kind::Blackout | Kind::DropStandbys => self.restart_all(kind),
            Kind::Join => self.join(),
        }?;
        self.cluster.wait_until_whole()?;
        self.wait_for_messages()?;
        self.current.waits = self.clients.timeline().take_longest();
        if matches!(
            kind,
            Kind::KillEdge | Kind::FreezeEdge | Kind::RestartAll | Kind::Blackout | Kind::DropStandbys
        ) {
            self.clients.restart_clients();
            self.wait_for_messages()?;
        }
        self.outcomes.push(self.current.clone());
        Ok(&self.current)
    }

    fn now_ms(&self) -> u64 {
        self.clock.micros() / 1_000
    }

    fn choose(&mut self, machines: &[Machine]) -> Machine {
        machines[self.random.usize(..machines.len())]
    }

    /// Chooses a core, and waits until it has vnodes: without any, its failure would show nothing.
    fn choose_owner(&mut self) -> Result<Machine> {
        let core = self.choose(&CORES);
        self.cluster.wait_for_status(&format!("{core} has vnodes"), |status| status.has_vnodes(core))?;
        Ok(core)
    }

    /// Marks the beginning of the fault.
    fn begin(&mut self, description: String) {
        self.clients.timeline().take_longest();
        (self.current.description, self.current.began_ms) = (description, self.now_ms());
        self.current.began_at = iris_bench::clock::wall();
    }

    /// Waits until the messages of the next moments, and all earlier ones, have arrived.
    fn wait_for_messages(&mut self) -> Result<()> {
        let until_ms = self.now_ms() + SAMPLE_MS;
        wait_until("all messages are acknowledged and shown", || {
            self.cluster.must_run()?;
            Ok(self.clients.timeline().is_complete_until(until_ms))
        })
    }

    /// Waits for at most `seconds` until the fault is noticed, and records that time.
    fn watch(&mut self, seconds: u64, noticed: Noticed<'_>) -> Result<()> {
        let is_noticed =
            wait_at_most(seconds, || self.cluster.must_run().and_then(|()| noticed(&self.cluster)))?;
        let elapsed_ms = self.now_ms() - self.current.began_ms;
        (self.current.noticed_ms, self.current.watched_ms) = (is_noticed.then_some(elapsed_ms), elapsed_ms);
        Ok(())
    }

    /// Lets the fault last until `seconds` after its beginning.
    fn hold(&mut self, seconds: u64) -> Result<()> {
        let until_ms = self.current.began_ms + seconds * 1_000;
        wait_at_most(seconds, || self.cluster.must_run().map(|()| self.now_ms() >= until_ms)).map(drop)
    }

    /// Kills a machine's processes. Starts them again only when the cluster works without them.
    fn kill(&mut self, machine: Machine, noticed: Noticed<'_>) -> Result<()> {
        self.begin(machine.to_string());
        if let Machine::Database(_) = machine {
            machine.unplug()?;
        }
        self.cluster.processes.kill(machine)?;
        self.watch(PATIENCE_S, noticed)?;
        self.wait_for_messages()?;
        self.cluster.boot(machine)
    }

    fn kill_core(&mut self) -> Result<()> {
        let core = self.choose_owner()?;
        self.kill(core, &|_| Ok(is_given_up(core)))
    }

    fn kill_edge(&mut self) -> Result<()> {
        let edge = self.choose(&EDGES);
        self.kill(edge, &|cluster| has_no_link(cluster, &CORES, edge))
    }

    fn kill_database(&mut self, is_primary: bool) -> Result<()> {
        let primary = self.cluster.primary()?;
        if is_primary {
            let is_other = |name: String| !name.contains(&primary.address().to_string());
            self.kill(primary, &|_| {
                Ok(Status::of(CORES[0]).and_then(|status| status.primary).is_some_and(is_other))
            })?;
        } else {
            let standby = self.choose(&without(&DATABASES, primary));
            self.begin(standby.to_string());
            standby.unplug()?;
            self.cluster.processes.kill(standby)?;
            self.wait_for_messages()?;
            self.cluster.boot(standby)?;
        }
        self.cluster.primary().map(drop)
    }

    /// Freezes a machine's processes, and returns after `seconds` without resuming them.
    fn freeze(&mut self, machine: Machine, seconds: u64, noticed: Noticed<'_>) -> Result<()> {
        self.begin(format!("{machine} for {seconds} s"));
        ensure!(machine.signal(Signal::STOP)? > 0, "{machine} has no process");
        self.watch(seconds, noticed)?;
        self.hold(seconds)
    }

    /// Freezes a core and resumes it. Checks in the database that no log that was sealed meanwhile gets another chunk.
    fn freeze_core(&mut self, seconds: u64) -> Result<()> {
        let core = self.choose_owner()?;
        let primary = self.cluster.primary()?;
        let before = sealed_logs(primary)?;
        self.freeze(core, seconds, &|_| Ok(is_given_up(core)))?;
        let sealed = sealed_logs(primary)?;
        core.signal(Signal::CONT)?;
        self.cluster.wait_until_whole()?;
        self.wait_for_messages()?;
        let after = sealed_logs(primary)?;
        let is_unchanged = sealed.is_subset(&after) && after.iter().all(|log| log.ends_with("|0"));
        ensure!(is_unchanged, "a sealed log has changed after {core} resumed: {sealed:?} became {after:?}");
        if sealed.len() > before.len() {
            self.current.description += ", no chunk after the seal";
        }
        Ok(())
    }

    fn freeze_edge(&mut self, seconds: u64) -> Result<()> {
        let edge = self.choose(&EDGES);
        self.freeze(edge, seconds, &|cluster| has_no_link(cluster, &CORES, edge))?;
        edge.signal(Signal::CONT).map(drop)
    }

    fn stop_core(&mut self) -> Result<()> {
        let core = self.choose_owner()?;
        self.begin(core.to_string());
        self.terminate(core)?;
        self.wait_for_messages()?;
        self.cluster.boot(core)
    }

    /// Sends SIGTERM to a core, and waits until it has ended without an error.
    fn terminate(&mut self, core: Machine) -> Result<()> {
        core.signal(Signal::TERM)?;
        wait_until(&format!("{core} has stopped"), || match self.cluster.processes.take_ended() {
            Some((machine, status)) if machine != core || !status.success() => {
                bail!("{machine} has ended with {status}")
            }
            ended => Ok(ended.is_some()),
        })
    }

    fn cut(&mut self, kind: Kind, seconds: u64) -> Result<()> {
        let core = self.choose_owner()?;
        let others = match kind {
            Kind::CutCores => vec![self.choose(&without(&CORES, core))],
            Kind::CutEdge => vec![self.choose(&EDGES)],
            _ => DATABASES.to_vec(),
        };
        let (outwards, inwards, direction) =
            [(true, false, "to"), (false, true, "from"), (true, true, "to and from")][self.random.usize(..3)];
        let names: Vec<String> = others.iter().map(Machine::to_string).collect();
        self.begin(format!("{core} {direction} {} for {seconds} s", names.join(", ")));
        for other in &others {
            outwards.then(|| other.ignore(core)).transpose()?;
            inwards.then(|| core.ignore(*other)).transpose()?;
        }
        match kind {
            Kind::CutDatabase => self.watch(seconds, &|_| Ok(is_given_up(core))),
            _ => self.watch(seconds, &|cluster| has_no_link(cluster, &others, core)),
        }?;
        self.hold(seconds)?;
        others.into_iter().chain([core]).try_for_each(Machine::reconnect)
    }

    fn step_clock(&mut self, seconds: u64) -> Result<()> {
        let core = self.choose_owner()?;
        // Logins are refused from a difference of a minute on.
        let offset_s = self.random.i64(5..=45) * if self.random.bool() { 1 } else { -1 };
        self.begin(format!("{core} by {offset_s:+} s for {seconds} s"));
        setup::set_clock(core, offset_s)?;
        self.hold(seconds)?;
        setup::set_clock(core, 0)?;
        self.hold(seconds + 2)
    }

    fn fill_disk(&mut self, seconds: u64) -> Result<()> {
        let primary = self.cluster.primary()?;
        let (disk, ballast) = (setup::path(primary, "disk"), setup::path(primary, "disk/ballast"));
        let resize = |size: &str| {
            machines::run(machines::command(&format!("mount -o remount,size={size}")).arg(&disk))
        };
        // The disk is shrunk first, because its contents take memory.
        let blocks = rustix::fs::statvfs(&disk)?;
        resize(&((blocks.f_blocks - blocks.f_bfree) * blocks.f_frsize + (32 << 20)).to_string())?;
        self.begin(format!("{primary} for {seconds} s"));
        let filled = io::copy(&mut io::repeat(0), &mut File::create(&ballast)?);
        ensure!(
            filled.is_err_and(|error| error.kind() == ErrorKind::StorageFull),
            "cannot fill {}",
            disk.display()
        );
        self.hold(seconds)?;
        fs::remove_file(ballast)?;
        resize(setup::DISK_SIZE)?;
        self.cluster.primary().map(drop)
    }

    fn restart_all(&mut self, kind: Kind) -> Result<()> {
        let is_blackout = kind != Kind::RestartAll;
        let primary = self.cluster.primary()?;
        self.begin(format!("with {primary} as the primary"));
        if is_blackout {
            without(&DATABASES, primary).into_iter().try_for_each(|standby| standby.ignore(primary))?;
            if kind == Kind::DropStandbys {
                drop_standbys(primary)?;
            }
            self.hold(2)?;
            machines::regular().try_for_each(Machine::unplug)?;
        }
        machines::regular().try_for_each(|machine| machine.signal(Signal::KILL).map(drop))?;
        machines::regular().try_for_each(|machine| self.cluster.processes.kill(machine))?;
        let mut first = machines::regular().filter(|machine| !is_blackout || *machine != primary);
        first.try_for_each(|machine| self.cluster.boot(machine))?;
        // A core exits if the database is not ready. It is started again after a second, as a service manager would.
        wait_until("all cores have started", || {
            wait_at_most(1, || Ok(false))?;
            let ended: Vec<_> = std::iter::from_fn(|| self.cluster.processes.take_ended()).collect();
            for (machine, status) in ended {
                ensure!(
                    CORES.contains(&machine) && status.code() == Some(1),
                    "{machine} has ended with {status}"
                );
                self.cluster.boot(machine)?;
            }
            Ok(CORES.into_iter().all(|core| Status::of(core).is_some()))
        })?;
        if is_blackout {
            self.cluster.boot(primary)?;
        }
        self.cluster.primary().map(drop)
    }

    fn join(&mut self) -> Result<()> {
        let before =
            self.cluster.wait_for_status("the vnodes are settled", |status| status.unsettled == 0)?;
        self.begin(FOURTH_CORE.to_string());
        self.cluster.boot(FOURTH_CORE)?;
        let has_its_share = |status: &Status| status.has_vnodes(FOURTH_CORE) && status.unsettled == 0;
        let after = self.cluster.wait_for_status("the fourth core has its vnodes", has_its_share)?;
        let moved = check_moves(&before.vnodes, &after.vnodes)?;
        self.current.description = format!("{FOURTH_CORE} gets {moved} of {} vnodes", after.vnodes.len());
        self.wait_for_messages()?;
        self.terminate(FOURTH_CORE)
    }
}

fn without(machines: &[Machine], unwanted: Machine) -> Vec<Machine> {
    machines.iter().copied().filter(|machine| *machine != unwanted).collect()
}

/// Empties `synchronous_standby_names` as soon as a commit waits for a standby, as Patroni without strict mode does.
/// PostgreSQL then reports that commit as done. The setting is changed in Patroni's own file, which Patroni writes again.
fn drop_standbys(primary: Machine) -> Result<()> {
    let await_append = "SET statement_timeout = '30s'; DO $$ BEGIN
        WHILE NOT EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%INSERT INTO iris.chunk%')
        LOOP PERFORM pg_sleep(0.005), pg_stat_clear_snapshot(); END LOOP; END $$";
    machines::run(&mut setup::psql(primary, await_append))?;
    let mut file = File::options().append(true).open(setup::path(primary, "disk/data/postgresql.conf"))?;
    writeln!(file, "synchronous_standby_names = ''")?;
    machines::run(&mut setup::psql(primary, "SELECT pg_reload_conf()"))
}

/// Asks the database for the logs that are sealed. Each line has a log's id, its last position, the id of its last chunk,
/// and the number of chunks behind that position.
fn sealed_logs(primary: Machine) -> Result<BTreeSet<String>> {
    let sql = "SELECT log, position, last, (SELECT count(*) FROM iris.chunk WHERE chunk.log = head.log AND \
               chunk.position > head.position) FROM iris.log AS head WHERE sealed";
    Ok(machines::output(setup::psql(primary, sql).args(["-d", "iris"]))?.lines().map(str::to_owned).collect())
}

/// Returns `true` if both other cores have stopped to count on `core`.
fn is_given_up(core: Machine) -> bool {
    without(&CORES, core)
        .into_iter()
        .all(|other| Status::of(other).is_some_and(|status| !status.is_active(core)))
}

/// Returns `true` if all `machines` have closed their connections with `other`.
fn has_no_link(cluster: &Cluster, machines: &[Machine], other: Machine) -> Result<bool> {
    machines
        .iter()
        .try_fold(true, |all, machine| Ok(all && !cluster.processes.is_connected(*machine, other)?))
}

/// Checks that the fourth core has exactly the vnodes for which its hash is the highest, and that all others have the
/// same owner and epoch as before. Returns the number of its vnodes.
fn check_moves(before: &[Ownership], after: &[Ownership]) -> Result<usize> {
    let mut moved = 0;
    for (vnode, (before, after)) in (0..=u16::MAX).zip(before.iter().zip(after)) {
        let hash = |core: Machine| {
            name_hash(
                &[&name_hash(core.to_string().as_bytes()).to_be_bytes()[..], &vnode.to_be_bytes(), &[0]]
                    .concat(),
            )
        };
        let moves = CORES.into_iter().all(|core| hash(core) < hash(FOURTH_CORE));
        let is_right = if moves { after.owner == Some(FOURTH_CORE.to_string()) } else { after == before };
        ensure!(is_right, "vnode {vnode} went from {before:?} to {after:?}, against its hash");
        moved += usize::from(moves);
    }
    Ok(moved)
}

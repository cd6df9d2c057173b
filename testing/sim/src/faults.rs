//! Simulated faults: what fails at which time, and how it recovers.

use iris_checkers::{Fact, Observation};
use iris_store_local::simulated::Call;

use crate::Options;
use crate::device::user_name;
use crate::network::LinkId;
use crate::world::{Event, World};

/// Maximum error of a clock in milliseconds.
pub(crate) const SKEW_MS_MAX: i64 = 30_000;
pub(crate) const DAY_MS: u64 = 24 * 3_600_000;

/// Kind of a simulated fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fault {
    ServerCrash,
    LinkCut,
    DeviceCrash,
    DiskError,
    DiskFull,
    Drain,
    ClockJump,
    Revocation,
    Days,
    DeviceRevocation,
    VnodeMove,
    Member,
    CellCut,
    HomeMove,
    CellOutage,
}

impl Fault {
    const ALL: [Self; 15] = [
        Self::ServerCrash,
        Self::LinkCut,
        Self::DeviceCrash,
        Self::DiskError,
        Self::DiskFull,
        Self::Drain,
        Self::ClockJump,
        Self::Revocation,
        Self::Days,
        Self::DeviceRevocation,
        Self::VnodeMove,
        Self::Member,
        Self::CellCut,
        Self::HomeMove,
        Self::CellOutage,
    ];
}

impl Options {
    /// Returns the average time in milliseconds between two faults of this kind, which is 0 if there are none.
    pub(crate) const fn every_ms(&mut self, fault: Fault) -> &mut u64 {
        match fault {
            Fault::ServerCrash => &mut self.crash_every_ms,
            Fault::LinkCut => &mut self.cut_every_ms,
            Fault::DeviceCrash => &mut self.device_crash_every_ms,
            Fault::DiskError => &mut self.disk_error_every_ms,
            Fault::DiskFull => &mut self.full_every_ms,
            Fault::Drain => &mut self.drain_every_ms,
            Fault::ClockJump => &mut self.clock_jump_every_ms,
            Fault::Revocation => &mut self.revoke_every_ms,
            Fault::Days => &mut self.days_every_ms,
            Fault::DeviceRevocation => &mut self.revoke_device_every_ms,
            Fault::VnodeMove => &mut self.move_every_ms,
            Fault::Member => &mut self.member_fault_every_ms,
            Fault::CellCut => &mut self.cell_cut_every_ms,
            Fault::HomeMove => &mut self.home_move_every_ms,
            Fault::CellOutage => &mut self.cell_outage_every_ms,
        }
    }
}

impl World {
    pub(crate) fn plan_faults(&mut self) {
        self.has_faults = true;
        Fault::ALL.into_iter().for_each(|fault| self.plan(fault));
    }

    fn plan(&mut self, fault: Fault) {
        let every_ms = *self.options.every_ms(fault);
        if every_ms > 0 {
            let at = self.now + self.random.u64(1..=2 * every_ms);
            self.schedule(at, Event::Fault(fault));
        }
    }

    pub(crate) fn begin_fault(&mut self, fault: Fault) {
        if !self.is_traffic || !self.has_faults {
            return;
        }
        self.plan(fault);
        self.begun_faults.insert(fault);
        self.recorder.note(|| format!("fault: {fault:?}"));
        match fault {
            Fault::ServerCrash => self.server_crash(),
            Fault::LinkCut => self.cut_some_link(),
            Fault::DeviceCrash => {
                let index = self.random.usize(..self.devices.len());
                let back_in_ms = self.random.u64(1..1_500);
                self.crash_device(index, back_in_ms);
            }
            Fault::DiskError => {
                let calls =
                    [Call::SyncData, Call::SyncData, Call::SyncData, Call::Write, Call::SyncDirectory];
                let call = calls[self.random.usize(..calls.len())];
                self.storage.fail_next(call);
            }
            Fault::DiskFull => self.fill_disk(),
            Fault::Drain => self.drain_server(),
            Fault::ClockJump => self.jump_some_clock(),
            Fault::Revocation => {
                let user = self.random.usize(..usize::from(self.options.users));
                self.revoke(user_name(user));
            }
            Fault::DeviceRevocation => self.revoke_some_device(),
            Fault::VnodeMove => self.change_plan(),
            Fault::Member => self.harm_some_member(),
            Fault::CellCut => self.cut_some_cells(),
            Fault::HomeMove => self.move_some_home(),
            Fault::CellOutage => self.kill_some_cell(),
            Fault::Days => {
                self.jump_clocks(|random| {
                    [1, 8, 20, 31, 40][random.usize(..5)] * DAY_MS + random.u64(..DAY_MS)
                });
            }
        }
    }

    /// Lets all wall clocks jump forward by the milliseconds that `draw` returns.
    pub(crate) fn jump_clocks(&mut self, draw: impl FnOnce(&mut fastrand::Rng) -> u64) {
        // No connection survives several days without data.
        self.cut_all_links();
        let ms = draw(&mut self.random);
        self.days_ms += ms;
        self.recorder.removals.note_jump(self.recorder.recording.records.len(), ms);
    }

    pub(crate) fn end_fault(&mut self, fault: Fault) {
        match fault {
            Fault::ServerCrash if self.storage.is_power_off() || self.storage.is_power_cut_planned() => {
                self.crash_server(true);
            }
            Fault::DiskFull => self.storage.set_capacity(None),
            _ => {}
        }
    }

    /// Ends all faults, so that everything can recover. Lost data is not restored.
    pub(crate) fn heal(&mut self) {
        self.is_traffic = false;
        self.end_faults();
    }

    /// Ends all faults. The traffic goes on.
    pub(crate) fn end_faults(&mut self) {
        self.has_faults = false;
        self.options.disk_ms_max = self.options.disk_ms_max.min(4);
        self.options.slow_log_ms_max = 0;
        self.options.slow_read_ms_max = 0;
        self.options.unreliable_worker_links = false;
        self.storage.set_capacity(None);
        // A crash of the process also cancels a planned power cut.
        if self.storage.is_power_cut_planned() {
            self.crash_server(true);
        } else if self.storage.is_faulty {
            self.crash_server(false);
        }
        self.set_server_clock(0);
        self.server.cut_until.clear();
        for process in &mut self.devices {
            process.skew_ms = 0;
        }
        let cut: Vec<LinkId> =
            self.network.links.iter().filter(|(_, link)| link.cut).map(|(id, _)| *id).collect();
        for link in cut {
            self.schedule(self.now + 10, Event::DeviceSees { link });
            self.schedule(self.now + 10, Event::ServerSees { link });
        }
        self.recorder.fact(
            iris_checkers::Device::NOBODY,
            0,
            Fact::Observed(iris_checkers::Observation::Healed { bound_ms: self.options.until_idle_ms_max() }),
        );
    }

    /// Simulates a crash of the server. Usually it happens during one of the next disk operations.
    fn server_crash(&mut self) {
        if self.options.only_kills {
            return self.crash_server(false);
        }
        if self.random.u8(..5) == 0 {
            let power = self.random.bool();
            return self.crash_server(power);
        }
        let changes = self.random.u64(0..12);
        self.storage.cut_power_soon(changes);
        let at = self.now + self.random.u64(50..500);
        self.schedule(at, Event::FaultEnds(Fault::ServerCrash));
    }

    fn cut_some_link(&mut self) {
        let open: Vec<LinkId> =
            self.network.links.iter().filter(|(_, link)| !link.cut).map(|(id, _)| *id).collect();
        if open.is_empty() {
            return;
        }
        let id = open[self.random.usize(..open.len())];
        if self.random.bool() {
            return self.cut_link(id);
        }
        // Only the device learns that the connection has ended. So it connects again while the server is still
        // processing its earlier requests.
        self.schedule(self.now, Event::DeviceSees { link: id });
    }

    pub(crate) fn cut_all_links(&mut self) {
        let links: Vec<LinkId> = self.network.links.keys().copied().collect();
        links.into_iter().for_each(|link| self.cut_link(link));
    }

    fn cut_link(&mut self, id: LinkId) {
        if let Some(link) = self.network.links.get_mut(&id) {
            link.cut = true;
        }
        let device_at = self.now + self.random.u64(0..2_000);
        let server_at = self.now + self.random.u64(0..4_000);
        self.schedule(device_at, Event::DeviceSees { link: id });
        self.schedule(server_at, Event::ServerSees { link: id });
    }

    fn fill_disk(&mut self) {
        let used: u64 = self.storage.disk.files().iter().map(|(_, length)| *length).sum();
        let room = self.random.u64(0..60_000);
        self.storage.set_capacity(Some(used + room));
        let at = self.now + self.random.u64(200..2_500);
        self.schedule(at, Event::FaultEnds(Fault::DiskFull));
    }

    fn jump_some_clock(&mut self) {
        let skew_ms = self.random.i64(-SKEW_MS_MAX..=SKEW_MS_MAX);
        let index = self.random.usize(..=self.devices.len());
        match self.devices.get_mut(index) {
            // Some clocks of devices are wrong by hours. This is allowed, because only the first login depends on them.
            Some(process) => process.skew_ms = skew_ms * if skew_ms % 5 == 0 { 1_000 } else { 1 },
            None => self.set_server_clock(skew_ms),
        }
    }

    /// Makes the server's clock wrong by `skew_ms`, and records the change for the checker of logins.
    fn set_server_clock(&mut self, skew_ms: i64) {
        let by_ms = skew_ms - std::mem::replace(&mut self.server.skew_ms, skew_ms);
        if by_ms != 0 {
            self.recorder.observe(Observation::ClockSet { by_ms });
        }
    }
}

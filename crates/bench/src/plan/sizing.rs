//! Computes from measurements how many machines a load needs. Each machine runs an edge and a core.

use anyhow::{Context, Result, ensure};
use iris_server_limits::{DATABASE_WORKERS_MAX, Machine};

use super::estimate::{Estimate, round_up};
use super::exceeded::Deployment;
use super::measurements::Measurements;
use super::options::Plan;
use super::text::{decimal, row, table, whole};

/// Shares of a machine's processors, memory and disk that the load at the peak may use.
const PROCESSOR_SHARE: f64 = 0.5;
const MEMORY_SHARE: f64 = 0.8;
const DISK_SHARE: f64 = 0.7;
/// Factor by which several workers together take more time than one, because most messages pass between two of them.
const SEVERAL_WORKERS_FACTOR: f64 = 1.8;
/// The number of vnodes is fixed when the data are created. With so many for each machine, a cluster can still grow.
const VNODES_PER_MACHINE: f64 = 32.0;
/// Default of the setting `vnodes`.
const VNODES_MIN: f64 = 256.0;
/// Number of machines at which the search gives up. Up to here, floating-point numbers count exactly.
const MACHINES_MAX: f64 = 1e15;
const DAY_SECONDS: f64 = 86_400.0;
const GIB: f64 = 1_073_741_824.0;
const GB: f64 = 1e9;

/// The load of the whole deployment at the peak.
#[derive(Clone, Copy, Debug)]
struct Demand {
    connections: f64,
    messages_per_second: f64,
    /// Deliveries beyond the first one of each message, whose cost is part of that of the message.
    further_deliveries_per_second: f64,
    /// Messages whose recipient is at home in another cell than their sender.
    crossings_per_second: f64,
    logins_per_second: f64,
    stored_messages: f64,
    cells: f64,
}

/// Processors, memory and disk that a machine has or uses.
#[derive(Clone, Copy, Debug)]
struct Resources<T> {
    processors: T,
    /// The part of one processor that the busiest thread, a worker, can use or uses.
    busiest_thread: T,
    memory_bytes: T,
    disk_bytes: T,
}

/// The smallest number of machines for a load, and the use of each one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sizing {
    demand: Demand,
    machines: f64,
    cells: f64,
    available: Resources<f64>,
    used: Resources<Estimate>,
    /// Seconds until all clients are logged in again after they have lost their connections together.
    reconnect_seconds: Estimate,
}

impl Demand {
    fn of(options: &Plan, users: u64, connections: f64) -> Self {
        let users = users as f64;
        let per_second = |per_user: f64| users * per_user * options.peak_factor / DAY_SECONDS;
        let messages_per_second = options.rate.unwrap_or_else(|| per_second(options.messages_per_user));
        Self {
            connections,
            messages_per_second,
            further_deliveries_per_second: messages_per_second
                * (options.deliveries_per_message - 1.0).max(0.0),
            crossings_per_second: messages_per_second * (1.0 - 1.0 / f64::from(options.cells)),
            logins_per_second: per_second(options.logins_per_user),
            stored_messages: users * options.messages_per_user * options.days,
            cells: f64::from(options.cells),
        }
    }

    /// Returns the number of workers on each of `machines`. Several machines in a cell are a cluster on PostgreSQL.
    fn workers_of_each(&self, machines: f64, available: &Resources<f64>) -> usize {
        let workers = available.machine().workers();
        if machines > self.cells { workers.min(DATABASE_WORKERS_MAX) } else { workers }
    }

    /// Returns the resources that each of `machines` uses.
    fn use_of_each(
        &self,
        machines: f64,
        available: &Resources<f64>,
        measured: &Measurements,
    ) -> Resources<Estimate> {
        let connections = self.connections / machines;
        let has_more_connections = connections > measured.connections;
        let messages = measured.cpu_us_of_messages(self.messages_per_second / machines);
        let routing_cpu_us = self.crossings_per_second * measured.extra_cpu_us_between_cells.unwrap_or(0.0)
            + self.further_deliveries_per_second * measured.cpu_us_per_delivery.unwrap_or(0.0);
        let workers_cpu_us = (messages.value + routing_cpu_us / machines) * measured.worker_share();
        let workers = self.workers_of_each(machines, available);
        // A measurement with several workers has that cost already.
        let factor =
            if workers > 1 && !measured.has_several_workers() { SEVERAL_WORKERS_FACTOR } else { 1.0 };
        let share_of_a_worker = factor / workers as f64;
        let other_cpu_us = self.connections * measured.cpu_us_per_connection_second
            + self.logins_per_second * measured.cpu_us_per_login
            + routing_cpu_us;
        let stored_messages = self.stored_messages / machines;
        Resources {
            processors: Estimate {
                value: (messages.value + other_cpu_us / machines) / 1e6,
                is_extrapolated: messages.is_extrapolated || has_more_connections,
            },
            busiest_thread: Estimate {
                value: workers_cpu_us * share_of_a_worker / 1e6,
                is_extrapolated: messages.is_extrapolated || workers > 1,
            },
            memory_bytes: Estimate {
                value: available.base_bytes() + connections * measured.bytes_per_connection,
                is_extrapolated: has_more_connections,
            },
            disk_bytes: Estimate {
                value: measured.storage.map_or(0.0, |storage| stored_messages * storage.bytes_per_message),
                is_extrapolated: measured.storage.is_some_and(|storage| stored_messages > storage.messages),
            },
        }
    }
}

impl Resources<f64> {
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)] // whole, positive numbers
    const fn machine(&self) -> Machine {
        Machine { processors: self.processors as usize, memory_bytes: self.memory_bytes as u64 }
    }

    /// Returns the memory of a server on such a machine without connections, when its memory tables and caches are full.
    fn base_bytes(&self) -> f64 {
        let machine = self.machine();
        let workers = machine.workers();
        machine.memory_sizes(workers, true).total_bytes(workers) as f64
    }
}

impl Resources<Estimate> {
    fn fits(&self, available: &Resources<f64>) -> bool {
        self.processors.value <= available.processors * PROCESSOR_SHARE
            && self.busiest_thread.value <= available.busiest_thread * PROCESSOR_SHARE
            && self.memory_bytes.value <= available.memory_bytes * MEMORY_SHARE
            && self.disk_bytes.value <= available.disk_bytes * DISK_SHARE
    }
}

impl Sizing {
    /// Sizes a deployment for `users`, of whom `connections` are connected at the peak.
    pub(super) fn of(options: &Plan, users: u64, connections: f64, measured: &Measurements) -> Result<Self> {
        ensure!(
            options.deliveries_per_message <= 1.0 || measured.cpu_us_per_delivery.is_some(),
            "--deliveries-per-message: add the report of `iris bench group --spawn --json FILE` to --measured"
        );
        ensure!(
            options.cells == 1 || measured.extra_cpu_us_between_cells.is_some(),
            "--cells: add the report of `iris bench cells --spawn --json FILE` to --measured"
        );
        let demand = Demand::of(options, users, connections);
        let available = Resources {
            processors: options.processors.map_or(measured.processors, f64::from),
            busiest_thread: 1.0,
            memory_bytes: options.memory_gib.map_or(measured.memory_gib, f64::from) * GIB,
            disk_bytes: f64::from(options.disk_gb) * GB,
        };
        let machines = fewest(|machines| demand.use_of_each(machines, &available, measured).fits(&available))
            .context("no number of such machines is enough for this load")?;
        // Each cell has a machine of its own, and all have the same number.
        let cells = f64::from(options.cells);
        let machines = (machines / cells).ceil() * cells;
        let mut used = demand.use_of_each(machines, &available, measured);
        used.processors.is_extrapolated |= available.processors != measured.processors;
        let login_seconds = connections / machines * measured.cpu_us_per_login / 1e6;
        let reconnect_seconds = Estimate {
            value: login_seconds / (available.processors * PROCESSOR_SHARE),
            // The cost of a login is measured at a steady rate, not with all clients at once.
            is_extrapolated: true,
        };
        Ok(Self { demand, machines, cells, available, used, reconnect_seconds })
    }

    pub(super) const fn connections(&self) -> Estimate {
        Estimate { value: self.demand.connections, is_extrapolated: false }
    }

    pub(super) fn machines(&self) -> Estimate {
        let Resources { processors, busiest_thread, memory_bytes, disk_bytes } = self.used;
        let is_beyond =
            [processors, busiest_thread, memory_bytes, disk_bytes].iter().any(|one| one.is_extrapolated);
        Estimate { value: self.machines, is_extrapolated: is_beyond || self.machines > 1.0 }
    }

    pub(super) fn vnodes(&self) -> Estimate {
        let power_of_two = round_up((self.machines / self.cells * VNODES_PER_MACHINE).log2()).exp2();
        Estimate { value: power_of_two.max(VNODES_MIN), ..self.machines() }
    }

    pub(super) fn deployment(&self) -> Deployment {
        Deployment {
            connections: self.demand.connections,
            edges: self.machines,
            cores: self.machines,
            cores_of_a_cell: self.machines / self.cells,
            vnodes: self.vnodes().value,
        }
    }

    /// Returns the load and the use of one machine.
    pub(super) fn describe(&self) -> String {
        let Self { demand, machines, available, used, reconnect_seconds, .. } = *self;
        let load = |name: &str, total: f64| row([name, &decimal(total / machines), "", ""]);
        let resource = |name: &str, used: Estimate, available: f64, unit: f64, share: f64| {
            let used = used.show(|value| decimal(value / unit));
            row([name, &used, &decimal(available / unit), &format!("{} %", whole(share * 100.0))])
        };
        let mut text = table(&[
            row(["each machine", "at the peak", "of", "sized for"]),
            load("connections", demand.connections),
            load("messages a second", demand.messages_per_second),
            load("logins a second", demand.logins_per_second),
            resource("processors", used.processors, available.processors, 1.0, PROCESSOR_SHARE),
            resource("busiest thread", used.busiest_thread, available.busiest_thread, 1.0, PROCESSOR_SHARE),
            row(["workers", &demand.workers_of_each(machines, &available).to_string(), "", ""]),
            resource("memory, GiB", used.memory_bytes, available.memory_bytes, GIB, MEMORY_SHARE),
            resource("disk, GB", used.disk_bytes, available.disk_bytes, GB, DISK_SHARE),
            row(["full reconnect, seconds", &reconnect_seconds.show(decimal), "", ""]),
        ]);
        text += "* Extrapolated beyond what was measured.\n";
        if machines > 1.0 {
            text += "Each machine runs an edge and a core. A cluster also needs PostgreSQL servers, and time for the\n\
                     links between its nodes. Neither is in these figures, nor is a spare machine. A core of a cluster\n\
                     has one worker unless `workers` in its configuration gives more.\n";
        }
        text
    }
}

/// Returns the smallest number of machines that is enough, or `None` if none is.
fn fewest(is_enough: impl Fn(f64) -> bool) -> Option<f64> {
    let mut too_few = 0.0_f64;
    let mut enough = 1.0_f64;
    while !is_enough(enough) {
        if enough > MACHINES_MAX {
            return None;
        }
        too_few = enough;
        enough *= 2.0;
    }
    while enough - too_few > 1.0 {
        let middle = too_few.midpoint(enough).floor();
        if is_enough(middle) {
            enough = middle;
        } else {
            too_few = middle;
        }
    }
    Some(enough)
}

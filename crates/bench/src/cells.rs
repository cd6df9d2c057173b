//! `iris bench cells`: measures what a message costs more if its recipient is at home in another cell.
//!
//! Two cells get the same load twice: from pairs within one cell, and from pairs across both. Only the cores count, because the
//! process of `iris dev` is their edge and their network, and an edge does the same for both.

use anyhow::{Context, Result, ensure};
use iris_server_files::{hexadecimal, random};
use iris_types::placement::{Cells, VnodeCount};
use iris_types::{CellId, UserId};

use crate::client_pool::ClientPool;
use crate::load::check_body;
use crate::options::Load;
use crate::report::Report;
use crate::target::{OwnServer, Target};
use crate::topology::Topology;
use crate::workload::{Pace, Phase, ProcessorTime, Workload};
use crate::{machine, process};

const CONNECTIONS: usize = 1_000;
/// Number of messages per second, if the options give no rate.
const RATE: f64 = 2_000.0;

pub(crate) fn cells(load: &Load) -> Result<Report> {
    check_body(load)?;
    ensure!(load.spawn, "this benchmark starts its own cells: add --spawn");
    let mut own = OwnServer::new(load, "")?;
    own.processes = Some("--regions=2".to_owned());
    let target = Target::start(own)?;
    let topology = Topology::pairs(load.connections.unwrap_or(CONNECTIONS));
    let workload = Workload { topology, pace: Pace::Open { per_second: load.rate.unwrap_or(RATE) } };
    // A user with an even index writes to the next one.
    let within = measure(load, &target, workload, |user| user / 2 % 2)?;
    let between = measure(load, &target, workload, |user| user.div_ceil(2) % 2)?;

    let mut report = Report::new("cells");
    let extra = between.server_us_per_message() - within.server_us_per_message();
    report
        .put("seconds", load.seconds)
        .put("connections", topology.users())
        .put("body_bytes", load.body)
        .put("acked_per_second", between.acked_per_second())
        .put("core_cpu_us_per_message_within_a_cell", within.server_us_per_message())
        .put("core_cpu_us_per_message_between_cells", between.server_us_per_message())
        .put("extra_cpu_us_between_cells", extra.max(0.0))
        .put("machine", machine::describe(target.directory()?));
    within.faults.add_to(&mut report);
    between.faults.add_to(&mut report);
    Ok(report)
}

/// Runs `workload` with new users. `home` returns the number of the cell for the user with an index.
fn measure(load: &Load, target: &Target, workload: Workload, home: fn(usize) -> usize) -> Result<Phase> {
    let names = (0..workload.topology.users()).map(|user| name_in(home(user))).collect::<Result<Vec<_>>>()?;
    let access = target.access(load, workload.window())?;
    let mut pool = ClientPool::of_users(access, workload.topology, &names, load.body)?;
    pool.log_in(None)?;
    pool.begin_key_logs()?;
    workload.measure(&mut pool, load.seconds, || {
        let of_edge = ProcessorTime::of_process(target.pid())?;
        let server_us = process::family_cpu_us(target.pid())?.saturating_sub(of_edge.server_us);
        Ok(ProcessorTime { server_us, ..of_edge })
    })
}

/// Returns a new name whose first home is `cell`, of two. It is random, so that either user of a pair may sort first.
fn name_in(cell: usize) -> Result<UserId> {
    let cells =
        VnodeCount::new(1).and_then(|vnodes| Cells::new(CellId(0), 2, vnodes)).context("two cells")?;
    loop {
        let name = UserId::new(&format!("bench-{}", hexadecimal(&random::<8>()?[..]).as_str()))?;
        if usize::from(cells.of_user(&name).0) == cell {
            return Ok(name);
        }
    }
}

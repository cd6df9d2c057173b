//! `iris admin status`, `move` and `drain`: show the state of a server or a cluster, pin a vnode to a core, and move all vnodes off
//! a core.

use std::time::Duration;

use anyhow::{Result, bail};
use clap::Args;
use iris_admin::client::{self, ask};
use iris_admin::messages::AdminRequest;
use iris_admin::messages::cluster::{PlanChange, Report, VnodeReport, is_part_of};
use iris_server_limits::HEARTBEAT_MS;
use iris_stdio::print_line;

use super::report::{list, nodes_and_problems, summary};
use crate::commands::selection::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct ClusterStatus {
    /// Also list each vnode with its owner and epoch
    #[arg(long)]
    pub(crate) vnodes: bool,
    /// Print JSON
    #[arg(long, conflicts_with = "vnodes")]
    pub(crate) json: bool,
    /// First wait until the database answers and each vnode is served by the core to which it belongs, but at most ten minutes
    #[arg(long)]
    pub(crate) until_settled: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

/// Pause between two requests for a core's report, while a command waits for vnodes to move.
const PAUSE: Duration = Duration::from_millis(100);
/// Maximum number of reports that a command requests while it waits for vnodes to move. With `PAUSE` between them, the
/// wait ends after about ten minutes.
const LOOKS: u32 = 6_000;
/// Number of reports in a row that have to be settled. They take two heartbeats, because a core learns of one that has just
/// started only with its next heartbeat.
const SETTLED_REPORTS: u128 = 2 * HEARTBEAT_MS as u128 / PAUSE.as_millis();

pub(crate) fn status(arguments: &ClusterStatus) -> Result<()> {
    let mut settled_reports = 0;
    let is_done = |report: &Report| {
        let is_settled = report.unsettled == 0 && !report.in_doubt && report.primary.is_some();
        settled_reports = if is_settled { settled_reports + 1 } else { 0 };
        !arguments.until_settled || report.stands_alone || settled_reports > SETTLED_REPORTS
    };
    let report = wait(&arguments.server, is_done)?;
    let text = match arguments {
        ClusterStatus { json: true, .. } => serde_json::to_string_pretty(&report)?,
        _ if report.stands_alone => nodes_and_problems(&report),
        ClusterStatus { vnodes: true, .. } => format!("{}\n\n{}", summary(&report), list(&report)),
        _ if report.nodes.is_empty() => summary(&report),
        _ => format!("{}\n\n{}", summary(&report), nodes_and_problems(&report)),
    };
    print_line!("{text}");
    Ok(())
}

/// Pins a vnode to the core `to` and waits until it is there. `None` removes the pin.
pub(crate) fn move_vnode(server: &ServerSelection, vnode: u16, to: Option<&str>) -> Result<()> {
    let change = PlanChange::Pin { vnode, core: to.map(str::to_owned) };
    let text = ask(&server.socket()?, &AdminRequest::Plan(change))?;
    let owner = |report: &Report| report.vnodes.get(usize::from(vnode)).and_then(|one| one.owner.clone());
    wait(server, |report| to.is_none() || owner(report).as_deref() == to)?;
    print_line!("{text}");
    Ok(())
}

/// Drains a core, and waits until other cores serve all its vnodes. With `undo`, lets the core take vnodes again.
pub(crate) fn drain(server: &ServerSelection, core: &str, undo: bool) -> Result<()> {
    let text =
        ask(&server.socket()?, &AdminRequest::Plan(PlanChange::Drain { core: core.to_owned(), on: !undo }))?;
    let is_elsewhere = |one: &VnodeReport| one.owner.as_ref().is_some_and(|owner| !is_part_of(owner, core));
    let is_drained = |report: &Report| {
        report.cores.iter().any(|one| is_part_of(&one.name, core) && one.state == "drained")
    };
    wait(server, |report| if undo { !is_drained(report) } else { report.vnodes.iter().all(is_elsewhere) })?;
    print_line!("{text}");
    Ok(())
}

/// Requests reports from a core until `is_done` accepts one, and returns that report. Fails after ten minutes.
fn wait(server: &ServerSelection, mut is_done: impl FnMut(&Report) -> bool) -> Result<Report> {
    let socket = server.socket()?;
    let mut report = client::status(&socket)?;
    for _ in 0..LOOKS {
        if is_done(&report) {
            return Ok(report);
        }
        std::thread::park_timeout(PAUSE);
        report = client::status(&socket)?;
    }
    bail!("the vnodes have not moved within ten minutes; the logs of the cores say why\n{}", summary(&report))
}

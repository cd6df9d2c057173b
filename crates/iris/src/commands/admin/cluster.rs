//! `iris admin status`, `move` and `drain`: show the state of a server or a cluster, pin a vnode to a core, and move all vnodes off
//! a core.

use std::fmt::Write as _;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_core_runtime::Core;
use iris_stdio::print_line;
use iris_store::Engine;
use iris_store_postgres::Replication;
use iris_types::VnodeId;
use iris_types::limits::HEARTBEAT_MS;
use iris_worker::{ClusterStatus, MemberState, MemberStatus, Plan, WorkerIndex, change_plan};
use serde::{Deserialize, Serialize};

use super::{AdminRequest, ask};
use crate::cli::{self, ServerSelection};
use crate::peer_reports::NodeSummary;
use crate::problem::{Problem, Severity};

/// Pause between two requests for a core's report, while a command waits for vnodes to move.
const PAUSE: Duration = Duration::from_millis(100);
/// Maximum number of reports that a command requests while it waits for vnodes to move. With `PAUSE` between them, the
/// wait ends after about ten minutes.
const LOOKS: u32 = 6_000;
/// Number of reports in a row that have to be settled. They take two heartbeats, because a core learns of one that has just
/// started only with its next heartbeat.
const SETTLED_REPORTS: u128 = 2 * HEARTBEAT_MS as u128 / PAUSE.as_millis();

/// The cluster as one core sees it. `iris admin status --json` prints it.
#[derive(Debug, Default, Serialize, Deserialize, PartialEq, Eq)]
#[serde(default)]
pub(crate) struct Report {
    /// `true` if the server is no member of a cluster, and serves all vnodes itself.
    stands_alone: bool,
    pub(crate) cores: Vec<CoreReport>,
    /// All vnodes, by their number.
    vnodes: Vec<VnodeReport>,
    /// Number of vnodes that have no owner, or are going to move.
    unsettled: usize,
    /// `true` if the reporting core cannot write its heartbeats to the database, so that the report may be out of date.
    in_doubt: bool,
    /// The primary PostgreSQL server, as text for the operator. `None` while the database does not answer.
    primary: Option<String>,
    standbys: Vec<String>,
    /// The edges and cores of all regions that the core has heard of lately. Empty from a core of release 0.2.
    nodes: Vec<NodeSummary>,
    pub(crate) problems: Vec<Problem>,
}

#[derive(Debug, Serialize, Deserialize, PartialEq, Eq)]
pub(crate) struct CoreReport {
    pub(crate) name: String,
    address: String,
    /// State of the core: `active`, `drained`, `stopping`, `stopped` or `failed`.
    pub(crate) state: String,
    weight: u8,
    pub(crate) vnodes: usize,
    connections: u64,
    /// Bytes of the core's log that other cores would have to replay if it failed.
    log_tail_bytes: u64,
}

#[derive(Debug, Serialize, Deserialize, PartialEq, Eq)]
struct VnodeReport {
    owner: Option<String>,
    epoch: Option<u64>,
    pinned: bool,
}

/// A change of the plan, in which the operator pins vnodes to cores and marks cores as drained.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum PlanChange {
    /// Pins a vnode to the named core, so that it moves there and stays. If `core` is `None`, removes the pin.
    Pin {
        vnode: u16,
        core: Option<String>,
    },
    Drain {
        core: String,
        on: bool,
    },
}

/// Function that makes a [`PlanChange`] in the stored plan.
type PlanEdit = Box<dyn Fn(&mut Plan) + Send>;

pub(crate) fn status(arguments: &cli::ClusterStatus) -> Result<()> {
    let mut settled_reports = 0;
    let is_done = |report: &Report| {
        let is_settled = report.unsettled == 0 && !report.in_doubt && report.primary.is_some();
        settled_reports = if is_settled { settled_reports + 1 } else { 0 };
        !arguments.until_settled || report.stands_alone || settled_reports > SETTLED_REPORTS
    };
    let report = wait(&arguments.server, is_done)?;
    let text = match arguments {
        cli::ClusterStatus { json: true, .. } => serde_json::to_string_pretty(&report)?,
        _ if report.stands_alone => report.nodes_and_problems(),
        cli::ClusterStatus { vnodes: true, .. } => format!("{}\n\n{}", report.summary(), report.list()),
        _ if report.nodes.is_empty() => report.summary(),
        _ => format!("{}\n\n{}", report.summary(), report.nodes_and_problems()),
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
    let mut report = Report::ask(&socket)?;
    for _ in 0..LOOKS {
        if is_done(&report) {
            return Ok(report);
        }
        std::thread::park_timeout(PAUSE);
        report = Report::ask(&socket)?;
    }
    bail!("the vnodes have not moved within ten minutes; the logs of the cores say why\n{}", report.summary())
}

/// Returns the state of the cluster as this process's core sees it. Fails if the core is not a member of a cluster.
pub(crate) fn view(core: &Core) -> Result<Arc<ClusterStatus>> {
    core.cluster().context(
        "this server is not a member of a cluster: it serves all vnodes itself\n  \
         members have the sections [cluster] and [storage.postgres]",
    )
}

fn state(member: &MemberStatus) -> &'static str {
    match member.record.state {
        MemberState::Left => "stopped",
        _ if member.is_suspect => "failed",
        MemberState::Leaving => "stopping",
        MemberState::Active if member.is_drained => "drained",
        MemberState::Active => "active",
    }
}

impl PlanChange {
    /// Validates the change against the current state of the cluster, and writes it to the plan in the database.
    /// Returns a confirmation to print for the operator.
    pub(crate) async fn store(self, cluster: &ClusterStatus, engine: Engine) -> Result<String> {
        if cluster.owners.is_empty() {
            bail!("this core has not joined its cluster yet: wait with `iris admin status --until-settled`");
        }
        let active = |member: &MemberStatus| state(member) == "active";
        let (change, text): (PlanEdit, _) = match self {
            Self::Pin { vnode, .. } if usize::from(vnode) >= cluster.owners.len() => {
                bail!("there is no vnode {vnode}: the cluster has 0 to {}", cluster.owners.len() - 1)
            }
            Self::Pin { vnode, core: None } => (
                Box::new(move |plan| _ = plan.pins.remove(&VnodeId(vnode))),
                format!("vnode {vnode} is not pinned"),
            ),
            Self::Pin { vnode, core: Some(core) } => {
                let member = member(cluster, &core)?;
                if !active(member) {
                    bail!("{core} is {}, so it takes no vnodes", state(member));
                }
                let index = member.index;
                (
                    Box::new(move |plan| _ = plan.pins.insert(VnodeId(vnode), index)),
                    format!("vnode {vnode} is pinned to {core}"),
                )
            }
            Self::Drain { core, on: false } => {
                let workers = workers_of(cluster, &core)?;
                (
                    Box::new(move |plan| plan.drained.retain(|index| !workers.contains(index))),
                    format!("{core} takes vnodes again"),
                )
            }
            Self::Drain { core, on: true } => {
                let workers = workers_of(cluster, &core)?;
                if !cluster.members.iter().any(|other| !workers.contains(&other.index) && active(other)) {
                    bail!("no other core could take the vnodes of {core}: start one first");
                }
                (Box::new(move |plan| plan.drained.extend(&workers)), format!("{core} is drained"))
            }
        };
        #[allow(clippy::disallowed_methods, reason = "the call waits for the database, and ends by itself")]
        let stored = tokio::task::spawn_blocking(move || change_plan(&engine, change)).await?;
        stored.context("the database has not confirmed the change; repeat the command")?;
        Ok(text)
    }
}

fn member<'a>(cluster: &'a ClusterStatus, name: &str) -> Result<&'a MemberStatus> {
    cluster.members.iter().find(|member| member.record.name == name).with_context(|| {
        let names: Vec<&str> = cluster.members.iter().map(|member| member.record.name.as_str()).collect();
        format!("no core is called {name}; the cluster has {}", names.join(", "))
    })
}

/// Returns `true` if `member` is `name`, or a further worker of the core `name`, like `core-1/2`.
fn is_part_of(member: &str, name: &str) -> bool {
    member.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Returns the numbers of all workers of the core `name`, or that of the one worker with this name.
fn workers_of(cluster: &ClusterStatus, name: &str) -> Result<Vec<WorkerIndex>> {
    member(cluster, name)?;
    Ok(cluster.members.iter().filter(|one| is_part_of(&one.record.name, name)).map(|one| one.index).collect())
}

impl Report {
    /// `cluster` is `None` for a server that is no member of one.
    pub(crate) fn of(
        cluster: Option<&ClusterStatus>,
        replication: Option<Replication>,
        nodes: Vec<NodeSummary>,
        problems: Vec<Problem>,
    ) -> Self {
        let (primary, standbys) = replication.map(|found| (found.primary, found.standbys)).unzip();
        let members = cluster.map(Self::of_members).unwrap_or_default();
        Self {
            stands_alone: cluster.is_none(),
            primary,
            standbys: standbys.unwrap_or_default(),
            nodes,
            problems,
            ..members
        }
    }

    fn of_members(cluster: &ClusterStatus) -> Self {
        let core = |member: &MemberStatus| {
            let (record, is_up) = (&member.record, !member.is_suspect);
            CoreReport {
                name: record.name.clone(),
                address: record.address.clone(),
                state: state(member).to_owned(),
                weight: record.weight,
                vnodes: cluster.owners.iter().filter(|owner| **owner == Some(member.index)).count(),
                connections: if is_up { record.sessions } else { 0 },
                log_tail_bytes: if is_up { record.log_tail_bytes } else { 0 },
            }
        };
        let vnode = |(id, owner): (u16, &Option<WorkerIndex>)| {
            let record =
                cluster.members.iter().find(|member| Some(member.index) == *owner).map(|one| &one.record);
            let listed = record.and_then(|record| record.vnodes.iter().find(|(vnode, _)| vnode.0 == id));
            let (owner, epoch) = (record.map(|record| record.name.clone()), listed.map(|(_, epoch)| epoch.0));
            VnodeReport { owner, epoch, pinned: cluster.pinned.contains(&VnodeId(id)) }
        };
        let mut cores: Vec<CoreReport> = cluster.members.iter().map(core).collect();
        cores.sort_by(|one, other| one.name.cmp(&other.name));
        Self {
            cores,
            vnodes: (0..=u16::MAX).zip(&cluster.owners).map(vnode).collect(),
            unsettled: cluster.unsettled.len(),
            in_doubt: cluster.is_in_doubt,
            ..Self::default()
        }
    }

    /// Requests the report of the core whose administration socket is `socket`.
    pub(crate) fn ask(socket: &Path) -> Result<Self> {
        serde_json::from_str(&ask(socket, &AdminRequest::Status)?)
            .context("the core's report makes no sense: another version?")
    }

    /// Returns a table of the cores, and a line each about the vnodes and the database.
    pub(crate) fn summary(&self) -> String {
        let header = ["core", "state", "vnodes", "epochs", "weight", "connections", "to replay", "address"];
        let row = |core: &CoreReport| {
            let own = self.vnodes.iter().filter(|vnode| vnode.owner.as_ref() == Some(&core.name));
            let epochs = own.filter_map(|vnode| vnode.epoch);
            let epochs =
                epochs.clone().min().zip(epochs.max()).map(|(least, most)| format!("{least}-{most}"));
            let CoreReport { name, address, state, weight, vnodes, connections, log_tail_bytes } = core;
            let (epochs, tail) = (epochs.unwrap_or_default(), format!("{} KiB", log_tail_bytes / 1_024));
            [
                name,
                state,
                &vnodes.to_string(),
                &epochs,
                &weight.to_string(),
                &connections.to_string(),
                &tail,
                address,
            ]
            .map(String::clone)
        };
        let rows: Vec<[String; 8]> =
            [header.map(str::to_owned)].into_iter().chain(self.cores.iter().map(row)).collect();
        let (all, unowned) =
            (self.vnodes.len(), self.vnodes.iter().filter(|vnode| vnode.owner.is_none()).count());
        let vnodes = match (self.in_doubt, unowned, self.unsettled) {
            _ if all == 0 => "The core that was asked has not joined its cluster yet.".to_owned(),
            (true, ..) => {
                "The core that was asked cannot write its heartbeats, so this may be out of date.".to_owned()
            }
            (_, 0, 0) => format!("All {all} vnodes are where they belong."),
            (_, 0, moving) => format!("All {all} vnodes are served; {moving} are going to move."),
            (_, unowned, _) => format!("{unowned} of {all} vnodes have no owner; their requests wait."),
        };
        let database = match (&self.primary, self.standbys.join(", ")) {
            (None, _) => "The database does not answer.".to_owned(),
            (Some(primary), standbys) if standbys.is_empty() => {
                format!("Database: {primary}, without a standby.")
            }
            (Some(primary), standbys) => format!("Database: {primary}; standbys: {standbys}."),
        };
        format!("{}\n{vnodes}\n{database}", table(&rows))
    }

    /// Returns a table of the nodes, and each problem with its remedy.
    fn nodes_and_problems(&self) -> String {
        let has_regions = self.nodes.iter().any(|node| node.region.is_some());
        let mut rows =
            vec![["node", "role", "version", if has_regions { "region" } else { "" }].map(str::to_owned)];
        for NodeSummary { name, role, region, version } in self.nodes.iter().cloned() {
            rows.push([name, role, version, region.unwrap_or_default()]);
        }
        let mut text = table(&rows) + "\n";
        if self.problems.is_empty() {
            text += "\nNothing needs attention.";
        }
        for problem in &self.problems {
            let mark = Severity::NAMES.iter().find(|(severity, _)| *severity == problem.severity);
            let mark = mark.map_or("", |(_, name)| name);
            // Writing to a string cannot fail.
            let _ = write!(text, "\n{mark:9} {}\n{:9} -> {}", problem.located(), "", problem.remedy);
        }
        text
    }

    /// Returns a table of the vnodes.
    fn list(&self) -> String {
        let row = |(number, vnode): (usize, &VnodeReport)| {
            let epoch = vnode.epoch.map(|epoch| epoch.to_string()).unwrap_or_default();
            let pinned = if vnode.pinned { "pinned" } else { "" }.to_owned();
            [number.to_string(), vnode.owner.clone().unwrap_or_else(|| "none".to_owned()), epoch, pinned]
        };
        let header = ["vnode", "owner", "epoch", ""].map(str::to_owned);
        table(&[header].into_iter().chain(self.vnodes.iter().enumerate().map(row)).collect::<Vec<_>>())
    }
}

/// Returns rows as lines, with their columns aligned.
pub(crate) fn table<const COLUMNS: usize>(rows: &[[String; COLUMNS]]) -> String {
    let widths: [usize; COLUMNS] =
        std::array::from_fn(|column| rows.iter().map(|row| row[column].len()).max().unwrap_or(0));
    let line = |row: &[String; COLUMNS]| {
        let mut line = String::new();
        // Writing to a string cannot fail.
        row.iter().zip(widths).for_each(|(cell, width)| _ = write!(line, "{cell:width$}  "));
        line.trim_end().to_owned()
    };
    rows.iter().map(line).collect::<Vec<_>>().join("\n")
}

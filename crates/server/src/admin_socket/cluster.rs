//! The server's side of `iris admin status`, `move` and `drain`.

use std::sync::Arc;

use anyhow::{Context, Result, bail};
use iris_admin::messages::cluster::{CoreReport, NodeSummary, PlanChange, Report, VnodeReport, is_part_of};
use iris_admin::problem::Problem;
use iris_core_runtime::Core;
use iris_store::Engine;
use iris_store_postgres::Replication;
use iris_types::VnodeId;
use iris_worker::{ClusterStatus, MemberState, MemberStatus, Plan, WorkerIndex, change_plan};

/// Function that makes a [`PlanChange`] in the stored plan.
type PlanEdit = Box<dyn Fn(&mut Plan) + Send>;

/// Returns the state of the cluster as this process's core sees it. Fails if the core is not a member of a cluster.
pub(super) fn view(core: &Core) -> Result<Arc<ClusterStatus>> {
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

/// Validates the change against the current state of the cluster, and writes it to the plan in the database.
/// Returns a confirmation to print for the operator.
pub(super) async fn store(change: PlanChange, cluster: &ClusterStatus, engine: Engine) -> Result<String> {
    if cluster.owners.is_empty() {
        bail!("this core has not joined its cluster yet: wait with `iris admin status --until-settled`");
    }
    let active = |member: &MemberStatus| state(member) == "active";
    let (change, text): (PlanEdit, _) = match change {
        PlanChange::Pin { vnode, .. } if usize::from(vnode) >= cluster.owners.len() => {
            bail!("there is no vnode {vnode}: the cluster has 0 to {}", cluster.owners.len() - 1)
        }
        PlanChange::Pin { vnode, core: None } => (
            Box::new(move |plan| _ = plan.pins.remove(&VnodeId(vnode))),
            format!("vnode {vnode} is not pinned"),
        ),
        PlanChange::Pin { vnode, core: Some(core) } => {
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
        PlanChange::Drain { core, on: false } => {
            let workers = workers_of(cluster, &core)?;
            (
                Box::new(move |plan| plan.drained.retain(|index| !workers.contains(index))),
                format!("{core} takes vnodes again"),
            )
        }
        PlanChange::Drain { core, on: true } => {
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

fn member<'a>(cluster: &'a ClusterStatus, name: &str) -> Result<&'a MemberStatus> {
    cluster.members.iter().find(|member| member.record.name == name).with_context(|| {
        let names: Vec<&str> = cluster.members.iter().map(|member| member.record.name.as_str()).collect();
        format!("no core is called {name}; the cluster has {}", names.join(", "))
    })
}

/// Returns the numbers of all workers of the core `name`, or that of the one worker with this name.
fn workers_of(cluster: &ClusterStatus, name: &str) -> Result<Vec<WorkerIndex>> {
    member(cluster, name)?;
    Ok(cluster.members.iter().filter(|one| is_part_of(&one.record.name, name)).map(|one| one.index).collect())
}

/// Returns the report of this core. `cluster` is `None` for a server that is no member of one.
pub(super) fn report(
    cluster: Option<&ClusterStatus>,
    replication: Option<Replication>,
    nodes: Vec<NodeSummary>,
    problems: Vec<Problem>,
) -> Report {
    let (primary, standbys) = replication.map(|found| (found.primary, found.standbys)).unzip();
    let members = cluster.map(of_members).unwrap_or_default();
    Report {
        stands_alone: cluster.is_none(),
        primary,
        standbys: standbys.unwrap_or_default(),
        nodes,
        problems,
        ..members
    }
}

fn of_members(cluster: &ClusterStatus) -> Report {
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
    Report {
        cores,
        vnodes: (0..=u16::MAX).zip(&cluster.owners).map(vnode).collect(),
        unsettled: cluster.unsettled.len(),
        in_doubt: cluster.is_in_doubt,
        ..Report::default()
    }
}

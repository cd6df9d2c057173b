//! The report of a core about its cluster, as text for the operator.

use std::fmt::Write as _;

use iris_admin::messages::cluster::{CoreReport, NodeSummary, Report, VnodeReport};
use iris_admin::problem::{Severity, Subject};
use iris_admin::table::table;

/// Returns a table of the cores, and a line each about the vnodes and the database.
pub(crate) fn summary(report: &Report) -> String {
    let header = ["core", "state", "vnodes", "epochs", "weight", "connections", "to replay", "address"];
    let row = |core: &CoreReport| {
        let own = report.vnodes.iter().filter(|vnode| vnode.owner.as_ref() == Some(&core.name));
        let epochs = own.filter_map(|vnode| vnode.epoch);
        let epochs = epochs.clone().min().zip(epochs.max()).map(|(least, most)| format!("{least}-{most}"));
        let CoreReport { name, address, state, weight, vnodes, connections, log_tail_bytes } = core;
        let epochs = epochs.unwrap_or_default();
        let tail = format!("{} KiB", log_tail_bytes / 1_024);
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
        [header.map(str::to_owned)].into_iter().chain(report.cores.iter().map(row)).collect();
    let all = report.vnodes.len();
    let unowned = report.vnodes.iter().filter(|vnode| vnode.owner.is_none()).count();
    let vnodes = match (report.in_doubt, unowned, report.unsettled) {
        _ if all == 0 => "The core that was asked has not joined its cluster yet.".to_owned(),
        (true, ..) => {
            "The core that was asked cannot write its heartbeats, so this may be out of date.".to_owned()
        }
        (_, 0, 0) => format!("All {all} vnodes are where they belong."),
        (_, 0, moving) => format!("All {all} vnodes are served; {moving} are going to move."),
        (_, unowned, _) => format!("{unowned} of {all} vnodes have no owner; their requests wait."),
    };
    let has_problem = report.problems.iter().any(|problem| problem.subject == Subject::Database);
    let database = match (&report.primary, report.standbys.join(", ")) {
        (None, _) if !has_problem => "The state of the database is not known yet.".to_owned(),
        (None, _) => "The database does not answer.".to_owned(),
        (Some(primary), standbys) if standbys.is_empty() => {
            format!("Database: {primary}, without a standby.")
        }
        (Some(primary), standbys) => format!("Database: {primary}; standbys: {standbys}."),
    };
    format!("{}\n{vnodes}\n{database}", table(&rows))
}

/// Returns a table of the nodes, and each problem with its remedy.
pub(crate) fn nodes_and_problems(report: &Report) -> String {
    let has_regions = report.nodes.iter().any(|node| node.region.is_some());
    let mut rows =
        vec![["node", "role", "version", if has_regions { "region" } else { "" }].map(str::to_owned)];
    for NodeSummary { name, role, region, version } in report.nodes.iter().cloned() {
        rows.push([name, role, version, region.unwrap_or_default()]);
    }
    let mut text = table(&rows) + "\n";
    if report.problems.is_empty() {
        text += "\nNothing needs attention.";
    }
    for problem in &report.problems {
        let mark = Severity::NAMES.iter().find(|(severity, _)| *severity == problem.severity);
        let mark = mark.map_or("", |(_, name)| name);
        // Writing to a string cannot fail.
        let _ = write!(text, "\n{mark:9} {}\n{:9} -> {}", problem.located(), "", problem.remedy);
    }
    text
}

/// Returns a table of the vnodes.
pub(crate) fn list(report: &Report) -> String {
    let row = |(number, vnode): (usize, &VnodeReport)| {
        let epoch = vnode.epoch.map(|epoch| epoch.to_string()).unwrap_or_default();
        let pinned = if vnode.pinned { "pinned" } else { "" }.to_owned();
        [number.to_string(), vnode.owner.clone().unwrap_or_else(|| "none".to_owned()), epoch, pinned]
    };
    let header = ["vnode", "owner", "epoch", ""].map(str::to_owned);
    table(&[header].into_iter().chain(report.vnodes.iter().enumerate().map(row)).collect::<Vec<_>>())
}

//! The page `/metrics` for Prometheus. Its values are read at each request from the counters that the server keeps anyway.
//!
//! Every process names all metrics, and gives values for those of its own parts. No label names a user or an address.

mod indicators;
mod overload;
mod page;
mod parts;

use std::fmt;
use std::sync::atomic::Ordering;

use iris_admin::problem::{Severity, Subject};
use iris_server_files::wall;
use iris_types::Timestamp;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, text};
use prometheus_client::registry::Registry;
use rustix::time::{ClockId, clock_gettime};

pub use self::indicators::serve_probe_metrics;
pub(crate) use self::page::CONTENT_TYPE;
use self::page::{Page, labelled, plain};
use super::allocator::allocated_bytes;
use super::health::{Health, readiness};
use super::status::Phase;

/// Returns the page with the current values.
pub(crate) fn page(health: Health) -> Result<String, fmt::Error> {
    let (mut registry, mut page) = (Registry::default(), String::new());
    registry.register_collector(Box::new(Metrics(health)));
    text::encode(&mut page, &registry)?;
    Ok(page)
}

struct Metrics(Health);

impl fmt::Debug for Metrics {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Metrics")
    }
}

impl Collector for Metrics {
    fn encode(&self, encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let (page, health) = (&mut Page(encoder), &self.0);
        problems(page, health)?;
        process(page, health)?;
        backups(page, health)?;
        files(page, health)?;
        disk(page, health)?;
        cluster(page, health)?;
        overload::write(page, health)?;
        page.counter(
            "iris_notifications",
            "Notifications by Web Push, by the result of the attempt to send them.",
            labelled("result", health.notifications.iter().flat_map(|outcomes| outcomes.counts())),
        )?;
        service_levels(page, health)?;
        spans(page, health)?;
        dependencies(page, health)?;
        parts::edge(page, health.edge.get())?;
        parts::workers(page, &health.cores.iter().flat_map(|core| core.statistics()).collect::<Vec<_>>())
    }
}

/// Counts only the problems that this node finds itself, so that one problem raises no alert for each node that hears of it.
fn problems(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let problems = health.own_problems(wall());
    page.gauge(
        "iris_ready",
        "Is 1 if /readyz says that the process is ready.",
        plain([u64::from(readiness(health, &problems).0.is_success())]),
    )?;
    let mut samples = Vec::new();
    for (subject, subject_name) in Subject::NAMES {
        for (severity, severity_name) in Severity::NAMES {
            let count =
                problems.iter().filter(|one| one.subject == subject && one.severity == severity).count();
            samples.push((
                vec![("subject", subject_name.to_owned()), ("severity", severity_name.to_owned())],
                count,
            ));
        }
    }
    page.gauge("iris_problems", "Problems that this node has found. /problems describes them.", samples)
}

fn service_levels(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    indicators::write(page, health.edge.get().map(|edge| edge.statistics().indicators))?;
    // These are two series, because only the second begins at 0 with each start.
    let counters = [("repair", &health.status.lost_by_repair), ("salvage", &health.status.lost_by_salvage)];
    let lost = counters.map(|(by, counter)| (by, counter.load(Ordering::Relaxed)));
    page.counter(
        "iris_messages_lost",
        "Acknowledged messages that a repair or a salvage has reported as lost.",
        labelled("reported_by", lost.into_iter().filter(|_| !health.cores.is_empty())),
    )
}

/// Each core reports the files of its whole cell.
fn files(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let figures = *health.status.files.figures();
    let all = figures.all;
    page.gauge(
        "iris_files",
        "Files of users in this cell, with unfinished uploads.",
        plain(all.map(|all| all.files)),
    )?;
    page.gauge("iris_files_bytes", "Size of those files.", plain(all.map(|all| all.bytes)))?;
    page.gauge(
        "iris_files_unsealed",
        "Those files that have no seal yet.",
        plain(all.map(|_| figures.unsealed)),
    )?;
    page.gauge(
        "iris_files_lost",
        "Those files that are known to be damaged or missing.",
        plain(all.map(|_| figures.lost as u64)),
    )
}

fn spans(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let counters = [("exported", &health.status.spans_exported), ("dropped", &health.status.spans_dropped)];
    let counts = counters.map(|(result, counter)| (result, counter.load(Ordering::Relaxed)));
    page.counter(
        "iris_spans",
        "Spans of sampled messages, by the result of their export.",
        labelled("result", counts),
    )
}

fn dependencies(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let mut samples = Vec::new();
    for (subject, counts) in health.status.dependencies.counts() {
        for (result, count) in [("ok", counts.ok), ("failed", counts.failed), ("retried", counts.retried)] {
            samples
                .push((vec![("subject", subject.name().to_owned()), ("result", result.to_owned())], count));
        }
    }
    page.counter(
        "iris_dependency_requests",
        "Requests to the file store and to other services. An attempt that another has followed at once counts as retried.",
        samples,
    )
}

fn process(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let (phase, now) = (health.status.phase(), wall());
    page.gauge(
        "iris_version",
        "Is 1, with the version of Iris as a label.",
        labelled("version", [(env!("CARGO_PKG_VERSION"), 1_u64)]),
    )?;
    let phases = Phase::NAMES.map(|(one, name)| (name, u64::from(one == phase)));
    page.gauge("iris_phase", "Is 1 for the phase in which the process is.", labelled("phase", phases))?;
    let ends = health.credentials.certificate_ends().map(|(name, end)| (name, seconds(now, end)));
    page.gauge(
        "iris_certificate_ends_in_seconds",
        "Time until a certificate in use ends.",
        labelled("shown_to", ends),
    )?;
    let failing = health.credentials.renewal().map(|renewal| u64::from(renewal.failure().is_some()));
    page.gauge(
        "iris_certificate_renewal_failing",
        "Is 1 if the server's last attempt to get a certificate has failed.",
        plain(failing),
    )?;
    let used = clock_gettime(ClockId::ProcessCPUTime);
    page.counter(
        "process_cpu_seconds",
        "Processor time of the process.",
        plain([used.tv_sec as f64 + used.tv_nsec as f64 / 1e9]),
    )?;
    page.gauge(
        "iris_allocated_bytes",
        "Memory that the process has allocated and not freed.",
        plain(allocated_bytes()),
    )?;
    page.gauge("process_resident_memory_bytes", "Resident memory of the process.", plain(resident_bytes()))
}

fn backups(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let (state, now) = (health.status.backups(), wall());
    let state = state.as_ref();
    let scheduled = health.config.role.has_core().then(|| u64::from(state.is_some()));
    page.gauge(
        "iris_backup_scheduled",
        "Is 1 if a server or a core has the section [backup].",
        plain(scheduled),
    )?;
    let age = state.and_then(|state| state.newest).map(|at| seconds(at, now));
    page.gauge("iris_backup_age_seconds", "Time since the newest whole backup began.", plain(age))?;
    let failing = state.map(|state| u64::from(state.backup_problem(now).is_some()));
    page.gauge(
        "iris_backup_failing",
        "Is 1 if the last scheduled backup has failed or is overdue.",
        plain(failing),
    )?;
    let age = state.and_then(|state| state.check).map(|check| seconds(check.at, now));
    page.gauge("iris_backup_check_age_seconds", "Time since a backup was last checked.", plain(age))?;
    let failing = state.map(|state| u64::from(state.check_problem(now).is_some()));
    page.gauge(
        "iris_backup_check_failing",
        "Is 1 if the last check has failed or is overdue.",
        plain(failing),
    )
}

fn disk(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let space = health.files.as_ref().and_then(|files| files.free_space().ok());
    page.gauge(
        "iris_disk_free_bytes",
        "Free space of the disk with the data.",
        plain(space.map(|space| space.free_bytes)),
    )?;
    page.gauge(
        "iris_disk_reserve_bytes",
        "Free space below which sends are refused.",
        plain(space.map(|space| space.reserve_bytes)),
    )?;
    let scrub = health.files.as_ref().map(iris_store_local::LocalEngine::scrub_statistics);
    page.gauge(
        "iris_files_damaged",
        "Files of which a part is lost.",
        plain(scrub.map(|scrub| scrub.files_damaged)),
    )?;
    page.counter(
        "iris_files_repaired",
        "Damaged files that were repaired.",
        plain(scrub.map(|scrub| scrub.files_repaired)),
    )
}

fn cluster(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    let links = health.links.as_ref().map(|links| links.status());
    page.gauge(
        "iris_core_links",
        "Open links of this edge to cores.",
        plain(links.map(|links| links.links)),
    )?;
    let view = health.cores.first().and_then(|core| core.cluster());
    let of_core = view.as_ref().map(|view| view.owners.iter().filter(|owner| owner.is_none()).count());
    let of_edge = links.map(|links| links.vnodes.saturating_sub(links.vnodes_with_owner));
    page.gauge(
        "iris_vnodes_without_owner",
        "Vnodes that no core serves, as this node sees it.",
        plain(of_edge.or(of_core)),
    )?;
    let failed = view.map(|view| view.members.iter().filter(|member| member.is_suspect).count());
    page.gauge(
        "iris_members_failed",
        "Members of the cluster that are silent although they have not left.",
        plain(failed),
    )?;
    let standbys = health.status.replication().map(|replication| replication.standbys.len());
    page.gauge("iris_database_standbys", "Standbys that follow the primary of the database.", plain(standbys))
}

/// Returns the seconds from `from` to `to`, which are negative if `to` is earlier.
fn seconds(from: Timestamp, to: Timestamp) -> f64 {
    (to.0 as f64 - from.0 as f64) / 1_000.0
}

/// Returns the resident memory of this process, or `None` if the system does not tell it.
fn resident_bytes() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let size = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    Some(size.trim().strip_suffix(" kB")?.parse::<u64>().ok()? * 1_024)
}

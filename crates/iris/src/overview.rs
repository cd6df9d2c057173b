//! The state of the server for the first page of the console: figures, and each problem with its remedy.
//!
//! It has only what this process knows. In a cluster that is one edge, so the answer names it and gives no figure for
//! the whole.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use iris_edge::Edge;
use iris_peer::LinkStatus;
use iris_store_local::{FreeSpace, LocalEngine};
use iris_types::Timestamp;
use iris_types::limits::{DISK_WARNING_RESERVES, OVERVIEW_SAMPLE_MS};
use serde::Serialize;
use serde_json::{Value, json};

use crate::backup::BackupState;
use crate::credentials::{NO_NEW_CERTIFICATE, RenewalState};
use crate::health::Health;
use crate::status::Phase;

/// Number of samples that span a minute.
const SAMPLES: usize = (60_000 / OVERVIEW_SAMPLE_MS) as usize + 1;

const SEE_LOG: &str = "On the server, read `journalctl --unit iris` and run `iris doctor`.";
const MAKE_ROOM: &str = "Make room on the disk, or enlarge it. Never delete a file in the data directory.";

/// Source of the overview.
pub(crate) struct Overview {
    /// Weak, because it contains the edge, whose end has to end the HTTP API.
    health: Weak<Health>,
    /// Name of this node. `None` outside a cluster.
    node: Option<String>,
    /// The edge's count of acknowledged messages during the last minute, oldest first.
    samples: Mutex<VecDeque<u64>>,
}

/// Something that an operator has to attend to. Commands in both texts are between backticks.
#[derive(Debug, Serialize)]
struct Finding {
    /// Stable name of the part of the server that is concerned.
    subject: &'static str,
    text: String,
    remedy: &'static str,
}

impl Overview {
    pub(crate) fn new(health: &Arc<Health>, node: Option<String>) -> Self {
        Self { health: Arc::downgrade(health), node, samples: Mutex::new([0].into()) }
    }

    /// Returns the parts of the server, or `None` if it has stopped.
    pub(crate) fn health(&self) -> Option<Arc<Health>> {
        self.health.upgrade()
    }

    /// Notes the number of messages so far. Call it every [`OVERVIEW_SAMPLE_MS`].
    pub(crate) fn sample(&self) {
        let edge = self.health().and_then(|health| health.edge.get().map(Edge::statistics));
        let mut samples = self.samples.lock().unwrap_or_else(PoisonError::into_inner);
        samples.extend(edge.map(|edge| edge.acknowledgements));
        if samples.len() > SAMPLES {
            samples.pop_front();
        }
    }

    /// Returns the answer to `admin/overview`, or `None` if the server is starting or has stopped.
    pub(crate) fn read(&self, now: Timestamp) -> Option<Value> {
        let health = self.health()?;
        let edge = health.edge.get()?.statistics();
        let minute_ago = *self.samples.lock().unwrap_or_else(PoisonError::into_inner).front()?;
        let (phase, backups) = (health.status.phase(), health.status.backups());
        let space = health.files.as_ref().and_then(|files| files.free_space().ok());
        let links = health.links.as_ref().map(|links| links.status());
        let workers = health.cores.iter().flat_map(|core| core.statistics());
        let findings: Vec<Finding> = (of_phase(phase).into_iter())
            .chain(space.and_then(of_disk))
            .chain(of_files(health.files.as_ref()))
            .chain(links.and_then(of_links))
            .chain(of_certificates(&health, now))
            .chain(health.files.iter().flat_map(|_| of_backups(backups.as_ref(), now)))
            .collect();
        Some(json!({
            "version": env!("CARGO_PKG_VERSION"),
            "now": now.0,
            "phase": Phase::NAMES.iter().find(|(one, _)| *one == phase).map(|(_, name)| name),
            "cluster": links.map(|links| json!({"node": self.node, "links": links.links})),
            "users_online": links.is_none().then(|| workers.map(|worker| worker.users_online).sum::<u64>()),
            "devices_online": edge.sessions,
            "messages_last_minute": edge.acknowledgements.saturating_sub(minute_ago),
            "disk": space.map(|space| json!({"free_bytes": space.free_bytes, "reserve_bytes": space.reserve_bytes})),
            "certificate": health.credentials.validity().map(|validity| {
                json!({"ends_at": validity.ends_at.0, "renews": health.credentials.renewal().is_some()})
            }),
            "has_files": health.files.is_some(),
            "backups": backups.map(|state| json!({
                "every_s": state.every.as_secs(),
                "newest_at": state.newest.map(|at| at.0),
                "check": state.check.map(|check| json!({"at": check.at.0, "good": check.is_good})),
                "requested": health.status.backup_requests.is_pending(),
            })),
            "problems": findings,
        }))
    }
}

impl Finding {
    /// Makes a sentence of `text`, which may be a line of `/readyz`.
    fn new(subject: &'static str, text: &str, remedy: &'static str) -> Self {
        let mut letters = text.trim_end_matches('.').chars();
        let first = letters.next().map(|letter| letter.to_ascii_uppercase());
        Self { subject, text: first.into_iter().chain(letters).chain(['.']).collect(), remedy }
    }
}

fn of_phase(phase: Phase) -> Option<Finding> {
    let remedy = "Start PostgreSQL, or repair the network to it. The server then goes on by itself.";
    (phase == Phase::Waiting)
        .then(|| Finding::new("database", "the database does not answer, so messages wait", remedy))
}

fn of_disk(space: FreeSpace) -> Option<Finding> {
    if space.low {
        return Some(Finding::new("disk", "the disk is nearly full, so new messages are refused", MAKE_ROOM));
    }
    (space.free_bytes < space.reserve_bytes.saturating_mul(DISK_WARNING_RESERVES))
        .then(|| Finding::new("disk", "the disk will soon be too full for new messages", MAKE_ROOM))
}

fn of_files(files: Option<&LocalEngine>) -> Option<Finding> {
    let damaged = files?.scrub_statistics().files_damaged;
    let remedy =
        "On the server, `iris repair --from BACKUPS` gets the lost part back. Then replace the disk.";
    (damaged > 0).then(|| Finding::new("data", &format!("damaged files with data: {damaged}"), remedy))
}

fn of_links(LinkStatus { vnodes, vnodes_with_owner, .. }: LinkStatus) -> Option<Finding> {
    let without = vnodes.saturating_sub(vnodes_with_owner);
    let text = format!("no core serves {without} of {vnodes} vnodes, so some people's messages wait");
    let remedy = "A fail-over ends by itself. If this lasts, `iris admin status` on a core shows which one is missing.";
    (without > 0).then(|| Finding::new("cluster", &text, remedy))
}

fn of_certificates(health: &Health, now: Timestamp) -> impl Iterator<Item = Finding> {
    let remedy = "The authority has to reach port 443 of the server. Once you have removed the cause, `systemctl reload \
                  iris` tries again at once.";
    let failure = health.credentials.renewal().and_then(RenewalState::failure);
    let failure =
        failure.map(|why| Finding::new("certificate", &format!("{NO_NEW_CERTIFICATE}: {why}"), remedy));
    let remedy =
        "Nobody can connect without a valid certificate. See Certificate in the guide for operators.";
    let ends = health.credentials.certificate_problems(now);
    ends.map(move |problem| Finding::new("certificate", &problem, remedy)).chain(failure)
}

/// Returns the problems with the backups of a server on files. `state` is `None` if there is no schedule.
fn of_backups(state: Option<&BackupState>, now: Timestamp) -> Vec<Finding> {
    let Some(state) = state else {
        let remedy = "Add the section `[backup]` with a `directory` on another disk to `iris.toml`, and restart the \
                      server. See Back up in the guide for operators.";
        return vec![Finding::new("backups", "the server makes no backups", remedy)];
    };
    let problems = [state.backup_problem(now), state.check_problem(now)];
    problems.iter().flatten().map(|problem| Finding::new("backups", problem, SEE_LOG)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn disk_is_reported_before_messages_are_refused() {
        let told = |free_bytes| {
            of_disk(FreeSpace { free_bytes, reserve_bytes: 100, low: free_bytes < 100 })
                .map(|found| found.text)
        };
        assert_eq!(told(100 * DISK_WARNING_RESERVES), None);
        assert_eq!(told(100).as_deref(), Some("The disk will soon be too full for new messages."));
        assert_eq!(told(99).as_deref(), Some("The disk is nearly full, so new messages are refused."));
    }
}

//! The state of the server for the first page of the console: figures, and each problem with its remedy.
//!
//! The figures are those of this process. In a cluster that is one edge, so the answer names it. The problems include
//! those that cores have reported.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use iris_admin::problem::Problem;
use iris_edge::Edge;
use iris_http_api::{
    BackupCheck, BackupsState, CertificateState, ClusterState, DiskState, Overview, ServerState,
};
use iris_server_limits::OVERVIEW_SAMPLE_MS;
use iris_types::Timestamp;

use super::health::Health;
use super::status::{Phase, Status};

/// Number of samples that span a minute.
const SAMPLES: usize = (60_000 / OVERVIEW_SAMPLE_MS) as usize + 1;

/// Source of the overview.
pub(crate) struct ServerOverview {
    /// Weak, because it contains the edge, whose end has to end the HTTP API.
    health: Weak<Health>,
    status: Arc<Status>,
    /// Name of this node. `None` outside a cluster.
    node: Option<String>,
    /// The edge's count of acknowledged messages during the last minute, oldest first.
    samples: Mutex<VecDeque<u64>>,
}

impl ServerOverview {
    pub(crate) fn new(health: &Arc<Health>, node: Option<String>) -> Self {
        Self {
            health: Arc::downgrade(health),
            status: Arc::clone(&health.status),
            node,
            samples: Mutex::new([0].into()),
        }
    }

    /// Returns the parts of the server, or `None` if it has stopped.
    fn health(&self) -> Option<Arc<Health>> {
        self.health.upgrade()
    }
}

impl Overview for ServerOverview {
    fn sample(&self) {
        let edge = self.health().and_then(|health| health.edge.get().map(Edge::statistics));
        let mut samples = self.samples.lock().unwrap_or_else(PoisonError::into_inner);
        samples.extend(edge.map(|edge| edge.acknowledgements));
        if samples.len() > SAMPLES {
            samples.pop_front();
        }
    }

    fn has_backups(&self) -> Option<bool> {
        Some(self.health()?.status.backups().is_some())
    }

    fn request_backup(&self, now: Timestamp) -> bool {
        self.status.backup_requests.request(now)
    }

    fn read(&self, now: Timestamp) -> Option<ServerState> {
        let health = self.health()?;
        let edge = health.edge.get()?.statistics();
        let minute_ago = *self.samples.lock().unwrap_or_else(PoisonError::into_inner).front()?;
        let (phase, backups) = (health.status.phase(), health.status.backups());
        let space = health.files.as_ref().and_then(|files| files.free_space().ok());
        let links = health.links.as_ref().map(|links| links.status());
        let workers = health.cores.iter().flat_map(|core| core.statistics());
        let problems = health.problems(now).iter().map(in_sentences).collect();
        Some(ServerState {
            version: env!("CARGO_PKG_VERSION"),
            now: now.0,
            phase: Phase::NAMES.iter().find(|(one, _)| *one == phase).map(|(_, name)| *name),
            cluster: links.map(|links| ClusterState { node: self.node.clone(), links: links.links }),
            users_online: links.is_none().then(|| workers.map(|worker| worker.users_online).sum()),
            devices_online: edge.sessions,
            messages_last_minute: edge.acknowledgements.saturating_sub(minute_ago),
            disk: space
                .map(|space| DiskState { free_bytes: space.free_bytes, reserve_bytes: space.reserve_bytes }),
            certificate: health.credentials.validity().map(|validity| CertificateState {
                ends_at: validity.ends_at.0,
                renews: health.credentials.renewal().is_some(),
            }),
            has_files: health.files.is_some(),
            backups: backups.map(|state| BackupsState {
                every_s: state.every.as_secs(),
                newest_at: state.newest.map(|at| at.0),
                check: state.check.map(|check| BackupCheck { at: check.at.0, good: check.is_good }),
                requested: health.status.backup_requests.is_pending(),
            }),
            problems,
        })
    }
}

/// Returns a problem with its text and its remedy as sentences.
fn in_sentences(problem: &Problem) -> Problem {
    Problem { text: sentence(&problem.located()), remedy: sentence(&problem.remedy), ..problem.clone() }
}

fn sentence(text: &str) -> String {
    let mut letters = text.trim_end_matches('.').chars();
    let first = letters.next().map(|letter| letter.to_ascii_uppercase());
    first.into_iter().chain(letters).chain(['.']).collect()
}

//! Checks that the database has enough free connections for a server that is about to start.

use iris_server_limits::{
    DATABASE_CONNECTIONS_AHEAD, DATABASE_CONNECTIONS_MAX, DATABASE_CONNECTIONS_PER_WORKER,
    DATABASE_OPTIONAL_CONNECTIONS, DATABASE_WORKERS_MAX,
};
use iris_store_postgres::{OpenError, PostgresEngine};

use super::advice::Advice;
use super::finding::{Finding, Verdict};
use super::places::Places;

/// Returns `None` for a running server, which has its connections, and if the database does not tell.
pub(super) fn check(places: &Places, engine: &PostgresEngine) -> Option<Finding> {
    let free = engine.free_connections().ok().filter(|_| !places.is_running)?;
    let further_workers = usize::from(places.workers).clamp(1, DATABASE_WORKERS_MAX) - 1;
    let first = DATABASE_CONNECTIONS_MAX + DATABASE_OPTIONAL_CONNECTIONS;
    if free >= first + further_workers * DATABASE_CONNECTIONS_PER_WORKER {
        return Some(Finding::good("connections", format!("the database has {free} free")));
    }
    // The lease takes one more.
    let needed = 1 + if places.cluster.is_some() { DATABASE_CONNECTIONS_AHEAD } else { 1 };
    let shortage = OpenError::NoConnection(format!("{free} are left, and a start needs {needed}"));
    let finding = Finding::of_error("connections", &shortage.into(), Advice::ReachDatabase);
    Some(Finding { verdict: if free < needed { Verdict::Bad } else { Verdict::Warning }, ..finding })
}

//! Checks that the database has enough free connections for a server that is about to start.

use iris_store_postgres::{OpenError, PostgresEngine};
use iris_types::limits::{DATABASE_CONNECTIONS_AHEAD, DATABASE_CONNECTIONS_MAX};

use super::advice::Advice;
use super::finding::{Finding, Verdict};
use super::places::Places;

/// Returns `None` for a running server, which has its connections, and if the database does not tell.
pub(super) fn check(places: &Places, engine: &PostgresEngine) -> Option<Finding> {
    let free = engine.free_connections().ok().filter(|_| !places.is_running)?;
    if free >= DATABASE_CONNECTIONS_MAX {
        return Some(Finding::good("connections", format!("the database has {free} free")));
    }
    // The lease takes one more.
    let needed = 1 + if places.cluster.is_some() { DATABASE_CONNECTIONS_AHEAD } else { 1 };
    let shortage = OpenError::NoConnection(format!("{free} are left, and a start needs {needed}"));
    let finding = Finding::of_error("connections", &shortage.into(), Advice::ReachDatabase);
    Some(Finding { verdict: if free < needed { Verdict::Bad } else { Verdict::Warning }, ..finding })
}

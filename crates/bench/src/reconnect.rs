//! `iris bench reconnect`: measures a storm in which all clients lose their connections and return at once.

use anyhow::{Context, Result};
use serde_json::Value;

use crate::holder::idle_users;
use crate::load;
use crate::options::Load;
use crate::process;
use crate::report::Report;
use crate::target::Target;

const CONNECTIONS: usize = 10_000;

/// Logs users in, cuts all their connections, and waits until all are back. Then each sends a message.
#[allow(clippy::cast_precision_loss)] // far below 2^52
pub(crate) fn reconnect(load: &Load) -> Result<Report> {
    load::check_body(load)?;
    let connections = load.connections.unwrap_or(CONNECTIONS).max(1);
    let target = Target::open(load, "")?;
    let mut pool = idle_users(load, &target, connections)?;
    pool.log_in(load.rate)?;

    let before = target.statistics()?;
    let cpu_before_us = process::cpu_us(target.pid())?;
    let began_us = pool.clock.micros();
    pool.reconnect_all()?;
    let seconds = (pool.clock.micros() - began_us) as f64 / 1e6;
    let cpu_us = process::cpu_us(target.pid())? - cpu_before_us;
    pool.one_message_each()?;
    let after = target.statistics()?;

    let per_client =
        |name| anyhow::Ok((counter(&after, name)? - counter(&before, name)?) as f64 / connections as f64);
    let logins = pool.traffic.logins.as_ref().context("nobody logged in")?;
    let mut report = Report::new("reconnect");
    report
        .put("seconds", seconds)
        .put("connections", connections)
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("logins_per_second", connections as f64 / seconds)
        .put("connect_ms", logins.latency.json())
        .put("attempts_per_client", per_client("accepted")?)
        .put("handshakes_per_client", per_client("hellos_answered")?)
        .put("server_cpu_us_per_login", cpu_us / connections as u64);
    load::put_faults(&mut report, &pool);
    report.put("server", after);
    drop(pool);
    report.put("machine", crate::machine::describe(&target.ready.data_dir));
    Ok(report)
}

/// Returns a counter of the server's edge.
fn counter(statistics: &Value, name: &str) -> Result<u64> {
    statistics["edge"][name]
        .as_u64()
        .with_context(|| format!("/stats has no `edge.{name}`: use a server of this version"))
}

//! `iris bench connections`: measures the time to connect, and the memory of idle connections.

use anyhow::{Context, Result};
use serde_json::json;

use crate::client_pool::ClientPool;
use crate::kernel_memory::KernelMemory;
use crate::load;
use crate::options::Load;
use crate::process;
use crate::report::Report;
use crate::target::Target;

const CONNECTIONS: usize = 1_000;
/// Number of logins per second, if the options give no rate.
const RATE: f64 = 100.0;
/// Time in microseconds for which the connections stay idle before the memory of the server and the kernel is measured.
const IDLE_US: u64 = 10_000_000;
/// Maximum number of unacknowledged messages of a user. Each user sends only one message.
const WINDOW: usize = 1;

/// Logs users in at a fixed rate, sends one message from each, waits, and measures the memory of the server and the
/// kernel.
pub(crate) fn connections(load: &Load) -> Result<Report> {
    load::check_body(load)?;
    let connections = load.connections.unwrap_or(CONNECTIONS).max(1);
    let rate = load.rate.unwrap_or(RATE);
    let target = Target::open(load, "")?;
    // The users are created before the first measurement, because the generator's memory must not count.
    let mut pool = ClientPool::new(target.access(load, WINDOW)?, connections, load.body)?;
    let (server_before, kernel_before) = (process::resident_bytes(target.pid())?, KernelMemory::read()?);
    let cpu_before_us = process::cpu_us(target.pid())?;
    pool.log_in(Some(rate))?;
    let server_logged_in = process::resident_bytes(target.pid())?;
    let login_cpu_us = process::cpu_us(target.pid())? - cpu_before_us;
    pool.one_message_each();
    pool.drain()?;
    let cpu_before_rest_us = process::cpu_us(target.pid())?;
    pool.run("resting", pool.clock.micros() + IDLE_US, None)?;
    let rest_cpu_us = process::cpu_us(target.pid())? - cpu_before_rest_us;
    let connection_seconds = connections as f64 * IDLE_US as f64 / 1e6;
    let (server, kernel) = (process::resident_bytes(target.pid())?, KernelMemory::read()?);

    let mut report = Report::new("connections");
    let statistics = target.statistics()?;
    let count = connections as u64;
    let server_each = server.saturating_sub(server_before) / count;
    let kernel_growth = kernel.since(&kernel_before, count);
    let kernel_each = kernel_growth.bytes_per_connection;
    let logins = pool.traffic.logins.as_ref().context("nobody logged in")?;
    report
        .put("seconds", pool.clock.seconds())
        .put("connections", connections)
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("rate", rate)
        .put("connect_ms", logins.latency.json())
        .put("server_bytes_per_connection", server_each)
        .put("kernel_bytes_per_connection", kernel_each)
        .put("bytes_per_connection", server_each + kernel_each)
        .put(
            "server_resident_bytes",
            json!({"before": server_before, "logged_in": server_logged_in, "after": server}),
        )
        .put("kernel_growth", kernel_growth.details)
        .put("server_cpu_us_per_login", login_cpu_us / count)
        .put("server_cpu_us_per_connection_second", rest_cpu_us as f64 / connection_seconds);
    load::put_faults(&mut report, &pool);
    load::put_storage(&mut report, &statistics);
    report.put("server", statistics);
    drop(pool);
    load::put_surroundings(&mut report, &target, load, rate, connections)?;
    Ok(report)
}

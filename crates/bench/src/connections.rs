//! `iris bench connections`: measures the time to connect, the memory of idle connections, and their effect on others.

use anyhow::{Context, Result};
use serde_json::json;

use crate::client_pool::ClientPool;
use crate::holder::{Holder, connections_per_process, idle_users, share_of};
use crate::kernel_memory::KernelMemory;
use crate::load;
use crate::options::{Connections, Load};
use crate::process;
use crate::relay::RelaySettings;
use crate::report::Report;
use crate::target::{OwnServer, Target};
use crate::topology::Topology;
use crate::workload::{Pace, Phase, ProcessorTime, Workload};

const CONNECTIONS: usize = 1_000;
/// Number of logins per second, if the options give no rate.
const RATE: f64 = 100.0;
/// Time in microseconds for which the connections stay idle before the memory of the server and the kernel is measured.
const IDLE_US: u64 = 10_000_000;
/// Messages per second of the pair whose latency is measured, and the seconds for which it is.
const PAIR_RATE: f64 = 200.0;
const PAIR_SECONDS: u64 = 3;
/// Maximum number of logins that are measured on the relay.
const RELAY_LOGINS_MAX: usize = 500;

/// Logs users in at a fixed rate, sends one message from each, waits, and measures the memory of the server and the
/// kernel. A pair chats before that, and beside the idle users.
pub(crate) fn connections(options: &Connections) -> Result<Report> {
    let load = &options.arguments.load;
    load::check_body(load)?;
    let connections = load.connections.unwrap_or(CONNECTIONS).max(1);
    let rate = load.rate.unwrap_or(RATE);
    let target = open(load, options.edges)?;
    let mut report = Report::new("connections");
    report
        .put("connections", connections)
        .put("edges", target.edges())
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("rate", rate);

    let alone = measure_pair(load, &target)?;
    let (pool, holders) = connect_and_rest(load, &target, connections, &mut report)?;
    let beside = measure_pair(load, &target)?;
    report
        .put("pair_alone_ms", alone.window.send_to_receive.json())
        .put("pair_beside_ms", beside.window.send_to_receive.json())
        .put("pair_median_ratio", beside.median_ms() / alone.median_ms());

    let statistics = target.statistics()?;
    load::put_faults(&mut report, &pool);
    alone.faults.add_to(&mut report);
    beside.faults.add_to(&mut report);
    for holder in holders {
        holder.finish()?.add_to(&mut report);
    }
    load::put_storage(&mut report, &statistics);
    report.put("server", statistics);
    drop(pool);

    // The relay and the echo have both ends of their connections in this process.
    let local = connections.min(connections_per_process().div_ceil(2));
    let floor_us = relay_us_per_login(load, &target, local.min(RELAY_LOGINS_MAX), rate)?;
    let ratio = report.number("server_cpu_us_per_login").map(|login_us| login_us / floor_us);
    report.put("relay_cpu_us_per_login", floor_us).put("login_to_relay", ratio);
    load::put_surroundings(&mut report, &target, load, rate, local)?;
    Ok(report)
}

/// Opens the server, with this number of edge processes if one is given.
pub(crate) fn open(load: &Load, edges: Option<u8>) -> Result<Target> {
    let Some(edges) = edges else { return Target::open(load, "") };
    let mut own = OwnServer::new(load, "")?;
    own.processes = Some(format!("--edges={edges}"));
    Target::start(own)
}

/// Connects all users, lets them rest, and adds what that has cost to the report. The users of this process come last,
/// so that their time to connect is measured beside the most connections.
fn connect_and_rest(
    load: &Load,
    target: &Target,
    connections: usize,
    report: &mut Report,
) -> Result<(ClientPool, Vec<Holder>)> {
    let rate = load.rate.unwrap_or(RATE);
    let own = share_of(connections, target);
    // The users are created before the first measurement, because the generator's memory must not count.
    let mut pool = idle_users(load, target, own)?;
    let server_before = target.sum(process::resident_bytes)?;
    let kernel_before = KernelMemory::read()?;
    let holders = Holder::start_all(load, target, connections - own, own, rate)?;

    let cpu_before_us = target.sum(process::cpu_us)?;
    pool.log_in(Some(rate))?;
    let server_logged_in = target.sum(process::resident_bytes)?;
    let login_cpu_us = target.sum(process::cpu_us)? - cpu_before_us;
    pool.one_message_each()?;

    let cpu_before_rest_us = target.sum(process::cpu_us)?;
    pool.run("resting", pool.clock.micros() + IDLE_US, None)?;
    let rest_cpu_us = target.sum(process::cpu_us)? - cpu_before_rest_us;
    let connection_seconds = connections as f64 * IDLE_US as f64 / 1e6;
    let server = target.sum(process::resident_bytes)?;
    let server_each = server.saturating_sub(server_before) / connections as u64;
    let kernel_growth = KernelMemory::read()?.since(&kernel_before, connections as u64);
    let kernel_each = kernel_growth.bytes_per_connection;
    let logins = pool.traffic.logins.as_ref().context("nobody logged in")?;
    report
        .put("seconds", pool.clock.seconds())
        .put("connect_ms", logins.latency.json())
        .put("server_bytes_per_connection", server_each)
        .put("kernel_bytes_per_connection", kernel_each)
        .put("bytes_per_connection", server_each + kernel_each)
        .put(
            "server_resident_bytes",
            json!({"before": server_before, "logged_in": server_logged_in, "after": server}),
        )
        .put("kernel_growth", kernel_growth.details)
        .put("server_cpu_us_per_login", login_cpu_us / own as u64)
        .put("server_cpu_us_per_connection_second", rest_cpu_us as f64 / connection_seconds);
    Ok((pool, holders))
}

fn measure_pair(load: &Load, target: &Target) -> Result<Phase> {
    let pair = Workload { topology: Topology::pairs(2), pace: Pace::Open { per_second: PAIR_RATE } };
    let mut pool = pair.prepare(target.access(load, pair.window())?, load.body)?;
    pair.measure(&mut pool, PAIR_SECONDS, || ProcessorTime::of_process(target.pid()))
}

/// Returns the relay's processor time for a login, which is little more than a TLS handshake with the edge's settings.
fn relay_us_per_login(load: &Load, target: &Target, logins: usize, rate: f64) -> Result<f64> {
    RelaySettings::like(target)?.run(|relay| {
        let mut pool = ClientPool::new(relay.access(load, 1)?, Topology::ring(logins, 1), load.body)?;
        let before_us = relay.processor_time()?.server_us;
        pool.log_in(Some(rate))?;
        Ok((relay.processor_time()?.server_us - before_us) as f64 / logins as f64)
    })
}

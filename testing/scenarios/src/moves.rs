//! `cargo xtask bench moves`: the homes of all users move to other regions while they chat.
//!
//! Every user is connected and is moved to the next region with `iris admin home`. At the end `iris-checkers`
//! verifies all that the clients have seen, and what new devices read at the new homes.

use std::path::Path;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};
use iris_bench::machine;
use iris_bench::report::Report;
use iris_stdio::print_error;
use iris_types::CellId;

use crate::options::Moves;
use crate::regions::{NAMES, RATE, Run, SHOWN, WARM_UP_MS, deliveries, latency};

const CONNECTIONS: usize = 10_000;
/// Milliseconds within which all users have to be connected, and within which all have to have moved.
const PATIENCE_MS: u64 = 600_000;

/// Runs the scenario with the binary `iris`, and returns the report.
pub(crate) fn moves(options: &Moves, iris: &Path) -> Result<Report> {
    let (users, rate) = (options.load.connections.unwrap_or(CONNECTIONS), options.load.rate.unwrap_or(RATE));
    let mut run = Run::start(&options.load, &options.network, users, rate)?;
    let count = u16::from(options.network.regions);
    while run.clients.recorder.tally.synced < run.clients.users.len() {
        ensure!(run.chat_for(100, "connecting")?.end < PATIENCE_MS, "not all users have connected");
    }
    run.chat_for(WARM_UP_MS, "warming up")?;
    let before = run.chat_for(options.load.seconds * 1_000, "before the moves")?;
    let homes = run.homes(options.network.regions)?;
    let mut commands = Vec::new();
    for (cell, to) in (0..count).map(|cell| (CellId(cell), NAMES[usize::from((cell + 1) % count)])) {
        let is_here = |index: &usize| {
            run.clients.recorder.device(*index).and_then(|device| homes.get(&device)) == Some(&cell)
        };
        let names =
            (0..run.clients.users.len()).filter(is_here).map(|index| run.clients.users[index].as_str());
        commands.push(start_moves(iris, &run.server.directory(), &names.collect::<Vec<_>>(), to)?);
    }
    let began = run.now_ms();
    while let Some(command) = commands.last_mut() {
        match command.try_wait()? {
            Some(status) if status.success() => drop(commands.pop()),
            status => ensure!(
                status.is_none() && run.chat_for(100, "moving")?.end < began + PATIENCE_MS,
                "not all homes have moved"
            ),
        }
    }
    let during = began..run.now_ms();
    let after = run.chat_for(options.load.seconds * 1_000, "after the moves")?;
    let Run { server, mut clients, .. } = run;
    clients.finish_delivery()?;
    let tally = clients.recorder.tally;
    clients.stop_devices();
    let recording = clients.read_everything()?;
    let violations = iris_checkers::check_all(&recording);
    violations.iter().take(SHOWN).for_each(|violation| print_error!("{violation}"));
    let deliveries = deliveries(&recording, &homes);
    let mut report = Report::new("moves");
    report
        .put("regions", options.network.regions)
        .put("delay_ms", options.network.delay_ms)
        .put("homes_moved", homes.len())
        .put("move_ms", during.end - during.start)
        .put("rate", rate)
        .put("attempted", tally.attempted)
        .put("failed", tally.attempted.saturating_sub(tally.acked))
        .put("delivered", deliveries.len())
        .put("violations", violations.len())
        .put("delivery_before_ms", latency(&deliveries, &before, |_| true)?)
        .put("delivery_during_ms", latency(&deliveries, &during, |_| true)?)
        .put("delivery_after_ms", latency(&deliveries, &after, |_| true)?)
        .put("machine", machine::describe(&server.directory()));
    Ok(report)
}

/// Fails if the report shows a message that was lost, refused, doubled or out of order.
pub(crate) fn check(report: &Report) -> Result<()> {
    ensure!(report.count("violations") == 0, "the checkers have found violations");
    ensure!(report.count("failed") == 0, "a send has failed");
    ensure!(report.count("delivered") == report.count("attempted"), "not every message was delivered once");
    Ok(())
}

/// Starts the command that moves `users` to the region `to`. It succeeds when each has answered from there.
fn start_moves(iris: &Path, directory: &Path, users: &[&str], to: &str) -> Result<Child> {
    let file = directory.join(format!("to-{to}.txt"));
    std::fs::write(&file, users.join("\n"))?;
    let mut command = Command::new(iris);
    command.args(["admin", "home", "--to", to, "--file"]).arg(file).arg("--dir").arg(directory);
    command.stdout(Stdio::null()).spawn().context("cannot start `iris admin home`")
}

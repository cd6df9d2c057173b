//! `iris backup`: copies the data once or at an interval, or checks such a copy.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result};
use clap::Args;
use iris_admin::client::give_job;
use iris_admin::messages::Job;
use iris_edge::{Clock, SystemClock};
use iris_server::backup::check::check_path;
use iris_server::backup::{location, without_server};
use iris_server::config::interval;
use iris_stdio::{print_error, print_line};

use super::selection::ServerSelection;
use super::waiting::print_waiting;

#[derive(Debug, Args)]
pub(crate) struct Backup {
    /// Directory of all backups. The server writes there, so it needs the permission
    #[arg(long, required_unless_present = "check")]
    pub(crate) to: Option<PathBuf>,
    /// Make another backup after each interval, such as 15m, 6h or 1d, until the command is stopped
    #[arg(long, requires = "to", value_parser = interval)]
    pub(crate) every: Option<Duration>,
    /// Number of backups to keep. Older ones are removed
    #[arg(long, requires = "to", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) keep: Option<u32>,
    /// Verify the newest backup in this directory, or the one in this folder: read all its files, and test that a server starts on a temporary copy
    #[arg(long, conflicts_with = "to")]
    pub(crate) check: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

/// Interval at which `iris backup --every` tries again to reach the server, while it is not running.
const LOOK_FOR_SERVER: Duration = Duration::from_secs(5);

pub(crate) fn run(arguments: &Backup) -> Result<()> {
    let config = arguments.server.configuration()?;
    if let Some(path) = &arguments.check {
        print_line!("{}", check_path(path, &config)?);
        return Ok(());
    }
    let to = location::target(arguments.to.as_deref().context("give --to DIRECTORY")?)?;
    let job = Job::BackUp { to, keep: arguments.keep };
    match arguments.every {
        None => run_job(&arguments.server, &job),
        Some(every) => repeat(&arguments.server, &job, every),
    }
}

/// Asks the server for a backup at the interval `every`, for ever. If no server is running, waits for one instead of
/// opening the data directory, which would delay the server's start.
fn repeat(server: &ServerSelection, job: &Job, every: Duration) -> ! {
    // This clock is monotonic. If the wall clock were used and set back, the next backup would be late by as much.
    let clock = SystemClock::new();
    let mut is_waiting = false;
    loop {
        let began = clock.now().monotonic;
        let done = server.socket().and_then(|socket| give_job(&socket, job));
        let was_waiting = std::mem::replace(&mut is_waiting, matches!(done, Ok(None)));
        let pause = if is_waiting { every.min(LOOK_FOR_SERVER) } else { every };
        match done {
            Ok(Some(text)) => print_line!("{text}"),
            Ok(None) if was_waiting => {}
            Ok(None) => print_error!("iris: no server runs; the next backup is made when one does"),
            Err(error) => print_error!("iris: {error:#}"),
        }
        let next = began.plus_millis(pause.as_millis() as u64);
        while let left @ 1.. = next.millis_since(clock.now().monotonic) {
            std::thread::park_timeout(Duration::from_millis(left));
        }
    }
}

/// Sends a backup or repair job to the running server, and prints the result. If no server is running, this process does the job.
pub(super) fn run_job(server: &ServerSelection, job: &Job) -> Result<()> {
    let socket = server.socket()?;
    let text = match give_job(&socket, job)? {
        Some(text) => text,
        None => without_server::run(&server.configuration()?, &socket, job, print_waiting)?,
    };
    print_line!("{text}");
    Ok(())
}

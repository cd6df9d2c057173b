//! `iris repair`: replaces damaged parts of the data from a backup, or gives them up.

use std::fmt::{Display, Write as _};
use std::path::PathBuf;

use anyhow::{Context, Result, bail};
use clap::Args;
use iris_admin::messages::Job;
use iris_admin::socket;
use iris_server::backup::give_up::{Progress, give_up};
use iris_server::backup::location::Location;
use iris_stdio::print_line;
use iris_worker::Loss;

use super::backup::run_job;
use super::selection::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Repair {
    /// Directory of all backups
    #[arg(long, required_unless_present = "give_up")]
    pub(crate) from: Option<PathBuf>,
    /// Without any backup: print what is lost, and whom that concerns. The server must be stopped
    #[arg(long, conflicts_with = "from")]
    pub(crate) give_up: bool,
    /// With --give-up: go on without the lost data for ever, so that everybody is served again
    #[arg(long, requires = "give_up", conflicts_with = "from")]
    pub(crate) accept_loss: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(crate) fn run(arguments: &Repair) -> Result<()> {
    if arguments.give_up {
        return run_give_up(&arguments.server, arguments.accept_loss);
    }
    let from = Location::of(arguments.from.as_deref().context("give --from DIRECTORY")?)?.directory;
    run_job(&arguments.server, &Job::Repair { from })
}

fn run_give_up(server: &ServerSelection, accept_loss: bool) -> Result<()> {
    let config = server.configuration()?.storage;
    // This fails for a server on a database, whether it runs or not.
    config.directory()?;
    if socket::connect(&server.socket()?).is_ok() {
        bail!("the server is running: stop it first");
    }
    give_up(&config, accept_loss, |progress| match progress {
        Progress::NothingLost => print_line!("no run file lacks anything"),
        Progress::Lost(loss) => print_line!("{}", describe(loss)),
        Progress::Kept(file) => print_line!("kept: {}", file.display()),
        Progress::GivenUp => print_line!("This was given up. Start the server, and make a backup."),
    })
}

fn describe(loss: &Loss) -> String {
    let mut text = format!("lost: {} rows, {} of them messages", loss.rows, loss.messages);
    let direct = loss.direct.iter().map(|[lower, higher]| format!("{lower} with {higher}"));
    add(
        &mut text,
        "users who need new tokens; repeat revocations of their devices, and let them check their settings",
        &loss.users,
    );
    add(&mut text, "users whose devices read their conversations again", &loss.gaps);
    add(&mut text, "users whose device list or key backup may be incomplete", &loss.keys);
    add(&mut text, "conversations in which some messages may stay undecrypted", &loss.key_logs);
    add(&mut text, "direct conversations in which blocks may be undone", direct);
    add(
        &mut text,
        "groups whose members should check who is missing or was removed, roles and settings",
        &loss.groups,
    );
    add(
        &mut text,
        "conversations without known members: a direct one is listed again after its next message, a group has ended",
        &loss.nameless,
    );
    if loss.rows > 0 {
        text.push_str("\nUsers and conversations of which no row is left cannot be named. They begin anew, without their revocations.");
    }
    text
}

/// Appends a heading and one line for each item, unless there is none.
fn add(text: &mut String, heading: &str, items: impl IntoIterator<Item = impl Display>) {
    for (number, item) in items.into_iter().enumerate() {
        // Writing to a string never fails.
        let _ = if number == 0 { write!(text, "\n{heading}:\n  {item}") } else { write!(text, "\n  {item}") };
    }
}

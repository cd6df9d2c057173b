//! `iris repair`: replaces damaged parts of the data from a backup, or gives them up.

use std::fmt::{Display, Write as _};
use std::path::PathBuf;

use anyhow::{Context, Result, bail};
use clap::Args;
use iris_admin::messages::Job;
use iris_admin::socket;
use iris_server::backup::give_up::{Progress, give_up};
use iris_server::backup::location::Location;
use iris_server::config::Config;
use iris_server::files::repair::{self, Examined, Losses, OtherVersion};
use iris_stdio::print_line;
use iris_worker::Loss;

use super::backup::run_job;
use super::selection::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Repair {
    /// Directory of all backups
    #[arg(long, required_unless_present = "give_up")]
    pub(crate) from: Option<PathBuf>,
    /// Without any backup: print what is lost, and whom that concerns. A server with a data directory must be stopped
    #[arg(long, conflicts_with = "from")]
    pub(crate) give_up: bool,
    /// With --give-up: go on without the lost data for ever, so that everybody is served again
    #[arg(long, requires = "give_up", conflicts_with = "from")]
    pub(crate) accept_loss: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(crate) fn run(arguments: &Repair) -> Result<()> {
    match repair_all(arguments) {
        // The run files are done, and the start of this version may have waited for that.
        Err(error) if error.is::<OtherVersion>() => {
            print_line!("note: the users' files were not read, because {OtherVersion}");
            Ok(())
        }
        result => result,
    }
}

fn repair_all(arguments: &Repair) -> Result<()> {
    if arguments.give_up {
        return run_give_up(&arguments.server, arguments.accept_loss);
    }
    let from = Location::of(arguments.from.as_deref().context("give --from DIRECTORY")?)?.directory;
    let config = arguments.server.configuration()?;
    if !has_only_files(&config) {
        run_job(&arguments.server, &Job::Repair { from: from.clone() })?;
    }
    let Examined { all, repaired, lost, refused, .. } =
        repair::repair(&config, &from).context("the users' files are not repaired")?;
    if all.files > 0 || has_only_files(&config) {
        print_line!("read the users' {all}; repaired: {repaired}");
    }
    fail_if_refused(&refused)?;
    if lost.count > 0 {
        bail!(
            "these backups do not have these files of users:{}\n  try other backups, or run `iris repair --give-up`",
            lost.list()
        );
    }
    Ok(())
}

fn fail_if_refused(refused: &Losses) -> Result<()> {
    if refused.count > 0 {
        bail!(
            "the file store refuses some files:{}\n  remove the cause, or move those objects away, and repeat the command",
            refused.list()
        );
    }
    Ok(())
}

/// Returns `true` if only the users' files can be repaired, because a database has the other data.
fn has_only_files(config: &Config) -> bool {
    config.storage.postgres.is_some() && repair::has_store(config)
}

fn run_give_up(server: &ServerSelection, accept_loss: bool) -> Result<()> {
    let config = server.configuration()?;
    // The rows of files cannot be read while runs are lost, so that preview has named no file.
    if !has_only_files(&config) && give_up_runs(server, accept_loss)? {
        return Ok(());
    }
    let print = |Examined { all, lost, lost_room, .. }: &Examined| {
        if lost.count > 0 {
            print_line!("of the users' {all}, these are lost: {lost_room}{}", lost.list());
        } else if all.files > 0 || has_only_files(&config) {
            print_line!("none of the users' files is lost");
        }
    };
    let examined =
        if accept_loss { repair::give_up(&config, print) } else { repair::verify(&config).inspect(print) }?;
    if examined.lost.count > 0 && accept_loss {
        print_line!("They were given up, and their messages stay. Make a backup.");
    } else if examined.lost.count > 0 {
        bail!(
            "nothing was given up. If the right disk or bucket is there and no backup has these files, add --accept-loss: no \
             later repair brings them back"
        );
    }
    fail_if_refused(&examined.refused)
}

/// Returns `true` if anything was given up.
fn give_up_runs(server: &ServerSelection, accept_loss: bool) -> Result<bool> {
    let config = server.configuration()?.storage;
    // This fails for a server on a database, whether it runs or not.
    config.directory()?;
    if socket::connect(&server.socket()?).is_ok() {
        bail!("the server is running: stop it first");
    }
    let mut is_given_up = false;
    give_up(&config, accept_loss, |progress| match progress {
        Progress::NothingLost => print_line!("no run file lacks anything"),
        Progress::Lost(loss) => print_line!("{}", describe(loss)),
        Progress::Kept(file) => print_line!("kept: {}", file.display()),
        Progress::GivenUp => {
            is_given_up = true;
            print_line!("This was given up. Start the server, and make a backup.");
        }
    })?;
    Ok(is_given_up)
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

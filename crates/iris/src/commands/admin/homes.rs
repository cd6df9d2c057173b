//! `iris admin home`: shows in which regions users are at home, and moves them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use clap::Args;
use iris_admin::client::ask;
use iris_admin::messages::AdminRequest;
use iris_admin::messages::cells::CellsRequest;
use iris_admin::messages::homes::{HomeChange, HomeReport, HomesRequest};
use iris_server_files::wall;
use iris_server_limits::{HOME_PATIENCE_MS, HOME_REQUEST_USERS_MAX};
use iris_stdio::{print_error, print_line};
use iris_types::UserId;

use crate::commands::selection::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Home {
    /// The users. A name that nobody has yet gets its home in advance
    #[arg(required_unless_present = "file")]
    pub(crate) users: Vec<UserId>,
    /// File with further names, one on each line
    #[arg(long)]
    pub(crate) file: Option<PathBuf>,
    /// Move them to this region, or to this cell of a region that has several, and wait until they are there. They go on chatting, and the moves go on if this command ends
    #[arg(long, value_name = "REGION")]
    pub(crate) to: Option<String>,
    /// Cancel their moves that have not ended
    #[arg(long, conflicts_with = "to")]
    pub(crate) cancel: bool,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

/// Pause between two looks at moves that have not ended.
const PAUSE: Duration = Duration::from_millis(300);

pub(super) fn run(arguments: &Home) -> Result<()> {
    let (socket, mut users) =
        (arguments.server.socket()?, BTreeSet::from_iter(arguments.users.iter().cloned()));
    if let Some(file) = &arguments.file {
        let text =
            std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
        for name in text.trim_start_matches('\u{feff}').lines().map(str::trim).filter(|name| !name.is_empty())
        {
            users.insert(UserId::new(name).with_context(|| format!("`{name}` in {}", file.display()))?);
        }
    }
    let users: Vec<String> = users.iter().map(UserId::to_string).collect();
    if let Some(region) = &arguments.to {
        return move_to(&socket, users, region);
    }
    let reports = ask_about(&socket, &users, arguments.cancel.then_some(&HomeChange::Cancel))?;
    users.iter().zip(&reports).for_each(|(user, report)| print_line!("{user} {report}"));
    if reports.iter().any(|report| matches!(report, HomeReport::Unknown | HomeReport::Refused(_))) {
        bail!("not every region has answered: repeat the command");
    }
    Ok(())
}

/// Returns a report for each of `users`, after making `change`.
pub(crate) fn ask_about(
    socket: &Path,
    users: &[String],
    change: Option<&HomeChange>,
) -> Result<Vec<HomeReport>> {
    let mut reports = Vec::with_capacity(users.len());
    for users in users.chunks(HOME_REQUEST_USERS_MAX) {
        let request = AdminRequest::Homes(HomesRequest { users: users.to_vec(), change: change.cloned() });
        let reply = ask(socket, &request)?;
        let mut lines = reply.lines();
        reports.extend(serde_json::from_str::<Vec<HomeReport>>(lines.next().unwrap_or_default())?);
        lines.for_each(|warning| print_error!("{warning}"));
    }
    Ok(reports)
}

/// Returns the name of the cell of `region` in which `user` belongs.
pub(super) fn choose_cell(server: &ServerSelection, region: &str, user: &UserId) -> Result<String> {
    let request = CellsRequest::Choose { region: region.to_owned(), user: user.to_string() };
    ask(&server.socket()?, &AdminRequest::Cells(request))
}

/// Orders a user who was just invited to `cell`, without waiting for the move.
pub(super) fn begin_move(server: &ServerSelection, user: &UserId, cell: &str) -> Result<()> {
    let socket = server.socket()?;
    let change = HomeChange::MoveTo(cell.to_owned());
    let began = wall();
    loop {
        // The order is ignored if it meets the end of the move by which the user's first home places the user.
        match ask_about(&socket, &[user.to_string()], Some(&change))?.pop().context("no answer")? {
            HomeReport::In(to) | HomeReport::Moving { to, .. } if to == cell => {
                print_error!("{user} gets a home in {cell}");
                return Ok(());
            }
            report
                if matches!(report, HomeReport::Refused(_))
                    || wall().millis_since(began) > HOME_PATIENCE_MS =>
            {
                bail!("the link works, but the home is {report}\n  use `iris admin home {user} --to {cell}`")
            }
            _ => std::thread::park_timeout(PAUSE),
        }
    }
}

/// Moves users to `region`, and prints the progress until all are there, or until nothing has happened for long.
pub(crate) fn move_to(socket: &Path, users: Vec<String>, region: &str) -> Result<()> {
    let (count, change) = (users.len(), HomeChange::MoveTo(region.to_owned()));
    // An order is given again only while it has no answer, so that another operator can cancel it.
    let (mut unordered, mut moving, mut failed) = (users, Vec::new(), 0);
    let (mut progress, mut progress_at) = ((0, 0), wall());
    loop {
        let (ordered, watched) = (std::mem::take(&mut unordered), std::mem::take(&mut moving));
        let reports =
            [ask_about(socket, &watched, None)?, ask_about(socket, &ordered, Some(&change))?].concat();
        let (first_ordered, mut rows) = (watched.len(), 0);
        for (place, (user, report)) in watched.into_iter().chain(ordered).zip(reports).enumerate() {
            match report {
                HomeReport::In(home) if home == region => {}
                HomeReport::Moving { to, rows_copied, .. } if to == region => {
                    rows += rows_copied;
                    moving.push(user);
                }
                HomeReport::Unknown if place < first_ordered => moving.push(user),
                HomeReport::Unknown => unordered.push(user),
                report => {
                    failed += 1;
                    print_error!("{user} {report}");
                }
            }
        }
        let left = moving.len() + unordered.len();
        if left == 0 {
            break;
        }
        if progress != (left, rows) {
            (progress, progress_at) = ((left, rows), wall());
            print_line!(
                "{} of {count} in {region}, {left} moving with {rows} rows copied",
                count - left - failed
            );
        } else if wall().millis_since(progress_at) > HOME_PATIENCE_MS {
            bail!(
                "{left} moves get no further. They end by themselves when the regions reach each other, unless you cancel them"
            );
        }
        std::thread::park_timeout(PAUSE);
    }
    print_line!("{} of {count} in {region}", count - failed);
    if failed > 0 {
        bail!("{failed} have not moved there");
    }
    Ok(())
}

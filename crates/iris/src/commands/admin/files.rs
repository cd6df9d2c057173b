//! `iris admin files`: shows the room of users' files, removes files, or moves them to another store.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use clap::{Args, Subcommand};
use iris_admin::client;
use iris_admin::files::{Page, Room, Selection};
use iris_admin::messages::files::FilesRequest;
use iris_admin::table::table;
use iris_server::backup::source::listed;
use iris_server::config::{Config, interval};
use iris_server::files::moving::{Moved, move_files};
use iris_server::files::repair::ADVICE;
use iris_server_files::{date, wall};
use iris_stdio::{print_error, print_line};
use iris_types::{Timestamp, UserId};

use crate::commands::consent;
use crate::commands::selection::ServerSelection;

/// Number of users and of conversations that are shown by default.
const TOP: usize = 20; // layout

#[derive(Debug, Subcommand)]
pub(crate) enum Files {
    /// Show the number and the size of the files, by the user who sent them and by conversation
    Usage {
        #[command(flatten)]
        filter: Filter,
        /// Number of users, and of conversations, to show
        #[arg(long, default_value_t = TOP)]
        top: usize,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Remove files for good; their messages stay. Says what it would remove, and asks. It can be repeated
    Remove {
        #[command(flatten)]
        filter: Filter,
        /// Do not ask
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Copy all files to another directory or bucket. Run it while the server runs, and again after its stop. Deletes nothing
    Move {
        /// Copy of the configuration file whose `[files]` names the new store
        #[arg(long, value_name = "CONFIG")]
        to: PathBuf,
        #[command(flatten)]
        server: ServerSelection,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Filter {
    /// Only the files that this user has sent, who may be erased
    #[arg(long)]
    user: Option<UserId>,
    /// Only the files of this conversation, as `iris admin files usage` names it
    #[arg(long)]
    conversation: Option<String>,
    /// Only the files that are older than this, such as 90d
    #[arg(long, value_name = "TIME", value_parser = interval)]
    older_than: Option<Duration>,
}

pub(super) fn run(command: &Files) -> Result<()> {
    match command {
        Files::Usage { filter, top, server } => {
            print_usage(&all_pages(&server.socket()?, &filter.selection()?, FilesRequest::Count)?, *top);
            Ok(())
        }
        Files::Remove { filter, yes, server } => remove(&server.socket()?, filter.selection()?, *yes),
        Files::Move { to, server } => run_move(server, to),
    }
}

impl Filter {
    fn selection(&self) -> Result<Selection> {
        let before =
            |age: Duration| wall().minus_millis(u64::try_from(age.as_millis()).unwrap_or(u64::MAX)).0;
        let selection = Selection {
            target: self.user.as_ref().map(ToString::to_string),
            conversation: self.conversation.clone(),
            before: self.older_than.map(before),
            after: None,
        };
        selection.check()?;
        Ok(selection)
    }
}

fn remove(socket: &Path, mut selection: Selection, is_confirmed: bool) -> Result<()> {
    ensure!(selection != Selection::default(), "give --user, --conversation or --older-than");
    // A file that is sent after the preview stays.
    let before = Timestamp(*selection.before.get_or_insert(wall().0));
    let found = all_pages(socket, &selection, FilesRequest::Count)?;
    if found.total.files == 0 {
        print_line!("there is no such file");
        return Ok(());
    }
    print_usage(&found, TOP);
    print_line!("\nThis removes {} from before {}, for all readers and for good.", found.total, date(before));
    consent::require(is_confirmed, "remove them")?;
    let removed = all_pages(socket, &selection, FilesRequest::Remove).context("some files may be left")?;
    print_line!("removed {}; the next collection frees their room", removed.total);
    Ok(())
}

/// Repeats a request until the server has looked at all files, and returns the sum of its replies.
fn all_pages(socket: &Path, selection: &Selection, request: fn(Selection) -> FilesRequest) -> Result<Page> {
    let mut sum = client::files(socket, request(selection.clone()))?;
    while let Some(after) = sum.next.take() {
        print_error!("{} so far", sum.total);
        sum.extend(client::files(socket, request(Selection { after: Some(after), ..selection.clone() }))?);
    }
    Ok(sum)
}

fn print_usage(page: &Page, top: usize) {
    print_line!("{}", page.total);
    if page.total.files > 0 {
        print_largest("user", &page.users, top);
        print_largest("conversation", &page.conversations, top);
    }
}

fn print_largest(heading: &str, rooms: &BTreeMap<String, Room>, top: usize) {
    let mut sorted = Vec::from_iter(rooms);
    sorted.sort_by_key(|(_, room)| Reverse(room.bytes));
    let mut rows = vec![[heading, "files", "size"].map(str::to_owned)];
    rows.extend(
        sorted.into_iter().take(top).map(|(name, room)| [name.clone(), room.files.to_string(), room.size()]),
    );
    print_line!("\n{}", table(&rows));
    if let Some(more @ 1..) = rooms.len().checked_sub(top) {
        print_line!("and {more} more");
    }
}

fn run_move(server: &ServerSelection, to: &Path) -> Result<()> {
    let Moved { files, new_bytes, is_final, lost } =
        move_files(&server.configuration()?, &Config::read(to)?)?;
    print_line!(
        "files: {files}; {} MiB were new, and were read again and compared",
        new_bytes.div_ceil(1 << 20)
    );
    if !lost.is_empty() {
        bail!(
            "these files are damaged or missing, and were not copied:{}\n  {ADVICE}. Then repeat this command",
            listed(&lost)
        );
    }
    if is_final {
        print_line!(
            "Give all nodes the new [files], and start them. The old store is unchanged.\n\
             Empty it only after `iris doctor --verify` has read the new one, and all regions that share it have moved."
        );
    } else {
        print_line!(
            "The server runs, so further files may come. Stop all nodes, and repeat this command for the rest."
        );
    }
    Ok(())
}

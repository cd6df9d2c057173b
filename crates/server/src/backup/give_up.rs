//! `iris repair --give-up`: lets a stopped server go on without the lost parts of its run files.

use std::fmt::{Display, Write as _};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_server_files::random;
use iris_stdio::print_line;
use iris_types::Timestamp;
use iris_worker::{Cell, CellError, GiveUp, Loss, named_runs};

use crate::cli::ServerSelection;
use crate::clock::wall;
use crate::data_key;
use crate::storage::Storage;

/// Runs `iris repair --give-up`: prints which data in the run files are lost. With `accept_loss`, also changes the
/// store so that the server goes on without them for good.
pub(crate) fn run(server: &ServerSelection, accept_loss: bool) -> Result<()> {
    let config = server.configuration()?.storage;
    let directory = config.directory()?;
    if crate::socket::connect(&server.socket()?).is_ok() {
        bail!("the server is running: stop it first");
    }
    if !data_key::exists(directory) {
        bail!("{} has no data key: is this the server's directory?", directory.display());
    }
    let storage = Storage::open(&config)?;
    let (local, engine) = (storage.local().context("no files")?, storage.engine());
    let cell = Cell::read(&engine)?.ok_or(CellError::Missing)?;
    if cell.cells > 1 {
        bail!(
            "these data are those of one region among several, which cannot give up data yet: use `iris repair --from BACKUPS`"
        );
    }
    let files = local.lossy_files()?;
    if files.is_empty() && local.missing_runs(&|| named_runs(&engine))?.is_empty() {
        print_line!("no run file lacks anything");
        return Ok(());
    }
    let now = wall();
    let repair = GiveUp::prepare(&engine, cell.vnodes, &files.runs, (*random::<32>()?, now))?;
    print_line!("{}", describe(&repair.loss));
    if !accept_loss {
        bail!(
            "nothing was given up. If no backup has these data, add --accept-loss: no later repair brings them back"
        );
    }
    repair.commit(&engine)?;
    for kept in local.set_aside(&files)? {
        print_line!("kept: {}", directory.join(kept).display());
    }
    storage.close();
    // Tokens are dated in whole seconds. One that is made after this command has to be later than those that it refuses.
    let next_second = Timestamp((now.0 / 1_000 + 1) * 1_000);
    while let left @ 1..=1_000 = next_second.millis_since(wall()) {
        std::thread::park_timeout(Duration::from_millis(left));
    }
    print_line!("This was given up. Start the server, and make a backup.");
    Ok(())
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

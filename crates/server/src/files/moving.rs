//! Copies a cell's files to another store: most while the server runs, and the rest after its stop. Nothing is deleted.

use anyhow::{Context as _, Result, ensure};

use super::blocking::BlockingStore;
use super::copy::{Copied, copy_known};
use super::progress::{Losses, Progress};
use super::rows::{Rows, with_rows};
use crate::config::Config;
use crate::line::place::{hand_over_store, is_store_used};
use crate::storage::directory_owner;

/// The result of [`move_files`].
#[derive(Debug)]
pub struct Moved {
    /// Number of all files.
    pub files: u64,
    /// Bytes that no earlier attempt had copied.
    pub new_bytes: u64,
    /// `true` if the server was stopped, so that no file can have come since.
    pub is_final: bool,
    /// Descriptions of the first files that are damaged or missing in both stores, or that the old one refuses.
    pub lost: Vec<String>,
}

/// Copies the files of the server `from` to the store in the configuration `to`. Blocks, so no runtime may call it.
pub fn move_files(from: &Config, to: &Config) -> Result<Moved> {
    let cell = from.cells().own();
    let source = BlockingStore::open(from, cell)?
        .context("this server has no store for files, so there is nothing to move")?;
    let target = BlockingStore::open(to, cell)?
        .context("the other configuration has no store for files: give it [files]")?;
    let real_directory = |config: &Config| config.file_directory()?.canonicalize().ok();
    let is_same_directory = real_directory(from).is_some() && real_directory(from) == real_directory(to);
    ensure!(
        source.place() != target.place() && !is_same_directory,
        "both configurations have their files in {}: change [files] in a copy of the configuration, and give that",
        source.place()
    );
    to.file_directory().as_deref().map(directory_owner::check_new).transpose()?;
    let moved = with_rows(from, |rows| copy_all(rows, &source, &target))?;
    ensure!(
        moved.files == 0 || is_store_used(from)?,
        "{} is not the store that the server has used\n  mount its disk, or give the old configuration with --config",
        source.place()
    );
    if moved.is_final && moved.lost.is_empty() {
        hand_over_store(from, to)
            .context("the files are copied, but the new store has no owner: repeat the command")?;
    }
    Ok(moved)
}

fn copy_all(rows: Rows<'_>, source: &BlockingStore, target: &BlockingStore) -> Result<Moved> {
    let mut progress = Progress::new("copying");
    let mut lost = Losses::default();
    let mut written = 0;
    let is_final = matches!(rows, Rows::Core(_));
    rows.visit(|file| {
        let copied = rows.seal(&file, &[source]).and_then(|sealed| match sealed {
            // The attempt before has compared it, and the stop has to be short.
            Some(sealed) if is_final && sealed.seems_whole(target)? => Ok(Copied::Whole { new_bytes: 0 }),
            sealed => copy_known(&file, sealed, source, target),
        });
        match lost.unless_refused(copied, source)? {
            Some(Copied::Whole { new_bytes }) => written += new_bytes,
            Some(Copied::Lost) if rows.is_needed(&file)? => lost.add(&file),
            _ => {}
        }
        progress.add(file.bytes());
        Ok(())
    })?;
    Ok(Moved { files: progress.done.files, new_bytes: written, is_final, lost: lost.names })
}

//! Finds the users' files that are damaged or missing, brings them back from backups, or gives them up.
//!
//! The command's own process reads and writes the parts, so the server may run meanwhile.

use std::path::Path;

use anyhow::{Result, ensure};
use iris_admin::files::Room;

use super::blocking::BlockingStore;
use super::copy::{Copied, copy_known};
pub use super::progress::Losses;
use super::progress::Progress;
pub use super::rows::OtherVersion;
use super::rows::{KnownFile, Rows, with_rows};
pub use super::status::ADVICE;
use crate::backup::directory::BackupDirectory;
use crate::backup::part_copies::PartCopies;
use crate::config::Config;
use crate::line::place::is_store_used;
use crate::storage::directory_owner;

/// The result of reading all files.
#[derive(Debug, Default)]
pub struct Examined {
    pub all: Room,
    /// Number of the files that have no seal, so that nothing can be said about them.
    pub unsealed: u64,
    pub repaired: Room,
    pub lost: Losses,
    pub lost_room: Room,
    /// The errors for single files that the store refuses to read or write. These may still exist, so they are not lost.
    pub refused: Losses,
}

/// Returns `true` if the server `config` has a store for files.
#[must_use]
pub fn has_store(config: &Config) -> bool {
    config.file_place(config.cells().own()).is_some()
}

/// Reads all files, and compares them with their seals.
pub fn verify(config: &Config) -> Result<Examined> {
    with_store(config, |rows, store| find_lost(rows, store, drop))
}

/// Does the same as [`verify`], and calls `on_found` with the result. Then takes the lost files from their messages.
pub fn give_up(config: &Config, on_found: impl FnOnce(&Examined)) -> Result<Examined> {
    with_store(config, |rows, store| {
        let was_there = is_store_used(config)?;
        let mut lost = Vec::new();
        let examined = find_lost(rows, store, |file| lost.push(file))?;
        on_found(&examined);
        ensure!(
            lost.is_empty() || was_there && is_store_used(config)?,
            "nothing was given up, because {} is not the store that the server has used\n  mount its disk, or correct [files]; if \
             it is lost, start the server and run `iris admin take-over` first",
            store.place()
        );
        refuse_repairable(config, &lost)?;
        let mut progress = Progress::new("giving up");
        for file in &lost {
            rows.remove(file)?;
            progress.add(file.bytes());
        }
        Ok(examined)
    })
}

/// Reads all files, and replaces what is damaged or missing by its copy in the backup directory `from`.
pub fn repair(config: &Config, from: &Path) -> Result<Examined> {
    let copies = BackupDirectory::open(from)?.copies(config.cells().own());
    with_store(config, |rows, store| {
        let mut examined = Examined::default();
        let mut progress = Progress::new("repairing");
        rows.visit(|file| {
            if let Some(directory) = config.file_directory().filter(|_| progress.done.files == 0) {
                directory_owner::check_new(&directory)?;
            }
            // The older bytes are more likely the right ones.
            let copied = rows
                .seal(&file, &[&copies, store])
                .and_then(|sealed| copy_known(&file, sealed, &copies, store));
            match examined.refused.unless_refused(copied, store)? {
                Some(Copied::Whole { new_bytes: 1.. }) => examined.repaired.add(Room::of_file(file.bytes())),
                Some(Copied::Lost) if rows.is_needed(&file)? => examined.add_lost(&file),
                _ => {}
            }
            progress.add(file.bytes());
            Ok(())
        })?;
        Ok(Examined { all: progress.done, ..examined })
    })
}

impl Examined {
    fn add_lost(&mut self, file: &KnownFile) {
        self.lost.add(file);
        self.lost_room.add(Room::of_file(file.bytes()));
    }
}

/// Fails if the scheduled backups have one of the `lost` files.
fn refuse_repairable(config: &Config, lost: &[KnownFile]) -> Result<()> {
    let Some(backup) = &config.backup else { return Ok(()) }; // No directory is known.
    let copies = PartCopies::below(&backup.directory, config.cells().own());
    for file in lost.iter().filter_map(KnownFile::sealed) {
        ensure!(
            !file.is_whole(&copies)?,
            "nothing was given up, because the backups have some of them\n  run `iris repair --from {}` first",
            backup.directory.display()
        );
    }
    Ok(())
}

fn with_store(
    config: &Config,
    work: impl FnOnce(Rows<'_>, &BlockingStore) -> Result<Examined>,
) -> Result<Examined> {
    match BlockingStore::open(config, config.cells().own())? {
        Some(store) => with_rows(config, |rows| work(rows, &store)),
        None => Ok(Examined::default()),
    }
}

fn find_lost(rows: Rows<'_>, store: &BlockingStore, mut on_lost: impl FnMut(KnownFile)) -> Result<Examined> {
    let mut examined = Examined::default();
    let mut progress = Progress::new("reading");
    rows.visit(|file| {
        progress.add(file.bytes());
        let Some(sealed) = file.sealed() else {
            examined.unsealed += 1;
            return Ok(());
        };
        if examined.refused.unless_refused(sealed.is_whole(store), store)? == Some(false)
            && rows.is_needed(&file)?
        {
            examined.add_lost(&file);
            on_lost(file);
        }
        Ok(())
    })?;
    Ok(Examined { all: progress.done, ..examined })
}

//! Finds the users' files that are damaged or missing, brings them back from backups, or gives them up.
//!
//! The command's own process reads and writes the parts, so the server may run meanwhile.

use std::path::Path;

use anyhow::Result;
use iris_admin::files::Room;

use super::blocking::BlockingStore;
use super::copy::{Copied, copy_missing, copy_sealed};
pub use super::progress::Losses;
use super::progress::Progress;
use super::rows::{KnownFile, Rows, with_rows};
use crate::backup::directory::BackupDirectory;
use crate::config::Config;
use crate::storage::directory_owner;

/// Advice for an operator whose server has lost files.
pub const ADVICE: &str = "if their disk or bucket is only away, bring it back. Otherwise run `iris repair --from BACKUPS`, \
                          and if no backup has them, `iris repair --give-up`";

/// The result of reading all files.
#[derive(Debug, Default)]
pub struct Examined {
    pub all: Room,
    /// Number of the files that have no seal, so that nothing can be said about them.
    pub unsealed: u64,
    pub repaired: Room,
    pub lost: Losses,
    pub lost_room: Room,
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
        let mut lost = Vec::new();
        let examined = find_lost(rows, store, |file| lost.push(file))?;
        on_found(&examined);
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
            let copied = match rows.seal(&file, &[&copies, store])? {
                Some(sealed) => copy_sealed(&sealed, &copies, store)?,
                None => {
                    examined.unsealed += 1;
                    Copied::Whole { new_bytes: copy_missing(file.stored(), file.size, &copies, store)? }
                }
            };
            match copied {
                Copied::Whole { new_bytes: 1.. } => examined.repaired.add(Room::of_file(file.bytes())),
                Copied::Lost if rows.is_needed(&file)? => examined.add_lost(&file),
                Copied::Whole { .. } | Copied::Lost => {}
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
        match file.sealed() {
            Some(sealed) if !sealed.is_whole(store)? && rows.is_needed(&file)? => {
                examined.add_lost(&file);
                on_lost(file);
            }
            Some(_) => {}
            None => examined.unsealed += 1,
        }
        Ok(())
    })?;
    Ok(Examined { all: progress.done, ..examined })
}

//! Converts the data directory of release 0.1, whose rows, events and run files have other layouts than all later ones.
//!
//! No other crate knows these layouts. Keys, encryption, logs, registers and the placement of vnodes are the same as
//! today, so the engine on files reads them.
//!
//! - [`is_needed`] recognises such a directory, and changes nothing.
//! - [`convert`] writes a new store beside the old files, reads it again, and then lets the two change places.
//!
//! The old files are only read and renamed. A conversion that is interrupted at any point is finished or repeated by the
//! next one. It holds in memory one batch of new rows, and what 0.1 held itself: the places of all blocks, and the rows
//! of one worker that are only in its log.
//!
//! `old/` reads the old rows, `rows/` gives them their new layouts, `new_store.rs` writes them, and `directory.rs` moves
//! the files.

#![forbid(unsafe_code)]

mod directory;
mod error;
mod kinds;
mod new_store;
mod old;
mod options;
mod rows;

use std::path::Path;

use iris_store::keys::DataKey;
use iris_store_local::{Disk as _, RealDisk};

pub use directory::OLD_FILES;
pub use error::ConversionError;
pub use kinds::MovedKind;
pub use options::{LostRun, Options, Progress};

use directory::DataDirectory;
use kinds::Kinds;
use new_store::NewStore;
use old::{OldStore, Table};

/// Returns `true` if `directory` has data of 0.1, or files of a conversion that was interrupted. `key` is the data key
/// of the directory. Without it, data of 0.1 are recognised only if no later release has tried to start on them.
#[must_use]
pub fn is_needed(directory: &Path, key: Option<&DataKey>) -> bool {
    let files = DataDirectory::new(directory);
    files.has_conversion() || key.map_or_else(|| files.lacks_copies(), |key| old::is_in(directory, key))
}

/// Converts the data of 0.1 in `directory`, or finishes a conversion that was interrupted. The old files are in
/// [`OLD_FILES`] afterwards.
///
/// # Errors
/// Any [`ConversionError`]. Nothing is lost, and the call can be repeated.
pub fn convert(directory: &Path, options: &Options<'_>) -> Result<(), ConversionError> {
    let lock = RealDisk::open(directory)?;
    lock.lock()?;
    let files = DataDirectory::new(directory);
    if !files.is_switching()? {
        // An earlier new store is of no use even if it is complete, because 0.1 may have served the old one since.
        files.discard()?;
        if !old::is_in(directory, options.old_key) {
            return Ok(());
        }
        files.check_movable()?;
        if let Err(error) = write_new_store(directory, &files.new_store(), options) {
            // If this fails, the next conversion removes the files.
            let _ = files.discard();
            return Err(error);
        }
    }
    files.switch()
}

fn write_new_store(from: &Path, to: &Path, options: &Options<'_>) -> Result<(), ConversionError> {
    let old = OldStore::open(from, options.old_key)?;
    old.lost_runs()?.into_iter().for_each(|run| (options.report)(Progress::RunLost(run)));
    let kinds = choose_kinds(&old)?;
    kinds.moved().for_each(|moved| (options.report)(Progress::KindMoved(moved)));
    let mut new = NewStore::create(to, options)?;
    let all = old.vnode_count();
    let mut done = 0;
    old.visit_vnodes(&mut |vnode| {
        let mut writer = new.begin(vnode.id);
        let stream_ends = rows::convert(vnode, &kinds, &mut writer)?;
        writer.finish(vnode.dedup_horizon, stream_ends)?;
        done += 1;
        (options.report)(Progress::Vnodes { done, all });
        Ok(())
    })?;
    (options.report)(new.finish(old.cluster_id())?);
    Ok(())
}

/// Reads all messages to find the kinds of bodies that are in use.
fn choose_kinds(old: &OldStore) -> Result<Kinds, ConversionError> {
    let mut counts = [0; 256];
    old.visit_vnodes(&mut |vnode| {
        for row in vnode.rows(Table::History)? {
            let (_, value) = row?;
            counts[usize::from(rows::kind_of_message(value)?)] += 1;
        }
        Ok(())
    })?;
    Ok(Kinds::new(counts))
}

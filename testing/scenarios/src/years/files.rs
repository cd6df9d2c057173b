//! The operator's tools for the files that users send.

use std::fs;

use anyhow::{Result, ensure};

use super::accidents::spoil;
use super::fault::Kind;
use super::plan::{Damage, Person, Setup, Store, picked};
use super::server::CONFIGURATION;
use super::world::{KEEP_ALL, World};

pub(super) fn remove(world: &mut World, author: Person) -> Result<()> {
    world.server.run(&["admin", "files", "remove", "--user", author.name(), "--yes"])?;
    world.ledger.remove_files_of(author);
    Ok(())
}

/// Moves the files from a directory to a new bucket, or back. Then empties the former store.
pub(super) fn change_store(world: &mut World) -> Result<()> {
    let store = if world.server.setup.store == Store::Bucket { Store::Directory } else { Store::Bucket };
    let setup = Setup { store, ..world.server.setup };
    world.site.change_bucket();
    let (section, folder) = world.site.file_store(&world.server.file(""), setup)?;
    let old = fs::read_to_string(world.server.file(CONFIGURATION))?;
    let new = world.server.file("moved.toml");
    fs::write(&new, old.split("[files").next().unwrap_or_default().to_owned() + &section)?;
    let command = ["admin", "files", "move", "--to", &new.display().to_string()];
    world.server.run(&command)?;
    world.stop()?;
    world.server.run(&command)?;
    fs::rename(&new, world.server.file(CONFIGURATION))?;
    world.server.setup = setup;
    fs::remove_dir_all(std::mem::replace(&mut world.server.store, folder).join("0"))?;
    world.start()?;
    world.backups.forget_those_without_files();
    world.back_up(KEEP_ALL)
}

/// Damages the copy of a file that all backups share. A check has to find that, and the next backup has to mend it.
pub(super) fn damaged_copy(world: &mut World, pick: usize, damage: Damage) -> Result<()> {
    let Some(part) = picked(world.ledger.living_parts(), pick) else { return Ok(()) }; // There is no file.
    let backups = world.backups.path();
    let copy = format!("{backups}/files/{}", part.replace('/', "_"));
    world.back_up(KEEP_ALL)?;
    spoil(copy.as_ref(), damage)?;
    let check = ["backup", "--check", &backups];
    ensure!(
        !world.server.try_run(&check)?.has_succeeded,
        Kind::Unreported.because("a damaged backup, by its check")
    );
    world.back_up(KEEP_ALL)?;
    world.server.run(&check).map(drop)
}

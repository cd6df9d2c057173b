//! The backup directory of a run, and what each of the server's backups has to contain.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use iris_server_files::write_private;

use super::fault::Kind;
use super::ledger::{Contents, Ledger};
use super::plan::picked;
use super::server::{MASTER_KEY, Output, PREVIOUS_MASTER_KEY, Server};

pub(super) struct Backups {
    directory: PathBuf,
    /// The backups of the real server that it can restore, in the order in which they were made.
    own: Vec<Backup>,
    /// Names of all backups so far, also those of copies.
    seen: BTreeSet<String>,
    /// Names of the backups that have left the bucket out.
    without_files: BTreeSet<String>,
}

#[derive(Clone)]
pub(super) struct Backup {
    pub(super) name: String,
    pub(super) contents: Contents,
    master_key: Vec<u8>,
}

impl Backups {
    pub(super) fn new(site: &Path) -> Result<Self> {
        let directory = site.join("backups");
        fs::create_dir(&directory)?;
        Ok(Self { directory, own: Vec::new(), seen: BTreeSet::new(), without_files: BTreeSet::new() })
    }

    pub(super) fn path(&self) -> String {
        self.directory.display().to_string()
    }

    /// Asks for a backup, and checks that the `keep` newest ones stay, whatever its result.
    pub(super) fn try_make(&mut self, server: &Server, ledger: &Ledger, keep: usize) -> Result<Output> {
        let output = server.try_run(&["backup", "--to", &self.path(), "--keep", &keep.to_string()])?;
        self.note_new(server, ledger)?;
        let names = self.names()?;
        for backup in self.own.iter().rev().take(keep) {
            let detail = format!("{} is gone, although it is among the {keep} newest", backup.name);
            ensure!(names.contains(&backup.name), Kind::WrongBackup.because(detail));
        }
        self.own.retain(|backup| names.contains(&backup.name));
        Ok(output)
    }

    /// Records the backups that `server` has just made, by a command or at an upgrade.
    pub(super) fn note_new(&mut self, server: &Server, ledger: &Ledger) -> Result<()> {
        for name in self.names()? {
            if self.seen.insert(name.clone()) {
                let master_key = fs::read(server.file(MASTER_KEY))?;
                self.own.push(Backup { name, contents: ledger.contents(), master_key });
            }
        }
        Ok(())
    }

    /// Records that the new backups are those of a copy, and checks that it has removed none of the real server's.
    pub(super) fn ignore_new(&mut self) -> Result<()> {
        let names = self.names()?;
        for backup in &self.own {
            ensure!(
                names.contains(&backup.name),
                Kind::WrongBackup.because(format!("a copy has removed {}", backup.name))
            );
        }
        self.seen.extend(names);
        Ok(())
    }

    /// Leaves all earlier backups out of later restores.
    pub(super) fn forget(&mut self) {
        self.own.clear();
    }

    /// Makes later backups copy the bucket, which an upgraded server does only on request.
    pub(super) fn include_bucket(&mut self) -> Result<()> {
        self.without_files = self.names()?;
        Ok(fs::create_dir_all(self.directory.join("files"))?)
    }

    /// Leaves the backups out of later restores that need a bucket which is given up.
    pub(super) fn forget_those_without_files(&mut self) {
        self.own.retain(|backup| !self.without_files.contains(&backup.name));
    }

    pub(super) fn picked(&self, pick: usize) -> Result<Backup> {
        picked(self.own.iter(), pick).cloned().context("there is no backup")
    }

    /// Returns the `pick` of a backup, unless it was removed.
    pub(super) fn pick_of(&self, name: &str) -> Option<usize> {
        self.own.iter().rev().position(|backup| backup.name == name)
    }

    /// Restores a backup on `server`, and returns it. Without `pick`, the command has to choose the newest.
    pub(super) fn restore(&self, server: &Server, pick: Option<usize>, flags: &[&str]) -> Result<Backup> {
        let backup = self.picked(pick.unwrap_or(0))?;
        let needs_old_key = fs::read(server.file(MASTER_KEY))? != backup.master_key;
        if needs_old_key {
            write_private(&server.file(PREVIOUS_MASTER_KEY), &backup.master_key)?;
        }
        let at = if pick.is_some() { vec!["--at", &backup.name] } else { Vec::new() };
        let output = server.run(&[&["restore", &self.path()], at.as_slice(), flags].concat())?;
        let detail = format!("the restore has not taken {}: {output}", backup.name);
        ensure!(
            output.contains(&format!("restored the backup {}", backup.name)),
            Kind::WrongBackup.because(detail)
        );
        if needs_old_key {
            fs::remove_file(server.file(PREVIOUS_MASTER_KEY))?;
        }
        Ok(backup)
    }

    /// Returns the names of the finished backups.
    fn names(&self) -> Result<BTreeSet<String>> {
        let finished =
            fs::read_dir(&self.directory)?.flatten().filter(|entry| entry.path().join("list").exists());
        Ok(finished.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect())
    }
}

//! The directory that contains all backups. Its subdirectory `runs/` has the run files that the backups share. Each
//! backup also has a folder of its own, named after its time. The last file that is written to a folder is `list`: it
//! names all files of the backup and is encrypted with the data key. Copies of a server may share the directory (`label.rs`).
//!
//! If the server has lost data, the backup lacks it, too. The name of such a backup ends in `-incomplete`. The folder
//! `since` records revocations and used generations, which a restore must not undo (`since.rs`). The file
//! `checked` has the result of the last check (`state.rs`). The folder `files` has what users have sent (`parts.rs`).

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_server_files::{hexadecimal, random, write_private};
use iris_store::encryption::{StoreKeys, decrypt_file, encrypt_file};
use iris_store::key_ring::{KeyRing, MasterKeys, OpenRing};
use iris_store::keys::{DataKey, KeyEpoch};
use iris_store_local::{BackupFile, Disk as _, DiskError, RealDisk, read_store_id};
use iris_types::Timestamp;
use iris_worker::ClusterId;

use super::database::items_file;
use crate::files::progress;
use crate::line::Line;
use crate::line::place::{Place, notes_in};
use crate::line::succession::Lineage;
use crate::storage::data_key;

pub(super) const LIST: &str = "list";
const FIRST_LINE: &str = "iris backup 1";
const INCOMPLETE: &str = "-incomplete";
/// Name of an empty file in the folder of a backup that was only made so that the next one has little to copy.
const PRELIMINARY: &str = "preliminary";
const TIME: &str = "%Y-%m-%dT%H-%M-%S%.3fZ";

/// Name of each finished backup, with the list of its files, or with an error if that list is damaged or of another
/// server. The list is `None` if the backup is of this server, but needs a master key that the server has no more.
type Lists = Vec<(String, Result<Option<Vec<BackupFile>>>)>;

/// The keys with which a server reads the lists of its backups.
pub(crate) struct ListKeys {
    pub(crate) ring: KeyRing,
    /// Keys that open the rings of backups whose data key the server has removed.
    pub(crate) masters: MasterKeys,
    /// Another server may have the same master key, so that key proves nothing.
    pub(crate) owner: Owner,
    pub(crate) line: Line,
}

/// The store of which backups are made.
#[derive(Clone, Copy)]
pub(crate) enum Owner {
    /// A data directory with this id.
    Files([u8; 16]),
    Database(ClusterId),
}

/// Error for a directory that another thread or process has locked.
#[derive(Debug, thiserror::Error)]
#[error("another backup into {} is under way", .0.display())]
pub(crate) struct UnderWay(pub(crate) PathBuf);

impl ListKeys {
    pub(super) fn of(keys: &StoreKeys, owner: Owner, line: Line) -> Self {
        let OpenRing { ring, master, .. } = keys.ring();
        let previous = keys.master_keys().ok().and_then(|configured| configured.previous);
        Self { ring, masters: MasterKeys { current: master, previous }, owner, line }
    }
}

/// The directory that contains all backups.
pub(crate) struct BackupDirectory {
    directory: PathBuf,
    pub(crate) disk: RealDisk,
}

impl BackupDirectory {
    /// Opens the directory of all backups for writing, and creates it if necessary. Locks it for this process.
    pub(crate) fn make(directory: &Path) -> Result<Self> {
        let context = || format!("cannot use {}", directory.display());
        let disk = RealDisk::open(directory).with_context(context)?;
        match disk.lock() {
            Err(DiskError::Locked) => bail!(UnderWay(directory.to_owned())),
            locked => locked.with_context(context)?,
        }
        Ok(Self { directory: directory.to_owned(), disk })
    }

    /// Opens the directory of all backups for reading. Does not lock it.
    pub(crate) fn open(directory: &Path) -> Result<Self> {
        if !directory.is_dir() {
            bail!("there is no directory {}", directory.display());
        }
        let disk =
            RealDisk::open(directory).with_context(|| format!("cannot read {}", directory.display()))?;
        Ok(Self { directory: directory.to_owned(), disk })
    }

    pub(super) fn path(&self) -> &Path {
        &self.directory
    }

    /// Returns the path of the folder of a single backup.
    pub(crate) fn folder(&self, name: &str) -> PathBuf {
        self.directory.join(name)
    }

    /// Returns the name of the backup to use: `name` if it is given, otherwise the real server's newest that lacks no data.
    ///
    /// # Errors
    /// There is no such backup, or it is unfinished.
    pub(crate) fn choose(&self, name: Option<&str>) -> Result<String> {
        let finished = self.names(true)?;
        match name {
            None => {
                let (finished, others) = self.real_and_others()?;
                if finished.is_empty() && !others.is_empty() {
                    bail!(
                        "all backups are of copies of the server; --at NAME takes one of: {}",
                        others.join(", ")
                    );
                }
                let whole = finished.iter().rposition(|name| !name.ends_with(INCOMPLETE));
                let newer = finished.get(whole.map_or(0, |whole| whole + 1)..).unwrap_or_default();
                if !newer.is_empty() {
                    let newer = newer.join(", ");
                    tracing::warn!("there are newer backups, which lack what the server had lost: {newer}");
                }
                let whole = whole.and_then(|whole| finished.get(whole)).cloned();
                whole.with_context(|| match finished.len() {
                    0 => format!("{} has no finished backup", self.directory.display()),
                    _ => format!(
                        "{} has no whole backup: --at NAME takes an incomplete one",
                        self.directory.display()
                    ),
                })
            }
            Some(name) if finished.iter().any(|found| found == name) => Ok(name.to_owned()),
            Some(name) => bail!("there is no backup {name}, but: {}", finished.join(", ")),
        }
    }

    /// Returns the names of the finished backups, or of the unfinished ones if `finished` is `false`, oldest first. A
    /// backup is finished once its file `list` is written.
    pub(crate) fn names(&self, finished: bool) -> Result<Vec<String>> {
        let mut names = Vec::new();
        for entry in fs::read_dir(&self.directory)? {
            let name = entry?.file_name().to_string_lossy().into_owned();
            if time_of(&name).is_some() && self.folder(&name).join(LIST).exists() == finished {
                names.push(name);
            }
        }
        names.sort();
        Ok(names)
    }

    /// Returns the name of the real server's newest backup that lacks no data, or `None` if there is none.
    pub(super) fn newest_whole(&self) -> Result<Option<String>> {
        Ok(self.real_and_others()?.0.into_iter().rfind(|name| !name.ends_with(INCOMPLETE)))
    }

    /// Returns the number of backups to keep after the next one, for a schedule that makes one `every` so often and keeps
    /// `keep`. It is greater if there are further backups in the time that these cover, so that they displace no old ones.
    pub(crate) fn number_to_keep(&self, keep: u32, every: Duration, now: Timestamp) -> Result<u32> {
        let covered_ms = u64::try_from(every.saturating_mul(keep.saturating_sub(1)).as_millis());
        let covered = now.minus_millis(covered_ms.unwrap_or(u64::MAX))..=now;
        let (names, _) = self.real_and_others()?;
        let times =
            names.iter().filter(|name| !name.ends_with(INCOMPLETE)).filter_map(|name| self.date_of(name));
        let recent = times.filter(|time| covered.contains(time)).count();
        Ok(u32::try_from(recent + 1).unwrap_or(u32::MAX).max(keep))
    }

    /// Returns the name for a new backup: the time `now` as text. If the clock was set back, uses a time just after the
    /// newest backup, so that names stay in order.
    pub(crate) fn new_name(&self, now: Timestamp) -> Result<String> {
        let newest = self.names(true)?.last().and_then(|name| time_of(name));
        name_of(newest.map_or(now, |newest| now.max(newest.plus_millis(1))))
    }

    /// Adds `-incomplete` to the name of the backup being written, to show that it lacks data that the server has lost.
    /// Returns the new name.
    pub(crate) fn mark_incomplete(&self, name: &str) -> Result<String> {
        let incomplete = format!("{name}{INCOMPLETE}");
        fs::rename(self.folder(name), self.folder(&incomplete))?;
        self.disk.sync_directory("")?;
        Ok(incomplete)
    }

    /// Marks a backup as one that [`Self::remove_preliminary_before`] removes.
    pub(super) fn mark_preliminary(&self, name: &str) -> Result<()> {
        write_private(&self.folder(name).join(PRELIMINARY), &[])
    }

    /// Removes the preliminary backups that are older than the backup `newest`, but not their run files.
    pub(super) fn remove_preliminary_before(&self, newest: &str) -> Result<()> {
        let is_replaced =
            |name: &&String| name.as_str() < newest && self.folder(name).join(PRELIMINARY).exists();
        self.names(true)?.iter().filter(is_replaced).try_for_each(|name| self.remove(name))
    }

    /// Returns the files of all finished backups, so that a new backup need not copy them again. Skips backups whose
    /// file list is damaged.
    ///
    /// # Errors
    /// There are backups, but none of their lists can be read. Then they may belong to another server.
    pub(crate) fn known(&self, keys: &ListKeys) -> Result<BTreeSet<BackupFile>> {
        let (mut known, mut readable, mut last_error) = (BTreeSet::new(), false, None);
        for (name, list) in self.lists(keys)? {
            match list {
                Ok(files) => {
                    readable = true;
                    known.extend(files.into_iter().flatten());
                }
                Err(error) => {
                    tracing::warn!("the backup {name} cannot be restored: {error:#}");
                    last_error = Some(error);
                }
            }
        }
        last_error.filter(|_| !readable).map_or(Ok(known), Err)
    }

    fn lists(&self, keys: &ListKeys) -> Result<Lists> {
        let read = |name: String| {
            let list = self.read_own_list(&name, keys);
            (name, list)
        };
        Ok(self.names(true)?.into_iter().map(read).collect())
    }

    /// Reads the list of a backup with the server's ring, or else with the backup's own: see [`Lists`].
    fn read_own_list(&self, name: &str, keys: &ListKeys) -> Result<Option<Vec<BackupFile>>> {
        let folder = self.folder(name);
        let is_own = || match keys.owner {
            Owner::Files(id) => {
                RealDisk::open(&folder).is_ok_and(|disk| read_store_id(&disk).ok() == Some(id))
            }
            Owner::Database(cluster) => items_file::cluster_of(&folder) == Some(cluster),
        };
        match self.read_list(name, &keys.ring) {
            Err(_) if is_own() || self.is_of_same_data(name, keys) => {
                let open = data_key::read(&folder, &keys.masters).ok();
                open.map(|open| self.read_list(name, &open.ring)).transpose()
            }
            list => list.map(Some),
        }
    }

    /// Returns `true` for a backup from before an import, which has given the data another store and another key.
    fn is_of_same_data(&self, name: &str, keys: &ListKeys) -> bool {
        let line = &keys.line.id;
        let is_of_line = |name: &String| self.beat_of(name).is_some_and(|beat| beat.line == *line);
        match self.beat_of(name) {
            Some(beat) => beat.line.cluster() == line.cluster(),
            // A move to a cluster keeps the line. Its last backup before that has checked whose directory this is.
            None if self.names(true).is_ok_and(|names| names.iter().rev().any(is_of_line)) => true,
            // Releases up to 0.3 leave nothing else by which imported data could know their backups.
            None if keys.line.is_imported() && data_key::read(&self.folder(name), &keys.masters).is_ok() => {
                true
            }
            None => notes_in(&self.directory).is_ok_and(|notes| {
                notes.iter().any(|note| note.line != *line && note.line.cluster() == line.cluster())
            }),
        }
    }

    pub(crate) fn read_list(&self, name: &str, ring: &KeyRing) -> Result<Vec<BackupFile>> {
        let file = self.folder(name).join(LIST);
        let advice = || {
            let file = file.display();
            format!(
                "{file} is damaged, or the backup is of another server: each needs a directory of its own"
            )
        };
        let encrypted = fs::read(&file).with_context(advice)?;
        let key = KeyEpoch::of(&encrypted).and_then(|epoch| ring.key(epoch)).unwrap_or(&ring.current);
        let text = decrypt_file(key, &context(name), encrypted).with_context(advice)?;
        // The list is intact and of this server, because it could be decrypted.
        String::from_utf8(text).ok().and_then(|text| parse(&text)).with_context(|| {
            format!("the backup {name} was written by a newer version of Iris: use that version")
        })
    }

    /// Writes the list of a backup's files. Only a backup with this list counts as finished.
    pub(crate) fn write_list(&self, name: &str, files: &[BackupFile], key: &DataKey) -> Result<()> {
        let list = encrypt_file(key, &context(name), *random::<12>()?, print(files).as_bytes())?;
        write_private(&self.folder(name).join(LIST), &list)
    }

    pub(crate) fn remove_unfinished(&self) -> Result<()> {
        self.names(false)?.iter().try_for_each(|name| self.remove(name))
    }

    /// Removes the backups that are older than the newest `keep` complete ones. Only the directory's owner removes those of
    /// other lines. Backups of copies, and those marked `-incomplete`, do not count towards `keep`. Also removes run files that
    /// no remaining backup needs. Returns the number of removed backups.
    pub(crate) fn prune(&self, keep: u32, keys: &ListKeys) -> Result<usize> {
        let old = self.displaced(keep, &keys.line)?;
        if let Some(newest) = old.last() {
            progress::report(format!("removing old backups, up to {newest}: {}", old.len()));
        }
        old.iter().try_for_each(|name| self.remove(name))?;
        self.prune_parts()?;
        let kept = self.lists(keys)?;
        let mut needed = BTreeSet::new();
        for (_, list) in &kept {
            // It is unknown which run files this backup needs, so none is removed.
            let Ok(Some(files)) = list else { return Ok(old.len()) };
            needed.extend(files.iter().map(|file| file.name.as_str()));
        }
        for short in self.disk.list("runs")? {
            let name = format!("runs/{short}");
            if !needed.contains(name.as_str()) {
                self.disk.remove(&name)?;
            }
        }
        Ok(old.len())
    }

    /// Returns the backups that `line` may remove, because it has `keep` newer ones.
    fn displaced(&self, keep: u32, line: &Line) -> Result<Vec<String>> {
        let sight = Place::Backups(self.directory.clone()).read(&line.id)?;
        let look = sight.glance(line);
        if line.is_cloned(&look.note) {
            tracing::warn!(
                "these data are an older copy, so no backup is removed, and only --at restores theirs"
            );
            return Ok(Vec::new());
        }
        let mut names = self.names(true)?;
        if look.standing.owned().is_none() {
            // A line that was replaced has left its earlier backups to its successor.
            let real = Lineage::real(&sight.notes);
            let is_real = real.end.as_ref() == Some(&line.id);
            names
                .retain(|name| self.is_made_by(name, &line.id) && (is_real || !self.belongs_to(name, &real)));
        }
        let own = Lineage::ending_with(&look.note);
        let whole = names
            .iter()
            .enumerate()
            .filter(|(_, name)| !name.ends_with(INCOMPLETE) && self.belongs_to(name, &own));
        let oldest = whole.rev().nth((keep as usize).saturating_sub(1)).map_or(0, |(number, _)| number);
        names.truncate(oldest);
        Ok(names)
    }

    /// Removes the folder of a backup. The list is removed first, so that the backup counts as unfinished if the
    /// removal is interrupted.
    fn remove(&self, name: &str) -> Result<()> {
        let folder = self.folder(name);
        let list = folder.join(LIST);
        if list.exists() {
            fs::remove_file(list)?;
        }
        fs::remove_dir_all(&folder).with_context(|| format!("cannot remove {}", folder.display()))
    }
}

/// Returns `true` if `directory` has a finished backup that `master` opens.
pub(crate) fn has_backup_for(directory: &Path, master: &MasterKeys) -> bool {
    let Ok(backups) = BackupDirectory::open(directory) else { return false }; // Its disk may be missing, too.
    let names = backups.names(true).unwrap_or_default();
    names.iter().rev().any(|name| data_key::read(&backups.folder(name), master).is_ok())
}

/// Returns the name of a backup that is made at the time `at`.
fn name_of(at: Timestamp) -> Result<String> {
    let at = jiff::Timestamp::from_millisecond(i64::try_from(at.0)?)?;
    Ok(at.strftime(TIME).to_string())
}

/// Returns the time in the name of a backup, or `None` if `name` is not the name of a backup.
pub(super) fn time_of(name: &str) -> Option<Timestamp> {
    let time = name.strip_suffix(INCOMPLETE).unwrap_or(name);
    let parsed = jiff::civil::DateTime::strptime(TIME, time).ok()?;
    let at = parsed.to_zoned_datetime(jiff::tz::TimeZone::UTC).ok()?.timestamp().as_millisecond();
    let at = Timestamp(u64::try_from(at).ok()?);
    name_of(at).is_ok_and(|name| name == time).then_some(at)
}

/// Returns the associated data for encrypting the file list of the backup `name`. It contains the name, so that the
/// list of one backup cannot be passed off as that of another.
fn context(name: &str) -> String {
    format!("{name}/{LIST}")
}

fn print(files: &[BackupFile]) -> String {
    let mut text = format!("{FIRST_LINE}\n");
    for BackupFile { name, bytes, sha256 } in files {
        // Writing to a string never fails.
        let _ = writeln!(text, "{} {bytes} {name}", hexadecimal(sha256).as_str());
    }
    text
}

fn parse(text: &str) -> Option<Vec<BackupFile>> {
    let (FIRST_LINE, lines) = text.split_once('\n')? else { return None };
    let file = |line: &str| {
        let (sha256, rest) = line.split_once(' ')?;
        let (bytes, name) = rest.split_once(' ')?;
        let mut hash = [0; 32];
        if sha256.len() != 64 {
            return None;
        }
        for (byte, digits) in hash.iter_mut().zip(sha256.as_bytes().chunks(2)) {
            *byte = u8::from_str_radix(std::str::from_utf8(digits).ok()?, 16).ok()?;
        }
        Some(BackupFile { name: name.to_owned(), bytes: bytes.parse().ok()?, sha256: hash })
    };
    lines.lines().map(file).collect()
}

#[cfg(test)]
mod tests;

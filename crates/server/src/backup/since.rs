//! The folder `since` in a backup directory. It records what has happened since the backups and must survive a restore:
//! revocations, deletions, changes of devices, and the generations that earlier restores have used. It also has the notes of
//! [`crate::line`].
//!
//! Each file has one writer, so it needs no lock, and its damage harms no other. `revoked-…` and `removed-…` are lists of
//! records, encrypted with the data key ([`name`]). `generation-NUMBER` is empty.
//!
//! Version 0.2 reads the files `revoked-…`, and refuses a whole list for one kind that it does not know. So a list with a later
//! kind is written to `full-revoked-…`, which 0.2 ignores. The file of the same name without `full-` then has only what 0.2
//! can repeat, and later versions skip it.
//!
//! `key-HEX` is the wrapped key ring under which revocations were written. A backup from before a rotation needs it to
//! read the revocations after that rotation.

mod name;
mod writer;

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use iris_store::encryption::decrypt_file;
use iris_store::key_ring::{KeyRing, MasterKeys};
use iris_store::keys::{DataKey, KeyEpoch};
use iris_store_local::{Disk as _, RealDisk};
use iris_worker::{Cell, Generation, Revocation};

pub(super) use self::name::Contained;
use self::name::{FULL, RecordName};
pub(super) use self::writer::RecordWriter;
use super::device_changes::KeyBytes;
use crate::line::Beat;
use crate::line::succession::Lineage;

const SINCE: &str = "since";
const KEY: &str = "key-";
const GENERATION: &str = "generation-";

/// The folder `since` in a backup directory. It records what must survive a restore: revocations, and the generations
/// that earlier restores have used.
pub(crate) struct Since {
    folder: PathBuf,
}

/// The revocations that a restore has read from the folder `since`, because its backup may lack them.
#[derive(Default)]
pub(super) struct Found {
    pub(super) revocations: Vec<Revocation>,
    /// Error messages about the folder or its files, if they could not be read. Revocations may be missing then.
    pub(super) unreadable: Vec<String>,
}

impl Found {
    /// Returns the number of the records that withdraw a right, and not messages or files.
    pub(super) fn revocation_count(&self) -> usize {
        self.revocations.iter().filter(|record| record.revoked.is_known_to_0_3()).count()
    }

    /// Adds what another folder has recorded.
    pub(super) fn extend(&mut self, other: Self) {
        let bytes_of = |record: &Revocation| Revocation::encode_all(std::slice::from_ref(record));
        let known: BTreeSet<_> = self.revocations.iter().map(bytes_of).collect();
        self.revocations
            .extend(other.revocations.into_iter().filter(|record| !known.contains(&bytes_of(record))));
        self.unreadable.extend(other.unreadable);
    }
}

impl Since {
    pub(crate) fn of(backups: &Path) -> Self {
        Self { folder: backups.join(SINCE) }
    }

    pub(super) fn exists(&self) -> bool {
        self.folder.is_dir()
    }

    /// Creates the folder if necessary.
    pub(super) fn make(&self) -> Result<()> {
        RealDisk::open(&self.folder).with_context(|| format!("cannot write {}", self.folder.display()))?;
        Ok(())
    }

    /// Does the same as [`Self::make`], but touches no folder that exists.
    pub(super) fn make_if_missing(&self) -> Result<()> {
        if self.exists() { Ok(()) } else { self.make() }
    }

    /// Returns the records in the folder whose beats pass `is_known`.
    pub(super) fn present(&self, is_known: impl Fn(Option<&Beat>) -> bool) -> Result<Contained> {
        let mut present = Contained::default();
        for record in self.names()?.iter().filter_map(|name| RecordName::parse(name)) {
            if is_known(record.beat.as_ref()) {
                present.add(&record);
            }
        }
        Ok(present)
    }

    /// Reads the records of `lineage` that are not `contained` in a backup. `ring` is that of the backup.
    pub(super) fn missing(
        &self,
        contained: &Contained,
        lineage: &Lineage,
        ring: &KeyRing,
        masters: &MasterKeys,
    ) -> Found {
        let mut found = Found::default();
        let names = self.names().unwrap_or_else(|error| {
            found.unreadable.push(format!("{error:#}"));
            Vec::new()
        });
        let open = |name: &String| masters.open(&fs::read(self.folder.join(name)).ok()?).ok();
        let recorded = names.iter().filter(|name| name.starts_with(KEY)).filter_map(open);
        let rings = std::iter::once(ring.clone()).chain(recorded.map(|open| open.ring));
        let keys: Vec<DataKey> =
            rings.flat_map(|ring| std::iter::once(ring.current).chain(ring.previous)).collect();
        let partial: BTreeSet<&str> = names.iter().filter_map(|name| name.strip_prefix(FULL)).collect();
        let whole = names.iter().filter(|name| !partial.contains(name.as_str()));
        let is_missing =
            |record: RecordName<'_>| lineage.includes(record.beat.as_ref()) && !contained.has(&record);
        let mut key_bytes = KeyBytes::default();
        for name in whole.filter(|name| RecordName::parse(name).is_some_and(is_missing)) {
            let file = self.folder.join(name);
            match read_revocations(&file, name, &keys, ring.oldest_epoch()) {
                Ok(revocations) => {
                    found
                        .revocations
                        .extend(revocations.into_iter().filter(|record| key_bytes.admit(record)));
                }
                Err(error) => found.unreadable.push(format!("{}: {error:#}", file.display())),
            }
        }
        found
    }

    /// Removes the records that no restore needs, because each of the `backups` contains them.
    pub(super) fn prune(&self, backups: &[Contained]) -> Result<()> {
        let is_in_all =
            |record: RecordName<'_>| !backups.is_empty() && backups.iter().all(|backup| backup.has(&record));
        for name in self.names()?.iter().filter(|name| RecordName::parse(name).is_some_and(is_in_all)) {
            fs::remove_file(self.folder.join(name))?;
        }
        Ok(())
    }

    /// Returns the greatest generation that a restore from these backups has reserved. Returns 0 if there is none, or
    /// if the folder cannot be read.
    pub(super) fn last_generation(&self) -> Generation {
        let number = |name: &String| name.strip_prefix(GENERATION)?.parse().ok().map(Generation);
        self.names().unwrap_or_default().iter().filter_map(number).max().unwrap_or_default()
    }

    /// Reserves the first free generation after `used` by creating a file for it, so that concurrent restores get
    /// different ones. Returns not the reserved generation, but the value for which `Cell::generation_after` returns
    /// it.
    pub(super) fn reserve_generation(&self, cell: &Cell, mut used: Generation) -> Result<Generation> {
        let context = || format!("cannot write {}", self.folder.display());
        loop {
            let next = cell.generation_after(used)?;
            match fs::File::create_new(self.folder.join(format!("{GENERATION}{next}"))) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => used = next,
                created => {
                    created.with_context(context)?;
                    RealDisk::open(&self.folder)?.sync_directory("").with_context(context)?;
                    return Ok(used);
                }
            }
        }
    }

    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    pub(crate) fn names(&self) -> Result<Vec<String>> {
        let name =
            |entry: std::io::Result<fs::DirEntry>| Ok(entry?.file_name().to_string_lossy().into_owned());
        let names: std::io::Result<_> = fs::read_dir(&self.folder).and_then(|all| all.map(name).collect());
        names.with_context(|| format!("cannot read {}", self.folder.display()))
    }
}

/// Reads the file with this `name`. Several of `keys` may have its epoch, because a restore begins another history.
///
/// Returns nothing if no key has the file's epoch, and the backup's `oldest` key is a later one. The backup was then made
/// after the removal of that key, and so contains the revocations.
fn read_revocations(file: &Path, name: &str, keys: &[DataKey], oldest: KeyEpoch) -> Result<Vec<Revocation>> {
    let encrypted = fs::read(file)?;
    let epoch = KeyEpoch::of(&encrypted).context("the file is too short")?;
    // Each key is tried with its own epoch, so that a damaged epoch cannot pass for a removed one.
    let plain = keys.iter().find_map(|key| {
        let own_epoch = key.epoch().0.to_be_bytes();
        decrypt_file(key, name, [own_epoch.as_slice(), encrypted.get(own_epoch.len()..)?].concat()).ok()
    });
    let is_removed = (KeyEpoch(1)..oldest).contains(&epoch) && keys.iter().all(|key| key.epoch() != epoch);
    if plain.is_none() && is_removed {
        return Ok(Vec::new());
    }
    let plain = plain.context("it is damaged, or needs another master key")?;
    Ok(Revocation::decode_all(plain.into())?)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::key_ring::OpenRing;
    use iris_store::keys::MasterKey;
    use iris_types::hook::HookHash;
    use iris_types::{ConversationId, DeviceId, Timestamp, UserId};
    use iris_worker::account::KeyId;
    use iris_worker::{ClusterId, Revoked};

    use super::*;
    use crate::line::Line;

    fn line() -> Line {
        Line::first(ClusterId([1; 8]))
    }

    fn read_all(since: &Since, ring: &KeyRing, masters: &MasterKeys) -> Found {
        since.missing(&Contained::default(), &Lineage::default(), ring, masters)
    }

    fn masters(byte: u8) -> MasterKeys {
        MasterKey::new([byte; 32]).into()
    }

    /// Returns a ring with one key, which the master key with the same number wraps.
    fn ring(epoch: u8) -> OpenRing {
        let key = DataKey::new([epoch; 32], KeyEpoch(epoch.into()));
        masters(epoch).open(&key.wrap(&masters(epoch).current, [0; 12]).unwrap()).unwrap()
    }

    fn of(at: u64) -> [Revocation; 1] {
        [Revocation { user: UserId::new("bob").unwrap(), at: Timestamp(at), revoked: Revoked::AllTokens }]
    }

    #[test]
    fn version_0_2_finds_only_kinds_that_it_knows_and_this_version_finds_each_revocation_once() {
        let folder = tempfile::tempdir().unwrap();
        let key = ring(1);
        let since = Since::of(folder.path());
        let writer = RecordWriter::new(folder.path()).unwrap();
        since.make().unwrap();
        let of_bob = |revoked| Revocation { user: UserId::new("bob").unwrap(), at: Timestamp(5), revoked };
        let stolen = Revoked::Device(DeviceId::new("stolen").unwrap());
        let old = DeviceId::new("old").unwrap();
        let all = [
            Revoked::Hook { group: ConversationId([1; 16]), hash: HookHash([2; 32]) },
            stolen.clone(),
            Revoked::RetiredDevice(old.clone()),
            Revoked::ApiKey(KeyId([3; 8])),
            Revoked::Manager,
            Revoked::AllTokens,
            Revoked::Provider,
        ]
        .map(of_bob);
        writer.add(&all, &line(), &key).unwrap();

        let mut read_by_0_2 = Vec::new();
        for name in since.names().unwrap().iter().filter(|name| name.starts_with("revoked-")) {
            let encrypted = fs::read(since.folder.join(name)).unwrap();
            let plain = decrypt_file(&key.ring.current, name, encrypted).unwrap();
            read_by_0_2.extend(Revocation::decode_all(plain.into()).unwrap());
        }
        assert_eq!(read_by_0_2, [stolen, Revoked::Device(old), Revoked::AllTokens].map(of_bob));
        let found = read_all(&since, &key.ring, &masters(1));
        assert_eq!(found.revocations, all);
        assert!(found.unreadable.is_empty(), "{:?}", found.unreadable);

        since.prune(&[since.present(|_| true).unwrap()]).unwrap();
        assert!(since.names().unwrap().iter().all(|name| name.starts_with(KEY)), "both lists are removed");
    }

    #[test]
    fn backup_from_before_a_rotation_gets_the_revocations_after_it() {
        let folder = tempfile::tempdir().unwrap();
        let since = Since::of(folder.path());
        let writer = RecordWriter::new(folder.path()).unwrap();
        since.make().unwrap();
        writer.add(&of(5), &line(), &ring(1)).unwrap();
        writer.add(&of(6), &line(), &ring(2)).unwrap();
        let count = |backup: u8, master: u8| {
            let found = read_all(&since, &ring(backup).ring, &masters(master));
            (found.revocations.len(), found.unreadable.len())
        };
        assert_eq!(count(1, 2), (2, 0));
        assert_eq!(count(1, 1), (1, 1), "a missing key is reported");
        assert_eq!(count(2, 2), (1, 0), "a later backup contains the first");
    }

    #[test]
    fn only_records_from_before_a_backup_are_left_out_and_removed_whatever_their_times() {
        let folder = tempfile::tempdir().unwrap();
        let key = ring(1);
        let since = Since::of(folder.path());
        let writer = RecordWriter::new(folder.path()).unwrap();
        assert!(writer.add(&of(5), &line(), &key).is_err(), "the folder is missing");
        since.make().unwrap();
        writer.add(&of(u64::MAX), &line(), &key).unwrap();
        let older = since.present(|_| true).unwrap();
        writer.add(&of(6), &line(), &key).unwrap();
        let newer = since.present(|_| true).unwrap();
        assert_eq!(since.missing(&older, &Lineage::default(), &key.ring, &masters(1)).revocations, of(6));
        since.prune(&[Contained::default(), newer.clone()]).unwrap();
        assert_eq!(read_all(&since, &key.ring, &masters(1)).revocations.len(), 2, "one backup has no label");
        since.prune(&[older, newer]).unwrap();
        assert_eq!(read_all(&since, &key.ring, &masters(1)).revocations, of(6));
    }
}

//! The folder `since` in a backup directory. It records what has happened since the backups and must survive a restore:
//! revocations, and the generations that earlier restores have used.
//!
//! Its files are written only once, so they need no lock, and damage of one harms no other.
//! `revoked-MILLISECONDS-RANDOM` is a list of revocations, encrypted with the data key. `generation-NUMBER` is empty.
//!
//! Version 0.2 reads the files `revoked-…`, and refuses a whole list for one kind that it does not know. So a list with a later
//! kind is written to `full-revoked-…`, which 0.2 ignores. The file of the same name without `full-` then has only what 0.2
//! can repeat, and later versions skip it.
//!
//! `key-HEX` is the wrapped key ring under which revocations were written. A backup from before a rotation needs it to
//! read the revocations after that rotation.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use iris_server_files::{hexadecimal, random, write_private};
use iris_server_limits::REVOCATIONS_MARGIN_MS;
use iris_store::encryption::{decrypt_file, encrypt_file};
use iris_store::key_ring::{KeyRing, MasterKeys, OpenRing};
use iris_store::keys::{DataKey, KeyEpoch};
use iris_store_local::{Disk as _, RealDisk};
use iris_types::Timestamp;
use iris_worker::{Cell, Generation, Revocation, Revoked};

const SINCE: &str = "since";
const REVOKED: &str = "revoked-";
const FULL: &str = "full-";
const KEY: &str = "key-";
const GENERATION: &str = "generation-";

/// The folder `since` in a backup directory. It records what must survive a restore: revocations, and the generations
/// that earlier restores have used.
pub(super) struct Since {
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
    /// Adds what another folder has recorded.
    pub(super) fn extend(&mut self, other: Self) {
        let is_new = |revocation: &Revocation| !self.revocations.contains(revocation);
        let new: Vec<Revocation> = other.revocations.into_iter().filter(is_new).collect();
        self.revocations.extend(new);
        self.unreadable.extend(other.unreadable);
    }
}

impl Since {
    pub(super) fn of(backups: &Path) -> Self {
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

    /// Writes revocations durably to one or two new encrypted files in the folder. Does not create a missing folder but
    /// fails, because the backup disk may not be mounted.
    pub(super) fn add(&self, revocations: &[Revocation], open: &OpenRing) -> Result<()> {
        // The end of a wrapped ring is a part of its tag, which tells it from all others.
        let tag = open.wrapped.last_chunk::<8>().context("the wrapped key is too short")?;
        let key_file = self.folder.join(format!("{KEY}{}", hexadecimal(tag).as_str()));
        if fs::read(&key_file).ok().as_ref() != Some(&open.wrapped) {
            write_private(&key_file, &open.wrapped)?;
        }
        let key = &open.ring.current;
        let newest = revocations.iter().map(|revocation| revocation.at).max().unwrap_or_default();
        let name = format!("{REVOKED}{}-{}", newest.0, hexadecimal(&*random::<8>()?).as_str());
        let known: Vec<Revocation> = revocations.iter().filter_map(as_known_to_0_2).collect();
        // The full list comes first, so that a crash in between leaves no partial list that passes for a whole one.
        if known != revocations {
            self.write_list(&format!("{FULL}{name}"), revocations, key)?;
        }
        if known.is_empty() { Ok(()) } else { self.write_list(&name, &known, key) }
    }

    fn write_list(&self, name: &str, revocations: &[Revocation], key: &DataKey) -> Result<()> {
        let bytes = encrypt_file(key, name, *random::<12>()?, &Revocation::encode_all(revocations))?;
        write_private(&self.folder.join(name), &bytes)
    }

    /// Reads the recorded revocations that may be missing from a backup made at the time `made`. `ring` is that of
    /// the backup.
    pub(super) fn after(&self, made: Timestamp, ring: &KeyRing, masters: &MasterKeys) -> Found {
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
        for name in whole.filter(|name| is_contained(name, made) == Some(false)) {
            let file = self.folder.join(name);
            match read_revocations(&file, name, &keys, ring.oldest_epoch()) {
                Ok(revocations) => found.revocations.extend(revocations),
                Err(error) => found.unreadable.push(format!("{}: {error:#}", file.display())),
            }
        }
        found
    }

    /// Removes the files with revocations that no restore needs, because even the oldest backup contains them. `made`
    /// is the time of that backup.
    pub(super) fn prune(&self, made: Timestamp) -> Result<()> {
        for name in self.names()?.iter().filter(|name| is_contained(name, made) == Some(true)) {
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

    fn names(&self) -> Result<Vec<String>> {
        let name =
            |entry: std::io::Result<fs::DirEntry>| Ok(entry?.file_name().to_string_lossy().into_owned());
        let names: std::io::Result<_> = fs::read_dir(&self.folder).and_then(|all| all.map(name).collect());
        names.with_context(|| format!("cannot read {}", self.folder.display()))
    }
}

/// Returns the revocation in a form that version 0.2 reads. Returns `None` if the data of 0.2 lack what it withdraws.
fn as_known_to_0_2(revocation: &Revocation) -> Option<Revocation> {
    let revoked = match &revocation.revoked {
        Revoked::AllTokens
        | Revoked::Token { .. }
        | Revoked::Device(_)
        | Revoked::Link
        | Revoked::Credentials
        | Revoked::Account
        | Revoked::RolesAbove(_)
        | Revoked::Erased => revocation.revoked.clone(),
        Revoked::RetiredDevice(device) => Revoked::Device(device.clone()),
        Revoked::ApiKey(_) | Revoked::Manager | Revoked::Provider | Revoked::Hook { .. } => return None,
    };
    Some(Revocation { user: revocation.user.clone(), at: revocation.at, revoked })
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

/// Returns `Some(true)` if a backup made at the time `made` certainly contains all revocations in the file `name`, and
/// `Some(false)` if it may not. Returns `None` if `name` is not a completely written file of revocations.
fn is_contained(name: &str, made: Timestamp) -> Option<bool> {
    let name = name.strip_prefix(FULL).unwrap_or(name);
    let (newest, rest) = name.strip_prefix(REVOKED)?.split_once('-')?;
    let newest = Timestamp(newest.parse().ok()?);
    (!rest.contains('.')).then_some(made.millis_since(newest) > REVOCATIONS_MARGIN_MS)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::keys::MasterKey;
    use iris_types::hook::HookHash;
    use iris_types::{ConversationId, DeviceId, UserId};
    use iris_worker::account::KeyId;

    use super::*;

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
        since.add(&all, &key).unwrap();

        let mut read_by_0_2 = Vec::new();
        for name in since.names().unwrap().iter().filter(|name| name.starts_with("revoked-")) {
            let encrypted = fs::read(since.folder.join(name)).unwrap();
            let plain = decrypt_file(&key.ring.current, name, encrypted).unwrap();
            read_by_0_2.extend(Revocation::decode_all(plain.into()).unwrap());
        }
        assert_eq!(read_by_0_2, [stolen, Revoked::Device(old), Revoked::AllTokens].map(of_bob));
        let found = since.after(Timestamp(0), &key.ring, &masters(1));
        assert_eq!(found.revocations, all);
        assert!(found.unreadable.is_empty(), "{:?}", found.unreadable);

        since.prune(Timestamp(6 + REVOCATIONS_MARGIN_MS)).unwrap();
        assert!(since.names().unwrap().iter().all(|name| name.starts_with(KEY)), "both lists are removed");
    }

    #[test]
    fn backup_from_before_a_rotation_gets_the_revocations_after_it() {
        let folder = tempfile::tempdir().unwrap();
        let since = Since::of(folder.path());
        since.make().unwrap();
        since.add(&of(5), &ring(1)).unwrap();
        since.add(&of(6), &ring(2)).unwrap();
        let count = |backup: u8, master: u8| {
            let found = since.after(Timestamp(0), &ring(backup).ring, &masters(master));
            (found.revocations.len(), found.unreadable.len())
        };
        assert_eq!(count(1, 2), (2, 0));
        assert_eq!(count(1, 1), (1, 1), "a missing key is reported");
        assert_eq!(count(2, 2), (1, 0), "a later backup contains the first");
    }

    #[test]
    fn only_revocations_from_long_before_the_oldest_backup_are_left_out_and_removed() {
        let folder = tempfile::tempdir().unwrap();
        let key = ring(1);
        let since = Since::of(folder.path());
        assert!(since.add(&of(5), &key).is_err(), "the folder is missing");
        since.make().unwrap();
        [5, 6].into_iter().for_each(|at| since.add(&of(at), &key).unwrap());
        let made = Timestamp(6 + REVOCATIONS_MARGIN_MS);
        assert_eq!(since.after(made, &key.ring, &masters(1)).revocations, of(6));
        since.prune(made).unwrap();
        assert_eq!(since.after(Timestamp(0), &key.ring, &masters(1)).revocations, of(6));
    }
}

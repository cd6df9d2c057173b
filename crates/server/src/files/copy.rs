//! Copies and checks files for backups, restores, repairs, moves, exports and imports.
//!
//! The target is the only record of what was done, so a repeated copy resumes. A part of the target is replaced only after
//! the whole file has matched its seal.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result, ensure};
use bytes::Bytes;
use iris_server_limits::FILE_COPY_PARTS_MAX;
use iris_types::files::StoredFile;
use iris_worker::Seal;

use super::blocking::{BlockingStore, PartName};
use super::progress::{Losses, Progress};
use super::rows::KnownFile;
use super::seal::{Hash, Parts, SealedFile, hash, lengths, read_exact, seal_of};

/// The result of [`copy_sealed`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Copied {
    /// The target has the file, of which so many bytes had to be written.
    Whole { new_bytes: u64 },
    /// Neither place has the file, and nothing was written.
    Lost,
}

/// The treatment of the parts that the target of an import has already.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Present {
    Compared,
    /// They are not read, because a move has just written and compared them.
    Trusted,
}

/// All parts of a stopped server or of an export, whether rows name them or not.
pub(crate) struct AllParts<'a> {
    pub(crate) names: Vec<PartName>,
    pub(crate) read: &'a dyn Fn(PartName) -> Result<Bytes>,
    /// The seals that are known.
    pub(crate) seals: &'a BTreeMap<StoredFile, Seal>,
}

/// Copies a file with [`copy_sealed`] if it is `sealed`, and otherwise with [`copy_missing`].
pub(crate) fn copy_known(
    file: &KnownFile,
    sealed: Option<SealedFile>,
    from: &dyn Parts,
    to: &dyn Parts,
) -> Result<Copied> {
    match sealed {
        Some(sealed) => copy_sealed(&sealed, from, to),
        None => Ok(Copied::Whole { new_bytes: copy_missing(file.stored(), file.size, from, to)? }),
    }
}

/// Reads `file` in `to`, and gives it the parts from `from` that are missing or damaged there.
pub(crate) fn copy_sealed(file: &SealedFile, from: &dyn Parts, to: &dyn Parts) -> Result<Copied> {
    let SealedFile { stored, size, seal } = *file;
    let sizes = to.sizes(stored, Some(size))?;
    let mut present: Vec<Option<Hash>> = Vec::new();
    for (part, length) in lengths(size) {
        let bytes = if sizes.contains_key(&part) { read_exact(to, (stored, part), length)? } else { None };
        present.push(bytes.as_deref().map(hash));
    }
    if present.iter().copied().collect::<Option<Vec<_>>>().is_some_and(|all| seal_of(&all) == seal) {
        return Ok(Copied::Whole { new_bytes: 0 });
    }
    let mut hashes = Vec::new();
    let mut differing = Vec::new();
    for ((part, length), present) in lengths(size).zip(present) {
        let bytes = read_exact(from, (stored, part), length)?;
        // Each side may have lost another part.
        let Some(found) = bytes.as_deref().map(hash).or(present) else { return Ok(Copied::Lost) };
        hashes.push(found);
        if present != Some(found) {
            differing.push((part, found, bytes.filter(|_| differing.len() < FILE_COPY_PARTS_MAX)));
        }
    }
    if seal_of(&hashes) != seal {
        return Ok(Copied::Lost);
    }
    let mut new_bytes = 0;
    for (part, checked, kept) in differing {
        let name = (stored, part);
        let bytes = match kept {
            Some(bytes) => Some(bytes),
            None => from.read(name)?.filter(|bytes| hash(bytes) == checked),
        };
        let bytes =
            bytes.with_context(|| format!("part {part} of {stored} has changed or gone during its copy"))?;
        new_bytes += bytes.len() as u64;
        if sizes.contains_key(&part) { to.replace(name, bytes) } else { to.add(name, bytes) }?;
    }
    Ok(Copied::Whole { new_bytes })
}

/// Gives `to` the parts that it lacks of a file for which no seal vouches. Replaces none. Returns the bytes written.
pub(crate) fn copy_missing(
    file: StoredFile,
    size: Option<u64>,
    from: &dyn Parts,
    to: &dyn Parts,
) -> Result<u64> {
    let present = to.sizes(file, size)?;
    let mut new_bytes = 0;
    for part in from.sizes(file, size)?.into_keys().filter(|part| !present.contains_key(part)) {
        if let Some(bytes) = from.read((file, part))? {
            new_bytes += bytes.len() as u64;
            to.add((file, part), bytes)?;
        }
    }
    Ok(new_bytes)
}

impl AllParts<'_> {
    /// Calls `visit` with each part that `is_wanted`. `work` names this in the reports. Returns the bytes of those parts.
    pub(crate) fn visit(
        &self,
        work: &'static str,
        is_wanted: impl Fn(&PartName) -> bool,
        mut visit: impl FnMut(PartName, Bytes) -> Result<()>,
    ) -> Result<u64> {
        let mut names: Vec<PartName> = self.names.iter().copied().filter(is_wanted).collect();
        names.sort_unstable();
        let mut progress = Progress::new(work);
        for of_file in names.chunk_by(|one, next| one.0 == next.0) {
            let mut size = 0;
            for name in of_file {
                let bytes = (self.read)(*name)?;
                size += bytes.len() as u64;
                visit(*name, bytes)?;
            }
            progress.add(size);
        }
        Ok(progress.done.bytes)
    }

    /// Calls `compare` with each part, and warns of the files that do not match their seals. Returns the bytes of all parts.
    pub(crate) fn verify(&self, compare: impl Fn(PartName, &Bytes) -> Result<()>) -> Result<u64> {
        let mut unmatched = self.seals.clone();
        let mut current = None;
        let mut hashes = Vec::new();
        let check = |name @ (file, _): PartName, bytes: Bytes| {
            if current.replace(file) != Some(file) {
                hashes.clear();
            }
            hashes.push(hash(&bytes));
            if unmatched.get(&file) == Some(&seal_of(&hashes)) {
                unmatched.remove(&file);
            }
            compare(name, &bytes)
        };
        let bytes = self.visit("comparing", |_| true, check)?;
        let mut lost = Losses::default();
        for file in unmatched.keys() {
            lost.add(file);
        }
        if lost.count > 0 {
            tracing::warn!(
                "these files of users were damaged or missing before the copy; keep the backups, and run `iris repair --from BACKUPS`:{}",
                lost.list()
            );
        }
        Ok(bytes)
    }

    /// Gives `store` the parts that it lacks, and only then compares, so that each attempt gets further. Returns the bytes
    /// that it has compared.
    pub(crate) fn copy_to(&self, store: &BlockingStore, treatment: Present) -> Result<u64> {
        let present =
            if self.names.is_empty() { BTreeSet::new() } else { BTreeSet::from_iter(store.all_parts()?) };
        let is_missing = |name: &PartName| !present.contains(name);
        if treatment == Present::Trusted {
            return self.visit("copying", is_missing, |name, bytes| store.add(name, bytes));
        }
        self.visit("copying", is_missing, |name, bytes| store.put(name, bytes))?;
        self.verify(|name @ (file, part), bytes| {
            ensure!(
                store.get(name)? == bytes,
                "the file store has another part {part} of {file}\n  give this server an empty one"
            );
            Ok(())
        })
    }
}

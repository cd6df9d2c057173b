//! Manifests: lists of a vnode's runs. They contain no keys, because keys contain user names.
//!
//! ```text
//! 0  4  crc32c over every byte from 4 on, big-endian
//! 4  1  version, 2
//!    v  number of runs
//!       per run, ascending by table, window, age and part:
//!       name 16, table 1, level 1, window v, age v, part v, rows v, blocks v, bytes v, root's bytes v
//! ```
//!
//! `v` is a number in LEB128.

use std::collections::BTreeSet;

use iris_types::{BlockRef, RunName};

use crate::codec::{Reader, put_varint};
use crate::{ManifestError, MergePlan, Table, Window};

const VERSION: u8 = 2;
/// Smallest possible length of a run's entry in a manifest, in bytes.
const RUN_BYTES_MIN: usize = 25;

/// Properties of a run, as listed in the manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunMeta {
    pub name: RunName,
    pub table: Table,
    pub window: Window,
    /// Number of merges that the run is the result of: 0 for a run that was built from a memory table. A merge returns
    /// runs one level above the highest of its inputs.
    pub level: u8,
    /// Number that orders a vnode's runs in time: a newer run has a greater age. A flush gives its runs the next
    /// number, and a merge's result gets the greatest number of its inputs. If several runs have a row with the same
    /// key, that of the newest run is valid.
    pub age: u64,
    /// Index of the run in its sequence, the runs that one flush or merge has written for a table and time window. Runs
    /// with a greater index have greater keys.
    pub part: u16,
    pub rows: u64,
    /// Number of blocks in the run, including those of the index and the root.
    pub blocks: u32,
    /// Total length of the run's blocks as they are stored, in bytes.
    pub bytes: u64,
    /// Length of the run's last block, which contains the root, in bytes.
    pub root_bytes: u32,
}

impl RunMeta {
    /// Returns the position of the run's last block, which contains the root.
    #[must_use]
    pub const fn last_block(&self) -> BlockRef {
        let offset = self.bytes.saturating_sub(self.root_bytes as u64);
        BlockRef { run: self.name, number: self.blocks.saturating_sub(1), offset, length: self.root_bytes }
    }
}

/// The runs of a vnode, ascending by table, window, age and part. Their names are distinct.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Manifest {
    runs: Vec<RunMeta>,
}

impl Manifest {
    #[must_use]
    pub fn runs(&self) -> &[RunMeta] {
        &self.runs
    }

    #[must_use]
    pub fn run(&self, name: RunName) -> Option<&RunMeta> {
        self.runs.iter().find(|run| run.name == name)
    }

    /// Returns the age for new runs, which is greater than that of all runs in the manifest.
    #[must_use]
    pub fn next_age(&self) -> u64 {
        self.runs.iter().map(|run| run.age).max().unwrap_or(0).saturating_add(1)
    }

    /// Returns the total size of all runs in bytes.
    #[must_use]
    pub fn bytes(&self) -> u64 {
        self.runs.iter().map(|run| run.bytes).sum()
    }

    /// Returns a copy of the manifest without the runs in `drop` and with the runs in `add`. A run in `add` replaces a
    /// run of the same name.
    #[must_use]
    pub fn change(&self, drop: &[RunName], add: impl IntoIterator<Item = RunMeta>) -> Self {
        let add: Vec<RunMeta> = add.into_iter().collect();
        let gone: BTreeSet<RunName> = drop.iter().copied().chain(add.iter().map(|run| run.name)).collect();
        let mut runs: Vec<RunMeta> =
            self.runs.iter().filter(|run| !gone.contains(&run.name)).copied().collect();
        let mut added = BTreeSet::new();
        runs.extend(add.into_iter().filter(|run| added.insert(run.name)));
        runs.sort_by_key(order);
        Self { runs }
    }

    /// Returns a copy of the manifest in which the runs `by` replace the inputs of the merge `plan`. Returns `None` if
    /// an input has expired and was removed meanwhile. The caller then discards the result of the merge.
    #[must_use]
    pub fn replace(&self, plan: &MergePlan, by: impl IntoIterator<Item = RunMeta>) -> Option<Self> {
        let is_whole = plan.inputs.iter().all(|input| self.run(*input).is_some());
        is_whole.then(|| self.change(&plan.inputs, by))
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut bytes = vec![0, 0, 0, 0, VERSION];
        put_varint(&mut bytes, self.runs.len() as u64);
        for run in &self.runs {
            encode_run(&mut bytes, run);
        }
        let sum = crc32c::crc32c(bytes.get(4..).unwrap_or_default());
        if let Some(field) = bytes.first_chunk_mut() {
            *field = sum.to_be_bytes();
        }
        bytes
    }

    /// Decodes a manifest.
    ///
    /// # Errors
    /// [`ManifestError`] if the bytes are not a valid result of [`Self::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Self, ManifestError> {
        let length = ManifestError::Length(bytes.len());
        let mut reader = Reader::new(bytes);
        let sum = reader.array().ok_or(length)?;
        if u32::from_be_bytes(sum) != crc32c::crc32c(bytes.get(4..).unwrap_or_default()) {
            return Err(ManifestError::Checksum);
        }
        let version = reader.u8().ok_or(length)?;
        if version != VERSION {
            return Err(ManifestError::Version(version));
        }
        let count = reader.length().filter(|count| *count <= bytes.len() / RUN_BYTES_MIN).ok_or(length)?;
        let runs = (0..count).map(|_| decode_run(&mut reader, length)).collect::<Result<Vec<_>, _>>()?;
        if reader.left() > 0 {
            return Err(length);
        }
        let names: BTreeSet<RunName> = runs.iter().map(|run| run.name).collect();
        if names.len() != count || !runs.is_sorted_by_key(order) {
            return Err(ManifestError::Order);
        }
        Ok(Self { runs })
    }
}

/// Returns the key by which the runs in a manifest are sorted.
fn order(run: &RunMeta) -> (Table, Window, u64, u16, RunName) {
    (run.table, run.window, run.age, run.part, run.name)
}

fn encode_run(bytes: &mut Vec<u8>, run: &RunMeta) {
    bytes.extend_from_slice(&run.name.0);
    bytes.extend_from_slice(&[run.table.number(), run.level]);
    let RunMeta { window, age, part, rows, blocks, root_bytes, .. } = *run;
    let numbers = [window.0.into(), age, part.into(), rows, blocks.into(), run.bytes, root_bytes.into()];
    numbers.into_iter().for_each(|number| put_varint(bytes, number));
}

fn decode_run(reader: &mut Reader<'_>, length: ManifestError) -> Result<RunMeta, ManifestError> {
    let name = RunName(reader.array().ok_or(length)?);
    let number = reader.u8().ok_or(length)?;
    let table = Table::from_number(number).ok_or(ManifestError::Table(number))?;
    let mut rest = || {
        Some(RunMeta {
            name,
            table,
            level: reader.u8()?,
            window: Window(reader.varint_u32()?),
            age: reader.varint()?,
            part: reader.varint()?.try_into().ok()?,
            rows: reader.varint()?,
            blocks: reader.varint_u32()?,
            bytes: reader.varint()?,
            root_bytes: reader.varint_u32()?,
        })
    };
    rest().ok_or(length)
}

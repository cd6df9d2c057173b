//! The copy of a database's run, as the file `runs/NAME-FINGERPRINT.run`. All numbers are big-endian.
//!
//! ```text
//! 0   16   name of the run
//! 16  2    vnode
//! 18  4    number of blocks, n
//! 22  4 n  length of each block
//!          the blocks
//!     32   SHA-256 of all that, with which the next backup takes over the files of an interrupted one
//! ```

use std::fs::{self, File, OpenOptions};
use std::io::Write as _;
use std::os::unix::fs::{FileExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use aws_lc_rs::digest::{SHA256, SHA256_OUTPUT_LEN, digest};
use bytes::{BufMut as _, Bytes};
use iris_protocol::wire::Reader;
use iris_server_files::hexadecimal;
use iris_store::{NewRun, RunInfo};
use iris_store_local::BackupFile;
use iris_store_postgres::StoredRun;
use iris_types::{BlockRef, RunName, VnodeId};

pub(super) const FOLDER: &str = "runs";
const HEADER_BYTES: u64 = 22; // layout
const LENGTH_BYTES: u64 = 4; // layout

/// The file of a run whose header fits its length. Its blocks may be damaged.
pub(super) struct RunFile {
    path: PathBuf,
    pub(super) info: RunInfo,
}

/// Returns the name of a run's file in the directory of all backups.
pub(super) fn name_of(run: &StoredRun) -> String {
    format!("{FOLDER}/{}-{}.run", run.info.name, hexadecimal(&run.fingerprint).as_str())
}

/// Writes a run to the file `name` in `directory`, without making it durable. Returns its entry for the list of a backup.
pub(super) fn write(directory: &Path, name: &str, run: &NewRun) -> Result<BackupFile> {
    let mut bytes = run.name.0.to_vec();
    bytes.put_u16(run.vnode.0);
    bytes.put_u32(run.blocks.len().try_into()?);
    run.places().for_each(|place| bytes.put_u32(place.length));
    run.blocks.iter().for_each(|block| bytes.put_slice(block));
    let hash = digest(&SHA256, &bytes);
    bytes.put_slice(hash.as_ref());
    let path = directory.join(name);
    let file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&path);
    file.and_then(|mut file| file.write_all(&bytes))
        .with_context(|| format!("cannot write {}", path.display()))?;
    Ok(BackupFile { name: name.to_owned(), bytes: bytes.len() as u64, sha256: hash.as_ref().try_into()? })
}

/// Reads the file `name` in `directory`, and returns its entry for the list of a backup. `None` if it is missing or damaged.
pub(super) fn verify(directory: &Path, name: &str) -> Option<BackupFile> {
    let bytes = fs::read(directory.join(name)).ok()?;
    let (contents, sha256) = bytes.split_last_chunk::<SHA256_OUTPUT_LEN>()?;
    let listed = BackupFile { name: name.to_owned(), bytes: bytes.len() as u64, sha256: *sha256 };
    (digest(&SHA256, contents).as_ref() == sha256).then_some(listed)
}

impl RunFile {
    /// Reads the header of the file `name` in `directory`.
    pub(super) fn open(directory: &Path, name: &str) -> Result<Self> {
        let path = directory.join(name);
        let file = File::open(&path)?;
        let header = read_at(&file, 0, HEADER_BYTES)?;
        let mut reader = Reader::new(&header);
        let run = RunName(reader.array()?);
        ensure!(name.contains(&run.to_string()), "it has another run");
        let vnode = VnodeId(reader.u16()?);
        let blocks = reader.u32()?;
        let overhead = first_block_at(blocks) + SHA256_OUTPUT_LEN as u64;
        let bytes = file.metadata()?.len().checked_sub(overhead).context("it is too short")?;
        ensure!(lengths(&file, blocks)?.iter().sum::<u64>() == bytes, "it has a wrong length");
        Ok(Self { path, info: RunInfo { vnode, name: run, blocks, bytes } })
    }

    pub(super) fn read_block(&self, at: &BlockRef) -> Result<Bytes> {
        ensure!(
            at.offset.saturating_add(at.length.into()) <= self.info.bytes,
            "the block is outside the run"
        );
        read_at(&File::open(&self.path)?, first_block_at(self.info.blocks) + at.offset, at.length.into())
    }

    pub(super) fn read(&self) -> Result<NewRun> {
        let file = File::open(&self.path)?;
        let mut rest = read_at(&file, first_block_at(self.info.blocks), self.info.bytes)?;
        let mut blocks = Vec::new();
        for length in lengths(&file, self.info.blocks)? {
            ensure!(length <= rest.len() as u64, "{} has changed", self.path.display());
            blocks.push(rest.split_to(length.try_into()?));
        }
        Ok(NewRun { vnode: self.info.vnode, name: self.info.name, blocks })
    }
}

fn first_block_at(blocks: u32) -> u64 {
    HEADER_BYTES + LENGTH_BYTES * u64::from(blocks)
}

fn lengths(file: &File, blocks: u32) -> Result<Vec<u64>> {
    let bytes = read_at(file, HEADER_BYTES, LENGTH_BYTES * u64::from(blocks))?;
    Ok(bytes.as_chunks().0.iter().map(|length| u32::from_be_bytes(*length).into()).collect())
}

fn read_at(file: &File, offset: u64, length: u64) -> Result<Bytes> {
    let mut bytes = vec![0; length.try_into()?];
    file.read_exact_at(&mut bytes, offset)?;
    Ok(bytes.into())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn run_has_fixed_bytes_and_no_damage_goes_unnoticed() {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        let run = NewRun { vnode: VnodeId(3), name: RunName([9; 16]), blocks: vec!["ab".into(), "c".into()] };
        let name = run.name.to_string();
        let listed = write(folder, &name, &run).unwrap();
        let bytes = fs::read(folder.join(&name)).unwrap();
        assert_eq!(
            bytes,
            [&[9; 16][..], b"\0\x03\0\0\0\x02\0\0\0\x02\0\0\0\x01abc", &listed.sha256].concat()
        );
        assert_eq!(verify(folder, &name), Some(listed));
        let file = RunFile::open(folder, &name).unwrap();
        assert_eq!(file.read().unwrap().blocks, run.blocks);
        assert_eq!(file.read_block(&run.places().nth(1).unwrap()).unwrap(), "c");
        for at in 0..bytes.len() {
            let mut changed = bytes.clone();
            changed[at] ^= 0x80;
            fs::write(folder.join(&name), changed).unwrap();
            assert_eq!(verify(folder, &name), None, "byte {at}");
            let is_structure = at < 16 || (18..30).contains(&at);
            assert_eq!(RunFile::open(folder, &name).is_err(), is_structure, "byte {at}");
            fs::write(folder.join(&name), &bytes[..at]).unwrap();
            assert!(RunFile::open(folder, &name).is_err(), "{at} bytes");
        }
    }
}

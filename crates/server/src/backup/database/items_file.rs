//! The file `database` in the folder of a backup, byte by byte. All numbers are big-endian.
//!
//! ```text
//! 0   8   magic `IRISDB01`
//! 8   8   id of the cluster
//! 16      items, each beginning with its kind:
//!         1  register  length of the key 2, key, version 8, length 4, value
//!         2  log       id 16, last position 8, sealed 1, has a chunk 1, id of the last chunk 16
//!         3  chunk     id of the log 16, position 8, id 16, length 4, bytes
//! ```

use std::fs::{self, File, OpenOptions};
use std::io::{BufWriter, Read as _, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use aws_lc_rs::digest::{self, SHA256};
use bytes::{BufMut as _, Bytes};
use iris_protocol::wire::Reader;
use iris_store::memory::MemoryEngine;
use iris_store::{Item, LogEnd, Value, Version};
use iris_store_local::BackupFile;
use iris_types::{ChunkId, LogId, Position};
use iris_worker::ClusterId;

const NAME: &str = "database";
const MAGIC: [u8; 8] = *b"IRISDB01";
const REGISTER: u8 = 1;
const LOG: u8 = 2;
const CHUNK: u8 = 3;

/// Writer of the file, which keeps only one item in memory.
pub(super) struct Writer {
    file: BufWriter<File>,
    hash: digest::Context,
    bytes: u64,
}

impl Writer {
    pub(super) fn create(folder: &Path, cluster: ClusterId) -> Result<Self> {
        let path = folder.join(NAME);
        let file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&path);
        let file = file.with_context(|| format!("cannot write {}", path.display()))?;
        let mut writer = Self { file: BufWriter::new(file), hash: digest::Context::new(&SHA256), bytes: 0 };
        writer.write(&[MAGIC, cluster.0].concat())?;
        Ok(writer)
    }

    pub(super) fn add(&mut self, item: &Item) -> Result<()> {
        let mut head = Vec::new();
        let body = match item {
            Item::Register { key, value } => {
                head.put_u8(REGISTER);
                head.put_u16(key.len().try_into()?);
                head.put_slice(key.as_bytes());
                head.put_u64(value.version.0);
                &value.bytes
            }
            Item::Log { log, end, is_sealed } => {
                head.put_u8(LOG);
                head.put_slice(&log.0);
                head.put_u64(end.last.0);
                head.put_u8((*is_sealed).into());
                head.put_u8(end.chunk.is_some().into());
                head.put_slice(&end.chunk.map_or([0; 16], |chunk| chunk.0));
                return self.write(&head);
            }
            Item::Chunk { log, position, chunk, bytes } => {
                head.put_u8(CHUNK);
                head.put_slice(&log.0);
                head.put_u64(position.0);
                head.put_slice(&chunk.0);
                bytes
            }
        };
        head.put_u32(body.len().try_into()?);
        self.write(&head)?;
        self.write(body)
    }

    /// Makes the contents durable, and returns the file's entry for the list of the backup.
    pub(super) fn finish(self) -> Result<BackupFile> {
        let file = self.file.into_inner().map_err(std::io::IntoInnerError::into_error);
        file.and_then(|file| file.sync_all()).context("cannot write the backup")?;
        Ok(BackupFile {
            name: NAME.to_owned(),
            bytes: self.bytes,
            sha256: self.hash.finish().as_ref().try_into()?,
        })
    }

    fn write(&mut self, bytes: &[u8]) -> Result<()> {
        self.hash.update(bytes);
        self.bytes += bytes.len() as u64;
        self.file.write_all(bytes).context("cannot write the backup")
    }
}

/// Returns `true` if `file` in the list of a backup is this one, which only the backup of a database has.
pub(crate) fn is_named(file: &BackupFile) -> bool {
    file.name == NAME
}

/// Returns the cluster of which `folder` has a backup. `None` if it has none of a database.
pub(crate) fn cluster_of(folder: &Path) -> Option<ClusterId> {
    let mut header = [0; 16];
    File::open(folder.join(NAME)).ok()?.read_exact(&mut header).ok()?;
    Some(ClusterId(header.strip_prefix(&MAGIC)?.try_into().ok()?))
}

/// Verifies the file that `listed` describes, and returns an engine with its logs and registers.
pub(super) fn read(folder: &Path, listed: &BackupFile) -> Result<MemoryEngine> {
    let path = folder.join(NAME);
    let bytes = fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
    ensure!(digest::digest(&SHA256, &bytes).as_ref() == listed.sha256, "{} is damaged", path.display());
    load(&bytes)
        .with_context(|| format!("a newer version of Iris has written {}: use that version", path.display()))
}

fn load(bytes: &[u8]) -> Result<MemoryEngine> {
    let mut reader = Reader::new(bytes);
    ensure!(reader.array()? == MAGIC, "unknown beginning");
    reader.array::<8>()?;
    let engine = MemoryEngine::new();
    while !reader.is_empty() {
        engine.load(read_item(&mut reader)?);
    }
    Ok(engine)
}

fn read_item(reader: &mut Reader<'_>) -> Result<Item> {
    Ok(match reader.u8()? {
        REGISTER => {
            let length = reader.u16()?;
            let key = String::from_utf8(reader.bytes(length.into())?.to_vec())?;
            let version = Version(reader.u64()?);
            Item::Register { key, value: Value { version, bytes: read_body(reader)? } }
        }
        LOG => {
            let log = LogId(reader.array()?);
            let last = Position(reader.u64()?);
            let is_sealed = reader.flag()?;
            let chunk = reader.flag()?.then_some(ChunkId(reader.array()?));
            Item::Log { log, end: LogEnd { last, chunk }, is_sealed }
        }
        CHUNK => Item::Chunk {
            log: LogId(reader.array()?),
            position: Position(reader.u64()?),
            chunk: ChunkId(reader.array()?),
            bytes: read_body(reader)?,
        },
        kind => bail!("unknown item {kind}"),
    })
}

fn read_body(reader: &mut Reader<'_>) -> Result<Bytes> {
    let length = reader.u32()?;
    Ok(Bytes::copy_from_slice(reader.bytes(length as usize)?))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn items_have_fixed_bytes_and_are_read_back_unless_one_is_changed() {
        let folder = tempfile::tempdir().unwrap();
        let log = LogId([2; 16]);
        let chunk = ChunkId([3; 16]);
        let items = [
            Item::Register { key: "k".to_owned(), value: Value { version: Version(5), bytes: "v".into() } },
            Item::Log {
                log: LogId([1; 16]),
                end: LogEnd { last: Position(0), chunk: None },
                is_sealed: true,
            },
            Item::Log { log, end: LogEnd { last: Position(9), chunk: Some(chunk) }, is_sealed: false },
            Item::Chunk { log, position: Position(9), chunk, bytes: "c".into() },
        ];
        let mut writer = Writer::create(folder.path(), ClusterId([7; 8])).unwrap();
        items.iter().for_each(|item| writer.add(item).unwrap());
        let listed = writer.finish().unwrap();
        assert_eq!(read(folder.path(), &listed).unwrap().items(), items);
        assert_eq!(cluster_of(folder.path()), Some(ClusterId([7; 8])));

        let nine = 9_u64.to_be_bytes();
        let mut expected = [
            &b"IRISDB01\x07\x07\x07\x07\x07\x07\x07\x07\x01\0\x01k\0\0\0\0\0\0\0\x05\0\0\0\x01v"[..],
            &[&[2][..], &[1; 16], &[0; 8], &[1, 0], &[0; 16]].concat(),
            &[&[2][..], &log.0, &nine, &[0, 1], &chunk.0].concat(),
            &[&[3][..], &log.0, &nine, &chunk.0, b"\0\0\0\x01c"].concat(),
        ]
        .concat();
        assert_eq!(fs::read(folder.path().join(NAME)).unwrap(), expected);
        expected[19] ^= 1;
        fs::write(folder.path().join(NAME), expected).unwrap();
        assert!(read(folder.path(), &listed).err().unwrap().to_string().contains("is damaged"));
    }
}

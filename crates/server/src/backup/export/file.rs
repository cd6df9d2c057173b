//! The file of an export, byte by byte. All numbers are big-endian.
//!
//! ```text
//! 0   8   magic `IRISEXP1`
//! 8   80  the file's own data key, wrapped with the master key
//! 88      records: length 4, then as many bytes, encrypted like a file whose name contains the record's offset
//! ```
//!
//! The first byte of a decrypted record is its kind:
//!
//! ```text
//! 1  origin    cluster id 8, generation 2, number of vnodes 4. This is the first record
//! 2  run       vnode 2, name 16, number of blocks 4. Its blocks follow
//! 3  block     the bytes of the block
//! 4  needed    name 16 of a run that belongs to the data. Other runs are left from an interrupted export
//! 5  register  length of the key 2, key, value
//! 6  end       nothing. This is the last record
//! 7  part      length of the name 2, name of a file that a user has sent, number of the part 4, its bytes. Parts follow the runs
//! ```

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{File, OpenOptions};
use std::io::{ErrorKind, Read as _};
use std::os::unix::fs::{FileExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use bytes::Bytes;
use iris_protocol::DecodeError;
use iris_protocol::wire::Reader;
use iris_server_files::random;
use iris_server_limits::REGISTER_BYTES_MAX;
use iris_store::NewRun;
use iris_store::encryption::{decrypt_file, encrypt_file};
use iris_store::keys::{DataKey, KeyEpoch, MasterKey, WRAPPED_KEY_BYTES};
use iris_types::files::StoredFile;
use iris_types::{RunName, VnodeId};
use iris_worker::{ClusterId, Generation};

use super::contents::{Contents, Origin};
use crate::files::blocking::PartName;

const MAGIC: &[u8; 8] = b"IRISEXP1";
/// Offset of the first record.
const RECORDS_AT: u64 = (MAGIC.len() + WRAPPED_KEY_BYTES) as u64;
/// Greatest length of an encrypted record. The longest contain a register.
const RECORD_BYTES_MAX: usize = 2 * REGISTER_BYTES_MAX; // layout

#[derive(Debug, PartialEq, Eq)]
enum Record {
    Origin(Origin),
    Run { vnode: VnodeId, name: RunName, blocks: u32 },
    Block(Bytes),
    Needed(RunName),
    Register(String, Bytes),
    Part(PartName, Bytes),
    End,
}

/// An open file with its key.
struct Records {
    path: PathBuf,
    file: File,
    key: DataKey,
}

/// A complete export, every byte of which was authenticated when it was opened.
pub(crate) struct Export {
    records: Records,
    /// Offset of each run.
    runs: BTreeMap<RunName, u64>,
    /// Offset of each part of users' files.
    parts: BTreeMap<PartName, u64>,
    pub(crate) contents: Contents,
}

/// An export that is being written.
pub(super) struct Writer {
    records: Records,
    /// Offset of each run that an earlier attempt has written.
    runs: BTreeMap<RunName, u64>,
    /// Offset of the next record.
    end: u64,
    /// `true` until the first write has removed what an earlier attempt has left behind `end`.
    has_rest: bool,
}

/// Returns `true` if `path` is a file that begins like an export of any version, and an error if it cannot be read.
pub fn is_export(path: &Path) -> Result<bool> {
    let mut start = [0; MAGIC.len() - 1];
    match File::open(path).and_then(|mut file| file.read_exact(&mut start)) {
        Ok(()) => Ok(MAGIC.starts_with(&start)),
        Err(_) if path.is_dir() => Ok(false),
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => Ok(false),
        Err(error) => Err(error).with_context(|| format!("cannot read {}", path.display())),
    }
}

impl Export {
    /// Reads the whole file, and keeps everything but runs and parts in memory.
    pub(crate) fn open(path: &Path, master: &MasterKey) -> Result<Self> {
        let file = File::open(path).with_context(|| format!("cannot read {}", path.display()))?;
        let advice = "an import needs the master key of the exported server in --master-key-file";
        let (records, mut at) = (Records::open(path, file, master, advice)?, RECORDS_AT);
        let Some(Record::Origin(origin)) = records.read(&mut at)? else { bail!(records.damage(at)) };
        let runs = records.find_runs(&mut at)?;
        let mut contents = Contents { origin, runs: BTreeSet::new(), registers: BTreeMap::new() };
        let mut parts = BTreeMap::new();
        loop {
            let start = at;
            match records.read(&mut at)? {
                Some(Record::Part(name, _)) => drop(parts.insert(name, start)),
                Some(Record::Needed(name)) if runs.contains_key(&name) => drop(contents.runs.insert(name)),
                Some(Record::Register(key, value)) => drop(contents.registers.insert(key, value)),
                Some(Record::End) if at == records.file.metadata()?.len() => {
                    return Ok(Self { records, runs, parts, contents });
                }
                _ => bail!(records.damage(at)),
            }
        }
    }

    pub(crate) fn all_parts(&self) -> Vec<PartName> {
        self.parts.keys().copied().collect()
    }

    /// Reads one of [`Self::all_parts`].
    pub(crate) fn read_part(&self, name: PartName) -> Result<Bytes> {
        let mut at =
            *self.parts.get(&name).with_context(|| format!("the export lacks a part of {}", name.0))?;
        match self.records.read(&mut at)? {
            Some(Record::Part(_, bytes)) => Ok(bytes),
            _ => bail!(self.records.damage(at)),
        }
    }

    /// Reads all blocks of one of the runs in `contents`.
    pub(crate) fn read_run(&self, name: RunName) -> Result<NewRun> {
        let mut at = *self.runs.get(&name).with_context(|| format!("the export has no run {name}"))?;
        self.records.read_run(&mut at)?.with_context(|| self.records.damage(at))
    }
}

impl Writer {
    /// Creates the file, or continues it behind its last whole run. Refuses a file that is something else than the
    /// beginning of an export of the data of `origin`.
    pub(super) fn open(path: &Path, origin: Origin, master: &MasterKey) -> Result<Self> {
        let shown = path.display();
        let file =
            OpenOptions::new().read(true).write(true).create(true).truncate(false).mode(0o600).open(path);
        let file = file.with_context(|| format!("cannot write {shown}"))?;
        file.try_lock().with_context(|| format!("another export writes {shown}"))?;
        let mut start = Vec::new();
        (&file).take(RECORDS_AT).read_to_end(&mut start)?;
        if (start.len() as u64) < RECORDS_AT && start.iter().zip(MAGIC).all(|(found, wanted)| found == wanted)
        {
            let key = DataKey::new(*random::<32>()?, KeyEpoch(1)).wrap(master, *random::<12>()?)?;
            file.write_all_at(&[&MAGIC[..], &key].concat(), 0)
                .with_context(|| format!("cannot write {shown}"))?;
        }
        let other =
            || format!("{shown} is not from an export of this server: remove it, or give another --to");
        let records = Records::open(path, file, master, "it has another master key, or is damaged")
            .with_context(other)?;
        let mut writer = Self { records, runs: BTreeMap::new(), end: RECORDS_AT, has_rest: true };
        match writer.records.read(&mut writer.end)? {
            None => writer.add(&Record::Origin(origin))?,
            Some(first) if first == Record::Origin(origin) => {
                writer.runs = writer.records.find_runs(&mut writer.end)?
            }
            Some(_) => bail!(other()),
        }
        Ok(writer)
    }

    /// Returns `true` if an earlier attempt has written this run.
    pub(super) fn has_run(&self, name: RunName) -> bool {
        self.runs.contains_key(&name)
    }

    pub(super) fn add_run(&mut self, run: &NewRun) -> Result<()> {
        self.add(&Record::Run { vnode: run.vnode, name: run.name, blocks: run.blocks.len().try_into()? })?;
        run.blocks.iter().try_for_each(|block| self.add(&Record::Block(block.clone())))
    }

    /// Keeps the parts of an earlier attempt, up to the first that is not among the `needed`, and returns them. There are none
    /// if a run was added.
    pub(super) fn keep_parts(&mut self, needed: &[PartName]) -> Result<BTreeSet<PartName>> {
        let needed = BTreeSet::from_iter(needed);
        let mut kept = BTreeSet::new();
        let mut next = self.end;
        while let Some(Record::Part(name, _)) = self.records.read(&mut next)?
            && needed.contains(&name)
        {
            kept.insert(name);
            self.end = next;
        }
        Ok(kept)
    }

    /// Adds a part of a user's file. All runs have to be added before.
    pub(super) fn add_part(&mut self, name: PartName, bytes: Bytes) -> Result<()> {
        self.add(&Record::Part(name, bytes))
    }

    /// Writes everything that follows runs and parts, and makes the file durable.
    pub(super) fn finish(&mut self, contents: &Contents) -> Result<()> {
        let runs = contents.runs.iter().copied().map(Record::Needed);
        let registers =
            contents.registers.clone().into_iter().map(|(key, value)| Record::Register(key, value));
        runs.chain(registers).chain([Record::End]).try_for_each(|record| self.add(&record))?;
        self.records.file.sync_all().with_context(|| format!("cannot write {}", self.records.path.display()))
    }

    fn add(&mut self, record: &Record) -> Result<()> {
        let Records { path, file, key } = &self.records;
        if std::mem::take(&mut self.has_rest) {
            file.set_len(self.end)?;
        }
        let encrypted = encrypt_file(key, &record_name(self.end), *random::<12>()?, &record.encode()?)?;
        ensure!(encrypted.len() <= RECORD_BYTES_MAX, "a block or register is too long for an export");
        let bytes = [&u32::try_from(encrypted.len())?.to_be_bytes()[..], &encrypted].concat();
        file.write_all_at(&bytes, self.end)
            .with_context(|| format!("cannot write {}; the same command continues it", path.display()))?;
        self.end += bytes.len() as u64;
        Ok(())
    }
}

/// Returns the name under which the record at offset `at` is encrypted, so that records cannot change their places.
fn record_name(at: u64) -> String {
    format!("export/{at}")
}

impl Records {
    /// Reads the file's key. `advice` is a part of the error if `master` does not open that key.
    fn open(path: &Path, file: File, master: &MasterKey, advice: &str) -> Result<Self> {
        let (mut start, shown) = ([0; RECORDS_AT as usize], path.display());
        file.read_exact_at(&mut start, 0).with_context(|| format!("cannot read {shown}"))?;
        let wrapped = start
            .strip_prefix(MAGIC)
            .with_context(|| format!("{shown} is no export of this version of Iris"))?;
        let key =
            DataKey::unwrap(wrapped, master).with_context(|| format!("cannot open {shown}: {advice}"))?;
        Ok(Self { path: path.to_owned(), file, key })
    }

    fn damage(&self, at: u64) -> String {
        format!(
            "{} is damaged or incomplete from byte {at} on\n  copy it again, or export again",
            self.path.display()
        )
    }

    /// Reads the record at offset `at`, and moves `at` behind it. Returns `None` if no intact record is there.
    fn read(&self, at: &mut u64) -> Result<Option<Record>> {
        let fill = |bytes: &mut [u8], at| match self.file.read_exact_at(bytes, at) {
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => Ok(false),
            read => read.map(|()| true).with_context(|| format!("cannot read {}", self.path.display())),
        };
        let mut length = [0; 4];
        if !fill(&mut length, *at)? || u32::from_be_bytes(length) as usize > RECORD_BYTES_MAX {
            return Ok(None);
        }
        let mut encrypted = vec![0; u32::from_be_bytes(length) as usize];
        let end = *at + (length.len() + encrypted.len()) as u64;
        if !fill(&mut encrypted, *at + length.len() as u64)? {
            return Ok(None);
        }
        let plain = decrypt_file(&self.key, &record_name(*at), encrypted).ok();
        Ok(plain.and_then(|plain| Record::decode(&plain.into()).ok()?).inspect(|_| *at = end))
    }

    /// Reads the run at offset `at`, and moves `at` behind it. Returns `None` if no whole run is there.
    fn read_run(&self, at: &mut u64) -> Result<Option<NewRun>> {
        let mut next = *at;
        let Some(Record::Run { vnode, name, blocks }) = self.read(&mut next)? else { return Ok(None) };
        let mut run = NewRun { vnode, name, blocks: Vec::new() };
        for _ in 0..blocks {
            let Some(Record::Block(block)) = self.read(&mut next)? else { return Ok(None) };
            run.blocks.push(block);
        }
        *at = next;
        Ok(Some(run))
    }

    /// Returns the offsets of the whole runs from `at` on, and moves `at` behind the last of them.
    fn find_runs(&self, at: &mut u64) -> Result<BTreeMap<RunName, u64>> {
        let (mut runs, mut start) = (BTreeMap::new(), *at);
        while let Some(run) = self.read_run(at)? {
            runs.insert(run.name, std::mem::replace(&mut start, *at));
        }
        Ok(runs)
    }
}

impl Record {
    fn encode(&self) -> Result<Vec<u8>> {
        Ok(match self {
            Self::Origin(Origin { cluster, generation, vnodes }) => {
                [&[1][..], &cluster.0, &generation.0.to_be_bytes(), &vnodes.to_be_bytes()].concat()
            }
            Self::Run { vnode, name, blocks } => {
                [&[2][..], &vnode.0.to_be_bytes(), &name.0, &blocks.to_be_bytes()].concat()
            }
            Self::Block(bytes) => [&[3][..], bytes].concat(),
            Self::Needed(name) => [&[4][..], &name.0].concat(),
            Self::Register(key, value) => {
                [&[5][..], &u16::try_from(key.len())?.to_be_bytes(), key.as_bytes(), value].concat()
            }
            Self::Part((file, part), bytes) => {
                let name = file.to_string();
                [
                    &[7][..],
                    &u16::try_from(name.len())?.to_be_bytes(),
                    name.as_bytes(),
                    &part.to_be_bytes(),
                    bytes,
                ]
                .concat()
            }
            Self::End => vec![6],
        })
    }

    /// Decodes a decrypted record. Returns `None` for an unknown kind, and for a key that is not text.
    fn decode(bytes: &Bytes) -> Result<Option<Self>, DecodeError> {
        let mut reader = Reader::new(bytes);
        Ok(match reader.u8()? {
            1 => Some(Self::Origin(Origin {
                cluster: ClusterId(reader.array()?),
                generation: Generation(reader.u16()?),
                vnodes: reader.u32()?,
            })),
            2 => Some(Self::Run {
                vnode: VnodeId(reader.u16()?),
                name: RunName(reader.array()?),
                blocks: reader.u32()?,
            }),
            3 => Some(Self::Block(bytes.slice(1..))),
            4 => Some(Self::Needed(RunName(reader.array()?))),
            5 => {
                let key = reader.long()?;
                std::str::from_utf8(key)
                    .ok()
                    .map(|text| Self::Register(text.to_owned(), bytes.slice(3 + key.len()..)))
            }
            6 => Some(Self::End),
            7 => {
                let name = reader.long()?;
                let part = reader.u32()?;
                let file = std::str::from_utf8(name).ok().and_then(StoredFile::parse);
                file.map(|file| Self::Part((file, part), bytes.slice(7 + name.len()..)))
            }
            _ => None,
        })
    }
}

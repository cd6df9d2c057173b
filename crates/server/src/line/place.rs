//! The two kinds of places, as holders of notes.

use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use bytes::Bytes;
use futures_util::TryStreamExt as _;
use iris_file_store::FileStore;
use iris_server_files::write_private;
use tokio::runtime::Runtime;

use super::succession::Lineage;
use super::watch::Sight;
use super::{Beat, LineId, Note, checked_json};
use crate::backup::directory::BackupDirectory;
use crate::backup::since::Since;
use crate::config::Config;
use crate::dependencies::Dependencies;

/// Beginning of the name of a note in the folder `since`.
const NOTE: &str = "line-";

/// The name of a place.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PlaceName {
    Files,
    Backups(PathBuf),
}

/// An open place. Its methods wait for its disk or bucket.
pub(crate) enum Place {
    Files(Box<FileStore>, Runtime),
    Backups(PathBuf),
}

impl PlaceName {
    /// Returns the name by which a register knows the place. Paths are absolute, so none is `files`.
    pub(super) fn key(&self) -> String {
        match self {
            Self::Files => "files".to_owned(),
            Self::Backups(directory) => directory.display().to_string(),
        }
    }
}

impl fmt::Display for PlaceName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Files => f.write_str("the file store"),
            Self::Backups(directory) => write!(f, "the backups in {}", directory.display()),
        }
    }
}

impl Place {
    pub(crate) fn open(name: &PlaceName, config: &Config) -> Result<Self> {
        if let PlaceName::Backups(directory) = name {
            return Ok(Self::Backups(directory.clone()));
        }
        let store = store_of(config)?.context("the server has no file store")?;
        Ok(Self::Files(Box::new(store), runtime()?))
    }

    /// Reads the notes of all lines of the same data as `line`. A damaged note is left out, until its line writes it again.
    pub(crate) fn read(&self, line: &LineId) -> Result<Sight> {
        let mut sight = match self {
            Self::Files(store, runtime) => runtime.block_on(read_store(store, line))?,
            Self::Backups(directory) => Sight {
                notes: notes_in(directory)?,
                is_used: !BackupDirectory::open(directory)?.names(true)?.is_empty(),
            },
        };
        sight.notes.retain(|note| note.line.cluster() == line.cluster());
        Ok(sight)
    }

    /// Reads the note of one line. Returns `None` if it is missing or damaged.
    pub(crate) fn note(&self, line: &LineId) -> Result<Option<Note>> {
        let bytes = match self {
            Self::Files(store, runtime) => runtime.block_on(store.note(&line.0))?.unwrap_or_default().into(),
            Self::Backups(directory) => fs::read(path_of(directory, line)).unwrap_or_default(),
        };
        Ok(checked_json::decode(&bytes))
    }

    pub(crate) fn write(&self, note: &Note) -> Result<()> {
        let bytes = checked_json::encode(note)?;
        match self {
            Self::Files(store, runtime) => Ok(runtime.block_on(store.set_note(&note.line.0, bytes.into()))?),
            Self::Backups(directory) => write_private(&path_of(directory, &note.line), &bytes),
        }
    }

    /// Gives a file store without any part or owner to the data of `line`.
    pub(super) fn claim_if_empty(&self, line: &LineId) -> Result<()> {
        let Self::Files(store, runtime) = self else { return Ok(()) }; // Backups prove their origin by their keys.
        runtime.block_on(async {
            if store.owner().await?.is_none() && store.all_parts().try_next().await?.is_none() {
                store.set_owner(owner_text(line.cluster())).await?;
            }
            Ok(())
        })
    }

    pub(super) fn remove(&self, line: &LineId) -> Result<()> {
        match self {
            Self::Files(store, runtime) => Ok(runtime.block_on(store.remove_note(&line.0))?),
            Self::Backups(directory) => Ok(fs::remove_file(path_of(directory, line))?),
        }
    }
}

/// Returns `true` if any server has used the file store of `config`.
pub(crate) fn is_store_used(config: &Config) -> Result<bool> {
    let Some(store) = store_of(config)? else { return Ok(false) }; // Files are off.
    runtime()?.block_on(async { Ok(store.owner().await?.is_some() || !store.note_names().await?.is_empty()) })
}

/// Gives the file store of `to` the owner and the notes of that of `from`, so that the server takes it for its own. A store that
/// another line has used keeps its owner.
pub(crate) fn hand_over_store(from: &Config, to: &Config) -> Result<()> {
    let (from, to) = store_of(from)?.zip(store_of(to)?).context("there is no file store")?;
    runtime()?.block_on(async {
        if let (Some(owner), None) = (from.owner().await?, to.owner().await?) {
            to.set_owner(owner).await?;
        }
        let present = to.note_names().await?;
        let names = from.note_names().await?;
        for line in names.iter().filter(|name| !present.contains(name)).filter_map(|name| LineId::parse(name))
        {
            let has_rival =
                present.iter().any(|name| name.starts_with(line.cluster()) && !names.contains(name));
            if let Some(bytes) = from.note(&line.0).await?.filter(|_| !has_rival) {
                to.set_note(&line.0, bytes).await?;
            }
        }
        Ok(())
    })
}

/// Returns the object `owner` of a file store. With its second line, no server of 0.3 takes the store for its own: that server
/// could be a copy, and would not know.
pub(crate) fn owner_text(cluster: &str) -> Bytes {
    format!("{cluster}\nsee lines/\n").into()
}

/// Reads all notes in a backup directory. Fails if it has no folder `since`, because its disk may not be mounted.
pub(crate) fn notes_in(directory: &Path) -> Result<Vec<Note>> {
    let mut notes = Vec::new();
    for name in Since::of(directory).names()? {
        if let Some(line) = name.strip_prefix(NOTE).and_then(LineId::parse) {
            let path = path_of(directory, &line);
            let bytes = fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
            notes.extend(checked_json::decode(&bytes).filter(|note: &Note| note.line == line));
        }
    }
    Ok(notes)
}

/// Returns the lineage in a backup directory to which the beginning of `line` belongs.
pub(crate) fn lineage_in(directory: &Path, line: &LineId) -> Lineage {
    // The reader of the records reports a folder that cannot be read.
    let mut notes = notes_in(directory).unwrap_or_default();
    notes.retain(|note| note.line.cluster() == line.cluster());
    Lineage::through(Some(&Beat { line: line.clone(), number: 0 }), &notes)
}

async fn read_store(store: &FileStore, line: &LineId) -> Result<Sight> {
    let mut notes = Vec::new();
    for name in store.note_names().await? {
        let bytes = store.note(&name).await?.unwrap_or_default();
        notes.extend(checked_json::decode(&bytes).filter(|note: &Note| note.line.0 == name));
    }
    let is_used = store.owner().await?.is_some_and(|owner| owner.starts_with(line.cluster().as_bytes()));
    Ok(Sight { notes, is_used })
}

fn store_of(config: &Config) -> Result<Option<FileStore>> {
    // A note that gets through must not end a problem with parts, so these requests have no part in the health.
    crate::files::open(config, config.cells().own(), &Dependencies::default())
}

fn runtime() -> std::io::Result<Runtime> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()
}

fn path_of(directory: &Path, line: &LineId) -> PathBuf {
    Since::of(directory).file(&format!("{NOTE}{line}"))
}

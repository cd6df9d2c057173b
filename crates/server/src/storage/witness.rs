//! The witness: a small file apart from the data, which shows that a server has run with them.
//!
//! Its first line names the engine, the cluster id and the generation, like `files 0123456789abcdef 0`. The last beat
//! of the data's line follows. It is kept beside the configuration, because
//! no server starts without the disk that has its configuration.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use iris_server_files::write_new;
use iris_worker::{Cell, ClusterId, Generation};

use crate::config::Config;
use crate::line::{Beat, LineId};

const FILES: &str = "files";
const POSTGRESQL: &str = "postgresql";
const EXPLANATION: &str =
    "Iris does not start without these data. To begin anew on purpose, remove this file.";

/// Contents of a witness. They are empty if the file is damaged or cannot be read: it is a witness all the same.
pub(super) struct Witness {
    engine: String,
    cluster: String,
    generation: Generation,
    beat: Option<Beat>,
}

impl Witness {
    /// Reads the witness of a server. Returns `None` if it has none.
    pub(super) fn read(config: &Config) -> Option<Self> {
        let text = fs::read_to_string(existing_files(config).first()?).unwrap_or_default();
        let mut words = text.lines().next().unwrap_or_default().split(' ');
        let engine = words.next().unwrap_or_default().to_owned();
        let cluster = words.next().unwrap_or_default().to_owned();
        let generation = words.next().and_then(|word| word.parse().ok()).map(Generation).unwrap_or_default();
        let line = words.next().and_then(LineId::parse);
        let number = words.next().and_then(|word| word.parse().ok());
        Some(Self {
            engine,
            cluster,
            generation,
            beat: line.zip(number).map(|(line, number)| Beat { line, number }),
        })
    }

    pub(super) fn is_of_files(&self) -> bool {
        self.engine == FILES
    }

    /// Returns `true` if the witness names data with another id than `cluster`.
    pub(super) fn contradicts(&self, cluster: ClusterId) -> bool {
        !self.cluster.is_empty() && self.cluster != cluster.to_string()
    }
}

/// Returns the generation with which the server has last run on the data `cell`, or 0 if its witness does not name them.
pub(crate) fn last_generation(config: &Config, cell: &Cell) -> Generation {
    let witness = Witness::read(config).filter(|witness| !witness.contradicts(cell.cluster));
    witness.map(|witness| witness.generation).unwrap_or_default()
}

/// Returns the last beat that this server has made.
pub(crate) fn last_beat(config: &Config) -> Option<Beat> {
    Witness::read(config)?.beat
}

/// Returns the files of a server's witness that exist.
pub(super) fn existing_files(config: &Config) -> Vec<PathBuf> {
    [proper_file(config), fallback_file(config)].into_iter().filter(|file| file.exists()).collect()
}

/// Records that the server runs with the data `cell`. A failure to write the witness is only logged, because servers
/// with a read-only configuration or a full disk have to start.
pub(crate) fn record(config: &Config, cell: &Cell) {
    let text = text_of(config, cell, last_beat(config).as_ref());
    let fallback = fallback_file(config);
    let Err(error) = write(&proper_file(config), &text) else {
        // Usually there is none. One that stays only repeats the witness.
        let _ = fs::remove_file(fallback);
        return;
    };
    let consequence = match write(&fallback, &text) {
        Ok(()) => format!("only if {} is still there", fallback.display()),
        Err(_) => "only by its backups".to_owned(),
    };
    tracing::warn!("{error:#}; a later start notices that the data are missing {consequence}");
}

/// Gives a core that has never run a witness that fits any data, so that it refuses an empty database.
pub(crate) fn expect_data(config: &Config) -> Result<()> {
    if existing_files(config).is_empty() {
        write(&proper_file(config), &format!("{POSTGRESQL}\n{EXPLANATION}\n"))?;
    }
    Ok(())
}

/// Adds a beat to the witness, if [`record`] could write one. After a failure the witness only shows fewer copies as stale.
pub(crate) fn record_beat(config: &Config, cell: &Cell, beat: &Beat) {
    if let Some(file) = existing_files(config).first() {
        let _ = write(file, &text_of(config, cell, Some(beat)));
    }
}

fn text_of(config: &Config, cell: &Cell, beat: Option<&Beat>) -> String {
    let engine = if config.storage.postgres.is_some() { POSTGRESQL } else { FILES };
    let beat = beat.map(|beat| format!(" {} {}", beat.line, beat.number)).unwrap_or_default();
    format!("{engine} {} {}{beat}\n{EXPLANATION}\n", cell.cluster, cell.generation.0)
}

/// Returns the directory that a server has to be able to write, if it keeps its witness elsewhere for lack of that.
pub(crate) fn unwritable_directory(config: &Config) -> Option<PathBuf> {
    let proper = proper_file(config);
    proper.parent().filter(|_| !proper.exists() && fallback_file(config).exists()).map(Path::to_owned)
}

/// Returns the file beside the configuration. It has a directory of its own, so that a service needs no right to change its
/// configuration. It is named after the configuration, because several may share a directory.
fn proper_file(config: &Config) -> PathBuf {
    match &config.file {
        Some(file) => {
            let name = file.file_name().unwrap_or_default();
            file.with_file_name("witness").join(name).with_added_extension("txt")
        }
        // `iris dev` has its socket in the directory that stands for its configuration.
        None => config.admin.socket.with_file_name("witness.txt"),
    }
}

/// Returns the file beside the administration socket, where every server can write.
fn fallback_file(config: &Config) -> PathBuf {
    config.admin.socket.with_added_extension("witness")
}

fn write(file: &Path, text: &str) -> Result<()> {
    if fs::read(file).is_ok_and(|found| found == text.as_bytes()) {
        return Ok(());
    }
    if let Some(directory) = file.parent().filter(|directory| !directory.is_dir()) {
        create_durably(directory).with_context(|| format!("cannot create {}", directory.display()))?;
    }
    write_new(file, text.as_bytes(), 0o644)
}

fn create_durably(directory: &Path) -> std::io::Result<()> {
    fs::create_dir_all(directory)?;
    directory.parent().map_or(Ok(()), |parent| fs::File::open(parent)?.sync_all())
}

//! The move of a single server with a data directory to a new cluster, of which its machine is the first.
//!
//! At no moment can both serve. The database has the mark of an unfinished import until the data directory has its own mark,
//! which is the point of no return. The cluster's configuration waits in `cluster.toml`, and replaces the server's last. These
//! three show a repeated command where to go on.

mod configuration;
pub mod shared_places;
pub mod steps;

use std::fs::{self, File};
use std::net::TcpListener;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use super::cluster::{NewCluster, PORT};
use super::files::{self, write_public};
use super::first_joins::FirstJoins;
use crate::config::{Config, Role};
use crate::storage::{Storage, check_master_key, missing_data, moved_mark};

/// Name of the cluster's configuration before the switch.
const NEXT: &str = "cluster.toml";
/// Name of the single server's configuration after the switch.
const FORMER: &str = "single.toml";

/// A move that is new or was interrupted.
pub struct Move<'a> {
    cluster: &'a NewCluster<'a>,
    file: &'a Path,
    pub old: Config,
    pub new: Config,
    text: String,
    _lock: File,
}

/// Returns `true` if `file` is the configuration of a single server with a data directory.
pub fn is_single_server(file: &Path) -> bool {
    Config::read(file).is_ok_and(|config| config.cluster.is_none() && config.storage.directory.is_some())
}

/// Returns the data directory that a finished move has left behind, until an operator removes it.
pub fn former_data(file: &Path) -> Option<PathBuf> {
    Config::read(&file.with_file_name(FORMER)).ok()?.storage.directory.filter(|data| moved_mark::exists(data))
}

impl<'a> Move<'a> {
    /// Plans the move of the server with the configuration `file`, and changes nothing. `files` is the value of `--files`.
    pub fn plan(cluster: &'a NewCluster<'a>, file: &'a Path, files: Option<&Path>) -> Result<Self> {
        ensure!(
            !file.ends_with(NEXT) && !file.ends_with(FORMER),
            "a move needs the names {NEXT} and {FORMER} itself\n  rename {}",
            file.display()
        );
        let lock = files::lock_directory(file)?;
        let fresh = cluster.text(cluster.own_address()?)?;
        let old = files::existing(file, &Config::of_text(&fresh, file)?)?;
        ensure!(
            old.cluster.is_none(),
            "another command has just made this server a cluster\n  repeat this one"
        );
        let next = file.with_file_name(NEXT);
        let text = if moved_mark::exists(old.storage.directory()?) && next.exists() {
            fs::read_to_string(&next)?
        } else {
            check_server(&old)?;
            configuration::of_cluster(&old, &fs::read_to_string(file)?, &fresh, files)?
        };
        ensure!(
            !next.exists() || fs::read_to_string(&next)? == text,
            "the move has begun with other arguments, or {} has changed since\n  give the same as before. Or remove {}, and \
             make the same change on the machines that have joined",
            file.display(),
            next.display()
        );
        let new = Config::of_text(&text, &next)
            .context("the cluster's configuration would not be valid")?
            .with_role(Role::All)?;
        Ok(Self { cluster, file, old, new, text, _lock: lock })
    }

    /// Returns `true` if the single server can no longer start.
    pub fn is_final(&self) -> bool {
        self.old.storage.directory.as_deref().is_some_and(moved_mark::exists)
    }

    /// Writes the missing files of this machine, and returns the joins that are to come. If `check` refuses a new move, the
    /// next attempt may have other arguments.
    pub fn begin(&self, check: impl FnOnce() -> Result<()>) -> Result<FirstJoins> {
        let own = self.cluster.own_address()?;
        let listener = TcpListener::bind((own, PORT))
            .with_context(|| format!("cannot listen on port {PORT} of {own}, which nodes need"))?;
        let next = self.file.with_file_name(NEXT);
        let is_new = !next.exists();
        if is_new {
            self.cluster.check(&self.new, &next)?;
            self.cluster.write_secrets(&self.new, &next, own)?;
            write_public(&next, &self.text)?;
        }
        let checked = check();
        if is_new && checked.is_err() {
            fs::remove_file(&next)?;
        }
        checked?;
        self.cluster.joins(&self.new, &next, listener)
    }

    /// Replaces the server's configuration by that of the cluster, and returns it.
    pub fn switch(self) -> Result<Config> {
        write_public(&self.file.with_file_name(FORMER), &fs::read_to_string(self.file)?)?;
        write_public(self.file, &self.text)?;
        fs::remove_file(self.file.with_file_name(NEXT))?;
        Ok(Config::read(self.file)?)
    }
}

fn check_server(config: &Config) -> Result<()> {
    missing_data::check_before_opening(config)?;
    ensure!(
        Storage::exists(&config.storage)?,
        "this machine is set up as a single server, but has no data to move\n  rename its configuration, and repeat this command"
    );
    ensure!(
        config.storage.master_key_file.is_some(),
        "a join cannot pass on a master key from the environment\n  put it into a file, and name that as `master_key_file`"
    );
    check_master_key(&config.storage, None).map(drop)
}

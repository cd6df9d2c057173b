//! The data that an export or an import copies, and how they are read from a stopped server.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use anyhow::{Context, Result, bail};
use bytes::Bytes;
use iris_store::{Engine, NewRun, StoreError};
use iris_types::files::StoredFile;
use iris_types::{RunName, Timestamp};
use iris_worker::{
    Cell, ClusterId, CopiedVnode, FoundMessage, Generation, MessagesSince, Seal, read_run,
    vnodes_without_logs,
};

use crate::backup::revocations::has_revocations_to_repeat;
use crate::config::Config;
use crate::files::repair::has_store;
use crate::files::rows::Rows;
use crate::node::offline_core;
use crate::storage::{Storage, check_converted, import_mark};

/// Identity of a server's data. An interrupted copy is continued only with data of the same origin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    pub cluster: ClusterId,
    pub generation: Generation,
    pub vnodes: u32,
}

/// All data of a server except the blocks of its runs, which are read one run at a time.
#[derive(Debug, PartialEq, Eq)]
pub struct Contents {
    pub origin: Origin,
    pub(crate) runs: BTreeSet<RunName>,
    /// Value of each register. The directory entries among them name no owner.
    pub(crate) registers: BTreeMap<String, Bytes>,
}

/// The open store of a stopped server whose logs are not needed. It is closed when this value is dropped.
pub struct StoppedServer {
    storage: Storage,
    /// All vnodes, and for each run the indexes of its vnode and of the run in that vnode.
    vnodes: Vec<CopiedVnode>,
    places: BTreeMap<RunName, (usize, usize)>,
    pub contents: Contents,
    /// Seals of the users' files, if they were asked for.
    pub(crate) seals: BTreeMap<StoredFile, Seal>,
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cluster {}, generation {}", self.cluster, self.generation)
    }
}

impl StoppedServer {
    /// Opens the store of a server, and flushes its logs to runs. Errors call the server `name`, and say that `option`
    /// has chosen it.
    pub fn open(config: &Config, name: &str, option: &str) -> Result<Self> {
        Self::read(config, name, option, false)
    }

    /// Does the same as [`Self::open`], and also reads the seals.
    pub(crate) fn with_seals(config: &Config, name: &str, option: &str) -> Result<Self> {
        Self::read(config, name, option, has_store(config))
    }

    fn read(config: &Config, name: &str, option: &str, reads_seals: bool) -> Result<Self> {
        let no_data =
            format!("{name} has no data\n  check {option}, and the section [storage] of that configuration");
        // Opening a store and flushing it would create what is missing, so each step is checked before the next.
        if !Storage::exists(&config.storage).with_context(|| format!("cannot read the data of {name}"))? {
            bail!(no_data);
        }
        check_converted(&config.storage)?;
        let storage = Storage::open(&config.storage)
            .with_context(|| format!("cannot read the data of {name}: stop it first"))?;
        let engine = storage.engine();
        if engine.registers.scan("vnode/")?.is_empty() {
            bail!(no_data);
        }
        let seals = if reads_seals { read_seals(config, &storage) } else { BTreeMap::new() };
        // After this everything is in runs, also if the server was killed.
        offline_core::flush(config, &storage)
            .with_context(|| format!("cannot start with the data of {name}"))?;
        // A server on a database would never repeat them.
        if has_revocations_to_repeat(&engine)? {
            bail!(
                "{name} cannot repeat revocations that its restore has undone\n  repair it (`iris doctor --verify` says \
                 how), or lift what `iris admin isolated` lists, and repeat this command"
            );
        }
        let (vnodes, mut places) = (vnodes_without_logs(&engine)?, BTreeMap::new());
        for (vnode, one) in vnodes.iter().enumerate() {
            places.extend(one.runs.iter().enumerate().map(|(index, run)| (run.name, (vnode, index))));
        }
        let Some(cell) = Cell::read(&engine)?.filter(|_| !places.is_empty()) else { bail!(no_data) };
        let mut registers = BTreeMap::new();
        for key in storage.registers()?.into_iter().filter(|key| key != import_mark::REGISTER) {
            let value =
                engine.registers.read(&key)?.with_context(|| format!("the register {key} is gone"))?;
            registers.insert(key, value.bytes);
        }
        registers.extend(vnodes.iter().map(|one| (one.key.clone(), one.entry.clone())));
        let origin = Origin { cluster: cell.cluster, generation: cell.generation, vnodes: cell.vnodes.get() };
        let contents = Contents { origin, runs: places.keys().copied().collect(), registers };
        Ok(Self { storage, vnodes, places, contents, seals })
    }

    pub fn engine(&self) -> Engine {
        self.storage.engine()
    }

    /// Reads the messages that were accepted at or after `since`. Those of a conversation come together, in their order.
    /// `engine` is [`Self::engine`].
    pub fn messages_since<'a>(
        &'a self,
        engine: &'a Engine,
        since: Timestamp,
        now: Timestamp,
    ) -> impl Iterator<Item = Result<FoundMessage, StoreError>> + 'a {
        self.vnodes.iter().flat_map(move |vnode| MessagesSince::new(engine, vnode, since, now))
    }

    /// Reads all blocks of one of the runs in `contents`.
    pub(crate) fn read_run(&self, name: RunName) -> Result<NewRun> {
        let (vnode, index) =
            *self.places.get(&name).with_context(|| format!("no vnode has the run {name}"))?;
        let vnode = &self.vnodes[vnode];
        Ok(read_run(&self.storage.engine(), vnode.vnode, vnode.runs[index])?)
    }
}

impl Drop for StoppedServer {
    fn drop(&mut self) {
        self.storage.close();
    }
}

/// Returns the seals that can be read. The files are copied without the others, too.
fn read_seals(config: &Config, storage: &Storage) -> BTreeMap<StoredFile, Seal> {
    let mut seals = BTreeMap::new();
    let read = offline_core::with_core(config, storage, |core| {
        Rows::Core(core).visit(|file| {
            seals.extend(file.sealed().map(|sealed| (sealed.stored, sealed.seal)));
            Ok(())
        })
    });
    if let Err(error) = read {
        tracing::warn!("users' files are not all compared with their seals: {error:#}");
    }
    seals
}

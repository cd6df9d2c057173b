//! The store of a server, on files or in a database, with its encryption and the threads that maintain it.

pub(crate) mod certificate_registers;
mod conversion;
pub(crate) mod data_key;
pub(crate) mod database;
mod database_watch;
pub(crate) mod directory_lock;
pub(crate) mod directory_owner;
mod erase;
mod files;
pub(crate) mod import_mark;
pub(crate) mod losses;
mod master_key;
pub(crate) mod missing_data;
pub(crate) mod moved_mark;
mod origin;
pub mod quarantine;
pub(crate) mod restore_mark;
mod scrub;
pub(crate) mod witness;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;

use anyhow::{Context, Result, bail};
use iris_core_runtime::{Core, CoreClock};
use iris_server_files::{random, read_private, wall};
use iris_store::Engine;
use iris_store::encryption::{EncryptedStore, RingStorage, StoreKeys};
use iris_store::key_ring::{MasterKeys, OpenRing};
use iris_store::keys::MasterKey;
use iris_store_local::LocalEngine;
use iris_types::Format;
use iris_types::placement::VnodeCount;
use iris_worker::{Cell, ClusterId, Generation};

pub use self::conversion::check_converted;
use self::data_key::PUT_THE_KEY_BACK;
use self::database::Database;
pub(crate) use self::database::check as check_database;
use self::files::Files;
use self::import_mark::check_imported;
use self::master_key::parse_master_key;
pub(crate) use self::origin::accepts_unbound;
use self::restore_mark::check_restored;
use crate::config;
use crate::monitoring::status::Status;

const HOW_TO_MAKE_A_KEY: &str =
    "make one with: head -c 32 /dev/urandom | od -An -tx1 | tr -d ' \\n' > FILE && chmod 600 FILE";

/// Advice for an operator whose run files are damaged beyond automatic repair. `BACKUPS` stands for the backup
/// directory.
pub const REPAIR: &str = "run `iris repair --from BACKUPS`, and restart the server";

/// The open store of a server.
pub(crate) enum Storage {
    Files(Files),
    Database(Database),
    /// The backup of a database. Changes stay in memory.
    Memory(EncryptedStore),
}

impl Storage {
    /// Returns `true` if the configured store exists, which is recognised by its data key. Unlike `open`, creates
    /// nothing.
    pub(crate) fn exists(config: &config::Storage) -> Result<bool> {
        match &config.postgres {
            Some(postgres) => database::has_data_key(postgres),
            None => Ok(data_key::exists(config.directory()?)),
        }
    }

    /// Opens the configured store, and creates it if it is new. Fails if a restore or an import into it was
    /// interrupted.
    pub(crate) fn open(config: &config::Storage) -> Result<Self> {
        let storage = Self::open_unfinished(config)?;
        check_imported(&storage.engine())?;
        Ok(storage)
    }

    /// Opens the store as [`Self::open`] does, and converts the data of 0.1. Fails if data that the server has
    /// run with are missing.
    pub(crate) fn open_to_serve(config: &config::Config) -> Result<Self> {
        missing_data::check_before_opening(config)?;
        let storage = match Self::open(&config.storage) {
            Err(error) if error.is::<conversion::Unconverted>() => {
                conversion::convert(&config.storage)?;
                Self::open(&config.storage)?
            }
            opened => opened?,
        };
        missing_data::check_opened(config, &storage.engine()).inspect_err(|_| storage.close())?;
        if let Some(directory) = &config.storage.directory {
            conversion::log_old_files(directory);
        }
        origin::mark_if_new(config, &storage.engine())?;

        Ok(storage)
    }

    /// Returns the register `cell` (format, cluster id, generation, number of vnodes), and creates it at the first
    /// start. No worker may start before this.
    ///
    /// # Errors
    /// The data have another number of vnodes or other regions than `config`, or the engine fails.
    pub(crate) fn cell(&self, config: &config::Config) -> Result<Cell> {
        let (worker, cells) = (&config.worker, config.cells());
        let vnodes = VnodeCount::new(worker.vnodes).context("worker.vnodes: 1 to 65536")?;
        let (cluster, region) =
            (ClusterId(*random::<8>()?), (cells.count() > 1).then(|| config.id_of_cell(cells.own())));
        let (number, generation) = (cells.own().0, Generation(0));
        let format = Format::NEWEST;
        let is_added = config.regions.get(usize::from(number)).is_some_and(|region| region.added);
        let cell = Cell {
            format,
            // The installation that a region is added to may be older.
            first_format: (!is_added).then_some(format),
            number,
            cells: cells.count(),
            region,
            generation,
            cluster,
            vnodes,
            created: wall(),
        };
        Ok(cell.read_or_store(&self.engine(), config.is_first_home_of_all())?)
    }

    /// Opens a store that may have only a part of the data, because an import was interrupted.
    pub(crate) fn open_unfinished(config: &config::Storage) -> Result<Self> {
        Self::checked(match &config.postgres {
            Some(postgres) => Self::Database(Database::open(config, postgres)?),
            None => {
                let directory = config.directory()?;
                check_restored(directory)?;
                missing_data::check_not_moved(directory)?;
                Self::Files(Files::open(config, directory)?)
            }
        })
    }

    /// Opens a data directory that is still marked as being restored, so that `iris restore` can finish its work.
    pub(crate) fn open_restored(config: &config::Storage) -> Result<Self> {
        Self::checked(Self::Files(Files::open(config, config.directory()?)?))
    }

    /// Opens a database for reading, beside the servers that use it. Returns `None` if it has no data. Creates nothing.
    pub(crate) fn open_without_lease(
        config: &config::Storage,
        postgres: &config::Postgres,
    ) -> Result<Option<Self>> {
        Database::open_existing(config, postgres)?.map(Self::Database).map(Self::checked).transpose()
    }

    /// Opens `stored`, which has the encrypted data of a database's backup.
    pub(crate) fn in_memory(stored: Engine, config: &config::Storage) -> Result<Self> {
        let open =
            data_key::read_register(&stored, &master_keys(config)?)?.context("there is no data key")?;
        let ring = RingStorage::Register(Arc::clone(&stored.registers));
        Self::checked(Self::Memory(encrypt(stored, open, ring, config)))
    }

    /// Returns `storage` after checking its format. Fails if a newer version of Iris has written the data, so that this
    /// version does not modify them.
    fn checked(storage: Self) -> Result<Self> {
        Cell::read(&storage.engine())?;
        Ok(storage)
    }

    /// Returns the store's engine, wrapped in the layer that encrypts and decrypts all data.
    pub(crate) fn engine(&self) -> Engine {
        self.encrypted().engine()
    }

    /// Returns the layer of encryption, which has the keys.
    pub(crate) const fn encrypted(&self) -> &EncryptedStore {
        match self {
            Self::Files(files) => &files.encrypted,
            Self::Database(database) => &database.encrypted,
            Self::Memory(encrypted) => encrypted,
        }
    }

    /// Returns the copy with which the region goes on after its loss. Data on files have none.
    pub(crate) fn recovery_copy(&self) -> Option<iris_store_postgres::RecoveryCopy> {
        match self {
            Self::Files(_) | Self::Memory(_) => None,
            Self::Database(database) => database.engine.recovery_copy(),
        }
    }

    /// Returns a number that grows whenever a standby of the database is promoted. It is 0 for files.
    pub(crate) fn timeline(&self) -> u32 {
        match self {
            Self::Files(_) | Self::Memory(_) => 0,
            Self::Database(database) => database.engine.timeline(),
        }
    }

    /// Returns the sizes of writes, and the pauses between them, that suit the store's engine.
    pub(crate) const fn pacing(&self) -> iris_worker::Pacing {
        match self {
            Self::Files(_) | Self::Memory(_) => iris_worker::Pacing::FILES,
            Self::Database(_) => iris_worker::Pacing::DATABASE,
        }
    }

    /// Returns the keys of all registers, except the one with the data key, which is not encrypted like the others.
    pub(crate) fn registers(&self) -> Result<Vec<String>> {
        let stored = match self {
            Self::Files(files) => files.local.engine(),
            Self::Database(database) => database.stored(),
            Self::Memory(_) => bail!("the registers of a backup cannot be listed"),
        };
        let keys = stored.registers.scan("")?.into_iter().map(|(key, _)| key);
        Ok(keys.filter(|key| key != data_key::REGISTER).collect())
    }

    /// Returns the directory in which a server on a database records revocations. Returns `None` if none is
    /// configured, and for files, whose revocations are recorded beside their backups.
    pub(crate) fn revocations_directory(&self) -> Option<std::path::PathBuf> {
        match self {
            Self::Files(_) | Self::Memory(_) => None,
            Self::Database(database) => database.revocations.clone(),
        }
    }

    /// Returns the data directory, or `None` if a database has the data.
    pub(crate) fn data_directory(&self) -> Option<&std::path::Path> {
        match self {
            Self::Files(files) => Some(&files.directory),
            Self::Database(_) | Self::Memory(_) => None,
        }
    }

    /// Returns the engine on PostgreSQL, or `None` if the data are in files.
    pub(crate) const fn database(&self) -> Option<&iris_store_postgres::PostgresEngine> {
        match self {
            Self::Files(_) | Self::Memory(_) => None,
            Self::Database(database) => Some(&database.engine),
        }
    }

    /// Returns the engine on files, or `None` if a database has the data.
    pub(crate) fn local(&self) -> Option<&LocalEngine> {
        match self {
            Self::Files(files) => Some(&files.local),
            Self::Database(_) | Self::Memory(_) => None,
        }
    }

    /// Starts the store's background threads. For files they write the durable mark, check free space and scrub. For a
    /// database, they keep the lease and check that the database completes commits.
    pub(crate) fn maintain(
        &self,
        core: &Arc<Core>,
        status: &Arc<Status>,
        clock: CoreClock,
    ) -> Result<Maintenance> {
        match self {
            Self::Files(files) => files.maintain(core, status, clock),
            Self::Database(database) => database.maintain(status, clock),
            Self::Memory(_) => Ok(Maintenance::default()),
        }
    }

    /// Closes the store, as the last step of a clean stop. On files this seals the logs. For a database it does
    /// nothing.
    pub(crate) fn close(&self) {
        match self {
            Self::Files(files) => files.close(),
            // The next start seals the logs.
            Self::Database(_) | Self::Memory(_) => {}
        }
    }
}

/// Returns a store that encrypts all data with the keys in `open`, which are kept in `storage`.
fn encrypt(engine: Engine, open: OpenRing, storage: RingStorage, config: &config::Storage) -> EncryptedStore {
    if master_key(config).is_ok_and(|configured| configured != open.master) {
        tracing::warn!("only the previous master key opens the data: run `iris admin keys rotate-master`");
    }
    let config = config.clone();
    let read_master_keys = Box::new(move || master_keys(&config).map_err(|error| format!("{error:#}")));
    EncryptedStore::new(engine, StoreKeys::new(open, storage, read_master_keys, randomness()))
}

#[allow(clippy::disallowed_methods, reason = "nonces come from the system")]
fn randomness() -> iris_store::encryption::Randomness {
    Arc::new(|bytes: &mut [u8]| {
        // The operating system's random generator cannot fail after it has worked once, and the keys were created with
        // it.
        if aws_lc_rs::rand::fill(bytes).is_err() {
            tracing::error!("the system gives no randomness");
            std::process::abort();
        }
    })
}

/// Threads that maintain the store. They are stopped when this value is dropped.
#[derive(Default)]
pub(crate) struct Maintenance {
    stop: Arc<AtomicBool>,
    threads: Vec<JoinHandle<()>>,
}

impl Maintenance {
    /// Runs `run` on a new thread. It has to return when its argument becomes `true`.
    pub(crate) fn start(&mut self, name: &str, run: impl FnOnce(&AtomicBool) + Send + 'static) -> Result<()> {
        let (stop, name) = (Arc::clone(&self.stop), name.to_owned());
        #[allow(clippy::disallowed_methods)] // the server starts its threads here
        let thread = std::thread::Builder::new().name(name.clone()).spawn(move || {
            if catch_unwind(AssertUnwindSafe(|| run(&stop))).is_err() {
                tracing::error!(
                    "the thread `{name}` ended because of a defect; it works again after a restart"
                );
            }
        })?;
        self.threads.push(thread);
        Ok(())
    }
}

impl Drop for Maintenance {
    fn drop(&mut self) {
        self.stop.store(true, Ordering::SeqCst);
        self.threads.iter().for_each(|thread| thread.thread().unpark());
        for thread in self.threads.drain(..) {
            // If the thread has panicked, the log already contains the panic.
            let _ = thread.join();
        }
    }
}

/// Checks that the master key exists and can decrypt the data key. Changes nothing. `database` is the engine of a server
/// on PostgreSQL, if the database is usable. Returns `false` if there is no data key to try.
///
/// # Errors
/// The reason for which a server would not start with this key alone, with advice.
pub(crate) fn check_master_key(config: &config::Storage, database: Option<&Engine>) -> Result<bool> {
    let master = master_keys(config)?;
    let open = match (&config.directory, database) {
        (Some(directory), _) if data_key::exists(directory) => Some(data_key::read(directory, &master)?),
        (None, Some(engine)) => data_key::read_register(engine, &master)?,
        _ => None,
    };
    if open.as_ref().is_some_and(|open| open.master != master.current) {
        bail!(
            "only the previous master key opens the data\n  keep it, and run `iris admin keys rotate-master`"
        );
    }
    Ok(open.is_some())
}

/// Reads the master key, and the previous one if there is any. A previous one that cannot be used is left out with a
/// warning, because the data may not need it.
pub(crate) fn master_keys(config: &config::Storage) -> Result<MasterKeys> {
    let read = |file: std::path::PathBuf| -> Result<MasterKey> {
        let text = read_private(&file, "previous master key", "remove the file if it is not needed")?;
        Ok(MasterKey::new(*parse_master_key(&text, &file.display().to_string())?))
    };
    let previous = config.previous_master_key().map(read).transpose().unwrap_or_else(|error| {
        tracing::warn!("the previous master key is not used: {error:#}");
        None
    });
    Ok(MasterKeys { current: master_key(config)?, previous })
}

pub(crate) fn master_key(config: &config::Storage) -> Result<MasterKey> {
    let key = match (&config.master_key_file, &config.master_key_environment) {
        (Some(file), _) => {
            // If there is data, the advice must not be to create a new key, because it could not decrypt the data.
            let advice = match &config.directory {
                Some(directory) if data_key::exists(directory) => PUT_THE_KEY_BACK.to_owned(),
                Some(_) => HOW_TO_MAKE_A_KEY.to_owned(),
                None => format!("{PUT_THE_KEY_BACK}; only for a new database {HOW_TO_MAKE_A_KEY}"),
            };
            let text = read_private(file, "master key", &advice)?;
            parse_master_key(&text, &file.display().to_string())?
        }
        (None, Some(name)) => {
            let text = std::env::var(name)
                .with_context(|| format!("the master key is not in the environment variable {name}"))?;
            parse_master_key(text.as_bytes(), &format!("the environment variable {name}"))?
        }
        (None, None) => {
            bail!("storage.master_key_file or storage.master_key_environment has to name the master key")
        }
    };
    Ok(MasterKey::new(*key))
}

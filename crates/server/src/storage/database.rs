//! The store in a PostgreSQL database: opens it, and starts its watch.

pub(crate) mod fit;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_core_runtime::CoreClock;
use iris_server_files::{random, read_pem, read_private, wall};
use iris_server_limits::DATABASE_WAIT_MS_MAX;
use iris_store::Engine;
use iris_store::encryption::{EncryptedStore, RingStorage};
use iris_store::key_ring::OpenRing;
use iris_store_postgres::{Config, Lease, OpenError, Password, PostgresEngine, StandbyServer};
use iris_types::pasted;
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use zeroize::Zeroizing;

use super::{Maintenance, data_key, database_watch, encrypt, master_keys};
use crate::config;
use crate::monitoring::status::Status;

/// Pause between two attempts to use the database at a start.
const PAUSE: Duration = Duration::from_secs(1);
/// Number of times `PAUSE` for which a start tries to reach a database server that accepts writes. The same limit
/// applies to taking the lease from another Iris server. It covers a fail-over (about 20 seconds), and the 15 seconds
/// in which PostgreSQL notices a lost machine.
const LOOKS: u32 = 30;
/// Time for which a check waits for an answer of the database. A server waits longer.
const CHECK_TIME: Duration = Duration::from_secs(10);

/// An open store in PostgreSQL, with this server's lease on it and its encrypting engine.
pub(crate) struct Database {
    pub(super) engine: PostgresEngine,
    lease: Lease,
    pub(super) encrypted: EncryptedStore,
    /// Directory in which revocations are recorded.
    pub(super) revocations: Option<PathBuf>,
}

impl Database {
    pub(super) fn open(config: &config::Storage, postgres: &config::Postgres) -> Result<Self> {
        let master = master_keys(config)?;
        let engine = connect(&login(postgres)?)?;
        take_lease(&engine, postgres.lease)?;
        if postgres.lease == Lease::Shared {
            connect_ahead(&engine)?;
        }
        until_reachable(|| engine.check_commits())?;
        let open = data_key::read_or_make_register(&engine.engine(), &master)?;
        Ok(Self::new(engine, open, config, postgres))
    }

    /// Opens the store without the lease. Returns `None` if the database has no data key. Creates nothing.
    pub(super) fn open_existing(
        config: &config::Storage,
        postgres: &config::Postgres,
    ) -> Result<Option<Self>> {
        if !PostgresEngine::has_tables(login(postgres)?)? {
            return Ok(None);
        }
        let engine = PostgresEngine::open(login(postgres)?)?;
        let open = data_key::read_register(&engine.engine(), &master_keys(config)?)?;
        Ok(open.map(|open| Self::new(engine, open, config, postgres)))
    }

    fn new(
        engine: PostgresEngine,
        open: OpenRing,
        config: &config::Storage,
        postgres: &config::Postgres,
    ) -> Self {
        let encrypted =
            encrypt(engine.engine(), open, RingStorage::Register(engine.engine().registers), config);
        let revocations = postgres.revocations_directory.clone();
        Self { encrypted, engine, lease: postgres.lease, revocations }
    }

    /// Returns the engine without the layer of encryption. It reads and writes bytes as they are stored.
    pub(super) fn stored(&self) -> Engine {
        self.engine.engine()
    }

    pub(super) fn maintain(&self, status: &Arc<Status>, clock: CoreClock) -> Result<Maintenance> {
        let mut maintenance = Maintenance::default();
        database_watch::start(&self.engine, self.lease, status, clock, &mut maintenance)?;
        Ok(maintenance)
    }
}

/// Tests the connection to the database for `iris doctor`. Changes nothing, except that it sets up a new database.
///
/// # Errors
/// The reason for which a server would not start, with advice.
pub(crate) fn check(postgres: &config::Postgres) -> Result<PostgresEngine> {
    let engine = PostgresEngine::open(Config { wait_max: CHECK_TIME, ..login(postgres)? })?;
    engine.check_commits()?;
    Ok(engine)
}

/// Opens a database that a restore is about to fill, and takes the lease for this process alone. `check` may refuse it. It is
/// also called before the wait for the lease.
pub(crate) fn open_to_restore(
    postgres: &config::Postgres,
    check: impl Fn(&PostgresEngine) -> Result<()>,
) -> Result<PostgresEngine> {
    let engine = connect(&login(postgres)?)?;
    check(&engine)?;
    take_lease(&engine, Lease::Exclusive)?;
    check(&engine)?;
    Ok(engine)
}

/// Returns `true` if the database has no data. Waits for it as a start does, and creates nothing.
pub(super) fn await_has_no_data(postgres: &config::Postgres) -> Result<bool> {
    let login = login(postgres)?;
    until_reachable(|| PostgresEngine::has_no_data(login.clone()))
}

/// Returns the configured server for a core that stands by beside it.
pub(crate) fn standby(postgres: &config::Postgres) -> Result<StandbyServer> {
    Ok(StandbyServer::new(Config { wait_max: CHECK_TIME, ..login(postgres)? })?)
}

/// Returns `true` if the database has a data key. Creates nothing.
pub(super) fn has_data_key(postgres: &config::Postgres) -> Result<bool> {
    let login = login(postgres)?;
    Ok(PostgresEngine::has_tables(login.clone())?
        && connect(&login)?.engine().registers.read(data_key::REGISTER)?.is_some())
}

fn connect(login: &Config) -> Result<PostgresEngine> {
    until_reachable(|| PostgresEngine::open(login.clone()))
}

/// Opens the connections of a member of a cluster. Fails if the database has too few, because the member would take
/// vnodes that it serves badly, and the last connections of the other members.
fn connect_ahead(engine: &PostgresEngine) -> Result<()> {
    match engine.connect_ahead() {
        Err(error @ OpenError::NoConnection(_)) => return Err(error.into()),
        Err(error) => tracing::warn!(
            "not all connections to the database are open, so moves of vnodes may take longer: {error}"
        ),
        Ok(()) => {}
    }
    Ok(())
}

/// Repeats `attempt` for about 30 seconds while the database is unreachable, as it is after a boot or during a fail-over.
fn until_reachable<T>(attempt: impl Fn() -> Result<T, OpenError>) -> Result<T> {
    #[allow(clippy::disallowed_methods, reason = "an attempt can take any time, so they are not counted")]
    let began = std::time::Instant::now();
    for look in 1.. {
        match attempt() {
            Err(reason) if reason.may_pass() && began.elapsed() < LOOKS * PAUSE => {
                if look == 1 {
                    tracing::warn!("waiting for the database: {reason}");
                }
                std::thread::park_timeout(PAUSE);
            }
            opened => return Ok(opened?),
        }
    }
    bail!("the database cannot be used")
}

/// Takes the lease, which keeps other Iris servers from using the database. Cores of a cluster share it. If another
/// server holds it, waits about 30 seconds for that one to end, and then fails.
fn take_lease(engine: &PostgresEngine, lease: Lease) -> Result<()> {
    for look in 1.. {
        match engine.hold_lease(lease)? {
            None => break,
            Some(holder) if look == LOOKS => {
                bail!(
                    "{holder} uses the database, and only one server can\n  stop it, and start this one again; several cores need the section [cluster]"
                )
            }
            Some(holder) if look == 1 => {
                tracing::warn!("waiting for the end of {holder}, which uses the database")
            }
            Some(_) => {}
        }
        std::thread::park_timeout(PAUSE);
    }
    Ok(())
}

fn login(postgres: &config::Postgres) -> Result<Config> {
    let password = postgres.password_file.as_deref().map(password).transpose()?;
    let host = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap_or_default();
    Ok(Config {
        servers: postgres.servers.clone(),
        database: postgres.database.clone(),
        user: postgres.user.clone(),
        password,
        name: format!("iris on {}", host.trim()),
        tls: postgres.ca_file.as_deref().map(trusting).transpose()?,
        is_single: postgres.single_database,
        has_replicated_storage: postgres.replicated_storage,
        wait_max: Duration::from_millis(DATABASE_WAIT_MS_MAX),
        recovery_standby: postgres.recovery_standby.clone(),
        clock: Arc::new(wall),
        seed: u64::from_be_bytes(*random::<8>()?),
    })
}

/// Reads the password. Spaces may be a part of it, so they are kept, with a warning if they are at its beginning or end.
fn password(file: &Path) -> Result<Password> {
    let bytes = read_private(file, "password of the database", "write it to this file, with mode 0600")?;
    let text = pasted::text(&bytes)?;
    if text.contains(char::REPLACEMENT_CHARACTER) {
        bail!("{} is not text", file.display());
    }
    let password = text.trim_end_matches(['\r', '\n']);
    if password.trim() != password {
        let file = file.display();
        tracing::warn!(
            "the password in {file} begins or ends with a space: remove that if the login is refused"
        );
    }
    Ok(Password::new(Zeroizing::new(password.to_owned())))
}

/// Returns a TLS configuration for database connections that trusts the CA certificates in the PEM file `authorities`.
fn trusting(authorities: &Path) -> Result<rustls::ClientConfig> {
    let read = || format!("cannot read {} (ca_file)", authorities.display());
    let mut roots = rustls::RootCertStore::empty();
    let pem = read_pem(authorities).with_context(read)?;
    for certificate in CertificateDer::pem_slice_iter(pem.as_bytes()) {
        roots.add(certificate.with_context(read)?).with_context(read)?;
    }
    if roots.is_empty() {
        bail!("{} has no certificate (ca_file)", authorities.display());
    }
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let builder =
        rustls::ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;
    Ok(builder.with_root_certificates(roots).with_no_client_auth())
}

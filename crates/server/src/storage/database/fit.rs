//! Checks that a database fits a new cluster, before `iris setup` writes anything.

use anyhow::{Context, Result, ensure};
use iris_server_limits::{DATABASE_CONNECTIONS_MAX, DATABASE_OPTIONAL_CONNECTIONS};
use iris_store_postgres::{Config, OpenError, Password, PostgresEngine};

use super::{CHECK_TIME, login};
use crate::config;
use crate::storage::{data_key, master_keys};

/// Fails unless this number of cores could start on the database: it has to be safe, and either empty with enough free
/// connections, or have data that the master key of `storage` opens. Only an accepted database gets tables.
pub(crate) fn check_fit(
    storage: &config::Storage,
    postgres: &config::Postgres,
    password: Option<Password>,
    cores: usize,
) -> Result<()> {
    let login = Config { wait_max: CHECK_TIME, password, ..login(postgres)? };
    if PostgresEngine::has_no_data(login.clone())? {
        let free = PostgresEngine::free_connections_of(login.clone())?;
        let needed = cores * (DATABASE_CONNECTIONS_MAX + DATABASE_OPTIONAL_CONNECTIONS);
        ensure!(
            free >= needed,
            OpenError::NoConnection(format!("{free} are left, and the cores need {needed}"))
        );
        return Ok(PostgresEngine::open(login)?.check_commits()?);
    }
    let file = storage.master_key_file.as_ref().context("the configuration names no master key")?;
    let opens =
        |master| anyhow::Ok(data_key::read_register(&PostgresEngine::open(login)?.engine(), &master).is_ok());
    ensure!(
        file.exists() && opens(master_keys(storage)?)?,
        "it has the data of another Iris server\n  give an empty database. To add this machine to that server's cluster, use \
         `iris setup --join`; to go on with those data, first put their master key into {}",
        file.display()
    );
    Ok(())
}

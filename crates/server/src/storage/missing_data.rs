//! Keeps a server whose data are missing from starting as a new one.
//!
//! An empty store is a first start only if nothing shows an earlier one. The [`Witness`] does. So do scheduled backups
//! that the master key opens, and a symbolic link that leads nowhere: these also protect a server that has no witness yet.

use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use iris_store::Engine;
use iris_worker::{Cell, Generation};

use super::restore_mark::check_restored;
use super::witness::{self, Witness};
use super::{data_key, database, import_mark, master_keys, moved_mark};
use crate::backup::directory::has_backup_for;
use crate::config::Config;

const MISSING: &str = "the data of this server are missing";

/// Error for a store that lacks the data with which the server has run.
#[derive(Debug, thiserror::Error)]
#[error("{problem}\n  {advice}")]
pub(crate) struct MissingData {
    pub(crate) problem: String,
    pub(crate) advice: String,
}

/// Refuses a store that does not exist although the server has run before. Creates nothing, so that a mount point or a
/// database stays empty for the data that belong there.
pub(crate) fn check_before_opening(config: &Config) -> Result<()> {
    config.storage.directory.as_deref().map(check_not_moved).transpose()?;
    let is_absent = match &config.storage.postgres {
        Some(postgres) => has_run_before(config) && database::await_has_no_data(postgres)?,
        None => is_absent(config.storage.directory()?),
    };
    if is_absent { Ok(check_first_start(config)?) } else { Ok(()) }
}

/// Refuses a data directory whose contents a cluster has taken over.
pub(super) fn check_not_moved(directory: &Path) -> Result<(), MissingData> {
    if moved_mark::exists(directory) { Err(moved(directory)) } else { Ok(()) }
}

fn moved(directory: &Path) -> MissingData {
    MissingData {
        problem: format!(
            "the data in {} have moved to a cluster, and lack all later messages and revocations",
            directory.display()
        ),
        advice: "use the configuration of the cluster; if `iris setup --cluster` was interrupted, repeat it"
            .to_owned(),
    }
}

/// Refuses a new cluster on a machine that has served from a data directory. The other machines have no witness, so they would
/// begin with an empty database.
pub(crate) fn check_new_cluster(config: &Config) -> Result<()> {
    ensure!(
        !has_left_files(config),
        "this machine has run as a single server, and a new cluster would lack its accounts and messages\n  put its configuration \
         back, and this command moves them. After `iris admin import`, or to begin anew on purpose, remove {}",
        listed(&witness::existing_files(config))
    );
    Ok(())
}

/// Refuses an open store that is empty although the server has run before, or that has other data than it has run with,
/// or an earlier generation of them.
pub(super) fn check_opened(config: &Config, engine: &Engine) -> Result<()> {
    let Some(cell) = Cell::read(engine)? else {
        if engine.registers.scan("vnode/")?.is_empty() {
            check_first_start(config)?;
        }
        return Ok(());
    };
    if let Some(directory) = &config.storage.directory
        && moved_mark::has_witness(config, &crate::line::Line::read(engine)?.id)
    {
        return Err(moved(directory).into());
    }
    if !Witness::read(config).is_some_and(|witness| witness.contradicts(cell.cluster)) {
        return Ok(check_generation(config, &cell)?);
    }
    // An operator has put such data here on purpose.
    if cell.generation > Generation(0) || engine.registers.read(import_mark::REGISTER)?.is_some() {
        return Ok(());
    }
    let files = listed(&witness::existing_files(config));
    Err(MissingData {
        problem: format!("{MISSING}: {} has other data than {files} names", config.storage.place()),
        advice: format!("{}; to go on with the other data on purpose, remove {files}", how_to_find(config)),
    }
    .into())
}

/// Refuses data that a restore has replaced, such as those on a disk that comes back and hides the restored ones.
fn check_generation(config: &Config, cell: &Cell) -> Result<(), MissingData> {
    let last = witness::last_generation(config, cell);
    if cell.generation >= last {
        return Ok(());
    }
    let files = listed(&witness::existing_files(config));
    let server = server_arguments(config);
    let advice = if config.storage.postgres.is_some() {
        format!(
            "{}; to go on with these older data, run `iris restore --database {server}`",
            how_to_find(config)
        )
    } else {
        format!(
            "if a disk has come back and hides the restored data, unmount it; to go on with these older data, run \
             `iris backup --to BACKUPS {server}`, move them away, and run `iris restore BACKUPS {server}`"
        )
    };
    Err(MissingData {
        problem: format!(
            "{MISSING}: {} has generation {}, but {files} shows that the server has run with generation {last} after a restore",
            config.storage.place(),
            cell.generation
        ),
        advice,
    })
}

/// Returns the error with which a start would be refused, for `iris doctor`. Creates nothing, and does not open a data
/// directory, which a server may be using. Other checks report a database that cannot be used.
pub(crate) fn find(config: &Config) -> Option<MissingData> {
    let checked = match &config.storage.postgres {
        Some(_) if !has_run_before(config) => return None,
        Some(postgres) => match database::Database::open_existing(&config.storage, postgres).ok()? {
            Some(database) => check_opened(config, &database.encrypted.engine()),
            None => return check_first_start(config).err(),
        },
        None => check_before_opening(config),
    };
    checked.err()?.downcast().ok()
}

fn has_run_before(config: &Config) -> bool {
    Witness::read(config).is_some() || own_backups(config).is_some()
}

/// Returns `true` if a data directory has no part of a store. Opening the store reports one that is incomplete or cannot be
/// read.
fn is_absent(directory: &Path) -> bool {
    !data_key::exists(directory)
        && matches!(directory.join("runs").try_exists(), Ok(false))
        && check_restored(directory).is_ok()
}

/// Refuses an empty store if anything shows that the server has run before.
fn check_first_start(config: &Config) -> Result<(), MissingData> {
    let mut signs = Vec::new();
    let mut steps = Vec::new();
    if let Some(link) = config.storage.directory.as_deref().and_then(dangling_link) {
        signs.push(format!("the link {} leads nowhere", link.display()));
        steps.push(format!("create the directory to which {} leads", link.display()));
    }
    if Witness::read(config).is_some() {
        let files = listed(&witness::existing_files(config));
        signs.push(format!("{files} shows that it has run before"));
        steps.push(format!("remove {files}"));
    }
    let backups = own_backups(config).map(Path::display);
    if let Some(backups) = &backups {
        signs.push(format!("{backups} has backups of them"));
        steps.push(format!("move the backups out of {backups}"));
    }
    if signs.is_empty() {
        return Ok(());
    }
    let server = server_arguments(config);
    let restore = match (&config.storage.postgres, backups) {
        _ if has_left_files(config) => "first restore them with that configuration".to_owned(),
        (_, Some(backups)) => format!("run `iris restore {backups} {server}`"),
        (Some(_), None) => format!(
            "restore a backup of the database, and run `iris restore --database {server}`; or, for one that Iris has \
             made, only `iris restore BACKUPS {server}`"
        ),
        (None, None) => format!("run `iris restore BACKUPS {server}`"),
    };
    Err(MissingData {
        problem: format!("{MISSING}: {} has none, but {}", config.storage.place(), signs.join(", and ")),
        advice: format!(
            "{}; if the data are lost, {restore}; to begin anew on purpose, without any account or message, {}",
            how_to_find(config),
            steps.join(", and ")
        ),
    })
}

fn dangling_link(directory: &Path) -> Option<&Path> {
    directory.ancestors().find(|path| path.is_symlink() && !path.exists())
}

/// Returns the directory of the scheduled backups, if it has one that was made with this server's master key.
fn own_backups(config: &Config) -> Option<&Path> {
    let directory = config.backup.as_ref()?.directory.as_path();
    has_backup_for(directory, &master_keys(&config.storage).ok()?).then_some(directory)
}

/// Returns `true` if the server has last run on a data directory, and is now given a database.
fn has_left_files(config: &Config) -> bool {
    config.storage.postgres.is_some() && Witness::read(config).is_some_and(|witness| witness.is_of_files())
}

fn how_to_find(config: &Config) -> String {
    if has_left_files(config) {
        format!(
            "they were in a data directory: copy them into an empty database with `iris admin import --from OLD {}`, where OLD \
             is the configuration from before [storage.postgres]",
            server_arguments(config)
        )
    } else if config.storage.postgres.is_some() {
        "check that [storage.postgres] names the right database, and that its disk is mounted".to_owned()
    } else {
        "mount their disk, or correct `directory` in [storage]".to_owned()
    }
}

fn server_arguments(config: &Config) -> String {
    match &config.file {
        Some(file) => format!("--config {}", file.display()),
        None => format!("--dir {}", config.admin.socket.parent().unwrap_or(Path::new(".")).display()),
    }
}

fn listed(paths: &[PathBuf]) -> String {
    paths.iter().map(|path| path.display().to_string()).collect::<Vec<_>>().join(" and ")
}

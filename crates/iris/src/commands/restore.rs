//! `iris restore`: writes a backup into an empty data directory or database, or finishes a restore by PostgreSQL's tools.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use clap::Args;
use iris_server::backup::chosen::RestoredFiles;
use iris_server::backup::restore::{DatabaseOrigin, RestoredDatabase, finish_database, restore_files};
use iris_server::backup::source::listed;
use iris_server::config::Config;
use iris_server::storage::REPAIR;
use iris_server_files::date;
use iris_stdio::{print_error, print_line};
use iris_worker::Generation;

use super::selection::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Restore {
    /// Directory of all backups, or the folder of one
    #[arg(required_unless_present_any = ["database", "recovery_copy"])]
    pub(crate) from: Option<PathBuf>,
    /// Name of the backup [default: the newest]
    #[arg(long)]
    pub(crate) at: Option<String>,
    /// Finish the restore of a PostgreSQL database, which its own tools have made, before any server starts with it
    #[arg(long, conflicts_with_all = ["from", "at"])]
    pub(crate) database: bool,
    /// Let a lost region go on with its recovery copy, which has been promoted, before any server starts with it
    #[arg(long, conflicts_with_all = ["from", "at", "database"])]
    pub(crate) recovery_copy: bool,
    /// Greatest generation that a server has had, if neither the backup nor the files beside it know that. Each start logs
    /// its generation
    #[arg(long, value_name = "NUMBER", default_value_t = 0, hide_default_value = true)]
    pub(crate) after_generation: u16,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

pub(crate) fn run(arguments: &Restore) -> Result<()> {
    let config = arguments.server.configuration()?;
    match &arguments.from {
        Some(from) => files(&config, from, arguments),
        None => database(config, arguments),
    }
}

fn files(config: &Config, from: &Path, arguments: &Restore) -> Result<()> {
    let used = Generation(arguments.after_generation);
    let warn = |error: &anyhow::Error| {
        print_error!("iris: {error:#}\n  give another restore of these backups --after-generation");
    };
    let RestoredFiles { name, backups, files, generation, revocations, unreadable, lost, lost_parts } =
        restore_files(config, from, arguments.at.as_deref(), used, warn)?;
    print_line!(
        "restored the backup {name} to {}: {files} files, generation {generation}\n\
         Start the server. Clients notice by themselves that messages since then are gone.\n\
         Revocations that are recorded beside the backups stay in force: {revocations}.\n\
         They are known only as far as they were recorded in {}: repeat `iris admin revoke` for any other.",
        config.storage.place(),
        backups.display()
    );
    if !unreadable.is_empty() {
        print_error!(
            "iris: others may be lost, so repeat `iris admin revoke` for what was revoked after the backup:{}",
            listed(&unreadable)
        );
    }
    if !lost.is_empty() {
        let advice = match config.storage.postgres {
            Some(_) => "to use one that does not list these files, empty the database, and give --at NAME",
            None => REPAIR,
        };
        bail!(
            "a part of these files is lost in the backup, and the server will refuse requests that need it:{}\n  other \
             backups may have it: {advice}",
            listed(&lost)
        );
    }
    if !lost_parts.is_empty() {
        bail!(
            "these parts of users' files are missing or damaged in the backup, so their files will not open:{}\n  all \
             else is restored; if you have copied the backups, copy their folder `files` too, and restore again",
            listed(&lost_parts)
        );
    }
    Ok(())
}

fn database(config: Config, arguments: &Restore) -> Result<()> {
    let origin = if arguments.recovery_copy { DatabaseOrigin::RecoveryCopy } else { DatabaseOrigin::Backup };
    let used = Generation(arguments.after_generation);
    let announce = |generation| print_line!("the data are now generation {generation}");
    let RestoredDatabase { copy_ended_at, revocations } = finish_database(config, origin, used, announce)?;
    let source = match copy_ended_at {
        Some(end) => format!("last commit of the copy, at about {},", date(end)),
        None => "backup".to_owned(),
    };
    print_line!(
        "Start the server. Clients notice by themselves that messages since the {source} are gone.\n{revocations}"
    );
    Ok(())
}

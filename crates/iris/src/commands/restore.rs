//! `iris restore`: writes a backup into an empty data directory or database, or finishes a restore by PostgreSQL's tools.
//! A region then rejoins the others.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use clap::Args;
use iris_server::backup::chosen::RestoredFiles;
use iris_server::backup::rejoin::{self, Choices};
use iris_server::backup::restore::{DatabaseOrigin, RestoredDatabase, finish_database, restore_files};
use iris_server::backup::retention::Retention;
use iris_server::backup::source::listed;
use iris_server::config::Config;
use iris_server::storage::REPAIR;
use iris_server_files::date;
use iris_stdio::{print_error, print_line};
use iris_worker::Generation;
use iris_worker::rejoin::Report;

use super::selection::ServerSelection;

#[derive(Debug, Args)]
pub(crate) struct Restore {
    /// Directory of all backups, or the folder of one
    #[arg(required_unless_present_any = ["database", "recovery_copy", "rejoin"])]
    pub(crate) from: Option<PathBuf>,
    /// Name of the backup [default: the newest]
    #[arg(long)]
    pub(crate) at: Option<String>,
    /// Make a copy for tests. It only reads the real server's backups and file store, and sends no notifications
    #[arg(long, conflicts_with_all = ["database", "recovery_copy", "rejoin", "without", "accept_loss"])]
    pub(crate) rehearsal: bool,
    /// Finish the restore of a PostgreSQL database, which its own tools have made, before any server starts with it
    #[arg(long, conflicts_with_all = ["from", "at"])]
    pub(crate) database: bool,
    /// Let a lost region go on with its recovery copy, which has been promoted, before any server starts with it
    #[arg(long, conflicts_with_all = ["from", "at", "database"])]
    pub(crate) recovery_copy: bool,
    /// Go on with the restore of a region that has stopped before it had rejoined the other regions
    #[arg(long, conflicts_with_all = ["from", "at", "database", "recovery_copy", "after_generation"])]
    pub(crate) rejoin: bool,
    /// Rejoin without asking this region, because it is lost for ever. Can be given several times
    #[arg(long, value_name = "REGION", value_delimiter = ',', conflicts_with = "recovery_copy")]
    pub(crate) without: Vec<String>,
    /// Rejoin although users who have moved to this region after its backup lose their accounts
    #[arg(long, conflicts_with = "recovery_copy")]
    pub(crate) accept_loss: bool,
    /// Bring back the messages that a retention has purged since the backup, because that was a mistake
    #[arg(long, conflicts_with_all = ["database", "recovery_copy", "rejoin"])]
    pub(crate) bring_back_purged: bool,
    /// Greatest generation that a server has had, if neither the backup nor the files beside it know that. Each start logs
    /// its generation
    #[arg(long, value_name = "NUMBER", default_value_t = 0, hide_default_value = true)]
    pub(crate) after_generation: u16,
    #[command(flatten)]
    pub(crate) server: ServerSelection,
}

impl Restore {
    fn choices(&self) -> Choices<'_> {
        Choices { without: &self.without, accepts_loss: self.accept_loss }
    }
}

pub(crate) fn run(arguments: &Restore) -> Result<()> {
    let config = arguments.server.configuration()?;
    let needs_regions = arguments.rejoin || arguments.accept_loss || !arguments.without.is_empty();
    ensure!(
        !needs_regions || !config.regions.is_empty(),
        "--rejoin, --without and --accept-loss are for regions, and this server has no [[regions]]: leave them out"
    );
    // A wrong name is refused before anything is written.
    arguments.choices().regions_to_ask(&config)?;
    match &arguments.from {
        Some(from) => files(&config, from, arguments),
        None if arguments.rejoin => finish(&config, arguments, "backup"),
        None => database(&config, arguments),
    }
}

/// Lets the backup of a region rejoin the others, and tells the operator to start. `source` names the end of the restored data.
fn finish(config: &Config, arguments: &Restore, source: &str) -> Result<()> {
    if arguments.rehearsal {
        let next = if config.regions.is_empty() {
            "Start it to look at the data."
        } else {
            "It does not rejoin the other regions, so it cannot start."
        };
        print_line!("This is a rehearsal, which never becomes the real server. {next}");
        return Ok(());
    }
    if !config.regions.is_empty() && !arguments.recovery_copy {
        print_line!(
            "The region rejoins the others. If that is interrupted, go on with `iris restore --rejoin`."
        );
        let on_wait = |reason: &str| print_error!("iris: {reason}");
        let report =
            rejoin::rejoin(config, arguments.choices(), &on_wait).context("the region has not rejoined")?;
        print_report(&report);
        if rejoin::has_original_of_settings(config) {
            print_line!(
                "The settings of all regions go back to those of the backup, except for a longer `retention_days`."
            );
        }
    }
    // A recovery copy is seconds old, and people are waiting for it.
    if !arguments.recovery_copy {
        print_line!("{}", about_retention(config));
    }
    print_line!("Start the server. Clients notice by themselves that messages since the {source} are gone.");
    Ok(())
}

fn about_retention(config: &Config) -> String {
    let kept = match iris_server::node::restored_retention(config) {
        Ok(Retention::ForEver) => "messages are kept for ever".to_owned(),
        Ok(Retention::Days(days)) => {
            format!("{days} days. An hour after its start, the server begins to delete older messages")
        }
        Err(error) => format!("look it up with `iris admin settings` within an hour of the start ({error})"),
    };
    format!("The retention is the longer one of the backup's and the last recorded: {kept}.")
}

fn print_report(report: &Report) {
    let Report { conversations, removals, fetched_users, lost_users } = report;
    print_line!(
        "The region has rejoined.\n  \
         conversations that have lost messages which other regions have seen: {conversations}\n  \
         removals from groups that are repeated: {removals}\n  \
         users who are fetched again from their former homes: {fetched_users}"
    );
    if !lost_users.is_empty() {
        let names = Vec::from_iter(lost_users.iter().map(ToString::to_string));
        print_line!("These users have lost their accounts, so invite them again:{}", listed(&names));
    }
}

fn files(config: &Config, from: &Path, arguments: &Restore) -> Result<()> {
    let used = Generation(arguments.after_generation);
    let warn = |error: &anyhow::Error| {
        print_error!("iris: {error:#}\n  give another restore of these backups --after-generation");
    };
    let RestoredFiles {
        name,
        backups,
        of_copies,
        files,
        generation,
        revocations,
        unreadable,
        lost,
        lost_parts,
    } = restore_files(
        config,
        from,
        arguments.at.as_deref(),
        arguments.rehearsal,
        !arguments.bring_back_purged,
        used,
        warn,
    )?;
    print_line!(
        "restored the backup {name} to {}: {files} files, generation {generation}\n\
         Revocations that are recorded beside the backups stay in force: {revocations}.\n\
         They are known only as far as they were recorded in {}: repeat `iris admin revoke` for any other.",
        config.storage.place(),
        backups.display()
    );
    if !of_copies.is_empty() {
        print_line!(
            "Other copies of this server have also made backups there, and what they did is left out. If one of them was the \
             real server, restore again with --at and its newest backup:{}",
            listed(&of_copies)
        );
    }
    if !unreadable.is_empty() {
        print_error!(
            "iris: others may be lost, so repeat `iris admin revoke` for what was revoked after the backup:{}",
            listed(&unreadable)
        );
    }
    if config.regions.is_empty() || (lost.is_empty() && lost_parts.is_empty()) {
        finish(config, arguments, "backup")?;
    } else {
        // The operator may prefer another backup, and each rejoin disturbs all regions.
        print_line!("To go on with this backup, run `iris restore --rejoin`.");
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
            "these parts of users' files are missing or damaged in the backup, or were not stored, so their files will not open:{}\n  all \
             else is restored; if you have copied the backups, copy their folder `files` too. Then run `iris repair --from BACKUPS`",
            listed(&lost_parts)
        );
    }
    Ok(())
}

fn database(config: &Config, arguments: &Restore) -> Result<()> {
    let origin = if arguments.recovery_copy { DatabaseOrigin::RecoveryCopy } else { DatabaseOrigin::Backup };
    let used = Generation(arguments.after_generation);
    let announce = |generation| print_line!("the data are now generation {generation}");
    let RestoredDatabase { copy_ended_at, revocations } =
        finish_database(config.clone(), origin, used, announce)?;
    let source = match copy_ended_at {
        Some(end) => format!("last commit of the copy, at about {},", date(end)),
        None => "backup".to_owned(),
    };
    print_line!("{revocations}");
    finish(config, arguments, &source)
}

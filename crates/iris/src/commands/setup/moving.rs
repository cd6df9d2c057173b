//! `iris setup --cluster` on a single server: the order of the move's steps, and what they print.

use std::path::Path;

use anyhow::{Result, ensure};
use iris_server::config::Config;
use iris_server::setup::cluster::NewCluster;
use iris_server::setup::first_joins::Goal;
use iris_server::setup::moving::{Move, shared_places};
use iris_server::setup::service;
use iris_stdio::print_line;

use super::cluster::{print_step, start_database, wait_for_database};
use super::move_step::{self, MoveStep};
use super::{Setup, is_service};
use crate::commands::consent;

/// Moves the server with the configuration `file`. Returns the new configuration, with which this machine has yet to start.
pub(super) fn run(arguments: &Setup, cluster: &NewCluster<'_>, file: &Path) -> Result<Config> {
    let plan = Move::plan(cluster, file, arguments.files.as_deref())?;
    if !plan.is_final() {
        ask(&plan, arguments.yes)?;
        prepare(&plan, file)?;
        stop(&plan.old, file)?;
    }
    let handed_over = MoveStep::HandOver.run(&plan.new, file);
    if handed_over.is_err() && !plan.is_final() && is_service(file) {
        service::start_node()?;
        print_line!("ok       running      the single server serves again");
    }
    handed_over?;
    print_line!("ok       data         backed up, copied to the database, and compared");
    plan.switch()
}

/// Checks that the server of this machine can use the shared places.
pub(super) fn check_places(step: MoveStep, config: &Config, file: &Path) -> Result<()> {
    if is_service(file) {
        shared_places::check_unit(config)?;
    }
    step.run(config, file)?;
    print_line!("ok       places       this machine can write backups and files");
    Ok(())
}

/// Makes the cluster's first backup, because it cannot restore those of a data directory. Says what is left to do.
pub(super) fn finish(config: &Config, file: &Path, data: &Path) -> Result<()> {
    MoveStep::BackUp.run(config, file)?;
    print_line!(
        "ok       backup       the cluster has one of its own\n\n\
         The server has moved. Copy {} to a safe place again, because it has new secrets.\n\
         When the cluster works, remove {}: no server starts on it, and no deletion reaches it.",
        file.parent().unwrap_or(file).display(),
        data.display()
    );
    Ok(())
}

fn ask(plan: &Move<'_>, is_agreed: bool) -> Result<()> {
    print_line!(
        "This machine is a single server, with its data in {}. This command moves it to the cluster:\n\n\
         \x20 1. The other machines join, and the users' files are copied. The server goes on serving.\n\
         \x20 2. The server stops. Its data are backed up, and copied to the database. Messages wait meanwhile.\n\
         \x20 3. The cluster starts. The old data stay on the disk, but no server starts on them again.\n",
        plan.old.storage.place()
    );
    consent::require(is_agreed, "move the server")
}

/// Takes all steps during which the single server serves.
fn prepare(plan: &Move<'_>, file: &Path) -> Result<()> {
    let config = &plan.new;
    let joins = plan.begin(|| check_places(MoveStep::Offer, config, file))?;
    start_database(file)?;
    let is_prepared = |node: &str| {
        shared_places::receipt(config, node).is_ok_and(|receipt| move_step::exists(&receipt, config))
    };
    joins.answer(Goal::Prepared(&is_prepared), print_step)?;
    wait_for_database(config, file)?;
    MoveStep::CopyAhead.run(config, file)?;
    print_line!("ok       files        the cluster has those that users have sent so far");
    Ok(())
}

fn stop(config: &Config, file: &Path) -> Result<()> {
    if is_service(file) {
        service::stop()?;
    }
    ensure!(
        iris_admin::socket::connect(&config.admin.socket).is_err(),
        "all is prepared, but the single server still runs\n  stop it, and repeat this command"
    );
    print_line!("ok       stopped      messages wait from now on");
    Ok(())
}

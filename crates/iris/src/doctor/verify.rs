//! Verifies all data of a stopped server, and moves damaged files to the quarantine.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_console::print_line;
use iris_store_local::{Config, OpenError, RealDisk, Reason};

use super::{Finding, MEND_THE_DISK};
use crate::data_turn::DataTurn;
use crate::owner;

const WHAT: &str = "data";

/// Reads all files of the data directory and verifies their checksums, which needs no key. `server` is the `--config`
/// or `--dir` argument to include in commands that the advice suggests.
pub(super) fn data(directory: &Path, server: &str) -> Finding {
    let folder = directory.display();
    if !directory.exists() {
        return Finding::good(WHAT, format!("{folder} has not been made yet"));
    }
    if let Err(error) = owner::check(directory) {
        return Finding::bad(WHAT, "not read", format!("{error:#}"));
    }
    let _turn = DataTurn::wait(Some(directory));
    let disk = match RealDisk::open(directory) {
        Ok(disk) => disk,
        Err(error) => {
            return Finding::bad(WHAT, format!("{folder}: {error}"), MEND_THE_DISK);
        }
    };
    let report = match iris_store_local::verify(&disk) {
        Ok(report) => report,
        Err(OpenError::Locked) => {
            return Finding::warning(
                WHAT,
                format!("{folder} is in use"),
                "stop the server to verify its data",
            );
        }
        Err(error) => return Finding::bad(WHAT, format!("{folder}: {error}"), MEND_THE_DISK),
    };
    let seen = format!("{} files, {} bytes in {folder}", report.files, report.bytes);
    let listed = |findings: &[iris_store_local::Finding]| -> String {
        findings.iter().map(|finding| format!("\n           {finding}")).collect()
    };
    if let Some(newer) = report.findings.iter().find(|finding| finding.reason == Reason::TooNew) {
        return Finding::bad(WHAT, format!("{seen}; {newer}"), newer.advice());
    }
    if report.findings.is_empty() && report.harmless.is_empty() {
        return Finding::good(WHAT, seen);
    }
    if report.findings.is_empty() {
        return Finding::warning(
            WHAT,
            format!("{seen}; damaged, but nothing is lost:{}", listed(&report.harmless)),
            "start the server: it repairs this by itself. Watch this disk",
        );
    }
    let mut advice: Vec<String> =
        report.findings.iter().map(|finding| advice(&finding.file, directory, server)).collect();
    advice.dedup();
    Finding::bad(WHAT, format!("{seen}; damaged:{}", listed(&report.findings)), advice.join("\n           "))
}

/// Returns advice on how to recover from damage to `file`, whose path is relative to the data directory. `server` is
/// the `--config` or `--dir` argument to include in suggested commands.
fn advice(file: &str, directory: &Path, server: &str) -> String {
    let restore = format!("move {} away and run `iris restore BACKUPS{server}`", directory.display());
    match file.split('/').next() {
        Some("runs") => format!(
            "`iris repair --from BACKUPS{server}` gets the lost part back from a backup. Until then the server refuses \
             requests that need it with `data_corrupt`, and serves all others. If no backup has it, \
             `iris repair --give-up --accept-loss{server}` serves everybody again without it"
        ),
        Some("logs" | "mark") => format!(
            "start the server: after a clean stop it needs nothing of this file. If the start is refused: {restore}; \
             without a backup, `iris admin quarantine --file {file} --accept-loss{server}` lets the server start \
             without what is damaged, and says what that was"
        ),
        _ => format!("{restore}: a server does not start without {file}"),
    }
}

/// Runs `iris admin quarantine`: moves the damaged data of `file` to the quarantine, so that the server can start, and
/// prints what is lost. Fails without changes unless `accept_loss` is set.
pub(crate) fn quarantine(directory: &Path, file: &str, accept_loss: bool) -> Result<()> {
    owner::check(directory)?;
    let disk = RealDisk::open(directory).with_context(|| format!("cannot use {}", directory.display()))?;
    if !accept_loss {
        bail!(
            "what is in {file} will be missing afterwards: back up {} first, then add --accept-loss",
            directory.display()
        );
    }
    // The engine uses this id only when it creates a store, which does not happen here.
    let report = iris_store_local::quarantine(&disk, &Config::new([0; 16]), file)?;
    for kept in &report.kept {
        print_line!("kept: {}", directory.join(kept).display());
    }
    for lost in &report.lost {
        print_line!("lost: {lost}");
    }
    print_line!("A start can go on without it.");
    Ok(())
}

//! Verifies all data of a stopped server, and moves damaged files to the quarantine.

use std::fmt::Display;
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_stdio::print_line;
use iris_store_local::{Config, OpenError, RealDisk, Reason, Report};

use super::{Advice, Finding, Server};
use crate::data_turn::DataTurn;
use crate::owner;

const WHAT: &str = "data";

/// Reads all files of the data directory and verifies their checksums, which needs no key. Damaged files that need
/// different advice are in different findings.
pub(super) fn data(server: &Server) -> Vec<Finding> {
    let (directory, folder) = (&server.data, server.data.display());
    if !directory.exists() {
        return vec![Finding::good(WHAT, format!("{folder} has not been made yet"))];
    }
    let report = match read(directory) {
        Ok(report) => report,
        Err(finding) => return vec![*finding],
    };
    let seen = format!("{} files, {} bytes in {folder}", report.files, report.bytes);
    let line = |damage: &iris_store_local::Finding| format!("\n           {damage}");
    if let Some(newer) = report.findings.iter().find(|finding| finding.reason == Reason::TooNew) {
        let seen = format!(
            "{seen}; nothing is damaged, but the data are for a newer version of Iris:{}",
            line(newer)
        );
        return vec![Finding::bad(WHAT, seen, Advice::GoBack(server.clone()))];
    }
    if report.findings.is_empty() && report.harmless.is_empty() {
        return vec![Finding::good(WHAT, seen)];
    }
    if report.findings.is_empty() {
        let listed: String = report.harmless.iter().map(line).collect();
        let seen = format!("{seen}; the disk has damaged some, but nothing is lost:{listed}");
        return vec![Finding::warning(WHAT, seen, Advice::StartServer)];
    }
    let mut findings: Vec<Finding> = Vec::new();
    for damage in &report.findings {
        let advice = advice(&damage.file, server.clone());
        match findings.iter_mut().find(|finding| finding.advice.as_ref() == Some(&advice)) {
            Some(finding) => finding.seen.push_str(&line(damage)),
            None => findings.push(Finding::bad(WHAT, format!("{seen}; damaged:{}", line(damage)), advice)),
        }
    }
    findings
}

/// Reads all files of the data directory. The error is the finding that says why that is not possible.
fn read(directory: &Path) -> Result<Report, Box<Finding>> {
    let folder = directory.display();
    let unusable =
        |error: &dyn Display| Finding::bad(WHAT, format!("{folder}: {error}"), Advice::MakeWritable);
    owner::check(directory).map_err(|error| Finding::of_error(WHAT, &error, Advice::MakeWritable))?;
    let _turn = DataTurn::wait(Some(directory));
    let disk = RealDisk::open(directory).map_err(|error| unusable(&error))?;
    Ok(iris_store_local::verify(&disk).map_err(|error| match error {
        OpenError::Locked => Finding::warning(WHAT, format!("{folder} is in use"), Advice::StopServer),
        error => unusable(&error),
    })?)
}

/// Returns advice on how to recover from damage to `file`, whose path is relative to the data directory.
fn advice(file: &str, server: Server) -> Advice {
    match file.split('/').next() {
        Some("runs") => Advice::RepairRuns(server),
        Some("logs" | "mark") => Advice::StartOrRestore { server, file: file.to_owned() },
        _ => Advice::Restore { server, file: file.to_owned() },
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

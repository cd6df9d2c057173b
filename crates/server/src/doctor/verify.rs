//! Verifies all data of a stopped server.

use std::fmt::Display;
use std::path::Path;

use anyhow::Result;
use iris_store_local::{OpenError, RealDisk, Reason, Report};

use super::advice::{Advice, Server};
use super::finding::Finding;
use crate::files::progress::Progress;
use crate::storage::directory_lock::DirectoryLock;
use crate::storage::directory_owner;

const WHAT: &str = "data";

/// Reads all files of the data directory and verifies their checksums, which needs no key. Damaged files that need
/// different advice are in different findings.
pub(super) fn data(server: &Server, on_wait: impl FnOnce(&Path)) -> Vec<Finding> {
    let (directory, folder) = (&server.data, server.data.display());
    if !directory.exists() {
        return vec![Finding::good(WHAT, format!("{folder} has not been made yet"))];
    }
    let report = match read(directory, on_wait) {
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
fn read(directory: &Path, on_wait: impl FnOnce(&Path)) -> Result<Report, Box<Finding>> {
    let folder = directory.display();
    let unusable =
        |error: &dyn Display| Finding::bad(WHAT, format!("{folder}: {error}"), Advice::MakeWritable);
    directory_owner::check(directory)
        .map_err(|error| Finding::of_error(WHAT, &error, Advice::MakeWritable))?;
    let _lock = DirectoryLock::wait(Some(directory), on_wait);
    let disk = RealDisk::open(directory).map_err(|error| unusable(&error))?;
    Ok(iris_store_local::verify(&disk, &Progress::of_data("reading")).map_err(|error| match error {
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

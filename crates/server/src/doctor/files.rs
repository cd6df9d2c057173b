//! Checks that the buckets for files can be written, read, listed and deleted from, and that deleted files are gone. Also
//! compares the users' files with their seals.

use anyhow::{Result, ensure};
use bytes::Bytes;
use iris_file_store::{Access, FileStoreError};
use iris_server_files::{random, wall};
use iris_types::files::StoredFile;
use iris_types::{CellId, ConversationId, FileId};

use super::Examination;
use super::advice::Advice;
use super::finding::{Finding, Verdict};
use crate::config::{Config, FilePlace};
use crate::files::blocking::BlockingStore;
use crate::files::repair::{self, Examined};
use crate::storage::Storage;

const WHAT: &str = "files";
const PROBE: Bytes = Bytes::from_static(b"iris doctor");

/// Returns a finding for each cell on S3 whose files this process needs. A directory is created with its first file.
pub(super) fn check(config: &Config) -> Vec<Finding> {
    let cells = config.cells();
    let mut findings = Vec::new();
    for cell in (0..cells.count()).map(CellId).filter(|cell| config.tls.is_some() || *cell == cells.own()) {
        if let Some(place @ FilePlace::S3(s3)) = &config.file_place(cell) {
            let store = BlockingStore::at(place, cell, Access::default());
            findings.push(match store.map(|store| examine(&store, &s3.description())) {
                Ok(Ok(finding)) => finding,
                Ok(Err(error)) => Finding::bad(
                    WHAT,
                    format!("{error:#}").replace(char::is_control, " "),
                    Advice::ReachBucket,
                ),
                Err(error) => Finding::of_error(WHAT, &error, Advice::MendFile),
            });
        }
    }
    findings
}

/// Reads all files. That needs a core, which is started only if the `earlier` findings show no damage that it would touch.
pub(super) fn verify(examination: &Examination, earlier: &[Finding]) -> Option<Finding> {
    let config = &examination.config;
    let is_obstacle = |finding: &Finding| match finding.what {
        "data" => !matches!(finding.advice, None | Some(Advice::StopServer | Advice::VerifyDatabase)),
        "master key" | WHAT => finding.verdict == Verdict::Bad,
        _ => false,
    };
    if !repair::has_store(config) || !Storage::exists(&config.storage).unwrap_or(false) {
        return None;
    }
    if earlier.iter().any(is_obstacle) {
        return Some(Finding::warning(WHAT, "those of users are not read", Advice::VerifyAgain));
    }
    Some(match repair::verify(config) {
        Ok(Examined { all, lost, .. }) if lost.count > 0 => {
            let list = lost.list().replace('\n', "\n         ");
            let seen = format!("of the users' {all}, damaged or missing: {}{list}", lost.count);
            Finding::bad(WHAT, seen, Advice::RepairFiles { arguments: examination.arguments.clone() })
        }
        Ok(Examined { refused, .. }) if refused.count > 0 => {
            let list = refused.list().replace('\n', "\n         ");
            Finding::bad(WHAT, format!("the store refuses some:{list}"), Advice::VerifyAgain)
        }
        Ok(Examined { all, unsealed: 0, .. }) => Finding::good(WHAT, format!("{all} of users")),
        Ok(Examined { all, unsealed, .. }) => Finding::good(
            WHAT,
            format!("{all} of users; not checked, because they have no seal yet: {unsealed}"),
        ),
        Err(error) => {
            let seen = format!("those of users are not read: {error:#}").replace(char::is_control, " ");
            let verdict = if error.is::<FileStoreError>() { Verdict::Bad } else { Verdict::Warning };
            Finding { verdict, ..Finding::warning(WHAT, seen, Advice::VerifyAgain) }
        }
    })
}

fn examine(store: &BlockingStore, bucket: &str) -> Result<Finding> {
    probe(store)?;
    if store.keeps_deleted()? {
        let seen = format!("{bucket} has versioning, so it keeps deleted files");
        return Ok(Finding::warning(WHAT, seen, Advice::ExpireVersions));
    }
    let note = if store.lacks_conditions() {
        "; it lacks `If-None-Match`, so Iris looks before it writes"
    } else {
        ""
    };
    Ok(Finding::good(WHAT, format!("{bucket}{note}")))
}

pub(crate) fn probe(store: &BlockingStore) -> Result<()> {
    let id = FileId::from_bytes(*random::<16>()?);
    let file = StoredFile { conversation: ConversationId([0; 16]), file: id, created_at: wall() };
    store.put((file, 0), PROBE)?;
    store.put((file, 0), Bytes::from_static(b"replaced"))?;
    let read = store.get((file, 0))?;
    store.remove(file)?;
    ensure!(read == PROBE, "the bucket does not return what was written first");
    Ok(())
}

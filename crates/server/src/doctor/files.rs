//! Checks that the buckets for files can be written, read, listed and deleted from.

use anyhow::{Context, Result, ensure};
use bytes::Bytes;
use iris_server_files::{random, wall};
use iris_types::files::StoredFile;
use iris_types::{CellId, ConversationId, FileId};

use super::advice::Advice;
use super::finding::Finding;
use crate::config::{Config, FilePlace};
use crate::files::blocking::BlockingStore;

const WHAT: &str = "files";
const PROBE: Bytes = Bytes::from_static(b"iris doctor");

/// Returns a finding for each cell on S3 whose files this process needs. A directory is created with its first file.
pub(super) fn check(config: &Config) -> Vec<Finding> {
    let cells = config.cells();
    let mut findings = Vec::new();
    for cell in (0..cells.count()).map(CellId).filter(|cell| config.tls.is_some() || *cell == cells.own()) {
        if let Some(FilePlace::S3(s3)) = config.file_place(cell) {
            let place = format!("{} at {}", s3.bucket, s3.endpoint);
            findings.push(match BlockingStore::open(config, cell).map(|store| probe(store.as_ref())) {
                Ok(Ok(())) => Finding::good(WHAT, place),
                Ok(Err(error)) => {
                    let error = format!("{error:#}").replace(char::is_control, " ");
                    Finding::bad(WHAT, format!("{place}: {error}"), Advice::ReachBucket)
                }
                Err(error) => Finding::of_error(WHAT, &error, Advice::MendFile),
            });
        }
    }
    findings
}

fn probe(store: Option<&BlockingStore>) -> Result<()> {
    let store = store.context("files are off")?;
    let id = FileId::from_bytes(*random::<16>()?);
    let file = StoredFile { conversation: ConversationId([0; 16]), file: id, created_at: wall() };
    store.put((file, 0), PROBE)?;
    store.put((file, 0), Bytes::from_static(b"replaced"))?;
    let read = store.get((file, 0))?;
    store.remove(file)?;
    ensure!(read == PROBE, "it replaces objects in spite of `If-None-Match`");
    Ok(())
}

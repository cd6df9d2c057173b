//! The files that users send: an edge's [`service`] stores and reads their parts, and a core's [`collector`] deletes them.

pub(crate) mod blocking;
pub(crate) mod collector;
pub(crate) mod service;

use anyhow::{Context, Result, ensure};
use iris_file_store::{Bucket, FileStore};
use iris_http_client::{connector, read_authorities, system_authorities};
use iris_server_files::read_private;
use iris_types::{CellId, pasted};

use crate::config::{Config, FilePlace, S3};

const ABOUT_SECRET: &str = "write only the secret access key of the bucket into it, and give it mode 0600";

/// Opens the store of the files of `cell`, without contacting it. Returns `None` if the cell has no files.
pub(crate) fn open(config: &Config, cell: CellId) -> Result<Option<FileStore>> {
    Ok(match config.file_place(cell) {
        Some(FilePlace::Directory(directory)) => Some(FileStore::in_directory(&directory, cell)?),
        Some(FilePlace::S3(s3)) => Some(open_bucket(s3, cell)?),
        None => None,
    })
}

fn open_bucket(s3: &S3, cell: CellId) -> Result<FileStore> {
    let file = s3.secret_key_file.display();
    let bytes = read_private(&s3.secret_key_file, "secret key for files", ABOUT_SECRET)?;
    let secret_key = pasted::word(&bytes).with_context(|| format!("cannot read {file}\n  {ABOUT_SECRET}"))?;
    ensure!(!secret_key.is_empty(), "{file} is empty\n  {ABOUT_SECRET}");
    let tls = || {
        let authorities = s3.ca_file.as_deref().map_or_else(|| Ok(system_authorities()), read_authorities)?;
        connector(authorities)
            .with_context(|| format!("no certificate verifies {}\n  give `ca_file`", s3.endpoint))
    };
    let bucket = Bucket {
        endpoint: &s3.endpoint,
        name: &s3.bucket,
        region: &s3.signing_region,
        access_key_id: &s3.access_key_id,
        secret_key: &secret_key,
        tls: s3.has_tls().then(tls).transpose()?,
    };
    Ok(FileStore::on_s3(bucket, cell)?)
}

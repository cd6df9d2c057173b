//! The files that users send: an edge's `service` stores and reads their parts, a core's `survey` seals and checks them, and its
//! `collector` deletes them. The `rows` say which files exist, and `copy` brings their parts from one place to another.

pub(crate) mod blocking;
pub(crate) mod collector;
pub(crate) mod copy;
mod credentials;
pub mod moving;
pub(crate) mod progress;
pub mod repair;
mod room;
pub(crate) mod rows;
pub(crate) mod seal;
pub(crate) mod service;
pub(crate) mod status;
pub(crate) mod survey;
pub(crate) mod watch;

use anyhow::{Context, Result};
use iris_file_store::{Access, Bucket, FileStore};
use iris_http_client::{connector, read_authorities, system_authorities};
use iris_types::CellId;

use crate::config::{Config, FilePlace, S3};
use crate::dependencies::{Dependencies, Service};

/// Opens the store of the files of `cell` for a server, without contacting it. Returns `None` if the cell has no files.
pub(crate) fn open(config: &Config, cell: CellId, dependencies: &Dependencies) -> Result<Option<FileStore>> {
    let Some(place) = config.file_place(cell) else { return Ok(None) };
    let dependency = dependencies.on(match place {
        FilePlace::Directory(_) => Service::Directory,
        FilePlace::S3(s3) => Service::Bucket(s3.description()),
    });
    open_place(&place, cell, Access { dependency, is_patient: false }).map(Some)
}

fn open_place(place: &FilePlace<'_>, cell: CellId, access: Access) -> Result<FileStore> {
    Ok(match place {
        FilePlace::Directory(directory) => FileStore::in_directory(directory, cell, access)?,
        FilePlace::S3(s3) => FileStore::on_s3(bucket(s3)?, cell, access)?,
    })
}

fn bucket(s3: &S3) -> Result<Bucket<'_>> {
    let tls = || {
        let authorities = s3.ca_file.as_deref().map_or_else(|| Ok(system_authorities()), read_authorities)?;
        connector(authorities)
            .with_context(|| format!("no certificate verifies {}\n  give `ca_file`", s3.endpoint))
    };
    Ok(Bucket {
        endpoint: &s3.endpoint,
        name: &s3.bucket,
        region: &s3.signing_region,
        credentials: credentials::open(s3)?,
        tls: s3.has_tls().then(tls).transpose()?,
    })
}

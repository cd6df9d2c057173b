//! Uploads the parts of an encrypted copy that the server does not have yet.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use hyper::Method;
use iris_client_core::FileInfo;
use iris_types::limits::{FILE_PART_BYTES, UPLOAD_ROUNDS_MAX};
use serde_json::Value;

use super::error::TransferError;
use super::folder::blocking;
use super::http::{FileServer, Report};

/// Returns once the server lists all parts.
pub(super) async fn upload(
    mut server: FileServer,
    file: FileInfo,
    copy: PathBuf,
) -> Result<(), TransferError> {
    for _ in 0..UPLOAD_ROUNDS_MAX {
        // A ticket outlives an upload that the server drops. A new one begins the upload again in that case.
        server.forget_ticket();
        let missing = missing_parts(&mut server, &file).await?;
        if missing.is_empty() {
            return Ok(());
        }
        let mut done = file.parts() - missing.len() as u32;
        if done > 0 {
            server.report(Report::Progress(done)).await;
        }
        for part in missing {
            let copy = copy.clone();
            let bytes = blocking(move || read_part(&copy, part).map_err(TransferError::unreadable(&copy)));
            let bytes = bytes.await?;
            server.request(Method::PUT, &format!("/files/{}/{part}", file.id), bytes).await?;
            done += 1;
            server.report(Report::Progress(done)).await;
        }
    }
    Err(TransferError::Damaged)
}

async fn missing_parts(server: &mut FileServer, file: &FileInfo) -> Result<Vec<u32>, TransferError> {
    let answer = server.request(Method::GET, &format!("/files/{}", file.id), Bytes::new()).await?;
    let answer: Value = serde_json::from_slice(&answer).unwrap_or_default();
    let stored: Vec<u64> =
        answer["parts"].as_array().into_iter().flatten().filter_map(Value::as_u64).collect();
    Ok((0..file.parts()).filter(|part| !stored.contains(&u64::from(*part))).collect())
}

fn read_part(copy: &Path, part: u32) -> io::Result<Bytes> {
    let mut file = File::open(copy)?;
    file.seek(SeekFrom::Start(u64::from(part) * FILE_PART_BYTES as u64))?;
    let mut bytes = Vec::with_capacity(FILE_PART_BYTES);
    file.take(FILE_PART_BYTES as u64).read_to_end(&mut bytes)?;
    Ok(bytes.into())
}

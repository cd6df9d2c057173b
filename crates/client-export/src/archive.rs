//! The ZIP file. Its bytes go to the device as they arise, and only the list of its entries stays in memory.

use std::io::{self, Write};
use std::sync::{Arc, Mutex, PoisonError};

use flate2::Compression;
use flate2::write::DeflateEncoder;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use crate::device::{Device, Error};
use crate::report::ExportProgress;

/// The last second of the year 9999.
const LAST_SECOND: u64 = 253_402_300_799;

/// A ZIP file that is being written, and the device that gets it.
pub(crate) struct Archive<'a, D> {
    pub(crate) outlet: Outlet<'a, D>,
    zip: ZipArchiveWriter<Pending>,
    time: UtcDateTime,
}

/// The way of the bytes to the device. It is apart from the ZIP writer, which an unfinished entry borrows.
pub(crate) struct Outlet<'a, D> {
    pub(crate) device: &'a mut D,
    pub(crate) progress: ExportProgress,
    pending: Pending,
}

/// The bytes that the device has not got yet.
#[derive(Clone, Default)]
struct Pending(Arc<Mutex<Vec<u8>>>);

/// The source of an entry's bytes.
#[derive(Clone, Copy)]
pub(crate) enum Source<'a> {
    Text(&'a str),
    /// The file that the device has open.
    OpenFile,
}

impl<'a, D: Device> Archive<'a, D> {
    pub(crate) fn new(device: &'a mut D, now: u64) -> Self {
        let pending = Pending::default();
        let zip = ZipArchiveWriter::new(pending.clone());
        Self { outlet: Outlet { device, progress: ExportProgress::default(), pending }, zip, time: utc(now) }
    }

    /// Adds an entry.
    pub(crate) async fn add(&mut self, path: &str, source: Source<'_>) -> Result<(), Error<D::Error>> {
        // Some readers cannot find the end of an entry that is streamed without this method.
        let file = self.zip.new_file(path).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, config) = file.last_modified(self.time).start()?;
        // Most large files are compressed already.
        let level =
            if matches!(source, Source::OpenFile) { Compression::none() } else { Compression::fast() };
        let mut writer = config.wrap(DeflateEncoder::new(&mut entry, level));
        match source {
            Source::Text(text) => writer.write_all(text.as_bytes())?,
            Source::OpenFile => loop {
                let bytes = self.outlet.device.read_file().await.map_err(Error::Device)?;
                if bytes.is_empty() {
                    break;
                }
                writer.write_all(&bytes)?;
                self.outlet.flush().await?;
            },
        }
        let (encoder, descriptor) = writer.finish()?;
        encoder.finish()?;
        entry.finish(descriptor)?;
        self.outlet.flush().await
    }

    /// Writes the list of entries, without which the file cannot be opened. Returns the last progress.
    pub(crate) async fn finish(mut self) -> Result<ExportProgress, Error<D::Error>> {
        self.zip.finish()?;
        self.outlet.flush().await?;
        Ok(self.outlet.progress)
    }
}

impl<D: Device> Outlet<'_, D> {
    /// Gives the device the pending bytes and the progress.
    pub(crate) async fn flush(&mut self) -> Result<(), Error<D::Error>> {
        let bytes = std::mem::take(&mut *self.pending.0.lock().unwrap_or_else(PoisonError::into_inner));
        self.progress.bytes += bytes.len() as u64;
        self.device.write(bytes, self.progress).await.map_err(Error::Device)
    }
}

impl Write for Pending {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Returns the day of a time in milliseconds since 1970 as `2026-01-31`, in UTC.
pub(crate) fn day(ms: u64) -> String {
    let time = utc(ms);
    format!("{:04}-{:02}-{:02}", time.year(), time.month(), time.day())
}

/// Returns the hour and the minute of such a time.
pub(crate) fn minute(ms: u64) -> String {
    let time = utc(ms);
    format!("{:02}:{:02}", time.hour(), time.minute())
}

fn utc(ms: u64) -> UtcDateTime {
    UtcDateTime::from_unix((ms / 1_000).min(LAST_SECOND).cast_signed())
}

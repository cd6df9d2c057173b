//! Encrypts a file into the state directory. This happens once, so that no changed file is encrypted under the same key.

use std::fs::{self, File};
use std::io::{self, Read, Seek as _, Write as _};
use std::path::Path;

use image::ImageFormat;
use iris_client_core::{FileInfo, FileSealer, safe_media_type};
use iris_media::{SIGNATURE_BYTES, is_media, without_metadata};
use iris_types::limits::FILE_BYTES_MAX;

use super::error::TransferError;
use super::folder::{Folder, Scratch};
use super::picture;
use super::transfer::{MetadataFallback, NewFile};
use crate::Draft;
use crate::clock::random;

/// An encrypted file.
pub(crate) struct Sealed {
    /// The description for its message.
    pub(super) file: FileInfo,
    pub(super) copy: Scratch,
    /// `true` if its metadata should have been removed, and could not be.
    pub(super) keeps_metadata: bool,
}

/// Makes the durable encrypted copy of a file. Blocks.
pub(super) fn seal(
    new: &NewFile,
    fallback: MetadataFallback,
    folder: &Folder,
) -> Result<Sealed, TransferError> {
    let (source, size, start) = open(&new.path).map_err(TransferError::unreadable(&new.path))?;
    if size > FILE_BYTES_MAX {
        return Err(TransferError::TooLarge);
    }
    let encrypt_unchanged = || {
        (&source).rewind().map_err(TransferError::unreadable(&new.path))?;
        let name = new.clean_name();
        encrypt(&source, size, &name, media_type(&start, &name), new, folder)
    };
    let mut encrypted = if new.as_file || !is_media(&start) {
        encrypt_unchanged()
    } else {
        let mut original = Vec::with_capacity(size as usize);
        (&source).take(size).read_to_end(&mut original).map_err(TransferError::unreadable(&new.path))?;
        seal_media(original, new, folder)
    };
    // Programs for 0.3 send such files, so only those that ask for it get a refusal.
    let keeps_metadata =
        matches!(encrypted, Err(TransferError::MetadataUnremovable)) && fallback == MetadataFallback::Warn;
    if keeps_metadata {
        tracing::warn!("a picture or video is sent as it is, and may have a location that cannot be removed");
        encrypted = encrypt_unchanged();
    }
    let (file, copy) = encrypted?;
    // A caption that is too long fails now, and not after the upload.
    Draft::message(&new.text, new.reply_to.clone(), Some(file.clone()))?;
    Ok(Sealed { file, copy, keeps_metadata })
}

/// Encrypts a picture or video without its metadata.
fn seal_media(
    original: Vec<u8>,
    new: &NewFile,
    folder: &Folder,
) -> Result<(FileInfo, Scratch), TransferError> {
    let encrypt_as = |name: &str, bytes: &[u8]| {
        encrypt(bytes, bytes.len() as u64, name, media_type(bytes, name), new, folder)
    };
    let cleaned = |original, error| without_metadata(original).or(Err(error));
    let name = new.clean_name();
    let picture = match picture::format_of(&original).map(|format| picture::prepare(&original, format)) {
        None => return encrypt_as(&name, &cleaned(original, TransferError::MetadataUnremovable)?),
        Some(Err(error @ TransferError::TooManyPixels)) => {
            return encrypt_as(&name, &cleaned(original, error)?);
        }
        Some(prepared) => prepared?,
    };
    let bytes = match picture.bytes {
        Some(encoded) => encoded,
        None => cleaned(original, TransferError::MetadataUnremovable)?,
    };
    let (mut file, copy) = encrypt_as(&with_ending(name, picture.format), &bytes)?;
    file.width = Some(picture.width);
    file.height = Some(picture.height);
    file.thumbnail = picture.thumbnail.map(Into::into);
    Ok((file, copy))
}

/// Returns the file, its size and its first bytes.
fn open(path: &Path) -> io::Result<(File, u64, Vec<u8>)> {
    // Opening a pipe could block for ever.
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::other("it is not a regular file"));
    }
    let mut file = File::open(path)?;
    let mut start = Vec::new();
    (&file).take(SIGNATURE_BYTES as u64).read_to_end(&mut start)?;
    file.rewind()?;
    let size = file.metadata()?.len();
    Ok((file, size, start))
}

fn encrypt(
    mut source: impl Read,
    size: u64,
    name: &str,
    media_type: &str,
    new: &NewFile,
    folder: &Folder,
) -> Result<(FileInfo, Scratch), TransferError> {
    let unwritable = TransferError::unwritable(folder.path());
    let entropy = random().map_err(io::Error::other).map_err(&unwritable)?;
    let mut sealer = FileSealer::new(&entropy, size).map_err(TransferError::of_file)?;
    folder.create().map_err(&unwritable)?;
    let mut copy = Scratch::create(folder.copy_of(sealer.id())).map_err(&unwritable)?;
    let mut plain = Vec::new();
    while let Some(length) = sealer.next_bytes() {
        plain.resize(length, 0);
        source.read_exact(&mut plain).map_err(TransferError::unreadable(&new.path))?;
        let part = sealer.seal(&plain).map_err(TransferError::of_file)?;
        copy.file.write_all(&part).map_err(&unwritable)?;
    }
    copy.file.sync_all().and_then(|()| folder.sync()).map_err(&unwritable)?;
    Ok((sealer.finish(name, media_type).map_err(TransferError::of_file)?, copy))
}

/// Returns the type of a picture by its first bytes, and that of a video by its name, because sounds have the same containers.
fn media_type(start: &[u8], name: &str) -> &'static str {
    let ending = name.rsplit_once('.').map(|(_, ending)| ending.to_ascii_lowercase());
    let claimed = match ending.as_deref() {
        Some("mp4" | "m4v") => "video/mp4",
        Some("mov") => "video/quicktime",
        Some("webm") => "video/webm",
        _ => "",
    };
    safe_media_type(start, claimed)
}

/// Returns the name of a picture with an ending that fits its format.
fn with_ending(name: String, format: ImageFormat) -> String {
    let ending = format.extensions_str().first().copied().unwrap_or_default();
    match ImageFormat::from_path(&name) {
        Ok(named) if named == format => name,
        Ok(_) => Path::new(&name).with_extension(ending).to_string_lossy().into_owned(),
        Err(_) => format!("{name}.{ending}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_of_a_picture_ends_like_its_format() {
        for (name, expected) in [("a.JPEG", "a.JPEG"), ("a.webp", "a.jpg"), ("v1.2", "v1.2.jpg")] {
            assert_eq!(with_ending(name.to_owned(), ImageFormat::Jpeg), expected);
        }
    }
}

//! Reads and writes files that only their owner may read.

use std::fs;
use std::io::{Read as _, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt};
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use iris_types::limits::KEY_FILE_BYTES_MAX;
use iris_types::pasted::TooLong;
use zeroize::Zeroizing;

/// Reads a file that holds a secret, and removes trailing line breaks. The file's permissions must give access only to
/// its owner. If the owner is root, the file's group may read it too, because Kubernetes and Debian provide keys to
/// servers in this way.
///
/// # Errors
/// The file is missing, or other users can read it. `what` names the file in the error message, and `advice` is the
/// last line of the message.
pub fn read_private(path: &Path, what: &str, advice: &str) -> Result<Zeroizing<Vec<u8>>> {
    let metadata = fs::metadata(path)
        .with_context(|| format!("cannot read the {what} {}\n  {advice}", path.display()))?;
    let mode = metadata.permissions().mode() & 0o777;
    if !is_private(mode, metadata.uid()) {
        bail!(
            "the {what} {path} can be read by others (mode {mode:04o})\n  run: chmod 600 {path}",
            path = path.display()
        );
    }
    let mut bytes =
        read_limited(path).with_context(|| format!("cannot read the {what} {}", path.display()))?;
    while bytes.last().is_some_and(|byte| matches!(byte, b'\n' | b'\r')) {
        bytes.pop();
    }
    Ok(bytes)
}

/// Reads a file of at most [`KEY_FILE_BYTES_MAX`] bytes, without leaving a copy of it in memory.
pub(crate) fn read_limited(path: &Path) -> Result<Zeroizing<Vec<u8>>> {
    let file = fs::File::open(path)?;
    let limit = KEY_FILE_BYTES_MAX as u64 + 1;
    let mut bytes = Zeroizing::new(Vec::with_capacity(file.metadata()?.len().min(limit) as usize + 1));
    file.take(limit).read_to_end(&mut bytes)?;
    ensure!(bytes.len() <= KEY_FILE_BYTES_MAX, TooLong);
    Ok(bytes)
}

/// Returns `true` if the Unix permission bits `mode` give access only to the file's owner. If the user id `owner` is 0
/// (root), read access for the group is allowed too.
const fn is_private(mode: u32, owner: u32) -> bool {
    let allowed = if owner == 0 { 0o740 } else { 0o700 };
    mode & !allowed == 0
}

/// Writes a file that only its owner can read. Replaces an existing file atomically.
///
/// # Errors
/// The file cannot be written.
pub fn write_private(path: &Path, bytes: &[u8]) -> Result<()> {
    write_new(path, bytes, 0o600)
}

/// Writes a file with the permissions `mode`. Replaces an existing file atomically, so that nobody reads an incomplete
/// one.
///
/// # Errors
/// The file cannot be written.
pub fn write_new(path: &Path, bytes: &[u8], mode: u32) -> Result<()> {
    let mut name = path.file_name().unwrap_or_default().to_owned();
    name.push(format!(".{}.new", std::process::id()));
    let new = path.with_file_name(name);
    let write = || -> std::io::Result<()> {
        // A leftover of this name may be a link to another file, or have other permissions. If it cannot be removed, the
        // next line fails.
        let _ = fs::remove_file(&new);
        let mut file = fs::OpenOptions::new().write(true).create_new(true).mode(mode).open(&new)?;
        file.write_all(bytes)?;
        file.sync_all()?;
        fs::rename(&new, path)?;
        fs::File::open(path.parent().unwrap_or(Path::new("/")))?.sync_all()
    };
    // Each failed start on a full disk would otherwise leave another file.
    write()
        .inspect_err(|_| drop(fs::remove_file(&new)))
        .with_context(|| format!("cannot write {}", path.display()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_secret_that_others_can_read_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("secret");
        write_new(&path, b"x", 0o644).unwrap();
        let error = read_private(&path, "token secret", "").unwrap_err().to_string();
        assert!(error.contains("mode 0644") && error.contains("chmod 600"), "{error}");
    }

    #[test]
    fn group_may_read_what_root_gives_it() {
        for (mode, owner, expected) in [
            (0o600, 1_000, true),
            (0o400, 1_000, true),
            (0o640, 1_000, false),
            (0o640, 0, true),
            (0o440, 0, true),
            (0o660, 0, false),
            (0o644, 0, false),
        ] {
            assert_eq!(is_private(mode, owner), expected, "{mode:o} of {owner}");
        }
    }
}

//! A file with a user's recovery key, with which the devices of bots and of `iris dev` approve themselves.

use std::fs::{self, DirBuilder};
use std::io::ErrorKind;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::Path;

use anyhow::{Context, Result};
use iris_client::RecoveryKey;
use iris_server_files::{random, read_private, write_private};
use iris_types::pasted;
use zeroize::Zeroizing;

/// Returns the key in `file`. A missing file is first created with a new key, readable only by its owner. Programs that
/// do this at the same time get the same key.
pub fn read_or_create(file: &Path) -> Result<RecoveryKey> {
    if !file.exists() {
        create(&std::path::absolute(file)?).with_context(|| format!("cannot create {}", file.display()))?;
    }
    let bytes = read_private(file, "recovery key", "")?;
    RecoveryKey::parse(&pasted::text(&bytes)?).with_context(|| format!("in {}", file.display()))
}

fn create(file: &Path) -> Result<()> {
    let folder = file.parent().context("it is a directory")?;
    DirBuilder::new().recursive(true).mode(0o700).create(folder)?;
    let mut text = Zeroizing::new(RecoveryKey::from_bytes(&*random()?).reveal().to_string());
    text.push('\n');
    let new = file.with_added_extension(std::process::id().to_string());
    write_private(&new, text.as_bytes())?;
    // Unlike a rename, a link never replaces the key of another program.
    let linked = fs::hard_link(&new, file);
    fs::remove_file(&new)?;
    match linked {
        Err(error) if error.kind() != ErrorKind::AlreadyExists => Err(error.into()),
        // The key has to be durable before the server learns of it.
        _ => Ok(fs::File::open(folder)?.sync_all()?),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn key_is_created_once_and_never_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("bot/recovery-key");
        let key = read_or_create(&file).unwrap();
        create(&file).unwrap();
        assert_eq!(read_or_create(&file).unwrap(), key);
        assert_eq!(fs::read_dir(folder.path().join("bot")).unwrap().count(), 1);
        write_private(&file, b"no key").unwrap();
        assert!(read_or_create(&file).is_err());
    }
}

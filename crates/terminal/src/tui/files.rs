//! Paths that the user types, and the forwarding of files.

use std::collections::BTreeMap;
use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use iris_client::{Client, ClientError, FileInfo, NewFile, Target, Transfer, TransferNumber, TransferState};

/// Files on their way from one conversation to another. Each is downloaded, encrypted under a new key, and uploaded. Its
/// decrypted copy lies in the device's private directory until it is encrypted again.
pub(super) struct Forwarding {
    folder: PathBuf,
    /// Number of copies so far, which names the next one.
    copies: u64,
    /// The upload that follows each download.
    downloads: BTreeMap<TransferNumber, NewFile>,
    /// The copy that each upload is reading.
    uploads: BTreeMap<TransferNumber, PathBuf>,
}

/// Returns the path that the user means: `~` is the home directory, and nothing the current one.
pub(super) fn expand(path: &str) -> PathBuf {
    match (Path::new(path).strip_prefix("~"), std::env::var_os("HOME")) {
        (Ok(rest), Some(home)) => Path::new(&home).join(rest),
        _ if path.is_empty() => PathBuf::from("."),
        _ => PathBuf::from(path),
    }
}

impl Forwarding {
    /// Deletes the copies that a crash has left.
    pub(super) fn new(state_dir: &Path) -> Self {
        let folder = state_dir.join("forwarding");
        let _ = std::fs::remove_dir_all(&folder);
        Self { folder, copies: 0, downloads: BTreeMap::new(), uploads: BTreeMap::new() }
    }

    pub(super) async fn begin(
        &mut self,
        client: &Client,
        with: Target,
        file: FileInfo,
        caption: String,
        to: Target,
    ) -> Result<(), ClientError> {
        // If this fails, the download reports that it cannot write.
        let _ = DirBuilder::new().mode(0o700).create(&self.folder);
        self.copies += 1;
        let copy = self.folder.join(self.copies.to_string());
        let mut upload = NewFile::new(to, copy.clone());
        upload.name = Some(file.name.clone());
        upload.text = caption;
        upload.is_forwarded = true;
        upload.as_file = file.thumbnail.is_none();
        self.downloads.insert(client.download(with, file, copy).await?, upload);
        Ok(())
    }

    /// Takes the next step if `transfer` belongs to a forwarding. Returns `true` if it is the download of one.
    pub(super) async fn follow(&mut self, client: &Client, transfer: &Transfer) -> Result<bool, ClientError> {
        if !matches!(transfer.state, TransferState::Preparing)
            && let Some(copy) = self.uploads.remove(&transfer.number)
        {
            let _ = std::fs::remove_file(copy);
        }
        if !transfer.is_over() {
            return Ok(self.downloads.contains_key(&transfer.number));
        }
        let Some(upload) = self.downloads.remove(&transfer.number) else { return Ok(false) };
        if matches!(transfer.state, TransferState::Saved(_)) {
            let copy = upload.path.clone();
            self.uploads.insert(client.send_file(upload).await?, copy);
        }
        Ok(true)
    }
}

impl Drop for Forwarding {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}

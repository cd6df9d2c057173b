//! The rows of a cell's files, for threads that may wait. They come from a core of this process, from a running server's
//! socket, or from a core that is started for the purpose.

use std::fmt;
use std::path::Path;
use std::sync::mpsc::sync_channel;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use iris_admin::cells::is_before_upgrade;
use iris_admin::messages::files::FilesRequest;
use iris_admin::messages::{AdminRequest, NOT_A_REQUEST};
use iris_admin::{client, socket};
use iris_core_runtime::Core;
use iris_server_files::date;
use iris_server_limits::{FILE_CALL_ATTEMPTS_MAX, FILE_ROW_ANSWER_MS_MAX};
use iris_store_postgres::Lease;
use iris_types::files::StoredFile;
use iris_types::{ErrorCode, Seq, UserId};
use iris_worker::account::{
    AccountAnswer, AccountCall, AccountRefusal, DIRECTORY_HOME, FileCall, FileCursor, ListedFile,
};
use iris_worker::{FileRow, Seal};

use super::seal::{Parts, SealedFile};
use crate::backup::upgrade_files::awaits_backup;
use crate::config::{Config, OF_AN_EDGE};
use crate::node::offline_core;
use crate::storage::directory_lock::DirectoryLock;
use crate::storage::{Storage, directory_owner};

/// The way to the rows.
#[derive(Clone, Copy)]
pub(crate) enum Rows<'a> {
    Core(&'a Core),
    /// The administration socket of a running server.
    Socket(&'a Path),
}

/// A file that has a row, and that no administrator has removed.
#[derive(Clone, Debug)]
pub(crate) struct KnownFile {
    listed: ListedFile,
    /// `None` while the format of the data has no seals.
    pub(crate) size: Option<u64>,
    seal: Option<Seal>,
    pub(crate) has_message: bool,
}

/// Error for data that another version of Iris serves, or has served last.
#[derive(Debug, thiserror::Error)]
#[error(
    "this version of Iris has not served these data yet: start or restart the server, and repeat the command"
)]
pub struct OtherVersion;

/// Calls `work` with the rows of the server `config`, whether it runs or not.
pub(crate) fn with_rows<T>(config: &Config, work: impl FnOnce(Rows<'_>) -> Result<T>) -> Result<T> {
    ensure!(!config.storage.is_absent(), OF_AN_EDGE);
    let directory = config.storage.directory.as_deref();
    let lock = DirectoryLock::wait(directory, |path| tracing::info!("waiting for {}", path.display()));
    if socket::connect(&config.admin.socket).is_ok() {
        drop(lock);
        return work(Rows::Socket(&config.admin.socket));
    }
    directory.map(directory_owner::check).transpose()?;
    ensure!(Storage::exists(&config.storage)?, "no server runs, and {} has no data", config.storage.place());
    ensure!(!directory.is_some_and(awaits_backup), OtherVersion);
    let mut config = config.clone();
    if let Some(postgres) = &mut config.storage.postgres {
        postgres.lease = Lease::Exclusive;
    }
    let storage =
        Storage::open(&config.storage).context("run this beside a core that runs, or stop all cores")?;
    let result = offline_core::with_core(&config, &storage, |core| work(Rows::Core(core)));
    storage.close();
    result
}

impl Rows<'_> {
    /// Calls `visit` with each file. It keeps one page of rows in memory, and fails unless it has read all.
    pub(crate) fn visit(self, mut visit: impl FnMut(KnownFile) -> Result<()>) -> Result<()> {
        let mut cursor = Some(FileCursor::default());
        while let Some(from) = cursor {
            let (files, next) = self.page(from).context("cannot read the rows of users' files")?;
            files.into_iter().try_for_each(&mut visit)?;
            cursor = next;
        }
        Ok(())
    }

    /// Returns `true` if a message that can be read has the file. Only then is its absence a loss.
    pub(crate) fn is_needed(self, file: &KnownFile) -> Result<bool> {
        self.call(file, FileCall::Check)
    }

    /// Takes a file from its message for good.
    pub(crate) fn remove(self, file: &KnownFile) -> Result<()> {
        self.call(file, FileCall::Remove).map(drop)
    }

    /// Returns the file with its seal. One that has a message and no seal gets it from the first of `places` that has all
    /// its parts. Returns `None` if there is no seal yet.
    pub(crate) fn seal(self, file: &KnownFile, places: &[&dyn Parts]) -> Result<Option<SealedFile>> {
        let Some(size) = file.size.filter(|_| file.has_message && file.seal.is_none()) else {
            return Ok(file.sealed());
        };
        for place in places {
            if let Some(sealed) = SealedFile::read(*place, file.stored(), size)? {
                // A server that cannot write, as on a full disk, still needs its backup. The next survey stores the seal.
                if let Err(error) = self.call(file, FileCall::Seal(sealed.seal)) {
                    tracing::debug!("a seal is not stored yet: {error:#}");
                }
                return Ok(Some(sealed));
            }
        }
        Ok(None)
    }

    fn page(self, from: FileCursor) -> Result<(Vec<KnownFile>, Option<FileCursor>)> {
        let answer = match self.ask(&AccountCall::ScanFileRows { from })? {
            AccountAnswer::Refused(refusal) if is_before_upgrade(refusal) => {
                self.ask(&AccountCall::ScanFiles { from })?
            }
            answer => answer,
        };
        match answer {
            AccountAnswer::FileRows { rows, next } => {
                let kept = rows.iter().filter(|(_, row)| !row.is_removed);
                Ok((kept.map(|(stored, row)| KnownFile::of(*stored, row)).collect(), next))
            }
            AccountAnswer::Files { files, next } => {
                let known = |listed| KnownFile { listed, size: None, seal: None, has_message: false };
                Ok((files.into_iter().map(known).collect(), next))
            }
            // The format of the data has no files yet.
            AccountAnswer::Refused(refusal) if is_before_upgrade(refusal) => Ok((Vec::new(), None)),
            answer => unexpected(&answer),
        }
    }

    fn call(self, file: &KnownFile, call: FileCall) -> Result<bool> {
        match self.ask(&AccountCall::File { file: file.listed.clone(), call })? {
            AccountAnswer::File { applies } => Ok(applies),
            answer => unexpected(&answer).with_context(|| format!("cannot read or write the row of {file}")),
        }
    }

    /// Makes a call, and repeats it when the server asks for that.
    fn ask(self, call: &AccountCall) -> Result<AccountAnswer> {
        for _ in 1..FILE_CALL_ATTEMPTS_MAX {
            match self.ask_once(call)? {
                AccountAnswer::Refused(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::Busy => {
                    std::thread::park_timeout(Duration::from_millis(refusal.retry_after_ms.into()));
                }
                answer => return Ok(answer),
            }
        }
        self.ask_once(call)
    }

    fn ask_once(self, call: &AccountCall) -> Result<AccountAnswer> {
        match self {
            Self::Core(core) => {
                let (sender, receiver) = sync_channel(1);
                // After the time limit nobody receives the answer.
                let reply = Box::new(move |answer| drop(sender.send(answer)));
                core.call_account(UserId::new(DIRECTORY_HOME)?, call.clone(), reply);
                let answer = receiver.recv_timeout(Duration::from_millis(FILE_ROW_ANSWER_MS_MAX));
                Ok(answer.context("the core does not answer")?.of_account_call())
            }
            Self::Socket(path) => {
                let reply = client::ask(path, &AdminRequest::Files(FilesRequest::Call(call.encode().into())));
                let reply = reply.map_err(|error| {
                    if error.to_string().starts_with(NOT_A_REQUEST) { OtherVersion.into() } else { error }
                })?;
                Ok(AccountAnswer::decode(&BASE64_STANDARD.decode(reply)?)?)
            }
        }
    }
}

impl KnownFile {
    fn of(stored: StoredFile, row: &FileRow) -> Self {
        Self {
            listed: ListedFile::of(stored, row),
            size: Some(row.size),
            seal: row.seal,
            has_message: row.seq != Seq::ZERO,
        }
    }

    pub(crate) const fn stored(&self) -> StoredFile {
        self.listed.stored
    }

    /// Returns the size in bytes, or 0 if it is unknown.
    pub(crate) fn bytes(&self) -> u64 {
        self.size.unwrap_or(0)
    }

    pub(crate) fn sealed(&self) -> Option<SealedFile> {
        Some(SealedFile { stored: self.stored(), size: self.size?, seal: self.seal? })
    }
}

/// Names the file's folder in the store, and says who could send it again.
impl fmt::Display for KnownFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ListedFile { stored, uploader, .. } = &self.listed;
        write!(f, "{stored}, sent by {uploader} on {}", date(stored.created_at))
    }
}

fn unexpected<T>(answer: &AccountAnswer) -> Result<T> {
    match answer {
        AccountAnswer::Refused(refusal) => bail!("{refusal}"),
        _ => bail!("the server's answer makes no sense: another version?"),
    }
}

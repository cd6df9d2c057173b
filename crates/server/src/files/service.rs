//! Stores and reads the parts of files for an edge, on a thread of its own, so that a slow store holds up no message.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::Result;
use bytes::Bytes;
use iris_admin::problem::Subject;
use iris_edge::{ApiReply, CoreLink, FileService, TokenError, sign_ticket, verify_ticket};
use iris_file_store::{FileStore, FileStoreError};
use iris_http::{ApiResponse, FileAction, FileGate, FileProblem, FileRequest, PartMemory};
use iris_http_api::TokenSecrets as _;
use iris_server_limits::{FILE_LOOK_MS, FILE_PARTS_IN_MEMORY_MAX, FILE_PARTS_PER_USER_MAX};
use iris_types::files::{FileGrant, FileRefusal};
use iris_types::{CellId, Timestamp};
use tokio::runtime::Handle;

use super::room::DiskRoom;
use super::watch::{self, Disk};
use crate::config::Config;
use crate::monitoring::status::Status;
use crate::tls::credentials::Credentials;

struct Service {
    /// The stores of all cells, because a device gets every file from the edge to which it is connected.
    stores: BTreeMap<CellId, Arc<Store>>,
    credentials: Arc<Credentials>,
    budget: Arc<Budget>,
    runtime: Handle,
    status: Arc<Status>,
    own: CellId,
}

/// The store of one cell, and its state.
struct Store {
    files: FileStore,
    /// `None` for a bucket.
    room: Option<Arc<DiskRoom>>,
    /// `true` if the last request has failed. Only the changes are logged.
    is_failing: AtomicBool,
}

/// The number of parts in memory for each user, by the hash of the name.
#[derive(Default)]
struct Budget(Mutex<BTreeMap<u64, usize>>);

/// One part's share of the [`Budget`].
struct Share {
    budget: Arc<Budget>,
    user_hash: u64,
}

/// A part that keeps its share of the memory until the connection has sent it.
struct HeldPart {
    bytes: Bytes,
    _memory: PartMemory,
}

/// Starts the thread, which runs until the process ends. Returns `None` if no cell has files.
pub(crate) fn start(
    config: &Config,
    credentials: &Arc<Credentials>,
    status: &Arc<Status>,
    cores: Arc<dyn CoreLink>,
) -> Result<Option<Arc<dyn FileService>>> {
    let mut stores = BTreeMap::new();
    let disk_room = Arc::new(DiskRoom::default());
    for cell in (0..config.cells().count()).map(CellId) {
        if let Some(files) = super::open(config, cell, &status.dependencies)? {
            let room = files.directory().map(|path| {
                disk_room.set(0, Disk::of(path).room_bytes);
                Arc::clone(&disk_room)
            });
            stores.insert(cell, Arc::new(Store { files, room, is_failing: false.into() }));
        }
    }
    if stores.is_empty() {
        return Ok(None);
    }
    let runtime = watch::start(stores.values().map(|store| store.files.clone()).collect())?;
    let on_disk = stores.values().filter(|store| store.files.directory().is_some());
    runtime.spawn(watch_disk(on_disk.cloned().collect(), disk_room, Arc::clone(status)));
    if let Some(own) = stores.get(&config.cells().own()).filter(|_| !config.role.has_core()) {
        runtime.spawn(watch::expect_notes(own.files.clone(), cores, Arc::clone(status)));
    }
    let credentials = Arc::clone(credentials);
    Ok(Some(Arc::new(Service {
        stores,
        credentials,
        budget: Arc::default(),
        runtime,
        status: Arc::clone(status),
        own: config.cells().own(),
    })))
}

/// Follows the state of the one directory that `stores` share.
async fn watch_disk(stores: Vec<Arc<Store>>, room: Arc<DiskRoom>, status: Arc<Status>) {
    let Some(directory) = stores.first().and_then(|store| store.files.directory()) else {
        return; // All files are in buckets.
    };
    loop {
        let directory = directory.to_owned();
        let ended = room.ended();
        #[allow(clippy::disallowed_methods, reason = "a disk that hangs must not stop the time limits")]
        let looked = tokio::task::spawn_blocking(move || Disk::of(&directory)).await;
        if let Ok(disk) = looked {
            room.set(ended, disk.room_bytes);
            status.post(Subject::Files, disk.problem());
        }
        tokio::time::sleep(Duration::from_millis(FILE_LOOK_MS)).await;
    }
}

impl FileGate for Service {
    fn verify(&self, ticket: &str, now: Timestamp) -> Option<FileGrant> {
        self.credentials
            .check_token(|secret| verify_ticket(secret, ticket, now).ok_or(TokenError::Signature))
            .ok()
    }

    fn reserve(&self, grant: &FileGrant, action: FileAction) -> Result<PartMemory, FileProblem> {
        let store = self.stores.get(&grant.cell).ok_or(FileProblem::Off)?;
        if grant.cell == self.own
            && self.status.file_store().is_some_and(|state| !state.serves(grant.is_upload))
        {
            return Err(FileProblem::Unavailable);
        }
        let share = self.budget.take(grant.user_hash).ok_or(FileProblem::Busy)?;
        let claim = match (action, &store.room) {
            (FileAction::Put(part), Some(room)) => {
                Some(room.claim(grant.part_bytes(part).unwrap_or(0) as u64).ok_or(FileProblem::DiskFull)?)
            }
            _ => None,
        };
        Ok(Box::new((share, claim)))
    }
}

impl FileService for Service {
    fn ticket(&self, grant: &FileGrant, now: Timestamp) -> Result<String, FileRefusal> {
        let store = self.stores.get(&grant.cell).ok_or(FileRefusal::Off)?;
        if grant.is_upload && store.room.as_ref().is_some_and(|room| room.is_used_up()) {
            return Err(FileRefusal::DiskFull);
        }
        Ok(sign_ticket(&self.credentials.secret(), grant, now))
    }

    fn serve(&self, request: FileRequest, reply: ApiReply) {
        let Some(store) = self.stores.get(&request.grant.cell).cloned() else {
            return reply.send(FileProblem::Off.into());
        };
        // Each request has a share of the budget, which bounds the number of tasks.
        self.runtime.spawn(async move { reply.send(store.respond(request).await) });
    }
}

impl Store {
    async fn respond(&self, request: FileRequest) -> ApiResponse {
        let result = Box::pin(self.carry_out(request)).await;
        match (&result, self.is_failing.swap(result.is_err(), Ordering::Relaxed)) {
            (Err(error), false) => {
                tracing::error!("the file store fails, so only texts get through: {error}")
            }
            (Ok(_), true) => tracing::info!("the file store answers again"),
            _ => {}
        }
        result.unwrap_or_else(|_| FileProblem::Unavailable.into())
    }

    async fn carry_out(&self, request: FileRequest) -> Result<ApiResponse, FileStoreError> {
        let FileRequest { grant, action, body, memory } = request;
        let ok = |headers, body| ApiResponse { status: (200, "OK"), headers, body };
        Ok(match action {
            FileAction::List => {
                let list = serde_json::json!({"parts": self.files.parts(grant.stored).await?});
                ok(vec![("Content-Type", "application/json".to_owned())], list.to_string().into())
            }
            FileAction::Put(part) => {
                // A write to a disk goes on after its time limit, and so does its share of the memory.
                let bytes = Bytes::from_owner(HeldPart { bytes: body.into(), _memory: memory });
                self.files.put(grant.stored, part, bytes).await?;
                ApiResponse { status: (204, "No Content"), headers: Vec::new(), body: Bytes::new() }
            }
            FileAction::Get(part) => match self.files.get(grant.stored, part).await? {
                Some(bytes) => {
                    let headers = vec![
                        ("Content-Type", "application/octet-stream".to_owned()),
                        ("Content-Disposition", "attachment".to_owned()),
                    ];
                    ok(headers, Bytes::from_owner(HeldPart { bytes, _memory: memory }))
                }
                None => FileProblem::NoPart.into(),
            },
        })
    }
}

impl Budget {
    /// Returns `None` if the edge, or this user, has the greatest number of parts in memory.
    fn take(self: &Arc<Self>, user_hash: u64) -> Option<Share> {
        let mut parts = self.lock();
        let of_user = parts.get(&user_hash).copied().unwrap_or(0);
        if of_user >= FILE_PARTS_PER_USER_MAX || parts.values().sum::<usize>() >= FILE_PARTS_IN_MEMORY_MAX {
            return None;
        }
        parts.insert(user_hash, of_user + 1);
        Some(Share { budget: Arc::clone(self), user_hash })
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<u64, usize>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        let mut parts = self.budget.lock();
        if let Some(count @ 2..) = parts.remove(&self.user_hash) {
            parts.insert(self.user_hash, count - 1);
        }
    }
}

impl AsRef<[u8]> for HeldPart {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memory_is_limited_for_each_user_and_for_all_until_it_is_given_back() {
        let budget = Arc::new(Budget::default());
        let mut shares: Vec<Share> = std::iter::from_fn(|| budget.take(0)).collect();
        assert_eq!(shares.len(), FILE_PARTS_PER_USER_MAX);
        shares.extend((1..).map_while(|user| budget.take(user)));
        assert_eq!(shares.len(), FILE_PARTS_IN_MEMORY_MAX);
        shares.remove(0);
        assert!(budget.take(0).is_some());
        drop(shares);
        assert!(budget.lock().is_empty());
    }
}

//! Expiry: once a day, drops the runs of inbox entries and message ids that are older than their retention time.

use std::collections::BTreeSet;

use iris_server_limits::{EXPIRY_START_CAUTION_MS, INBOX_TTL_MS, MERGE_BATCH_BYTES};
use iris_store::StoreError;
use iris_tables::{RunMeta, Table, TableError, Window, WrittenRun, expired};
use iris_types::limits::DEDUP_WINDOW_MS;
use iris_types::{Monotonic, Offset, Timestamp, UserId, VnodeId};

use crate::calls::call::{Expire, ExpireVnode, ExpiredRuns, Trimmed, Work};
use crate::context::Context;
use crate::memory::vnode::Vnode;
use crate::memory::vnodes::Vnodes;
use crate::pending_calls::CallPurpose;
use crate::storage::Storage;
use crate::storage::manifests::{ManifestChange, ManifestEdit};

const DAY_MS: u64 = 24 * 3_600_000; // layout

/// State of the daily deletion of expired inbox entries and message ids.
#[derive(Debug)]
pub(crate) struct Expiry {
    started: Monotonic,
    /// Day on which the latest expiry began. `None` before the first one of this worker.
    day: Option<Window>,
    /// Vnodes that still have to be checked for expired runs on `day`.
    due: BTreeSet<VnodeId>,
    /// Vnodes whose expired runs are being read. They are not flushed until the directory no longer names these runs,
    /// because a flush and an expiry both write the last deleted offsets of users.
    held: BTreeSet<VnodeId>,
}

impl Expiry {
    pub(crate) const fn new(mono: Monotonic) -> Self {
        Self { started: mono, day: None, due: BTreeSet::new(), held: BTreeSet::new() }
    }

    /// Returns `true` if an expiry of the vnode is under way. The vnode must not be flushed meanwhile.
    pub(crate) fn holds(&self, vnode: VnodeId) -> bool {
        self.held.contains(&vnode)
    }

    pub(crate) fn holds_any(&self) -> bool {
        !self.held.is_empty()
    }

    /// Adds a newly claimed vnode to those that are checked for expired runs, because its last owner may not have
    /// checked it today.
    pub(crate) fn add(&mut self, vnode: VnodeId) {
        self.due.insert(vnode);
    }

    /// Removes a released vnode from those that have to be checked for expired runs.
    pub(super) fn forget(&mut self, vnode: VnodeId) {
        self.due.remove(&vnode);
    }

    /// Ends the expiry of the vnode, so that it may be flushed again. Called once its directory entry no longer names
    /// the expired runs, or if no run can be dropped.
    pub(crate) fn published(&mut self, vnode: VnodeId) {
        self.held.remove(&vnode);
    }
}

/// Returns the day that contains the time `ms` milliseconds before the start of `day`.
fn earlier(day: Window, ms: u64) -> Window {
    Window::of(Timestamp(day.start().0.saturating_sub(ms)))
}

impl Storage {
    /// Marks all vnodes as due for expiry on each new day of the settled time. Starts the expiry of
    /// the next few due vnodes if none is under way.
    pub(crate) fn start_expiry(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        let settled = cx.clocks.settled();
        let day = Window::of(settled.get());
        let pause_ms = EXPIRY_START_CAUTION_MS.min(cx.config.limits.settling_ms);
        if self.expiring.day != Some(day) && cx.clocks.mono.millis_since(self.expiring.started) >= pause_ms {
            self.expiring.day = Some(day);
            cx.removal.settled_day = settled.start_of_day();
            cx.removal.is_check_wanted = true;
            self.expiring.due = vnodes.walk().map(|hosted| hosted.id).collect();
        }
        if let Some(day) = self.expiring.day
            && self.expiring.held.is_empty()
            && !self.expiring.due.is_empty()
        {
            self.expire_batch(vnodes, cx, day);
        }
    }

    /// Starts a call that reads the expired runs of some of the vnodes that were not checked on `day` yet. These vnodes
    /// are not flushed until the runs are dropped.
    fn expire_batch(&mut self, vnodes: &mut Vnodes, cx: &mut Context, day: Window) {
        let (mut batch, mut bytes) = (Vec::new(), 0);
        for vnode in std::mem::take(&mut self.expiring.due) {
            // The next owner of a released vnode drops its expired runs.
            let Some(hosted) = vnodes.get(vnode).filter(|_| vnodes.accepts(vnode)) else { continue };
            if bytes >= MERGE_BATCH_BYTES || hosted.frozen.is_some() {
                self.expiring.due.insert(vnode);
                continue;
            }
            let runs = hosted.runs.clone();
            let inbox = self.expired_runs(hosted, Table::Inbox, earlier(day, INBOX_TTL_MS));
            // Message ids of these days are refused as too old without a look-up.
            let dedup = self.expired_runs(hosted, Table::MessageIds, earlier(day, DEDUP_WINDOW_MS + DAY_MS));
            let sum = |names: &ExpiredRuns, bytes: fn(&RunMeta) -> u64| -> u64 {
                names.values().flatten().filter_map(|name| runs.manifest().run(*name)).map(bytes).sum()
            };
            bytes += sum(&inbox, |run| run.bytes) + sum(&dedup, |run| run.root_bytes.into());
            if !inbox.is_empty() || !dedup.is_empty() {
                let age = runs.manifest().next_age();
                batch.push(ExpireVnode { vnode, runs, inbox, dedup, age });
            }
        }
        if !batch.is_empty() {
            self.expiring.held = batch.iter().map(|one| one.vnode).collect();
            let names = cx.names.fork();
            cx.call(Work::Expire(Expire { vnodes: batch, names }), CallPurpose::Expire);
        }
    }

    /// Returns the vnode's runs of `table` in time windows before `before`, grouped by window. Skips windows that have
    /// a damaged or missing run.
    fn expired_runs(&self, hosted: &Vnode, table: Table, before: Window) -> ExpiredRuns {
        let manifest = hosted.runs.manifest();
        let mut windows = ExpiredRuns::new();
        for name in expired(manifest, table, before) {
            let window = manifest.run(name).map(|run| run.window).unwrap_or_default();
            if !self.merging.is_blocked(hosted.id, table, window) {
                windows.entry(window).or_default().push(name);
            }
        }
        windows
    }

    pub(crate) fn expired(&mut self, cx: &mut Context, result: Result<Vec<Trimmed>, StoreError>) {
        match result {
            Ok(trimmed) => trimmed.into_iter().for_each(|one| self.trimmed(cx, one)),
            Err(error) => {
                let held: Vec<VnodeId> = std::mem::take(&mut self.expiring.held).into_iter().collect();
                self.expiring.due.extend(&held);
                self.maintenance_failed(cx, &held, error);
            }
        }
    }

    fn trimmed(&mut self, cx: &mut Context, one: Trimmed) {
        let Trimmed { vnode, built, users, dropped, forgets, failed } = one;
        let is_again = failed.iter().any(|(.., error)| matches!(error, TableError::Io { .. }));
        for (table, window, error) in failed {
            self.unreadable(cx, vnode, table, window, &error);
        }
        if is_again {
            self.expiring.due.insert(vnode);
        }
        if dropped.is_empty() {
            return self.expiring.published(vnode);
        }
        let named = |(user, offset): (bytes::Bytes, Offset)| Some((UserId::from_bytes(&user).ok()?, offset));
        // Includes users who are not loaded, because they may be loaded before the directory has changed.
        let trimmed = users.into_iter().filter_map(named).collect();
        let added = built.iter().map(WrittenRun::from).collect();
        let change =
            ManifestChange { added, dropped, forgets, trimmed, expires: true, ..ManifestChange::default() };
        self.publishing.push(ManifestEdit { vnode, change });
    }
}

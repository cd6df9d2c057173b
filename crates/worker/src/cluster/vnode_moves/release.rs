//! Release of a vnode. The vnode takes no new work, and its users and conversations are removed from memory as soon as
//! nothing needs them. After a last flush its directory entry is marked as released. Clients notice only a pause,
//! because the edges keep the connections open and send all unanswered requests to the next owner.
//!
//! Once the write of that directory entry has begun, the worker neither decides nor answers anything for the vnode. If
//! the worker crashes earlier, the next owner recovers the vnode from the log as usual.

use iris_types::VnodeId;
use iris_vnode::ChunkNumber;

use crate::cluster::vnode_moves::Moves;
use crate::commands::queue::take_front;
use crate::context::Context;
use crate::delivery::arrivals::drop_queued_forwards;
use crate::delivery::unreadable::forget_parked;
use crate::loading::state::LoadPurpose;
use crate::memory::eviction::{evict_conversation, evict_user};
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::{hurry_acks, hurry_group_receipts};
use crate::requests::attach::forget_sessions;
use crate::storage::Storage;

/// Current step in the release of a vnode.
#[derive(Debug)]
pub(super) enum Release {
    /// The release waits for the vnode's running merges and expiry to end. The vnode is still served meanwhile, which
    /// keeps the pause for its users short.
    Preparing,
    /// The vnode takes no new work. Its users and conversations are removed from memory as soon as nothing needs them.
    /// The fields list those that are still loaded.
    Emptying { users: Vec<UserRef>, conversations: Vec<ConversationRef> },
    /// The vnode makes no more decisions. It is flushed once the chunk `last`, the last one that may have its events,
    /// is committed.
    Flushing { last: ChunkNumber },
    /// The vnode's directory entry is being marked as released.
    Publishing,
}

impl Moves {
    /// Begins the release of a vnode, unless it is under way.
    pub(crate) fn release(&mut self, vnode: VnodeId) {
        self.releases.entry(vnode).or_insert(Release::Preparing);
    }

    /// Begins the release of a vnode that was just claimed but cannot be served. Skips the step `Preparing`, so that
    /// the vnode takes no work at all.
    pub(super) fn release_at_once(&mut self, vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) {
        self.releases.insert(vnode, stop_serving(vnodes, cx, vnode));
    }

    /// Makes the delayed acknowledgements and receipts of vnodes that are being released due now, because the releases
    /// wait for them.
    pub(crate) fn hurry_releases(&self, vnodes: &mut Vnodes, cx: &mut Context) {
        for release in self.releases.values() {
            if let Release::Emptying { users, conversations } = release {
                users.iter().for_each(|slot| hurry_acks(vnodes, cx, *slot));
                hurry_group_receipts(cx, conversations);
            }
        }
    }

    /// Forgets the releases that are finished: the directory marks their vnodes as released, and the worker has removed
    /// them.
    pub(crate) fn end_releases(&mut self, vnodes: &Vnodes, cx: &mut Context) {
        let before = self.releases.len();
        self.releases.retain(|vnode, _| vnodes.get(*vnode).is_some());
        cx.statistics.releases += (before - self.releases.len()) as u64;
    }

    /// Continues all releases as far as possible.
    pub(super) fn continue_releases(&mut self, vnodes: &mut Vnodes, cx: &mut Context, storage: &mut Storage) {
        for (vnode, release) in &mut self.releases {
            // A vnode cannot be flushed while the disk is full.
            if matches!(release, Release::Preparing)
                && storage.pause_merges(*vnode)
                && !cx.admission.read_only
                && !cx.admission.is_disk_full
            {
                *release = stop_serving(vnodes, cx, *vnode);
            }
            if let Release::Emptying { users, conversations } = release {
                users.iter().for_each(|slot| forget_sessions(vnodes, cx, *slot));
                vnodes.unpin_users_of(*vnode, users);
                users.retain(|slot| !evict_user(vnodes, cx, *slot));
                conversations.retain(|slot| !evict_conversation(vnodes, cx, *slot));
                if !users.is_empty() || !conversations.is_empty() {
                    continue;
                }
                *release = Release::Flushing { last: cx.log.open_chunk_number() };
            }
            if let Release::Flushing { last } = release {
                let is_committed = cx.log.committed >= *last || cx.log.is_idle();
                if is_committed && !reads_rows_of(cx, *vnode) && storage.release(vnodes, cx, *vnode) {
                    cx.log.guarantees.forget(*vnode);
                    *release = Release::Publishing;
                }
            }
        }
    }
}

/// Makes a vnode refuse new work, and drops its queued commands and forwards. Their senders repeat them at the next
/// owner. Returns the next step of the release, `Emptying`.
fn stop_serving(vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) -> Release {
    let sources: Vec<VnodeId> =
        vnodes.get(vnode).iter().flat_map(|hosted| hosted.incoming.keys()).copied().collect();
    vnodes.begin_leaving(vnode);
    sources.into_iter().for_each(|source| drop_queued_forwards(vnodes, cx, source, vnode));
    forget_parked(cx, vnode);
    cx.relays.forget(vnode);
    cx.regions.streams.forget_decisions(vnode);
    cx.regions.home_moves.forget(vnode, cx.config.vnodes);
    cx.presence_queries.forget(vnode, cx.config.vnodes);
    let (users, conversations) = vnodes.loaded_of(vnode);
    for slot in &conversations {
        while take_front(vnodes, cx, *slot).is_some() {}
    }
    users.iter().for_each(|slot| hurry_acks(vnodes, cx, *slot));
    hurry_group_receipts(cx, &conversations);
    Release::Emptying { users, conversations }
}

/// Returns `true` if a read of a page or a message from the vnode's runs is planned or under way, or if a page for
/// one of its users waits for referenced messages. The release has to wait then, because the next owner may delete
/// these runs.
fn reads_rows_of(cx: &Context, vnode: VnodeId) -> bool {
    if cx.referring_pages.concern(vnode, cx.config.vnodes) {
        return true;
    }
    let mut purposes = cx.calls.loads().chain(cx.loading.planned());
    purposes.any(|purpose| match purpose {
        LoadPurpose::Page(page) => page.rows.vnode == vnode,
        LoadPurpose::Message { vnode: home, .. }
        | LoadPurpose::Directory { vnode: home, .. }
        | LoadPurpose::Move { vnode: home, .. } => *home == vnode,
        _ => false,
    })
}

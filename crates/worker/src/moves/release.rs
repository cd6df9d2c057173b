//! Release of a vnode: it takes no new work, and its users and conversations are removed from memory as soon as nothing
//! needs them. After a last flush its directory entry names no owner any more. Clients notice only a pause: the edges keep
//! their connections open, and send all unanswered requests to the next owner.
//!
//! From the moment at which the entry is sent to the directory, the worker neither decides nor answers anything for the vnode.
//! After a crash before that, the next owner finds the vnode as after every crash.

use iris_types::VnodeId;
use iris_vnode::ChunkNumber;

use crate::commands::queue::take_front;
use crate::context::{CallPurpose, Context};
use crate::delivery::arrivals::drop_queued_forwards;
use crate::loading::state::LoadPurpose;
use crate::memory::eviction::{evict_conversation, evict_user};
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::moves::Moves;
use crate::receipts::schedule::{hurry_acks, hurry_group_receipts};
use crate::requests::attach::forget_sessions;
use crate::storage::Storage;

/// Progress of a release.
#[derive(Debug)]
pub(super) enum Release {
    /// The vnode is still served, until its merges have ended. Its users would have to wait for them otherwise.
    Preparing,
    /// The vnode's users and conversations are removed from memory as soon as nothing needs them. The fields name those
    /// that are still there.
    Emptying { users: Vec<UserRef>, conversations: Vec<ConversationRef> },
    /// The vnode decides nothing any more. It is flushed when the chunk `last` is committed.
    Flushing { last: ChunkNumber },
    /// The vnode's directory entry is being marked as released.
    Publishing,
}

impl Moves {
    /// Begins the release of a vnode, unless it is under way.
    pub(crate) fn release(&mut self, vnode: VnodeId) {
        self.releases.entry(vnode).or_insert(Release::Preparing);
    }

    /// Releases a vnode that was just claimed, and that must not take any work.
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
                && !cx.read_only
                && !cx.is_full
            {
                *release = stop_serving(vnodes, cx, *vnode);
            }
            if let Release::Emptying { users, conversations } = release {
                users.iter().for_each(|slot| forget_sessions(vnodes, cx, *slot));
                users.retain(|slot| !evict_user(vnodes, cx, *slot));
                conversations.retain(|slot| !evict_conversation(vnodes, cx, *slot));
                if !users.is_empty() || !conversations.is_empty() {
                    continue;
                }
                *release = Release::Flushing { last: cx.log.open_chunk_number() };
            }
            if let Release::Flushing { last } = release {
                let is_committed = cx.log.committed >= *last || cx.log.is_idle();
                if is_committed && !cx.reads_rows_of(*vnode) && storage.release(vnodes, cx, *vnode) {
                    *release = Release::Publishing;
                }
            }
        }
    }
}

/// Makes a vnode take no new work, and drops the work that waits. Those who sent it repeat it at the next owner.
fn stop_serving(vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) -> Release {
    let sources: Vec<VnodeId> =
        vnodes.get(vnode).iter().flat_map(|hosted| hosted.incoming.keys()).copied().collect();
    vnodes.begin_leaving(vnode);
    sources.into_iter().for_each(|source| drop_queued_forwards(vnodes, cx, source, vnode));
    cx.forget_parked(vnode);
    cx.relays.forget(vnode);
    cx.presence_queries.forget(vnode, cx.config.vnodes);
    let (users, conversations) = vnodes.loaded_of(vnode);
    for slot in &conversations {
        while take_front(vnodes, cx, *slot).is_some() {}
    }
    users.iter().for_each(|slot| hurry_acks(vnodes, cx, *slot));
    hurry_group_receipts(cx, &conversations);
    Release::Emptying { users, conversations }
}

impl Context {
    /// Returns `true` if a page of the vnode's rows or a message of the vnode is being read, or if a page waits for
    /// messages. The next owner may delete the runs that are read.
    fn reads_rows_of(&self, vnode: VnodeId) -> bool {
        if self.referring_pages.concern(vnode, self.config.vnodes) {
            return true;
        }
        let under_way = self.calls.values().filter_map(|call| match call {
            CallPurpose::Load(purposes) => Some(purposes),
            _ => None,
        });
        let mut purposes = under_way.flatten().chain(self.loading.planned());
        purposes.any(|purpose| match purpose {
            LoadPurpose::Page(page) => page.rows.vnode == vnode,
            LoadPurpose::Message { vnode: home, .. } => *home == vnode,
            _ => false,
        })
    }
}

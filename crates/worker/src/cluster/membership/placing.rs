//! Finds the owner of each vnode in the members' records, and the vnodes that this member has to claim or release.

use std::collections::BTreeMap;
use std::sync::Arc;

use iris_server_limits::{
    COLLECT_HEARTBEATS, OFFER_HEARTBEATS, RANK_HEARTBEATS, RELEASES_MAX, SLOW_MOVE_HEARTBEATS,
    STABLE_HEARTBEATS,
};
use iris_store::StoreError;
use iris_types::VnodeId;

use crate::admission::send_quota::ask_new_owners;
use crate::calls::call::Work;
use crate::calls::members::{MemberRecord, MemberState};
use crate::cluster::membership::status::{ClusterStatus, MemberStatus};
use crate::cluster::membership::targets::{Candidate, Targets};
use crate::cluster::membership::{Contact, Membership, Stage};
use crate::cluster::vnode_moves::Moves;
use crate::config::WorkerIndex;
use crate::context::Context;
use crate::delivery::streams::resend_to_new_owners;
use crate::memory::vnodes::Vnodes;
use crate::output::{Output, StopReason};
use crate::owners::Owners;
use crate::pending_calls::CallPurpose;
use crate::relays::send::relay_to_new_owners;

impl Membership {
    /// Updates the owners and targets of all vnodes if the members have changed, and repeats unanswered messages to new
    /// owners. Then releases vnodes that belong to other members, and claims those without an owner.
    pub(crate) fn place(&mut self, vnodes: &mut Vnodes, cx: &mut Context, moves: &mut Moves) {
        if std::mem::take(&mut self.is_outdated) {
            let own = self.record(cx);
            self.find_owners(vnodes, cx, &own);
            self.find_targets(cx, &own);
            cx.push_output(Output::Cluster(Arc::new(self.status(cx, own))));
            self.may_claim = true;
            if self.may_move() {
                self.release_vnodes(cx, moves);
                self.collect_logs(cx);
            }
        }
        self.may_claim |= moves.take_has_more();
        if self.may_claim && self.may_move() && !moves.is_claiming() {
            self.may_claim = false;
            self.claim_vnodes(cx, moves);
        }
        let has_nothing = self.served.is_empty() && !moves.is_claiming();
        if self.state == MemberState::Leaving && self.stage == Stage::Serving && has_nothing {
            self.state = MemberState::Left;
            self.hurry(cx.clocks.mono);
        }
    }

    pub(crate) fn logs_collected(&mut self, cx: &mut Context, result: Result<(), StoreError>) {
        self.collect_at = Some(cx.clocks.mono.plus_millis(self.millis(COLLECT_HEARTBEATS)));
        match result {
            Ok(()) => {}
            Err(StoreError::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
            Err(error) => cx.warn(format!("the logs of former owners cannot be freed: {error}")),
        }
    }

    /// Returns `true` if this member may claim and release vnodes: it has finished its start, and its recent heartbeats
    /// have succeeded.
    fn may_move(&self) -> bool {
        self.stage == Stage::Serving && self.contact == Contact::Good
    }

    /// Returns the records of all members that are alive, this one first.
    fn alive<'a>(
        &'a self,
        cx: &Context,
        own: &'a MemberRecord,
    ) -> impl Iterator<Item = (WorkerIndex, &'a MemberRecord)> + use<'a> {
        let others = self.detector.others().filter(|(_, other)| other.is_alive());
        [(cx.config.index, own)].into_iter().chain(others.map(|(index, other)| (index, &other.record)))
    }

    fn find_owners(&mut self, vnodes: &mut Vnodes, cx: &mut Context, own: &MemberRecord) {
        let mut owners = Owners::none(cx.config.vnodes);
        for (index, record) in self.alive(cx, own) {
            record.vnodes.iter().for_each(|(vnode, epoch)| owners.add(*vnode, *epoch, index));
        }
        // Another member has claimed a vnode of this one, so the log is sealed. The next commit finds that out.
        if self.served.iter().any(|(vnode, _)| owners.of(*vnode) != Some(cx.config.index)) {
            cx.log.force(cx.clocks.mono);
        }
        let unowned = cx.config.vnodes.all().filter(|vnode| owners.of(*vnode).is_none());
        let since = |vnode| (vnode, self.unowned.get(&vnode).copied().unwrap_or(cx.clocks.mono));
        self.unowned = unowned.map(since).collect();
        let moved = owners.newer_than(&cx.owners);
        cx.owners = owners;
        if !moved.is_empty() {
            resend_to_new_owners(vnodes, cx, &moved);
            ask_new_owners(cx, &moved);
            relay_to_new_owners(cx, &moved);
        }
    }

    fn find_targets(&mut self, cx: &Context, own: &MemberRecord) {
        let active: Vec<_> =
            self.alive(cx, own).filter(|(_, one)| one.state == MemberState::Active).collect();
        let alive: BTreeMap<_, _> = active.iter().map(|(index, record)| (*index, record.log)).collect();
        let are_all_drained = active.iter().all(|(index, _)| self.plan.drained.contains(index));
        let takers = active.iter().filter(|(index, _)| are_all_drained || !self.plan.drained.contains(index));
        let candidates = takers.map(|(index, one)| Candidate::new(*index, &one.name, one.weight)).collect();
        self.targets = Targets { candidates, pins: self.plan.pins.clone() };
        if alive != self.alive {
            self.alive = alive;
            self.stable_since = cx.clocks.mono;
        }
    }

    /// Claims the unowned vnodes whose target is this member. As a fallback it also claims other unowned vnodes, after
    /// a delay of `RANK_HEARTBEATS` heartbeat intervals for each member that ranks higher for the vnode.
    fn claim_vnodes(&self, cx: &mut Context, moves: &mut Moves) {
        let is_due = |vnode: VnodeId, since| {
            let rank = self.targets.rank(cx.config.index, vnode);
            let step_ms = self.detector.allowed_ms(RANK_HEARTBEATS);
            rank.is_some_and(|rank| cx.clocks.mono.millis_since(since) >= rank * step_ms)
        };
        let due = self.unowned.iter().filter(|(vnode, since)| is_due(**vnode, **since));
        moves.claim(cx, due.map(|(vnode, _)| *vnode).collect());
    }

    /// Releases some of the vnodes whose target is another member, once no member has joined or failed for a while
    /// and the engine is fast enough. There is no such wait if this member is leaving or drained, or if an operator has
    /// pinned the vnode to its target.
    fn release_vnodes(&mut self, cx: &mut Context, moves: &mut Moves) {
        let own = cx.config.index;
        let is_stable = cx.clocks.mono.millis_since(self.stable_since) >= self.millis(STABLE_HEARTBEATS)
            && !self.detector.is_slow(SLOW_MOVE_HEARTBEATS);
        let is_drained = self.plan.drained.contains(&own);
        let until = cx.clocks.mono.plus_millis(self.millis(OFFER_HEARTBEATS));
        self.offers.retain(|vnode, (target, until)| {
            *until > cx.clocks.mono && cx.owners.of(*vnode) != Some(*target)
        });
        for (vnode, _) in self.served.iter() {
            if moves.releasing() >= RELEASES_MAX {
                return;
            }
            let is_new =
                |target: &WorkerIndex| self.offers.get(vnode).is_none_or(|(offered, _)| offered != target);
            match self.targets.of(*vnode).filter(|target| *target != own).filter(is_new) {
                _ if self.state != MemberState::Active => moves.release(*vnode),
                Some(target) if is_stable || is_drained || self.plan.pins.get(vnode) == Some(&target) => {
                    self.offers.insert(*vnode, (target, until));
                    moves.release(*vnode);
                }
                Some(_) | None => {}
            }
        }
    }

    /// Starts a call that seals and trims the logs of former owners of vnodes, if one is due. Only the active member
    /// with the lowest index does this.
    fn collect_logs(&mut self, cx: &mut Context) {
        let is_first = self.alive.keys().next() == Some(&cx.config.index);
        if is_first && self.collect_at.take_if(|at| *at <= cx.clocks.mono).is_some() {
            cx.call(Work::CollectLogs { vnodes: cx.config.vnodes.get() }, CallPurpose::CollectLogs);
        }
    }

    fn status(&self, cx: &Context, own: MemberRecord) -> ClusterStatus {
        let member = |index, record, is_suspect| MemberStatus {
            index,
            record,
            is_suspect,
            is_drained: self.plan.drained.contains(&index),
        };
        let others = self.detector.others().map(|(index, other)| {
            member(index, other.record.clone(), other.is_suspect && other.record.state != MemberState::Left)
        });
        let mut members: Vec<_> = others.chain([member(cx.config.index, own, false)]).collect();
        members.sort_by_key(|member| member.index);
        let is_settled =
            |vnode| cx.owners.of(vnode).is_some_and(|owner| self.targets.of(vnode) == Some(owner));
        ClusterStatus {
            members,
            owners: cx.config.vnodes.all().map(|vnode| cx.owners.of(vnode)).collect(),
            unsettled: cx.config.vnodes.all().filter(|vnode| !is_settled(*vnode)).collect(),
            pinned: self.plan.pins.keys().copied().collect(),
            is_in_doubt: self.contact != Contact::Good,
        }
    }
}

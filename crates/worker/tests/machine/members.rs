//! Members of a cluster that fail, freeze, join and leave.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use iris_types::request::{Answer, Request};
use iris_types::{ErrorCode, Monotonic, Position, Timestamp, VnodeId};
use iris_worker::{
    AdminAnswer, AdminCommand, AdminId, ClusterStatus, Input, MemberConfig, Placement, ServedVnodes,
    StopReason, Worker, WorkerConfig, WorkerIndex, WorkerLimits, member_index,
};

use crate::world::*;

/// The members of a [`World`], and what they have reported.
#[derive(Default)]
pub(crate) struct Members {
    /// Workers that neither get inputs nor return outputs.
    pub(crate) frozen: BTreeSet<usize>,
    pub(crate) serving: BTreeMap<usize, ServedVnodes>,
    pub(crate) status: BTreeMap<usize, Arc<ClusterStatus>>,
    pub(crate) warnings: Vec<String>,
    processes: u8,
}

impl World {
    /// Returns a cluster in which each vnode is where it belongs.
    pub(crate) fn cluster(members: usize, limits: WorkerLimits) -> Self {
        let mut world = Self::unstarted(limits);
        (0..members).for_each(|index| world.join(index));
        world.until_settled();
        world
    }

    /// Returns a new process of the member with this number.
    fn member(&mut self, index: usize) -> Worker {
        let name = format!("core-{index}");
        assert_eq!(usize::from(member_index(&self.engine.engine(), &name, Timestamp(0)).unwrap().0), index);
        self.members.processes += 1;
        let config = WorkerConfig {
            cells: iris_types::placement::Cells::SINGLE,
            vnodes: self.count(),
            placement: Placement::SINGLE,
            index: WorkerIndex(index.try_into().unwrap()),
            limits: self.limits,
            seed: [100 + self.members.processes; 32],
        };
        let member = MemberConfig { address: name.clone(), name, weight: 1, heartbeat_ms: 1_000 };
        Worker::join(config, member, Timestamp(self.now), Monotonic(self.mono))
    }

    /// Starts a member. An earlier process of it is dropped without notice.
    pub(crate) fn join(&mut self, index: usize) {
        let worker = self.member(index);
        self.workers.splice(index..self.workers.len().min(index + 1), [worker]);
        self.held.retain(|(of, ..)| *of != index);
        self.members.frozen.remove(&index);
        self.members.serving.remove(&index);
        self.run();
    }

    pub(crate) fn running(&self) -> Vec<usize> {
        (0..self.workers.len()).filter(|index| !self.members.frozen.contains(index)).collect()
    }

    /// Returns the running worker that an edge would send the requests of a vnode to.
    pub(crate) fn owner(&self, vnode: VnodeId) -> Option<usize> {
        let lists = self.members.serving.iter().filter(|(index, _)| !self.members.frozen.contains(index));
        let all =
            lists.flat_map(|(index, list)| list.iter().map(move |(vnode, epoch)| (*vnode, *epoch, *index)));
        all.filter(|(listed, ..)| *listed == vnode).max().map(|(.., index)| index)
    }

    pub(crate) fn owners(&self) -> Vec<Option<usize>> {
        self.count().all().map(|vnode| self.owner(vnode)).collect()
    }

    /// Lets seconds pass until `is_done` holds, and returns their number.
    pub(crate) fn seconds_until(&mut self, is_done: impl Fn(&Self) -> bool) -> u64 {
        let passed = (0..100).find(|_| is_done(self) || (self.pass(1_000), false).1);
        passed.unwrap_or_else(|| panic!("{:?} {:?} {:?}", self.owners(), self.stops, self.members.warnings))
    }

    pub(crate) fn until_settled(&mut self) {
        (0..2).for_each(|_| self.pass(1_000));
        let is_settled = |world: &Self, index| world.members.status[&index].unsettled.is_empty();
        self.seconds_until(|world| {
            world.running().into_iter().all(|index| is_settled(world, index))
                && !world.owners().contains(&None)
        });
    }

    /// Returns a user whose vnode this worker owns. Names with an earlier `letter` sort first.
    pub(crate) fn user_of(&self, index: usize, letter: char) -> String {
        let is_there = |name: &String| self.owner(self.count().of_user(&user(name))) == Some(index);
        (0..1_000).map(|number| format!("{letter}{number}")).find(is_there).unwrap()
    }

    pub(crate) fn texts(&mut self, name: &str) -> Vec<String> {
        self.inbox(name, 0).1.into_iter().map(|(_, text)| text).collect()
    }

    /// Restarts a worker that has stopped for the one reason that was reported, as the driver does.
    fn restart_member(&mut self, index: usize, reason: &StopReason) {
        assert_eq!(std::mem::take(&mut self.stops), std::slice::from_ref(reason));
        self.members.serving.remove(&index);
        assert!(self.workers[index].restart(reason, Timestamp(self.now), Monotonic(self.mono)).is_some());
    }
}

fn is_served(world: &World) -> bool {
    !world.owners().contains(&None)
}

/// Returns a cluster of three, and two users on members 1 and 2 who have exchanged messages that are only in logs.
fn chatting() -> (World, String, String) {
    let mut world = World::cluster(3, WorkerLimits::default());
    let (alice, bob) = (world.user_of(1, 'a'), world.user_of(2, 'b'));
    world.send(&alice, &bob, "1");
    world.send(&bob, &alice, "2");
    (world, alice, bob)
}

#[test]
fn vnodes_of_a_silent_member_are_served_by_the_others_with_all_messages() {
    let (mut world, alice, bob) = chatting();
    let before = world.owners();
    world.members.frozen.insert(1);
    assert!((5..=7).contains(&world.seconds_until(is_served)));
    assert!(before.iter().zip(world.owners()).all(|(old, new)| *old == Some(1) || *old == new));
    world.send(&alice, &bob, "3");
    assert_eq!([world.texts(&alice), world.texts(&bob)], [["1", "2", "3"]; 2]);
    assert_eq!((world.stops.len(), world.members.warnings), (0, Vec::new()));
}

#[test]
fn member_that_refuses_connections_is_replaced_sooner() {
    let (mut world, ..) = chatting();
    world.members.frozen.insert(1);
    world.pass(1_000);
    world.tell_all(|| Input::Unreachable(WorkerIndex(1)));
    assert!(world.seconds_until(is_served) <= 2);
}

#[test]
fn member_that_starts_again_at_once_takes_its_vnodes_back_without_waiting() {
    let (mut world, alice, _) = chatting();
    let before = world.owners();
    // The registers of the others have their latest vnodes after a heartbeat.
    world.pass(1_000);
    world.join(1);
    assert_eq!(world.owners(), before);
    assert_eq!(world.texts(&alice), ["1", "2"]);
}

#[test]
fn frozen_member_commits_nothing_after_it_resumes_and_joins_again() {
    let (mut world, alice, bob) = chatting();
    let before = world.owners();
    world.members.frozen.insert(1);
    world.seconds_until(is_served);
    world.send(&alice, &bob, "3");
    world.members.frozen.clear();
    let id = world.id();
    let stale = world.request(1, &alice, Request::SendMessage(message(id, &bob, "stale")));
    world.run();
    assert_eq!(world.answer(stale), None);
    world.restart_member(1, &StopReason::Sealed);
    world.until_settled();
    assert_eq!(world.owners(), before);
    assert_eq!(world.texts(&bob), ["1", "2", "3"]);
}

#[test]
fn resumed_member_finds_out_without_any_request() {
    let (mut world, ..) = chatting();
    world.members.frozen.insert(1);
    world.seconds_until(is_served);
    world.members.frozen.clear();
    world.pass(1);
    assert_eq!(world.stops, [StopReason::Sealed]);
}

/// The former owner does not have the message. If it said so, the reader would be told that the message is lost.
#[test]
fn former_owner_reports_no_message_of_its_successor_as_lost() {
    let mut world = World::cluster(3, WorkerLimits { body_copies_bytes_max: 0, ..WorkerLimits::default() });
    let (alice, bob) = (world.user_of(1, 'a'), world.user_of(2, 'b'));
    world.members.frozen.insert(1);
    world.seconds_until(is_served);
    let sent = world.send(&alice, &bob, "new");
    (world.hold, world.members.frozen) = (vec!["heartbeat"], BTreeSet::new());
    let messages = vec![(world.count().of_user(&user(&alice)), (sent.conversation, sent.seq))];
    let (asker, part) = (WorkerIndex(2), iris_worker::MessagePart::Whole);
    let query = iris_worker::MessageQuery { asker, page: 1, wait_ms: 1_000, part, messages };
    world.tell(1, Input::FromWorker(iris_worker::WorkerMessage::MessageQuery(query)));
    world.run();
    assert_eq!(world.stops, [StopReason::Sealed]);
}

#[test]
fn nobody_is_suspected_while_the_engine_answers_nobody() {
    let (mut world, alice, _) = chatting();
    let before = world.members.serving.clone();
    world.hold = vec!["heartbeat", "append"];
    (0..10).for_each(|_| world.pass(1_000));
    assert!(world.members.status[&0].is_in_doubt);
    world.release();
    (0..10).for_each(|_| world.pass(1_000));
    assert_eq!(world.texts(&alice), ["1", "2"]);
    assert_eq!((world.members.serving, world.stops), (before, Vec::new()));
}

/// Lets `rounds` times five seconds pass, at the end of which the heartbeats and appends that have begun are done.
fn pass_slowly(world: &mut World, rounds: usize) {
    world.hold = vec!["heartbeat", "append"];
    for _ in 0..rounds {
        (0..5).for_each(|_| world.pass(1_000));
        (0..world.held.len()).for_each(|_| world.finish_held(0));
    }
}

#[test]
fn slow_engine_puts_nobody_in_doubt_and_moves_only_the_vnodes_of_a_failed_member() {
    let (mut world, alice, _) = chatting();
    let before = world.members.serving.clone();
    pass_slowly(&mut world, 2);
    world.join(3);
    pass_slowly(&mut world, 20);
    assert!(world.members.status.values().all(|status| !status.is_in_doubt));
    assert!(before.iter().all(|(member, vnodes)| world.members.serving[member] == *vnodes));
    world.members.frozen.insert(1);
    pass_slowly(&mut world, 12);
    assert!(is_served(&world) && world.stops.is_empty(), "{:?} {:?}", world.owners(), world.stops);
    world.release();
    assert_eq!(world.texts(&alice), ["1", "2"]);
}

#[test]
fn members_that_are_cut_off_from_the_engine_serve_nothing_and_return_with_new_epochs() {
    let (mut world, alice, _) = chatting();
    let (owners, epochs) = (world.owners(), world.members.serving.clone());
    world.hold = vec!["heartbeat", "append"];
    (0..25).for_each(|_| world.pass(1_000));
    assert!(world.owners().iter().all(Option::is_none));
    world.release();
    assert_eq!(std::mem::take(&mut world.stops), [const { StopReason::CutOff }; 3]);
    for worker in &mut world.workers {
        assert!(worker.restart(&StopReason::CutOff, Timestamp(world.now), Monotonic(world.mono)).is_some());
    }
    world.pass(1_000);
    assert!(world.owners() == owners && world.members.serving != epochs);
    assert_eq!(world.texts(&alice), ["1", "2"]);
}

#[test]
fn only_the_vnodes_of_a_new_member_move_and_only_after_a_while() {
    let (mut world, alice, bob) = chatting();
    let before = world.owners();
    world.join(3);
    (0..8).for_each(|_| world.pass(1_000));
    assert_eq!(world.owners(), before);
    world.until_settled();
    let after = world.owners();
    assert!(
        after.contains(&Some(3)) && before.iter().zip(&after).all(|(old, new)| old == new || *new == Some(3))
    );
    assert_eq!([world.texts(&alice), world.texts(&bob)], [["1", "2"]; 2]);
}

#[test]
fn member_that_stops_hands_its_vnodes_over_without_a_pause() {
    let (mut world, alice, bob) = chatting();
    world.tell(1, Input::Drain);
    world.run();
    assert_eq!(world.drained, 1);
    assert!(is_served(&world) && !world.owners().contains(&Some(1)));
    assert_eq!([world.texts(&alice), world.texts(&bob)], [["1", "2"]; 2]);
}

#[test]
fn server_without_a_cluster_continues_with_the_data_of_one() {
    let (mut world, alice, bob) = chatting();
    world.tell(1, Input::Drain);
    world.run();
    world.members = Members::default();
    world.start(1);
    assert_eq!(world.stops, []);
    assert_eq!([world.texts(&alice), world.texts(&bob)], [["1", "2"]; 2]);
}

#[test]
fn second_process_with_the_same_name_ends_the_first() {
    let (mut world, ..) = chatting();
    let first = world.workers.remove(2);
    world.join(2);
    world.workers[2] = first;
    world.pass(1_000);
    let replaced = StopReason::Replaced { name: "core-2".to_owned() };
    assert!(world.workers[2].restart(&replaced, Timestamp(world.now), Monotonic(world.mono)).is_none());
    assert_eq!(world.stops, [replaced]);
}

#[test]
fn log_of_a_failed_member_is_freed_only_when_all_vnodes_have_owners() {
    let (mut world, alice, _) = chatting();
    let sealed_bytes = |world: &World| -> u64 {
        world.engine.engine().logs.list().unwrap().iter().filter(|log| log.sealed).map(|log| log.bytes).sum()
    };
    world.members.frozen.insert(1);
    world.hold = vec!["recover"];
    (0..70).for_each(|_| world.pass(1_000));
    assert!(sealed_bytes(&world) > 0);
    world.release();
    world.seconds_until(|world| sealed_bytes(world) == 0);
    assert_eq!(world.texts(&alice), ["1", "2"]);
}

#[test]
fn log_that_cannot_be_replayed_holds_up_only_its_own_vnodes() {
    let (mut world, alice, bob) = chatting();
    let (before, log) = (world.owners(), world.members.status[&1].members[1].record.log);
    world.members.frozen.extend([1, 2]);
    let logs = world.engine.engine().logs;
    logs.trim(log, Position(logs.seal(log).unwrap().last.0 + 1)).unwrap();
    let is_right = |(old, new): (&Option<usize>, Option<usize>)| new == (*old != Some(1)).then_some(0);
    world.seconds_until(|world| {
        before.iter().zip(world.owners()).all(is_right) && !world.members.warnings.is_empty()
    });
    assert!(world.members.warnings[0].contains("does not hold position"), "{:?}", world.members.warnings);
    assert_eq!((world.texts(&bob).len(), world.owner(world.count().of_user(&user(&alice)))), (2, None));
}

#[test]
fn vnode_whose_pending_work_is_missing_is_released_again_and_holds_up_no_other() {
    let (mut world, alice, bob) = chatting();
    let bad = world.count().of_user(&user(&alice));
    // The forward to bob stays pending.
    world.members.frozen.insert(2);
    world.send(&alice, &bob, "3");
    world.members.frozen = [1].into();
    world.hold = vec!["load pending work"];
    world.seconds_until(|world| !world.held.is_empty());
    let runs = world.engine.engine().runs;
    runs.drop_runs(
        &runs.list().unwrap().iter().filter(|run| run.vnode == bad).map(|run| run.name).collect::<Vec<_>>(),
    )
    .unwrap();
    world.release();
    (0..20).for_each(|_| world.pass(1_000));
    assert!(
        world.count().all().all(|vnode| world.owner(vnode).is_some() != (vnode == bad)),
        "{:?}",
        world.owners()
    );
    assert!((1..=20).contains(&world.members.warnings.len()), "{:?}", world.members.warnings);
    assert!(world.statistics(|statistics| statistics.releases) > 0 && world.stops.is_empty());
}

#[test]
fn vnodes_do_not_move_again_and_again_for_a_member_that_cannot_claim() {
    let (mut world, ..) = chatting();
    world.hold = vec!["create log"];
    world.join(3);
    (0..30).for_each(|_| world.pass(1_000));
    let claims = world.statistics(|statistics| statistics.claims);
    (0..30).for_each(|_| world.pass(1_000));
    assert!(is_served(&world));
    assert_eq!(world.statistics(|statistics| statistics.claims), claims);
}

#[test]
fn crash_of_the_claimer_at_any_step_loses_nothing() {
    for step in ["read ownership", "fence", "recover", "append", "compare and set", "load pending work"] {
        let mut world = World::cluster(2, WorkerLimits::default());
        let (alice, bob) = (world.user_of(1, 'a'), world.user_of(0, 'b'));
        world.send(&alice, &bob, "1");
        world.members.frozen.insert(1);
        world.hold = vec![step];
        world.seconds_until(|world| !world.held.is_empty());
        // The call is carried out after its process has ended.
        let (_, _, late) = world.held.remove(0);
        world.join(0);
        let _ = iris_worker::execute(late, &world.engine.engine(), &world.cache);
        world.release();
        world.until_settled();
        world.send(&bob, &alice, "2");
        assert_eq!([world.texts(&alice), world.texts(&bob)], [["1", "2"]; 2], "cut off at {step}");
    }
}

#[test]
fn command_of_an_operator_reaches_the_owner_of_its_user_also_across_a_fail_over() {
    let (mut world, alice, _) = chatting();
    world.attach(&alice);
    world.members.frozen.insert(1);
    world.tell(0, Input::Admin { id: AdminId(7), command: AdminCommand::RevokeUser { user: user(&alice) } });
    world.seconds_until(|world| !world.admin.is_empty());
    assert_eq!(world.admin, [AdminAnswer::Done]);
    let mut login = world.login(&alice, "d");
    login.token.issued_at = Timestamp(NOON);
    let answer = world.attach_as(session(&alice), login);
    assert!(matches!(answer, Answer::Refused { refusal, .. } if refusal.code == ErrorCode::TokenRevoked));
}

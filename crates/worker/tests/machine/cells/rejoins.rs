//! A cell that is restored from a backup, and rejoins the others.

use std::collections::BTreeSet;

use bytes::Bytes;
use iris_server_limits::{HOME_KEPT_MS, REJOIN_SCAN_ROWS};
use iris_store::StoreError;
use iris_store::memory::MemoryEngine;
use iris_tables::Table;
use iris_types::limits::ERA_OFFSETS;
use iris_types::request::{Answer, BlockUser, CursorCheck, Request};
use iris_types::{
    CellId, ConversationId, ErrorCode, Flags, MembershipStatus, Offset, Seq, Target, Timestamp,
};
use iris_worker::rejoin::{Answerer, Link, Rejoin, RejoinError, Report, RestoreMark, RestoredCell};
use iris_worker::{GiveUp, Input, SharedCache, StopReason, WorkerLimits, read_run};

use super::directory::invitation;
use super::homes::rows_of;
use super::regions::{DELAY_MS, Regions};
use super::{change, group, pair};
use crate::user_keys::{claim, read_backup, set_up, shown};
use crate::world::{World, message, refused, sent, session, small, to_group, user};

/// The way from a restored cell to the others. It calls `meanwhile` before each question.
struct DirectLink<'a> {
    regions: &'a mut Regions,
    asker: CellId,
    meanwhile: &'a mut dyn FnMut(&mut Regions),
}

impl Link for DirectLink<'_> {
    fn ask(&mut self, cell: CellId, question: Bytes) -> Result<Bytes, String> {
        (self.meanwhile)(self.regions);
        let world = &self.regions.cells[usize::from(cell.0)];
        let engine = world.engine.engine();
        let answerer =
            Answerer { engine, cache: SharedCache::new(0), cells: world.cells, vnodes: world.count() };
        Ok(answerer.answer(self.asker, question, Timestamp(world.now)).unwrap())
    }

    fn wait_for(&mut self, cell: CellId) -> Result<(), String> {
        let world = &mut self.regions.cells[usize::from(cell.0)];
        let mark = RestoreMark::peek(&world.engine.engine()).unwrap().unwrap();
        for index in 0..world.workers.len() {
            world.tell(index, Input::Restores(mark));
            world.run();
            assert_eq!(world.stops.pop(), Some(StopReason::Rejoin));
            let (now, mono) = (Timestamp(world.now), iris_types::Monotonic(world.mono));
            world.workers[index].restart(&StopReason::Rejoin, now, mono).unwrap();
            world.run();
        }
        Ok(())
    }
}

fn back_up(world: &World) -> MemoryEngine {
    let (engine, copy) = (world.engine.engine(), MemoryEngine::new());
    world.engine.items().into_iter().for_each(|item| copy.load(item));
    let stored = engine.runs.list().unwrap();
    for run in iris_worker::runs(&engine).unwrap() {
        let vnode = stored.iter().find(|info| info.name == run.name).unwrap().vnode;
        copy.engine().runs.put(vec![read_run(&engine, vnode, run).unwrap()]).unwrap();
    }
    copy
}

impl Regions {
    /// Cuts a cell off from all others, and waits until its last packets have arrived.
    fn isolate(&mut self, cell: usize) {
        (0..self.cells.len()).for_each(|other| self.cut_both_ways(cell, other));
        self.pass(2 * DELAY_MS);
    }

    fn restore(&mut self, cell: usize, backup: MemoryEngine) -> Report {
        self.isolate(cell);
        let report = self.try_rejoin(cell, &backup, &mut |_| {}).unwrap();
        self.cells[cell].engine = backup;
        self.cells[cell].restart_without_cache();
        self.heal();
        report
    }

    fn try_rejoin(
        &mut self,
        cell: usize,
        backup: &MemoryEngine,
        meanwhile: &mut dyn FnMut(&mut Self),
    ) -> Result<Report, RejoinError> {
        let world = &self.cells[cell];
        let mut seed = [7; 32];
        seed[..8].copy_from_slice(&world.mono.to_be_bytes());
        let restored = RestoredCell {
            engine: &backup.engine(),
            cache: &SharedCache::new(0),
            cells: world.cells,
            vnodes: world.count(),
            seed,
            now: Timestamp(world.now),
        };
        restored.prepare()?;
        let mut link = DirectLink { regions: self, asker: restored.cells.own(), meanwhile };
        Rejoin::survey(&restored, restored.cells.others().collect(), &mut link)?.finish(1, &mut link)
    }

    fn say(&mut self, from: &str, to: &str, texts: &[&str]) {
        texts.iter().for_each(|text| drop(self.send(from, to, text)));
        self.pass(1_000);
    }

    /// Returns the gap and the messages of an inbox.
    fn news(&mut self, name: &str) -> (Option<(u64, u64)>, Vec<String>) {
        let (gap, entries) = self.home(name).inbox(name, 0);
        (gap, entries.into_iter().map(|(_, text)| text).filter(|text| !text.starts_with('<')).collect())
    }
}

fn numbered(messages: &[(u64, &str)]) -> Vec<(u64, String)> {
    messages.iter().map(|(seq, text)| (*seq, (*text).to_owned())).collect()
}

#[test]
fn conversation_goes_on_behind_what_another_cell_has_seen_and_its_devices_start_over_once() {
    let (mut regions, anna, bert) = pair(small());
    regions.say(&anna, &bert, &["kept"]);
    let backups = [(); 2].map(|()| back_up(&regions.cells[0]));
    regions.say(&bert, &anna, &["lost", "lost, too"]);
    regions.isolate(0);
    regions.say(&bert, &anna, &["queued"]);
    let [first, second] = backups;
    assert_eq!(regions.restore(0, first), Report { conversations: 1, ..Report::default() });

    regions.say(&anna, &bert, &["new"]);
    assert_eq!(
        regions.cells[0].history(&anna, &bert, 2),
        numbered(&[(1, "kept"), (4, "queued"), (5, "new")])
    );
    for name in [&anna, &bert] {
        assert_eq!(regions.news(name), (Some((1, ERA_OFFSETS)), vec!["queued".to_owned(), "new".to_owned()]));
        let sync = |after| Request::ReadInbox { after: Offset(after), check: CursorCheck::Claimed(None) };
        assert_eq!(refused(regions.ask(name, sync(1))), Some(ErrorCode::CursorInvalid));
        regions.home(name).restart();
        assert_eq!(refused(regions.ask(name, sync(ERA_OFFSETS))), None);
    }

    regions.restore(0, second);
    regions.say(&anna, &bert, &["last"]);
    assert_eq!(regions.cells[0].history(&anna, &bert, 2), numbered(&[(1, "kept"), (6, "last")]));
    assert_eq!(regions.news(&bert), (Some((1, 2 * ERA_OFFSETS)), vec!["last".to_owned()]));
}

fn standing(regions: &mut Regions, name: &str, group: ConversationId) -> Option<MembershipStatus> {
    let list = regions.home(name).list(name, 10);
    list.iter().find(|item| item.conversation == group).map(|item| item.standing)
}

#[test]
fn lost_acceptance_leaves_an_invitation_and_a_lost_invitation_no_membership() {
    let (mut regions, anna, bert) = pair(small());
    let carl = regions.user_in(1, "carl");
    let tea = group(&mut regions, &anna, &[&carl]);
    sent(change(&mut regions, &anna, tea, &format!("invite {bert}"))).unwrap();
    let backup = back_up(&regions.cells[0]);
    sent(change(&mut regions, &bert, tea, "accept")).unwrap();
    for what in ["remove", "invite"] {
        sent(change(&mut regions, &anna, tea, &format!("{what} {carl}"))).unwrap();
    }
    regions.pass(1_000);
    assert_eq!(regions.restore(0, backup).removals, 1);
    let listed = [&bert, &carl].map(|name| standing(&mut regions, name, tea));
    assert_eq!(listed, [MembershipStatus::Invited, MembershipStatus::Gone].map(Some));
    assert!(sent(change(&mut regions, &bert, tea, "accept")).is_ok());
}

#[test]
fn list_that_a_user_has_taken_away_tells_of_lost_seqs_and_groups() {
    let (mut regions, anna, bert) = pair(small());
    let carl = regions.user_in(0, "carl");
    let backup = back_up(&regions.cells[0]);
    let lost_group = group(&mut regions, &anna, &[&carl]);
    let other_group = group(&mut regions, &bert, &[&anna]);
    regions.say(&anna, &carl, &["one", "two"]);
    regions.move_home(&anna, 1);
    assert_eq!(regions.restore(0, backup).conversations, 2);
    let listed = [lost_group, other_group].map(|group| standing(&mut regions, &anna, group));
    assert_eq!(listed, [MembershipStatus::Gone, MembershipStatus::Member].map(Some));
    regions.say(&carl, &anna, &["new"]);
    assert_eq!(regions.cells[0].history(&carl, &anna, 10), numbered(&[(3, "new")]));
}

#[test]
fn removal_that_another_cell_has_seen_holds_and_a_lost_addition_shows_in_the_list() {
    let (mut regions, anna, bert) = pair(small());
    let (carl, dora, emil) =
        (regions.user_in(0, "carl"), regions.user_in(1, "dora"), regions.user_in(0, "emil"));
    let tea = group(&mut regions, &anna, &[&bert, &carl, &emil]);
    let backup = back_up(&regions.cells[0]);
    for (who, what) in
        [(&anna, format!("remove {carl}")), (&anna, format!("add {dora}")), (&anna, "leave".to_owned())]
    {
        sent(change(&mut regions, who, tea, &what)).unwrap();
    }
    let lost_group = group(&mut regions, &emil, &[&bert]);
    assert_eq!(regions.restore(0, backup), Report { conversations: 2, removals: 2, ..Report::default() });

    for name in [&anna, &carl, &dora] {
        let send = Request::SendMessage(to_group(regions.id(), tea, "let me in"));
        regions.ask(name, send);
        assert_eq!(standing(&mut regions, name, tea), Some(MembershipStatus::Gone), "{name}");
    }
    assert_eq!(standing(&mut regions, &bert, lost_group), Some(MembershipStatus::Gone));
    assert_eq!(regions.cells[0].say(&emil, tea, "secret").unwrap().seq, Seq(5));
    regions.pass(1_000);
    let got = [&anna, &bert, &carl, &dora].map(|name| regions.news(name).1.len());
    assert_eq!(got, [0, 1, 0, 0]);
    assert_eq!(regions.cells[0].history_of(&carl, Target::Group(tea), 10).len(), 1);
    assert!(sent(change(&mut regions, &bert, tea, &format!("remove {emil}"))).is_ok(), "the new owner");
}

#[test]
fn lists_of_the_restored_cell_show_what_has_happened_elsewhere_however_much_that_is() {
    let (mut regions, anna, bert) =
        pair(WorkerLimits { group_members_max: 2_000, ..WorkerLimits::default() });
    let backup = back_up(&regions.cells[1]);
    let crowd =
        Vec::from_iter((0..2 * REJOIN_SCAN_ROWS).map(|number| regions.user_in(1, &format!("c{number}-"))));
    let hall = group(&mut regions, &anna, &Vec::from_iter(crowd.iter().map(String::as_str)));
    regions.say(&anna, &bert, &["one", "two"]);
    regions.ask(&bert, Request::BlockUser(BlockUser { user: user(&anna), on: true }));
    regions.pass(1_000);
    regions.restore(1, backup);

    let list = regions.cells[1].list(&bert, 10);
    assert_eq!(
        Vec::from_iter(list.iter().map(|it| (it.last_seq, it.unread, it.flags))),
        [(Seq(2), 2, Flags::BLOCKED)]
    );
    for name in &crowd {
        assert_eq!(regions.cells[1].list(name, 10)[0].conversation, hall, "{name}");
    }
}

#[test]
fn users_who_have_moved_since_the_backup_keep_their_latest_homes_and_their_keys() {
    let mut regions = Regions::new(3, small());
    let (anna, bert, carl) =
        (regions.user_in(0, "anna"), regions.user_in(1, "bert"), regions.user_in(0, "carl"));
    regions.call(0, &bert, invitation("Bert Brown"));
    set_up(regions.home(&bert), &bert);
    regions.say(&carl, &bert, &["hello"]);
    regions.say(&carl, &anna, &["hello"]);
    let backup = back_up(&regions.cells[0]);
    regions.move_home(&anna, 1);
    regions.move_home(&anna, 2);
    regions.move_home(&bert, 0);
    assert_eq!(regions.restore(0, backup).fetched_users, 1);

    assert_eq!([&anna, &bert].map(|name| regions.status(name, None).home.cell), [CellId(2), CellId(0)]);
    assert_eq!(shown(regions.ask(&bert, read_backup())), "root");
    assert_eq!(regions.proposed(0, "bro"), [bert.as_str()]);
    for name in [&anna, &bert] {
        regions.say(&carl, name, &["again"]);
        assert_eq!(regions.news(name).1, ["again"]);
    }
    regions.move_home(&anna, 0);
    assert_eq!(regions.news(&anna).1, ["again"]);
}

/// Returns two cells, and a user with keys and a chat who has moved from cell 1 to cell 0. The backup of cell 0 is older.
fn after_a_move() -> (Regions, String, MemoryEngine) {
    let (mut regions, anna, bert) = pair(small());
    set_up(regions.home(&bert), &bert);
    regions.say(&anna, &bert, &["hello"]);
    let backup = back_up(&regions.cells[0]);
    regions.move_home(&bert, 0);
    (regions, bert, backup)
}

fn assert_has_keys_and_chat(regions: &mut Regions, name: &str) {
    assert_eq!(shown(regions.ask(name, read_backup())), "root");
    assert_eq!(regions.home(name).list(name, 10).len(), 1);
}

#[test]
fn fetched_user_can_be_added_by_the_signed_prekey_only() {
    let (mut regions, bert, backup) = after_a_move();
    assert_eq!(regions.restore(0, backup).fetched_users, 1);
    let carl = regions.user_in(1, "carl");
    assert_eq!(shown(regions.ask(&carl, claim(&bert))), "signed");
}

#[test]
fn user_outlasts_the_loss_of_the_home_at_every_moment_of_a_move_back() {
    let mut homes = Vec::new();
    for steps in 0..4 {
        let (mut regions, bert, backup) = after_a_move();
        regions.order_move(&bert, 1);
        regions.pass(steps * DELAY_MS);
        regions.isolate(0);
        regions.cells[1].restart_without_cache();
        assert_eq!(regions.restore(0, backup).lost_users, [], "after {steps} steps");
        let home = usize::from(regions.status(&bert, None).home.cell.0);
        regions.await_move(&bert, home);
        assert_has_keys_and_chat(&mut regions, &bert);
        homes.push(home);

        regions.move_home(&bert, 1);
        assert_has_keys_and_chat(&mut regions, &bert);
        regions.step(HOME_KEPT_MS);
        regions.move_home(&bert, 0);
        regions.step(HOME_KEPT_MS);
        regions.pass(1_000);
        assert_eq!(rows_of(&mut regions.cells[1], &bert), 1, "only the home row stays");
    }
    assert_eq!([homes.first(), homes.last()], [Some(&0), Some(&1)], "the moments span the whole move");
}

#[test]
fn spare_copy_outlasts_a_cancelled_move_back_and_is_deleted_at_its_time() {
    for is_late in [false, true] {
        let (mut regions, bert, backup) = after_a_move();
        regions.order_move(&bert, 1);
        regions.order_move(&bert, 0);
        regions.await_move(&bert, 0);
        if is_late {
            regions.step(HOME_KEPT_MS);
            regions.pass(1_000);
            assert_eq!(rows_of(&mut regions.cells[1], &bert), 1, "only the home row stays");
        } else {
            assert_eq!(regions.restore(0, backup).fetched_users, 1);
            assert_has_keys_and_chat(&mut regions, &bert);
        }
    }
}

#[test]
fn spare_copy_that_has_lost_rows_is_not_taken_for_a_whole_one() {
    let (mut regions, bert, backup) = after_a_move();
    regions.order_move(&bert, 1);
    regions.pass(DELAY_MS);
    regions.isolate(0);
    give_up(&mut regions.cells[1], Table::UserKeys).unwrap();
    let report = regions.restore(0, backup);
    assert_eq!((report.fetched_users, report.lost_users), (0, vec![user(&bert)]));
}

#[test]
fn repair_refuses_to_give_up_forwards_to_another_cell_and_names_the_way_out() {
    let (mut regions, anna, bert) = pair(small());
    regions.isolate(0);
    regions.say(&anna, &bert, &["on its way"]);
    let refusal = give_up(&mut regions.cells[0], Table::Pending).unwrap_err().to_string();
    assert!(refusal.contains("iris restore BACKUPS"), "{refusal}");
}

/// Loses all runs of a table, and repairs the cell.
fn give_up(world: &mut World, table: Table) -> Result<(), StoreError> {
    world.settle();
    let engine = world.engine.engine();
    let runs = iris_worker::runs(&engine).unwrap().into_iter().filter(|run| run.table == table);
    engine.runs.drop_runs(&Vec::from_iter(runs.map(|run| run.name))).unwrap();
    let repair = GiveUp::prepare(&engine, world.count(), &BTreeSet::new(), ([99; 32], Timestamp(world.now)));
    repair?.commit(&engine)?;
    world.restart_without_cache();
    Ok(())
}

#[test]
fn list_in_a_spare_copy_tells_of_lost_seqs() {
    let (mut regions, anna, _) = pair(small());
    let carl = regions.user_in(0, "carl");
    let backup = back_up(&regions.cells[0]);
    regions.say(&anna, &carl, &["one", "two"]);
    regions.move_home(&anna, 1);
    regions.move_home(&anna, 0);
    regions.order_move(&anna, 1);
    regions.pass(DELAY_MS);
    assert_eq!(regions.restore(0, backup).fetched_users, 1);
    regions.say(&carl, &anna, &["new"]);
    assert_eq!(regions.cells[0].history(&carl, &anna, 10), numbered(&[(3, "new")]));
}

#[test]
fn restored_cell_keeps_its_spare_copy_as_long_as_the_rows_of_any_user_who_has_left() {
    let (mut regions, bert, old_backup) = after_a_move();
    regions.step(HOME_KEPT_MS - 60_000);
    regions.order_move(&bert, 1);
    regions.pass(2 * DELAY_MS);
    let backup = back_up(&regions.cells[1]);
    regions.await_move(&bert, 1);
    regions.move_home(&bert, 0);
    regions.restore(1, backup);
    regions.step(120_000);
    regions.pass(1_000);
    assert_eq!(regions.restore(0, old_backup).lost_users, []);
    assert_has_keys_and_chat(&mut regions, &bert);
}

#[test]
fn backup_from_the_middle_of_a_move_back_has_the_user_in_its_spare_copy() {
    let (mut regions, bert, _) = after_a_move();
    regions.order_move(&bert, 1);
    regions.pass(2 * DELAY_MS);
    let backup = back_up(&regions.cells[1]);
    regions.await_move(&bert, 1);
    regions.step(HOME_KEPT_MS);
    regions.pass(1_000);
    assert_eq!(regions.restore(1, backup).lost_users, []);
    assert_has_keys_and_chat(&mut regions, &bert);
}

#[test]
fn user_whose_former_home_has_deleted_the_rows_is_named_and_has_no_valid_token() {
    let (mut regions, _, bert) = pair(small());
    set_up(regions.home(&bert), &bert);
    let backup = back_up(&regions.cells[0]);
    regions.move_home(&bert, 0);
    regions.step(HOME_KEPT_MS);
    regions.pass(1_000);
    let login = regions.cells[0].login(&bert, "d");
    assert_eq!(regions.restore(0, backup).lost_users, [user(&bert)]);
    assert_eq!(refused(regions.cells[0].attach_as(session(&bert), login)), Some(ErrorCode::TokenRevoked));
}

#[test]
fn lost_message_that_arrives_after_the_rejoin_becomes_a_gap() {
    let mut regions = Regions::new(3, small());
    let (anna, bert) = (regions.user_in(0, "anna"), regions.user_in(1, "bert"));
    regions.say(&anna, &bert, &["kept"]);
    let backup = back_up(&regions.cells[0]);
    regions.move_home(&bert, 2);
    regions.cut_both_ways(1, 2);
    regions.say(&anna, &bert, &["lost"]);
    regions.restore(0, backup);
    regions.say(&anna, &bert, &["new"]);
    assert_eq!(regions.news(&bert), (Some((1, ERA_OFFSETS + 2)), vec!["new".to_owned()]));
}

#[test]
fn repeated_request_gets_the_result_of_a_message_that_is_older_than_the_lost_ones() {
    let (mut regions, anna, bert) = pair(small());
    let send = message(regions.id(), &anna, "kept");
    regions.queue(&bert, send.clone());
    regions.pass(1_000);
    let backup = back_up(&regions.cells[0]);
    regions.say(&anna, &bert, &["lost"]);
    regions.restore(0, backup);
    regions.queue(&bert, send);
    regions.pass(1_000);
    let (gap, entries) = regions.home(&bert).inbox(&bert, 0);
    assert_eq!((gap, entries.len()), (Some((1, ERA_OFFSETS)), 1));
}

#[test]
fn rejoin_ends_if_a_core_with_the_former_data_reaches_another_cell() {
    let (mut regions, anna, bert) = pair(small());
    let backup = back_up(&regions.cells[0]);
    let result = regions.try_rejoin(0, &backup, &mut |regions| {
        let send = Request::SendMessage(message(regions.id(), &bert, "I am still here"));
        assert!(matches!(regions.ask(&anna, send), Answer::Sent(_)));
        regions.pass(1_000);
    });
    assert!(matches!(result, Err(RejoinError::FormerCoreRuns(CellId(1)))), "{result:?}");
}

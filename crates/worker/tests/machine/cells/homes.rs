//! Homes that move between cells: the rows that go along, the order of entries, and the homes of conversations.

use bytes::Bytes;
use iris_tables::{BlockError, BlockKind, Blocks, Direction, Limit, Manifest, RunSet, Table, unpack};
use iris_types::request::{Answer, MarkRead, Request};
use iris_types::{BlockRef, CellId, ErrorCode, Seq, Timestamp};
use iris_worker::{AdminAnswer, AdminCommand, AdminId, Input, Revocation, Revoked, WorkerLimits};

use super::regions::{DELAY_MS, Regions};
use super::{group, history};
use crate::user_keys::{back_up, claim, read_backup, read_list, set_up, shown};
use crate::world::{World, creation, refused, sent, session, small, to_group, user};

/// Returns three cells, and users of the first two. Their conversation is at home with the first.
fn three_cells(limits: WorkerLimits) -> (Regions, String, String) {
    let regions = Regions::new(3, limits);
    let (anna, bert) = (regions.user_in(0, "anna"), regions.user_in(1, "bert"));
    (regions, anna, bert)
}

/// Returns the texts of the messages in a user's inbox, without other entries.
fn messages(regions: &mut Regions, name: &str) -> Vec<String> {
    regions.texts(name).into_iter().filter(|text| !text.starts_with('<')).collect()
}

/// Returns the number of a user's rows in a cell, without inbox entries, which stay until they expire.
pub(super) fn rows_of(world: &mut World, name: &str) -> usize {
    struct Stored(iris_store::Engine);
    impl Blocks for Stored {
        fn read(&self, blocks: &[BlockRef], _: BlockKind) -> Vec<Result<Bytes, BlockError>> {
            self.0.runs.get(blocks).into_iter().map(|block| Ok(unpack(&block.unwrap()).unwrap())).collect()
        }
    }
    world.settle();
    let stored = Stored(world.engine.engine());
    let runs = RunSet::open(Manifest::default().change(&[], iris_worker::runs(&stored.0).unwrap()));
    let (from, to) = (format!("{name}\0"), format!("{name}\x01"));
    let limit = Limit { rows: usize::MAX, bytes: usize::MAX };
    let count = |table| {
        runs.scan(table, from.as_bytes(), to.as_bytes(), Direction::Forward, limit, &stored).unwrap().len()
    };
    [Table::Users, Table::UserKeys, Table::ConversationLists].map(count).iter().sum()
}

fn passed_on(regions: &Regions) -> u64 {
    regions.cells.iter().map(|world| world.statistics(|all| all.forwards_passed_on)).sum()
}

#[test]
fn user_moves_with_inbox_list_keys_and_revocations_and_leaves_no_rows_behind() {
    let (mut regions, anna, bert) = three_cells(small());
    set_up(regions.home(&bert), &bert);
    let long = "x".repeat(20_000);
    let texts: Vec<String> = (0..150).map(|number| number.to_string()).chain([long]).collect();
    texts.iter().for_each(|text| drop(regions.send(&anna, &bert, text)));
    regions.pass(1_000);
    regions.ask(&bert, Request::MarkRead(MarkRead { target: user(&anna).into(), up_to: Seq(7) }));
    regions.home(&bert).revoke(AdminCommand::RevokeToken {
        user: user(&bert),
        token: [2; 16],
        expires_at: Timestamp(u64::MAX >> 16),
    });
    regions.pass(20_000);
    let before = (regions.texts(&bert), regions.home(&bert).list(&bert, 10));

    regions.move_home(&bert, 2);
    assert_eq!(regions.cells[1].closed, [(session(&bert), ErrorCode::Unavailable)]);
    regions.cut = vec![(0, 2), (2, 0), (1, 2), (2, 1)];
    regions.cells[2].restart_without_cache();
    assert_eq!((regions.texts(&bert), regions.home(&bert).list(&bert, 10)), before);
    assert_eq!(shown(regions.ask(&bert, read_backup())), "root");
    let mut login = regions.cells[2].login(&bert, "d");
    login.token.id = [2; 16];
    assert_eq!(refused(regions.cells[2].attach_as(session(&bert), login)), Some(ErrorCode::TokenRevoked));
    regions.heal();
    assert_eq!(shown(regions.ask(&anna, read_list(&bert))), "first");
    let rows_in = |regions: &mut Regions, cell: usize| rows_of(&mut regions.cells[cell], &bert);
    assert!(rows_in(&mut regions, 2) > 15);
    assert!(rows_in(&mut regions, 1) > 15, "for a restore of the new home");
    regions.cells[1].restart();
    regions.step(iris_server_limits::HOME_KEPT_MS);
    regions.pass(1_000);
    assert_eq!(rows_in(&mut regions, 1), 1, "the row with the home");
}

#[test]
fn every_cell_redirects_a_login_to_the_home_and_an_earlier_login_is_not_accepted_there_again() {
    let (mut regions, _, bert) = three_cells(small());
    let login = regions.cells[1].login(&bert, "d");
    for (home, others) in [(1, [0, 2]), (2, [0, 1])] {
        regions.move_home(&bert, home);
        for cell in others {
            regions.cells[cell]
                .tell_user(&bert, Input::Attach { session: session(&bert), login: login.clone() });
            assert_eq!(regions.cells[cell].redirects.pop(), Some((session(&bert), CellId(home as u16))));
        }
    }
    assert_eq!(refused(regions.cells[2].attach_as(session(&bert), login)), Some(ErrorCode::StaleTimestamp));
    assert!(matches!(regions.cells[2].attach(&bert), Answer::Attached(_)));
}

/// The way through the old home takes two delays, and the new way none.
#[test]
fn entries_keep_their_order_while_a_home_moves_there_and_back_and_take_the_short_way_after_a_pause() {
    let (mut regions, anna, bert) = three_cells(WorkerLimits::default());
    let (mut texts, long) = (Vec::new(), "x".repeat(5_000));
    for to in [0, 2, 1, 0] {
        regions.order_move(&bert, to);
        for _ in 0..100 {
            texts.push(format!("{}{long}", texts.len()));
            assert_eq!(refused(regions.send(&anna, &bert, &texts[texts.len() - 1])), None);
            regions.step(20);
        }
        regions.await_move(&bert, to);
    }
    // A conversation hears of a move with its next message.
    texts.push("last on the old way".to_owned());
    regions.send(&anna, &bert, "last on the old way");
    regions.pass(3_000);
    let before = passed_on(&regions);
    assert!(before > 100, "{before}");
    regions.cut = vec![(0, 1), (0, 2)];
    texts.push("direct".to_owned());
    regions.send(&anna, &bert, "direct");
    let shortened =
        |texts: Vec<String>| texts.iter().map(|text| text.replace(&long, "+")).collect::<Vec<_>>();
    assert_eq!(shortened(messages(&mut regions, &bert)), shortened(texts));
    assert_eq!(passed_on(&regions), before);
}

#[test]
fn rows_that_change_during_the_copy_arrive_and_a_prekey_that_was_given_out_does_not_come_back() {
    let (mut regions, anna, bert) = three_cells(small());
    set_up(regions.home(&bert), &bert);
    // These rows fill the window, so the copy waits for confirms.
    (2..40).for_each(|number| {
        drop(regions.ask(&bert, back_up(100 * number..100 * number + 20, &"k".repeat(400))))
    });
    let carl = regions.user_in(1, "carl");
    regions.order_move(&bert, 2);
    while regions.status(&bert, None).rows_copied == 0 {
        regions.step(10);
    }
    regions.cut.push((2, 1));
    assert_eq!(shown(regions.ask(&carl, claim(&bert))), "0");
    regions.pass(1_000);
    assert_eq!(regions.status(&bert, None).moving_to, Some(CellId(2)));
    regions.heal();
    regions.await_move(&bert, 2);
    assert_eq!(shown(regions.ask(&anna, claim(&bert))), "1");
    // The first home has had that prekey, and must not have kept it.
    regions.move_home(&bert, 1);
    assert_eq!(shown(regions.ask(&carl, claim(&bert))), "2");
}

#[test]
fn move_outlasts_restarts_of_both_cells_at_every_step() {
    for steps in 0..8 {
        let (mut regions, anna, bert) = three_cells(small());
        regions.send(&anna, &bert, "before");
        regions.order_move(&bert, 2);
        regions.pass(steps * DELAY_MS / 2 + 10);
        regions.cells.iter_mut().for_each(|world| world.restart());
        regions.send(&anna, &bert, "after");
        regions.await_move(&bert, 2);
        assert_eq!(messages(&mut regions, &bert), ["before", "after"], "after {steps} steps");
    }
}

#[test]
fn user_is_served_while_a_cut_holds_the_move_up_and_stays_if_it_is_cancelled() {
    let (mut regions, anna, bert) = three_cells(small());
    regions.home(&bert).attach(&bert);
    regions.cut.push((2, 1));
    regions.order_move(&bert, 2);
    regions.send(&anna, &bert, "one");
    regions.pass(5_000);
    assert_eq!(regions.order_move(&bert, 1).moving_to, None);
    regions.heal();
    assert_eq!(
        (messages(&mut regions, &bert), regions.status(&bert, None).home.version),
        (vec!["one".to_owned()], 0)
    );
    assert_eq!(regions.cells[1].closed, []);
    regions.cells.iter().for_each(|world| assert_eq!(world.statistics(|all| all.homes_moving), 0));
}

#[test]
fn late_copy_of_an_order_moves_nobody_and_the_directory_cannot_move() {
    let (mut regions, _, bert) = three_cells(small());
    regions.move_home(&bert, 2);
    let order = Some(iris_worker::MoveOrder { to: CellId(0), version: 0 });
    assert_eq!(regions.status(&bert, order).moving_to, None);
    let other = CellId((regions.cells[0].cells.of_user(&user("directory")).0 + 1) % 3);
    for (name, to) in [("directory", other), ("somebody", CellId(3))] {
        let command =
            AdminCommand::Home { user: user(name), order: Some(iris_worker::MoveOrder { to, version: 0 }) };
        regions.cells[0].tell(0, Input::Admin { id: AdminId(1), command });
        regions.pass(1_000);
        assert_eq!(regions.cells[0].admin.pop(), Some(AdminAnswer::Refused(ErrorCode::NotAllowed.into())));
    }
}

#[test]
fn users_with_chosen_homes_have_their_conversations_there_and_no_message_passes_their_first_homes() {
    let (mut regions, anna, bert) = three_cells(small());
    [&anna, &bert].into_iter().for_each(|name| regions.move_home(name, 2));
    assert!(matches!(regions.send(&bert, &anna, "first"), Answer::Queued(_)));
    regions.pass(1_000);
    let group = group(&mut regions, &bert, &[&anna]);
    regions.cut = vec![(0, 2), (2, 0), (1, 2), (2, 1)];
    regions.cells[2].restart();
    assert_eq!(sent(regions.send(&anna, &bert, "second")).unwrap().seq, Seq(2));
    assert_eq!(regions.home(&anna).say(&anna, group, "third").unwrap().seq, Seq(2));
    assert_eq!(messages(&mut regions, &bert), ["first", "second", "third"]);
    assert!(
        matches!(regions.ask(&bert, history(user(&anna).into())), Answer::HistoryPage(page) if page.entries.len() == 2)
    );
    assert_eq!(passed_on(&regions), 0);
}

#[test]
fn new_home_finds_the_groups_of_a_user_and_a_repeated_creation_makes_no_second_one() {
    let (mut regions, anna, bert) = three_cells(small());
    let create = creation(regions.id(), iris_types::Policy::ADMINS_ADD, &[&anna]);
    let created = sent(regions.ask(&bert, Request::CreateGroup(create.clone()))).unwrap();
    regions.move_home(&bert, 2);
    assert_eq!(sent(regions.ask(&bert, Request::CreateGroup(create))), Ok(created));
    regions.cut.push((2, 1));
    let send = to_group(regions.id(), created.conversation, "hello");
    // The third cell knows the home of the group, too.
    assert!(matches!(regions.ask(&bert, Request::SendMessage(send)), Answer::Queued(_)));
    let invented = iris_types::ConversationId([9; 16]);
    assert_eq!(refused(regions.ask(&bert, history(invented.into()))), Some(ErrorCode::Unavailable));
    regions.heal();
    assert_eq!(refused(regions.ask(&bert, history(invented.into()))), Some(ErrorCode::NotMember));
    assert_eq!(
        (messages(&mut regions, &anna), messages(&mut regions, &bert)),
        (vec!["hello".to_owned()], vec!["hello".to_owned()])
    );
}

#[test]
fn commands_of_operators_follow_a_user_even_from_a_cell_that_has_not_heard_of_the_move() {
    let (mut regions, _, bert) = three_cells(small());
    regions.cut.push((2, 0));
    regions.move_home(&bert, 2);
    regions.cells[2].attach(&bert);
    regions.cells[0]
        .tell(0, Input::Admin { id: AdminId(1), command: AdminCommand::RevokeUser { user: user(&bert) } });
    regions.pass(2 * DELAY_MS + 50);
    assert_eq!(regions.cells[2].closed, [(session(&bert), ErrorCode::TokenRevoked)]);
}

/// A restore repeats revocations while no other cell can be reached.
#[test]
fn repetition_of_a_revocation_does_not_follow_a_user_who_has_left() {
    let (mut regions, _, bert) = three_cells(small());
    regions.move_home(&bert, 2);
    regions.cut = vec![(1, 0), (1, 2)];
    let revocation = Revocation { user: user(&bert), at: Timestamp(1), revoked: Revoked::AllTokens };
    regions.cells[1].revoke(AdminCommand::Repeat(revocation));
    assert_eq!(regions.cells[1].admin.pop(), Some(AdminAnswer::Done));
}

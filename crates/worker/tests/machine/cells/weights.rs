//! Weights that place new users in added cells, and the cells that are told of a new conversation.

use iris_types::request::{Answer, Request};
use iris_types::{CellId, Monotonic};
use iris_vnode::account::{AccountAnswer, AccountCall, CellCall, CellRow, UserCursor, Weights};
use iris_worker::{AdminAnswer, AdminCommand, WorkerLimits};

use super::directory::invitation;
use super::regions::Regions;
use crate::world::{message, refused, user};

/// Returns cells of which all but the first were added, and the equal weights that the first has.
fn grown(count: u16) -> (Regions, Weights) {
    let mut regions = Regions::new(count, WorkerLimits::default());
    for world in &mut regions.cells {
        world.cells = world.cells.with_added(count - 1).unwrap();
        world.start(2);
    }
    let weights = Weights { cells: (0..count).map(|cell| (CellId(cell), 1)).collect() };
    in_cell(&mut regions, 0, CellCall::WriteRow { row: CellRow::Weights, value: weights.encode() });
    (regions, weights)
}

fn in_cell(regions: &mut Regions, cell: usize, call: CellCall) -> AccountAnswer {
    regions.call(cell, "any", AccountCall::InCell { cell: None, call })
}

fn home(weights: &Weights, name: &str) -> usize {
    weights.cell_of(&user(name)).unwrap().0.into()
}

fn name_in(weights: &Weights, cell: usize, prefix: &str) -> String {
    (0..).map(|number| format!("{prefix}{number}")).find(|name| home(weights, name) == cell).unwrap()
}

fn send(regions: &mut Regions, cell: usize, from: &str, to: &str) {
    let send = message(regions.id(), to, &"x".repeat(200));
    let id = regions.cells[cell].begin(from, send);
    regions.cells[cell].run();
    // A refusal would come at once.
    assert_eq!(regions.cells[cell].answer(id).and_then(refused), None);
}

#[test]
fn busiest_of_ten_cells_writes_at_most_a_fifth_of_the_log_for_new_users() {
    let (mut regions, weights) = grown(10);
    let names: Vec<String> = (0..200).map(|number| format!("user{number}")).collect();
    for name in &names {
        assert!(matches!(regions.cells[0].attach(name), Answer::Attached(_)));
    }
    regions.pass(1_500);
    for _ in 0..10 {
        for (from, to) in names.iter().zip(names.iter().cycle().skip(1)) {
            send(&mut regions, home(&weights, from), from, to);
        }
        regions.pass(500);
    }
    regions.pass(500);
    let bytes: Vec<u64> = regions.cells.iter().map(|world| world.statistics(|all| all.chunk_bytes)).collect();
    assert!(5 * bytes.iter().max().unwrap() <= bytes.iter().sum(), "{bytes:?}");
    assert_eq!(regions.cells.iter().map(|world| world.statistics(|all| all.sends)).sum::<u64>(), 2_000);
    for name in &names {
        let texts = regions.cells[home(&weights, name)].texts(name);
        assert_eq!(texts.iter().filter(|text| text.starts_with('x')).count(), 20, "{name}");
    }
}

#[test]
fn conversation_is_told_to_the_cells_of_its_members_and_to_another_one_with_its_first_message() {
    let (mut regions, weights) = grown(5);
    let (anna, bert) = (name_in(&weights, 1, "anna"), name_in(&weights, 2, "bert"));
    for name in [&anna, &bert] {
        regions.cells[0].attach(name);
    }
    regions.pass(2_000);
    let chunks = |regions: &Regions| [3, 4].map(|cell| regions.cells[cell].statistics(|all| all.chunks));
    let before = chunks(&regions);
    send(&mut regions, 1, &anna, &bert);
    regions.pass(2_000);
    assert_eq!(chunks(&regions), before);

    let arrives_without_first_home = |regions: &mut Regions, cell: usize| {
        regions.cut = (1..5).flat_map(|other| [(0, other), (other, 0)]).collect();
        let before = regions.cells[1].texts(&anna).len();
        send(regions, cell, &bert, &anna);
        regions.pass(1_000);
        let has_arrived = regions.cells[1].texts(&anna).len() > before;
        regions.heal();
        has_arrived
    };
    assert!(arrives_without_first_home(&mut regions, 2));
    regions.move_home(&bert, 3);
    assert!(!arrives_without_first_home(&mut regions, 3));
    assert!(arrives_without_first_home(&mut regions, 3));
}

#[test]
fn calls_about_a_new_account_succeed_at_each_moment_of_its_move_and_its_first_conversation_begins_at_the_new_home()
 {
    let (mut regions, weights) = grown(2);
    let anna = name_in(&weights, 1, "anna");
    regions.call(0, &anna, invitation("Anna"));
    let hello = message(regions.id(), &anna, "hello");
    assert!(matches!(regions.ask("zoe", Request::SendMessage(hello)), Answer::Queued(_)));
    let until = Monotonic(regions.cells[0].mono + 1_500);
    while Monotonic(regions.cells[0].mono) < until {
        assert!(matches!(regions.call(0, &anna, AccountCall::UpdateListing), AccountAnswer::Done { .. }));
        regions.step(10);
    }
    regions.await_move(&anna, 1);
    assert_eq!(regions.texts(&anna), ["hello"]);
    assert_eq!([0, 1].map(|cell| regions.cells[cell].statistics(|all| all.sends)), [0, 1]);
}

#[test]
fn user_of_an_earlier_login_stays_and_the_scan_finds_each_user_once() {
    let mut regions = Regions::new(2, WorkerLimits::default());
    let world = &mut regions.cells[0];
    (world.cells, world.vnodes) = (world.cells.with_added(1).unwrap(), 1);
    world.engine = iris_store::memory::MemoryEngine::new();
    world.start(1);
    let mut names: Vec<String> = (0..300).map(|number| format!("u{number}")).collect();
    names.iter().for_each(|name| drop(world.attach(name)));
    world.send("u1", "never.here", "only an inbox");
    let weights = Weights { cells: vec![(CellId(0), 0), (CellId(1), 1)] };
    in_cell(&mut regions, 0, CellCall::WriteRow { row: CellRow::Weights, value: weights.encode() });
    regions.cells[0].attach("u7");
    regions.cells[0].revoke(AdminCommand::Home { user: user("u7"), order: None });
    assert!(
        matches!(regions.cells[0].admin.pop(), Some(AdminAnswer::Home(status)) if status.moving_to.is_none())
    );

    let mut found = Vec::new();
    let mut from = UserCursor::default();
    loop {
        let AccountAnswer::Users { users, next } = in_cell(&mut regions, 0, CellCall::ScanUsers { from })
        else {
            panic!("no users")
        };
        found.extend(users.iter().map(ToString::to_string));
        let Some(name) = next else { break };
        from = UserCursor { vnode: 0, after: String::from_utf8(name.to_vec()).ok() };
    }
    names.sort();
    assert_eq!(found, names);
}

#[test]
fn cells_get_users_by_their_weights_and_a_new_one_takes_them_only_for_itself() {
    let before = Weights { cells: vec![(CellId(0), 1), (CellId(2), 3), (CellId(5), 0)] };
    let after = Weights { cells: vec![(CellId(0), 1), (CellId(2), 3), (CellId(5), 4)] };
    let mut counts = [0_u32; 6];
    for name in (0..8_000).map(|number| format!("user{number}")) {
        let cell = home(&after, &name);
        assert!(cell == 5 || cell == home(&before, &name));
        counts[cell] += 1;
    }
    let is_near = |(count, share): (&u32, u32)| count.abs_diff(share) <= 150;
    assert!(counts.iter().zip([1_000, 0, 3_000, 0, 0, 4_000]).all(is_near), "{counts:?}");
}

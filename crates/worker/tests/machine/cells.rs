//! Conversations with members in several cells: queued messages, cut links, and requests that are relayed.

mod directory;
mod files;
mod homes;
mod recipients;
mod regions;
mod rejoins;
mod removals;
mod weights;

use iris_server_limits::WATCH_LEASE_MS;
use iris_types::limits::ID_AHEAD_MS_MAX;
use iris_types::request::{
    Answer, BlockUser, HistoryFrom, MarkRead, ReadHistory, ReadReceipts, Request, SendMessage,
};
use iris_types::{
    ChangeGroup, ConversationId, Durability, ErrorCode, InboxItem, Policy, PresenceState, PresenceTarget,
    Seq, Target,
};
use iris_worker::{AdminAnswer, AdminCommand, AdminId, GroupCommand, Input, WorkerLimits};

use self::regions::{DELAY_MS, Regions};
use crate::hooks;
use crate::shared_ids::keep_first_format;
use crate::world::{DAY, change_of, creation, message, refused, sent, session, small, to_group, user};

/// Returns two cells and a user of each. Their conversation is at home with the first.
fn pair(limits: WorkerLimits) -> (Regions, String, String) {
    let regions = Regions::new(2, limits);
    let (anna, bert) = (regions.user_in(0, "anna"), regions.user_in(1, "bert"));
    (regions, anna, bert)
}

fn group(regions: &mut Regions, creator: &str, members: &[&str]) -> ConversationId {
    let create = creation(regions.id(), Policy::ADMINS_ADD, members);
    let group = sent(regions.ask(creator, Request::CreateGroup(create))).unwrap().conversation;
    regions.pass(1_000);
    group
}

fn change(regions: &mut Regions, who: &str, group: ConversationId, text: &str) -> Answer {
    let change = ChangeGroup { id: regions.id(), group, change: change_of(text) };
    regions.ask(who, Request::ChangeGroup(change))
}

fn history(with: Target) -> Request {
    Request::ReadHistory(ReadHistory { with, from: HistoryFrom::Latest, limit: 10 })
}

#[test]
fn message_to_another_cell_arrives_after_one_delay_and_its_result_after_two() {
    let (mut regions, anna, bert) = pair(small());
    assert!(matches!(regions.send(&bert, &anna, "one"), Answer::Queued(_)));
    regions.pass(DELAY_MS);
    assert_eq!((regions.texts(&anna), regions.texts(&bert)), (vec!["one".to_owned()], Vec::new()));
    assert_eq!(sent(regions.send(&anna, &bert, "two")).unwrap().seq, Seq(2));
    regions.pass(DELAY_MS);
    assert_eq!(regions.texts(&bert), ["one", "<sent 1>", "two"]);
    let Answer::HistoryPage(page) = regions.ask(&bert, history(user(&anna).into())) else {
        panic!("no page")
    };
    assert_eq!(page.entries.len(), 2);
}

#[test]
fn messages_outlast_a_cut_of_a_day_and_restarts_of_both_cells_in_one_order() {
    for cut in [vec![(0, 1)], vec![(1, 0)], vec![(0, 1), (1, 0)]] {
        let (mut regions, anna, bert) = pair(small());
        regions.cut = cut;
        let mut previous = None;
        for round in 0..3 {
            let send = SendMessage { previous, ..message(regions.id(), &anna, &format!("b{round}")) };
            previous = Some(send.id);
            // The second copy stands for a repetition after a lost answer.
            (0..2).for_each(|_| regions.queue(&bert, send.clone()));
            sent(regions.send(&anna, &bert, &format!("a{round}"))).unwrap();
            regions.pass(2_000);
            regions.step(DAY / 3);
            regions.cells.iter_mut().for_each(|world| world.restart());
        }
        regions.heal();
        let mut seen = regions.texts(&bert);
        assert_eq!(seen.extract_if(.., |text| text.starts_with("<sent")).count(), 6);
        assert_eq!(seen, regions.texts(&anna));
        seen.sort_by_key(|text| text.starts_with('b'));
        assert_eq!(seen, ["a0", "a1", "a2", "b0", "b1", "b2"]);
        regions.cells.iter().for_each(|world| assert_eq!(world.statistics(|all| all.cell_queue_bytes), 0));
    }
}

#[test]
fn message_that_has_waited_seven_days_expires_and_a_younger_one_is_sent() {
    let (mut regions, anna, bert) = pair(small());
    regions.cut_both_ways(0, 1);
    for (text, days) in [("old", 2), ("young", 6)] {
        regions.send(&bert, &anna, text);
        regions.step(days * DAY);
    }
    regions.heal();
    assert_eq!(regions.texts(&bert), ["<expired>", "young", "<sent 1>"]);
}

/// After `id_too_old` a client sends a message again with a new id, unless it finds it in the history.
#[test]
fn only_the_home_refuses_an_id_as_too_old() {
    let (mut regions, anna, bert) = pair(small());
    let send = message(regions.id(), &anna, "old");
    regions.cut_both_ways(0, 1);
    regions.queue(&bert, send.clone());
    regions.step(8 * DAY);
    let repeat = |regions: &mut Regions| refused(regions.ask(&bert, Request::SendMessage(send.clone())));
    assert_eq!(repeat(&mut regions), Some(ErrorCode::Unavailable));
    regions.heal();
    assert_eq!(repeat(&mut regions), Some(ErrorCode::IdTooOld));
}

#[test]
fn read_that_needs_a_silent_cell_is_refused_at_once_and_messages_are_still_queued() {
    let (mut regions, anna, bert) = pair(small());
    regions.send(&bert, &anna, "one");
    regions.pass(1_000);
    regions.cut_both_ways(0, 1);
    regions.home(&bert).tell_all(|| Input::SilentCells([iris_types::CellId(0)].into()));
    let read = || history(user(&anna).into());
    assert_eq!(refused(regions.home(&bert).ask(&bert, read())), Some(ErrorCode::Unavailable));
    assert!(matches!(regions.send(&bert, &anna, "two"), Answer::Queued(_)));
    regions.home(&bert).tell_all(|| Input::SilentCells([].into()));
    regions.heal();
    assert!(matches!(regions.ask(&bert, read()), Answer::HistoryPage(page) if page.entries.len() == 2));
}

#[test]
fn full_queues_refuse_only_what_needs_them_and_drain_in_both_directions() {
    let (mut regions, anna, bert) = pair(WorkerLimits { cell_queue_bytes_max: 1_000, ..small() });
    regions.cut_both_ways(0, 1);
    let mut fill = |from: &str, to: &str| {
        (0..100).find(|_| refused(regions.send(from, to, "x")) == Some(ErrorCode::Busy)).unwrap()
    };
    let taken = fill(&anna, &bert) + fill(&bert, &anna);
    sent(regions.send(&bert, &bert, "local")).unwrap();
    regions.heal();
    let results = regions.texts(&bert);
    let count = |wanted: &str| results.iter().filter(|text| *text == wanted).count();
    assert!(count("x") > 20, "{results:?}");
    assert_eq!(
        count("x") + count("<busy>"),
        taken,
        "each message is sent, or its sender is told to repeat it"
    );
    assert_eq!(regions.texts(&anna).len(), count("x"));
}

#[test]
fn refused_message_is_not_accepted_as_a_later_copy() {
    let (mut regions, anna, bert) = pair(small());
    let block = |on| Request::BlockUser(BlockUser { user: user(&bert), on });
    assert_eq!(regions.ask(&anna, block(true)), Answer::Done);
    let send = message(regions.id(), &anna, "refused");
    regions.queue(&bert, send.clone());
    regions.pass(1_000);
    assert_eq!(regions.ask(&anna, block(false)), Answer::Done);
    regions.queue(&bert, send.clone());
    regions.pass(1_000);
    regions.cells[0].settle();
    regions.cells[1].settle();
    regions.cells[0].restart_without_cache();
    regions.queue(&bert, send);
    regions.send(&bert, &anna, "new");
    regions.pass(3_000);
    assert_eq!(
        regions.texts(&bert),
        ["<not_accepted>", "<not_accepted>", "<not_accepted>", "new", "<sent 1>"]
    );
}

#[test]
fn refusal_of_one_author_does_not_concern_others_with_the_same_id() {
    for is_refusal_first in [true, false] {
        let (mut regions, anna, bert) = pair(small());
        let stranger = regions.user_in(1, "carl");
        let group = group(&mut regions, &anna, &[&bert]);
        let send = to_group(regions.id(), group, "same");
        let mut authors = [&stranger, &bert];
        authors.rotate_left(usize::from(!is_refusal_first));
        let send_all = |regions: &mut Regions| {
            authors.iter().for_each(|author| regions.queue(author, send.clone()));
            regions.pass(3_000);
        };
        send_all(&mut regions);
        sent(change(&mut regions, &anna, group, &format!("add {stranger}"))).unwrap();
        send_all(&mut regions);
        regions.cells.iter_mut().for_each(|world| world.settle());
        regions.cells[0].restart_without_cache();
        send_all(&mut regions);
        assert_eq!(sent(regions.ask(&anna, Request::SendMessage(send))).unwrap().seq, Seq(4));
        let count = |texts: Vec<String>, wanted: &str| texts.iter().filter(|text| *text == wanted).count();
        assert_eq!(count(regions.texts(&stranger), "<not_member>"), 3);
        assert_eq!(count(regions.texts(&bert), "<sent 2>"), 3);
        assert_eq!(count(regions.texts(&anna), "same"), 2);
    }
}

#[test]
fn refusal_in_the_first_format_replaces_no_message_and_holds_for_all_authors() {
    let (mut regions, anna, bert) = pair(small());
    regions.cells.iter_mut().for_each(keep_first_format);
    let stranger = regions.user_in(0, "carl");
    let group = group(&mut regions, &anna, &[&bert]);
    let [one, two] = ["one", "two"].map(|text| Request::SendMessage(to_group(regions.id(), group, text)));
    sent(regions.ask(&anna, one.clone())).unwrap();
    for request in [&one, &two] {
        assert_eq!(refused(regions.ask(&stranger, request.clone())), Some(ErrorCode::NotMember));
    }
    regions.cells[0].restart();
    assert_eq!(sent(regions.ask(&anna, one)).unwrap().seq, Seq(2));
    assert_eq!(refused(regions.ask(&anna, two)), Some(ErrorCode::NotMember));
}

#[test]
fn uncommitted_refusal_and_messages_of_others_with_its_id_do_not_replace_each_other() {
    let (mut regions, anna, bert) = pair(small());
    let stranger = regions.user_in(0, "carl");
    let group = group(&mut regions, &anna, &[&bert]);
    let send = to_group(regions.id(), group, "same");
    let rename = Request::ChangeGroup(ChangeGroup { id: send.id, group, change: change_of("rename x") });
    let home = regions.home(&anna);
    home.hold = vec!["append"];
    let refusal = home.begin(&stranger, send.clone());
    home.run();
    let renamed = home.begin_any(&anna, rename.clone());
    home.run();
    assert_eq!(home.answer(refusal), None);
    home.release();
    assert_eq!(refused(home.answer(refusal).unwrap()), Some(ErrorCode::NotMember));
    assert_eq!(sent(home.answer(renamed).unwrap()).unwrap().seq, Seq(2));
    sent(change(&mut regions, &anna, group, &format!("add {stranger}"))).unwrap();
    assert_eq!(refused(regions.ask(&stranger, Request::SendMessage(send))), Some(ErrorCode::NotMember));
    assert_eq!(sent(regions.ask(&anna, rename)).unwrap().seq, Seq(2));
}

#[test]
fn id_in_the_future_is_refused_by_the_home_and_not_accepted_later() {
    let (mut regions, anna, bert) = pair(small());
    let at = regions.cells[0].now + ID_AHEAD_MS_MAX + 5_000;
    let send = message(regions.cells[0].id_at(at), &anna, "early");
    assert_eq!(refused(regions.ask(&bert, Request::SendMessage(send.clone()))), Some(ErrorCode::IdInFuture));
    regions.step(10_000);
    regions.queue(&bert, send);
    regions.pass(1_000);
    assert_eq!(regions.texts(&bert), ["<id_too_old>"]);
}

/// The home does not store the refusal of an id that is so far ahead.
#[test]
fn lost_copy_of_an_id_in_the_future_is_not_repeated_after_its_refusal() {
    let (mut regions, anna, bert) = pair(small());
    let at = regions.cells[0].now + DAY;
    let send = message(regions.cells[0].id_at(at), &anna, "early");
    regions.cut_both_ways(0, 1);
    regions.home(&bert).begin(&bert, send.clone());
    regions.pass(100);
    regions.cut.clear();
    assert_eq!(refused(regions.ask(&bert, Request::SendMessage(send))), Some(ErrorCode::IdInFuture));
    regions.cells[0].now += DAY;
    regions.heal();
    assert_eq!(regions.texts(&anna), [""; 0]);
}

#[test]
fn group_is_at_home_with_its_creator_and_a_large_body_crosses_once_to_each_cell() {
    let mut regions = Regions::new(3, small());
    let creator = regions.user_in(1, "owner");
    let members: Vec<String> =
        (0..20).map(|number| regions.user_in(2 * (number % 2), &format!("m{number}-"))).collect();
    let group = group(&mut regions, &creator, &members.iter().map(String::as_str).collect::<Vec<_>>());
    regions.cells.iter_mut().for_each(|world| world.restart());
    regions.cut.push((1, 2));
    let text = "x".repeat(20_000);
    let send = to_group(regions.id(), group, &text);
    regions.queue(&members[0], send);
    regions.pass(1_000);
    let waiting = regions.cells[1].statistics(|all| all.cell_queue_bytes);
    assert!((20_000..21_000).contains(&waiting), "{waiting}");
    regions.heal();
    // Inboxes are read without the group's cell.
    regions.cut = vec![(0, 1), (1, 0), (2, 1), (1, 2)];
    regions.cells.iter_mut().for_each(|world| (world.settle(), world.restart_without_cache()).1);
    members.iter().for_each(|member| assert!(regions.texts(member).contains(&text), "{member}"));
    assert_eq!(refused(regions.ask(&members[1], history(group.into()))), Some(ErrorCode::Unavailable));
    regions.heal();
    assert!(sent(change(&mut regions, &members[1], group, "leave")).is_ok());
    assert_eq!(
        refused(change(&mut regions, &members[3], group, "rename other")),
        Some(ErrorCode::NotAllowed)
    );
}

#[test]
fn guaranteed_message_is_answered_by_its_home_and_not_queued() {
    let (mut regions, anna, bert) = pair(small());
    let send = SendMessage { durability: Durability::Guaranteed, ..message(regions.id(), &anna, "safe") };
    regions.cut.push((0, 1));
    assert_eq!(refused(regions.ask(&bert, Request::SendMessage(send.clone()))), Some(ErrorCode::Unavailable));
    regions.heal();
    let answer = sent(regions.ask(&bert, Request::SendMessage(send))).unwrap();
    assert_eq!((answer.seq, answer.durability), (Seq(1), Durability::Guaranteed));
}

#[test]
fn receipts_typing_and_presence_cross_cells() {
    let (mut regions, anna, bert) = pair(WorkerLimits::default());
    [&anna, &bert].into_iter().for_each(|name| drop(regions.home(name).attach(name)));
    regions.send(&anna, &bert, "one");
    regions.send(&bert, &anna, "two");
    regions.pass(1_000);
    regions.ask(&bert, Request::MarkRead(MarkRead { target: user(&anna).into(), up_to: Seq(1) }));
    regions.home(&bert).begin_any(&bert, Request::Typing { target: user(&anna).into(), on: true });
    regions.home(&anna).begin_any(&anna, Request::Typing { target: user(&bert).into(), on: true });
    regions.ask(&anna, Request::Watch(vec![PresenceTarget { user: user(&bert), group: None }]));
    regions.pass(2_000);
    let is_read =
        |item: &InboxItem| matches!(item, InboxItem::Receipt(receipt) if receipt.marks.read == Seq(1));
    assert!(regions.cells[0].pushes.iter().any(|(_, entry)| is_read(&entry.item)));
    assert_eq!((regions.cells[0].typings.len(), regions.cells[1].typings.len()), (1, 1));
    assert_eq!(regions.cells[0].presences.last().unwrap().1.state, PresenceState::Online);
    let read = ReadReceipts { target: user(&anna).into(), seq: Seq(2), after: None, limit: 10 };
    assert!(matches!(regions.ask(&bert, Request::ReadReceipts(read)), Answer::Receipts(_)));
}

#[test]
fn presence_behind_a_cut_is_unknown_until_the_cut_ends() {
    let (mut regions, anna, bert) = pair(WorkerLimits::default());
    [&anna, &bert].into_iter().for_each(|name| drop(regions.home(name).attach(name)));
    regions.send(&anna, &bert, "one");
    regions.send(&bert, &anna, "two");
    regions.pass(1_000);
    let watched = vec![PresenceTarget { user: user(&bert), group: None }];
    regions.ask(&anna, Request::Watch(watched.clone()));
    let told_within = |regions: &mut Regions, ms| {
        regions.pass(ms);
        regions.cells[0].presences.drain(..).map(|(_, presence)| presence.state).collect::<Vec<_>>()
    };
    assert_eq!(told_within(&mut regions, 2 * WATCH_LEASE_MS), [PresenceState::Online]);
    regions.cut_both_ways(0, 1);
    assert_eq!(told_within(&mut regions, WATCH_LEASE_MS + 1_000), [PresenceState::Hidden]);
    let answer = regions.ask(&anna, Request::ReadPresence(watched));
    assert!(matches!(&answer, Answer::Presence(all) if all[0].state == PresenceState::Hidden), "{answer:?}");
    regions.heal();
    assert_eq!(told_within(&mut regions, WATCH_LEASE_MS), [PresenceState::Online]);
}

#[test]
fn commands_of_operators_reach_users_and_groups_in_other_cells() {
    let (mut regions, anna, bert) = pair(small());
    let group = group(&mut regions, &anna, &[&bert]);
    regions.home(&bert).attach(&bert);
    let leave = GroupCommand::Leave { group, id: regions.id() };
    let answers = [
        AdminCommand::RevokeUser { user: user(&bert) },
        AdminCommand::Groups { user: user(&bert), command: leave },
    ]
    .map(|command| {
        regions.cells[0].tell(1, Input::Admin { id: AdminId(1), command });
        regions.pass(1_000);
        regions.cells[0].admin.pop()
    });
    assert!(matches!(answers, [Some(AdminAnswer::Done), Some(AdminAnswer::Sent { .. })]), "{answers:?}");
    assert_eq!(regions.cells[1].closed, [(session(&bert), ErrorCode::TokenRevoked)]);
    assert_eq!(regions.texts(&anna), ["<created>", "<left>"]);
}

#[test]
fn webhook_is_added_and_posts_from_a_cell_that_is_not_the_home_of_its_group() {
    let (mut regions, anna, bert) = pair(small());
    let group = group(&mut regions, &anna, &[&bert]);
    change(&mut regions, &anna, group, &format!("role {bert} admin"));
    let add = hooks::addition(regions.id(), group, "CI");
    assert_eq!(hooks::listed(regions.ask(&bert, add)), "CI");
    let list = Request::ListHooks { group };
    assert_eq!(hooks::listed(regions.ask(&bert, list)), "CI");
    let answers = [(1, "CI"), (1, "wrong"), (0, "CI")].map(|(cell, secret)| {
        let command = hooks::command_of(hooks::post_of(regions.id(), group, secret, &format!("at {cell}")));
        regions.cells[cell].tell(1, Input::Admin { id: AdminId(1), command });
        regions.pass(1_000);
        regions.cells[cell].admin.pop().unwrap()
    });
    assert_eq!(answers[1], AdminAnswer::Refused(ErrorCode::UnknownConversation.into()));
    for name in [&anna, &bert] {
        assert_eq!(regions.texts(name)[2..], ["<webhook_added>", "CI: at 1", "CI: at 0"], "{answers:?}");
    }
}

/// A restore repeats revocations while no other cell can be reached.
#[test]
fn repeated_removal_of_a_webhook_asks_no_other_cell_for_a_lost_group() {
    let (mut regions, anna, _) = pair(small());
    regions.cut_both_ways(0, 1);
    let hash = iris_types::hook::HookHash::of("CI");
    let command = GroupCommand::RevokeHook { group: ConversationId([1; 16]), hash };
    regions.cells[0].revoke(AdminCommand::Groups { user: user(&anna), command });
    assert_eq!(regions.cells[0].admin.pop(), Some(AdminAnswer::Done));
}

#[test]
fn cell_that_has_lost_its_data_stops_sending_instead_of_losing_messages() {
    let (mut regions, anna, bert) = pair(small());
    (0..3).for_each(|_| drop(regions.send(&bert, &anna, "before")));
    regions.pass(1_000);
    regions.cells[1].engine = iris_store::memory::MemoryEngine::new();
    regions.cells[1].restart_without_cache();
    regions.send(&bert, &anna, "after");
    regions.pass(1_000);
    assert_eq!(refused(regions.send(&bert, &anna, "later")), Some(ErrorCode::Busy));
    assert!(regions.cells[1].members.warnings[0].contains("were replaced by older ones"));
}

/// One conversation is the hardest case, because all its messages are in one stream.
#[test]
fn backlog_drains_more_than_twice_as_fast_as_messages_arrive() {
    let (mut regions, anna, bert) = pair(WorkerLimits::default());
    let mut sent = 0;
    // Sends 500 messages a second.
    let mut load = |regions: &mut Regions| {
        for _ in 0..5 {
            let send = message(regions.id(), &anna, &"x".repeat(200));
            regions.home(&bert).begin(&bert, send);
        }
        regions.step(10);
        sent += 5;
        sent - regions.cells[0].statistics(|all| all.sends)
    };
    regions.cut_both_ways(0, 1);
    let backlog = (0..3_000).map(|_| load(&mut regions)).last();
    assert_eq!(backlog, Some(15_000));
    regions.cut.clear();
    // At twice the rate it would take as long as the cut, 30 s. In the end only what is on the link is missing.
    let steps = (0..600).find(|_| load(&mut regions) <= DELAY_MS / 2 + 5);
    assert!(steps.is_some(), "the backlog is there after 6 s");
}

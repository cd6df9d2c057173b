//! Queues of conversations whose recipient has to be asked in another cell.

use iris_server_limits::{LONG_QUEUE_COMMANDS, RELAY_MS_MAX, RELAY_RESEND_MS};
use iris_types::request::RequestId;

use super::*;

fn strict() -> WorkerLimits {
    WorkerLimits { refuses_unknown_users: true, ..WorkerLimits::default() }
}

/// Begins to send `count` messages, and lets no time pass.
fn burst(regions: &mut Regions, from: &str, to: &str, count: usize) -> Vec<RequestId> {
    let begin = |_| {
        let send = message(regions.id(), to, "text");
        let id = regions.home(from).begin(from, send);
        regions.home(from).run();
        id
    };
    (0..count).map(begin).collect()
}

/// Returns the refusal, or `None`, of each of the `requests` that is answered.
fn refusals(regions: &mut Regions, from: &str, requests: &[RequestId]) -> Vec<Option<ErrorCode>> {
    requests.iter().filter_map(|id| regions.home(from).answer(*id)).map(refused).collect()
}

#[test]
fn burst_to_an_unknown_user_is_refused_within_two_round_trips() {
    let (mut regions, anna, bert) = pair(strict());
    let requests = burst(&mut regions, &anna, &bert, 40);
    regions.pass(5 * DELAY_MS);
    assert_eq!(refusals(&mut regions, &anna, &requests), [Some(ErrorCode::UnknownUser); 40]);
}

#[test]
fn burst_behind_a_cut_is_refused_within_two_time_outs() {
    let (mut regions, anna, bert) = pair(strict());
    regions.cut_both_ways(0, 1);
    let requests = burst(&mut regions, &anna, &bert, 40);
    regions.pass(2 * (RELAY_MS_MAX + RELAY_RESEND_MS));
    assert_eq!(refusals(&mut regions, &anna, &requests), [Some(ErrorCode::Unavailable); 40]);
}

#[test]
fn message_does_not_get_the_answer_to_a_question_that_was_sent_before_it() {
    let (mut regions, anna, bert) = pair(strict());
    let mut requests = burst(&mut regions, &anna, &bert, 1);
    regions.pass(DELAY_MS + 50);
    regions.home(&bert).attach(&bert);
    requests.extend(burst(&mut regions, &anna, &bert, 1));
    regions.pass(4 * DELAY_MS);
    assert_eq!(refusals(&mut regions, &anna, &requests), [Some(ErrorCode::UnknownUser), None]);
}

#[test]
fn message_does_not_get_the_answer_about_its_own_author() {
    let (mut regions, anna, bert) = pair(strict());
    regions.home(&anna).attach(&anna);
    let requests = burst(&mut regions, &anna, &bert, 2);
    regions.send(&bert, &anna, "reply");
    regions.pass(8 * DELAY_MS);
    assert_eq!(refusals(&mut regions, &anna, &requests), [Some(ErrorCode::UnknownUser); 2]);
    assert_eq!(regions.texts(&anna), ["reply"]);
}

#[test]
fn additions_behind_a_cut_hold_up_a_group_for_two_time_outs() {
    let (mut regions, anna, _) = pair(strict());
    let group = group(&mut regions, &anna, &[]);
    regions.cut_both_ways(0, 1);
    let add = |number| {
        let change = change_of(&format!("add {}", regions.user_in(1, &format!("new{number}-"))));
        let request = Request::ChangeGroup(ChangeGroup { id: regions.id(), group, change });
        regions.home(&anna).begin_any(&anna, request)
    };
    let additions: Vec<RequestId> = (0..10).map(add).collect();
    let send = to_group(regions.id(), group, "text");
    let send = regions.home(&anna).begin(&anna, send);
    regions.pass(2 * (RELAY_MS_MAX + RELAY_RESEND_MS));
    assert_eq!(refusals(&mut regions, &anna, &additions), [Some(ErrorCode::Unavailable); 10]);
    assert_eq!(refusals(&mut regions, &anna, &[send]), [None]);
}

#[test]
fn long_queue_leaves_half_of_the_waiting_places_to_others() {
    let waiting_max = 2 * LONG_QUEUE_COMMANDS;
    let (mut regions, anna, bert) = pair(WorkerLimits { waiting_max, ..strict() });
    regions.cut_both_ways(0, 1);
    let requests = burst(&mut regions, &anna, &bert, waiting_max);
    assert_eq!(refusals(&mut regions, &anna, &requests), [Some(ErrorCode::Busy); LONG_QUEUE_COMMANDS]);
    for number in 0..8 {
        let name = regions.user_in(0, &format!("anna{number}-"));
        let requests = burst(&mut regions, &name, &bert, 3);
        assert_eq!(refusals(&mut regions, &name, &requests), [], "short queues may wait");
        sent(regions.send(&name, &name, "note")).unwrap();
    }
}

#[test]
fn block_in_another_cell_holds_and_is_never_skipped_behind_a_cut() {
    let (mut regions, anna, bert) = pair(WorkerLimits::default());
    regions.home(&bert).attach(&bert);
    let block = iris_types::request::BlockUser { user: user(&anna), on: true };
    assert_eq!(regions.ask(&bert, Request::BlockUser(block)), Answer::Done);
    regions.pass(4 * DELAY_MS);
    let group = group(&mut regions, &anna, &[&bert]);
    let add = format!("add {bert}");
    assert_eq!(refused(change(&mut regions, &anna, group, &add)), Some(ErrorCode::NotAccepted));
    regions.cut_both_ways(0, 1);
    let request = Request::ChangeGroup(ChangeGroup { id: regions.id(), group, change: change_of(&add) });
    let request = regions.home(&anna).begin_any(&anna, request);
    regions.pass(2 * (RELAY_MS_MAX + RELAY_RESEND_MS));
    assert_eq!(refusals(&mut regions, &anna, &[request]), [Some(ErrorCode::Unavailable)]);
}

//! Removal of messages by deletions, timers and retention, and the purge of their bytes.

use iris_server_limits::REMOVAL_ROWS_MAX;
use iris_store::NewRun;
use iris_tables::Table;
use iris_types::keys::{KeyEventKind, KeyRequest, PutKeyEvent};
use iris_types::limits::REMOVES_MAX;
use iris_types::request::{Answer, HistoryFrom, ReadHistory, Request, SendMessage, Sent};
use iris_types::{
    Body, BodyKind, ErrorCode, InboxItem, KeyEventNumber, Policy, RemovedMessage, RunName, Seq, Target,
    Timer, Timestamp,
};
use iris_worker::{Input, WorkerLimits};
use sha2::{Digest, Sha256};

use crate::attributes::with;
use crate::shared_ids::keep_first_format;
use crate::stored_bytes::{HOUR, secret};
use crate::world::*;

pub(crate) const STUB: &str = "<stub>";
const DELETION: &str = "deletion";
const WEEK_HOURS: u64 = 7 * 24;

/// Turns a message into a deletion of `targets`.
pub(crate) fn removing(send: SendMessage, targets: &[RemovedMessage]) -> SendMessage {
    with(send, |attributes| {
        attributes.quiet = true;
        attributes.removes = targets.to_vec();
    })
}

pub(crate) fn name_of(sent: Sent) -> RemovedMessage {
    RemovedMessage::new(sent.seq, sent.id)
}

pub(crate) fn direct(name: &str) -> Target {
    Target::User(user(name))
}

impl World {
    pub(crate) fn text_for(&mut self, to: &Target, text: &str) -> SendMessage {
        SendMessage { to: to.clone(), ..message(self.id(), "nobody", text) }
    }

    pub(crate) fn delete(
        &mut self,
        who: &str,
        to: &Target,
        targets: &[RemovedMessage],
    ) -> Result<Sent, ErrorCode> {
        let send = removing(self.text_for(to, DELETION), targets);
        self.send_as(who, send)
    }

    /// Returns the history's texts, after checking that the inbox has the same.
    pub(crate) fn read_everywhere(&mut self, who: &str, with: &Target) -> Vec<String> {
        let history = self.history_texts(who, with);
        let inbox: Vec<String> = self.inbox(who, 0).1.into_iter().map(|(_, text)| text).collect();
        assert_eq!(inbox, history, "the inbox of {who}");
        history
    }

    pub(crate) fn history_texts(&mut self, who: &str, with: &Target) -> Vec<String> {
        self.history_of(who, with.clone(), 50).into_iter().map(|(_, text)| text).collect()
    }

    pub(crate) fn preview(&mut self, who: &str) -> String {
        String::from_utf8(self.list(who, 9)[0].last.text.to_vec()).unwrap()
    }

    pub(crate) fn set_retention(&mut self, days: Option<u32>) {
        (0..self.workers.len()).for_each(|index| self.tell(index, Input::Retention(days)));
        self.run();
    }
}

#[test]
fn deleted_message_is_a_stub_at_once_and_its_bytes_are_gone_after_a_week() {
    // With the limit 0, inboxes and lists refer to all messages.
    for (workers, body_copies_bytes_max, is_group, is_flushed) in [
        (1, 4_096, false, true),
        (2, 0, false, true),
        (1, 0, true, false),
        (2, 4_096, true, true),
        (2, 4_096, false, false),
    ] {
        let mut world = World::new(workers, WorkerLimits { body_copies_bytes_max, ..small() });
        let group = is_group.then(|| Target::Group(world.group("a", Policy::ADMINS_ADD, &["b", "c", "d"])));
        let to_b = group.clone().unwrap_or(direct("b"));
        let to_a = group.unwrap_or(direct("a"));
        let (kept, removed) = (secret("kept"), secret("removed"));
        let send = world.text_for(&to_b, &kept);
        world.send_as("a", send).unwrap();
        let send = world.text_for(&to_b, &removed);
        let first = world.send_as("a", send.clone()).unwrap();
        if is_flushed {
            world.settle();
            world.restart_without_cache();
            assert!(world.runs_contain(&removed));
        }
        assert_eq!(world.preview("b"), removed);
        world.delete("a", &to_b, &[name_of(first)]).unwrap();
        let check = |world: &mut World| {
            for (who, with) in [("a", &to_b), ("b", &to_a)] {
                assert_eq!(
                    world.read_everywhere(who, with)[usize::from(is_group)..],
                    [&kept[..], STUB, DELETION]
                );
                assert_eq!(world.preview(who), "");
            }
            let again = world.send_as("a", send.clone()).unwrap();
            assert_eq!((again.seq, again.sent_at), (first.seq, first.sent_at));
            let other = SendMessage { body: body("other"), ..send.clone() };
            assert_eq!(world.send_as("a", other), Err(ErrorCode::IdConflict));
        };
        check(&mut world);
        if is_flushed {
            world.export_and_import();
            check(&mut world);
        }
        world.pass_hours(4 * 24);
        assert!(!world.runs_contain(&removed));
        assert_eq!(world.statistics(|all| all.removal_rows + all.purge_wait_days), 0);
        check(&mut world);
        assert!(!world.store_contains(&removed) && world.store_contains(&kept));
    }
}

#[test]
fn purge_deletes_runs_that_a_failed_write_or_a_former_owner_has_left() {
    let mut world = World::new(1, small());
    let removed = secret("removed");
    let first = world.send("a", "b", &removed);
    world.settle();
    let engine = world.engine.engine();
    let named = iris_worker::runs(&engine).unwrap();
    let run = named.into_iter().find(|run| run.table == Table::Messages).unwrap();
    let vnode = world.count().of_direct(&user("a"), &user("b"));
    let copy = NewRun { name: RunName([7; 16]), ..iris_worker::read_run(&engine, vnode, run).unwrap() };
    engine.runs.put(vec![copy]).unwrap();
    world.delete("a", &direct("b"), &[name_of(first)]).unwrap();
    world.pass_hours(WEEK_HOURS);
    assert!(engine.runs.list().unwrap().iter().all(|run| run.name != RunName([7; 16])));
    assert!(!world.runs_contain(&removed));
    assert_eq!(world.read_everywhere("b", &direct("a")), [STUB, DELETION]);
}

#[test]
fn only_the_author_and_admins_remove_and_nobody_removes_a_change_of_the_group() {
    let mut world = World::new(2, small());
    let group = world.group("owner", Policy::ADMINS_ADD, &["admin", "author", "member"]);
    let change = sent(world.change("owner", group, "role admin admin")).unwrap();
    let to = Target::Group(group);
    for is_flushed in [false, true] {
        let [one, two, three] =
            ["1", "2", "3"].map(|text| name_of(world.say("author", group, text).unwrap()));
        let own = name_of(world.say("member", group, "own").unwrap());
        if is_flushed {
            world.settle();
            world.restart_without_cache();
        }
        assert_eq!(world.delete("member", &to, &[own, one]), Err(ErrorCode::NotAllowed));
        assert_eq!(world.delete("stranger", &to, &[one]), Err(ErrorCode::NotMember));
        assert_eq!(world.delete("owner", &to, &[name_of(change)]), Err(ErrorCode::NotAllowed));
        assert!(world.history_texts("member", &to).ends_with(&["1", "2", "3", "own"].map(String::from)));
        for (who, target) in [("author", one), ("admin", two), ("owner", three), ("author", three)] {
            world.delete(who, &to, &[target]).unwrap();
        }
        let texts = world.history_texts("member", &to);
        assert_eq!(texts[texts.len() - 8..][..4], [STUB, STUB, STUB, "own"]);
    }
    let theirs = name_of(world.send("a", "b", "direct"));
    assert_eq!(world.delete("b", &direct("a"), &[theirs]), Err(ErrorCode::NotAllowed));
}

/// After a restore, a deletion may name messages that are lost or have another seq.
#[test]
fn names_of_no_message_remove_nothing_and_are_not_passed_on() {
    let mut world = World::new(1, small());
    let own = name_of(world.send("a", "b", "own"));
    let theirs = world.send("b", "a", "theirs");
    let later = world.id();
    let wrong = [RemovedMessage::new(theirs.seq, own.id), RemovedMessage::new(Seq(4), later), own];
    let send = removing(world.text_for(&direct("b"), DELETION), &wrong);
    let first = world.send_as("a", send.clone()).unwrap();
    assert_eq!(world.preview("b"), "theirs");
    let InboxItem::Message(delivered) = world.inbox_entries("b")[2].item.clone() else {
        panic!("no message")
    };
    assert_eq!(delivered.body.attributes().removes, [own]);
    world.send_as("b", message(later, "a", "later")).unwrap();
    assert_eq!(world.send_as("a", send).unwrap().seq, first.seq);
    assert_eq!(world.read_everywhere("b", &direct("a")), [STUB, "theirs", DELETION, "later"]);
}

#[test]
fn deletion_finds_a_message_that_is_not_committed_yet() {
    let mut world = World::new(1, WorkerLimits::default());
    world.send("a", "b", "first");
    let send = world.text_for(&direct("b"), "second");
    let deletion = removing(world.text_for(&direct("b"), DELETION), &[RemovedMessage::new(Seq(2), send.id)]);
    world.begin("a", send);
    world.send_as("a", deletion).unwrap();
    assert_eq!(world.read_everywhere("b", &direct("a")), ["first", STUB, DELETION]);
}

#[test]
fn read_that_outlasts_the_rewrite_still_gets_a_stub() {
    let mut world = World::new(1, WorkerLimits::default());
    let long = |name: &str| (0..400).map(|part| secret(&format!("{name}{part}"))).collect::<String>();
    let sent = ["1", "2", "3"].map(|name| world.send("a", "b", &long(name)));
    world.delete("a", &direct("b"), &[name_of(sent[0])]).unwrap();
    world.settle();
    world.hold = vec!["load"];
    let read = ReadHistory { with: direct("a"), from: HistoryFrom::After(Seq(0)), limit: 9 };
    let id = world.begin_any("b", Request::ReadHistory(read));
    world.pass_hours(4 * 24);
    assert_eq!(world.answer(id), None);
    world.release();
    let Some(Answer::HistoryPage(page)) = world.answer(id) else { panic!("no page") };
    assert_eq!(text_of_body(&page.entries[0].body), STUB);
}

#[test]
fn many_deletions_start_the_purge_early_and_are_refused_at_the_limit() {
    let mut world = World::new(1, WorkerLimits::default());
    let delete_new = |world: &mut World| {
        world.answers.clear();
        let sends: Vec<_> = (0..REMOVES_MAX).map(|_| world.text_for(&direct("a"), "text")).collect();
        let requests: Vec<_> = sends.into_iter().map(|send| world.begin("a", send)).collect();
        world.pass(10);
        let targets: Vec<_> =
            requests.iter().map(|id| name_of(sent(world.answer(*id).unwrap()).unwrap())).collect();
        world.delete("a", &direct("a"), &targets)
    };
    world.hold = vec!["merge"];
    for _ in 0..REMOVAL_ROWS_MAX / REMOVES_MAX {
        delete_new(&mut world).unwrap();
    }
    assert_eq!(delete_new(&mut world), Err(ErrorCode::Busy));
    world.release();
    (0..30).for_each(|_| world.pass(60_000));
    delete_new(&mut world).unwrap();
}

#[test]
fn repeated_deletions_of_one_message_take_no_further_rows() {
    let mut world = World::new(1, small());
    let target = name_of(world.send("a", "b", "text"));
    let rows = [(); 2].map(|()| {
        world.delete("a", &direct("b"), &[target]).unwrap();
        world.pass_hours(2);
        world.statistics(|all| all.removal_rows)
    });
    assert!(rows[0] > 0 && rows[1] == rows[0], "{rows:?}");
}

/// Returns a world in which `a` has sent `text` to `b` under a timer of a day.
fn disappearing(text: &str, body_copies_bytes_max: usize) -> World {
    let mut world = World::new(2, WorkerLimits { body_copies_bytes_max, ..small() });
    let timer = with(world.text_for(&direct("b"), "timer"), |all| all.timer = Timer::from_seconds(86_400));
    world.send_as("a", timer).unwrap();
    world.send("a", "b", text);
    world
}

#[test]
fn disappearing_message_is_a_stub_from_its_end_on_and_then_purged() {
    for (body_copies_bytes_max, is_off_meanwhile) in [(4_096, false), (0, false), (4_096, true)] {
        let text = secret("disappearing");
        let mut world = disappearing(&text, body_copies_bytes_max);
        assert_eq!(world.preview("b"), "");
        world.pass(DAY - 1);
        assert_eq!(world.read_everywhere("b", &direct("a")), ["timer", &text[..]]);
        world.pass(1);
        assert_eq!(world.read_everywhere("b", &direct("a")), ["timer", STUB]);
        assert!(world.runs_contain(&text));
        if is_off_meanwhile {
            world.now += 400 * DAY;
            world.restart();
            world.pass_hours(12);
            assert!(world.runs_contain(&text), "purged by a time that has not settled");
        }
        world.pass_hours(if is_off_meanwhile { 72 } else { 4 * 24 });
        assert_eq!(world.history_texts("b", &direct("a")), ["timer", STUB]);
        assert!(!world.store_contains(&text));
    }
}

#[test]
fn clock_that_is_wrong_for_a_short_time_hides_messages_but_destroys_none() {
    let text = secret("disappearing");
    let mut world = disappearing(&text, 4_096);
    world.set_retention(Some(30));
    world.pass_hours(12);
    // The purge of this deletion is due by the wrong clock.
    let mistake = name_of(world.send("a", "b", "mistake"));
    world.delete("a", &direct("b"), &[mistake]).unwrap();
    let purges = world.statistics(|all| all.purges);
    // A second jump does not confirm the first one.
    for _ in 0..3 {
        world.now += 400 * DAY;
        (0..50).for_each(|_| world.pass(60_000));
    }
    assert!(world.statistics(|all| all.purges) > purges);
    assert_eq!(world.history_texts("b", &direct("a")), [STUB; 4]);
    world.now -= 1_200 * DAY;
    world.pass_hours(3);
    assert_eq!(world.read_everywhere("b", &direct("a")), ["timer", &text[..], STUB, DELETION]);
    world.pass_hours(WEEK_HOURS);
    assert!(!world.store_contains(&text));
}

#[test]
fn retention_covers_older_messages_and_previews_and_can_be_taken_back_for_an_hour() {
    let mut world = World::new(2, small());
    let (old, young) = (secret("old"), secret("young"));
    let group = world.group("a", Policy::ADMINS_ADD, &["c"]);
    world.say("a", group, &old).unwrap();
    world.send("a", "b", &old);
    world.settle();
    world.pass(100 * DAY);
    world.send("d", "e", &young);
    world.pass(20 * DAY);
    let seen = |world: &mut World| (world.history_texts("c", &Target::Group(group)), world.preview("b"));
    let hidden = (vec!["<created>".to_owned(), STUB.to_owned()], String::new());

    world.set_retention(Some(30));
    (0..59).for_each(|_| world.pass(60_000));
    assert_eq!(seen(&mut world), hidden);
    world.set_retention(None);
    world.pass_hours(6);
    assert_eq!(seen(&mut world), (vec!["<created>".to_owned(), old.clone()], old.clone()));

    world.set_retention(Some(30));
    world.pass_hours(24);
    assert!(!world.runs_contain(&old));
    assert_eq!(world.preview("e"), young);
    world.restart();
    assert_eq!(seen(&mut world), hidden, "the stubs stay without the setting");
    world.set_retention(Some(30));
    world.pass_hours(9 * 24 + WEEK_HOURS);
    assert!(!world.store_contains(&young));
}

#[test]
fn retention_caps_the_end_of_new_encrypted_messages() {
    let mut world = World::new(1, small());
    world.set_retention(Some(30));
    let keys = PutKeyEvent {
        target: direct("b"),
        after: KeyEventNumber::ZERO,
        kind: KeyEventKind::CREATED,
        hash: Sha256::digest("keys").into(),
        parts: 0,
        rest: "keys".into(),
        notify: Vec::new(),
    };
    assert_eq!(world.ask("a", KeyRequest::PutKeyEvent(keys).into()), Answer::Done);
    let encrypted = Body::new(BodyKind::ENCRYPTED, b"\0\0\0\0\0\0\0\x01sealed"[..].into()).unwrap();
    for (is_quiet, asked, expected) in
        [(false, None, Some(30)), (true, Some(31), Some(30)), (false, Some(2), Some(2)), (true, None, None)]
    {
        let in_days = |days: Option<u64>| days.map(|days| Timestamp(NOON + days * DAY));
        let send = SendMessage { body: encrypted.clone(), ..message(world.id(), "b", "text") };
        let send = with(send, |attributes| {
            attributes.quiet = is_quiet;
            attributes.expires_at = in_days(asked);
        });
        let first = world.send_as("a", send.clone()).unwrap();
        assert_eq!(world.send_as("a", send).unwrap().seq, first.seq);
        let InboxItem::Message(last) = world.inbox_entries("b").pop().unwrap().item.clone() else {
            panic!("no message")
        };
        assert_eq!(last.body.attributes().expires_at, in_days(expected));
    }
}

#[test]
fn retention_does_nothing_before_the_format_is_raised() {
    let mut world = World::new(1, small());
    keep_first_format(&mut world);
    world.send("a", "b", "old");
    world.set_retention(Some(30));
    world.pass(40 * DAY);
    world.pass_hours(6);
    assert_eq!(world.history_texts("b", &direct("a")), ["old"]);
    assert_eq!(world.statistics(|all| all.purges), 0);
}

/// A message as the model knows it, with the time from which on it is removed.
struct Modelled {
    name: RemovedMessage,
    text: String,
    ends_at: u64,
}

#[test]
fn exactly_the_removed_messages_are_stubs_and_purged_whenever_the_server_is_killed() {
    for seed in 0..4 {
        let mut random = fastrand::Rng::with_seed(seed);
        let body_copies_bytes_max = if seed % 2 == 0 { 4_096 } else { 0 };
        let mut world = World::new(2, WorkerLimits { body_copies_bytes_max, ..small() });
        let group = Target::Group(world.group("a", Policy::ADMINS_ADD, &["b", "c"]));
        let mut model: Vec<Modelled> = Vec::new();
        for step in 0..50 {
            match random.u8(..4) {
                0 if !model.is_empty() => {
                    let target = random.usize(..model.len());
                    let deletion = world.delete("a", &group, &[model[target].name]).unwrap();
                    model[target].ends_at = 0;
                    model.push(Modelled {
                        name: name_of(deletion),
                        text: DELETION.to_owned(),
                        ends_at: u64::MAX,
                    });
                }
                0 | 1 => {
                    let text = secret(&format!("{seed} {step}"));
                    let end = random.bool().then(|| world.now + random.u64(..2 * DAY));
                    let send = with(world.text_for(&group, &text), |all| all.expires_at = end.map(Timestamp));
                    let name = name_of(world.send_as("b", send).unwrap());
                    model.push(Modelled { name, text, ends_at: end.unwrap_or(u64::MAX) });
                }
                2 => world.pass(random.u64(..HOUR)),
                _ => {
                    world.pass(random.u64(..DAY));
                    world.hold = vec![["flush", "merge", "compare and set", "drop runs"][random.usize(..4)]];
                    world.pass_hours(3);
                    world.hold.clear();
                    world.restart();
                }
            }
            let now = world.now;
            let expected: Vec<&str> =
                model.iter().map(|one| if one.ends_at <= now { STUB } else { &one.text[..] }).collect();
            assert_eq!(world.read_everywhere("c", &group)[1..], expected[..], "seed {seed}, step {step}");
        }
        let now = world.now;
        world.pass_hours(WEEK_HOURS);
        for one in
            model.iter().filter(|one| one.text != DELETION && (one.ends_at <= now || one.ends_at == u64::MAX))
        {
            assert_eq!(world.store_contains(&one.text), one.ends_at > now, "seed {seed}, {:?}", one.name);
        }
    }
}

//! Keys of users, as far as the worker adds to the rules of the vnode: order, commits, reads, moves and erasure.

use std::collections::BTreeSet;
use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::{KEY_REQUESTS_WAITING_MAX, KEY_ROWS_ERASED_MAX};
use iris_tables::Table;
use iris_types::keys::{
    AppendDeviceList, ClaimPrekeys, DeviceListPage, KeyAnswer, KeyBackupRecord, KeyRequest, PutPrekeys,
    ReadDeviceList, ReadKeyBackup, RevocationCause, SharedValue,
};
use iris_types::limits::{DEVICES_PER_USER_MAX, KEY_BACKUP_PAGE_MAX, KEY_REQUESTS_IN_FLIGHT_MAX};
use iris_types::request::{Answer, Request, RevokeDevice};
use iris_types::{ConversationId, ErrorCode, Format, KeyEventNumber, Timestamp};
use iris_vnode::account::{AccountCall, Credential, NewSession, PasswordHash, SecretHash};
use iris_vnode::revocation::{Revocation, Revoked};
use iris_worker::{AdminCommand, GiveUp, Input, StopReason, WorkerIndex, WorkerLimits, change_plan, runs};

use crate::world::*;

const TALK: ConversationId = ConversationId([7; 16]);
/// Steps after which rows come from memory tables, a replayed log, runs, and runs without a cache.
const STEPS: [fn(&mut World); 4] = [|_| (), World::restart, World::settle, World::restart_without_cache];

pub(crate) fn bytes(text: &str) -> Bytes {
    Bytes::copy_from_slice(text.as_bytes())
}

pub(crate) fn append(after: u32, entry: &str) -> Request {
    KeyRequest::AppendDeviceList(AppendDeviceList { after, begins_identity: after == 0, entry: bytes(entry) })
        .into()
}

pub(crate) fn read_list(name: &str) -> Request {
    KeyRequest::ReadDeviceList(ReadDeviceList { user: user(name), after: None, wants_first_key: false })
        .into()
}

pub(crate) fn put(numbers: Range<u32>) -> Request {
    let (first, one_time) = (numbers.start, numbers.map(|number| bytes(&number.to_string())).collect());
    KeyRequest::PutPrekeys(PutPrekeys { signed: bytes("signed"), first, drops_earlier: false, one_time })
        .into()
}

pub(crate) fn claim(name: &str) -> Request {
    KeyRequest::ClaimPrekeys(ClaimPrekeys {
        user: user(name),
        devices: vec![device("d")],
        wants_one_time: true,
    })
    .into()
}

pub(crate) fn back_up(key_events: Range<u64>, text: &str) -> Request {
    let record = |number| KeyBackupRecord {
        conversation: TALK,
        key_event: KeyEventNumber(number),
        bytes: bytes(text),
    };
    KeyRequest::PutKeyBackup(key_events.map(record).collect()).into()
}

pub(crate) fn read_backup() -> Request {
    KeyRequest::ReadKeyBackup(ReadKeyBackup { conversation: TALK, up_to: KeyEventNumber(u64::MAX), limit: 3 })
        .into()
}

pub(crate) fn share(name: &str, value: &str) -> Request {
    KeyRequest::PutSharedValue(SharedValue { name: bytes(name), bytes: bytes(value) }).into()
}

pub(crate) fn read_shared() -> Request {
    KeyRequest::ReadSharedValues { after: Bytes::new() }.into()
}

/// Returns the keys in an answer, separated by spaces. Of claimed prekeys it shows the one-time prekey if there is one.
pub(crate) fn shown(answer: Answer) -> String {
    let parts: Vec<Bytes> = match answer {
        Answer::Done => vec![bytes("done")],
        Answer::Refused { refusal, .. } => vec![bytes(refusal.code.name())],
        Answer::Keys(KeyAnswer::DeviceList(page)) => page.entries,
        Answer::Keys(KeyAnswer::PrekeyCount(count)) => vec![format!("{} left", count.left).into()],
        Answer::Keys(KeyAnswer::Prekeys(all)) => {
            all.into_iter().map(|one| one.one_time.unwrap_or(one.signed)).collect()
        }
        Answer::Keys(KeyAnswer::KeyBackup(all)) => all.into_iter().map(|record| record.bytes).collect(),
        Answer::Keys(KeyAnswer::SharedValues(page)) => {
            page.values.into_iter().map(|value| value.bytes).collect()
        }
        other => panic!("{other:?}"),
    };
    String::from_utf8(parts.join(&b' ')).unwrap()
}

pub(crate) fn ask(world: &mut World, name: &str, request: Request) -> String {
    shown(world.ask(name, request))
}

pub(crate) fn page(world: &mut World, name: &str) -> DeviceListPage {
    let Answer::Keys(KeyAnswer::DeviceList(page)) = world.ask("bob", read_list(name)) else {
        panic!("no list")
    };
    page
}

/// Logs a user in, and stores keys of every kind.
pub(crate) fn set_up(world: &mut World, name: &str) {
    world.attach(name);
    let requests = [append(0, "first"), put(0..10), back_up(1..2, "root"), share("name", "value")];
    assert_eq!(requests.map(|request| ask(world, name, request)), ["done", "10 left", "", "done"]);
}

fn call(world: &mut World, call: AccountCall) {
    world.revoke(AdminCommand::Account { user: user("anna"), call: Box::new(call) });
}

pub(crate) fn with_anna(workers: u16, limits: WorkerLimits) -> World {
    let mut world = World::new(workers, limits);
    set_up(&mut world, "anna");
    world
}

#[test]
fn keys_outlive_restarts_flushes_and_evictions() {
    let mut world = with_anna(2, small());
    assert_eq!((world.pushes.len(), world.texts("anna").len()), (2, 2), "notices of the list and the value");
    for (step, claimed) in STEPS.into_iter().zip(["0", "1", "2", "signed"]) {
        step(&mut world);
        assert_eq!(
            [read_list("anna"), claim("anna")].map(|request| ask(&mut world, "bob", request)),
            ["first", claimed]
        );
        let own =
            [append(0, "first"), append(0, "other"), back_up(1..2, "other"), read_backup(), read_shared()];
        let answers = own.map(|request| ask(&mut world, "anna", request));
        assert_eq!(answers, ["done", "device_list_changed", "root", "root", "value"]);
    }
    assert_eq!(ask(&mut world, "anna", put(0..10)), "7 left");
    assert_eq!([read_backup(), read_shared()].map(|request| ask(&mut world, "bob", request)), ["", ""]);
}

#[test]
fn keys_and_claims_outlive_an_export_and_an_import() {
    let mut world = with_anna(2, WorkerLimits::default());
    assert_eq!([0; 3].map(|_| ask(&mut world, "bob", claim("anna"))), ["0", "1", "2"]);
    world.export_and_import();
    assert_eq!(ask(&mut world, "bob", claim("anna")), "signed");
    let requests = [read_list("anna"), claim("anna"), read_backup(), read_shared()];
    assert_eq!(requests.map(|request| ask(&mut world, "anna", request)), ["first", "3", "root", "value"]);
}

#[test]
fn concurrent_requests_see_each_other_and_wait_for_the_commit() {
    for step in STEPS {
        let mut world = with_anna(1, small());
        world.settle();
        step(&mut world);
        world.hold = vec!["append"];
        let requests = [
            ("anna", append(1, "second"), "done"),
            ("anna", append(1, "rival"), "device_list_changed"),
            ("bob", read_list("anna"), "first second"),
            ("bob", claim("anna"), "0"),
            ("carol", claim("anna"), "1"),
            ("anna", put(0..11), "9 left"),
            ("anna", back_up(1..3, "new"), "root"),
            ("anna", back_up(1..4, "late"), "root new"),
            ("anna", read_backup(), "late new root"),
            ("anna", share("name", ""), "done"),
            ("anna", read_shared(), ""),
        ];
        let ids = requests.map(|(name, request, expected)| (world.begin_any(name, request), expected));
        world.run();
        assert!(ids.iter().all(|(id, _)| world.answer(*id).is_none()));
        world.release();
        ids.iter().for_each(|(id, expected)| assert_eq!(shown(world.answer(*id).unwrap()), *expected));
        assert_eq!(world.statistics(|all| all.waiting), 0);
    }
}

#[test]
fn no_prekey_is_given_out_twice_whenever_the_worker_crashes() {
    for seed in 0..30 {
        let (mut world, mut random) = (with_anna(2, small()), fastrand::Rng::with_seed(seed));
        world.hold = vec!["append", "load", "flush"];
        for number in 0..150 {
            match random.u8(..12) {
                0 if random.bool() => world.cache = iris_worker::SharedCache::new(0),
                0 => world.restart_cold(),
                1 => world.pass(world.limits.flush_interval_ms),
                2 => drop(world.begin_any("anna", put(number / 30 * 5..number / 30 * 5 + 10))),
                3..6 => drop(world.begin_any(&format!("user{number}"), claim("anna"))),
                _ if world.held.is_empty() => {}
                _ => world.finish_held(random.usize(..world.held.len())),
            }
            world.run();
        }
        world.release();
        let claims =
            world.answers.iter().filter(|(.., answer)| matches!(answer, Answer::Keys(KeyAnswer::Prekeys(_))));
        let given: Vec<_> =
            claims.map(|(.., answer)| shown(answer.clone())).filter(|key| key != "signed").collect();
        assert!(!given.is_empty() && world.stops.is_empty(), "seed {seed}");
        assert_eq!(given.iter().collect::<BTreeSet<_>>().len(), given.len(), "seed {seed}: {given:?}");
    }
}

#[test]
fn claim_whose_read_fails_uses_up_nothing() {
    let mut world = with_anna(1, small());
    world.settle();
    world.restart_without_cache();
    world.damage.texts = vec![b"signed".to_vec()];
    assert_eq!(ask(&mut world, "bob", claim("anna")), "data_corrupt");
    assert!(matches!(world.attach("anna"), Answer::Attached(_)), "a login reads no keys");
    world.damage.texts.clear();
    assert_eq!(ask(&mut world, "bob", claim("anna")), "0");
}

#[test]
fn user_goes_on_after_an_operator_has_given_up_the_keys() {
    let mut world = with_anna(1, WorkerLimits::default());
    world.settle();
    let engine = world.engine.engine();
    let lost = runs(&engine).unwrap().into_iter().find(|run| run.table == Table::UserKeys).unwrap();
    engine.runs.drop_runs(&[lost.name]).unwrap();
    let repair =
        GiveUp::prepare(&engine, world.count(), &BTreeSet::new(), ([99; 32], Timestamp(world.now))).unwrap();
    repair.commit(&engine).unwrap();
    assert_eq!((&repair.loss.keys, repair.loss.users.len()), (&[user("anna")].into(), 0));
    world.restart_without_cache();
    assert_eq!([read_list("anna"), claim("anna")].map(|request| ask(&mut world, "bob", request)), ["\0", ""]);
    assert_eq!([put(0..12), claim("anna")].map(|request| ask(&mut world, "anna", request)), ["2 left", "10"]);
}

#[test]
fn revoked_device_loses_its_prekeys_and_its_name_bars_no_other_user() {
    let by_user = |world: &mut World| {
        let revoke = Request::RevokeDevice(RevokeDevice { device: device("d") });
        assert_eq!(world.ask("anna", revoke), Answer::Done);
    };
    let after_restore = |world: &mut World| {
        let (at, revoked) = (Timestamp(world.now), Revoked::Device(device("d")));
        world.revoke(AdminCommand::Repeat(Revocation { user: user("anna"), at, revoked }));
    };
    for revoke in [by_user, after_restore] {
        let mut world = with_anna(1, WorkerLimits::default());
        let entries = world.statistics(|all| all.inbox_entries);
        revoke(&mut world);
        assert_eq!(world.statistics(|all| all.inbox_entries), entries + 1);
        assert_eq!(
            [claim("anna"), read_list("anna")].map(|request| ask(&mut world, "bob", request)),
            ["", "first"]
        );
        assert_eq!(ask(&mut world, "anna", read_shared()), "device_revoked");
        world.settle();
        world.restart_without_cache();
        world.damage.texts = vec![b"signed".to_vec()];
        assert_eq!(ask(&mut world, "bob", read_list("anna")), "first", "no block has the prekey");
    }
}

#[test]
fn only_the_user_learns_why_devices_were_revoked_and_the_first_format_stores_no_cause() {
    use RevocationCause::{Lost, Retired, Unknown};
    for (format, causes) in [(Format::NEWEST, [Retired, Unknown, Lost]), (Format::FIRST, [Unknown; 3])] {
        let mut world = with_anna(1, WorkerLimits::default());
        world.workers = world.workers.drain(..).map(|worker| worker.with_format(format)).collect();
        let names = ["itself", "other", "stolen"];
        for name in names {
            let login = world.login("anna", name);
            world.attach_as(session(name), login);
        }
        world.revoke(AdminCommand::RevokeDevice { user: user("anna"), device: device("stolen") });
        world.attach("anna");
        world.ask("anna", Request::RevokeDevice(RevokeDevice { device: device("other") }));
        let itself = Request::RevokeDevice(RevokeDevice { device: device("itself") });
        world.ask_as(("anna", "itself", session("itself")), itself);
        world.restart();
        let Answer::Keys(KeyAnswer::DeviceList(own)) = world.ask("anna", read_list("anna")) else {
            panic!("no list")
        };
        assert_eq!(own.revoked, names.map(device).into_iter().zip(causes).collect::<Vec<_>>());
        assert_eq!(page(&mut world, "anna").revoked, []);
    }
}

#[test]
fn retirement_that_is_repeated_in_a_backup_of_the_first_format_stores_no_cause() {
    use RevocationCause::{Retired, Unknown};
    for (format, cause) in [(Format::NEWEST, Retired), (Format::FIRST, Unknown)] {
        let mut world = with_anna(1, WorkerLimits::default());
        world.workers = world.workers.drain(..).map(|worker| worker.with_format(format)).collect();
        let revoked = Revoked::RetiredDevice(device("old"));
        world.revoke(AdminCommand::Repeat(Revocation {
            user: user("anna"),
            at: Timestamp(world.now),
            revoked,
        }));
        let Answer::Keys(KeyAnswer::DeviceList(own)) = world.ask("anna", read_list("anna")) else {
            panic!("no list")
        };
        assert_eq!(own.revoked, [(device("old"), cause)]);
    }
}

#[test]
fn evicted_device_has_no_prekeys_when_it_returns() {
    let mut world = with_anna(1, WorkerLimits::default());
    world.tell_user("anna", Input::Detach { session: session("anna"), user: user("anna") });
    for number in 0..DEVICES_PER_USER_MAX {
        world.pass(1);
        let login = world.login("anna", &format!("d{number}"));
        world.attach_as(session(&format!("other{number}")), login);
    }
    world.restart();
    world.attach("anna");
    assert_eq!(
        (page(&mut world, "anna").active, ask(&mut world, "anna", put(0..10))),
        (Vec::new(), "0 left".to_owned())
    );
}

#[test]
fn device_that_signs_out_loses_its_prekeys() {
    let mut world = with_anna(1, WorkerLimits::default());
    let (link, secret) = (SecretHash([1; 32]), SecretHash([2; 32]));
    let credential =
        Credential::Password(PasswordHash { memory_kib: 8, passes: 1, salt: [1; 16], hash: [3; 32] });
    let session = NewSession { device: device("d"), secret, token: [4; 16] };
    call(&mut world, AccountCall::Invite { name: "Anna".parse().ok(), link });
    call(&mut world, AccountCall::UseLink { link, credential, session });
    assert_eq!(ask(&mut world, "anna", put(0..10)), "10 left");
    call(&mut world, AccountCall::SignOut { secret });
    world.tell_user("anna", Input::Detach { session: crate::words::session("anna"), user: user("anna") });
    world.attach("anna");
    assert_eq!(ask(&mut world, "anna", put(0..10)), "0 left");
}

#[test]
fn questions_about_invented_names_leave_nothing_behind() {
    let mut world = with_anna(2, WorkerLimits { refuses_unknown_users: true, ..WorkerLimits::default() });
    world.pass(1);
    let state = |world: &World| world.statistics(|all| all.state_bytes + all.chunks);
    let before = state(&world);
    for name in (0..20).map(|number| format!("nobody{number}")) {
        let page = page(&mut world, &name);
        assert_eq!(
            (page.last, page.is_known, ask(&mut world, "bob", claim(&name))),
            (0, false, String::new())
        );
    }
    world.pass(1);
    assert_eq!((state(&world), page(&mut world, "anna").is_known), (before, true));
    assert!(page(&mut World::new(1, small()), "nobody").is_known, "this server takes messages to anybody");
}

#[test]
fn others_cannot_fill_the_queue_of_a_user() {
    let mut world = with_anna(1, WorkerLimits::default());
    world.hold = vec!["append"];
    world.begin_any("anna", append(1, "second"));
    let ids: Vec<_> =
        (0..=KEY_REQUESTS_WAITING_MAX).map(|_| world.begin_any("bob", read_list("anna"))).collect();
    let own = world.begin_any("anna", append(2, "third"));
    world.release();
    let busy = ids.iter().filter(|id| refused(world.answer(**id).unwrap()) == Some(ErrorCode::Busy));
    assert_eq!((busy.count(), world.answer(own)), (1, Some(Answer::Done)));
}

#[test]
fn user_cannot_fill_the_queue_to_hide_the_device_list() {
    let mut world = with_anna(1, WorkerLimits::default());
    world.hold = vec!["append"];
    world.begin_any("anna", append(1, "second"));
    let ids: Vec<_> = (0..KEY_REQUESTS_WAITING_MAX).map(|_| world.begin_any("anna", read_shared())).collect();
    let other = world.begin_any("bob", read_list("anna"));
    world.release();
    let served = ids.iter().filter(|id| world.answer(**id).map(shown).unwrap() == "value").count();
    assert_eq!(served, DEVICES_PER_USER_MAX * KEY_REQUESTS_IN_FLIGHT_MAX);
    assert_eq!(world.answer(other).map(shown).unwrap(), "first second");
}

#[test]
fn erasure_removes_all_keys_but_the_device_list_and_its_repetition_finishes_it() {
    let repeat = |world: &mut World| {
        let (at, revoked) = (Timestamp(world.now), Revoked::Erased);
        world.revoke(AdminCommand::Repeat(Revocation { user: user("anna"), at, revoked }));
    };
    for is_repeated_after_restore in [false, true] {
        let mut world = with_anna(1, WorkerLimits::default());
        for first in (0..3 * KEY_ROWS_ERASED_MAX as u64).step_by(KEY_BACKUP_PAGE_MAX) {
            assert_eq!(
                ask(&mut world, "anna", back_up(first..first + KEY_BACKUP_PAGE_MAX as u64, "root")),
                ""
            );
        }
        world.settle();
        call(&mut world, AccountCall::Suspend);
        (world.hold, world.admin) = (vec!["append"], Vec::new());
        call(&mut world, AccountCall::Erase { is_urgent: true });
        (0..2).for_each(|_| world.finish_held(0));
        world.hold.clear();
        world.restart_without_cache();
        assert_eq!(world.admin, [], "the call is not answered while rows are left");
        if is_repeated_after_restore {
            repeat(&mut world)
        } else {
            call(&mut world, AccountCall::Erase { is_urgent: true })
        }
        assert_eq!(world.admin.len(), 1);
        for step in STEPS {
            step(&mut world);
            let oldest = ReadKeyBackup { conversation: TALK, up_to: KeyEventNumber(0), limit: 1 };
            let requests = [
                read_list("anna"),
                claim("anna"),
                read_shared(),
                read_backup(),
                KeyRequest::ReadKeyBackup(oldest).into(),
            ];
            assert_eq!(requests.map(|request| ask(&mut world, "anna", request)), ["first", "", "", "", ""]);
        }
        assert_eq!(ask(&mut world, "anna", share("name", "late")), "not_allowed");
    }
}

#[test]
fn claims_go_on_after_a_move_that_drops_the_waiting_ones() {
    let mut world = World::cluster(2, WorkerLimits::default());
    let anna = world.user_of(1, 'a');
    set_up(&mut world, &anna);
    world.hold = vec!["append"];
    let ids = ["bob", "carol"].map(|name| world.begin_any(name, claim(&anna)));
    let vnode = world.count().of_user(&user(&anna));
    change_plan(&world.engine.engine(), |plan| _ = plan.pins.insert(vnode, WorkerIndex(0))).unwrap();
    world.pass(1_000);
    world.release();
    world.pass(1_000);
    assert_eq!(
        (world.owner(vnode), ids.map(|id| world.answer(id).map(shown))),
        (Some(0), [Some("0".to_owned()), None])
    );
    assert_eq!(
        (ask(&mut world, "carol", claim(&anna)), world.statistics(|all| all.waiting)),
        ("1".to_owned(), 0)
    );
}

#[test]
fn former_owner_shows_no_old_device_list_and_gives_out_no_prekey() {
    for request in [read_list, claim] {
        let mut world = World::cluster(2, WorkerLimits::default());
        let anna = world.user_of(1, 'a');
        set_up(&mut world, &anna);
        world.members.frozen.insert(1);
        world.seconds_until(|world| !world.owners().contains(&None));
        assert_eq!(
            [append(1, "second"), claim(&anna)].map(|request| ask(&mut world, &anna, request)),
            ["done", "0"]
        );
        world.members.frozen.clear();
        let stale = world.request(1, "bob", request(&anna));
        world.run();
        assert_eq!((world.answer(stale), &world.stops[..]), (None, &[StopReason::Sealed][..]));
    }
}

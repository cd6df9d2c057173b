//! Tickets for files, their quotas, and their release.

use iris_server_limits::{FILE_PARTS_MAX, UNBOUND_FILE_MS, UNBOUND_FILES_PER_USER_MAX};
use iris_types::files::{CreateFile, FileGrant, FileRefusal, OpenFile};
use iris_types::request::{Answer, Request, SendMessage, Sent};
use iris_types::{ErrorCode, FileId, Policy, RemovedMessage, Target, Timer};
use iris_vnode::account::{AccountAnswer, AccountCall, FileCall, FileCursor, ListedFile};
use iris_worker::{AdminCommand, AdminId, FileQuota, FileRow, Input, Seal, WorkerLimits};

use crate::attributes::with;
use crate::removals::removing;
use crate::shared_ids::keep_first_format;
use crate::world::*;

const MIB: u64 = 1 << 20;

fn file(number: u8) -> FileId {
    FileId::from_bytes([number; 16])
}

fn direct(name: &str) -> Target {
    Target::User(user(name))
}

pub(crate) fn create(target: &Target, number: u8, size: u64) -> Request {
    Request::CreateFile(CreateFile { target: target.clone(), file: file(number), size })
}

pub(crate) fn open(target: &Target, number: u8) -> Request {
    Request::OpenFile(OpenFile { target: target.clone(), file: file(number) })
}

pub(crate) fn with_file(send: SendMessage, number: u8) -> SendMessage {
    with(send, |attributes| attributes.file = Some(file(number)))
}

pub(crate) fn grant(answer: Answer) -> Result<FileGrant, FileRefusal> {
    let Answer::FileTicket(result) = answer else { panic!("{answer:?}") };
    result.map(|granted| FileGrant::parse(&granted.ticket).unwrap())
}

impl World {
    fn upload(&mut self, who: &str, to: &Target, number: u8, size: u64) -> Result<FileGrant, FileRefusal> {
        grant(self.ask(who, create(to, number, size)))
    }

    fn download(&mut self, who: &str, with: &Target, number: u8) -> Result<FileGrant, FileRefusal> {
        grant(self.ask(who, open(with, number)))
    }

    fn send_file(&mut self, who: &str, to: &Target, number: u8) -> Result<Sent, ErrorCode> {
        let send = SendMessage { to: to.clone(), ..message(self.id(), "nobody", "a file") };
        self.send_as(who, with_file(send, number))
    }

    fn call_about_files(&mut self, name: &str, call: AccountCall) -> AccountAnswer {
        let command = AdminCommand::of_account_call(user(name), call);
        let index = self.worker_with(command.home(self.count()));
        self.tell(index, Input::Admin { id: AdminId(1), command });
        self.run();
        self.admin.pop().expect("an answer").of_account_call()
    }

    fn files(&mut self) -> Vec<ListedFile> {
        let mut found = Vec::new();
        let mut cursor = Some(FileCursor::default());
        while let Some(from) = cursor {
            let answer = self.call_about_files("a", AccountCall::ScanFiles { from });
            let AccountAnswer::Files { files, next } = answer else { panic!("{answer:?}") };
            found.extend(files);
            cursor = next;
        }
        found
    }

    fn file_rows(&mut self) -> Vec<FileRow> {
        let mut found = Vec::new();
        let mut cursor = Some(FileCursor::default());
        while let Some(from) = cursor {
            let answer = self.call_about_files("a", AccountCall::ScanFileRows { from });
            let AccountAnswer::FileRows { rows, next } = answer else { panic!("{answer:?}") };
            found.extend(rows.into_iter().map(|(_, row)| row));
            cursor = next;
        }
        found
    }

    fn applies(&mut self, file: &ListedFile, call: FileCall) -> bool {
        let answer = self.call_about_files("anybody", AccountCall::File { file: file.clone(), call });
        let AccountAnswer::File { applies } = answer else { panic!("{answer:?}") };
        applies
    }

    fn is_released(&mut self, listed: &ListedFile) -> bool {
        let call = AccountCall::CollectFile { stored: listed.stored, other: listed.other.clone() };
        let answer = self.call_about_files(listed.uploader.as_str(), call);
        let AccountAnswer::Collected { is_released } = answer else { panic!("{answer:?}") };
        is_released
    }

    /// Asks about each file as the collector does. Returns the ids of those that are released.
    fn collect_files(&mut self) -> Vec<FileId> {
        let files = self.files();
        files.iter().filter(|listed| self.is_released(listed)).map(|listed| listed.stored.file).collect()
    }
}

fn with_quota(per_user_day: u32, per_conversation: u32) -> World {
    World::new(1, WorkerLimits { file_quota: FileQuota::of_mib(per_user_day, per_conversation), ..small() })
}

#[test]
fn file_can_be_opened_once_it_has_a_message_whatever_happens_in_between() {
    let events: [fn(&mut World); 4] = [
        |_| (),
        World::restart,
        |world| {
            world.settle();
            world.restart_without_cache();
        },
        World::export_and_import,
    ];
    for event in events {
        let mut world = World::new(2, small());
        let upload = world.upload("a", &direct("b"), 1, 700).unwrap();
        assert!(upload.is_upload && upload.size == 700);
        event(&mut world);
        assert_eq!(world.upload("a", &direct("b"), 1, 700), Ok(upload));
        assert_eq!(refused(world.ask("a", create(&direct("b"), 1, 701))), Some(ErrorCode::IdConflict));
        assert_eq!(world.download("b", &direct("a"), 1), Err(FileRefusal::Gone));
        let send = with_file(message(world.id(), "b", "a file"), 1);
        let first = world.send_as("a", send.clone()).unwrap();
        event(&mut world);
        assert_eq!(world.send_as("a", send).unwrap().seq, first.seq);
        for (who, other) in [("a", "b"), ("b", "a")] {
            let download = world.download(who, &direct(other), 1).unwrap();
            assert_eq!((download.is_upload, download.stored, download.size), (false, upload.stored, 700));
        }
        assert_eq!((world.collect_files().len(), world.files().len()), (0, 1));
    }
}

#[test]
fn only_those_who_may_read_the_message_get_its_file() {
    let mut world = World::new(2, small());
    let group = world.group("a", Policy::ADMINS_ADD, &["early", "removed"]);
    let target = Target::Group(group);
    world.upload("a", &target, 1, 9).unwrap();
    world.send_file("a", &target, 1).unwrap();
    for change in ["remove removed", "add late"] {
        sent(world.change("a", group, change)).unwrap();
    }
    world.upload("a", &target, 2, 9).unwrap();
    world.send_file("a", &target, 2).unwrap();
    for (who, expected) in [("early", [true, true]), ("removed", [true, false]), ("late", [false, true])] {
        assert_eq!([1, 2].map(|number| world.download(who, &target, number).is_ok()), expected, "{who}");
    }
    assert_eq!(refused(world.ask("stranger", open(&target, 1))), Some(ErrorCode::NotMember));
    assert_eq!(world.download("stranger", &direct("a"), 1), Err(FileRefusal::Gone));
    for who in ["stranger", "removed"] {
        assert_eq!(refused(world.ask(who, create(&target, 3, 9))), Some(ErrorCode::NotMember));
    }
}

#[test]
fn message_needs_an_unused_upload_of_its_author_in_its_conversation() {
    let mut world = World::new(2, small());
    world.upload("a", &direct("b"), 1, 9).unwrap();
    for (who, to, number) in [("a", "b", 2), ("b", "a", 1), ("a", "c", 1)] {
        assert_eq!(world.send_file(who, &direct(to), number), Err(ErrorCode::InvalidBody));
    }
    world.send_file("a", &direct("b"), 1).unwrap();
    assert_eq!(world.send_file("a", &direct("b"), 1), Err(ErrorCode::InvalidBody));
}

#[test]
fn member_who_uses_the_id_of_a_file_again_cannot_replace_it() {
    let mut world = World::new(1, small());
    let first = world.upload("a", &direct("b"), 1, 9).unwrap();
    world.send_file("a", &direct("b"), 1).unwrap();
    world.pass(1);
    assert_ne!(world.upload("b", &direct("a"), 1, 9).unwrap().stored, first.stored);
    world.send_file("b", &direct("a"), 1).unwrap();
    assert_eq!(world.download("a", &direct("b"), 1).unwrap().stored, first.stored);
}

#[test]
fn quota_of_a_user_returns_in_the_course_of_a_day() {
    let mut world = with_quota(4, 100);
    world.upload("a", &direct("b"), 1, 3 * MIB).unwrap();
    world.upload("a", &direct("c"), 2, MIB).unwrap();
    assert_eq!(world.upload("a", &direct("b"), 3, 1), Err(FileRefusal::UserQuota));
    world.upload("a", &direct("b"), 1, 3 * MIB).expect("a repetition costs nothing");
    world.upload("b", &direct("a"), 4, 4 * MIB).unwrap();
    world.pass(DAY / 4);
    assert_eq!(world.upload("a", &direct("b"), 3, MIB + 1), Err(FileRefusal::UserQuota));
    world.upload("a", &direct("b"), 3, MIB).unwrap();
    world.tell_all(|| Input::FileQuota(FileQuota::of_mib(5, 100)));
    world.upload("a", &direct("b"), 5, MIB).unwrap();
}

#[test]
fn deleted_file_is_gone_at_once_and_gives_its_quota_back_once() {
    let mut world = with_quota(100, 3);
    world.upload("a", &direct("b"), 1, 2 * MIB).unwrap();
    world.upload("b", &direct("a"), 2, MIB).unwrap();
    let first = world.send_file("a", &direct("b"), 1).unwrap();
    world.send_file("b", &direct("a"), 2).unwrap();
    world.restart();
    assert_eq!(world.upload("a", &direct("b"), 3, 1), Err(FileRefusal::ConversationQuota));
    let deletion =
        removing(message(world.id(), "b", "deletion"), &[RemovedMessage::new(first.seq, first.id)]);
    world.send_as("a", deletion).unwrap();
    assert_eq!(world.download("b", &direct("a"), 1), Err(FileRefusal::Gone));
    let listed = world.files();
    assert_eq!(world.collect_files(), [file(1)]);
    assert!(!listed.iter().any(|listed| world.is_released(listed)));
    assert_eq!(world.upload("a", &direct("b"), 3, 2 * MIB + 1), Err(FileRefusal::ConversationQuota));
    world.upload("a", &direct("b"), 3, 2 * MIB).unwrap();
    world.download("a", &direct("b"), 2).unwrap();
}

#[test]
fn two_collectors_release_a_file_once() {
    let mut world = with_quota(100, 3);
    world.upload("a", &direct("b"), 1, MIB).unwrap();
    let first = world.send_file("a", &direct("b"), 1).unwrap();
    let deletion =
        removing(message(world.id(), "b", "deletion"), &[RemovedMessage::new(first.seq, first.id)]);
    world.send_as("a", deletion).unwrap();
    let listed = world.files().remove(0);
    world.settle();
    world.restart_without_cache();
    world.hold = vec!["load"];
    for id in [1, 2] {
        let call = AccountCall::CollectFile { stored: listed.stored, other: listed.other.clone() };
        let command = AdminCommand::of_account_call(user("a"), call);
        world.tell_user("a", Input::Admin { id: AdminId(id), command });
    }
    world.release();
    let answers: Vec<_> = world.admin.drain(..).map(|answer| answer.of_account_call()).collect();
    let count =
        |is_released| answers.iter().filter(|it| **it == AccountAnswer::Collected { is_released }).count();
    assert_eq!((count(true), count(false)), (1, 1));
}

#[test]
fn file_ends_with_its_disappearing_message() {
    // After four days, the purge has replaced the message by a stub.
    for hours in [48, 5 * 24] {
        let mut world = World::new(2, small());
        let timer = with(message(world.id(), "b", "timer"), |all| all.timer = Timer::from_seconds(86_400));
        world.send_as("a", timer).unwrap();
        world.upload("a", &direct("b"), 1, 9).unwrap();
        world.send_file("a", &direct("b"), 1).unwrap();
        world.pass_hours(23);
        world.download("b", &direct("a"), 1).unwrap();
        assert_eq!(world.collect_files(), []);
        world.pass_hours(1);
        assert_eq!(world.download("b", &direct("a"), 1), Err(FileRefusal::Gone));
        world.pass_hours(hours - 24);
        assert_eq!(world.collect_files(), [file(1)]);
        assert_eq!(world.files(), []);
    }
}

#[test]
fn uploads_without_a_message_are_limited_and_expire() {
    let mut world = World::new(1, small());
    let last = u8::try_from(UNBOUND_FILES_PER_USER_MAX).unwrap();
    for number in 1..=last {
        world.pass(100);
        world.upload("a", &direct("b"), number, 9).unwrap();
    }
    assert_eq!(world.upload("a", &direct("b"), 0, 9), Err(FileRefusal::TooManyUploads));
    world.upload("b", &direct("a"), 0, 9).unwrap();
    world.pass(UNBOUND_FILE_MS);
    assert_eq!(world.send_file("a", &direct("b"), 1), Err(ErrorCode::InvalidBody));
    world.send_file("a", &direct("b"), last).unwrap();
    assert_eq!(world.collect_files(), (1..last).map(file).collect::<Vec<_>>());
    world.upload("a", &direct("b"), 1, 9).unwrap();
    world.send_file("a", &direct("b"), 1).unwrap();
}

#[test]
fn refusals_name_the_size_the_disk_and_a_missing_store() {
    let to = direct("b");
    let mut world = World::new(1, small());
    assert_eq!(world.upload("a", &to, 1, FILE_PARTS_MAX * MIB + 1), Err(FileRefusal::TooLarge));
    world.upload("a", &to, 1, FILE_PARTS_MAX * MIB).unwrap();
    world.send_file("a", &to, 1).unwrap();
    world.tell_all(|| Input::ReadOnly(true));
    assert_eq!(world.upload("a", &to, 2, 9), Err(FileRefusal::DiskFull));
    world.download("a", &to, 1).unwrap();

    let mut older = World::new(1, small());
    keep_first_format(&mut older);
    for mut world in [older, World::new(1, WorkerLimits { has_files: false, ..small() })] {
        assert_eq!(world.upload("a", &to, 1, 9), Err(FileRefusal::Off));
        assert_eq!(world.download("a", &to, 1), Err(FileRefusal::Off));
    }
}

#[test]
fn file_is_sealed_once_and_needed_only_while_it_has_a_message() {
    let mut world = World::new(2, small());
    world.upload("a", &direct("b"), 1, 9).unwrap();
    let listed = world.files().remove(0);
    let calls = [FileCall::Check, FileCall::Seal(Seal([1; 32])), FileCall::Seal(Seal([2; 32]))];
    assert_eq!(calls.map(|call| world.applies(&listed, call)), [false; 3]);
    let first = world.send_file("a", &direct("b"), 1).unwrap();
    assert_eq!(calls.map(|call| world.applies(&listed, call)), [true, true, false]);
    world.restart();
    assert_eq!(world.file_rows()[0].seal, Some(Seal([1; 32])));
    world.download("b", &direct("a"), 1).unwrap();
    let deletion =
        removing(message(world.id(), "b", "deletion"), &[RemovedMessage::new(first.seq, first.id)]);
    world.send_as("a", deletion).unwrap();
    assert!(!world.applies(&listed, FileCall::Check));
}

#[test]
fn files_are_removed_and_deleted_on_a_nearly_full_disk() {
    let mut world = with_quota(100, 2);
    let [_, second] = [1, 2].map(|number| {
        world.upload("a", &direct("b"), number, MIB).unwrap();
        world.send_file("a", &direct("b"), number).unwrap()
    });
    world.tell_all(|| Input::ReadOnly(true));
    let listed = world.files().remove(0);
    assert_eq!([FileCall::Remove; 2].map(|call| world.applies(&listed, call)), [true, false]);
    assert_eq!(world.download("b", &direct("a"), 1), Err(FileRefusal::Gone));
    let target = [RemovedMessage::new(second.seq, second.id)];
    let long = removing(message(world.id(), "b", &"x".repeat(5_000)), &target);
    assert_eq!(world.send_as("a", long), Err(ErrorCode::StorageFull));
    let deletion = removing(message(world.id(), "b", "deletion"), &target);
    assert_eq!(world.send_as("a", deletion.clone()).unwrap().seq, world.send_as("a", deletion).unwrap().seq);
    let useless = removing(message(world.id(), "b", "deletion"), &target);
    assert_eq!(world.send_as("a", useless), Err(ErrorCode::StorageFull));
    assert_eq!(world.collect_files(), [file(1), file(2)]);
    world.tell_all(|| Input::ReadOnly(false));
    world.upload("a", &direct("b"), 3, 2 * MIB).unwrap();
}

#[test]
fn seal_that_crosses_a_removal_does_not_bring_the_file_back() {
    let mut world = World::new(1, small());
    world.upload("a", &direct("b"), 1, 9).unwrap();
    world.send_file("a", &direct("b"), 1).unwrap();
    let listed = world.files().remove(0);
    world.settle();
    world.restart_without_cache();
    world.hold = vec!["load"];
    for (id, call) in [(1, FileCall::Remove), (2, FileCall::Seal(Seal([1; 32])))] {
        let command =
            AdminCommand::of_account_call(user("a"), AccountCall::File { file: listed.clone(), call });
        world.tell_user("a", Input::Admin { id: AdminId(id), command });
    }
    world.release();
    assert_eq!(world.admin.len(), 2);
    assert_eq!(world.download("b", &direct("a"), 1), Err(FileRefusal::Gone));
}

#[test]
fn earlier_format_gets_no_seal_and_no_mark() {
    let mut world = World::new(1, small());
    keep_first_format(&mut world);
    world.tell_all(|| Input::Format(iris_types::Format::FILES));
    world.upload("a", &direct("b"), 1, 9).unwrap();
    world.send_file("a", &direct("b"), 1).unwrap();
    let listed = world.files().remove(0);
    let seal = AccountCall::File { file: listed.clone(), call: FileCall::Seal(Seal([1; 32])) };
    let unknown = iris_types::Refusal::new(ErrorCode::UnknownOpcode);
    assert_eq!(world.call_about_files("a", seal), AccountAnswer::Refused(unknown.into()));
    assert!(world.applies(&listed, FileCall::Remove));
    assert_eq!(world.files(), []);
}

#[test]
fn removed_file_and_that_of_a_deleted_message_stay_gone_after_a_restore() {
    let mut world = World::new(1, small());
    let [_, second, _] = [1, 2, 3].map(|number| {
        world.upload("a", &direct("b"), number, 9).unwrap();
        world.send_file("a", &direct("b"), number).unwrap()
    });
    let backup = world.back_up();
    let listed = world.files().remove(0);
    assert!(world.applies(&listed, FileCall::Remove));
    world.delete("a", &direct("b"), &[RemovedMessage::new(second.seq, second.id)]).unwrap();
    world.restore(backup);
    let opens = [1, 2, 3].map(|number| world.download("b", &direct("a"), number).is_ok());
    assert_eq!(opens, [false, false, true]);
    assert_eq!(world.collect_files(), [file(1), file(2)]);
}

#[test]
fn boot_in_a_wrong_year_releases_no_file_and_no_upload_until_it_is_confirmed() {
    let mut world = World::new(1, small());
    for number in [1, 2] {
        world.upload("a", &direct("b"), number, 9).unwrap();
    }
    world.send_file("a", &direct("b"), 1).unwrap();
    world.now += 365 * DAY;
    world.restart();
    world.set_retention(Some(30));
    world.pass_hours(3);
    assert_eq!(world.collect_files(), []);
    world.tell(0, Input::Clock(iris_worker::SettledClock::new(iris_types::Timestamp(world.now))));
    assert_eq!(world.collect_files(), [file(1), file(2)]);
}

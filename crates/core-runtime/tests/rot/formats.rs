//! Data directories of each format, in `testing/formats/`. This version opens, reads and continues them.
//!
//! A format may change until it is released: `UPDATE_FORMATS=1 cargo test -p iris-core-runtime --test rot formats` writes the
//! directory of the newest one anew. Afterwards it is never changed, and a new format gets a directory of its own.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use iris_store_local::{Disk as _, SimDisk};
use iris_types::placement::{VnodeCount, name_hash};
use iris_types::request::{
    Answer, BlockUser, CursorCheck, HistoryFrom, ListConversations, MarkRead, ReadHistory, ReadReceipts,
    ReadRoster, Request, SendMessage, SetFlags,
};
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, CreateGroup, Durability, Flags, Format,
    GroupDescription, GroupTitle, HistoryEntry, InboxItem, MessageId, Offset, Policy, Seq, Target, Timestamp,
};
use iris_worker::{Cell, ClusterId, Generation, Isolation};

use crate::server::{NOON, Server, VNODES, make_keys, message, sent, user};
use crate::view::{REVOKED, TOKEN};
use crate::{
    example_accounts, example_bots, example_files, example_hooks, example_key_log, example_organisation,
    example_quiet_times, example_removals, example_sign_on, example_user_keys,
};

/// Hash of the examples of each released format.
const RELEASED: [(Format, u64); 2] =
    [(Format::FIRST, 2_025_891_254_502_064_576), (Format(2), 12_151_149_365_777_313_186)];
const USERS: [&str; 4] = ["alice", "bob", "carol", "dave"];
/// Text of the messages whose ids another author has used before in their conversation.
const SHARED_ID: &str = "with the id of another";
/// File with what the users see of a data directory.
const SEEN: &str = "seen.txt";
pub(crate) const CELL: Cell = Cell {
    format: Format::NEWEST,
    first_format: None,
    region: None,
    cells: 1,
    number: 0,
    generation: Generation(0),
    cluster: ClusterId([0xc1; 8]),
    vnodes: VnodeCount::new(VNODES).unwrap(),
    created: Timestamp(NOON),
};

pub(crate) fn id(number: u8) -> MessageId {
    MessageId::from_parts(Timestamp(NOON), [number; 10])
}

fn group() -> ConversationId {
    ConversationId::group(&user("alice"), id(1))
}

pub(crate) fn create_group() -> CreateGroup {
    CreateGroup {
        id: id(1),
        title: GroupTitle::new("Tea 🍵").unwrap(),
        description: GroupDescription::new("at five").unwrap(),
        policy: Policy::ADMINS_ADD,
        members: USERS.map(user).into(),
    }
}

/// Writes data of every kind: most of it in runs, the last messages in the log only.
fn write(disk: &SimDisk) {
    make_keys(disk);
    let mut server = Server::start(disk, 1).unwrap();
    Cell::read_or_create(&server.engine, CELL.vnodes, CELL.cluster, CELL.created).unwrap();
    Isolation::add(&server.engine, &[Isolation::User(user("mallory"))]).unwrap();
    USERS.iter().for_each(|name| drop(server.attach(name, TOKEN)));
    server.revoke("carol", REVOKED);
    server.send("alice", "bob", id(2), "good morning");
    server.send("bob", "alice", id(3), &"a long message, ".repeat(600));
    sent(server.ask("alice", Request::CreateGroup(create_group()))).unwrap();
    sent(server.ask("bob", Request::SendMessage(to_group(4, "who brings milk?")))).unwrap();
    let target = Target::Group(group());
    let marks = Request::MarkRead(MarkRead { target: target.clone(), up_to: Seq(2) });
    // The answer comes when the marker is durable.
    server.begin("carol", marks);
    server.settle();
    let (mask, values) = (Flags::PINNED, Flags::PINNED);
    assert_eq!(server.ask("dave", Request::SetFlags(SetFlags { target, mask, values })), Answer::Done);
    server.send("carol", "dave", id(5), "hello");
    assert_eq!(
        server.ask("dave", Request::BlockUser(BlockUser { user: user("carol"), on: true })),
        Answer::Done
    );
    server.send("bob", "alice", id(2), SHARED_ID);
    server.acknowledge("alice", 2);
    example_accounts::write_before_flush(&mut server);
    example_bots::write(&mut server);
    example_sign_on::write_before_flush(&mut server);
    example_user_keys::write_before_flush(&mut server);
    example_key_log::write_before_flush(&mut server);
    example_removals::write_before_flush(&mut server);
    example_files::write_before_flush(&mut server);
    example_hooks::write_before_flush(&mut server);
    example_quiet_times::write(&mut server);
    example_organisation::write(&mut server);
    server.settle();
    server.settle();
    server.maintain();
    server.send("alice", "carol", id(6), "only in the log");
    server.send("bob", "dave", id(10), &"no copy for its author, ".repeat(4));
    sent(server.ask("dave", Request::SendMessage(to_group(7, "I do")))).unwrap();
    server.send("alice", "bob", id(3), SHARED_ID);
    example_accounts::write_after_flush(&mut server);
    example_user_keys::write_after_flush(&mut server);
    example_key_log::write_after_flush(&mut server);
    example_removals::write_after_flush(&mut server);
    example_files::write_after_flush(&mut server);
    example_hooks::write_after_flush(&mut server);
    disk.kill();
}

pub(crate) fn to_group(number: u8, text: &str) -> SendMessage {
    let body = Body::new(BodyKind::TEXT, Bytes::copy_from_slice(text.as_bytes())).unwrap();
    SendMessage {
        id: id(number),
        to: Target::Group(group()),
        previous: None,
        body,
        durability: Durability::Quorum,
    }
}

/// Returns what all users see, in words that do not change with the code.
fn seen(server: &mut Server) -> String {
    let mut seen = String::new();
    for name in USERS {
        writeln!(seen, "{name}").unwrap();
        let Answer::Attached(attached) = server.attach(name, TOKEN) else { panic!("{name} cannot log in") };
        writeln!(seen, "  has received {} of {}", attached.cursor, attached.last).unwrap();
        inbox(server, name, &mut seen);
        conversations(server, name, &mut seen);
    }
    assert!(matches!(server.attach("carol", REVOKED), Answer::Refused { .. }));
    let roster = ReadRoster { group: group(), after: None, limit: 10 };
    let Answer::Roster(roster) = server.ask("alice", Request::ReadRoster(roster)) else {
        panic!("no roster")
    };
    let names: Vec<String> =
        roster.items.iter().map(|item| format!("{} {:?}", item.user, item.role)).collect();
    writeln!(seen, "members: {}", names.join(", ")).unwrap();
    let receipts = ReadReceipts { target: Target::Group(group()), seq: Seq(2), after: None, limit: 10 };
    let Answer::Receipts(receipts) = server.ask("bob", Request::ReadReceipts(receipts)) else {
        panic!("no receipts");
    };
    writeln!(seen, "bob's message: {} have it, {} have read it", receipts.delivered, receipts.read).unwrap();
    example_accounts::describe(server, &mut seen);
    example_bots::describe(server, &mut seen);
    example_sign_on::describe(server, &mut seen);
    example_user_keys::describe(server, &mut seen);
    example_key_log::describe(server, &mut seen);
    example_removals::describe(server, &mut seen);
    example_files::describe(server, &mut seen);
    example_hooks::describe(server, &mut seen);
    example_quiet_times::describe(server, &mut seen);
    example_organisation::describe(server, &mut seen);
    seen
}

fn inbox(server: &mut Server, name: &str, seen: &mut String) {
    let mut after = Offset::ZERO;
    loop {
        let read = Request::ReadInbox { after, check: CursorCheck::PreviousPage };
        let Answer::InboxPage(page) = server.ask(name, read) else { panic!("no inbox of {name}") };
        for entry in &page.entries {
            let item = match &entry.item {
                InboxItem::Message(message) => {
                    format!("{} from {}: {}", message.seq, message.from, text(&message.body))
                }
                InboxItem::Receipt(receipt) => format!("receipt of {}", receipt.user),
                InboxItem::GroupReceipt(receipt) => format!("receipts of {} members", receipt.delivered),
                InboxItem::State(state) => format!("{} unread, flags {}", state.unread, state.flags.bits()),
                InboxItem::Settings(..) => "settings".to_owned(),
                InboxItem::Keys(_) => "keys".to_owned(),
                InboxItem::Queued(_) => "queued".to_owned(),
            };
            writeln!(seen, "  inbox {}: {item}", entry.offset).unwrap();
        }
        match page.entries.last() {
            Some(last) if last.offset < page.last => after = last.offset,
            _ => return,
        }
    }
}

fn conversations(server: &mut Server, name: &str, seen: &mut String) {
    let list = Request::ListConversations(ListConversations { after: None, limit: 10 });
    let Answer::Conversations(page) = server.ask(name, list) else { panic!("no conversations of {name}") };
    for item in page.items {
        let (title, with) = match item.with {
            ConversationTitle::User(other) => (other.to_string(), Target::User(other)),
            ConversationTitle::Group(title) => (title.as_str().to_owned(), Target::Group(item.conversation)),
        };
        let (unread, flags, last) = (item.unread, item.flags.bits(), item.last.from);
        writeln!(seen, "  with {title}: {unread} unread, flags {flags}, the last one from {last}").unwrap();
        let read = ReadHistory { with, from: HistoryFrom::Latest, limit: 10 };
        let Answer::HistoryPage(page) = server.ask(name, Request::ReadHistory(read)) else {
            panic!("no history of {title} for {name}");
        };
        for HistoryEntry { seq, from, body, .. } in &page.entries {
            writeln!(seen, "    {seq} {from}: {}", text(body)).unwrap();
        }
    }
}

/// Returns the beginning and the length of a text, or the kind of another body.
fn text(body: &Body) -> String {
    match body.as_text() {
        Some(text) => format!("{:.20} ({})", text, text.len()),
        None => format!("kind {}", body.kind().0),
    }
}

pub(crate) fn formats() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/formats")
}

/// Stores the files of a disk in a directory, which is emptied before.
pub(crate) fn save(disk: &SimDisk, directory: &Path) {
    if directory.exists() {
        std::fs::remove_dir_all(directory).unwrap();
    }
    for (name, length) in disk.files() {
        let mut bytes = vec![0; usize::try_from(length).unwrap()];
        disk.open(&name).unwrap().read_at(0, &mut bytes).unwrap();
        let path = directory.join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, bytes).unwrap();
    }
}

/// Returns a disk with the files of a directory, except [`SEEN`].
pub(crate) fn load(directory: &Path) -> SimDisk {
    let disk = SimDisk::new(1);
    let mut waiting = vec![directory.to_owned()];
    while let Some(path) = waiting.pop() {
        if path.is_dir() {
            if path != directory {
                disk.create_directory(path.strip_prefix(directory).unwrap().to_str().unwrap()).unwrap();
            }
            waiting.extend(std::fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
        } else if !path.ends_with(SEEN) {
            let file = disk.create(path.strip_prefix(directory).unwrap().to_str().unwrap()).unwrap();
            file.write_at(0, &std::fs::read(path).unwrap()).unwrap();
            file.sync_data().unwrap();
        }
    }
    disk
}

/// Returns `true` if the directories of the current format are to be written anew. Panics if they are frozen.
pub(crate) fn is_update_wanted() -> bool {
    let is_wanted = std::env::var_os("UPDATE_FORMATS").is_some();
    assert!(
        !is_wanted || Format::RELEASED < Format::NEWEST,
        "the newest format is released: see docs/internals/formats.md"
    );
    is_wanted
}

/// Returns the names and contents of all files below `path`, in the order of the names.
fn contents(path: &Path) -> Vec<u8> {
    if path.is_file() {
        return std::fs::read(path).unwrap();
    }
    let mut names: Vec<_> =
        std::fs::read_dir(path).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    names.sort();
    names.iter().flat_map(|name| [name.as_encoded_bytes(), &contents(&path.join(name))].concat()).collect()
}

#[test]
fn release_freezes_its_format() {
    let hash = |format: Format| {
        let examples = [format!("{format}"), format!("{format}-cells")];
        (format, name_hash(&examples.map(|name| contents(&formats().join(name))).concat()))
    };
    let found: Vec<_> = Format::all().filter(|format| *format <= Format::RELEASED).map(hash).collect();
    assert_eq!(found, RELEASED, "the examples of a released format never change");
}

#[test]
fn data_of_every_format_is_read_and_continued() {
    if is_update_wanted() {
        let (disk, directory) = (SimDisk::new(1), formats().join(Format::NEWEST.to_string()));
        write(&disk);
        save(&disk, &directory);
        let seen = seen(&mut Server::start(&disk, 2).unwrap());
        std::fs::write(directory.join(SEEN), seen).unwrap();
    }
    for format in Format::all() {
        let directory = formats().join(format.to_string());
        let disk = load(&directory);
        let mut server = Server::start(&disk, 2).unwrap();
        assert_eq!(Cell::read(&server.engine), Ok(Some(Cell { format, ..CELL })));
        assert_eq!(Isolation::read_all(&server.engine), Ok(vec![Isolation::User(user("mallory"))]));
        let expected = std::fs::read_to_string(directory.join(SEEN)).unwrap();
        assert_eq!(seen(&mut server), expected, "format {format}");
        // Retries are recognised, and new messages follow on the old ones.
        let again = sent(server.ask("alice", message(id(6), "carol", "only in the log"))).unwrap();
        assert_eq!(again.seq, Seq(1));
        if format >= Format::AUTHOR_IDS {
            assert_eq!(server.send("bob", "alice", id(2), SHARED_ID).seq, Seq(3));
            assert_eq!(server.send("alice", "bob", id(3), SHARED_ID).seq, Seq(4));
        }
        assert_eq!(server.send("carol", "alice", id(8), "new").seq, Seq(2));
        let to_suspended = sent(server.ask("alice", message(id(9), "heidi", "refused")));
        assert_eq!(to_suspended.err(), Some(iris_types::ErrorCode::UnknownUser));
        example_accounts::continue_with(&mut server);
        example_user_keys::continue_with(&mut server);
        example_key_log::continue_with(&mut server);
        let before = seen(&mut server);
        server.settle();
        server.stop();
        disk.kill();
        assert_eq!(seen(&mut Server::start(&disk, 3).unwrap()), before, "format {format} after a flush");
    }
}

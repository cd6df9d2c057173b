//! Damage beyond parity without any backup. After an operator has given the lost rows up, everybody is served, no offset and no
//! seq is used twice, no entry is missing in silence, and whoever is not named sees what they saw before.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_store_local::{Disk as _, SimDisk, verify};
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, CursorCheck, ListConversations, Request, SendMessage};
use iris_types::{
    Body, BodyKind, ChangeGroup, ConversationId, CreateGroup, Durability, ErrorCode, GroupChange,
    GroupDescription, GroupTitle, InboxItem, MessageId, Offset, Policy, RunName, Seq, Target, Timestamp,
};
use iris_worker::{GiveUp, Loss, runs};

use crate::server::{NOON, Server, VNODES, make_keys, message, open_store, sent, user};
use crate::view::{REVOKED, TOKEN};

const USERS: [&str; 4] = ["alice", "bob", "carol", "dave"];
/// Time of the repair: after the start of the first server, and before that of the next one.
const REPAIRED: u64 = NOON + 8_500_000;

/// A store, and what its users have seen.
struct Before {
    disk: SimDisk,
    /// Direct messages with their authors, recipients and seqs.
    sent: Vec<(&'static str, &'static str, MessageId, Seq)>,
    inboxes: BTreeMap<&'static str, Inbox>,
}

#[derive(Debug, Default, PartialEq)]
struct Inbox {
    has_gap: bool,
    last: Offset,
    messages: BTreeSet<MessageId>,
}

fn id(server: &mut Server) -> MessageId {
    server.now += 1;
    MessageId::from_parts(Timestamp(server.now), [1; 10])
}

fn to_group(server: &mut Server, name: &str) -> Result<Seq, ErrorCode> {
    let body = Body::new(BodyKind::TEXT, Bytes::from_static(b"to all")).unwrap();
    let send = SendMessage {
        id: id(server),
        to: Target::Group(group()),
        previous: None,
        body,
        durability: Durability::Quorum,
    };
    sent(server.ask(name, Request::SendMessage(send))).map(|sent| sent.seq)
}

fn creation() -> MessageId {
    MessageId::from_parts(Timestamp(NOON + 1_000_000), [9; 10])
}

fn group() -> ConversationId {
    ConversationId::group(&user("alice"), creation())
}

/// Writes two flushes, and a log with a last message. Dave is removed from the group, and a token is revoked, in the second one.
fn before() -> Before {
    let disk = SimDisk::new(5);
    make_keys(&disk);
    let mut server = Server::start(&disk, 1).unwrap();
    let (title, members) = (GroupTitle::new("Tea").unwrap(), USERS.map(user).into());
    let create = CreateGroup {
        id: creation(),
        title,
        description: GroupDescription::new("").unwrap(),
        policy: Policy::ADMINS_ADD,
        members,
    };
    sent(server.ask("alice", Request::CreateGroup(create))).unwrap();
    let mut all = Vec::new();
    for flush in 0..2 {
        for (from, to) in USERS.into_iter().zip(USERS.into_iter().cycle().skip(1)) {
            server.attach(from, TOKEN);
            let id = id(&mut server);
            all.push((from, to, id, server.send(from, to, id, "hello").seq));
        }
        if flush == 0 {
            to_group(&mut server, "bob").unwrap();
        } else {
            let change = ChangeGroup {
                id: id(&mut server),
                group: group(),
                change: GroupChange::Remove(user("dave")),
            };
            sent(server.ask("alice", Request::ChangeGroup(change))).unwrap();
            server.revoke("bob", REVOKED);
        }
        server.settle();
    }
    let id = id(&mut server);
    all.push(("carol", "dave", id, server.send("carol", "dave", id, "hello").seq));
    disk.kill();
    let mut server = Server::start(&disk.copy(), 2).unwrap();
    server.settle();
    let inboxes = USERS.map(|name| (name, inbox(&mut server, name))).into();
    Before { disk, sent: all, inboxes }
}

fn inbox(server: &mut Server, name: &str) -> Inbox {
    let (mut inbox, mut after) = (Inbox::default(), Offset::ZERO);
    loop {
        let answer = server.ask(name, Request::ReadInbox { after, check: CursorCheck::PreviousPage });
        let Answer::InboxPage(page) = answer else { panic!("no inbox of {name}: {answer:?}") };
        (inbox.has_gap, inbox.last) = (inbox.has_gap || page.gap.is_some(), page.last);
        for entry in &page.entries {
            if let InboxItem::Message(message) = &entry.item {
                inbox.messages.insert(message.id);
            }
        }
        match page.entries.last() {
            Some(last) if last.offset < page.last => after = last.offset,
            _ => return inbox,
        }
    }
}

/// Gives up what is lost on the disk, and the runs in `lost`.
fn give_up(disk: &SimDisk, lost: &[RunName]) -> Loss {
    let (local, engine) = open_store(disk, 8);
    engine.runs.drop_runs(lost).unwrap();
    let files = local.lossy_files().unwrap();
    let count = VnodeCount::new(VNODES).unwrap();
    let repair = GiveUp::prepare(&engine, count, &files.runs, ([8; 32], Timestamp(REPAIRED))).unwrap();
    repair.commit(&engine).unwrap();
    local.set_aside(&files).unwrap();
    disk.kill();
    assert_eq!(verify(disk, &|_| {}).unwrap().findings, []);
    disk.kill();
    repair.loss
}

impl Before {
    fn check(&self, disk: &SimDisk, loss: &Loss, case: &str) {
        let mut server = Server::start(disk, 9).unwrap_or_else(|refused| panic!("{case}: {refused:?}"));
        server.settle();
        assert!(matches!(server.attach("bob", REVOKED), Answer::Refused { .. }), "{case}");
        for name in USERS {
            server.issued_at = if loss.users.contains(&user(name)) { server.now } else { NOON };
            let answer = server.attach(name, TOKEN);
            assert!(matches!(answer, Answer::Attached(_)), "{case}: {name}: {answer:?}");
            let (now, before) = (inbox(&mut server, name), &self.inboxes[name]);
            if loss.gaps.contains(&user(name)) {
                assert!(now.has_gap && now.last >= before.last, "{case}: {name}: {now:?} after {before:?}");
            } else {
                assert_eq!(now, *before, "{case}: {name}");
            }
            let list =
                server.ask(name, Request::ListConversations(ListConversations { after: None, limit: 10 }));
            assert!(matches!(list, Answer::Conversations(_)), "{case}: {name}: {list:?}");
        }
        for (from, to, first, seq) in &self.sent {
            if loss.messages == 0 {
                assert_eq!(
                    sent(server.ask(from, message(*first, to, "hello"))).map(|sent| sent.seq),
                    Ok(*seq),
                    "{case}"
                );
            }
            let id = id(&mut server);
            let new = sent(server.ask(from, message(id, to, "again"))).map(|sent| sent.seq);
            let used = self.sent.iter().filter(|one| (one.0, one.1) == (*from, *to)).map(|one| one.3).max();
            assert!(new.is_ok() && new.ok() > used, "{case}: {from} to {to}: {new:?}");
            assert!(inbox(&mut server, to).messages.contains(&id), "{case}: {from} to {to}");
        }
        assert!(to_group(&mut server, "bob").is_ok_and(|seq| seq > Seq(3)), "{case}");
        // If the roster and the message of his removal are both lost, nothing shows it. The operator is told to check.
        let may_be_forgotten = loss.messages > 0 && loss.groups.contains(&group());
        assert!(to_group(&mut server, "dave") == Err(ErrorCode::NotMember) || may_be_forgotten, "{case}");
        server.settle();
        assert_eq!(server.stopped(), None, "{case}");
        server.stop();
    }
}

#[test]
fn everybody_is_served_after_any_one_run_was_given_up() {
    let before = before();
    let all = runs(&open_store(&before.disk.copy(), 7).1).unwrap();
    assert!(all.iter().map(|run| run.table).collect::<BTreeSet<_>>().len() >= 6, "{all:?}");
    for run in all {
        let (disk, case) = (before.disk.copy(), format!("{:?} of age {}", run.table, run.age));
        let loss = give_up(&disk, &[run.name]);
        assert_eq!(loss.rows, run.rows, "{case}");
        assert!(loss.users.is_empty() || case.starts_with("Users"), "{case}");
        let mut server = Server::start(&disk.copy(), 9).unwrap();
        let list =
            server.ask("alice", Request::ListConversations(ListConversations { after: None, limit: 10 }));
        assert!(matches!(&list, Answer::Conversations(page) if page.items.len() == 3), "{case}: {list:?}");
        before.check(&disk, &loss, &case);
    }
}

#[test]
fn everybody_is_served_after_a_file_or_two_of_its_pages_were_given_up() {
    let before = before();
    let mut lost = 0;
    for (file, length) in before.disk.files().into_iter().filter(|(file, _)| file.starts_with("runs/")) {
        let pages = (0..length - 4_096).step_by(1_500).map(Some);
        for (number, offset) in [None, None].into_iter().chain(pages).enumerate() {
            let disk = before.disk.copy();
            match offset {
                // The last page has the parity.
                Some(offset) => assert!(disk.flip(&file, offset, 4) && disk.flip(&file, length - 9, 4)),
                None if number == 0 => disk.spoil(&file),
                None => disk.remove(&file).unwrap(),
            }
            let loss = give_up(&disk, &[]);
            lost += u64::from(loss.rows > 0);
            before.check(&disk, &loss, &format!("{file}, damage {number}"));
        }
    }
    assert!(lost >= 6, "{lost}");
}

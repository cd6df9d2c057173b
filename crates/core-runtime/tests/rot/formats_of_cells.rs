//! Data directories of two cells in each format, in `testing/formats/N-cells/`. They have the rows that only regions write.
//!
//! Both cells were killed while their link was cut. Messages wait in both directions, in runs and in the log. One user
//! has moved, and the move of another has begun.

use std::path::PathBuf;

use iris_store_local::SimDisk;
use iris_types::placement::Cells;
use iris_types::request::{Answer, CursorCheck, Request, SendMessage};
use iris_types::{CellId, ConversationId, CreateGroup, Format, InboxItem, Offset, Seq};
use iris_worker::{Cell, ClusterId, MoveOrder};

use crate::formats::{CELL, create_group, formats, id, is_update_wanted, load, save, to_group};
use crate::server::{Server, make_keys, message, sent, user};
use crate::view::TOKEN;

/// Time in milliseconds that a message takes from one cell to the other.
const DELAY_MS: u64 = 100;
/// Number of such delays after which moves have ended and small backlogs are gone.
const EXCHANGES: usize = 100;

fn cells(own: u16) -> Cells {
    Cells::new(CellId(own), 2, CELL.vnodes).unwrap()
}

fn register(number: u16) -> Cell {
    Cell { number, cells: 2, region: Some(ClusterId([0xe0 + number as u8; 8])), ..CELL }
}

fn directory(format: Format, cell: u16) -> PathBuf {
    formats().join(format!("{format}-cells/{cell}"))
}

/// Returns the names of the users. Only the second one starts in cell 1.
fn names() -> [String; 4] {
    [("anna", 0), ("bert", 1), ("cora", 0), ("dora", 0)].map(|(prefix, cell)| {
        let mut names = (0..).map(|number| format!("{prefix}{number}"));
        names.find(|name| cells(0).of_user(&user(name)) == CellId(cell)).unwrap()
    })
}

fn start(disks: &[SimDisk; 2], life: u8) -> [Server; 2] {
    [0, 1].map(|cell| Server::start_cell(&disks[usize::from(cell)], life, cells(cell)).unwrap())
}

/// Lets time pass with a working link. At all other times the link delivers nothing.
fn exchange(first: &mut Server, second: &mut Server) {
    for _ in 0..EXCHANGES {
        first.deliver_to(second);
        second.deliver_to(first);
        first.pass(DELAY_MS);
        second.pass(DELAY_MS);
    }
    assert_eq!([first.stopped(), second.stopped()], [None, None]);
}

/// Returns a message to the group of all users, which is at home in cell 0.
fn to_all(number: u8, text: &str) -> Request {
    let to = ConversationId::group(&user(&names()[0]), id(1)).into();
    Request::SendMessage(SendMessage { to, ..to_group(number, text) })
}

/// Returns the texts in the inbox of a user, each prefixed with its number in the conversation.
fn texts(home: &mut Server, name: &str) -> Vec<String> {
    let read = Request::ReadInbox { after: Offset::ZERO, check: CursorCheck::PreviousPage };
    let Answer::InboxPage(page) = home.ask(name, read) else { panic!("no inbox of {name}") };
    assert_eq!(page.entries.last().map(|entry| entry.offset), Some(page.last), "one page is not enough");
    let text = |item: &InboxItem| match item {
        InboxItem::Message(message) => Some(format!("{} {}", message.seq, message.body.as_text()?)),
        _ => None,
    };
    page.entries.iter().filter_map(|entry| text(&entry.item)).collect()
}

fn write(disks: &[SimDisk; 2]) {
    disks.iter().for_each(make_keys);
    let ([first, second], [anna, bert, cora, dora]) = (&mut start(disks, 1), &names());
    register(0).read_or_store(&first.engine, false).unwrap();
    register(1).read_or_store(&second.engine, false).unwrap();
    for name in [anna, cora, dora] {
        first.attach(name, TOKEN);
    }
    second.attach(bert, TOKEN);
    let members = names().map(|name| user(&name)).into();
    first.begin(anna, Request::CreateGroup(CreateGroup { members, ..create_group() }));
    exchange(first, second);
    assert_eq!(second.ask(bert, message(id(2), anna, "before the cut")), Answer::Queued(id(2)));
    sent(first.ask(cora, to_all(3, "before the move"))).unwrap();
    let order = Some(MoveOrder { to: CellId(1), version: 0 });
    first.home(cora, order);
    exchange(first, second);

    assert_eq!(second.ask(bert, message(id(4), anna, "queued in a run")), Answer::Queued(id(4)));
    sent(first.ask(anna, to_all(5, "pending in a run"))).unwrap();
    for server in [&mut *first, &mut *second] {
        server.settle();
        server.settle();
        server.maintain();
    }
    assert_eq!(second.ask(bert, message(id(6), anna, "queued in the log")), Answer::Queued(id(6)));
    sent(first.ask(anna, to_all(7, "pending in the log"))).unwrap();
    first.home(dora, order);
    disks.iter().for_each(SimDisk::kill);
}

/// Checks that every user has each message once and in order. All but the first have to be at home in cell 1.
fn check_inboxes(first: &mut Server, second: &mut Server) {
    const DIRECT: [&str; 4] = ["1 before the cut", "2 queued in a run", "3 queued in the log", "4 answer"];
    const IN_GROUP: [&str; 3] = ["2 before the move", "3 pending in a run", "4 pending in the log"];
    let [anna, bert, cora, dora] = &names();
    for mut inbox in [texts(first, anna), texts(second, bert)] {
        let direct: Vec<_> = inbox.extract_if(.., |text| DIRECT.contains(&text.as_str())).collect();
        assert_eq!(direct, DIRECT);
        assert_eq!(inbox, IN_GROUP);
    }
    assert_eq!([texts(second, cora), texts(second, dora)], [IN_GROUP; 2]);
}

#[test]
fn cells_of_every_format_deliver_what_waited_and_finish_a_move() {
    if is_update_wanted() {
        let disks = [1, 2].map(SimDisk::new);
        write(&disks);
        (0..).zip(&disks).for_each(|(cell, disk)| save(disk, &directory(Format::NEWEST, cell)));
    }
    let [anna, bert, cora, dora] = &names();
    for format in Format::all() {
        let disks = [0, 1].map(|cell| load(&directory(format, cell)));
        let [mut first, mut second] = start(&disks, 2);
        assert_eq!(Cell::read(&first.engine), Ok(Some(Cell { format, ..register(0) })));
        assert_eq!(Cell::read(&second.engine), Ok(Some(Cell { format, ..register(1) })));
        assert_eq!(texts(&mut second, cora), ["2 before the move"]);
        assert_eq!(first.home(dora, None).moving_to, Some(CellId(1)));

        exchange(&mut first, &mut second);
        // This retry must add no message.
        second.begin(bert, message(id(4), anna, "queued in a run"));
        assert_eq!(first.send(anna, bert, id(8), "answer").seq, Seq(4));
        exchange(&mut first, &mut second);
        check_inboxes(&mut first, &mut second);

        first.stop();
        second.stop();
        disks.iter().for_each(SimDisk::kill);
        let [first, second] = &mut start(&disks, 3);
        exchange(first, second);
        check_inboxes(first, second);
    }
}

//! Rows in runs. Filters of runs contain the parts of keys that name a user or a conversation, so each row and each
//! range of rows has to be found by these parts.

use std::cell::Cell;
use std::ops::Range;

use bytes::Bytes;
use iris_tables::{
    BlockError, BlockKind, Blocks, BuiltRun, Direction, Limit, Manifest, MemTable, RunSet, Table,
};
use iris_types::request::ListConversations;
use iris_types::{BlockRef, ConversationId, Offset, RunName, Seq, UserId};
use iris_vnode::{list_conversations, rows};

use crate::cells::user_events;
use crate::examples::{GROUP, group_events};
use crate::user;

const ALL: Limit = Limit { rows: usize::MAX, bytes: usize::MAX };

struct Written {
    runs: Vec<BuiltRun>,
    /// Number of blocks of rows that were read.
    read: Cell<usize>,
}

impl Written {
    fn new(mem: &MemTable) -> (Self, RunSet) {
        let mut names = 0;
        let mut name = || {
            names += 1;
            RunName([names; 16])
        };
        let runs = mem.build_runs(&mut name, 1);
        let set = RunSet::open(Manifest::default().change(&[], runs.iter().map(|run| run.meta)));
        (Self { runs, read: Cell::new(0) }, set)
    }
}

impl Blocks for Written {
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        self.read.set(self.read.get() + if kind == BlockKind::Rows { blocks.len() } else { 0 });
        let run = self.runs.iter().find(|run| run.meta.name == blocks[0].run).unwrap();
        run.read(blocks, kind)
    }
}

#[test]
fn rows_of_every_kind_are_found_in_runs() {
    let mut mem = MemTable::new();
    let mut keys = Vec::new();
    for event in user_events().iter().chain(&group_events()) {
        event.replayed_rows(&mut |table, window, key, value| {
            mem.put(table, window, key, value);
            keys.push((table, Bytes::copy_from_slice(key)));
        });
    }
    let (written, set) = Written::new(&mem);
    for (table, key) in keys {
        let expected = mem.get(table, &key).unwrap();
        let found = set.get(table, &key, &written).unwrap();
        assert_eq!(found.unwrap_or_default(), expected.as_ref(), "{table:?} {key:?}");
    }
    let check = |table, range: Range<Bytes>, least: usize| {
        let found = set.scan(table, &range.start, &range.end, Direction::Forward, ALL, &written).unwrap();
        let expected = mem.range(table, &range.start..&range.end, Direction::Forward);
        assert!(found.iter().map(|(key, _)| key.as_ref()).eq(expected.map(|(key, _)| key)), "{range:?}");
        assert!(found.len() >= least, "{} rows in {range:?}", found.len());
    };
    let (alice, conversation) = (user("a"), ConversationId([3; 16]));
    check(Table::Conversations, rows::conversation_range(GROUP), 4);
    check(Table::Users, rows::user_range(&alice), rows::USER_ROWS_MAX);
    check(Table::ConversationLists, rows::list_item_keys(&alice, GROUP), 1);
    let list = ListConversations { after: None, limit: 9 };
    check(Table::ConversationLists, list_conversations::range(&alice, &list), 2);
    check(Table::Inbox, rows::inbox_key(&alice, Offset(1))..rows::inbox_key(&alice, Offset(9)), 2);
    check(
        Table::Messages,
        rows::message_key(conversation, Seq(0))..rows::message_key(conversation, Seq(9)),
        1,
    );
}

#[test]
fn login_reads_one_block() {
    const USERS: usize = 1_000;
    let names: Vec<UserId> = (0..USERS).map(|number| user(&format!("user-{number:04}"))).collect();
    let mut mem = MemTable::new();
    for name in &names {
        for event in user_events() {
            event.replayed_rows(&mut |table, window, key, value| match key.strip_prefix(b"a\0") {
                Some(part) if table == Table::Users => {
                    mem.put(table, window, &[name.as_bytes(), &[0], part].concat(), value);
                }
                _ => {}
            });
        }
    }
    let (written, set) = Written::new(&mem);
    let blocks = written.runs.iter().map(|run| run.meta.blocks as usize).sum::<usize>();
    assert!((20..USERS / 10).contains(&blocks), "{blocks}");
    for name in &names {
        let Range { start, end } = rows::user_range(name);
        let found = set.scan(Table::Users, &start, &end, Direction::Forward, ALL, &written).unwrap();
        assert_eq!(found.len(), rows::USER_ROWS_MAX);
    }
    // The rows of some users begin in one block and end in the next.
    assert!(written.read.get() < USERS + blocks, "{} reads, {blocks} blocks", written.read.get());
}

//! Compares the database file with `MemoryDatabase` over random operations and restarts.

#![allow(clippy::unwrap_used)]

use bytes::Bytes;
use iris_client_core::{
    ErasedMessage, MemoryDatabase, MessageName, Outcome, OwnMessage, Scan, SettledMessage, TableOperation,
    TableRow, UnsentMessage,
};
use iris_types::{
    Body, BodyKind, ConversationTitle, ErrorCode, GroupTitle, HistoryEntry, InboxItem, InboxMessage,
    MessageId, Settings, Target, Timestamp,
};

use super::*;

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn device() -> DeviceId {
    DeviceId::new("laptop").unwrap()
}

/// A random generator (splitmix64) that chooses the changes which the test applies to the database.
struct Choices(u64);

impl Choices {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        ((mixed >> 27) ^ mixed) % bound
    }

    /// Returns a message for this offset of the inbox, in one of three conversations: a direct one with bob, or one of
    /// two groups.
    fn message(&mut self, offset: u64) -> InboxMessage {
        let which = self.below(3) as u8;
        let kind = [BodyKind::TEXT, BodyKind::DECRYPTED_TEXT, BodyKind::ENCRYPTED][self.below(3) as usize];
        InboxMessage {
            conversation: ConversationId([which; 16]),
            seq: Seq(offset),
            // Some ids repeat.
            id: MessageId::from_parts(Timestamp(offset / 2 + self.below(2)), [7; 10]),
            from: user("bob"),
            with: if which == 0 {
                user("bob").into()
            } else {
                ConversationTitle::Group(GroupTitle::new("Tea").unwrap())
            },
            origin: None,
            sent_at: Timestamp(offset + 5),
            body: Body::new(kind, Bytes::from(format!("text {offset}"))).unwrap(),
        }
    }

    fn target(&mut self) -> Target {
        let message = self.message(1);
        match self.below(3) {
            0 => user("carol").into(),
            _ => message.with.target(message.conversation),
        }
    }

    fn item(&mut self, offset: u64) -> InboxItem {
        match self.below(3) {
            0 => InboxItem::Settings(Settings::default(), Timestamp(offset)),
            _ => InboxItem::Message(self.message(offset)),
        }
    }

    fn table_operation(&mut self, step: u64) -> TableOperation {
        let first = self.below(12) as u8;
        let start = Bytes::from(vec![first; 1 + self.below(2) as usize]);
        let end = Bytes::from(vec![first + 1 + self.below(8) as u8]);
        match self.below(12) {
            0 => TableOperation::Delete(start),
            1 => TableOperation::DeleteRange { start, end },
            2..=5 => {
                let limit = 1 + self.below(4) as usize;
                TableOperation::Scan(Scan { start, end, limit, is_descending: self.below(2) == 0 })
            }
            _ => TableOperation::Put(TableRow { key: start, value: step.to_string().into() }),
        }
    }

    fn operation(&mut self, step: u64) -> StoreOperation {
        let number = MessageNumber(1 + self.below(step));
        let to = self.target();
        let id = Some(MessageId::from_parts(Timestamp(step), [9; 10]));
        let reference = (self.below(2) == 0).then(|| Bytes::from_static(b"reference"));
        match self.below(20) {
            12.. => StoreOperation::Timeline(self.table_operation(step)),
            10 => {
                let bytes = (self.below(3) > 0).then(|| step.to_be_bytes().to_vec().into());
                StoreOperation::PutKeys { name: format!("u/{}", self.below(4)), bytes }
            }
            11 => {
                let earlier = step - self.below(step.min(4));
                StoreOperation::PutDecrypted(self.message(earlier))
            }
            0 | 1 => {
                let id = id.filter(|_| self.below(2) == 0);
                let body = self.message(step).body;
                StoreOperation::PutUnsent(UnsentMessage {
                    durability: iris_types::Durability::Quorum,
                    is_queued: false,
                    number,
                    to,
                    body,
                    id,
                    id_given: id.is_some(),
                    reference,
                })
            }
            2 => {
                let outcome = Outcome::Failed(ErrorCode::IdConflict.into());
                StoreOperation::Settle(SettledMessage { number, to, id, reference, outcome })
            }
            3 => StoreOperation::DropSettled(number),
            4 => {
                let message = self.message(step);
                let InboxMessage { conversation, seq, id, sent_at, body, .. } = message;
                let to = message.with.target(conversation);
                StoreOperation::PutSent(OwnMessage {
                    conversation,
                    seq,
                    id,
                    from: user("alice"),
                    to,
                    sent_at,
                    body,
                })
            }
            5 => StoreOperation::PutReceived { offset: Offset(step), item: self.item(step) },
            7 => StoreOperation::PutReadMark { target: self.target(), up_to: Seq(step) },
            8 => StoreOperation::DropReadMark(self.target()),
            6 => StoreOperation::PutGap { first: Offset(step.saturating_sub(1)), last: Offset(step) },
            _ if self.below(2) == 0 => StoreOperation::SetShown(Offset(self.below(step + 1))),
            _ if self.below(4) == 0 => StoreOperation::StartOver { at: Offset(step) },
            _ => {
                let fingerprint = (self.below(2) == 0).then_some(Fingerprint([0, 1, 2, step as u8]));
                StoreOperation::SetCursor(Cursor { offset: Offset(step), fingerprint })
            }
        }
    }
}

#[test]
fn database_file_restores_the_same_as_memory() {
    let seed = std::env::var("TEST_SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(42);
    println!("TEST_SEED={seed}");
    let dir = tempfile::tempdir().unwrap();
    let mut choices = Choices(seed);
    let mut twin = MemoryDatabase::default();
    let mut step = 0;
    for _ in 0..12 {
        let (database, restored) = Database::open(dir.path(), &user("alice"), &device()).unwrap();
        assert_eq!(restored, twin.restored());
        for _ in 0..3 {
            let mut operations = Vec::new();
            for _ in 0..choices.below(12) {
                step += 1;
                operations.push(choices.operation(step));
            }
            assert_eq!(database.apply(&operations, &[]).unwrap(), twin.apply(operations));
        }
    }
}

#[test]
fn decrypted_messages_are_kept_over_restores_under_their_conversation_and_author() {
    let dir = tempfile::tempdir().unwrap();
    let (database, _) = Database::open(dir.path(), &user("alice"), &device()).unwrap();
    let (mut twin, message) = (MemoryDatabase::default(), Choices(1).message(1));
    let InboxMessage { conversation, id, sent_at, .. } = message;
    let body = |kind, text: &'static str| Body::new(kind, Bytes::from(text)).unwrap();
    let received = |seq, from, body| {
        StoreOperation::PutDecrypted(InboxMessage {
            seq: Seq(seq),
            from: user(from),
            body,
            ..message.clone()
        })
    };
    let (own, bobs) = (body(BodyKind::DECRYPTED_TEXT, "own"), body(BodyKind::DOUBTFUL_TEXT, "bob's"));
    let (from, to) = (user("alice"), user("bob").into());
    let mut operations = vec![
        StoreOperation::PutSent(OwnMessage {
            conversation,
            seq: Seq(1),
            id,
            from,
            to,
            sent_at,
            body: own.clone(),
        }),
        received(2, "bob", bobs.clone()),
        received(3, "carol", body(BodyKind::TEXT, "plain")),
        StoreOperation::StartOver { at: Offset(1) },
        received(1, "bob", body(BodyKind::ENCRYPTED, "waiting")),
        StoreOperation::StartOver { at: Offset(2) },
    ];
    let name = |from| MessageName { conversation, id, from: user(from) };
    let elsewhere = MessageName { conversation: ConversationId([9; 16]), ..name("bob") };
    operations.extend([name("alice"), name("bob"), name("carol"), elsewhere].map(StoreOperation::FindKept));
    let found = [Recognised::Kept(name("alice"), own), Recognised::Kept(name("bob"), bobs)];
    assert_eq!(database.apply(&operations, &[]).unwrap(), found);
    assert_eq!(twin.apply(operations), found);
}

#[test]
fn message_from_before_a_restore_is_recognised_by_conversation_id_and_author() {
    let dir = tempfile::tempdir().unwrap();
    let (database, _) = Database::open(dir.path(), &user("alice"), &device()).unwrap();
    let first = InboxMessage { from: user("bob"), ..Choices(1).message(1) };
    let of_0_2 = InboxMessage { id: MessageId::from_parts(Timestamp(9), [9; 10]), ..first.clone() };
    let transaction = database.engine.begin_write().unwrap();
    transaction.open_table(crate::tables::FORMER).unwrap().insert(&of_0_2.id.to_bytes(), ()).unwrap();
    transaction.commit().unwrap();
    let received = |offset, message| StoreOperation::PutReceived {
        offset: Offset(offset),
        item: InboxItem::Message(message),
    };
    let operations = [
        received(1, first.clone()),
        StoreOperation::StartOver { at: Offset(2) },
        received(3, InboxMessage { from: user("carol"), ..first.clone() }),
        received(4, InboxMessage { conversation: ConversationId([9; 16]), ..first.clone() }),
        received(5, first),
        received(6, of_0_2),
    ];
    assert_eq!(database.apply(&operations, &[]).unwrap(), [5, 6].map(Offset).map(Recognised::Repeated));
}

#[test]
fn erased_message_leaves_its_conversation_the_unprocessed_entries_and_what_a_restore_has_kept() {
    let dir = tempfile::tempdir().unwrap();
    let open = || Database::open(dir.path(), &user("alice"), &device()).unwrap();
    let conversation = ConversationId([1; 16]);
    let message = |number| InboxMessage {
        conversation,
        seq: Seq(number),
        id: MessageId::from_parts(Timestamp(number), [7; 10]),
        body: Body::new(BodyKind::DECRYPTED_TEXT, Bytes::from_static(b"secret")).unwrap(),
        ..Choices(1).message(1)
    };
    let item = |number| InboxItem::Message(message(number));
    let received = |number| StoreOperation::PutReceived { offset: Offset(number), item: item(number) };
    let name = |number| MessageName { conversation, id: message(number).id, from: user("bob") };
    let erased = |number, seq| ErasedMessage { name: name(number), seq: Seq(seq), file: None };
    let operations = vec![
        received(1),
        StoreOperation::StartOver { at: Offset(2) },
        received(3),
        received(4),
        received(5),
        // Since the restore, another message has the place of the first.
        StoreOperation::Erase(vec![erased(1, 4), erased(3, 3)]),
        StoreOperation::FindKept(name(1)),
        StoreOperation::ReadMessages { after: None, limit: 1 },
        StoreOperation::ReadMessages { after: Some((conversation, Seq(4))), limit: 9 },
    ];
    let read = |number| {
        let InboxMessage { seq, id, from, sent_at, body, .. } = message(number);
        Recognised::Messages(vec![(conversation, HistoryEntry { seq, id, from, sent_at, body })])
    };
    assert_eq!(open().0.apply(&operations, &[]).unwrap(), [read(4), read(5)]);
    assert_eq!(MemoryDatabase::default().apply(operations), [read(4), read(5)]);
    let offsets: Vec<u64> = open().1.undelivered.iter().map(|entry| entry.offset().0).collect();
    assert_eq!(offsets, [2, 4, 5]);
}

#[test]
fn database_of_another_layout_is_refused_unchanged() {
    let dir = tempfile::tempdir().unwrap();
    let open = || Database::open(dir.path(), &user("alice"), &device());
    let (database, _) = open().unwrap();
    let transaction = database.engine.begin_write().unwrap();
    transaction.open_table(COUNTERS).unwrap().insert("layout", 1).unwrap();
    transaction.commit().unwrap();
    drop(database);
    for _ in 0..2 {
        assert!(matches!(open(), Err(DatabaseError::Layout { found: 1, known: LAYOUT_WITH_KEYS, .. })));
    }
}

#[test]
fn database_that_was_used_with_encryption_is_refused_for_plain_text() {
    let dir = tempfile::tempdir().unwrap();
    let open = |wish| {
        let (database, _) = Database::open(dir.path(), &user("alice"), &device())?;
        database.claim_encryption(dir.path(), wish).map(drop)
    };
    [Wish::PlainText, Wish::PlainText, Wish::Default, Wish::Default].into_iter().try_for_each(open).unwrap();
    assert!(matches!(open(Wish::PlainText), Err(DatabaseError::Encrypts(_))));
}

#[test]
fn bodies_of_the_first_layout_keep_their_bytes_and_never_pass_for_decrypted_texts() {
    let dir = tempfile::tempdir().unwrap();
    let open = || Database::open(dir.path(), &user("alice"), &device()).unwrap();
    let body = |kind| Body::new(kind, Bytes::from_static(b"forged")).unwrap();
    let message = |kind| InboxMessage { body: body(kind), origin: Some(device()), ..Choices(1).message(1) };
    let (database, _) = open();
    let kinds =
        [(1, 1), (2, 223), (7, 7), (239, 239), (240, 224), (250, 234), (253, 237), (254, 238), (255, 239)];
    let mut expected = Vec::new();
    for (number, (old, new)) in (1..).zip(kinds) {
        let offset = Offset(number);
        let item = |kind| InboxItem::Message(InboxMessage { seq: Seq(number), ..message(BodyKind(kind)) });
        database.apply(&[StoreOperation::PutReceived { offset, item: item(old) }], &[]).unwrap();
        expected.push(UndeliveredEntry::Item { offset, item: item(new) });
    }
    database.set_layout(first_layout::LAYOUT).unwrap();
    drop(database);
    assert_eq!(open().1.undelivered, expected);
}

#[test]
fn unsent_messages_of_the_first_layout_fail_if_their_kind_is_reserved() {
    let dir = tempfile::tempdir().unwrap();
    let open = || Database::open(dir.path(), &user("alice"), &device()).unwrap();
    let unsent = |kind: u8| UnsentMessage {
        number: MessageNumber(kind.into()),
        to: user("bob").into(),
        body: Body::new(BodyKind(7), Bytes::from_static(b"\xff is not UTF-8")).unwrap(),
        id: None,
        id_given: false,
        reference: Some(vec![kind].into()),
        durability: iris_types::Durability::Quorum,
        is_queued: false,
    };
    let failed = |kind| {
        let UnsentMessage { number, to, id, reference, .. } = unsent(kind);
        SettledMessage { number, to, id, reference, outcome: Outcome::Failed(ErrorCode::InvalidBody.into()) }
    };
    let (database, _) = open();
    let transaction = database.engine.begin_write().unwrap();
    for kind in [2, 7, 240, 253, 254, 255] {
        let mut row = crate::row::encode_unsent(&unsent(kind));
        let at = crate::row::kind_position_in_unsent(&row).unwrap();
        row[at] = kind;
        transaction.open_table(UNSENT).unwrap().insert(u64::from(kind), row.as_slice()).unwrap();
    }
    transaction.commit().unwrap();
    database.set_layout(first_layout::LAYOUT).unwrap();
    drop(database);
    let (_, restored) = open();
    assert_eq!(restored.unsent, [unsent(7)]);
    assert_eq!(restored.settled, [2, 240, 253, 254, 255].map(failed));
}

#[test]
fn damaged_row_stops_the_change_after_a_restore() {
    let dir = tempfile::tempdir().unwrap();
    let (database, _) = Database::open(dir.path(), &user("alice"), &device()).unwrap();
    let transaction = database.engine.begin_write().unwrap();
    transaction.open_table(WAITING).unwrap().insert(3, [99].as_slice()).unwrap();
    transaction.commit().unwrap();
    let changed = database.apply(&[StoreOperation::StartOver { at: Offset(9) }], &[]);
    assert!(matches!(changed, Err(DatabaseError::Row { table: "waiting" })));
}

#[test]
fn database_of_another_process_or_device_is_refused() {
    let dir = tempfile::tempdir().unwrap();
    let open = |user: &UserId, device: &DeviceId| Database::open(dir.path(), user, device).map(drop);
    let (database, _) = Database::open(dir.path(), &user("alice"), &device()).unwrap();
    assert!(matches!(open(&user("alice"), &device()), Err(DatabaseError::InUse(_))));
    drop(database);
    assert!(open(&user("alice"), &device()).is_ok());
    let phone = DeviceId::new("phone").unwrap();
    for (user, device) in [(user("bob"), device()), (user("alice"), phone)] {
        assert!(matches!(open(&user, &device), Err(DatabaseError::OtherOwner { .. })));
    }
}

#[test]
fn database_is_readable_by_the_user_only() {
    use std::os::unix::fs::PermissionsExt;
    let dir = tempfile::tempdir().unwrap();
    let state = dir.path().join("alice-laptop");
    let _database = Database::open(&state, &user("alice"), &device()).unwrap();
    let mode = |path: &Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
    assert_eq!((mode(&state), mode(&state.join(FILE_NAME))), (0o700, 0o600));
}

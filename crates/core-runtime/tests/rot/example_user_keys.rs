//! The keys of a user in the data directories of [`crate::formats`].

use std::fmt::Write as _;

use bytes::Bytes;
use iris_types::keys::{
    AppendDeviceList, ClaimPrekeys, KeyAnswer, KeyBackupRecord, KeyRequest, PutPrekeys, ReadDeviceList,
    ReadKeyBackup, SharedValue,
};
use iris_types::request::Answer;
use iris_types::{ConversationId, KeyEventNumber};

use crate::server::{Server, device, user};

const OWNER: &str = "dave";
const CONVERSATION: ConversationId = ConversationId([0x21; 16]);

pub(crate) fn write_before_flush(server: &mut Server) {
    append(server, 0, "first entry");
    let (signed, one_time) =
        (Bytes::from("signed prekey"), ["0", "1", "2", "3", "4"].map(Bytes::from).into());
    ask(
        server,
        OWNER,
        KeyRequest::PutPrekeys(PutPrekeys { signed, first: 0, drops_earlier: false, one_time }),
    );
    let record = KeyBackupRecord {
        conversation: CONVERSATION,
        key_event: KeyEventNumber(2),
        bytes: "root key".into(),
    };
    ask(server, OWNER, KeyRequest::PutKeyBackup(vec![record]));
    ask(
        server,
        OWNER,
        KeyRequest::PutSharedValue(SharedValue { name: "name".into(), bytes: "value".into() }),
    );
    claim(server, "alice");
}

pub(crate) fn write_after_flush(server: &mut Server) {
    append(server, 1, "only in the log");
    claim(server, "alice");
}

/// Checks that the stored claims still count, and that their prekeys are not given out again.
pub(crate) fn continue_with(server: &mut Server) {
    let claimed = ["alice", "alice", "bob"].map(|name| claim(server, name));
    assert_eq!(claimed, [Some("2".into()), None, Some("3".into())]);
    append(server, 2, "new");
}

pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    let reads = [
        KeyRequest::ReadDeviceList(ReadDeviceList { user: user(OWNER), after: None, wants_first_key: false }),
        KeyRequest::ClaimPrekeys(ClaimPrekeys {
            user: user(OWNER),
            devices: vec![device()],
            wants_one_time: false,
        }),
        KeyRequest::ReadKeyBackup(ReadKeyBackup {
            conversation: CONVERSATION,
            up_to: KeyEventNumber(9),
            limit: 9,
        }),
        KeyRequest::ReadSharedValues { after: Bytes::new() },
    ];
    for read in reads {
        let keys: Vec<Bytes> = match ask(server, OWNER, read) {
            Some(KeyAnswer::DeviceList(page)) => page.entries,
            Some(KeyAnswer::Prekeys(all)) => all.into_iter().map(|one| one.signed).collect(),
            Some(KeyAnswer::KeyBackup(all)) => all.into_iter().map(|record| record.bytes).collect(),
            Some(KeyAnswer::SharedValues(page)) => {
                page.values.into_iter().flat_map(|one| [one.name, one.bytes]).collect()
            }
            other => panic!("{other:?}"),
        };
        writeln!(seen, "keys of {OWNER}: {}", String::from_utf8_lossy(&keys.join(&b", "[..]))).unwrap();
    }
}

fn append(server: &mut Server, after: u32, entry: &'static str) {
    let append = AppendDeviceList { after, begins_identity: after == 0, entry: entry.into() };
    ask(server, OWNER, KeyRequest::AppendDeviceList(append));
}

/// Returns the one-time prekey that `name` gets.
fn claim(server: &mut Server, name: &str) -> Option<Bytes> {
    let claim = ClaimPrekeys { user: user(OWNER), devices: vec![device()], wants_one_time: true };
    let Some(KeyAnswer::Prekeys(mut all)) = ask(server, name, KeyRequest::ClaimPrekeys(claim)) else {
        panic!("no prekeys")
    };
    all.remove(0).one_time
}

fn ask(server: &mut Server, name: &str, request: KeyRequest) -> Option<KeyAnswer> {
    match server.ask(name, request.into()) {
        Answer::Keys(answer) => Some(answer),
        Answer::Done => None,
        other => panic!("{other:?}"),
    }
}

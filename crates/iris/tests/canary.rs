//! Searches everything that a server has for the texts of encrypted messages. A text that was sent with `--plain` shows
//! that each search would find them.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

mod support;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write;
use std::os::unix::fs::FileExt;
use std::process::{Command, Stdio};

use iris_store::encryption::decrypt_file;
use iris_store::keys::{DataKey, MasterKey, WRAPPED_KEY_BYTES};
use serde_json::json;
use support::{DevServer, iris, run};

const DIRECT: &str = "Qv7kZp2Xw9Lm4Rt8";
const IN_GROUP: &str = "Hj3nB6yFd1Gs5Ca0";
const CONTROL: &str = "uE8oW2iT7xK4zN9r";

/// Returns those of the three texts that are in the bytes. `grep` searches, because a test is not optimised.
fn found(pieces: impl IntoIterator<Item = Vec<u8>>) -> BTreeSet<String> {
    let mut grep = Command::new("grep");
    grep.env("LC_ALL", "C").args(["-zaoF", "-e", DIRECT, "-e", IN_GROUP, "-e", CONTROL]);
    let matches = tempfile::NamedTempFile::new().unwrap();
    let mut grep = grep.stdin(Stdio::piped()).stdout(matches.reopen().unwrap()).spawn().unwrap();
    let mut input = grep.stdin.take().unwrap();
    pieces.into_iter().for_each(|piece| input.write_all(&piece).unwrap());
    drop(input);
    assert!(matches!(grep.wait().unwrap().code(), Some(0 | 1)));
    fs::read_to_string(matches).unwrap().split_terminator('\0').map(str::to_owned).collect()
}

/// Returns all writable memory of a process, also what it has freed, in pieces of one page.
fn memory(pid: u32) -> impl Iterator<Item = Vec<u8>> {
    const PIECE: usize = 4_096;
    let memory = File::open(format!("/proc/{pid}/mem")).unwrap();
    let maps = fs::read_to_string(format!("/proc/{pid}/maps")).unwrap();
    let ranges = maps.lines().filter_map(|line| line.split_once(" rw")?.0.split_once('-'));
    let address = |digits| u64::from_str_radix(digits, 16).unwrap();
    let ranges: Vec<_> = ranges.map(|(from, to)| (address(from)..address(to)).step_by(PIECE)).collect();
    let zeros = vec![0; PIECE];
    ranges.into_iter().flatten().filter_map(move |at| {
        let mut piece = vec![0; PIECE];
        // The process runs on, and may have unmapped the page.
        memory.read_exact_at(&mut piece, at).ok().filter(|()| piece != zeros).map(|()| piece)
    })
}

/// Returns all data of a stopped server without its encryption at rest: the records of an export, as
/// `src/export/file.rs` lays them out.
fn stored(server: &DevServer) -> Vec<Vec<u8>> {
    let export = server.directory().with_extension("export");
    let (code, _, errors) =
        run(iris().args(["admin", "export", "--dir"]).arg(server.directory()).arg("--to").arg(&export));
    assert_eq!(code, Some(0), "{errors}");
    let digits = fs::read_to_string(server.directory().join("master.key")).unwrap();
    let master =
        MasterKey::new(std::array::from_fn(|at| u8::from_str_radix(&digits[2 * at..][..2], 16).unwrap()));
    let (bytes, mut at) = (fs::read(export).unwrap(), 8 + WRAPPED_KEY_BYTES);
    let key = DataKey::unwrap(&bytes[8..at], &master).unwrap();
    let mut records = Vec::new();
    while let Some((length, rest)) = bytes[at..].split_first_chunk() {
        let record = &rest[..u32::from_be_bytes(*length) as usize];
        records.push(decrypt_file(&key, &format!("export/{at}"), record.to_vec()).unwrap());
        at += length.len() + record.len();
    }
    records
}

#[test]
fn server_has_no_encrypted_text_in_its_memory_its_log_or_its_data() {
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log");
    let logging = format!("exec \"$@\" 2>{}", log.display());
    let mut server =
        DevServer::new(&folder.path().join("dev")).under(&["sh", "-c", &logging, "sh"]).started();
    let (mut alice, mut bob) = (server.chat("alice", "a"), server.chat("bob", "b"));
    bob.wait_for("synced");
    let group = alice.ask(
        "group_create",
        json!({"name": "Tea", "members": ["bob"], "policy": ["admins_add"]}),
        "group",
    );
    alice.command(&json!({"send": {"group": group["group"], "text": IN_GROUP}}));
    bob.wait_until("message", |message| message["text"] == IN_GROUP);
    alice.send("bob", DIRECT);
    bob.wait_until("message", |message| message["text"] == DIRECT);
    // A further device gets the texts, too, by way of the key backup.
    let mut laptop = server.chat("bob", "laptop");
    laptop.wait_for("synced");
    laptop.command(&json!({"history": {"with": "alice", "limit": 1}}));
    laptop.wait_until("message", |message| message["text"] == DIRECT);
    let mut carol = server.plain_chat("carol", "c");
    carol.send("dave", CONTROL);
    carol.wait_for("sent");

    let only_control = BTreeSet::from([CONTROL.to_owned()]);
    assert_eq!(found(memory(server.pid())), only_control);
    assert_eq!(found(memory(bob.pid())).into_iter().collect::<Vec<_>>(), [IN_GROUP, DIRECT]);
    assert_eq!(server.stop(), Some(0));
    assert_eq!(found(stored(&server)), only_control);
    let log = fs::read(log).unwrap();
    assert!(!log.is_empty());
    assert_eq!(found([log]), BTreeSet::new(), "no text is logged, not even a plain one");
}

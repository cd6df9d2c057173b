//! Searches memory, logs and data of a server for the texts of messages.
#![allow(clippy::indexing_slicing)]

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::process::{Command, Stdio};

use iris_store::encryption::decrypt_file;
use iris_store::keys::{DataKey, MasterKey, WRAPPED_KEY_BYTES};

use super::{DevServer, iris, run};

pub const DIRECT: &str = "Qv7kZp2Xw9Lm4Rt8";
pub const IN_GROUP: &str = "Hj3nB6yFd1Gs5Ca0";
pub const CONTROL: &str = "uE8oW2iT7xK4zN9r";

/// Returns those of the three texts that are in the bytes. `grep` searches, because a test is not optimised.
pub fn found(pieces: impl IntoIterator<Item = Vec<u8>>) -> BTreeSet<String> {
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

/// Returns `true` if the pieces contain these bytes, or their longest part without a line break, which `grep` cannot find.
pub fn contains(pieces: &[Vec<u8>], bytes: &[u8]) -> bool {
    let folder = tempfile::tempdir().unwrap();
    let pattern = folder.path().join("pattern");
    let data = folder.path().join("data");
    fs::write(&pattern, bytes.split(|byte| *byte == b'\n').max_by_key(|part| part.len()).unwrap()).unwrap();
    fs::write(&data, pieces.concat()).unwrap();
    let status = Command::new("grep").env("LC_ALL", "C").arg("-qaFf").args([pattern, data]).status().unwrap();
    assert!(matches!(status.code(), Some(0 | 1)));
    status.success()
}

/// Returns all writable memory of a process, also what it has freed, in pieces of one page.
pub fn memory(pid: u32) -> impl Iterator<Item = Vec<u8>> {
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
/// `backup/export/file.rs` of `iris-server` lays them out. `selection` is the option that names the server.
pub fn stored(server: &DevServer, selection: (&str, &Path)) -> Vec<Vec<u8>> {
    let export = server.directory().with_extension("export");
    let (code, _, errors) =
        run(iris().args(["admin", "export", selection.0]).arg(selection.1).arg("--to").arg(&export));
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

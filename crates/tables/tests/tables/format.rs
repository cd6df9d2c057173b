//! Tests of the exact bytes of stored blocks and manifests.

use bytes::Bytes;
use fastrand::Rng;
use iris_tables::{Manifest, ManifestError, RunMeta, Table, unpack};
use iris_types::RunName;

use crate::store::{Row, meta, row, run_of};

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[test]
fn layout_of_a_small_run_is_unchanged() {
    let run = run_of(&[row("alice", "1"), row("alina", "22")], Table::Inbox, RunName([1; 16]));
    let expected = [
        // Format, table, window, number of rows, first key, last key, levels of the index.
        "0001 02 07 02 05616c696365 05616c696e61 00",
        // Length of the filter, and the filter.
        "40 0000000080000000100000000000010100000000000000000000000000000040",
        "0500000000400080000008000000000000100004000208000000000000000000",
        // Two rows, start of their group, number of groups.
        "000501616c69636531 0302026e613232 0000 0001",
    ];
    let expected = expected.concat().replace(' ', "");
    assert_eq!(run.blocks.iter().map(|block| hex(&unpack(block).unwrap())).collect::<Vec<_>>(), [expected]);
}

#[test]
fn layout_of_an_index_is_unchanged() {
    // The values cannot be compressed, so the places of the blocks do not depend on the library for it.
    let mut random = Rng::with_seed(1);
    let mut value = || Bytes::from_iter(std::iter::repeat_with(|| random.u8(..)).take(350));
    let rows: Vec<Row> = (0..3_000).map(|n| (format!("user-{n:04}").into(), value())).collect();
    let run = run_of(&rows, Table::Users, RunName([1; 16]));
    let plain: Vec<Bytes> = run.blocks.iter().map(|block| unpack(block).unwrap()).collect();
    let sum = plain.iter().fold(0, |sum, block| crc32c::crc32c_append(sum, block));
    assert_eq!((plain.len(), plain.last().unwrap().len(), sum), (138, 7_636, 1_989_476_810));
}

#[test]
fn layout_of_a_manifest_is_unchanged() {
    let manifest = Manifest::default().change(&[], [meta(1, Table::Users, 0, 2, 3, 4)]);
    assert_eq!(hex(&manifest.encode()), "d3f45c21020101010101010101010101010101010101040200030001020401");
    assert_eq!(hex(&Manifest::default().encode()), "d624473c0200");
}

fn manifest() -> Manifest {
    let runs = [
        meta(1, Table::Users, 0, 1, 9, 1 << 40),
        meta(2, Table::Inbox, 20_778, 0, 11, 5),
        meta(3, Table::Inbox, 20_777, 0, 12, 5),
        meta(4, Table::Inbox, 20_778, 0, 10, 5),
    ];
    Manifest::default().change(&[], runs)
}

#[test]
fn manifest_can_be_decoded_and_is_sorted() {
    let manifest = manifest();
    assert_eq!(Manifest::decode(&manifest.encode()), Ok(manifest.clone()));
    let names: Vec<u8> = manifest.runs().iter().map(|run| run.name.0[0]).collect();
    assert_eq!(names, [3, 4, 2, 1]);
    assert_eq!(manifest.next_age(), 13);
    assert_eq!(manifest.bytes(), (1 << 40) + 15);
    assert_eq!(Manifest::decode(&Manifest::default().encode()), Ok(Manifest::default()));
}

#[test]
fn damaged_manifest_is_refused() {
    let bytes = manifest().encode();
    for place in 0..bytes.len() {
        for bit in 0..8 {
            let mut flipped = bytes.clone();
            flipped[place] ^= 1 << bit;
            assert_eq!(Manifest::decode(&flipped), Err(ManifestError::Checksum), "{place} {bit}");
        }
        assert!(Manifest::decode(&bytes[..place]).is_err(), "{place}");
    }
    assert!(Manifest::decode(&[bytes.as_slice(), &[0]].concat()).is_err());
}

/// Changes a valid manifest, corrects its checksum, and checks that decoding returns the expected error.
fn check_refused(change: &dyn Fn(&mut Vec<u8>), expected: ManifestError) {
    let mut bytes = manifest().encode();
    change(&mut bytes);
    let sum = crc32c::crc32c(&bytes[4..]);
    bytes[..4].copy_from_slice(&sum.to_be_bytes());
    assert_eq!(Manifest::decode(&bytes), Err(expected));
}

#[test]
fn invalid_manifest_with_a_right_checksum_is_refused() {
    let length = manifest().encode().len();
    check_refused(&|bytes| bytes[4] = 3, ManifestError::Version(3));
    check_refused(&|bytes| bytes[5] = 127, ManifestError::Length(length));
    check_refused(&|bytes| bytes[5] = 5, ManifestError::Length(length));
    check_refused(&|bytes| bytes.push(0), ManifestError::Length(length + 1));
    check_refused(&|bytes| bytes.truncate(6), ManifestError::Length(6));
    check_refused(&|bytes| bytes[6 + 16] = 6, ManifestError::Table(6));
    check_refused(&|bytes| bytes[6 + 16] = 0, ManifestError::Table(0));
    check_refused(&|bytes| bytes[6 + 16] = 5, ManifestError::Order);
    check_refused(&|bytes| bytes.copy_within(6..22, 33), ManifestError::Order);
}

#[test]
fn manifest_change_drops_adds_and_replaces_runs() {
    let manifest = manifest();
    let newer = RunMeta { age: 20, ..meta(2, Table::Users, 0, 0, 0, 1) };
    let changed = manifest.change(&[RunName([1; 16]), RunName([99; 16])], [newer, newer]);
    let names: Vec<u8> = changed.runs().iter().map(|run| run.name.0[0]).collect();
    assert_eq!(names, [3, 4, 2]);
    assert_eq!(changed.run(newer.name), Some(&newer));
    assert_eq!(Manifest::decode(&changed.encode()), Ok(changed));
}

#[test]
fn manifest_contains_no_keys() {
    let run = run_of(&[(Bytes::from_static(b"alice"), Bytes::new())], Table::Users, RunName([2; 16]));
    let bytes = Manifest::default().change(&[], [run.meta]).encode();
    assert!(!bytes.windows(5).any(|part| part == b"alice"));
}

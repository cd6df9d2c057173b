//! The pure parts of content: its bytes, formatting, and the encryption of files.

#![allow(clippy::unwrap_used)]

use iris_client_core::{
    Content, ContentError, Draft, FileError, FileInfo, FileOpener, FileSealer, MessageNumber, Reference,
};
use iris_server_limits::FILE_PARTS_MAX;
use iris_types::limits::{BODY_BYTES_MAX, FILE_BYTES_MAX, FILE_PART_BYTES};
use iris_types::{BodyKind, MessageId};

use crate::world::user;

const DOCUMENT: &str = include_str!("../../../docs/reference/content.md");

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat()
}

fn target() -> Reference {
    Reference::Sent {
        from: user("alice"),
        id: MessageId::parse("01923456-789a-7fff-bfff-ffffffffffff").unwrap(),
    }
}

/// Encrypts a file with the key of the published vectors.
pub(crate) fn seal(mut bytes: &[u8]) -> (FileInfo, Vec<Vec<u8>>) {
    let mut sealer = FileSealer::new(&std::array::from_fn(|at| at as u8), bytes.len() as u64).unwrap();
    let mut parts = Vec::new();
    while let Some(length) = sealer.next_bytes() {
        let (part, rest) = bytes.split_at(length);
        parts.push(sealer.seal(part).unwrap());
        bytes = rest;
    }
    (sealer.finish("a.txt", "text/plain").unwrap(), parts)
}

fn open(file: &FileInfo, parts: &[Vec<u8>]) -> Result<Vec<u8>, FileError> {
    let mut opener = FileOpener::new(file);
    let mut bytes = Vec::new();
    for part in parts {
        bytes.extend_from_slice(&opener.open(part)?);
    }
    opener.finish().map(|()| bytes)
}

#[test]
fn published_vectors_are_written_and_read() {
    let contents = [
        Content::Message {
            text: "Yes".to_owned(),
            reply_to: Some(target()),
            file: None,
            lifetime: Some(3_600),
        },
        Content::Message {
            text: String::new(),
            reply_to: None,
            file: Some(seal(b"hello").0),
            lifetime: None,
        },
        Content::Edit { target: target(), version: 7, text: "No".to_owned() },
        Content::Reaction { target: target(), version: 7, emoji: vec!["👍".to_owned()] },
        Content::Deletion { target: target() },
        Content::Timer { version: 7, lifetime: Some(86_400) },
        Content::Timer { version: 7, lifetime: None },
    ];
    for content in contents {
        let bytes = content.to_bytes();
        assert!(DOCUMENT.contains(&format!("| `{}` |", hex(&bytes))), "{content:?}");
        assert_eq!(Content::from_bytes(&bytes), Some(content));
        assert!((0..bytes.len()).all(|length| Content::from_bytes(&bytes[..length]).is_none()));
    }
    for bytes in [b"hello".to_vec(), vec![b'a'; 2 << 20]] {
        let (file, _) = seal(&bytes);
        assert!(DOCUMENT.contains(&format!("| {} | `{}` |", file.sealed_size(), hex(&file.hash))));
    }
}

#[test]
fn unknown_keys_and_types_are_skipped_and_ambiguous_content_is_refused() {
    let message = Content::Message { text: "a".to_owned(), reply_to: None, file: None, lifetime: None };
    assert_eq!(Content::from_bytes(b"\xa3\x00\x01\x01\x61a\x18\x28\x82\x01\xa0"), Some(message));
    let later = Content::Unknown { target: None, text: Some("a".to_owned()) };
    assert_eq!(Content::from_bytes(b"\xa2\x00\x09\x01\x61a"), Some(later));
    let repeated_key = b"\xa3\x00\x01\x01\x61a\x01\x61b";
    let further_byte = b"\xa2\x00\x01\x01\x61a\x00";
    let outbox_number = Content::Deletion { target: Reference::Unsent(MessageNumber(1)) }.to_bytes();
    for bytes in [&repeated_key[..], &further_byte[..], &outbox_number[..], &b"\xa1\x00\x01"[..]] {
        assert_eq!(Content::from_bytes(bytes), None);
    }
}

#[test]
fn draft_beyond_a_bound_is_refused_and_a_mere_text_stays_a_text() {
    assert_eq!(Draft::message("**a** @bob", None, None).unwrap().kind(), BodyKind::TEXT);
    assert_eq!(Draft::message("", Some(target()), None), Err(ContentError::Empty));
    assert_eq!(Draft::edit(target(), &"a".repeat(BODY_BYTES_MAX)), Err(ContentError::TooLong));
    let emoji = |count: usize| Vec::from_iter((0..count).map(|at| at.to_string()));
    assert!(Draft::reaction(target(), emoji(8)).is_ok() && Draft::reaction(target(), emoji(0)).is_ok());
    for bad in [emoji(9), vec!["a".repeat(65)], vec!["\u{1b}".to_owned()], vec!["a".to_owned(); 2]] {
        assert_eq!(Draft::reaction(target(), bad), Err(ContentError::Reactions));
    }
    for seconds in [0, 3_599, 90 * 86_400 + 1] {
        assert_eq!(Draft::timer(Some(seconds)), Err(ContentError::Timer));
    }
}

#[test]
fn file_of_any_size_opens_as_it_was() {
    // The padding of the last two reaches into another part.
    for size in [0, 1, 64, 65, FILE_PART_BYTES - 16, FILE_PART_BYTES - 15] {
        let bytes = vec![7; size];
        let (file, parts) = seal(&bytes);
        assert_eq!(parts.len(), file.parts() as usize);
        assert_eq!(parts.concat().len() as u64, file.sealed_size());
        assert!(parts[..parts.len() - 1].iter().all(|part| part.len() == FILE_PART_BYTES));
        assert!(open(&file, &parts) == Ok(bytes), "{size}");
    }
    let largest = FileSealer::new(&[0; 48], FILE_BYTES_MAX).unwrap();
    assert!(largest.sealed_size() <= FILE_PARTS_MAX * FILE_PART_BYTES as u64);
    assert_eq!(FileSealer::new(&[0; 48], FILE_BYTES_MAX + 1).err(), Some(FileError::TooLarge));
    assert_eq!(FileSealer::new(&[0; 48], 2).unwrap().seal(b"a"), Err(FileError::Changed));
}

#[test]
fn swapped_cut_and_re_encrypted_parts_fail() {
    let (file, parts) = seal(&vec![1; 2 << 20]);
    let [first, second, last]: [Vec<u8>; 3] = parts.try_into().unwrap();
    // Every member has the key.
    let (_, forged) = seal(&vec![2; 2 << 20]);
    let mut flipped = second.clone();
    flipped[9] ^= 1;
    for parts in [
        vec![second.clone(), first.clone(), last.clone()],
        vec![first.clone(), second.clone()],
        vec![first.clone(), second.clone(), last[1..].to_vec()],
        vec![first.clone(), second, last.clone(), last.clone()],
        vec![first.clone(), flipped, last.clone()],
        vec![first, forged[1].clone(), last],
        forged,
    ] {
        assert_eq!(open(&file, &parts).err(), Some(FileError::Damaged));
    }
}

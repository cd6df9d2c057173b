//! Tests the decoders of frames in both directions. No input causes a panic. Encoding a decoded frame returns a frame
//! with the same meaning.

use bytes::Bytes;
use iris_protocol::{ClientFrame, DecodeError, ServerFrame, frame, opcode};
use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;
use iris_types::request::{RequestId, SendMessage};
use iris_types::{Body, BodyKind, Durability, MessageId, Timestamp, UserId};

use super::vectors::{self, From};

pub(crate) fn run_client(input: &[u8]) {
    run(input, ClientFrame::decode, |frame, out| frame.encode(out).is_ok(), is_lossless);
}

pub(crate) fn run_server(input: &[u8]) {
    run(input, ServerFrame::decode, |frame, out| frame.encode(out).is_ok(), |_| true);
}

/// Returns `false` for a batch with refused messages, because these are not encoded again.
fn is_lossless(frame: &ClientFrame) -> bool {
    !matches!(frame, ClientFrame::SendBatch(items) if items.iter().any(|(_, send)| send.is_err()))
}

fn run<F: PartialEq + std::fmt::Debug>(
    input: &[u8],
    decode: fn(u8, &[u8]) -> Result<F, DecodeError>,
    encode: fn(&F, &mut Vec<u8>) -> bool,
    is_lossless: fn(&F) -> bool,
) {
    let mut rest = input;
    while let Ok(Some(envelope)) = frame::split(rest, FRAME_PAYLOAD_BYTES_MAX) {
        if let Ok(frame) = decode(envelope.opcode, envelope.payload) {
            let mut again = Vec::new();
            if is_lossless(&frame) && encode(&frame, &mut again) {
                let parts = frame::split(&again, FRAME_PAYLOAD_BYTES_MAX);
                let parts = parts.ok().flatten().map(|parts| decode(parts.opcode, parts.payload));
                assert_eq!(parts, Some(Ok(read_again(decode, &envelope))), "written and read again");
            }
        }
        rest = envelope.rest;
    }
}

fn read_again<F: std::fmt::Debug>(
    decode: fn(u8, &[u8]) -> Result<F, DecodeError>,
    envelope: &frame::Envelope<'_>,
) -> F {
    let again = decode(envelope.opcode, envelope.payload);
    again.unwrap_or_else(|error| panic!("the same bytes are read once and then not: {error}"))
}

pub(crate) fn client_seeds() -> Vec<Vec<u8>> {
    let mut seeds = vectors::frames(From::Client);
    let sends = [send(BodyKind::TEXT, b"one"), send(BodyKind(9), &[1, 2, 3])];
    let batch = sends.into_iter().flatten().map(|send| (RequestId(5), Ok(send))).collect();
    seeds.push(encoded(&ClientFrame::SendBatch(batch)));
    seeds.push(seeds.concat());
    seeds.extend(all_opcodes());
    seeds
}

pub(crate) fn server_seeds() -> Vec<Vec<u8>> {
    let mut seeds = vectors::frames(From::Server);
    seeds.push(seeds.concat());
    seeds.extend(all_opcodes());
    seeds
}

/// Returns two frames for each opcode: one whose payload consists of zeros, and one with ascending bytes.
fn all_opcodes() -> Vec<Vec<u8>> {
    let opcodes = (0..=opcode::SEND_BATCH).chain(opcode::SERVER_HELLO..=*opcode::LATER_ENTRIES.end());
    opcodes
        .flat_map(|opcode| {
            let zeros = [&[opcode, 0, 96][..], &[0; 96]].concat();
            let counting = [vec![opcode, 0, 96], (1..=96).collect()].concat();
            [zeros, counting]
        })
        .collect()
}

pub(crate) fn encoded(frame: &ClientFrame) -> Vec<u8> {
    let mut out = Vec::new();
    let _ = frame.encode(&mut out);
    out
}

pub(crate) fn send(kind: BodyKind, body: &[u8]) -> Option<SendMessage> {
    Some(SendMessage {
        id: MessageId::from_parts(Timestamp(1_700_000_000_000), [1; 10]),
        to: UserId::new("bob").ok()?.into(),
        previous: None,
        body: Body::new(kind, Bytes::copy_from_slice(body)).ok()?,
        durability: Durability::Quorum,
    })
}

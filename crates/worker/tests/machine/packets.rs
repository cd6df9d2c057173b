//! Messages between workers as bytes. All other tests with several workers send theirs through the same code.

use bytes::Bytes;
use iris_server_limits::WORKER_PACKET_BYTES;
use iris_types::{Position, VnodeId};
use iris_vnode::QueuedForward;
use iris_worker::peer_messages::packet::{PacketWriter, read_packet};
use iris_worker::{Confirm, StreamFrame, WorkerMessage};

use crate::world::body;

fn frame(destination: u16, forwards: Vec<QueuedForward>) -> WorkerMessage {
    WorkerMessage::Frame(StreamFrame {
        source: VnodeId(1),
        destination: VnodeId(destination),
        first: Position(7),
        forwards,
    })
}

fn packets(messages: impl IntoIterator<Item = WorkerMessage>) -> Vec<Vec<u8>> {
    let mut writer = PacketWriter::default();
    messages.into_iter().for_each(|message| writer.push(message));
    writer.take()
}

#[test]
fn body_of_a_group_message_is_in_a_packet_once() {
    let forward =
        QueuedForward { bytes: Bytes::from_static(b"reference"), body: Some(body(&"x".repeat(32_000))) };
    let messages: Vec<_> = (0..200).map(|vnode| frame(vnode, vec![forward.clone()])).collect();
    let [packet] = packets(messages.clone()).try_into().unwrap();
    assert!(packet.len() < 40_000, "{}", packet.len());
    assert_eq!(read_packet(packet.into()).unwrap(), messages);
}

#[test]
fn large_frame_is_split_and_keeps_its_positions() {
    let forward =
        |number: u8| QueuedForward { bytes: vec![number].into(), body: Some(body(&"x".repeat(32_000))) };
    let mut next = 0;
    for packet in packets([frame(2, (0..=u8::MAX).map(forward).collect())]) {
        assert!(packet.len() < 2 * WORKER_PACKET_BYTES + 1_000);
        for message in read_packet(packet.into()).unwrap() {
            let WorkerMessage::Frame(frame) = message else { panic!("{message:?}") };
            assert_eq!((frame.first.0, u64::from(frame.forwards[0].bytes[0])), (7 + next, next));
            next += frame.forwards.len() as u64;
        }
    }
    assert_eq!(next, 256);
}

#[test]
fn kinds_and_fields_of_a_later_version_are_skipped() {
    let confirm =
        WorkerMessage::Confirm(Confirm { source: VnodeId(1), destination: VnodeId(2), up_to: Position(3) });
    assert_eq!(packets([confirm.clone()]), [[2, 5, 0, 1, 0, 2, 3]]);
    let later = [99, 2, 7, 7, 2, 6, 0, 1, 0, 2, 3, 9];
    assert_eq!(read_packet(Bytes::copy_from_slice(&later)).unwrap(), [confirm]);
    assert!(read_packet(Bytes::copy_from_slice(&later[..9])).is_err());
}

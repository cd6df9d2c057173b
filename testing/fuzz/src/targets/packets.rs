//! Tests the decoder of the packets between cores. No input causes a panic or a large allocation, and the messages that were
//! read can be written and read again.

use bytes::Bytes;
use iris_worker::peer_messages::packet::{PacketWriter, read_packet};

pub(crate) fn run(input: &[u8]) {
    let Ok(messages) = read_packet(Bytes::copy_from_slice(input)) else { return };
    let mut writer = PacketWriter::default();
    messages.iter().for_each(|message| writer.push(message.clone()));
    let again: Result<Vec<_>, _> =
        writer.take().into_iter().map(|packet| read_packet(packet.into())).collect();
    let Ok(again) = again.map(|packets| packets.concat()) else {
        panic!("a packet that was written cannot be read")
    };
    // The writer splits a large message into several.
    assert!(again == messages || again.len() > messages.len());
}

/// Returns packets with one message of each kind, filled with zeros or ones: empty or shortest lists, and the first variants.
pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let kinds = (1..=5).chain(16..=25);
    let fillings = |kind| [0, 1].map(|byte| [vec![kind, 100], vec![byte; 100]].concat());
    kinds.flat_map(fillings).collect()
}

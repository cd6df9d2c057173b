//! Time limits, memory, output, and random bytes.

use iris_http::websocket::{CloseCode, CloseReason, WebSocket};
use iris_server_limits::{WEBSOCKET_MESSAGE_BYTES_MAX, WEBSOCKET_PONG_BYTES_MAX};
use iris_types::limits::PARTIAL_FRAME_MS_MAX;

use super::{BINARY, CLOSE, FIRST, LAST, MORE, NOW, PING, PONG, frame, iris, told};

/// Most bytes that a WebSocket may have on the heap.
const HELD_BYTES_MAX: usize = 2 * WEBSOCKET_PONG_BYTES_MAX + 125;

fn receive(socket: &mut WebSocket, bytes: &[u8]) -> Vec<u8> {
    socket.receive(&mut bytes.to_vec(), NOW).to_vec()
}

fn transmitted(socket: &mut WebSocket, frames: &[u8]) -> Vec<(u8, Vec<u8>)> {
    let mut out = Vec::new();
    socket.transmit(frames, &mut out);
    told(&out)
}

#[test]
fn only_incomplete_messages_have_a_deadline() {
    let carried = iris(12);
    let wholes: &[Vec<u8>] = &[
        frame(BINARY, &carried),
        frame(PING, b"ping"),
        [frame(FIRST, &carried[..5]), frame(PING, b"ping"), frame(MORE, b""), frame(LAST, &carried[5..])]
            .concat(),
    ];
    for whole in wholes {
        let mut socket = WebSocket::new();
        assert_eq!(socket.deadline(), None);
        let due = NOW.plus_millis(100 + PARTIAL_FRAME_MS_MAX);
        for (step, byte) in whole.iter().enumerate() {
            socket.receive(&mut [*byte], NOW.plus_millis(100 + step as u64 * 50));
            let is_whole = step + 1 == whole.len();
            assert_eq!(socket.deadline(), (!is_whole).then_some(due), "it does not move, after {step} bytes");
        }
        // The next message has a time limit of its own, also if it begins in the same piece.
        let later = NOW.plus_millis(70_000);
        socket.receive(&mut [whole.as_slice(), &[BINARY]].concat(), later);
        assert_eq!(socket.deadline(), Some(later.plus_millis(PARTIAL_FRAME_MS_MAX)));
        socket.close();
        assert_eq!(socket.deadline(), None);
    }
}

#[test]
fn idle_websocket_uses_no_heap() {
    let mut socket = WebSocket::new();
    let sent = [frame(BINARY, &iris(70_000)), frame(PING, &[1; 125]), frame(PONG, &[1; 125])].concat();
    for piece in sent.chunks(1_000) {
        receive(&mut socket, piece);
    }
    assert_eq!(socket.pending_output_bytes(), 127);
    transmitted(&mut socket, &iris(70_000));
    assert_eq!((socket.heap_bytes(), socket.pending_output_bytes()), (0, 0));
    let inline = size_of::<WebSocket>();
    assert!(inline <= 128, "{inline} bytes");
}

#[test]
fn incomplete_message_is_not_kept_in_memory() {
    let mut socket = WebSocket::new();
    let sent = frame(BINARY, &iris(100_000));
    receive(&mut socket, &sent[..90_000]);
    assert_eq!(socket.heap_bytes(), 0);
}

#[test]
fn flood_of_pings_uses_bounded_memory() {
    let mut socket = WebSocket::new();
    for number in 0..10_000_u32 {
        receive(&mut socket, &frame(PING, &number.to_be_bytes().repeat(1 + number as usize % 31)));
        assert!(
            socket.heap_bytes() <= HELD_BYTES_MAX
                && socket.pending_output_bytes() <= WEBSOCKET_PONG_BYTES_MAX
        );
    }
    let answered: Vec<u32> = transmitted(&mut socket, &[])
        .iter()
        .map(|(kind, payload)| {
            assert_eq!(*kind, PONG);
            u32::from_be_bytes(payload[..4].try_into().unwrap())
        })
        .collect();
    let oldest = 10_000 - answered.len() as u32;
    assert!(!answered.is_empty() && answered.iter().copied().eq(oldest..10_000), "the latest, in order");
}

#[test]
fn frames_share_as_few_messages_as_possible() {
    for length in [3, 125, 126, 65_535, 65_536, WEBSOCKET_MESSAGE_BYTES_MAX] {
        let frames = iris(length);
        assert_eq!(transmitted(&mut WebSocket::new(), &frames), [(BINARY, frames)], "{length}");
    }
    let mut socket = WebSocket::new();
    assert_eq!(transmitted(&mut socket, &[]), []);
    splits_between_frames(&iris(3).repeat(100_000));
    splits_between_frames(&(0..60).flat_map(|number| iris(3 + number % 40 * 911)).collect::<Vec<_>>());
}

fn splits_between_frames(frames: &[u8]) {
    let messages = transmitted(&mut WebSocket::new(), frames);
    assert_eq!(messages.iter().flat_map(|(_, message)| message).copied().collect::<Vec<_>>(), frames);
    // No message has room for the first frame of the next one, which has at most 36 KiB.
    let fullest = WEBSOCKET_MESSAGE_BYTES_MAX - 36 * 1_024;
    assert!(messages.len() > 1 && messages.len() <= frames.len().div_ceil(fullest));
    for (kind, message) in &messages {
        assert!(*kind == BINARY && message.len() <= WEBSOCKET_MESSAGE_BYTES_MAX);
        // The output is read back as if a client had sent it. It must contain complete Iris frames.
        let mut reader = WebSocket::new();
        assert_eq!(receive(&mut reader, &frame(BINARY, message)), *message);
        assert_eq!(reader.end(), None);
    }
}

#[test]
fn nothing_is_sent_after_the_close_frame() {
    let mut socket = WebSocket::new();
    receive(&mut socket, &frame(PING, b"before"));
    socket.close();
    assert_eq!(receive(&mut socket, &frame(BINARY, &iris(9))), [0_u8; 0], "nothing is heard any more");
    let last = iris(8);
    assert_eq!(
        transmitted(&mut socket, &last),
        [(PONG, b"before".to_vec()), (BINARY, last.clone()), (CLOSE, vec![3, 0xe8])]
    );
    assert_eq!(transmitted(&mut socket, &last), [], "nor said");
    assert_eq!(socket.end(), Some(CloseReason::Server));
    // The first reason counts.
    let mut socket = WebSocket::new();
    receive(&mut socket, &frame(CLOSE, &[0x0f, 0xa0]));
    socket.close();
    assert_eq!(transmitted(&mut socket, &last), [(BINARY, last), (CLOSE, vec![0x0f, 0xa0])]);
    assert_eq!(socket.end(), Some(CloseReason::Client(Some(4_000))));
}

#[test]
fn close_reason_fits_a_control_frame() {
    for code in CloseCode::ALL {
        assert!(code.reason().len() <= 123, "{code:?}");
    }
}

/// Returns well-formed frames of all kinds.
fn traffic(random: &mut fastrand::Rng) -> Vec<u8> {
    let mut bytes = Vec::new();
    for _ in 0..random.usize(1..12) {
        let carried = iris(3 + random.usize(..200));
        let cut = random.usize(..=carried.len());
        bytes.extend(match random.u8(..5) {
            0 => frame(PING, &vec![random.u8(..); random.usize(..126)]),
            1 => frame(PONG, b"?"),
            2 => [frame(FIRST, &carried[..cut]), frame(PING, b"!"), frame(LAST, &carried[cut..])].concat(),
            _ => frame(BINARY, &carried),
        });
    }
    bytes
}

#[test]
fn websocket_survives_any_bytes_in_any_pieces() {
    let first = std::env::var("TEST_SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(0x1215_u64);
    for seed in first..first + 3_000 {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut bytes = traffic(&mut random);
        if random.u8(..4) == 0 {
            bytes = std::iter::repeat_with(|| random.u8(..)).take(400).collect();
        } else {
            for _ in 0..random.usize(..4) {
                let at = random.usize(..bytes.len());
                bytes[at] = random.u8(..);
            }
        }
        let mut whole = WebSocket::new();
        let plain = receive(&mut whole, &bytes);
        assert!(plain.len() <= bytes.len(), "repeat with TEST_SEED={seed}");
        let (mut cut, mut pieces, mut rest) = (WebSocket::new(), Vec::new(), bytes.as_slice());
        while !rest.is_empty() {
            let (piece, behind) = rest.split_at(random.usize(1..=rest.len().min(60)));
            pieces.extend(receive(&mut cut, piece));
            assert!(cut.heap_bytes() <= HELD_BYTES_MAX, "repeat with TEST_SEED={seed}");
            rest = behind;
        }
        assert_eq!(
            (plain, whole.end(), whole.deadline()),
            (pieces, cut.end(), cut.deadline()),
            "TEST_SEED={seed}"
        );
        assert_eq!(transmitted(&mut whole, &[]), transmitted(&mut cut, &[]), "repeat with TEST_SEED={seed}");
    }
}

#[test]
fn debug_output_hides_content() {
    let mut socket = WebSocket::new();
    receive(&mut socket, &frame(PING, b"secret")[..9]);
    receive(&mut socket, &frame(PING, b"secret")[9..]);
    assert_eq!(
        format!("{socket:?}"),
        "WebSocket { end: None, is_close_sent: false, pending_output_bytes: 8, .. }"
    );
}

//! Credit on a link, with another end that is played by hand.
#![allow(clippy::unwrap_used)]

use iris_link::frame::hello::{Hello, VERSIONS};
use iris_link::frame::{kind, put_frame, split};
use iris_link::{BetweenCores, CoreEnd, LinkError, ToEdge};
use iris_server_limits::LINK_WINDOW_BYTES;
use iris_types::placement::VnodeCount;
use iris_types::{Monotonic, Timestamp};

const NOW: Monotonic = Monotonic(0);
const CLOCK: Timestamp = Timestamp(1);
const MIB: usize = 1 << 20;

fn greeting(window: u32) -> Vec<u8> {
    let mut out = Vec::new();
    Hello {
        versions: VERSIONS,
        process: [1; 16],
        clock: CLOCK,
        window,
        event_loops: 1,
        vnodes: 0,
        cluster: None,
        build: None,
    }
    .encode(&mut out);
    out
}

fn frame(kind: u8, payload: &[u8]) -> Vec<u8> {
    let mut out = Vec::new();
    put_frame(&mut out, kind, |out| out.extend_from_slice(payload));
    out
}

/// Returns a frame of one MiB that the receiver skips.
fn optional_frame() -> Vec<u8> {
    frame(*kind::OPTIONAL.start(), &vec![0; MIB - 5])
}

fn core(window: u32) -> CoreEnd {
    let mut core = CoreEnd::new([2; 16], 1, VnodeCount::new(1).unwrap(), CLOCK, NOW);
    core.receive(&greeting(window), NOW).unwrap();
    core
}

/// Returns the credit that the core gives now.
fn credit_of(core: &mut CoreEnd) -> usize {
    let mut out = Vec::new();
    core.transmit(&mut out, NOW);
    let frames = std::iter::successors(split(&out).unwrap(), |frame| split(frame.rest).unwrap());
    let credits = frames.filter(|frame| frame.kind == kind::CREDIT);
    credits.map(|frame| u32::from_be_bytes(frame.payload.try_into().unwrap()) as usize).sum()
}

#[test]
fn overdraft_is_paid_back_before_the_next_message() {
    let mut end = BetweenCores::new([2; 16], CLOCK, NOW);
    let mut is_sent_after = |bytes: &[u8]| {
        let mut message = Some(vec![0; 1_000]);
        end.receive(bytes, NOW, drop).unwrap();
        end.transmit(&mut Vec::new(), NOW, || message.take());
        message.is_none()
    };
    let credit = frame(kind::CREDIT, &600_u32.to_be_bytes());
    assert_eq!([&greeting(1), &credit, &credit].map(|bytes| is_sent_after(bytes)), [true, false, true]);
}

#[test]
fn skipped_frames_are_credited() {
    let mut core = core(1);
    (0..3).for_each(|_| core.receive(&optional_frame(), NOW).unwrap());
    assert_eq!(credit_of(&mut core), 3 * MIB);
}

#[test]
fn edge_that_takes_no_messages_gets_no_credit() {
    let mut core = core(0);
    core.send(&mut vec![ToEdge::Serving([].into())]);
    (0..3).for_each(|_| core.receive(&optional_frame(), NOW).unwrap());
    assert_eq!(credit_of(&mut core), 0);
    core.receive(&frame(kind::CREDIT, &100_u32.to_be_bytes()), NOW).unwrap();
    assert_eq!(credit_of(&mut core), 3 * MIB);
}

#[test]
fn edge_that_ignores_its_credit_loses_the_link() {
    let (mut core, window) = (core(1), LINK_WINDOW_BYTES / MIB);
    (0..=window).for_each(|_| core.receive(&optional_frame(), NOW).unwrap());
    assert_eq!((0..window).try_for_each(|_| core.receive(&optional_frame(), NOW)), Err(LinkError::Credit));
}

//! Measures how long deliveries and pings take. A ping does not leave the edge, so it shows how busy the machine is.

use anyhow::Result;
use iris_bench::clock::Stopwatch;
use iris_bench::generator::Application;
use iris_bench::message_tag::MessageTag;
use iris_bench::recorder::Recorder;
use iris_bench::tally::Latency;
use iris_client_core::{ClientCore, ClientEvent, Now, StoreOperation};
use iris_protocol::{ClientFrame, ServerFrame};

/// Times of the deliveries and pings since the last sample.
pub(super) struct Timings {
    clock: Stopwatch,
    deliveries: Latency,
    pings: Latency,
    /// For each device, the time at which it sent the ping that has no answer yet.
    pinged_us: Vec<Option<u64>>,
}

/// Median times in milliseconds. A value is `None` if there was no such event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Medians {
    pub(super) delivery_ms: Option<f64>,
    pub(super) ping_ms: Option<f64>,
}

/// A recorder whose deliveries and pings are timed.
pub(super) struct Timed<'a> {
    pub(super) recorder: &'a mut Recorder,
    pub(super) timings: &'a mut Timings,
}

impl Timings {
    pub(super) fn new(clock: Stopwatch, devices: usize) -> Result<Self> {
        Ok(Self {
            clock,
            deliveries: Latency::new()?,
            pings: Latency::new()?,
            pinged_us: vec![None; devices],
        })
    }

    /// Returns the medians, and forgets the times.
    pub(super) fn take_medians(&mut self) -> Result<Medians> {
        Ok(Medians {
            delivery_ms: take_median(&mut self.deliveries)?,
            ping_ms: take_median(&mut self.pings)?,
        })
    }
}

fn take_median(latency: &mut Latency) -> Result<Option<f64>> {
    let taken = std::mem::replace(latency, Latency::new()?);
    Ok((taken.count() > 0).then(|| taken.quantile_ms(0.5)))
}

impl Application for Timed<'_> {
    const SEES_SENT_FRAMES: bool = true;

    fn arrived(&mut self, index: usize, frame: &ServerFrame) {
        if matches!(frame, ServerFrame::Pong(_))
            && let Some(pinged_us) = self.timings.pinged_us[index].take()
        {
            self.timings.pings.record_us(self.timings.clock.micros() - pinged_us);
        }
        self.recorder.arrived(index, frame);
    }

    fn sent(&mut self, index: usize, frame: &ClientFrame) {
        if matches!(frame, ClientFrame::Ping(_)) {
            self.timings.pinged_us[index] = Some(self.timings.clock.micros());
        }
        self.recorder.sent(index, frame);
    }

    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64) {
        if let ClientEvent::Message { message, .. } = event
            && let Some(tag) = MessageTag::read(&message.body)
        {
            self.timings.deliveries.record_us(at_us.saturating_sub(tag.intended_us));
        }
        self.recorder.event(index, event, at_us);
    }

    fn store(&mut self, index: usize, operations: Vec<StoreOperation>) {
        self.recorder.store(index, operations);
    }

    fn refill(&mut self, index: usize, core: &mut ClientCore, now: Now) {
        self.recorder.refill(index, core, now);
    }

    fn closed(&mut self, index: usize) {
        self.recorder.closed(index);
    }
}

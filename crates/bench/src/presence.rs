//! `iris bench presence`: measures how fast users learn that others are online, offline or typing.

use anyhow::{Result, bail};
use iris_client_core::{ClientEvent, NewMessage, Restored};
use iris_server_limits::TYPING_INTERVAL_MS;
use iris_types::request::Request;
use iris_types::{PresenceState, PresenceTarget, Target as To};
use serde_json::json;

use crate::load;
use crate::message_tag::MessageTag;
use crate::options::Load;
use crate::probe::{self, Probe};
use crate::report::Report;
use crate::schedule::Schedule;
use crate::tally::Latency;
use crate::target::Target;

const CONNECTIONS: usize = 1_000;
/// Number of presence queries per second, if the options give no rate.
const RATE: f64 = 500.0;
/// Number of measurements of presence notifications. In each, a watched user disconnects, connects again and types.
const ROUNDS: usize = 20;
const WINDOW: usize = 8;

/// Runs `iris bench presence`. First makes the users contacts, so that they may see each other's presence. Then
/// measures the latency of presence queries at a fixed rate, and of notifications about a watched user.
pub(crate) fn presence(load: &Load) -> Result<Report> {
    probe::check(load)?;
    let size = probe::size(load.connections, CONNECTIONS);
    let rate = load.rate.unwrap_or(RATE);
    let target = Target::open(load, "")?;
    let mut probe = Probe::new(target.access(load, WINDOW)?, size)?;
    probe.log_in()?;
    make_contacts(&mut probe, load)?;
    let lookups = look_up(&mut probe, rate, load.seconds)?;
    let seen = come_and_go(&mut probe)?;
    let mut report = Report::new("presence");
    let statistics = target.statistics()?;
    report
        .put("seconds", load.seconds)
        .put("connections", size)
        .put("rate", rate)
        .put("protocol", load.protocol)
        .put("lookups", lookups.count())
        .put("lookup_ms", lookups.json())
        .put("online_seen_ms", seen.online.json())
        .put("offline_seen_ms", seen.offline.json())
        .put("typing_seen_ms", seen.typing.json())
        .put("errors", 0)
        .put("refused", probe.unread.refused);
    report.put("server", json!(statistics));
    drop(probe);
    load::put_surroundings(&mut report, &target, load, rate, size)?;
    Ok(report)
}

/// Makes each user a contact of the users with the previous and the next index, by sending a message to both. The first
/// user follows the last one. Waits until all these messages are delivered.
fn make_contacts(probe: &mut Probe, load: &Load) -> Result<()> {
    let (size, filling) = (probe.names.len(), vec![b'.'; load.body]);
    let mut shown = 0;
    for (index, step) in (0..size).map(|index| (index, 1)).chain((0..size).map(|index| (index, size - 1))) {
        let to = probe.names[(index + step) % size].clone();
        let tag = MessageTag { intended_us: 0, sender: u32::try_from(index)?, number: 0 };
        let Some(body) = tag.body(&filling) else { bail!("a body that is too short") };
        let now = probe.generator.now();
        let Some(core) = probe.generator.core(index) else { bail!("user {index} is not there") };
        core.send(NewMessage::new(To::User(to), body), now)?;
        probe.generator.touch(index);
    }
    let wanted = if size == 2 { 4 } else { 2 * size };
    probe.wait_for("first messages", |received| {
        shown += usize::from(matches!(received.event, ClientEvent::Message { .. }));
        (shown == wanted).then_some(())
    })
}

/// Returns the user whose presence the user `index` asks for or watches: the one with the next index, or the first user
/// after the last one.
fn watched(probe: &Probe, index: usize) -> PresenceTarget {
    PresenceTarget { user: probe.names[(index + 1) % probe.names.len()].clone(), group: None }
}

/// Sends `rate` presence queries per second, from random users, for `seconds` seconds. Returns the latencies of the
/// answers.
fn look_up(probe: &mut Probe, rate: f64, seconds: u64) -> Result<Latency> {
    let (mut latency, start_us) = (Latency::new()?, probe.clock.micros());
    let (mut schedule, until_us) = (Schedule::new(rate, start_us), start_us + seconds * 1_000_000);
    let mut asked = std::collections::HashMap::new();
    let size = probe.names.len();
    while probe.clock.micros() < until_us || !asked.is_empty() {
        let now_us = probe.clock.micros();
        if now_us > until_us + 10_000_000 {
            bail!("{} look-ups were not answered", asked.len());
        }
        while now_us < until_us
            && let Some(intended_us) = schedule.due(now_us)
        {
            let index = probe.random.usize(..size);
            let number = probe.ask(index, Request::ReadPresence(vec![watched(probe, index)]))?;
            asked.insert((index, number), intended_us);
        }
        probe.turn(schedule.wait_us(probe.clock.micros()).min(20_000))?;
        while let Some(received) = probe.unread.events.pop_front() {
            match received.event {
                ClientEvent::Presences { query, items } => {
                    let is_right = matches!(items.as_slice(), [one] if one.state == PresenceState::Online);
                    if !is_right {
                        bail!("somebody who is there was said to be {items:?}");
                    }
                    if let Some(intended_us) = asked.remove(&(received.index, query)) {
                        latency.record_us(received.at_us.saturating_sub(intended_us));
                    }
                }
                ClientEvent::QueryFailed { refusal, .. } => bail!("a look-up was refused with {refusal}"),
                _ => {}
            }
        }
    }
    Ok(latency)
}

struct Seen {
    online: Latency,
    offline: Latency,
    typing: Latency,
}

/// Measures how long notifications take when a watched user disconnects, connects again, and types.
fn come_and_go(probe: &mut Probe) -> Result<Seen> {
    let mut seen = Seen { online: Latency::new()?, offline: Latency::new()?, typing: Latency::new()? };
    let watcher = To::User(probe.names[0].clone());
    probe.ask(0, Request::Watch(vec![watched(probe, 0)]))?;
    let state = |received: &probe::ReceivedEvent| match (&received.event, received.index) {
        (ClientEvent::Presence(presence), 0) => Some((presence.state, received.at_us)),
        _ => None,
    };
    probe.wait_for("the first word", |received| {
        state(received).filter(|(state, _)| *state == PresenceState::Online)
    })?;
    for _ in 0..ROUNDS {
        let cut_us = probe.clock.micros();
        probe.generator.kill(1, &mut probe.unread);
        let is_gone = |(state, _): &(PresenceState, u64)| matches!(state, PresenceState::LastSeen(_));
        let (_, at_us) =
            probe.wait_for("that somebody is gone", |received| state(received).filter(is_gone))?;
        seen.offline.record_us(at_us.saturating_sub(cut_us));
        let back_us = probe.clock.micros();
        probe.generator.start(1, Restored::default());
        let is_there = |(state, _): &(PresenceState, u64)| *state == PresenceState::Online;
        // The two events come over different connections, so either can be the first.
        let mut online = None;
        let mut is_synced = false;
        let (_, at_us) = probe.wait_for("that somebody is back and logged in", |received| {
            online = online.or(state(received).filter(is_there));
            is_synced |= received.index == 1 && matches!(received.event, ClientEvent::Synced);
            online.filter(|_| is_synced)
        })?;
        seen.online.record_us(at_us.saturating_sub(back_us));
        for on in [true, false] {
            let (typed_us, now) = (probe.clock.micros(), probe.generator.now());
            if let Some(core) = probe.generator.core(1) {
                core.typing(&watcher, on, now);
                probe.generator.touch(1);
            }
            let at_us = probe.wait_for("that somebody writes, or stops", |received| {
                let says = matches!(&received.event, ClientEvent::Typing(typing) if typing.on == on);
                (received.index == 0 && says).then_some(received.at_us)
            })?;
            seen.typing.record_us(at_us.saturating_sub(typed_us));
        }
        // The server would drop a further notice within this interval. Its clock counts whole milliseconds.
        let next_round_us = probe.clock.micros() + (TYPING_INTERVAL_MS + 1) * 1_000;
        while probe.clock.micros() < next_round_us {
            probe.turn(20_000)?;
        }
    }
    Ok(seen)
}

//! `iris bench group`: measures messages to a group whose members are all connected.

use std::collections::{BTreeMap, HashMap};

use anyhow::{Context, Result, bail};
use iris_client_core::{ClientEvent, NewGroup, NewMessage, Outcome, Query, SettledMessage};
use iris_types::{ConversationId, GroupDescription, GroupTitle, MessageId, Policy, Seq, Target as To};
use serde_json::json;

use crate::key_logs;
use crate::load;
use crate::message_tag::MessageTag;
use crate::options::Load;
use crate::probe::{self, Probe, ReceivedEvent};
use crate::process;
use crate::report::Report;
use crate::schedule::Schedule;
use crate::tally::Latency;
use crate::target::Target;

const MEMBERS: usize = 500;
/// Number of messages per second to the group, if the options give no rate.
const RATE: f64 = 20.0;
/// Maximum number of unacknowledged messages of a member.
const WINDOW: usize = 64;
/// Maximum time in microseconds to wait for missing messages after the last one was sent.
const WAIT_US_MAX: u64 = 30_000_000;

/// Counters of the messages that one member of the group has sent and received.
#[derive(Clone, Default)]
struct Seen {
    /// Greatest `seq` that the member has received.
    last: Seq,
    messages: u64,
    sent: u64,
}

/// Counters and latencies of the messages to the group.
struct Count {
    group: ConversationId,
    members: Vec<Seen>,
    /// Scheduled send time, in microseconds, of each message that the server has not answered yet. The key is the index
    /// of the sender and the number that its client core gave the message. Latencies are measured from this time.
    intended: HashMap<(usize, u64), u64>,
    sent: u32,
    send_to_receive: Latency,
    send_to_ack: Latency,
    deliveries: u64,
    acked: u64,
    reordered: u64,
    duplicated: u64,
    failed: u64,
    /// Id of the message at each `seq`, as the first member to receive that `seq` saw it. If another member receives a
    /// different message with the same `seq`, that counts as `reordered`.
    order: BTreeMap<Seq, MessageId>,
    receipts: u64,
}

/// Runs `iris bench group`: sends messages to a group at a fixed rate, and waits until each member has received all of
/// them. Returns a report of the latencies and of lost, duplicated and reordered messages.
pub(crate) fn group(load: &Load) -> Result<Report> {
    probe::check(load)?;
    let size = probe::size(load.members.or(load.connections), MEMBERS);
    let rate = load.rate.unwrap_or(RATE);
    let target = Target::open(load, "")?;
    let mut probe = Probe::new(target.access(load, WINDOW)?, size)?;
    probe.log_in()?;
    let group = create(&mut probe)?;
    key_logs::begin(&mut probe.generator, &mut probe.unread, vec![vec![To::Group(group)]])?;
    let mut count = Count::new(group, size)?;
    let cpu =
        || Ok::<_, anyhow::Error>((process::cpu_us(target.pid())?, process::cpu_us(std::process::id())?));
    let before = cpu()?;
    send_messages(&mut probe, &mut count, load, rate)?;
    let after = cpu()?;
    let deadline_us = probe.clock.micros() + WAIT_US_MAX;
    while count.missing() > 0 && probe.clock.micros() < deadline_us {
        probe.turn(20_000)?;
        count.take_all(&mut probe);
    }
    let mut report = Report::new("group");
    let statistics = target.statistics()?;
    report
        .put("seconds", load.seconds)
        .put("members", size)
        .put("rate", rate)
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("refused", probe.unread.refused)
        .put("errors", count.failed + probe.unread.disconnects)
        .put("server_cpu_us_per_delivery", (after.0 - before.0) / count.deliveries.max(1))
        .put("generator_cpu_us_per_delivery", (after.1 - before.1) / count.deliveries.max(1));
    count.put(&mut report, load.seconds);
    load::put_storage(&mut report, &statistics);
    report.put("server", json!(statistics));
    drop(probe);
    load::put_surroundings(&mut report, &target, load, rate, size)?;
    Ok(report)
}

/// Sends `rate` messages per second to the group, each from a random member, for `load.seconds` seconds. Records the
/// acknowledgements and deliveries of that time in `count`.
fn send_messages(probe: &mut Probe, count: &mut Count, load: &Load, rate: f64) -> Result<()> {
    let start_us = probe.clock.micros();
    let (mut schedule, until_us) = (Schedule::new(rate, start_us), start_us + load.seconds * 1_000_000);
    let size = probe.names.len();
    while probe.clock.micros() < until_us {
        while let Some(intended_us) = schedule.due(probe.clock.micros()) {
            let index = probe.random.usize(..size);
            let tag = MessageTag { intended_us, sender: u32::try_from(index)?, number: count.sent };
            let number = send(probe, index, count.group, tag, load.body)?;
            count.intended.insert((index, number), intended_us);
            count.sent += 1;
            count.members[index].sent += 1;
        }
        probe.turn(schedule.wait_us(probe.clock.micros()).min(100_000))?;
        count.take_all(probe);
    }
    Ok(())
}

/// Creates a group with all simulated users as members, and returns its id. Waits until each user has received the
/// message that announces the group.
fn create(probe: &mut Probe) -> Result<ConversationId> {
    let size = probe.names.len();
    let members = probe.names.iter().skip(1).cloned().collect();
    let new = NewGroup {
        title: GroupTitle::new("Bench")?,
        description: GroupDescription::new("")?,
        policy: Policy::ADMINS_ADD,
        members,
    };
    let query = probe.ask(0, Query::CreateGroup(new))?;
    let (mut heard, mut group) = (0, None);
    probe.wait_for("the group", |received| {
        match &received.event {
            ClientEvent::GroupCreated { query: answered, group: made } if *answered == query => {
                group = Some(*made)
            }
            ClientEvent::Message { .. } => heard += 1,
            _ => {}
        }
        group.filter(|_| heard == size)
    })
}

fn send(
    probe: &mut Probe,
    index: usize,
    group: ConversationId,
    tag: MessageTag,
    body_bytes: usize,
) -> Result<u64> {
    let body = tag.encrypted_body(body_bytes, &mut probe.random).context("a body that is too short")?;
    let now = probe.generator.now();
    let Some(core) = probe.generator.core(index) else { bail!("member {index} is not there") };
    let number = core.send(NewMessage::new(To::Group(group), body), now)?;
    probe.generator.touch(index);
    Ok(number.0)
}

impl Count {
    fn new(group: ConversationId, size: usize) -> Result<Self> {
        Ok(Self {
            group,
            members: vec![Seen::default(); size],
            intended: HashMap::new(),
            sent: 0,
            send_to_receive: Latency::new()?,
            send_to_ack: Latency::new()?,
            deliveries: 0,
            acked: 0,
            reordered: 0,
            duplicated: 0,
            failed: 0,
            order: BTreeMap::new(),
            receipts: 0,
        })
    }

    fn take_all(&mut self, probe: &mut Probe) {
        while let Some(received) = probe.unread.events.pop_front() {
            self.take(&received);
        }
    }

    fn take(&mut self, received: &ReceivedEvent) {
        let ReceivedEvent { index, event, at_us } = received;
        match event {
            ClientEvent::Message { message, .. } if message.conversation == self.group => {
                let Some(tag) = MessageTag::read(&message.body) else {
                    self.failed += 1; // No member has sent this.
                    return;
                };
                let member = &mut self.members[*index];
                self.reordered += u64::from(message.seq < member.last);
                self.duplicated += u64::from(message.seq == member.last);
                // All members must receive the same message at this `seq`.
                let id = self.order.entry(message.seq).or_insert(message.id);
                self.reordered += u64::from(*id != message.id);
                member.last = member.last.max(message.seq);
                member.messages += 1;
                self.deliveries += 1;
                self.send_to_receive.record_us(at_us.saturating_sub(tag.intended_us));
            }
            ClientEvent::GroupReceipt { .. } => self.receipts += 1,
            ClientEvent::Settled(SettledMessage { number, outcome, .. }) => {
                let intended_us = self.intended.remove(&(*index, number.0)).unwrap_or(*at_us);
                match outcome {
                    Outcome::Sent { .. } => {
                        self.acked += 1;
                        self.send_to_ack.record_us(at_us.saturating_sub(intended_us));
                    }
                    _ => self.failed += 1,
                }
            }
            ClientEvent::Stopped(_) => self.failed += 1,
            _ => {}
        }
    }

    /// Returns the number of deliveries that are missing. Each member has to receive all messages of the others.
    fn missing(&self) -> u64 {
        let missing = |member: &Seen| (u64::from(self.sent) - member.sent).saturating_sub(member.messages);
        self.members.iter().map(missing).sum()
    }

    fn put(&self, report: &mut Report, seconds: u64) {
        #[allow(clippy::cast_precision_loss)] // far below 2^52
        let per_second = |count: u64| count as f64 / seconds.max(1) as f64;
        report
            .put("sent", self.sent)
            .put("acked", self.acked)
            .put("acked_per_second", per_second(self.acked))
            .put("deliveries", self.deliveries)
            .put("deliveries_per_second", per_second(self.deliveries))
            .put("send_to_ack_ms", self.send_to_ack.json())
            .put("send_to_receive_ms", self.send_to_receive.json())
            .put("group_receipts", self.receipts)
            .put("lost", self.missing())
            .put("duplicated", self.duplicated)
            .put("reordered", self.reordered);
    }
}

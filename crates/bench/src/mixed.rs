//! The load `mixed`: a population that writes in direct chats and groups, types, reads, watches who is online, and
//! reconnects.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Result, ensure};
use iris_client_core::{NewGroup, Query};
use iris_types::request::Request;
use iris_types::{GroupDescription, GroupTitle, Policy, PresenceTarget};

use crate::client_pool::ClientPool;
use crate::generator::Access;
use crate::schedule::Schedule;
use crate::topology::Topology;

/// Number of users to whom each user writes directly.
const PEERS: usize = 3;
const GROUP_SIZE: usize = 10;
/// Share of the messages that go to a group.
const GROUP_SHARE: f64 = 0.3;
/// Microseconds for which a user types before a message.
const TYPING_US: u64 = 1_000_000;
/// Mean number of seconds between two reconnects of a user.
const CONNECTION_SECONDS: f64 = 600.0;
/// Number of users who create their group or begin to watch at once.
const QUERIES_AT_ONCE: usize = 128;
/// Size of the bodies in [`chat`].
const BODY_BYTES: usize = 200;

/// Lets new users follow this load until `is_over` is set, beside another test. Returns the number of their messages.
///
/// # Errors
/// The server has stopped answering, or a message was lost, doubled or out of order.
pub fn chat(access: Access, users: usize, messages_per_second: f64, is_over: &AtomicBool) -> Result<u64> {
    let mut pool = ClientPool::new(access, topology(users), BODY_BYTES)?;
    pool.log_in(None)?;
    form_groups(&mut pool)?;
    pool.begin_key_logs()?;
    let mut habits = Habits::new(&pool, messages_per_second);
    while !is_over.load(Ordering::Relaxed) {
        let now_us = pool.clock.micros();
        let wait_us = habits.act(&mut pool, now_us);
        pool.turn(wait_us)?;
    }
    pool.drain()?;
    let faults = pool.faults().0;
    // After a reconnect the server may deliver an entry again, which the client does not show.
    ensure!(
        faults.iter().all(|(name, count)| *count == 0 || name == "redelivered"),
        "`mixed` has faults: {faults:?}"
    );
    Ok(pool.traffic.tally.acked)
}

pub(crate) fn topology(users: usize) -> Topology {
    Topology::with_groups(users, PEERS, GROUP_SIZE)
}

/// Creates the groups, and lets each user watch the presence of the other members. From now on, users mark messages as
/// read.
pub(crate) fn form_groups(pool: &mut ClientPool) -> Result<()> {
    let topology = pool.traffic.topology;
    let founders: Vec<usize> = (0..topology.users()).step_by(GROUP_SIZE).collect();
    let mut members = 0;
    for founders in founders.chunks(QUERIES_AT_ONCE) {
        for founder in founders {
            let others = topology.readers(*founder, topology.group_lane());
            let group = NewGroup {
                title: GroupTitle::new("Bench")?,
                description: GroupDescription::new("")?,
                policy: Policy::ADMINS_ADD,
                members: others.map(|member| pool.traffic.name(member).clone()).collect(),
            };
            pool.ask(*founder, Query::CreateGroup(group))?;
        }
        members += founders.len() * GROUP_SIZE;
        pool.wait_for("members of groups", members, |traffic| traffic.joined)?;
    }

    for user in 0..topology.users() {
        let group = pool.traffic.group(user);
        let others = topology.readers(user, topology.group_lane());
        let watched = others.map(|member| PresenceTarget { user: pool.traffic.name(member).clone(), group });
        pool.ask(user, Request::Watch(watched.collect()).into())?;
        let watchers = user + 1;
        if watchers.is_multiple_of(QUERIES_AT_ONCE) || watchers == topology.users() {
            pool.wait_for("watchers of presence", watchers, |traffic| traffic.queries_done)?;
        }
    }
    pool.traffic.marks_read = true;
    Ok(())
}

/// Schedules of all that the users do by themselves.
pub(crate) struct Habits {
    messages: Schedule,
    reconnects: Schedule,
    /// Messages that are being typed, the oldest first.
    typed: VecDeque<Typed>,
}

struct Typed {
    due_us: u64,
    writer: usize,
    lane: usize,
}

impl Habits {
    pub(crate) fn new(pool: &ClientPool, messages_per_second: f64) -> Self {
        let now_us = pool.clock.micros();
        let reconnects_per_second = pool.traffic.topology.users() as f64 / CONNECTION_SECONDS;
        Self {
            messages: Schedule::new(messages_per_second, now_us),
            reconnects: Schedule::new(reconnects_per_second, now_us),
            typed: VecDeque::new(),
        }
    }

    /// Does all that is due at `now_us`. Returns the microseconds until the next call.
    pub(crate) fn act(&mut self, pool: &mut ClientPool, now_us: u64) -> u64 {
        let topology = pool.traffic.topology;
        while let Some(at_us) = self.messages.due(now_us) {
            let writer = topology.random_writer(&mut pool.random);
            let is_group = pool.random.f64() < GROUP_SHARE;
            let lane = if is_group { topology.group_lane() } else { pool.random.usize(..topology.peers()) };
            pool.begin_typing(writer, lane);
            self.typed.push_back(Typed { due_us: at_us + TYPING_US, writer, lane });
        }
        while let Some(typed) = self.typed.pop_front_if(|typed| typed.due_us <= now_us) {
            pool.send_in(typed.writer, typed.lane, typed.due_us);
        }
        while self.reconnects.due(now_us).is_some() {
            let user = topology.random_writer(&mut pool.random);
            pool.cut(user);
        }
        let typed_us = self.typed.front().map_or(u64::MAX, |typed| typed.due_us - now_us);
        self.messages.wait_us(now_us).min(typed_us.max(crate::schedule::TICK_US))
    }
}

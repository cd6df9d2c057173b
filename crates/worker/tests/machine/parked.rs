//! Damaged rows affect only the users whose rows they are, and not those whose messages come after theirs.

use std::sync::Arc;

use bytes::Bytes;
use iris_server_limits::{PARKED_FOR_SAME_ROWS_MAX, UNREADABLE_AFTER_MS, UNREADABLE_RETRY_MS};
use iris_store::{NewRun, RunInfo, Runs, StoreError};
use iris_types::request::{Answer, MarkRead, Request};
use iris_types::{
    BlockRef, ConversationId, ErrorCode, InboxItem, Policy, RemovedMessage, RunName, Seq, VnodeId,
};
use iris_worker::{Input, WorkerLimits};

use crate::attributes::quiet;
use crate::removals::removing;
use crate::world::*;

/// Damage of all blocks that have one of the texts in them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Damage {
    pub(crate) texts: Vec<Vec<u8>>,
    /// Reads fail like those of a bad sector. Otherwise the checksum of the block is wrong.
    pub(crate) is_sector: bool,
}

pub(crate) struct DamagedRuns {
    pub(crate) inner: Arc<dyn Runs>,
    pub(crate) damage: Damage,
}

impl Runs for DamagedRuns {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        self.inner.put(runs)
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let damage = |(read, at): (Result<Bytes, StoreError>, &BlockRef)| {
            let bytes = read?;
            let plain = iris_tables::unpack(&bytes).unwrap();
            let has = |text: &Vec<u8>| plain.windows(text.len()).any(|window| window == text);
            let what = format!("{at:?}");
            match self.damage.texts.iter().any(has) {
                true if self.damage.is_sector => Err(StoreError::Io(what)),
                true => Err(StoreError::Corrupt { what }),
                false => Ok(bytes),
            }
        };
        self.inner.get(blocks).into_iter().zip(blocks).map(damage).collect()
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        self.inner.list()
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        self.inner.drop_runs(names)
    }

    fn has_unreadable_files(&self) -> Result<bool, StoreError> {
        self.inner.has_unreadable_files()
    }
}

/// A world with `writer` on one vnode, and `damaged` and `healthy` on the other. The rows of `damaged` cannot be
/// read.
struct Cast {
    world: World,
    writer: String,
    damaged: String,
    healthy: String,
    /// A group of all three, on the writer's vnode.
    group: ConversationId,
}

fn leave(world: &mut World, name: &str) {
    world.tell_user(name, Input::Detach { session: session(name), user: user(name) });
}

fn cast(is_sector: bool) -> Cast {
    let mut world = World::unstarted(WorkerLimits::default());
    world.vnodes = 2;
    world.start(1);
    let on = |world: &World, vnode: u16, prefix: &str| {
        let is_there = |name: &String| world.count().of_user(&user(name)) == VnodeId(vnode);
        (0..).map(|number| format!("{prefix}{number}")).find(is_there).unwrap()
    };
    let (writer, damaged, healthy) = (on(&world, 0, "a"), on(&world, 1, "damaged"), on(&world, 1, "healthy"));
    let group = loop {
        let group = world.group(&writer, Policy::ADMINS_ADD, &[&damaged, &healthy]);
        if world.count().of_group(group) == VnodeId(0) {
            break group;
        }
    };
    // Users whose rows lie before those of the damaged user, and between those of the two, so that no others share a
    // block with them.
    for name in (0..300).flat_map(|number| [format!("b{number:03}"), format!("e{number:03}")]) {
        world.attach(&name);
        leave(&mut world, &name);
    }
    for name in [&damaged, &healthy] {
        world.attach(name);
        leave(&mut world, name);
    }
    world.settle();
    world.settle();
    // Key and first field of the user's devices, which are the first of the user's rows.
    world.damage = Damage { texts: vec![[damaged.as_bytes(), &[0, 2, 0, 0, 0, 0]].concat()], is_sector };
    world.restart_without_cache();
    Cast { world, writer, damaged, healthy, group }
}

impl Cast {
    /// Makes the damaged rows readable and loads the user.
    fn heal(&mut self) {
        self.world.damage.texts.clear();
        self.world.pass(UNREADABLE_RETRY_MS);
        let damaged = self.damaged.clone();
        assert!(matches!(self.world.ask(&damaged, Request::ReadSettings), Answer::Settings(_)));
    }

    fn texts(&mut self, name: &str) -> Vec<String> {
        let all = self.world.inbox(name, 0).1.into_iter().map(|(_, text)| text);
        all.filter(|text| !text.starts_with('<')).collect()
    }
}

#[test]
fn users_behind_a_damaged_one_get_their_messages() {
    let mut cast = cast(false);
    let (writer, damaged, healthy) = (cast.writer.clone(), cast.damaged.clone(), cast.healthy.clone());
    let group = cast.group;
    let mut said = Vec::new();
    for round in 0..3 {
        for (name, text) in [(&damaged, "to one"), (&healthy, "to the other")] {
            cast.world.send(&writer, name, &format!("{text} {round}"));
        }
        cast.world.say(&writer, group, &format!("to both {round}")).unwrap();
        said.push(format!("to the other {round}"));
        said.push(format!("to both {round}"));
        cast.world.pass(1_000);
        assert_eq!(cast.texts(&healthy), said);
        assert_eq!(refused(cast.world.ask(&damaged, Request::ReadSettings)), Some(ErrorCode::DataCorrupt));
        assert_eq!(cast.world.statistics(|one| one.forwards_parked), 2 * (round + 1));
        if round == 1 {
            cast.world.settle();
        }
        cast.world.restart_without_cache();
    }
    // Once the rows can be read, all messages arrive, once and in order.
    cast.heal();
    for _ in 0..2 {
        let expected: Vec<String> =
            (0..3).flat_map(|round| [format!("to one {round}"), format!("to both {round}")]).collect();
        let texts = cast.texts(&damaged);
        assert_eq!(texts.len(), 6, "{texts:?}");
        for part in ["one", "both"] {
            let of =
                |all: &[String]| all.iter().filter(|one| one.contains(part)).cloned().collect::<Vec<_>>();
            assert_eq!(of(&texts), of(&expected));
        }
        assert_eq!(cast.world.statistics(|one| one.forwards_parked), 0);
        cast.world.settle();
        cast.world.restart_without_cache();
    }
    cast.world.send(&writer, &damaged, "after");
    assert_eq!(cast.texts(&damaged).last().unwrap(), "after");
}

#[test]
fn bad_sector_delays_other_users_for_seconds_only() {
    let mut cast = cast(true);
    let (writer, damaged, healthy, group) =
        (cast.writer.clone(), cast.damaged.clone(), cast.healthy.clone(), cast.group);
    cast.world.say(&writer, group, "to both").unwrap();
    let begin = cast.world.mono;
    while cast.texts(&healthy).is_empty() {
        cast.world.pass(500);
        assert!(cast.world.mono - begin < UNREADABLE_AFTER_MS + 3_000);
    }
    cast.world.say(&writer, group, "again").unwrap();
    cast.world.pass(100);
    assert_eq!(cast.texts(&healthy), ["to both", "again"]);
    cast.heal();
    assert_eq!(cast.texts(&damaged), ["to both", "again"]);
}

#[test]
fn too_many_parked_messages_are_reported_as_a_gap() {
    let mut cast = cast(false);
    let (writer, damaged) = (cast.writer.clone(), cast.damaged.clone());
    let count = PARKED_FOR_SAME_ROWS_MAX as u64 + 5;
    for number in 1..=count {
        cast.world.send(&writer, &damaged, &number.to_string());
    }
    assert_eq!(cast.world.statistics(|one| one.forwards_parked), PARKED_FOR_SAME_ROWS_MAX as u64);
    assert_eq!(cast.world.statistics(|one| one.forwards_dropped), 5);
    cast.world.restart_without_cache();
    cast.heal();
    let (gap, entries) = cast.world.inbox(&damaged, 0);
    assert_eq!(gap.map(|(first, _)| first), Some(1));
    let texts: Vec<u64> = entries.iter().map(|(_, text)| text.parse().unwrap()).collect();
    assert_eq!(texts, (6..=count).collect::<Vec<_>>());
    // Nothing is lost: the missing entries are in the history, to which the conversation list refers.
    let list = cast.world.list(&damaged, 9);
    let one = list.iter().find(|one| one.with == user(&writer).into()).unwrap();
    assert_eq!((one.last_seq.0, one.unread), (count, count));
    assert_eq!(cast.world.history(&damaged, &writer, 100).len() as u64, count);
}

#[test]
fn dropped_quiet_message_is_not_listed_and_dropped_deletion_still_removes() {
    let Cast { world, writer, damaged, group, .. } = &mut cast(false);
    world.send(writer, damaged, "text");
    let regretted = world.say(writer, *group, "regretted").unwrap();
    let name = RemovedMessage::new(regretted.seq, regretted.id);
    let deletion = removing(to_group(world.id(), *group, "deletion"), &[name]);
    world.send_as(writer, deletion).unwrap();
    for _ in 0..=PARKED_FOR_SAME_ROWS_MAX {
        let reaction = quiet(message(world.id(), damaged, "reaction"));
        world.send_as(writer, reaction).unwrap();
    }
    assert_eq!(world.statistics(|one| one.forwards_dropped), 4);
    world.damage.texts.clear();
    world.restart_without_cache();
    let list = world.list(damaged, 9);
    let direct = ConversationId::direct(&user(writer), &user(damaged));
    for (conversation, preview) in [(direct, "text"), (*group, "")] {
        let one = list.iter().find(|one| one.conversation == conversation).unwrap();
        assert_eq!(one.last.text, preview);
    }
}

#[test]
fn damaged_member_does_not_stop_other_writers_of_a_group() {
    let mut cast = cast(false);
    let (writer, damaged, group) = (cast.writer.clone(), cast.damaged.clone(), cast.group);
    let begin = |cast: &mut Cast, name: &str| {
        let send = to_group(cast.world.id(), group, name);
        cast.world.begin(name, send)
    };
    // Both sends are queued before anything is loaded.
    let (first, second) = (begin(&mut cast, &damaged), begin(&mut cast, &writer));
    cast.world.run();
    assert_eq!(refused(cast.world.answer(first).unwrap()), Some(ErrorCode::DataCorrupt));
    assert!(sent(cast.world.answer(second).unwrap()).is_ok());
}

#[test]
fn mark_for_a_damaged_conversation_does_not_delay_others() {
    let mut cast = cast(false);
    let (writer, healthy) = (cast.writer.clone(), cast.healthy.clone());
    let world = &mut cast.world;
    // There are so many conversations that they take several blocks.
    for number in 0..600 {
        world.send(&writer, &format!("e{number:03}"), "hello");
    }
    world.send(&writer, &healthy, "hello");
    let is_there = |world: &World, name: &String| world.count().of_user(&user(name)) == VnodeId(0);
    let others: Vec<String> = (0..20)
        .map(|number| format!("a{number}"))
        .filter(|name| *name != writer && is_there(world, name))
        .collect();
    for other in &others {
        world.send(other, &healthy, "hello");
    }
    world.settle();
    world.settle();
    // The value of the conversation's row. Keys are not stored completely.
    let members = [&writer, &healthy].map(|name| [&[name.len() as u8], name.as_bytes()].concat());
    world.damage.texts = vec![members.concat()];
    world.restart_without_cache();
    let read = |with: &str| Request::MarkRead(MarkRead { target: user(with).into(), up_to: Seq(1) });
    // The same stream carries the marks of other conversations, some of which share the damaged block.
    for other in [&writer].into_iter().chain(&others) {
        world.begin_any(&healthy, read(other));
        world.run();
        world.pass(2_000);
    }
    let mut is_told = |name: &str| {
        let is_receipt =
            |item: &InboxItem| matches!(item, InboxItem::Receipt(one) if one.marks.read == Seq(1));
        world.inbox_entries(name).iter().any(|entry| is_receipt(&entry.item))
    };
    assert!(others.iter().any(|other| is_told(other)), "nobody of {others:?}");
    assert!(!is_told(&writer));
    // The mark is applied when the conversation can be read again.
    world.damage.texts.clear();
    world.pass(UNREADABLE_RETRY_MS);
    world.history(&writer, &healthy, 9);
    world.pass(2_000);
    let entries = world.inbox_entries(&writer);
    assert!(
        entries
            .iter()
            .any(|entry| matches!(&entry.item, InboxItem::Receipt(one) if one.marks.read == Seq(1)))
    );
}

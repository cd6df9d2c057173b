#![allow(clippy::unwrap_used)]

use iris_server_limits::LINE_BEAT_MS;

use super::Standing::*;
use super::*;
use crate::line::LineId;
use crate::line::succession::Lineage;

const HOUR: u64 = 3_600_000;

/// One place, and the servers that have come to it. Their numbers stand for them.
#[derive(Default)]
struct World {
    sight: Sight,
    servers: Vec<(Line, Watch)>,
    now: u64,
}

fn id(server: usize) -> LineId {
    LineId(format!("{server:032x}"))
}

/// Returns a second place, which no server reaches.
fn away() -> PlaceName {
    PlaceName::Backups("/away".into())
}

impl World {
    /// Returns a place with its first line, and a restore of that.
    fn with_a_restore() -> Self {
        let mut world = Self::default();
        assert_eq!(world.add(Origin::First), Owner);
        assert_eq!(world.restore(), Successor { left_ms: 72 * HOUR });
        world
    }

    fn add(&mut self, origin: Origin) -> Standing {
        let server = self.servers.len();
        self.servers.push((Line::new(id(server), origin), Watch::default()));
        self.beat(server)
    }

    fn restore(&mut self) -> Standing {
        self.add(Origin::Continues(self.real().end.unwrap_or(id(99))))
    }

    fn beat(&mut self, server: usize) -> Standing {
        let (line, watch) = &mut self.servers[server];
        line.beat(server as u32);
        let look = watch.look(line, &PlaceName::Files, &self.sight, Monotonic(self.now));
        line.take_over.record(&PlaceName::Files, &look.note, look.standing == Replaced);
        self.write(look)
    }

    fn take_over(&mut self, server: usize) -> Standing {
        let line = &mut self.servers[server].0;
        line.take_over = line.take_over.next([PlaceName::Files, away()]);
        self.beat(server)
    }

    fn write(&mut self, Look { note, standing }: Look) -> Standing {
        if standing != Reader {
            self.sight.notes.retain(|other| other.line != note.line);
            self.sight.notes.push(note);
        }
        standing
    }

    /// Lets only these servers run, and returns their standings afterwards.
    fn run(&mut self, servers: &[usize], hours: u64) -> Vec<Standing> {
        for _ in 0..hours * HOUR / LINE_BEAT_MS {
            self.now += LINE_BEAT_MS;
            for server in 0..self.servers.len() {
                if servers.contains(&server) {
                    self.beat(server);
                } else {
                    self.servers[server].1 = Watch::default();
                }
            }
        }
        servers.iter().map(|server| self.sight.glance(&self.servers[*server].0).standing).collect()
    }

    fn real(&self) -> Lineage {
        Lineage::real(&self.sight.notes)
    }
}

#[test]
fn replacement_owns_the_place_after_three_days_of_running_and_the_original_cannot_return() {
    let mut world = World::with_a_restore();
    assert_eq!(world.run(&[1], 71), [Successor { left_ms: HOUR }]);
    world.run(&[], 100);
    assert_eq!(world.run(&[1], 1), [Successor { left_ms: LINE_BEAT_MS }]);
    assert_eq!(world.run(&[1], 1), [Owner]);
    let before_the_loss = world.servers[0].0.last_beat();
    assert_eq!(world.run(&[0, 1], 100), [Replaced, Owner]);
    assert!(world.real().includes(Some(&before_the_loss)));
    assert!(!world.real().includes(Some(&world.servers[0].0.last_beat())));
}

#[test]
fn copy_stays_one_after_its_original_has_beaten_and_the_next_restore_ignores_it() {
    let mut world = World::with_a_restore();
    assert_eq!(world.run(&[0, 1], 1), [Shared, Copy]);
    assert_eq!(world.run(&[0], 2), [Owner]);
    assert_eq!(world.run(&[1], 200), [Copy]);
    world.restore();
    let of_the_copy = world.servers[1].0.last_beat();
    assert_eq!(world.real().end, Some(id(2)));
    assert!(!world.real().includes(Some(&of_the_copy)));
    assert_eq!(Lineage::through(Some(&of_the_copy), &world.sight.notes).end, Some(id(1)));
}

#[test]
fn second_loss_keeps_the_first_replacement_and_leaves_out_its_copy() {
    let mut world = World::with_a_restore();
    world.restore();
    assert_eq!(world.run(&[1, 2], 1), [Shared, Copy]);
    world.restore();
    let counts = [0, 1, 2, 3].map(|server| world.real().includes(Some(&world.servers[server].0.last_beat())));
    assert_eq!(counts, [true, true, false, true]);
}

#[test]
fn operator_decides_for_either_and_can_change_that() {
    let mut world = World::with_a_restore();
    world.run(&[0, 1], 1);
    for (winner, loser) in [(1, 0), (0, 1)] {
        assert_eq!(world.take_over(winner), Owner);
        assert_eq!(world.run(&[winner, loser], 1), [Owner, Replaced]);
        assert_eq!(world.real().end, Some(id(winner)));
    }
}

#[test]
fn take_over_outlasts_a_lost_note_and_a_place_that_is_away_but_no_later_decision() {
    let mut world = World::with_a_restore();
    let lose_note = |world: &mut World| world.sight.notes.retain(|note| note.line != id(1));
    let claims = |world: &World, place| {
        let line = &world.servers[1].0;
        line.take_over.is_due(&place, &Sight::default().glance(line).note, 9)
    };
    world.run(&[0, 1], 1);
    world.take_over(1);
    lose_note(&mut world);
    assert_eq!(world.beat(1), Owner);
    assert!(claims(&world, away()));
    assert!(!claims(&world, PlaceName::Backups("/new".into())));

    world.take_over(0);
    assert_eq!(world.beat(1), Replaced);
    assert!(!claims(&world, away()));
    lose_note(&mut world);
    assert_eq!(world.run(&[1, 0], 1), [Copy, Shared]);
}

#[test]
fn used_place_without_notes_belongs_only_to_the_first_line() {
    let used = || World { sight: Sight { notes: Vec::new(), is_used: true }, ..World::default() };
    assert_eq!(used().add(Origin::First), Owner);
    assert_eq!(used().add(Origin::Rehearsal), Reader);
    assert_eq!(World::default().add(Origin::Rehearsal), Owner);
    let mut world = used();
    world.restore();
    assert_eq!(world.run(&[0], 200), [Unclaimed]);
    assert_eq!(world.add(Origin::First), Unclaimed);
}

#[test]
fn suspended_machine_sees_little_silence() {
    let mut world = World::with_a_restore();
    world.now += 1_000 * HOUR;
    assert_eq!(world.beat(1), Successor { left_ms: 60 * HOUR });
    world.beat(0);
    world.now += 1_000 * HOUR;
    assert_eq!(world.beat(0), Shared);
}

#[test]
fn cores_of_one_line_do_not_add_up_their_silence() {
    let mut world = World::with_a_restore();
    world.servers.push((world.servers[1].0.clone(), Watch::default()));
    assert_eq!(world.run(&[1, 2], 70), [Successor { left_ms: 2 * HOUR }; 2]);
}

#[test]
fn clone_is_noticed_although_both_have_counted_as_far() {
    let mut world = World::default();
    world.add(Origin::First);
    let mut other = world.servers[0].0.clone();
    assert!(!other.is_cloned(&world.sight.notes[0]));
    world.beat(0);
    for _ in 0..3 {
        assert!(other.is_cloned(&world.sight.notes[0]));
        other.beat(7);
    }
}

#[test]
fn restore_of_a_copy_is_a_copy() {
    let mut world = World::with_a_restore();
    world.beat(0);
    assert_eq!(world.add(Origin::Continues(id(1))), Copy);
}

#[test]
fn fork_is_a_copy_at_once() {
    let mut world = World::default();
    world.add(Origin::First);
    let common = world.servers[0].0.last_beat();
    world.beat(0);
    assert_eq!(world.add(Origin::Fork(common)), Copy);
}

#[test]
fn nobody_deletes_beside_a_running_line_that_is_not_replaced() {
    for seed in 0..200 {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut world = World::with_a_restore();
        for _ in 0..12 {
            match random.u8(..4) {
                0 => _ = world.restore(),
                1 => _ = world.take_over(random.usize(..world.servers.len())),
                _ => {}
            }
            let running: Vec<usize> = (0..world.servers.len()).filter(|_| random.bool()).collect();
            let hours = if running.len() == 1 && random.u8(..8) == 0 { 75 } else { 1 };
            let mut standings = world.run(&running, hours);
            standings.retain(|standing| *standing != Replaced);
            assert!(standings.len() == 1 || !standings.contains(&Owner), "seed {seed}: {standings:?}");
        }
    }
}

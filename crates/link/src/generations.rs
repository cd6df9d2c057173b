//! The generations of all cells, as one core knows them. A cell gets the next generation when it goes on with its recovery
//! copy or a backup. Its former cores may still run, so packets say from which generation they come, and cores tell each other the newest.
//!
//! In a deployment with several cells, each message between cores ends with one of these. Numbers are big-endian.
//!
//! ```text
//! packet of a worker, cell 2, generation 2, 0
//! generation 2 of each cell, 1
//! ```

use std::sync::atomic::{AtomicU16, Ordering};

use iris_types::CellId;
use iris_types::limits::CELLS_MAX;

const PACKET: u8 = 0;
const ANNOUNCEMENT: u8 = 1;

/// The cell and generation of this core, and the newest generation of each cell of which it has heard.
#[derive(Debug)]
pub struct Generations {
    cell: CellId,
    own: u16,
    newest: [AtomicU16; CELLS_MAX as usize],
}

impl Generations {
    /// Returns the knowledge of a core of `cell` whose data have the generation `own`.
    #[must_use]
    pub fn new(cell: CellId, own: u16) -> Self {
        let generations = Self { cell, own, newest: [const { AtomicU16::new(0) }; _] };
        generations.learn(cell, own);
        generations
    }

    /// Returns a packet of this core's workers as a message for another core.
    #[must_use]
    pub fn mark(&self, mut packet: Vec<u8>) -> Vec<u8> {
        let ([a, b], [c, d]) = (self.cell.0.to_be_bytes(), self.own.to_be_bytes());
        packet.extend_from_slice(&[a, b, c, d, PACKET]);
        packet
    }

    /// Returns the message that tells other cores the newest generations. `None` as long as all cells have their first.
    #[must_use]
    pub fn announcement(&self) -> Option<Vec<u8>> {
        let newest = self.newest.each_ref().map(|newest| newest.load(Ordering::SeqCst));
        let bytes = newest.iter().flat_map(|generation| generation.to_be_bytes());
        newest.iter().any(|generation| *generation > 0).then(|| bytes.chain([ANNOUNCEMENT]).collect())
    }

    /// Learns from a message of another core, and returns its packet. `None` if it has none, or if the generation of its
    /// sender or that of this core was replaced.
    #[must_use]
    pub fn receive(&self, mut message: Vec<u8>) -> Option<Vec<u8>> {
        match message[..] {
            [ref packet @ .., a, b, c, d, PACKET] => {
                let (cell, generation) = (CellId(u16::from_be_bytes([a, b])), u16::from_be_bytes([c, d]));
                let is_current = self.learn(cell, generation) && self.successor().is_none();
                message.truncate(packet.len());
                is_current.then_some(message)
            }
            [ref generations @ .., ANNOUNCEMENT] => {
                for (cell, generation) in (0..CELLS_MAX).zip(generations.as_chunks().0) {
                    self.learn(CellId(cell), u16::from_be_bytes(*generation));
                }
                None
            }
            _ => None, // The message is of a kind that only a later version knows.
        }
    }

    /// Returns the generation that has replaced the one of this core, if any.
    #[must_use]
    pub fn successor(&self) -> Option<u16> {
        let newest = self.newest(self.cell);
        (newest > self.own).then_some(newest)
    }

    /// Returns the newest generation of `cell` of which this core has heard.
    #[must_use]
    pub fn newest(&self, cell: CellId) -> u16 {
        self.newest.get(usize::from(cell.0)).map_or(0, |newest| newest.load(Ordering::SeqCst))
    }

    /// Records that `cell` has had `generation`. Returns `true` if no newer one is known.
    pub fn learn(&self, cell: CellId, generation: u16) -> bool {
        let newest = self.newest.get(usize::from(cell.0));
        newest.is_some_and(|newest| newest.fetch_max(generation, Ordering::SeqCst) <= generation)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    /// Returns an old and a new core of one cell, and a core of another.
    fn cores() -> [Generations; 3] {
        [(2, 0), (2, 1), (0, 0)].map(|(cell, own)| Generations::new(CellId(cell), own))
    }

    fn passes(from: &Generations, to: &Generations) -> bool {
        to.receive(from.mark(vec![7])).inspect(|packet| assert_eq!(packet, &[7])).is_some()
    }

    #[test]
    fn packets_of_a_replaced_generation_are_dropped() {
        let [old, new, other] = cores();
        assert_eq!(new.mark(vec![7]), [7, 0, 2, 0, 1, 0]);
        assert!(passes(&old, &other) && passes(&new, &other));
        assert!(!passes(&old, &other) && !passes(&old, &new));
        assert_eq!([&new, &other].map(Generations::successor), [None, None]);
    }

    #[test]
    fn replaced_core_takes_no_packets_once_it_knows_its_successor() {
        let [old, new, other] = cores();
        assert!(passes(&other, &old));
        assert!(!passes(&new, &old) && !passes(&other, &old));
        assert_eq!(old.successor(), Some(1));
    }

    #[test]
    fn replaced_core_learns_of_its_successor_from_another_cell() {
        let [old, new, other] = cores();
        assert_eq!(other.announcement(), None);
        assert_eq!(other.receive(new.announcement().unwrap()), None);
        assert_eq!(old.receive(other.announcement().unwrap()), None);
        assert_eq!(old.successor(), Some(1));
    }

    #[test]
    fn malformed_messages_change_nothing() {
        let [old, ..] = cores();
        for message in [&[][..], &[PACKET], &[0, 2, 0, 1, 2], &[0xff, 0xff, 0, 1, PACKET], &[9, ANNOUNCEMENT]]
        {
            assert_eq!((old.receive(message.to_vec()), old.announcement()), (None, None), "{message:?}");
        }
    }
}

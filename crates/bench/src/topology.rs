//! The conversations of the simulated users: who writes to whom. Users are known by their indices.

use std::ops::Range;

/// Conversations of the simulated users. Each conversation in which a user writes is one of that user's *lanes*: first
/// the direct conversations with the next users, then the user's group, if there are groups.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Topology {
    users: usize,
    /// Number of direct lanes of a user.
    peers: usize,
    /// Distance between the indices of two users who write.
    step: usize,
    /// Number of neighbours who share a group. 0 if there are no groups.
    group_size: usize,
}

impl Topology {
    /// Lets each user write to at most `peers` users after it. The first user follows the last one.
    pub(crate) fn ring(users: usize, peers: usize) -> Self {
        Self { users, peers: peers.min(users.saturating_sub(1)).max(1), step: 1, group_size: 0 }
    }

    /// Lets each user with an even index write to the next one, who only reads. Rounds `users` up to whole pairs.
    pub(crate) fn pairs(users: usize) -> Self {
        Self { users: users.max(1).next_multiple_of(2), peers: 1, step: 2, group_size: 0 }
    }

    /// Returns a ring in which `group_size` neighbours also share a group. Rounds `users` up to whole groups.
    pub(crate) fn with_groups(users: usize, peers: usize, group_size: usize) -> Self {
        Self { group_size, ..Self::ring(users.max(1).next_multiple_of(group_size), peers) }
    }

    /// Returns one of `parts` equal shares of the users, rounded up to whole pairs or groups.
    pub(crate) fn part(self, parts: usize) -> Self {
        Self { users: self.users.div_ceil(parts).next_multiple_of(self.group_size.max(self.step)), ..self }
    }

    pub(crate) const fn users(self) -> usize {
        self.users
    }

    pub(crate) const fn peers(self) -> usize {
        self.peers
    }

    pub(crate) const fn writes(self, user: usize) -> bool {
        user.is_multiple_of(self.step)
    }

    pub(crate) fn random_writer(self, random: &mut fastrand::Rng) -> usize {
        random.usize(..self.users / self.step) * self.step
    }

    pub(crate) fn lanes(self) -> usize {
        self.peers + usize::from(self.group_size > 0)
    }

    pub(crate) const fn group_lane(self) -> usize {
        self.peers
    }

    /// Returns the number of the user's group, `None` if there are no groups.
    pub(crate) const fn group(self, user: usize) -> Option<usize> {
        user.checked_div(self.group_size)
    }

    /// Returns the members of the user's group, including the user.
    pub(crate) fn members(self, user: usize) -> Range<usize> {
        let first = self.group(user).unwrap_or(0) * self.group_size;
        first..first + self.group_size
    }

    /// Returns the other user of a direct lane.
    pub(crate) const fn peer(self, writer: usize, lane: usize) -> usize {
        (writer + 1 + lane) % self.users
    }

    /// Returns the users who receive the messages of a lane.
    pub(crate) fn readers(self, writer: usize, lane: usize) -> impl Iterator<Item = usize> {
        let is_group = lane == self.group_lane();
        let peer = self.peer(writer, lane);
        let users = if is_group { self.members(writer) } else { peer..peer + 1 };
        users.filter(move |reader| !is_group || *reader != writer)
    }

    /// Returns the number of a user's *sources*, which are the lanes of all users that can reach it.
    pub(crate) const fn sources(self) -> usize {
        self.peers + self.group_size
    }

    /// Returns the reader's number for a lane of `writer`. Returns `None` if no such lane reaches the reader.
    pub(crate) fn source(self, reader: usize, writer: usize, is_group: bool) -> Option<usize> {
        if is_group {
            let members = self.members(reader);
            return members.contains(&writer).then(|| self.peers + writer - members.start);
        }
        let writer = Some(writer).filter(|writer| *writer < self.users)?;
        let lane = (reader + 2 * self.users - writer - 1) % self.users;
        (lane < self.peers).then_some(lane)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_lane_is_a_source_of_its_own_for_each_reader() {
        let all = [
            Topology::ring(1, 20),
            Topology::ring(5, 20),
            Topology::pairs(5),
            Topology::with_groups(7, 2, 3),
            Topology::with_groups(15, 2, 3).part(2),
            Topology::pairs(10).part(2),
        ];
        for topology in all {
            let mut sources = BTreeSet::new();
            for writer in (0..topology.users()).filter(|user| topology.writes(*user)) {
                for lane in 0..topology.lanes() {
                    for reader in topology.readers(writer, lane) {
                        let source = topology.source(reader, writer, lane == topology.group_lane());
                        assert!(source.is_some_and(|source| source < topology.sources()), "{topology:?}");
                        assert!(sources.insert((reader, source)), "{topology:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn groups_are_whole_and_their_writer_is_no_reader() {
        let topology = Topology::with_groups(7, 2, 3);
        assert_eq!(topology.users(), 9);
        assert_eq!(topology.readers(7, topology.group_lane()).collect::<Vec<_>>(), [6, 8]);
        assert_eq!(topology.source(7, 5, true), None);
    }
}

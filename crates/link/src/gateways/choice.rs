//! Chooses the gateways to which a node links.
//!
//! One link is enough while its gateway reaches all cells that the node needs. Otherwise the node links to all candidates,
//! because it cannot tell a failed cell from a gateway with a broken network. It returns to its preferred gateway once that
//! works, so that after any failure the links are again those of the [`super::Topology`].

use iris_server_limits::{GATEWAY_PATIENCE_MS, GATEWAY_RETURN_MS};
use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, Monotonic};

use super::cell_set::CellSet;

/// A core to which a node may link.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Peer {
    pub cell: CellId,
    pub address: String,
}

/// State of a link that a node wants to have.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LinkState {
    /// The first attempt to connect has not ended.
    #[default]
    Connecting,
    /// An attempt has failed or the link has ended, and it is not open again.
    Failed,
    /// The link is open, and leads to these cells.
    Open(CellSet),
}

/// The choice of one node among some gateways.
#[derive(Debug)]
pub struct GatewayChoice {
    /// The gateways with the states of their links, beginning with the preferred one.
    candidates: Vec<(Peer, LinkState)>,
    needed: CellSet,
    /// Index of the candidate in use.
    current: usize,
    /// Time since which the preferred candidate has reached all needed cells.
    preferred_since: Option<Monotonic>,
    /// Time since which no candidate has reached all of them.
    lacking_since: Option<Monotonic>,
    /// `true` while the node links to all candidates.
    is_searching: bool,
}

impl LinkState {
    /// Returns the cells to which the link leads now.
    #[must_use]
    pub const fn reach(self) -> CellSet {
        match self {
            Self::Open(reach) => reach,
            Self::Connecting | Self::Failed => CellSet(0),
        }
    }
}

impl GatewayChoice {
    /// Returns the choice of a node that needs the cells `needed`. It prefers the gateway with the index `preferred`, counted
    /// round the list, and then those behind it.
    pub(super) fn new(mut gateways: Vec<Peer>, preferred: usize, needed: CellSet) -> Self {
        let first = preferred.checked_rem(gateways.len()).unwrap_or(0);
        gateways.rotate_left(first);
        Self {
            candidates: gateways.into_iter().map(|peer| (peer, LinkState::Connecting)).collect(),
            needed,
            current: 0,
            preferred_since: None,
            lacking_since: None,
            is_searching: false,
        }
    }

    /// Takes the present states of the [`Self::wanted`] links, and chooses again. The caller does so several times a second.
    pub fn update(&mut self, state_of: impl Fn(&Peer) -> LinkState, now: Monotonic) {
        for (index, (peer, state)) in self.candidates.iter_mut().enumerate() {
            let is_wanted = self.is_searching || index == 0 || index == self.current;
            *state = if is_wanted { state_of(peer) } else { LinkState::Connecting };
        }
        let has_lasted =
            |since: Option<Monotonic>, ms| since.is_some_and(|since| now.millis_since(since) >= ms);
        self.preferred_since = self.is_complete(0).then(|| self.preferred_since.unwrap_or(now));
        if has_lasted(self.preferred_since, GATEWAY_RETURN_MS) {
            self.current = 0;
        }
        if !self.is_complete(self.current) {
            self.current =
                (0..self.candidates.len()).find(|index| self.is_complete(*index)).unwrap_or(self.current);
        }
        if self.is_complete(self.current) {
            self.lacking_since = None;
            self.is_searching &= is_planted(Bug::TriedGatewaysKept);
        } else {
            self.lacking_since.get_or_insert(now);
            let has_failed = matches!(self.candidates.get(self.current), Some((_, LinkState::Failed)));
            self.is_searching |= has_failed || has_lasted(self.lacking_since, GATEWAY_PATIENCE_MS);
        }
    }

    /// Returns the gateways to which the node has to link now. It ends its links to all others.
    pub fn wanted(&self) -> impl Iterator<Item = &Peer> {
        self.wanted_candidates().map(|(peer, _)| peer)
    }

    /// Returns the gateway to which the node links while nothing fails.
    #[must_use]
    pub fn preferred(&self) -> Option<&Peer> {
        self.candidates.first().map(|(peer, _)| peer)
    }

    /// Returns the gateway that gets the packets for `cell`. If none reaches that cell, it is the one in use.
    pub(super) fn way_to(&self, cell: CellId) -> Option<&Peer> {
        let current = self.candidates.get(self.current);
        let mut in_order = current.into_iter().chain(self.wanted_candidates());
        in_order.find(|(_, state)| state.reach().contains(cell)).or(current).map(|(peer, _)| peer)
    }

    /// Returns the needed cells that some gateway reaches.
    #[must_use]
    pub fn reach(&self) -> CellSet {
        let all = self.wanted_candidates().map(|(_, state)| state.reach()).fold(CellSet(0), CellSet::union);
        CellSet(all.0 & self.needed.0)
    }

    /// Returns `true` if one gateway reaches all needed cells.
    #[must_use]
    pub fn is_satisfied(&self) -> bool {
        self.is_complete(self.current)
    }

    fn wanted_candidates(&self) -> impl Iterator<Item = &(Peer, LinkState)> {
        let is_wanted = |index| self.is_searching || index == 0 || index == self.current;
        self.candidates.iter().enumerate().filter(move |(index, _)| is_wanted(*index)).map(|(_, one)| one)
    }

    fn is_complete(&self, index: usize) -> bool {
        let state = self.candidates.get(index).map(|(_, state)| *state);
        matches!(state, Some(LinkState::Open(reach)) if self.needed.without(reach).is_empty())
    }
}

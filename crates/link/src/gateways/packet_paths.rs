//! Decides over which links a core sends its packets for other cells, and its announcements.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, Monotonic};

use super::cell_set::CellSet;
use super::choice::{GatewayChoice, LinkState, Peer};
use super::topology::{LinkKind, Topology};

/// The facts on which the links of a core depend, besides the configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Duties {
    /// `false` while the data have the first format. Each core then sends its packets to the other cells itself.
    pub uses_gateways: bool,
    /// `true` if the core passes on the packets of others.
    pub is_gateway: bool,
    /// `true` once some cell has a second generation.
    pub has_announcement: bool,
}

/// The ways from one core to the other cells.
#[derive(Debug)]
pub struct PacketPaths {
    topology: Topology,
    duties: Duties,
    /// Choice among the gateways of the own cell.
    gateways: GatewayChoice,
    /// Choice among the gateways of each other cell.
    partners: BTreeMap<CellId, GatewayChoice>,
    /// `true` while no gateway before this one in its cell's list answers. It then announces to all gateways of all cells.
    is_announcer: bool,
}

impl PacketPaths {
    #[must_use]
    pub fn new(topology: Topology, duties: Duties) -> Self {
        let partners =
            topology.other_cells().iter().map(|cell| (cell, topology.partner_choice(cell))).collect();
        Self { gateways: topology.core_choice(), topology, duties, partners, is_announcer: false }
    }

    /// Takes the present states of the [`Self::wanted`] links, and chooses again. The caller does so several times a second.
    /// An open [`LinkKind::BetweenCores`] leads to the cell of its peer, and a link to a gateway to the cells that it reports.
    pub fn update(
        &mut self,
        duties: Duties,
        state_of: impl Fn(LinkKind, &Peer) -> LinkState,
        now: Monotonic,
    ) {
        self.duties = duties;
        if self.has_partners() {
            for choice in self.partners.values_mut() {
                choice.update(|peer| state_of(LinkKind::BetweenCores, peer), now);
            }
        }
        if duties.uses_gateways {
            let own_state = LinkState::Open(self.reach_of_partners());
            let is_own = |peer: &Peer| self.topology.is_this_node(peer);
            let state =
                |peer: &Peer| if is_own(peer) { own_state } else { state_of(LinkKind::CoreToGateway, peer) };
            self.gateways.update(state, now);
        }
        self.is_announcer = duties.has_announcement && {
            let listed = self.topology.gateways(CellSet::of(self.topology.own()));
            let mut earlier = listed.iter().take(self.topology.position().unwrap_or(0));
            earlier.all(|peer| state_of(LinkKind::BetweenCores, peer) == LinkState::Failed)
        };
    }

    /// Returns the links that the core needs now. It ends all others.
    #[must_use]
    pub fn wanted(&self) -> BTreeSet<(LinkKind, Peer)> {
        let direct = self.partners().cloned().chain(self.announced_to());
        let mut links: BTreeSet<_> = direct.map(|peer| (LinkKind::BetweenCores, peer)).collect();
        if self.duties.uses_gateways {
            let others = self.gateways.wanted().filter(|peer| !self.topology.is_this_node(peer));
            links.extend(others.map(|peer| (LinkKind::CoreToGateway, peer.clone())));
        }
        links
    }

    /// Returns the link for a packet of this core's workers.
    #[must_use]
    pub fn next_hop(&self, to: CellId) -> Option<(LinkKind, &Peer)> {
        match self.gateways.way_to(to) {
            Some(peer) if self.duties.uses_gateways && !self.topology.is_this_node(peer) => {
                Some((LinkKind::CoreToGateway, peer))
            }
            _ => Some((LinkKind::BetweenCores, self.partner(to)?)),
        }
    }

    /// Returns the core to which this one passes on a packet for the cell `to`.
    #[must_use]
    pub fn partner(&self, to: CellId) -> Option<&Peer> {
        self.partners.get(&to)?.way_to(to)
    }

    /// Returns the cores of other cells to which this one has to link for packets.
    pub fn partners(&self) -> impl Iterator<Item = &Peer> {
        self.partners.values().filter(|_| self.has_partners()).flat_map(GatewayChoice::wanted)
    }

    /// Returns the cells to which this core itself has a link. A gateway reports them to its cores.
    #[must_use]
    pub fn reach_of_partners(&self) -> CellSet {
        self.partners.values().map(GatewayChoice::reach).fold(CellSet(0), CellSet::union)
    }

    /// Returns the other cells that this core's packets cannot reach now.
    #[must_use]
    pub fn unlinked(&self) -> CellSet {
        let reach = if self.duties.uses_gateways { self.gateways.reach() } else { self.reach_of_partners() };
        self.topology.other_cells().without(reach)
    }

    /// Returns the cores to which this one announces the generations. A gateway tells its partners and the gateways of its own
    /// cell, which may have been replaced. Only one gateway of a cell tells all the others, because that takes a link to each.
    #[must_use]
    pub fn announced_to(&self) -> BTreeSet<Peer> {
        let tells_all = !self.duties.uses_gateways || is_planted(Bug::EveryCoreAnnounces);
        if !self.duties.has_announcement || !(self.duties.is_gateway || tells_all) {
            return BTreeSet::new();
        }
        let far = if tells_all || self.is_announcer { self.topology.other_cells() } else { CellSet(0) };
        let listed = self.topology.gateways(far.union(CellSet::of(self.topology.own())));
        let others = listed.into_iter().filter(|peer| !self.topology.is_this_node(peer));
        others.chain(self.partners().cloned()).collect()
    }

    const fn has_partners(&self) -> bool {
        self.duties.is_gateway || !self.duties.uses_gateways
    }
}

//! The cells of a deployment with their gateways, and the links that follow from them.

use std::collections::BTreeSet;
use std::sync::Arc;

use iris_types::CellId;
use iris_types::placement::name_hash;
use iris_types::planted::{Bug, is_planted};

use super::cell_set::CellSet;
use super::choice::{GatewayChoice, Peer};

/// Purpose of a link. The node that is named first opens it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkKind {
    /// Clients' messages to a core of the edge's region.
    EdgeToCore,
    /// Clients' messages for other regions.
    EdgeToGateway,
    /// Clients' messages for the cell of the second gateway.
    BetweenGateways,
    /// Clients' messages from other regions to a core of the gateway's cell.
    GatewayToOwner,
    /// Packets for other cells.
    CoreToGateway,
    /// Packets for the cell of the second core, and announcements.
    BetweenCores,
}

impl LinkKind {
    /// Returns `true` if the node that opens such a link needs the certificate of an edge. Otherwise it needs that of a core.
    #[must_use]
    pub fn is_from_edge(self) -> bool {
        match self {
            Self::EdgeToCore | Self::EdgeToGateway => true,
            Self::GatewayToOwner => is_planted(Bug::OwnerRefusesGateway),
            Self::BetweenGateways | Self::CoreToGateway | Self::BetweenCores => false,
        }
    }
}

/// A cell as the configuration lists it.
#[derive(Clone, Debug)]
pub struct ListedCell {
    /// Name of the region to which the cell belongs.
    pub region: String,
    /// Addresses of its gateways.
    pub gateways: Vec<String>,
}

/// All cells as one node sees them.
#[derive(Clone, Debug)]
pub struct Topology {
    cells: Arc<[ListedCell]>,
    own: CellId,
    /// Addresses at which this node listens. An edge has none.
    addresses: Vec<String>,
    /// Hash of the node's name. It spreads the nodes over the gateways.
    spread: usize,
}

impl Topology {
    /// Returns the view of the node `name` in the cell `own`, which listens at `addresses`.
    #[must_use]
    pub fn new(cells: Arc<[ListedCell]>, own: CellId, name: &str, addresses: Vec<String>) -> Self {
        let spread = usize::from(name_hash(name.as_bytes()) as u16);
        Self { cells, own, addresses, spread }
    }

    #[must_use]
    pub const fn own(&self) -> CellId {
        self.own
    }

    /// Returns the addresses at which this node listens.
    #[must_use]
    pub fn addresses(&self) -> &[String] {
        &self.addresses
    }

    /// Returns all cells but the own one.
    #[must_use]
    pub fn other_cells(&self) -> CellSet {
        self.numbered().map(|(cell, _)| cell).filter(|cell| *cell != self.own).collect()
    }

    /// Returns the cells of this node's region.
    #[must_use]
    pub fn near_cells(&self) -> CellSet {
        let region = self.cells.get(usize::from(self.own.0)).map(|own| &own.region);
        self.numbered().filter(|(_, listed)| Some(&listed.region) == region).map(|(cell, _)| cell).collect()
    }

    /// Returns the cells of the other regions.
    #[must_use]
    pub fn far_cells(&self) -> CellSet {
        self.other_cells().without(self.near_cells())
    }

    /// Returns the gateways of these cells, in the order of the configuration.
    #[must_use]
    pub fn gateways(&self, cells: CellSet) -> Vec<Peer> {
        let mut gateways = Vec::new();
        for (cell, listed) in self.numbered().filter(|(cell, _)| cells.contains(*cell)) {
            gateways.extend(listed.gateways.iter().map(|address| Peer { cell, address: address.clone() }));
        }
        gateways
    }

    /// Returns the place of this node among the gateways of its cell, if they have one of its addresses.
    #[must_use]
    pub fn position(&self) -> Option<usize> {
        self.gateways(CellSet::of(self.own)).iter().position(|peer| self.is_this_node(peer))
    }

    pub(super) fn is_this_node(&self, peer: &Peer) -> bool {
        peer.cell == self.own && self.addresses.contains(&peer.address)
    }

    /// Returns the choice of an edge among the gateways of its region. It has no candidates if there is no other region.
    #[must_use]
    pub fn edge_choice(&self) -> GatewayChoice {
        let needed = self.far_cells();
        self.own_choice(if needed.is_empty() { CellSet(0) } else { self.near_cells() }, needed)
    }

    /// Returns the choice of a core among the gateways of its cell.
    pub(super) fn core_choice(&self) -> GatewayChoice {
        self.own_choice(CellSet::of(self.own), self.other_cells())
    }

    /// Returns the choice of a gateway among those of another cell. It prefers the one with its own position, its *partner*.
    #[must_use]
    pub fn partner_choice(&self, cell: CellId) -> GatewayChoice {
        let cell = CellSet::of(cell);
        GatewayChoice::new(self.gateways(cell), self.position().unwrap_or(self.spread), cell)
    }

    /// Returns the links that an edge opens while nothing fails. `cores` are the cores of all cells.
    #[must_use]
    pub fn links_of_edge(&self, cores: &[Peer]) -> BTreeSet<(LinkKind, Peer)> {
        let near = self.near_cells();
        let direct = cores.iter().filter(|core| near.contains(core.cell));
        let mut links: BTreeSet<_> = direct.map(|core| (LinkKind::EdgeToCore, core.clone())).collect();
        links.extend(self.edge_choice().preferred().map(|peer| (LinkKind::EdgeToGateway, peer.clone())));
        links
    }

    /// Returns the links that a core opens while nothing fails, besides those for packets and announcements within its cell.
    /// `has_announcement` is `true` once some cell has a second generation.
    #[must_use]
    pub fn links_of_core(&self, cores: &[Peer], has_announcement: bool) -> BTreeSet<(LinkKind, Peer)> {
        let Some(position) = self.position() else {
            let gateway = self.core_choice().preferred().cloned();
            return gateway.map(|peer| (LinkKind::CoreToGateway, peer)).into_iter().collect();
        };
        let members = cores.iter().filter(|core| core.cell == self.own);
        let mut links: BTreeSet<_> = members.map(|core| (LinkKind::GatewayToOwner, core.clone())).collect();
        for cell in self.other_cells().iter() {
            if let Some(partner) = self.partner_choice(cell).preferred() {
                links.extend(
                    [LinkKind::BetweenGateways, LinkKind::BetweenCores].map(|kind| (kind, partner.clone())),
                );
            }
        }
        if has_announcement && position == 0 {
            links.extend(
                self.gateways(self.other_cells()).into_iter().map(|peer| (LinkKind::BetweenCores, peer)),
            );
        }
        links
    }

    /// Returns the choice among the gateways of `cells`. A gateway prefers itself.
    fn own_choice(&self, cells: CellSet, needed: CellSet) -> GatewayChoice {
        let gateways = self.gateways(cells);
        let preferred = gateways.iter().position(|peer| self.is_this_node(peer)).unwrap_or(self.spread);
        GatewayChoice::new(gateways, preferred, needed)
    }

    fn numbered(&self) -> impl Iterator<Item = (CellId, &ListedCell)> {
        (0..).map(CellId).zip(self.cells.iter())
    }
}

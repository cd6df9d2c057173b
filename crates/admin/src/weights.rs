//! The weights of cells and the orders to rebalance a region, as they are stored among the settings.
//!
//! A weight is stored under the number of its cell, so the configuration alone says which cells form a region.

use iris_types::{CellId, UserId};
use iris_vnode::account::{AccountCall, Setting, Weights};
use serde::{Deserialize, Serialize};

use crate::organisation::Settings;

/// A cell, as the configuration describes it.
pub struct Cell {
    pub id: CellId,
    pub name: String,
    pub region: String,
    pub is_added: bool,
}

/// The cells of the configuration, with the settings about them.
pub struct Layout {
    pub cells: Vec<Cell>,
    pub settings: Settings,
}

/// An order to move the users of a region to the cells in which they belong.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rebalancing {
    /// Time of the order, which tells it from earlier ones.
    pub ordered_at: u64,
    /// Greatest number of moves that begin in one cell in a second, and that are under way there.
    pub users_per_second: u32,
}

/// The progress of a rebalancing in one cell.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The order to which the other fields belong.
    pub order: Option<Rebalancing>,
    /// Number of vnodes whose users have all been looked at.
    pub vnodes_done: u32,
    /// Last user of the next vnode who has been looked at.
    pub after: Option<String>,
    /// Users whose moves were ordered, and have not ended.
    pub moving: Vec<String>,
    pub moved: u64,
    /// Number of users who cannot move.
    pub refused: u64,
}

impl Layout {
    pub fn cell(&self, name: &str) -> Option<&Cell> {
        self.cells.iter().find(|cell| cell.name == name)
    }

    pub fn cells_of<'a>(&'a self, region: &'a str) -> impl Iterator<Item = &'a Cell> {
        self.cells.iter().filter(move |cell| cell.region == region)
    }

    /// Returns the weight of a cell. Unless it is set, it is 0 for a cell that was added to a region, and otherwise 1.
    pub fn weight(&self, cell: &Cell) -> u32 {
        let is_first = self.cells_of(&cell.region).next().is_some_and(|first| first.id == cell.id);
        self.stored_weight(cell.id).unwrap_or(u32::from(is_first || !cell.is_added))
    }

    /// Returns the weights that place the users of a region. There are none until one is set, so that its users stay where the
    /// hash of their names has put them.
    pub fn weights(&self, region: &str) -> Weights {
        let is_set = self.cells_of(region).any(|cell| self.stored_weight(cell.id).is_some());
        if is_set { self.weights_or_defaults(region) } else { Weights::default() }
    }

    /// Returns the cell for a user who is to be at home in `region`. `None` if there is no such region.
    pub fn choose(&self, region: &str, user: &UserId) -> Option<&Cell> {
        let chosen = self.weights_or_defaults(region).cell_of(user);
        // All weights are 0 only after a change of the configuration.
        self.cells.iter().find(|cell| cell.region == region && chosen.is_none_or(|id| id == cell.id))
    }

    /// Returns the last order to rebalance a region, unless it was cancelled.
    pub fn rebalancing(&self, region: &str) -> Option<Rebalancing> {
        serde_json::from_str(self.settings.text(&rebalancing_key(region))?).ok()
    }

    fn weights_or_defaults(&self, region: &str) -> Weights {
        Weights { cells: self.cells_of(region).map(|cell| (cell.id, self.weight(cell))).collect() }
    }

    fn stored_weight(&self, cell: CellId) -> Option<u32> {
        self.settings.text(&weight_key(cell))?.parse().ok()
    }
}

/// Returns the call that sets the weight of a cell.
pub fn set_weight(cell: CellId, weight: u32) -> AccountCall {
    change(weight_key(cell), weight.to_string())
}

/// Returns the call that begins the rebalancing of a region anew, or cancels it.
pub fn set_rebalancing(region: &str, order: Option<Rebalancing>) -> serde_json::Result<AccountCall> {
    let value = order.as_ref().map(serde_json::to_string).transpose()?;
    Ok(change(rebalancing_key(region), value.unwrap_or_default()))
}

fn change(name: String, value: String) -> AccountCall {
    AccountCall::ChangeSettings { changes: vec![Setting { name: name.into(), value: value.into() }] }
}

fn weight_key(cell: CellId) -> String {
    format!("weight.{}", cell.0)
}

fn rebalancing_key(region: &str) -> String {
    format!("rebalancing.{region}")
}

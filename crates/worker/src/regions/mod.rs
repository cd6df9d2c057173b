//! Work of a worker in a system of several regions: traffic between their cells, and the moves of users' homes.

pub(crate) mod addresses;
pub(crate) mod cells;
pub(crate) mod homes;
pub(crate) mod restores;
pub(crate) mod state;

//! Limits between cells.

/// Maximum number of cells in a deployment.
pub const CELLS_MAX: u16 = 64;

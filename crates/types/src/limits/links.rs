//! Limits between edges and cores, in one process or over a network.

/// Milliseconds for which an edge keeps requests for a vnode without an owner. Afterwards they are refused. Together with
/// `CUT_OFF_HEARTBEATS` it outlasts a fail-over of the database, because refused clients wait seconds before a retry.
pub const HELD_REQUEST_MS_MAX: u64 = 19_000;

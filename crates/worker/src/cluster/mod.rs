//! Work of a worker that is a member of a cluster: its membership, and the moves of vnodes between members.

pub(crate) mod membership;
pub(crate) mod vnode_moves;

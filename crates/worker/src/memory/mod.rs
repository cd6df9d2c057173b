//! The in-memory state of a worker's vnodes: memory tables, and cached users and conversations.

pub(crate) mod conversations;
pub(crate) mod direct_index;
pub(crate) mod eviction;
pub(crate) mod key_queues;
pub(crate) mod refs;
pub(crate) mod slab;
pub(crate) mod small_map;
pub(crate) mod typing_notices;
pub(crate) mod user_conversation_reads;
pub(crate) mod users;
pub(crate) mod vnode;
pub(crate) mod vnodes;

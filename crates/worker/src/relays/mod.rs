//! Requests and commands that a worker passes on to a vnode that may be on another worker, and whose answer comes back to
//! it. Only this worker can reach the caller: the numbers of edges and of commands mean nothing to other processes.

pub(crate) mod send;
pub(crate) mod state;

//! Relays: requests and admin commands that a worker passes on to a vnode that may be on another worker. The answer
//! returns through the first worker, because the ids of its connections and commands mean nothing to other processes.

pub(crate) mod send;
pub(crate) mod state;

//! Tests of the edge with real sockets, in one program.

mod admission;
mod hostile;
mod proxies;
mod session;
mod shedding;
mod support;
mod web;

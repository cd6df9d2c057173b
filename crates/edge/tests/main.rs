//! Tests of the edge with real sockets, in one program.

mod admission;
mod hostile;
mod indicators;
mod proxies;
mod session;
mod shedding;
mod support;
mod web;

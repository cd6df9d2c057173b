//! Tests of the engine on PostgreSQL with real servers, in one program.

mod backup;
mod conformance;
mod faults;
mod migrations;
mod poolers;
mod refusals;
mod support;
mod waits;

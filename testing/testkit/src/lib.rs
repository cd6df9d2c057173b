//! Conformance tests for all storage engines.
//!
//! Only tests and scenarios use this crate.
//!
//! - [`conformance::check`]: runs all tests with the engines that a closure creates.
//! - [`postgres::PostgresServer`]: a real PostgreSQL server that a test starts, kills and freezes.
//! - [`pgbouncer::PgBouncer`]: a real pooler in front of such a server.
//! - [`port::ReservedPort`]: a port that no other test gets.
//! - [`seed`]: the seed of a test's randomness, from the environment.

pub mod conformance;
pub mod pgbouncer;
pub mod port;
pub mod postgres;
pub mod relay;
pub mod seed;

//! Tests of clients that encrypt.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::expect_used)]

mod account;
mod approval;
mod contacts;
mod first_device;
mod prekeys;
mod recovery;
mod removal;
mod repair;
#[path = "../world/mod.rs"]
mod world;

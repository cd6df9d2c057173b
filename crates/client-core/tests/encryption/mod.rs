//! Tests of clients that encrypt.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::expect_used)]

pub(crate) mod account;
mod approval;
mod attacks;
mod boxes;
mod calm;
mod chance;
pub(crate) mod chat;
mod collusion;
mod contacts;
pub(crate) mod content;
mod copies;
mod deletions;
mod devices;
mod direct;
mod false_members;
mod first_device;
mod forks;
mod groups;
mod hidden_removals;
mod hostile;
mod invitations;
mod journal;
mod lost_key_events;
mod missing_keys;
mod old_releases;
mod open_groups;
mod opening;
mod prekeys;
mod races;
mod random;
mod recovery;
pub(crate) mod removal;
mod repair;
mod restored_members;
mod restores;
mod shared_ids;
mod unfinished_list;
mod unlisted;

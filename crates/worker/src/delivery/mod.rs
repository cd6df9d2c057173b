//! Delivery of items to inboxes: at once, or as forwards through a stream between two vnodes.

pub(crate) mod arrivals;
pub(crate) mod direct;
pub(crate) mod forwards;
pub(crate) mod group;
pub(crate) mod inbox;
pub(crate) mod members;
pub(crate) mod notifications;
pub(crate) mod parked;
pub(crate) mod parked_forwards;
pub(crate) mod pending;
pub(crate) mod state;
pub(crate) mod streams;
pub(crate) mod unreadable;

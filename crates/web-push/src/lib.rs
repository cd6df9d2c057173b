//! The formats of Web Push: the [`endpoint`] of a subscription, the [`encryption`] of a notification, and the [`vapid`]
//! signature with which a server identifies itself.
//!
//! The HTTP API checks subscriptions with them, and the server builds its requests with them. This crate sends nothing.

#![forbid(unsafe_code)]

pub mod encryption;
pub mod endpoint;
pub mod vapid;

//! Administration of a server: the operations that `iris admin`, the console and the server API share, and the socket of
//! `iris admin`.
//!
//! Each operation is one function with all its steps, such as [`users::suspend`]. The others are in [`users`], [`bots`],
//! [`files`], [`open_groups`], [`organisation`], [`ownerless`] and [`secrets`]. One that changes something takes the [`entrance::Entrance`] through which it
//! was asked for. One that only reads takes any [`operator::Operator`].
//!
//! [`messages`] are what crosses the socket, and [`client`] sends them.
//!
//! This crate knows no worker and no store, so that an edge can use it. The server's end of the socket is in `iris-server`.

#![forbid(unsafe_code)]

pub mod addresses;
pub mod api_key;
pub mod audit;
pub mod bots;
pub mod cells;
pub mod client;
pub mod directory;
pub mod entrance;
pub mod files;
pub mod invitation;
pub mod limits;
pub mod management;
pub mod messages;
pub mod open_groups;
pub mod operator;
pub mod organisation;
pub mod ownerless;
pub mod problem;
pub mod secret;
pub mod secrets;
pub mod settings_copy;
pub mod settings_reader;
pub mod socket;
pub mod table;
pub mod users;
pub mod weights;

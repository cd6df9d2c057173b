//! The client in the terminal: a full screen or plain lines for people, and JSON for scripts.
//!
//! [`chat::run`] connects a device and chats in the [`settings::Mode`] that it is given. [`session`] signs a terminal in to
//! an account, and gets its tokens from the HTTP API.
//!
//! This crate parses no command line, and knows a server only by its address.

#![forbid(unsafe_code)]
// These macros panic if the output is closed. `iris_stdio` does not.
#![cfg_attr(not(test), deny(clippy::print_stdout, clippy::print_stderr))]

mod bots;
pub mod chat;
mod encryption;
mod ending;
mod input;
mod invitation_file;
mod json;
mod lines;
mod literal;
mod local_time;
mod losses;
mod names;
mod polls;
pub mod recovery_file;
mod refusal;
pub mod session;
pub mod settings;
mod sign_out;
pub mod trust;
mod words;

#[cfg(feature = "tui")]
mod tui;

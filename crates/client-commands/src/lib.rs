//! Runs the commands of `docs/reference/chat-json.md` on a client, and writes its events as JSON. `iris chat --json`, `iris gateway` and
//! the Python package share this loop.
//!
//! [`run`] takes each [`Input`] from a channel, and gives each event to an [`Output`]. It confirms an event to the client only
//! after the program has it, so that the event comes again after a crash.
//!
//! This crate reads no terminal, prints nothing, and opens no connection of its own.

#![forbid(unsafe_code)]

mod confirmations;
mod error;
mod exports;
mod files;
mod history;
mod input;
mod interpreter;
mod organisation;
mod output;
mod tally;
mod writer;

pub use error::{CLIENT_PANICKED, Error};
pub use input::Input;
pub use interpreter::{Ended, QUIT_TIME_LIMIT, is_progress, run};
pub use output::{Confirmation, Output};
pub use tally::Tally;

//! Commands and sentences about end-to-end encryption. The line mode and the full-screen mode share them.

mod commands;
mod words;

#[cfg(feature = "tui")]
pub(super) use commands::Command;
pub(super) use commands::{Action, COMMANDS, parse};
pub(super) use words::{
    answer, asks, kept_plain, keys_changed, notice, obstacle, old_server, old_server_for_scripts, remark,
    status, waits, warning, without_text,
};

//! Commands and sentences about end-to-end encryption. The line mode and the full-screen mode share them.

mod commands;
mod words;

pub(super) use self::commands::{Action, COMMANDS, parse};
pub(super) use self::words::{
    answer, asks, kept_plain, key_change, keys_changed, obstacle, old_server, old_server_for_scripts,
    readers, remark, status, waits, warning, without_text,
};

#[cfg(feature = "tui")]
pub(crate) use commands::Command;

//! Asks the operator before a command destroys something.

use std::io::{BufRead as _, IsTerminal as _, Read as _};

use anyhow::{Context, Result, ensure};
use iris_stdio::print_error;

/// Bytes of the answer that are read.
const ANSWER_BYTES: u64 = 64; // layout

/// Fails unless `--yes` was given, or the operator types it. `action` completes "Type yes to".
pub(crate) fn require(has_flag: bool, action: &str) -> Result<()> {
    if has_flag {
        return Ok(());
    }
    let input = std::io::stdin();
    ensure!(input.is_terminal(), "nothing is changed\n  to {action}, add --yes");
    print_error!("Type yes to {action}:");
    let mut answer = String::new();
    input.lock().take(ANSWER_BYTES).read_line(&mut answer).context("cannot read the answer")?;
    ensure!(answer.trim().eq_ignore_ascii_case("yes"), "nothing is changed");
    Ok(())
}

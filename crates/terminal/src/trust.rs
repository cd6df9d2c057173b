//! The certificates that a terminal trusts.

use std::path::Path;

use anyhow::{Context, Result};
use iris_client::Trust;

/// Returns the certificates to trust: those in the file `ca`, or else those of the system.
pub fn trust(ca: Option<&Path>) -> Result<Trust> {
    match ca {
        Some(file) => Ok(Trust::File(file.to_owned())),
        None => Trust::system().context("give --ca FILE, or install the package ca-certificates"),
    }
}

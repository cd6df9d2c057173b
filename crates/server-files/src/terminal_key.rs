//! The key in a terminal's session file, from which the name of its device follows.
//!
//! The terminal shows the key when it signs in again, which proves to the server that the name is its own.

use anyhow::Result;
use aws_lc_rs::digest::{SHA256, digest};
use iris_types::DeviceId;

use crate::random::{hexadecimal, random};

/// Returns a new key for a terminal.
///
/// # Errors
/// The operating system returns no random bytes.
pub fn new_terminal_key() -> Result<String> {
    Ok(hexadecimal(&*random::<32>()?).to_string())
}

/// Returns the name of the terminal that has this key.
///
/// # Errors
/// The name is not valid for a device.
pub fn terminal_name(key: &str) -> Result<DeviceId> {
    let hash = digest(&SHA256, &[b"terminal ", key.as_bytes()].concat());
    Ok(DeviceId::new(&format!("terminal-{}", hexadecimal(&hash.as_ref()[..10]).as_str()))?)
}

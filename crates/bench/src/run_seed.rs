//! The seed for all random choices of a benchmark, and a unique part for its user names.

use anyhow::Result;
use iris_server_files::{hexadecimal, random};
use iris_stdio::print_error;

/// Returns the seed for a benchmark's random choices, and prints it. The seed is taken from the environment variable
/// `TEST_SEED`, with which an earlier benchmark can be repeated. If the variable is not set, the seed is random.
///
/// # Errors
/// `TEST_SEED` is not a number.
pub fn seed() -> Result<u64> {
    let seed = match std::env::var("TEST_SEED") {
        Ok(text) => text.trim().parse()?,
        Err(_) => u64::from_be_bytes(*random::<8>()?),
    };
    print_error!("TEST_SEED={seed}");
    Ok(seed)
}

/// Returns 8 random hexadecimal digits. A benchmark puts them into its user names, so that these differ from the names
/// of earlier benchmarks on the same server.
///
/// # Errors
/// The operating system returns no random bytes.
pub fn run_name() -> Result<String> {
    Ok(hexadecimal(&random::<4>()?[..]).to_string())
}

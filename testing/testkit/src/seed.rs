//! The seed for random choices of tests.

/// Returns the seed for a test's random choices: the number in the environment variable `TEST_SEED`, or `default` if
/// there is none. A test has to print the seed when it fails, so that the failure can be repeated.
#[must_use]
pub fn seed(default: u64) -> u64 {
    std::env::var("TEST_SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(default)
}

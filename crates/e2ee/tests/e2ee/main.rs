//! Tests of the crate through its public functions. Those that need an attacker with keys are in `src/`.

#![allow(clippy::unwrap_used)]

mod admissions;
mod boxes;
mod costs;
mod device_list;
mod key_agreement;
mod key_backup;
mod known_answers;
mod messages;
mod prekeys;
mod safety_number;
mod world;

/// Returns the bytes once for each position, with one bit changed there.
fn damaged(bytes: &[u8]) -> impl Iterator<Item = Vec<u8>> {
    (0..bytes.len()).map(|at| {
        let mut changed = bytes.to_vec();
        changed[at] ^= 1 << (at % 8);
        changed
    })
}

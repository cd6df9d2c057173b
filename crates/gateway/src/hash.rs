//! Short hashes that name events, idempotency keys and requests.

use aws_lc_rs::digest::{Context, SHA256};

/// Returns the first 128 bits of SHA-256 over the parts. Each has its length in front, so that no other parts give the same input.
pub(crate) fn of_parts(parts: &[&[u8]]) -> u128 {
    let mut context = Context::new(&SHA256);
    for part in parts {
        context.update(&(part.len() as u64).to_be_bytes());
        context.update(part);
    }
    let mut first = [0; 16];
    first.copy_from_slice(&context.finish().as_ref()[..16]);
    u128::from_be_bytes(first)
}

//! SHA-256 (FIPS 180-4) of the files in a backup.
//!
//! On a processor without SHA instructions, hashing is most of a backup's work. AWS-LC uses vector instructions there, and the
//! crate `sha2` does not.

use aws_lc_rs::digest::{Context, SHA256, SHA256_OUTPUT_LEN};

pub(crate) struct Sha256(Context);

impl Sha256 {
    pub(crate) fn new() -> Self {
        Self(Context::new(&SHA256))
    }

    pub(crate) fn update(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    pub(crate) fn finish(self) -> [u8; SHA256_OUTPUT_LEN] {
        let mut hash = [0; SHA256_OUTPUT_LEN];
        hash.copy_from_slice(self.0.finish().as_ref());
        hash
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hash_of_pieces_is_that_of_the_standard_example() {
        let mut hash = Sha256::new();
        hash.update(b"a");
        hash.update(b"bc");
        let hex = hash.finish().map(|byte| format!("{byte:02x}")).concat();
        assert_eq!(hex, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }
}

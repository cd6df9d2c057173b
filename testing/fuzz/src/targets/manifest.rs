//! Tests the decoder of manifests. No input causes a panic. Encoding a decoded manifest returns the same bytes.

use iris_tables::Manifest;

use super::runs::some_runs;

/// Tests one input. The right checksum is put in front of it, because otherwise nearly all inputs would already fail
/// there.
pub(crate) fn run(input: &[u8]) {
    let bytes = [&crc32c::crc32c(input).to_be_bytes()[..], input].concat();
    if let Ok(manifest) = Manifest::decode(&bytes) {
        assert_eq!(manifest.encode(), bytes, "a manifest is written as it was read");
    }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let whole = Manifest::default().change(&[], some_runs().iter().map(|run| run.meta));
    [Manifest::default(), whole].iter().map(|manifest| manifest.encode().split_off(4)).collect()
}

//! Tests the decoder of wrapped data keys. Only the unchanged file is accepted.

use iris_store::keys::{DataKey, KeyEpoch, MasterKey};

pub(crate) fn run(input: &[u8]) {
    if DataKey::unwrap(input, &MasterKey::new([9; 32])).is_ok() {
        assert_eq!(Some(input), written().first().map(Vec::as_slice), "a file that nobody wrote opens");
    }
}

fn written() -> Vec<Vec<u8>> {
    let key = DataKey::new([7; 32], KeyEpoch(1));
    key.wrap(&MasterKey::new([9; 32]), [5; 12]).map(|file| file.to_vec()).into_iter().collect()
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    written()
}

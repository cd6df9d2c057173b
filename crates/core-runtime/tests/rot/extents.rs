//! Damage of a whole page, and of a mebibyte, in each file of a data directory.

use crate::server::{KEYS, Server};
use crate::{DAMAGED_START, store};

const PAGE_BYTES: u64 = 4_096;

/// The files are smaller than a mebibyte, so that much damage destroys a file. Run files are left out of that case,
/// because this store writes them without the minimum of parity. The binary's tests damage a mebibyte of real ones.
#[test]
fn damaged_page_or_destroyed_file_after_a_clean_stop_harms_nobody() {
    let store = store(true);
    // The binary has a copy of the keys, which its own tests damage.
    for (file, length) in store.disk.files().into_iter().filter(|(file, _)| file != KEYS) {
        let pages = (0..length).step_by(PAGE_BYTES as usize).map(|from| from..length.min(from + PAGE_BYTES));
        let whole = (!file.starts_with("runs/")).then_some(0..length);
        for extent in pages.chain(whole) {
            let (disk, case) = (store.disk.copy(), format!("{file}, bytes {extent:?}"));
            extent.for_each(|offset| assert!(disk.flip(&file, offset, 0x55)));
            let started = Server::start(&disk, DAMAGED_START);
            let mut server = started.unwrap_or_else(|refused| panic!("{case}: {}", refused.why));
            assert!(!store.check_view(&mut server, &case), "{case}");
        }
    }
}

//! Size of a connection in memory.

use super::*;

#[test]
fn browser_support_does_not_enlarge_other_connections() {
    // 712 bytes for the keys, 328 for the protocol, 56 to register the session again, and 8 for the reservation.
    assert!(size_of::<Connection>() <= 1_168, "{} bytes", size_of::<Connection>());
}

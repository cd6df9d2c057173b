//! The version of this program, and the fingerprint that tells it from other builds with the same version.

use std::fs::File;
use std::io::{self, Read as _};
use std::sync::LazyLock;

use aws_lc_rs::digest::{SHA256, digest};
use iris_link::frame::hello::Build;

/// Bytes at the start of a program that have its ELF headers, and the hash of the whole program that the linker has made.
const HEADER_BYTES: u64 = 4_096; // layout

/// This program.
pub(crate) static THIS_BUILD: LazyLock<Build> = LazyLock::new(|| {
    let version =
        [env!("CARGO_PKG_VERSION_MAJOR"), env!("CARGO_PKG_VERSION_MINOR"), env!("CARGO_PKG_VERSION_PATCH")];
    Build {
        version: version.map(|number| number.parse().unwrap_or(u16::MAX)),
        // Without `/proc`, only the version tells programs apart.
        fingerprint: fingerprint().unwrap_or_default(),
    }
});

/// Hashes the headers of the running program. `/proc` has it even after a package manager has replaced its file.
fn fingerprint() -> io::Result<[u8; 4]> {
    let mut header = Vec::new();
    File::open("/proc/self/exe")?.take(HEADER_BYTES).read_to_end(&mut header)?;
    Ok(digest(&SHA256, &header).as_ref().first_chunk().copied().unwrap_or_default())
}

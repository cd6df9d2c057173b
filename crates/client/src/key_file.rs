//! Reads a file with a token or with certificates.

use std::fs::File;
use std::io::{self, Read as _};
use std::path::Path;

use iris_types::limits::KEY_FILE_BYTES_MAX;

/// Returns the file's bytes. Stops one byte beyond the limit, so that `iris_types::pasted` refuses a longer file.
pub(crate) fn read(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)?.take(KEY_FILE_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

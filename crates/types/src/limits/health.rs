//! Limits of the checks with which a server finds its problems, and of the files with keys and certificates.

/// Maximum size in bytes of a file with a key, a token or certificates. All public authorities together take 250 KiB.
pub const KEY_FILE_BYTES_MAX: usize = 4 * 1_024 * 1_024;

//! Reads the secret that signs tokens.
//!
//! A secret may be any bytes. One that is a text is read without what an editor adds to it, so that all copies of it sign
//! alike.
//!
//! The caller passes the constructor of the key, `TokenSecret::new`, because that type belongs to the edge, and clients use this
//! crate, too.

use std::error::Error;
use std::path::Path;

use anyhow::{Context, Result};
use iris_types::pasted;

use crate::private_file::read_private;

const HOW: &str = "make one with: head -c 32 /dev/urandom | base64 -w 0 > FILE && chmod 600 FILE";

/// Reads the secret that signs tokens. `new_key` makes the key from its bytes, and refuses weak ones.
///
/// # Errors
/// The file is missing, other users can read it, or the secret is too short or not random. The message says how to
/// create a good one.
pub fn read_token_secret<K, E>(file: &Path, new_key: fn(&[u8]) -> Result<K, E>) -> Result<K>
where
    E: Error + Send + Sync + 'static,
{
    let bytes = read_private(file, "token secret", HOW)?;
    trimmed(&bytes, new_key)
        .map_or_else(|| new_key(&bytes), Ok)
        .with_context(|| format!("the token secret {} is too weak\n  {HOW}", file.display()))
}

/// Returns the secret with the byte order mark or the spaces that [`read_token_secret`] leaves out, if there are any.
/// Releases 0.1 and 0.2 took them as a part of the secret, and so may a login service that reads the same file.
#[must_use]
pub fn read_untrimmed_token_secret<K, E>(file: &Path, new_key: fn(&[u8]) -> Result<K, E>) -> Option<K> {
    let bytes = read_private(file, "token secret", HOW).ok()?;
    trimmed(&bytes, new_key).and_then(|_| new_key(&bytes).ok())
}

/// Returns the trimmed secret if it differs from `bytes`, is a text in ASCII, and is strong enough.
fn trimmed<K, E>(bytes: &[u8], new_key: fn(&[u8]) -> Result<K, E>) -> Option<K> {
    let text = pasted::trimmed(bytes).ok()?;
    let is_text = text.bytes().all(|byte| byte.is_ascii_graphic() || byte.is_ascii_whitespace());
    new_key(text.as_bytes()).ok().filter(|_| is_text && text.as_bytes() != bytes)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::convert::Infallible;

    use super::*;
    use crate::write_private;

    #[test]
    fn text_is_trimmed_but_random_bytes_are_not() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("secret");
        let copy = |bytes: &[u8]| Ok::<_, Infallible>(bytes.to_vec());
        let read = |bytes: &[u8]| {
            write_private(&file, bytes).unwrap();
            (read_token_secret(&file, copy).unwrap(), read_untrimmed_token_secret(&file, copy))
        };
        let clean = b"0123456789-abcdefghij klmnopqrstuv";
        let saved = "\u{feff}0123456789\u{2013}abcdefghij klmnopqrstuv ".as_bytes();
        assert_eq!(read(clean), (clean.to_vec(), None));
        assert_eq!(read(saved), (clean.to_vec(), Some(saved.to_vec())));
        let random: Vec<u8> = (200..240).chain(*b" ").collect();
        assert_eq!(read(&random), (random, None));
    }
}

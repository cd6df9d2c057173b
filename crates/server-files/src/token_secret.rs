//! Reads the secret that signs tokens.
//!
//! A secret may be any bytes. One that is a text is read without what an editor adds to it, so that all copies of it sign
//! alike.

use std::path::Path;

use anyhow::{Context, Result};
use iris_edge::TokenSecret;
use iris_types::pasted;

use crate::private_file::read_private;

const HOW: &str = "make one with: head -c 32 /dev/urandom | base64 -w 0 > FILE && chmod 600 FILE";

/// Reads the secret that signs tokens.
///
/// # Errors
/// The file is missing, other users can read it, or the secret is too short or not random. The message says how to
/// create a good one.
pub fn read_token_secret(file: &Path) -> Result<TokenSecret> {
    let bytes = read_private(file, "token secret", HOW)?;
    trimmed(&bytes)
        .map_or_else(|| TokenSecret::new(&bytes), Ok)
        .with_context(|| format!("the token secret {} is too weak\n  {HOW}", file.display()))
}

/// Returns the secret with the byte order mark or the spaces that [`read_token_secret`] leaves out, if there are any.
/// Releases 0.1 and 0.2 took them as a part of the secret, and so may a login service that reads the same file.
#[must_use]
pub fn read_untrimmed_token_secret(file: &Path) -> Option<TokenSecret> {
    let bytes = read_private(file, "token secret", HOW).ok()?;
    trimmed(&bytes).and_then(|_| TokenSecret::new(&bytes).ok())
}

/// Returns the trimmed secret if it differs from `bytes`, is a text in ASCII, and is strong enough.
fn trimmed(bytes: &[u8]) -> Option<TokenSecret> {
    let text = pasted::trimmed(bytes).ok()?;
    let is_text = text.bytes().all(|byte| byte.is_ascii_graphic() || byte.is_ascii_whitespace());
    TokenSecret::new(text.as_bytes()).ok().filter(|_| is_text && text.as_bytes() != bytes)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::write_private;

    #[test]
    fn text_is_trimmed_but_random_bytes_are_not() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("secret");
        let id = |secret: TokenSecret| *secret.web_push_key();
        let read = |bytes: &[u8]| {
            write_private(&file, bytes).unwrap();
            (id(read_token_secret(&file).unwrap()), read_untrimmed_token_secret(&file).map(id))
        };
        let exact = |bytes: &[u8]| id(TokenSecret::new(bytes).unwrap());
        let clean = b"0123456789-abcdefghij klmnopqrstuv";
        let saved = "\u{feff}0123456789\u{2013}abcdefghij klmnopqrstuv ".as_bytes();
        assert_eq!(read(clean), (exact(clean), None));
        assert_eq!(read(saved), (exact(clean), Some(exact(saved))));
        let random: Vec<u8> = (200..240).chain([b' ']).collect();
        assert_eq!(read(&random), (exact(&random), None));
    }
}

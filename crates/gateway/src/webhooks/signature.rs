//! The secrets of webhooks, and the signatures of Standard Webhooks.

use std::ops::RangeInclusive;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD as BASE64;
use iris_server_files::{random, read_private, write_private};
use iris_types::pasted;
use zeroize::Zeroizing;

const PREFIX: &str = "whsec_";
/// Lengths of a key that the standard allows.
const KEY_LENGTHS: RangeInclusive<usize> = 24..=64;
const ADVICE: &str = "`iris gateway secret FILE` makes one";

pub(super) struct Secret(hmac::Key);

/// Writes a new secret into a file that only its owner can read.
///
/// # Errors
/// The file exists, or cannot be written.
pub fn create_secret(file: &Path) -> Result<()> {
    ensure!(!file.exists(), "{} exists, and a receiver may rely on it: give another file", file.display());
    let text = Zeroizing::new(format!("{PREFIX}{}\n", BASE64.encode(&random::<32>()?[..])));
    write_private(&std::path::absolute(file)?, text.as_bytes())
}

impl Secret {
    pub(super) fn read(file: &Path) -> Result<Self> {
        let text = pasted::word(&read_private(file, "secret", ADVICE)?)?;
        Self::parse(&text).with_context(|| {
            format!("{} is not {PREFIX} and 24 to 64 bytes in base64: {ADVICE}", file.display())
        })
    }

    fn parse(text: &str) -> Option<Self> {
        let key = Zeroizing::new(BASE64.decode(text.strip_prefix(PREFIX)?).ok()?);
        KEY_LENGTHS.contains(&key.len()).then(|| Self(hmac::Key::new(hmac::HMAC_SHA256, &key)))
    }

    /// Returns one entry of the header `webhook-signature`.
    pub(super) fn sign(&self, id: &str, seconds: u64, body: &[u8]) -> String {
        let mut context = hmac::Context::with_key(&self.0);
        context.update(format!("{id}.{seconds}.").as_bytes());
        context.update(body);
        format!("v1,{}", BASE64.encode(context.sign()))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn secret_is_never_replaced_and_is_read_as_editors_save_it() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("secret");
        create_secret(&file).unwrap();
        let signature = Secret::read(&file).unwrap().sign("a", 1, b"{}");
        assert!(create_secret(&file).is_err());
        let saved = format!("\u{feff}{} \r\n\r\n", std::fs::read_to_string(&file).unwrap().trim());
        write_private(&file, saved.as_bytes()).unwrap();
        assert_eq!(Secret::read(&file).unwrap().sign("a", 1, b"{}"), signature);
    }

    #[test]
    fn key_has_24_to_64_bytes() {
        let is_valid =
            |length: usize| Secret::parse(&format!("{PREFIX}{}", BASE64.encode(vec![7; length]))).is_some();
        assert_eq!([23, 24, 64, 65].map(is_valid), [false, true, true, false]);
        assert!(Secret::parse(&BASE64.encode([7; 32])).is_none());
    }
}

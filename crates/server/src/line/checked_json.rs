//! Small files of one line of JSON, followed by its SHA-256 in hexadecimal, so that a flipped bit changes no decision.

use anyhow::Result;
use aws_lc_rs::digest::{SHA256, digest};
use iris_server_files::hexadecimal;
use serde::Serialize;
use serde::de::DeserializeOwned;

pub(crate) fn encode(value: &impl Serialize) -> Result<Vec<u8>> {
    let json = serde_json::to_string(value)?;
    Ok(format!("{json}\n{}\n", hash(&json)).into_bytes())
}

/// Returns `None` if the bytes are damaged.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    let mut lines = std::str::from_utf8(bytes).ok()?.lines();
    let json = lines.next()?;
    (lines.next()? == hash(json)).then(|| serde_json::from_str(json).ok())?
}

fn hash(text: &str) -> String {
    hexadecimal(digest(&SHA256, text.as_bytes()).as_ref()).as_str().to_owned()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn every_flipped_bit_is_noticed() {
        let bytes = encode(&[40, 41]).unwrap();
        assert_eq!(decode(&bytes), Some([40, 41]));
        for bit in 0..8 * bytes.len() {
            let mut damaged = bytes.clone();
            damaged[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(decode::<[u8; 2]>(&damaged), None);
        }
    }
}

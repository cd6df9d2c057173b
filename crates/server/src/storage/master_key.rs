//! Parses the master key, which is a text of 64 hexadecimal digits.

use anyhow::{Context, Result, bail};
use iris_types::pasted;
use zeroize::Zeroizing;

/// Parses a master key. `source` is the file or environment variable that contains it, for error messages.
pub(crate) fn parse_master_key(text: &[u8], source: &str) -> Result<Zeroizing<[u8; 32]>> {
    let word = pasted::word(text).with_context(|| format!("cannot read the master key in {source}"))?;
    let text = word.as_bytes();
    let mut key = Zeroizing::new([0; 32]);
    let digits =
        |pair: &[u8]| std::str::from_utf8(pair).ok().and_then(|pair| u8::from_str_radix(pair, 16).ok());
    if text.len() != 64 || text.iter().any(|byte| !byte.is_ascii_hexdigit()) {
        let found = text.iter().filter(|byte| byte.is_ascii_hexdigit()).count();
        let others = word.chars().count() - found;
        bail!(
            "the master key in {source} is not 64 hexadecimal digits: it has {found}, and {others} other characters"
        );
    }
    for (byte, pair) in key.iter_mut().zip(text.as_chunks::<2>().0) {
        *byte = digits(pair).with_context(|| format!("the master key in {source} is not hexadecimal"))?;
    }
    if key.iter().all(|byte| *byte == key[0]) {
        bail!("the master key in {source} is one byte repeated, but has to be 32 random bytes");
    }
    Ok(key)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_master_key_is_64_hexadecimal_digits_and_not_one_byte_repeated() {
        let good: String = (0..32).map(|byte| format!("{byte:02x}")).collect();
        assert_eq!(parse_master_key(good.as_bytes(), "x").unwrap()[31], 31);
        for bad in ["", "00", &"0".repeat(64), &"z".repeat(64), &format!("+{}", &good[1..])] {
            assert!(parse_master_key(bad.as_bytes(), "x").is_err(), "{bad}");
        }
    }
}

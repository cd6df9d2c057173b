//! Crockford's Base32, for codes that people type. It has no I, L, O and U.

use iris_types::pasted::is_separator;
use zeroize::Zeroizing;

const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Number of characters between two hyphens.
const GROUP: usize = 4;

/// Returns the first `characters` × 5 bits as text in groups. Bits beyond the end are zero.
pub(crate) fn encode(bytes: &[u8], characters: usize) -> Zeroizing<String> {
    let bit = |at: usize| bytes.get(at / 8).map_or(0, |byte| usize::from(byte >> (7 - at % 8) & 1));
    let mut text = Zeroizing::new(String::with_capacity(2 * characters));
    for character in 0..characters {
        if character > 0 && character % GROUP == 0 {
            text.push('-');
        }
        let value = (0..5).fold(0, |value, at| value << 1 | bit(5 * character + at));
        text.extend(ALPHABET.get(value).copied().map(char::from));
    }
    text
}

/// Sets the bits of `bytes`, which are zero, from a text of exactly `characters` characters. Ignores case, dashes, spaces
/// and invisible characters, and reads I and L as 1, and O as 0. Returns `None` if a bit beyond the end is not zero.
pub(crate) fn decode(text: &str, characters: usize, bytes: &mut [u8]) -> Option<()> {
    let mut typed = text.chars().filter(|typed| !is_separator(*typed));
    for character in 0..characters {
        let letter = match typed.next()?.to_ascii_uppercase() {
            'I' | 'L' => '1',
            'O' => '0',
            letter => letter,
        };
        let value = ALPHABET.iter().position(|known| char::from(*known) == letter)?;
        for at in (0..5).filter(|at| value >> (4 - at) & 1 == 1).map(|at| 5 * character + at) {
            *bytes.get_mut(at / 8)? |= 0x80 >> (at % 8);
        }
    }
    typed.next().is_none().then_some(())
}

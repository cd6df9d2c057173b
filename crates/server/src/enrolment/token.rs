//! The join token: all that a new machine needs to find its cluster, to recognise it, and to be let in.
//!
//! ```text
//! iris-join-1.BASE64URL(flags 1, fingerprint of the authority 32, secret 32, address of a core, checksum 4)
//! ```

use std::fmt;
use std::str::FromStr;

use anyhow::{Context, Result, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use iris_server_files::random;
use iris_types::pasted;
use zeroize::Zeroizing;

use crate::tls::cluster_authority::signer::sha256;

const PREFIX: &str = "iris-join-1.";
const CHECKSUM_BYTES: usize = 4;
/// Flag of a machine that also runs a server of the database.
const WITH_DATABASE: u8 = 1;
/// Flag of a cluster that takes the data of a single server over.
const FOR_MOVE: u8 = 2;

/// The secret of a join token. A core keeps only its hash.
#[derive(Clone)]
pub struct JoinSecret(pub(crate) Zeroizing<[u8; 32]>);

/// A token for `iris setup --join`. `Display` reveals it.
#[derive(Clone)]
pub struct JoinToken {
    /// Address (`HOST:PORT`) of the one core that knows the secret.
    pub address: String,
    /// Hash of the certificate of the cluster's authority.
    pub authority: [u8; 32],
    pub secret: JoinSecret,
    /// `true` if the new machine has to run a server of the database.
    pub has_database: bool,
    /// `true` if the data of a single server are still to come.
    pub is_for_move: bool,
}

impl JoinSecret {
    pub fn new() -> Result<Self> {
        Ok(Self(random()?))
    }

    pub fn hash(&self) -> [u8; 32] {
        sha256(&*self.0)
    }
}

impl fmt::Display for JoinToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flags = [u8::from(self.has_database) * WITH_DATABASE + u8::from(self.is_for_move) * FOR_MOVE];
        let mut bytes = [&flags[..], &self.authority, &*self.secret.0, self.address.as_bytes()].concat();
        let checksum = sha256(&bytes);
        bytes.extend(&checksum[..CHECKSUM_BYTES]);
        write!(f, "{PREFIX}{}", BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }
}

impl FromStr for JoinToken {
    type Err = anyhow::Error;

    /// Reads a token as people paste it. The error does not quote it.
    fn from_str(text: &str) -> Result<Self> {
        let word = pasted::word(text.as_bytes())?;
        let word = word.trim_matches(['"', '\'', '`', '\u{2018}', '\u{2019}', '\u{201c}', '\u{201d}']);
        ensure!(
            word.starts_with(PREFIX),
            "this is no join token, because it does not begin with `{PREFIX}`\n  `iris setup --cluster` prints one, and \
             so does `iris admin node token` on a core"
        );
        Self::decode(&word[PREFIX.len()..])
            .context("the token is cut off or mistyped\n  copy all of it again")
    }
}

impl JoinToken {
    fn decode(text: &str) -> Option<Self> {
        let bytes = Zeroizing::new(BASE64_URL_SAFE_NO_PAD.decode(text).ok()?);
        let (body, checksum) = bytes.split_last_chunk::<CHECKSUM_BYTES>()?;
        let (flags, rest) = body.split_first()?;
        let (authority, rest) = rest.split_first_chunk()?;
        let (secret, address) = rest.split_first_chunk()?;
        let token = Self {
            address: String::from_utf8(address.to_vec()).ok()?,
            authority: *authority,
            secret: JoinSecret(Zeroizing::new(*secret)),
            has_database: flags & WITH_DATABASE != 0,
            is_for_move: flags & FOR_MOVE != 0,
        };
        sha256(body).starts_with(checksum).then_some(token)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn example() -> String {
        let secret = JoinSecret(Zeroizing::new([0xfb; 32]));
        JoinToken {
            address: "[fd00::1]:7450".to_owned(),
            authority: [1; 32],
            secret,
            has_database: true,
            is_for_move: true,
        }
        .to_string()
    }

    #[test]
    fn token_is_read_as_people_paste_it() {
        let text = example();
        let wrapped = format!("{}\r\n  {}", &text[..70], &text[70..]);
        for pasted in [text.clone(), format!("\u{feff} {text}\r\n"), wrapped, text.replace('-', "\u{2013}")] {
            assert_eq!(pasted.parse::<JoinToken>().unwrap().to_string(), text);
        }
    }

    #[test]
    fn quotes_around_a_token_do_not_count() {
        let text = example();
        for pasted in [format!("'{text}'"), format!("\u{201c}{text}\u{201d}\n")] {
            assert_eq!(pasted.parse::<JoinToken>().unwrap().to_string(), text);
        }
    }

    #[test]
    fn every_cut_and_every_changed_letter_is_noticed() {
        let text = example();
        for at in 0..text.len() {
            let other = if &text[at..=at] == "A" { "B" } else { "A" };
            for wrong in [text[..at].to_owned(), format!("{}{other}{}", &text[..at], &text[at + 1..])] {
                assert!(wrong.parse::<JoinToken>().is_err(), "{wrong}");
            }
        }
    }
}

//! The request with which a browser is sent to a provider.

use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde::{Deserialize, Serialize};

/// The values of one visit to a provider. The caller keeps them secret until the browser returns.
#[derive(Serialize, Deserialize)]
pub struct Authorization {
    pub(crate) redirect_uri: String,
    pub(crate) state: String,
    pub(crate) nonce: String,
    /// The secret of PKCE (RFC 7636), without which the code is useless.
    pub(crate) verifier: String,
    /// `true` if the user has to authenticate anew. No refresh token is asked for then.
    pub(crate) is_reauthentication: bool,
}

impl Authorization {
    #[must_use]
    pub fn new(redirect_uri: String, is_reauthentication: bool, random: &[u8; 96]) -> Self {
        Self {
            redirect_uri,
            state: BASE64.encode(&random[..32]),
            nonce: BASE64.encode(&random[32..64]),
            verifier: BASE64.encode(&random[64..]),
            is_reauthentication,
        }
    }

    /// Returns `true` if the answer with this `state` belongs to this visit.
    #[must_use]
    pub fn has_state(&self, state: &str) -> bool {
        aws_lc_rs::constant_time::verify_slices_are_equal(self.state.as_bytes(), state.as_bytes()).is_ok()
    }

    pub(crate) fn challenge(&self) -> String {
        BASE64.encode(digest(&SHA256, self.verifier.as_bytes()))
    }
}

//! The envelopes in which the questions of a rejoin and their answers travel between regions.
//!
//! Each is a line of JSON, and then the bytes of [`iris_worker::rejoin`]. A question begins with [`PREFIX`], which tells it from
//! those about an upgrade. A question without bytes is a greeting.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

pub(super) const PREFIX: &[u8] = b"rejoin ";

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct Question {
    /// Id with which the nodes of the asked region greet. A core with another id refuses.
    pub(super) cluster: [u8; 8],
    /// Number of the asking region.
    pub(super) from: u16,
    /// Generation that replaces all earlier ones of the asking region. `None` until the rejoin is decided.
    pub(super) generation: Option<u16>,
}

/// The standing of a core, or the reason for which it cannot answer now.
pub(super) type Answer = Result<Standing, String>;

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct Standing {
    pub(super) format: u16,
    pub(super) generation: u16,
    /// Newest generation of the asking region of which the core has heard.
    pub(super) asker_generation: u16,
    /// `true` if the core has a link to a core of the asking region.
    pub(super) is_linked: bool,
}

pub(super) fn wrap(header: &impl Serialize, bytes: &[u8]) -> Vec<u8> {
    // Strings and numbers can always be encoded.
    [&serde_json::to_vec(header).unwrap_or_default()[..], b"\n", bytes].concat()
}

/// Returns the header and the bytes behind it. `None` if the envelope is malformed.
pub(super) fn unwrap<T: DeserializeOwned>(envelope: &[u8]) -> Option<(T, &[u8])> {
    let mut parts = envelope.splitn(2, |byte| *byte == b'\n');
    Some((serde_json::from_slice(parts.next()?).ok()?, parts.next().unwrap_or_default()))
}

/// Returns an answer that refuses any question. Cores that ask about an upgrade understand it, too.
pub(super) fn refusal(reason: &str) -> Vec<u8> {
    wrap(&Answer::Err(reason.to_owned()), &[])
}

//! Protection of a connection's bytes: TLS, or none for HTTP on this machine's loopback addresses.

use crate::ciphers::Ciphers;
use crate::record::{Alert, RecordContent, RecordLayer, record_length};

#[allow(
    clippy::large_enum_variant,
    reason = "nearly every connection has TLS: another allocation costs more"
)]
pub(crate) enum Channel {
    Tls(RecordLayer),
    Plain,
}

impl Channel {
    /// Decrypts the first TLS record of `input` in place. Returns the number of input bytes consumed and the record's
    /// content, or `None` if the record is incomplete. Without TLS, all of `input` is the content.
    pub(crate) fn open<'a>(
        &mut self,
        input: &'a mut [u8],
        ciphers: &mut Ciphers,
    ) -> Result<Option<(usize, RecordContent<'a>)>, Alert> {
        match self {
            Self::Tls(records) => {
                let Some(length) = record_length(input)? else { return Ok(None) };
                let record = input.get_mut(..length).unwrap_or_default();
                Ok(Some((length, records.open(record, ciphers)?)))
            }
            Self::Plain => Ok((!input.is_empty()).then_some((input.len(), RecordContent::Data(input)))),
        }
    }

    /// Encrypts `plaintext` and appends it to `out`. Returns the number of TLS records written. Without TLS, appends
    /// the bytes unchanged and returns 0.
    pub(crate) fn seal(
        &mut self,
        plaintext: &[u8],
        ciphers: &mut Ciphers,
        out: &mut Vec<u8>,
    ) -> Result<u64, Alert> {
        match self {
            _ if plaintext.is_empty() => Ok(0),
            Self::Tls(records) => records.seal(plaintext, ciphers, out),
            Self::Plain => {
                out.extend_from_slice(plaintext);
                Ok(0)
            }
        }
    }

    /// Appends the TLS alert that ends the connection. Without TLS it appends nothing.
    pub(crate) fn seal_alert(
        &mut self,
        alert: Alert,
        ciphers: &mut Ciphers,
        out: &mut Vec<u8>,
    ) -> Result<(), Alert> {
        match self {
            Self::Tls(records) => records.seal_alert(alert, ciphers, out),
            Self::Plain => Ok(()),
        }
    }
}

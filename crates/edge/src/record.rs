//! The record layer of TLS 1.3 after the handshake (RFC 8446 section 5), with the keys that rustls negotiated.
//!
//! This module replaces the record layer of rustls, which needs about 3.5 KiB per connection, whereas the raw keys take
//! 120 bytes. It also encrypts and decrypts in place, without an allocation per record. New keys for a key update
//! (section 4.6.3) are still derived by rustls's [`KernelConnection`].
//!
//! ```text
//! record      type 23 (1) · version 03 03 (2) · length (2) · ciphertext (length)
//! ciphertext  AEAD(content · content type (1) · zeros), 16 bytes of tag; the 5 bytes before are associated data
//! nonce       IV xor (sequence number, big-endian, in the last 8 of 12 bytes)
//! ```

use aws_lc_rs::aead::{Aad, Nonce};
use rustls::ConnectionTrafficSecrets;
use rustls::kernel::KernelConnection;
use rustls::server::{ServerConnectionData, UnbufferedServerConnection};

use crate::ciphers::{Ciphers, KeyNumber};

/// Number of bytes of a TLS record's header.
pub(crate) const HEADER_BYTES: usize = 5;
/// Greatest number of bytes in a TLS record before encryption.
const PLAINTEXT_BYTES_MAX: usize = 16_384; // layout
/// Greatest number of bytes in a TLS record after encryption, with content type, padding and tag.
pub(crate) const CIPHERTEXT_BYTES_MAX: usize = PLAINTEXT_BYTES_MAX + 256;
const TAG_BYTES: usize = 16;
/// Greatest number of TLS records that are encrypted with one key. RFC 8446 section 5.5 allows 2^24.5 for AES-GCM.
const RECORDS_PER_KEY_MAX: u64 = iris_server_limits::RECORDS_PER_KEY_MAX;
/// Greatest number of TLS key updates that a client may send without data between them.
const KEY_UPDATES_IN_A_ROW_MAX: u8 = iris_server_limits::KEY_UPDATES_IN_A_ROW_MAX;

const ALERT: u8 = 21;
const HANDSHAKE: u8 = 22;
const APPLICATION_DATA: u8 = 23;
/// TLS handshake message `key_update`: its type (24), its length (3 bytes), and 0. In [`KEY_UPDATE_REQUESTED`] the last
/// byte is 1, which asks the other side to update its key as well.
const KEY_UPDATE: [u8; 5] = [24, 0, 0, 1, 0];
const KEY_UPDATE_REQUESTED: [u8; 5] = [24, 0, 0, 1, 1];

/// TLS alert (RFC 8446 section 6): the reason why the connection ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub(crate) enum Alert {
    CloseNotify = 0,
    UnexpectedMessage = 10,
    BadRecordMac = 20,
    RecordOverflow = 22,
    DecodeError = 50,
    InternalError = 80,
}

/// Content of a decrypted TLS record.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum RecordContent<'a> {
    Data(&'a mut [u8]),
    /// The record contained a key update, and no data for the application.
    Nothing,
    /// The client has closed its side of the connection, or has sent another alert.
    Closed,
}

/// State for the encryption and decryption of a connection's TLS records: the keys, and the number of records in each
/// direction.
pub(crate) struct RecordLayer {
    rustls: KernelConnection<ServerConnectionData>,
    receiving: Direction,
    sending: Direction,
    /// `true` if the client has asked the server to update its key. The server has to do this before it sends more data
    /// (RFC 8446 section 4.6.3).
    owes_key_update: bool,
    key_updates_in_a_row: u8,
}

struct Direction {
    secrets: ConnectionTrafficSecrets,
    sequence: u64,
    number: KeyNumber,
}

impl RecordLayer {
    /// Takes over the keys of a completed handshake. All output of the handshake must have been sent.
    pub(crate) fn new(handshake: UnbufferedServerConnection, ciphers: &mut Ciphers) -> Result<Self, Alert> {
        let (secrets, rustls) =
            handshake.dangerous_into_kernel_connection().map_err(|_| Alert::InternalError)?;
        Ok(Self {
            rustls,
            receiving: Direction::new(secrets.rx, ciphers),
            sending: Direction::new(secrets.tx, ciphers),
            owes_key_update: false,
            key_updates_in_a_row: 0,
        })
    }

    /// Decrypts a complete record in place. Must not be called again after an error or after [`RecordContent::Closed`].
    pub(crate) fn open<'a>(
        &mut self,
        record: &'a mut [u8],
        ciphers: &mut Ciphers,
    ) -> Result<RecordContent<'a>, Alert> {
        let (header, ciphertext) =
            record.split_first_chunk_mut::<HEADER_BYTES>().ok_or(Alert::DecodeError)?;
        if header[0] != APPLICATION_DATA {
            return Err(Alert::UnexpectedMessage);
        }
        let key = self.receiving.context(ciphers)?;
        let plaintext = key
            .open_in_place(self.receiving.nonce(), Aad::from(*header), ciphertext)
            .map_err(|_| Alert::BadRecordMac)?;
        self.receiving.sequence += 1;
        let (content_type, content) = without_padding(plaintext)?;
        match content_type {
            APPLICATION_DATA => {
                self.key_updates_in_a_row = 0;
                Ok(RecordContent::Data(content))
            }
            ALERT => Ok(RecordContent::Closed),
            HANDSHAKE => self.handshake(content, ciphers).map(|()| RecordContent::Nothing),
            _ => Err(Alert::UnexpectedMessage),
        }
    }

    /// Encrypts `plaintext` in as few records as possible, and appends them to `out`. Returns their number.
    pub(crate) fn seal(
        &mut self,
        plaintext: &[u8],
        ciphers: &mut Ciphers,
        out: &mut Vec<u8>,
    ) -> Result<u64, Alert> {
        if self.owes_key_update || self.sending.sequence >= RECORDS_PER_KEY_MAX {
            self.update_sending_key(ciphers, out)?;
        }
        let mut records = 0;
        for part in plaintext.chunks(PLAINTEXT_BYTES_MAX) {
            self.sending.seal(APPLICATION_DATA, part, ciphers, out)?;
            records += 1;
        }
        Ok(records)
    }

    /// Appends the TLS alert that ends the connection.
    pub(crate) fn seal_alert(
        &mut self,
        alert: Alert,
        ciphers: &mut Ciphers,
        out: &mut Vec<u8>,
    ) -> Result<(), Alert> {
        const WARNING: u8 = 1;
        const FATAL: u8 = 2;
        let level = if alert == Alert::CloseNotify { WARNING } else { FATAL };
        self.sending.seal(ALERT, &[level, alert as u8], ciphers, out)
    }

    /// Processes a TLS handshake message that arrives on an established connection, and switches to the client's next
    /// key. Fails unless the message is a `key_update` that is alone in its record.
    fn handshake(&mut self, message: &[u8], ciphers: &mut Ciphers) -> Result<(), Alert> {
        if message != KEY_UPDATE && message != KEY_UPDATE_REQUESTED {
            return Err(Alert::UnexpectedMessage);
        }
        self.key_updates_in_a_row += 1;
        if self.key_updates_in_a_row > KEY_UPDATES_IN_A_ROW_MAX {
            return Err(Alert::UnexpectedMessage);
        }
        let secrets = self.rustls.update_rx_secret().map_err(|_| Alert::InternalError)?;
        self.receiving = Direction::new(secrets, ciphers);
        self.owes_key_update |= message == KEY_UPDATE_REQUESTED;
        Ok(())
    }

    fn update_sending_key(&mut self, ciphers: &mut Ciphers, out: &mut Vec<u8>) -> Result<(), Alert> {
        self.sending.seal(HANDSHAKE, &KEY_UPDATE, ciphers, out)?;
        let secrets = self.rustls.update_tx_secret().map_err(|_| Alert::InternalError)?;
        self.sending = Direction::new(secrets, ciphers);
        self.owes_key_update = false;
        Ok(())
    }
}

impl Direction {
    fn new((sequence, secrets): (u64, ConnectionTrafficSecrets), ciphers: &mut Ciphers) -> Self {
        Self { secrets, sequence, number: ciphers.number() }
    }

    fn seal(
        &mut self,
        content_type: u8,
        content: &[u8],
        ciphers: &mut Ciphers,
        out: &mut Vec<u8>,
    ) -> Result<(), Alert> {
        let length = u16::try_from(content.len() + 1 + TAG_BYTES).map_err(|_| Alert::InternalError)?;
        let [high, low] = length.to_be_bytes();
        let header = [APPLICATION_DATA, 3, 3, high, low];
        out.extend_from_slice(&header);
        let start = out.len();
        out.extend_from_slice(content);
        out.push(content_type);
        let key = self.context(ciphers)?;
        let sealed = out.get_mut(start..).ok_or(Alert::InternalError)?;
        let tag = key
            .seal_in_place_separate_tag(self.nonce(), Aad::from(header), sealed)
            .map_err(|_| Alert::InternalError)?;
        out.extend_from_slice(tag.as_ref());
        self.sequence += 1;
        Ok(())
    }

    fn context<'c>(&self, ciphers: &'c mut Ciphers) -> Result<&'c aws_lc_rs::aead::LessSafeKey, Alert> {
        ciphers.context(self.number, &self.secrets).ok_or(Alert::InternalError)
    }

    fn nonce(&self) -> Nonce {
        let mut nonce = [0; 12];
        nonce.copy_from_slice(iv(&self.secrets));
        let sequence = self.sequence.to_be_bytes();
        nonce.iter_mut().skip(4).zip(sequence).for_each(|(byte, number)| *byte ^= number);
        Nonce::assume_unique_for_key(nonce)
    }
}

/// Returns the length of the first record in `input` with its header, `None` if the record is incomplete.
pub(crate) fn record_length(input: &[u8]) -> Result<Option<usize>, Alert> {
    let Some((&[_, _, _, high, low], rest)) = input.split_first_chunk::<HEADER_BYTES>() else {
        return Ok(None);
    };
    let length = usize::from(u16::from_be_bytes([high, low]));
    if length > CIPHERTEXT_BYTES_MAX {
        return Err(Alert::RecordOverflow);
    }
    Ok((rest.len() >= length).then_some(HEADER_BYTES + length))
}

/// Splits a decrypted TLS record into its content type and its content, and removes the padding. The content type is
/// the last non-zero byte, and the zeros after it are padding (RFC 8446 section 5.4).
fn without_padding(plaintext: &mut [u8]) -> Result<(u8, &mut [u8]), Alert> {
    let end = plaintext.iter().rposition(|byte| *byte != 0).ok_or(Alert::UnexpectedMessage)?;
    let (content, rest) = plaintext.split_at_mut(end);
    if content.len() > PLAINTEXT_BYTES_MAX {
        return Err(Alert::RecordOverflow);
    }
    Ok((rest.first().copied().unwrap_or_default(), content))
}

fn iv(secrets: &ConnectionTrafficSecrets) -> &[u8] {
    match secrets {
        ConnectionTrafficSecrets::Aes128Gcm { iv, .. }
        | ConnectionTrafficSecrets::Aes256Gcm { iv, .. }
        | ConnectionTrafficSecrets::Chacha20Poly1305 { iv, .. } => iv.as_ref(),
        // This cannot be reached, because `context` returns no key for other algorithms.
        _ => &[0; 12],
    }
}

#[cfg(test)]
#[path = "record_tests.rs"]
mod tests;

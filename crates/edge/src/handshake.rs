//! The server's side of a TLS handshake. It uses the unbuffered API of rustls, so the buffers belong to the event loop.

use iris_server_limits::HANDSHAKE_BYTES_MAX;
use rustls::server::UnbufferedServerConnection;
use rustls::unbuffered::{ConnectionState, UnbufferedStatus};

use crate::ciphers::Ciphers;
use crate::record::{RecordLayer, record_length};
use crate::tls::TlsConfig;

/// Greatest number of calls to rustls with which the edge tries to get the TLS alert for the client after a failed
/// handshake.
const ALERT_STEPS_MAX: usize = iris_server_limits::ALERT_STEPS_MAX;

/// A handshake in progress.
pub(crate) struct Handshake {
    tls: UnbufferedServerConnection,
    /// Number of bytes that rustls was given but has not consumed, because they are part of an incomplete handshake
    /// message. The next input starts with these bytes again.
    seen: usize,
    has_answered: bool,
}

/// Result of [`Handshake::advance`].
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Progress {
    /// Number of input bytes that the handshake has consumed. The caller has to keep the rest, and pass it again in
    /// front of new input.
    pub(crate) consumed: usize,
    pub(crate) is_done: bool,
}

/// Error for a failed TLS handshake. If rustls has produced an alert for the client, it is in the output buffer.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct HandshakeFailed;

impl Handshake {
    pub(crate) fn new(config: &TlsConfig) -> Result<Self, HandshakeFailed> {
        let tls = UnbufferedServerConnection::new(config.current()).map_err(|_| HandshakeFailed)?;
        Ok(Self { tls, seen: 0, has_answered: false })
    }

    /// Processes the TLS handshake records in `input`, and writes the server's reply to `out`, which must be empty.
    /// Stops after the client's last handshake record, because `RecordLayer` decrypts everything after it. Must not be
    /// called again after an error.
    ///
    /// A handshake message can span several records, and rustls needs all of them in one call. Therefore the slice that
    /// is passed to rustls grows by one record at a time, and its start advances only as rustls consumes bytes.
    pub(crate) fn advance(
        &mut self,
        input: &mut [u8],
        out: &mut Vec<u8>,
    ) -> Result<Progress, HandshakeFailed> {
        let (mut start, mut end) = (0, self.seen);
        loop {
            let shown = input.get_mut(start..end).ok_or(HandshakeFailed)?;
            let (discard, step_result) = step(self.tls.process_tls_records(shown), out);
            start += discard;
            self.has_answered |= !out.is_empty();
            match step_result {
                HandshakeStep::None => {}
                HandshakeStep::Done if !self.tls.is_handshaking() => {
                    return Ok(Progress { consumed: start, is_done: true });
                }
                HandshakeStep::Blocked => match next_end(input, end) {
                    Some(next) if next - start <= HANDSHAKE_BYTES_MAX => end = next,
                    None if input.len() - start <= HANDSHAKE_BYTES_MAX => {
                        self.seen = end - start;
                        return Ok(Progress { consumed: start, is_done: false });
                    }
                    Some(_) | None => return Err(HandshakeFailed),
                },
                HandshakeStep::Failed | HandshakeStep::Done => {
                    self.take_alert(input.get_mut(start..end).unwrap_or_default(), out);
                    return Err(HandshakeFailed);
                }
            }
        }
    }

    /// Returns `true` if the client has not sent a complete ClientHello.
    pub(crate) fn awaits_hello(&self) -> bool {
        !self.has_answered
    }

    /// Returns `true` if client and server have agreed on this protocol name (ALPN).
    pub(crate) fn is_for(&self, protocol: &[u8]) -> bool {
        self.tls.alpn_protocol() == Some(protocol)
    }

    /// Converts the completed handshake into the [`RecordLayer`] that encrypts and decrypts the rest of the connection.
    pub(crate) fn into_records(self, ciphers: &mut Ciphers) -> Result<RecordLayer, HandshakeFailed> {
        RecordLayer::new(self.tls, ciphers).map_err(|_| HandshakeFailed)
    }

    /// Appends the TLS alert for a failed handshake to `out`. rustls returns older output first, so several calls can
    /// be necessary.
    fn take_alert(&mut self, shown: &mut [u8], out: &mut Vec<u8>) {
        for _ in 0..ALERT_STEPS_MAX {
            if !self.tls.wants_write() {
                return;
            }
            step(self.tls.process_tls_records(shown), out);
        }
    }
}

enum HandshakeStep {
    None,
    Blocked,
    Done,
    Failed,
}

/// Performs the action that rustls requests in its current state, and appends any output to `out`. Returns the number
/// of input bytes that rustls has consumed, and whether the handshake can continue, needs more input, is done or has
/// failed.
fn step<Data>(
    UnbufferedStatus { discard, state }: UnbufferedStatus<'_, '_, Data>,
    out: &mut Vec<u8>,
) -> (usize, HandshakeStep) {
    let step_result = match state {
        Ok(ConnectionState::EncodeTlsData(mut data)) => {
            match encode(out, |buffer| data.encode(buffer).map_err(needed_by)) {
                Ok(()) => HandshakeStep::None,
                Err(HandshakeFailed) => HandshakeStep::Failed,
            }
        }
        Ok(ConnectionState::TransmitTlsData(data)) => {
            data.done();
            HandshakeStep::None
        }
        Ok(ConnectionState::BlockedHandshake) => HandshakeStep::Blocked,
        Ok(ConnectionState::WriteTraffic(_)) => HandshakeStep::Done,
        // The client has closed the connection without a handshake, or has sent early data, which the server does not
        // offer.
        Ok(_) | Err(_) => HandshakeStep::Failed,
    };
    (discard, step_result)
}

/// Lets `write` encode TLS data at the end of `out`. `write` returns the number of bytes written, or as an error the
/// space that it needs. In that case it is called again with that much space.
fn encode(
    out: &mut Vec<u8>,
    mut write: impl FnMut(&mut [u8]) -> Result<usize, usize>,
) -> Result<(), HandshakeFailed> {
    let start = out.len();
    let mut room = 0;
    loop {
        out.resize(start + room, 0);
        match write(out.get_mut(start..).unwrap_or_default()) {
            Ok(written) => {
                out.truncate(start + written);
                return Ok(());
            }
            Err(needed) if needed > room => room = needed,
            Err(_) => return Err(HandshakeFailed),
        }
    }
}

fn needed_by(error: rustls::unbuffered::EncodeError) -> usize {
    match error {
        rustls::unbuffered::EncodeError::InsufficientSize(error) => error.required_size,
        rustls::unbuffered::EncodeError::AlreadyEncoded => 0,
    }
}

/// Returns the index in `input` at which the next TLS record ends, or `None` if that record is incomplete. `end` is the
/// index at which it begins. If the bytes are not a TLS record, returns the length of `input`, so that rustls gets them
/// and produces an alert.
fn next_end(input: &[u8], end: usize) -> Option<usize> {
    let rest = input.get(end..)?;
    let is_record = rest.first().is_none_or(|content_type| (20..=23).contains(content_type));
    match record_length(rest) {
        Ok(length) if is_record => length.map(|length| end + length),
        Ok(_) | Err(_) => Some(input.len()),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::Arc;

    use super::*;

    fn config() -> TlsConfig {
        let rcgen::CertifiedKey { cert, signing_key } =
            rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).unwrap();
        TlsConfig::from_pem(cert.pem().as_bytes(), signing_key.serialize_pem().as_bytes()).unwrap()
    }

    /// Returns a ClientHello, split into records of at most `part` bytes.
    fn client_hello(part: usize) -> Vec<u8> {
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let config = rustls::ClientConfig::builder_with_provider(provider)
            .with_protocol_versions(&[&rustls::version::TLS13])
            .unwrap()
            .with_root_certificates(rustls::RootCertStore::empty())
            .with_no_client_auth();
        let mut client =
            rustls::ClientConnection::new(Arc::new(config), "localhost".try_into().unwrap()).unwrap();
        let mut hello = Vec::new();
        client.write_tls(&mut hello).unwrap();
        let mut records = Vec::new();
        for fragment in hello[5..].chunks(part) {
            records.extend([22, 3, 1, (fragment.len() >> 8) as u8, fragment.len() as u8]);
            records.extend(fragment);
        }
        records
    }

    /// Passes `input` to a handshake in pieces of `read` bytes, together with what was left of the previous piece.
    /// Returns the answer.
    fn answers(config: &TlsConfig, input: &[u8], read: usize) -> Vec<u8> {
        let mut handshake = Handshake::new(config).unwrap();
        let (mut waiting, mut out) = (Vec::new(), Vec::new());
        for bytes in input.chunks(read) {
            assert!(handshake.awaits_hello());
            waiting.extend(bytes);
            let progress = handshake.advance(&mut waiting, &mut out).unwrap();
            assert!(!progress.is_done);
            waiting.drain(..progress.consumed);
        }
        assert!(!handshake.awaits_hello());
        out
    }

    #[test]
    fn client_hello_may_span_records_and_reads() {
        let config = config();
        for part in [100, 1_000, 16_384] {
            let hello = client_hello(part);
            for read in [1, 7, part, part + 5, part + 6, hello.len()] {
                let answer = answers(&config, &hello, read);
                assert_eq!((answer[0], answer[5]), (22, 2), "a ServerHello: {part}, {read}");
            }
        }
    }
}

//! Reads the certificate that a running server presents, by making a TLS handshake with it.

use std::io::{self, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::sync::Arc;
use std::time::Duration;

use iris_http::proxy::{Proxies, ProxyHeader};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{CryptoProvider, aws_lc_rs, verify_tls13_signature};
use rustls::{ClientConfig, ClientConnection, DigitallySignedStruct, Error, SignatureScheme};
use rustls_pki_types::{CertificateDer, ServerName, UnixTime};

/// Time limit for connecting to the server, and for each read and write.
const STEP_TIME_LIMIT: Duration = Duration::from_secs(5);

/// Returns the certificate that the server presents at the address `listen`.
///
/// # Errors
/// No server answers at the address with TLS 1.3.
pub(super) fn certificate(
    listen: SocketAddr,
    is_for_browsers: bool,
    proxies: &Proxies,
) -> io::Result<CertificateDer<'static>> {
    let address = reachable(listen);
    let mut socket = TcpStream::connect_timeout(&address, STEP_TIME_LIMIT)?;
    socket.set_read_timeout(Some(STEP_TIME_LIMIT))?;
    socket.set_write_timeout(Some(STEP_TIME_LIMIT))?;
    // If proxies on this machine send a PROXY header, the server expects one from this program, too, because both have
    // the same address.
    if proxies.sends_proxy_header(address.ip()) && !(is_for_browsers && proxies.forwards(address.ip())) {
        socket.write_all(ProxyHeader::OF_PROXY)?;
    }
    let name = ServerName::IpAddress(address.ip().into());
    let mut tls = ClientConnection::new(Arc::new(settings()?), name).map_err(io::Error::other)?;
    while tls.is_handshaking() {
        tls.complete_io(&mut socket)?;
    }
    let chain = tls.peer_certificates().unwrap_or_default();
    chain.first().map(|own| own.clone().into_owned()).ok_or_else(|| io::Error::other("no certificate"))
}

/// Returns the address at which this machine can reach the listener. A listener on all addresses is reached at the
/// loopback address.
fn reachable(mut listen: SocketAddr) -> SocketAddr {
    // `[::]` includes IPv4, and many machines have no `::1`.
    if listen.ip().is_unspecified() {
        listen.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    listen
}

fn settings() -> io::Result<ClientConfig> {
    let provider = Arc::new(aws_lc_rs::default_provider());
    let config = ClientConfig::builder_with_provider(Arc::clone(&provider))
        .with_protocol_versions(&[&rustls::version::TLS13])
        .map_err(io::Error::other)?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(AnyCertificate(provider)))
        .with_no_client_auth();
    Ok(config)
}

/// Accepts every certificate. This is safe because the certificate is only read, and no data is sent over the
/// connection.
#[derive(Debug)]
struct AnyCertificate(Arc<CryptoProvider>);

impl ServerCertVerifier for AnyCertificate {
    fn verify_server_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(Error::General("only TLS 1.3 is offered".to_owned()))
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature(message, certificate, signature, &self.0.signature_verification_algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.signature_verification_algorithms.supported_schemes()
    }
}

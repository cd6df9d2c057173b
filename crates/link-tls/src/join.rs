//! A single request to a core for a certificate, and its answer. Both are opaque bytes.
//!
//! This is the only connection that a core accepts from a machine without a certificate. Such a machine knows the cluster's
//! authority only by a fingerprint, so a core sends the authority's certificate along with its own.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use iris_server_limits::{JOIN_ANSWER_BYTES_MAX, JOIN_EXCHANGE_MS_MAX, JOIN_REQUEST_BYTES_MAX};
use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::CryptoProvider;
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme};
use rustls_pki_types::{CertificateDer, ServerName, UnixTime};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;

use crate::connection::{self, PeerError, Stream};
use crate::identity::{ALPN_OF_JOINS, Identity};
use crate::names::{NodeNames, NodeRole};

/// Function that returns the answer to a request. It gets the names in the sender's valid certificate, or `None` if the
/// sender has shown none. It runs on a thread of its own, and may block.
pub type JoinHandler = Arc<dyn Fn(Option<&NodeNames>, &[u8]) -> Vec<u8> + Send + Sync>;

/// Function that returns `true` for the certificate, in DER form, of the one authority that a new machine trusts.
pub type AuthorityCheck = Arc<dyn Fn(&[u8]) -> bool + Send + Sync>;

/// A connection to a core that has proven to be one. Nothing has been sent on it.
pub struct JoinConnection {
    stream: Stream,
}

/// Reason for which a core was not asked, or has not answered.
#[derive(Debug, thiserror::Error)]
pub enum JoinError {
    #[error("it is no core of the expected cluster")]
    OtherCluster,
    #[error("{0}")]
    Failed(String),
}

impl From<PeerError> for JoinError {
    fn from(error: PeerError) -> Self {
        let PeerError::Tls(cause) = &error else { return Self::Failed(error.to_string()) };
        match cause.get_ref().and_then(|cause| cause.downcast_ref()) {
            Some(rustls::Error::InvalidCertificate(CertificateError::UnknownIssuer)) => Self::OtherCluster,
            _ => Self::Failed(format!("TLS: {cause}")),
        }
    }
}

impl JoinConnection {
    /// Connects to the core at `address` without a certificate.
    ///
    /// # Errors
    /// The other end is out of reach, or has no core's certificate from the authority that `is_trusted` accepts.
    pub async fn as_stranger(address: &str, is_trusted: AuthorityCheck) -> Result<Self, JoinError> {
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let mut client = ClientConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&[&rustls::version::TLS13])
            .map_err(|error| JoinError::Failed(error.to_string()))?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(CoreOfAuthority { is_trusted, provider }))
            .with_no_client_auth();
        client.alpn_protocols = vec![ALPN_OF_JOINS.to_vec()];
        // The verifier takes the name from the certificate, because the cluster's id is not known yet.
        Self::open(address, client, "core.iris.internal".to_owned()).await
    }

    /// Connects to the core at `address` with the certificate of this node.
    ///
    /// # Errors
    /// The other end is out of reach, or is no core of this node's cluster.
    pub async fn as_node(address: &str, identity: &Identity) -> Result<Self, JoinError> {
        let settings = identity.current();
        let mut client = ClientConfig::clone(&settings.client(NodeRole::Edge));
        client.alpn_protocols = vec![ALPN_OF_JOINS.to_vec()];
        let connection = Self::open(address, client, settings.names.of_role(NodeRole::Core)).await?;
        connection::check_present(identity, connection::names_of(&connection.stream).as_ref())?;
        Ok(connection)
    }

    async fn open(address: &str, client: ClientConfig, name: String) -> Result<Self, JoinError> {
        let connect = async {
            let socket = connection::connect_socket(address).await?;
            let name = ServerName::try_from(name).map_err(io::Error::other)?;
            let stream = TlsConnector::from(Arc::new(client)).connect(name, socket).await?;
            stream.get_ref().1.alpn_protocol().ok_or(PeerError::Protocol)?;
            Ok(Self { stream: stream.into() })
        };
        Ok(in_time(connect).await?)
    }

    /// Returns the address from which this machine reaches the core.
    ///
    /// # Errors
    /// The system's error.
    pub fn local_address(&self) -> io::Result<std::net::IpAddr> {
        Ok(self.stream.get_ref().0.local_addr()?.ip())
    }

    /// Sends the request, and returns the answer.
    ///
    /// # Errors
    /// The reason for which there is no answer. The core may have got the request.
    pub async fn ask(mut self, request: &[u8]) -> Result<Vec<u8>, JoinError> {
        let exchange = async {
            write(&mut self.stream, request).await?;
            read(&mut self.stream, JOIN_ANSWER_BYTES_MAX).await
        };
        Ok(in_time(exchange).await?)
    }
}

/// Answers the request on a new connection to a machine whose core does not run yet. Refuses all other protocols.
///
/// # Errors
/// The reason for which no answer was delivered.
pub async fn answer_join(
    identity: &Identity,
    socket: TcpStream,
    handler: JoinHandler,
) -> Result<(), JoinError> {
    let stream = connection::shake_hands(identity, socket).await?;
    if !is_join(&stream) {
        return Err(PeerError::Protocol.into());
    }
    Ok(answer(identity, stream, handler).await?)
}

/// Returns `true` if the other end of an accepted connection has a request for a certificate.
pub(crate) fn is_join(stream: &Stream) -> bool {
    stream.get_ref().1.alpn_protocol() == Some(ALPN_OF_JOINS)
}

/// Reads a request from a new connection, and writes the answer of `handler`.
#[allow(clippy::disallowed_methods, reason = "the handler may wait for files, and ends by itself")]
pub(crate) async fn answer(
    identity: &Identity,
    mut stream: Stream,
    handler: JoinHandler,
) -> Result<(), PeerError> {
    let sender = connection::names_of(&stream).filter(|names| names.cluster == identity.names().cluster);
    connection::check_present(identity, sender.as_ref())?;
    let request = in_time(read(&mut stream, JOIN_REQUEST_BYTES_MAX)).await?;
    let answering = tokio::task::spawn_blocking(move || handler(sender.as_ref(), &request));
    let answer = answering.await.map_err(io::Error::other)?;
    in_time(write(&mut stream, &answer)).await
}

async fn read(stream: &mut Stream, bytes_max: u64) -> Result<Vec<u8>, PeerError> {
    let mut bytes = Vec::new();
    let length = stream.take(bytes_max + 1).read_to_end(&mut bytes).await?;
    if length as u64 > bytes_max { Err(PeerError::TooLong) } else { Ok(bytes) }
}

async fn write(stream: &mut Stream, bytes: &[u8]) -> Result<(), PeerError> {
    stream.write_all(bytes).await?;
    Ok(stream.shutdown().await?)
}

async fn in_time<T>(work: impl Future<Output = Result<T, PeerError>>) -> Result<T, PeerError> {
    timeout(Duration::from_millis(JOIN_EXCHANGE_MS_MAX), work).await.map_err(|_| PeerError::TimedOut)?
}

/// Verifier that accepts the certificate of a core, if the trusted authority is in its chain and has signed it.
struct CoreOfAuthority {
    is_trusted: AuthorityCheck,
    provider: Arc<CryptoProvider>,
}

impl std::fmt::Debug for CoreOfAuthority {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("CoreOfAuthority")
    }
}

impl ServerCertVerifier for CoreOfAuthority {
    fn verify_server_cert(
        &self,
        own: &CertificateDer<'_>,
        others: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let authority = others.iter().find(|other| (self.is_trusted)(other));
        let mut roots = RootCertStore::empty();
        roots.add(authority.ok_or(CertificateError::UnknownIssuer)?.clone())?;
        let names = NodeNames::of_certificate(own).ok_or(CertificateError::NotValidForName)?;
        let name = ServerName::try_from(names.of_role(NodeRole::Core))
            .map_err(|_| CertificateError::NotValidForName)?;
        WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&self.provider))
            .build()
            .map_err(|_| CertificateError::UnknownIssuer)?
            .verify_server_cert(own, others, &name, ocsp, now)
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Err(rustls::PeerIncompatible::Tls12NotOffered.into())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        let algorithms = &self.provider.signature_verification_algorithms;
        rustls::crypto::verify_tls13_signature(message, certificate, signature, algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.provider.signature_verification_algorithms.supported_schemes()
    }
}

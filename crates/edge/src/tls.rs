//! TLS settings of the edge: only TLS 1.3, one stateless session ticket per connection for resumption, and no early
//! data (0-RTT). A client names its protocol in the handshake (ALPN), so that one port can serve all of them.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};

use rustls::crypto::{CryptoProvider, aws_lc_rs};
use rustls::server::{ClientHello, NoServerSessionStorage, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, PrivateKeyDer};

/// Protocol name with which a certificate authority asks for the answer to its challenge (RFC 8737).
pub(crate) const ALPN_OF_CHALLENGES: &[u8] = b"acme-tls/1";
/// All protocol names that a client may choose. A client that offers only others is refused.
const PROTOCOLS: [&[u8]; 4] = [iris_protocol::ALPN, b"http/1.1", b"http/1.0", ALPN_OF_CHALLENGES];

/// Certificate, private key and settings for new TLS connections. Clones share them, so [`Self::replace`] applies to
/// all clones.
#[derive(Clone, Debug)]
pub struct TlsConfig(Arc<RwLock<Settings>>);

/// Chooses the certificate of a handshake: `challenge` for an authority that asks for it, otherwise by the name.
#[derive(Clone, Debug, Default)]
struct Certificates {
    /// `None` if the server has no certificate yet.
    usual: Option<Arc<CertifiedKey>>,
    /// Certificates for the clients that ask for a former name of the server.
    by_name: BTreeMap<String, Arc<CertifiedKey>>,
    challenge: Option<Arc<CertifiedKey>>,
}

#[derive(Clone, Debug)]
struct Settings {
    rustls: Arc<rustls::ServerConfig>,
    /// The certificates that `rustls` presents.
    certificates: Certificates,
}

impl Settings {
    fn change_certificates(&mut self, change: impl FnOnce(&mut Certificates)) {
        change(&mut self.certificates);
        Arc::make_mut(&mut self.rustls).cert_resolver = Arc::new(self.certificates.clone());
    }
}

/// Reason why a certificate or its private key cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum TlsMaterialError {
    #[error("the certificate file holds no certificate in PEM form")]
    NoCertificate,
    #[error("the key file holds no private key in PEM form")]
    NoKey,
    #[error("certificate and key cannot be used: {0}")]
    Unusable(#[from] rustls::Error),
}

impl TlsConfig {
    /// Reads a certificate chain and its private key, both in PEM form. The server's own certificate comes first.
    ///
    /// # Errors
    /// [`TlsMaterialError`] if certificate or key are missing, or do not belong together.
    pub fn from_pem(certificates: &[u8], key: &[u8]) -> Result<Self, TlsMaterialError> {
        let chain = CertificateDer::pem_slice_iter(certificates)
            .collect::<Result<Vec<_>, _>>()
            .map_err(|_| TlsMaterialError::NoCertificate)?;
        if chain.is_empty() {
            return Err(TlsMaterialError::NoCertificate);
        }
        let key = PrivateKeyDer::from_pem_slice(key).map_err(|_| TlsMaterialError::NoKey)?;
        Self::new(Some(Arc::new(CertifiedKey::from_der(chain, key, &provider())?)))
    }

    /// Returns settings for a server that waits for its first certificate. All handshakes fail, except those for
    /// [`Self::show_challenge`].
    ///
    /// # Errors
    /// The system gives no randomness.
    pub fn without_certificate() -> Result<Self, TlsMaterialError> {
        Self::new(None)
    }

    fn new(certificate: Option<Arc<CertifiedKey>>) -> Result<Self, TlsMaterialError> {
        let certificates = Certificates { usual: certificate, ..Certificates::default() };
        let mut config = rustls::ServerConfig::builder_with_provider(Arc::new(provider()))
            .with_protocol_versions(&[&rustls::version::TLS13])?
            .with_no_client_auth()
            .with_cert_resolver(Arc::new(certificates.clone()));
        config.alpn_protocols = PROTOCOLS.map(<[u8]>::to_vec).into();
        config.session_storage = Arc::new(NoServerSessionStorage {});
        config.ticketer = aws_lc_rs::Ticketer::new()?;
        config.send_tls13_tickets = 1;
        config.max_early_data_size = 0;
        // Allows [`crate::record`] to get the keys after the handshake. It encrypts and decrypts from then on.
        config.enable_secret_extraction = true;
        Ok(Self(Arc::new(RwLock::new(Settings { rustls: Arc::new(config), certificates }))))
    }

    /// Replaces certificate and key by those of `other`. Open connections are not affected. TLS tickets, with which
    /// clients resume earlier sessions, become invalid, so that every new connection gets the new certificate.
    pub fn replace(&self, other: &Self) {
        let new = other.0.read().unwrap_or_else(PoisonError::into_inner).clone();
        let mut settings = self.0.write().unwrap_or_else(PoisonError::into_inner);
        let by_name = std::mem::replace(&mut *settings, new).certificates.by_name;
        settings.change_certificates(|certificates| certificates.by_name = by_name);
    }

    /// Presents the certificate of `other` to the clients that ask for `name`, also after [`Self::replace`].
    pub fn add_name(&self, name: &str, other: &Self) {
        let certificate = other.0.read().unwrap_or_else(PoisonError::into_inner).certificates.usual.clone();
        let named = certificate.map(|certificate| (name.to_owned(), certificate));
        let mut settings = self.0.write().unwrap_or_else(PoisonError::into_inner);
        settings.change_certificates(|certificates| certificates.by_name.extend(named));
    }

    /// Presents this certificate to an authority that validates the server's name with the challenge `tls-alpn-01`. Other
    /// clients do not get it.
    ///
    /// # Errors
    /// The key cannot be used.
    pub fn show_challenge(
        &self,
        certificate: CertificateDer<'static>,
        key: PrivateKeyDer<'static>,
    ) -> Result<(), TlsMaterialError> {
        // The certificate is not compared with the key, because rustls refuses to parse its critical extension.
        let key = provider().key_provider.load_private_key(key)?;
        self.set_challenge(Some(Arc::new(CertifiedKey::new(vec![certificate], key))));
        Ok(())
    }

    /// Stops presenting the certificate of [`Self::show_challenge`].
    pub fn end_challenge(&self) {
        self.set_challenge(None);
    }

    fn set_challenge(&self, challenge: Option<Arc<CertifiedKey>>) {
        let mut settings = self.0.write().unwrap_or_else(PoisonError::into_inner);
        settings.change_certificates(|certificates| certificates.challenge = challenge);
    }

    /// Returns the current settings for a new connection.
    #[must_use]
    pub fn current(&self) -> Arc<rustls::ServerConfig> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner).rustls)
    }
}

impl ResolvesServerCert for Certificates {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let is_authority = hello.alpn().is_some_and(|offered| offered.eq([ALPN_OF_CHALLENGES]));
        if is_authority {
            return self.challenge.clone();
        }
        hello.server_name().and_then(|name| self.by_name.get(name)).or(self.usual.as_ref()).cloned()
    }
}

/// Returns the cryptographic algorithms of aws-lc-rs. They are chosen explicitly, so that Cargo features enabled by
/// other crates cannot change them. Clients choose the key exchange: a hybrid with ML-KEM, X25519, or one of the NIST curves,
/// to which systems in FIPS mode are limited. P-256 is mandatory (RFC 8446 section 9.1).
fn provider() -> CryptoProvider {
    CryptoProvider {
        kx_groups: vec![
            aws_lc_rs::kx_group::X25519MLKEM768,
            aws_lc_rs::kx_group::SECP256R1MLKEM768,
            aws_lc_rs::kx_group::X25519,
            aws_lc_rs::kx_group::SECP256R1,
            aws_lc_rs::kx_group::SECP384R1,
        ],
        ..aws_lc_rs::default_provider()
    }
}

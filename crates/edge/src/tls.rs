//! TLS settings of the edge: only TLS 1.3, one stateless session ticket per connection for resumption, and no early
//! data (0-RTT).

use std::sync::{Arc, PoisonError, RwLock};

use rustls::crypto::{CryptoProvider, aws_lc_rs};
use rustls::server::NoServerSessionStorage;
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, PrivateKeyDer};

/// Certificate, private key and settings for new TLS connections. Clones share them, so [`Self::replace`] applies to
/// all clones.
#[derive(Clone, Debug)]
pub struct TlsConfig(Arc<RwLock<Arc<rustls::ServerConfig>>>);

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
        Self::new(chain, key)
    }

    fn new(
        chain: Vec<CertificateDer<'static>>,
        key: PrivateKeyDer<'static>,
    ) -> Result<Self, TlsMaterialError> {
        let mut config = rustls::ServerConfig::builder_with_provider(Arc::new(provider()))
            .with_protocol_versions(&[&rustls::version::TLS13])?
            .with_no_client_auth()
            .with_single_cert(chain, key)?;
        config.session_storage = Arc::new(NoServerSessionStorage {});
        config.ticketer = aws_lc_rs::Ticketer::new()?;
        config.send_tls13_tickets = 1;
        config.max_early_data_size = 0;
        // Allows [`crate::record`] to get the keys after the handshake. It encrypts and decrypts from then on.
        config.enable_secret_extraction = true;
        Ok(Self(Arc::new(RwLock::new(Arc::new(config)))))
    }

    /// Replaces certificate and key by those of `other`. Open connections are not affected. TLS tickets, with which
    /// clients resume earlier sessions, become invalid, so that every new connection gets the new certificate.
    pub fn replace(&self, other: &Self) {
        let new = other.current();
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = new;
    }

    /// Returns the current settings for a new connection.
    pub(crate) fn current(&self) -> Arc<rustls::ServerConfig> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Returns the cryptographic algorithms of aws-lc-rs. They are chosen explicitly, so that Cargo features enabled by
/// other crates cannot change them. Clients choose the key exchange: the hybrid with ML-KEM if they support it,
/// otherwise X25519.
fn provider() -> CryptoProvider {
    CryptoProvider {
        kx_groups: vec![aws_lc_rs::kx_group::X25519MLKEM768, aws_lc_rs::kx_group::X25519],
        ..aws_lc_rs::default_provider()
    }
}

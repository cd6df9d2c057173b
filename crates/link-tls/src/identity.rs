//! Certificate and key of this node, and the TLS settings built from them. Connections use only TLS 1.3, with
//! certificates at both ends. Only a request for a certificate may come without one. Session resumption is off, so that
//! each connection checks the certificates again.

use std::collections::BTreeSet;
use std::sync::{Arc, PoisonError, RwLock};

use iris_link::gateways::LinkKind;
use rustls::client::Resumption;
use rustls::server::{NoServerSessionStorage, WebPkiClientVerifier};
use rustls::version::TLS13;
use rustls::{ClientConfig, RootCertStore, ServerConfig};
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, PrivateKeyDer, UnixTime};

use crate::names::{NodeNames, NodeRole};

/// Protocol name (ALPN) in the TLS handshake of a link from an edge to a core.
pub const ALPN_OF_EDGES: &[u8] = b"iris-peer/1";
/// Protocol name (ALPN) in the TLS handshake of a connection from a core to another one.
pub const ALPN_OF_CORES: &[u8] = b"iris-cores/1";
/// Protocol name (ALPN) in the TLS handshake of a connection on which a core asks another one a single question.
pub(crate) const ALPN_OF_QUESTIONS: &[u8] = b"iris-question/1";
/// Protocol name (ALPN) in the TLS handshake of a connection on which any node and a core exchange their health reports.
pub(crate) const ALPN_OF_REPORTS: &[u8] = b"iris-health/1";
/// Protocol name (ALPN) in the TLS handshake of a connection on which any machine asks a core for a certificate.
pub(crate) const ALPN_OF_JOINS: &[u8] = b"iris-join/1";
/// Protocol name (ALPN) in the TLS handshake of each kind of link.
pub(crate) const ALPN_OF_LINKS: [(LinkKind, &[u8]); 6] = [
    (LinkKind::EdgeToCore, ALPN_OF_EDGES),
    (LinkKind::BetweenCores, ALPN_OF_CORES),
    (LinkKind::EdgeToGateway, b"iris-gateway/1"),
    (LinkKind::BetweenGateways, b"iris-transit/1"),
    (LinkKind::GatewayToOwner, b"iris-owner/1"),
    (LinkKind::CoreToGateway, b"iris-packets/1"),
];

/// Certificate and key of this node, and the authorities that it trusts. Clones share them, so [`Self::replace`] applies to
/// all clones.
#[derive(Clone)]
pub struct Identity {
    settings: Arc<RwLock<Arc<Settings>>>,
    /// Names of the nodes that are refused although their certificates are valid.
    removed: Arc<RwLock<BTreeSet<String>>>,
}

/// TLS settings for new connections.
pub(crate) struct Settings {
    pub(crate) names: NodeNames,
    pub(crate) server: Arc<ServerConfig>,
    /// Settings for [`ALPN_OF_JOINS`] alone, with which the other end needs no certificate.
    pub(crate) server_for_joins: Arc<ServerConfig>,
    edge: Arc<ClientConfig>,
    core: Arc<ClientConfig>,
}

/// Reason why a node's certificate, key or trusted authorities cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum IdentityError {
    #[error("the file of the authority holds no usable certificate in PEM form")]
    NoAuthority,
    #[error("the certificate file holds no certificate in PEM form")]
    NoCertificate,
    #[error("the key file holds no private key in PEM form")]
    NoKey,
    #[error("the certificate is not that of a node of a cluster")]
    NoNode,
    #[error("other nodes would refuse the certificate: {0}")]
    Refused(rustls::Error),
    #[error("certificate and key cannot be used: {0}")]
    Unusable(#[from] rustls::Error),
}

impl Identity {
    /// Reads the certificates of the trusted authorities, the node's certificate chain, and its key, all in PEM form.
    ///
    /// # Errors
    /// [`IdentityError`] if they do not belong together, or if the certificate is not valid now.
    pub fn from_pem(authorities: &[u8], certificates: &[u8], key: &[u8]) -> Result<Self, IdentityError> {
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(CertificateDer::pem_slice_iter(authorities).flatten());
        let roots = Arc::new(roots);
        let verifier = WebPkiClientVerifier::builder_with_provider(Arc::clone(&roots), Arc::clone(&provider));
        let lenient =
            verifier.clone().allow_unauthenticated().build().map_err(|_| IdentityError::NoAuthority)?;
        let verifier = verifier.build().map_err(|_| IdentityError::NoAuthority)?;
        let chain: Vec<_> = CertificateDer::pem_slice_iter(certificates).flatten().collect();
        let (own, intermediates) = chain.split_first().ok_or(IdentityError::NoCertificate)?;
        let names = NodeNames::of_certificate(own).ok_or(IdentityError::NoNode)?;
        verifier.verify_client_cert(own, intermediates, UnixTime::now()).map_err(IdentityError::Refused)?;
        let key = PrivateKeyDer::from_pem_slice(key).map_err(|_| IdentityError::NoKey)?;

        let mut client = ClientConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&[&TLS13])?
            .with_root_certificates(roots)
            .with_client_auth_cert(chain.clone(), key.clone_key())?;
        client.resumption = Resumption::disabled();
        let [edge, core] = [ALPN_OF_EDGES, ALPN_OF_CORES].map(|protocol| {
            let mut client = client.clone();
            client.alpn_protocols = vec![protocol.to_vec()];
            Arc::new(client)
        });
        let server_with = |verifier, chain| {
            let mut server = ServerConfig::builder_with_provider(Arc::clone(&provider))
                .with_protocol_versions(&[&TLS13])?
                .with_client_cert_verifier(verifier)
                .with_single_cert(chain, key.clone_key())?;
            server.session_storage = Arc::new(NoServerSessionStorage {});
            server.send_tls13_tickets = 0;
            Ok::<_, rustls::Error>(server)
        };
        let with_authorities =
            chain.iter().cloned().chain(CertificateDer::pem_slice_iter(authorities).flatten());
        let mut for_joins = server_with(lenient, with_authorities.collect())?;
        for_joins.alpn_protocols = vec![ALPN_OF_JOINS.to_vec()];
        let mut server = server_with(verifier, chain)?;
        // The first of these that the other end offers is chosen.
        let links = ALPN_OF_LINKS.map(|(_, protocol)| protocol);
        server.alpn_protocols =
            [ALPN_OF_REPORTS, ALPN_OF_QUESTIONS].into_iter().chain(links).map(<[u8]>::to_vec).collect();
        let settings =
            Settings { names, server: Arc::new(server), server_for_joins: Arc::new(for_joins), edge, core };
        Ok(Self { settings: Arc::new(RwLock::new(Arc::new(settings))), removed: Arc::default() })
    }

    /// Returns the cluster, node name and roles that this node's certificate states.
    #[must_use]
    pub fn names(&self) -> NodeNames {
        self.current().names.clone()
    }

    /// Uses the certificates and the key of `other` for new connections. Connections that are open already are not
    /// affected.
    pub fn replace(&self, other: &Self) {
        let new = other.current();
        *self.settings.write().unwrap_or_else(PoisonError::into_inner) = new;
    }

    /// Refuses the nodes with these names from now on, and no others. Their open connections end within a heartbeat.
    pub fn set_removed(&self, nodes: BTreeSet<String>) {
        *self.removed.write().unwrap_or_else(PoisonError::into_inner) = nodes;
    }

    /// Returns `true` if `node` is among the names of the last [`Self::set_removed`].
    #[must_use]
    pub fn is_removed(&self, node: &str) -> bool {
        self.removed.read().unwrap_or_else(PoisonError::into_inner).contains(node)
    }

    pub(crate) fn current(&self) -> Arc<Settings> {
        Arc::clone(&self.settings.read().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Settings {
    /// Returns the TLS settings with which this node asks a core a question in `protocol`. They also offer the usual
    /// protocol of `role`, so that a core of release 0.2 completes the handshake, and thereby proves its name.
    pub(crate) fn client_for_questions(&self, role: NodeRole, protocol: &[u8]) -> Arc<ClientConfig> {
        let mut client = ClientConfig::clone(&self.client(role));
        client.alpn_protocols.insert(0, protocol.to_vec());
        Arc::new(client)
    }

    /// Returns the TLS settings with which this node opens a link of this `kind`.
    pub(crate) fn client_of(&self, kind: LinkKind) -> Arc<ClientConfig> {
        let mut client = ClientConfig::clone(&self.core);
        let protocols = ALPN_OF_LINKS.iter().filter(|(of, _)| *of == kind);
        client.alpn_protocols = protocols.map(|(_, protocol)| protocol.to_vec()).collect();
        Arc::new(client)
    }

    /// Returns the TLS settings with which this node connects to a core: as an edge or as a core, by `role`.
    pub(crate) fn client(&self, role: NodeRole) -> Arc<ClientConfig> {
        Arc::clone(match role {
            NodeRole::Edge => &self.edge,
            NodeRole::Core => &self.core,
        })
    }
}

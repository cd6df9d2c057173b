//! Requests for certificates over real sockets: whom each end believes.

use std::sync::Arc;

use iris_link_tls::{Identity, JoinConnection, JoinError, NodeNames, NodeRole, answer_join};
use iris_server_limits::JOIN_REQUEST_BYTES_MAX;
use rcgen::{BasicConstraints, Certificate, CertificateParams, DnType, IsCa, Issuer, KeyPair};
use tokio::net::TcpListener;

struct Authority {
    certificate: Certificate,
    issuer: Issuer<'static, KeyPair>,
}

impl Authority {
    fn new(name: &str) -> Self {
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.distinguished_name.push(DnType::CommonName, name);
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        Self { certificate: params.self_signed(&key).unwrap(), issuer: Issuer::new(params, key) }
    }

    /// Returns a node of this authority that also trusts `other`, and shows it in its chain.
    fn node(&self, node: &str, role: NodeRole, other: &Self) -> Identity {
        let names = NodeNames { cluster: "test".into(), node: node.into(), roles: vec![role] };
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        let own = CertificateParams::new(names.dns_names()).unwrap().signed_by(&key, &self.issuer).unwrap();
        let trusted = self.certificate.pem() + &other.certificate.pem();
        Identity::from_pem(trusted.as_bytes(), own.pem().as_bytes(), key.serialize_pem().as_bytes()).unwrap()
    }

    async fn ask_as_stranger(&self, address: &str, request: &[u8]) -> Result<Vec<u8>, JoinError> {
        let trusted = self.certificate.der().to_vec();
        JoinConnection::as_stranger(address, Arc::new(move |shown| shown == trusted))
            .await?
            .ask(request)
            .await
    }
}

/// Starts a listener that answers with the name of the sender, and returns its address.
async fn listen(identity: Identity) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move {
        loop {
            let handler = |sender: Option<&NodeNames>, _: &[u8]| {
                sender.map_or("stranger", |names| &names.node).as_bytes().to_vec()
            };
            let _ = answer_join(&identity, listener.accept().await.unwrap().0, Arc::new(handler)).await;
        }
    });
    address
}

async fn ask_as_node(address: &str, identity: &Identity) -> Result<Vec<u8>, JoinError> {
    JoinConnection::as_node(address, identity).await?.ask(b"").await
}

#[tokio::test]
async fn stranger_talks_only_to_a_core_that_its_authority_has_signed() {
    let [own, foreign] = ["own", "foreign"].map(Authority::new);
    let core = listen(own.node("core-1", NodeRole::Core, &own)).await;
    assert_eq!(own.ask_as_stranger(&core, b"").await.unwrap(), b"stranger");
    assert!(matches!(foreign.ask_as_stranger(&core, b"").await, Err(JoinError::OtherCluster)));
    let too_long = vec![0; JOIN_REQUEST_BYTES_MAX as usize + 1];
    assert!(own.ask_as_stranger(&core, &too_long).await.is_err());

    let edge = listen(own.node("edge-1", NodeRole::Edge, &own)).await;
    assert!(own.ask_as_stranger(&edge, b"").await.is_err());
    let only_shows_it = listen(foreign.node("core-1", NodeRole::Core, &own)).await;
    assert!(matches!(own.ask_as_stranger(&only_shows_it, b"").await, Err(JoinError::OtherCluster)));
}

#[tokio::test]
async fn core_knows_the_name_of_a_node_unless_that_is_foreign_or_removed() {
    let [own, foreign] = ["own", "foreign"].map(Authority::new);
    let core = own.node("core-1", NodeRole::Core, &own);
    let address = listen(core.clone()).await;
    let edge = own.node("edge-1", NodeRole::Edge, &own);
    assert_eq!(ask_as_node(&address, &edge).await.unwrap(), b"edge-1");
    assert!(ask_as_node(&address, &foreign.node("edge-1", NodeRole::Edge, &own)).await.is_err());

    core.set_removed(["edge-1".to_owned()].into());
    core.replace(&own.node("core-1", NodeRole::Core, &own));
    assert!(ask_as_node(&address, &edge).await.is_err());
    assert_eq!(ask_as_node(&address, &own.node("edge-2", NodeRole::Edge, &own)).await.unwrap(), b"edge-2");
}

//! Checks the table in the documentation of [`crate::enrolment`]: nobody gets more than it says.
#![allow(clippy::unwrap_used, clippy::panic)]

use iris_server_files::{new_certificate_key, write_private};
use rcgen::PublicKeyData as _;
use tempfile::TempDir;
use x509_parser::pem::parse_x509_pem;

use super::*;
use crate::config::Role;
use crate::enrolment::postgresql_version::Installed;
use crate::tls::cluster_authority::{self, signer};
use crate::tls::node_certificate::read_identity;

const SECRET: &str = "0123456789abcdef0123456789abcdef";
const CORE: &str = "name = 'chat.example.org'
    acme = {}
    storage = {}
    [cluster]
    node = 'core-1'
    listen = '10.0.0.1:7450'
    ca_file = 'ca.pem'
    certificate_file = 'nodes/core-1.pem'
    key_file = 'nodes/core-1.key'";

/// Returns a core that has no key of the authority yet.
fn core() -> (Arc<JoinService>, TempDir) {
    let folder = tempfile::tempdir().unwrap();
    cluster_authority::init(folder.path()).unwrap();
    cluster_authority::issue(folder.path(), "core-1", Role::All, 1, &|_| {}).unwrap();
    std::fs::write(folder.path().join("iris.toml"), CORE).unwrap();
    std::fs::write(folder.path().join("tokens.secret"), SECRET).unwrap();
    let config = Config::read(&folder.path().join("iris.toml")).unwrap();
    let (identity, _) = read_identity(config.cluster.as_ref().unwrap(), &[]).unwrap();
    let cores = || vec![KnownCore { name: "core-1".to_owned(), address: "a:1".to_owned(), is_running: true }];
    (JoinService::new(&config, identity, cores, None).unwrap(), folder)
}

fn delegate(core: &JoinService, authority: &TempDir) -> Result<std::path::PathBuf> {
    signer::delegate(&core.config, &std::fs::read(authority.path().join("ca.key")).unwrap())
}

fn key() -> Vec<u8> {
    new_certificate_key().unwrap().der_bytes().to_vec()
}

fn node(name: &str, role: NodeRole) -> NodeNames {
    NodeNames { cluster: String::new(), node: name.to_owned(), roles: vec![role] }
}

/// Returns the name and roles in the certificate of an answer, or else a description of the answer.
fn outcome(core: &JoinService, sender: Option<&NodeNames>, request: Request) -> String {
    let certificate = match core.answer(sender, request) {
        Ok(Answer::Certificate(certificate)) => certificate,
        Ok(Answer::Joined(admission)) => admission.certificate,
        Ok(Answer::ForClients(_)) => return "for clients".to_owned(),
        Ok(Answer::CannotSign) => return "cannot sign".to_owned(),
        Ok(_) => panic!("unexpected answer"),
        Err(error) => return error.to_string(),
    };
    let names =
        NodeNames::of_certificate(&parse_x509_pem(certificate.as_bytes()).unwrap().1.contents).unwrap();
    format!("{} {:?}", names.node, names.roles)
}

#[test]
fn renewal_keeps_name_and_role_and_needs_a_certificate_and_the_right_authority() {
    let (core, folder) = core();
    let edge = node("edge-1", NodeRole::Edge);
    let renew = |sender| outcome(&core, sender, Request::Renew { public_key: key() });
    assert!(
        delegate(&core, &self::core().1).unwrap_err().to_string().contains("not the key of the authority")
    );
    assert_eq!(renew(Some(&edge)), "cannot sign");
    delegate(&core, &folder).unwrap();
    assert_eq!(renew(Some(&edge)), "edge-1 [Edge]");
    assert!(renew(None).contains("needs the certificate of a node"));
    core.identity.set_removed(["edge-1".to_owned()].into());
    assert!(renew(Some(&edge)).contains("was removed"));
}

#[test]
fn only_an_edge_of_the_same_name_gets_the_certificate_for_clients() {
    let (core, _folder) = core();
    core.set_for_clients(SharedCertificate::default());
    let ask = |sender, name: &str| outcome(&core, sender, Request::ForClients { name: name.to_owned() });
    let [edge, other] = [node("edge-1", NodeRole::Edge), node("core-2", NodeRole::Core)];
    assert_eq!(ask(Some(&edge), "chat.example.org"), "for clients");
    assert!(ask(Some(&edge), "other.example.org").contains("another `name`"));
    assert!(ask(Some(&other), "chat.example.org").contains("only an edge"));
    assert!(ask(None, "chat.example.org").contains("needs the certificate of a node"));
}

#[test]
fn shared_secret_gives_only_the_certificate_of_an_edge() {
    let (core, folder) = core();
    delegate(&core, &folder).unwrap();
    let ask = |secret: &str, node: &str| {
        outcome(
            &core,
            None,
            Request::Edge { secret: secret.into(), node: node.to_owned(), public_key: key() },
        )
    };
    assert!(ask("", "edge-1").contains("no usable one"));
    write_private(&core.cluster.edge_secret_file(), b"short").unwrap();
    assert!(ask("short", "edge-1").contains("no usable one"));
    write_private(&core.cluster.edge_secret_file(), format!("\u{feff}{SECRET}\r\n").as_bytes()).unwrap();
    assert_eq!(ask(SECRET, "edge-1"), "edge-1 [Edge]");
    assert!(ask(&SECRET[1..], "edge-1").contains("another secret"));
    assert!(ask(SECRET, "core-1").contains("a core has this name"));
    assert!(ask(SECRET, "a.core").contains("not the name of a node"));
}

#[test]
fn token_gives_its_own_role_unless_its_node_is_removed_meanwhile() {
    let (core, folder) = core();
    let grant = |role| Grant { node: "edge-1".to_owned(), role, machine: None };
    let add = |role| core.add_token(sha256(b"secret"), grant(role)).map_err(|error| error.to_string());
    assert!(add(Role::Edge).unwrap_err().contains("iris admin certs delegate"));
    delegate(&core, &folder).unwrap();
    assert!(add(Role::All).unwrap_err().contains("no further core can share"));
    add(Role::Edge).unwrap();
    let join = |public_key: Vec<u8>| {
        let machine = [10, 0, 0, 2].into();
        let request = Request::Join {
            secret: b"secret".into(),
            attempt: vec![1],
            machine,
            public_key,
            former: None,
            postgresql: Installed::default(),
        };
        outcome(&core, None, request)
    };
    for (name, role) in [("edge-2", Role::Edge), ("edge-1", Role::All)] {
        let request = Request::Join {
            secret: b"secret".into(),
            attempt: vec![2],
            machine: [10, 0, 0, 2].into(),
            public_key: key(),
            former: Some((name.to_owned(), role)),
            postgresql: Installed::default(),
        };
        assert!(outcome(&core, None, request).contains("another name or role"));
        assert!(!core.has_joined("edge-1"));
    }
    let own = key();
    assert_eq!(join(own.clone()), "edge-1 [Edge]");
    assert_eq!(join(own.clone()), "edge-1 [Edge]", "its answer was lost");
    assert!(join(key()).contains("was used already"));
    core.identity.set_removed(["edge-1".to_owned()].into());
    assert!(join(own).contains("was removed"));
}

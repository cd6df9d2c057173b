//! Databases that are refused, with the reason and the way out.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::sync::Arc;

use iris_store_postgres::{Config, Lease, OpenError, PostgresEngine, Problem, ServerAddress};
use iris_testkit::port::ReservedPort;
use iris_testkit::postgres::PostgresServer;
use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair};
use rustls::RootCertStore;
use rustls_pki_types::CertificateDer;

use crate::support::{config, open, wall};

fn problem(config: Config) -> Problem {
    match PostgresEngine::open(config).err() {
        Some(OpenError::Unsafe { problem, .. }) => problem,
        other => panic!("{other:?}"),
    }
}

#[test]
fn database_that_could_lose_data_is_refused() {
    let mut server = PostgresServer::start("fsync = off");
    assert_eq!(problem(config(&[&server])), Problem::NoFsync);
    server.configure("fsync = on\nfull_page_writes = off");
    server.kill();
    server.restart();
    assert_eq!(problem(config(&[&server])), Problem::NoFullPages);
    // A session of Iris has its own value of the second setting.
    server.configure("full_page_writes = on\nsynchronous_commit = off");
    server.reload();
    server.wait_until("SHOW full_page_writes", "on");
    assert_eq!(problem(Config { is_single: false, ..config(&[&server]) }), Problem::NoStandby);
    let late = Arc::new(|| wall().plus_millis(60_000));
    let began = wall();
    let found = problem(Config { clock: late, ..config(&[&server]) });
    // The time of the login counts for the database.
    let least = 60_000 - wall().millis_since(began);
    assert!(matches!(found, Problem::Clock(ms) if (least..=60_000).contains(&ms)), "{found:?}");
    open(config(&[&server]));
    let wanted = i32::from(iris_types::Format::NEWEST.0);
    server.query(&format!("UPDATE iris.version SET version = {}", wanted + 1));
    assert_eq!(problem(config(&[&server])), Problem::OtherVersion { found: wanted + 1, wanted });
}

#[test]
fn role_without_rights_is_told_to_ask_the_owner() {
    let server = PostgresServer::start("");
    server.query("CREATE ROLE iris LOGIN");
    let config = Config { user: "iris".to_owned(), ..config(&[&server]) };
    assert!(matches!(problem(config.clone()), Problem::NoTables(_)));
    server.query(iris_store_postgres::SCHEMA);
    server.query("GRANT USAGE ON SCHEMA iris TO iris");
    server.query("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA iris TO iris");
    assert_eq!(open(config).engine().runs.list(), Ok(vec![]));
}

#[test]
fn open_connections_stay_in_use_when_a_login_is_refused_for_too_many_connections() {
    let server = PostgresServer::start("");
    server.query("CREATE ROLE iris LOGIN; GRANT CREATE ON DATABASE postgres TO iris");
    let engine = open(Config { user: "iris".to_owned(), ..config(&[&server]) });
    assert_eq!(engine.engine().runs.list(), Ok(vec![]));
    server.query("ALTER ROLE iris CONNECTION LIMIT 0");
    let refusal = engine.connect_ahead().unwrap_err().to_string();
    assert!(refusal.contains("too many connections"), "{refusal}");
    assert_eq!(engine.engine().runs.list(), Ok(vec![]));
}

#[test]
fn servers_that_start_together_on_an_empty_database_are_not_refused() {
    let server = PostgresServer::start("");
    // The lock is held until both have found no tables, and wait for it in order to create them.
    let hold = format!(
        "DO $$ BEGIN PERFORM pg_advisory_lock({}); \
         WHILE (SELECT count(*) FROM pg_locks WHERE NOT granted) < 2 LOOP PERFORM pg_sleep(0.01); END LOOP; END $$",
        i64::from_be_bytes(*b"iristabl")
    );
    std::thread::scope(|scope| {
        scope.spawn(|| server.query(&hold));
        server.wait_until("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'", "1");
        for _ in 0..2 {
            scope.spawn(|| open(config(&[&server])));
        }
    });
}

#[test]
fn second_server_learns_who_uses_the_database() {
    let server = PostgresServer::start("");
    let first = open(config(&[&server]));
    assert_eq!(first.hold_lease(Lease::Exclusive), Ok(None));
    assert_eq!(first.hold_lease(Lease::Exclusive), Ok(None));
    let second = open(Config { name: "iris second".to_owned(), ..config(&[&server]) });
    assert_eq!(second.hold_lease(Lease::Exclusive), Ok(Some("iris test".to_owned())));
    drop(first);
    while second.hold_lease(Lease::Exclusive).unwrap().is_some() {}
}

/// A certificate authority, and the certificates of clients that trust it.
struct Authority(Issuer<'static, KeyPair>, rustls::ClientConfig);

impl Authority {
    fn new() -> Self {
        let mut params = CertificateParams::new(Vec::new()).unwrap();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        let mut trusted = RootCertStore::empty();
        trusted.add(CertificateDer::from(params.self_signed(&key).unwrap())).unwrap();
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let client = rustls::ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_root_certificates(trusted)
            .with_no_client_auth();
        Self(Issuer::new(params, key), client)
    }
}

#[test]
fn server_needs_a_certificate_of_a_trusted_authority() {
    let (authority, other) = (Authority::new(), Authority::new());
    let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
    let params = CertificateParams::new(vec!["localhost".to_owned()]).unwrap();
    let certificate = params.signed_by(&key, &authority.0).unwrap();
    let reserved = ReservedPort::any();
    let port = reserved.address.port();
    let mut server = PostgresServer::start("");
    server.kill();
    server.listen(port, &certificate.pem(), &key.serialize_pem());
    server.restart();
    let at = |host: &str, tls: Option<&Authority>| Config {
        servers: vec![ServerAddress::Network { host: host.to_owned(), port }],
        tls: tls.map(|authority| authority.1.clone()),
        ..config(&[&server])
    };
    let engine = open(at("localhost", Some(&authority)));
    let encrypted = "SELECT bool_and(ssl) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE application_name = 'iris test'";
    assert_eq!(engine.engine().runs.list(), Ok(vec![]));
    assert_eq!(server.query(encrypted), "t");
    for (host, tls) in [("localhost", &other), ("127.0.0.1", &authority)] {
        let refused = PostgresEngine::open(at(host, Some(tls))).err();
        let is_about_it = matches!(refused, Some(OpenError::Unsafe { problem: Problem::Certificate(_), .. }));
        assert!(is_about_it, "{host}: {refused:?}");
    }
    let remote = PostgresEngine::open(at("db1.example.org", None)).err();
    assert_eq!(remote, Some(OpenError::NoTls(format!("db1.example.org:{port}"))));
}

//! Certificates that clients refuse, and files with keys and certificates as people have them.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::fs;

use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    date_time_ymd,
};
use rustix::process::Signal;

use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok, shell};
use crate::support::pages::page;
use crate::support::{Chat, iris, run, write_private};

/// An authority with its certificate.
struct Authority {
    issuer: Issuer<'static, KeyPair>,
    pem: String,
}

impl Authority {
    /// Returns a root, or an intermediate authority below `parent`, that ends in the year `end`.
    fn new(name: &str, parent: Option<&Self>, end: i32) -> Self {
        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, name);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.not_after = date_time_ymd(end, 1, 1);
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        let certificate =
            parent.map_or_else(|| params.self_signed(&key), |parent| params.signed_by(&key, &parent.issuer));
        Self { pem: certificate.unwrap().pem(), issuer: Issuer::new(params, key) }
    }

    /// Returns a certificate for `localhost` that `change` has edited, and its key.
    fn issue(&self, change: impl FnOnce(&mut CertificateParams)) -> [String; 2] {
        let mut params = CertificateParams::new(["localhost".to_owned()]).unwrap();
        change(&mut params);
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        [params.signed_by(&key, &self.issuer).unwrap().pem(), key.serialize_pem()]
    }

    /// Does the same as [`Self::issue`], with this authority's certificate behind the new one.
    fn issue_chain(&self, change: impl FnOnce(&mut CertificateParams)) -> [String; 2] {
        let [certificate, key] = self.issue(change);
        [certificate + &self.pem, key]
    }
}

/// Returns a server with the name `localhost` and a certificate in files, the root that its clients trust, and an
/// intermediate authority.
fn named(folder: &tempfile::TempDir) -> (Configured, Authority, Authority) {
    let mut server = Configured::new(folder.path(), &[]);
    server.replace_configuration(
        "name = \"localhost\"\nstate_directory = \"state\"\nserver.listen = \"127.0.0.1:0\"\nadmin.listen = \"127.0.0.1:0\"\n\
         [tls]\ncertificate_file = \"server.pem\"\nkey_file = \"server.key\"\n"
            .to_owned(),
    );
    fs::create_dir(server.file("state")).unwrap();
    let root = Authority::new("root", None, 4000);
    let intermediate = Authority::new("intermediate", Some(&root), 4000);
    fs::write(server.file("ca.pem"), &root.pem).unwrap();
    (server, root, intermediate)
}

fn install(server: &Configured, [certificate, key]: &[String; 2]) {
    fs::write(server.file("server.pem"), certificate).unwrap();
    write_private(&server.file("server.key"), key.as_bytes());
}

fn readiness(server: &Configured) -> String {
    page(server.addresses[2], "/readyz").1
}

fn for_another_site(params: &mut CertificateParams) {
    *params = CertificateParams::new(["www.example.org".to_owned()]).unwrap();
}

#[test]
fn certificate_that_clients_refuse_is_reported_at_a_start_and_not_taken_at_a_reload() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, root, intermediate) = named(&folder);
    install(&server, &intermediate.issue_chain(for_another_site));
    server.start();
    server.wait_for_log("it is for www.example.org, but the server's name is localhost", 1);
    assert!(server.first_page().is_none() && readiness(&server).contains("clients refuse the certificate"));
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(1));
    for what in ["certificate", "served"] {
        advice(&findings, what, "get another certificate");
    }

    let good = intermediate.issue_chain(|_| {});
    install(&server, &good);
    server.signal(Signal::HUP);
    server.wait_for_log("new connections get the certificate", 1);
    let [orphan, key] = Authority::new("intermediate", Some(&root), 4000).issue(|_| {});
    let refused = [
        ("the server's name is localhost", intermediate.issue_chain(for_another_site)),
        ("names no server", intermediate.issue_chain(|params| params.subject_alt_names.clear())),
        (
            "lacks serverAuth",
            intermediate
                .issue_chain(|params| params.extended_key_usages.push(ExtendedKeyUsagePurpose::ClientAuth)),
        ),
        (
            "the certificate ended on",
            intermediate.issue_chain(|params| params.not_after = date_time_ymd(2020, 1, 1)),
        ),
        ("intermediate certificate ended on", Authority::new("old", Some(&root), 2020).issue_chain(|_| {})),
        ("without that of its issuer", intermediate.issue(|_| {})),
        ("is not the key of the certificate", [good[0].clone(), key.clone()]),
        ("is not signed by", [orphan + &intermediate.pem, key]),
        ("cut off or changed", [good[0][..200].to_owned(), good[1].clone()]),
    ];
    for (count, (reason, files)) in (1..).zip(refused) {
        install(&server, &files);
        server.signal(Signal::HUP);
        server.wait_for_log("the certificate of before stays in use", count);
        assert!(readiness(&server).contains(reason), "{reason}: {}", readiness(&server));
        assert!(server.first_page().is_some(), "{reason}");
    }
    install(&server, &good);
    server.signal(Signal::HUP);
    server.wait_for_log("new connections get the certificate", 2);
    assert_eq!(readiness(&server), "ready\n");
    check_ok(&server.doctor().1, "certificate");
}

#[test]
fn server_without_a_name_warns_of_a_certificate_with_other_names() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    install(&server, &Authority::new("root", None, 4000).issue(for_another_site));
    server.signal(Signal::HUP);
    server.wait_for_log("the certificate is now for www.example.org", 1);
    advice(&server.doctor().1, "certificate", "put the right one back");
    server.renew_certificate(90);
    server.signal(Signal::HUP);
    server.wait_for_log("new connections get the certificate", 2);
    assert_eq!(readiness(&server), "ready\n");
}

#[test]
fn certificate_of_a_new_intermediate_authority_is_reported_until_the_file_has_the_chain() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, root, intermediate) = named(&folder);
    install(&server, &root.issue(|_| {}));
    server.start();
    install(&server, &intermediate.issue(|_| {}));
    server.signal(Signal::HUP);
    server.wait_for_log("the certificate is now signed by CN=intermediate", 1);
    assert!(server.first_page().is_none() && readiness(&server).contains("put the whole chain"));
    install(&server, &intermediate.issue_chain(|_| {}));
    server.signal(Signal::HUP);
    server.wait_for_log("new connections get the certificate", 2);
    assert!(server.first_page().is_some());
    assert_eq!(readiness(&server), "ready\n");
}

#[test]
fn key_and_chain_may_be_in_one_file_in_any_order_but_need_no_passphrase() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, root, intermediate) = named(&folder);
    let soon = std::time::SystemTime::now() + std::time::Duration::from_secs(3 * 86_400);
    let [certificate, key] = intermediate.issue(|params| params.not_after = soon.into());
    let all = [key, root.pem, intermediate.pem, certificate].concat();
    install(&server, &[all.clone(), all]);
    server.start();
    assert!(server.first_page().is_some() && readiness(&server).contains("the certificate ends on"));
    for (count, form) in [(1, "pkey"), (2, "ec")] {
        shell(&format!(
            "cd {}; openssl {form} -in server.pem -aes128 -passout pass:secret -out server.key",
            folder.path().display()
        ));
        server.signal(Signal::HUP);
        server.wait_for_log("is encrypted with a passphrase", count);
    }
}

/// Returns the files that editors, password managers and word processors make of `text`.
fn saved(text: &str) -> [Vec<u8>; 3] {
    [
        format!("\u{feff}{}", text.replace('\n', " \r\n")).into(),
        format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        format!(" {}\u{a0}", text.replace('-', "\u{2013}").replace('\n', " ")).into(),
    ]
}

#[test]
fn keys_certificates_and_tokens_work_however_they_were_saved() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _, intermediate) = named(&folder);
    install(&server, &intermediate.issue_chain(|_| {}));
    let path = |name: &str| folder.path().join(name).display().to_string();
    let token = run(iris().args([
        "token",
        "--user",
        "bob",
        "--device",
        "d",
        "--secret-file",
        &path("tokens.secret"),
    ]))
    .1;
    fs::write(path("token"), token).unwrap();
    let log_in = |server: &Configured| {
        let address = format!("localhost:{}", server.addresses[0].port());
        let files = ["ca.pem", "token", "recovery", "bob"].map(path);
        let flags = ["--ca", "--token-file", "--recovery-file", "--state"];
        let mut arguments = vec!["--as", "bob", "--device", "d", "--server", &address];
        arguments.extend(flags.into_iter().zip(&files).flat_map(|(flag, file)| [flag, file.as_str()]));
        let mut bob = Chat::with(&arguments);
        bob.wait_for("synced");
        assert_eq!(bob.quit().1, Some(0));
    };
    server.start();
    log_in(&server);
    let names = ["master.key", "tokens.secret", "server.pem", "server.key", "ca.pem", "token", "recovery"];
    let forms = names.map(|name| saved(&fs::read_to_string(path(name)).unwrap()));
    for form in 0..3 {
        assert_eq!(server.stop(), Some(0));
        for (name, forms) in names.iter().zip(&forms) {
            fs::write(path(name), &forms[form]).unwrap();
        }
        server.start();
        log_in(&server);
        assert_eq!((readiness(&server), server.doctor().0), ("ready\n".to_owned(), Some(0)));
    }

    server.wait_for_log("has a byte order mark, stray spaces", 3);

    // A login service that signs with all bytes of the file, as earlier releases did, stays accepted.
    let whole = iris_edge::TokenSecret::new(&fs::read(path("tokens.secret")).unwrap()).unwrap();
    let now = iris_edge::Clock::now(&iris_edge::SystemClock::new()).wall;
    let user = iris_types::UserId::new("bob").unwrap();
    let device = iris_types::DeviceId::new("d").unwrap();
    fs::write(path("token"), iris_edge::token::mint(&whole, &user, Some(&device), now, 60, "x").unwrap())
        .unwrap();
    log_in(&server);

    let pasted = format!("\u{feff}{} \r", fs::read_to_string(path("token")).unwrap());
    let (code, _, errors) =
        run(iris().args(["admin", "revoke", "--token", &pasted, "--config", &path("iris.toml")]));
    assert_eq!(code, Some(0), "{errors}");
}

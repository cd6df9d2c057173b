//! The configuration, `iris doctor --provider`, and the list of problems.

use super::provider::CLIENT_SECRET;
use super::{MANUAL, Site, iris_without_proxy, person};
use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok};
use crate::support::pages::{page, wait_until};
use crate::support::{run, write_private};

/// Runs the command of the manual in the server's directory. Returns the exit code and the findings.
fn doctor(server: &Configured) -> (Option<i32>, String) {
    let line = MANUAL.split("```sh\niris ").nth(1).unwrap().lines().next().unwrap().replace("/etc/iris/", "");
    let (code, findings, errors) =
        run(iris_without_proxy().args(line.split(' ')).current_dir(&server.directory));
    (code, findings + &errors)
}

#[test]
fn advice_about_the_provider_helps() {
    let folder = tempfile::tempdir().unwrap();
    let without = Configured::new(folder.path(), &[]);
    advice(&doctor(&without).1, "provider", "add a section");
    let mut site = Site::start("");
    let check = |site: &Site, what: &str, seen: &str, expected: &str| {
        let (_, findings) = doctor(&site.server);
        advice(&findings, what, expected);
        assert!(findings.contains(seen) && !findings.contains(CLIENT_SECRET), "{findings}");
    };

    site.provider.state().is_down = true;
    check(&site, "provider", "status 503", "start the provider");
    site.provider.state().is_down = false;
    let [own, other] = [&site.server, &without].map(|server| format!("{:?}", server.file("ca.pem")));
    site.server.reconfigure(&own, &other);
    check(&site, "provider", "no TLS with", "`ca_file`");
    site.server.reconfigure(&other, &own);
    let issuer = site.provider.issuer.clone();
    site.server.reconfigure(&issuer, &format!("{issuer}/"));
    check(&site, "provider", "gives its issuer as", "correct `issuer`");
    site.server.reconfigure(&format!("{issuer}/"), &issuer);
    site.provider.state().ahead_s = 600;
    check(&site, "provider clock", "s ahead of", "set the clock");
    site.provider.state().ahead_s = 0;
    write_private(&site.server.file("provider.secret"), b"wrong");
    check(&site, "client secret", "does not accept", "copy `client_id` and the secret");
    write_private(
        &site.server.file("provider.secret"),
        format!("\u{feff} {CLIENT_SECRET}\r\n\r\n").as_bytes(),
    );
    site.provider.state().gives_no_refresh_token = true;
    check(&site, "refresh token", "after 7 days", "`offline_access`");
    site.provider.state().gives_no_refresh_token = false;

    let (code, findings) = doctor(&site.server);
    assert_eq!(code, Some(0), "{findings}");
    for what in ["provider", "provider clock", "client secret", "refresh token", "redirect URI"] {
        check_ok(&findings, what);
    }
}

#[test]
fn provider_that_cannot_be_asked_is_a_problem_until_it_answers() {
    let mut site = Site::start("create = true");
    let problems = |site: &Site| page(site.server.addresses[2], "/problems").1;
    site.provider.state().is_down = true;
    site.restart_at(0);
    wait_until(|| problems(&site).contains("the provider Example Org cannot be asked"));
    assert_eq!(page(site.server.addresses[2], "/readyz").0, 200, "the edge still serves all others");
    site.provider.state().is_down = false;
    site.browser().sign_in(&person("anna")).unwrap();
    assert!(!problems(&site).contains("provider"));

    write_private(&site.server.file("provider.secret"), b"wrong");
    site.restart_at(0);
    wait_until(|| problems(&site).contains("does not accept the client's id and secret"));
}

#[test]
fn mistake_in_the_section_is_named_with_its_key() {
    let folder = tempfile::tempdir().unwrap();
    let section = MANUAL.split("```toml\n").nth(1).unwrap().split("```").next().unwrap();
    let mut server = Configured::new(folder.path(), &[("[admin]", &format!("{section}#more\n[admin]"))]);
    assert!(doctor(&server).1.contains("provider.secret"), "the missing file is named");
    let twice = format!("{section}#twice");
    for (right, wrong, told) in [
        ("\nissuer = \"https://", "\nissuer = \"http://", "issuer: https://HOST"),
        ("\nissuer = \"https://", "\nissuer = \"https://me:hunter2@", "issuer: https://HOST"),
        ("org\"\nclient_id", "org/.well-known/openid-configuration\"\nclient_id", "leave out /.well-known/"),
        ("#more", "session_days = 91", "session_days: 1 to 90"),
        ("#more", "admins = ' '", "admins: it is empty"),
        ("#more", "creat = true", "did you mean `create`?"),
        ("#more", twice.as_str(), "two providers have"),
    ] {
        server.reconfigure(right, wrong);
        let (code, output) = doctor(&server);
        assert!(code == Some(1) && output.contains(told) && !output.contains("hunter2"), "{output}");
        server.reconfigure(wrong, right);
    }
}

//! Checks the keys, the token secret and the certificate, in the files and in the running server.

use std::net::SocketAddr;

use iris_admin::problem::{Problem, Severity};
use iris_edge::TokenSecret;
use iris_server_files::{date, read_pem, read_token_secret, wall};
use iris_store::Engine;

use super::advice::Advice;
use super::finding::Finding;
use super::places::Places;
use super::served;
use crate::config::{Cluster, Tls};
use crate::storage::check_master_key;
use crate::tls::certificate::{Chain, GivenCertificate, Validity};
use crate::tls::credentials::read_chain;
use crate::tls::node_certificate::read_identity;

/// `database` is the engine of a server on PostgreSQL, if the database is usable.
pub(super) fn check(places: &Places, database: Option<&Engine>) -> Vec<Finding> {
    let mut findings = Vec::from_iter((!places.storage.is_absent()).then(|| master_key(places, database)));
    findings.push(token_secret(places));
    findings.extend(places.tls.as_ref().map(|tls| certificate(places, tls)));
    findings.extend(places.cluster.as_ref().map(node_certificate));
    if places.is_running {
        findings.extend(
            places.secured().filter_map(|(listen, is_for_browsers)| shown(places, listen, is_for_browsers)),
        );
    }
    findings
}

fn master_key(places: &Places, database: Option<&Engine>) -> Finding {
    const WHAT: &str = "master key";
    let storage = &places.storage;
    match (check_master_key(storage, database), &storage.master_key_environment) {
        (Ok(true), _) => Finding::good(WHAT, "is there and fits the data"),
        (Ok(false), _) => Finding::good(WHAT, "is there"),
        (Err(_), Some(name)) if std::env::var_os(name).is_none() => {
            Finding::warning(WHAT, format!("{name} is not in this environment"), Advice::RunWithMasterKey)
        }
        (Err(_), _) if places.is_unused() => Finding::good(WHAT, "is made at the first start"),
        // The advice of the error is for a key in a file.
        (Err(error), Some(name)) => {
            Finding { advice: Some(Advice::SetMasterKey { variable: name.clone() }), ..failed(WHAT, &error) }
        }
        (Err(error), None) => failed(WHAT, &error),
    }
}

fn token_secret(places: &Places) -> Finding {
    const WHAT: &str = "token secret";
    let previous =
        places.tokens.previous_secret().map(|file| read_token_secret(&file, TokenSecret::new)).transpose();
    match read_token_secret(&places.tokens.secret_file, TokenSecret::new).and(previous) {
        Ok(_) => Finding::good(WHAT, places.tokens.secret_file.display().to_string()),
        Err(_) if places.is_unused() => Finding::good(WHAT, "is made at the first start"),
        Err(error) => failed(WHAT, &error),
    }
}

fn node_certificate(cluster: &Cluster) -> Finding {
    const WHAT: &str = "node";
    match read_identity(cluster, &[]) {
        Ok((_, Some(validity)))
            if cluster.certificate_lifetime.is_some() && wall() < validity.warning_at() =>
        {
            Finding::good(WHAT, format!("its certificate is valid until {}", date(validity.ends_at)))
        }
        Ok((_, validity)) => {
            let file = cluster.certificate_file.display().to_string();
            judge(
                WHAT,
                &file,
                validity,
                Advice::RenewNodeCertificate { file: cluster.certificate_file.clone() },
            )
        }
        Err(error) => failed(WHAT, &error),
    }
}

fn certificate(places: &Places, tls: &Tls) -> Finding {
    const WHAT: &str = "certificate";
    let file = tls.certificate_file.display();
    match read_chain(tls) {
        Ok((_, chain)) => {
            match GivenCertificate::new(chain.clone(), places.name.clone()).problems(wall()).first() {
                Some(problem) => of_problem(places, &file.to_string(), problem),
                None => judge(
                    WHAT,
                    &file.to_string(),
                    chain.validity(),
                    unless_renewed(places, Advice::RenewCertificate),
                ),
            }
        }
        Err(_) if places.renews_certificate => {
            Finding::bad(WHAT, format!("there is no usable one in {file}"), Advice::SeeRenewal)
        }
        Err(_) if places.is_unused() => Finding::good(WHAT, "is made at each start"),
        Err(error) => failed(WHAT, &error),
    }
}

fn of_problem(places: &Places, file: &str, problem: &Problem) -> Finding {
    let finding = if problem.severity == Severity::Critical { Finding::bad } else { Finding::warning };
    let advice = unless_renewed(places, Advice::OfProblem(problem.remedy.clone()));
    finding("certificate", format!("{file}: {}", problem.text), advice)
}

/// Compares the certificate that the running server presents at an address with the one in the file. Returns `None` if
/// the file cannot be read, because [`certificate`] reports this.
fn shown(places: &Places, listen: SocketAddr, is_for_browsers: bool) -> Option<Finding> {
    const WHAT: &str = "served";
    let text = read_pem(&places.tls.as_ref()?.certificate_file).ok()?;
    let in_file = Chain::of_pem(text.as_bytes()).ok()?;
    let shown = match served::certificate(listen, is_for_browsers, &places.proxies) {
        Ok(shown) => shown,
        Err(error) => {
            let seen = format!("the server runs, but no TLS client gets in at {listen}: {error}");
            return Some(Finding::bad(WHAT, seen, Advice::Restart));
        }
    };
    let validity = Validity::of_der(&shown);
    let refusal =
        in_file.defect(places.name.as_deref()).filter(|defect| defect.severity == Severity::Critical);
    if let Some(Problem { remedy, .. }) = refusal {
        let seen = format!("{listen} shows this certificate, which clients refuse");
        // A server that has kept a good one does right.
        return (shown == in_file.own).then(|| Finding::bad(WHAT, seen, Advice::OfProblem(remedy)));
    }
    if shown == in_file.own {
        let subject = format!("{listen} shows this certificate, which");
        return Some(judge(WHAT, &subject, validity, unless_renewed(places, Advice::RenewCertificate)));
    }
    let ends = validity.map(|validity| format!(", which ends on {}", date(validity.ends_at)));
    let seen = format!("{listen} still shows another certificate{}", ends.unwrap_or_default());
    Some(Finding::bad(WHAT, seen, unless_renewed(places, Advice::Reload)))
}

/// Returns `advice`, unless the server renews its certificate by itself.
fn unless_renewed(places: &Places, advice: Advice) -> Advice {
    if places.renews_certificate { Advice::SeeRenewal } else { advice }
}

fn judge(what: &'static str, subject: &str, validity: Option<Validity>, advice: Advice) -> Finding {
    let now = wall();
    let Some(validity) = validity else {
        return Finding::warning(what, format!("{subject}: its dates cannot be read"), advice);
    };
    match validity.problem(now) {
        None => Finding::good(what, format!("{subject} is valid until {}", date(validity.ends_at))),
        Some(problem) if now < validity.begins_at || validity.has_ended(now) => {
            Finding::bad(what, format!("{subject} {problem}"), advice)
        }
        Some(problem) => Finding::warning(what, format!("{subject} {problem}"), advice),
    }
}

/// Returns a bad finding for an error about a file with a secret or a certificate.
fn failed(what: &'static str, error: &anyhow::Error) -> Finding {
    Finding::of_error(what, error, Advice::MendFile)
}

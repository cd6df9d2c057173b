//! The certificates that a server presents, and the reasons for which a client would refuse them.
//!
//! The server does not know which authorities its clients trust. So it makes a client's checks up to the authority that has
//! signed its own certificate, and takes that one as trusted.

use std::fmt::Write as _;
use std::net::IpAddr;
use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use iris_admin::problem::{Problem, Subject};
use iris_server_limits::CHAIN_CERTIFICATES_MAX;
use iris_types::{Timestamp, pasted};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, Error, RootCertStore};
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, ServerName, UnixTime};
use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::{GeneralName, ParsedExtension};

use super::Validity;

/// Object identifiers of the signatures with MD5 and SHA-1.
const WEAK_SIGNATURES: [&str; 3] = ["1.2.840.113549.1.1.4", "1.2.840.113549.1.1.5", "1.2.840.10045.4.1"];
/// Object identifier of the address at which an authority offers its own certificate (RFC 5280, 4.2.2.1).
const CA_ISSUERS: &str = "1.3.6.1.5.5.7.48.2";
const REPLACE: &str = "get another certificate, then send the server SIGHUP";
const COMPLETE: &str =
    "put the whole chain into the file, as fullchain.pem of certbot has it, then send the server SIGHUP";

/// The certificates of a file, in the order in which clients expect them.
#[derive(Clone, Debug)]
pub(crate) struct Chain {
    pub(crate) own: CertificateDer<'static>,
    /// The certificate that names the signer of `own`, if the file has it.
    issuer: Option<CertificateDer<'static>>,
    others: Vec<CertificateDer<'static>>,
    /// The DNS names for which `own` is valid.
    dns_names: Vec<String>,
    /// The IP addresses for which `own` is valid, as text.
    addresses: Vec<String>,
}

/// Reason why a file has no chain.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum NoChain {
    #[error("holds no certificate in PEM form")]
    Empty,
    #[error("has a certificate that is cut off or changed")]
    Damaged,
    #[error("has more than {CHAIN_CERTIFICATES_MAX} certificates")]
    TooLong,
}

impl Chain {
    /// Reads a PEM file. Its certificates may be in any order, and a private key may be among them.
    pub(crate) fn of_pem(text: &[u8]) -> Result<Self, NoChain> {
        let text = pasted::pem(text).map_err(|_| NoChain::TooLong)?;
        let found = CertificateDer::pem_slice_iter(text.as_bytes()).take(CHAIN_CERTIFICATES_MAX + 1);
        let mut others: Vec<_> = found.collect::<Result<_, _>>().map_err(|_| NoChain::Damaged)?;
        match others.len() {
            0 => return Err(NoChain::Empty),
            1..=CHAIN_CERTIFICATES_MAX => {}
            _ => return Err(NoChain::TooLong),
        }
        let is_authority = |der: &CertificateDer<'_>| parse(der).is_some_and(|parsed| parsed.is_ca());
        let own = others.remove(others.iter().position(|der| !is_authority(der)).unwrap_or(0));
        let parsed = parse(&own).ok_or(NoChain::Damaged)?;
        let issuer = position_of_issuer(&parsed, &others);
        let dns_names = alternative_names(&parsed, dns_name);
        let addresses = alternative_names(&parsed, address);
        Ok(Self { issuer: issuer.map(|position| others.remove(position)), own, others, dns_names, addresses })
    }

    pub(crate) fn to_pem(&self) -> String {
        let mut text = String::new();
        for der in self.all() {
            let body = BASE64_STANDARD.encode(der);
            // Writing to a string cannot fail.
            let _ = writeln!(text, "-----BEGIN CERTIFICATE-----\n{body}\n-----END CERTIFICATE-----");
        }
        text
    }

    pub(crate) fn validity(&self) -> Option<Validity> {
        Validity::of_der(&self.own)
    }

    /// Returns the DNS names and then the addresses for which the certificate is valid.
    pub(crate) fn names(&self) -> Vec<String> {
        self.dns_names.iter().chain(&self.addresses).cloned().collect()
    }

    pub(crate) fn dns_names(&self) -> Vec<String> {
        self.dns_names.clone()
    }

    /// Returns `true` if a client that asks for `name` accepts the certificate's names.
    pub(crate) fn has_name(&self, name: &str) -> bool {
        let parsed = ParsedCertificate::try_from(&self.own).ok();
        let both = parsed.zip(ServerName::try_from(name).ok());
        both.is_some_and(|(parsed, name)| verify_server_name(&parsed, &name).is_ok())
    }

    /// Returns a reason for which clients refuse the chain at any time. `name` is the one that they ask for, if it is known.
    pub(crate) fn defect(&self, name: Option<&str>) -> Option<Problem> {
        let own = parse(&self.own)?;
        let names = self.names();
        let reason = match name {
            _ if names.is_empty() => Some("it names no server in subjectAltName".to_owned()),
            Some(name) if !self.has_name(name) => {
                Some(format!("it is for {}, but the server's name is {name}", names.join(", ")))
            }
            _ if WEAK_SIGNATURES.contains(&own.signature_algorithm.algorithm.to_id_string().as_str()) => {
                Some("it is signed with SHA-1 or MD5".to_owned())
            }
            _ if own.is_ca() => {
                let text = "clients other than browsers refuse the certificate: it is that of an authority (CA:TRUE)";
                return Some(Problem::warning(Subject::Certificate, text, REPLACE));
            }
            _ => self.refusal(),
        };
        if let Some(reason) = reason {
            return Some(Problem::critical(
                Subject::Certificate,
                &format!("clients refuse the certificate: {reason}"),
                REPLACE,
            ));
        }
        // Clients may trust the signer itself, so this is no certain refusal.
        let is_incomplete =
            self.issuer.is_none() && points_to_its_issuer(&own) && !self.is_trusted_by_system();
        is_incomplete.then(|| {
            let text = format!(
                "the certificate comes without that of its issuer, {}, which most clients need",
                own.issuer()
            );
            Problem::warning(Subject::Certificate, &text, COMPLETE)
        })
    }

    /// Returns a problem if the chain lacks the intermediate certificate that `former` has for the same signer.
    pub(crate) fn lost_intermediate(&self, former: &Self) -> Option<Problem> {
        let intermediate = former.intermediate()?;
        let is_lost =
            self.issuer.is_none() && parse(&self.own)?.issuer().as_raw() == intermediate.subject().as_raw();
        is_lost.then(|| {
            let text =
                format!("the certificate comes without that of its issuer, {}", intermediate.subject());
            Problem::critical(Subject::Certificate, &text, COMPLETE)
        })
    }

    /// Warns if the chain leads to none of the authorities that `former` names, and to no public one. Either an
    /// intermediate certificate is missing, or clients have to trust a new authority.
    pub(crate) fn unknown_signer(&self, former: &Self) -> Option<Problem> {
        let known = former.signers();
        if self.signers().iter().any(|signer| known.contains(signer)) || self.is_trusted_by_system() {
            return None; // Clients that trusted the former chain probably trust this one.
        }
        let text = format!(
            "the certificate is now signed by {}, so clients that trust only the former authority refuse it",
            parse(&self.own)?.issuer()
        );
        let remedy = "put the whole chain into the file, then send the server SIGHUP. If the change is meant, restart \
                      the server";
        Some(Problem::warning(Subject::Certificate, &text, remedy))
    }

    /// Returns a problem if the intermediate certificate is not valid, or ends soon and before the server's own.
    pub(crate) fn intermediate_problem(&self, now: Timestamp) -> Option<Problem> {
        let validity = Validity::of_der(self.intermediate()?.as_raw())?;
        let is_limiting = now < validity.begins_at || validity.ends_at < self.validity()?.ends_at;
        validity.as_problem("the intermediate certificate", COMPLETE, now).filter(|_| is_limiting)
    }

    fn all(&self) -> impl Iterator<Item = &CertificateDer<'static>> {
        [&self.own].into_iter().chain(&self.issuer).chain(&self.others)
    }

    /// Returns the encoded name of the signer of each certificate.
    fn signers(&self) -> Vec<Vec<u8>> {
        self.all().filter_map(|der| Some(parse(der)?.issuer().as_raw().to_vec())).collect()
    }

    /// Returns the issuer, unless it is a root. Clients use their own copy of that.
    fn intermediate(&self) -> Option<X509Certificate<'_>> {
        parse(self.issuer.as_ref()?).filter(|issuer| issuer.subject().as_raw() != issuer.issuer().as_raw())
    }

    /// Verifies the certificate with the library that the clients of Iris use, and describes a failure.
    fn refusal(&self) -> Option<String> {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(self.issuer.clone());
        match self.verify(&roots, &[]).err()? {
            Error::InvalidCertificate(CertificateError::UnknownIssuer) => None,
            Error::InvalidCertificate(
                CertificateError::InvalidPurpose | CertificateError::InvalidPurposeContext { .. },
            ) => Some("its extended key usage lacks serverAuth".to_owned()),
            Error::InvalidCertificate(CertificateError::BadSignature) => {
                Some("it is not signed by the authority's certificate that follows it".to_owned())
            }
            error => Some(error.to_string()),
        }
    }

    fn is_trusted_by_system(&self) -> bool {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
        let intermediates: Vec<_> = self.all().skip(1).cloned().collect();
        self.verify(&roots, &intermediates).is_ok()
    }

    /// Verifies the certificate at the beginning of its validity, because dates are checked apart.
    fn verify(&self, roots: &RootCertStore, intermediates: &[CertificateDer<'_>]) -> Result<(), Error> {
        let at = Duration::from_millis(self.validity().map_or(0, |validity| validity.begins_at.0));
        let algorithms = rustls::crypto::aws_lc_rs::default_provider().signature_verification_algorithms;
        let own = ParsedCertificate::try_from(&self.own)?;
        verify_server_cert_signed_by_trust_anchor(
            &own,
            roots,
            intermediates,
            UnixTime::since_unix_epoch(at),
            algorithms.all,
        )
    }
}

fn parse<'a>(der: &'a CertificateDer<'_>) -> Option<X509Certificate<'a>> {
    x509_parser::parse_x509_certificate(der).ok().map(|(_, certificate)| certificate)
}

/// Returns the position of the certificate with the name of the signer of `own`. Of several, takes the one that ends last.
fn position_of_issuer(own: &X509Certificate<'_>, others: &[CertificateDer<'_>]) -> Option<usize> {
    let candidates = others.iter().enumerate().filter_map(|(position, der)| {
        let other =
            parse(der).filter(|other| other.is_ca() && other.subject().as_raw() == own.issuer().as_raw())?;
        Some((other.validity().not_after.timestamp(), position))
    });
    candidates.max().map(|(_, position)| position)
}

/// Returns `true` if the certificate says where that of its signer can be fetched, as those of intermediate authorities do.
fn points_to_its_issuer(own: &X509Certificate<'_>) -> bool {
    own.extensions().iter().any(|extension| match extension.parsed_extension() {
        ParsedExtension::AuthorityInfoAccess(access) => {
            access.iter().any(|description| description.access_method.to_id_string() == CA_ISSUERS)
        }
        _ => false,
    })
}

/// Returns those alternative names of a certificate for which `text` returns one.
fn alternative_names(
    certificate: &X509Certificate<'_>,
    text: fn(&GeneralName<'_>) -> Option<String>,
) -> Vec<String> {
    let extension = certificate.subject_alternative_name().ok().flatten();
    extension.iter().flat_map(|extension| &extension.value.general_names).filter_map(text).collect()
}

fn dns_name(name: &GeneralName<'_>) -> Option<String> {
    match name {
        GeneralName::DNSName(name) => Some((*name).to_owned()),
        _ => None,
    }
}

fn address(name: &GeneralName<'_>) -> Option<String> {
    match name {
        GeneralName::IPAddress(bytes) => {
            let long = <[u8; 16]>::try_from(*bytes).map(IpAddr::from);
            long.or_else(|_| <[u8; 4]>::try_from(*bytes).map(IpAddr::from)).ok().map(|ip| ip.to_string())
        }
        _ => None,
    }
}

//! The server's own certificate authority, for networks that no ACME authority reaches.
//!
//! Devices have to trust it. Therefore it can sign only for the server's name and the names below it, so that its key is of
//! no use against other sites.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use anyhow::{Context, Result, anyhow};
use iris_server_files::{date, new_certificate_key, read_pem, read_private_pem, wall};
use iris_server_limits::{OWN_AUTHORITY_DAYS, OWN_CERTIFICATE_DAYS};
use rcgen::{
    BasicConstraints, CertificateParams, CidrSubnet, DnType, ExtendedKeyUsagePurpose, GeneralSubtree, IsCa,
    Issuer, KeyPair, KeyUsagePurpose, NameConstraints,
};
use rustls::RootCertStore;
use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::ServerCertVerifier as _;
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, ServerName, UnixTime};
use zeroize::Zeroizing;

use super::Pem;
use crate::config::OwnAuthority;
use crate::tls::certificate::Validity;

const DAY: Duration = Duration::from_secs(86_400);
const HOW: &str = "put the files of the authority back, or remove both and run `iris setup` again";

/// Returns the private key of a new authority, in PEM form.
pub(crate) fn new_key() -> Result<Zeroizing<String>> {
    Ok(Zeroizing::new(new_certificate_key()?.serialize_pem()))
}

/// Returns a certificate in PEM form for the authority of the server `name`, whose key is in `key_file`.
pub(crate) fn certificate(key_file: &Path, name: &str) -> Result<String> {
    Ok(authority(name).self_signed(&read_key(key_file)?)?.pem())
}

/// Returns a new certificate for `name`.
///
/// # Errors
/// The files of the authority cannot be read, or a device that trusts it would refuse the certificate.
pub(super) fn issue(files: &OwnAuthority, name: &str) -> Result<Pem> {
    let file = files.certificate_file.display();
    let key_file = files.key_file.display();
    let trusted = read_pem(&files.certificate_file)
        .and_then(|text| Ok(CertificateDer::from_pem_slice(text.as_bytes())?))
        .map_err(|error| anyhow!("cannot read the authority {file}: {error}\n  {HOW}"))?;
    let signing_key = read_key(&files.key_file)?;
    let mut params = valid_for(OWN_CERTIFICATE_DAYS, name);
    params.subject_alt_names.push(rcgen::SanType::DnsName(name.try_into()?));
    params.extended_key_usages.push(ExtendedKeyUsagePurpose::ServerAuth);
    params.use_authority_key_identifier_extension = true;
    // A certificate that ended after its authority would hide that end from metrics and alerts.
    if let Some(Validity { ends_at, .. }) = Validity::of_der(&trusted) {
        anyhow::ensure!(wall() < ends_at, "the authority {file} ended on {}\n  {HOW}", date(ends_at));
        params.not_after = params.not_after.min((UNIX_EPOCH + Duration::from_millis(ends_at.0)).into());
    }
    let key = new_certificate_key()?;
    let certificate = params.signed_by(&key, &Issuer::new(authority(name), signing_key))?;
    verify(certificate.der(), trusted, name)
        .map_err(|error| anyhow!("{file} and {key_file} cannot sign for {name}: {error}\n  {HOW}"))?;
    Ok(Zeroizing::new(certificate.pem() + &Zeroizing::new(key.serialize_pem())))
}

fn read_key(file: &Path) -> Result<KeyPair> {
    KeyPair::from_pem(&read_private_pem(file, "key of the authority", HOW)?)
        .ok()
        .with_context(|| format!("{} is no private key\n  {HOW}", file.display()))
}

/// Returns the description of the authority for `name`. Certificates name it as their issuer, so it must not change.
fn authority(name: &str) -> CertificateParams {
    let mut params = valid_for(OWN_AUTHORITY_DAYS, &format!("Iris authority of {name}"));
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    // The constraints of names below do not restrict certificates for mail or for programs.
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    let all_addresses = [CidrSubnet::V4([0; 4], [0; 4]), CidrSubnet::V6([0; 16], [0; 16])];
    params.name_constraints = Some(NameConstraints {
        permitted_subtrees: vec![GeneralSubtree::DnsName(name.to_owned())],
        excluded_subtrees: all_addresses.map(GeneralSubtree::IpAddress).into(),
    });
    params
}

/// Returns the description of a certificate that is valid for `days`. It begins a day ago, for devices whose clocks are
/// behind.
fn valid_for(days: u32, common_name: &str) -> CertificateParams {
    let begin = UNIX_EPOCH + Duration::from_millis(wall().0).saturating_sub(DAY);
    let mut params = CertificateParams::default();
    params.distinguished_name.push(DnType::CommonName, common_name);
    (params.not_before, params.not_after) = (begin.into(), (begin + DAY * days).into());
    params
}

/// Checks a certificate as a client does that trusts only `authority`.
fn verify(certificate: &CertificateDer<'_>, authority: CertificateDer<'_>, name: &str) -> Result<()> {
    let mut roots = RootCertStore::empty();
    roots.add(authority)?;
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider).build()?;
    verifier.verify_server_cert(certificate, &[], &ServerName::try_from(name)?, &[], UnixTime::now())?;
    Ok(())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn stolen_key_of_the_authority_signs_for_no_other_name_and_no_address() {
        let key = new_certificate_key().unwrap();
        let certificate = authority("chat.example.org").self_signed(&key).unwrap().pem();
        let issuer = Issuer::new(authority("chat.example.org"), key);
        let is_trusted = |name: &str| {
            let params = CertificateParams::new([name.to_owned()]).unwrap();
            let forged = params.signed_by(&new_certificate_key().unwrap(), &issuer).unwrap();
            verify(forged.der(), CertificateDer::from_pem_slice(certificate.as_bytes()).unwrap(), name)
                .is_ok()
        };
        assert_eq!(
            ["chat.example.org", "bank.example.org", "192.0.2.1", "::1"].map(is_trusted),
            [true, false, false, false]
        );
    }
}

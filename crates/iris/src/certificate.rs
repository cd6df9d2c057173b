//! The validity period of a certificate, and the warning before it ends.

use iris_types::Timestamp;
use iris_types::limits::CERTIFICATE_NOTICE_MS;
use rustls::client::verify_server_name;
use rustls::server::ParsedCertificate;
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, ServerName};
use x509_parser::extensions::GeneralName;
use x509_parser::pem::Pem;

use crate::clock::date;

/// Period in which a certificate is valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Validity {
    pub(crate) begins_at: Timestamp,
    pub(crate) ends_at: Timestamp,
}

impl Validity {
    /// Returns the validity period of the first certificate in a PEM file, which is the server's own. Returns `None` if
    /// the file has no valid certificate.
    pub(crate) fn of_pem(text: &[u8]) -> Option<Self> {
        Self::of_der(&Pem::iter_from_buffer(text).next()?.ok()?.contents)
    }

    /// Returns the validity period of a certificate in DER form. Returns `None` if the bytes are no certificate.
    pub(crate) fn of_der(bytes: &[u8]) -> Option<Self> {
        let (_, certificate) = x509_parser::parse_x509_certificate(bytes).ok()?;
        let at = |seconds: i64| Timestamp(u64::try_from(seconds).unwrap_or(0).saturating_mul(1_000));
        let validity = certificate.validity();
        Some(Self {
            begins_at: at(validity.not_before.timestamp()),
            ends_at: at(validity.not_after.timestamp()),
        })
    }

    pub(crate) fn has_ended(self, now: Timestamp) -> bool {
        now >= self.ends_at
    }

    /// Returns the time at which a third of the period is left, and a server renews its certificate.
    pub(crate) fn renewal_at(self) -> Timestamp {
        self.begins_at.plus_millis(self.ends_at.millis_since(self.begins_at) / 3 * 2)
    }

    /// Describes the problem of a certificate that has expired, expires within 14 days, or is not valid yet. Returns
    /// `None` if there is no problem.
    pub(crate) fn problem(self, now: Timestamp) -> Option<String> {
        let Self { begins_at, ends_at } = self;
        if self.has_ended(now) {
            Some(format!("ended on {}", date(ends_at)))
        } else if now < begins_at {
            Some(format!("is not valid before {}", date(begins_at)))
        } else if ends_at.millis_since(now) <= CERTIFICATE_NOTICE_MS {
            Some(format!("ends on {}", date(ends_at)))
        } else {
            None
        }
    }
}

/// Returns the first DNS name without a wildcard of the first certificate in a PEM file. `None` if there is none.
pub(crate) fn first_name(text: &[u8]) -> Option<String> {
    let pem = Pem::iter_from_buffer(text).next()?.ok()?;
    let certificate = pem.parse_x509().ok()?;
    certificate.subject_alternative_name().ok()??.value.general_names.iter().find_map(|name| match name {
        GeneralName::DNSName(name) if !name.contains('*') => Some((*name).to_owned()),
        _ => None,
    })
}

/// Returns `true` if the first certificate in a PEM file is one for `name`.
pub(crate) fn has_name(text: &[u8], name: &str) -> bool {
    let check = || {
        let certificate = CertificateDer::from_pem_slice(text).ok()?;
        let parsed = ParsedCertificate::try_from(&certificate).ok()?;
        verify_server_name(&parsed, &ServerName::try_from(name).ok()?).ok()
    };
    check().is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn end_is_reported_fourteen_days_ahead() {
        let day = 86_400_000;
        let validity = Validity { begins_at: Timestamp(day), ends_at: Timestamp(100 * day) };
        let told = |days: u64| validity.problem(Timestamp(days * day));
        assert_eq!(told(0).as_deref(), Some("is not valid before Fri, 02 Jan 1970 00:00:00 GMT"));
        assert_eq!((told(1), told(85)), (None, None));
        assert_eq!(told(86).as_deref(), Some("ends on Sat, 11 Apr 1970 00:00:00 GMT"));
        assert_eq!(told(100).as_deref(), Some("ended on Sat, 11 Apr 1970 00:00:00 GMT"));
    }
}

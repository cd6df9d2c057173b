//! The checks of a certificate: its validity period here, and all else that a client looks at in `chain.rs`.

mod chain;
mod given;

use iris_admin::problem::{Problem, Severity, Subject};
use iris_server_files::date;
use iris_server_limits::CERTIFICATE_NOTICE_MS;
use iris_types::Timestamp;

pub(crate) use self::chain::Chain;
pub(crate) use self::given::{GivenCertificate, RENEW, expected_name};

/// Period in which a certificate is valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validity {
    pub(crate) begins_at: Timestamp,
    pub ends_at: Timestamp,
}

impl Validity {
    /// Returns the validity period of the server's own certificate in a PEM file, or `None` if the file has none.
    pub(crate) fn of_pem(text: &[u8]) -> Option<Self> {
        Chain::of_pem(text).ok()?.validity()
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

    /// Returns the time at which a sixth of the period is left, so that a renewal is overdue.
    pub(crate) fn warning_at(self) -> Timestamp {
        self.begins_at.plus_millis(self.ends_at.millis_since(self.begins_at) / 6 * 5)
    }

    /// Returns the problem that [`Self::problem`] describes. `what` names the certificate.
    pub(crate) fn as_problem(self, what: &str, remedy: &str, now: Timestamp) -> Option<Problem> {
        Some(Problem::new(
            self.severity(now),
            Subject::Certificate,
            &format!("{what} {}", self.problem(now)?),
            remedy,
        ))
    }

    /// Returns the severity that a problem with these dates has.
    pub(crate) fn severity(self, now: Timestamp) -> Severity {
        if now < self.begins_at || self.has_ended(now) { Severity::Critical } else { Severity::Warning }
    }

    /// Describes the problem of a certificate that has ended, ends soon, or is not valid yet.
    ///
    /// Tools renew when a third of the period is left. The warning leaves them half of that time, but begins no earlier than
    /// [`CERTIFICATE_NOTICE_MS`] before the end. A certificate with a shorter period than that always ends soon.
    pub(crate) fn problem(self, now: Timestamp) -> Option<String> {
        let period_ms = self.ends_at.millis_since(self.begins_at);
        let notice_ms = if period_ms <= CERTIFICATE_NOTICE_MS { period_ms } else { period_ms / 6 };
        self.problem_within(notice_ms.min(CERTIFICATE_NOTICE_MS), now)
    }

    /// Does the same as [`Self::problem`] with a warning from `notice_ms` before the end.
    pub(crate) fn problem_within(self, notice_ms: u64, now: Timestamp) -> Option<String> {
        let Self { begins_at, ends_at } = self;
        if self.has_ended(now) {
            Some(format!("ended on {}", date(ends_at)))
        } else if now < begins_at {
            Some(format!("is not valid before {}", date(begins_at)))
        } else if ends_at.millis_since(now) <= notice_ms {
            Some(format!("ends on {}", date(ends_at)))
        } else {
            None
        }
    }
}

/// Returns the first DNS name without a wildcard of the server's own certificate in a PEM file. `None` if there is none.
pub fn first_name(text: &[u8]) -> Option<String> {
    Chain::of_pem(text).ok()?.dns_names().into_iter().find(|name| !name.contains('*'))
}

/// Returns `true` if the server's own certificate in a PEM file is one for `name`.
pub(crate) fn has_name(text: &[u8], name: &str) -> bool {
    Chain::of_pem(text).is_ok_and(|chain| chain.has_name(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warning_leaves_a_renewal_half_of_its_time() {
        let day = 86_400_000;
        let days_of_warning = |period: u64| {
            let validity = Validity { begins_at: Timestamp(0), ends_at: Timestamp(period * day) };
            (0..period).filter(|age| validity.problem(Timestamp(age * day)).is_some()).count()
        };
        assert_eq!([3, 45, 90, 398].map(days_of_warning), [3, 7, 14, 14]);
    }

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

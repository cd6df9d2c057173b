//! A certificate for clients that an operator gives the server, and replaces.

use iris_admin::problem::{Problem, Severity, Subject};
use iris_types::Timestamp;

use super::Chain;
use crate::config::Config;

/// Remedy for a certificate that ends.
pub(crate) const RENEW: &str = "renew it, then send the server SIGHUP";

/// The certificate in use, with the results of the checks that do not depend on the time.
pub(crate) struct GivenCertificate {
    chain: Chain,
    /// The name for which clients ask, if it is known.
    name: Option<String>,
    /// The chain with which the server has started.
    first: Chain,
    defect: Option<Problem>,
}

/// Returns the name that the certificate has to have. Behind an HTTP proxy, browsers see the proxy's certificate instead.
pub(crate) fn expected_name(config: &Config) -> Option<String> {
    let is_hidden = !config.proxies.x_forwarded_for.is_empty() || !config.proxies.forwarded.is_empty();
    config.name.clone().filter(|_| !is_hidden)
}

impl GivenCertificate {
    pub(crate) fn new(chain: Chain, name: Option<String>) -> Self {
        Self { defect: chain.defect(name.as_deref()), first: chain.clone(), chain, name }
    }

    /// Returns the state with the certificate `chain` in the place of this one.
    ///
    /// # Errors
    /// The reason for which clients would refuse it, unless they refuse this one, too.
    pub(crate) fn replaced_by(&self, chain: Chain, now: Timestamp) -> Result<Self, Problem> {
        let defect = chain.defect(self.name.as_deref());
        let lost = chain.lost_intermediate(&self.chain);
        let found = [lost, defect, self.lost_names(&chain), chain.unknown_signer(&self.first)];
        let defect = found.into_iter().flatten().min_by_key(|one| one.severity);
        let next = Self { chain, name: self.name.clone(), first: self.first.clone(), defect };
        match next.refusal(now) {
            Some(refusal) if self.refusal(now).is_none() => Err(refusal),
            _ => Ok(next),
        }
    }

    /// Returns the problems of the certificate, the most severe first.
    pub(crate) fn problems(&self, now: Timestamp) -> Vec<Problem> {
        let dates =
            self.chain.validity().and_then(|validity| validity.as_problem("the certificate", RENEW, now));
        let found = [self.defect.clone(), dates, self.chain.intermediate_problem(now)];
        let mut problems: Vec<Problem> = found.into_iter().flatten().collect();
        problems.sort_by_key(|problem| problem.severity);
        problems
    }

    fn refusal(&self, now: Timestamp) -> Option<Problem> {
        self.problems(now).into_iter().find(|problem| problem.severity == Severity::Critical)
    }

    /// Warns if a server without a name gets the certificate of other names. That is a mistake unless the server moves.
    fn lost_names(&self, chain: &Chain) -> Option<Problem> {
        let names = chain.names();
        let first_names = self.first.names();
        let keeps_one = first_names.iter().any(|name| names.contains(name) || chain.has_name(name));
        (self.name.is_none() && !first_names.is_empty() && !keeps_one).then(|| {
            let text = format!(
                "the certificate is now for {}, so clients that use the name {} refuse it",
                names.join(", "),
                first_names.join(" or ")
            );
            let remedy = "put the right one back, then send the server SIGHUP. If the change is meant, restart the server";
            Problem::warning(Subject::Certificate, &text, remedy)
        })
    }
}

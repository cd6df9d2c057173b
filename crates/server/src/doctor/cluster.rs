//! Checks the size of a cell, and the certificate of the database that `iris setup` has made.

use iris_admin::messages::cluster::Report;
use iris_admin::problem::{Problem, Subject};
use iris_server_files::read_pem;
use iris_server_limits::{ADVISED_MEMBERS_MAX, DATABASE_CERTIFICATE_NOTICE_MS};
use iris_types::Timestamp;
use x509_parser::pem::parse_x509_pem;

use crate::config::Config;
use crate::setup::patroni;
use crate::tls::certificate::Validity;

/// Returns a warning if the cell has too many running members.
pub(super) fn size(report: &Report) -> Option<Problem> {
    let running = report.cores.iter().filter(|core| !["stopped", "failed"].contains(&core.state.as_str()));
    let members = running.count();
    let text = format!("this cell has {members} members, and each of them reads the heartbeats of all");
    let remedy = format!("keep a cell at {ADVISED_MEMBERS_MAX} members or fewer, and add a cell instead");
    (members > ADVISED_MEMBERS_MAX).then(|| Problem::warning(Subject::Cluster, &text, &remedy))
}

/// Returns the problem with the dates of the database's certificate, if this machine runs one of its servers. Iris can
/// read only the certificate of the authority, which has the same dates.
pub(super) fn database_certificate(config: &Config, now: Timestamp) -> Option<Problem> {
    let directory = config.file.as_deref().map(patroni::directory).filter(|directory| directory.exists())?;
    let authority = config.storage.postgres.as_ref()?.ca_file.as_ref()?;
    // The check of the database reports a file that cannot be read.
    let text = read_pem(authority).ok()?;
    let (_, pem) = parse_x509_pem(text.as_bytes()).ok()?;
    let validity = Validity::of_der(&pem.contents)?;
    let text = format!(
        "the database's certificate {}",
        validity.problem_within(DATABASE_CERTIFICATE_NOTICE_MS, now)?
    );
    let remedy = format!(
        "replace ca.pem, server.pem and server.key in {} on all three machines, and {} on every core",
        directory.display(),
        authority.display()
    );
    Some(Problem::new(validity.severity(now), Subject::Database, &text, &remedy))
}

#[cfg(test)]
mod tests {
    use iris_admin::messages::cluster::CoreReport;

    use super::*;

    #[test]
    fn only_running_members_make_a_cell_too_large() {
        let core = |state: &str| CoreReport {
            name: String::new(),
            address: String::new(),
            state: state.to_owned(),
            weight: 1,
            vnodes: 0,
            connections: 0,
            log_tail_bytes: 0,
        };
        let cores = (0..ADVISED_MEMBERS_MAX).map(|_| core("active")).collect();
        let mut report = Report { cores, ..Report::default() };
        report.cores.push(core("stopped"));
        assert!(size(&report).is_none());
        report.cores.push(core("drained"));
        assert!(size(&report).is_some_and(|problem| problem.text.contains("65 members")));
    }
}

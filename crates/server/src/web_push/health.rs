//! The health of push services. Users choose their addresses, so no single user's failures may raise a problem.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use iris_http_client::Dependency;
use iris_server_limits::DEPENDENCY_FAILURE_KEPT_MS;
use iris_types::UserId;
use iris_web_push::endpoint::Endpoint;
use tokio::time::Instant;

/// The push services of browsers, by the ending of their hosts.
const WELL_KNOWN: [(&str, &str); 4] = [
    (".fcm.googleapis.com", "Google's push service"),
    (".push.services.mozilla.com", "Mozilla's push service"),
    (".push.apple.com", "Apple's push service"),
    (".notify.windows.com", "Microsoft's push service"),
];
const OWN: &str = "a push service of `own_services`";

pub(super) struct PushHealth {
    pub(super) dependency: Arc<Dependency>,
    /// For each service, the first user for whom it has failed since its last success, and when. An old failure is forgotten.
    first_failed: Mutex<BTreeMap<&'static str, (UserId, Instant)>>,
}

/// Returns the name under which the service of `endpoint` has a health. `None` for one that only its users know.
pub(super) fn service_of(endpoint: &Endpoint, is_own: bool) -> Option<&'static str> {
    let host = format!(".{}", endpoint.host);
    let known = WELL_KNOWN.iter().find(|(ending, _)| host.ends_with(ending));
    known.map(|(_, name)| *name).or(is_own.then_some(OWN))
}

impl PushHealth {
    pub(super) fn new(dependency: Arc<Dependency>) -> Self {
        Self { dependency, first_failed: Mutex::default() }
    }

    /// Records one attempt. `error` is `None` after a success.
    pub(super) fn record(&self, service: Option<&'static str>, user: &UserId, error: Option<&str>) {
        let mut first_failed = self.first_failed.lock().unwrap_or_else(PoisonError::into_inner);
        first_failed.retain(|_, (_, at)| at.elapsed() < Duration::from_millis(DEPENDENCY_FAILURE_KEPT_MS));
        match service {
            Some(service) if error.is_none() => {
                first_failed.remove(service);
                self.dependency.record(service, Instant::now(), None);
            }
            Some(service)
                if first_failed.entry(service).or_insert_with(|| (user.clone(), Instant::now())).0
                    != *user =>
            {
                self.dependency.record(service, Instant::now(), error);
            }
            _ => self.dependency.count(error.is_none()),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_server_limits::DEPENDENCY_FAILING_MS_MAX;

    use super::*;
    use crate::dependencies::{Dependencies, Service};

    #[tokio::test(start_paused = true)]
    async fn known_service_is_a_problem_while_it_fails_for_more_than_one_user() {
        let all = Dependencies::default();
        let health = PushHealth::new(all.on(Service::Push));
        for (host, user, error, problems) in [
            ("notpush.apple.com", "anna", Some("down"), 0),
            ("notpush.apple.com", "bert", Some("down"), 0),
            ("web.push.apple.com", "anna", Some("down"), 0),
            ("web.push.apple.com", "bert", Some("down"), 1),
            ("fcm.googleapis.com", "bert", None, 1),
            ("web.push.apple.com", "anna", None, 0),
            ("web.push.apple.com", "bert", Some("down"), 0),
        ] {
            let service = service_of(&Endpoint::parse(&format!("https://{host}/")).unwrap(), false);
            for _ in 0..2 {
                tokio::time::advance(Duration::from_millis(DEPENDENCY_FAILING_MS_MAX)).await;
                health.record(service, &UserId::new(user).unwrap(), error);
            }
            assert_eq!(all.problems().len(), problems, "{host} {user}");
        }
        tokio::time::advance(Duration::from_millis(DEPENDENCY_FAILURE_KEPT_MS)).await;
        let (_, apple) = WELL_KNOWN[2];
        health.record(Some(apple), &UserId::new("anna").unwrap(), Some("down"));
        assert!(!health.dependency.has_failed(apple), "bert's failure is too old to count");
    }
}

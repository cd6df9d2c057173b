//! Makes the providers of single sign-on from the configuration, and reports those that cannot be asked.

use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use iris_admin::problem::{Problem, Subject};
use iris_http_api::{Provider, ProviderRules, SHORT_REFRESH_TOKENS};
use iris_http_client::{Dependency, connector, read_authorities, system_authorities};
use iris_oidc::{Client, Registration, Wishes};
use iris_server_files::read_private;
use iris_types::pasted;

use crate::config::{self, Config};
use crate::dependencies::{Dependencies, Service};

const ABOUT_SECRET: &str = "write only the client secret from the provider into it, and give it mode 0600";
const REMEDY: &str = "`iris doctor --provider` names the cause. Nobody can sign in there meanwhile, and people who are \
                      signed in stay so for 7 days";

/// Returns the providers that the edge of this process offers, without contacting them.
pub(crate) fn open_all(config: &Config, dependencies: &Dependencies) -> Result<Arc<[Provider]>> {
    let sections = config.provider.iter().filter(|_| config.role.has_edge()).zip(1..);
    let open = |(section, number)| {
        let rules = rules(section, number);
        Ok(Provider::new(client(section, &rules, dependencies.on(Service::Providers))?, rules))
    };
    sections.map(open).collect()
}

/// Reads the secret and the authorities of a provider.
pub(crate) fn client(
    section: &config::Provider,
    rules: &ProviderRules,
    dependency: Arc<Dependency>,
) -> Result<Client> {
    let file = section.client_secret_file.display();
    let bytes = read_private(&section.client_secret_file, "client secret", ABOUT_SECRET)?;
    let client_secret =
        pasted::trimmed(&bytes).with_context(|| format!("cannot read {file}\n  {ABOUT_SECRET}"))?;
    ensure!(!client_secret.is_empty(), "{file} is empty\n  {ABOUT_SECRET}");
    let authorities =
        section.ca_file.as_deref().map_or_else(|| Ok(system_authorities()), read_authorities)?;
    let tls = connector(authorities)
        .with_context(|| format!("no certificate verifies {}\n  give `ca_file`", section.issuer))?;
    let reads_groups = rules.administrators.is_some() || !rules.creation_groups.is_empty();
    let wishes = Wishes {
        user_claim: rules.user_claim.clone(),
        groups_claim: reads_groups.then(|| rules.groups_claim.clone()),
        reads_domain: rules.limits_domains(),
        asks_refresh_token: rules.checks_leavers,
        asks_consent: section.ask_consent,
        asks_authentication: !rules.confirms_by_visit,
    };
    let registration = Registration {
        issuer: section.issuer.clone(),
        client_id: section.client_id.clone(),
        client_secret,
        tls,
        wishes,
    };
    Ok(Client::new(registration, dependency))
}

/// Returns a problem for each provider whose last request has failed, or whose refresh tokens expire too soon.
pub(crate) fn problems(providers: &[Provider]) -> Vec<Problem> {
    let mut problems = Vec::new();
    for provider in providers {
        let name = provider.name();
        if let Some(failure) = provider.failure() {
            let text = format!("the provider {name} cannot be asked: {failure}");
            problems.push(Problem::warning(Subject::Provider, &text, REMEDY));
        }
        if provider.has_short_refresh_tokens() {
            let text =
                format!("the provider {name} refuses the refresh tokens of people who can still sign in");
            problems.push(Problem::warning(Subject::Provider, &text, SHORT_REFRESH_TOKENS));
        }
    }
    problems
}

pub(crate) fn rules(section: &config::Provider, number: usize) -> ProviderRules {
    ProviderRules {
        number,
        name: section.name.clone(),
        user_claim: section.user.clone(),
        groups_claim: section.groups_claim.clone(),
        creates_accounts: section.create,
        creation_domains: section.create_domains.clone(),
        creation_groups: section.create_groups.clone(),
        administrators: section.admins.clone(),
        is_only_way: section.only,
        checks_leavers: section.leaver_check,
        session_days: section.session_days,
        colleagues: section.colleagues,
        confirms_by_visit: section.confirm_by_visit,
    }
}

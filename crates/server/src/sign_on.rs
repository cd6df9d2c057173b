//! Makes the providers of single sign-on from the configuration, and reports those that cannot be asked.

use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use iris_admin::problem::{Problem, Subject};
use iris_http_api::{Provider, ProviderRules};
use iris_http_client::{Dependency, connector, read_authorities, system_authorities};
use iris_oidc::{Client, Registration};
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
    let open = |section| client(section, dependencies.on(Service::Providers));
    sections.map(|(section, number)| Ok(Provider::new(open(section)?, rules(section, number)))).collect()
}

/// Reads the secret and the authorities of a provider.
pub(crate) fn client(section: &config::Provider, dependency: Arc<Dependency>) -> Result<Client> {
    let file = section.client_secret_file.display();
    let bytes = read_private(&section.client_secret_file, "client secret", ABOUT_SECRET)?;
    let client_secret =
        pasted::trimmed(&bytes).with_context(|| format!("cannot read {file}\n  {ABOUT_SECRET}"))?;
    ensure!(!client_secret.is_empty(), "{file} is empty\n  {ABOUT_SECRET}");
    let authorities =
        section.ca_file.as_deref().map_or_else(|| Ok(system_authorities()), read_authorities)?;
    let tls = connector(authorities)
        .with_context(|| format!("no certificate verifies {}\n  give `ca_file`", section.issuer))?;
    let mut claims = vec![section.user.clone(), "name".to_owned()];
    claims.extend((section.user == "email").then(|| "email_verified".to_owned()));
    claims.extend(section.admins.as_ref().map(|_| "groups".to_owned()));
    let registration = Registration {
        issuer: section.issuer.clone(),
        client_id: section.client_id.clone(),
        client_secret,
        tls,
        claims,
        asks_consent: section.ask_consent,
    };
    Ok(Client::new(registration, dependency))
}

/// Returns a problem for each provider whose last request has failed.
pub(crate) fn problems(providers: &[Provider]) -> impl Iterator<Item = Problem> {
    providers.iter().filter_map(|provider| {
        let text = format!("the provider {} cannot be asked: {}", provider.name(), provider.failure()?);
        Some(Problem::warning(Subject::Provider, &text, REMEDY))
    })
}

fn rules(section: &config::Provider, number: usize) -> ProviderRules {
    ProviderRules {
        number,
        name: section.name.clone(),
        user_claim: section.user.clone(),
        creates_accounts: section.create,
        administrators: section.admins.clone(),
        is_only_way: section.only,
        session_days: section.session_days,
    }
}

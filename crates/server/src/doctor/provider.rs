//! Checks each provider of single sign-on: the connection, its clock, the client's secret, refresh tokens, and a sign-in.

use std::sync::Arc;

use anyhow::Result;
use iris_http_api::{SHORT_REFRESH_TOKENS, callback_target};
use iris_oidc::{Dialect, Error, Metadata};
use iris_server_files::wall;
use iris_server_limits::PROVIDER_CLOCK_SKEW_MS_MAX;
use iris_types::Timestamp;

use super::advice::Advice;
use super::finding::Finding;
use super::running;
use super::sign_in::{Browser, REAUTHENTICATION, REFRESH, SignIn};
use crate::config::{Config, Provider};
use crate::{address, sign_on};

const PROVIDER: &str = "provider";
const CLOCK: &str = "provider clock";
const SECRET: &str = "client secret";

/// Returns the findings about all providers of the configuration. With a `browser`, the operator signs in at each.
pub fn examine_providers(config: &Config, browser: Option<Browser>) -> Result<Vec<Finding>> {
    if config.provider.is_empty() {
        return Ok(vec![Finding::bad(PROVIDER, "the configuration has none", Advice::AddProvider)]);
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let mut findings = Vec::new();
    for (section, number) in config.provider.iter().zip(1..) {
        let callback = callback(config, number);
        let rules = sign_on::rules(section, number);
        match sign_on::client(section, &rules, Arc::default()) {
            Ok(client) => {
                let knows_address = address::configured(config).is_some();
                let sign_in =
                    SignIn { client: &client, rules: &rules, callback: &callback, knows_address, browser };
                findings.extend(runtime.block_on(examine(&sign_in))?);
            }
            Err(error) => findings.push(Finding::of_error(PROVIDER, &error, Advice::MendFile)),
        }
        findings.push(Finding::good(
            "redirect URI",
            format!("{callback} has to be registered at {}", section.name),
        ));
        findings.extend(unlimited_creation(section));
    }
    // Only a running server can see that refresh tokens expire too soon.
    findings.extend(running::with_remedy(config, SHORT_REFRESH_TOKENS));
    Ok(findings)
}

/// Returns a warning if anybody whom the provider knows gets an account, and the operator has not said that this is meant.
pub(super) fn unlimited_creation(section: &Provider) -> Option<Finding> {
    let is_unlimited =
        section.create && section.create_domains.is_empty() && section.create_groups.is_empty();
    let open_groups = if section.colleagues == Some(true) { "and may join" } else { "but may not join" };
    let seen = format!(
        "anybody who can sign in at {} gets one, and sees the names of all users, {open_groups} open groups",
        section.name
    );
    is_unlimited.then(|| Finding::warning("new accounts", seen, Advice::LimitCreation))
}

async fn examine(sign_in: &SignIn<'_>) -> Result<Vec<Finding>> {
    let SignIn { client, rules, callback, .. } = sign_in;
    let place = format!("{} at {}", rules.name, client.issuer());
    let asked_at = wall();
    let metadata = match client.reload().await {
        Ok(metadata) => metadata,
        Err(error) => {
            return Ok(vec![Finding::bad(PROVIDER, format!("{place}: {error}"), advice_about(&error))]);
        }
    };
    let mut findings = vec![Finding::good(PROVIDER, place)];
    findings.extend(metadata.date.map(|date| clock(asked_at, date, wall())));
    if let Err(error) = client.check_secret(callback).await {
        findings.push(Finding::bad(SECRET, error.to_string(), advice_about(&error)));
        return Ok(findings);
    }
    findings.push(Finding::good(SECRET, format!("accepted for {}", client.id())));
    let of_sign_in = sign_in.examine().await?;
    // These go by what the provider says of itself, which counts less than what a sign-in has shown.
    let expected = [Some(refresh_token(sign_in, &metadata).await), reauthentication(sign_in, &metadata)];
    let is_open = |finding: &Finding| of_sign_in.iter().all(|shown| shown.what != finding.what);
    findings.extend(expected.into_iter().flatten().filter(is_open));
    findings.extend(of_sign_in);
    Ok(findings)
}

const fn advice_about(error: &Error) -> Advice {
    match error {
        Error::Client(_) => Advice::CorrectClient,
        Error::Signing => Advice::ChooseSigningKey,
        _ => Advice::ReachProvider,
    }
}

/// Compares the `date` of an answer with the times before and after its request.
fn clock(before: Timestamp, date: Timestamp, after: Timestamp) -> Finding {
    let ahead_ms = date.millis_since(after);
    let difference_ms = ahead_ms.max(before.millis_since(date));
    if difference_ms <= PROVIDER_CLOCK_SKEW_MS_MAX {
        return Finding::good(CLOCK, "agrees with that of this machine");
    }
    let direction = if ahead_ms > 0 { "ahead of" } else { "behind" };
    let seen = format!("{} s {direction} that of this machine, so sign-ins fail", difference_ms / 1_000);
    Finding::bad(CLOCK, seen, Advice::SetClockOfEither)
}

async fn refresh_token(sign_in: &SignIn<'_>, metadata: &Metadata) -> Finding {
    if !sign_in.rules.checks_leavers {
        return Finding::good(REFRESH, sign_in.without_refresh_token("`leaver_check` is off"));
    }
    let (lack, advice) = match metadata.dialect {
        Dialect::AdFs => ("those of AD FS last 8 hours by default".to_owned(), Advice::LengthenRefreshTokens),
        Dialect::Standard if !metadata.may_offer_offline_access() => (
            "the provider has no scope `offline_access`, and may give none".to_owned(),
            Advice::AllowRefreshTokens,
        ),
        _ => match sign_in.client.check_refresh().await {
            Ok(()) => {
                return Finding::good(REFRESH, "offered; if they last for days, leavers are out within two");
            }
            Err(error) => (
                format!("the client may not use the grant `refresh_token`: {error}"),
                Advice::AllowRefreshTokens,
            ),
        },
    };
    Finding::warning(REFRESH, sign_in.without_refresh_token(&lack), advice)
}

fn reauthentication(sign_in: &SignIn<'_>, metadata: &Metadata) -> Option<Finding> {
    if sign_in.rules.confirms_by_visit {
        return Some(Finding::good(
            REAUTHENTICATION,
            "by a visit, for which a browser that is signed in there suffices",
        ));
    }
    (metadata.dialect == Dialect::Google || metadata.lacks_claim("auth_time")).then(SignIn::without_auth_time)
}

/// Returns the redirect URI, as far as the configuration tells the address of the web client.
fn callback(config: &Config, number: usize) -> String {
    let target = callback_target(number);
    if let Some(address) = address::configured(config) {
        return format!("https://{address}{target}");
    }
    let host = config.name.as_deref().unwrap_or("HOST");
    match config.web_address().map(|address| address.port()) {
        None | Some(0 | 443) => format!("https://{host}{target}"),
        Some(port) => format!("https://{host}:{port}{target}"),
    }
}

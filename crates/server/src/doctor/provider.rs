//! Checks each provider of single sign-on: the connection, its clock, the client's secret, and refresh tokens.

use std::sync::Arc;

use anyhow::Result;
use iris_http_api::callback_target;
use iris_oidc::{Client, Error, Metadata};
use iris_server_files::wall;
use iris_server_limits::PROVIDER_CLOCK_SKEW_MS_MAX;
use iris_types::Timestamp;

use super::advice::Advice;
use super::finding::Finding;
use crate::config::{Config, Provider};
use crate::sign_on;

const PROVIDER: &str = "provider";
const CLOCK: &str = "provider clock";
const SECRET: &str = "client secret";
const REFRESH: &str = "refresh token";

/// Returns the findings about all providers of the configuration.
pub fn examine_providers(config: &Config) -> Result<Vec<Finding>> {
    if config.provider.is_empty() {
        return Ok(vec![Finding::bad(PROVIDER, "the configuration has none", Advice::AddProvider)]);
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let mut findings = Vec::new();
    for (section, number) in config.provider.iter().zip(1..) {
        let callback = callback(config, number);
        match sign_on::client(section, Arc::default()) {
            Ok(client) => findings.extend(runtime.block_on(examine(section, &client, &callback))),
            Err(error) => findings.push(Finding::of_error(PROVIDER, &error, Advice::MendFile)),
        }
        findings.push(Finding::good(
            "redirect URI",
            format!("{callback} has to be registered at {}", section.name),
        ));
    }
    Ok(findings)
}

async fn examine(section: &Provider, client: &Client, callback: &str) -> Vec<Finding> {
    let place = format!("{} at {}", section.name, section.issuer);
    let asked_at = wall();
    let metadata = match client.reload().await {
        Ok(metadata) => metadata,
        Err(error) => {
            return vec![Finding::bad(PROVIDER, format!("{place}: {error}"), Advice::ReachProvider)];
        }
    };
    let mut findings = vec![Finding::good(PROVIDER, place)];
    findings.extend(metadata.date.map(|date| clock(asked_at, date, wall())));
    match client.check_secret(callback).await {
        Ok(()) => {
            findings.push(Finding::good(SECRET, format!("accepted for {}", section.client_id)));
            findings.push(refresh_token(section, client, &metadata).await);
        }
        Err(error @ Error::Client) => {
            findings.push(Finding::bad(SECRET, error.to_string(), Advice::CorrectClient))
        }
        Err(error) => findings.push(Finding::bad(SECRET, error.to_string(), Advice::ReachProvider)),
    }
    findings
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

async fn refresh_token(section: &Provider, client: &Client, metadata: &Metadata) -> Finding {
    let lack = if !metadata.may_offer_offline_access() {
        "the provider has no scope `offline_access`"
    } else if !client.may_refresh().await {
        "the client may not use the grant `refresh_token`"
    } else {
        return Finding::good(REFRESH, "offered, so leavers are out within two days");
    };
    let days = section.session_days;
    let seen = format!("{lack}, so everybody signs in again after {days} days, and leavers stay until then");
    Finding::warning(REFRESH, seen, Advice::AllowRefreshTokens)
}

/// Returns the redirect URI, as far as the configuration tells the address of the web client.
fn callback(config: &Config, number: usize) -> String {
    let target = callback_target(number);
    let host = config.name.as_deref().unwrap_or("HOST");
    match config.web_address().map(|address| address.port()) {
        None | Some(0 | 443) => format!("https://{host}{target}"),
        Some(port) => format!("https://{host}:{port}{target}"),
    }
}

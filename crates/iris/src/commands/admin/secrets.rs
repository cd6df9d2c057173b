//! `iris admin secrets`, and the secrets that `suspend` and `erase` name.

use anyhow::{Result, bail};
use clap::{Args, Subcommand};
use iris_admin::client;
use iris_admin::messages::AdminRequest;
use iris_admin::messages::secrets::SecretsRequest;
use iris_admin::secrets::{SecretName, Secrets as Page};
use iris_stdio::{print_error, print_line};
use iris_types::UserId;

use crate::commands::selection::{ServerSelection, run_request};

#[derive(Debug, Subcommand)]
pub(crate) enum Secrets {
    /// List all webhooks and valid API keys, each with its maker
    List {
        /// Only those that this user has made, and API keys whose maker is unknown
        #[arg(long)]
        user: Option<UserId>,
        /// Only those whose maker is suspended, erased or has left, and that nobody has taken over
        #[arg(long)]
        left_behind: bool,
        /// Print one line of JSON for each
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        server: ServerSelection,
    },
    /// Remove a webhook, which its group is told, or revoke an API key
    End(Named),
    /// Keep a webhook or an API key although its maker has left, and may still know its secret
    TakeOver(Named),
}

#[derive(Debug, Args)]
pub(crate) struct Named {
    /// Id of the webhook's group
    #[arg(long, requires = "webhook", required_unless_present = "bot")]
    group: Option<String>,
    /// Name of the webhook
    #[arg(long, requires = "group")]
    webhook: Option<String>,
    /// User name of the key's bot
    #[arg(long, requires = "key", conflicts_with = "group")]
    bot: Option<String>,
    /// Id of the API key
    #[arg(long, requires = "bot")]
    key: Option<String>,
    #[command(flatten)]
    server: ServerSelection,
}

pub(super) fn run(command: &Secrets) -> Result<()> {
    match command {
        Secrets::List { user, left_behind, json, server } => list(server, user.as_ref(), *left_behind, *json),
        Secrets::End(named) => {
            run_request(&named.server, &AdminRequest::Secrets(SecretsRequest::End(named.name()?)))
        }
        Secrets::TakeOver(named) => {
            run_request(&named.server, &AdminRequest::Secrets(SecretsRequest::TakeOver(named.name()?)))
        }
    }
}

/// Ends the secrets of a user who has just been suspended.
pub(super) fn end_all(server: &ServerSelection, user: &UserId) -> Result<()> {
    run_request(server, &AdminRequest::Secrets(SecretsRequest::EndAllOf { user: user.to_string() }))
}

/// Names the secrets that a user who is locked out may still know. A failure is only a warning, because the user is locked out.
pub(super) fn warn_of(server: &ServerSelection, user: &UserId) {
    let unknown =
        |reason: String| print_error!("warning: {user} may know further webhooks or API keys: {reason}");
    let Page { secrets, gap, .. } =
        match server.socket().and_then(|socket| client::secrets_of(&socket, user.as_str())) {
            Ok(page) => page,
            Err(error) => return unknown(format!("{error:#}")),
        };
    if !secrets.is_empty() {
        print_error!(
            "warning: these still work, and {user} may know them; `iris admin secrets end` ends one:"
        );
    }
    for secret in secrets {
        print_error!("  {secret}");
    }
    if let Some(gap) = gap {
        unknown(gap.to_string());
    }
}

fn list(server: &ServerSelection, user: Option<&UserId>, only_left: bool, as_json: bool) -> Result<()> {
    let socket = server.socket()?;
    let mut after = None;
    let mut any_gap = None;
    let mut count = 0;
    loop {
        let Page { secrets, next, gap } = match user {
            Some(user) => client::secrets_of(&socket, user.as_str())?,
            None => client::secrets(&socket, after)?,
        };
        for secret in secrets.iter().filter(|secret| secret.left_behind || !only_left) {
            count += 1;
            print_line!("{}", if as_json { serde_json::to_string(secret)? } else { secret.to_string() });
        }
        any_gap = any_gap.or(gap);
        after = next;
        if after.is_none() {
            break;
        }
    }
    if let Some(gap) = any_gap {
        bail!("the list is not complete: {gap}");
    }
    if !as_json {
        print_line!("webhooks and API keys: {count}");
    }
    Ok(())
}

impl Named {
    fn name(&self) -> Result<SecretName> {
        match (self.group.clone().zip(self.webhook.clone()), self.bot.clone().zip(self.key.clone())) {
            (Some((group, webhook)), _) => Ok(SecretName::Webhook { group, webhook }),
            (None, Some((bot, key))) => Ok(SecretName::Key { bot, key }),
            (None, None) => bail!("give --group and --webhook, or --bot and --key"),
        }
    }
}

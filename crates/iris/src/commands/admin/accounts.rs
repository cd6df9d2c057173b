//! `iris admin invite`, `recover`, `rename`, `role`, `suspend` and `resume`.
//!
//! The command makes the secret of a link itself, and sends only its hash to the server. Of an invitation key it sends only
//! the public half.

use anyhow::{Context, Result, bail};
use iris_client::InvitationSecret;
use iris_server_files::{DevFiles, Ready, random};
use iris_types::UserId;
use iris_worker::account::DisplayName;

use super::{AccountChange, AdminRequest, HAS_USERS, NOT_A_REQUEST, WITHOUT_KEY, ask, run_request};
use crate::api::secret::Secret;
use crate::certificate::first_name;
use crate::cli::{Accounts, NewLink, ServerSelection};
use crate::config::Config;
use crate::invitation::KEY_SUFFIX;

pub(super) fn run(command: &Accounts) -> Result<()> {
    match command {
        Accounts::Invite { name, role, link: new } => {
            let name = name.as_ref().map(|name| name.as_str().to_owned());
            let role = role.map(|role| role.name().to_owned());
            print_link(new, |link| AccountChange::Invite { name, role, link })
        }
        Accounts::Recover(new) => print_link(new, |link| AccountChange::Recover { link }),
        Accounts::Rename { user, name, server } => {
            run_request(server, &request(user, AccountChange::Rename { name: name.as_str().to_owned() }))
        }
        Accounts::Role { user, role, server } => {
            run_request(server, &request(user, AccountChange::SetRole { role: role.name().to_owned() }))
        }
        Accounts::Suspend { user, server } => run_request(server, &request(user, AccountChange::Suspend)),
        Accounts::Erase { user, now, server } => {
            run_request(server, &request(user, AccountChange::Erase { is_urgent: *now }))
        }
        Accounts::Resume { user, server } => run_request(server, &request(user, AccountChange::Resume)),
    }
}

/// Returns the link for the first owner, or `None` if the server has users already.
pub(crate) fn invite_first_owner(
    server: &ServerSelection,
    user: &UserId,
    name: Option<&DisplayName>,
) -> Result<Option<String>> {
    let (url, secret) = (web_address(server)?, Secret::for_link()?);
    let change = AccountChange::InviteFirstOwner {
        name: name.map(|name| name.as_str().to_owned()),
        link: secret.hash().0,
    };
    match ask(&server.socket()?, &request(user, change)) {
        Ok(_) => Ok(Some(address_of_link(&url, user, &secret) + &add_key(server, user, &secret)?)),
        Err(error) if error.to_string() == HAS_USERS => Ok(None),
        Err(error) => Err(error.context("cannot invite the owner")),
    }
}

fn request(user: &UserId, change: AccountChange) -> AdminRequest {
    AdminRequest::Account { user: user.to_string(), change }
}

/// Gives the account a new link. Prints it alone on standard output, so that a script can pass it on.
fn print_link(new: &NewLink, change: impl FnOnce([u8; 32]) -> AccountChange) -> Result<()> {
    let (NewLink { user, url, server }, secret) = (new, Secret::for_link()?);
    let url = match url {
        Some(url) if url.starts_with("https://") || url.starts_with("http://localhost") => url.clone(),
        Some(_) => bail!("--url begins with https://"),
        None => web_address(server)?,
    };
    let change = change(secret.hash().0);
    let is_invitation = matches!(change, AccountChange::Invite { .. });
    let said = ask(&server.socket()?, &request(user, change))?;
    let key = if is_invitation { add_key(server, user, &secret)? } else { String::new() };
    iris_stdio::print_error!("{said}");
    Ok(iris_stdio::print(format_args!("{}{key}\n", address_of_link(&url, user, &secret)))?)
}

/// Makes an invitation key for a new link. Returns the end of the link, which has the key's secret.
fn add_key(server: &ServerSelection, user: &UserId, link: &Secret) -> Result<String> {
    let secret = InvitationSecret::from_bytes(&*random()?);
    let change = AccountChange::SetInvitationKey {
        link: link.hash().0,
        invitation: secret.invitation(false).encode(),
    };
    match ask(&server.socket()?, &request(user, change)) {
        Ok(reply) if reply != WITHOUT_KEY => return Ok(format!("{KEY_SUFFIX}{}", secret.reveal().as_str())),
        // A server of the release before does not know the request.
        Err(error) if !error.to_string().starts_with(NOT_A_REQUEST) => {
            return Err(error.context("cannot give the link its key: repeat the command"));
        }
        _ => iris_stdio::print_error!("{WITHOUT_KEY}"),
    }
    Ok(String::new())
}

fn address_of_link(url: &str, user: &UserId, secret: &Secret) -> String {
    // Browsers do not send the fragment, so no proxy logs the secret, and no preview of the link uses it.
    format!("{}/#link={}", url.trim_end_matches('/'), secret.link_of(user))
}

/// Returns the address at which browsers reach the server.
fn web_address(server: &ServerSelection) -> Result<String> {
    let Some(file) = &server.config else {
        // Passkeys need a name, and do not work with 127.0.0.1.
        let ready = Ready::read(&DevFiles::new(&server.dir)?.ready())?;
        return Ok(format!("http://localhost:{}", ready.web_address.port()));
    };
    let config = Config::read(file)?;
    let own = || {
        let port = config.web_address().filter(|_| config.role.has_edge())?.port();
        let of_certificate = || first_name(&std::fs::read(&config.tls.as_ref()?.certificate_file).ok()?);
        let name = config.name.clone().or_else(of_certificate)?;
        Some(if port == 443 { format!("https://{name}") } else { format!("https://{name}:{port}") })
    };
    own().context(
        "the address of the web client does not follow from this configuration: give --url https://NAME",
    )
}
